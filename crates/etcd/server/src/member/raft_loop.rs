//! Drives the Raft node with ticks and peer messages, and handles each `Ready` (etcd
//! `server/etcdserver/raft.go`).
//!
//! 1. Update the leader and role.
//! 2. Pass committed entries to the apply loop.
//! 3. On the leader, send messages, so that followers write to disk in parallel.
//! 4. Write any snapshot, then the entries and hard state to the WAL, and sync it.
//! 5. Append the entries to the in-memory log.
//! 6. On a follower, send messages, which acknowledge durable entries only.
//! 7. Advance the node.

use super::trace_attributes::ReadRound;
use super::{Apply, Member, MemberEvent, Shared};
use crate::metrics::WAL_FSYNC;
use crate::transport::READ_TIMEOUT;
use crate::wal::Wal;
use crate::{ExitReason, snap};
use bytes::Bytes;
use core::time::Duration;
use futures::channel::{mpsc, oneshot};
use prost::Message as _;
use raft::{ProgressState, Ready, StateRole};
use sim::{Ctx, Inbox, Span};
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::{Attribute, ClusterEventKind, Safeguard, Stage};
use wire::raftpb::{ENTRY_CONF_CHANGE, Entry, Message, MessageType, Snapshot, SnapshotMetadata};

/// Interval at which a starting member checks for active peers.
const PEER_CHECK: Duration = Duration::from_millis(50);
/// The number of entries between two compactions of the log (etcd `memorySnapshotCount`).
const LOG_COMPACTION_INTERVAL: u64 = 100;

pub(super) async fn tick_loop(m: Rc<Member>) {
    let ticks = m.config.election_ticks();
    // Fast-forward the first election (etcd `adjustTicks`). A single member does so regardless of the flag.
    if m.peer_urls().is_empty() {
        for _ in 0..ticks - 1 {
            m.node.borrow_mut().tick();
        }
    } else if m.config.flags.on("initial-election-tick-advance") {
        let m = m.clone();
        let process = m.process.clone();
        process.spawn(async move {
            for _ in 0..READ_TIMEOUT.as_millis() / PEER_CHECK.as_millis() {
                m.sim.sleep(PEER_CHECK).await;
                m.check_peers();
                if m.peers.borrow().values().filter(|p| p.active_since.is_some()).count() > 1 {
                    for _ in 0..ticks - 2 {
                        m.node.borrow_mut().tick();
                    }
                    m.raft.wake.notify();
                    return;
                }
            }
        });
    }
    loop {
        m.raft.wake.notify();
        m.sim.sleep(m.config.heartbeat).await;
        m.check_peers();
        m.node.borrow_mut().tick();
    }
}

pub(super) async fn inbox_loop(m: Rc<Member>, inbox: Inbox) {
    while let Some(packet) = inbox.recv().await {
        let len = packet.body.len() as u64;
        let Ok(mut msg) = Message::decode(packet.body) else { continue };
        *m.metrics.peer_received.borrow_mut().entry(msg.from).or_default() += len;
        let last_index = m.node.borrow().last_index();
        match msg.kind() {
            // A held packet can outlive the member that it was sent to.
            _ if msg.to != m.id => continue,
            // Each heartbeat would start another endless exchange of rejections, and virtual time would all but stop.
            MessageType::MsgApp if conflicts_with_commit(&m, &msg) => {
                return m.slot.exit(ExitReason::CommittedEntryConflict(msg.index));
            }
            MessageType::MsgApp => m.shared.share_payloads(&mut msg.entries),
            // The Raft library panics on the first, and the second comes from a member with another history.
            MessageType::MsgHeartbeat
                if msg.commit > last_index && msg.term >= m.node.borrow().status().hard_state.term =>
            {
                return m.slot.exit(ExitReason::LogLost { commit: msg.commit, last_index });
            }
            MessageType::MsgAppResp if !msg.reject && msg.index > last_index => continue,
            _ => {}
        }
        m.node.borrow_mut().set_compare_logs(m.sim.has_safeguard(Safeguard::VoteLogComparison));
        // A rejected message, such as a proposal without a leader, is dropped. The proposer times out.
        let _ = m.node.borrow_mut().step(msg);
        m.raft.wake.notify();
    }
}

/// Reports whether a current leader's append follows an entry that differs from the member's last committed one.
fn conflicts_with_commit(m: &Member, append: &Message) -> bool {
    m.log_entry(append.index).is_some_and(|entry| entry.term != append.log_term) && {
        let state = m.node.borrow().status().hard_state;
        append.index == state.commit && append.term >= state.term
    }
}

