//! The unary RPCs of the etcd API and their retry policies (clientv3 `retry.go`).

use crate::{Client, RetryPolicy};
use sim::Ctx;
use wire::etcdserverpb::*;
use wire::rpc::Status;

macro_rules! calls {
    ($($name:ident $path:literal $policy:ident $request:ident $response:ident;)*) => {
        impl Client {
            $(
                #[doc = concat!("Calls `", $path, "` with [`RetryPolicy::", stringify!($policy), "`].")]
                pub async fn $name(&self, ctx: Option<Ctx>, req: $request) -> Result<$response, Status> {
                    self.unary(ctx, concat!("/etcdserverpb.", $path), RetryPolicy::$policy, req).await
                }
            )*
        }
    };
}

#[rustfmt::skip]
calls! {
    range "KV/Range" Repeatable RangeRequest RangeResponse;
    put "KV/Put" NonRepeatable PutRequest PutResponse;
    delete_range "KV/DeleteRange" NonRepeatable DeleteRangeRequest DeleteRangeResponse;
    txn "KV/Txn" NonRepeatable TxnRequest TxnResponse;
    compact "KV/Compact" NonRepeatable CompactionRequest CompactionResponse;
    lease_grant "Lease/LeaseGrant" Repeatable LeaseGrantRequest LeaseGrantResponse;
    lease_revoke "Lease/LeaseRevoke" Repeatable LeaseRevokeRequest LeaseRevokeResponse;
    lease_time_to_live "Lease/LeaseTimeToLive" Repeatable LeaseTimeToLiveRequest LeaseTimeToLiveResponse;
    lease_leases "Lease/LeaseLeases" Repeatable LeaseLeasesRequest LeaseLeasesResponse;
    member_add "Cluster/MemberAdd" NonRepeatable MemberAddRequest MemberAddResponse;
    member_remove "Cluster/MemberRemove" NonRepeatable MemberRemoveRequest MemberRemoveResponse;
    member_update "Cluster/MemberUpdate" NonRepeatable MemberUpdateRequest MemberUpdateResponse;
    member_promote "Cluster/MemberPromote" NonRepeatable MemberPromoteRequest MemberPromoteResponse;
    member_list "Cluster/MemberList" Repeatable MemberListRequest MemberListResponse;
    status "Maintenance/Status" Repeatable StatusRequest StatusResponse;
    alarm "Maintenance/Alarm" Repeatable AlarmRequest AlarmResponse;
    hash_kv "Maintenance/HashKV" Repeatable HashKVRequest HashKVResponse;
    hash "Maintenance/Hash" Repeatable HashRequest HashResponse;
    defragment "Maintenance/Defragment" NonRepeatable DefragmentRequest DefragmentResponse;
    move_leader "Maintenance/MoveLeader" Repeatable MoveLeaderRequest MoveLeaderResponse;
    downgrade "Maintenance/Downgrade" NonRepeatable DowngradeRequest DowngradeResponse;
    auth_enable "Auth/AuthEnable" NonRepeatable AuthEnableRequest AuthEnableResponse;
    auth_disable "Auth/AuthDisable" NonRepeatable AuthDisableRequest AuthDisableResponse;
    auth_status "Auth/AuthStatus" NonRepeatable AuthStatusRequest AuthStatusResponse;
    authenticate "Auth/Authenticate" NonRepeatable AuthenticateRequest AuthenticateResponse;
    user_add "Auth/UserAdd" NonRepeatable AuthUserAddRequest AuthUserAddResponse;
    user_delete "Auth/UserDelete" NonRepeatable AuthUserDeleteRequest AuthUserDeleteResponse;
    user_change_password "Auth/UserChangePassword" NonRepeatable AuthUserChangePasswordRequest AuthUserChangePasswordResponse;
    user_grant_role "Auth/UserGrantRole" NonRepeatable AuthUserGrantRoleRequest AuthUserGrantRoleResponse;
    user_revoke_role "Auth/UserRevokeRole" NonRepeatable AuthUserRevokeRoleRequest AuthUserRevokeRoleResponse;
    user_get "Auth/UserGet" Repeatable AuthUserGetRequest AuthUserGetResponse;
    user_list "Auth/UserList" Repeatable AuthUserListRequest AuthUserListResponse;
    role_add "Auth/RoleAdd" NonRepeatable AuthRoleAddRequest AuthRoleAddResponse;
    role_delete "Auth/RoleDelete" NonRepeatable AuthRoleDeleteRequest AuthRoleDeleteResponse;
    role_get "Auth/RoleGet" Repeatable AuthRoleGetRequest AuthRoleGetResponse;
    role_list "Auth/RoleList" Repeatable AuthRoleListRequest AuthRoleListResponse;
    role_grant_permission "Auth/RoleGrantPermission" NonRepeatable AuthRoleGrantPermissionRequest AuthRoleGrantPermissionResponse;
    role_revoke_permission "Auth/RoleRevokePermission" NonRepeatable AuthRoleRevokePermissionRequest AuthRoleRevokePermissionResponse;
}
