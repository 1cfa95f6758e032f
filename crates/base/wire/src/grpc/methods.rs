//! The methods of etcd's six gRPC services.

use super::Method;
use crate::Message;
use crate::etcdserverpb::alarm_request::AlarmAction;
use crate::etcdserverpb::downgrade_request::DowngradeAction;
use crate::etcdserverpb::request_op::Request;
use crate::etcdserverpb::{AlarmRequest, DowngradeRequest, TxnRequest};
use trace::Modifies::{self, Keys, Member, Metadata, Nothing};

/// Every method of etcd, in the order of `rpc.proto`.
#[rustfmt::skip]
pub static METHODS: &[Method] = &[
    Method { service: "KV", name: "Range", modifies: Nothing, path: "/etcdserverpb.KV/Range", request: "etcdserverpb.RangeRequest", response: "etcdserverpb.RangeResponse", client_streaming: false, server_streaming: false },
    Method { service: "KV", name: "RangeStream", modifies: Nothing, path: "/etcdserverpb.KV/RangeStream", request: "etcdserverpb.RangeRequest", response: "etcdserverpb.RangeStreamResponse", client_streaming: false, server_streaming: true },
    Method { service: "KV", name: "Put", modifies: Keys, path: "/etcdserverpb.KV/Put", request: "etcdserverpb.PutRequest", response: "etcdserverpb.PutResponse", client_streaming: false, server_streaming: false },
    Method { service: "KV", name: "DeleteRange", modifies: Keys, path: "/etcdserverpb.KV/DeleteRange", request: "etcdserverpb.DeleteRangeRequest", response: "etcdserverpb.DeleteRangeResponse", client_streaming: false, server_streaming: false },
    Method { service: "KV", name: "Txn", modifies: Keys, path: "/etcdserverpb.KV/Txn", request: "etcdserverpb.TxnRequest", response: "etcdserverpb.TxnResponse", client_streaming: false, server_streaming: false },
    Method { service: "KV", name: "Compact", modifies: Keys, path: "/etcdserverpb.KV/Compact", request: "etcdserverpb.CompactionRequest", response: "etcdserverpb.CompactionResponse", client_streaming: false, server_streaming: false },
    Method { service: "Watch", name: "Watch", modifies: Nothing, path: "/etcdserverpb.Watch/Watch", request: "etcdserverpb.WatchRequest", response: "etcdserverpb.WatchResponse", client_streaming: true, server_streaming: true },
    Method { service: "Lease", name: "LeaseGrant", modifies: Metadata, path: "/etcdserverpb.Lease/LeaseGrant", request: "etcdserverpb.LeaseGrantRequest", response: "etcdserverpb.LeaseGrantResponse", client_streaming: false, server_streaming: false },
    Method { service: "Lease", name: "LeaseRevoke", modifies: Keys, path: "/etcdserverpb.Lease/LeaseRevoke", request: "etcdserverpb.LeaseRevokeRequest", response: "etcdserverpb.LeaseRevokeResponse", client_streaming: false, server_streaming: false },
    Method { service: "Lease", name: "LeaseKeepAlive", modifies: Member, path: "/etcdserverpb.Lease/LeaseKeepAlive", request: "etcdserverpb.LeaseKeepAliveRequest", response: "etcdserverpb.LeaseKeepAliveResponse", client_streaming: true, server_streaming: true },
    Method { service: "Lease", name: "LeaseTimeToLive", modifies: Nothing, path: "/etcdserverpb.Lease/LeaseTimeToLive", request: "etcdserverpb.LeaseTimeToLiveRequest", response: "etcdserverpb.LeaseTimeToLiveResponse", client_streaming: false, server_streaming: false },
    Method { service: "Lease", name: "LeaseLeases", modifies: Nothing, path: "/etcdserverpb.Lease/LeaseLeases", request: "etcdserverpb.LeaseLeasesRequest", response: "etcdserverpb.LeaseLeasesResponse", client_streaming: false, server_streaming: false },
    Method { service: "Cluster", name: "MemberAdd", modifies: Metadata, path: "/etcdserverpb.Cluster/MemberAdd", request: "etcdserverpb.MemberAddRequest", response: "etcdserverpb.MemberAddResponse", client_streaming: false, server_streaming: false },
    Method { service: "Cluster", name: "MemberRemove", modifies: Metadata, path: "/etcdserverpb.Cluster/MemberRemove", request: "etcdserverpb.MemberRemoveRequest", response: "etcdserverpb.MemberRemoveResponse", client_streaming: false, server_streaming: false },
    Method { service: "Cluster", name: "MemberUpdate", modifies: Metadata, path: "/etcdserverpb.Cluster/MemberUpdate", request: "etcdserverpb.MemberUpdateRequest", response: "etcdserverpb.MemberUpdateResponse", client_streaming: false, server_streaming: false },
    Method { service: "Cluster", name: "MemberList", modifies: Nothing, path: "/etcdserverpb.Cluster/MemberList", request: "etcdserverpb.MemberListRequest", response: "etcdserverpb.MemberListResponse", client_streaming: false, server_streaming: false },
    Method { service: "Cluster", name: "MemberPromote", modifies: Metadata, path: "/etcdserverpb.Cluster/MemberPromote", request: "etcdserverpb.MemberPromoteRequest", response: "etcdserverpb.MemberPromoteResponse", client_streaming: false, server_streaming: false },
    Method { service: "Maintenance", name: "Alarm", modifies: Metadata, path: "/etcdserverpb.Maintenance/Alarm", request: "etcdserverpb.AlarmRequest", response: "etcdserverpb.AlarmResponse", client_streaming: false, server_streaming: false },
    Method { service: "Maintenance", name: "Status", modifies: Nothing, path: "/etcdserverpb.Maintenance/Status", request: "etcdserverpb.StatusRequest", response: "etcdserverpb.StatusResponse", client_streaming: false, server_streaming: false },
    Method { service: "Maintenance", name: "Defragment", modifies: Member, path: "/etcdserverpb.Maintenance/Defragment", request: "etcdserverpb.DefragmentRequest", response: "etcdserverpb.DefragmentResponse", client_streaming: false, server_streaming: false },
    Method { service: "Maintenance", name: "Hash", modifies: Nothing, path: "/etcdserverpb.Maintenance/Hash", request: "etcdserverpb.HashRequest", response: "etcdserverpb.HashResponse", client_streaming: false, server_streaming: false },
    Method { service: "Maintenance", name: "HashKV", modifies: Nothing, path: "/etcdserverpb.Maintenance/HashKV", request: "etcdserverpb.HashKVRequest", response: "etcdserverpb.HashKVResponse", client_streaming: false, server_streaming: false },
    Method { service: "Maintenance", name: "Snapshot", modifies: Nothing, path: "/etcdserverpb.Maintenance/Snapshot", request: "etcdserverpb.SnapshotRequest", response: "etcdserverpb.SnapshotResponse", client_streaming: false, server_streaming: true },
    Method { service: "Maintenance", name: "MoveLeader", modifies: Member, path: "/etcdserverpb.Maintenance/MoveLeader", request: "etcdserverpb.MoveLeaderRequest", response: "etcdserverpb.MoveLeaderResponse", client_streaming: false, server_streaming: false },
    Method { service: "Maintenance", name: "Downgrade", modifies: Metadata, path: "/etcdserverpb.Maintenance/Downgrade", request: "etcdserverpb.DowngradeRequest", response: "etcdserverpb.DowngradeResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "AuthEnable", modifies: Metadata, path: "/etcdserverpb.Auth/AuthEnable", request: "etcdserverpb.AuthEnableRequest", response: "etcdserverpb.AuthEnableResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "AuthDisable", modifies: Metadata, path: "/etcdserverpb.Auth/AuthDisable", request: "etcdserverpb.AuthDisableRequest", response: "etcdserverpb.AuthDisableResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "AuthStatus", modifies: Nothing, path: "/etcdserverpb.Auth/AuthStatus", request: "etcdserverpb.AuthStatusRequest", response: "etcdserverpb.AuthStatusResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "Authenticate", modifies: Nothing, path: "/etcdserverpb.Auth/Authenticate", request: "etcdserverpb.AuthenticateRequest", response: "etcdserverpb.AuthenticateResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "UserAdd", modifies: Metadata, path: "/etcdserverpb.Auth/UserAdd", request: "etcdserverpb.AuthUserAddRequest", response: "etcdserverpb.AuthUserAddResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "UserGet", modifies: Nothing, path: "/etcdserverpb.Auth/UserGet", request: "etcdserverpb.AuthUserGetRequest", response: "etcdserverpb.AuthUserGetResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "UserList", modifies: Nothing, path: "/etcdserverpb.Auth/UserList", request: "etcdserverpb.AuthUserListRequest", response: "etcdserverpb.AuthUserListResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "UserDelete", modifies: Metadata, path: "/etcdserverpb.Auth/UserDelete", request: "etcdserverpb.AuthUserDeleteRequest", response: "etcdserverpb.AuthUserDeleteResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "UserChangePassword", modifies: Metadata, path: "/etcdserverpb.Auth/UserChangePassword", request: "etcdserverpb.AuthUserChangePasswordRequest", response: "etcdserverpb.AuthUserChangePasswordResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "UserGrantRole", modifies: Metadata, path: "/etcdserverpb.Auth/UserGrantRole", request: "etcdserverpb.AuthUserGrantRoleRequest", response: "etcdserverpb.AuthUserGrantRoleResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "UserRevokeRole", modifies: Metadata, path: "/etcdserverpb.Auth/UserRevokeRole", request: "etcdserverpb.AuthUserRevokeRoleRequest", response: "etcdserverpb.AuthUserRevokeRoleResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "RoleAdd", modifies: Metadata, path: "/etcdserverpb.Auth/RoleAdd", request: "etcdserverpb.AuthRoleAddRequest", response: "etcdserverpb.AuthRoleAddResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "RoleGet", modifies: Nothing, path: "/etcdserverpb.Auth/RoleGet", request: "etcdserverpb.AuthRoleGetRequest", response: "etcdserverpb.AuthRoleGetResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "RoleList", modifies: Nothing, path: "/etcdserverpb.Auth/RoleList", request: "etcdserverpb.AuthRoleListRequest", response: "etcdserverpb.AuthRoleListResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "RoleDelete", modifies: Metadata, path: "/etcdserverpb.Auth/RoleDelete", request: "etcdserverpb.AuthRoleDeleteRequest", response: "etcdserverpb.AuthRoleDeleteResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "RoleGrantPermission", modifies: Metadata, path: "/etcdserverpb.Auth/RoleGrantPermission", request: "etcdserverpb.AuthRoleGrantPermissionRequest", response: "etcdserverpb.AuthRoleGrantPermissionResponse", client_streaming: false, server_streaming: false },
    Method { service: "Auth", name: "RoleRevokePermission", modifies: Metadata, path: "/etcdserverpb.Auth/RoleRevokePermission", request: "etcdserverpb.AuthRoleRevokePermissionRequest", response: "etcdserverpb.AuthRoleRevokePermissionResponse", client_streaming: false, server_streaming: false },
];

impl Method {
    /// Returns what a call with this request `message` can change. Three methods have a form that only reads.
    pub fn modifies_with(&self, message: &[u8]) -> Modifies {
        let only_reads = match self.name {
            "Txn" => TxnRequest::decode(message).is_ok_and(|txn| !writes(&txn)),
            "Alarm" => AlarmRequest::decode(message).is_ok_and(|r| r.action() == AlarmAction::Get),
            "Downgrade" => {
                DowngradeRequest::decode(message).is_ok_and(|r| r.action() == DowngradeAction::Validate)
            }
            _ => false,
        };
        if only_reads { Nothing } else { self.modifies }
    }
}

fn writes(txn: &TxnRequest) -> bool {
    txn.success.iter().chain(&txn.failure).flat_map(|op| &op.request).any(|request| match request {
        Request::RequestRange(_) => false,
        Request::RequestPut(_) | Request::RequestDeleteRange(_) => true,
        Request::RequestTxn(nested) => writes(nested),
    })
}
