//! Validation of names and `ObjectMeta` (`k8s.io/apimachinery/pkg/api/validation`).

mod names;

pub use names::*;

use crate::field::{BadValue, FieldError, Path};
use crate::json::Json;
use crate::object::{Struct, Value};
use crate::types::List;
use crate::types::metav1::{Condition, ObjectMeta};
use gocompat::strconv::quote;
use std::collections::BTreeMap;

/// Maximum total size of an object's annotations, in bytes.
pub(crate) const TOTAL_ANNOTATION_SIZE_LIMIT: usize = 256 * 1024;

/// Formats a value of a named Go string type, which upstream prints as JSON.
fn named(s: &str) -> BadValue {
    BadValue::Raw(Json::Str(s.to_owned()).to_text())
}

/// Validates label keys and values.
pub fn validate_labels(labels: &BTreeMap<String, String>, path: &Path) -> Vec<FieldError> {
    label_errors(labels.iter().map(|(k, v)| (k.as_str(), v.as_str())), path)
}

fn label_errors<'a>(labels: impl Iterator<Item = (&'a str, &'a str)>, path: &Path) -> Vec<FieldError> {
    let mut out = Vec::new();
    for (k, v) in labels {
        out.extend(is_qualified_name(k).into_iter().map(|m| FieldError::invalid(path, k, m)));
        out.extend(is_valid_label_value(v).into_iter().map(|m| FieldError::invalid(path, v, m)));
    }
    out
}

/// Validates annotation keys and the total size.
pub fn validate_annotations(annotations: &BTreeMap<String, String>, path: &Path) -> Vec<FieldError> {
    annotation_errors(annotations.iter().map(|(k, v)| (k.as_str(), v.as_str())), path)
}

fn annotation_errors<'a>(
    annotations: impl Iterator<Item = (&'a str, &'a str)>,
    path: &Path,
) -> Vec<FieldError> {
    let (mut out, mut total) = (Vec::new(), 0);
    for (k, v) in annotations {
        total += k.len() + v.len();
        out.extend(is_qualified_name(&k.to_lowercase()).into_iter().map(|m| FieldError::invalid(path, k, m)));
    }
    if total > TOTAL_ANNOTATION_SIZE_LIMIT {
        out.push(FieldError::too_long(path, TOTAL_ANNOTATION_SIZE_LIMIT as i64));
    }
    out
}

/// Validates a `meta/v1.LabelSelector`.
pub fn validate_label_selector(s: &Struct, path: &Path) -> Vec<FieldError> {
    let mut out = validate_labels(&s.str_map_at("matchLabels"), &path.child("matchLabels"));
    for (i, e) in s.structs_at("matchExpressions").enumerate() {
        let p = path.child("matchExpressions").index(i);
        let values: Vec<&str> = e.strs_at("values").collect();
        match e.str_at("operator") {
            "In" | "NotIn" => {
                if values.is_empty() {
                    out.push(FieldError::required(
                        &p.child("values"),
                        "must be specified when `operator` is 'In' or 'NotIn'",
                    ));
                }
            }
            "Exists" | "DoesNotExist" => {
                if !values.is_empty() {
                    out.push(FieldError::forbidden(
                        &p.child("values"),
                        "may not be specified when `operator` is 'Exists' or 'DoesNotExist'",
                    ));
                }
            }
            o => {
                let m = "not a valid selector operator";
                out.push(FieldError::invalid(&p.child("operator"), named(o), m));
            }
        }
        let key = e.str_at("key");
        out.extend(is_qualified_name(key).into_iter().map(|m| FieldError::invalid(&p.child("key"), key, m)));
        for (i, v) in values.iter().enumerate() {
            let p = p.child("values").index(i);
            out.extend(is_valid_label_value(v).into_iter().map(|m| FieldError::invalid(&p, *v, m)));
        }
    }
    out
}

fn validate_owner_references(refs: &[Value], path: &Path) -> Vec<FieldError> {
    let mut out = Vec::new();
    let mut controller: Option<String> = None;
    for (i, r) in refs.iter().filter_map(Value::as_struct).enumerate() {
        let element = path.index(i);
        let av = r.str_at("apiVersion");
        // An apiVersion with more than one slash is invalid.
        let version = av.split_once('/').map_or(av, |(_, v)| if v.contains('/') { "" } else { v });
        if version.is_empty() && !av.is_empty() {
            let m = "must be <group>/<version> or <version>";
            out.push(FieldError::invalid(&element.child("apiVersion"), av, m));
        }
        for f in ["apiVersion", "kind", "name", "uid"] {
            if r.str_at(f).is_empty() {
                out.push(FieldError::required(&element.child(f), "must not be empty"));
            }
        }
        if av == "v1" && r.str_at("kind") == "Event" {
            out.push(FieldError::invalid(&element, r, "/v1, Kind=Event is disallowed from being an owner"));
        }
        if r.bool_at("controller") == Some(true) {
            let name = format!("{}/{}", r.str_at("kind"), r.str_at("name"));
            match &controller {
                Some(first) => out.push(FieldError::invalid(
                    path,
                    &Value::List(refs.to_vec()),
                    format!(
                        "Only one reference can have Controller set to true. Found \"true\" in references for {first} and {name}"
                    ),
                )),
                None => controller = Some(name),
            }
        }
    }
    out
}

