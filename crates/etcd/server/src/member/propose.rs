//! Proposes requests to Raft and waits for them to be applied (etcd `server/etcdserver/v3_server.go`).

use super::{CLUSTER_VERSION, Member};
use crate::auth::{AuthInfo, AuthResult};
use bytes::Bytes;
use core::time::Duration;
use futures::channel::oneshot;
use prost::Message as _;
use sim::{Ctx, Time};
use std::rc::Rc;
use trace::{Attribute, Stage};
use wire::etcdserverpb::*;
use wire::membershippb::{Attributes, ClusterMemberAttrSetRequest, ClusterVersionSetRequest};
use wire::rpc::{Code, Status, errors};

/// Proposals are rejected while more than this many committed entries are unapplied.
const MAX_GAP: u64 = 5000;
/// Interval at which the leader checks whether the cluster version is set.
const VERSION_INTERVAL: Duration = Duration::from_secs(4);

pub(crate) type ApplyResult = Result<ApplyResponse, Status>;

/// The response to an applied request.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ApplyResponse {
    Put(PutResponse),
    DeleteRange(DeleteRangeResponse),
    Txn(TxnResponse),
    Compaction(CompactionResponse),
    LeaseGrant(LeaseGrantResponse),
    LeaseRevoke(LeaseRevokeResponse),
    Alarm(AlarmResponse),
    Auth(AuthResult),
    /// The member list after a configuration change.
    Members(Vec<wire::etcdserverpb::Member>),
    Nothing,
}

/// Unregisters a proposal's waiter and span when the request completes or is canceled.
pub(super) struct ProposalGuard<'a> {
    m: &'a Member,
    id: u64,
    pending: bool,
    /// Set until the result arrives, so that a deadline or a cancellation also counts as a failure.
    has_failed: bool,
}

impl ProposalGuard<'_> {
    /// Passes the propose stage of a traced request, and links its ID to the trace.
    pub(super) async fn trace_proposal(&self, ctx: Option<Ctx>, data: impl FnOnce() -> Bytes) {
        let (m, Some(ctx)) = (self.m, ctx) else { return };
        let span = m.sim.stage(&ctx, Stage::Propose, m.name()).await;
        span.record_output(data);
        span.record(|| Attribute::Propose { request_id: self.id, leader: m.is_leader() });
        let next = span.ctx();
        span.end();
        m.sim.trace().link(self.id, next);
    }

    /// Enters the leader's append stage of a traced request, so that a hold can keep it from the log.
    pub(super) async fn trace_append(&self, ctx: Option<Ctx>) {
        let m = self.m;
        let Some(ctx) = ctx.and_then(|_| m.sim.trace().linked(self.id)) else { return };
        let lead = m.raft.lead.get();
        let leader = m
            .shared
            .slot_of(m.cluster_id, lead)
            .map_or_else(|| m.process.clone(), |slot| slot.process.clone());
        m.known_leader().into_iter().for_each(|leader| m.sim.trace().record(ctx, leader));
        let span = m.sim.stage(&ctx, Stage::Append, leader.name()).await;
        m.shared.append_spans.borrow_mut().insert(self.id, (lead, span));
    }
}

impl Drop for ProposalGuard<'_> {
    fn drop(&mut self) {
        self.m.wait.borrow_mut().remove(&self.id);
        let span = self.m.shared.append_spans.borrow_mut().remove(&self.id);
        drop(span);
        if self.has_failed {
            self.m.metrics.proposals_failed.inc();
        }
        if self.pending {
            self.m.metrics.proposals_pending.dec();
        }
    }
}

impl Member {
    /// Registers a waiter for the result of applying the proposal `id`.
    pub(super) fn register_proposal(&self, id: u64) -> (ProposalGuard<'_>, oneshot::Receiver<ApplyResult>) {
        let (tx, rx) = oneshot::channel();
        self.wait.borrow_mut().insert(id, tx);
        self.sim.journal().propose(id);
        (ProposalGuard { m: self, id, pending: false, has_failed: false }, rx)
    }

    /// Proposes a request without a user identity.
    pub(crate) async fn raft_request(&self, ctx: Option<Ctx>, req: InternalRaftRequest) -> ApplyResult {
        self.raft_request_as(&AuthInfo::default(), ctx, req).await
    }

    /// Proposes a request as `caller` and returns the result of applying it locally.
    ///
    /// # Errors
    /// The request is too large, the apply loop is too far behind, or applying fails, as it does if users or roles
    /// have changed in the meantime. After a timeout, the request may still be applied.
    pub(crate) async fn raft_request_as(
        &self,
        caller: &AuthInfo,
        ctx: Option<Ctx>,
        mut req: InternalRaftRequest,
    ) -> ApplyResult {
        if self.raft.committed.get() > self.raft.applied.get() + MAX_GAP {
            return Err(errors::REQUEST_TOO_MANY_REQUESTS.as_sent());
        }
        let id = self.ids.next_id();
        let caller = self.auth.borrow().at_current_revision(caller);
        req.header = Some(RequestHeader { id, username: caller.user, auth_revision: caller.revision });
        let data: Bytes = req.encode_to_vec().into();
        if data.len() as u64 > self.config.max_request_bytes {
            return Err(errors::REQUEST_TOO_LARGE.into());
        }
        let (mut waiting, mut rx) = self.register_proposal(id);
        let start = self.sim.now();
        waiting.has_failed = true;
        waiting.trace_proposal(ctx, || data.clone()).await;
        let left = |m: &Member| (start + m.config.request_timeout()).since(m.sim.now());
        let known = self.raft.soft.until(|| self.raft.lead.get() != raft::NONE);
        if self.sim.timeout(left(self), known).await.is_err() {
            return Err(Status::new(Code::DeadlineExceeded, "context deadline exceeded"));
        }
        waiting.trace_append(ctx).await;
        if let Err(e) = self.node.borrow_mut().propose(data) {
            return Err(Status::new(Code::Unknown, e.to_string()));
        }
        self.raft.wake.notify();
        self.metrics.proposals_pending.inc();
        waiting.pending = true;
        let result = self.sim.timeout(left(self), &mut rx).await;
        waiting.has_failed = result.is_err();
        match result {
            Ok(Ok(outcome)) => outcome,
            Ok(Err(_)) => Err(errors::STOPPED.into()),
            Err(_) => Err(self.timeout_error(start).into()),
        }
    }

