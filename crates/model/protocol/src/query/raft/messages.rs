//! Raft messages between members, and the rules that hold them.

use serde::{Deserialize, Serialize};

/// Recent and held Raft messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Messages {
    /// Virtual time, ns.
    pub now: u64,
    /// Oldest first.
    pub list: Vec<Message>,
    /// Messages that a rule holds back now, oldest first.
    pub held: Vec<Message>,
    /// Oldest first.
    pub rules: Vec<HoldRule>,
}

/// Holds the messages of a type on a link. An empty type matches all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldRule {
    /// The sending member.
    pub from: String,
    /// The receiving member.
    pub to: String,
    /// Name of a `raftpb.MessageType`.
    pub kind: String,
}

/// A `raftpb.Message`. Fields that its type does not use are 0.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// Sequence number in the network log.
    pub id: u64,
    /// The sending member.
    pub from: String,
    /// The receiving member.
    pub to: String,
    /// `MsgApp`, `MsgHeartbeat`, …
    pub kind: String,
    /// Virtual nanoseconds.
    pub sent: u64,
    /// When it arrives, or why it does not.
    pub delivery: MessageStatus,
    /// The sender's term.
    pub term: u64,
    /// For `MsgApp`, the index that precedes the entries. For `MsgSnap`, the last that it includes.
    pub index: u64,
    /// Number of entries.
    pub entries: u32,
    /// The sender's commit index.
    pub commit: u64,
    /// Whether a response rejects a vote or an append.
    pub reject: bool,
    /// Bytes on the wire.
    pub size: u32,
    /// Why it rejects a vote, or why this request for one was ignored. A voter remembers only its latest reason for
    /// each candidate, and only while it runs.
    pub refusal: Option<Refusal>,
}

impl Message {
    /// Returns the index of the last entry that it carries, or else [`Message::index`].
    pub fn last_index(&self) -> u64 {
        self.index + u64::from(self.entries)
    }

    /// Reports whether it has reached its receiver by `now`, in virtual nanoseconds.
    pub fn has_arrived(&self, now: u64) -> bool {
        matches!(self.delivery, MessageStatus::Arrives(at) if at <= now)
    }

    /// Reports whether it will never arrive.
    pub fn is_lost(&self) -> bool {
        matches!(self.delivery, MessageStatus::Lost | MessageStatus::Dropped)
    }

    /// Reports whether it responds to another message.
    pub fn is_response(&self) -> bool {
        self.kind.ends_with("Resp")
    }

    /// Returns what it says.
    pub fn meaning(&self) -> Meaning {
        let is_pre_vote = self.kind.starts_with("MsgPreVote");
        match self.kind.as_str() {
            "MsgApp" if self.entries == 0 => Meaning::Commit,
            "MsgApp" => Meaning::Append,
            "MsgAppResp" if self.reject => Meaning::Mismatch,
            // A member responds like this, without an index, to a leader of an earlier term.
            "MsgAppResp" if self.index == 0 => Meaning::NewerTerm,
            "MsgAppResp" => Meaning::Acknowledge,
            "MsgHeartbeat" => Meaning::Heartbeat,
            "MsgHeartbeatResp" => Meaning::HeartbeatResponse,
            "MsgPreVote" | "MsgVote" => Meaning::Campaign { is_pre_vote },
            "MsgPreVoteResp" | "MsgVoteResp" if self.reject => Meaning::Refuse { is_pre_vote },
            "MsgPreVoteResp" | "MsgVoteResp" => Meaning::Grant { is_pre_vote },
            "MsgProp" => Meaning::Proposal,
            "MsgReadIndex" => Meaning::ReadIndex,
            "MsgReadIndexResp" => Meaning::ReadIndexResponse,
            "MsgSnap" => Meaning::Snapshot,
            "MsgTimeoutNow" => Meaning::TimeoutNow,
            _ => Meaning::Other,
        }
    }
}

/// What a [`Message`] says, which depends on its type and its fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant documents its fields")]
pub enum Meaning {
    /// Carries entries.
    Append,
    /// Carries only the commit index.
    Commit,
    /// The sender has the entries.
    Acknowledge,
    /// The sender lacks the entry that precedes them.
    Mismatch,
    /// The receiver is the leader of an earlier term.
    NewerTerm,
    /// The sender still leads.
    Heartbeat,
    /// The sender still follows.
    HeartbeatResponse,
    /// Requests a vote or a pre-vote.
    Campaign { is_pre_vote: bool },
    /// Grants one.
    Grant { is_pre_vote: bool },
    /// Rejects one.
    Refuse { is_pre_vote: bool },
    /// Forwards a write to the leader.
    Proposal,
    /// Requests the commit index for a read.
    ReadIndex,
    /// Returns it.
    ReadIndexResponse,
    /// Carries the whole state.
    Snapshot,
    /// Hands the leadership over.
    TimeoutNow,
    /// Anything else.
    Other,
}

/// Why a voter has not granted a vote or a pre-vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "each variant documents its fields")]
pub enum Refusal {
    /// It has heard from this leader within an election timeout, so it sent no response.
    Ignored(String),
    /// The request is for a term before its own, which is this.
    OldTerm(u64),
    /// It has voted for this member in the term.
    Voted(String),
    /// The term already has this leader.
    HasLeader(String),
    /// The candidate's log is behind. Each has the index and the term of that member's last entry.
    LogBehind { candidate: (u64, u64), voter: (u64, u64) },
}

/// What one member has sent to the others, with their responses so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exchange {
    /// Copies of one request, at most one for each receiver, oldest first. Empty if it is no longer known.
    pub requests: Vec<Message>,
    /// At most one from each receiver.
    pub responses: Vec<Message>,
}

impl Exchange {
    /// Returns the requests, and then the responses.
    pub fn messages(&self) -> impl Iterator<Item = &Message> {
        self.requests.iter().chain(&self.responses)
    }

    /// Returns the member that requests votes, if this is a round of an election.
    pub fn candidate(&self) -> Option<&str> {
        let request = self.requests.first()?;
        matches!(request.meaning(), Meaning::Campaign { .. }).then_some(&request.from)
    }
}

/// The delivery status of a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum MessageStatus {
    /// At this virtual time.
    Arrives(u64),
    /// Lost on the link, or the receiver was down.
    #[default]
    Lost,
    /// Held by a [`HoldRule`].
    Held,
    /// Discarded by the user.
    Dropped,
}
