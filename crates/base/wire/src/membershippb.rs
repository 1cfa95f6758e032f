//! Members and cluster versions inside Raft entries (etcd `api/membershippb/membership.proto`).

/// The attributes that a member publishes at startup.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Attributes {
    /// The value of `--name`.
    #[prost(string, tag = "1")]
    pub name: String,
    /// The value of `--advertise-client-urls`.
    #[prost(string, repeated, tag = "2")]
    pub client_urls: Vec<String>,
}

/// Raft entry: sets the cluster version.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ClusterVersionSetRequest {
    /// The lowest version among the members, with patch level 0, such as `3.6.0`.
    #[prost(string, tag = "1")]
    pub ver: String,
}

/// Raft entry: a member publishes its name and client URLs.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ClusterMemberAttrSetRequest {
    #[prost(uint64, tag = "1")]
    pub member_id: u64,
    #[prost(message, optional, tag = "2")]
    pub member_attributes: Option<Attributes>,
}

/// Raft entry: allow or cancel a downgrade.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DowngradeInfoSetRequest {
    /// False if the downgrade is cancelled or complete.
    #[prost(bool, tag = "1")]
    pub enabled: bool,
    /// The target version, such as `3.5.0`.
    #[prost(string, tag = "2")]
    pub ver: String,
}
