//! The `token` subresource of ServiceAccounts.

use super::subresources::subresource_body;
use crate::authentication::service_account::BOUND_KINDS;
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::lister::Lister;
use apimachinery::catalog::Gvk;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::time::Time;
use apimachinery::types::authenticationv1::TokenRequest;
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
    request: &TokenRequest,
    now: i64,
    seconds: i64,
) -> Result<Json, ApiError> {
    let (ns, name, uid) = (account.namespace(), account.name(), account.uid());
    let audiences: Vec<Json> = request.spec().audiences().iter().map(Json::from).collect();
    let id = call.deps.env.uuid();
    let mut private = json!({"namespace": ns, "serviceaccount": {"name": name, "uid": uid}});
    if let Some(bound) = request.spec().bound_object_ref() {
        let (kind, name, uid) = (bound.kind(), bound.name(), bound.uid());
        let Some((_, claim, resource)) = BOUND_KINDS.into_iter().find(|known| known.0 == kind) else {
            let version = bound.api_version();
            return Err(ApiError::bad_request(format!(
                "cannot bind token to object of type /{version}, Kind={kind}"
            )));
        };
        let object =
            call.deps.registries.find(call.ctx, "", resource, if kind == "Node" { "" } else { ns }, name);
        let object = object.await.ok_or_else(|| ApiError::not_found("", resource, name))?;
        let uid = if uid.is_empty() { object.uid() } else { uid };
        private.set_at(claim, json!({"name": name, "uid": uid}));
    }
    Ok(json!({
        "aud": audiences,
        "exp": (now.saturating_add(seconds)),
        "iat": now,
        "jti": id,
        "kubernetes.io": private,
        "nbf": now,
        "sub": (format!("system:serviceaccount:{ns}:{name}")),
    }))
}

/// Serves a TokenRequest.
pub(super) async fn token(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let (request, _) = subresource_body(call, scope).await?;
    let (ns, name) = (call.info.namespace.as_str(), call.info.name.as_str());
    let account = scope.registry.get(call.ctx, ns, name, "").await?;
    let Some(mut result) = request.downcast::<TokenRequest>().cloned() else {
        return Err(ApiError::bad_request("expected a TokenRequest"));
    };
    let seconds = result.spec().expiration_seconds().unwrap_or(DEFAULT_EXPIRATION);
    check(seconds)?;
    let tokens = &call.deps.authenticator.service_accounts;
    if result.spec().audiences().is_empty() {
        result.spec_mut().set_audiences(tokens.api_audiences());
    }
    let now = call.deps.env.unix_seconds();
    let token = tokens.sign(claims(call, &account, &result, now, seconds).await?)?;
    result.metadata_mut().set_name(name);
    result.metadata_mut().set_namespace(ns);
    result.metadata_mut().set_creation_timestamp(Time::from_unix(now));
    result.spec_mut().set_expiration_seconds(seconds);
    result.status_mut().set_token(token);
    result.status_mut().set_expiration_timestamp(Time::from_unix(now.saturating_add(seconds)));
    let gvk = Gvk::new("authentication.k8s.io", "v1", "TokenRequest");
    result.set_gvk(&gvk);
    let token_scope = Scope {
        registry: scope.registry.clone(),
        gvk: gvk.clone(),
        subresource_gvk: Some(gvk),
        verbs: Vec::new(),
    };
    response::object(call, &token_scope, output, 201, &result.into()).await
}
