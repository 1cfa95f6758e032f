//! The Maintenance service: status, alarms, hashes, snapshots and leadership (etcd
//! `api/etcdserverpb/rpc.proto`).

use super::*;
use bytes::Bytes;

/// Request for `/etcdserverpb.Maintenance/Hash`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct HashRequest {}

/// Request for `/etcdserverpb.Maintenance/HashKV`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct HashKVRequest {
    /// The last revision to hash. 0 means the latest.
    #[prost(int64, tag = "1")]
    pub revision: i64,
}

/// Response from `/etcdserverpb.Maintenance/HashKV`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct HashKVResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// CRC-32C.
    #[prost(uint32, tag = "2")]
    pub hash: u32,
    /// The compaction revision at the time of hashing, or -1.
    #[prost(int64, tag = "3")]
    pub compact_revision: i64,
    /// Revision the hash was taken at.
    #[prost(int64, tag = "4")]
    pub hash_revision: i64,
}

/// Response from `/etcdserverpb.Maintenance/Hash`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct HashResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// CRC-32C.
    #[prost(uint32, tag = "2")]
    pub hash: u32,
}

/// Request for `/etcdserverpb.Maintenance/Snapshot`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct SnapshotRequest {}

/// One chunk of the stream `/etcdserverpb.Maintenance/Snapshot`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SnapshotResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(uint64, tag = "2")]
    pub remaining_bytes: u64,
    /// The chunk; the last one is the SHA-256 of all others.
    #[prost(bytes = "bytes", tag = "3")]
    pub blob: Bytes,
    /// Storage version of the snapshot.
    #[prost(string, tag = "4")]
    pub version: String,
}

/// Request for `/etcdserverpb.Maintenance/Defragment`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct DefragmentRequest {}

/// Response from `/etcdserverpb.Maintenance/Defragment`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct DefragmentResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Request for `/etcdserverpb.Maintenance/MoveLeader`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct MoveLeaderRequest {
    /// ID of the new leader.
    #[prost(uint64, tag = "1")]
    pub target_id: u64,
}

/// Response from `/etcdserverpb.Maintenance/MoveLeader`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct MoveLeaderResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Request for `/etcdserverpb.Maintenance/Alarm`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AlarmRequest {
    #[prost(enumeration = "alarm_request::AlarmAction", tag = "1")]
    pub action: i32,
    #[prost(uint64, tag = "2")]
    pub member_id: u64,
    /// An [`AlarmType`].
    #[prost(enumeration = "AlarmType", tag = "3")]
    pub alarm: i32,
}

pub mod alarm_request {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, prost::Enumeration)]
    #[repr(i32)]
    pub enum AlarmAction {
        /// List alarms.
        Get = 0,
        /// Raise an alarm.
        Activate = 1,
        /// Disarm an alarm.
        Deactivate = 2,
    }
}

/// An alarm that a member has raised.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AlarmMember {
    #[prost(uint64, tag = "1")]
    pub member_id: u64,
    /// An [`AlarmType`].
    #[prost(enumeration = "AlarmType", tag = "2")]
    pub alarm: i32,
}

/// Response from `/etcdserverpb.Maintenance/Alarm`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AlarmResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// The alarms that were listed, raised or disarmed.
    #[prost(message, repeated, tag = "2")]
    pub alarms: Vec<AlarmMember>,
}

/// Request for `/etcdserverpb.Maintenance/Downgrade`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DowngradeRequest {
    #[prost(enumeration = "downgrade_request::DowngradeAction", tag = "1")]
    pub action: i32,
    /// Target version.
    #[prost(string, tag = "2")]
    pub version: String,
}

pub mod downgrade_request {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, prost::Enumeration)]
    #[repr(i32)]
    pub enum DowngradeAction {
        Validate = 0,
        Enable = 1,
        Cancel = 2,
    }
}

/// Response from `/etcdserverpb.Maintenance/Downgrade`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DowngradeResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// The current cluster version.
    #[prost(string, tag = "2")]
    pub version: String,
}

/// Raft entry used by tests of the downgrade; etcd ignores it.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DowngradeVersionTestRequest {
    #[prost(string, tag = "1")]
    pub ver: String,
}

/// Request for `/etcdserverpb.Maintenance/Status`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct StatusRequest {}

/// Response from `/etcdserverpb.Maintenance/Status`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct StatusResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// Version of the server.
    #[prost(string, tag = "2")]
    pub version: String,
    /// Size of the backend file in bytes.
    #[prost(int64, tag = "3")]
    pub db_size: i64,
    /// Member ID of the leader, or 0.
    #[prost(uint64, tag = "4")]
    pub leader: u64,
    /// Last committed index.
    #[prost(uint64, tag = "5")]
    pub raft_index: u64,
    #[prost(uint64, tag = "6")]
    pub raft_term: u64,
    /// Last applied index.
    #[prost(uint64, tag = "7")]
    pub raft_applied_index: u64,
    /// Health problems, such as a missing leader or active alarms.
    #[prost(string, repeated, tag = "8")]
    pub errors: Vec<String>,
    /// Size in bytes, excluding free pages.
    #[prost(int64, tag = "9")]
    pub db_size_in_use: i64,
    #[prost(bool, tag = "10")]
    pub is_learner: bool,
    /// Version of the storage format.
    #[prost(string, tag = "11")]
    pub storage_version: String,
    /// The backend quota in bytes.
    #[prost(int64, tag = "12")]
    pub db_size_quota: i64,
    #[prost(message, optional, tag = "13")]
    pub downgrade_info: Option<DowngradeInfo>,
}

/// The downgrade state of the cluster.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DowngradeInfo {
    /// Whether members of the target version may join.
    #[prost(bool, tag = "1")]
    pub enabled: bool,
    /// For example `3.5.0`. Empty unless `enabled`.
    #[prost(string, tag = "2")]
    pub target_version: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, prost::Enumeration)]
#[repr(i32)]
pub enum AlarmType {
    /// Matches all alarms in a `Get` request.
    None = 0,
    /// The backend has reached its quota.
    NoSpace = 1,
    /// A member's data differs from the others'.
    Corrupt = 2,
}

impl AlarmType {
    /// Returns the name in the .proto file.
    pub fn as_str_name(self) -> &'static str {
        match self {
            Self::None => "NONE",
            Self::NoSpace => "NOSPACE",
            Self::Corrupt => "CORRUPT",
        }
    }
}
