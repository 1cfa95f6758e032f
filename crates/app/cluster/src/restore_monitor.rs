//! Notices that etcd has gone back to an earlier revision, which its watchers are never told.
//!
//! This is for the page's warning only. Nothing in the simulated API server depends on it.

use etcd_server::Cluster;
use indexmap::IndexMap;
use sim::{Duration, Sim};

const INTERVAL: Duration = Duration::from_secs(1);

/// Waits until the leader has a lower revision than it had before.
pub(crate) async fn revision_went_back(sim: &Sim, etcd: &Cluster) {
    let mut highest = IndexMap::new();
    loop {
        sim.sleep(INTERVAL).await;
        for index in 0..etcd.len() {
            let Some(revision) = etcd.with_store(index, mvcc::Store::revision) else { continue };
            let highest = highest.entry(index).or_insert(revision);
            *highest = revision.max(*highest);
            // Any other member may be replaying its log, or catching up.
            if revision < *highest
                && etcd.status(index, 0).is_some_and(|s| s.lead == s.id && s.applied == s.last_index)
            {
                return;
            }
        }
    }
}
