//! The filter plugins and upstream's messages for unschedulable Pods.

use super::node_info::{NodeInfo, PodInfo};
use super::preempt::Preemption;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{
    Node, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm, Pod, PodSpec, Taint, Toleration,
};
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
pub fn not_modelled(pod: &Pod) -> Option<String> {
    let claims = (!pod.spec().resource_claims().is_empty()).then(|| "spec.resourceClaims".to_owned());
    claims.or_else(|| super::placement::not_modelled(pod))
}

/// Runs the filters and returns the first rejection, if any.
pub fn filter(info: &PodInfo, node: &NodeInfo) -> Option<Rejection> {
    let refuse = |reasons: Vec<String>, resolvable: bool| {
        Some(Rejection { reasons, resolvable, victims: node.has_victims(info) })
    };
    let spec = info.pod.spec();
    let cordon = || Taint::new().with_key("node.kubernetes.io/unschedulable").with_effect("NoSchedule");
    if node.unschedulable && !pod_tolerates(spec, &cordon()) {
        return refuse(vec!["node(s) were unschedulable".into()], false);
    }
    if node.taints.iter().any(|t| matches!(t.effect(), "NoSchedule" | "NoExecute") && !pod_tolerates(spec, t))
    {
        return refuse(vec!["node(s) had untolerated taint(s)".into()], false);
    }
    if info.selects_nodes && !matches_node(spec, &node.node) {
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
    pod: &Pod,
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
    let preemption = if pod.spec().preemption_policy() == Some("Never") {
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
    FitError::NoFit(format!("0/{nodes} nodes are available: {why}. preemption: {preemption}"))
}

/// Returns whether a Pod tolerates a taint.
pub fn pod_tolerates(spec: &PodSpec, taint: &Taint) -> bool {
    spec.tolerations().iter().any(|toleration| tolerates(toleration, taint))
}

/// Returns whether a toleration matches a taint (`ToleratesTaint`).
pub fn tolerates(toleration: &Toleration, taint: &Taint) -> bool {
    let (key, effect) = (toleration.key(), toleration.effect());
    (effect.is_empty() || effect == taint.effect())
        && (key.is_empty() || key == taint.key())
        && match toleration.operator() {
            "Exists" => true,
            "" | "Equal" => !key.is_empty() && toleration.value() == taint.value(),
            operator => compare_numbers(taint.value(), operator, toleration.value()),
        }
}

/// Evaluates `Gt` or `Lt`. The result is false unless both sides are integers.
fn compare_numbers(left: &str, operator: &str, right: &str) -> bool {
    match (left.parse::<i64>(), operator, right.parse::<i64>()) {
        (Ok(left), "Gt", Ok(right)) => left > right,
        (Ok(left), "Lt", Ok(right)) => left < right,
        _ => false,
    }
}

/// `nodeSelector` and the required node affinity.
pub fn matches_node(spec: &PodSpec, node: &Node) -> bool {
    let affinity = spec.affinity().or_zero().node_affinity().or_zero();
    spec.node_selector().iter().all(|(key, value)| node.label(key) == Some(value))
        && matches_selector(affinity.required_during_scheduling_ignored_during_execution(), node)
}

/// A node selector; a missing one matches every node.
pub fn matches_selector(selector: Option<&NodeSelector>, node: &Node) -> bool {
    selector.is_none_or(|selector| selector.node_selector_terms().iter().any(|term| matches_term(term, node)))
}

/// A node selector term; an empty one matches nothing.
pub fn matches_term(term: &NodeSelectorTerm, node: &Node) -> bool {
    let (expressions, fields) = (term.match_expressions(), term.match_fields());
    !(expressions.is_empty() && fields.is_empty())
        && expressions.iter().all(|e| matches_requirement(e, node.label(e.key())))
        && fields.iter().all(|e| matches_requirement(e, (e.key() == "metadata.name").then(|| node.name())))
}

fn matches_requirement(requirement: &NodeSelectorRequirement, value: Option<&str>) -> bool {
    let values = requirement.values();
    match requirement.operator() {
        "In" => value.is_some_and(|value| values.contains(value)),
        "NotIn" => value.is_none_or(|value| !values.contains(value)),
        "Exists" => value.is_some(),
        "DoesNotExist" => value.is_none(),
        operator => compare_numbers(value.unwrap_or(""), operator, values.first().unwrap_or("")),
    }
}
