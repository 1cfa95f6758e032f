//! DELETE of one object or of a collection.
//!
//! Upstream: `DeleteResource` and `DeleteCollection` in `endpoints/handlers/delete.go`, and `Store.DeleteCollection`.

use super::decode::{self, GvkError};
use super::unsafe_delete;
use crate::admission::Verb;
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, negotiation, response};
use crate::registry::{DeleteOptions, DeleteParams};
use crate::request::ListQuery;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::DecodeError;
use apimachinery::codec::proto;
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use apimachinery::types::metav1::{self, Preconditions, StatusDetails};
use storage::{ListResult, MediaType, Object};
use wire::http::Response;

/// Upstream's `deleteCollectionPageSize`.
const COLLECTION_PAGE_SIZE: i64 = 10_000;

/// Returns the DeleteOptions in the body. The query counts only if there is no body.
fn raw_options(call: &Call) -> Result<metav1::DeleteOptions, ApiError> {
    decode::check_body_size(&call.req.body)?;
    if !call.req.body.is_empty() {
        return decode_options(&call.req.body, negotiation::input(&call.req)?).map_err(ApiError::bad_request);
    }
    let text = |name| call.query.get(name).filter(|value| !value.is_empty());
    let flag = |name| call.query.get(name).map(|_| call.query.flag(name));
    let preconditions =
        Preconditions::new().with_uid(text("uid")).with_resource_version(text("resourceVersion"));
    Ok(metav1::DeleteOptions::new()
        .with_grace_period_seconds(call.query.number("gracePeriodSeconds")?)
        .with_propagation_policy(call.query.get("propagationPolicy"))
        .with_orphan_dependents(flag("orphanDependents"))
        .with_preconditions((preconditions != Preconditions::new()).then_some(preconditions))
        .with_dry_run(call.query.all("dryRun"))
        .with_ignore_store_read_error_with_cluster_breaking_potential(flag(unsafe_delete::OPTION)))
}

/// Decodes DeleteOptions of any group and version. The error is the message of a 400.
fn decode_options(body: &[u8], media: MediaType) -> Result<metav1::DeleteOptions, String> {
    let no_kind = |cause: String| format!("couldn't get version/kind; json parse error: {cause}");
    let json = match media {
        MediaType::Yaml => apimachinery::yaml::to_json(body).map_err(|e| e.converting())?,
        MediaType::Json => Json::parse(body).map_err(|e| no_kind(e.to_string()))?,
        MediaType::Protobuf => {
            let (_, options) = proto::decode(body).map_err(|e| e.to_string())?;
            return Ok(options.downcast().cloned().unwrap_or_default());
        }
    };
    let expected = Gvk::new("meta.k8s.io", "v1", "DeleteOptions");
    let actual = decode::read_gvk(&json, &expected).map_err(|e| match e {
        GvkError::WrongType(cause) => no_kind(cause),
        GvkError::InvalidVersion(cause) => cause,
    })?;
    if actual.kind != expected.kind {
        return Err(DecodeError::NoKind(actual).to_string());
    }
    metav1::DeleteOptions::from_json(&json).map_err(|e| e.to_string())
}

/// Warns if a Job is deleted without a propagation policy.
fn warn_about_orphans(call: &Call, options: &DeleteOptions) {
    let is_job = call.info.group == "batch" && call.info.resource == "jobs";
    if is_job && options.propagation.is_none() && options.orphan_dependents.is_none() {
        call.warn(
            "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove \
             them or set propagationPolicy=Orphan to suppress this warning",
        );
    }
}

pub async fn delete(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let raw = raw_options(call)?;
    let options = DeleteOptions::validate(&raw)?;
    if unsafe_delete::is_requested(call, &raw)? {
        return unsafe_delete::delete(call, scope, output, options.dry_run).await;
    }
    let info = &scope.registry.info;
    let (ns, name) = (call.info.namespace.as_str(), call.info.name.as_str());
    if info.resource == "priorityclasses"
        && matches!(name, "system-node-critical" | "system-cluster-critical")
    {
        let detail = "this is a system priority class and cannot be deleted";
        return Err(ApiError::forbidden(&info.group, &info.resource, name, detail));
    }
    warn_about_orphans(call, &options);
    let attributes = call.attributes(scope, Verb::Delete, name, options.dry_run);
    let mut placeholder = Object::Custom(Json::obj());
    call.deps.admission.mutate(call.ctx, &attributes, &mut placeholder, None, 1, &|w| call.warn(w)).await?;
    let params = DeleteParams {
        hooks: &call.deps.hooks,
        ctx: call.ctx,
        attributes: Some(&attributes),
        namespace: ns,
        name,
        warn: &|w| call.warn(w),
    };
    let deletion = scope.registry.delete(&params, &options).await?;
    if deletion.as_status {
        let details = StatusDetails::new().with_name(name).with_group(&info.group).with_kind(&info.resource);
        let status = response::success().with_details(details.with_uid(deletion.object.uid()));
        return response::status(call, output, 200, status).await;
    }
    let status = if !deletion.removed && options.orphan_dependents == Some(false) { 202 } else { 200 };
    response::object(call, scope, output, status, &deletion.object).await
}

pub async fn collection(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    // As upstream, `watch=1` changes only how the options are validated.
    let mut query = ListQuery::parse_watch(&call.query, call.deps.flags.feature_gates.watch_list)?;
    let selectors = call.selectors(scope, &query)?;
    let raw = raw_options(call)?;
    let options = DeleteOptions::validate(&raw)?;
    unsafe_delete::is_requested(call, &raw)?; // rejects the option
    // The limit also makes a resourceVersion exact, so objects that were created after it remain.
    let all_pages = query.limit == 0;
    if all_pages {
        query.limit = COLLECTION_PAGE_SIZE;
    }
    let mut list = scope.registry.list(call.ctx, &call.info.namespace, &query, selectors.clone()).await?;
    warn_about_orphans(call, &options);
    delete_page(call, scope, &options, &list).await?;
    let mut continue_token = list.continue_token.clone();
    while all_pages && !continue_token.is_empty() {
        let query = ListQuery { continue_token, limit: query.limit, ..ListQuery::default() };
        let page = scope.registry.list(call.ctx, &call.info.namespace, &query, selectors.clone()).await?;
        delete_page(call, scope, &options, &page).await?;
        list.items.extend(page.items);
        continue_token = page.continue_token;
    }
    response::list(call, scope, output, &list).await
}

async fn delete_page(
    call: &Call,
    scope: &Scope,
    options: &DeleteOptions,
    list: &ListResult,
) -> Result<(), ApiError> {
    // Admission sees the request, which names no object, so a rule with `resourceNames` does not match.
    let attributes = call.attributes(scope, Verb::Delete, "", options.dry_run);
    for obj in &list.items {
        let (namespace, name) = (obj.namespace(), obj.name());
        let params = DeleteParams {
            hooks: &call.deps.hooks,
            ctx: call.ctx,
            attributes: Some(&attributes),
            namespace,
            name,
            warn: &|w| call.warn(w),
        };
        if let Err(e) = scope.registry.delete_generic(&params, options).await
            && e.code != 404
        {
            return Err(e);
        }
    }
    Ok(())
}
