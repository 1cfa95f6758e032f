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
    /// One per running member.
    pub timers: Vec<Timer>,
}

/// A leader's heartbeat timer or another member's election timer. Times are whole ticks, in nanoseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timer {
    /// The member's name.
    pub member: String,
    /// Time since the timer was reset.
    pub elapsed: u64,
    /// The election timeout is randomized for each term.
    pub timeout: u64,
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
    pub delivery: Delivery,
    /// The sender's term.
    pub term: u64,
    /// For `MsgApp`, the index that precedes the entries.
    pub index: u64,
    /// Number of entries.
    pub entries: u32,
    /// The sender's commit index.
    pub commit: u64,
    /// Whether a response rejects a vote or an append.
    pub reject: bool,
    /// Bytes on the wire.
    pub size: u32,
}

/// The delivery status of a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Delivery {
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
