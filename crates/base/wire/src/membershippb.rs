//! Members and cluster versions inside Raft entries (etcd `api/membershippb/membership.proto`).

/// What Raft needs to know about a member.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RaftAttributes {
    /// Where Raft reaches it.
    #[prost(string, repeated, tag = "1")]
    pub peer_urls: Vec<String>,
    /// Receives the log, does not vote.
    #[prost(bool, tag = "2")]
    pub is_learner: bool,
}

/// What a member publishes about itself.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Attributes {
    /// As `--name` says.
    #[prost(string, tag = "1")]
    pub name: String,
    /// Where clients reach it: `--advertise-client-urls`.
    #[prost(string, repeated, tag = "2")]
    pub client_urls: Vec<String>,
}

/// One member of the cluster.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Member {
    /// As in [`crate::etcdserverpb::Member::id`].
    #[prost(uint64, tag = "1")]
    pub id: u64,
    /// What the cluster decided when it joined.
    #[prost(message, optional, tag = "2")]
    pub raft_attributes: Option<RaftAttributes>,
    /// What it published when it started; absent before.
    #[prost(message, optional, tag = "3")]
    pub member_attributes: Option<Attributes>,
}

/// Raft entry: the version the whole cluster agrees to speak.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ClusterVersionSetRequest {
    /// The lowest version of all members, without patches: `3.6.0`.
    #[prost(string, tag = "1")]
    pub ver: String,
}

/// Raft entry: a member publishes its name and client URLs.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ClusterMemberAttrSetRequest {
    /// The member that publishes.
    #[prost(uint64, tag = "1")]
    pub member_id: u64,
    /// They replace what it published before.
    #[prost(message, optional, tag = "2")]
    pub member_attributes: Option<Attributes>,
}

/// Raft entry: allow or cancel a downgrade.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DowngradeInfoSetRequest {
    /// False: the downgrade is called off, or done.
    #[prost(bool, tag = "1")]
    pub enabled: bool,
    /// The version to go down to: `3.5.0`.
    #[prost(string, tag = "2")]
    pub ver: String,
}
