//! Applies committed entries in order (etcd `server/etcdserver/apply`).
//!
//! Entries at or below the consistent index are already in the backend, so replaying them only updates Raft's
//! configuration. As in etcd's applier chain, the CORRUPT alarm rejects all writes and the NOSPACE alarm
//! rejects those that need space. Every member also checks its own quota, so one full member raises the alarm.

use super::bootstrap::meta_number;
use super::propose::{ApplyResponse, LEASE_COST, put_cost, txn_cost};
use super::{Apply, Member, MemberEvent, conf_change, stored_alarms};
use crate::ExitReason;
use crate::membership::Membership;
use bytes::Bytes;
use futures::StreamExt;
use futures::channel::mpsc;
use mvcc::Bucket;
use prost::Message as _;
use sim::history::{Fork, Step};
use std::rc::Rc;
use trace::{Attribute, MvccResult, Stage};
use wire::etcdserverpb::alarm_request::AlarmAction;
use wire::etcdserverpb::*;
use wire::membershippb::ClusterMemberAttrSetRequest;
use wire::raftpb::{CONF_CHANGE_REMOVE_NODE, ConfChange, ENTRY_CONF_CHANGE, Entry, Snapshot};
use wire::rpc::{Status, errors};

pub(super) async fn apply_loop(m: Rc<Member>, mut rx: mpsc::UnboundedReceiver<Apply>) {
    while let Some(next) = rx.next().await {
        match next {
            Apply::Entries(entries) => {
                for e in entries {
                    if let Err(reason) = apply_entry(&m, e).await {
                        return m.slot.exit(reason);
                    }
                }
            }
            Apply::Snapshot(snapshot, done) => {
                m.save_snapshot(snapshot.data.as_ref().map_or(0, |data| data.len() as u64)).await;
                install(&m, &snapshot);
                m.update_peers();
                let _ = done.send(()); // the Raft loop lives as long as this one
            }
        }
        m.raft.apply.notify();
        m.backend_wake.notify();
    }
}

/// Replaces the member's state with a snapshot from the leader, discarding uncommitted backend writes (etcd
/// `applySnapshot`).
fn install(m: &Member, snapshot: &Snapshot) {
    let meta = &snapshot.metadata;
    m.store.borrow_mut().take_writes();
    let mut backend = m.backend.borrow_mut();
    if let Err(e) = backend.install(&snapshot.data.clone().unwrap_or_default()) {
        return m.log("ERROR", format!("failed to open snapshot backend: {e}"));
    }
    let mut store = m.store.borrow_mut();
    store.restore_snapshot(backend.rows());
    m.slot.position.set(backend.position());
    m.auth.borrow_mut().recover(backend.rows(), store.batch_tx());
    *m.membership.borrow_mut() = Membership::restore(backend.rows());
    *m.alarms.borrow_mut() = stored_alarms(backend.rows());
    *m.conf_state.borrow_mut() = meta.conf_state.clone();
    m.raft.committed.set(m.raft.committed.get().max(meta.index));
    m.raft.applied.set(meta.index);
    m.raft.applied_term.set(meta.term);
    // A leader that has just restarted can have entries in its backend that it does not know to be committed yet.
    let consistent_index = meta_number(backend.rows(), mvcc::backend::meta::CONSISTENT_INDEX).max(meta.index);
    m.consistent_index.set(consistent_index);
    m.durable_index.set(consistent_index);
    m.sync_wake.notify();
    m.emit(MemberEvent::SnapshotInstalled);
}

