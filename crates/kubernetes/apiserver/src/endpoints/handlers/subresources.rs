//! Routes subresource requests, and implements `binding` and `eviction`.

use super::{decode, scale};
use crate::admission::{Attributes, Verb};
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::lister::Lister;
use crate::registry::{DeleteOptions, DeleteParams, UpdateParams, UpdatedObjectInfo, match_namespace};
use crate::request::WriteOptions;
use apimachinery::errors::{ApiError, StatusCause, StatusDetails, aggregate};
use apimachinery::field::{FieldError, Path};
use apimachinery::meta;
use apimachinery::selector::labels::Selector;
use apimachinery::time::Time;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{Binding, Pod, PodCondition};
use apimachinery::types::metav1;
use apimachinery::types::policyv1::{Eviction, PodDisruptionBudget};
use storage::{Object, Preconditions};
use wire::http::Response;

/// Serves a subresource. Returns `None` for those that use the parent's handlers, such as `status`.
pub async fn handle(call: &Call, scope: &Scope) -> Result<Option<Response>, ApiError> {
    let info = &call.info;
    match info.subresource.as_str() {
        "scale" => scale::scale(call, scope).await.map(Some),
        "binding" => bind(call, scope).await.map(Some),
        "eviction" => evict(call, scope).await.map(Some),
        "token" => super::token::token(call, scope).await.map(Some),
        "status" | "finalize" | "ephemeralcontainers" | "resize" | "approval" => Ok(None),
        other => Err(ApiError::not_modelled(&format!("{}/{other}", info.resource))),
    }
}

/// Decodes the body as the subresource's kind.
pub(super) async fn subresource_body(call: &Call, scope: &Scope) -> Result<(Object, WriteOptions), ApiError> {
    let options = decode::create_options(call)?;
    let wanted = scope.subresource_gvk.clone().unwrap_or_else(|| scope.gvk.clone());
    let mut body = decode::body(call, scope, &wanted, options.field_validation).await?;
    match_namespace(&scope.registry.info, &call.info.namespace, &mut body)?;
    Ok((body, options))
}

/// Assigns a Pod to a node.
struct Bind<'a> {
    call: &'a Call,
    binding: &'a Binding,
}

impl UpdatedObjectInfo for Bind<'_> {
    async fn updated_object(&mut self, existing: Option<&Object>, _attempt: u32) -> Result<Object, ApiError> {
        let name = &self.call.info.name;
        let old = existing.and_then(Object::downcast::<Pod>);
        let mut pod = old.ok_or_else(|| ApiError::not_found("", "pods", name))?.clone();
        let conflict = |detail: String| ApiError::conflict("", "pods/binding", name, &detail);
        if pod.is_terminating() {
            return Err(conflict(format!("pod {name} is being deleted, cannot be assigned to a host")));
        }
        let assigned = pod.spec().node_name();
        if !assigned.is_empty() {
            return Err(conflict(format!("pod {name} is already assigned to node {assigned:?}")));
        }
        if !pod.spec().scheduling_gates().is_empty() {
            return Err(conflict(format!("pod {name} has non-empty .spec.schedulingGates")));
        }
        pod.status_mut().set_nominated_node_name("");
        pod.metadata_mut().labels_mut().extend(self.binding.metadata().labels());
        pod.spec_mut().set_node_name(self.binding.target().name());
        pod.metadata_mut().annotations_mut().extend(self.binding.metadata().annotations());
        set_condition(self.call, &mut pod, PodCondition::new().with_type("PodScheduled"));
        // A binding does not update managedFields.
        Ok(pod.into())
    }
}

