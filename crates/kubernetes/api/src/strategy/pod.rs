//! The Pod strategy and its subresource strategies (`pkg/registry/core/pod`).

use super::{keep, keep_meta_for_status, same};
use crate::resources::{self, qos_class};
use apimachinery::object::{Struct, Value};
use apimachinery::time::Time;
use collect::CollectTree;
use indexmap::IndexMap;
use std::collections::BTreeMap;

const CONTAINER_LISTS: [&str; 3] = ["initContainers", "containers", "ephemeralContainers"];

/// The fields that a status update cannot clear by leaving them out.
const KEPT_STATUS: [&str; 4] = [
    "status.qosClass",
    "status.resourceClaimStatuses",
    "status.extendedResourceClaimStatus",
    "status.nodeAllocatableResourceClaimStatuses",
];

pub(super) fn create(pod: &mut Struct, now: Time) {
    pod.set_at("metadata.generation", 1i64);
    let qos = pod.ensure_struct("spec").map_or("BestEffort", |spec| {
        default_pod_resources(spec);
        qos_class(spec)
    });
    pod.remove("status");
    pod.set_at("status.phase", "Pending");
    pod.set_at("status.qosClass", qos);
    if !pod.list_at("spec.schedulingGates").is_empty()
        && let Some(mut c) = Struct::named("core/v1.PodCondition")
    {
        c.set("type", "PodScheduled");
        c.set("status", "False");
        c.set("lastTransitionTime", now);
        c.set("reason", "SchedulingGated");
        c.set("message", "Scheduling is blocked due to non-empty scheduling gates");
        pod.push_at("status.conditions", c);
    }
    merge_label_keys(pod);
    app_armor(pod);
}

pub(super) fn update(new: &mut Struct, old: &Struct, subresource: &str) {
    match subresource {
        "" => {
            keep(new, old, "status");
            keep_if_unset(new, old, "spec.resources");
            bump(new, old);
        }
        "status" => {
            keep(new, old, "spec");
            new.remove_at("metadata.deletionTimestamp");
            keep(new, old, "metadata.ownerReferences");
            for field in KEPT_STATUS {
                keep_if_unset(new, old, field);
            }
            keep_observed_generation(new, old);
        }
        "ephemeralcontainers" => {
            let list = new.at("spec.ephemeralContainers").cloned();
            keep(new, old, "spec");
            keep(new, old, "status");
            keep_meta_for_status(new, old);
            match list {
                Some(l) => {
                    new.set_at("spec.ephemeralContainers", l);
                }
                None => {
                    new.remove_at("spec.ephemeralContainers");
                }
            }
            bump(new, old);
        }
        "resize" => {
            keep_but_resources(new, old);
            keep_if_unset(new, old, "spec.resources");
            if let Some(spec) = new.struct_at_mut("spec") {
                default_pod_resources(spec);
            }
            bump(new, old);
        }
        _ => {}
    }
}

fn bump(new: &mut Struct, old: &Struct) {
    if !same(new, old, "spec") {
        let next = new.metadata().generation().wrapping_add(1);
        new.set_at("metadata.generation", next);
    }
}

fn keep_if_unset(new: &mut Struct, old: &Struct, path: &str) {
    if !new.has(path) {
        keep(new, old, path);
    }
}

/// Completes Pod-level resources that are partly given from those of the containers (`DefaultPodLevelResources`).
/// It runs after admission, which may add to the containers' resources.
fn default_pod_resources(spec: &mut Struct) {
    let mut limits = resources::list_at(spec, "resources.limits");
    let mut requests = resources::list_at(spec, "resources.requests");
    if limits.is_empty() && requests.is_empty() {
        return;
    }
    let total_limits = resources::aggregate_containers(spec, "limits");
    for (name, total) in &total_limits {
        if resources::is_huge_page(name) && !requests.contains_key(name) {
            limits.entry(name.clone()).or_insert_with(|| total.clone());
        }
    }
    let total_requests = resources::aggregate_containers(spec, "requests");
    let overcommitted = total_requests.iter().filter(|(name, _)| resources::is_overcommit_allowed(name));
    for (name, amount) in overcommitted.chain(&limits) {
        if resources::is_supported_pod_level(name) {
            requests.entry(name.clone()).or_insert_with(|| amount.clone());
        }
    }
    // The Pod gets a limit only if each of its containers has one.
    for (name, request) in requests.iter().filter(|(name, _)| resources::is_supported_pod_level(name)) {
        let mut containers = CONTAINER_LISTS.iter().flat_map(|list| spec.structs_at(list));
        if containers.all(|c| c.map_at("resources.limits").is_some_and(|own| own.contains_key(name)))
            && let Some(total) = total_limits.get(name)
        {
            limits
                .entry(name.clone())
                .or_insert_with(|| if request > total { request } else { total }.clone());
        }
    }
    for (path, list) in [("resources.limits", limits), ("resources.requests", requests)] {
        if !list.is_empty()
            && let Some(map) = spec.ensure_map(path)
        {
            *map = list.into_iter().map(|(name, amount)| (name, Value::Quantity(amount))).collect_tree();
        }
    }
}

