//! The generic strategy: status changes only through its subresource, and the generation tracks one field.
//! Includes small per-kind additions.

use super::{keep, keep_meta_for_status, same, status_keeps_metadata};
use apimachinery::object::Struct;
use apimachinery::time::Time;

/// Kind, initial generation, and the field whose changes increment it (empty for none).
const GENERATIONS: &[(&str, i64, &str)] = &[
    ("CSIDriver", 0, "spec"),
    ("CronJob", 1, "spec"),
    ("CustomResourceDefinition", 1, "spec"),
    ("DaemonSet", 1, "spec"),
    ("DeviceClass", 1, "spec"),
    ("DeviceTaintRule", 1, "spec"),
    ("EndpointSlice", 1, "*"),
    ("FlowSchema", 1, "spec"),
    ("HorizontalPodAutoscaler", 1, "spec"),
    ("Ingress", 1, "spec"),
    ("IngressClass", 1, "spec"),
    ("Job", 1, "spec"),
    ("MutatingAdmissionPolicy", 1, "spec"),
    ("MutatingAdmissionPolicyBinding", 1, "spec"),
    ("MutatingWebhookConfiguration", 1, "webhooks"),
    ("NetworkPolicy", 1, "spec"),
    ("PodDisruptionBudget", 1, "spec"),
    ("PodTemplate", 1, "template"),
    ("PriorityClass", 1, ""),
    ("PriorityLevelConfiguration", 1, "spec"),
    ("ReplicationController", 1, "spec"),
    ("ResourceSlice", 1, "spec"),
    ("StatefulSet", 1, "spec"),
    ("ValidatingAdmissionPolicy", 1, "spec"),
    ("ValidatingAdmissionPolicyBinding", 1, "spec"),
    ("ValidatingWebhookConfiguration", 1, "webhooks"),
];

pub(super) const TEMPLATE_GENERATION: &str =
    "metadata.annotations[\"deprecated.daemonset.template.generation\"]";

fn generation(kind: &str) -> (i64, &'static str) {
    GENERATIONS.iter().find(|g| g.0 == kind).map_or((0, ""), |g| (g.1, g.2))
}

pub(super) fn create(kind: &str, s: &mut Struct, now: Time) {
    s.remove("status");
    if let (first @ 1.., _) = generation(kind) {
        s.set_at("metadata.generation", first);
    }
    match kind {
        "APIService" if s.struct_at("spec.service").is_none() => local_service(s, now),
        "CustomResourceDefinition" => stored_version(s),
        "DaemonSet" => {
            let n = template_generation(s);
            s.set_at(TEMPLATE_GENERATION, n.max(1).to_string());
        }
        "Job" => {
            let shared = !s.str_map_at("spec.template.metadata.labels").is_empty() && s.labels().is_empty();
            job_selector(s);
            if shared {
                let labels = s.str_map_at("spec.template.metadata.labels");
                s.set_at("metadata.labels", labels);
            }
        }
        "PersistentVolume" => {
            s.set_at("status.phase", "Pending");
            s.set_at("status.lastPhaseTransitionTime", now);
        }
        "PersistentVolumeClaim" => data_sources(s, None),
        _ => {}
    }
}

pub(super) fn update(kind: &str, new: &mut Struct, old: &Struct, subresource: &str) {
    match subresource {
        "" => {}
        "status" => {
            if status_keeps_metadata(kind) {
                keep_meta_for_status(new, old);
            }
            return keep(new, old, "spec");
        }
        _ => return,
    }
    keep(new, old, "status");
    match kind {
        "CustomResourceDefinition" => stored_version(new),
        "DaemonSet" => {
            let changed = !same(new, old, "spec.template");
            let n = template_generation(old) + i64::from(changed);
            new.set_at(TEMPLATE_GENERATION, n.to_string());
        }
        "PersistentVolumeClaim" => data_sources(new, Some(old)),
        _ => {}
    }
    let moved = match generation(kind).1 {
        "" => false,
        "*" => {
            let part = |s: &Struct| {
                let mut s = s.clone();
                s.remove("metadata");
                s
            };
            !same(new, old, "metadata.labels") || part(new) != part(old)
        }
        path => !same(new, old, path),
    };
    if moved {
        let next = old.metadata().generation().wrapping_add(1);
        new.set_at("metadata.generation", next);
    }
}

