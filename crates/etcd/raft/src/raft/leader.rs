//! The leader role: proposals, replication, commits, heartbeats and leadership transfer.
//!
//! A leader never changes its own entries. It finds the last entry that a follower shares with it, and overwrites
//! the rest of that follower's log (Raft paper, section 5.3). Here a new leader of term 4 repairs a follower:
//!
//! ```text
//! index       1  2  3  4  5  6
//! leader      1  1  3  3  3  4     (the term of each entry)
//! follower    1  1  2  2
//!
//! MsgApp      entry 6, after (index 5, term 3)
//! MsgAppResp  rejected, hint (index 4, term 2)       the leader's 3 and 4 have a later term, so it skips them
//! MsgApp      entries 3-6, after (index 2, term 1)   the follower replaces its 3 and 4
//! MsgAppResp  accepted up to 6
//! ```

use super::Raft;
use crate::progress::ProgressState;
use crate::storage::payload_size;
use crate::{Error, NONE, conf_change};
use wire::raftpb::{ENTRY_NORMAL, Entry, Message, MessageType};

impl Raft {
    /// Handles a message as the leader (`stepLeader`).
    pub(super) fn step_leader(&mut self, m: Message) -> Result<(), Error> {
        match m.kind() {
            MessageType::MsgBeat => {
                self.broadcast_heartbeat();
                return Ok(());
            }
            MessageType::MsgCheckQuorum => {
                // An isolated leader never sees the term that replaced it. It would go on accepting proposals that
                // it cannot commit, and keep its clients waiting (thesis, section 6.2).
                if !self.tracker.quorum_active() {
                    self.warn(format!("{:x} stepped down to follower since quorum is not active", self.id));
                    self.become_follower(self.term, NONE);
                }
                let self_id = self.id;
                self.tracker
                    .progress
                    .iter_mut()
                    .filter(|(id, _)| **id != self_id)
                    .for_each(|(_, p)| p.recent_active = false);
                return Ok(());
            }
            MessageType::MsgProp => return self.propose(m),
            MessageType::MsgForgetLeader => return Ok(()),
            MessageType::MsgReadIndex => {
                self.read_index(m);
                return Ok(());
            }
            _ => {}
        }
        if !self.tracker.progress.contains_key(&m.from) {
            self.debug(format!("{:x} no progress available for {:x}", self.id, m.from));
            return Ok(());
        }
        match m.kind() {
            MessageType::MsgAppResp => self.handle_append_response(&m),
            MessageType::MsgHeartbeatResp => self.handle_heartbeat_response(&m),
            MessageType::MsgSnapStatus => self.handle_snapshot_status(&m),
            MessageType::MsgUnreachable => {
                let p = self.tracker.progress.get_mut(&m.from).expect("checked above");
                // After one lost append, the follower would reject all those pipelined behind it.
                if p.state == ProgressState::Replicate {
                    p.become_probe();
                }
                let text = p.to_string();
                self.debug(format!(
                    "{:x} failed to send message to {:x} because it is unreachable [{text}]",
                    self.id, m.from
                ));
            }
            MessageType::MsgTransferLeader => self.transfer_leader(m.from),
            _ => {}
        }
        Ok(())
    }

    fn propose(&mut self, mut m: Message) -> Result<(), Error> {
        assert!(!m.entries.is_empty(), "{:x} stepped empty MsgProp", self.id);
        if !self.tracker.progress.contains_key(&self.id) {
            return Err(Error::ProposalDropped); // removed from the configuration while leading
        }
        // The target has to catch up, which it might never do if the log kept growing (thesis, section 3.10).
        if self.lead_transferee != NONE {
            self.debug(format!(
                "{:x} [term {}] transfer leadership to {:x} is in progress; dropping proposal",
                self.id, self.term, self.lead_transferee
            ));
            return Err(Error::ProposalDropped);
        }
        for (i, e) in m.entries.iter_mut().enumerate() {
            if e.r#type == ENTRY_NORMAL {
                continue;
            }
            // One change at a time (thesis, section 4.1). Going from {1,2,3} straight to {1,2,3,4,5} would let
            // {1,2} and {3,4,5} each elect a leader. The refused change becomes an empty entry.
            if self.pending_conf_index > self.log.applied {
                (self.logger)(
                    "INFO",
                    format!(
                        "{:x} ignoring conf change {} at config {}: possible unapplied conf change at index {} (applied to {})",
                        self.id,
                        conf_change::describe(e),
                        self.tracker.config_text(),
                        self.pending_conf_index,
                        self.log.applied
                    ),
                );
                *e = Entry { r#type: ENTRY_NORMAL, ..Entry::default() };
            } else {
                self.pending_conf_index = self.log.last_index() + i as u64 + 1;
            }
        }
        if !self.append_entries(m.entries) {
            return Err(Error::ProposalDropped);
        }
        self.broadcast_append();
        Ok(())
    }

