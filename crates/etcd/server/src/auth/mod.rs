//! Authentication and role-based access control (etcd `server/auth/store.go`,
//! `server/etcdserver/apply/apply_auth.go`).
//!
//! All changes go through Raft and are persisted in the `auth`, `authUsers` and `authRoles` buckets. Each
//! proposal carries the user name and the current auth revision, and is rejected at apply time if permissions
//! have changed since.

pub(crate) mod password;
mod permission;
pub(crate) mod token;

use bytes::Bytes;
use collect::CollectTree;
use mvcc::backend::BatchTx;
use mvcc::{Backend, Bucket};
use permission::Ranges;
use prost::Message;
use sim::Time;
use std::collections::BTreeMap;
use token::Tokens;
use wire::authpb::{Permission, Role, User, permission::Type};
use wire::etcdserverpb::*;
use wire::rpc::{Code, Status, errors};

const ROOT: &str = "root";
const ENABLED: &[u8] = b"authEnabled";
const REVISION: &[u8] = b"authRevision";

/// The caller's identity as of an auth revision. The default value is anonymous.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct AuthInfo {
    pub user: String,
    pub revision: u64,
}

impl AuthInfo {
    /// Returns the identity that the server uses for its own requests.
    pub(crate) fn root() -> AuthInfo {
        AuthInfo { user: ROOT.to_owned(), revision: 0 }
    }
}

/// The result of an applied Auth request, without the response header.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum AuthResult {
    Done,
    Status { enabled: bool, revision: u64 },
    Token(String),
    Names(Vec<String>),
    Permissions(Vec<Permission>),
}

#[derive(Default)]
pub(crate) struct AuthStore {
    enabled: bool,
    revision: u64,
    users: BTreeMap<String, User>,
    roles: BTreeMap<String, Role>,
    tokens: Tokens,
}

/// Returns the error for a password login by a passwordless user. etcd maps it to no gRPC code, so clients
/// see `Unknown`.
fn no_password_user() -> Status {
    Status::new(Code::Unknown, "auth: authentication failed, password was given for no password user")
}

fn text(b: &[u8]) -> String {
    String::from_utf8_lossy(b).into_owned()
}

impl AuthStore {
    /// Loads the store from a backend. A new store starts at revision 1.
    pub(crate) fn restore(backend: &Backend, tx: &mut BatchTx) -> AuthStore {
        let enabled = backend.get(Bucket::Auth, ENABLED).is_some_and(|v| v[..] == [1]);
        let revision = backend.get(Bucket::Auth, REVISION).and_then(|v| v[..].try_into().ok());
        let user = |(k, v): (&[u8], &Bytes)| Some((text(k), User::decode(v.clone()).ok()?));
        let role = |(k, v): (&[u8], &Bytes)| Some((text(k), Role::decode(v.clone()).ok()?));
        let mut s = AuthStore {
            enabled,
            revision: revision.map_or(0, u64::from_be_bytes),
            users: backend.bucket(Bucket::AuthUsers).filter_map(user).collect_tree(),
            roles: backend.bucket(Bucket::AuthRoles).filter_map(role).collect_tree(),
            tokens: Tokens::default(),
        };
        if s.revision == 0 {
            s.commit_revision(tx);
        }
        s
    }

    /// Loads the backend of a leader's snapshot. Tokens are not stored, and remain valid (etcd `Recover`).
    pub(crate) fn recover(&mut self, backend: &Backend, tx: &mut BatchTx) {
        *self = AuthStore { tokens: core::mem::take(&mut self.tokens), ..AuthStore::restore(backend, tx) };
    }

    pub(crate) fn enabled(&self) -> bool {
        self.enabled
    }

    pub(crate) fn revision(&self) -> u64 {
        self.revision
    }

    fn commit_revision(&mut self, tx: &mut BatchTx) {
        self.revision = self.revision.saturating_add(1);
        tx.put(Bucket::Auth, REVISION, self.revision.to_be_bytes().to_vec());
    }

    fn put_user(&mut self, tx: &mut BatchTx, user: User) {
        tx.put(Bucket::AuthUsers, user.name.clone(), user.encode_to_vec());
        self.users.insert(text(&user.name), user);
    }

    fn put_role(&mut self, tx: &mut BatchTx, role: Role) {
        tx.put(Bucket::AuthRoles, role.name.clone(), role.encode_to_vec());
        self.roles.insert(text(&role.name), role);
    }

