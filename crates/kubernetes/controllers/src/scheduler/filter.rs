//! The filter plugins and upstream's messages for unschedulable Pods.

use super::node_info::{NodeInfo, PodInfo};
use super::preempt::Preemption;
use apimachinery::json::Json;
use std::collections::BTreeMap;

/// Why a node cannot take a Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rejection {
    /// The reasons of the first filter that refused.
    pub reasons: Vec<String>,
    /// Whether removing Pods from the node could help.
    pub resolvable: bool,
    /// Whether there are Pods of lower priority to remove.
    pub victims: bool,
}

/// Why a Pod is unschedulable.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum FitError {
    /// There are no nodes.
    #[error("no nodes available to schedule pods")]
    NoNodes,
    /// No node fits; the text of the condition and the event.
    #[error("{0}")]
    NoFit(String),
    /// The Pod fits only after preemption.
    #[error("{0}")]
    Preempts(String, Preemption),
    /// The Pod needs a feature that is not modelled.
    #[error("not modelled here: {0}")]
    NotModelled(String),
}

/// Names a feature that the Pod requires and that is not modelled.
pub fn not_modelled(pod: &Json) -> Option<String> {
    let claims = (!pod.items_at("spec.resourceClaims").is_empty()).then(|| "spec.resourceClaims".to_owned());
    claims.or_else(|| super::placement::not_modelled(pod))
}

/// Runs the filters and returns the first rejection, if any.
pub fn filter(info: &PodInfo, node: &NodeInfo) -> Option<Rejection> {
    let refuse = |reasons: Vec<String>, resolvable: bool| {
        Some(Rejection { reasons, resolvable, victims: node.has_victims(info) })
    };
    let pod = &*info.pod;
    let cordon = || apimachinery::json!({"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"});
    if node.unschedulable && !tolerates(pod, &cordon()) {
        return refuse(vec!["node(s) were unschedulable".into()], false);
    }
    if node
        .taints
        .iter()
        .any(|t| matches!(t.str_at("effect"), "NoSchedule" | "NoExecute") && !tolerates(pod, t))
    {
        return refuse(vec!["node(s) had untolerated taint(s)".into()], false);
    }
    if info.selects_nodes && !matches_node(pod, &node.node) {
        return refuse(vec!["node(s) didn't match Pod's node affinity/selector".into()], false);
    }
    if info.ports.iter().any(|(ip, port, protocol)| {
        let mut used = node.ports.keys();
        used.any(|(i, p, o)| p == port && o == protocol && (i == ip || i == "0.0.0.0" || ip == "0.0.0.0"))
    }) {
        return refuse(vec!["node(s) didn't have free ports for the requested pod ports".into()], true);
    }
    let mut reasons = Vec::new();
    let mut resolvable = true;
    if node.pods.len() as i64 >= node.allocatable.get("pods").copied().unwrap_or(0) {
        reasons.push("Too many pods".to_owned());
    }
    for (name, wanted) in &info.requests {
        let has = node.allocatable.get(name).copied().unwrap_or(0);
        if *wanted > 0 && *wanted > has.saturating_sub(node.requested.get(name)) {
            reasons.push(format!("Insufficient {name}"));
            resolvable &= *wanted <= has;
        }
    }
    if reasons.is_empty() { None } else { refuse(reasons, resolvable) }
}