    /// Appends to the leader's log. Returns false if that would exceed the uncommitted size limit.
    pub(super) fn append_entries(&mut self, mut entries: Vec<Entry>) -> bool {
        let last = self.log.last_index();
        for (i, e) in entries.iter_mut().enumerate() {
            e.term = self.term;
            e.index = last + 1 + i as u64;
        }
        let size = payload_size(&entries);
        // Allow an oversized proposal when nothing is uncommitted, or it could never succeed.
        if self.uncommitted_size > 0 && size > 0 && self.uncommitted_size + size > self.max_uncommitted_size {
            self.warn(format!(
                "{:x} appending new entries to log would exceed uncommitted entry size limit; dropping proposal",
                self.id
            ));
            return false;
        }
        self.uncommitted_size += size;
        let index = self.log.append(&entries);
        // The leader's own acknowledgement is delivered once the entries are durable.
        self.send(Message { index, ..Message::new(MessageType::MsgAppResp, self.id) });
        true
    }

    /// Commits the highest index that a quorum has persisted, if it is of this term. Returns whether that is new.
    pub(super) fn maybe_commit(&mut self) -> bool {
        self.log.maybe_commit(self.tracker.committed(), self.term)
    }

    pub(super) fn broadcast_append(&mut self) {
        for id in self.peer_ids() {
            self.maybe_send_append(id, true);
        }
    }

    /// Sends the entries or the snapshot that `to` needs next. Returns whether a message was sent.
    ///
    /// An append without entries still carries the commit index and tests whether the logs match; `send_if_empty`
    /// allows one (`maybeSendAppend`).
    pub(super) fn maybe_send_append(&mut self, to: u64, send_if_empty: bool) -> bool {
        let Some(p) = self.tracker.progress.get_mut(&to) else { return false };
        if p.is_paused() {
            return false;
        }
        let prev = p.next - 1;
        let full = p.state == ProgressState::Replicate && p.inflights.full();
        let prev_term = self.log.term(prev);
        // If everything in a full window was lost, no acknowledgement will free it. An empty append takes no slot,
        // and the response to it restarts replication.
        let entries = if full { Ok(Vec::new()) } else { self.log.entries(prev + 1, self.max_msg_size) };
        let (Ok(log_term), Ok(entries)) = (prev_term, entries) else {
            // The entries have been compacted.
            return self.maybe_send_snapshot(to);
        };
        if entries.is_empty() && !send_if_empty {
            return false;
        }
        let p = self.tracker.progress.get_mut(&to).expect("looked up above");
        let commit = self.log.committed;
        p.sent_entries(entries.len() as u64);
        p.sent_commit = commit;
        self.send(Message {
            index: prev,
            log_term,
            entries,
            commit,
            ..Message::new(MessageType::MsgApp, to)
        });
        true
    }

    fn maybe_send_snapshot(&mut self, to: u64) -> bool {
        let Some(p) = self.tracker.progress.get(&to) else { return false };
        // A snapshot is the whole state machine: too much to send to a node that is probably down.
        if !p.recent_active {
            self.debug(format!("ignore sending snapshot to {to:x} since it is not recently active"));
            return false;
        }
        let snapshot = self.log.storage.snapshot();
        let meta = &snapshot.metadata;
        if meta.index == 0 {
            self.debug(format!(
                "{:x} failed to send snapshot to {to:x} because snapshot is temporarily unavailable",
                self.id
            ));
            return false;
        }
        self.debug(format!(
            "{:x} [firstindex: {}, commit: {}] sent snapshot[index: {}, term: {}] to {to:x} [{p}]",
            self.id,
            self.log.first_index(),
            self.log.committed,
            meta.index,
            meta.term
        ));
        let p = self.tracker.progress.get_mut(&to).expect("looked up above");
        p.become_snapshot(meta.index);
        let text = p.to_string();
        self.debug(format!("{:x} paused sending replication messages to {to:x} [{text}]", self.id));
        self.send(Message { snapshot: Some(snapshot), ..Message::new(MessageType::MsgSnap, to) });
        true
    }

    pub(super) fn broadcast_heartbeat(&mut self) {
        // Every heartbeat has it, which confirms the reads whose own heartbeats were lost.
        let context = self.read_only.heartbeat_context();
        for to in self.peer_ids() {
            // A follower must not commit beyond the index known to match: past it, the follower may hold an old
            // leader's entries, and would apply those (`sendHeartbeat`).
            let Some(p) = self.tracker.progress.get_mut(&to) else { continue };
            let commit = p.matched.min(self.log.committed);
            p.sent_commit = commit;
            self.send(Message {
                commit,
                context: context.clone(),
                ..Message::new(MessageType::MsgHeartbeat, to)
            });
        }
    }

