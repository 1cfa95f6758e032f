//! Converts between virtual time and a position on the timeline, which is 0 at its left edge and 1 at the present.

use protocol::query::Strip;

/// The time axis of the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TimeScale {
    /// Distance is proportional to time.
    Linear {
        /// The time at position 1, in ns.
        now: u64,
        /// The time between positions 0 and 1. It is not 0.
        duration: u64,
    },
    /// These times are the same distance apart. They ascend, and there is at least one.
    Even(Vec<u64>),
}

impl TimeScale {
    /// Returns the scale that spaces the boundaries of the spans evenly.
    pub fn even(strip: &Strip) -> TimeScale {
        let boundaries = strip.spans.iter().flat_map(|span| [span.start, span.end.unwrap_or(strip.now)]);
        let mut edges: Vec<u64> = boundaries.chain([strip.start, strip.now]).collect();
        edges.sort_unstable();
        edges.dedup();
        TimeScale::Even(edges)
    }

    /// Returns the position of a time.
    pub fn position(&self, time: u64) -> f64 {
        match self {
            TimeScale::Linear { now, duration } => 1.0 + (time as f64 - *now as f64) / *duration as f64,
            TimeScale::Even(edges) => {
                edges.partition_point(|edge| *edge < time) as f64 / (edges.len().max(2) - 1) as f64
            }
        }
    }

    /// Returns the time at a position. Beyond the present, time continues at the scale's average rate.
    pub fn time_at(&self, position: f64) -> u64 {
        let position = position.max(0.0);
        match self {
            TimeScale::Linear { now, duration } => {
                (*now as f64 + (position - 1.0) * *duration as f64).round() as u64
            }
            TimeScale::Even(edges) => {
                let (first, last) = (edges[0], edges.len() - 1);
                match position <= 1.0 {
                    true => edges[(position * last as f64).round() as usize],
                    false => first + (position * (edges[last] - first) as f64) as u64,
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::StripSpan;

    #[test]
    fn a_linear_scale_starts_no_earlier_than_its_edge_or_the_cluster() {
        let scale = |now| TimeScale::Linear { now, duration: 1000 };
        assert_eq!([-1.0, 0.25, 1.0, 1.5].map(|at| scale(5000).time_at(at)), [4000, 4250, 5000, 5500]);
        assert_eq!(scale(5000).position(4250), 0.25);
        assert_eq!(scale(100).time_at(0.5), 0);
    }

    #[test]
    fn an_even_scale_returns_the_time_that_is_drawn_at_a_position() {
        let spans = vec![StripSpan { start: 11, end: Some(12), ..StripSpan::default() }];
        let scale = TimeScale::even(&Strip { start: 10, now: 1010, spans });
        for time in [10, 11, 12, 1010] {
            assert_eq!(scale.time_at(scale.position(time)), time);
        }
        assert_eq!(scale.time_at(1.5), 1510);
    }
}
