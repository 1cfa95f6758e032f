//! Nodes.

use super::Errors;
use super::util::{
    cidr, named, non_negative_quantity, object_meta, object_meta_update, positive, qualified_name, required,
};
use crate::internal;
use crate::resources;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::json::Json;
use apimachinery::meta::{is_config_map_key, is_valid_label_value, name_is_dns_label, name_is_dns_subdomain};
use apimachinery::object::Struct;
use gocompat::strconv::quote;

const TAINTS: &str = "scheduler.alpha.kubernetes.io/taints";
const AVOID_PODS: &str = "scheduler.alpha.kubernetes.io/preferAvoidPods";
const CIDR_CHANGED: &str = "node updates may not change podCIDR except from \"\" to valid";

/// `ValidateNode`
pub(super) fn create(s: &Struct) -> Errors {
    let mut out = Errors::new();
    let meta = Path::new("metadata");
    object_meta(&mut out, s, false, name_is_dns_subdomain);
    annotations(&mut out, s);
    let list: Vec<&Struct> = s.structs_at("spec.taints").collect();
    taints(&mut out, &list, &meta.child("taints"));
    node_resources(&mut out, s);
    if let Some(n) = s.int_at("status.nodeInfo.swap.capacity") {
        positive(&mut out, n, &meta.child("nodeSwapStatus").child("capacity"));
    }
    declared_features(&mut out, s);
    pod_cidrs(&mut out, s);
    out
}

/// `ValidateNodeUpdate`; the main resource is checked as a new one too.
pub(super) fn update(new: &Struct, old: &Struct, subresource: &str) -> Errors {
    let mut out = if subresource == "status" { Errors::new() } else { create(new) };
    object_meta_update(&mut out, new, old);
    annotations(&mut out, new);
    node_resources(&mut out, new);
    declared_features(&mut out, new);
    let mut seen: Vec<&Struct> = Vec::new();
    for (i, a) in new.structs_at("status.addresses").enumerate() {
        if seen.contains(&a) {
            let path = Path::new("status").child("addresses").index(i);
            out.push(FieldError::duplicate(&path, BadValue::Raw(internal::json(a))));
        }
        seen.push(a);
    }
    let spec = Path::new("spec");
    let cidrs = |s: &Struct| -> Vec<String> { s.strs_at("spec.podCIDRs").map(str::to_owned).collect() };
    let (was, is) = (cidrs(old), cidrs(new));
    if !was.is_empty() {
        let path = spec.child("podCIDRs");
        if was.len() != is.len() {
            out.push(FieldError::forbidden(&path, CIDR_CHANGED));
        } else {
            let changed = was.iter().zip(&is).filter(|(a, b)| a != b);
            out.extend(changed.map(|_| FieldError::forbidden(&path, CIDR_CHANGED)));
        }
    }
    let id = old.str_at("spec.providerID");
    if !id.is_empty() && id != new.str_at("spec.providerID") {
        let change = if new.str_at("spec.providerID").is_empty() { "cleared" } else { "modified" };
        let m = format!("field cannot be {change} once set");
        out.push(FieldError::invalid(&spec.child("providerID"), BadValue::from(None), m));
    }
    if let Some(c) = new.struct_at("spec.configSource").filter(|_| new.has("spec.configSource")) {
        config_source(&mut out, c, &spec.child("configSource"), false);
    }
    for f in ["assigned", "active", "lastKnownGood"] {
        let at = format!("status.config.{f}");
        if let Some(c) = new.struct_at(&at).filter(|_| new.has(&at)) {
            config_source(&mut out, c, &Path::new("status").child("config").child(f), true);
        }
    }
    let list: Vec<&Struct> = new.structs_at("spec.taints").collect();
    taints(&mut out, &list, &Path::new("metadata").child("taints"));
    if new.str_at("spec.externalID") != old.str_at("spec.externalID") {
        out.push(FieldError::forbidden(&spec.child("externalID"), "may not be updated"));
    }
    out
}

