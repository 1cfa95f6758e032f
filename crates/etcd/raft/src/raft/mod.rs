//! Raft state, role transitions and elections (upstream: `raft.go`). Message handling starts in `step`.
//!
//! ```text
//!            election                  quorum of               quorum of
//!            timeout                   pre-votes               votes
//!  Follower ─────────▶ PreCandidate ─────────────▶ Candidate ───────────▶ Leader
//!     ▲                     │           term + 1       │                    │
//!     └─────────────────────┴──────────────────────────┴────────────────────┘
//!       a higher term, another leader, a lost election or a failed quorum check
//! ```
//!
//! A term has at most one leader, because a node votes once per term and any two quorums share a node (Raft paper,
//! section 5.2). An undecided election starts over at the next timeout.
//!
//! The pre-vote is a trial election (thesis, section 9.6). Without it, a node that is cut off raises its term at
//! every timeout, and on its return that term deposes a healthy leader.

mod leader;
mod read_index;
mod step;

use crate::log::RaftLog;
use crate::quorum::VoteResult;
use crate::tracker::Tracker;
use crate::{Config, Error, Logger, NONE, ReadOnlyOption};
use bytes::Bytes;
use read_index::ReadOnly;
use std::collections::{BTreeMap, VecDeque};
use std::fmt;
pub use step::Refusal;
use wire::raftpb::{
    CONF_CHANGE_ADD_LEARNER_NODE, CONF_CHANGE_ADD_NODE, CONF_CHANGE_REMOVE_NODE, ConfChange, ConfState,
    Entry, HardState, Message, MessageType,
};

/// The role of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StateRole {
    /// Replicates the leader's log.
    #[default]
    Follower,
    /// Requests votes in a new term.
    Candidate,
    /// Accepts proposals and replicates them.
    Leader,
    /// Requests pre-votes without incrementing its term (Ongaro's thesis, section 9.6).
    PreCandidate,
}

impl fmt::Display for StateRole {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            StateRole::Follower => "StateFollower",
            StateRole::Candidate => "StateCandidate",
            StateRole::Leader => "StateLeader",
            StateRole::PreCandidate => "StatePreCandidate",
        })
    }
}

/// Volatile state, which is not persisted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SoftState {
    /// The ID of the leader, or [`NONE`].
    pub lead: u64,
    /// The role of this node.
    pub role: StateRole,
}

/// A linearizable read that can be served once `index` is applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadState {
    /// The leader's commit index when it received the request.
    pub index: u64,
    /// The context given to `read_index`.
    pub context: Bytes,
}

/// The nodes whose heartbeat responses confirmed a read. Upstream does not report this; it is only for tracing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadQuorum {
    /// The ID of the node that requested the read.
    pub requester: u64,
    /// The context given to `read_index`.
    pub context: Bytes,
    /// The leader's term.
    pub term: u64,
    /// The IDs of the nodes, including the leader.
    pub acks: Vec<u64>,
}

/// Marks the vote requests of a leadership transfer, which override the leader lease.
pub(crate) const CAMPAIGN_TRANSFER: &[u8] = b"CampaignTransfer";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Campaign {
    PreElection,
    Election,
    Transfer,
}

