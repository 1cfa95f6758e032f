//! `raftpb`: what members say to each other and what stands in the log (go.etcd.io/raft/v3 raftpb, proto2).
//!
//! gogo writes non-nullable proto2 fields even when they are zero; they are `required` here, so that the bytes are the same.
//! Enumerations are plain `i32` fields with constants beside them, as on the wire.

use bytes::Bytes;

/// An entry's payload is an application command.
pub const ENTRY_NORMAL: i32 = 0;
/// An entry's payload is a [`ConfChange`].
pub const ENTRY_CONF_CHANGE: i32 = 1;

/// One entry of the replicated log.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Entry {
    /// One of `ENTRY_*`.
    #[prost(int32, required, tag = "1")]
    pub r#type: i32,
    /// Term of the leader that made it.
    #[prost(uint64, required, tag = "2")]
    pub term: u64,
    /// Its place in the log, from 1.
    #[prost(uint64, required, tag = "3")]
    pub index: u64,
    /// Payload; a new leader's first entry has none. Shared, never copied per member.
    #[prost(bytes = "bytes", optional, tag = "4")]
    pub data: Option<Bytes>,
}

impl Entry {
    /// The payload; empty if there is none.
    pub fn payload(&self) -> &[u8] {
        self.data.as_deref().unwrap_or_default()
    }
}

/// The members of a configuration.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ConfState {
    /// Voting members.
    #[prost(uint64, repeated, packed = "false", tag = "1")]
    pub voters: Vec<u64>,
    /// Members that only receive the log.
    #[prost(uint64, repeated, packed = "false", tag = "2")]
    pub learners: Vec<u64>,
    /// Voters of the outgoing half of a joint configuration.
    #[prost(uint64, repeated, packed = "false", tag = "3")]
    pub voters_outgoing: Vec<u64>,
    /// Voters that become learners when the joint configuration is left.
    #[prost(uint64, repeated, packed = "false", tag = "4")]
    pub learners_next: Vec<u64>,
    /// Whether the joint configuration is left by itself.
    #[prost(bool, required, tag = "5")]
    pub auto_leave: bool,
}

/// What a snapshot covers.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct SnapshotMetadata {
    /// Configuration as of `index`.
    #[prost(message, required, tag = "1")]
    pub conf_state: ConfState,
    /// Last index it covers.
    #[prost(uint64, required, tag = "2")]
    pub index: u64,
    /// Term of that index.
    #[prost(uint64, required, tag = "3")]
    pub term: u64,
}

/// A snapshot of the state machine.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Snapshot {
    /// The application's bytes.
    #[prost(bytes = "bytes", optional, tag = "1")]
    pub data: Option<Bytes>,
    /// What it covers.
    #[prost(message, required, tag = "2")]
    pub metadata: SnapshotMetadata,
}

/// What a message asks or answers, by its wire value. Hup, Beat, Unreachable, SnapStatus, CheckQuorum and the
/// storage messages stay inside a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, prost::Enumeration)]
#[repr(i32)]
pub enum MessageType {
    /// Start an election: the timeout has passed.
    MsgHup = 0,
    /// Send heartbeats: their interval has passed.
    MsgBeat = 1,
    /// Append these entries; followers pass it on to the leader.
    MsgProp = 2,
    /// The leader's entries, after the one it names.
    MsgApp = 3,
    /// How far the follower's log agrees, or where it may.
    MsgAppResp = 4,
    /// A candidate asks for a vote in its term.
    MsgVote = 5,
    /// The vote, or its refusal.
    MsgVoteResp = 6,
    /// A snapshot, in place of entries that the leader no longer has.
    MsgSnap = 7,
    /// The leader is there, and this far the log is committed.
    MsgHeartbeat = 8,
    /// The follower is there; also confirms a read request.
    MsgHeartbeatResp = 9,
    /// The transport lost a message to this member.
    MsgUnreachable = 10,
    /// Whether a snapshot arrived.
    MsgSnapStatus = 11,
    /// The leader has to look whether it still hears a majority.
    MsgCheckQuorum = 12,
    /// Give leadership to the member in `from`.
    MsgTransferLeader = 13,
    /// The leader tells its successor to start an election at once.
    MsgTimeoutNow = 14,
    /// From which index on may this be read?
    MsgReadIndex = 15,
    /// From this index on.
    MsgReadIndexResp = 16,
    /// Would you vote for me? Asked without a new term.
    MsgPreVote = 17,
    /// Whether it would.
    MsgPreVoteResp = 18,
    /// To the storage thread: write these entries. etcd does not use it.
    MsgStorageAppend = 19,
    /// They are written.
    MsgStorageAppendResp = 20,
    /// To the apply thread: apply these entries. etcd does not use it.
    MsgStorageApply = 21,
    /// They are applied.
    MsgStorageApplyResp = 22,
    /// Follow nobody until the next leader speaks. etcd does not use it.
    MsgForgetLeader = 23,
}

