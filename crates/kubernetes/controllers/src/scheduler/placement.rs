//! The InterPodAffinity and PodTopologySpread filters.
//!
//! As in upstream's PreFilter phase, the relevant Pods are counted by topology domain once per attempt. A Pod
//! without such constraints needs only the Pods that have anti-affinity terms.

use super::filter::matches_node;
use super::node_info::{NodeInfo, PodInfo, Totals};
use apimachinery::selector::labels::Selector;
use apimachinery::types::corev1::{Pod, PodAffinityTerm};
use apimachinery::types::metav1::LabelSelector;
use apimachinery::types::{List, OrZero};
use indexmap::IndexMap;

/// The only namespace label that this scheduler models.
const NAME: &str = "kubernetes.io/metadata.name";

/// Parses a label selector; one that is missing or invalid matches nothing.
fn parse(selector: Option<&LabelSelector>) -> Selector {
    Selector::from_label_selector(selector).unwrap_or_else(|_| Selector::nothing())
}

fn selects(selector: &Selector, pod: &Pod) -> bool {
    selector.selects(pod.metadata().labels())
}

fn affinity_terms(pod: &Pod) -> List<'_, PodAffinityTerm> {
    let affinity = pod.spec().affinity().or_zero();
    affinity.pod_affinity().or_zero().required_during_scheduling_ignored_during_execution()
}

/// Returns a Pod's required anti-affinity terms.
pub fn anti_affinity_terms(pod: &Pod) -> List<'_, PodAffinityTerm> {
    let affinity = pod.spec().affinity().or_zero();
    affinity.pod_anti_affinity().or_zero().required_during_scheduling_ignored_during_execution()
}

/// A parsed `PodAffinityTerm`.
#[derive(Clone)]
pub struct AffinityTerm {
    topology_key: String,
    namespaces: Vec<String>,
    namespace_selector: Selector,
    selector: Selector,
}

impl AffinityTerm {
    /// Parses terms that belong to `pod`.
    pub fn parse_all(pod: &Pod, terms: List<PodAffinityTerm>) -> Vec<AffinityTerm> {
        let term = |term: &PodAffinityTerm| {
            let mut namespaces = term.namespaces().to_vec();
            if namespaces.is_empty() && term.namespace_selector().is_none() {
                namespaces.push(pod.namespace().to_owned());
            }
            AffinityTerm {
                topology_key: term.topology_key().to_owned(),
                namespaces,
                namespace_selector: parse(term.namespace_selector()),
                selector: parse(term.label_selector()),
            }
        };
        terms.iter().map(term).collect()
    }

    fn matches(&self, pod: &Pod) -> bool {
        let namespace = pod.namespace();
        (self.namespaces.iter().any(|n| n == namespace)
            || self.namespace_selector.matches_with(|key| (key == NAME).then_some(namespace)))
            && selects(&self.selector, pod)
    }

    /// Returns the topology key and the node's value for it, if it has one.
    fn domain<'a>(&self, node: &'a NodeInfo) -> Option<Domain<'a>> {
        node.node.metadata().labels().iter().find(|(key, _)| *key == self.topology_key)
    }
}

/// Detects a namespace selector on labels that are not modelled.
pub fn not_modelled(pod: &Pod) -> Option<String> {
    let kinds = [("podAffinity", affinity_terms(pod)), ("podAntiAffinity", anti_affinity_terms(pod))];
    kinds.iter().find_map(|(kind, terms)| {
        let key = terms.iter().filter_map(PodAffinityTerm::namespace_selector).find_map(|selector| {
            let keys = selector.match_expressions().iter().map(|e| e.key());
            selector.match_labels().keys().chain(keys).find(|key| *key != NAME)
        })?;
        Some(format!("the namespaceSelector of a {kind} by {key}"))
    })
}

/// A node label and its value.
type Domain<'a> = (&'a str, &'a str);

