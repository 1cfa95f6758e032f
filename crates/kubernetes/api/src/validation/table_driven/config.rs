//! Validation of RBAC, quotas, LimitRanges, volumes, PriorityClasses and CRDs.

use super::super::util::{all, named, non_negative_quantity, one_of, required_one_of};
use super::super::{Errors, claim as claims, resources};
use super::{is_stored, part, shown};
use crate::internal;
use crate::resources::{ResourceList, list_at};
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::json::Json;
use apimachinery::meta::{
    is_dns1035_label, is_dns1123_subdomain, is_path_segment_name, is_qualified_name, name_is_dns_subdomain,
};
use apimachinery::object::{Struct, Value};
use apimachinery::quantity::Quantity;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::PersistentVolumeClaim;
use collect::CollectTree;
use std::collections::BTreeSet;

const RBAC: &str = "rbac.authorization.k8s.io";

pub(super) fn role(out: &mut Errors, s: &Struct, _: &Path) {
    let namespaced = s.ty().go_name() == "Role";
    for (i, r) in s.structs_at("rules").enumerate() {
        let p = Path::new("rules").index(i);
        let empty = |f: &str| r.list_at(f).is_empty();
        if !empty("nonResourceURLs") {
            let p = p.child("nonResourceURLs");
            if namespaced {
                let m = "namespaced rules cannot apply to non-resource URLs";
                out.push(FieldError::invalid(&p, shown(r, "nonResourceURLs"), m));
            }
            if !(empty("apiGroups") && empty("resources") && empty("resourceNames")) {
                let m = "rules cannot apply to both regular resources and non-resource URLs";
                out.push(FieldError::invalid(&p, shown(r, "nonResourceURLs"), m));
            }
            continue;
        }
        for (f, m) in [
            ("apiGroups", "resource rules must supply at least one api group"),
            ("resources", "resource rules must supply at least one resource"),
        ] {
            if empty(f) {
                out.push(FieldError::required(&p.child(f), m));
            }
        }
    }
}

fn supported(out: &mut Errors, value: &str, valid: &[&str], path: &Path) {
    if !valid.contains(&value) {
        out.push(FieldError::not_supported(path, value, valid));
    }
}

pub(super) fn binding(out: &mut Errors, s: &Struct, _: &Path) {
    let namespaced = s.ty().go_name() == "RoleBinding";
    let p = Path::new("roleRef");
    supported(out, s.str_at("roleRef.apiGroup"), &[RBAC], &p.child("apiGroup"));
    let kinds: &[&str] = if namespaced { &["Role", "ClusterRole"] } else { &["ClusterRole"] };
    supported(out, s.str_at("roleRef.kind"), kinds, &p.child("kind"));
    let role = s.str_at("roleRef.name");
    all(out, &p.child("name"), role, is_path_segment_name(role));
    for (i, who) in s.structs_at("subjects").enumerate() {
        let p = Path::new("subjects").index(i);
        let (name, group) = (who.str_at("name"), who.str_at("apiGroup"));
        match who.str_at("kind") {
            "ServiceAccount" => {
                if !name.is_empty() {
                    all(out, &p.child("name"), name, name_is_dns_subdomain(name, false));
                }
                supported(out, group, &[""], &p.child("apiGroup"));
                if !namespaced && who.str_at("namespace").is_empty() {
                    out.push(FieldError::required(&p.child("namespace"), ""));
                }
            }
            "User" | "Group" => supported(out, group, &[RBAC], &p.child("apiGroup")),
            kind => supported(out, kind, &["ServiceAccount", "User", "Group"], &p.child("kind")),
        }
    }
}

pub(super) fn device_taint(out: &mut Errors, s: &Struct, path: &Path) {
    let (key, value) = (s.str_at("key"), s.str_at("value"));
    all(out, &path.child("key"), key, is_qualified_name(key));
    all(out, &path.child("value"), value, apimachinery::meta::is_valid_label_value(value));
}

const MOST: i64 = 1_000_000_000;
/// Names and values of the system PriorityClasses.
const SYSTEM: [(&str, i64); 2] =
    [("system-node-critical", 2_000_001_000), ("system-cluster-critical", 2_000_000_000)];

pub(super) fn priority_update(out: &mut Errors, new: &Struct, old: &Struct) {
    if new.int_at("value") != old.int_at("value") {
        out.push(FieldError::forbidden(&Path::new("value"), "may not be changed in an update."));
    }
}

