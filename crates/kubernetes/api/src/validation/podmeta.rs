//! Validates the annotations of Pods and Pod templates.

use super::Errors;
use super::affinity::tolerations;
use super::options::{Options, visit};
use super::security::seccomp_annotation;
use apimachinery::field::{FieldError, Path};
use apimachinery::json::Json;
use apimachinery::object::{Struct, Value};
use gocompat::strconv::quote;
use std::collections::BTreeMap;

pub(super) const MIRROR: &str = "kubernetes.io/config.mirror";
const APP_ARMOR: &str = "container.apparmor.security.beta.kubernetes.io/";
const SECCOMP_POD: &str = "seccomp.security.alpha.kubernetes.io/pod";
const SECCOMP_CONTAINER: &str = "container.seccomp.security.alpha.kubernetes.io/";
const TOLERATIONS: &str = "scheduler.alpha.kubernetes.io/tolerations";
const DELETION_COST: &str = "controller.kubernetes.io/pod-deletion-cost";

/// A 32-bit number without plus sign or leading zeros, or nothing.
pub(super) fn valid_deletion_cost(annotations: &BTreeMap<String, String>) -> bool {
    let Some(v) = annotations.get(DELETION_COST) else { return true };
    let first = v.as_bytes().first().copied().unwrap_or(0);
    (first == b'-' || v == "0" || (b'1'..=b'9').contains(&first)) && v.parse::<i32>().is_ok()
}

/// `ValidatePodSpecificAnnotations`
pub(super) fn annotations(out: &mut Errors, holder: &Struct, spec: &Struct, path: &Path, opts: &Options) {
    let a = holder.annotations();
    if let Some(v) = a.get(MIRROR)
        && spec.str_at("nodeName").is_empty()
    {
        let m = "must set spec.nodeName if mirror pod annotation is set";
        out.push(FieldError::invalid(&path.key(MIRROR), v, m));
    }
    if let Some(v) = a.get(TOLERATIONS).filter(|v| !v.is_empty()) {
        toleration_annotation(out, v, path, opts);
    }
    if !opts.allow_invalid_deletion_cost && !valid_deletion_cost(&a) {
        let v = a.get(DELETION_COST).map_or("", String::as_str);
        out.push(FieldError::invalid(&path.key(DELETION_COST), v, "must be a 32bit integer"));
    }
    if let Some(p) = a.get(SECCOMP_POD) {
        seccomp_annotation(out, p, &path.child(SECCOMP_POD));
    }
    for (k, p) in a.iter().filter(|(k, _)| k.starts_with(SECCOMP_CONTAINER)) {
        seccomp_annotation(out, p, &path.child(k));
    }
    let containers = visit(spec, &Path::default());
    for (k, p) in &a {
        let Some(name) = k.strip_prefix(APP_ARMOR) else { continue };
        if !containers.iter().any(|(c, _)| c.str_at("name") == name) {
            out.push(FieldError::invalid(&path.key(k), name, "container not found"));
        }
        let known =
            matches!(p.as_str(), "" | "runtime/default" | "unconfined") || p.starts_with("localhost/");
        if !known {
            let m = format!("invalid AppArmor profile name: {}", quote(p));
            out.push(FieldError::invalid(&path.key(k), p, m));
        }
    }
}

/// Validates the legacy tolerations annotation, whose JSON keys are case-insensitive.
fn toleration_annotation(out: &mut Errors, text: &str, path: &Path, opts: &Options) {
    let mut list: Vec<Struct> = Vec::new();
    match Json::parse(text.as_bytes()) {
        Ok(Json::Arr(items)) => {
            for item in &items {
                let Some(mut t) = Struct::named("core/v1.Toleration") else { return };
                for (k, v) in item.as_obj().into_iter().flatten() {
                    if let Some(f) = ["key", "operator", "value", "effect", "tolerationSeconds"]
                        .iter()
                        .find(|f| f.eq_ignore_ascii_case(k))
                    {
                        t.set(f, Value::from(v));
                    }
                }
                list.push(t);
            }
        }
        Ok(Json::Null) => {}
        Ok(v) => {
            let kind = match v {
                Json::Bool(_) => "bool",
                Json::Str(_) => "string",
                Json::Obj(_) => "object",
                _ => "number",
            };
            let m = format!("json: cannot unmarshal {kind} into Go value of type []core.Toleration");
            out.push(FieldError::invalid(path, TOLERATIONS, m));
            return;
        }
        Err(e) => {
            out.push(FieldError::invalid(path, TOLERATIONS, e.message));
            return;
        }
    }
    tolerations(out, list.iter(), &path.child(TOLERATIONS), opts);
}

