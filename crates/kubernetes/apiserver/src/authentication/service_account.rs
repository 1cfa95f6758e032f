//! Validation of ServiceAccount tokens. Signatures are not checked.

use super::User;
use crate::lister::Lister;
use apimachinery::json::Json;
use apimachinery::object::Value;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use wire::http::Request;

/// Decodes the JWT claims of the bearer token.
fn claims(req: &Request) -> Option<Json> {
    let token = super::bearer(req)?;
    Json::parse(&URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?).ok()?).ok()
}

pub fn expired(req: &Request, now: i64) -> bool {
    claims(req).and_then(|c| c.int_at("exp")).is_some_and(|exp| exp < now)
}

/// Returns false if the user is a ServiceAccount that has since been deleted or recreated.
pub async fn account_exists(lister: &dyn Lister, user: &User) -> bool {
    let account = user.name.strip_prefix("system:serviceaccount:").and_then(|a| a.split_once(':'));
    let Some((namespace, name)) = account.filter(|_| !user.uid.is_empty()) else { return true };
    let found = lister.find(None, "", "serviceaccounts", namespace, name).await;
    found.is_some_and(|a| a.uid() == user.uid)
}

/// Authenticates a legacy token, which is valid as long as its Secret contains it.
pub async fn legacy_token_user(lister: &dyn Lister, req: &Request) -> Option<User> {
    let token = super::bearer(req)?;
    let claims = claims(req).filter(|c| c.str_at("iss") == "kubernetes/serviceaccount")?;
    let claim = |name: &str| claims.get(&format!("kubernetes.io/serviceaccount/{name}"))?.as_str();
    let (namespace, name) = (claim("namespace")?, claim("service-account.name")?);
    let secret = lister.find(None, "", "secrets", namespace, claim("secret.name")?).await?;
    let stored = secret.typed()?.map_at("data")?.get("token")?;
    matches!(stored, Value::Bytes(b) if b == token.as_bytes())
        .then(|| User::service_account(namespace, name, claim("service-account.uid").unwrap_or_default()))
}
