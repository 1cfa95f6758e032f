//! The create and update strategies of built-in resources. The per-kind rules are in the `api` crate.

use super::{ResourceInfo, policy_validation};
use apimachinery::catalog::Gvk;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::object::Struct;
use std::borrow::Cow;
use std::collections::BTreeMap;
use storage::{Object, conversion};

/// Returns whether a PUT creates a missing object.
pub fn allow_create_on_update(info: &ResourceInfo) -> bool {
    matches!(
        (info.group.as_str(), info.resource.as_str()),
        ("node.k8s.io", "runtimeclasses")
            | ("rbac.authorization.k8s.io", _)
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
                | ("resource.k8s.io", "resourcepoolstatusrequests")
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
        api::strategy::prepare_for_create(&info.hub, s, apimachinery::time::Time::from_unix(unix_seconds));
    }
}

/// Runs the kind's `PrepareForUpdate` and restores server-owned metadata.
pub fn before_update(info: &ResourceInfo, subresource: &str, new: &mut Object, old: &Object) {
    if let (Object::Typed(n), Object::Typed(o)) = (new, old) {
        api::strategy::prepare_for_update(&info.hub, n, o, subresource);
    }
}

/// Copies server-owned metadata from the old object.
pub fn keep_metadata(new: &mut Object, old: &Object) {
    if new.uid().is_empty() {
        new.copy_from(old, "metadata.uid");
    }
    for path in ["metadata.creationTimestamp", "metadata.deletionTimestamp"] {
        if old.time_at(path).is_some() {
            new.copy_from(old, path);
        }
    }
    if old.deletion_grace().is_some() && new.deletion_grace().is_none() {
        new.copy_from(old, "metadata.deletionGracePeriodSeconds");
    }
}

/// Normalizes an object after validation.
pub fn canonicalize(info: &ResourceInfo, obj: &mut Object) {
    if info.group.is_empty()
        && info.resource == "namespaces"
        && let Object::Typed(s) = obj
    {
        let mut labels: BTreeMap<String, String> = s.labels();
        labels.insert("kubernetes.io/metadata.name".into(), s.name().to_owned());
        s.set_at("metadata.labels", labels);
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
    let found = errors(api::validation::validate_update(&gvk, &n, &o, subresource));
    if found.is_empty() && n.at("spec") != o.at("spec") { policy_validation::compile(&n) } else { found }
}

/// Returns the paths that the strategy resets, which the request's field manager therefore cannot own.
pub fn reset_fields(info: &ResourceInfo, subresource: &str) -> apimachinery::managedfields::Set {
    let key = (info.group.as_str(), info.resource.as_str());
    let paths: &[&str] = match (subresource, key) {
        ("status", ("", "pods")) => &["spec", "metadata.deletionTimestamp", "metadata.ownerReferences"],
        ("status", ("apps", "deployments")) => &["spec", "metadata.labels"],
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