    /// Returns the same user at the current auth revision.
    pub(crate) fn at_current_revision(&self, caller: &AuthInfo) -> AuthInfo {
        let revision = if caller.user.is_empty() { 0 } else { self.revision };
        AuthInfo { user: caller.user.clone(), revision }
    }

    /// Resolves a token to its user. Returns `None` if the token is unknown or expired.
    pub(crate) fn token_user(&mut self, token: &str, now: Time) -> Option<AuthInfo> {
        let user = self.tokens.user(token, now)?;
        Some(AuthInfo { user, revision: self.revision })
    }

    /// Verifies a password and returns the auth revision at which it was checked.
    pub(crate) fn check_password(&self, name: &str, password: &str) -> Result<u64, Status> {
        if !self.enabled {
            return Err(errors::AUTH_NOT_ENABLED.into());
        }
        let user = self.users.get(name).ok_or(errors::AUTH_FAILED)?;
        if user.options.is_some_and(|o| o.no_password) {
            return Err(no_password_user());
        }
        if !password::verify(password.as_bytes(), &user.password) {
            return Err(errors::AUTH_FAILED.into());
        }
        Ok(self.revision)
    }

    /// Checks that the caller has the root role.
    pub(crate) fn check_admin(&self, caller: &AuthInfo) -> Result<(), Status> {
        if !self.enabled {
            return Ok(());
        }
        if caller.user.is_empty() {
            return Err(errors::USER_EMPTY.into());
        }
        match self.users.get(&caller.user) {
            None => Err(errors::USER_NOT_FOUND.into()),
            Some(u) if is_root(u) => Ok(()),
            Some(_) => Err(errors::PERMISSION_DENIED.into()),
        }
    }

    fn check_permission(&self, caller: &AuthInfo, key: &[u8], end: &[u8], write: bool) -> Result<(), Status> {
        if !self.enabled {
            return Ok(());
        }
        if caller.revision == 0 {
            return Err(errors::USER_EMPTY.into());
        }
        if caller.revision < self.revision {
            return Err(errors::AUTH_OLD_REVISION.into());
        }
        let denied = || Status::from(errors::PERMISSION_DENIED);
        let user = self.users.get(&caller.user).ok_or_else(denied)?;
        let granted = user.roles.iter().filter_map(|r| self.roles.get(r)).flat_map(|r| &r.key_permission);
        let wanted = if write { Type::Write } else { Type::Read };
        let matching =
            granted.filter(|p| p.perm_type == Type::ReadWrite as i32 || p.perm_type == wanted as i32);
        if is_root(user) || Ranges::new(matching).covers(key, end) { Ok(()) } else { Err(denied()) }
    }

    /// Checks that the caller may read a range.
    pub(crate) fn may_read(&self, caller: &AuthInfo, key: &[u8], end: &[u8]) -> Result<(), Status> {
        self.check_permission(caller, key, end, false)
    }

    fn may_put(&self, caller: &AuthInfo, r: &PutRequest, lessor: &mvcc::Lessor) -> Result<(), Status> {
        self.check_permission(caller, &r.key, &[], true)?;
        self.may_use_lease(caller, r.lease, lessor)?;
        if r.prev_kv { self.may_read(caller, &r.key, &[]) } else { Ok(()) }
    }

    /// Checks that the caller may write every key attached to a lease.
    pub(crate) fn may_use_lease(
        &self,
        caller: &AuthInfo,
        id: i64,
        lessor: &mvcc::Lessor,
    ) -> Result<(), Status> {
        if self.check_admin(caller).is_ok() {
            return Ok(());
        }
        let mut keys = lessor.get(id).into_iter().flat_map(|l| l.keys());
        keys.try_for_each(|k| self.check_permission(caller, k, &[], true))
    }

    fn may_delete(&self, caller: &AuthInfo, r: &DeleteRangeRequest) -> Result<(), Status> {
        self.check_permission(caller, &r.key, &r.range_end, true)?;
        if r.prev_kv { self.may_read(caller, &r.key, &r.range_end) } else { Ok(()) }
    }

