//! Message handling: term checks, voting, and the follower and candidate roles.
//!
//! Messages can be lost, delayed or duplicated. The term shows which side is out of date, so it is checked before
//! anything else (Raft paper, section 5.1; upstream: `raft.Step`):
//!
//! | Term of the message | General rule |
//! |---|---|
//! | higher | Adopt the term as a follower, then handle the message |
//! | equal, or 0 for a local message or forwarded request | Handle it in the current role |
//! | lower | Do not act on it: the sender has missed an election |

use super::{CAMPAIGN_TRANSFER, Campaign, Raft, ReadState, StateRole, read_index, vote_response};
use crate::{Error, NONE, ReadOnlyOption, quorum::VoteResult};
use wire::raftpb::{Message, MessageType, Snapshot};

/// Why a node has not granted a vote or a pre-vote. Upstream only logs this.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// It has heard from this leader within an election timeout, so it sent no response.
    Ignored(u64),
    /// The request is for a term before its own, which is this.
    OldTerm(u64),
    /// It has voted for this node in the term.
    Voted(u64),
    /// The term already has this leader.
    HasLeader(u64),
    /// The candidate's log is behind its own.
    LogBehind {
        /// The index and the term of the candidate's last entry.
        candidate: (u64, u64),
        /// Those of its own.
        voter: (u64, u64),
    },
}

impl Raft {
    pub(crate) fn step(&mut self, m: Message) -> Result<(), Error> {
        if m.term > self.term {
            if !self.step_higher_term(&m) {
                return Ok(());
            }
        } else if m.term != 0 && m.term < self.term {
            self.step_lower_term(&m);
            return Ok(());
        }
        match m.kind() {
            MessageType::MsgHup => {
                self.hup(if self.pre_vote { Campaign::PreElection } else { Campaign::Election });
                Ok(())
            }
            MessageType::MsgVote | MessageType::MsgPreVote => {
                self.step_vote(&m);
                Ok(())
            }
            _ => match self.role {
                StateRole::Leader => self.step_leader(m),
                StateRole::Candidate | StateRole::PreCandidate => self.step_candidate(m),
                StateRole::Follower => self.step_follower(m),
            },
        }
    }

    /// Handles a higher term, usually by becoming a follower. Returns false if the message must be ignored.
    fn step_higher_term(&mut self, m: &Message) -> bool {
        let kind = m.kind();
        if matches!(kind, MessageType::MsgVote | MessageType::MsgPreVote) {
            // The leader lease: a node with an active leader ignores candidates. Otherwise one that gets no
            // heartbeats, such as a removed member, could keep deposing a working leader (thesis, section 4.2.3).
            let force = m.context.as_deref() == Some(CAMPAIGN_TRANSFER);
            let in_lease =
                self.check_quorum && self.lead != NONE && self.election_elapsed < self.election_timeout;
            if !force && in_lease {
                self.log_vote(
                    "ignored",
                    m,
                    &format!(
                        ": lease is not expired (remaining ticks: {})",
                        self.election_timeout - self.election_elapsed
                    ),
                );
                self.refusals.insert(m.from, Refusal::Ignored(self.lead));
                return false;
            }
        }
        match kind {
            // Pre-votes and granted pre-vote responses carry a future term, which must not be adopted.
            MessageType::MsgPreVote => {}
            MessageType::MsgPreVoteResp if !m.reject => {}
            _ => {
                self.info(format!(
                    "{:x} [term: {}] received a {} message with higher term from {:x} [term: {}]",
                    self.id,
                    self.term,
                    kind.name(),
                    m.from,
                    m.term
                ));
                // Only a leader sends these. A vote request or a response shows the term, but not who won it.
                let from_leader =
                    matches!(kind, MessageType::MsgApp | MessageType::MsgHeartbeat | MessageType::MsgSnap);
                self.become_follower(m.term, if from_leader { m.from } else { NONE });
            }
        }
        true
    }

