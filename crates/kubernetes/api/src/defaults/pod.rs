//! Computed defaults and conversion side effects for Pods, containers and volumes.

use super::part;
use crate::image;
use apimachinery::object::Struct;

pub(super) fn pod(s: &mut Struct) {
    drop_init_container_annotations(s);
    let Some(spec) = s.ensure_struct("spec") else { return };
    for list in ["containers", "initContainers"] {
        spec.structs_at_mut(list).for_each(requests_from_limits);
    }
    if spec.bool_at("hostNetwork") == Some(true) {
        for list in ["containers", "initContainers"] {
            spec.structs_at_mut(list).for_each(host_ports);
        }
    }
    if spec.int_at("terminationGracePeriodSeconds").is_some_and(|n| n < 0) {
        spec.set("terminationGracePeriodSeconds", 1i64);
    }
}

/// Syncs `serviceAccountName` with its deprecated alias.
pub(super) fn pod_spec(spec: &mut Struct) {
    if spec.str_at("serviceAccountName").is_empty() {
        let old = spec.str_at("serviceAccount").to_owned();
        spec.set("serviceAccountName", old);
    }
    let name = spec.str_at("serviceAccountName").to_owned();
    spec.set("serviceAccount", name);
}

/// Annotations that once held init containers are dropped.
pub(super) fn drop_init_container_annotations(s: &mut Struct) {
    const DROPPED: [&str; 4] = [
        "pod.alpha.kubernetes.io/init-containers",
        "pod.alpha.kubernetes.io/init-container-statuses",
        "pod.beta.kubernetes.io/init-containers",
        "pod.beta.kubernetes.io/init-container-statuses",
    ];
    if s.metadata().annotations().iter().any(|(key, _)| DROPPED.contains(&key))
        && let Some(annotations) = s.ensure_map("metadata.annotations")
    {
        annotations.retain(|key, _| !DROPPED.contains(&key.as_str()));
    }
}

/// Where a limit but no request is given, the request is the limit.
fn requests_from_limits(c: &mut Struct) {
    let Some(limits) = c.map_at("resources.limits").cloned() else { return };
    if let Some(requests) = c.ensure_map("resources.requests") {
        for (k, v) in limits {
            requests.entry(k).or_insert(v);
        }
    }
}

fn host_ports(c: &mut Struct) {
    for p in c.structs_at_mut("ports") {
        if p.int_at("hostPort") == Some(0) {
            let n = p.int_at("containerPort").unwrap_or(0);
            p.set("hostPort", n);
        }
    }
}

/// Syncs `podIP` with `podIPs`; the singular field wins.
pub(super) fn status(status: &mut Struct) {
    let ip = status.str_at("podIP").to_owned();
    let first = status.str_at("podIPs[0].ip").to_owned();
    if ip.is_empty() {
        if !status.list_at("podIPs").is_empty() {
            status.set("podIP", first);
        }
    } else if ip != first {
        status.remove("podIPs");
        status.set_at("podIPs[0].ip", ip);
    }
}

pub(super) fn container(c: &mut Struct) {
    pull_policy(c, "imagePullPolicy", "image");
}

/// Defaults a volume without a source to `emptyDir`.
pub(super) fn volume(v: &mut Struct) {
    if v.iter().all(|(f, _)| f.wrappers.is_empty()) {
        v.ensure_struct("emptyDir");
    }
    if let Some(i) = part(v, "image") {
        pull_policy(i, "pullPolicy", "reference");
    }
}

fn pull_policy(s: &mut Struct, policy: &str, image: &str) {
    if s.str_at(policy).is_empty() {
        let default = image::default_pull_policy(s.str_at(image));
        s.set(policy, default);
    }
}
