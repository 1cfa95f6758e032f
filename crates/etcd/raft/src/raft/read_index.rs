//! ReadIndex: linearizable reads without a log entry (upstream: `read_only.go`; Ongaro's thesis, section
//! 6.4).
//!
//! 1. The leader records its commit index as the read index.
//! 2. It sends heartbeats whose context is the number of reads that it has received in its term.
//! 3. Responses from a quorum prove that no newer leader existed when the request arrived.
//! 4. The requester gets a [`ReadState`], and serves the read once it has applied that index.
//!
//! Without step 3, a leader that was replaced during a partition would miss its successor's writes. Without the
//! wait in step 4, a node would miss writes that are committed but that it has not applied yet.

use super::{Raft, ReadQuorum, ReadState};
use crate::quorum;
use crate::{NONE, ReadOnlyOption};
use bytes::Bytes;
use indexmap::IndexMap;
use std::collections::VecDeque;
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
                self.read_only.unconfirmed.push_back((m, committed));
                self.read_only.acknowledge(self.id, self.read_only.received());
                self.broadcast_heartbeat();
            }
            // Saves the round trip, but returns stale data if this node's clock stalls while the others elect a new
            // leader (thesis, section 6.4.1).
            ReadOnlyOption::LeaseBased => self.respond_to_read(m, committed, vec![self.id]),
        }
    }

    /// Counts a heartbeat response, and completes the reads that a quorum has now confirmed.
    pub(super) fn acknowledge_read(&mut self, m: &Message) {
        // The context shows which reads had arrived when the heartbeat was sent. It proves nothing about later ones.
        let count = m.context.as_deref().and_then(|context| context.try_into().ok()).map(u64::from_le_bytes);
        let Some(count) = count.filter(|_| self.read_only_option == ReadOnlyOption::Safe) else { return };
        self.read_only.acknowledge(m.from, count);
        let confirmed = quorum::committed_index(&self.tracker.voters, |id| self.read_only.acknowledged(id));
        while self.read_only.confirmed < confirmed
            && let Some((request, index)) = self.read_only.unconfirmed.pop_front()
        {
            self.read_only.confirmed += 1;
            let has_confirmed = |id: &u64| self.read_only.acknowledged(*id) >= self.read_only.confirmed;
            let acks = self.tracker.voters.iter().copied().filter(has_confirmed).collect();
            self.respond_to_read(request, index, acks);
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

/// A leader's reads in its term, which are numbered from 1 in the order of their arrival.
#[derive(Default)]
pub(super) struct ReadOnly {
    /// The number of those that a quorum has confirmed.
    confirmed: u64,
    /// The others, each with the commit index at its arrival.
    unconfirmed: VecDeque<(Message, u64)>,
    /// The highest number that each node has acknowledged.
    acks: IndexMap<u64, u64>,
}

/// Returns the context that identifies a read request.
pub(super) fn context(m: &Message) -> Bytes {
    m.entries.first().and_then(|e| e.data.clone()).unwrap_or_default()
}

impl ReadOnly {
    fn received(&self) -> u64 {
        self.confirmed + self.unconfirmed.len() as u64
    }

    fn acknowledge(&mut self, from: u64, count: u64) {
        self.acks.insert(from, self.acknowledged(from).max(count));
    }

    fn acknowledged(&self, id: u64) -> u64 {
        self.acks.get(&id).copied().unwrap_or(0)
    }

    /// Returns the context with which a heartbeat confirms every waiting read: 8 little-endian bytes.
    pub(super) fn heartbeat_context(&self) -> Option<Bytes> {
        (!self.unconfirmed.is_empty()).then(|| Bytes::copy_from_slice(&self.received().to_le_bytes()))
    }
}