pub(super) async fn raft_loop(m: Rc<Member>, mut wal: Wal, apply: mpsc::UnboundedSender<Apply>) {
    let mut quorum: BTreeMap<u64, Span> = BTreeMap::new();
    let mut seen = 0;
    loop {
        m.raft.polled_at.set(m.sim.now());
        if m.node.borrow().has_ready() {
            let rd = m.node.borrow_mut().ready();
            handle_ready(&m, &mut wal, &apply, &mut quorum, rd).await;
        } else {
            seen = m.raft.wake.changed_since(seen).await;
        }
    }
}

async fn handle_ready(
    m: &Rc<Member>,
    wal: &mut Wal,
    apply: &mpsc::UnboundedSender<Apply>,
    quorum: &mut BTreeMap<u64, Span>,
    mut rd: Ready,
) {
    if let Some(soft) = rd.soft_state {
        let new_leader = soft.lead != raft::NONE && soft.lead != m.raft.lead.get();
        m.raft.lead.set(soft.lead);
        m.raft.role.set(soft.role);
        m.raft.heartbeats_sent.borrow_mut().clear();
        if new_leader {
            m.metrics.leader_changes.inc();
        }
        if soft.role == StateRole::Leader {
            if new_leader {
                m.raft.elected_at.set(Some(m.sim.now()));
                m.raft.elected_in.set(m.sim.event());
                // Entries from earlier terms commit together with the new leader's first entry.
                let (from, to) =
                    (m.raft.committed.get() + 1, rd.entries.first().map_or(u64::MAX, |e| e.index));
                let left = m.node.borrow().entries(from, to);
                begin_quorum(m, &left, quorum);
            }
        } else {
            for span in core::mem::take(quorum).into_values() {
                span.record(|| Attribute::LeadershipLost);
            }
            m.store.borrow_mut().lessor_mut().demote();
        }
        if new_leader {
            m.raft.leader_changed.notify();
        }
        m.raft.soft.notify();
    }
    for quorum in rd.read_quorums {
        let round = ReadRound { leader: m.id, voters: m.conf_state.borrow().voters.clone(), quorum };
        m.shared.read_rounds.borrow_mut().entry(round.quorum.requester).or_default().push(round);
    }
    if let Some(rs) = rd.read_states.into_iter().last() {
        m.read.push(rs);
    }
    if let Some(last) = rd.committed_entries.last() {
        m.raft.committed.set(m.raft.committed.get().max(last.index));
        let waiting = quorum.split_off(&(last.index + 1));
        for (index, span) in core::mem::replace(quorum, waiting) {
            span.record(|| Attribute::QuorumReached { index });
            span.record(|| m.acknowledged_entry(index));
            let ctx = span.ctx();
            span.end();
            let commit = m.sim.trace().stage_span(&ctx, Stage::Commit, m.name());
            commit.record(|| Attribute::Commit { index: last.index });
            // The span ends when the apply loop reaches the entry.
            m.commit_spans.borrow_mut().insert(index, commit);
        }
        let _ = apply.unbounded_send(Apply::Entries(rd.committed_entries)); // the apply loop lives as long as this one
    }
    let is_leader = m.is_leader();
    let append = begin_append(m, &rd.entries, is_leader);
    if is_leader {
        begin_quorum(m, &rd.entries, quorum);
        send(m, core::mem::take(&mut rd.messages));
    }
    if let Some(snapshot) = &rd.snapshot {
        let (tx, done) = oneshot::channel();
        let _ = apply.unbounded_send(Apply::Snapshot(snapshot.clone(), tx)); // see above
        let _ = done.await;
        // As in etcd, the snapshot is recorded first. The new commit index must never refer to the replaced entries.
        save_snap_file(m, &snapshot.metadata);
        wal.install(&snapshot.metadata, rd.hard_state).await;
    }
    if rd.hard_state.is_some() || !rd.entries.is_empty() {
        m.metrics.wal_bytes.add(wal.save(rd.hard_state, &rd.entries));
        if rd.must_sync {
            let sync = sync_wal(m.clone(), wal.file().to_owned());
            if m.sim.has_safeguard(Safeguard::WalFsync) {
                sync.await;
            } else {
                m.process.spawn(sync);
                for (_, span) in &append {
                    span.record(|| Attribute::SafeguardDisabled(Safeguard::WalFsync));
                }
            }
        }
    }
    for (i, span) in append {
        span.record_output(|| wal.entry_frame(&rd.entries[i]));
        span.record(|| Attribute::WalWritten { file: wal.file().to_owned() });
        span.end();
    }
    if let Some(hs) = rd.hard_state {
        m.storage.set_hard_state(hs);
    }
    if let Some(mut snapshot) = rd.snapshot {
        let meta = snapshot.metadata.clone();
        m.slot.log(
            "info",
            "applied snapshot",
            vec![("incoming-leader-snapshot-index", meta.index.to_string())],
        );
        snapshot.data = None; // the backend has it
        m.storage.apply_snapshot(snapshot);
    }
    if rd.entries.first().is_some_and(|e| e.index <= m.storage.last_index()) {
        m.emit(MemberEvent::LogOverwritten);
    }
    m.storage.append(&rd.entries);
    if !is_leader {
        send(m, rd.messages);
    }
    m.node.borrow_mut().advance();
    if wal.is_full() && !has_pending_conf_change(m) {
        let last = m.storage.last_index();
        let term = m.storage.term(last).unwrap_or_default();
        let conf = m.conf_state.borrow().clone();
        wal.cut(term, &conf).await;
        m.emit(MemberEvent::WalSegmentCut);
    }
    let index = snapshot_limit(m);
    if index.saturating_sub(m.snapshot_index.get()) > m.config.snapshot_count
        && let Ok(term) = m.storage.term(index)
    {
        let snapshot = SnapshotMetadata { conf_state: m.conf_state.borrow().clone(), index, term };
        save_snap_file(m, &snapshot);
        wal.save_snapshot(&snapshot);
        m.slot.log("info", "saved snapshot to disk", vec![("snapshot-index", index.to_string())]);
        compact_log(m, wal, index);
    } else if index > m.log_compacted_at.get() + LOG_COMPACTION_INTERVAL {
        compact_log(m, wal, index);
    }
}

