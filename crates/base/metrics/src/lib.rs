//! Counters, gauges and histograms, rendered in the Prometheus text format for `/metrics`.
//!
//! A server declares its metrics as a static table of [`Family`] values and records samples in a [`Registry`].

#![warn(missing_docs)]

mod read;
mod text;

pub use read::{Buckets, quantile};

use indexmap::IndexMap;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

/// Label names and values. All series of a family must list their labels in the same order.
pub type Labels = Vec<(&'static str, String)>;

/// A metric type.
#[derive(Clone, Copy)]
pub enum Kind {
    /// A value that only increases.
    Counter,
    /// A value that increases and decreases.
    Gauge,
    /// A distribution over buckets with these inclusive upper bounds, in ascending order.
    Histogram(&'static [f64]),
}

/// A metric family: type, name and help text.
pub type Family = (Kind, &'static str, &'static str);

#[derive(Default)]
struct Series {
    /// The value of a counter or gauge, or the sum of a histogram.
    value: f64,
    count: u64,
    /// Observations per bucket, not cumulative. Empty until the first observation.
    buckets: Vec<u64>,
}

struct Inner {
    families: &'static [Family],
    series: IndexMap<&'static str, BTreeMap<Labels, Series>>,
    changes: u64,
}

/// The metrics of one process. Clones share the same series.
#[derive(Clone)]
pub struct Registry(Rc<RefCell<Inner>>);

impl Registry {
    /// Creates an empty registry. Only the listed families are rendered, in the given order.
    pub fn new(families: &'static [Family]) -> Registry {
        Registry(Rc::new(RefCell::new(Inner { families, series: IndexMap::new(), changes: 0 })))
    }

    /// Changes a series. The labels are copied only if it is new.
    fn update(&self, name: &'static str, labels: &Labels, change: impl FnOnce(&mut Series)) {
        let mut inner = self.0.borrow_mut();
        inner.changes += 1;
        let family = inner.series.entry(name).or_default();
        change(match family.get_mut(labels) {
            Some(series) => series,
            None => family.entry(labels.clone()).or_default(),
        });
    }

    /// Returns the number of updates so far, for invalidating cached totals.
    pub fn changes(&self) -> u64 {
        self.0.borrow().changes
    }

    /// Creates an unlabelled series, so that it is rendered as zero before its first update.
    pub fn init(&self, name: &'static str) {
        self.update(name, &Labels::new(), |_| ());
    }

    /// Adds `delta` to a counter or gauge.
    pub fn add(&self, name: &'static str, labels: impl std::borrow::Borrow<Labels>, delta: f64) {
        self.update(name, labels.borrow(), |series| series.value += delta);
    }

    /// Increments a counter.
    pub fn inc(&self, name: &'static str, labels: impl std::borrow::Borrow<Labels>) {
        self.add(name, labels, 1.0);
    }

    /// Sets a gauge, or a counter that is maintained elsewhere.
    pub fn set(&self, name: &'static str, labels: impl std::borrow::Borrow<Labels>, value: f64) {
        self.update(name, labels.borrow(), |series| series.value = value);
    }

    /// Removes one series.
    pub fn remove(&self, name: &str, labels: &Labels) {
        let mut inner = self.0.borrow_mut();
        inner.changes += 1;
        if inner.series.get_mut(name).is_some_and(|all| all.remove(labels).is_some() && all.is_empty()) {
            inner.series.swap_remove(name);
        }
    }

    /// Removes all series of a family.
    pub fn reset(&self, name: &str) {
        let mut inner = self.0.borrow_mut();
        inner.changes += 1;
        inner.series.swap_remove(name);
    }

    /// Records `value` in a histogram. Does nothing if `name` is not declared as one.
    pub fn observe(&self, name: &'static str, labels: impl std::borrow::Borrow<Labels>, value: f64) {
        let families = self.0.borrow().families;
        let Some((Kind::Histogram(bounds), ..)) = families.iter().find(|f| f.1 == name) else { return };
        self.update(name, labels.borrow(), |series| {
            series.buckets.resize(bounds.len(), 0);
            if let Some(bucket) = bounds.iter().position(|bound| value <= *bound) {
                series.buckets[bucket] += 1;
            }
            series.value += value;
            series.count += 1;
        });
    }

    /// Records a duration in a histogram, in seconds.
    pub fn observe_duration(
        &self,
        name: &'static str,
        labels: impl std::borrow::Borrow<Labels>,
        duration: Duration,
    ) {
        self.observe(name, labels, duration.as_nanos() as f64 / 1e9);
    }

    /// Sums the series of a family, or only those that have a `label` and its value. Returns the sum and the number of
    /// observations, which is zero for counters and gauges.
    pub fn total(&self, name: &str, label: Option<(&str, &str)>) -> (f64, f64) {
        let inner = self.0.borrow();
        let all = inner.series.get(name).into_iter().flatten();
        all.filter(|(labels, _)| {
            label.is_none() || labels.iter().any(|(name, value)| label == Some((name, value)))
        })
        .fold((0.0, 0.0), |(sum, count), (_, series)| (sum + series.value, count + series.count as f64))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FAMILIES: &[Family] = &[(Kind::Counter, "c", "C."), (Kind::Histogram(&[0.5, 1.0]), "h", "H.")];

    #[test]
    fn renders_sorted_and_escaped_labels() {
        let registry = Registry::new(FAMILIES);
        registry.add("c", vec![("z", "\"\n".into()), ("a", String::new())], 2e6);
        assert_eq!(registry.render(), "# HELP c C.\n# TYPE c counter\nc{a=\"\",z=\"\\\"\\n\"} 2e+06\n");
        registry.reset("c");
        assert_eq!(registry.render(), "");
    }

    #[test]
    fn renders_cumulative_buckets() {
        let registry = Registry::new(FAMILIES);
        registry.init("h");
        assert!(registry.render().contains("h_bucket{le=\"1\"} 0\n"));
        for millis in [500, 750, 2000] {
            registry.observe_duration("h", vec![], Duration::from_millis(millis));
        }
        assert!(registry.render().ends_with(
            "h_bucket{le=\"0.5\"} 1\nh_bucket{le=\"1\"} 2\nh_bucket{le=\"+Inf\"} 3\nh_sum 3.25\nh_count 3\n"
        ));
        assert_eq!(registry.total("h", None), (3.25, 3.0));
    }

    #[test]
    fn total_sums_over_labels() {
        let registry = Registry::new(FAMILIES);
        for verb in ["GET", "GET", "POST", "WATCH"] {
            registry.inc("c", vec![("verb", verb.into())]);
        }
        assert_eq!(registry.total("c", None), (4.0, 0.0));
        assert_eq!(registry.total("c", Some(("verb", "GET"))), (2.0, 0.0));
    }
}