/// Validates the conditions of a status (`ValidateConditions`).
pub fn validate_conditions(conditions: List<Condition>, path: &Path) -> Vec<FieldError> {
    let (mut out, mut seen) = (Vec::new(), Vec::new());
    for (i, c) in conditions.iter().enumerate() {
        let at = |field: &str| path.index(i).child(field);
        let (kind, reason) = (c.r#type(), c.reason());
        if seen.contains(&kind) {
            out.push(FieldError::duplicate(&path.index(i), kind));
        }
        seen.push(kind);
        match kind {
            "" => out.push(FieldError::required(&at("type"), "is required")),
            _ => out.extend(
                is_qualified_name(kind).into_iter().map(|m| FieldError::invalid(&at("type"), kind, m)),
            ),
        }
        const STATUSES: [&str; 3] = ["False", "True", "Unknown"];
        match c.status() {
            "" => out.push(FieldError::required(&at("status"), "")),
            status if STATUSES.contains(&status) => {}
            status => out.push(FieldError::not_supported(&at("status"), named(status), &STATUSES)),
        }
        if c.observed_generation() < 0 {
            out.push(FieldError::invalid(
                &at("observedGeneration"),
                c.observed_generation(),
                "must be greater than or equal to zero",
            ));
        }
        if c.last_transition_time().is_none() {
            out.push(FieldError::required(&at("lastTransitionTime"), ""));
        }
        match reason {
            "" => out.push(FieldError::required(&at("reason"), "")),
            _ => out.extend(reason_error(reason).map(|m| FieldError::invalid(&at("reason"), reason, m))),
        }
        for (field, value, most) in [("reason", reason, 1024), ("message", c.message(), 32 * 1024)] {
            if value.len() > most {
                out.push(FieldError::too_long(&at(field), most as i64));
            }
        }
    }
    out
}

fn reason_error(reason: &str) -> Option<String> {
    let valid = reason.starts_with(|c: char| c.is_ascii_alphabetic())
        && reason.bytes().all(|c| c.is_ascii_alphanumeric() || b"_,:".contains(&c))
        && !reason.ends_with([',', ':']);
    let message = "a condition reason must start with alphabetic character, optionally followed by a string of \
                   alphanumeric characters or '_,:', and must end with an alphanumeric character or '_'";
    let examples = ["my_name", "MY_NAME", "MyName", "ReasonA,ReasonB", "ReasonA:ReasonB"];
    (!valid).then(|| regex_error(message, "[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?", &examples))
}

/// `ValidateFinalizers`
pub(crate) fn validate_finalizers(finalizers: &[Value], path: &Path) -> Vec<FieldError> {
    let mut out = Vec::new();
    let names: Vec<&str> = finalizers.iter().filter_map(Value::as_str).collect();
    for n in &names {
        out.extend(is_qualified_name(n).into_iter().map(|m| FieldError::invalid(path, *n, m)));
    }
    if names.contains(&"orphan") && names.contains(&"foregroundDeletion") {
        out.push(FieldError::invalid(
            path,
            &Value::List(finalizers.to_vec()),
            "finalizer orphan and foregroundDeletion cannot be both set",
        ));
    }
    out
}

fn validate_managed_fields(meta: &Struct, path: &Path) -> Vec<FieldError> {
    let mut out = Vec::new();
    for (i, m) in meta.structs_at("managedFields").enumerate() {
        let p = path.index(i);
        match m.str_at("operation") {
            "Apply" | "Update" => {}
            "" => out.push(FieldError::required(&p.child("operation"), "must not be empty")),
            op => out.push(FieldError::not_supported(&p.child("operation"), named(op), &["Apply", "Update"])),
        }
        let ft = m.str_at("fieldsType");
        if !ft.is_empty() && ft != "FieldsV1" {
            out.push(FieldError::invalid(&p.child("fieldsType"), ft, "must be `FieldsV1`"));
        }
        out.extend(validate_field_manager(m.str_at("manager"), &p.child("manager")));
        if m.str_at("subresource").len() > 256 {
            out.push(FieldError::too_long(&p.child("subresource"), 256));
        }
    }
    out
}

/// `ValidateFieldManager`: at most 128 bytes, printable.
pub(crate) fn validate_field_manager(manager: &str, path: &Path) -> Vec<FieldError> {
    let mut out = Vec::new();
    if manager.len() > 128 {
        out.push(FieldError::too_long(path, 128));
    }
    for (i, c) in manager.char_indices() {
        // Outside printable ASCII, Go escapes exactly the non-printable characters.
        if !matches!(c, ' '..='~') && quote(c.encode_utf8(&mut [0; 4])).starts_with("\"\\") {
            let detail = format!("invalid character U+{:04X} (at position {i})", c as u32);
            out.push(FieldError::invalid(path, manager, detail));
        }
    }
    out
}

/// Validates the metadata of a new object or template.
pub fn validate_object_meta(obj: &Struct, namespaced: bool, name_fn: NameFn, path: &Path) -> Vec<FieldError> {
    let Some(meta) = metadata(obj) else { return Vec::new() };
    let meta = &meta;
    let mut out = Vec::new();
    let generate = meta.str_at("generateName");
    if !generate.is_empty() {
        out.extend(
            name_fn(generate, true)
                .into_iter()
                .map(|m| FieldError::invalid(&path.child("generateName"), generate, m)),
        );
    }
    let name = meta.str_at("name");
    if name.is_empty() {
        out.push(FieldError::required(&path.child("name"), "name or generateName is required"));
    } else {
        out.extend(
            name_fn(name, false).into_iter().map(|m| FieldError::invalid(&path.child("name"), name, m)),
        );
    }
    let ns = meta.str_at("namespace");
    let p = path.child("namespace");
    match (namespaced, ns.is_empty()) {
        (true, true) => out.push(FieldError::required(&p, "")),
        (true, false) => {
            out.extend(name_is_dns_label(ns, false).into_iter().map(|m| FieldError::invalid(&p, ns, m)))
        }
        (false, false) => out.push(FieldError::forbidden(&p, "not allowed on this type")),
        (false, true) => {}
    }
    let generation = meta.int_at("generation").unwrap_or(0);
    if generation < 0 {
        out.push(FieldError::invalid(
            &path.child("generation"),
            generation,
            "must be greater than or equal to 0",
        ));
    }
    out.extend(label_errors(obj.metadata().labels().iter(), &path.child("labels")));
    out.extend(annotation_errors(obj.metadata().annotations().iter(), &path.child("annotations")));
    out.extend(validate_owner_references(meta.list_at("ownerReferences"), &path.child("ownerReferences")));
    out.extend(validate_finalizers(meta.list_at("finalizers"), &path.child("finalizers")));
    out.extend(validate_managed_fields(meta, &path.child("managedFields")));
    out
}

fn metadata(obj: &Struct) -> Option<Struct> {
    if let Some(m) = obj.struct_at("metadata") {
        return Some(m.clone());
    }
    obj.field("metadata").map(|_| Struct::new(ObjectMeta::TYPE))
}

/// Validates a metadata change against the old object.
pub fn validate_object_meta_update(new: &Struct, old: &Struct, path: &Path) -> Vec<FieldError> {
    let typed = new.metadata();
    let (Some(new), Some(old)) = (metadata(new), metadata(old)) else { return Vec::new() };
    let mut out = Vec::new();
    if old.has("deletionTimestamp") {
        let before: Vec<&str> = old.strs_at("finalizers").collect();
        let mut extra: Vec<&str> = new.strs_at("finalizers").filter(|f| !before.contains(f)).collect();
        extra.sort_unstable();
        extra.dedup();
        if !extra.is_empty() {
            let list: Vec<String> = extra.iter().map(|e| quote(e)).collect();
            out.push(FieldError::forbidden(
                &path.child("finalizers"),
                format!(
                    "no new finalizers can be added if the object is being deleted, found new finalizers []string{{{}}}",
                    list.join(", ")
                ),
            ));
        }
    }
    if new.str_at("resourceVersion").is_empty() {
        out.push(FieldError::invalid(&path.child("resourceVersion"), "", "must be specified for an update"));
    }
    let (g, before) = (new.int_at("generation").unwrap_or(0), old.int_at("generation").unwrap_or(0));
    if g < 0 {
        out.push(FieldError::invalid(&path.child("generation"), g, "must be greater than or equal to 0"));
    }
    if g < before {
        out.push(FieldError::invalid(&path.child("generation"), g, "must not be decremented"));
    }
    for f in
        ["name", "namespace", "uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds"]
    {
        let mut error = validate_immutable(new.at(f), old.at(f), &path.child(f));
        if let Some(e) = error.as_mut().filter(|_| f == "uid") {
            e.bad_value = named(new.str_at(f));
        }
        out.extend(error);
    }
    out.extend(label_errors(typed.labels().iter(), &path.child("labels")));
    out.extend(annotation_errors(typed.annotations().iter(), &path.child("annotations")));
    out.extend(validate_owner_references(new.list_at("ownerReferences"), &path.child("ownerReferences")));
    out.extend(validate_managed_fields(&new, &path.child("managedFields")));
    out
}

/// Reports an error if an immutable field changed.
pub fn validate_immutable(new: Option<&Value>, old: Option<&Value>, path: &Path) -> Option<FieldError> {
    let empty = |v: Option<&Value>| match v {
        None => true,
        Some(Value::List(l)) => l.is_empty(),
        Some(Value::Map(m)) => m.is_empty(),
        _ => false,
    };
    let equal = new == old || (empty(new) && empty(old));
    (!equal).then(|| FieldError::invalid(path, new, "field is immutable"))
}