    /// Checks that the caller may perform the comparisons and both branches of a transaction.
    pub(crate) fn may_txn(
        &self,
        caller: &AuthInfo,
        t: &TxnRequest,
        lessor: &mvcc::Lessor,
    ) -> Result<(), Status> {
        if !self.enabled {
            return Ok(());
        }
        for c in &t.compare {
            self.may_read(caller, &c.key, &c.range_end)?;
        }
        for op in t.success.iter().chain(&t.failure) {
            match &op.request {
                Some(request_op::Request::RequestRange(r)) => self.may_read(caller, &r.key, &r.range_end)?,
                Some(request_op::Request::RequestPut(r)) => self.may_put(caller, r, lessor)?,
                Some(request_op::Request::RequestDeleteRange(r)) => self.may_delete(caller, r)?,
                Some(request_op::Request::RequestTxn(t)) => self.may_txn(caller, t, lessor)?,
                None => {}
            }
        }
        Ok(())
    }

    /// Authorizes a committed request as the user named in its header.
    pub(crate) fn check(&self, r: &InternalRaftRequest, lessor: &mvcc::Lessor) -> Result<(), Status> {
        if !self.enabled {
            return Ok(());
        }
        let caller =
            r.header.as_ref().map(|h| AuthInfo { user: h.username.clone(), revision: h.auth_revision });
        let caller = caller.unwrap_or_default();
        let admin_only = r.auth_enable.is_some()
            || r.auth_disable.is_some()
            || r.auth_user_add.is_some()
            || r.auth_user_delete.is_some()
            || r.auth_user_change_password.is_some()
            || r.auth_user_grant_role.is_some()
            || r.auth_user_revoke_role.is_some()
            || r.auth_user_list.is_some()
            || r.auth_role_add.is_some()
            || r.auth_role_delete.is_some()
            || r.auth_role_grant_permission.is_some()
            || r.auth_role_revoke_permission.is_some()
            || r.auth_role_list.is_some();
        if admin_only {
            return self.check_admin(&caller);
        }
        if let Some(p) = &r.put {
            return self.may_put(&caller, p, lessor);
        }
        if let Some(d) = &r.delete_range {
            return self.may_delete(&caller, d);
        }
        if let Some(t) = &r.txn {
            return self.may_txn(&caller, t, lessor);
        }
        if let Some(l) = &r.lease_revoke {
            return self.may_use_lease(&caller, l.id, lessor);
        }
        // Users may always read their own account and roles.
        if let Some(u) = &r.auth_user_get {
            return if u.name == caller.user { Ok(()) } else { self.check_admin(&caller) };
        }
        if let Some(g) = &r.auth_role_get {
            let has = self.users.get(&caller.user).is_some_and(|u| u.roles.contains(&g.role));
            return if has { Ok(()) } else { self.check_admin(&caller) };
        }
        Ok(())
    }

    /// Applies an Auth request, or returns `None` for other requests. `index` is the entry's log index and
    /// `permitted` is the result of [`AuthStore::check`].
    pub(crate) fn apply(
        &mut self,
        tx: &mut BatchTx,
        r: &InternalRaftRequest,
        index: u64,
        now: Time,
        permitted: &Result<(), Status>,
    ) -> Option<Result<AuthResult, Status>> {
        if r.put.is_some() || r.txn.is_some() || r.delete_range.is_some() || r.lease_revoke.is_some() {
            return None;
        }
        if let Err(status) = permitted {
            return Some(Err(status.clone()));
        }
        Some(if r.auth_enable.is_some() {
            self.enable(tx)
        } else if r.auth_disable.is_some() {
            if core::mem::take(&mut self.enabled) {
                tx.put(Bucket::Auth, ENABLED, vec![0]);
                self.commit_revision(tx);
                self.tokens = Tokens::default();
            }
            Ok(AuthResult::Done)
        } else if r.auth_status.is_some() {
            Ok(AuthResult::Status { enabled: self.enabled, revision: self.revision })
        } else if let Some(a) = &r.authenticate {
            self.authenticate(a, index, now)
        } else if let Some(u) = &r.auth_user_add {
            self.user_add(tx, u)
        } else if let Some(u) = &r.auth_user_delete {
            self.user_delete(tx, u)
        } else if let Some(u) = &r.auth_user_change_password {
            self.change_password(tx, u)
        } else if let Some(u) = &r.auth_user_grant_role {
            self.grant_role(tx, u)
        } else if let Some(u) = &r.auth_user_revoke_role {
            self.revoke_role(tx, u)
        } else if let Some(u) = &r.auth_user_get {
            let user = self.users.get(&u.name).ok_or(errors::USER_NOT_FOUND.into());
            user.map(|u| AuthResult::Names(u.roles.clone()))
        } else if r.auth_user_list.is_some() {
            Ok(AuthResult::Names(self.users.keys().cloned().collect()))
        } else if r.auth_role_list.is_some() {
            Ok(AuthResult::Names(self.roles.keys().cloned().collect()))
        } else if let Some(a) = &r.auth_role_add {
            self.role_add(tx, &a.name)
        } else if let Some(d) = &r.auth_role_delete {
            self.role_delete(tx, &d.role)
        } else if let Some(g) = &r.auth_role_get {
            self.role_get(&g.role)
        } else if let Some(g) = &r.auth_role_grant_permission {
            self.grant_permission(tx, g)
        } else if let Some(v) = &r.auth_role_revoke_permission {
            self.revoke_permission(tx, v)
        } else {
            return None;
        })
    }