pub(super) fn priority(out: &mut Errors, s: &Struct, _: &Path) {
    if is_stored(s) {
        return;
    }
    let policy = s.str_at("preemptionPolicy");
    if s.has("preemptionPolicy") {
        required_one_of(out, policy, &["PreemptLowerPriority", "Never"], &Path::new("preemptionPolicy"));
    }
    let (name, value) = (s.name(), s.int_at("value").unwrap_or(0));
    if name.starts_with("system-") {
        let why = match SYSTEM.iter().find(|c| c.0 == name) {
            None => format!("{name} is not a known system priority class"),
            Some(c) if c.1 != value => format!("value of {name} PriorityClass must be {}", c.1),
            Some(_) if s.bool_at("globalDefault") == Some(true) => {
                format!("globalDefault of {name} PriorityClass must be false")
            }
            Some(_) => return,
        };
        let m = format!(
            "priority class names with 'system-' prefix are reserved for system use only. error: {why}"
        );
        out.push(FieldError::forbidden(&Path::new("metadata").child("name"), m));
    } else if value > MOST {
        let m = format!("maximum allowed value of a user defined priority is {MOST}");
        out.push(FieldError::forbidden(&Path::new("value"), m));
    }
}

pub(super) fn limit_range(out: &mut Errors, s: &Struct, _: &Path) {
    let mut kinds = Vec::new();
    for (i, item) in s.structs_at("spec.limits").enumerate() {
        let path = Path::new("spec").child("limits").index(i);
        let (kind, p) = (item.str_at("type"), path.child("type"));
        let wrong = |m: String| FieldError::invalid(&p, named(kind), m);
        let found = is_qualified_name(kind);
        if found.is_empty()
            && !kind.contains('/')
            && !matches!(kind, "Pod" | "Container" | "PersistentVolumeClaim")
        {
            out.push(wrong("must be a standard limit type or fully qualified".to_owned()));
        }
        out.extend(found.into_iter().map(wrong));
        if kinds.contains(&kind) {
            out.push(FieldError::duplicate(&p, named(kind)));
        }
        kinds.push(kind);
        limits(out, item, &path);
    }
}

fn limits(out: &mut Errors, s: &Struct, path: &Path) {
    let kind = s.str_at("type");
    let pod = kind == "Pod";
    for f in ["default", "defaultRequest"].iter().filter(|f| pod && !list_at(s, f).is_empty()) {
        out.push(FieldError::forbidden(&path.child(f), "may not be specified when `type` is 'Pod'"));
    }
    let of = |f: &str| if pod && f.starts_with("default") { ResourceList::new() } else { list_at(s, f) };
    let (min, max, limit, request) = (of("min"), of("max"), of("default"), of("defaultRequest"));
    for f in ["max", "min", "default", "defaultRequest", "maxLimitRequestRatio"] {
        for name in of(f).keys() {
            let p = path.child(f).key(name);
            if matches!(kind, "Pod" | "Container") {
                resources::container_resource_name(out, name, &p);
            } else {
                resources::resource_name(out, name, &p);
            }
        }
    }
    let storage = |l: &ResourceList| l.contains_key("storage");
    if kind == "PersistentVolumeClaim" && !storage(&min) && !storage(&max) {
        let m = "either minimum or maximum storage value is required, but neither was provided";
        out.push(FieldError::required(&path.child("limits"), m));
    }
    let names: BTreeSet<&String> =
        [&min, &max, &limit, &request].iter().flat_map(|l| l.keys()).collect_tree();
    for k in names {
        // The smaller, the greater, their names; the field and which of both the message shows.
        let mut fits =
            |a: Option<&Quantity>, b: Option<&Quantity>, names: (&str, &str), field: &str, first: bool| {
                if let (Some(a), Some(b)) = (a, b)
                    && a > b
                {
                    let m = format!("{} {} is greater than {} {}", names.0, a.as_str(), names.1, b.as_str());
                    let v = BadValue::Raw(Json::from(if first { a } else { b }.as_str()).to_text());
                    out.push(FieldError::invalid(&path.child(field).key(k), v, m));
                }
            };
        let (lo, hi, d, r) = (min.get(k), max.get(k), limit.get(k), request.get(k));
        fits(lo, hi, ("min value", "max value"), "min", true);
        fits(lo, r, ("min value", "default request value"), "defaultRequest", false);
        fits(r, hi, ("default request value", "max value"), "defaultRequest", true);
        fits(r, d, ("default request value", "default limit value"), "defaultRequest", true);
        fits(lo, d, ("min value", "default value"), "default", true);
        fits(d, hi, ("default value", "max value"), "default", false);
    }
}