pub(crate) struct Raft {
    pub(crate) id: u64,
    pub(crate) term: u64,
    /// The candidate that got this node's vote in `term`. It is persisted, or a restart would allow a second vote.
    pub(crate) vote: u64,
    pub(crate) role: StateRole,
    pub(crate) lead: u64,
    pub(crate) log: RaftLog,
    pub(crate) tracker: Tracker,
    pub(crate) read_states: Vec<ReadState>,
    pub(crate) read_quorums: Vec<ReadQuorum>,
    /// Messages that can be sent immediately.
    pub(crate) msgs: Vec<Message>,
    /// Messages that must wait until the next `Ready` is durable.
    pub(crate) msgs_after_append: Vec<Message>,
    pub(crate) lead_transferee: u64,
    /// Ticks since the election timer was reset. A leader uses it to time quorum checks and transfers.
    pub(crate) election_elapsed: u32,
    pub(crate) heartbeat_elapsed: u32,
    pub(crate) randomized_election_timeout: u32,
    /// Whether a vote requires an up-to-date log. Raft is unsafe without it.
    pub(crate) compare_logs: bool,
    /// By candidate, why its latest request did not get this node's vote. Raft does not read it.
    pub(crate) refusals: BTreeMap<u64, Refusal>,
    /// The leader accepts no configuration change until it has applied this index.
    pending_conf_index: u64,
    /// Payload bytes that this leader has appended but not applied. Without a quorum, it only grows.
    uncommitted_size: u64,
    read_only: ReadOnly,
    pending_reads: VecDeque<Message>,
    max_msg_size: u64,
    max_uncommitted_size: u64,
    election_timeout: u32,
    heartbeat_timeout: u32,
    check_quorum: bool,
    pre_vote: bool,
    read_only_option: ReadOnlyOption,
    disable_proposal_forwarding: bool,
    step_down_on_removal: bool,
    random: Box<dyn FnMut(u64) -> u64>,
    pub(crate) logger: Logger,
    on_role_change: crate::RoleObserver,
}

impl Raft {
    pub(crate) fn new(c: Config) -> Raft {
        assert!(c.id != NONE, "cannot use none as id");
        assert!(
            c.heartbeat_tick > 0 && c.election_tick > c.heartbeat_tick,
            "election tick must be greater than heartbeat tick"
        );
        let max_committed = if c.max_committed_size_per_ready == 0 {
            c.max_size_per_msg
        } else {
            c.max_committed_size_per_ready
        };
        let log = RaftLog::new(c.storage.clone(), c.logger.clone(), max_committed);
        let (hs, cs) = c.storage.initial_state();
        let tracker = Tracker::new(&cs, log.last_index(), c.max_inflight_msgs);
        let mut r = Raft {
            id: c.id,
            term: 0,
            vote: NONE,
            role: StateRole::Follower,
            lead: NONE,
            log,
            tracker,
            read_states: Vec::new(),
            read_quorums: Vec::new(),
            msgs: Vec::new(),
            msgs_after_append: Vec::new(),
            lead_transferee: NONE,
            election_elapsed: 0,
            heartbeat_elapsed: 0,
            randomized_election_timeout: 0,
            compare_logs: true,
            refusals: BTreeMap::new(),
            pending_conf_index: 0,
            uncommitted_size: 0,
            read_only: ReadOnly::default(),
            pending_reads: VecDeque::new(),
            max_msg_size: c.max_size_per_msg,
            max_uncommitted_size: if c.max_uncommitted_entries_size == 0 {
                u64::MAX
            } else {
                c.max_uncommitted_entries_size
            },
            election_timeout: c.election_tick,
            heartbeat_timeout: c.heartbeat_tick,
            check_quorum: c.check_quorum,
            pre_vote: c.pre_vote,
            read_only_option: c.read_only_option,
            disable_proposal_forwarding: c.disable_proposal_forwarding,
            step_down_on_removal: c.step_down_on_removal,
            random: c.random,
            logger: c.logger,
            on_role_change: c.on_role_change,
        };
        r.info(format!("{:x} switched to configuration {}", r.id, r.tracker.config_text()));
        if hs != HardState::default() {
            assert!(
                hs.commit >= r.log.committed && hs.commit <= r.log.last_index(),
                "{:x} state.commit {} is out of range [{}, {}]",
                r.id,
                hs.commit,
                r.log.committed,
                r.log.last_index()
            );
            (r.log.committed, r.term, r.vote) = (hs.commit, hs.term, hs.vote);
        }
        if c.applied > 0 {
            r.log.applied_to(c.applied, 0);
        }
        // Even a former leader restarts as a follower: the others may have replaced it while it was down.
        r.become_follower(r.term, NONE);
        let peers = r.tracker.voters.iter().map(|v| format!("{v:x}")).collect::<Vec<_>>().join(",");
        let (last, last_term) = r.log.last_id();
        r.info(format!(
            "newRaft {:x} [peers: [{peers}], term: {}, commit: {}, applied: {}, lastindex: {last}, lastterm: {last_term}]",
            r.id, r.term, r.log.committed, r.log.applied
        ));
        r
    }

