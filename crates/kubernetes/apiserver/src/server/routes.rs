//! Responses for unknown paths.

use crate::endpoints::Call;
use crate::endpoints::response::page_not_found;
use apimachinery::errors::ApiError;
use wire::http::Response;

/// Responds with 404: a Status for API paths, plain text otherwise.
pub(super) fn not_found(call: &Call) -> Result<Response, ApiError> {
    let path = call.info.path.as_str();
    if !is_unknown_resource(call)
        && (path.starts_with("/api/") || path.starts_with("/apis/"))
        && (path.starts_with("/api/") || path.trim_end_matches('/').split('/').count() > 3)
    {
        return Err(ApiError::no_such_resource());
    }
    Ok(page_not_found())
}

/// Returns whether the request is for an unknown resource outside the built-in groups.
pub(super) fn is_unknown_resource(call: &Call) -> bool {
    let (group, resource) = (call.info.group.as_str(), call.info.resource.as_str());
    call.info.is_resource
        && !apimachinery::catalog::enabled().any(|r| r.group == group)
        && call.deps.registries.get(group, resource).is_none()
}
