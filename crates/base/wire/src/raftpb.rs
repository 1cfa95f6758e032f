//! Raft messages and log entries (go.etcd.io/raft/v3 `raftpb`).
//!
//! These are proto2 messages, in which upstream encodes the fields that it has set. Those that it always sets are
//! declared `required` here, so that a zero is encoded too. The others are left out if they are zero.

use bytes::Bytes;

/// An entry's payload is an application command.
pub const ENTRY_NORMAL: i32 = 0;
/// An entry's payload is a [`ConfChange`].
pub const ENTRY_CONF_CHANGE: i32 = 1;

/// One entry of the replicated log.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Entry {
    /// One of `ENTRY_*`.
    #[prost(int32, tag = "1")]
    pub r#type: i32,
    /// Term of the leader that appended the entry.
    #[prost(uint64, tag = "2")]
    pub term: u64,
    /// Position in the log, starting at 1.
    #[prost(uint64, tag = "3")]
    pub index: u64,
    /// The payload. A new leader's first entry has none.
    #[prost(bytes = "bytes", optional, tag = "4")]
    pub data: Option<Bytes>,
}

impl Entry {
    /// Returns the payload, or an empty slice.
    pub fn payload(&self) -> &[u8] {
        self.data.as_deref().unwrap_or_default()
    }
}

/// The members of a configuration.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ConfState {
    #[prost(uint64, repeated, packed = "false", tag = "1")]
    pub voters: Vec<u64>,
    /// Non-voting members.
    #[prost(uint64, repeated, packed = "false", tag = "2")]
    pub learners: Vec<u64>,
    /// Voters of the outgoing half of a joint configuration.
    #[prost(uint64, repeated, packed = "false", tag = "3")]
    pub voters_outgoing: Vec<u64>,
    /// Voters that become learners when the joint configuration is left.
    #[prost(uint64, repeated, packed = "false", tag = "4")]
    pub learners_next: Vec<u64>,
    /// Whether the joint configuration is left automatically.
    #[prost(bool, required, tag = "5")]
    pub auto_leave: bool,
}

/// The log position and configuration of a snapshot.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct SnapshotMetadata {
    /// Configuration as of `index`.
    #[prost(message, required, tag = "1")]
    pub conf_state: ConfState,
    /// Index of the last entry included.
    #[prost(uint64, required, tag = "2")]
    pub index: u64,
    /// Term of that entry.
    #[prost(uint64, required, tag = "3")]
    pub term: u64,
}

/// A snapshot of the state machine.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Snapshot {
    /// The serialized application state.
    #[prost(bytes = "bytes", optional, tag = "1")]
    pub data: Option<Bytes>,
    #[prost(message, required, tag = "2")]
    pub metadata: SnapshotMetadata,
}

/// The type of a [`Message`]. Local types never cross the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, prost::Enumeration)]
#[repr(i32)]
pub enum MessageType {
    /// Local: starts an election.
    MsgHup = 0,
    /// Local: makes the leader send heartbeats.
    MsgBeat = 1,
    /// Proposes entries. Followers forward it to the leader.
    MsgProp = 2,
    /// Replicates entries (AppendEntries).
    MsgApp = 3,
    /// Acknowledges an append, or rejects it with a hint.
    MsgAppResp = 4,
    /// Requests a vote (RequestVote).
    MsgVote = 5,
    /// Grants or rejects a vote.
    MsgVoteResp = 6,
    /// Sends a snapshot in place of compacted entries (InstallSnapshot).
    MsgSnap = 7,
    /// Asserts leadership and carries the commit index.
    MsgHeartbeat = 8,
    /// Acknowledges a heartbeat, and the reads that its context counts.
    MsgHeartbeatResp = 9,
    /// Local: reports an undeliverable message.
    MsgUnreachable = 10,
    /// Local: reports whether a snapshot was delivered.
    MsgSnapStatus = 11,
    /// Local: makes the leader check that a quorum is active.
    MsgCheckQuorum = 12,
    /// Requests a leadership transfer to the member in `from`.
    MsgTransferLeader = 13,
    /// Makes the transferee start an election immediately.
    MsgTimeoutNow = 14,
    /// Requests the index for a linearizable read.
    MsgReadIndex = 15,
    /// Returns the index that must be applied before the read.
    MsgReadIndexResp = 16,
    /// Requests a pre-vote, which does not change the term.
    MsgPreVote = 17,
    /// Grants or rejects a pre-vote.
    MsgPreVoteResp = 18,
    /// Local. This and the next three types serve asynchronous storage writes, which etcd does not use.
    MsgStorageAppend = 19,
    MsgStorageAppendResp = 20,
    MsgStorageApply = 21,
    MsgStorageApplyResp = 22,
    /// Makes a follower forget its leader. Not used by etcd.
    MsgForgetLeader = 23,
}