    fn info(&self, text: String) {
        (self.logger)("INFO", text);
    }

    fn debug(&self, text: String) {
        (self.logger)("DEBUG", text);
    }

    fn warn(&self, text: String) {
        (self.logger)("WARN", text);
    }

    pub(crate) fn soft_state(&self) -> SoftState {
        SoftState { lead: self.lead, role: self.role }
    }

    pub(crate) fn hard_state(&self) -> HardState {
        HardState { term: self.term, vote: self.vote, commit: self.log.committed }
    }

    /// Returns whether this node may campaign: it is a voter, and is not in the middle of installing a snapshot.
    fn promotable(&self) -> bool {
        self.log.unstable.snapshot.is_none()
            && self.tracker.progress.get(&self.id).is_some_and(|p| !p.is_learner)
    }

    /// Queues a message. Votes and append responses wait until the state that they report is durable.
    ///
    /// Both are promises (Raft paper, figure 2, persistent state). A vote forgotten in a crash could give a term
    /// two leaders, and a forgotten entry could leave a committed write on less than a quorum.
    fn send(&mut self, mut m: Message) {
        if m.from == NONE {
            m.from = self.id;
        }
        let kind = m.kind();
        match kind {
            MessageType::MsgVote
            | MessageType::MsgVoteResp
            | MessageType::MsgPreVote
            | MessageType::MsgPreVoteResp => {
                // The caller chooses the term, because a pre-vote is about a term that has not begun.
                assert!(m.term != 0, "term should be set when sending {}", kind.name());
            }
            // A forwarded client request is valid in any term, so it carries none.
            MessageType::MsgProp | MessageType::MsgReadIndex => {}
            _ => {
                assert!(m.term == 0, "term should not be set when sending {} (was {})", kind.name(), m.term);
                m.term = self.term;
            }
        }
        match kind {
            MessageType::MsgAppResp | MessageType::MsgVoteResp | MessageType::MsgPreVoteResp => {
                self.msgs_after_append.push(m)
            }
            _ => {
                assert!(m.to != self.id, "message should not be self-addressed when sending {}", kind.name());
                self.msgs.push(m);
            }
        }
    }

    fn reset(&mut self, term: u64) {
        // The vote outlives a change of role within the term, or a failed candidate could vote again.
        if self.term != term {
            self.term = term;
            self.vote = NONE;
        }
        self.lead = NONE;
        self.election_elapsed = 0;
        self.heartbeat_elapsed = 0;
        // Nodes with equal timeouts would campaign together and split the vote again and again (Raft paper,
        // section 5.2).
        self.randomized_election_timeout =
            self.election_timeout + (self.random)(u64::from(self.election_timeout)) as u32;
        self.lead_transferee = NONE;
        self.tracker.reset(self.id, self.log.last_index());
        self.pending_conf_index = 0;
        self.uncommitted_size = 0;
        self.read_only = ReadOnly::default();
    }

    pub(crate) fn become_follower(&mut self, term: u64, lead: u64) {
        self.reset(term);
        self.lead = lead;
        self.role = StateRole::Follower;
        self.report_role("follower");
    }

    fn report_role(&self, role: &str) {
        let line = format!("{:x} became {role} at term {}", self.id, self.term);
        (self.on_role_change)(self.role, self.term, &line);
        self.info(line);
    }

    fn become_candidate(&mut self) {
        assert!(self.role != StateRole::Leader, "invalid transition [leader -> candidate]");
        self.reset(self.term + 1);
        self.vote = self.id;
        self.role = StateRole::Candidate;
        self.report_role("candidate");
    }

