//! Computed defaults for workloads and autoscalers.

use super::part;
use apimachinery::object::{Struct, Value};

const ROLLBACK_TO: &str = "deprecated.deployment.rollback.to";
const TEMPLATE_GENERATION: &str = "deprecated.daemonset.template.generation";

/// Defaults the parameters of a rolling update.
fn rolling(strategy: &mut Struct, values: &[(&str, Value)]) {
    if strategy.str_at("type") == "RollingUpdate"
        && let Some(r) = strategy.ensure_struct("rollingUpdate")
    {
        for (name, v) in values {
            if !r.has(name) {
                r.set(name, v.clone());
            }
        }
    }
}

pub(super) fn deployment_strategy(s: &mut Struct) {
    let quarter = || Value::from("25%");
    rolling(s, &[("maxUnavailable", quarter()), ("maxSurge", quarter())]);
}

/// Drops an empty `rollbackTo` annotation.
pub(super) fn deployment(s: &mut Struct) {
    if let Some(m) = s.at_mut("metadata.annotations").and_then(Value::as_map_mut)
        && m.get(ROLLBACK_TO).is_some_and(|v| v.as_str() == Some(""))
    {
        m.remove(ROLLBACK_TO);
    }
}

pub(super) fn daemon_set_strategy(s: &mut Struct) {
    rolling(s, &[("maxUnavailable", Value::Int(1)), ("maxSurge", Value::Int(0))]);
}

/// Exposes the template generation as an annotation.
pub(super) fn daemon_set(s: &mut Struct) {
    if let Some(m) = s.ensure_map("metadata.annotations") {
        m.entry(TEMPLATE_GENERATION.to_owned()).or_insert_with(|| "0".into());
    }
}

pub(super) fn stateful_set(s: &mut Struct) {
    if let Some(strategy) = s.ensure_struct("updateStrategy") {
        if strategy.str_at("type").is_empty() {
            strategy.set("type", "RollingUpdate");
            strategy.ensure_struct("rollingUpdate");
        }
        if strategy.has("rollingUpdate") {
            rolling(strategy, &[("partition", Value::Int(0)), ("maxUnavailable", Value::Int(1))]);
        }
    }
    for claim in s.structs_at_mut("volumeClaimTemplates") {
        claim.set("kind", "PersistentVolumeClaim");
        claim.set("apiVersion", "v1");
    }
}

/// Defaults the labels and selector to the template's labels.
pub(super) fn replication_controller(s: &mut Struct) {
    let Some(labels) = s.map_at("spec.template.metadata.labels").cloned() else { return };
    for path in ["spec.selector", "metadata.labels"] {
        if s.map_at(path).is_none_or(|m| m.is_empty()) {
            s.set_at(path, labels.clone());
        }
    }
}

pub(super) fn job(s: &mut Struct) {
    if let Some(labels) = s.map_at("spec.template.metadata.labels").cloned()
        && s.map_at("metadata.labels").is_none_or(|m| m.is_empty())
    {
        s.set_at("metadata.labels", labels);
    }
    let Some(spec) = s.ensure_struct("spec") else { return };
    if !spec.has("completions") && !spec.has("parallelism") {
        spec.set("completions", 1i64);
    }
    if !spec.has("backoffLimit") && spec.has("backoffLimitPerIndex") {
        spec.set("backoffLimit", i64::from(i32::MAX));
    }
    if !spec.has("podReplacementPolicy") && spec.has("podFailurePolicy") {
        spec.set("podReplacementPolicy", "Failed");
    }
}

/// Annotations that carry newer fields in `autoscaling/v1` are dropped.
pub(super) fn autoscaler(s: &mut Struct) {
    if let Some(m) = s.at_mut("metadata.annotations").and_then(Value::as_map_mut) {
        for name in ["metrics", "behavior", "current-metrics", "conditions"] {
            m.remove(&format!("autoscaling.alpha.kubernetes.io/{name}"));
        }
    }
    if let Some(spec) = part(s, "spec")
        && spec.list_at("metrics").is_empty()
    {
        spec.remove("metrics");
    }
}
