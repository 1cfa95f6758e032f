//! Requests and limits: resource names, quantities, huge pages, claims.

use super::Errors;
use super::options::Options;
use super::util::{dns_label, non_negative_quantity};
use crate::resources::{ResourceList, is_huge_page, is_native, is_overcommit_allowed, list_at};
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::json::Json;
use apimachinery::meta::is_qualified_name;
use apimachinery::object::Struct;
use apimachinery::quantity::Quantity;
use std::collections::BTreeSet;

const INTEGERS: &[&str] = &[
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

pub(super) fn is_standard(name: &str) -> bool {
    matches!(
        name,
        "cpu"
            | "memory"
            | "ephemeral-storage"
            | "requests.cpu"
            | "requests.memory"
            | "requests.ephemeral-storage"
            | "limits.cpu"
            | "limits.memory"
            | "limits.ephemeral-storage"
            | "storage"
            | "requests.storage"
    ) || INTEGERS.contains(&name)
        || is_huge_page(name)
        || name.starts_with("requests.hugepages-")
}

/// `IsExtendedResourceName`
pub(super) fn is_extended(name: &str) -> bool {
    !is_native(name)
        && !name.starts_with("requests.")
        && is_qualified_name(&format!("requests.{name}")).is_empty()
}

/// `ValidateResourceQuantityValue`
pub(super) fn quantity_value(out: &mut Errors, name: &str, q: &Quantity, path: &Path) {
    non_negative_quantity(out, q, path);
    if (INTEGERS.contains(&name) || is_extended(name)) && q.milli_value() % 1000 != 0 {
        out.push(FieldError::invalid(path, quoted(q), "must be an integer"));
    }
}

fn quoted(q: &Quantity) -> BadValue {
    BadValue::Raw(Json::Str(q.as_str().to_owned()).to_text())
}

/// `validateResourceName`; returns false on error.
pub(super) fn resource_name(out: &mut Errors, name: &str, path: &Path) -> bool {
    let named = |m: String| FieldError::invalid(path, super::util::named(name), m);
    let messages = is_qualified_name(name);
    if !messages.is_empty() {
        out.extend(messages.into_iter().map(named));
        return false;
    }
    if !name.contains('/') && !is_standard(name) {
        out.push(named("must be a standard resource type or fully qualified".into()));
        return false;
    }
    true
}

pub(super) fn container_resource_name(out: &mut Errors, name: &str, path: &Path) {
    resource_name(out, name, path);
    let named = |m: &str| FieldError::invalid(path, super::util::named(name), m);
    if name.split('/').count() == 1 {
        if !(matches!(name, "cpu" | "memory" | "ephemeral-storage") || is_huge_page(name)) {
            out.push(named("must be a standard resource for containers"));
        }
    } else if !is_native(name) && !is_extended(name) {
        out.push(named("doesn't follow extended resource name standard"));
    }
}

fn pod_resource_name(out: &mut Errors, name: &str, path: &Path) {
    if resource_name(out, name, path) && !crate::resources::is_supported_pod_level(name) {
        let valid = &["cpu", "hugepages-", "memory"];
        out.push(FieldError::not_supported(path, super::util::named(name), valid));
    }
}

/// Returns whether a huge page quantity is a multiple of its page size; true for other resources.
pub(super) fn divides_huge_pages(name: &str, q: &Quantity) -> bool {
    let Some(size) = name.strip_prefix("hugepages-") else { return true };
    let Ok(size) = Quantity::parse(size) else { return false };
    size.sign() > 0 && size.milli_value() % 1000 == 0 && size.value() != 0 && q.value() % size.value() == 0
}

/// Returns whether a container requests a fraction of a huge page.
pub(super) fn has_indivisible(c: &Struct) -> bool {
    ["resources.limits", "resources.requests"]
        .iter()
        .any(|p| list_at(c, p).iter().any(|(k, q)| !divides_huge_pages(k, q)))
}

/// `ValidateContainerResourceRequirements` of the requirements in a struct.
pub(super) fn container(
    out: &mut Errors,
    r: Option<&Struct>,
    claims: &BTreeSet<&str>,
    path: &Path,
    opts: &Options,
) {
    let Some(r) = r else { return };
    requirements(out, &list_at(r, "limits"), &list_at(r, "requests"), container_resource_name, path, opts);
    claim_names(out, r, claims, &path.child("claims"));
}

/// Validates a bare list of limits, such as `overhead`.
pub(super) fn limits(out: &mut Errors, limits: &ResourceList, path: &Path, opts: &Options) {
    requirements(out, limits, &ResourceList::new(), container_resource_name, path, opts);
}

fn requirements(
    out: &mut Errors,
    limits: &ResourceList,
    requests: &ResourceList,
    name_fn: fn(&mut Errors, &str, &Path),
    path: &Path,
    opts: &Options,
) {
    let (lim, req) = (path.child("limits"), path.child("requests"));
    let huge = |out: &mut Errors, k: &str, q: &Quantity, p: &Path| {
        if !opts.allow_indivisible_huge_pages && !divides_huge_pages(k, q) {
            let m = format!("{q} is not positive integer multiple of {k}");
            out.push(FieldError::invalid(p, q.as_str(), m));
        }
    };
    for (k, q) in limits {
        let p = lim.key(k);
        name_fn(out, k, &p);
        quantity_value(out, k, q, &p);
        huge(out, k, q, &p);
    }
    for (k, q) in requests {
        let p = req.key(k);
        name_fn(out, k, &p);
        quantity_value(out, k, q, &p);
        match limits.get(k) {
            Some(l) if q != l && !is_overcommit_allowed(k) => {
                let m = format!("must be equal to {k} limit of {l}");
                out.push(FieldError::invalid(&req, q.as_str(), m));
            }
            Some(l) if q > l => {
                let m = format!("must be less than or equal to {k} limit of {l}");
                out.push(FieldError::invalid(&req, q.as_str(), m));
            }
            None if !is_overcommit_allowed(k) => {
                out.push(FieldError::required(&lim, "Limit must be set for non overcommitable resources"));
            }
            _ => {}
        }
        huge(out, k, q, &p);
    }
    let mut names = limits.keys().chain(requests.keys());
    let compute = names.clone().any(|k| matches!(k.as_str(), "cpu" | "memory"));
    if !compute && names.any(|k| is_huge_page(k)) {
        out.push(FieldError::forbidden(path, "HugePages require cpu or memory"));
    }
}

fn claim_names(out: &mut Errors, r: &Struct, pod_claims: &BTreeSet<&str>, path: &Path) {
    let mut names: BTreeSet<String> = BTreeSet::new();
    for (i, c) in r.structs_at("claims").enumerate() {
        let p = path.index(i);
        let (name, request) = (c.str_at("name"), c.str_at("request"));
        if name.is_empty() {
            out.push(FieldError::required(&p, ""));
            continue;
        }
        if names.contains(name) {
            out.push(FieldError::duplicate(&p, name));
        } else {
            let mut key = name.to_owned();
            if !request.is_empty() {
                dns_label(out, request, &p.child("request"));
                key = format!("{name}/{request}");
            }
            if names.contains(&key) {
                out.push(FieldError::duplicate(&p, key.as_str()));
            } else if request.is_empty() {
                let overlaps = names.iter().filter(|k| k.split_once('/').is_some_and(|(n, _)| n == name));
                for _ in overlaps {
                    out.push(FieldError::duplicate(&p, name));
                }
            }
            names.insert(key);
        }
        if !pod_claims.contains(name) {
            let mut e = FieldError::not_found(&p, name);
            e.detail = "must be one of the names in pod.spec.resourceClaims".into();
            e.detail += &match pod_claims.len() {
                0 => " which is empty".to_owned(),
                _ => format!(": {}", pod_claims.iter().copied().collect::<Vec<_>>().join(", ")),
            };
            out.push(e);
        }
    }
}

/// `validatePodResources`: requests and limits of the Pod as a whole.
pub(super) fn pod_level(
    out: &mut Errors,
    spec: &Struct,
    claims: &BTreeSet<&str>,
    path: &Path,
    opts: &Options,
) {
    let Some(r) = spec.struct_at("resources") else { return };
    let path = path.child("resources");
    if spec.str_at("os.name") == "windows" {
        out.push(FieldError::forbidden(&path, "may not be set for a windows pod"));
        return;
    }
    if r.get("claims").is_some() {
        let m = "claims may not be set for Resources at pod-level";
        out.push(FieldError::forbidden(&path.child("claims"), m));
    }
    let (lim, req) = (list_at(r, "limits"), list_at(r, "requests"));
    requirements(out, &lim, &req, pod_resource_name, &path, opts);
    claim_names(out, r, claims, &path.child("claims"));
    for (k, sum) in crate::resources::aggregate_containers(spec, "requests") {
        if let Some(q) = req.get(&k).filter(|q| sum > **q) {
            let m = format!("must be greater than or equal to aggregate container requests of {sum}");
            out.push(FieldError::invalid(&path.child("requests").key(&k), q.as_str(), m));
        }
    }
    for (k, sum) in crate::resources::aggregate_containers(spec, "limits") {
        if let Some(q) = lim.get(&k).filter(|q| is_huge_page(&k) && sum > **q) {
            let m = format!("must be greater than or equal to aggregate container limits of {sum}");
            out.push(FieldError::invalid(&path.child("limits").key(&k), q.as_str(), m));
        }
    }
    for (i, c) in spec.structs_at("containers").enumerate() {
        for (k, q) in list_at(c, "resources.limits") {
            if let Some(l) = lim.get(&k).filter(|l| q > **l) {
                let p = path.child("containers").index(i).key(&k).child("limits");
                let m = format!("must be less than or equal to pod limits of {l}");
                out.push(FieldError::invalid(&p, q.as_str(), m));
            }
        }
    }
}
