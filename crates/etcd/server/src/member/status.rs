//! Read-only views of a member's state, for the UI and the checker.

use super::Member;
use prost::Message as _;
use raft::{ProgressState, Refusal, StateRole};
use std::collections::BTreeMap;
use wire::etcdserverpb::{InternalRaftRequest, RequestOp, TxnRequest, request_op};
use wire::raftpb::{ConfChange, ENTRY_CONF_CHANGE, Entry};

/// A point-in-time view of a member.
#[derive(Clone, Debug, PartialEq)]
pub struct MemberStatus {
    /// Name of the member and of its process.
    pub name: String,
    /// The member ID.
    pub id: u64,
    /// Whether the process is running.
    pub alive: bool,
    /// Whether the process is paused.
    pub paused: bool,
    /// The Raft role.
    pub role: StateRole,
    /// Whether the member is a learner.
    pub is_learner: bool,
    /// Current term.
    pub term: u64,
    /// The member voted for in this term, or 0.
    pub vote: u64,
    /// The ID of the known leader, or 0.
    pub lead: u64,
    /// Last index known to be committed.
    pub commit: u64,
    /// Last index applied.
    pub applied: u64,
    /// Index of the first entry in memory.
    pub first_index: u64,
    /// Index of the last entry.
    pub last_index: u64,
    /// Last index whose rows are in the backend and durable.
    pub consistent_index: u64,
    /// Revision of its store.
    pub revision: i64,
    /// The compact revision, or -1.
    pub compact_revision: i64,
    /// Ticks since the last contact with a leader, and the randomized election timeout in ticks.
    pub election_timer: (u32, u32),
    /// The votes or pre-votes that it has in its current campaign.
    pub votes: usize,
    /// By candidate's ID, why its latest request did not get this member's vote.
    pub refusals: BTreeMap<u64, Refusal>,
    /// The simulation event in which the member last became leader, or 0.
    pub elected_in: u64,
    /// The target of an ongoing leadership transfer, or 0.
    pub lead_transferee: u64,
    /// Replication progress. Empty unless the member is the leader.
    pub progress: Vec<FollowerView>,
    /// The most recent log entries.
    pub log: Vec<EntryView>,
    /// Database size and size in use, in bytes.
    pub db_size: (u64, u64),
}

/// The leader's view of a member's replication progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FollowerView {
    /// The member ID.
    pub id: u64,
    /// Highest index known to be in its log.
    pub matched: u64,
    /// Next index to send.
    pub next: u64,
    /// The replication mode.
    pub state: ProgressState,
    /// Number of unacknowledged append messages.
    pub inflight: u64,
    /// Whether the member has responded since the last quorum check.
    pub recent_active: bool,
}

/// One entry of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryView {
    /// The log index, from 1.
    pub index: u64,
    /// Term of the leader that appended it.
    pub term: u64,
    /// Payload size in bytes.
    pub bytes: u64,
    /// A short description for display.
    pub summary: String,
    /// Whether it grants or revokes a lease.
    pub is_lease_request: bool,
    /// The first key that the entry changes, unless that depends on a comparison.
    pub key: Option<String>,
    /// The value of a plain put, if it is short printable text.
    pub value: Option<String>,
}

impl Member {
    /// Returns the log entry at `index`, unless it has been compacted.
    pub(crate) fn log_entry(&self, index: u64) -> Option<Entry> {
        let node = self.node.borrow();
        let present = (self.storage.first_index()..=node.last_index()).contains(&index);
        present.then(|| node.entries(index, index + 1).pop())?
    }

    /// Returns the current status, including the last `window` log entries.
    pub(crate) fn view(&self, window: u64) -> MemberStatus {
        let node = self.node.borrow();
        let s = node.status();
        let store = self.store.borrow();
        let last = node.last_index();
        let from = (last + 1).saturating_sub(window).max(self.storage.first_index());
        let backend = self.backend.borrow();
        MemberStatus {
            name: self.name().to_owned(),
            id: self.id,
            alive: self.process.alive(),
            paused: self.process.paused(),
            role: s.soft_state.role,
            is_learner: self.is_learner(),
            term: s.hard_state.term,
            vote: s.hard_state.vote,
            lead: s.soft_state.lead,
            commit: s.hard_state.commit,
            applied: self.raft.applied.get(),
            first_index: self.storage.first_index(),
            last_index: last,
            consistent_index: self.durable_index.get(),
            revision: store.revision(),
            compact_revision: store.compact_revision(),
            election_timer: node.election_timer(),
            votes: node.votes(),
            refusals: node.refusals().clone(),
            elected_in: self.raft.elected_in.get(),
            lead_transferee: s.lead_transferee,
            progress: s
                .progress
                .iter()
                .map(|(id, p)| FollowerView {
                    id: *id,
                    matched: p.matched,
                    next: p.next,
                    state: p.state,
                    inflight: p.inflights.count() as u64,
                    recent_active: p.recent_active,
                })
                .collect(),
            log: node.entries(from, last + 1).iter().map(EntryView::new).collect(),
            db_size: (backend.rows().size(), backend.rows().size_in_use()),
        }
    }
}

