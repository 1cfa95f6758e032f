//! Automatic compaction, enabled by `--auto-compaction-retention` (etcd `server/etcdserver/api/v3compactor`).

use super::Member;
use crate::auth::AuthInfo;
use crate::config::Retention;
use core::time::Duration;
use std::collections::VecDeque;
use std::rc::Rc;
use wire::etcdserverpb::{CompactionRequest, InternalRaftRequest};

const HOUR: Duration = Duration::from_secs(3600);
/// Interval between compactions in revision mode.
const REVISION_INTERVAL: Duration = Duration::from_secs(300);
/// Revision samples per period in periodic mode.
const SAMPLES_PER_PERIOD: u32 = 10;
/// The shortest interval between samples. Without it, a retention of nanoseconds would stop virtual time.
const MIN_SAMPLE_INTERVAL: Duration = Duration::from_millis(10);

/// Proposes compactions whenever this member is the leader.
pub(super) async fn compaction_loop(m: Rc<Member>, keep: Retention) {
    match keep {
        Retention::Time(period) => periodic(&m, period).await,
        Retention::Revisions(keep) => {
            let mut last = 0;
            loop {
                m.sim.sleep(REVISION_INTERVAL).await;
                let revision = m.store.borrow().revision() - keep;
                if m.is_leader() && revision > 0 && revision != last && compact(&m, revision).await {
                    last = revision;
                }
            }
        }
    }
}

/// Samples the revision ten times per period (or per hour, if shorter) and compacts to the sample taken one
/// period ago.
async fn periodic(m: &Rc<Member>, period: Duration) {
    let step = (period.min(HOUR) / SAMPLES_PER_PERIOD).max(MIN_SAMPLE_INTERVAL);
    let max_samples = usize::try_from(period.as_nanos() / step.as_nanos() + 1).unwrap_or(usize::MAX);
    let mut revisions = VecDeque::new();
    let (mut last, mut since, mut wait) = (0, m.sim.now(), period);
    loop {
        revisions.push_back(m.store.borrow().revision());
        if revisions.len() > max_samples {
            revisions.pop_front();
        }
        m.sim.sleep(step).await;
        let revision = revisions[0];
        if !m.is_leader() || m.sim.now().since(since) < wait || revision == last {
            continue;
        }
        wait = period.min(HOUR);
        if compact(m, revision).await {
            (last, since) = (revision, m.sim.now());
        }
    }
}

/// Proposes a compaction. Returns true if it succeeded or the revision was already compacted.
async fn compact(m: &Rc<Member>, revision: i64) -> bool {
    let compaction = Some(CompactionRequest { revision, ..Default::default() });
    let request = InternalRaftRequest { compaction, ..Default::default() };
    match m.raft_request_as(&AuthInfo::root(), None, request).await {
        Ok(_) => true,
        Err(status) => status.is(wire::rpc::errors::COMPACTED),
    }
}
