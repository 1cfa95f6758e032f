//! Proposes, validates and applies membership changes (etcd `server/etcdserver/server.go`, `configure`;
//! `api/membership/cluster.go`).

use super::{ApplyResponse, ApplyResult, Member};
use crate::ExitReason;
use crate::membership::MemberInfo;
use crate::transport::PeerState;
use bytes::Bytes;
use core::time::Duration;
use mvcc::Bucket;
use prost::Message as _;
use sim::{Ctx, Time};
use wire::raftpb::*;
use wire::rpc::{Error, Status, errors};

/// How long a peer must have been connected to count as healthy.
const HEALTH_INTERVAL: Duration = Duration::from_secs(5);
/// The share of the leader's log, in tenths, that a learner needs before promotion.
const READY_TENTHS: u64 = 9;

impl Member {
    /// Proposes a configuration change, waits until it is applied locally and returns the new member list.
    /// Only the client's deadline limits the wait, also for a leader.
    ///
    /// # Errors
    /// The change is invalid.
    pub(crate) async fn configure(
        &self,
        ctx: Option<Ctx>,
        mut change: ConfChange,
    ) -> Result<Vec<wire::etcdserverpb::Member>, Status> {
        change.id = self.ids.next_id();
        let (waiting, rx) = self.register_proposal(change.id);
        waiting.trace_proposal(ctx, || change.encode_to_vec().into()).await;
        self.raft.soft.until(|| self.raft.lead.get() != raft::NONE).await;
        waiting.trace_append(ctx).await;
        // Unlike `Propose`, upstream's `ProposeConfChange` does not report a dropped proposal.
        let _ = self.node.borrow_mut().propose_conf_change(&change);
        self.raft.wake.notify();
        match rx.await {
            Ok(Ok(ApplyResponse::Members(list))) => Ok(list),
            Ok(Err(s)) => Err(s),
            _ => Err(errors::STOPPED.into()),
        }
    }

    fn connected_for(&self, state: Option<&PeerState>, interval: Duration) -> bool {
        let since = state.and_then(|s| s.active_since);
        since.is_some_and(|t: Time| self.sim.now() - t > interval)
    }

    /// Counts the healthy voters, including this member.
    fn healthy_voters(&self) -> usize {
        let (peers, members) = (self.peers.borrow(), self.membership.borrow());
        let is_healthy = |id: &u64| *id == self.id || self.connected_for(peers.get(id), HEALTH_INTERVAL);
        members.voters().filter(|m| is_healthy(&m.id)).count()
    }

    fn too_few_started(&self, operation: &str) -> Status {
        self.reject(operation, "not enough healthy members", errors::MEMBER_NOT_ENOUGH_STARTED)
    }

    fn too_few_connected(&self, operation: &str, peers: &str) -> Status {
        let reason =
            format!("local member has not been connected to {peers} peers, reconfigure breaks active quorum");
        self.reject(operation, &reason, errors::UNHEALTHY)
    }

    /// Logs why `--strict-reconfig-check` rejects a change, and returns the status for the client.
    fn reject(&self, operation: &str, reason: &str, error: Error) -> Status {
        let fields = vec![("local-member-id", format!("{:x}", self.id)), ("error", error.text.to_owned())];
        self.slot.log("warn", format!("rejecting member {operation} request; {reason}"), fields);
        error.as_sent()
    }

    /// Checks that adding a member would not lose quorum (etcd `mayAddMember`).
    pub(crate) fn may_add(&self, learner: bool) -> Result<(), Status> {
        if !self.config.flags.on("strict-reconfig-check") {
            return Ok(());
        }
        let voters = self.membership.borrow().voters().count();
        let started = self.membership.borrow().started();
        if !learner && started < quorum(voters + 1) && !(started == 1 && voters == 1) {
            return Err(self.too_few_started("add"));
        }
        if voters > 1 && self.healthy_voters() < quorum(voters + 1) {
            return Err(self.too_few_connected("add", "majority"));
        }
        Ok(())
    }

    /// Checks that removing a member would not lose quorum (etcd `mayRemoveMember`).
    pub(crate) fn may_remove(&self, id: u64) -> Result<(), Status> {
        let members = self.membership.borrow();
        if !self.config.flags.on("strict-reconfig-check")
            || members.members.get(&id).is_some_and(|m| m.is_learner)
        {
            return Ok(());
        }
        let others = members.voters().filter(|m| m.id != id);
        let (all, started) = others.fold((0, 0), |(n, s), m| (n + 1, s + usize::from(!m.name.is_empty())));
        if started < quorum(all) {
            return Err(self.too_few_started("remove"));
        }
        let down = id != self.id && self.peers.borrow().get(&id).is_none_or(|p| p.active_since.is_none());
        let voters = members.voters().count();
        if !down && self.healthy_voters().saturating_sub(1) < quorum(voters - 1) {
            return Err(self.too_few_connected("remove", "all"));
        }
        Ok(())
    }

