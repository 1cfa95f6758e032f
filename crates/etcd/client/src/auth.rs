//! Service Auth as clients call it.

use crate::{Client, RetryPolicy};
use sim::Ctx;
use wire::etcdserverpb::*;
use wire::rpc::{Status, errors};

macro_rules! calls {
    ($($name:ident $path:literal $policy:ident $request:ident $response:ident;)*) => {
        impl Client {
            $(
                #[doc = concat!("Auth.", $path, ".")]
                pub async fn $name(&self, ctx: Option<Ctx>, req: $request) -> Result<$response, Status> {
                    self.unary(ctx, concat!("/etcdserverpb.Auth/", $path), RetryPolicy::$policy, req).await
                }
            )*
        }
    };
}

calls! {
    auth_enable "AuthEnable" NonRepeatable AuthEnableRequest AuthEnableResponse;
    auth_disable "AuthDisable" NonRepeatable AuthDisableRequest AuthDisableResponse;
    auth_status "AuthStatus" NonRepeatable AuthStatusRequest AuthStatusResponse;
    authenticate "Authenticate" NonRepeatable AuthenticateRequest AuthenticateResponse;
    user_add "UserAdd" NonRepeatable AuthUserAddRequest AuthUserAddResponse;
    user_delete "UserDelete" NonRepeatable AuthUserDeleteRequest AuthUserDeleteResponse;
    user_change_password "UserChangePassword" NonRepeatable AuthUserChangePasswordRequest AuthUserChangePasswordResponse;
    user_grant_role "UserGrantRole" NonRepeatable AuthUserGrantRoleRequest AuthUserGrantRoleResponse;
    user_revoke_role "UserRevokeRole" NonRepeatable AuthUserRevokeRoleRequest AuthUserRevokeRoleResponse;
    user_get "UserGet" Repeatable AuthUserGetRequest AuthUserGetResponse;
    user_list "UserList" Repeatable AuthUserListRequest AuthUserListResponse;
    role_add "RoleAdd" NonRepeatable AuthRoleAddRequest AuthRoleAddResponse;
    role_delete "RoleDelete" NonRepeatable AuthRoleDeleteRequest AuthRoleDeleteResponse;
    role_get "RoleGet" Repeatable AuthRoleGetRequest AuthRoleGetResponse;
    role_list "RoleList" Repeatable AuthRoleListRequest AuthRoleListResponse;
    role_grant_permission "RoleGrantPermission" NonRepeatable AuthRoleGrantPermissionRequest AuthRoleGrantPermissionResponse;
    role_revoke_permission "RoleRevokePermission" NonRepeatable AuthRoleRevokePermissionRequest AuthRoleRevokePermissionResponse;
}

impl Client {
    /// The same client in the name of a user. Where authentication is off it stays as it is, as with clientv3.
    ///
    /// # Errors
    /// A name or password that is wrong; no answer.
    pub async fn login(&self, name: &str, password: &str) -> Result<Client, Status> {
        let req = AuthenticateRequest { name: name.to_owned(), password: password.to_owned() };
        match self.authenticate(None, req).await {
            Ok(r) => Ok(self.with_token(r.token)),
            Err(s) if s.is(errors::AUTH_NOT_ENABLED) => Ok(self.clone()),
            Err(s) => Err(s),
        }
    }
}
