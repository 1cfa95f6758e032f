//! The filter plugins and upstream's messages for unschedulable Pods.

use super::preempt::Preemption;
use super::resources::{Requests, node_allocatable, pod_requests, scored_requests};
use apimachinery::json::Json;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A node and the resources of its Pods.
#[derive(Clone)]
pub struct NodeState {
    node: Rc<Json>,
    /// The node's allocatable resources.
    pub allocatable: Requests,
    /// The total requests of its Pods.
    pub requested: Requests,
    /// The total requests with scoring defaults applied.
    pub scored: Requests,
    pods: Vec<Rc<Json>>,
    ports: BTreeSet<(String, i64, String)>,
}

impl NodeState {
    /// Returns a node without Pods.
    pub fn new(node: Rc<Json>) -> NodeState {
        let allocatable = node_allocatable(&node);
        NodeState {
            node,
            allocatable,
            requested: Requests::new(),
            scored: Requests::new(),
            pods: Vec::new(),
            ports: BTreeSet::new(),
        }
    }

    /// Returns `metadata.name` of the node.
    pub fn name(&self) -> &str {
        self.node.str_at("metadata.name")
    }

    /// Returns the Node object.
    pub fn node(&self) -> &Json {
        &self.node
    }

    /// Returns the Pods assigned to the node.
    pub fn pods(&self) -> &[Rc<Json>] {
        &self.pods
    }

    /// Returns the same node without some of its Pods.
    pub fn without(&self, gone: &[Rc<Json>]) -> NodeState {
        let mut state = NodeState::new(self.node.clone());
        let stays = |p: &&Rc<Json>| !gone.iter().any(|g| Rc::ptr_eq(g, p));
        self.pods.iter().filter(stays).for_each(|p| state.add(p));
        state
    }

    /// Assigns a Pod to the node.
    pub fn add(&mut self, pod: &Rc<Json>) {
        if matches!(pod.str_at("status.phase"), "Succeeded" | "Failed") {
            return;
        }
        self.pods.push(pod.clone());
        for (k, v) in pod_requests(pod) {
            *self.requested.entry(k).or_insert(0) += v;
        }
        for (k, v) in scored_requests(pod) {
            *self.scored.entry(k).or_insert(0) += v;
        }
        self.ports.extend(host_ports(pod));
    }
}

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
pub fn filter(pod: &Json, requests: &Requests, state: &NodeState) -> Option<Rejection> {
    let refuse = |reasons: Vec<String>, resolvable: bool| {
        Some(Rejection { reasons, resolvable, victims: has_victims(pod, state) })
    };
    let node = &*state.node;
    let unschedulable =
        apimachinery::json!({"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"});
    if node.bool_at("spec.unschedulable") == Some(true) && !tolerates(pod, &unschedulable) {
        return refuse(vec!["node(s) were unschedulable".into()], false);
    }
    let untolerated =
        |t: &&Json| matches!(t.str_at("effect"), "NoSchedule" | "NoExecute") && !tolerates(pod, t);
    if node.items_at("spec.taints").iter().find(untolerated).is_some() {
        return refuse(vec!["node(s) had untolerated taint(s)".into()], false);
    }
    if !matches_node(pod, node) {
        return refuse(vec!["node(s) didn't match Pod's node affinity/selector".into()], false);
    }
    if host_ports(pod).iter().any(|(ip, port, protocol)| {
        state
            .ports
            .iter()
            .any(|(i, p, o)| p == port && o == protocol && (i == ip || i == "0.0.0.0" || ip == "0.0.0.0"))
    }) {
        return refuse(vec!["node(s) didn't have free ports for the requested pod ports".into()], true);
    }
    let mut reasons = Vec::new();
    let mut resolvable = true;
    if state.pods.len() as i64 + 1 > state.allocatable.get("pods").copied().unwrap_or(0) {
        reasons.push("Too many pods".to_owned());
    }
    for (name, wanted) in requests {
        let has = state.allocatable.get(name).copied().unwrap_or(0);
        let used = state.requested.get(name).copied().unwrap_or(0);
        if *wanted > 0 && *wanted > has - used {
            reasons.push(format!("Insufficient {name}"));
            resolvable &= *wanted <= has;
        }
    }
    if reasons.is_empty() { None } else { refuse(reasons, resolvable) }
}

/// Returns whether a node has Pods of a lower priority.
pub fn has_victims(pod: &Json, state: &NodeState) -> bool {
    let priority = |p: &Json| p.int_at("spec.priority").unwrap_or(0);
    state.pods.iter().any(|p| priority(p) < priority(pod))
}

/// Builds upstream's message for an unschedulable Pod.
pub fn fit_error(
    pod: &Json,
    nodes: usize,
    refusals: &[Rejection],
    preemption: Option<Preemption>,
) -> FitError {
    let histogram = |texts: &mut dyn Iterator<Item = &str>| {
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for t in texts {
            *counts.entry(t.to_owned()).or_insert(0) += 1;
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

fn host_ports(pod: &Json) -> Vec<(String, i64, String)> {
    let or = |s: &str, default: &str| if s.is_empty() { default.to_owned() } else { s.to_owned() };
    pod.items_at("spec.containers")
        .iter()
        .flat_map(|c| c.items_at("ports"))
        .filter_map(|p| {
            let port = p.int_at("hostPort").filter(|n| *n > 0)?;
            Some((or(p.str_at("hostIP"), "0.0.0.0"), port, or(p.str_at("protocol"), "TCP")))
        })
        .collect()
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
