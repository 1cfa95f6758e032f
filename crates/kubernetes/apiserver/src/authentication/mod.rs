//! Authentication by client certificate or bearer token. A request with neither is anonymous.
//!
//! Tokens come from `--token-auth-file` or were issued by this server for a ServiceAccount. TLS is not
//! modelled, so a certificate is represented by its subject in the [`CERTIFICATE_SUBJECT`] header, such as
//! `CN=kubernetes-admin,O=system:masters`.

pub mod service_account;

use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use kube_client::transport::CERTIFICATE_SUBJECT;
use std::cell::RefCell;
use std::collections::BTreeMap;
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
pub fn bearer(req: &Request) -> Option<&str> {
    let (scheme, token) = req.header("authorization")?.split_once(' ')?;
    Some(token.trim()).filter(|t| scheme.eq_ignore_ascii_case("bearer") && !t.is_empty())
}

#[derive(Default)]
pub struct Authenticator {
    /// When each cached token was validated, in Unix seconds.
    validated_at: RefCell<BTreeMap<String, i64>>,
    tokens: RefCell<BTreeMap<String, User>>,
    anonymous: bool,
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
    pub fn new(token_file: &str, anonymous: bool) -> Result<Authenticator, TokenFileError> {
        let mut tokens = BTreeMap::new();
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
        Ok(Authenticator { tokens: RefCell::new(tokens), anonymous, ..Authenticator::default() })
    }

    /// Registers an issued token.
    pub fn add_token(&self, token: &str, user: User) {
        self.tokens.borrow_mut().insert(token.to_owned(), user);
    }

    /// Returns the user of a known token.
    pub fn token(&self, token: &str) -> Option<User> {
        self.tokens.borrow().get(token).cloned()
    }

    /// Returns whether the request's token was validated recently.
    pub fn is_token_cached(&self, req: &Request, now: i64) -> bool {
        let validated_at = self.validated_at.borrow();
        bearer(req).and_then(|t| validated_at.get(t)).is_some_and(|since| now < since + TOKEN_CACHE_TTL)
    }

    /// Caches the request's token as valid.
    pub fn cache_token(&self, req: &Request, now: i64) {
        let mut validated_at = self.validated_at.borrow_mut();
        validated_at.retain(|_, since| now < *since + TOKEN_CACHE_TTL);
        validated_at.extend(bearer(req).map(|t| (t.to_owned(), now)));
    }

    /// Identifies the request's user.
    ///
    /// # Errors
    /// 401 for an unknown token, or for missing credentials if anonymous requests are disabled.
    pub fn authenticate(&self, req: &Request) -> Result<Authenticated, ApiError> {
        if let Some(subject) = req.header(CERTIFICATE_SUBJECT) {
            let mut name = "";
            let mut groups = Vec::new();
            for part in subject.split(',') {
                match part.trim().split_once('=') {
                    Some(("CN", v)) => name = v,
                    Some(("O", v)) => groups.push(v.to_owned()),
                    _ => {}
                }
            }
            if !name.is_empty() {
                return Ok(Authenticated {
                    user: User::authenticated(name, "", groups),
                    by: AuthMethod::ClientCertificate,
                });
            }
        }
        if let Some(token) = bearer(req) {
            return match self.token(token) {
                Some(user) => Ok(Authenticated { user, by: AuthMethod::BearerToken }),
                None => Err(ApiError::unauthorized()),
            };
        }
        if !self.anonymous {
            return Err(ApiError::unauthorized());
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

/// Converts a user to `UserInfo` JSON.
pub fn user_json(user: &User) -> Json {
    let mut j = Json::obj();
    j.set_at("username", Json::Str(user.name.clone()));
    if !user.uid.is_empty() {
        j.set_at("uid", Json::Str(user.uid.clone()));
    }
    j.set_at("groups", Json::Arr(user.groups.iter().cloned().map(Json::Str).collect()));
    if !user.extra.is_empty() {
        let extra = user.extra.iter().map(|(k, v)| (k.as_str(), Json::Arr(vec![Json::from(v.as_str())])));
        j.set_at("extra", Json::from_iter(extra));
    }
    j
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn authenticates_tokens_certificates_and_anonymous() {
        let a = Authenticator::new("t1,kubernetes-admin,1,\"system:masters,dev\"\n", true).unwrap();
        let with = |name: &str, value: &str| Request::new("GET", "/").with_header(name, value);
        let authenticated = a.authenticate(&with("Authorization", "Bearer t1")).unwrap();
        assert_eq!(authenticated.user.groups, ["system:masters", "dev", "system:authenticated"]);
        let authenticated = a.authenticate(&with(CERTIFICATE_SUBJECT, "CN=kubelet,O=system:nodes")).unwrap();
        assert_eq!(
            (authenticated.user.name.as_str(), authenticated.by),
            ("kubelet", AuthMethod::ClientCertificate)
        );
        assert_eq!(a.authenticate(&with("Authorization", "Bearer no")).unwrap_err().code, 401);
        let authenticated = a.authenticate(&Request::new("GET", "/")).unwrap();
        assert_eq!(authenticated.user.name, "system:anonymous");
    }
}