impl EntryView {
    /// Summarizes an entry.
    pub fn new(e: &Entry) -> EntryView {
        let (mut key, mut value, mut is_lease_request) = (None, None, false);
        let summary = if e.r#type == ENTRY_CONF_CHANGE {
            match ConfChange::decode(e.payload()) {
                Ok(c) => format!("conf change: member {:x}", c.node_id),
                Err(_) => "conf change".into(),
            }
        } else if e.payload().is_empty() {
            "empty".into()
        } else {
            InternalRaftRequest::decode(e.payload()).map_or_else(
                |_| "malformed".into(),
                |r| {
                    key = first_key(&r).map(|key| String::from_utf8_lossy(key).into_owned());
                    value = r.put.as_ref().and_then(|put| short_text(&put.value));
                    is_lease_request = r.lease_grant.is_some() || r.lease_revoke.is_some();
                    summary(&r)
                },
            )
        };
        EntryView {
            index: e.index,
            term: e.term,
            bytes: e.payload().len() as u64,
            summary,
            is_lease_request,
            key,
            value,
        }
    }
}

fn short_text(value: &[u8]) -> Option<String> {
    const MAX_LEN: usize = 40;
    let text = str::from_utf8(value).ok().filter(|text| (1..=MAX_LEN).contains(&text.len()))?;
    (!text.contains(char::is_control)).then(|| text.to_owned())
}

fn first_key(r: &InternalRaftRequest) -> Option<&[u8]> {
    let in_txn = || written_key(r.txn.as_ref().filter(|txn| !writes_on_failure(txn))?.success.first()?);
    let key = r.put.as_ref().map(|put| &put.key).or(r.delete_range.as_ref().map(|delete| &delete.key));
    key.map(|key| &key[..]).or_else(in_txn)
}

fn written_key(op: &RequestOp) -> Option<&[u8]> {
    match op.request.as_ref()? {
        request_op::Request::RequestPut(put) => Some(&put.key),
        request_op::Request::RequestDeleteRange(delete) => Some(&delete.key),
        _ => None,
    }
}

fn writes_on_failure(txn: &TxnRequest) -> bool {
    txn.failure.iter().any(|op| written_key(op).is_some())
}

fn summary(r: &InternalRaftRequest) -> String {
    let text = |b: &[u8]| String::from_utf8_lossy(b).into_owned();
    if let Some(p) = &r.put {
        return format!("put {}", text(&p.key));
    }
    if let Some(d) = &r.delete_range {
        return format!("delete {}", text(&d.key));
    }
    if let Some(t) = &r.txn {
        return txn_summary(t);
    }
    if let Some(c) = &r.compaction {
        return format!("compaction {}", c.revision);
    }
    if let Some(l) = &r.lease_grant {
        return format!("lease grant {:x}", l.id);
    }
    if let Some(l) = &r.lease_revoke {
        return format!("lease revoke {:x}", l.id);
    }
    if let Some(v) = &r.cluster_version_set {
        return format!("cluster version {}", v.ver);
    }
    if let Some(a) = &r.cluster_member_attr_set {
        return format!("member {:x} publishes its name", a.member_id);
    }
    if r.alarm.is_some() {
        return "alarm".into();
    }
    "request".into()
}

fn txn_summary(t: &TxnRequest) -> String {
    let op = |op: &RequestOp| match &op.request {
        Some(request_op::Request::RequestPut(p)) => format!("put {}", String::from_utf8_lossy(&p.key)),
        Some(request_op::Request::RequestDeleteRange(d)) => {
            format!("delete {}", String::from_utf8_lossy(&d.key))
        }
        Some(request_op::Request::RequestRange(r)) => format!("range {}", String::from_utf8_lossy(&r.key)),
        _ => "txn".into(),
    };
    let branch = |ops: &[RequestOp]| match ops {
        [] => String::new(),
        [one] => format!(" {}", op(one)),
        [one, rest @ ..] => format!(" {} and {} more", op(one), rest.len()),
    };
    let otherwise =
        if writes_on_failure(t) { format!(", else{}", branch(&t.failure)) } else { String::new() };
    format!("txn{}{otherwise}", branch(&t.success))
}
