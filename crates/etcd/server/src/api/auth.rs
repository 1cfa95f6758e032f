//! The Auth service (etcd `server/etcdserver/v3_server.go`). All requests, including reads, go through Raft.

use super::Call;
use super::kv::unexpected_result;
use crate::auth::{AuthInfo, AuthResult, password, token};
use crate::member::{ApplyResponse, Member};
use sim::{Conn, Ctx};
use std::rc::Rc;
use wire::etcdserverpb::*;
use wire::rpc::{Code, Status, errors};

/// Alphabet of a simple token's random prefix.
const TOKEN_LETTERS: &[u8; 52] = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
const TOKEN_LENGTH: usize = 16;

/// What a client presents with a call.
#[derive(Clone, Default)]
pub(crate) struct Credentials {
    /// The token from `Authenticate`.
    pub token: Option<String>,
    /// The Common Name of the client certificate, with `--client-cert-auth`.
    pub common_name: Option<String>,
}

impl Member {
    /// Returns the Common Name of the client certificate of `conn`, if `--client-cert-auth` makes it a user name.
    pub(super) fn certificate_user(&self, conn: &Conn) -> Option<String> {
        if !self.config.client_cert_auth {
            return None;
        }
        Some(tls::accept(conn).ok()?.client?.common_name).filter(|name| !name.is_empty())
    }

    /// Rejects anonymous callers if authentication is enabled.
    pub(super) fn require_user(&self, caller: &AuthInfo) -> Result<(), Status> {
        if self.auth.borrow().enabled() && caller.user.is_empty() {
            Err(errors::USER_EMPTY.into())
        } else {
            Ok(())
        }
    }

    /// Identifies the caller by its token, first waiting for the entry that issued it, or else by its certificate.
    /// The caller is anonymous if it has neither or authentication is disabled.
    ///
    /// # Errors
    /// `etcdserver: invalid auth token`
    pub(crate) async fn auth_info(&self, credentials: &Credentials) -> Result<AuthInfo, Status> {
        if !self.auth.borrow().enabled() {
            return Ok(AuthInfo::default());
        }
        let Some(token) = &credentials.token else {
            let caller = AuthInfo { user: credentials.common_name.clone().unwrap_or_default(), revision: 0 };
            return Ok(self.auth.borrow().at_current_revision(&caller));
        };
        let token = token.strip_prefix("Bearer ").unwrap_or(token);
        let index = token::index(token).ok_or(errors::INVALID_AUTH_TOKEN)?;
        let applied = self.raft.apply.until(|| self.raft.applied.get() >= index);
        let _ = self.sim.timeout(self.config.request_timeout(), applied).await; // the lookup fails on timeout
        let caller = self.auth.borrow_mut().token_user(token, self.sim.now());
        caller.ok_or(errors::INVALID_AUTH_TOKEN.into())
    }
}

async fn propose(
    m: &Member,
    caller: &AuthInfo,
    ctx: Option<Ctx>,
    req: InternalRaftRequest,
) -> Result<AuthResult, Status> {
    match m.raft_request_as(caller, ctx, req).await? {
        ApplyResponse::Auth(a) => Ok(a),
        _ => Err(unexpected_result()),
    }
}

/// Verifies the password locally, then replicates a new token to all members.
pub(super) async fn authenticate(
    m: &Rc<Member>,
    r: AuthenticateRequest,
) -> Result<AuthenticateResponse, Status> {
    // Upstream accepts no call until the member is ready. A timeout here would end a watch that is being resumed.
    m.published.changed_since(0).await;
    m.linearizable_read().await?;
    loop {
        let checked = m.auth.borrow().check_password(&r.name, &r.password)?;
        let rng = m.sim.rng(&format!("token/{}", m.name()));
        let letter = |_| char::from(TOKEN_LETTERS[rng.below(TOKEN_LETTERS.len() as u64) as usize]);
        let simple_token = (0..TOKEN_LENGTH).map(letter).collect();
        let a = InternalAuthenticateRequest { name: r.name.clone(), password: String::new(), simple_token };
        let req = InternalRaftRequest { authenticate: Some(a), ..Default::default() };
        let AuthResult::Token(token) = propose(m, &AuthInfo::default(), None, req).await? else {
            return Err(unexpected_result());
        };
        if checked == m.auth.borrow().revision() {
            return Ok(AuthenticateResponse { header: Some(m.header(0)), token });
        }
    }
}

