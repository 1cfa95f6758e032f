//! The create, update and delete strategies: the hooks through which a kind departs from the generic registry.
//! The rules that need only the object are in the `api` crate.

use super::delete::{DeleteOptions, DeleteParams, Propagation};
use super::service::{self, EtcdPool};
use super::{Registry, ResourceInfo, csr, deletion_marks, policy_validation};
use crate::authentication::User;
use apimachinery::catalog::Gvk;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::object::Struct;
use apimachinery::time::Time;
use apimachinery::types::batchv1::Job;
use apimachinery::types::corev1::{Namespace, PersistentVolume, Pod};
use apimachinery::types::resourcev1::DeviceTaintRule;
use sim::Span;
use std::borrow::Cow;
use storage::{Object, OptionalSpan, conversion};
use trace::{Attribute, StrategyStep};

impl Registry {
    /// Runs `PrepareForCreate` of a built-in or custom resource.
    pub(super) fn prepare_for_create(&self, obj: &mut Object, user: &User) {
        match &self.crd {
            Some(crd) => crd.prepare_for_create(obj),
            None => prepare_for_create(&self.info, obj, self.env.unix_seconds()),
        }
        csr::created(&self.info, obj, user);
    }

    /// Runs `PrepareForUpdate` of a built-in or custom resource.
    pub(super) fn prepare_for_update(&self, subresource: &str, new: &mut Object, old: &Object) {
        match &self.crd {
            Some(crd) => {
                new.set_generation(old.generation());
                crd.prepare_for_update(new, old, subresource);
                keep_metadata(new, old);
            }
            None => before_update(&self.info, subresource, new, old),
        }
        let now = Time::from_unix(self.env.unix_seconds());
        csr::updated(&self.info, new, old, subresource, now);
        if let (Some(new), Some(old)) = (new.downcast_mut(), old.downcast()) {
            date_taint(new, old, now);
        }
        if let (Some(new), Some(old)) = (new.downcast_mut(), old.downcast()) {
            date_phase(new, old, now);
        }
    }

    /// Validates a prepared new object. `group` is the request's API group.
    pub(super) fn validate_create(&self, group: &str, obj: &Object) -> Vec<StatusCause> {
        match &self.crd {
            Some(crd) => crd.validate(obj),
            None => validate_create(&self.info, group, obj),
        }
    }
}

/// Returns the warning for a POST of a kind that has no effect in the simulation.
pub(crate) fn not_modelled_warning(gvk: &Gvk) -> Option<&'static str> {
    (gvk.kind == "MutatingAdmissionPolicyBinding")
        .then_some("not modelled here: mutating admission policies are stored, not applied")
}

/// Clears the labels that a Job has only by default, so that `PrepareForCreate` copies them again. Upstream's
/// defaulting shares the template's label map, so the generated labels end up in both.
pub(crate) fn reset_defaulted_labels(obj: &mut Object, request_has_labels: impl FnOnce() -> bool) {
    if let Some(job) = obj.downcast_mut::<Job>()
        && !request_has_labels()
    {
        job.metadata_mut().labels_mut().clear();
    }
}

/// Allocates what a new object needs (`BeginCreate`). The caller must finish the returned pool.
pub(super) async fn begin_create<'a>(
    mut pool: EtcdPool<'a>,
    span: &Option<Span>,
    obj: &mut Object,
) -> Result<EtcdPool<'a>, ApiError> {
    if let Some(new) = obj.downcast_mut() {
        if let Err(error) = service::begin_create(&mut pool, new).await {
            return Err(revert(pool, span, error).await);
        }
        span.record(|| Attribute::Strategy(StrategyStep::ClusterIp(new.spec().cluster_ip().into())));
    }
    Ok(pool)
}

/// Adjusts the allocations of an updated object (`BeginUpdate`). The caller must finish the returned pool.
pub(super) async fn begin_update<'a>(
    mut pool: EtcdPool<'a>,
    span: &Option<Span>,
    subresource: &str,
    new: &mut Object,
    old: &Object,
) -> Result<EtcdPool<'a>, ApiError> {
    if let ("", Some(new), Some(old)) = (subresource, new.downcast_mut(), old.downcast())
        && let Err(error) = service::begin_update(&mut pool, new, old).await
    {
        return Err(revert(pool, span, error).await);
    }
    Ok(pool)
}

async fn revert(pool: EtcdPool<'_>, span: &Option<Span>, error: ApiError) -> ApiError {
    span.record(|| Attribute::Rejected(error.message.clone()));
    pool.finish(false).await;
    error
}

/// Returns whether a PUT creates a missing object.
pub fn allow_create_on_update(info: &ResourceInfo) -> bool {
    matches!(
        (info.group.as_str(), info.resource.as_str()),
        ("node.k8s.io", "runtimeclasses")
            | ("rbac.authorization.k8s.io" | "events.k8s.io", _)
            | ("coordination.k8s.io", "leases" | "leasecandidates")
            | ("", "limitranges" | "events" | "services" | "endpoints")
    )
}