pub(super) fn claim(out: &mut Errors, s: &Struct, _: &Path) {
    let none = Struct::named("core/v1.PersistentVolumeClaimSpec");
    if let Some(spec) = s.struct_at("spec").or(none.as_ref()) {
        claims::spec(out, spec, &Path::new("spec"));
    }
}

/// A claim's spec is immutable, except for expanding a bound claim and first setting its volume or class.
pub(super) fn claim_update(out: &mut Errors, new: &Struct, old: &Struct) {
    let [new, old] = [new, old].map(|claim| claim.downcast::<PersistentVolumeClaim>().or_zero());
    let size = |claim: &PersistentVolumeClaim| claim.spec().resources().requests().get("storage").cloned();
    let (mut before, mut changed) = (old.spec().clone(), new.spec().clone());
    if before.volume_name().is_empty() {
        before.set_volume_name(changed.volume_name());
    }
    if before.storage_class_name().is_none() {
        changed.set_storage_class_name(None::<&str>);
    }
    if new.status().phase() == "Bound" {
        changed.set_volume_attributes_class_name(before.volume_attributes_class_name());
        if let Some(size) = size(old).filter(|_| !changed.resources().requests().is_empty()) {
            changed.resources_mut().requests_mut().insert("storage", size);
        }
    }
    if changed != before {
        let d = apimachinery::diff::unified(
            &internal::pretty(before.as_struct()),
            &internal::pretty(changed.as_struct()),
        );
        let m = format!(
            "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n{d}"
        );
        out.push(FieldError::forbidden(&Path::new("spec"), m));
    }
    let path = Path::new("spec").child("resources").child("requests").child("storage");
    let zero = || Quantity::from_canonical("0".into());
    let of = |size: Option<Quantity>| size.unwrap_or_else(zero);
    let capacity = old.status().capacity().get("storage").cloned();
    if of(size(new)) < of(size(old)) && of(size(new)) <= of(capacity) {
        out.push(FieldError::forbidden(&path, "field can not be less than status.capacity"));
    }
}

pub(super) fn capacity(out: &mut Errors, s: &Struct, path: &Path) {
    let p = path.child("capacity");
    let list = list_at(s, "capacity");
    if list.is_empty() {
        out.push(FieldError::required(&p, ""));
    }
    if !list.contains_key("storage") || list.len() > 1 {
        let v = s.at("capacity").map_or(BadValue::Raw("null".into()), BadValue::from);
        out.push(FieldError::not_supported(&p, v, &["storage"]));
    }
    for (k, q) in &list {
        let p = p.key(k);
        non_negative_quantity(out, q, &p);
        if q.sign() <= 0 {
            out.push(FieldError::invalid(&p, q.as_str(), "must be greater than zero"));
        }
    }
}

/// Upstream validates the volume twice. Its source is immutable.
pub(super) fn volume_update(out: &mut Errors, new: &Struct, old: &Struct) {
    let source = |s: &Struct| {
        let mut only = Struct::new(s.type_id());
        for (f, v) in s.iter().filter(|(f, _)| !f.wrappers.is_empty()) {
            only.set_id(f.id, v.clone());
        }
        only
    };
    let none = Struct::named("core/v1.PersistentVolumeSpec").expect("a type of the schema");
    let (n, o) = (new.struct_at("spec").unwrap_or(&none), old.struct_at("spec").unwrap_or(&none));
    super::super::util::object_meta(out, new, false, name_is_dns_subdomain);
    part(out, n, &Path::new("spec"));
    let (n, o) = (source(n), source(o));
    if n != o {
        let text = |s: &Struct| internal::pretty_part(s, "core/v1.PersistentVolumeSource");
        let d = apimachinery::diff::unified(&text(&o), &text(&n));
        let p = Path::new("spec").child("persistentvolumesource");
        out.push(FieldError::forbidden(
            &p,
            format!("spec.persistentvolumesource is immutable after creation\n{d}"),
        ));
    }
}

pub(super) fn volume_source(out: &mut Errors, s: &Struct, path: &Path) {
    let sources: Vec<&str> = s.iter().filter(|(f, _)| !f.wrappers.is_empty()).map(|(f, _)| f.name).collect();
    if sources.is_empty() {
        out.push(FieldError::required(path, "must specify a volume type"));
    }
    for f in sources.iter().skip(1) {
        out.push(FieldError::forbidden(&path.child(f), "may not specify more than 1 volume type"));
    }
    if sources == ["local"] && !s.has("nodeAffinity") {
        out.push(FieldError::required(&path.child("nodeAffinity"), "Local volume requires node affinity"));
    }
}

