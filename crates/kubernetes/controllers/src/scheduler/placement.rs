//! The InterPodAffinity and PodTopologySpread plugins.

use super::filter::{NodeState, matches_node};
use apimachinery::json::{Json, Map};
use apimachinery::selector::labels::Selector;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The only namespace label that this scheduler models.
const NAME: &str = "kubernetes.io/metadata.name";

fn label<'a>(node: &'a NodeState, key: &str) -> Option<&'a str> {
    node.node().at("metadata.labels")?.get(key)?.as_str()
}

/// Returns whether the selector matches the Pod; a missing selector matches nothing.
fn fits(selector: Option<&Json>, pod: &Json) -> bool {
    let labels = pod.at("metadata.labels");
    Selector::from_json(selector).is_ok_and(|s| s.matches_with(|k| labels?.get(k)?.as_str()))
}

fn terms<'a>(pod: &'a Json, kind: &str) -> &'a [Json] {
    pod.items_at(&format!("spec.affinity.{kind}.requiredDuringSchedulingIgnoredDuringExecution"))
}

/// Returns whether an affinity term matches another Pod.
fn term_matches(term: &Json, owner: &Json, other: &Json) -> bool {
    let (own, namespace) = (owner.str_at("metadata.namespace"), other.str_at("metadata.namespace"));
    let named = term.items_at("namespaces");
    let selector = term.get("namespaceSelector").filter(|s| !s.is_null());
    let near = named.iter().any(|n| n.as_str() == Some(namespace))
        || match selector {
            None => named.is_empty() && own == namespace,
            Some(_) => Selector::from_json(selector)
                .is_ok_and(|s| s.matches_with(|k| (k == NAME).then_some(namespace))),
        };
    near && fits(term.get("labelSelector"), other)
}

/// Detects a namespace selector on labels that are not modelled.
pub fn not_modelled(pod: &Json) -> Option<String> {
    ["podAffinity", "podAntiAffinity"].iter().find_map(|kind| {
        let unknown = |t: &Json| {
            let s = t.get("namespaceSelector")?;
            let labels = s.get("matchLabels").and_then(Json::as_obj).into_iter().flat_map(Map::keys);
            let keys = s.items_at("matchExpressions").iter().map(|e| e.str_at("key"));
            labels.map(String::as_str).chain(keys).find(|k| *k != NAME).map(str::to_owned)
        };
        let key = terms(pod, kind).iter().find_map(unknown)?;
        Some(format!("the namespaceSelector of a {kind} by {key}"))
    })
}

/// Scores a node from 0 to 100 by the default topology spread of the Pod's siblings.
pub fn spread_score(pod: &Json, all: &[NodeState], node: &NodeState) -> i64 {
    let owner = |p: &Json| {
        let mut owners = p.items_at("metadata.ownerReferences").iter();
        let spread =
            |r: &&Json| matches!(r.str_at("kind"), "ReplicaSet" | "ReplicationController" | "StatefulSet");
        owners.find(spread).map(|r| r.str_at("uid").to_owned())
    };
    let Some(own) = owner(pod) else { return 0 };
    let count =
        |s: &NodeState| s.pods().iter().filter(|p| owner(p).as_deref() == Some(own.as_str())).count() as i64;
    let most = all.iter().map(count).max().unwrap_or(0);
    let fewest = all.iter().map(count).min().unwrap_or(0);
    if most == 0 { 100 } else { 100 * (most + fewest - count(node)) / most }
}

/// Returns why these plugins reject a node, and whether preemption could help.
pub fn rejection(pod: &Json, all: &[NodeState], node: &NodeState) -> Option<(&'static str, bool)> {
    spread_violation(pod, all, node).or_else(|| affinity_violation(pod, all, node))
}

