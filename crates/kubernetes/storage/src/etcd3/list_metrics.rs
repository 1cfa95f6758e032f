//! The counters of lists, which etcd and the watch cache share (`storage/metrics`).

use super::Store;
use trace::ReadSource;

/// How many objects one list has handled.
#[derive(Clone, Copy, Default)]
pub(crate) struct ListCounts {
    /// Read from etcd or the cache.
    pub fetched: usize,
    /// Decoded, and tested against the selectors. The cache reports none.
    pub evaluated: usize,
    /// Sent to the client.
    pub returned: usize,
}

/// Counts a list of `store`'s resource. `index` names the cache's index that was used, such as `f:spec.nodeName`.
pub(crate) fn record(store: &Store, source: ReadSource, index: &str, counts: ListCounts) {
    let storage = match source {
        ReadSource::Etcd => "etcd",
        ReadSource::WatchCache => "watchcache",
    };
    let (metrics, mut labels) = (&store.env.metrics, store.metric_labels.clone());
    labels.push(("storage", storage.to_owned()));
    metrics.add("apiserver_storage_list_evaluated_objects_total", &labels, counts.evaluated as f64);
    metrics.add("apiserver_storage_list_returned_objects_total", &labels, counts.returned as f64);
    labels.push(("index", index.to_owned()));
    metrics.inc("apiserver_storage_list_total", &labels);
    metrics.add("apiserver_storage_list_fetched_objects_total", labels, counts.fetched as f64);
}
