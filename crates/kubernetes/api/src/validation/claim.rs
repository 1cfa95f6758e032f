//! The claim template of an ephemeral volume, and the spec of a claim.

use super::Errors;
use super::resources::quantity_value;
use super::util::{all, label_selector, named, required};
use apimachinery::field::{FieldError, Path};
use apimachinery::meta::{
    is_dns1123_subdomain, name_is_dns_label, name_is_dns_subdomain, validate_annotations, validate_labels,
};
use apimachinery::object::{Struct, Value};

/// `ValidatePersistentVolumeClaimTemplate`
pub(super) fn template(out: &mut Errors, t: &Struct, path: &Path) {
    let p = path.child("metadata");
    if let Some(meta) = t.struct_at("metadata") {
        out.extend(validate_annotations(&meta.str_map_at("annotations"), &p.child("annotations")));
        out.extend(validate_labels(&meta.str_map_at("labels"), &p.child("labels")));
        // In the order of Go's fields.
        const OTHERS: [&str; 13] = [
            "name",
            "generateName",
            "namespace",
            "selfLink",
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "deletionTimestamp",
            "deletionGracePeriodSeconds",
            "ownerReferences",
            "finalizers",
            "managedFields",
        ];
        for f in OTHERS.iter().filter(|f| meta.get(f).is_some()) {
            let name = if *f == "uid" { "uID" } else { f };
            out.push(FieldError::forbidden(&p.child(name), "cannot be set"));
        }
    }
    let empty = Struct::named("core/v1.PersistentVolumeClaimSpec");
    if let Some(s) = t.struct_at("spec").or(empty.as_ref()) {
        spec(out, s, &path.child("spec"));
    }
}

const MODES: &[&str] = &["ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"];

/// `ValidatePersistentVolumeClaimSpec`
pub(super) fn spec(out: &mut Errors, s: &Struct, path: &Path) {
    let modes: Vec<&str> = s.strs_at("accessModes").collect();
    let p = path.child("accessModes");
    if modes.is_empty() {
        out.push(FieldError::required(&p, "at least 1 access mode is required"));
    }
    label_selector(out, s.struct_at("selector"), false, &path.child("selector"));
    for m in modes.iter().filter(|m| !MODES.contains(m)) {
        out.push(FieldError::not_supported(&p, named(m), MODES));
    }
    let others = modes.iter().any(|m| *m != "ReadWriteOncePod" && MODES.contains(m));
    if modes.contains(&"ReadWriteOncePod") && others {
        out.push(FieldError::forbidden(&p, "may not use ReadWriteOncePod with other access modes"));
    }
    let p = path.child("resources").key("storage");
    match s.map_at("resources.requests").and_then(|m| m.get("storage")).and_then(Value::as_quantity) {
        None => out.push(FieldError::required(&p, "")),
        Some(q) if q.sign() <= 0 => {
            out.push(FieldError::invalid(&p, q.as_str(), "must be greater than zero"));
        }
        Some(q) => quantity_value(out, "storage", q, &p),
    }
    let mut class = |name: &str| {
        let v = s.str_at(name);
        if !v.is_empty() {
            all(out, &path.child(name), v, name_is_dns_subdomain(v, false));
        }
    };
    class("storageClassName");
    if s.has("volumeMode") && !matches!(s.str_at("volumeMode"), "Block" | "Filesystem") {
        let p = path.child("volumeMode");
        out.push(FieldError::not_supported(&p, named(s.str_at("volumeMode")), &["Block", "Filesystem"]));
    }
    let (source, reference) = (s.struct_at("dataSource"), s.struct_at("dataSourceRef"));
    if let Some(d) = source {
        data_source(out, d, &path.child("dataSource"));
    }
    if let Some(d) = reference {
        let p = path.child("dataSourceRef");
        data_source(out, d, &p);
        let ns = d.str_at("namespace");
        if !ns.is_empty() {
            all(out, &p.child("namespace"), ns, name_is_dns_label(ns, false));
        }
    }
    if let (Some(a), Some(b)) = (source, reference) {
        let same = ["apiGroup", "kind", "name"].iter().all(|f| a.get(f) == b.get(f));
        let m = if !b.str_at("namespace").is_empty() {
            Some("may not be specified when dataSourceRef.namespace is specified")
        } else {
            (!same).then_some("must match dataSourceRef")
        };
        if let Some(m) = m {
            // Upstream shows the path as the bad value: a struct without exported fields.
            out.push(FieldError::invalid(path, apimachinery::field::BadValue::Raw("{}".into()), m));
        }
    }
    let v = s.str_at("volumeAttributesClassName");
    if !v.is_empty() {
        all(out, &path.child("volumeAttributesClassName"), v, name_is_dns_subdomain(v, false));
    }
}

fn data_source(out: &mut Errors, d: &Struct, path: &Path) {
    required(out, d, "name", path);
    required(out, d, "kind", path);
    let (group, kind) = (d.str_at("apiGroup"), d.str_at("kind"));
    if group.is_empty() && kind != "PersistentVolumeClaim" {
        let m = "must be 'PersistentVolumeClaim' when referencing the default apiGroup";
        out.push(FieldError::invalid(path, kind, m));
    }
    if !group.is_empty() {
        all(out, &path.child("apiGroup"), group, is_dns1123_subdomain(group));
    }
}
