//! The LimitRanger plugin: applies the defaults and bounds of a namespace's LimitRanges.

use super::Attributes;
use crate::lister::Lister;
use api::resources::{self, ResourceList};
use apimachinery::errors::{ApiError, aggregate};
use apimachinery::quantity::Quantity;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{Container, LimitRange, LimitRangeItem, PersistentVolumeClaim, Pod};
use storage::Object;

const ANNOTATION: &str = "kubernetes.io/limit-ranger";

fn items(lister: &dyn Lister, namespace: &str) -> Vec<LimitRangeItem> {
    lister.all::<LimitRange>(namespace).iter().flat_map(|range| range.spec().limits()).cloned().collect()
}

/// Sets default requests and limits on containers.
pub(super) fn mutate(lister: &dyn Lister, a: &Attributes, obj: &mut Object) -> Result<(), ApiError> {
    let Some(pod) = obj.downcast_mut::<Pod>().filter(|_| a.creates_object()) else { return Ok(()) };
    let (mut limits, mut requests) = (ResourceList::new(), ResourceList::new());
    for item in items(lister, &a.namespace) {
        if item.r#type() == "Container" {
            limits.extend(item.default().to_map());
            requests.extend(item.default_request().to_map());
        }
    }
    if limits.is_empty() && requests.is_empty() {
        return Ok(());
    }
    let mut notes = Vec::new();
    let mut set_defaults = |container: &mut Container, kind: &str| {
        let (mut requests, mut limits) = (requests.clone(), limits.clone());
        requests.retain(|name, _| !container.resources().requests().contains_key(name));
        limits.retain(|name, _| !container.resources().limits().contains_key(name));
        for (side, added) in [("request", &requests), ("limit", &limits)] {
            let names: Vec<&str> = added.keys().map(String::as_str).collect();
            if !names.is_empty() {
                notes.push(format!("{} {side} for {kind} {}", names.join(", "), container.name()));
            }
        }
        container.resources_mut().requests_mut().extend(requests);
        container.resources_mut().limits_mut().extend(limits);
    };
    pod.spec_mut().containers_mut().iter_mut().for_each(|c| set_defaults(c, "container"));
    pod.spec_mut().init_containers_mut().iter_mut().for_each(|c| set_defaults(c, "init container"));
    if !notes.is_empty() {
        let note = format!("LimitRanger plugin set: {}", notes.join("; "));
        pod.metadata_mut().annotations_mut().insert(ANNOTATION, note);
    }
    Ok(())
}

/// Checks containers, Pods and claims against their bounds.
pub(super) fn validate(lister: &dyn Lister, a: &Attributes, obj: &Object) -> Result<(), ApiError> {
    let claim = obj.downcast().filter(|_| a.subresource.is_empty()).map(PersistentVolumeClaim::spec);
    let pod = obj.downcast().filter(|_| a.creates_object()).map(Pod::spec);
    if claim.is_none() && pod.is_none() {
        return Ok(());
    }
    let mut errors = Vec::new();
    for item in items(lister, &a.namespace) {
        let mut check = |requests: ResourceList, limits: Option<ResourceList>| {
            errors.extend(out_of_bounds(&item, &requests, limits.as_ref()));
        };
        match (item.r#type(), claim, pod) {
            ("PersistentVolumeClaim", Some(spec), _) => check(spec.resources().requests().to_map(), None),
            ("Container", _, Some(spec)) => {
                for c in spec.containers().iter().chain(spec.init_containers()) {
                    check(c.resources().requests().to_map(), Some(c.resources().limits().to_map()));
                }
            }
            ("Pod", _, Some(spec)) => {
                let mut requests = resources::aggregate_containers(spec.as_struct(), "requests");
                let mut limits = resources::aggregate_containers(spec.as_struct(), "limits");
                requests.extend(spec.resources().or_zero().requests().to_map());
                limits.extend(spec.resources().or_zero().limits().to_map());
                check(requests, Some(limits));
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
fn out_of_bounds(
    item: &LimitRangeItem,
    requests: &ResourceList,
    limits: Option<&ResourceList>,
) -> Vec<String> {
    let kind = item.r#type();
    let mut errors = Vec::new();
    for (r, min) in item.min() {
        let head = format!("minimum {r} usage per {kind} is {min}");
        match (requests.get(r), limits.and_then(|l| l.get(r))) {
            (None, _) => errors.push(format!("{head}.  No request is specified")),
            (Some(q), _) if q < min => errors.push(format!("{head}, but request is {q}")),
            (_, Some(q)) if q < min => errors.push(format!("{head}, but limit is {q}")),
            _ => {}
        }
    }
    for (r, max) in item.max() {
        let head = format!("maximum {r} usage per {kind} is {max}");
        match (requests.get(r), limits.map(|l| l.get(r))) {
            (None, None) => errors.push(format!("{head}.  No request is specified")),
            (_, Some(None)) => errors.push(format!("{head}.  No limit is specified")),
            (_, Some(Some(q))) if q > max => errors.push(format!("{head}, but limit is {q}")),
            (Some(q), _) if q > max => errors.push(format!("{head}, but request is {q}")),
            _ => {}
        }
    }
    for (r, max_ratio) in item.max_limit_request_ratio() {
        let head = format!("{r} max limit to request ratio per {kind} is {max_ratio}");
        let value = |q: Option<&Quantity>| q.map_or(0, Quantity::milli_value) as f64;
        let (request, limit) = (value(requests.get(r)), value(limits.and_then(|l| l.get(r))));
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
