//! `PrepareForCreate` and `PrepareForUpdate` of the registry strategies: resetting status, incrementing the
//! generation and dropping disabled fields. Kinds without a dedicated strategy use the generic one.

mod apps;
mod core;
mod disabled;
mod generic;
mod pod;

pub use generic::normalize_data_sources;

use apimachinery::catalog::Gvk;
use apimachinery::object::{Struct, Value};
use apimachinery::time::Time;

/// Preparation of one kind.
struct Strategy {
    group: &'static str,
    version: &'static str,
    kind: &'static str,
    /// Takes the object and the current time.
    create: fn(&mut Struct, Time),
    /// New object, old object, subresource (`""`, `status`, …).
    update: fn(&mut Struct, &Struct, &str),
}

const fn of(
    group: &'static str,
    version: &'static str,
    kind: &'static str,
    create: fn(&mut Struct, Time),
    update: fn(&mut Struct, &Struct, &str),
) -> Strategy {
    Strategy { group, version, kind, create, update }
}

/// Kinds with a strategy of their own, one line each.
const TABLE: &[Strategy] = &[
    of("", "v1", "ConfigMap", core::create_nothing, core::update_nothing),
    of("", "v1", "Event", core::create_nothing, core::update_nothing),
    of("", "v1", "Namespace", core::create_namespace, core::update_namespace),
    of("", "v1", "Node", core::create_node, core::update_node),
    of("", "v1", "Secret", core::create_nothing, core::update_secret),
    of("", "v1", "Service", core::create_service, core::update_service),
    of("", "v1", "ServiceAccount", core::create_service_account, core::update_service_account),
    of("coordination.k8s.io", "v1", "Lease", core::create_lease, core::update_lease),
    of("events.k8s.io", "v1", "Event", core::create_nothing, core::update_nothing),
    of("", "v1", "Pod", pod::create, pod::update),
    of("apps", "v1", "Deployment", apps::create, apps::update_deployment),
    of("apps", "v1", "ReplicaSet", apps::create, apps::update_replica_set),
];

fn strategy(gvk: &Gvk) -> Option<&'static Strategy> {
    TABLE.iter().find(|s| s.group == gvk.group && s.version == gvk.version && s.kind == gvk.kind)
}

/// Returns the empty object of a built-in kind (`NewFunc`). Upstream converts it from the internal version, in which
/// a few fields are not optional.
pub fn zero_value(gvk: &Gvk) -> Option<Struct> {
    let mut empty = Struct::of_kind(gvk)?;
    if matches!(gvk.kind.as_str(), "Deployment" | "ReplicaSet" | "StatefulSet") {
        empty.set_at("spec.replicas", 0);
    } else if gvk.kind == "DaemonSet" {
        empty.set_at(generic::TEMPLATE_GENERATION, "0");
    }
    Some(empty)
}

/// Prepares a new object. `now` is used for condition timestamps.
pub fn prepare_for_create(gvk: &Gvk, obj: &mut Struct, now: Time) {
    disabled::drop_fields(obj, None);
    match strategy(gvk) {
        Some(s) => (s.create)(obj, now),
        None => generic::create(&gvk.kind, obj, now),
    }
}

/// Prepares an update like `rest.BeforeUpdate`: restores the generation, runs `PrepareForUpdate`, then
/// restores system-managed metadata.
pub fn prepare_for_update(gvk: &Gvk, new: &mut Struct, old: &Struct, subresource: &str) {
    keep(new, old, "metadata.generation");
    disabled::drop_fields(new, Some(old));
    match strategy(gvk) {
        Some(s) => (s.update)(new, old, subresource),
        None => generic::update(&gvk.kind, new, old, subresource),
    }
    if new.uid().is_empty() {
        keep(new, old, "metadata.uid");
    }
    if old.has("metadata.creationTimestamp") {
        keep(new, old, "metadata.creationTimestamp");
    }
    if old.has("metadata.deletionTimestamp") {
        keep(new, old, "metadata.deletionTimestamp");
    }
    if !new.has("metadata.deletionGracePeriodSeconds") {
        keep(new, old, "metadata.deletionGracePeriodSeconds");
    }
}

/// Copies the value at a path, or its absence, from the old object.
fn keep(new: &mut Struct, old: &Struct, path: &str) {
    let value = match old.struct_at(path) {
        Some(s) => Some(Value::from(s.clone())),
        None => old.has(path).then(|| old.at(path).cloned()).flatten(),
    };
    match value {
        Some(v) => {
            new.set_at(path, v);
        }
        None => {
            new.remove_at(path);
        }
    }
}

/// Returns whether an update of a kind's status ignores its labels, annotations, finalizers and owners.
pub fn status_keeps_metadata(kind: &str) -> bool {
    matches!(
        kind,
        "APIService"
            | "CSINode"
            | "DeviceTaintRule"
            | "FlowSchema"
            | "PodCertificateRequest"
            | "PriorityLevelConfiguration"
            | "ResourceClaim"
            | "ServiceCIDR"
            | "StorageVersionMigration"
            | "ValidatingAdmissionPolicy"
            | "VolumeAttachment"
    )
}

/// Restores the metadata that a status update may not change (`ResetObjectMetaForStatus`).
fn keep_meta_for_status(new: &mut Struct, old: &Struct) {
    for f in [
        "deletionTimestamp",
        "generation",
        "selfLink",
        "labels",
        "annotations",
        "finalizers",
        "ownerReferences",
    ] {
        keep(new, old, &format!("metadata.{f}"));
    }
}

/// Whether two objects agree at a path (nil and empty lists and maps are equal).
fn same(a: &Struct, b: &Struct, path: &str) -> bool {
    let empty = |v: Option<&Value>| match v {
        None => true,
        Some(Value::List(l)) => l.is_empty(),
        Some(Value::Map(m)) => m.is_empty(),
        _ => false,
    };
    match (a.struct_at(path), b.struct_at(path)) {
        (Some(x), Some(y)) => x == y,
        (Some(x), None) | (None, Some(x)) => *x == Struct::new(x.type_id()),
        (None, None) => {
            let (x, y) = (a.at(path), b.at(path));
            x == y || (empty(x) && empty(y))
        }
    }
}
