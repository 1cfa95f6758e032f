//! Handlers for resource requests: each decodes the body, calls the registry and encodes the response.

mod apply;
mod component_status;
mod create;
mod decode;
mod delete;
mod get;
mod list;
mod patch;
mod pod_streams;
mod reviews;
mod scale;
mod strict;
mod subresources;
mod token;
mod unsafe_delete;
mod update;
mod watch;

pub use decode::decode_typed;
pub use patch::APPLY;

use super::response::page_not_found;
use super::scope::{self, Scope};
use super::{Call, Reply};
use apimachinery::catalog;
use apimachinery::errors::ApiError;
use sim::Conn;
use wire::http::Response;

/// Adds a warning if the requested version is deprecated.
fn deprecated(call: &Call, scope: &Scope) {
    let version = scope.registry.crd.as_ref().and_then(|crd| crd.served(&call.info.version));
    if let Some(v) = version.filter(|v| !v.warning.is_empty()) {
        call.warn(v.warning.as_str());
    }
    if call.info.group.is_empty() && call.info.resource == "endpoints" {
        call.warn("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice");
    }
}

/// Reports the use of CBOR in HTTP: `CBORServingAndStorage` is modelled only for storage.
///
/// # Errors
/// 501 if the body is CBOR or nothing else is accepted. If the client accepts another format, it gets a warning.
fn report_cbor(call: &Call) -> Result<(), ApiError> {
    let gap = || ApiError::not_modelled("CBOR requests and responses");
    if !call.deps.flags.feature_gates.cbor_storage {
        return Ok(());
    }
    let is_cbor = |media_type: &str| media_type.split(';').next().is_some_and(|name| name.contains("cbor"));
    let accepted = || call.req.header("accept").unwrap_or_default().split(',');
    if call.req.header("content-type").is_some_and(is_cbor) || accepted().all(is_cbor) {
        return Err(gap());
    }
    if accepted().any(is_cbor) {
        call.warn(gap().message);
    }
    Ok(())
}

/// Rejects a path or a method that no built-in resource has a route for (`registerResourceHandlers`). Custom
/// resources have no routes: their handler goes by the verb alone.
fn check_route(call: &Call) -> Result<(), ApiError> {
    let (info, method) = (&call.info, &call.req.method);
    if info.verb == "proxy"
        || info.verb == "watch" && !info.subresource.is_empty()
        || info.has_subpath && info.subresource != "proxy"
    {
        return Err(ApiError::no_such_resource());
    }
    let wrong_method = match info.verb.as_str() {
        "get" | "list" | "watch" => method != "GET",
        "update" | "patch" => info.name.is_empty(),
        "create" => !info.name.is_empty() && info.subresource.is_empty(),
        _ => false,
    };
    if wrong_method {
        let unknown = scope::resolve(&call.deps.registries, info).err().filter(|e| e.code == 404);
        return Err(unknown.unwrap_or_else(ApiError::method_not_allowed));
    }
    Ok(())
}

/// Routes a resource request to its handler.
pub async fn handle(call: &Call, conn: &Conn) -> Result<Reply, ApiError> {
    report_cbor(call)?;
    if let Some(resp) = reviews::review(call).await? {
        return Ok(Reply::Complete(resp));
    }
    let info = &call.info;
    if catalog::enabled().any(|r| r.group == info.group) {
        check_route(call)?;
    }
    if let Some(resp) = component_status::handle(call).await? {
        return Ok(Reply::Complete(resp));
    }
    // Upstream passes unknown custom resources to its final handler, which responds in plain text.
    if scope::is_unserved(&call.deps.registries, &call.info) {
        return Ok(Reply::Complete(page_not_found()));
    }
    let scope = scope::resolve(&call.deps.registries, &call.info)?;
    if !scope.verbs.contains(&info.verb) {
        return Err(match scope.registry.crd {
            Some(_) => ApiError::method_not_supported(&info.group, &info.resource, &info.verb),
            None => ApiError::method_not_allowed(),
        });
    }
    if ["update", "patch"].contains(&info.verb.as_str()) && info.name.is_empty() {
        return Err(ApiError::bad_request("name must be provided"));
    }
    if ["log", "exec"].contains(&info.subresource.as_str()) {
        return pod_streams::proxy(call, &scope, conn).await;
    }
    if !call.info.subresource.is_empty()
        && let Some(resp) = subresources::handle(call, &scope).await?
    {
        return Ok(Reply::Complete(resp));
    }
    deprecated(call, &scope);
    let complete = |r: Result<Response, ApiError>| r.map(Reply::Complete);
    match call.info.verb.as_str() {
        "create" => complete(create::create(call, &scope).await),
        "get" => complete(get::get(call, &scope).await),
        "list" => complete(list::list(call, &scope).await),
        "watch" => watch::watch(call, &scope, conn).await,
        "update" => complete(update::update(call, &scope).await),
        "patch" => complete(patch::patch(call, &scope).await),
        "delete" => complete(delete::delete(call, &scope).await),
        "deletecollection" => complete(delete::collection(call, &scope).await),
        _ => Err(ApiError::method_not_allowed()),
    }
}
