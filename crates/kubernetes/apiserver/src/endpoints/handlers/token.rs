//! The `token` subresource of ServiceAccounts.
//!
//! A token is a JWT with upstream's claims. Its signature is random: the server recognizes the tokens it
//! issued by keeping them in memory.

use super::subresources::subresource_body;
use crate::authentication::User;
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use api::serviceaccount::{ISSUER, token_header};
use apimachinery::catalog::Gvk;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::time::Time;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use storage::Object;
use wire::http::Response;

const DEFAULT_EXPIRATION: i64 = 3600;
const MIN_EXPIRATION: i64 = 600;
const MAX_EXPIRATION: i64 = 1 << 32;

fn check(seconds: i64) -> Result<(), ApiError> {
    let detail = match seconds {
        s if s < MIN_EXPIRATION => "may not specify a duration less than 10 minutes",
        s if s > MAX_EXPIRATION => "may not specify a duration larger than 2^32 seconds",
        _ => return Ok(()),
    };
    let error = StatusCause::invalid("spec.expirationSeconds", &seconds.to_string(), detail);
    Err(ApiError::invalid("authentication.k8s.io", "TokenRequest", "", &[error]))
}

/// Builds the JWT.
fn sign(call: &Call, account: &Object, request: &Struct, id: &str, now: i64, seconds: i64) -> String {
    let env = &call.deps.env;
    let (ns, name, uid) = (account.namespace(), account.name(), account.uid());
    let mut claims = Json::obj();
    let audiences: Vec<Json> = request.strs_at("spec.audiences").map(Json::from).collect();
    claims.set_at("aud", audiences);
    claims.set_at("exp", now.saturating_add(seconds));
    claims.set_at("iat", now);
    claims.set_at("iss", ISSUER);
    claims.set_at("jti", id);
    claims.set_at("nbf", now);
    claims.set_at("sub", format!("system:serviceaccount:{ns}:{name}"));
    let mut private = Json::obj();
    private.set_at("namespace", ns);
    private.set_at("serviceaccount.name", name);
    private.set_at("serviceaccount.uid", uid);
    if let Some(bound) = request.struct_at("spec.boundObjectRef") {
        let kind = bound.str_at("kind").to_lowercase();
        private.set_at(&format!("{kind}.name"), bound.str_at("name"));
        private.set_at(&format!("{kind}.uid"), bound.str_at("uid"));
    }
    if let Some(c) = claims.as_obj_mut() {
        c.insert("kubernetes.io".to_owned(), private);
    }
    let header = token_header();
    let mut signature = [0; 256];
    env.rng("token").fill(&mut signature);
    [header.into_bytes(), claims.to_vec(), signature.to_vec()].map(|p| URL_SAFE_NO_PAD.encode(p)).join(".")
}

/// Serves a TokenRequest.
pub(super) async fn token(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let (request, options) = subresource_body(call, scope).await?;
    let (ns, name) = (call.info.namespace.as_str(), call.info.name.as_str());
    let account = scope.registry.get(call.ctx, ns, name, "").await?;
    let Object::Typed(mut result) = request else {
        return Err(ApiError::bad_request("expected a TokenRequest"));
    };
    let seconds = result.int_at("spec.expirationSeconds").unwrap_or(DEFAULT_EXPIRATION);
    check(seconds)?;
    if result.list_at("spec.audiences").is_empty() {
        result.push_at("spec.audiences", ISSUER);
    }
    let now = call.deps.env.unix_seconds();
    let id = call.deps.env.uuid();
    let token = sign(call, &account, &result, &id, now, seconds);
    if !options.dry_run {
        let user = User {
            extra: vec![("authentication.kubernetes.io/credential-id".to_owned(), format!("JTI={id}"))],
            ..User::service_account(ns, name, account.uid())
        };
        call.deps.authenticator.add_token(&token, user);
    }
    result.set_at("metadata.name", name);
    result.set_at("metadata.namespace", ns);
    result.set_at("metadata.creationTimestamp", Time::from_unix(now));
    result.set_at("spec.expirationSeconds", seconds);
    result.set_at("status.token", token);
    result.set_at("status.expirationTimestamp", Time::from_unix(now.saturating_add(seconds)));
    let gvk = Gvk::new("authentication.k8s.io", "v1", "TokenRequest");
    result.set_gvk(&gvk);
    let token_scope = Scope {
        registry: scope.registry.clone(),
        gvk: gvk.clone(),
        subresource_gvk: Some(gvk),
        verbs: Vec::new(),
    };
    response::object(call, &token_scope, output, 201, &Object::Typed(result)).await
}
