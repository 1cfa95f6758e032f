//! Linearizable reads with Raft's ReadIndex protocol (etcd `server/etcdserver/read/read.go`,
//! `LinearizableReadLoop`).
//!
//! The member requests the leader's commit index. The leader confirms with a heartbeat quorum that it is
//! still the leader. Once the member has applied that index, it can read from its local store. Concurrent
//! reads share one round.

use super::Member;
use super::trace_attributes::ReadRound;
use crate::notify::Notify;
use bytes::Bytes;
use core::cell::RefCell;
use core::time::Duration;
use futures::channel::oneshot;
use futures::{FutureExt, pin_mut};
use gocompat::time::format_std_duration;
use std::collections::VecDeque;
use std::rc::Rc;
use trace::Safeguard;
use wire::rpc::{Status, errors};

/// Delay before a ReadIndex request without a response is resent.
const RETRY_INTERVAL: Duration = Duration::from_millis(500);

type Waiter = oneshot::Sender<Result<ConfirmedRead, Status>>;

/// The leader's commit index, and how the leader confirmed it.
#[derive(Clone)]
pub(crate) struct ConfirmedRead {
    pub index: u64,
    pub round: Option<Rc<ReadRound>>,
}

/// Reads waiting for the next round, and the read indexes confirmed by the leader.
#[derive(Default)]
pub(crate) struct ReadState {
    waiting: RefCell<Vec<Waiter>>,
    requested: Notify,
    confirmed: RefCell<VecDeque<raft::ReadState>>,
    arrived: Notify,
}

impl ReadState {
    pub(super) fn push(&self, rs: raft::ReadState) {
        self.confirmed.borrow_mut().push_back(rs);
        self.arrived.notify();
    }
}

impl Member {
    /// Waits until this member has applied every entry committed before the call, and returns the read index.
    /// Without that safeguard, it returns `None` at once.
    ///
    /// # Errors
    /// The leader changed or the request timed out.
    pub(crate) async fn linearizable_read(&self) -> Result<Option<ConfirmedRead>, Status> {
        if !self.sim.has_safeguard(Safeguard::ReadIndex) {
            return Ok(None);
        }
        let (tx, rx) = oneshot::channel();
        self.read.waiting.borrow_mut().push(tx);
        self.read.requested.notify();
        rx.await.unwrap_or_else(|_| Err(errors::STOPPED.into())).map(Some)
    }
}

pub(super) async fn read_loop(m: Rc<Member>) {
    let mut seen = 0;
    loop {
        seen = m.read.requested.changed_since(seen).await;
        let batch = core::mem::take(&mut *m.read.waiting.borrow_mut());
        if batch.is_empty() {
            continue;
        }
        let result = match current_index(&m).await {
            Ok(read) => {
                m.raft.apply.until(|| m.raft.applied.get() >= read.index).await;
                Ok(read)
            }
            Err(s) => Err(s),
        };
        for w in batch {
            let _ = w.send(result.clone()); // the reader may have given up
        }
    }
}

/// Requests the leader's commit index until it responds (etcd `requestCurrentIndex`).
///
/// Each retry has a new ID, and a response to any of them will do.
async fn current_index(m: &Member) -> Result<ConfirmedRead, Status> {
    m.read.confirmed.borrow_mut().clear();
    m.shared.read_rounds.borrow_mut().swap_remove(&m.id);
    let timeout = m.sim.sleep(m.config.request_timeout()).fuse();
    let leader_changed = m.raft.leader_changed.changed_since(m.raft.leader_changed.count()).fuse();
    pin_mut!(timeout, leader_changed);
    let mut sent = Vec::new();
    loop {
        let context = Bytes::copy_from_slice(&m.ids.next_id().to_be_bytes());
        sent.push(context.clone());
        m.node.borrow_mut().read_index(context);
        m.raft.wake.notify();

        let response = response_to(m, &sent).fuse();
        let first_commit =
            m.raft.first_commit_in_term.changed_since(m.raft.first_commit_in_term.count()).fuse();
        let retry = m.sim.sleep(RETRY_INTERVAL).fuse();
        pin_mut!(response, first_commit, retry);
        futures::select_biased! {
            // Upstream accepts no call until the member is ready, so the election that it waits for fails no read.
            _ = leader_changed => if m.published.count() > 0 {
                m.metrics.read_indexes_failed.inc();
                return Err(errors::LEADER_CHANGED.into());
            },
            read = response => return Ok(read),
            _ = first_commit => {}
            () = retry => {
                let fields = vec![("retry-timeout", format_std_duration(RETRY_INTERVAL))];
                m.slot.log("warn", "waiting for ReadIndex response took too long, retrying", fields);
            }
            () = timeout => {
                let text = "timed out waiting for read index response (local node might have slow network)";
                m.slot.log("warn", text, vec![("timeout", format_std_duration(m.config.request_timeout()))]);
                m.metrics.slow_read_indexes.inc();
                return Err(errors::TIMEOUT.into());
            }
        }
    }
}

/// Waits for the response to any of the requests with these contexts, and discards those to earlier reads.
async fn response_to(m: &Member, sent: &[Bytes]) -> ConfirmedRead {
    loop {
        let arrivals = m.read.arrived.count();
        while let Some(rs) = m.read.confirmed.borrow_mut().pop_front() {
            if sent.contains(&rs.context) {
                let rounds = m.shared.read_rounds.borrow_mut().swap_remove(&m.id).unwrap_or_default();
                let round = rounds.into_iter().find(|round| round.quorum.context == rs.context);
                return ConfirmedRead { index: rs.index, round: round.map(Rc::new) };
            }
            m.metrics.slow_read_indexes.inc();
        }
        m.read.arrived.changed_since(arrivals).await;
    }
}
