//! Authentication by client certificate or bearer token. A request with neither is anonymous.
//!
//! Tokens come from `--token-auth-file` or are signed ServiceAccount tokens. A certificate is the one
//! that the connection carries, which only the control plane's components have.

pub mod service_account;

use crate::lister::Lister;
use apimachinery::types::authenticationv1::UserInfo;
use indexmap::IndexMap;
use service_account::{ServiceAccountTokens, TokenError};
use std::cell::RefCell;
use trace::AuthMethod;
use wire::http::Request;

/// The identity of a client (`user.ResourceInfo`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct User {
    pub name: String,
    /// Empty for certificates.
    pub uid: String,
    /// Includes `system:authenticated` or `system:unauthenticated`.
    pub groups: Vec<String>,
    /// Additional attributes, such as the credential ID.
    pub extra: Vec<(String, String)>,
}

impl User {
    /// Returns the loopback user.
    pub fn apiserver() -> User {
        User {
            name: "system:apiserver".into(),
            uid: String::new(),
            groups: vec!["system:authenticated".into(), "system:masters".into()],
            ..User::default()
        }
    }

    /// Returns whether the user is in `system:masters`, which bypasses authorization.
    pub fn is_privileged(&self) -> bool {
        self.groups.iter().any(|g| g == "system:masters")
    }

    /// Returns the user of a ServiceAccount.
    pub fn service_account(namespace: &str, name: &str, uid: &str) -> User {
        let groups = vec!["system:serviceaccounts".to_owned(), format!("system:serviceaccounts:{namespace}")];
        User::authenticated(&format!("system:serviceaccount:{namespace}:{name}"), uid, groups)
    }

    fn authenticated(name: &str, uid: &str, groups: Vec<String>) -> User {
        let mut groups = groups;
        if !groups.iter().any(|g| g == "system:authenticated") {
            groups.push("system:authenticated".into());
        }
        User { name: name.to_owned(), uid: uid.to_owned(), groups, ..User::default() }
    }
}

/// How long a validated token is cached, in seconds (`TokenSuccessCacheTTL`).
const TOKEN_CACHE_TTL: i64 = 10;

/// Returns the request's bearer token.
fn bearer(req: &Request) -> Option<&str> {
    let (scheme, token) = req.header("authorization")?.split_once(' ')?;
    Some(token.trim()).filter(|t| scheme.eq_ignore_ascii_case("bearer") && !t.is_empty())
}

/// A token and the audiences that it was validated for.
type CacheKey = (String, Vec<String>);

/// Identifies the user of a request or token.
pub struct Authenticator {
    pub service_accounts: ServiceAccountTokens,
    static_tokens: IndexMap<String, User>,
    /// Recently validated ServiceAccount tokens, with the Unix time of the validation.
    cache: RefCell<IndexMap<CacheKey, (i64, TokenIdentity)>>,
    anonymous: bool,
}

/// The user of a token, and those of the requested audiences that the token is valid for.
#[derive(Clone, Debug)]
pub struct TokenIdentity {
    pub user: User,
    pub audiences: Vec<String>,
}

/// Why a request or token was rejected. A TokenReview shows the message; a request only gets a 401.
#[derive(Debug, thiserror::Error)]
pub enum AuthenticationError {
    #[error("anonymous requests are disabled")]
    Anonymous,
    #[error("invalid bearer token")]
    UnknownToken,
    #[error("[invalid bearer token, {0}]")]
    ServiceAccountToken(#[from] TokenError),
}

/// A user and the method that authenticated it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Authenticated {
    pub user: User,
    /// `client certificate`, `bearer token` or `anonymous`.
    pub by: AuthMethod,
}

/// A malformed `--token-auth-file`.
#[derive(Debug, thiserror::Error)]
pub enum TokenFileError {
    #[error("token file must have at least 3 columns (token, user name, user uid), found {0}")]
    TooFewColumns(usize),
    #[error("empty token has been found in token file, record number {0}")]
    EmptyToken(usize),
}

