//! Per-kind validation, with upstream's field paths, messages and error order (`pkg/apis/*/validation`). It
//! runs on the versioned objects, since there are no internal types here.
//!
//! [`checked`] reports how completely each kind is validated.

mod affinity;
mod apps;
mod certificates;
mod claim;
mod containers;
mod core;
mod declarative;
mod env;
mod event;
mod lease;
mod migration;
mod node;
mod options;
mod pod;
mod podmeta;
mod podspec;
mod podstatus;
mod probes;
mod projected;
mod resize;
mod resources;
mod security;
mod service;
mod table_driven;
mod util;
mod volumes;
mod volumes_legacy;

use apimachinery::catalog::{Gvk, by_kind};
use apimachinery::field::{FieldError, Path};
use apimachinery::meta::{name_is_path_segment, validate_object_meta, validate_object_meta_update};
use apimachinery::object::Struct;
use apimachinery::schema::schema;

/// Validation errors, in upstream's order.
pub type Errors = Vec<FieldError>;

/// Rules of one kind: the strategy's `Validate` and `ValidateUpdate`.
struct Rules {
    group: &'static str,
    version: &'static str,
    kind: &'static str,
    create: fn(&Struct) -> Errors,
    /// New object, old object, subresource (`""`, `status`, …).
    update: fn(&Struct, &Struct, &str) -> Errors,
}

const fn of(
    group: &'static str,
    version: &'static str,
    kind: &'static str,
    create: fn(&Struct) -> Errors,
    update: fn(&Struct, &Struct, &str) -> Errors,
) -> Rules {
    Rules { group, version, kind, create, update }
}

/// All kinds whose own fields are checked, one line each.
const TABLE: &[Rules] = &[
    of("", "v1", "ConfigMap", core::create_config_map, core::update_config_map),
    of("", "v1", "Event", event::create, event::update),
    of("", "v1", "Namespace", core::create_namespace, core::update_namespace),
    of("", "v1", "Node", node::create, node::update),
    of("", "v1", "Secret", core::create_secret, core::update_secret),
    of("", "v1", "Service", service::create, service::update),
    of("", "v1", "ServiceAccount", core::create_service_account, core::update_service_account),
    of("coordination.k8s.io", "v1", "Lease", lease::create, lease::update),
    of("events.k8s.io", "v1", "Event", event::create, event::update),
    of("", "v1", "Pod", pod::create, pod::update),
    of("apps", "v1", "Deployment", apps::create_deployment, apps::update_deployment),
    of("apps", "v1", "ReplicaSet", apps::create_replica_set, apps::update_replica_set),
    of("storagemigration.k8s.io", "v1", "StorageVersionMigration", migration::create, migration::update),
];

fn rules(gvk: &Gvk) -> Option<&'static Rules> {
    TABLE.iter().find(|r| r.group == gvk.group && r.version == gvk.version && r.kind == gvk.kind)
}

/// How completely a kind is validated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coverage {
    /// The kind has a full port of upstream's validation.
    Full,
    /// Only common mistakes are detected.
    Common,
    /// Only the structure and `ObjectMeta`.
    Structure,
}

/// Returns how completely a kind is validated.
pub fn checked(gvk: &Gvk) -> Coverage {
    if rules(gvk).is_some() {
        return Coverage::Full;
    }
    let ty = schema().kind(&gvk.group, &gvk.version, &gvk.kind);
    if ty.is_some_and(|t| table_driven::has(t.id)) { Coverage::Common } else { Coverage::Structure }
}

fn namespaced(gvk: &Gvk) -> bool {
    by_kind(gvk).is_none_or(|r| r.namespaced)
}

/// Validates a new object like `rest.BeforeCreate`: the kind's rules, metadata if they pass, then the declarative
/// rules.
pub fn validate_create(gvk: &Gvk, obj: &Struct) -> Errors {
    let namespaced = namespaced(gvk);
    let mut out = rules(gvk).map_or_else(|| table_driven::create(obj, namespaced), |r| (r.create)(obj));
    if out.is_empty() {
        out = validate_object_meta(obj, namespaced, name_is_path_segment, &Path::new("metadata"));
    }
    declarative::validate(&mut out, &gvk.kind, obj, None);
    out
}

/// Validates an update like `rest.BeforeUpdate`: metadata, the kind's rules, then the declarative rules.
pub fn validate_update(gvk: &Gvk, new: &Struct, old: &Struct, subresource: &str) -> Errors {
    let path = Path::new("metadata");
    let mut out = validate_object_meta(new, namespaced(gvk), name_is_path_segment, &path);
    out.extend(validate_object_meta_update(new, old, &path));
    out.extend(match rules(gvk) {
        Some(r) => (r.update)(new, old, subresource),
        None => table_driven::update(new, old, namespaced(gvk), subresource),
    });
    declarative::validate(&mut out, &gvk.kind, new, Some(old));
    out
}