pub(super) fn definition_name(out: &mut Errors, s: &Struct) {
    let wanted = format!("{}.{}", s.str_at("spec.names.plural"), s.str_at("spec.group"));
    if s.name() != wanted {
        let m = "must be spec.names.plural+\".\"+spec.group";
        out.push(FieldError::invalid(&Path::new("metadata").child("name"), s.name(), m));
    }
}

/// As [`all`], with the messages in one.
fn joined(out: &mut Errors, value: &str, messages: &[String], before: &str, path: &Path) {
    if !messages.is_empty() {
        out.push(FieldError::invalid(path, value, format!("{before}{}", messages.join(","))));
    }
}

pub(super) fn definition(out: &mut Errors, s: &Struct, _: &Path) {
    let path = Path::new("spec");
    match s.str_at("spec.group") {
        "" => out.push(FieldError::required(&path.child("group"), "")),
        g if !is_dns1123_subdomain(g).is_empty() => {
            joined(out, g, &is_dns1123_subdomain(g), "", &path.child("group"))
        }
        g if !g.contains('.') => {
            out.push(FieldError::invalid(
                &path.child("group"),
                g,
                "should be a domain with at least one dot",
            ));
        }
        _ => {}
    }
    match s.str_at("spec.scope") {
        "" => out.push(FieldError::required(&path.child("scope"), "")),
        v => one_of(out, v, &["Cluster", "Namespaced"], &path.child("scope")),
    }
    let versions: Vec<&Struct> = s.structs_at("spec.versions").collect();
    let at = path.child("versions");
    for (i, _) in versions.iter().enumerate().filter(|(_, v)| !v.has("schema.openAPIV3Schema")) {
        out.push(FieldError::required(&at.index(i).child("schema").child("openAPIV3Schema"), ""));
    }
    // The internal type hoists fields that are identical in all versions.
    let first = versions.first().and_then(|v| v.struct_at("schema"));
    let same = versions.iter().all(|v| v.struct_at("schema") == first);
    for (i, v) in versions.iter().enumerate() {
        let name = v.str_at("name");
        joined(out, name, &is_dns1035_label(name), "", &at.index(i).child("name"));
        if !same && let Some(schema) = v.struct_at("schema.openAPIV3Schema") {
            structural(out, schema, &at.index(i).child("schema").child("openAPIV3Schema"));
        }
    }
    if versions.iter().filter(|v| v.bool_at("storage") == Some(true)).count() != 1 {
        let m = "must have exactly one version marked as storage version";
        out.push(FieldError::invalid(&at, internal_versions(&versions), m));
    }
    let names = path.child("names");
    let text = |f: &str| s.str_at(&format!("spec.names.{f}"));
    for f in ["plural", "singular", "kind", "listKind"].iter().filter(|f| text(f).is_empty()) {
        out.push(FieldError::required(&names.child(f), ""));
    }
    for (f, before) in [("plural", ""), ("singular", ""), ("kind", MIXED), ("listKind", MIXED)] {
        let v = text(f);
        let lower = if before.is_empty() { v.to_owned() } else { v.to_lowercase() };
        if !v.is_empty() {
            joined(out, v, &is_dns1035_label(&lower), before, &names.child(f));
        }
    }
    for (i, v) in s.strs_at("spec.names.shortNames").enumerate() {
        joined(out, v, &is_dns1035_label(v), "", &names.child("shortNames").index(i));
    }
    if !text("kind").is_empty() && text("kind") == text("listKind") {
        let m = "kind and listKind may not be the same";
        out.push(FieldError::invalid(&names.child("listKind"), text("listKind"), m));
    }
    if same && let Some(schema) = first.and_then(|s| s.struct_at("openAPIV3Schema")) {
        structural(out, schema, &path.child("validation").child("openAPIV3Schema"));
    }
    stored_versions(out, s, &versions);
}

/// Checks immutable names, and the scope and kind once the CRD is established.
pub(super) fn definition_update(out: &mut Errors, new: &Struct, old: &Struct) {
    let served = |c: &&Struct| c.str_at("type") == "Established" && c.str_at("status") == "True";
    let served = old.structs_at("status.conditions").any(|c| served(&c));
    let fields: &[&str] = if served { &["scope", "names.kind"] } else { &[] };
    for field in fields.iter().chain(&["group", "names.plural"]) {
        let at = format!("spec.{field}");
        if new.str_at(&at) != old.str_at(&at) {
            out.push(FieldError::invalid(&Path::new(&at), new.str_at(&at), "field is immutable"));
        }
    }
}