/// Returns whether a PUT may omit the resourceVersion.
pub fn allow_unconditional_update(info: &ResourceInfo, custom: bool) -> bool {
    !custom
        && !matches!(
            (info.group.as_str(), info.resource.as_str()),
            ("admissionregistration.k8s.io", _)
                | ("internal.apiserver.k8s.io", "storageversions")
                | ("certificates.k8s.io", "clustertrustbundles" | "podcertificaterequests")
                | ("coordination.k8s.io", _)
                | ("node.k8s.io", "runtimeclasses")
                | ("policy", "poddisruptionbudgets")
                | ("resource.k8s.io", "devicetaintrules" | "resourcepoolstatusrequests")
                | (
                    "storage.k8s.io",
                    "csidrivers" | "csinodes" | "csistoragecapacities" | "volumeattachments"
                )
                | ("storagemigration.k8s.io", "storageversionmigrations")
                | ("apiextensions.k8s.io", "customresourcedefinitions")
                | ("apiregistration.k8s.io", "apiservices")
        )
}

/// Returns whether the resource has a `/status` subresource.
fn has_status(info: &ResourceInfo) -> bool {
    apimachinery::catalog::all()
        .iter()
        .any(|r| r.group == info.group && r.resource == info.resource && r.subresource("status").is_some())
}

/// Runs the kind's `PrepareForCreate`.
pub fn prepare_for_create(info: &ResourceInfo, obj: &mut Object, unix_seconds: i64) {
    if let Object::Typed(s) = obj {
        api::strategy::prepare_for_create(&info.hub, s, Time::from_unix(unix_seconds));
    }
}

/// Runs the kind's `PrepareForUpdate` and restores server-owned metadata.
pub fn before_update(info: &ResourceInfo, subresource: &str, new: &mut Object, old: &Object) {
    if let (Object::Typed(n), Object::Typed(o)) = (new, old) {
        api::strategy::prepare_for_update(&info.hub, n, o, subresource);
    }
}

/// Records when a volume's phase changed, unless the client gives a new time.
fn date_phase(new: &mut PersistentVolume, old: &PersistentVolume, now: Time) {
    let before = old.status().last_phase_transition_time();
    if [None, before].contains(&new.status().last_phase_transition_time()) {
        let time = if new.status().phase() == old.status().phase() { before } else { Some(now) };
        new.status_mut().set_last_phase_transition_time(time);
    }
}

/// Records when the taint of a DeviceTaintRule got its effect, unless the client gives a new time.
fn date_taint(new: &mut DeviceTaintRule, old: &DeviceTaintRule, now: Time) {
    let (taint, old) = (new.spec_mut().taint_mut(), old.spec().taint());
    if taint.effect() != old.effect() && taint.time_added() == old.time_added() {
        taint.set_time_added(now);
    }
}

/// Copies server-owned metadata from the old object.
fn keep_metadata(new: &mut Object, old: &Object) {
    if new.uid().is_empty() {
        new.set_uid(old.uid());
    }
    if let Some(created) = old.creation_timestamp() {
        new.set_creation_timestamp(Some(created));
    }
    if let Some(deleted) = old.deletion_timestamp() {
        new.set_deletion_timestamp(Some(deleted));
    }
    if let (None, Some(grace)) = (new.deletion_grace(), old.deletion_grace()) {
        new.set_deletion_grace(Some(grace));
    }
}

/// Normalizes an object after validation.
pub fn canonicalize(obj: &mut Object) {
    if let Some(namespace) = obj.downcast_mut::<Namespace>() {
        let name = namespace.name().to_owned();
        namespace.metadata_mut().labels_mut().insert("kubernetes.io/metadata.name", name);
    }
}

fn errors(list: Vec<apimachinery::field::FieldError>) -> Vec<StatusCause> {
    list.into_iter().map(StatusCause::from).collect()
}

/// Converts an Event to the request's group, because each group has its own validation rules.
fn for_validation<'a>(group: &str, s: &'a Struct) -> Cow<'a, Struct> {
    if group == "events.k8s.io" && s.gvk().group != group {
        let gvk = Gvk::new(group, "v1", "Event");
        return Cow::Owned(
            conversion::to_version(s.clone(), &gvk).expect("every Event field exists in both groups"),
        );
    }
    Cow::Borrowed(s)
}

/// Validates a prepared new object. `group` is the request's API group.
pub fn validate_create(info: &ResourceInfo, group: &str, obj: &Object) -> Vec<StatusCause> {
    let Object::Typed(s) = obj else { return Vec::new() };
    let s = for_validation(group, s);
    let gvk = if s.gvk().group == info.hub.group { info.hub.clone() } else { s.gvk() };
    let found = errors(api::validation::validate_create(&gvk, &s));
    if found.is_empty() { policy_validation::compile(&s) } else { found }
}

