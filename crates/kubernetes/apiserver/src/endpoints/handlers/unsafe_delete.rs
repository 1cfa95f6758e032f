//! DELETE of a corrupt object, which the feature gate `AllowUnsafeMalformedObjectDeletion` allows. It skips
//! finalizers, preconditions and admission, all of which would have to read the object.

use crate::authorization::Action;
use crate::endpoints::negotiation::Output;
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::types::metav1::{DeleteOptions, StatusDetails};
use storage::Operation;
use wire::http::Response;

/// The field of DeleteOptions that requests the deletion.
pub(super) const OPTION: &str = "ignoreStoreReadErrorWithClusterBreakingPotential";
/// The verb that the user needs in addition to `delete`.
const VERB: &str = "unsafe-delete-ignore-read-errors";

fn invalid_option(detail: &str) -> StatusCause {
    StatusCause::invalid(OPTION, "true", detail)
}

/// Returns whether the DeleteOptions request an unsafe deletion. Without the feature gate, the option is ignored.
///
/// # Errors
/// 422 if it is combined with another option or used on a collection.
pub(super) fn is_requested(call: &Call, options: &DeleteOptions) -> Result<bool, ApiError> {
    if !call.deps.flags.feature_gates.unsafe_malformed_object_deletion
        || options.ignore_store_read_error_with_cluster_breaking_potential() != Some(true)
    {
        return Ok(false);
    }
    let others = [
        ("propagationPolicy", options.propagation_policy().is_some()),
        ("orphanDependents", options.orphan_dependents().is_some()),
        ("gracePeriodSeconds", options.grace_period_seconds().is_some()),
        ("preconditions", options.preconditions().is_some()),
    ];
    let conflict = |(name, _)| invalid_option(&format!("cannot be set together with .{name}"));
    let mut errors: Vec<_> = others.into_iter().filter(|(_, is_set)| *is_set).map(conflict).collect();
    if errors.is_empty() && call.info.name.is_empty() {
        errors.push(invalid_option(
            "is not allowed with DELETECOLLECTION, try again after removing the option",
        ));
    }
    if errors.is_empty() {
        Ok(true)
    } else {
        Err(ApiError::invalid("meta.k8s.io", "DeleteOptions", "", &errors))
    }
}

/// Deletes the object of the request if it is corrupt.
///
/// # Errors
/// 403 without the additional permission, 404 if the object is missing, and 409 if it is readable.
pub(super) async fn delete(
    call: &Call,
    scope: &Scope,
    output: Output,
    dry_run: bool,
) -> Result<Response, ApiError> {
    let (group, resource, name) = (&call.info.group, &call.info.resource, &call.info.name);
    let action = Action { verb: VERB.to_owned(), ..Action::of(&call.info) };
    let decision = call.authorize_also(&action).await;
    if !decision.allowed {
        let detail = format!("not permitted to do {VERB:?}, reason: {}", decision.reason);
        return Err(ApiError::forbidden(group, resource, name, &detail));
    }
    let (store, key) = (&scope.registry.storage.store, scope.registry.key(&call.info.namespace, name)?);
    store
        .delete_corrupt(call.ctx, &key, dry_run)
        .await
        .map_err(|error| store.api_error(error, Operation::Delete, name))?;
    // Unlike the Status of a normal deletion, this one has the kind instead of the resource, and a code.
    let details = StatusDetails::new().with_name(name).with_kind(&scope.gvk.kind);
    response::status(call, output, 200, response::success().with_details(details).with_code(200)).await
}
