//! Issues and validates ServiceAccount tokens (`pkg/serviceaccount`).
//!
//! The server keeps no record of the tokens that it has issued. A token is valid if a configured key has
//! signed it, it has not expired, and the objects that its claims name still exist.

use super::{TokenIdentity, User};
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use apimachinery::types::corev1::{Secret, ServiceAccount};
use gocompat::strconv::quote;
use kube_client::jwt::{SigningKey, Token, VerifyingKey};

/// The issuer of the tokens in Secrets, which do not expire.
const LEGACY_ISSUER: &str = "kubernetes/serviceaccount";
/// The tolerated clock skew, in seconds.
const LEEWAY: i64 = 60;
/// The kinds that a token can be bound to, each with its claim and resource.
pub const BOUND_KINDS: [(&str, &str, &str); 3] =
    [("Secret", "secret", "secrets"), ("Pod", "pod", "pods"), ("Node", "node", "nodes")];

/// Why a token was not accepted, with upstream's message.
#[derive(Debug, thiserror::Error)]
pub enum TokenError {
    #[error("invalid signature, no keys found")]
    UnknownKey,
    #[error("go-jose/go-jose: error in cryptographic primitive")]
    BadSignature,
    #[error("token audiences {} is invalid for the target audiences {}", quote_all(.token), quote_all(.target))]
    WrongAudience { token: Vec<String>, target: Vec<String> },
    #[error("service account token has expired")]
    Expired,
    #[error("serviceaccounts {} not found", quote(.0))]
    AccountNotFound(String),
    #[error("service account UID ({actual}) does not match claim ({claimed})")]
    AccountRecreated { actual: String, claimed: String },
    #[error("service account token has been invalidated")]
    BoundObjectGone,
    #[error("Token has been invalidated")]
    SecretGone,
}

fn quote_all(list: &[String]) -> String {
    format!("[{}]", list.iter().map(|item| quote(item)).collect::<Vec<_>>().join(" "))
}

/// The keys and issuers of ServiceAccount tokens.
pub struct ServiceAccountTokens {
    issuers: Vec<String>,
    signing_key: SigningKey,
    verifying_keys: Vec<VerifyingKey>,
}

impl ServiceAccountTokens {
    /// The first issuer is that of new tokens. Without `verifying_keys`, tokens are verified with the signing key.
    pub fn new(issuers: Vec<String>, signing_key: SigningKey, mut verifying_keys: Vec<VerifyingKey>) -> Self {
        if verifying_keys.is_empty() {
            verifying_keys.push(signing_key.verifying_key().clone());
        }
        ServiceAccountTokens { issuers, signing_key, verifying_keys }
    }

    /// Returns the issuer of new tokens.
    pub fn issuer(&self) -> &str {
        self.issuers.first().map_or("", String::as_str)
    }

    /// Returns the audiences that identify the API server, which are its issuers.
    pub fn api_audiences(&self) -> &[String] {
        &self.issuers
    }