/// Validates a prepared update. `group` is the request's API group.
pub fn validate_update(
    info: &ResourceInfo,
    group: &str,
    subresource: &str,
    new: &Object,
    old: &Object,
) -> Vec<StatusCause> {
    let (Object::Typed(n), Object::Typed(o)) = (new, old) else { return Vec::new() };
    let (n, o) = (for_validation(group, n), for_validation(group, o));
    let gvk = if n.gvk().group == info.hub.group { info.hub.clone() } else { n.gvk() };
    let mut found = errors(api::validation::validate_update(&gvk, &n, &o, subresource));
    found.extend(csr::validate_certificate(new, old));
    if found.is_empty() && n.at("spec") != o.at("spec") { policy_validation::compile(&n) } else { found }
}

/// Returns the paths that the strategy resets, which the request's field manager therefore cannot own.
pub fn reset_fields(info: &ResourceInfo, subresource: &str) -> apimachinery::managedfields::Set {
    let key = (info.group.as_str(), info.resource.as_str());
    let paths: &[&str] = match (subresource, key) {
        ("status", ("", "pods")) => &["spec", "metadata.deletionTimestamp", "metadata.ownerReferences"],
        ("status", ("apps", "deployments")) => &["spec", "metadata.labels"],
        ("status", _) if api::strategy::status_keeps_metadata(&info.hub.kind) => &["spec", "metadata"],
        ("", (_, "certificatesigningrequests")) => &["spec", "status"],
        ("status", (_, "certificatesigningrequests")) => &["spec", "status.conditions"],
        ("approval", _) => &["spec", "status.certificate"],
        ("finalize", _) => &["status"],
        ("status", _) => &["spec"],
        ("", ("", "nodes")) => &["status"],
        ("", _) if has_status(info) => &["status"],
        _ => &[],
    };
    apimachinery::managedfields::Set::of_fields(paths)
}

/// Returns a 422 with `errors` as its causes, unless there are none.
pub fn reject_invalid(info: &ResourceInfo, name: &str, errors: &[StatusCause]) -> Result<(), ApiError> {
    if errors.is_empty() {
        return Ok(());
    }
    Err(ApiError::invalid(&info.hub.group, &info.hub.kind, name, errors))
}

/// Returns the function that starts the termination of a kind whose first deletion only marks the object.
pub(super) fn terminator(info: &ResourceInfo) -> Option<fn(&mut Object, &DeleteOptions, Time)> {
    match (info.group.as_str(), info.resource.as_str()) {
        ("", "namespaces") => Some(deletion_marks::terminate_namespace),
        ("apiextensions.k8s.io", "customresourcedefinitions") => Some(deletion_marks::terminate_crd),
        _ => None,
    }
}

/// Returns whether `obj` is a Namespace that still has `spec.finalizers`. Only the namespace controller may end this
/// wait, or the contents would be left behind.
pub(super) fn delays_removal(obj: &Object) -> bool {
    obj.downcast::<Namespace>().is_some_and(|namespace| !namespace.spec().finalizers().is_empty())
}

/// Returns the grace period of a first deletion, or `None` if the kind has none (`CheckGracefulDelete`).
pub(super) fn grace_period(obj: &Object, requested: Option<i64>) -> Option<i64> {
    let pod: &Pod = obj.downcast()?;
    if pod.spec().node_name().is_empty() || ["Succeeded", "Failed"].contains(&pod.status().phase()) {
        return Some(0);
    }
    requested.or(pod.spec().termination_grace_period_seconds()).or(Some(0))
}

/// Returns the default policy, or `None` if the kind supports none (`DefaultGarbageCollectionPolicy`).
pub(super) fn default_propagation(info: &ResourceInfo) -> Option<Propagation> {
    match (info.group.as_str(), info.resource.as_str()) {
        ("" | "events.k8s.io", "events") => None,
        ("", "replicationcontrollers") | ("batch", "jobs") => Some(Propagation::Orphan),
        _ => Some(Propagation::Background),
    }
}

/// Releases the allocations of a removed object (`AfterDelete`).
pub(super) async fn after_delete(params: &DeleteParams<'_>, removed: &Object) {
    if let Some(service) = removed.downcast() {
        params.hooks.allocator.release_service(params.ctx, service).await;
    }
}

/// Returns whether a completed deletion responds with the object instead of a Status.
pub(super) fn returns_deleted_object(group: &str, resource: &str) -> bool {
    match group {
        "" => matches!(
            resource,
            "pods"
                | "namespaces"
                | "persistentvolumes"
                | "persistentvolumeclaims"
                | "podtemplates"
                | "resourcequotas"
                | "services"
                | "serviceaccounts"
        ),
        "storage.k8s.io" => matches!(
            resource,
            "storageclasses" | "csidrivers" | "csinodes" | "volumeattachments" | "volumeattributesclasses"
        ),
        "resource.k8s.io" => resource != "devicetaintrules",
        _ => false,
    }
}
