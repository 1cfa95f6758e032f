//! Revokes expired leases through Raft while this member is the leader (etcd `server/lease/lessor.go`,
//! `server/etcdserver/server.go`, `revokeExpiredLeases`).

use super::Member;
use crate::auth::AuthInfo;
use core::time::Duration;
use mvcc::lease::{EXPIRED_PER_SCAN, EXPIRY_SCAN_NANOS};
use sim::{Cause, Origin};
use std::pin::pin;
use std::rc::Rc;
use wire::etcdserverpb::{InternalRaftRequest, LeaseRevokeRequest};

/// Maximum number of concurrent revocations.
const MAX_PENDING: usize = 16;
/// Number of heartbeat intervals after which a Raft loop that has not run counts as stalled.
const STALLED_TICKS: u32 = 3;

impl Member {
    /// Returns whether this leader still is one. If its Raft loop has stalled, as on a slow disk, the others may have
    /// elected a new leader, so a quorum has to confirm it (etcd `ensureLeadership`).
    pub(crate) async fn ensure_leadership(&self) -> bool {
        if self.sim.now().since(self.raft.polled_at.get()) < self.config.heartbeat * STALLED_TICKS {
            return true;
        }
        let leads = || self.node.borrow().status().soft_state.lead == self.id;
        let confirmed =
            async { self.sim.timeout(self.config.request_timeout(), self.linearizable_read()).await };
        leads() && matches!(confirmed.await, Ok(Ok(_))) && leads()
    }
}

pub(super) async fn expiry_loop(m: Rc<Member>) {
    let retry = u64::try_from(m.config.request_timeout().as_nanos()).unwrap_or(u64::MAX);
    let mut seen = 0;
    loop {
        let next = m.store.borrow().lessor().next_expiry();
        let Some(next) = next.filter(|_| m.is_leader()) else {
            seen = m.lease_wake.changed_since(seen).await;
            continue;
        };
        // etcd scans every 500 ms. Sleep until the first scan after the expiry.
        let at = next.max(m.nanos() + 1).div_ceil(EXPIRY_SCAN_NANOS) * EXPIRY_SCAN_NANOS;
        let wait = Duration::from_nanos(at - m.nanos());
        if let Ok(n) = m.sim.timeout(wait, m.lease_wake.changed_since(seen)).await {
            seen = n;
            continue;
        }
        let ids = m.store.borrow_mut().lessor_mut().expired(m.nanos(), EXPIRED_PER_SCAN, retry);
        if !ids.is_empty() {
            m.process.spawn(revoke_all(m.clone(), ids));
        }
    }
}

/// Revokes the leases that one scan has found. The next scan does not wait for it.
async fn revoke_all(m: Rc<Member>, ids: Vec<i64>) {
    // A former leader would forward the revocations to its successor, which may have renewed the leases.
    if !m.ensure_leadership().await {
        return m
            .log("warn", "Ignore the lease revoking request because current member isn't a leader".into());
    }
    for group in ids.chunks(MAX_PENDING) {
        let mut revokes = Vec::new();
        for id in group {
            let (m, id) = (m.clone(), *id);
            let process = m.process.clone();
            revokes.push(process.spawn(async move {
                let revoke = Some(LeaseRevokeRequest { id });
                let req = InternalRaftRequest { lease_revoke: revoke, ..Default::default() };
                let (root, writer) = (AuthInfo::root(), m.process.writer("etcd"));
                m.sim.set_cause(Cause::from_origin(Origin::Lease));
                match m.sim.write_as(writer, pin!(m.raft_request_as(&root, None, req))).await {
                    Ok(_) => m.metrics.lease_expired.inc(),
                    Err(status) => {
                        let fields = vec![("lease-id", format!("{id:016x}")), ("error", status.message)];
                        m.slot.log("warn", "failed to revoke lease", fields);
                    }
                }
            }));
        }
        for r in revokes {
            r.await;
        }
    }
}