/// A `DoNotSchedule` topology spread constraint.
#[derive(Clone)]
struct Spread<'a> {
    topology_key: &'a str,
    selector: Selector,
    max_skew: i64,
    min_domains: i64,
    /// The number of matching Pods in each eligible domain.
    domains: IndexMap<&'a str, i64>,
    /// The number of domains by their number of matching Pods.
    sizes: Totals<i64>,
}

impl<'a> Spread<'a> {
    fn add(&mut self, domain: &'a str, pods: i64) {
        let before = self.domains.get(domain).copied();
        before.iter().for_each(|size| self.sizes.add(size, -1));
        let size = before.unwrap_or(0) + pods;
        self.domains.insert(domain, size);
        self.sizes.add(&size, 1);
    }

    fn allows(&self, pod: &Pod, domain: &str) -> bool {
        let enough = self.domains.len() as i64 >= self.min_domains;
        let fewest = self.sizes.keys().next().copied().filter(|_| enough).unwrap_or(0);
        let size = self.domains.get(domain).copied().unwrap_or(0) + i64::from(selects(&self.selector, pod));
        size - fewest <= self.max_skew
    }
}

/// The Pods that constrain where one pending Pod may run, counted by domain.
#[derive(Clone)]
pub struct Placement<'a> {
    pod: &'a PodInfo,
    spread: Vec<Spread<'a>>,
    affinity_terms: Vec<AffinityTerm>,
    /// Pods that match all of the pending Pod's affinity terms.
    affinity: Totals<Domain<'a>>,
    /// Pods that match one of its anti-affinity terms.
    anti_affinity: Totals<Domain<'a>>,
    /// Pods with an anti-affinity term that matches it.
    existing_anti_affinity: Totals<Domain<'a>>,
}