    fn become_pre_candidate(&mut self) {
        assert!(self.role != StateRole::Leader, "invalid transition [leader -> pre-candidate]");
        // A pre-vote changes neither the term nor the vote.
        self.tracker.votes.clear();
        self.lead = NONE;
        self.role = StateRole::PreCandidate;
        self.report_role("pre-candidate");
    }

    fn become_leader(&mut self) {
        assert!(self.role != StateRole::Follower, "invalid transition [follower -> leader]");
        self.reset(self.term);
        self.lead = self.id;
        self.role = StateRole::Leader;
        let p = self.tracker.progress.get_mut(&self.id).expect("a leader is in its configuration");
        p.become_replicate();
        p.recent_active = true;
        // The previous leader may have left a configuration change unfinished anywhere in the inherited entries.
        self.pending_conf_index = self.log.last_index();
        // Inherited entries commit only together with one of this term (see `RaftLog::maybe_commit`). Without this
        // empty entry, they and linearizable reads would wait for the next write (Raft paper, section 8).
        let ok = self.append_entries(vec![Entry::default()]);
        assert!(ok, "empty entry was dropped");
        self.report_role("leader");
    }

    /// Advances the timers (`tickElection`, or `tickHeartbeat` on a leader).
    pub(crate) fn tick(&mut self) {
        self.election_elapsed += 1;
        if self.role != StateRole::Leader {
            if self.promotable() && self.election_elapsed >= self.randomized_election_timeout {
                self.election_elapsed = 0;
                let _ = self.step(Message { from: self.id, ..Message::new(MessageType::MsgHup, NONE) });
            }
            return;
        }
        self.heartbeat_elapsed += 1;
        if self.election_elapsed >= self.election_timeout {
            self.election_elapsed = 0;
            if self.check_quorum {
                let _ =
                    self.step(Message { from: self.id, ..Message::new(MessageType::MsgCheckQuorum, NONE) });
            }
            // A transfer blocks proposals, so one that is still unfinished is abandoned (thesis, section 3.10).
            if self.role == StateRole::Leader {
                self.lead_transferee = NONE;
            }
        }
        if self.role == StateRole::Leader && self.heartbeat_elapsed >= self.heartbeat_timeout {
            self.heartbeat_elapsed = 0;
            let _ = self.step(Message { from: self.id, ..Message::new(MessageType::MsgBeat, NONE) });
        }
    }

    /// Starts an election if this node is eligible.
    fn hup(&mut self, campaign: Campaign) {
        if self.role == StateRole::Leader {
            return self.debug(format!("{:x} ignoring MsgHup because already leader", self.id));
        }
        if !self.promotable() {
            return self.warn(format!("{:x} is unpromotable and can not campaign", self.id));
        }
        // This node would count votes by an outdated member list, whose quorums need not overlap the current ones.
        if self.has_unapplied_conf_changes() {
            return self.warn(format!(
                "{:x} cannot campaign at term {} since there are still pending configuration changes to apply",
                self.id, self.term
            ));
        }
        self.info(format!("{:x} is starting a new election at term {}", self.id, self.term));
        self.campaign(campaign);
    }