/// `ValidatePodSpecificAnnotationUpdates` (upstream goes over maps; here in the order of the keys)
pub(super) fn annotation_updates(out: &mut Errors, new: &Struct, old: &Struct, path: &Path, opts: &Options) {
    let (n, o) = (new.annotations(), old.annotations());
    for k in o.iter().filter(|(k, v)| n.get(*k) != Some(v)).map(|(k, _)| k) {
        if k.starts_with(APP_ARMOR) {
            let m = "may not remove or update AppArmor annotations";
            out.push(FieldError::forbidden(&path.key(k), m));
        }
        if k == MIRROR {
            let m = "may not remove or update mirror pod annotation";
            out.push(FieldError::forbidden(&path.key(k), m));
        }
    }
    for k in n.keys().filter(|k| !o.contains_key(*k)) {
        if k.starts_with(APP_ARMOR) {
            out.push(FieldError::forbidden(&path.key(k), "may not add AppArmor annotations"));
        }
        if k == MIRROR {
            out.push(FieldError::forbidden(&path.key(k), "may not add mirror pod annotation"));
        }
    }
    if let Some(spec) = new.struct_at("spec") {
        annotations(out, new, spec, path, opts);
    }
}

/// `validateSeccompAnnotationsAndFields`, then `validateAppArmorAnnotationsAndFieldsMatchOnCreate`.
pub(super) fn profiles_match(out: &mut Errors, holder: &Struct, spec: &Struct, path: &Path) {
    let a = holder.annotations();
    let seccomp = |out: &mut Errors, key: &str, sc: Option<&Struct>, path: &Path| {
        if let (Some(v), Some(p)) = (a.get(key), sc.and_then(|s| s.struct_at("seccompProfile"))) {
            let same = match p.str_at("type") {
                "RuntimeDefault" => matches!(v.as_str(), "runtime/default" | "docker/default"),
                t => annotation_type(v, t),
            };
            mismatch(out, "seccomp", v, p, same, &path.child("securityContext").child("seccompProfile"));
        }
    };
    seccomp(out, SECCOMP_POD, spec.struct_at("securityContext"), path);
    let containers = visit(spec, path);
    for (c, p) in &containers {
        let key = format!("{SECCOMP_CONTAINER}{}", c.str_at("name"));
        seccomp(out, &key, c.struct_at("securityContext"), p);
    }
    if spec.str_at("os.name") == "windows" {
        return;
    }
    let of_pod = spec.struct_at("securityContext.appArmorProfile");
    for (c, p) in &containers {
        let Some(profile) = c.struct_at("securityContext.appArmorProfile").or(of_pod) else { continue };
        if let Some(v) = a.get(&format!("{APP_ARMOR}{}", c.str_at("name"))) {
            let same = annotation_type(v, profile.str_at("type"));
            let p = p.child("securityContext").child("appArmorProfile");
            mismatch(out, "apparmor", v, profile, same, &p);
        }
    }
}

/// Returns whether an annotation matches the field's profile type. Unknown types are reported elsewhere.
fn annotation_type(annotation: &str, profile_type: &str) -> bool {
    match profile_type {
        "Unconfined" => annotation == "unconfined",
        "RuntimeDefault" => annotation == "runtime/default",
        "Localhost" => annotation.starts_with("localhost/"),
        _ => true,
    }
}

fn mismatch(out: &mut Errors, what: &str, annotation: &str, profile: &Struct, same: bool, path: &Path) {
    if !same {
        let m = format!("{what} type in annotation and field must match");
        out.push(FieldError::forbidden(&path.child("type"), m));
    } else if profile.str_at("type") == "Localhost" {
        let name = annotation.strip_prefix("localhost/").unwrap_or("");
        if !profile.has("localhostProfile") || profile.str_at("localhostProfile") != name {
            let m = format!("{what} profile in annotation and field must match");
            out.push(FieldError::forbidden(&path.child("localhostProfile"), m));
        }
    }
}

/// Labels and annotations of a template.
pub(super) fn template_meta(out: &mut Errors, t: &Struct, path: &Path) {
    let labels = t.struct_at("metadata").map(|m| m.str_map_at("labels")).unwrap_or_default();
    out.extend(apimachinery::meta::validate_labels(&labels, &path.child("labels")));
    out.extend(apimachinery::meta::validate_annotations(&t.annotations(), &path.child("annotations")));
}