impl<'a> Placement<'a> {
    /// Counts the Pods on `nodes` that constrain `pod`.
    pub fn new(pod: &'a PodInfo, nodes: &[&'a NodeInfo]) -> Placement<'a> {
        let constraints = pod.pod.spec().topology_spread_constraints().iter();
        let spread = constraints.filter(|c| c.when_unsatisfiable() != "ScheduleAnyway").map(|c| Spread {
            topology_key: c.topology_key(),
            selector: parse(c.label_selector()),
            max_skew: c.max_skew(),
            min_domains: c.min_domains().unwrap_or(1),
            domains: IndexMap::new(),
            sizes: Totals::default(),
        });
        let mut me = Placement {
            pod,
            spread: spread.collect(),
            affinity_terms: AffinityTerm::parse_all(&pod.pod, affinity_terms(&pod.pod)),
            affinity: Totals::default(),
            anti_affinity: Totals::default(),
            existing_anti_affinity: Totals::default(),
        };
        let constrained =
            !(me.spread.is_empty() && me.affinity_terms.is_empty() && pod.anti_affinity.is_empty());
        for node in nodes.iter().filter(|node| constrained || !node.pods_with_anti_affinity.is_empty()) {
            let pods = if constrained { &node.pods } else { &node.pods_with_anti_affinity };
            me.count(node, &pods.values().map(|p| &**p).collect::<Vec<_>>(), 1);
        }
        me
    }

    /// Counts `pods` on `node` if `sign` is 1, or stops counting them if it is -1.
    pub fn count(&mut self, node: &'a NodeInfo, pods: &[&PodInfo], sign: i64) {
        let pending = &self.pod.pod;
        if self.spread.iter().all(|c| node.label(c.topology_key).is_some())
            && matches_node(pending.spec(), &node.node)
        {
            for c in &mut self.spread {
                let matching = pods.iter().filter(|other| {
                    other.pod.namespace() == pending.namespace()
                        && !other.pod.is_terminating()
                        && selects(&c.selector, &other.pod)
                });
                let matching = matching.count() as i64;
                c.add(node.label(c.topology_key).unwrap_or_default(), sign * matching);
            }
        }
        let add = |totals: &mut Totals<Domain<'a>>, term: &AffinityTerm| {
            term.domain(node).iter().for_each(|domain| totals.add(domain, sign));
        };
        for other in pods {
            if self.affinity_terms.iter().all(|t| t.matches(&other.pod)) {
                self.affinity_terms.iter().for_each(|t| add(&mut self.affinity, t));
            }
            for term in self.pod.anti_affinity.iter().filter(|t| t.matches(&other.pod)) {
                add(&mut self.anti_affinity, term);
            }
            for term in other.anti_affinity.iter().filter(|t| t.matches(pending)) {
                add(&mut self.existing_anti_affinity, term);
            }
        }
    }

    /// Returns why these plugins reject a node, and whether preemption could help.
    pub fn rejection(&self, node: &NodeInfo) -> Option<(&'static str, bool)> {
        let pod = &self.pod.pod;
        for c in &self.spread {
            let Some(domain) = node.label(c.topology_key) else {
                let text = "node(s) didn't match pod topology spread constraints (missing required label)";
                return Some((text, false));
            };
            if !c.allows(pod, domain) {
                return Some(("node(s) didn't match pod topology spread constraints", true));
            }
        }
        let has =
            |totals: &Totals<Domain>, t: &AffinityTerm| t.domain(node).is_some_and(|d| totals.get(&d) > 0);
        // The first Pod of a self-affine group has no match yet.
        let first = || {
            self.affinity.keys().next().is_none()
                && self.affinity_terms.iter().all(|t| t.matches(pod) && t.domain(node).is_some())
        };
        if !self.affinity_terms.iter().all(|t| has(&self.affinity, t)) && !first() {
            return Some(("node(s) didn't match pod affinity rules", false));
        }
        if self.pod.anti_affinity.iter().any(|t| has(&self.anti_affinity, t)) {
            return Some(("node(s) didn't match pod anti-affinity rules", true));
        }
        let existing = &self.existing_anti_affinity;
        let avoided = existing.keys().next().is_some()
            && node.node.metadata().labels().iter().any(|domain| existing.get(&domain) > 0);
        avoided.then_some(("node(s) didn't satisfy existing pods anti-affinity rules", true))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scheduler::tests::decode;
    use std::rc::Rc;

    fn pod(labels: &str, spec: &str) -> Rc<PodInfo> {
        PodInfo::new(&decode(&format!(
            r#"{{"metadata":{{"namespace":"d","labels":{labels}}},"spec":{spec}}}"#
        )))
    }

    #[test]
    fn affinity_anti_affinity_and_spread() {
        let node = |zone: &str| {
            let mut node = NodeInfo::default();
            node.set_node(&decode(&format!(
                r#"{{"metadata":{{"name":"{zone}","labels":{{"zone":"{zone}"}}}}}}"#
            )));
            node
        };
        let mut all = [node("a"), node("b")];
        all[0].add(&pod(r#"{"app":"db"}"#, "{}"));
        let with = |kind: &str| {
            let term = r#"[{"labelSelector":{"matchLabels":{"app":"db"}},"topologyKey":"zone"}]"#;
            let spec = format!(
                r#"{{"affinity":{{"{kind}":{{"requiredDuringSchedulingIgnoredDuringExecution":{term}}}}}}}"#
            );
            pod(r#"{"app":"web"}"#, &spec)
        };
        let fits = |p: &PodInfo, all: &[NodeInfo; 2]| {
            all.each_ref().map(|n| Placement::new(p, &all.each_ref()).rejection(n).is_none())
        };
        assert_eq!(fits(&with("podAffinity"), &all), [true, false]);
        assert_eq!(fits(&with("podAntiAffinity"), &all), [false, true]);
        let even = r#"{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"zone",
            "whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"db"}}}]}"#;
        assert_eq!(fits(&pod(r#"{"app":"db"}"#, even), &all), [false, true]);
        all[1].add(&with("podAntiAffinity"));
        assert_eq!(fits(&pod(r#"{"app":"db"}"#, "{}"), &all), [true, false]);
    }
}