    fn step_lower_term(&mut self, m: &Message) {
        let kind = m.kind();
        if (self.check_quorum || self.pre_vote)
            && matches!(kind, MessageType::MsgHeartbeat | MessageType::MsgApp)
        {
            // Make the leader step down. Otherwise a node whose term advanced during a partition could never
            // rejoin.
            self.send(Message::new(MessageType::MsgAppResp, m.from));
        } else if kind == MessageType::MsgPreVote {
            // The rejection carries the current term. The sender may have the only log that can win, and would
            // otherwise keep campaigning for a term that is over.
            self.log_vote("rejected", m, "");
            self.refusals.insert(m.from, Refusal::OldTerm(self.term));
            self.send(Message {
                term: self.term,
                reject: true,
                ..Message::new(MessageType::MsgPreVoteResp, m.from)
            });
        } else {
            self.info(format!(
                "{:x} [term: {}] ignored a {} message with lower term from {:x} [term: {}]",
                self.id,
                self.term,
                kind.name(),
                m.from,
                m.term
            ));
        }
    }

    fn log_vote(&self, outcome: &str, m: &Message, tail: &str) {
        let (index, term) = self.log.last_id();
        let preposition = if outcome == "cast" { "for" } else { "from" };
        self.info(format!(
            "{:x} [logterm: {term}, index: {index}, vote: {:x}] {outcome} {} {preposition} {:x} [logterm: {}, index: {}] at term {}{tail}",
            self.id,
            self.vote,
            m.kind().name(),
            m.from,
            m.log_term,
            m.index,
            self.term
        ));
    }

    /// Grants or rejects a vote or pre-vote (Raft paper, figure 2, RequestVote).
    fn step_vote(&mut self, m: &Message) {
        let kind = m.kind();
        // One vote per term, which the same candidate may request again. A pre-vote for a later term binds the node
        // to nothing, so several candidates can get one.
        let can_vote = self.vote == m.from
            || (self.vote == NONE && self.lead == NONE)
            || (kind == MessageType::MsgPreVote && m.term > self.term);
        // The election restriction (Raft paper, section 5.4.1). Every quorum includes a holder of each committed
        // entry, so a candidate that lacks one cannot win and then overwrite it.
        if can_vote && (!self.compare_logs || self.log.is_up_to_date(m.index, m.log_term)) {
            self.log_vote("cast", m, "");
            self.refusals.remove(&m.from);
            // A pre-vote leaves this node's term unchanged, and the candidate would discard a term below its own.
            self.send(Message { term: m.term, ..Message::new(vote_response(kind), m.from) });
            if kind == MessageType::MsgVote {
                // Give the candidate time to win before competing with it.
                self.election_elapsed = 0;
                self.vote = m.from;
            }
        } else {
            self.log_vote("rejected", m, "");
            let refusal = if can_vote {
                Refusal::LogBehind { candidate: (m.index, m.log_term), voter: self.log.last_id() }
            } else if self.vote == NONE {
                Refusal::HasLeader(self.lead)
            } else {
                Refusal::Voted(self.vote)
            };
            self.refusals.insert(m.from, refusal);
            self.send(Message { term: self.term, reject: true, ..Message::new(vote_response(kind), m.from) });
        }
    }

