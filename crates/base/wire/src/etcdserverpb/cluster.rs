//! The Cluster service: membership (etcd `api/etcdserverpb/rpc.proto`).

use super::*;

/// One member of the cluster.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Member {
    /// Derived from a SHA-1 hash of the peer URLs. Usually printed in hexadecimal.
    #[prost(uint64, tag = "1")]
    pub id: u64,
    /// Empty until the member has started.
    #[prost(string, tag = "2")]
    pub name: String,
    #[prost(string, repeated, tag = "3")]
    pub peer_urls: Vec<String>,
    #[prost(string, repeated, tag = "4")]
    pub client_urls: Vec<String>,
    #[prost(bool, tag = "5")]
    pub is_learner: bool,
}

/// Request for `/etcdserverpb.Cluster/MemberAdd`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct MemberAddRequest {
    #[prost(string, repeated, tag = "1")]
    pub peer_urls: Vec<String>,
    #[prost(bool, tag = "2")]
    pub is_learner: bool,
}

/// Response from `/etcdserverpb.Cluster/MemberAdd`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct MemberAddResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// The new member, with its assigned ID.
    #[prost(message, optional, tag = "2")]
    pub member: Option<Member>,
    /// All members after the change.
    #[prost(message, repeated, tag = "3")]
    pub members: Vec<Member>,
}

/// Request for `/etcdserverpb.Cluster/MemberRemove`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct MemberRemoveRequest {
    #[prost(uint64, tag = "1")]
    pub id: u64,
}

/// Response from `/etcdserverpb.Cluster/MemberRemove`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct MemberRemoveResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// All members after the change.
    #[prost(message, repeated, tag = "2")]
    pub members: Vec<Member>,
}

/// Request for `/etcdserverpb.Cluster/MemberUpdate`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct MemberUpdateRequest {
    #[prost(uint64, tag = "1")]
    pub id: u64,
    #[prost(string, repeated, tag = "2")]
    pub peer_urls: Vec<String>,
}

/// Response from `/etcdserverpb.Cluster/MemberUpdate`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct MemberUpdateResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// All members after the change.
    #[prost(message, repeated, tag = "2")]
    pub members: Vec<Member>,
}

/// Request for `/etcdserverpb.Cluster/MemberList`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct MemberListRequest {
    /// Performs a linearizable read.
    #[prost(bool, tag = "1")]
    pub linearizable: bool,
}

/// Response from `/etcdserverpb.Cluster/MemberList`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct MemberListResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// Sorted by ID.
    #[prost(message, repeated, tag = "2")]
    pub members: Vec<Member>,
}

/// Request for `/etcdserverpb.Cluster/MemberPromote`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct MemberPromoteRequest {
    /// A learner that has caught up with the leader.
    #[prost(uint64, tag = "1")]
    pub id: u64,
}

/// Response from `/etcdserverpb.Cluster/MemberPromote`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct MemberPromoteResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// All members after the change.
    #[prost(message, repeated, tag = "2")]
    pub members: Vec<Member>,
}