/// Applies an entry. Fails where upstream panics, because the entry does not fit the membership.
async fn apply_entry(m: &Rc<Member>, e: Entry) -> Result<(), ExitReason> {
    let start = m.sim.now();
    m.backend_available().await;
    m.emit(MemberEvent::Applying(&e));
    let should_apply = e.index > m.consistent_index.get();
    let commit = m.commit_spans.borrow_mut().remove(&e.index);
    if commit.is_some() {
        drop(commit);
        m.sim.yield_now().await; // allows a breakpoint at this stage
    }
    if e.r#type == ENTRY_CONF_CHANGE {
        if let Ok(change) = ConfChange::decode(e.data.clone().unwrap_or_default()) {
            if change.r#type == CONF_CHANGE_REMOVE_NODE && m.conf_state.borrow().voters == [change.node_id] {
                return Err(ExitReason::RemovedAllVoters);
            }
            let (traced, has_waiter) = (m.shared.traced(&e), m.wait.borrow().contains_key(&change.id));
            let traced = traced.filter(|_| should_apply).map(|(_, ctx)| ctx);
            // A proposed change has a request ID. Only `--force-new-cluster` writes a removal without one.
            let is_forced = change.r#type == CONF_CHANGE_REMOVE_NODE && change.id == 0;
            let apply = || {
                if should_apply {
                    advance_history(m, &e, is_forced.then_some(Fork::Forced(change.node_id)));
                }
                conf_change::apply(m, &change, should_apply)
            };
            let outcome = in_stages(m, &e, traced, has_waiter, apply).await;
            if let Ok(ApplyResponse::Members(members)) = &outcome {
                m.emit(MemberEvent::MembershipChanged { index: e.index, members });
            }
            m.update_peers();
            mark_applied(m, &e);
            notify_waiter(m, change.id, outcome);
        }
        return Ok(());
    }
    if e.payload().is_empty() {
        m.raft.first_commit_in_term.notify();
        if m.is_leader() {
            let election = m.config.election;
            let extend = u64::try_from(election.as_nanos()).unwrap_or(0);
            m.store.borrow_mut().lessor_mut().promote(m.nanos(), extend);
            m.lease_wake.notify();
        }
        mark_applied(m, &e);
        return Ok(());
    }
    let Ok(req) = InternalRaftRequest::decode(e.data.clone().unwrap_or_default()) else {
        m.log("ERROR", format!("failed to unmarshal entry at index {}", e.index));
        mark_applied(m, &e);
        return Ok(());
    };
    let id = req.header.as_ref().map_or(req.id, |h| h.id);
    let traced = m.shared.traced(&e).map(|(_, ctx)| ctx);
    if let Some(r) = &req.cluster_member_attr_set {
        set_attributes(m, r, should_apply)?;
    }
    if !should_apply {
        // A waiter exists only if the backend is ahead of the whole log. As in etcd, it times out.
        mark_applied(m, &e);
        return Ok(());
    }
    let has_waiter = m.wait.borrow().contains_key(&id);
    let cost = quota_cost(&req);
    let apply = || {
        let before = m.store.borrow().revision();
        let outcome = execute(m, req, e.index);
        advance_history(m, &e, None);
        m.shared.record_changes(id, &m.store.borrow(), before, m.slot.position.get());
        outcome
    };
    let outcome = in_stages(m, &e, traced, has_waiter, apply).await;
    mark_applied(m, &e);
    let request = || super::EntryView::new(&e).summary;
    m.report_if_slow(start, "", request);
    if let Some(error) = outcome.as_ref().err().and_then(logged_error) {
        m.slot.log("warn", "failed to apply request", vec![("request", request()), ("error", error.into())]);
    }
    if outcome.is_ok() && !m.has_space(cost) {
        m.process.spawn(report_no_space(m.clone(), id));
    } else {
        notify_waiter(m, id, outcome);
    }
    m.wake_watchers();
    Ok(())
}

/// Returns the text that the log has for a failed request, which is that of the error before it was mapped to a gRPC
/// status (etcd `WarnOfFailedRequest`). A compacted revision does not count as a failure.
fn logged_error(status: &Status) -> Option<&'static str> {
    let texts = [
        (errors::FUTURE_REV, "mvcc: required revision is a future revision"),
        (errors::KEY_NOT_FOUND, errors::KEY_NOT_FOUND.text),
        (errors::LEASE_NOT_FOUND, "lease not found"),
        (errors::LEASE_EXIST, "lease already exists"),
        (errors::LEASE_TTL_TOO_LARGE, "too large lease TTL"),
        (errors::NO_SPACE, "etcdserver: no space"),
        (errors::CORRUPT, errors::CORRUPT.text),
    ];
    texts.into_iter().find(|(error, _)| status.is(*error)).map(|(_, text)| text)
}

/// Records that the store has applied an entry.
fn advance_history(m: &Member, e: &Entry, fork: Option<Fork>) {
    let digest = e.term << 32 | u64::from(crc32c::crc32c(e.payload()));
    let step = Step { index: e.index, revision: m.store.borrow().revision(), digest };
    m.slot.position.update(|position| m.sim.histories().advance(position, step, fork));
}