fn hash_password(m: &Member, password: &str) -> Result<String, Status> {
    if password.len() > password::MAX_LEN {
        return Err(Status::new(Code::Unknown, "bcrypt: password length exceeds 72 bytes"));
    }
    let rng = m.sim.rng(&format!("salt/{}", m.name()));
    Ok(password::hash(password, core::array::from_fn(|_| rng.below(256) as u8)))
}

pub(super) async fn dispatch(call: &mut Call, caller: &AuthInfo) -> Result<(), Status> {
    let m = &call.m.clone();
    let path = call.path.clone();
    /// Handles a call whose response has only a header.
    macro_rules! done {
        ($field:ident, $response:ident) => {
            call.unary(|ctx, r| async move {
                let req = InternalRaftRequest { $field: Some(r), ..Default::default() };
                propose(m, caller, ctx, req).await?;
                Ok($response { header: Some(m.header(0)) })
            })
            .await
        };
    }
    /// Handles a call that returns a list.
    macro_rules! list {
        ($field:ident, $variant:ident, $response:ident, $list:ident) => {
            call.unary(|ctx, r| async move {
                let req = InternalRaftRequest { $field: Some(r), ..Default::default() };
                let AuthResult::$variant($list) = propose(m, caller, ctx, req).await? else {
                    return Err(unexpected_result());
                };
                Ok($response { header: Some(m.header(0)), $list })
            })
            .await
        };
    }
    match path.trim_start_matches("/etcdserverpb.Auth/") {
        "AuthEnable" => done!(auth_enable, AuthEnableResponse),
        "AuthDisable" => done!(auth_disable, AuthDisableResponse),
        "AuthStatus" => {
            call.unary(|ctx, r| async move {
                let req = InternalRaftRequest { auth_status: Some(r), ..Default::default() };
                let AuthResult::Status { enabled, revision } = propose(m, caller, ctx, req).await? else {
                    return Err(unexpected_result());
                };
                Ok(AuthStatusResponse { header: Some(m.header(0)), enabled, auth_revision: revision })
            })
            .await
        }
        "UserAdd" => {
            call.unary(|ctx, mut r: AuthUserAddRequest| async move {
                if !r.options.is_some_and(|o| o.no_password) {
                    r.hashed_password = hash_password(m, &core::mem::take(&mut r.password))?;
                }
                let req = InternalRaftRequest { auth_user_add: Some(r), ..Default::default() };
                propose(m, caller, ctx, req).await?;
                Ok(AuthUserAddResponse { header: Some(m.header(0)) })
            })
            .await
        }
        "UserChangePassword" => {
            call.unary(|ctx, mut r: AuthUserChangePasswordRequest| async move {
                if !r.password.is_empty() {
                    r.hashed_password = hash_password(m, &core::mem::take(&mut r.password))?;
                }
                let req = InternalRaftRequest { auth_user_change_password: Some(r), ..Default::default() };
                propose(m, caller, ctx, req).await?;
                Ok(AuthUserChangePasswordResponse { header: Some(m.header(0)) })
            })
            .await
        }
        "UserDelete" => done!(auth_user_delete, AuthUserDeleteResponse),
        "UserGrantRole" => done!(auth_user_grant_role, AuthUserGrantRoleResponse),
        "UserRevokeRole" => done!(auth_user_revoke_role, AuthUserRevokeRoleResponse),
        "RoleAdd" => done!(auth_role_add, AuthRoleAddResponse),
        "RoleDelete" => done!(auth_role_delete, AuthRoleDeleteResponse),
        "RoleGrantPermission" => done!(auth_role_grant_permission, AuthRoleGrantPermissionResponse),
        "RoleRevokePermission" => done!(auth_role_revoke_permission, AuthRoleRevokePermissionResponse),
        "UserGet" => list!(auth_user_get, Names, AuthUserGetResponse, roles),
        "UserList" => list!(auth_user_list, Names, AuthUserListResponse, users),
        "RoleList" => list!(auth_role_list, Names, AuthRoleListResponse, roles),
        "RoleGet" => list!(auth_role_get, Permissions, AuthRoleGetResponse, perm),
        method => {
            let text = format!("unknown method {method} for service etcdserverpb.Auth");
            Err(Status::new(Code::Unimplemented, text))
        }
    }
}