impl MessageType {
    /// Returns the name in the .proto file.
    pub fn name(self) -> &'static str {
        match self {
            MessageType::MsgHup => "MsgHup",
            MessageType::MsgBeat => "MsgBeat",
            MessageType::MsgProp => "MsgProp",
            MessageType::MsgApp => "MsgApp",
            MessageType::MsgAppResp => "MsgAppResp",
            MessageType::MsgVote => "MsgVote",
            MessageType::MsgVoteResp => "MsgVoteResp",
            MessageType::MsgSnap => "MsgSnap",
            MessageType::MsgHeartbeat => "MsgHeartbeat",
            MessageType::MsgHeartbeatResp => "MsgHeartbeatResp",
            MessageType::MsgUnreachable => "MsgUnreachable",
            MessageType::MsgSnapStatus => "MsgSnapStatus",
            MessageType::MsgCheckQuorum => "MsgCheckQuorum",
            MessageType::MsgTransferLeader => "MsgTransferLeader",
            MessageType::MsgTimeoutNow => "MsgTimeoutNow",
            MessageType::MsgReadIndex => "MsgReadIndex",
            MessageType::MsgReadIndexResp => "MsgReadIndexResp",
            MessageType::MsgPreVote => "MsgPreVote",
            MessageType::MsgPreVoteResp => "MsgPreVoteResp",
            MessageType::MsgStorageAppend => "MsgStorageAppend",
            MessageType::MsgStorageAppendResp => "MsgStorageAppendResp",
            MessageType::MsgStorageApply => "MsgStorageApply",
            MessageType::MsgStorageApplyResp => "MsgStorageApplyResp",
            MessageType::MsgForgetLeader => "MsgForgetLeader",
        }
    }
}

/// One message between two members, or from a member to itself.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Message {
    #[prost(enumeration = "MessageType", required, tag = "1")]
    pub r#type: i32,
    #[prost(uint64, tag = "2")]
    pub to: u64,
    #[prost(uint64, tag = "3")]
    pub from: u64,
    /// Sender's term; 0 in local messages and in proposals.
    #[prost(uint64, tag = "4")]
    pub term: u64,
    /// MsgApp: term of the entry before the first one sent. MsgVote: term of the candidate's last entry.
    #[prost(uint64, tag = "5")]
    pub log_term: u64,
    /// MsgApp: index of the entry before the first one sent. MsgAppResp: the accepted or rejected index.
    #[prost(uint64, tag = "6")]
    pub index: u64,
    /// Entries to append or propose, or the context of a ReadIndex request.
    #[prost(message, repeated, tag = "7")]
    pub entries: Vec<Entry>,
    /// The sender's commit index.
    #[prost(uint64, tag = "8")]
    pub commit: u64,
    #[prost(message, optional, tag = "9")]
    pub snapshot: Option<Snapshot>,
    #[prost(bool, tag = "10")]
    pub reject: bool,
    /// In a rejecting MsgAppResp, the highest index at which the logs could match.
    #[prost(uint64, tag = "11")]
    pub reject_hint: u64,
    /// MsgVote: `CampaignTransfer` during a leadership transfer. Heartbeats: the number of reads to
    /// confirm, as 8 little-endian bytes.
    #[prost(bytes = "bytes", optional, tag = "12")]
    pub context: Option<Bytes>,
    /// Used only by storage messages.
    #[prost(uint64, tag = "13")]
    pub vote: u64,
    /// Messages to deliver after a storage message is processed.
    #[prost(message, repeated, tag = "14")]
    pub responses: Vec<Message>,
}

impl Message {
    /// Creates a message with all other fields zero.
    pub fn new(t: MessageType, to: u64) -> Message {
        Message { r#type: t as i32, to, ..Message::default() }
    }

    /// Returns the type. Unknown values map to `MsgHup`, which is never accepted from the network.
    pub fn kind(&self) -> MessageType {
        MessageType::try_from(self.r#type).unwrap_or(MessageType::MsgHup)
    }
}

/// The state that must be durable before messages are sent.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct HardState {
    /// Highest term seen.
    #[prost(uint64, required, tag = "1")]
    pub term: u64,
    /// The candidate voted for in that term, or 0.
    #[prost(uint64, required, tag = "2")]
    pub vote: u64,
    /// The commit index, which lets a restarted member apply entries immediately.
    #[prost(uint64, required, tag = "3")]
    pub commit: u64,
}

/// Adds a voter.
pub const CONF_CHANGE_ADD_NODE: i32 = 0;
/// Removes a member.
pub const CONF_CHANGE_REMOVE_NODE: i32 = 1;
/// Changes a member's attributes only.
pub const CONF_CHANGE_UPDATE_NODE: i32 = 2;
/// Adds a non-voting member.
pub const CONF_CHANGE_ADD_LEARNER_NODE: i32 = 3;

/// A single-member configuration change.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ConfChange {
    /// Request ID.
    #[prost(uint64, tag = "1")]
    pub id: u64,
    /// One of `CONF_CHANGE_*`.
    #[prost(int32, required, tag = "2")]
    pub r#type: i32,
    #[prost(uint64, required, tag = "3")]
    pub node_id: u64,
    /// The application's description of the member (etcd: JSON).
    #[prost(bytes = "bytes", optional, tag = "4")]
    pub context: Option<Bytes>,
}
