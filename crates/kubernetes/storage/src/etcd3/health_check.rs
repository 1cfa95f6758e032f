//! The etcd checks of the health endpoints (`newETCD3Check` in `storagebackend/factory/etcd3.go`).

use crate::error::etcd_error_message;
use bytes::Bytes;
use etcd_client::Client;
use sim::{Sim, Time};
use std::cell::{Cell, RefCell};
use std::time::Duration;
use wire::etcdserverpb::RangeRequest;

/// Used if the configured timeout is zero.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(2);

/// Probes etcd with a linearizable read of `PREFIX/health`, which needs a quorum. The key need not exist.
pub struct HealthCheck {
    sim: Sim,
    client: Client,
    key: Bytes,
    timeout: Duration,
    /// The earliest time of the next probe.
    next_probe: Cell<Time>,
    /// The result of the latest finished probe, and when that probe started.
    last: RefCell<(Time, Result<(), String>)>,
}

impl HealthCheck {
    /// Creates a check for the keys under `path_prefix`.
    pub fn new(sim: &Sim, client: Client, path_prefix: &str, timeout: Duration) -> HealthCheck {
        HealthCheck {
            sim: sim.clone(),
            client,
            key: format!("{path_prefix}/health").into(),
            timeout: if timeout.is_zero() { DEFAULT_TIMEOUT } else { timeout },
            next_probe: Cell::new(sim.now()),
            last: RefCell::new((sim.now(), Err("etcd client connection not yet established".into()))),
        }
    }

    /// Probes etcd. Within half the timeout after a probe has started, returns the last result instead.
    ///
    /// # Errors
    /// The message that the check's own endpoint shows.
    pub async fn run(&self) -> Result<(), String> {
        let started = self.sim.now();
        if started < self.next_probe.get() {
            return self.last.borrow().1.clone();
        }
        self.next_probe.set(started + self.timeout / 2);
        let request = RangeRequest { key: self.key.clone(), ..RangeRequest::default() };
        let result = match self.sim.timeout(self.timeout, self.client.range(None, request)).await {
            Ok(response) => response.map(drop).map_err(|status| etcd_error_message(&status)),
            Err(_) => Err("context deadline exceeded".to_owned()),
        };
        let result = result.map_err(|cause| format!("error getting data from etcd: {cause}"));
        if self.last.borrow().0 <= started {
            *self.last.borrow_mut() = (started, result.clone());
        }
        result
    }
}