    /// Picks the most likely cause of a timeout (etcd `parseProposeCtxErr`).
    fn timeout_error(&self, start: Time) -> wire::rpc::Error {
        let election = self.config.election;
        if let Some(elected) = self.raft.elected_at.get() {
            let lost = Time(elected.0.saturating_sub(2 * u64::try_from(election.as_nanos()).unwrap_or(0)));
            if start > lost && start < elected {
                return errors::TIMEOUT_DUE_TO_LEADER_FAIL;
            }
        }
        let lead = self.raft.lead.get();
        let peers = self.peers.borrow();
        let since = |s: &crate::transport::PeerState| s.active_since.is_some_and(|t| t <= start);
        let connected = if lead == raft::NONE {
            true
        } else if lead == self.id {
            // Upstream counts learners here, on both sides.
            1 + peers.values().filter(|s| since(s)).count() > self.membership.borrow().members.len() / 2
        } else {
            peers.get(&lead).is_some_and(since)
        };
        if connected { errors::TIMEOUT } else { errors::TIMEOUT_DUE_TO_CONNECTION_LOST }
    }

    /// Rejects a write that would exceed the backend quota, and raises the NOSPACE alarm.
    pub(crate) async fn check_quota(&self, cost: u64) -> Result<(), Status> {
        if self.has_space(cost) {
            return Ok(());
        }
        self.raise_no_space().await;
        Err(errors::NO_SPACE.into())
    }

    /// Returns whether the file, including its free pages, leaves room for `cost` bytes.
    pub(super) fn has_space(&self, cost: u64) -> bool {
        cost == 0 || self.backend.borrow().rows().size() + cost < self.config.quota_backend_bytes
    }

    pub(super) async fn raise_no_space(&self) {
        let alarm = AlarmRequest {
            action: alarm_request::AlarmAction::Activate as i32,
            member_id: self.id,
            alarm: AlarmType::NoSpace as i32,
        };
        // The write is rejected even if raising the alarm fails.
        let _ =
            self.raft_request(None, InternalRaftRequest { alarm: Some(alarm), ..Default::default() }).await;
    }
}

/// The quota cost of granting a lease, in bytes.
pub(crate) const LEASE_COST: u64 = 64;

/// Estimates the quota cost of a put, in bytes.
pub(crate) fn put_cost(r: &PutRequest) -> u64 {
    256 + (r.key.len() + r.value.len()) as u64
}

/// Estimates the quota cost of a transaction as that of its more expensive branch.
pub(crate) fn txn_cost(r: &TxnRequest) -> u64 {
    let branch = |ops: &[RequestOp]| {
        ops.iter()
            .map(|op| match &op.request {
                Some(request_op::Request::RequestPut(p)) => put_cost(p),
                Some(request_op::Request::RequestTxn(t)) => txn_cost(t),
                _ => 0,
            })
            .sum::<u64>()
    };
    branch(&r.success).max(branch(&r.failure))
}

/// Publishes this member's name and client URLs through Raft, retrying until it succeeds (etcd `publishV3`).
pub(super) async fn publish(m: Rc<Member>) {
    let attributes =
        Attributes { name: m.config.name.clone(), client_urls: m.config.advertise_client_urls.clone() };
    let set = ClusterMemberAttrSetRequest { member_id: m.id, member_attributes: Some(attributes) };
    loop {
        let req = InternalRaftRequest { cluster_member_attr_set: Some(set.clone()), ..Default::default() };
        let Err(status) = m.raft_request(None, req).await else {
            m.log("info", "published local member to cluster through raft".into());
            m.published.notify();
            return m.log("info", "ready to serve client requests".into());
        };
        m.slot.log(
            "warn",
            "failed to publish local member to cluster through raft",
            vec![("error", status.message)],
        );
        m.sim.sleep(m.config.heartbeat).await;
    }
}

/// Proposes the cluster version while this member is the leader: for a new cluster, or to upgrade the data of an
/// earlier release, which waits until every member is reachable (etcd `Monitor.decideClusterVersion`).
pub(super) async fn monitor_version(m: Rc<Member>) {
    let (mut soft, version) = (0, CLUSTER_VERSION.to_string());
    let is_due = || match &m.membership.borrow().cluster_version {
        Some(current) => {
            *current != version && m.peers.borrow().values().all(|peer| peer.active_since.is_some())
        }
        None => true,
    };
    loop {
        if m.is_leader() && is_due() {
            let set = ClusterVersionSetRequest { ver: version.clone() };
            let req = InternalRaftRequest { cluster_version_set: Some(set), ..Default::default() };
            // On failure the next leader or the next interval tries again.
            let _ = m.raft_request(None, req).await;
        }
        if m.membership.borrow().cluster_version.as_ref() == Some(&version) {
            return;
        }
        if let Ok(n) = m.sim.timeout(VERSION_INTERVAL, m.raft.soft.changed_since(soft)).await {
            soft = n;
        }
    }
}