/// Sets a member's name and client URLs (etcd `RaftCluster.UpdateAttributes`). This also happens for an entry below the
/// consistent index, which is how a member notices the database of another cluster.
fn set_attributes(m: &Member, r: &ClusterMemberAttrSetRequest, should_apply: bool) -> Result<(), ExitReason> {
    let (id, mut membership) = (r.member_id, m.membership.borrow_mut());
    let Some(info) = membership.members.get_mut(&id) else {
        let is_known = membership.removed.contains(&id) || m.initial_members.iter().any(|info| info.id == id);
        return if is_known { Ok(()) } else { Err(ExitReason::MemberUnknown(id)) };
    };
    let attributes = r.member_attributes.clone().unwrap_or_default();
    (info.name, info.client_urls) = (attributes.name, attributes.client_urls);
    if should_apply {
        m.store.borrow_mut().batch_tx().put(Bucket::Members, info.row_key(), info.to_json());
    }
    Ok(())
}

/// Applies an entry with `apply`. If the entry has a trace, that happens in its apply and MVCC stages.
async fn in_stages(
    m: &Rc<Member>,
    e: &Entry,
    ctx: Option<sim::Ctx>,
    has_waiter: bool,
    apply: impl FnOnce() -> super::ApplyResult,
) -> super::ApplyResult {
    let Some(ctx) = ctx else { return apply() };
    let span = enter(m, &ctx, Stage::Apply, has_waiter).await;
    span.record_input(|| e.data.clone().unwrap_or_default());
    span.record(|| Attribute::Apply { index: e.index });
    let ctx = span.ctx();
    span.end();
    let span = enter(m, &ctx, Stage::Mvcc, has_waiter).await;
    let before = m.store.borrow().revision();
    let outcome = apply();
    record_outcome(m, &span, before, &outcome);
    span.record_position(m.slot.position.get());
    let ctx = span.ctx();
    m.shared.link_revision(m.slot.position.get(), before, ctx);
    span.end();
    let created = Some(m.store.borrow().revision()).filter(|after| *after > before);
    let span = m.sim.trace().stage_span(&ctx, Stage::DbPage, m.name());
    m.backend_state.spans.borrow_mut().push((span, created));
    outcome
}

fn quota_cost(req: &InternalRaftRequest) -> u64 {
    let lease = || req.lease_grant.as_ref().map(|_| LEASE_COST);
    req.put.as_ref().map(put_cost).or_else(|| req.txn.as_ref().map(txn_cost)).or_else(lease).unwrap_or(0)
}

/// Raises the alarm for a write that exceeded this member's quota. The write has been applied, but fails.
async fn report_no_space(m: Rc<Member>, id: u64) {
    m.log("warn", "message exceeded backend quota; raising alarm".into());
    m.raise_no_space().await;
    notify_waiter(&m, id, Err(errors::NO_SPACE.into()));
}

/// Enters a traced stage. Stage latency and holds only apply on the member that serves the client; the others
/// just yield, so that each stage is a separate event.
async fn enter(m: &Rc<Member>, ctx: &sim::Ctx, stage: Stage, has_waiter: bool) -> sim::Span {
    if has_waiter {
        return m.sim.stage(ctx, stage, m.name()).await;
    }
    let span = m.sim.trace().stage_span(ctx, stage, m.name());
    m.sim.yield_now().await;
    span
}

fn record_outcome(m: &Member, span: &sim::Span, before: i64, outcome: &super::ApplyResult) {
    let after = m.store.borrow().revision();
    let result = match outcome {
        Ok(_) if after == before => MvccResult::Unchanged,
        Ok(ApplyResponse::Txn(txn)) => MvccResult::Txn { succeeded: txn.succeeded },
        Ok(_) => MvccResult::Written,
        Err(status) => MvccResult::Failed(status.message.clone()),
    };
    span.record(|| Attribute::Mvcc { revision: after, result });
    if after > before {
        let rows = m.store.borrow().rows_from(mvcc::Revision::new(after, 0)).count();
        if rows > 1 {
            span.record(|| Attribute::Rows(rows));
        }
        span.record_output(|| {
            let store = m.store.borrow();
            let rows = store.rows_from(mvcc::Revision::new(after, 0));
            let mut out = Vec::new();
            for (_, row) in rows.take(1) {
                row.kv.encode(&mut out).expect("vectors grow");
            }
            out
        });
    }
}

fn mark_applied(m: &Member, e: &Entry) {
    m.raft.applied.set(e.index);
    m.raft.applied_term.set(e.term);
}