/// Returns the last index that the log may be cut at: durable in the backend, and applied. After a restart the backend
/// is ahead, but Raft's configuration still depends on replaying the log.
fn snapshot_limit(m: &Member) -> u64 {
    m.durable_index.get().min(m.raft.applied.get())
}

/// Returns whether the log has a configuration change that is not applied yet. A new WAL segment must wait for it,
/// because it records the configuration as of the last entry.
fn has_pending_conf_change(m: &Member) -> bool {
    let pending = m.node.borrow().entries(m.raft.applied.get() + 1, u64::MAX);
    pending.iter().any(|e| e.r#type == ENTRY_CONF_CHANGE)
}

async fn sync_wal(m: Rc<Member>, file: String) {
    let start = m.sim.now();
    m.sim.disk(m.name()).fsync(&file).await;
    m.registry.observe_duration(WAL_FSYNC, vec![], m.sim.now() - start);
    m.report_sync(m.sim.now() - start);
}

fn save_snap_file(m: &Member, snapshot: &SnapshotMetadata) {
    let disk = m.sim.disk(m.name());
    snap::save(&disk, snapshot, m.membership.borrow().members.values());
    snap::purge(&disk, m.config.flags.number("max-snapshots"));
    m.snapshot_index.set(snapshot.index);
}

/// Opens append spans for traced entries. The leader reuses the span opened by the proposer.
fn begin_append(m: &Member, entries: &[Entry], is_leader: bool) -> Vec<(usize, Span)> {
    let mut out = Vec::new();
    for (i, e) in entries.iter().enumerate() {
        let Some((id, ctx)) = m.shared.traced(e) else { continue };
        let waiting = if is_leader { m.shared.append_spans.borrow_mut().remove(&id) } else { None };
        let own = waiting.and_then(|(leader, span)| (leader == m.id).then_some(span));
        let span = own.unwrap_or_else(|| m.sim.trace().stage_span(&ctx, Stage::Append, m.name()));
        span.record_input(|| e.data.clone().unwrap_or_default());
        span.record(|| Attribute::Append { leader: is_leader, term: e.term, index: e.index });
        if !is_leader && let Some(leader) = m.known_leader() {
            span.record(|| leader);
        }
        out.push((i, span));
    }
    out
}

/// Opens spans that end when a quorum has stored the entry.
fn begin_quorum(m: &Member, entries: &[Entry], quorum: &mut BTreeMap<u64, Span>) {
    for e in entries {
        if let Some((_, ctx)) = m.shared.traced(e) {
            let span = m.sim.trace().stage_span(&ctx, Stage::Quorum, m.name());
            span.record(|| Attribute::Quorum { size: m.quorum_size() });
            m.known_leader().into_iter().for_each(|leader| span.record(|| leader));
            quorum.insert(e.index, span);
        }
    }
}

/// Sends messages to peers. As in etcd, only the last `MsgAppResp` of a batch is sent.
fn send(m: &Member, messages: Vec<Message>) {
    let last_ack = messages.iter().rposition(|msg| msg.kind() == MessageType::MsgAppResp);
    for (i, msg) in messages.into_iter().enumerate() {
        let kind = msg.kind();
        if kind == MessageType::MsgAppResp && Some(i) != last_ack {
            continue;
        }
        if kind == MessageType::MsgHeartbeat {
            m.report_heartbeat(msg.to);
        }
        let mut ctx: Option<Ctx> = None;
        if kind == MessageType::MsgApp {
            m.shared.cache_payloads(&msg.entries);
            ctx = msg.entries.iter().rev().find_map(|e| m.shared.traced(e)).map(|(_, ctx)| ctx);
        }
        let msg = if kind == MessageType::MsgSnap { attach_snapshot(m, msg) } else { msg };
        let body: Bytes = msg.encode_to_vec().into();
        *m.metrics.peer_sent.borrow_mut().entry(msg.to).or_default() += body.len() as u64;
        if !m.send_packet(msg.to, kind.name(), body, ctx) {
            m.node.borrow_mut().report_unreachable(msg.to);
        }
    }
}

/// Attaches the current backend to a `MsgSnap`. If the follower does not respond in time, the snapshot is
/// reported as failed and the leader retries.
fn attach_snapshot(m: &Member, mut msg: Message) -> Message {
    m.commit();
    let (index, term) = (m.raft.applied.get(), m.raft.applied_term.get());
    let metadata = SnapshotMetadata { conf_state: m.conf_state.borrow().clone(), index, term };
    let rows = m.backend.borrow().snapshot().to_bytes();
    msg.snapshot = Some(Snapshot { data: Some(rows), metadata });
    if let Some(me) = m.slot.running.borrow().clone() {
        let to = msg.to;
        m.process.spawn(async move {
            me.sim.sleep(READ_TIMEOUT).await;
            me.node.borrow_mut().report_snapshot_failure(to);
            me.raft.wake.notify();
        });
    }
    msg
}

/// Drops the entries and WAL segments that precede `snapshot_index` by more than `--snapshot-catchup-entries` (etcd
/// `compactRaftLog`). A member that is further behind will need a snapshot.
fn compact_log(m: &Member, wal: &mut Wal, snapshot_index: u64) {
    m.log_compacted_at.set(snapshot_index);
    // A follower needs the entries after the snapshot that it is receiving, or it would need another at once.
    let is_sending = m.node.borrow().status().progress.values().any(|p| p.state == ProgressState::Snapshot);
    let index = snapshot_index.saturating_sub(m.config.catch_up_entries);
    if !is_sending && index >= m.storage.first_index() {
        m.storage.set_conf_state(index, m.conf_state.borrow().clone());
        // Cannot fail: the index is within the log.
        let _ = m.storage.compact(index);
        wal.release(index);
    }
}

impl Shared {
    /// Returns the request ID and trace context of an entry, if it is traced.
    pub(crate) fn traced(&self, e: &Entry) -> Option<(u64, Ctx)> {
        let trace = self.sim.trace();
        if trace.detail() == sim::Detail::Off {
            return None;
        }
        let id = match e.r#type {
            wire::raftpb::ENTRY_CONF_CHANGE => wire::raftpb::ConfChange::decode(e.payload()).ok()?.id,
            _ => request_id(e.payload())?,
        };
        trace.linked(id).map(|ctx| (id, ctx))
    }
}

