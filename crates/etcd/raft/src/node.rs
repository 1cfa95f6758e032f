//! The application's interface to Raft (upstream: `rawnode.go`).
//!
//! Inputs change only memory, and their effects collect until the next [`Ready`]. Proposals that arrive during one
//! disk write therefore share the next one (thesis, section 10.2.2).

use crate::raft::Raft;
use crate::storage::payload_size;
use crate::{
    ConfChangeV2, Config, ENTRY_CONF_CHANGE_V2, Error, NONE, Progress, ReadQuorum, ReadState, Refusal,
    SoftState,
};
use bytes::Bytes;
use prost::Message as _;
use std::collections::BTreeMap;
use wire::raftpb::{
    ConfChange, ConfState, ENTRY_CONF_CHANGE, Entry, HardState, Message, MessageType, Snapshot,
};

/// A batch of work for the application. The crate documentation gives the order of processing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ready {
    /// The leader and role, if either changed.
    pub soft_state: Option<SoftState>,
    /// The hard state to persist, if it changed.
    pub hard_state: Option<HardState>,
    /// Linearizable reads that can be served once their index is applied.
    pub read_states: Vec<ReadState>,
    /// The reads of any node that this leader has confirmed. They need no processing.
    pub read_quorums: Vec<ReadQuorum>,
    /// Entries to persist before sending `messages`.
    pub entries: Vec<Entry>,
    /// A snapshot to persist and restore before sending `messages`.
    pub snapshot: Option<Snapshot>,
    /// Entries to apply to the state machine.
    pub committed_entries: Vec<Entry>,
    /// Messages to send once `entries` and `hard_state` are durable.
    pub messages: Vec<Message>,
    /// Whether an fsync is required. New entries, a new term or a vote need one; a new commit index does not.
    pub must_sync: bool,
}

/// The current state of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Status {
    /// The ID of this node.
    pub id: u64,
    /// Term, vote and commit index.
    pub hard_state: HardState,
    /// Leader and role.
    pub soft_state: SoftState,
    /// The last applied index.
    pub applied: u64,
    /// The target of a leadership transfer in progress, or [`NONE`].
    pub lead_transferee: u64,
    /// The replication progress of each node. Empty unless this node is the leader.
    pub progress: BTreeMap<u64, Progress>,
}

/// A Raft node, driven by the application's event loop.
pub struct RawNode {
    raft: Raft,
    prev_soft: SoftState,
    prev_hard: HardState,
    /// Self-addressed responses, delivered by `advance` once the last `Ready` is durable.
    on_advance: Vec<Message>,
    /// Index and term of the last entry being persisted.
    writing: Option<(u64, u64)>,
    /// Index of the snapshot being restored.
    restoring: Option<u64>,
    applying: Vec<Entry>,
}

impl RawNode {
    /// Creates a follower from the state in `config.storage`.
    pub fn new(config: Config) -> RawNode {
        let raft = Raft::new(config);
        let (prev_soft, prev_hard) = (raft.soft_state(), raft.hard_state());
        RawNode {
            raft,
            prev_soft,
            prev_hard,
            on_advance: Vec::new(),
            writing: None,
            restoring: None,
            applying: Vec::new(),
        }
    }

    /// Initializes a new cluster's log with one committed `ConfChangeAddNode` per peer (ID, context), in term
    /// 1. All nodes must use the same list.
    ///
    /// # Panics
    /// If the storage is not empty.
    pub fn bootstrap(&mut self, peers: &[(u64, Bytes)]) {
        assert_eq!(self.raft.log.last_index(), 0, "can't bootstrap a nonempty Storage");
        self.prev_hard = HardState::default();
        self.raft.become_follower(1, NONE);
        let change = |(id, context): &(u64, Bytes)| ConfChange {
            node_id: *id,
            context: Some(context.clone()),
            ..ConfChange::default()
        };
        let entry = |(i, peer)| Entry {
            r#type: ENTRY_CONF_CHANGE,
            term: 1,
            index: i as u64 + 1,
            data: Some(change(peer).encode_to_vec().into()),
        };
        let entries: Vec<Entry> = peers.iter().enumerate().map(entry).collect();
        self.raft.log.append(&entries);
        self.raft.log.committed = entries.len() as u64;
        // Until it is a voter in its own configuration, the node cannot campaign (`RawNode.Bootstrap`).
        for peer in peers {
            self.raft.apply_conf_change(&change(peer));
        }
    }

    /// Advances the logical clock by one tick.
    pub fn tick(&mut self) {
        self.raft.tick();
    }

    /// Starts an election now.
    pub fn campaign(&mut self) {
        let _ = self.raft.step(Message::new(MessageType::MsgHup, NONE)); // MsgHup is never rejected
    }

    /// Proposes a command. The proposal can still be lost until it appears in [`Ready::committed_entries`].
    ///
    /// # Errors
    /// [`Error::ProposalDropped`] without a leader, during a leadership transfer, or over the uncommitted
    /// size limit.
    pub fn propose(&mut self, data: Bytes) -> Result<(), Error> {
        self.propose_entry(Entry { data: Some(data), ..Entry::default() })
    }