/// Makes a condition true. If it already is, it keeps its time (`UpdatePodCondition`).
fn set_condition(call: &Call, pod: &mut Pod, condition: PodCondition) {
    let now = Time::from_unix(call.deps.env.unix_seconds());
    let new = condition.with_status("True").with_last_transition_time(now);
    let old = pod.status_mut().conditions_mut().iter_mut().find(|c| c.r#type() == new.r#type());
    match old {
        Some(old) if old.status() == "True" => {
            *old = new.with_last_transition_time(old.last_transition_time())
        }
        Some(old) => *old = new,
        None => pod.status_mut().conditions_mut().push(new),
    }
}

/// `ValidatePodBinding`
fn binding_errors(binding: &Binding) -> Vec<FieldError> {
    let (node, path) = (binding.target().name(), Path::new("target.name"));
    let (kind, mut out) = (binding.target().kind(), Vec::new());
    let is_node = ["", "Node"].contains(&kind);
    if !is_node {
        out.push(FieldError::not_supported(&Path::new("target.kind"), kind, &["Node", "<empty>"]));
    }
    if node.is_empty() {
        out.push(FieldError::required(&path, ""));
    } else if is_node {
        out.extend(meta::is_dns1123_subdomain(node).into_iter().map(|m| FieldError::invalid(&path, node, m)));
    }
    let binding = binding.as_struct();
    out.extend(meta::validate_annotations(&binding.annotations(), &Path::new("metadata.annotations")));
    out.extend(meta::validate_labels(&binding.labels(), &Path::new("metadata.labels")));
    out
}

async fn bind(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let (body, options) = subresource_body(call, scope).await?;
    let (binding, name) = (body.downcast::<Binding>().or_zero(), call.info.name.as_str());
    if binding.name() != name {
        return Err(ApiError::bad_request("name in URL does not match name in Binding object".to_string()));
    }
    let errors = binding_errors(binding);
    if !errors.is_empty() {
        // Upstream does not turn these into a 422.
        return Err(ApiError::raw(aggregate(errors)));
    }
    let attributes = call.attributes(scope, Verb::Create, name, options.dry_run);
    let mut displayed = body.clone();
    call.deps.admission.mutate(call.ctx, &attributes, &mut displayed, None, 1, &|w| call.warn(w)).await?;
    let params = UpdateParams {
        ctx: call.ctx,
        attributes: &attributes,
        admit: true,
        subresource: "binding",
        allow_create: false,
        dry_run: options.dry_run,
        preconditions: Preconditions::new(binding.uid(), binding.resource_version()),
        warn: &|w| call.warn(w),
    };
    let mut new = Bind { call, binding };
    scope.registry.update(&call.deps.hooks, &params, &call.info.namespace, name, &mut new).await?;
    response::status(call, output, 201, response::success().with_code(201)).await
}

async fn evict(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let (eviction, options) = subresource_body(call, scope).await?;
    if eviction.name() != call.info.name {
        return Err(ApiError::bad_request("name in URL does not match name in Eviction object"));
    }
    let raw = eviction.downcast::<Eviction>().or_zero().delete_options().or_zero();
    let dry_run = options.dry_run || !raw.dry_run().is_empty();
    let (ns, name) = (call.info.namespace.as_str(), call.info.name.as_str());
    let stored = scope.registry.get(call.ctx, ns, name, "").await?;
    let pod = stored.downcast::<Pod>().or_zero();
    // A budget counts neither of these as available (`canIgnorePDB`).
    let exempt = pod.is_terminating() || ["Pending", "Succeeded", "Failed"].contains(&pod.status().phase());
    for pdb in call.deps.registries.list("policy", "poddisruptionbudgets", ns) {
        let Some(pdb) = pdb.downcast::<PodDisruptionBudget>() else { continue };
        let selector = Selector::from_label_selector(pdb.spec().selector());
        let matches = selector.is_ok_and(|selector| selector.matches_with(|key| pod.label(key)));
        if matches && !exempt && pdb.status().disruptions_allowed() <= 0 {
            let mut e = ApiError::too_many_requests(
                "Cannot evict pod as it would violate the pod's disruption budget.",
                0,
            );
            let (healthy, desired) = (pdb.status().current_healthy(), pdb.status().desired_healthy());
            e.details = Some(Box::new(StatusDetails {
                causes: vec![StatusCause {
                    reason: "DisruptionBudget".into(),
                    message: format!(
                        "The disruption budget {} needs {desired} healthy pods and has {healthy} currently",
                        pdb.name()
                    ),
                    field: String::new(),
                }],
                ..StatusDetails::default()
            }));
            return Err(e);
        }
    }
    let attributes = call.attributes(scope, Verb::Create, name, dry_run);
    call.deps.admission.validate(call.ctx, &attributes, Some(&eviction), None, &|w| call.warn(w)).await?;
    add_condition_and_delete(call, scope, &attributes, raw).await?;
    response::status(call, output, 201, response::success().with_code(201)).await
}

/// Records in a Pod's status that it is being evicted.
struct Disrupt<'a> {
    call: &'a Call,
    scope: &'a Scope,
    preconditions: Preconditions,
}

impl UpdatedObjectInfo for Disrupt<'_> {
    async fn updated_object(&mut self, existing: Option<&Object>, _attempt: u32) -> Result<Object, ApiError> {
        let old = existing.ok_or_else(|| ApiError::not_found("", "pods", &self.call.info.name))?;
        self.scope.registry.check_preconditions(old, &self.preconditions)?;
        let mut pod = old.downcast::<Pod>().or_zero().clone();
        let condition = PodCondition::new()
            .with_type("DisruptionTarget")
            .with_reason("EvictionByEvictionAPI")
            .with_message("Eviction API: evicting");
        set_condition(self.call, &mut pod, condition);
        Ok(pod.into())
    }
}

/// Makes the two writes of an eviction, which are not admitted again. The first remains if the second fails.
///
/// Upstream: `addConditionAndDeletePod`.
async fn add_condition_and_delete(
    call: &Call,
    scope: &Scope,
    attributes: &Attributes,
    given: &metav1::DeleteOptions,
) -> Result<(), ApiError> {
    let (hooks, namespace, name) = (&call.deps.hooks, call.info.namespace.as_str(), call.info.name.as_str());
    let mut written = None;
    if !attributes.dry_run {
        let params = UpdateParams {
            ctx: call.ctx,
            attributes,
            admit: false,
            subresource: "status",
            allow_create: false,
            dry_run: false,
            preconditions: Preconditions::default(),
            warn: &|w| call.warn(w),
        };
        let wanted = given.preconditions().or_zero();
        let preconditions =
            Preconditions::new(wanted.uid().unwrap_or(""), wanted.resource_version().unwrap_or(""));
        let mut new = Disrupt { call, scope, preconditions };
        written = Some(scope.registry.update(hooks, &params, namespace, name, &mut new).await?.object);
    }
    let mut options = DeleteOptions::validate(given)?;
    options.dry_run = attributes.dry_run;
    if let (Some(version), Some(pod)) = (&mut options.preconditions.resource_version, written) {
        pod.resource_version_text().clone_into(version);
    }
    let params = DeleteParams { hooks, ctx: call.ctx, attributes: None, namespace, name, warn: &|_| () };
    scope.registry.delete_generic(&params, &options).await.map(drop)
}
