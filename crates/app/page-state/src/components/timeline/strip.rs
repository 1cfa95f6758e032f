//! Places the lanes, ticks and spans of the timeline.

use protocol::query::{Strip, StripSpan};

use crate::components::api_server;

/// Returns the top and the height of a process's lane.
pub fn lane(process: &str, members: &[&str]) -> (f64, f64) {
    match process {
        p if p.starts_with(api_server::FIRST) => (18.0, 12.0),
        p => match members.iter().position(|m| *m == p) {
            Some(i) => (34.0 + 6.0 * i.min(2) as f64, 5.0),
            None => (4.0, 12.0),
        },
    }
}

/// Returns a tick interval that gives at most about ten labels: 1, 2 or 5 times a power of ten.
pub fn tick(range: u64) -> u64 {
    let mut step = 1;
    for factor in [2u64, 5, 2].into_iter().map(|f| if f == 5 { (5, 2) } else { (2, 1) }).cycle() {
        if range / step <= 10 {
            break;
        }
        step = step * factor.0 / factor.1;
    }
    step.max(1)
}

/// Returns the lane and start time of each span, sorted. A label must end before the next span starts.
pub fn starts(strip: &Strip, members: &[&str]) -> Vec<(u32, u64)> {
    let key = |s: &StripSpan| (lane(&s.process, members).0 as u32, s.start);
    let mut all: Vec<(u32, u64)> = strip.spans.iter().filter(|s| !s.waiting).map(key).collect();
    all.sort_unstable();
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ticks_are_round() {
        assert_eq!(tick(1_000), 100);
        assert_eq!(tick(2_000_000), 200_000);
        assert_eq!(tick(4), 1);
        assert!([1u64, 2, 5].contains(&(tick(1_234_567_890) / 100_000_000)));
    }

    #[test]
    fn labels_end_where_the_next_span_begins() {
        let span = |start, waiting| StripSpan {
            process: "kube-apiserver".into(),
            start,
            waiting,
            ..StripSpan::default()
        };
        let strip = Strip { spans: vec![span(5, true), span(9, false), span(3, false)], ..Strip::default() };
        assert_eq!(starts(&strip, &["m1"]), [(18, 3), (18, 9)]);
    }

    #[test]
    fn members_have_thin_lanes() {
        assert_eq!(lane("m2", &["m1", "m2"]), (40.0, 5.0));
        assert_eq!(lane("kubectl", &["m1"]), (4.0, 12.0));
    }
}
