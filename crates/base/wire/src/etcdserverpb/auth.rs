//! The Auth service: users, roles and permissions (etcd `api/etcdserverpb/rpc.proto`).

use super::*;
use bytes::Bytes;

/// Request for `/etcdserverpb.Auth/AuthEnable`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthEnableRequest {}

/// Request for `/etcdserverpb.Auth/AuthDisable`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthDisableRequest {}

/// Request for `/etcdserverpb.Auth/AuthStatus`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthStatusRequest {}

/// Request for `/etcdserverpb.Auth/Authenticate`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthenticateRequest {
    #[prost(string, tag = "1")]
    pub name: String,
    /// Plaintext, protected only by TLS.
    #[prost(string, tag = "2")]
    pub password: String,
}

/// Request for `/etcdserverpb.Auth/UserAdd`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserAddRequest {
    #[prost(string, tag = "1")]
    pub name: String,
    /// Plaintext from the client. The server hashes and clears it before proposing the request.
    #[prost(string, tag = "2")]
    pub password: String,
    #[prost(message, optional, tag = "3")]
    pub options: Option<crate::authpb::UserAddOptions>,
    /// Base64 of the bcrypt hash, filled in by the member.
    #[prost(string, tag = "4")]
    pub hashed_password: String,
}

/// Request for `/etcdserverpb.Auth/UserGet`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserGetRequest {
    #[prost(string, tag = "1")]
    pub name: String,
}

/// Request for `/etcdserverpb.Auth/UserDelete`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserDeleteRequest {
    #[prost(string, tag = "1")]
    pub name: String,
}

/// Request for `/etcdserverpb.Auth/UserChangePassword`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserChangePasswordRequest {
    #[prost(string, tag = "1")]
    pub name: String,
    /// As in [`AuthUserAddRequest::password`].
    #[prost(string, tag = "2")]
    pub password: String,
    /// As in [`AuthUserAddRequest::hashed_password`].
    #[prost(string, tag = "3")]
    pub hashed_password: String,
}

/// Request for `/etcdserverpb.Auth/UserGrantRole`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserGrantRoleRequest {
    #[prost(string, tag = "1")]
    pub user: String,
    #[prost(string, tag = "2")]
    pub role: String,
}

/// Request for `/etcdserverpb.Auth/UserRevokeRole`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserRevokeRoleRequest {
    #[prost(string, tag = "1")]
    pub name: String,
    #[prost(string, tag = "2")]
    pub role: String,
}

/// Request for `/etcdserverpb.Auth/RoleAdd`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleAddRequest {
    #[prost(string, tag = "1")]
    pub name: String,
}

/// Request for `/etcdserverpb.Auth/RoleGet`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleGetRequest {
    #[prost(string, tag = "1")]
    pub role: String,
}

/// Request for `/etcdserverpb.Auth/UserList`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserListRequest {}

/// Request for `/etcdserverpb.Auth/RoleList`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthRoleListRequest {}

/// Request for `/etcdserverpb.Auth/RoleDelete`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleDeleteRequest {
    /// The role is also revoked from all users.
    #[prost(string, tag = "1")]
    pub role: String,
}

/// Request for `/etcdserverpb.Auth/RoleGrantPermission`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleGrantPermissionRequest {
    /// The role name.
    #[prost(string, tag = "1")]
    pub name: String,
    /// Replaces any existing permission for the same range.
    #[prost(message, optional, tag = "2")]
    pub perm: Option<crate::authpb::Permission>,
}

/// Request for `/etcdserverpb.Auth/RoleRevokePermission`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleRevokePermissionRequest {
    #[prost(string, tag = "1")]
    pub role: String,
    /// The key, or the start of the range.
    #[prost(bytes = "bytes", tag = "2")]
    pub key: Bytes,
    /// The exclusive end of the range. Empty selects only `key`; `\0` selects all keys from `key` onward.
    #[prost(bytes = "bytes", tag = "3")]
    pub range_end: Bytes,
}

/// Response from `/etcdserverpb.Auth/AuthEnable`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthEnableResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Response from `/etcdserverpb.Auth/AuthDisable`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthDisableResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Response from `/etcdserverpb.Auth/AuthStatus`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthStatusResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(bool, tag = "2")]
    pub enabled: bool,
    /// Incremented by every change to users and roles.
    #[prost(uint64, tag = "3")]
    pub auth_revision: u64,
}

/// Response from `/etcdserverpb.Auth/Authenticate`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthenticateResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// Sent as the `token` metadata of later calls.
    #[prost(string, tag = "2")]
    pub token: String,
}

/// Response from `/etcdserverpb.Auth/UserAdd`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserAddResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Response from `/etcdserverpb.Auth/UserGet`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserGetResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(string, repeated, tag = "2")]
    pub roles: Vec<String>,
}

/// Response from `/etcdserverpb.Auth/UserDelete`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserDeleteResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Response from `/etcdserverpb.Auth/UserChangePassword`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserChangePasswordResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Response from `/etcdserverpb.Auth/UserGrantRole`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserGrantRoleResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Response from `/etcdserverpb.Auth/UserRevokeRole`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthUserRevokeRoleResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Response from `/etcdserverpb.Auth/RoleAdd`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthRoleAddResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Response from `/etcdserverpb.Auth/RoleGet`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleGetResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(message, repeated, tag = "2")]
    pub perm: Vec<crate::authpb::Permission>,
}

/// Response from `/etcdserverpb.Auth/RoleList`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthRoleListResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(string, repeated, tag = "2")]
    pub roles: Vec<String>,
}

/// Response from `/etcdserverpb.Auth/UserList`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AuthUserListResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(string, repeated, tag = "2")]
    pub users: Vec<String>,
}

/// Response from `/etcdserverpb.Auth/RoleDelete`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthRoleDeleteResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Response from `/etcdserverpb.Auth/RoleGrantPermission`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthRoleGrantPermissionResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}

/// Response from `/etcdserverpb.Auth/RoleRevokePermission`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct AuthRoleRevokePermissionResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}
