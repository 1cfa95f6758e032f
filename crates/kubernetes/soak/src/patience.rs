//! Waits for the cluster to make progress.

use crate::Violation;
use sim::{Duration, Sim, Time};
use std::cell::Cell;

/// How long a cluster without faults may take. The etcd client alone can wait two minutes before it reconnects.
const LIMIT: Duration = Duration::from_secs(180);
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(250);

pub(crate) struct Patience {
    pub sim: Sim,
    /// When the last scheduled fault ends. Time before that does not count.
    pub faults_end: Cell<Time>,
}

impl Patience {
    /// Repeats `attempt` until it succeeds. Returns its last error if that takes too long.
    pub async fn retry(&self, attempt: impl AsyncFn() -> Result<(), Violation>) -> Result<(), Violation> {
        let deadline = self.sim.now().max(self.faults_end.get()) + LIMIT;
        loop {
            match attempt().await {
                Err(_) if self.sim.now() < deadline => self.sim.sleep(POLL_INTERVAL).await,
                result => return result,
            }
        }
    }
}

/// Returns the violation of a cluster that does not serve requests, unless `served` is set.
pub(crate) fn require_service(served: bool) -> Result<(), Violation> {
    if served { Ok(()) } else { Err(etcd_soak::Violation::Unavailable.into()) }
}