impl Authenticator {
    /// Creates an authenticator from a token file with lines of `token,user,uid,"group1,group2"`.
    pub fn new(
        token_file: &str,
        service_accounts: ServiceAccountTokens,
        anonymous: bool,
    ) -> Result<Authenticator, TokenFileError> {
        let mut tokens = IndexMap::new();
        for (i, line) in token_file.lines().enumerate() {
            if line.trim().is_empty() {
                continue;
            }
            let columns = csv(line);
            let [token, name, uid, rest @ ..] = columns.as_slice() else {
                return Err(TokenFileError::TooFewColumns(columns.len()));
            };
            if token.is_empty() {
                return Err(TokenFileError::EmptyToken(i + 1));
            }
            let groups = rest.first().map_or_else(Vec::new, |g| g.split(',').map(str::to_owned).collect());
            tokens.insert(token.clone(), User::authenticated(name, uid, groups));
        }
        Ok(Authenticator { service_accounts, static_tokens: tokens, cache: RefCell::default(), anonymous })
    }

    /// Accepts `token` as the server's own (`AuthorizeClientBearerToken`).
    pub fn add_loopback_token(&mut self, token: &str) {
        self.static_tokens.insert(token.to_owned(), User::apiserver());
    }

    /// Validates a token for one of `audiences`, or for the API server if there are none. `now` is Unix time.
    pub async fn authenticate_token(
        &self,
        lister: &dyn Lister,
        token: &str,
        audiences: &[String],
        now: i64,
    ) -> Result<TokenIdentity, AuthenticationError> {
        let own = self.service_accounts.api_audiences();
        let audiences = if audiences.is_empty() { own } else { audiences };
        if let Some(user) = self.static_tokens.get(token) {
            let audiences: Vec<String> = own.iter().filter(|a| audiences.contains(a)).cloned().collect();
            let identity = Some(TokenIdentity { user: user.clone(), audiences });
            return identity.filter(|i| !i.audiences.is_empty()).ok_or(AuthenticationError::UnknownToken);
        }
        let key = (token.to_owned(), audiences.to_vec());
        let is_fresh = |validated_at: i64| now < validated_at + TOKEN_CACHE_TTL;
        if let Some((_, identity)) = self.cache.borrow().get(&key).filter(|(time, _)| is_fresh(*time)) {
            return Ok(identity.clone());
        }
        let identity = self.service_accounts.validate(lister, token, audiences, now).await?;
        let identity = identity.ok_or(AuthenticationError::UnknownToken)?;
        let mut cache = self.cache.borrow_mut();
        cache.retain(|_, (time, _)| is_fresh(*time));
        cache.insert(key, (now, identity.clone()));
        Ok(identity)
    }

    /// Identifies the request's user by the connection's verified `certificate` or by its token. `now` is Unix time.
    pub async fn authenticate(
        &self,
        lister: &dyn Lister,
        req: &Request,
        certificate: Option<tls::Subject>,
        now: i64,
    ) -> Result<Authenticated, AuthenticationError> {
        if let Some(subject) = certificate.filter(|subject| !subject.common_name.is_empty()) {
            let user = User::authenticated(&subject.common_name, "", subject.organizations);
            return Ok(Authenticated { user, by: AuthMethod::ClientCertificate });
        }
        if let Some(token) = bearer(req) {
            let user = self.authenticate_token(lister, token, &[], now).await?.user;
            return Ok(Authenticated { user, by: AuthMethod::BearerToken });
        }
        if !self.anonymous {
            return Err(AuthenticationError::Anonymous);
        }
        let user = User {
            name: "system:anonymous".into(),
            uid: String::new(),
            groups: vec!["system:unauthenticated".into()],
            ..User::default()
        };
        Ok(Authenticated { user, by: AuthMethod::Anonymous })
    }
}

/// Splits one line of CSV.
fn csv(line: &str) -> Vec<String> {
    let mut out = vec![String::new()];
    let mut quoted = false;
    for c in line.trim().chars() {
        match c {
            '"' => quoted = !quoted,
            ',' if !quoted => out.push(String::new()),
            c => {
                if let Some(last) = out.last_mut() {
                    last.push(c);
                }
            }
        }
    }
    out
}

impl From<&User> for UserInfo {
    fn from(user: &User) -> UserInfo {
        let extra = user.extra.iter().map(|(key, value)| (key, vec![value.clone()]));
        UserInfo::new()
            .with_username(&user.name)
            .with_uid(&user.uid)
            .with_groups(&user.groups)
            .with_extra(extra)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quoted_column_may_contain_commas() {
        assert_eq!(csv("t1,admin,1,\"system:masters,dev\"\n"), ["t1", "admin", "1", "system:masters,dev"]);
    }
}
