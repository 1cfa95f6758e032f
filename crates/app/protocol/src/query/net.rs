//! Messages between members, as they were sent; and the rules that hold some back.

use serde::{Deserialize, Serialize};

/// The log of the network between members, and what it holds back.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Messages {
    /// Virtual time, ns.
    pub now: u64,
    /// Oldest first.
    pub list: Vec<Message>,
    /// Messages that a rule holds back now, oldest first.
    pub held: Vec<Message>,
    /// In the order in which they were made.
    pub rules: Vec<HoldRule>,
    /// Of every member that runs.
    pub timers: Vec<Timer>,
}

/// A member's timer, ns: of a leader until its next heartbeat, of others until they ask for votes. etcd counts in ticks, so both are
/// multiples of one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timer {
    /// The member's name.
    pub member: String,
    /// How long it has heard of no leader.
    pub silent: u64,
    /// After how long it acts; of an election drawn anew in every term.
    pub timeout: u64,
}

/// Every message of a type on a link is held; an empty type is all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldRule {
    /// The sending member.
    pub from: String,
    /// The receiving member.
    pub to: String,
    /// Name of a `raftpb.MessageType`.
    pub kind: String,
}

/// A `raftpb.Message` on its way. Its Raft fields are 0 where its type has no use for them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// Running number of the network's log.
    pub id: u64,
    /// The sending member.
    pub from: String,
    /// The receiving member.
    pub to: String,
    /// `MsgApp`, `MsgHeartbeat`, …
    pub kind: String,
    /// Virtual nanoseconds.
    pub sent: u64,
    /// What became of it, or will.
    pub fate: Delivery,
    /// The sender's term.
    pub term: u64,
    /// Of the entry before the first one that it carries.
    pub index: u64,
    /// How many it carries.
    pub entries: u32,
    /// Index up to which the sender knows the log to be committed.
    pub commit: u64,
    /// An answer that says no: to a vote, or to entries that do not fit the log.
    pub reject: bool,
    /// Bytes on the wire.
    pub size: u32,
}

/// What becomes of a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Delivery {
    /// At this virtual time.
    Arrives(u64),
    /// On a cut link, or nobody was there.
    #[default]
    Lost,
    /// A [`HoldRule`] keeps it back; a person decides.
    Held,
    /// By hand.
    Dropped,
}