    /// Returns the JSON Web Key Set that `/openid/v1/jwks` serves.
    pub fn key_set(&self) -> String {
        let keys: Vec<&str> = self.verifying_keys.iter().map(VerifyingKey::jwk).collect();
        format!(r#"{{"keys":[{}]}}"#, keys.join(","))
    }

    /// Adds the issuer to `claims` and signs them.
    pub fn sign(&self, mut claims: Json) -> Result<String, ApiError> {
        claims.set_at("iss", self.issuer());
        self.signing_key
            .sign(&claims)
            .map_err(|e| ApiError::internal(&format!("failed to generate token: {e}")))
    }

    /// Validates a token for one of `audiences` at the Unix time `now`. Returns `None` if it is not a JWT from
    /// a known issuer.
    pub(super) async fn validate(
        &self,
        lister: &dyn Lister,
        text: &str,
        audiences: &[String],
        now: i64,
    ) -> Result<Option<TokenIdentity>, TokenError> {
        let Some(token) = Token::parse(text) else { return Ok(None) };
        let (claims, issuer) = (&token.claims, token.claims.str_at("iss"));
        if issuer != LEGACY_ISSUER && !self.issuers.iter().any(|known| known == issuer) {
            return Ok(None);
        }
        self.verify_signature(&token)?;
        let audiences = self.common_audiences(claims, audiences)?;
        let user = if issuer == LEGACY_ISSUER {
            legacy_user(lister, claims, text).await?
        } else {
            bound_user(lister, claims, now).await?
        };
        Ok(Some(TokenIdentity { user, audiences }))
    }

    fn verify_signature(&self, token: &Token) -> Result<(), TokenError> {
        let mut keys =
            self.verifying_keys.iter().filter(|key| ["", key.id()].contains(&token.key_id())).peekable();
        keys.peek().ok_or(TokenError::UnknownKey)?;
        if keys.any(|key| token.is_signed_by(key)) { Ok(()) } else { Err(TokenError::BadSignature) }
    }

    /// Returns the audiences of the token that are in `target`. A token without any is for the API server.
    fn common_audiences(&self, claims: &Json, target: &[String]) -> Result<Vec<String>, TokenError> {
        let token: Vec<String> = match claims.get("aud") {
            None => self.issuers.clone(),
            Some(Json::Str(one)) => vec![one.clone()],
            Some(_) => claims.items_at("aud").iter().filter_map(Json::as_str).map(str::to_owned).collect(),
        };
        let common: Vec<String> = token.iter().filter(|a| target.contains(a)).cloned().collect();
        if common.is_empty() {
            Err(TokenError::WrongAudience { token, target: target.to_vec() })
        } else {
            Ok(common)
        }
    }
}

/// Returns the user of a ServiceAccount, if it still exists with this UID.
async fn account_user(
    lister: &dyn Lister,
    namespace: &str,
    name: &str,
    uid: &str,
) -> Result<User, TokenError> {
    match lister.get::<ServiceAccount>(None, namespace, name).await {
        None => Err(TokenError::AccountNotFound(name.to_owned())),
        Some(account) if account.uid() == uid => Ok(User::service_account(namespace, name, uid)),
        Some(account) => {
            Err(TokenError::AccountRecreated { actual: account.uid().to_owned(), claimed: uid.to_owned() })
        }
    }
}

/// Validates the claims of a token from a TokenRequest.
async fn bound_user(lister: &dyn Lister, claims: &Json, now: i64) -> Result<User, TokenError> {
    if claims.int_at("exp").is_some_and(|expiry| expiry < now - LEEWAY) {
        return Err(TokenError::Expired);
    }
    let private = claims.get("kubernetes.io").unwrap_or(&Json::Null);
    let namespace = private.str_at("namespace");
    let (name, uid) = (private.str_at("serviceaccount.name"), private.str_at("serviceaccount.uid"));
    let mut user = account_user(lister, namespace, name, uid).await?;
    let mut add_extra = |key: &str, value: &str| {
        user.extra.push((format!("authentication.kubernetes.io/{key}"), value.to_owned()));
    };
    add_extra("credential-id", &format!("JTI={}", claims.str_at("jti")));
    for (kind, claim, resource) in BOUND_KINDS {
        let Some(reference) = private.get(claim) else { continue };
        let (name, uid) = (reference.str_at("name"), reference.str_at("uid"));
        let object = lister.find(None, "", resource, if kind == "Node" { "" } else { namespace }, name).await;
        object.filter(|object| object.uid() == uid).ok_or(TokenError::BoundObjectGone)?;
        if kind != "Secret" {
            add_extra(&format!("{claim}-name"), name);
            add_extra(&format!("{claim}-uid"), uid);
        }
    }
    Ok(user)
}

/// Validates the claims of a legacy token, which is valid as long as its Secret contains it.
async fn legacy_user(lister: &dyn Lister, claims: &Json, token: &str) -> Result<User, TokenError> {
    let claim = |name: &str| {
        claims.get(&format!("kubernetes.io/serviceaccount/{name}")).and_then(Json::as_str).unwrap_or_default()
    };
    let secret = lister.get::<Secret>(None, claim("namespace"), claim("secret.name")).await;
    if secret.is_none_or(|secret| secret.data().get("token") != Some(token.as_bytes())) {
        return Err(TokenError::SecretGone);
    }
    account_user(lister, claim("namespace"), claim("service-account.name"), claim("service-account.uid"))
        .await
}