/// Validates the legacy taint and `preferAvoidPods` annotations.
fn annotations(out: &mut Errors, s: &Struct) {
    let path = Path::new("metadata").child("annotations");
    let all = s.annotations();
    let parsed = |key: &str| all.get(key).filter(|v| !v.is_empty()).map(|v| Json::parse(v.as_bytes()));
    let member = |j: &Json, name: &str| match j {
        Json::Obj(m) => m.iter().find(|(k, _)| k.eq_ignore_ascii_case(name)).map(|(_, v)| v.clone()),
        _ => None,
    };
    match parsed(TAINTS) {
        Some(Err(e)) => out.push(FieldError::invalid(&path, TAINTS, e.to_string())),
        Some(Ok(Json::Arr(items))) => {
            let list: Vec<Struct> = items
                .iter()
                .filter_map(|j| {
                    let mut t = Struct::named("core/v1.Taint")?;
                    for f in ["key", "value", "effect"] {
                        t.set(
                            f,
                            member(j, f).and_then(|v| v.as_str().map(str::to_owned)).unwrap_or_default(),
                        );
                    }
                    Some(t)
                })
                .collect();
            taints(out, &list.iter().collect::<Vec<_>>(), &path.child(TAINTS));
        }
        Some(Ok(Json::Null)) | None => {}
        Some(Ok(other)) => {
            let got = other.kind_name();
            let m = format!("json: cannot unmarshal {got} into Go value of type []core.Taint");
            out.push(FieldError::invalid(&path, TAINTS, m));
        }
    }
    match parsed(AVOID_PODS) {
        Some(Err(e)) => out.push(FieldError::invalid(&path.child("AvoidPods"), AVOID_PODS, e.to_string())),
        Some(Ok(j)) => {
            let Some(Json::Arr(list)) = member(&j, "preferAvoidPods") else { return };
            for (i, e) in list.iter().enumerate() {
                let p = path.child(AVOID_PODS).index(i).child("PodSignature");
                let signature = member(e, "podSignature").and_then(|s| member(&s, "podController"));
                match signature.filter(|c| !c.is_null()) {
                    None => out.push(FieldError::required(&p, "")),
                    Some(c) if member(&c, "controller") == Some(Json::Bool(false)) => {
                        let p = p.child("PodController").child("Controller");
                        out.push(FieldError::invalid(&p, false, "must point to a controller"));
                    }
                    Some(_) => {}
                }
            }
        }
        None => {}
    }
}

/// `validateNodeTaints`
fn taints(out: &mut Errors, list: &[&Struct], path: &Path) {
    let mut seen: Vec<(&str, &str)> = Vec::new();
    for (i, t) in list.iter().enumerate() {
        let p = path.index(i);
        let (key, value, effect) = (t.str_at("key"), t.str_at("value"), t.str_at("effect"));
        qualified_name(out, key, &p.child("key"));
        let found = is_valid_label_value(value);
        if !found.is_empty() {
            out.push(FieldError::invalid(&p.child("value"), value, found.join(";")));
        }
        let effects = ["NoSchedule", "PreferNoSchedule", "NoExecute"];
        if effect.is_empty() {
            out.push(FieldError::required(&p.child("effect"), ""));
        } else if !effects.contains(&effect) {
            out.push(FieldError::not_supported(&p.child("effect"), named(effect), &effects));
        }
        if seen.contains(&(effect, key)) {
            let mut e = FieldError::duplicate(&p, BadValue::Raw(internal::json(t)));
            e.detail = "taints must be unique by key and effect pair".into();
            out.push(e);
            continue;
        }
        seen.push((effect, key));
    }
}

/// `IsIntegerResourceName`
fn is_integer(name: &str) -> bool {
    let counted = [
        "pods",
        "resourcequotas",
        "services",
        "replicationcontrollers",
        "secrets",
        "configmaps",
        "persistentvolumeclaims",
        "services.nodeports",
        "services.loadbalancers",
    ];
    let extended = name.contains('/')
        && !resources::is_native(name)
        && !name.starts_with("requests.")
        && apimachinery::meta::is_qualified_name(&format!("requests.{name}")).is_empty();
    counted.contains(&name) || extended
}