/// Builds upstream's message for an unschedulable Pod.
pub fn fit_error(
    pod: &Json,
    nodes: usize,
    refusals: &[Rejection],
    preemption: Option<Preemption>,
) -> FitError {
    let histogram = |texts: &mut dyn Iterator<Item = &str>| {
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        for t in texts {
            *counts.entry(t).or_insert(0) += 1;
        }
        let mut lines: Vec<String> = counts.into_iter().map(|(t, n)| format!("{n} {t}")).collect();
        lines.sort();
        lines.join(", ")
    };
    let why = histogram(&mut refusals.iter().flat_map(|r| r.reasons.iter().map(String::as_str)));
    if let Some(p) = preemption {
        return FitError::Preempts(format!("0/{nodes} nodes are available: {why}."), p);
    }
    let preemption = if pod.str_at("spec.preemptionPolicy") == "Never" {
        "not eligible due to preemptionPolicy=Never.".to_owned()
    } else {
        let help = histogram(&mut refusals.iter().flat_map(|r| match (r.resolvable, r.victims) {
            (false, _) => vec!["Preemption is not helpful for scheduling"],
            (true, false) => vec!["No preemption victims found for incoming pod"],
            // The Pod does not fit even after preemption.
            (true, true) => r.reasons.iter().map(String::as_str).collect(),
        }));
        format!("0/{nodes} nodes are available: {help}.")
    };
    FitError::NoFit(format!(
        "0/{nodes} nodes are available: {why}. no new claims to deallocate, preemption: {preemption}"
    ))
}

/// Returns whether a Pod tolerates a taint.
pub fn tolerates(pod: &Json, taint: &Json) -> bool {
    pod.items_at("spec.tolerations").iter().any(|t| {
        let (key, effect) = (t.str_at("key"), t.str_at("effect"));
        (effect.is_empty() || effect == taint.str_at("effect"))
            && (key.is_empty() || key == taint.str_at("key"))
            && match t.str_at("operator") {
                "Exists" => true,
                "" | "Equal" => !key.is_empty() && t.str_at("value") == taint.str_at("value"),
                op => {
                    let number = |s: &str| s.parse::<i64>().ok();
                    match (number(taint.str_at("value")), number(t.str_at("value"))) {
                        (Some(a), Some(b)) => op == "Gt" && a > b || op == "Lt" && a < b,
                        _ => false,
                    }
                }
            }
    })
}

/// `nodeSelector` and the required node affinity.
pub fn matches_node(pod: &Json, node: &Json) -> bool {
    let label = |k: &str| node.at("metadata.labels").and_then(|l| l.get(k)).and_then(Json::as_str);
    if let Some(Json::Obj(wanted)) = pod.at("spec.nodeSelector")
        && !wanted.iter().all(|(k, v)| label(k) == v.as_str())
    {
        return false;
    }
    let path = "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution";
    match pod.at(path) {
        None | Some(Json::Null) => true,
        Some(required) => required.items_at("nodeSelectorTerms").iter().any(|t| matches_term(t, node)),
    }
}

/// A node selector term; an empty one matches nothing.
pub fn matches_term(term: &Json, node: &Json) -> bool {
    let expressions = term.items_at("matchExpressions");
    let fields = term.items_at("matchFields");
    if expressions.is_empty() && fields.is_empty() {
        return false;
    }
    let label = |k: &str| node.at("metadata.labels").and_then(|l| l.get(k)).and_then(Json::as_str);
    expressions.iter().all(|e| matches_expression(e, label(e.str_at("key"))))
        && fields.iter().all(|e| {
            let value = (e.str_at("key") == "metadata.name").then(|| node.str_at("metadata.name"));
            matches_expression(e, value)
        })
}

fn matches_expression(e: &Json, value: Option<&str>) -> bool {
    let mut values = e.items_at("values").iter().filter_map(Json::as_str);
    match e.str_at("operator") {
        "In" => value.is_some_and(|v| values.any(|w| w == v)),
        "NotIn" => value.is_none_or(|v| !values.any(|w| w == v)),
        "Exists" => value.is_some(),
        "DoesNotExist" => value.is_none(),
        op @ ("Gt" | "Lt") => {
            let (Some(a), Some(b)) = (
                value.and_then(|v| v.parse::<i64>().ok()),
                values.next().and_then(|v| v.parse::<i64>().ok()),
            ) else {
                return false;
            };
            if op == "Gt" { a > b } else { a < b }
        }
        _ => false,
    }
}
