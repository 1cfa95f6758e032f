//! Reads a registry without rendering it, and estimates quantiles as Prometheus does.

use crate::{Kind, Labels, Registry};

/// The observations of a histogram.
#[derive(Clone, Debug, PartialEq)]
pub struct Buckets {
    /// The inclusive upper bounds, ascending and without `+Inf`.
    pub bounds: &'static [f64],
    /// Observations per bucket, not cumulative. The one after the last bound is `+Inf`. Empty buckets at the end
    /// may be left out.
    pub counts: Vec<u64>,
}

impl Registry {
    /// Returns the type of a family, or `None` if it is not declared.
    pub fn kind(&self, name: &str) -> Option<Kind> {
        self.0.borrow().families.iter().find(|family| family.1 == name).map(|family| family.0)
    }

    /// Calls `f` with the labels and value of each series of a counter or gauge, in the order of the labels.
    pub fn for_each(&self, name: &str, mut f: impl FnMut(&Labels, f64)) {
        for (labels, series) in self.0.borrow().series.get(name).into_iter().flatten() {
            f(labels, series.value);
        }
    }

    /// Sums the series of a histogram. Returns `None` if `name` is not declared as one.
    pub fn buckets(&self, name: &str) -> Option<Buckets> {
        let Kind::Histogram(bounds) = self.kind(name)? else { return None };
        let (mut counts, mut all) = (vec![0; bounds.len()], 0);
        for series in self.0.borrow().series.get(name).into_iter().flat_map(|all| all.values()) {
            counts.iter_mut().zip(&series.buckets).for_each(|(sum, count)| *sum += count);
            all += series.count;
        }
        counts.push(all - counts.iter().sum::<u64>());
        let used = counts.iter().rposition(|count| *count > 0).map_or(0, |last| last + 1);
        Some(Buckets { bounds, counts: counts[..used].to_vec() })
    }
}

/// Estimates the quantile `q`, above 0 and at most 1, of [`Buckets`] with positive bounds, as PromQL's
/// `histogram_quantile` does (`promql/quantile.go`).
///
/// The observations are assumed to be spread evenly within their bucket, and the first bucket to start at 0. A
/// quantile in the `+Inf` bucket is the last bound. Returns NaN if there are no observations.
pub fn quantile(q: f64, bounds: &[f64], counts: &[u64]) -> f64 {
    let mut rank = q * counts.iter().sum::<u64>() as f64;
    for (bucket, count) in counts.iter().enumerate().filter(|(_, count)| **count > 0) {
        if rank <= *count as f64 {
            let lower = bucket.checked_sub(1).map_or(0.0, |previous| bounds[previous]);
            return bounds.get(bucket).map_or(lower, |upper| lower + (upper - lower) * rank / *count as f64);
        }
        rank -= *count as f64;
    }
    f64::NAN
}

#[cfg(test)]
mod tests {
    use super::*;

    const BOUNDS: &[f64] = &[1.0, 2.0, 4.0];

    #[test]
    fn buckets_are_summed_over_labels() {
        let registry = Registry::new(&[(Kind::Histogram(BOUNDS), "h", ""), (Kind::Gauge, "g", "")]);
        let counts = || registry.buckets("h").unwrap().counts;
        assert_eq!(counts(), [0; 0]);
        for (verb, value) in [("GET", 1.0), ("PUT", 0.5), ("PUT", 1.5)] {
            registry.observe("h", vec![("verb", verb.into())], value);
        }
        assert_eq!(counts(), [2, 1]);
        registry.observe("h", vec![], 9.0);
        assert_eq!(counts(), [2, 1, 0, 1]);
        assert_eq!(registry.buckets("g"), None);
    }

    #[test]
    fn quantiles_are_interpolated_within_a_bucket() {
        let at = |q| quantile(q, BOUNDS, &[4, 0, 2, 2]);
        assert_eq!([at(0.25), at(0.5), at(0.625), at(0.75), at(0.99)], [0.5, 1.0, 3.0, 4.0, 4.0]);
        assert!(quantile(0.5, BOUNDS, &[0, 0]).is_nan());
    }
}