/// `ValidateNodeResources`
fn node_resources(out: &mut Errors, s: &Struct) {
    for side in ["capacity", "allocatable"] {
        for (k, v) in s.map_at(&format!("status.{side}")).into_iter().flatten() {
            let Some(q) = v.as_quantity() else { continue };
            let path = Path::new("status").child(side).child(k);
            non_negative_quantity(out, q, &path);
            if is_integer(k) && q.milli_value() % 1000 != 0 {
                out.push(FieldError::invalid(&path, q.as_str(), "must be an integer"));
            }
        }
    }
}

/// Names such as `MyFeature/mySubFeature`.
fn is_feature_name(name: &str) -> bool {
    let word = |s: &str| s.bytes().all(|c| c.is_ascii_alphanumeric());
    name.starts_with(|c: char| c.is_ascii_uppercase())
        && name.split('/').all(|p| p.starts_with(|c: char| c.is_ascii_alphabetic()) && word(p))
}

/// `validateNodeDeclaredFeatures`
fn declared_features(out: &mut Errors, s: &Struct) {
    let path = Path::new("status").child("declaredFeatures");
    let list: Vec<&str> = s.strs_at("status.declaredFeatures").collect();
    for (i, f) in list.iter().enumerate() {
        let wrong = if f.len() > 253 {
            Some("must be no more than 253 characters".to_owned())
        } else if !is_feature_name(f) {
            Some("must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or MyFeature/mySubFeature), and contain only alphanumeric characters and slashes".to_owned())
        } else {
            None
        };
        if let Some(m) = wrong {
            let m = format!("invalid feature name {}: {m}", quote(f));
            out.push(FieldError::invalid(&path.index(i), *f, m));
        }
        if let Some(next) = list.get(i + 1) {
            let p = path.index(i + 1);
            if f == next {
                out.push(FieldError::duplicate(&p, *next));
            } else if f > next {
                out.push(FieldError::invalid(&p, *next, "list must be sorted alphabetically"));
            }
        }
    }
}

fn pod_cidrs(out: &mut Errors, s: &Struct) {
    let path = Path::new("spec").child("podCIDRs");
    let list: Vec<&str> = s.strs_at("spec.podCIDRs").collect();
    for (i, v) in list.iter().enumerate() {
        cidr(out, v, &[], &path.index(i));
    }
    if list.len() < 2 {
        return;
    }
    let nets: Vec<Option<std::net::IpAddr>> =
        list.iter().map(|v| super::util::parse_cidr_sloppy(v).map(|(a, _)| a)).collect();
    let bad = nets.iter().position(Option::is_none);
    if let Some(i) = bad {
        let v = list[i];
        out.push(FieldError::internal(
            &path,
            format!("invalid PodCIDRs. failed to check with dual stack with error:invalid CIDR[{i}]: <nil> (invalid CIDR address: {v})"),
        ));
    }
    let four = nets.iter().flatten().any(std::net::IpAddr::is_ipv4);
    let six = nets.iter().flatten().any(std::net::IpAddr::is_ipv6);
    if bad.is_some() || !(four && six) || list.len() > 2 {
        let m = "may specify no more than one CIDR for each IP family";
        out.push(FieldError::invalid(&path, super::util::list_value(s, "spec.podCIDRs"), m));
    }
}

/// The ConfigMap that a dynamic configuration comes from; in the status it is named exactly.
fn config_source(out: &mut Errors, s: &Struct, path: &Path, status: bool) {
    match s.struct_at("configMap").filter(|_| s.has("configMap")) {
        None => {
            let m = "exactly one reference subfield must be non-nil";
            out.push(FieldError::invalid(path, BadValue::Raw(internal::json(s)), m));
        }
        Some(c) => {
            let p = path.child("configMap");
            for f in ["uid", "resourceVersion"] {
                if status {
                    required(out, c, f, &p);
                } else if !c.str_at(f).is_empty() {
                    out.push(FieldError::forbidden(&p.child(f), format!("{f} must not be set in spec")));
                }
            }
            let mut check = |f: &str, found: fn(&str) -> Vec<String>| {
                if required(out, c, f, &p) {
                    let v = c.str_at(f);
                    out.extend(found(v).into_iter().map(|m| FieldError::invalid(&p.child(f), v, m)));
                }
            };
            check("namespace", |v| name_is_dns_label(v, false));
            check("name", |v| name_is_dns_subdomain(v, false));
            check("kubeletConfigKey", is_config_map_key);
        }
    }
}
