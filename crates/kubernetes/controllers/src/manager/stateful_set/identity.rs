//! The stable identity of a StatefulSet Pod: name, ordinal, labels and volumes.

use super::claims;
use crate::manager::history::REVISION_LABEL;
use crate::manager::pods::{from_template, pod_prefix};
use apimachinery::json::Json;
use kube_client::{Resource, object};

const POD_NAME: &str = "metadata.labels[\"statefulset.kubernetes.io/pod-name\"]";
const POD_INDEX: &str = "metadata.labels[\"apps.kubernetes.io/pod-index\"]";

/// Splits a Pod name into StatefulSet name and ordinal.
pub(super) fn parent_and_ordinal(pod: &Json) -> Option<(&str, i64)> {
    let (parent, digits) = pod.str_at("metadata.name").rsplit_once('-')?;
    let digits = Some(digits).filter(|d| !d.is_empty() && d.bytes().all(|b| b.is_ascii_digit()))?;
    digits.parse::<i32>().ok().map(|n| (parent, i64::from(n)))
}

/// Returns the Pod's ordinal, or -1.
pub(super) fn ordinal(pod: &Json) -> i64 {
    parent_and_ordinal(pod).map_or(-1, |p| p.1)
}

/// The first number.
pub(super) fn start(set: &Json) -> i64 {
    set.int_at("spec.ordinals.start").unwrap_or(0)
}

pub(super) fn wanted(set: &Json) -> i64 {
    set.int_at("spec.replicas").unwrap_or(1)
}

/// Returns whether the ordinal is in the StatefulSet's range.
pub(super) fn in_range(set: &Json, pod: &Json) -> bool {
    (start(set)..start(set) + wanted(set)).contains(&ordinal(pod))
}

pub(super) fn revision(pod: &Json) -> &str {
    pod.at("metadata.labels").and_then(|l| l.get(REVISION_LABEL)).and_then(Json::as_str).unwrap_or("")
}

/// Returns whether the Pod's identity and storage match the StatefulSet.
pub(super) fn matches(set: &Json, pod: &Json) -> bool {
    let name = pod.str_at("metadata.name");
    let volumes = pod.items_at("spec.volumes");
    parent_and_ordinal(pod).is_some_and(|(parent, n)| {
        parent == set.str_at("metadata.name")
            && name == format!("{parent}-{n}")
            && pod.str_at(POD_NAME) == name
            && claims::names(set, n).all(|(volume, claim)| {
                let its = volumes.iter().find(|v| v.str_at("name") == volume);
                its.is_some_and(|v| v.str_at("persistentVolumeClaim.claimName") == claim)
            })
    })
}

/// Gives a Pod its labels and volumes (`updateIdentity`, `updateStorage`).
pub(super) fn renew(set: &Json, pod: &mut Json, n: i64) {
    let name = format!("{}-{n}", set.str_at("metadata.name"));
    pod.set_at(POD_NAME, name.as_str());
    pod.set_at(POD_INDEX, n.to_string());
    pod.set_at("metadata.name", name);
    pod.set_at("metadata.namespace", set.str_at("metadata.namespace"));
    let mut volumes: Vec<Json> = claims::names(set, n)
        .map(|(volume, claim)| {
            let source = object([("claimName", claim.into())]);
            object([("name", volume.into()), ("persistentVolumeClaim", source)])
        })
        .collect();
    if volumes.is_empty() {
        return;
    }
    let others = pod.items_at("spec.volumes").iter();
    let others: Vec<Json> =
        others.filter(|v| volumes.iter().all(|w| w.str_at("name") != v.str_at("name"))).cloned().collect();
    volumes.extend(others);
    pod.set_at("spec.volumes", volumes);
}

/// A new Pod of a revision's template (`newStatefulSetPod`).
pub(super) fn make(set: &Json, resource: &Resource, template: &Json, revision: &str, n: i64) -> Json {
    let mut pod = from_template(template, set, resource, &pod_prefix(set.str_at("metadata.name")));
    renew(set, &mut pod, n);
    pod.set_at(&format!("metadata.labels[\"{REVISION_LABEL}\"]"), revision);
    pod.set_at("spec.hostname", pod.str_at("metadata.name").to_owned());
    if !set.str_at("spec.serviceName").is_empty() {
        pod.set_at("spec.subdomain", set.str_at("spec.serviceName"));
    }
    pod
}