/// `matchLabelKeys` and `mismatchLabelKeys` become requirements on the Pod's own label values.
fn merge_label_keys(pod: &mut Struct) {
    let labels = pod.labels();
    for side in ["podAffinity", "podAntiAffinity"] {
        let Some(a) = pod.struct_at_mut(&format!("spec.affinity.{side}")) else { continue };
        for t in a.structs_at_mut("preferredDuringSchedulingIgnoredDuringExecution") {
            if let Some(t) = t.struct_at_mut("podAffinityTerm") {
                add_requirements(t, &labels);
            }
        }
        for t in a.structs_at_mut("requiredDuringSchedulingIgnoredDuringExecution") {
            add_requirements(t, &labels);
        }
    }
    for c in pod.structs_at_mut("spec.topologySpreadConstraints") {
        add_requirements(c, &labels);
    }
}

fn add_requirements(term: &mut Struct, labels: &BTreeMap<String, String>) {
    if !term.has("labelSelector") {
        return;
    }
    for (list, operator) in [("matchLabelKeys", "In"), ("mismatchLabelKeys", "NotIn")] {
        let keys: Vec<String> = term.strs_at(list).map(str::to_owned).collect();
        for k in keys {
            let Some(v) = labels.get(&k) else { continue };
            if let Some(r) = Struct::named("meta/v1.LabelSelectorRequirement") {
                let r = r.with("key", k).with("operator", operator).with("values", vec![v.clone()]);
                term.push_at("labelSelector.matchExpressions", r);
            }
        }
    }
}

/// `applyAppArmorVersionSkew`: the annotation of former versions fills the field, unless the field is set.
fn app_armor(pod: &mut Struct) {
    if pod.str_at("spec.os.name") == "windows" {
        return;
    }
    let annotations = pod.annotations();
    let pod_profile = pod.struct_at("spec.securityContext.appArmorProfile").cloned();
    for list in CONTAINER_LISTS {
        for c in pod.structs_at_mut(&format!("spec.{list}")) {
            let key = format!("container.apparmor.security.beta.kubernetes.io/{}", c.str_at("name"));
            let Some(text) = annotations.get(&key) else { continue };
            if c.has("securityContext.appArmorProfile") {
                continue;
            }
            if let Some(p) = app_armor_profile(text)
                && Some(&p) != pod_profile.as_ref()
            {
                c.set_at("securityContext.appArmorProfile", p);
            }
        }
    }
}

/// `ApparmorFieldForAnnotation`; `None` also for a profile name that the field would not allow.
pub(crate) fn app_armor_profile(annotation: &str) -> Option<Struct> {
    let p = Struct::named("core/v1.AppArmorProfile")?;
    match annotation {
        "unconfined" => Some(p.with("type", "Unconfined")),
        "runtime/default" => Some(p.with("type", "RuntimeDefault")),
        a => {
            let name = a.strip_prefix("localhost/").filter(|n| !n.is_empty())?;
            // ValidateAppArmorProfileField refuses surrounding spaces and long names.
            let ok = name.trim() == name && name.len() <= 4095;
            ok.then(|| p.with("type", "Localhost").with("localhostProfile", name))
        }
    }
}

/// A status without `observedGeneration` keeps the old one, each condition that of its type.
fn keep_observed_generation(new: &mut Struct, old: &Struct) {
    if new.int_at("status.observedGeneration") == Some(0) {
        keep(new, old, "status.observedGeneration");
    }
    let mut before: IndexMap<String, Vec<i64>> = IndexMap::new();
    for c in old.structs_at("status.conditions") {
        before
            .entry(c.str_at("type").to_owned())
            .or_default()
            .push(c.int_at("observedGeneration").unwrap_or(0));
    }
    for c in new.structs_at_mut("status.conditions") {
        let g = match before.get_mut(c.str_at("type")) {
            Some(l) if !l.is_empty() => l.remove(0),
            _ => 0,
        };
        if c.int_at("observedGeneration") == Some(0) {
            c.set("observedGeneration", g);
        }
    }
}

/// `dropNonResizeUpdates`
fn keep_but_resources(new: &mut Struct, old: &Struct) {
    let count = |s: &Struct, l: &str| s.list_at(l).len();
    for l in ["spec.containers", "spec.initContainers"] {
        if count(new, l) != count(old, l) {
            return;
        }
    }
    let resources = new.struct_at("spec.resources").cloned();
    let merged: Vec<Vec<Struct>> = ["spec.containers", "spec.initContainers"]
        .iter()
        .map(|l| {
            let mut out: Vec<Struct> = Vec::new();
            for (n, o) in new.structs_at(l).zip(old.structs_at(l)) {
                if n.str_at("name") != o.str_at("name") {
                    return new.structs_at(l).cloned().collect();
                }
                let mut c = o.clone();
                keep(&mut c, n, "resources");
                keep(&mut c, n, "resizePolicy");
                out.push(c);
            }
            out
        })
        .collect();
    keep(new, old, "spec");
    match resources {
        Some(r) => {
            new.set_at("spec.resources", r);
        }
        None => {
            new.remove_at("spec.resources");
        }
    }
    keep(new, old, "status");
    keep_meta_for_status(new, old);
    for (path, list) in ["spec.containers", "spec.initContainers"].iter().zip(merged) {
        if list.is_empty() {
            new.remove_at(path);
        } else {
            new.set_at(path, list);
        }
    }
}