    fn enable(&mut self, tx: &mut BatchTx) -> Result<AuthResult, Status> {
        if !self.enabled {
            let root = self.users.get(ROOT).ok_or(errors::ROOT_USER_NOT_EXIST)?;
            if !is_root(root) {
                return Err(errors::ROOT_ROLE_NOT_EXIST.into());
            }
            self.enabled = true;
            tx.put(Bucket::Auth, ENABLED, vec![1]);
        }
        Ok(AuthResult::Done)
    }

    fn authenticate(
        &mut self,
        a: &InternalAuthenticateRequest,
        index: u64,
        now: Time,
    ) -> Result<AuthResult, Status> {
        if !self.enabled {
            return Err(errors::AUTH_NOT_ENABLED.into());
        }
        let user = self.users.get(&a.name).filter(|u| !u.options.is_some_and(|o| o.no_password));
        user.ok_or(errors::AUTH_FAILED)?;
        let token = format!("{}.{index}", a.simple_token);
        self.tokens.assign(&token, &a.name, now);
        Ok(AuthResult::Token(token))
    }

    fn user_add(&mut self, tx: &mut BatchTx, r: &AuthUserAddRequest) -> Result<AuthResult, Status> {
        if r.name.is_empty() {
            return Err(errors::USER_EMPTY.into());
        }
        if self.users.contains_key(&r.name) {
            return Err(errors::USER_ALREADY_EXIST.into());
        }
        let options = r.options.unwrap_or_default();
        let password = if options.no_password { Bytes::new() } else { password::decode(&r.hashed_password) };
        let name = r.name.clone().into();
        self.put_user(tx, User { name, password, roles: Vec::new(), options: Some(options) });
        self.commit_revision(tx);
        Ok(AuthResult::Done)
    }

    fn user_delete(&mut self, tx: &mut BatchTx, r: &AuthUserDeleteRequest) -> Result<AuthResult, Status> {
        if self.enabled && r.name == ROOT {
            return Err(errors::INVALID_AUTH_MGMT.into());
        }
        self.users.remove(&r.name).ok_or(errors::USER_NOT_FOUND)?;
        tx.delete(Bucket::AuthUsers, r.name.clone());
        self.commit_revision(tx);
        self.tokens.invalidate_user(&r.name);
        Ok(AuthResult::Done)
    }

    fn change_password(
        &mut self,
        tx: &mut BatchTx,
        r: &AuthUserChangePasswordRequest,
    ) -> Result<AuthResult, Status> {
        let mut user = self.users.get(&r.name).ok_or(errors::USER_NOT_FOUND)?.clone();
        let has_password = !user.options.is_some_and(|o| o.no_password);
        user.password = if has_password { password::decode(&r.hashed_password) } else { Bytes::new() };
        self.put_user(tx, user);
        self.commit_revision(tx);
        self.tokens.invalidate_user(&r.name);
        Ok(AuthResult::Done)
    }

    fn grant_role(&mut self, tx: &mut BatchTx, r: &AuthUserGrantRoleRequest) -> Result<AuthResult, Status> {
        let mut user = self.users.get(&r.user).ok_or(errors::USER_NOT_FOUND)?.clone();
        if r.role != ROOT && !self.roles.contains_key(&r.role) {
            return Err(errors::ROLE_NOT_FOUND.into());
        }
        if !user.roles.contains(&r.role) {
            user.roles.push(r.role.clone());
            user.roles.sort();
            self.put_user(tx, user);
            self.commit_revision(tx);
        }
        Ok(AuthResult::Done)
    }