impl MessageType {
    /// The protocol's name.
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
    /// What it asks or answers.
    #[prost(enumeration = "MessageType", required, tag = "1")]
    pub r#type: i32,
    /// Receiver's id.
    #[prost(uint64, required, tag = "2")]
    pub to: u64,
    /// Sender's id.
    #[prost(uint64, required, tag = "3")]
    pub from: u64,
    /// Sender's term; 0 in local messages and in proposals.
    #[prost(uint64, required, tag = "4")]
    pub term: u64,
    /// MsgApp: term of the entry before the first one sent. MsgVote: term of the candidate's last entry.
    #[prost(uint64, required, tag = "5")]
    pub log_term: u64,
    /// MsgApp: index of the entry before the first one sent. MsgAppResp: last index accepted (or the one refused).
    #[prost(uint64, required, tag = "6")]
    pub index: u64,
    /// Entries to append or to propose; a read request's context.
    #[prost(message, repeated, tag = "7")]
    pub entries: Vec<Entry>,
    /// The sender's commit index.
    #[prost(uint64, required, tag = "8")]
    pub commit: u64,
    /// MsgSnap: the snapshot.
    #[prost(message, optional, tag = "9")]
    pub snapshot: Option<Snapshot>,
    /// The answer is no.
    #[prost(bool, required, tag = "10")]
    pub reject: bool,
    /// MsgAppResp, refused: where the follower's log may agree.
    #[prost(uint64, required, tag = "11")]
    pub reject_hint: u64,
    /// MsgVote: `CampaignTransfer` if the leader asked for it. Heartbeats: the read request they confirm.
    #[prost(bytes = "bytes", optional, tag = "12")]
    pub context: Option<Bytes>,
    /// Vote, in storage messages.
    #[prost(uint64, required, tag = "13")]
    pub vote: u64,
    /// Answers to send after a storage message was dealt with.
    #[prost(message, repeated, tag = "14")]
    pub responses: Vec<Message>,
}

impl Message {
    /// A message of type `t` to `to`, everything else zero.
    pub fn new(t: MessageType, to: u64) -> Message {
        Message { r#type: t as i32, to, ..Message::default() }
    }

    /// Its type. Bytes from elsewhere may hold an unknown number, which counts as MsgHup, a type never accepted from others.
    pub fn kind(&self) -> MessageType {
        MessageType::try_from(self.r#type).unwrap_or(MessageType::MsgHup)
    }
}

/// What must be on disk before messages are sent.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct HardState {
    /// Highest term seen.
    #[prost(uint64, required, tag = "1")]
    pub term: u64,
    /// Who got this member's vote in that term; 0 for nobody.
    #[prost(uint64, required, tag = "2")]
    pub vote: u64,
    /// Commit index, kept so that a restarted member can apply at once.
    #[prost(uint64, required, tag = "3")]
    pub commit: u64,
}

/// Adds a voter.
pub const CONF_CHANGE_ADD_NODE: i32 = 0;
/// Removes a member.
pub const CONF_CHANGE_REMOVE_NODE: i32 = 1;
/// Changes a member's attributes only.
pub const CONF_CHANGE_UPDATE_NODE: i32 = 2;
/// Adds a member that receives the log and has no vote.
pub const CONF_CHANGE_ADD_LEARNER_NODE: i32 = 3;

/// One change of the configuration.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ConfChange {
    /// Request id.
    #[prost(uint64, required, tag = "1")]
    pub id: u64,
    /// One of `CONF_CHANGE_*`.
    #[prost(int32, required, tag = "2")]
    pub r#type: i32,
    /// The member it is about.
    #[prost(uint64, required, tag = "3")]
    pub node_id: u64,
    /// The application's description of the member (etcd: JSON).
    #[prost(bytes = "bytes", optional, tag = "4")]
    pub context: Option<Bytes>,
}
