//! Counts and times the requests to etcd (`metrics.RecordEtcdRequest`).

use super::Store;
use sim::Time;

/// A request to etcd, which is recorded when this is dropped.
///
/// A deadline or a disconnect drops the caller before it sees a result. That counts as an error, as a cancelled
/// context does upstream.
pub(super) struct TimedRequest<'a> {
    store: &'a Store,
    operation: &'a str,
    start: Time,
    succeeded: bool,
}

impl Store {
    /// Starts to time a request. `operation` is the value of the label, such as `get` or `update`.
    pub(super) fn time_request<'a>(&'a self, operation: &'a str) -> TimedRequest<'a> {
        TimedRequest { store: self, operation, start: self.env.sim.now(), succeeded: false }
    }
}

impl TimedRequest<'_> {
    pub fn finish<T, E>(mut self, result: &Result<T, E>) {
        self.succeeded = result.is_ok();
    }
}

impl Drop for TimedRequest<'_> {
    fn drop(&mut self) {
        let (env, labels) = (&self.store.env, self.store.labels(self.operation));
        env.metrics.inc("etcd_requests_total", &labels);
        if !self.succeeded {
            env.metrics.inc("etcd_request_errors_total", &labels);
        }
        env.metrics.observe_duration(
            "etcd_request_duration_seconds",
            &labels,
            env.sim.now().since(self.start),
        );
    }
}