fn template_generation(s: &Struct) -> i64 {
    s.str_at(TEMPLATE_GENERATION).parse().unwrap_or(0)
}

/// Adds a CRD's storage version to `status.storedVersions`.
fn stored_version(s: &mut Struct) {
    let stored = s.structs_at("spec.versions").find(|v| v.bool_at("storage") == Some(true));
    let Some(name) = stored.map(|v| v.str_at("name").to_owned()) else { return };
    if !s.strs_at("status.storedVersions").any(|v| v == name) {
        s.push_at("status.storedVersions", name);
    }
}

/// An API service without a Service is served here.
fn local_service(s: &mut Struct, now: Time) {
    if let Some(c) = Struct::named("apiregistration/v1.APIServiceCondition") {
        let c = c
            .with("type", "Available")
            .with("status", "True")
            .with("reason", "Local")
            .with("message", "Local APIServices are always available")
            .with("lastTransitionTime", now);
        s.push_at("status.conditions", c);
    }
}

/// Syncs `dataSource` and `dataSourceRef`. On its own, `dataSource` must be a claim or a snapshot.
fn data_sources(s: &mut Struct, old: Option<&Struct>) {
    let (source, reference) = ("spec.dataSource", "spec.dataSourceRef");
    let used = old.is_some_and(|o| o.has(source) || o.has(reference));
    if !s.str_at("spec.dataSourceRef.namespace").is_empty() && !used {
        s.remove_at(reference);
    }
    if !used && !s.has(reference) && s.has(source) {
        let text = |f: &str| s.str_at(&format!("{source}.{f}"));
        let known = match text("apiGroup") {
            "" => text("kind") == "PersistentVolumeClaim",
            g => g == "snapshot.storage.k8s.io" && text("kind") == "VolumeSnapshot",
        };
        if !known {
            s.remove_at(source);
        }
    }
    normalize_data_sources(s);
}

/// Sets a claim's `dataSource` or `dataSourceRef` from the other one (`NormalizeDataSources`).
pub fn normalize_data_sources(s: &mut Struct) {
    let (source, reference) = ("spec.dataSource", "spec.dataSourceRef");
    let (from, to) = match (s.has(source), s.has(reference)) {
        (true, false) => (source, reference),
        (false, true) if s.str_at("spec.dataSourceRef.namespace").is_empty() => (reference, source),
        _ => return,
    };
    for f in ["apiGroup", "kind", "name"] {
        if let Some(v) = s.at(&format!("{from}.{f}")).cloned() {
            s.set_at(&format!("{to}.{f}"), v);
        }
    }
}

/// Generates a UID-based selector unless the Job has a manual one.
fn job_selector(s: &mut Struct) {
    if s.bool_at("spec.manualSelector") == Some(true) {
        return;
    }
    let (uid, name) = (s.uid().to_owned(), s.name().to_owned());
    let labels = [
        ("spec.template.metadata.labels", "controller-uid", &uid),
        ("spec.template.metadata.labels", "batch.kubernetes.io/controller-uid", &uid),
        ("spec.template.metadata.labels", "job-name", &name),
        ("spec.template.metadata.labels", "batch.kubernetes.io/job-name", &name),
        ("spec.selector.matchLabels", "batch.kubernetes.io/controller-uid", &uid),
    ];
    for (path, key, value) in labels {
        if let Some(m) = s.ensure_map(path) {
            m.entry(key.to_owned()).or_insert_with(|| value.as_str().into());
        }
    }
}