    /// Handles a message as a candidate or pre-candidate (`stepCandidate`).
    fn step_candidate(&mut self, m: Message) -> Result<(), Error> {
        let kind = m.kind();
        // A late pre-vote must not count as a vote: its sender is still free to vote for another node.
        let awaited = match self.role {
            StateRole::PreCandidate => MessageType::MsgPreVoteResp,
            _ => MessageType::MsgVoteResp,
        };
        match kind {
            MessageType::MsgProp => {
                return self.drop_proposal(format!(
                    "{:x} no leader at term {}; dropping proposal",
                    self.id, self.term
                ));
            }
            // Each of the next three shows that this term already has a leader (Raft paper, section 5.2).
            MessageType::MsgApp => {
                self.become_follower(m.term, m.from);
                self.handle_append(&m);
            }
            MessageType::MsgHeartbeat => {
                self.become_follower(m.term, m.from);
                self.handle_heartbeat(&m);
            }
            MessageType::MsgSnap => {
                self.become_follower(m.term, m.from);
                self.handle_snapshot(m);
            }
            MessageType::MsgTimeoutNow => self.debug(format!(
                "{:x} [term {} state {}] ignored MsgTimeoutNow from {:x}",
                self.id, self.term, self.role, m.from
            )),
            k if k == awaited => {
                let (granted, rejected, result) = self.poll(m.from, kind, !m.reject);
                self.info(format!(
                    "{:x} has received {granted} {} votes and {rejected} vote rejections",
                    self.id,
                    kind.name()
                ));
                match result {
                    VoteResult::Won if self.role == StateRole::PreCandidate => {
                        self.campaign(Campaign::Election)
                    }
                    VoteResult::Won => {
                        self.become_leader();
                        self.broadcast_append();
                    }
                    VoteResult::Lost => self.become_follower(self.term, NONE),
                    VoteResult::Pending => {}
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Handles a message as a follower (`stepFollower`). Appends, heartbeats and snapshots restart the election
    /// timer. Client requests go to the leader, so a client can use any node (thesis, section 6.2).
    fn step_follower(&mut self, mut m: Message) -> Result<(), Error> {
        match m.kind() {
            MessageType::MsgProp => {
                if self.lead == NONE {
                    return self.drop_proposal(format!(
                        "{:x} no leader at term {}; dropping proposal",
                        self.id, self.term
                    ));
                }
                if self.disable_proposal_forwarding {
                    return self.drop_proposal(format!(
                        "{:x} not forwarding to leader {:x} at term {}; dropping proposal",
                        self.id, self.lead, self.term
                    ));
                }
                m.to = self.lead;
                self.send(m);
            }
            MessageType::MsgApp => {
                self.election_elapsed = 0;
                self.lead = m.from;
                self.handle_append(&m);
            }
            MessageType::MsgHeartbeat => {
                self.election_elapsed = 0;
                self.lead = m.from;
                self.handle_heartbeat(&m);
            }
            MessageType::MsgSnap => {
                self.election_elapsed = 0;
                self.lead = m.from;
                self.handle_snapshot(m);
            }
            MessageType::MsgTransferLeader => {
                if self.lead == NONE {
                    self.info(format!(
                        "{:x} no leader at term {}; dropping leader transfer msg",
                        self.id, self.term
                    ));
                } else {
                    m.to = self.lead;
                    m.term = 0;
                    self.send(m);
                }
            }
            MessageType::MsgForgetLeader => {
                // The leader serves such reads on the assumption that no follower votes before the lease ends.
                if self.read_only_option == ReadOnlyOption::LeaseBased {
                    (self.logger)("ERROR", "ignoring MsgForgetLeader due to ReadOnlyLeaseBased".to_owned());
                } else if self.lead != NONE {
                    self.info(format!(
                        "{:x} forgetting leader {:x} at term {}",
                        self.id, self.lead, self.term
                    ));
                    self.lead = NONE;
                }
            }
            MessageType::MsgTimeoutNow => {
                self.info(format!(
                    "{:x} [term {}] received MsgTimeoutNow from {:x} and starts an election to get leadership.",
                    self.id, self.term, m.from
                ));
                // Skip the pre-vote: the leader requested this election.
                self.hup(Campaign::Transfer);
            }
            MessageType::MsgReadIndex => {
                if self.lead == NONE {
                    self.info(format!(
                        "{:x} no leader at term {}; dropping index reading msg",
                        self.id, self.term
                    ));
                } else {
                    m.to = self.lead;
                    self.send(m);
                }
            }
            MessageType::MsgReadIndexResp => {
                if m.entries.len() == 1 {
                    self.read_states.push(ReadState { index: m.index, context: read_index::context(&m) });
                } else {
                    (self.logger)(
                        "ERROR",
                        format!(
                            "{:x} invalid format of MsgReadIndexResp from {:x}, entries count: {}",
                            self.id,
                            m.from,
                            m.entries.len()
                        ),
                    );
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Accepts or rejects the leader's entries (Raft paper, figure 2, AppendEntries; `handleAppendEntries`).
    /// `m.index` and `m.log_term` identify the entry just before them.
    fn handle_append(&mut self, m: &Message) {
        // The log matches the leader's up to the commit index, and the entry to compare may have been compacted.
        // Have the leader continue from the commit index.
        if m.index < self.log.committed {
            let index = self.log.committed;
            return self.send(Message { index, ..Message::new(MessageType::MsgAppResp, m.from) });
        }
        if let Some(index) = self.log.maybe_append((m.index, m.log_term), m.commit, &m.entries) {
            return self.send(Message { index, ..Message::new(MessageType::MsgAppResp, m.from) });
        }
        self.debug(format!(
            "{:x} [logterm: {}, index: {}] rejected MsgApp [logterm: {}, index: {}] from {:x}",
            self.id,
            self.log.term_or_zero(m.index),
            m.index,
            m.log_term,
            m.index,
            m.from
        ));
        // Hint at the highest index that could match, so that the leader need not probe entry by entry.
        let (hint, hint_term) =
            self.log.find_conflict_by_term(m.index.min(self.log.last_index()), m.log_term);
        self.send(Message {
            index: m.index,
            reject: true,
            reject_hint: hint,
            log_term: hint_term,
            ..Message::new(MessageType::MsgAppResp, m.from)
        });
    }

    fn handle_heartbeat(&mut self, m: &Message) {
        // No consistency check is needed: the leader caps `m.commit` at what this node has acknowledged.
        self.log.commit_to(m.commit);
        self.send(Message {
            context: m.context.clone(),
            ..Message::new(MessageType::MsgHeartbeatResp, m.from)
        });
    }

    /// Handles a snapshot (Raft paper, section 7 and figure 13). The response is an ordinary `MsgAppResp`, since
    /// the leader only needs to know where to continue.
    fn handle_snapshot(&mut self, m: Message) {
        let snapshot = m.snapshot.unwrap_or_default();
        let (index, term) = (snapshot.metadata.index, snapshot.metadata.term);
        let restored = self.restore(snapshot);
        let outcome = if restored { "restored" } else { "ignored" };
        self.info(format!(
            "{:x} [commit: {}] {outcome} snapshot [index: {index}, term: {term}]",
            self.id, self.log.committed
        ));
        let index = if restored { self.log.last_index() } else { self.log.committed };
        self.send(Message { index, ..Message::new(MessageType::MsgAppResp, m.from) });
    }

    /// Restores a snapshot. Returns false if the log already covers it or this node is not in its
    /// configuration.
    fn restore(&mut self, snapshot: Snapshot) -> bool {
        let meta = snapshot.metadata.clone();
        // A delayed snapshot must not take the state machine backwards.
        if meta.index <= self.log.committed {
            return false;
        }
        let cs = &meta.conf_state;
        if !cs.voters.iter().chain(&cs.learners).chain(&cs.voters_outgoing).any(|id| *id == self.id) {
            self.warn(format!(
                "{:x} attempted to restore snapshot but it is not in the ConfState; should never happen",
                self.id
            ));
            return false;
        }
        // The log has everything that the snapshot covers. Replacing it would drop the later entries, which this
        // node may already have acknowledged.
        if self.log.term(meta.index) == Ok(meta.term) {
            let (last, last_term) = self.log.last_id();
            self.info(format!(
                "{:x} [commit: {}, lastindex: {last}, lastterm: {last_term}] fast-forwarded commit to snapshot [index: {}, term: {}]",
                self.id, self.log.committed, meta.index, meta.term
            ));
            self.log.commit_to(meta.index);
            return false;
        }
        self.log.restore(snapshot);
        // This node will never see the configuration changes among the entries that it skipped.
        self.tracker = self.tracker.restored(&meta.conf_state, self.log.last_index());
        self.info(format!("{:x} switched to configuration {}", self.id, self.tracker.config_text()));
        let (last, last_term) = self.log.last_id();
        self.info(format!(
            "{:x} [commit: {}, lastindex: {last}, lastterm: {last_term}] restored snapshot [index: {}, term: {}]",
            self.id, self.log.committed, meta.index, meta.term
        ));
        true
    }
}
