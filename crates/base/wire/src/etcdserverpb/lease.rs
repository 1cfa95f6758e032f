//! The Lease service: key expiry (etcd `api/etcdserverpb/rpc.proto`).

use super::*;
use bytes::Bytes;

/// Request for `/etcdserverpb.Lease/LeaseGrant`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct LeaseGrantRequest {
    /// The requested TTL in seconds.
    #[prost(int64, tag = "1")]
    pub ttl: i64,
    /// The requested ID, or 0 to let the server choose.
    #[prost(int64, tag = "2")]
    pub id: i64,
}

/// Response from `/etcdserverpb.Lease/LeaseGrant`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct LeaseGrantResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(int64, tag = "2")]
    pub id: i64,
    /// The granted TTL in seconds, raised to a minimum that depends on the election timeout.
    #[prost(int64, tag = "3")]
    pub ttl: i64,
    /// Always empty. Errors are returned as a gRPC status.
    #[prost(string, tag = "4")]
    pub error: String,
}

/// Request for `/etcdserverpb.Lease/LeaseRevoke`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct LeaseRevokeRequest {
    /// The lease to revoke. Its attached keys are deleted.
    #[prost(int64, tag = "1")]
    pub id: i64,
}

/// Response from `/etcdserverpb.Lease/LeaseRevoke`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct LeaseRevokeResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// The remaining TTL of a lease, as measured by the leader.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct LeaseCheckpoint {
    #[prost(int64, tag = "1")]
    pub id: i64,
    /// In seconds.
    #[prost(int64, tag = "2")]
    pub remaining_ttl: i64,
}

/// Raft entry: records remaining TTLs, so that a leader change does not reset them.
#[derive(Clone, PartialEq, prost::Message)]
pub struct LeaseCheckpointRequest {
    #[prost(message, repeated, tag = "1")]
    pub checkpoints: Vec<LeaseCheckpoint>,
}

#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct LeaseCheckpointResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// One renewal on the stream `/etcdserverpb.Lease/LeaseKeepAlive`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct LeaseKeepAliveRequest {
    #[prost(int64, tag = "1")]
    pub id: i64,
}

/// The response to one renewal.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct LeaseKeepAliveResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(int64, tag = "2")]
    pub id: i64,
    /// The new TTL in seconds, or 0 if the lease does not exist.
    #[prost(int64, tag = "3")]
    pub ttl: i64,
}

/// Request for `/etcdserverpb.Lease/LeaseTimeToLive`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct LeaseTimeToLiveRequest {
    #[prost(int64, tag = "1")]
    pub id: i64,
    /// Also returns the attached keys.
    #[prost(bool, tag = "2")]
    pub keys: bool,
}

/// Response from `/etcdserverpb.Lease/LeaseTimeToLive`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct LeaseTimeToLiveResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(int64, tag = "2")]
    pub id: i64,
    /// The remaining TTL in seconds, or -1 if the lease does not exist.
    #[prost(int64, tag = "3")]
    pub ttl: i64,
    /// The initial TTL in seconds.
    #[prost(int64, tag = "4")]
    pub granted_ttl: i64,
    /// The attached keys.
    #[prost(bytes = "bytes", repeated, tag = "5")]
    pub keys: Vec<Bytes>,
}

/// Request for `/etcdserverpb.Lease/LeaseLeases`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct LeaseLeasesRequest {}

/// An existing lease.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct LeaseStatus {
    #[prost(int64, tag = "1")]
    pub id: i64,
}

/// Response from `/etcdserverpb.Lease/LeaseLeases`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct LeaseLeasesResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(message, repeated, tag = "2")]
    pub leases: Vec<LeaseStatus>,
}
