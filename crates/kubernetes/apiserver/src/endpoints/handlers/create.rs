//! POST on a collection. Upstream: `createHandler` in `endpoints/handlers/create.go`.

use super::decode;
use crate::admission::Verb;
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::registry::{CreateParams, match_namespace, strategy, wipe_system_fields};
use apimachinery::errors::ApiError;
use storage::is_too_large;
use wire::http::Response;

/// Rejects a new custom resource while its definition is being deleted (`forbidCreateAdmission`).
pub(super) fn forbid_while_terminating(call: &Call, scope: &Scope, name: &str) -> Result<(), ApiError> {
    let registries = &call.deps.registries;
    match &scope.registry.crd {
        Some(crd) if registries.is_deleted(crd) || registries.is_terminating(crd) => {
            let detail = "create not allowed while custom resource definition is terminating";
            Err(ApiError::forbidden(&crd.group, &crd.plural, name, detail))
        }
        _ => Ok(()),
    }
}

pub async fn create(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let options = decode::create_options(call)?;
    let mut obj = decode::body(call, scope, &scope.gvk, options.field_validation).await?;
    wipe_system_fields(&mut obj);
    if let Some(warning) = strategy::not_modelled_warning(&scope.gvk) {
        call.warn(warning);
    }
    match_namespace(&scope.registry.info, &call.info.namespace, &mut obj)?;
    call.dedup_owner_references(&mut obj);
    let name = obj.name().to_owned();
    forbid_while_terminating(call, scope, &name)?;
    // Admission errors use `generateName` if the object has no name yet.
    let display_name = [&name, obj.generate_name(), "Unknown"].into_iter().find(|n| !n.is_empty());
    let attributes = call.attributes(scope, Verb::Create, display_name.unwrap_or_default(), options.dry_run);
    call.track(&scope.registry, None, &mut obj, &options.field_manager);
    call.deps.admission.mutate(call.ctx, &attributes, &mut obj, None, 1, &|w| call.warn(w)).await?;
    call.dedup_admitted_owner_references(&mut obj);
    strategy::reset_defaulted_labels(&mut obj, || decode::body_has_labels(call, &scope.gvk));
    let params = CreateParams {
        ctx: call.ctx,
        attributes: &attributes,
        dry_run: options.dry_run,
        warn: &|w| call.warn(w),
    };
    let created = match scope.registry.create(&call.deps.hooks, &params, obj.clone()).await {
        Err(e) if is_too_large(&e) => {
            // Retry without managedFields.
            obj.set_managed_fields(&[]);
            scope.registry.create(&call.deps.hooks, &params, obj).await?
        }
        other => other?,
    };
    response::object(call, scope, output, 201, &created).await
}
