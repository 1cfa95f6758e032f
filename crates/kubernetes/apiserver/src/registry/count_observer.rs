//! The metrics on the number and size of a resource's objects (upstream's `startObservingCount`).

use super::Registry;
use futures::FutureExt;
use futures::future::{AbortHandle, abortable};
use metrics::Labels;
use std::rc::Rc;
use std::time::Duration;
use storage::Stats;

/// The value of a metric that could not be determined.
const UNKNOWN: f64 = -1.0;

/// Updates the metrics of one resource periodically. Dropping it removes them.
pub(super) struct CountObserver {
    registry: Rc<Registry>,
    task: AbortHandle,
}

/// Returns the name, labels and value of each series.
fn series(registry: &Registry, stats: Option<Stats>) -> [(&'static str, Labels, f64); 2] {
    let objects = stats.map_or(UNKNOWN, |s| s.objects as f64);
    let size = match stats {
        Some(Stats { objects: 0, .. }) => 0.0,
        Some(Stats { objects, average_size: Some(average) }) => (objects * average) as f64,
        _ => UNKNOWN,
    };
    let labels = registry.storage.store.metric_labels.clone();
    [
        ("apiserver_resource_objects", labels.clone(), objects),
        ("apiserver_resource_size_estimate_bytes", labels, size),
    ]
}

async fn observe(registry: Rc<Registry>, period: Duration) {
    loop {
        for (name, labels, value) in series(&registry, registry.storage.stats().await) {
            registry.env.metrics.set(name, labels, value);
        }
        registry.env.sim.sleep(period).await;
    }
}

impl CountObserver {
    /// Counts now and then every `period`. Returns `None` if `period` is zero.
    pub fn start(registry: &Rc<Registry>, period: Duration) -> Option<CountObserver> {
        if period.is_zero() {
            return None;
        }
        let (future, task) = abortable(observe(registry.clone(), period));
        registry.env.process.spawn(future.map(drop));
        Some(CountObserver { registry: registry.clone(), task })
    }
}

impl Drop for CountObserver {
    fn drop(&mut self) {
        self.task.abort();
        for (name, labels, _) in series(&self.registry, None) {
            self.registry.env.metrics.remove(name, &labels);
        }
    }
}