    /// Proposes a configuration change. Fails like [`RawNode::propose`].
    pub fn propose_conf_change(&mut self, change: &ConfChange) -> Result<(), Error> {
        let data = Some(change.encode_to_vec().into());
        self.propose_entry(Entry { r#type: ENTRY_CONF_CHANGE, data, ..Entry::default() })
    }

    /// Proposes a change to one node as an entry of type [`ENTRY_CONF_CHANGE_V2`].
    ///
    /// # Errors
    /// Those of [`ConfChangeV2::to_simple`] and [`RawNode::propose`].
    pub fn propose_conf_change_v2(&mut self, change: &ConfChangeV2) -> Result<(), Error> {
        change.to_simple()?;
        let data = Some(change.encode_to_vec().into());
        self.propose_entry(Entry { r#type: ENTRY_CONF_CHANGE_V2, data, ..Entry::default() })
    }

    fn propose_entry(&mut self, entry: Entry) -> Result<(), Error> {
        let m = Message::new(MessageType::MsgProp, NONE);
        self.raft.step(Message { from: self.raft.id, entries: vec![entry], ..m })
    }

    /// Applies a committed configuration change and returns the new configuration.
    pub fn apply_conf_change(&mut self, change: &ConfChange) -> ConfState {
        self.raft.apply_conf_change(change)
    }

    /// Processes a message from another node.
    pub fn step(&mut self, m: Message) -> Result<(), Error> {
        let kind = m.kind();
        let local = matches!(
            kind,
            MessageType::MsgHup
                | MessageType::MsgBeat
                | MessageType::MsgUnreachable
                | MessageType::MsgSnapStatus
                | MessageType::MsgCheckQuorum
                | MessageType::MsgStorageAppend
                | MessageType::MsgStorageAppendResp
                | MessageType::MsgStorageApply
                | MessageType::MsgStorageApplyResp
        );
        if local {
            return Err(Error::StepLocalMsg);
        }
        let response = matches!(
            kind,
            MessageType::MsgAppResp
                | MessageType::MsgVoteResp
                | MessageType::MsgHeartbeatResp
                | MessageType::MsgReadIndexResp
                | MessageType::MsgPreVoteResp
        );
        // Requests from unknown nodes pass: a new or lagging node may not know of its leader's membership yet
        // (thesis, section 4.1).
        if response && !self.raft.tracker.progress.contains_key(&m.from) {
            return Err(Error::StepPeerNotFound);
        }
        if kind == MessageType::MsgProp && m.entries.is_empty() {
            return Err(Error::ProposalDropped);
        }
        self.raft.step(m)
    }

    /// Requests a linearizable read. The result appears in [`Ready::read_states`] with the same `context`.
    /// Without a leader, the request is silently dropped.
    pub fn read_index(&mut self, context: Bytes) {
        let entries = vec![Entry { data: Some(context), ..Entry::default() }];
        let _ = self.raft.step(Message { entries, ..Message::new(MessageType::MsgReadIndex, NONE) });
    }

    /// Requests a leadership transfer to node `to`.
    pub fn transfer_leader(&mut self, to: u64) {
        let _ = self.raft.step(Message { from: to, ..Message::new(MessageType::MsgTransferLeader, NONE) });
    }

    /// Makes a follower forget its leader without changing its term, so that it grants votes and pre-votes
    /// before the leader's lease expires. Has no effect on other roles, or with lease-based reads.
    pub fn forget_leader(&mut self) {
        let _ = self.raft.step(Message::new(MessageType::MsgForgetLeader, NONE));
    }

    /// Reports that the last message to `id` could not be delivered.
    pub fn report_unreachable(&mut self, id: u64) {
        let _ = self.raft.step(Message { from: id, ..Message::new(MessageType::MsgUnreachable, NONE) });
    }

    /// Reports that a snapshot could not be delivered to `id`.
    pub fn report_snapshot_failure(&mut self, id: u64) {
        let m = Message { from: id, reject: true, ..Message::new(MessageType::MsgSnapStatus, NONE) };
        let _ = self.raft.step(m);
    }

    /// Returns whether [`RawNode::ready`] has any work.
    pub fn has_ready(&self) -> bool {
        let r = &self.raft;
        let hard = r.hard_state();
        r.soft_state() != self.prev_soft
            || (hard != HardState::default() && hard != self.prev_hard)
            || !r.msgs.is_empty()
            || !r.msgs_after_append.is_empty()
            || r.log.unstable.in_progress <= r.log.last_index() && !r.log.unstable.entries.is_empty()
            || r.log.unstable.next_snapshot().is_some()
            || r.log.has_next_committed()
            || !r.read_states.is_empty()
    }

    /// Takes the pending work. The caller must process it and call [`RawNode::advance`] before the next call.
    pub fn ready(&mut self) -> Ready {
        let r = &mut self.raft;
        let (soft, hard) = (r.soft_state(), r.hard_state());
        let entries = r.log.unstable.next_entries();
        let snapshot = r.log.unstable.next_snapshot().cloned();
        let committed_entries = r.log.next_committed();
        let mut messages = core::mem::take(&mut r.msgs);
        // A leader counts toward a quorum like any other node, once its write is durable. That is what lets it
        // write and replicate in parallel (thesis, section 10.2.1).
        for m in core::mem::take(&mut r.msgs_after_append) {
            if m.to == r.id { self.on_advance.push(m) } else { messages.push(m) }
        }
        // A commit index lost in a crash can be learned again; a vote or an entry cannot (`MustSync`; thesis,
        // section 3.8).
        let must_sync =
            !entries.is_empty() || hard.term != self.prev_hard.term || hard.vote != self.prev_hard.vote;
        let ready = Ready {
            soft_state: (soft != self.prev_soft).then_some(soft),
            hard_state: (hard != self.prev_hard).then_some(hard),
            read_states: core::mem::take(&mut r.read_states),
            read_quorums: core::mem::take(&mut r.read_quorums),
            must_sync,
            messages,
            entries,
            snapshot,
            committed_entries,
        };
        self.prev_soft = soft;
        self.prev_hard = hard;
        r.log.unstable.accept_in_progress();
        if let Some(last) = ready.entries.last() {
            self.writing = Some((last.index, last.term));
        }
        self.restoring = ready.snapshot.as_ref().map(|s| s.metadata.index);
        r.log.accept_applying(&ready.committed_entries);
        self.applying = ready.committed_entries.clone();
        ready
    }

    /// Acknowledges the last [`Ready`]: its entries are durable and in the storage, and its committed entries
    /// are applied.
    pub fn advance(&mut self) {
        for m in core::mem::take(&mut self.on_advance) {
            let _ = self.raft.step(m); // own acknowledgements and votes are never rejected
        }
        if let Some((index, term)) = self.writing.take() {
            self.raft.log.unstable.stable_to(index, term);
        }
        if let Some(index) = self.restoring.take() {
            self.raft.log.unstable.stable_snapshot_to(index);
            self.raft.log.applied_to(index, 0);
        }
        let applied = core::mem::take(&mut self.applying);
        if let Some(last) = applied.last() {
            let size = applied.iter().map(|e| e.encoded_len() as u64).sum();
            self.raft.log.applied_to(last.index, size);
            self.raft.reduce_uncommitted_size(payload_size(&applied));
        }
    }

    /// Returns the current state of the node.
    pub fn status(&self) -> Status {
        let r = &self.raft;
        let is_leader = r.lead == r.id;
        Status {
            id: r.id,
            hard_state: r.hard_state(),
            soft_state: r.soft_state(),
            applied: r.log.applied,
            lead_transferee: r.lead_transferee,
            progress: if is_leader { r.tracker.progress.clone() } else { BTreeMap::new() },
        }
    }

    /// Returns the ID and term of the leader, if this node knows of one.
    pub fn leader(&self) -> Option<(u64, u64)> {
        (self.raft.lead != NONE).then_some((self.raft.lead, self.raft.term))
    }

    /// Returns the last index that the node `id` has acknowledged to this leader.
    pub fn matched(&self, id: u64) -> u64 {
        self.raft.tracker.progress.get(&id).map_or(0, |progress| progress.matched)
    }

    /// Returns the active configuration.
    pub fn conf_state(&self) -> ConfState {
        self.raft.tracker.conf_state()
    }

    /// Overrides the randomized election timeout, so that a test can choose the winner.
    pub fn set_randomized_election_timeout(&mut self, ticks: u32) {
        self.raft.randomized_election_timeout = ticks;
    }

    /// Sets whether this node compares logs before it votes. Upstream always does: otherwise a new leader can lack
    /// committed entries.
    pub fn set_compare_logs(&mut self, compare: bool) {
        self.raft.compare_logs = compare;
    }

    /// Returns the elapsed ticks of the election timer, and its timeout.
    pub fn election_timer(&self) -> (u32, u32) {
        (self.raft.election_elapsed, self.raft.randomized_election_timeout)
    }

    /// Counts the votes or pre-votes that this node has in its current campaign.
    pub fn votes(&self) -> usize {
        self.raft.tracker.tally().0
    }

    /// Returns, by candidate, why its latest request did not get this node's vote.
    pub fn refusals(&self) -> &BTreeMap<u64, Refusal> {
        &self.raft.refusals
    }

    /// Returns the index of the last entry, stable or not.
    pub fn last_index(&self) -> u64 {
        self.raft.log.last_index()
    }

    /// Returns the available entries in `lo..hi`, stable or not.
    pub fn entries(&self, lo: u64, hi: u64) -> Vec<Entry> {
        let log = &self.raft.log;
        let (lo, hi) = (lo.max(log.first_index()), hi.min(log.last_index() + 1));
        log.slice(lo, hi, u64::MAX).unwrap_or_default()
    }
}
