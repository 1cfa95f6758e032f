//! The LimitRanger plugin: applies the defaults and bounds of a namespace's LimitRanges.

use super::{Attributes, Verb};
use crate::lister::Lister;
use api::resources::{self, ResourceList};
use apimachinery::errors::{ApiError, aggregate};
use apimachinery::object::{Struct, Value};
use apimachinery::quantity::Quantity;
use std::collections::BTreeMap;
use storage::Object;

const ANNOTATION: &str = "kubernetes.io/limit-ranger";

fn applies(a: &Attributes) -> bool {
    a.core("pods") && a.subresource.is_empty() && a.verb == Verb::Create
}

fn quantities(s: &Struct, path: &str) -> BTreeMap<String, Quantity> {
    s.map_at(path)
        .into_iter()
        .flatten()
        .filter_map(|(k, v)| match v {
            Value::Quantity(q) => Some((k.clone(), q.clone())),
            _ => None,
        })
        .collect()
}

fn items(lister: &dyn Lister, namespace: &str) -> Vec<Struct> {
    lister
        .list("", "limitranges", namespace)
        .iter()
        .filter_map(|r| r.typed().cloned())
        .flat_map(|r| r.structs_at("spec.limits").cloned().collect::<Vec<_>>())
        .collect()
}

/// Sets default requests and limits on containers.
pub(super) fn mutate(lister: &dyn Lister, a: &Attributes, obj: &mut Object) -> Result<(), ApiError> {
    let Object::Typed(pod) = obj else { return Ok(()) };
    if !applies(a) {
        return Ok(());
    }
    let mut limits = BTreeMap::new();
    let mut requests = BTreeMap::new();
    for item in items(lister, &a.namespace) {
        if item.str_at("type") == "Container" {
            limits.extend(quantities(&item, "default"));
            requests.extend(quantities(&item, "defaultRequest"));
        }
    }
    if limits.is_empty() && requests.is_empty() {
        return Ok(());
    }
    let mut notes = Vec::new();
    for (list, kind) in [("spec.containers", "container"), ("spec.initContainers", "init container")] {
        for i in 0..pod.list_at(list).len() {
            let name = pod.str_at(&format!("{list}[{i}].name")).to_owned();
            for (side, defaults) in [("requests", &requests), ("limits", &limits)] {
                let path = format!("{list}[{i}].resources.{side}");
                let mut have: BTreeMap<String, Value> = pod.map_at(&path).cloned().unwrap_or_default();
                let mut set = Vec::new();
                for (resource, q) in defaults {
                    if !have.contains_key(resource) {
                        have.insert(resource.clone(), Value::Quantity(q.clone()));
                        set.push(resource.clone());
                    }
                }
                if !set.is_empty() {
                    pod.set_at(&path, have);
                    let word = if side == "limits" { "limit" } else { "request" };
                    notes.push(format!("{} {word} for {kind} {name}", set.join(", ")));
                }
            }
        }
    }
    if !notes.is_empty() {
        let mut annotations = pod.annotations();
        annotations.insert(ANNOTATION.to_owned(), format!("LimitRanger plugin set: {}", notes.join("; ")));
        pod.set_at("metadata.annotations", annotations);
    }
    Ok(())
}

/// Checks containers, Pods and claims against their bounds.
pub(super) fn validate(lister: &dyn Lister, a: &Attributes, obj: &Object) -> Result<(), ApiError> {
    let Object::Typed(object) = obj else { return Ok(()) };
    let claim = a.core("persistentvolumeclaims") && a.subresource.is_empty();
    if !claim && !applies(a) {
        return Ok(());
    }
    let mut errors = Vec::new();
    for item in items(lister, &a.namespace) {
        let side = |s: &Struct, side: &str| resources::list_at(s, &format!("resources.{side}"));
        let mut check = |requests: ResourceList, limits: Option<ResourceList>| {
            errors.extend(out_of_bounds(&item, &requests, limits.as_ref()));
        };
        match (item.str_at("type"), object.struct_at("spec")) {
            ("PersistentVolumeClaim", Some(spec)) if claim => check(side(spec, "requests"), None),
            ("Container", Some(spec)) if !claim => {
                for c in spec.structs_at("containers").chain(spec.structs_at("initContainers")) {
                    check(side(c, "requests"), Some(side(c, "limits")));
                }
            }
            ("Pod", Some(spec)) if !claim => {
                let all = |kind: &str| {
                    let mut sum = resources::aggregate_containers(spec, kind);
                    sum.extend(side(spec, kind));
                    sum
                };
                check(all("requests"), Some(all("limits")));
            }
            _ => {}
        }
    }
    if errors.is_empty() {
        return Ok(());
    }
    Err(ApiError::forbidden("", &a.resource, &a.name, &aggregate(errors)))
}

/// Returns the violations of an item's minimum, maximum and ratio. A claim has no `limits`.
fn out_of_bounds(item: &Struct, requests: &ResourceList, limits: Option<&ResourceList>) -> Vec<String> {
    let kind = item.str_at("type");
    let mut errors = Vec::new();
    for (r, min) in resources::list_at(item, "min") {
        let head = format!("minimum {r} usage per {kind} is {min}");
        match (requests.get(&r), limits.and_then(|l| l.get(&r))) {
            (None, _) => errors.push(format!("{head}.  No request is specified")),
            (Some(q), _) if *q < min => errors.push(format!("{head}, but request is {q}")),
            (_, Some(q)) if *q < min => errors.push(format!("{head}, but limit is {q}")),
            _ => {}
        }
    }
    for (r, max) in resources::list_at(item, "max") {
        let head = format!("maximum {r} usage per {kind} is {max}");
        match (requests.get(&r), limits.map(|l| l.get(&r))) {
            (None, None) => errors.push(format!("{head}.  No request is specified")),
            (_, Some(None)) => errors.push(format!("{head}.  No limit is specified")),
            (_, Some(Some(q))) if *q > max => errors.push(format!("{head}, but limit is {q}")),
            (Some(q), _) if *q > max => errors.push(format!("{head}, but request is {q}")),
            _ => {}
        }
    }
    for (r, max_ratio) in resources::list_at(item, "maxLimitRequestRatio") {
        let head = format!("{r} max limit to request ratio per {kind} is {max_ratio}");
        let value = |q: Option<&Quantity>| q.map_or(0, Quantity::milli_value) as f64;
        let (request, limit) = (value(requests.get(&r)), value(limits.and_then(|l| l.get(&r))));
        if request == 0.0 {
            errors.push(format!("{head}, but no request is specified or request is 0"));
        } else if limit == 0.0 {
            errors.push(format!("{head}, but no limit is specified or limit is 0"));
        } else if limit / request * 1000.0 > max_ratio.milli_value() as f64 {
            errors.push(format!("{head}, but provided ratio is {:.6}", limit / request));
        }
    }
    errors
}