    /// Checks that a learner has caught up and can be promoted (etcd `mayPromoteMember`). Fails unless this member
    /// is the leader.
    pub(crate) fn may_promote(&self, id: u64) -> Result<(), Status> {
        let progress = self.node.borrow().status().progress;
        let Some(leader) = progress.get(&self.id) else { return Err(errors::NOT_LEADER.into()) };
        let learner = progress.get(&id).ok_or(errors::MEMBER_NOT_FOUND)?;
        if learner.matched * 10 < leader.matched * READY_TENTHS {
            return Err(errors::LEARNER_NOT_READY.into());
        }
        let members = self.membership.borrow();
        // The learner counts as started.
        if self.config.flags.on("strict-reconfig-check")
            && members.started() + 1 < quorum(members.voters().count() + 1)
        {
            return Err(self.too_few_started("promote"));
        }
        Ok(())
    }
}

fn quorum(n: usize) -> usize {
    n / 2 + 1
}

/// Validates a committed change against the current membership.
fn validate(m: &Member, change: &ConfChange, info: Option<&MemberInfo>) -> Result<(), Status> {
    let members = m.membership.borrow();
    let known = members.members.get(&change.node_id);
    let taken = |info: &MemberInfo| {
        let others = members.members.values().filter(|m| m.id != change.node_id);
        others.flat_map(|m| &m.peer_urls).any(|u| info.peer_urls.contains(u))
    };
    if members.removed.contains(&change.node_id) {
        return Err(errors::MEMBER_NOT_FOUND.into());
    }
    match (change.r#type, info) {
        (CONF_CHANGE_ADD_NODE, Some(i)) if i.is_promote => match known {
            None => Err(errors::MEMBER_NOT_FOUND.into()),
            Some(m) if !m.is_learner => Err(errors::MEMBER_NOT_LEARNER.into()),
            Some(_) => Ok(()),
        },
        (CONF_CHANGE_ADD_NODE | CONF_CHANGE_ADD_LEARNER_NODE, Some(i)) => {
            let learners = members.members.values().filter(|m| m.is_learner).count() as u64;
            if known.is_some() {
                Err(errors::MEMBER_EXIST.into())
            } else if taken(i) {
                Err(errors::PEER_URL_EXIST.into())
            } else if i.is_learner && learners >= m.config.flags.number("max-learners") {
                Err(errors::TOO_MANY_LEARNERS.into())
            } else {
                Ok(())
            }
        }
        (CONF_CHANGE_REMOVE_NODE | CONF_CHANGE_UPDATE_NODE, _) if known.is_none() => {
            Err(errors::MEMBER_NOT_FOUND.into())
        }
        (CONF_CHANGE_UPDATE_NODE, Some(i)) if taken(i) => Err(errors::PEER_URL_EXIST.into()),
        _ => Ok(()),
    }
}

/// Applies a committed change to Raft, the membership and the backend. If `should_apply` is not set, the backend has it
/// already, and so has Raft, which started with the backend's members.
pub(super) fn apply(m: &Member, change: &ConfChange, should_apply: bool) -> ApplyResult {
    let removes_self = change.r#type == CONF_CHANGE_REMOVE_NODE && change.node_id == m.id;
    if !should_apply {
        if removes_self {
            m.stop_later(ExitReason::Removed);
        }
        return Ok(ApplyResponse::Nothing);
    }
    let info = change.context.as_deref().and_then(MemberInfo::from_json);
    if let Err(status) = validate(m, change, info.as_ref()) {
        // Raft must be notified of every committed change. Node ID 0 makes it a no-op.
        m.node.borrow_mut().apply_conf_change(&ConfChange { node_id: raft::NONE, ..change.clone() });
        return Err(status);
    }
    let conf = m.node.borrow_mut().apply_conf_change(change);
    let json = conf_state_json(&conf);
    *m.conf_state.borrow_mut() = conf;
    if removes_self {
        m.stop_later(ExitReason::Removed);
    }
    let mut store = m.store.borrow_mut();
    let tx = store.batch_tx();
    let mut members = m.membership.borrow_mut();
    tx.put(Bucket::Meta, mvcc::backend::meta::CONF_STATE, json);
    if change.r#type == CONF_CHANGE_REMOVE_NODE {
        let key = Bytes::from(format!("{:x}", change.node_id));
        members.members.remove(&change.node_id);
        members.removed.insert(change.node_id);
        tx.delete(Bucket::Members, key.clone());
        tx.put(Bucket::MembersRemoved, key, "removed");
    } else if let Some(mut info) = info {
        match members.members.get(&change.node_id) {
            Some(known) if info.is_promote => info = MemberInfo { is_learner: false, ..known.clone() },
            Some(known) => info = MemberInfo { peer_urls: info.peer_urls, ..known.clone() },
            None => info.is_learner = change.r#type == CONF_CHANGE_ADD_LEARNER_NODE,
        }
        tx.put(Bucket::Members, info.row_key(), info.to_json());
        members.members.insert(info.id, info);
    }
    Ok(ApplyResponse::Members(members.list()))
}

/// Encodes a `ConfState` as Go's `encoding/json` does.
fn conf_state_json(c: &wire::raftpb::ConfState) -> String {
    let list = |ids: &[u64]| ids.iter().map(u64::to_string).collect::<Vec<_>>().join(",");
    let mut out = format!("{{\"voters\":[{}]", list(&c.voters));
    for (name, ids) in [
        ("learners", &c.learners),
        ("voters_outgoing", &c.voters_outgoing),
        ("learners_next", &c.learners_next),
    ] {
        if !ids.is_empty() {
            out += &format!(",\"{name}\":[{}]", list(ids));
        }
    }
    out + &format!(",\"auto_leave\":{}}}", c.auto_leave)
}