/// Extracts the ID from the header (field 100) of an encoded `InternalRaftRequest` without decoding the rest.
pub(crate) fn request_id(mut b: &[u8]) -> Option<u64> {
    while !b.is_empty() {
        let key = prost::encoding::decode_varint(&mut b).ok()?;
        match key & 7 {
            0 => {
                prost::encoding::decode_varint(&mut b).ok()?;
            }
            2 => {
                let len = usize::try_from(prost::encoding::decode_varint(&mut b).ok()?).ok()?;
                let (part, rest) = b.split_at_checked(len)?;
                if key >> 3 == 100 {
                    let header = wire::etcdserverpb::RequestHeader::decode(part).ok()?;
                    return Some(header.id);
                }
                b = rest;
            }
            _ => return None,
        }
    }
    None
}

/// Returns an observer that records a member's role, and its elections as cluster events.
pub(super) fn record_elections(process: sim::Process) -> raft::RoleObserver {
    Box::new(move |role, term, log_line| {
        process.record_role(match role {
            StateRole::Follower => sim::Role::Follower,
            StateRole::PreCandidate | StateRole::Candidate => sim::Role::Candidate,
            StateRole::Leader => sim::Role::Leader(term),
        });
        let kind = match role {
            StateRole::Candidate => ClusterEventKind::BecameCandidate(term),
            StateRole::Leader => ClusterEventKind::BecameLeader(term),
            StateRole::Follower | StateRole::PreCandidate => return,
        };
        process.sim().trace().record_cluster_event(process.name(), kind, log_line);
    })
}
