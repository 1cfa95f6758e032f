//! Service Auth: users, roles and permissions (etcd `api/etcdserverpb/rpc.proto`).

use super::*;
use bytes::Bytes;

/// Request of `/etcdserverpb.Auth/AuthEnable`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthEnableRequest {}

/// Request of `/etcdserverpb.Auth/AuthDisable`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthDisableRequest {}

/// Request of `/etcdserverpb.Auth/AuthStatus`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthStatusRequest {}

/// Request of `/etcdserverpb.Auth/Authenticate`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthenticateRequest {
    /// The user who wants a token.
    #[prost(string, tag = "1")]
    pub name: String,
    /// In the clear: TLS is what hides it.
    #[prost(string, tag = "2")]
    pub password: String,
}

/// Request of `/etcdserverpb.Auth/UserAdd`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserAddRequest {
    /// Not in use yet, and not empty.
    #[prost(string, tag = "1")]
    pub name: String,
    /// What the client sends; the member hashes it and empties this before the request goes through Raft.
    #[prost(string, tag = "2")]
    pub password: String,
    /// How the user may log in.
    #[prost(message, optional, tag = "3")]
    pub options: Option<crate::authpb::UserAddOptions>,
    /// Base64 of the bcrypt hash, filled in by the member.
    #[prost(string, tag = "4")]
    pub hashed_password: String,
}

/// Request of `/etcdserverpb.Auth/UserGet`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserGetRequest {
    /// Whose roles are asked for.
    #[prost(string, tag = "1")]
    pub name: String,
}

/// Request of `/etcdserverpb.Auth/UserDelete`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserDeleteRequest {
    /// The user to delete.
    #[prost(string, tag = "1")]
    pub name: String,
}

/// Request of `/etcdserverpb.Auth/UserChangePassword`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserChangePasswordRequest {
    /// The user whose password it is.
    #[prost(string, tag = "1")]
    pub name: String,
    /// As in [`AuthUserAddRequest::password`].
    #[prost(string, tag = "2")]
    pub password: String,
    /// As in [`AuthUserAddRequest::hashed_password`].
    #[prost(string, tag = "3")]
    pub hashed_password: String,
}

/// Request of `/etcdserverpb.Auth/UserGrantRole`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserGrantRoleRequest {
    /// Who gets the role.
    #[prost(string, tag = "1")]
    pub user: String,
    /// The role he gets.
    #[prost(string, tag = "2")]
    pub role: String,
}

/// Request of `/etcdserverpb.Auth/UserRevokeRole`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserRevokeRoleRequest {
    /// The user who loses the role.
    #[prost(string, tag = "1")]
    pub name: String,
    /// The role he loses.
    #[prost(string, tag = "2")]
    pub role: String,
}

/// Request of `/etcdserverpb.Auth/RoleAdd`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleAddRequest {
    /// Not in use yet, and not empty.
    #[prost(string, tag = "1")]
    pub name: String,
}

/// Request of `/etcdserverpb.Auth/RoleGet`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleGetRequest {
    /// Whose permissions are asked for.
    #[prost(string, tag = "1")]
    pub role: String,
}

/// Request of `/etcdserverpb.Auth/UserList`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserListRequest {}

/// Request of `/etcdserverpb.Auth/RoleList`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthRoleListRequest {}

/// Request of `/etcdserverpb.Auth/RoleDelete`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleDeleteRequest {
    /// The role to delete; users lose it.
    #[prost(string, tag = "1")]
    pub role: String,
}

/// Request of `/etcdserverpb.Auth/RoleGrantPermission`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleGrantPermissionRequest {
    /// The role that gets the permission.
    #[prost(string, tag = "1")]
    pub name: String,
    /// It replaces the role's permission for the same range.
    #[prost(message, optional, tag = "2")]
    pub perm: Option<crate::authpb::Permission>,
}

/// Request of `/etcdserverpb.Auth/RoleRevokePermission`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleRevokePermissionRequest {
    /// The role that loses the permission for exactly this range.
    #[prost(string, tag = "1")]
    pub role: String,
    /// First key of the range, or the only one.
    #[prost(bytes = "bytes", tag = "2")]
    pub key: Bytes,
    /// End of the range, exclusive; empty: only `key`; one zero byte: everything from `key` on.
    #[prost(bytes = "bytes", tag = "3")]
    pub range_end: Bytes,
}

/// Answer of `/etcdserverpb.Auth/AuthEnable`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthEnableResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Answer of `/etcdserverpb.Auth/AuthDisable`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthDisableResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Answer of `/etcdserverpb.Auth/AuthStatus`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthStatusResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// Whether requests need a user.
    #[prost(bool, tag = "2")]
    pub enabled: bool,
    /// Counts the changes of users and roles.
    #[prost(uint64, tag = "3")]
    pub auth_revision: u64,
}

/// Answer of `/etcdserverpb.Auth/Authenticate`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthenticateResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// For the metadata field `token` of the calls that follow.
    #[prost(string, tag = "2")]
    pub token: String,
}

/// Answer of `/etcdserverpb.Auth/UserAdd`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserAddResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Answer of `/etcdserverpb.Auth/UserGet`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserGetResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// Names of the user's roles.
    #[prost(string, repeated, tag = "2")]
    pub roles: Vec<String>,
}

/// Answer of `/etcdserverpb.Auth/UserDelete`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserDeleteResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Answer of `/etcdserverpb.Auth/UserChangePassword`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserChangePasswordResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Answer of `/etcdserverpb.Auth/UserGrantRole`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserGrantRoleResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Answer of `/etcdserverpb.Auth/UserRevokeRole`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserRevokeRoleResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Answer of `/etcdserverpb.Auth/RoleAdd`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthRoleAddResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Answer of `/etcdserverpb.Auth/RoleGet`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleGetResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// What the role may do, by range of keys.
    #[prost(message, repeated, tag = "2")]
    pub perm: Vec<crate::authpb::Permission>,
}

/// Answer of `/etcdserverpb.Auth/RoleList`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleListResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// Names of all roles.
    #[prost(string, repeated, tag = "2")]
    pub roles: Vec<String>,
}

/// Answer of `/etcdserverpb.Auth/UserList`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserListResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// Names of all users.
    #[prost(string, repeated, tag = "2")]
    pub users: Vec<String>,
}

/// Answer of `/etcdserverpb.Auth/RoleDelete`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthRoleDeleteResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Answer of `/etcdserverpb.Auth/RoleGrantPermission`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthRoleGrantPermissionResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Answer of `/etcdserverpb.Auth/RoleRevokePermission`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthRoleRevokePermissionResponse {
    /// Who answered, and when.
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}