fn spread_violation(pod: &Json, all: &[NodeState], node: &NodeState) -> Option<(&'static str, bool)> {
    let constraints = pod.items_at("spec.topologySpreadConstraints").iter();
    let hard: Vec<&Json> =
        constraints.filter(|c| c.str_at("whenUnsatisfiable") != "ScheduleAnyway").collect();
    let counts = |s: &&NodeState| {
        hard.iter().all(|c| label(s, c.str_at("topologyKey")).is_some()) && matches_node(pod, s.node())
    };
    for c in &hard {
        let (key, selector) = (c.str_at("topologyKey"), c.get("labelSelector"));
        let Some(here) = label(node, key) else {
            return Some((
                "node(s) didn't match pod topology spread constraints (missing required label)",
                false,
            ));
        };
        let alike = |p: &&Rc<Json>| {
            p.str_at("metadata.namespace") == pod.str_at("metadata.namespace")
                && p.at("metadata.deletionTimestamp").is_none()
                && fits(selector, p)
        };
        let mut domains: BTreeMap<&str, i64> = BTreeMap::new();
        for s in all.iter().filter(counts) {
            let n = s.pods().iter().filter(alike).count() as i64;
            *domains.entry(label(s, key).unwrap_or_default()).or_default() += n;
        }
        let enough = domains.len() as i64 >= c.int_at("minDomains").unwrap_or(1);
        let fewest = domains.values().min().copied().filter(|_| enough).unwrap_or(0);
        let then = domains.get(here).copied().unwrap_or(0) + i64::from(fits(selector, pod));
        if then - fewest > c.int_at("maxSkew").unwrap_or(1) {
            return Some(("node(s) didn't match pod topology spread constraints", true));
        }
    }
    None
}

fn affinity_violation(pod: &Json, all: &[NodeState], node: &NodeState) -> Option<(&'static str, bool)> {
    let same = |s: &NodeState, term: &Json| {
        let here = label(node, term.str_at("topologyKey"));
        here.is_some() && label(s, term.str_at("topologyKey")) == here
    };
    let near = |term: &Json, is: &dyn Fn(&Json) -> bool| {
        all.iter().filter(|s| same(s, term)).flat_map(NodeState::pods).any(|p| is(p))
    };
    let wanted = terms(pod, "podAffinity");
    let friend = |other: &Json| wanted.iter().all(|t| term_matches(t, pod, other));
    // The first Pod of a self-affine group has no match yet.
    let first = || {
        friend(pod)
            && wanted.iter().all(|t| label(node, t.str_at("topologyKey")).is_some())
            && !all.iter().flat_map(NodeState::pods).any(|p| friend(p))
    };
    if !wanted.iter().all(|t| near(t, &friend)) && !first() {
        return Some(("node(s) didn't match pod affinity rules", false));
    }
    if terms(pod, "podAntiAffinity").iter().any(|t| near(t, &|other| term_matches(t, pod, other))) {
        return Some(("node(s) didn't match pod anti-affinity rules", true));
    }
    let minds = |s: &NodeState| {
        s.pods()
            .iter()
            .any(|p| terms(p, "podAntiAffinity").iter().any(|t| same(s, t) && term_matches(t, p, pod)))
    };
    let text = "node(s) didn't satisfy existing pods anti-affinity rules";
    all.iter().any(minds).then_some((text, true))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn json(text: &str) -> Json {
        Json::parse(text.as_bytes()).expect("JSON")
    }

    fn pod(labels: &str, spec: &str) -> Rc<Json> {
        Rc::new(json(&format!(r#"{{"metadata":{{"namespace":"d","labels":{labels}}},"spec":{spec}}}"#)))
    }

    #[test]
    fn affinity_anti_affinity_and_spread() {
        let node = |zone: &str| {
            NodeState::new(Rc::new(json(&format!(
                r#"{{"metadata":{{"name":"{zone}","labels":{{"zone":"{zone}"}}}}}}"#
            ))))
        };
        let mut all = vec![node("a"), node("b")];
        all[0].add(&pod(r#"{"app":"db"}"#, "{}"));
        let with = |kind: &str| {
            let term = r#"[{"labelSelector":{"matchLabels":{"app":"db"}},"topologyKey":"zone"}]"#;
            let spec = format!(
                r#"{{"affinity":{{"{kind}":{{"requiredDuringSchedulingIgnoredDuringExecution":{term}}}}}}}"#
            );
            pod(r#"{"app":"web"}"#, &spec)
        };
        let fits = |p: &Json| [0, 1].map(|i| rejection(p, &all, &all[i]).is_none());
        assert_eq!(fits(&with("podAffinity")), [true, false]);
        assert_eq!(fits(&with("podAntiAffinity")), [false, true]);
        let even = r#"{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"zone","whenUnsatisfiable":"DoNotSchedule",
            "labelSelector":{"matchLabels":{"app":"db"}}}]}"#;
        assert_eq!(fits(&pod(r#"{"app":"db"}"#, even)), [false, true]);
    }
}
