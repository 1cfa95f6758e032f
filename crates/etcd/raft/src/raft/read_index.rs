//! ReadIndex: linearizable reads without a log entry (upstream: `read_only.go`; Ongaro's thesis, section
//! 6.4).
//!
//! 1. The leader records its commit index as the read index.
//! 2. It sends heartbeats tagged with the request's context.
//! 3. Responses from a quorum prove that no newer leader existed when the request arrived.
//! 4. The requester gets a [`ReadState`], and serves the read once it has applied that index.
//!
//! Without step 3, a leader that was replaced during a partition would miss its successor's writes. Without the
//! wait in step 4, a node would miss writes that are committed but that it has not applied yet.

use super::{Raft, ReadQuorum, ReadState};
use crate::quorum::{self, VoteResult};
use crate::{NONE, ReadOnlyOption};
use bytes::Bytes;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use wire::raftpb::{Message, MessageType};

impl Raft {
    /// Handles `MsgReadIndex` on the leader.
    pub(super) fn read_index(&mut self, m: Message) {
        // With a single voter, no other node can have been elected.
        if self.tracker.is_singleton() {
            let committed = self.log.committed;
            return self.respond_to_read(m, committed, vec![self.id]);
        }
        if !self.committed_in_current_term() {
            // A new leader's commit index may be stale until it commits an entry of its own term.
            self.pending_reads.push_back(m);
            return;
        }
        self.confirm_read(m);
    }

    fn confirm_read(&mut self, m: Message) {
        let committed = self.log.committed;
        match self.read_only_option {
            ReadOnlyOption::Safe => {
                let ctx = context(&m);
                self.read_only.add(committed, m);
                self.read_only.ack(self.id, &ctx);
                self.broadcast_heartbeat(Some(ctx));
            }
            // Saves the round trip, but returns stale data if this node's clock stalls while the others elect a new
            // leader (thesis, section 6.4.1).
            ReadOnlyOption::LeaseBased => self.respond_to_read(m, committed, vec![self.id]),
        }
    }

    /// Counts a heartbeat response, and completes the reads that a quorum has now confirmed.
    pub(super) fn acknowledge_read(&mut self, m: &Message) {
        // The context shows that the heartbeat was sent after the read arrived. An earlier one proves nothing.
        let ctx = m.context.clone().unwrap_or_default();
        if self.read_only_option != ReadOnlyOption::Safe || ctx.is_empty() {
            return;
        }
        let Some(acks) = self.read_only.ack(m.from, &ctx) else { return };
        let vote = |id| acks.contains(&id).then_some(true);
        if quorum::vote_result(&self.tracker.voters, vote) != VoteResult::Won {
            return;
        }
        let acks: Vec<u64> = acks.iter().copied().collect();
        // The heartbeat was also sent after all earlier reads, so it confirms them too (`readOnly.advance`).
        for read in self.read_only.advance(&ctx) {
            self.respond_to_read(read.request, read.index, acks.clone());
        }
    }

    /// Starts the reads that were waiting for the leader's first commit.
    pub(super) fn release_pending_reads(&mut self, committed_before: u64) {
        assert!(self.log.committed > committed_before);
        if !self.committed_in_current_term() {
            return;
        }
        for m in core::mem::take(&mut self.pending_reads) {
            self.confirm_read(m);
        }
    }

    fn respond_to_read(&mut self, request: Message, index: u64, acks: Vec<u64>) {
        let requester = if request.from == NONE { self.id } else { request.from };
        self.read_quorums.push(ReadQuorum { requester, context: context(&request), term: self.term, acks });
        if requester == self.id {
            self.read_states.push(ReadState { index, context: context(&request) });
            return;
        }
        let to = request.from;
        self.send(Message {
            index,
            entries: request.entries,
            ..Message::new(MessageType::MsgReadIndexResp, to)
        });
    }

    fn committed_in_current_term(&self) -> bool {
        self.log.term_or_zero(self.log.committed) == self.term
    }
}

struct ReadIndexStatus {
    request: Message,
    /// The commit index when the request arrived.
    index: u64,
    acks: BTreeSet<u64>,
}

/// Read requests waiting for a heartbeat quorum, in arrival order.
#[derive(Default)]
pub(super) struct ReadOnly {
    pending: IndexMap<Bytes, ReadIndexStatus>,
}

/// Returns the context that identifies a read request.
pub(super) fn context(m: &Message) -> Bytes {
    m.entries.first().and_then(|e| e.data.clone()).unwrap_or_default()
}

impl ReadOnly {
    fn add(&mut self, index: u64, request: Message) {
        let ctx = context(&request);
        self.pending.entry(ctx).or_insert(ReadIndexStatus { request, index, acks: BTreeSet::new() });
    }

    /// Records an acknowledgement and returns all nodes that have acknowledged the request.
    fn ack(&mut self, from: u64, ctx: &Bytes) -> Option<&BTreeSet<u64>> {
        let s = self.pending.get_mut(ctx)?;
        s.acks.insert(from);
        Some(&s.acks)
    }

    /// Removes and returns the request with context `ctx` and all earlier ones.
    fn advance(&mut self, ctx: &Bytes) -> Vec<ReadIndexStatus> {
        let Some(at) = self.pending.get_index_of(ctx) else { return Vec::new() };
        self.pending.drain(..=at).map(|(_, read)| read).collect()
    }

    pub(super) fn last_context(&self) -> Option<Bytes> {
        self.pending.last().map(|(ctx, _)| ctx.clone())
    }
}