/// Checks that every stored version is still defined.
fn stored_versions(out: &mut Errors, s: &Struct, versions: &[&Struct]) {
    let path = Path::new("status").child("storedVersions");
    let stored: Vec<&str> = s.strs_at("status.storedVersions").collect();
    if stored.is_empty() {
        out.push(FieldError::invalid(
            &path,
            BadValue::Raw("null".into()),
            "must have at least one stored version",
        ));
        return;
    }
    let list = Json::Arr(stored.iter().map(|v| Json::from(*v)).collect()).to_text();
    for v in versions.iter().filter(|v| v.bool_at("storage") == Some(true)).map(|v| v.str_at("name")) {
        if !stored.contains(&v) {
            let text = format!("must have the storage version {v}");
            out.push(FieldError::invalid(&path, BadValue::Raw(list.clone()), text));
        }
    }
    for (i, v) in stored.iter().enumerate().filter(|(_, v)| !versions.iter().any(|o| o.str_at("name") == **v))
    {
        let text = format!(
            "missing from spec.versions; {v} was previously a storage version, and must remain in spec.versions until a \
             storage migration ensures no data remains persisted in {v} and removes {v} from status.storedVersions"
        );
        out.push(FieldError::invalid(&path.index(i), *v, text));
    }
}

const MIXED: &str = "may have mixed case, but should otherwise match: ";

/// Versions as the internal type's JSON shows them when their schemas and columns agree.
fn internal_versions(versions: &[&Struct]) -> BadValue {
    let one = |v: &&Struct| {
        let flag = |f: &str| v.bool_at(f).unwrap_or(false);
        format!(
            "{{\"Name\":{},\"Served\":{},\"Storage\":{},\"Deprecated\":{},\"DeprecationWarning\":null,\"Schema\":null,\
             \"Subresources\":null,\"AdditionalPrinterColumns\":null,\"SelectableFields\":null}}",
            Json::from(v.str_at("name")).to_text(),
            flag("served"),
            flag("storage"),
            flag("deprecated")
        )
    };
    BadValue::Raw(format!("[{}]", versions.iter().map(one).collect::<Vec<_>>().join(",")))
}

/// Every field of a structural schema has a type; sorted by their texts.
fn structural(out: &mut Errors, schema: &Struct, path: &Path) {
    let mut found = Errors::new();
    typed(&mut found, schema, path, "at the root", 0);
    found.sort_by_key(ToString::to_string);
    out.extend(found);
    known_types(out, schema, path, 0);
}

/// Rejects unknown schema types.
fn known_types(out: &mut Errors, s: &Struct, path: &Path, depth: u32) {
    const TYPES: [&str; 6] = ["array", "boolean", "integer", "number", "object", "string"];
    if depth > 200 {
        return;
    }
    let kind = s.str_at("type");
    if !kind.is_empty() {
        one_of(out, kind, &TYPES, &path.child("type"));
    }
    if let Some(Value::Struct(items)) = s.get("items") {
        known_types(out, items, &path.child("items"), depth + 1);
    }
    for (k, v) in s.map_at("properties").into_iter().flatten() {
        if let Value::Struct(v) = v {
            known_types(out, v, &path.child("properties").key(k), depth + 1);
        }
    }
    if let Some(Value::Struct(v)) = s.get("additionalProperties") {
        known_types(out, v, &path.child("additionalProperties"), depth + 1);
    }
}

fn typed(out: &mut Errors, s: &Struct, path: &Path, place: &str, depth: u32) {
    if depth > 200 {
        return;
    }
    let kind = s.str_at("type");
    let free = ["x-kubernetes-int-or-string", "x-kubernetes-preserve-unknown-fields"];
    if kind.is_empty() && !free.iter().any(|f| s.bool_at(f) == Some(true)) {
        out.push(FieldError::required(&path.child("type"), format!("must not be empty {place}")));
    }
    if depth == 0 && !matches!(kind, "" | "object") {
        out.push(FieldError::invalid(&path.child("type"), kind, "must be object at the root"));
    }
    if kind == "array" && !s.has("items") {
        out.push(FieldError::required(&path.child("items"), "must be specified"));
    }
    if let Some(Value::Struct(items)) = s.get("items") {
        typed(out, items, &path.child("items"), "for specified array items", depth + 1);
    }
    for (k, v) in s.map_at("properties").into_iter().flatten() {
        if let Value::Struct(v) = v {
            typed(out, v, &path.child("properties").key(k), "for specified object fields", depth + 1);
        }
    }
    if let Some(Value::Struct(v)) = s.get("additionalProperties") {
        typed(out, v, &path.child("additionalProperties"), "for specified object fields", depth + 1);
    }
}