    fn revoke_role(&mut self, tx: &mut BatchTx, r: &AuthUserRevokeRoleRequest) -> Result<AuthResult, Status> {
        if self.enabled && r.name == ROOT && r.role == ROOT {
            return Err(errors::INVALID_AUTH_MGMT.into());
        }
        let mut user = self.users.get(&r.name).ok_or(errors::USER_NOT_FOUND)?.clone();
        if !user.roles.contains(&r.role) {
            return Err(errors::ROLE_NOT_GRANTED.into());
        }
        user.roles.retain(|n| *n != r.role);
        self.put_user(tx, user);
        self.commit_revision(tx);
        Ok(AuthResult::Done)
    }

    fn role_add(&mut self, tx: &mut BatchTx, name: &str) -> Result<AuthResult, Status> {
        if name.is_empty() {
            return Err(errors::ROLE_EMPTY.into());
        }
        if self.roles.contains_key(name) {
            return Err(errors::ROLE_ALREADY_EXIST.into());
        }
        self.put_role(tx, Role { name: name.to_owned().into(), key_permission: Vec::new() });
        self.commit_revision(tx);
        Ok(AuthResult::Done)
    }

    fn role_delete(&mut self, tx: &mut BatchTx, name: &str) -> Result<AuthResult, Status> {
        if self.enabled && name == ROOT {
            return Err(errors::INVALID_AUTH_MGMT.into());
        }
        self.roles.remove(name).ok_or(errors::ROLE_NOT_FOUND)?;
        tx.delete(Bucket::AuthRoles, name.to_owned());
        let holders: Vec<User> =
            self.users.values().filter(|u| u.roles.iter().any(|r| r == name)).cloned().collect();
        for mut user in holders {
            user.roles.retain(|r| r != name);
            self.put_user(tx, user);
        }
        self.commit_revision(tx);
        Ok(AuthResult::Done)
    }

    fn role_get(&self, name: &str) -> Result<AuthResult, Status> {
        let role = self.roles.get(name).ok_or(errors::ROLE_NOT_FOUND)?;
        let everything = Permission {
            perm_type: Type::ReadWrite as i32,
            key: Bytes::new(),
            range_end: Bytes::from_static(&[0]),
        };
        Ok(AuthResult::Permissions(if name == ROOT { vec![everything] } else { role.key_permission.clone() }))
    }

    fn grant_permission(
        &mut self,
        tx: &mut BatchTx,
        r: &AuthRoleGrantPermissionRequest,
    ) -> Result<AuthResult, Status> {
        let perm = r.perm.clone().ok_or(errors::PERMISSION_NOT_GIVEN)?;
        if !permission::valid(&perm.key, &perm.range_end) {
            return Err(errors::INVALID_AUTH_MGMT.into());
        }
        let mut role = self.roles.get(&r.name).ok_or(errors::ROLE_NOT_FOUND)?.clone();
        let all = &mut role.key_permission;
        // As in etcd, only the first permission that starts at this key is considered.
        let at = all.partition_point(|p| p.key < perm.key);
        match all.get_mut(at).filter(|p| p.key == perm.key && p.range_end == perm.range_end) {
            Some(same) => same.perm_type = perm.perm_type,
            None => {
                all.push(perm);
                all.sort_by(|a, b| a.key.cmp(&b.key));
            }
        }
        self.put_role(tx, role);
        self.commit_revision(tx);
        Ok(AuthResult::Done)
    }

    fn revoke_permission(
        &mut self,
        tx: &mut BatchTx,
        r: &AuthRoleRevokePermissionRequest,
    ) -> Result<AuthResult, Status> {
        let mut role = self.roles.get(&r.role).ok_or(errors::ROLE_NOT_FOUND)?.clone();
        let before = role.key_permission.len();
        role.key_permission.retain(|p| p.key != r.key || p.range_end != r.range_end);
        if role.key_permission.len() == before {
            return Err(errors::PERMISSION_NOT_GRANTED.into());
        }
        self.put_role(tx, role);
        self.commit_revision(tx);
        Ok(AuthResult::Done)
    }
}

fn is_root(user: &User) -> bool {
    user.roles.iter().any(|r| r == ROOT)
}