    fn has_unapplied_conf_changes(&self) -> bool {
        let (lo, hi) = (self.log.applied + 1, self.log.committed + 1);
        let entries = self.log.slice(lo, hi, u64::MAX).unwrap_or_default();
        entries.iter().any(|e| e.r#type != wire::raftpb::ENTRY_NORMAL)
    }

    /// Requests a vote or pre-vote from every voter, with the last entry's index and term for them to compare.
    fn campaign(&mut self, campaign: Campaign) {
        let (kind, term) = if campaign == Campaign::PreElection {
            self.become_pre_candidate();
            (MessageType::MsgPreVote, self.term + 1)
        } else {
            self.become_candidate();
            (MessageType::MsgVote, self.term)
        };
        let (last, last_term) = self.log.last_id();
        for id in self.tracker.voters.clone() {
            if id == self.id {
                // The node's own vote counts once it is durable.
                self.send(Message { term, ..Message::new(vote_response(kind), id) });
                continue;
            }
            self.info(format!(
                "{:x} [logterm: {last_term}, index: {last}] sent {} request to {id:x} at term {}",
                self.id,
                kind.name(),
                self.term
            ));
            let context = (campaign == Campaign::Transfer).then(|| Bytes::from_static(CAMPAIGN_TRANSFER));
            self.send(Message { term, index: last, log_term: last_term, context, ..Message::new(kind, id) });
        }
    }

    /// Records a vote and returns the tally. Votes are kept by node, so a duplicated response counts once.
    fn poll(&mut self, from: u64, kind: MessageType, granted: bool) -> (usize, usize, VoteResult) {
        let response = if granted { kind.name().to_owned() } else { format!("{} rejection", kind.name()) };
        self.info(format!("{:x} received {response} from {from:x} at term {}", self.id, self.term));
        self.tracker.votes.entry(from).or_insert(granted);
        self.tracker.tally()
    }

    /// Applies a single-node configuration change and returns the new configuration.
    ///
    /// Nodes switch at different times. That is safe because, with one voter added or removed, every old quorum
    /// overlaps every new one (thesis, section 4.1). In the thesis a change takes effect when it is appended; here,
    /// as upstream, when it is applied (`applyConfChange`, `switchToConfig`).
    pub(crate) fn apply_conf_change(&mut self, cc: &ConfChange) -> ConfState {
        let id = cc.node_id;
        let last = self.log.last_index();
        match cc.r#type {
            CONF_CHANGE_ADD_NODE if id != NONE => {
                self.tracker.learners.remove(&id);
                self.tracker.voters.insert(id);
                self.tracker.add_progress(id, last);
            }
            // A learner counts toward no quorum, so commits do not wait while it catches up (thesis, section 4.2.1).
            CONF_CHANGE_ADD_LEARNER_NODE if id != NONE && !self.tracker.learners.contains(&id) => {
                self.tracker.voters.remove(&id);
                self.tracker.learners.insert(id);
                self.tracker.add_progress(id, last);
            }
            CONF_CHANGE_REMOVE_NODE => {
                self.tracker.voters.remove(&id);
                self.tracker.learners.remove(&id);
                self.tracker.progress.remove(&id);
            }
            _ => {}
        }
        self.info(format!("{:x} switched to configuration {}", self.id, self.tracker.config_text()));
        let cs = self.tracker.conf_state();
        if self.role == StateRole::Leader && self.tracker.voters.contains(&self.id) {
            // After a removal, the acknowledgements already received may be a quorum.
            if self.maybe_commit() {
                self.broadcast_append();
            } else {
                for id in self.peer_ids() {
                    self.maybe_send_append(id, false);
                }
            }
            if !self.tracker.voters.contains(&self.lead_transferee) {
                self.lead_transferee = NONE;
            }
        } else if self.role == StateRole::Leader && self.step_down_on_removal {
            self.become_follower(self.term, NONE);
        }
        cs
    }

    fn peer_ids(&self) -> Vec<u64> {
        self.tracker.progress.keys().copied().filter(|id| *id != self.id).collect()
    }

    /// Releases applied entries from the uncommitted size limit.
    pub(crate) fn reduce_uncommitted_size(&mut self, size: u64) {
        self.uncommitted_size = self.uncommitted_size.saturating_sub(size);
    }

    fn drop_proposal(&self, reason: String) -> Result<(), Error> {
        self.info(reason);
        Err(Error::ProposalDropped)
    }
}

fn vote_response(kind: MessageType) -> MessageType {
    match kind {
        MessageType::MsgVote => MessageType::MsgVoteResp,
        MessageType::MsgPreVote => MessageType::MsgPreVoteResp,
        other => unreachable!("not a vote message: {}", other.name()),
    }
}