    fn handle_append_response(&mut self, m: &Message) {
        let first = self.log.first_index();
        let (last, committed_before) = (self.log.last_index(), self.log.committed);
        let p = self.tracker.progress.get_mut(&m.from).expect("checked by the caller");
        p.recent_active = true;
        if m.reject {
            self.debug(format!(
                "{:x} received MsgAppResp(rejected, hint: (index {}, term {})) from {:x} for index {}",
                self.id, m.reject_hint, m.log_term, m.from, m.index
            ));
            // Terms never decrease along a log, so up to the hint the follower has none above `m.log_term`. The
            // leader's entries of later terms cannot match, and skipping them saves a round trip for each.
            let probe = if m.log_term > 0 {
                self.log.find_conflict_by_term(m.reject_hint, m.log_term).0
            } else {
                m.reject_hint
            };
            let p = self.tracker.progress.get_mut(&m.from).expect("checked by the caller");
            if p.maybe_decr_to(m.index, probe) {
                let text = p.to_string();
                if p.state == ProgressState::Replicate {
                    p.become_probe();
                }
                self.debug(format!("{:x} decreased progress of {:x} to [{text}]", self.id, m.from));
                self.maybe_send_append(m.from, true);
            }
            return;
        }
        // An acknowledgement of nothing new is ignored, unless it shows that a probe has found the match.
        if !(p.maybe_update(m.index) || (p.matched == m.index && p.state == ProgressState::Probe)) {
            return;
        }
        match p.state {
            ProgressState::Probe => p.become_replicate(),
            // The follower's next entry is in the log again, so appends can take over.
            ProgressState::Snapshot if p.matched + 1 >= first => {
                let text = p.to_string();
                p.become_probe();
                p.become_replicate();
                self.debug(format!(
                    "{:x} recovered from needing snapshot, resumed sending replication messages to {:x} [{text}]",
                    self.id, m.from
                ));
            }
            ProgressState::Snapshot => {}
            ProgressState::Replicate => p.inflights.free_to(m.index),
        }
        if self.maybe_commit() {
            self.release_pending_reads(committed_before);
            self.broadcast_append();
        } else if m.from != self.id && self.tracker.progress[&m.from].can_bump_commit(self.log.committed) {
            // Send the commit index now instead of with the next heartbeat.
            self.maybe_send_append(m.from, true);
        }
        if m.from != self.id {
            // Refill the window, so that a lagging follower gets more than one message per round trip.
            while self.maybe_send_append(m.from, false) {}
        }
        if m.from == self.lead_transferee && self.tracker.progress[&m.from].matched == last {
            self.info(format!("{:x} sent MsgTimeoutNow to {:x} after received MsgAppResp", self.id, m.from));
            self.send(Message::new(MessageType::MsgTimeoutNow, m.from));
        }
    }

    fn handle_heartbeat_response(&mut self, m: &Message) {
        let last = self.log.last_index();
        let p = self.tracker.progress.get_mut(&m.from).expect("checked by the caller");
        p.recent_active = true;
        // Appends have no retransmission timer. Each heartbeat response permits one more attempt instead.
        p.flow_paused = false;
        if p.matched < last || p.state == ProgressState::Probe {
            self.maybe_send_append(m.from, true);
        }
        self.acknowledge_read(m);
    }

    fn handle_snapshot_status(&mut self, m: &Message) {
        let p = self.tracker.progress.get_mut(&m.from).expect("checked by the caller");
        if p.state != ProgressState::Snapshot {
            return;
        }
        let outcome = if m.reject {
            // Otherwise probing would resume after a snapshot that the follower does not have.
            p.pending_snapshot = 0;
            "failed"
        } else {
            "succeeded"
        };
        p.become_probe();
        let text = p.to_string();
        // Without a pause, the next proposal would send a failed snapshot again at once.
        p.flow_paused = true;
        self.debug(format!(
            "{:x} snapshot {outcome}, resumed sending replication messages to {:x} [{text}]",
            self.id, m.from
        ));
    }

    /// Hands leadership to `to` without waiting for an election timeout (thesis, section 3.10). The target must
    /// still win an election, so it gets `MsgTimeoutNow` only when its log is complete.
    fn transfer_leader(&mut self, to: u64) {
        if self.tracker.progress[&to].is_learner {
            return self.debug(format!("{:x} is learner. Ignored transferring leadership", self.id));
        }
        if self.lead_transferee != NONE {
            if self.lead_transferee == to {
                return self.info(format!(
                    "{:x} [term {}] transfer leadership to {to:x} is in progress, ignores request to same node {to:x}",
                    self.id, self.term
                ));
            }
            let previous = core::mem::replace(&mut self.lead_transferee, NONE);
            self.info(format!(
                "{:x} [term {}] abort previous transferring leadership to {previous:x}",
                self.id, self.term
            ));
        }
        if to == self.id {
            return self
                .debug(format!("{:x} is already leader. Ignored transferring leadership to self", self.id));
        }
        self.info(format!("{:x} [term {}] starts to transfer leadership to {to:x}", self.id, self.term));
        self.election_elapsed = 0; // the transfer should end within one election timeout
        self.lead_transferee = to;
        if self.tracker.progress[&to].matched == self.log.last_index() {
            self.send(Message::new(MessageType::MsgTimeoutNow, to));
            self.info(format!(
                "{:x} sends MsgTimeoutNow to {to:x} immediately as {to:x} already has up-to-date log",
                self.id
            ));
        } else {
            self.maybe_send_append(to, true);
        }
    }
}