fn notify_waiter(m: &Member, id: u64, outcome: super::ApplyResult) {
    let waiter = m.wait.borrow_mut().remove(&id);
    if let Some(w) = waiter {
        let _ = w.send(outcome); // the caller may have given up
    }
}

/// Executes a request against the store (etcd `uberApplier.Apply`).
fn execute(m: &Member, req: InternalRaftRequest, index: u64) -> super::ApplyResult {
    let corrupt = alarm_raised(m, AlarmType::Corrupt);
    let full = alarm_raised(m, AlarmType::NoSpace);
    let mut s = m.store.borrow_mut();
    let permitted = m.auth.borrow().check(&req, s.lessor());
    if let Some(result) = m.auth.borrow_mut().apply(s.batch_tx(), &req, index, m.sim.now(), &permitted) {
        return result.map(ApplyResponse::Auth);
    }
    let admit = |cost: u64| -> Result<(), Status> {
        if corrupt {
            return Err(errors::CORRUPT.into());
        }
        if full && cost > 0 {
            return Err(errors::NO_SPACE.into());
        }
        permitted.clone()
    };
    if let Some(r) = &req.put {
        admit(put_cost(r))?;
        return s.put(r).map(ApplyResponse::Put);
    }
    if let Some(r) = &req.delete_range {
        admit(0)?;
        return s.delete_range(r).map(ApplyResponse::DeleteRange);
    }
    if let Some(r) = &req.txn {
        admit(txn_cost(r))?;
        // A range can fail the transaction, so it matters even if no client waits for the response.
        return s.txn(r).map(ApplyResponse::Txn);
    }
    if let Some(r) = &req.compaction {
        admit(0)?;
        return s.compact(r).map(ApplyResponse::Compaction);
    }
    if let Some(r) = &req.lease_grant {
        admit(LEASE_COST)?;
        let resp = s.lease_grant(r, m.nanos()).map(ApplyResponse::LeaseGrant);
        m.metrics.lease_granted.add(u64::from(resp.is_ok()));
        m.lease_wake.notify();
        return resp;
    }
    if let Some(r) = &req.lease_revoke {
        admit(0)?;
        let resp = s.lease_revoke(r).map(ApplyResponse::LeaseRevoke);
        m.metrics.lease_revoked.add(u64::from(resp.is_ok()));
        return resp;
    }
    if let Some(r) = &req.lease_checkpoint {
        return s.lease_checkpoint(r).map(|_| ApplyResponse::Nothing);
    }
    if let Some(r) = &req.alarm {
        drop(s);
        return Ok(ApplyResponse::Alarm(apply_alarm(m, r)));
    }
    if let Some(r) = req.cluster_version_set {
        s.batch_tx().put(Bucket::Cluster, "clusterVersion", r.ver.clone());
        s.batch_tx().put(Bucket::Meta, mvcc::backend::meta::STORAGE_VERSION, r.ver.clone());
        m.membership.borrow_mut().cluster_version = Some(r.ver);
        return Ok(ApplyResponse::Nothing);
    }
    // Member attributes are already set, and downgrades are not proposed by this server.
    Ok(ApplyResponse::Nothing)
}

fn alarm_raised(m: &Member, kind: AlarmType) -> bool {
    m.alarms.borrow().iter().any(|(_, k)| *k == kind as i32)
}

fn apply_alarm(m: &Member, r: &AlarmRequest) -> AlarmResponse {
    let mut alarms = m.alarms.borrow_mut();
    let one = (r.member_id, r.alarm);
    let row = AlarmMember { member_id: r.member_id, alarm: r.alarm };
    let mut out = AlarmResponse::default();
    let mut store = m.store.borrow_mut();
    match AlarmAction::try_from(r.action) {
        Ok(AlarmAction::Get) => {
            let all = r.alarm == AlarmType::None as i32;
            out.alarms = alarms
                .iter()
                .filter(|(_, k)| all || *k == r.alarm)
                .map(|(member_id, alarm)| AlarmMember { member_id: *member_id, alarm: *alarm })
                .collect();
        }
        Ok(AlarmAction::Activate) if r.alarm != AlarmType::None as i32 => {
            if alarms.insert(one) {
                store.batch_tx().put(Bucket::Alarm, row.encode_to_vec(), Bytes::new());
            }
            out.alarms.push(row);
        }
        Ok(AlarmAction::Deactivate) if alarms.remove(&one) => {
            store.batch_tx().delete(Bucket::Alarm, row.encode_to_vec());
            out.alarms.push(row);
        }
        _ => {}
    }
    out
}
