//! The `token` subresource of ServiceAccounts.

use super::subresources::subresource_body;
use crate::authentication::service_account::BOUND_KINDS;
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::lister::Lister;
use apimachinery::catalog::Gvk;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::time::Time;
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

/// Builds the claims of a token, except for its issuer. Fails if the object to bind it to does not exist.
async fn claims(
    call: &Call,
    account: &Object,
    request: &Struct,
    now: i64,
    seconds: i64,
) -> Result<Json, ApiError> {
    let (ns, name, uid) = (account.namespace(), account.name(), account.uid());
    let mut claims = Json::obj();
    let audiences: Vec<Json> = request.strs_at("spec.audiences").map(Json::from).collect();
    claims.set_at("aud", audiences);
    claims.set_at("exp", now.saturating_add(seconds));
    claims.set_at("iat", now);
    claims.set_at("jti", call.deps.env.uuid());
    claims.set_at("nbf", now);
    claims.set_at("sub", format!("system:serviceaccount:{ns}:{name}"));
    let mut private = Json::obj();
    private.set_at("namespace", ns);
    private.set_at("serviceaccount.name", name);
    private.set_at("serviceaccount.uid", uid);
    if let Some(bound) = request.struct_at("spec.boundObjectRef") {
        let (kind, name, uid) = (bound.str_at("kind"), bound.str_at("name"), bound.str_at("uid"));
        let Some((_, claim, resource)) = BOUND_KINDS.into_iter().find(|known| known.0 == kind) else {
            let version = bound.str_at("apiVersion");
            return Err(ApiError::bad_request(format!(
                "cannot bind token to object of type /{version}, Kind={kind}"
            )));
        };
        let object =
            call.deps.registries.find(call.ctx, "", resource, if kind == "Node" { "" } else { ns }, name);
        let object = object.await.ok_or_else(|| ApiError::not_found("", resource, name))?;
        private.set_at(&format!("{claim}.name"), name);
        private.set_at(&format!("{claim}.uid"), if uid.is_empty() { object.uid() } else { uid });
    }
    if let Some(c) = claims.as_obj_mut() {
        c.insert("kubernetes.io".to_owned(), private);
    }
    Ok(claims)
}

/// Serves a TokenRequest.
pub(super) async fn token(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let (request, _) = subresource_body(call, scope).await?;
    let (ns, name) = (call.info.namespace.as_str(), call.info.name.as_str());
    let account = scope.registry.get(call.ctx, ns, name, "").await?;
    let Object::Typed(mut result) = request else {
        return Err(ApiError::bad_request("expected a TokenRequest"));
    };
    let seconds = result.int_at("spec.expirationSeconds").unwrap_or(DEFAULT_EXPIRATION);
    check(seconds)?;
    let tokens = &call.deps.authenticator.service_accounts;
    if result.list_at("spec.audiences").is_empty() {
        for audience in tokens.api_audiences() {
            result.push_at("spec.audiences", audience.as_str());
        }
    }
    let now = call.deps.env.unix_seconds();
    let token = tokens.sign(claims(call, &account, &result, now, seconds).await?)?;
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
