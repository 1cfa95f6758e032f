//! What a Raft entry of etcd carries (etcd `api/etcdserverpb/raft_internal.proto`, `etcdserver.proto`).
//!
//! Field 2 of [`InternalRaftRequest`], the version 2 request, is not modelled here: etcd 3.6 has no v2 API.

use super::*;

/// Who proposed a Raft entry.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RequestHeader {
    /// Id of the request, unique in the cluster.
    #[prost(uint64, tag = "1")]
    pub id: u64,
    /// Whose permissions are checked again when the entry is applied; empty without auth.
    #[prost(string, tag = "2")]
    pub username: String,
    /// The revision of users and roles at which he was let in.
    #[prost(uint64, tag = "3")]
    pub auth_revision: u64,
}

/// The payload of a normal Raft entry: a header and exactly one operation.
#[derive(Clone, PartialEq, prost::Message)]
pub struct InternalRaftRequest {
    /// Who proposed it.
    #[prost(message, optional, tag = "100")]
    pub header: Option<RequestHeader>,
    /// Old place of the id, written by nobody now.
    #[prost(uint64, tag = "1")]
    pub id: u64,
    /// A read. Members propose none: reads go around the log.
    #[prost(message, optional, tag = "3")]
    pub range: Option<RangeRequest>,
    /// Put one key.
    #[prost(message, optional, tag = "4")]
    pub put: Option<PutRequest>,
    /// Delete a range of keys.
    #[prost(message, optional, tag = "5")]
    pub delete_range: Option<DeleteRangeRequest>,
    /// A transaction that may write.
    #[prost(message, optional, tag = "6")]
    pub txn: Option<TxnRequest>,
    /// Forget what is older than a revision.
    #[prost(message, optional, tag = "7")]
    pub compaction: Option<CompactionRequest>,
    /// Make a lease, whose id is chosen by now.
    #[prost(message, optional, tag = "8")]
    pub lease_grant: Option<LeaseGrantRequest>,
    /// End a lease: by a client, or by the leader when it has expired.
    #[prost(message, optional, tag = "9")]
    pub lease_revoke: Option<LeaseRevokeRequest>,
    /// Raise or disarm an alarm.
    #[prost(message, optional, tag = "10")]
    pub alarm: Option<AlarmRequest>,
    /// Note how long leases still live; only with the feature LeaseCheckpoint.
    #[prost(message, optional, tag = "11")]
    pub lease_checkpoint: Option<LeaseCheckpointRequest>,
    /// Ask for users from now on.
    #[prost(message, optional, tag = "1000")]
    pub auth_enable: Option<AuthEnableRequest>,
    /// Ask for users no longer.
    #[prost(message, optional, tag = "1011")]
    pub auth_disable: Option<AuthDisableRequest>,
    /// Whether users are asked for.
    #[prost(message, optional, tag = "1013")]
    pub auth_status: Option<AuthStatusRequest>,
    /// Make a token valid on all members.
    #[prost(message, optional, tag = "1012")]
    pub authenticate: Option<InternalAuthenticateRequest>,
    /// Make a user.
    #[prost(message, optional, tag = "1100")]
    pub auth_user_add: Option<AuthUserAddRequest>,
    /// Delete a user.
    #[prost(message, optional, tag = "1101")]
    pub auth_user_delete: Option<AuthUserDeleteRequest>,
    /// Read a user's roles.
    #[prost(message, optional, tag = "1102")]
    pub auth_user_get: Option<AuthUserGetRequest>,
    /// Give a user another password.
    #[prost(message, optional, tag = "1103")]
    pub auth_user_change_password: Option<AuthUserChangePasswordRequest>,
    /// Give a user a role.
    #[prost(message, optional, tag = "1104")]
    pub auth_user_grant_role: Option<AuthUserGrantRoleRequest>,
    /// Take a role from a user.
    #[prost(message, optional, tag = "1105")]
    pub auth_user_revoke_role: Option<AuthUserRevokeRoleRequest>,
    /// Read the names of all users.
    #[prost(message, optional, tag = "1106")]
    pub auth_user_list: Option<AuthUserListRequest>,
    /// Read the names of all roles.
    #[prost(message, optional, tag = "1107")]
    pub auth_role_list: Option<AuthRoleListRequest>,
    /// Make a role.
    #[prost(message, optional, tag = "1200")]
    pub auth_role_add: Option<AuthRoleAddRequest>,
    /// Delete a role.
    #[prost(message, optional, tag = "1201")]
    pub auth_role_delete: Option<AuthRoleDeleteRequest>,
    /// Read a role's permissions.
    #[prost(message, optional, tag = "1202")]
    pub auth_role_get: Option<AuthRoleGetRequest>,
    /// Allow a role a range of keys.
    #[prost(message, optional, tag = "1203")]
    pub auth_role_grant_permission: Option<AuthRoleGrantPermissionRequest>,
    /// Forbid a role a range of keys.
    #[prost(message, optional, tag = "1204")]
    pub auth_role_revoke_permission: Option<AuthRoleRevokePermissionRequest>,
    /// The version that all members speak, as the leader found it.
    #[prost(message, optional, tag = "1300")]
    pub cluster_version_set: Option<crate::membershippb::ClusterVersionSetRequest>,
    /// A member's name and client URLs, proposed by itself.
    #[prost(message, optional, tag = "1301")]
    pub cluster_member_attr_set: Option<crate::membershippb::ClusterMemberAttrSetRequest>,
    /// Allow or call off a downgrade.
    #[prost(message, optional, tag = "1302")]
    pub downgrade_info_set: Option<crate::membershippb::DowngradeInfoSetRequest>,
    /// Nothing, for tests.
    #[prost(message, optional, tag = "9900")]
    pub downgrade_version_test: Option<DowngradeVersionTestRequest>,
}

/// Authenticate, as it goes through Raft: with the token the members shall agree on.
#[derive(Clone, PartialEq, prost::Message)]
pub struct InternalAuthenticateRequest {
    /// The user, whose password was right.
    #[prost(string, tag = "1")]
    pub name: String,
    /// Empty: the member that was asked has checked it.
    #[prost(string, tag = "2")]
    pub password: String,
    /// Sixteen random letters: the token, up to the dot and the entry's index that are put behind them.
    #[prost(string, tag = "3")]
    pub simple_token: String,
}

/// A message without fields.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct EmptyResponse {}

/// The first record of every WAL file: whose log it is. proto2, both fields always written.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct Metadata {
    /// The member's id.
    #[prost(uint64, required, tag = "1")]
    pub node_id: u64,
    /// As [`ResponseHeader::cluster_id`].
    #[prost(uint64, required, tag = "2")]
    pub cluster_id: u64,
}
