//! Latency percentiles in bounded memory.

use protocol::sizing::Latency;
use sim::Duration;
use std::collections::BTreeMap;

/// Counts of durations in microseconds, truncated to three significant digits.
#[derive(Default)]
pub struct Histogram(BTreeMap<u64, u64>);

impl Histogram {
    pub fn record(&mut self, duration: Duration) {
        let micros = duration.as_micros() as u64;
        let unit = 10u64.pow(micros.max(1).ilog10().saturating_sub(2));
        *self.0.entry(micros / unit * unit).or_default() += 1;
    }

    pub fn merge(&mut self, other: &Histogram) {
        for (micros, count) in &other.0 {
            *self.0.entry(*micros).or_default() += count;
        }
    }

    /// Returns the nearest-rank percentiles, or `None` if nothing was recorded.
    pub fn latency(&self) -> Option<Latency> {
        let total: u64 = self.0.values().sum();
        let percentile = |percent: u64| {
            let (rank, mut seen) = ((total * percent).div_ceil(100), 0);
            let (micros, _) = self.0.iter().find(|(_, count)| {
                seen += **count;
                seen >= rank
            })?;
            Some(*micros as f64 / 1e3)
        };
        Some(Latency { p50_ms: percentile(50)?, p90_ms: percentile(90)?, p99_ms: percentile(99)? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn computes_nearest_rank_percentiles() {
        let mut histogram = Histogram::default();
        assert_eq!(histogram.latency(), None);
        (1..=200).for_each(|ms| histogram.record(Duration::from_micros(ms * 1000 + 7)));
        assert_eq!(histogram.latency(), Some(Latency { p50_ms: 100.0, p90_ms: 180.0, p99_ms: 198.0 }));
    }
}
