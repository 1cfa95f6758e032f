//! What the scheduler knows about each Pod and node, parsed once (`framework.PodInfo` and `NodeInfo`).

use super::placement::{AffinityTerm, anti_affinity_terms};
use super::resources::{Requests, node_allocatable, pod_requests, scored_requests};
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{Node, Pod, Taint};
use kube_client::key_of;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A host IP, port and protocol.
pub type HostPort = (String, i64, String);

/// A Pod and the values that the plugins derive from it.
pub struct PodInfo {
    /// The Pod object.
    pub pod: Pod,
    /// `namespace/name`.
    pub key: String,
    /// `spec.priority`.
    pub priority: i64,
    /// The effective requests.
    pub requests: Requests,
    /// Millicores and bytes of memory, with the defaults that scoring assumes.
    pub scored: [i64; 2],
    /// The host ports of its containers.
    pub ports: Vec<HostPort>,
    /// The UID of the owner whose Pods are spread by default.
    pub spread_owner: Option<String>,
    /// Whether it has a node selector or node affinity.
    pub selects_nodes: bool,
    /// The required anti-affinity terms.
    pub anti_affinity: Vec<AffinityTerm>,
}

fn cpu_and_memory(amounts: &Requests) -> [i64; 2] {
    ["cpu", "memory"].map(|name| amounts.get(name).copied().unwrap_or(0))
}

impl PodInfo {
    /// Parses a Pod.
    pub fn new(pod: &Pod) -> Rc<PodInfo> {
        let spec = pod.spec();
        let or = |s: &str, default: &str| if s.is_empty() { default } else { s }.to_owned();
        let ports = spec.containers().iter().flat_map(|c| c.ports().iter()).filter(|p| p.host_port() > 0);
        let mut owners = pod.metadata().owner_references().iter();
        let owner =
            owners.find(|r| matches!(r.kind(), "ReplicaSet" | "ReplicationController" | "StatefulSet"));
        Rc::new(PodInfo {
            pod: pod.clone(),
            key: key_of(pod),
            priority: spec.priority().unwrap_or(0),
            requests: pod_requests(pod),
            scored: cpu_and_memory(&scored_requests(pod)),
            ports: ports
                .map(|p| (or(p.host_ip(), "0.0.0.0"), p.host_port(), or(p.protocol(), "TCP")))
                .collect(),
            spread_owner: owner.map(|r| r.uid().to_owned()),
            selects_nodes: !spec.node_selector().is_empty()
                || spec.affinity().or_zero().node_affinity().is_some(),
            anti_affinity: AffinityTerm::parse_all(pod, anti_affinity_terms(pod)),
        })
    }
}

/// Totals by key. A key whose total is zero is absent.
#[derive(Clone)]
pub struct Totals<K>(BTreeMap<K, i64>);

impl<K> Default for Totals<K> {
    fn default() -> Self {
        Totals(BTreeMap::new())
    }
}

impl<K: Ord + Clone> Totals<K> {
    /// Adds to the total of `key`. It wraps on overflow, so that subtracting the same amount restores it.
    pub fn add(&mut self, key: &K, amount: i64) {
        let total = self.0.entry(key.clone()).or_insert(0);
        *total = total.wrapping_add(amount);
        if *total == 0 {
            self.0.remove(key);
        }
    }

    /// Returns the total of `key`.
    pub fn get(&self, key: &K) -> i64 {
        self.0.get(key).copied().unwrap_or(0)
    }

    /// Returns the keys whose total is not zero, in order.
    pub fn keys(&self) -> impl Iterator<Item = &K> {
        self.0.keys()
    }
}

/// A node and the totals of its Pods, which are updated as Pods come and go.
#[derive(Clone, Default)]
pub struct NodeInfo {
    /// The Node object.
    pub node: Node,
    /// `spec.unschedulable`.
    pub unschedulable: bool,
    /// `spec.taints`.
    pub taints: Vec<Taint>,
    /// The node's allocatable resources.
    pub allocatable: Requests,
    /// Allocatable millicores and bytes of memory.
    pub scored_allocatable: [i64; 2],
    /// The Pods by key.
    pub pods: BTreeMap<String, Rc<PodInfo>>,
    /// The Pods that have required anti-affinity terms.
    pub pods_with_anti_affinity: BTreeMap<String, Rc<PodInfo>>,
    /// The sum of [`PodInfo::requests`].
    pub requested: Totals<String>,
    /// The sum of [`PodInfo::scored`].
    pub scored: [i64; 2],
    /// The number of Pods by host port.
    pub ports: Totals<HostPort>,
    /// The number of Pods by priority.
    pub priorities: Totals<i64>,
    /// The number of Pods by [`PodInfo::spread_owner`].
    pub spread_owners: Totals<String>,
}

impl NodeInfo {
    /// Replaces the Node object and keeps the Pods.
    pub fn set_node(&mut self, node: &Node) {
        self.node = node.clone();
        self.unschedulable = node.spec().unschedulable();
        self.taints = node.spec().taints().to_vec();
        self.allocatable = node_allocatable(node);
        self.scored_allocatable = cpu_and_memory(&self.allocatable);
    }

    /// Returns the node's name.
    pub fn name(&self) -> &str {
        self.node.name()
    }

    /// Returns the value of one of the node's labels.
    pub fn label(&self, key: &str) -> Option<&str> {
        self.node.label(key)
    }

    /// Returns whether the node has Pods of a lower priority than `pod`.
    pub fn has_victims(&self, pod: &PodInfo) -> bool {
        self.priorities.keys().next().is_some_and(|lowest| *lowest < pod.priority)
    }

    /// Adds a Pod, replacing any with the same key.
    pub fn add(&mut self, pod: &Rc<PodInfo>) {
        self.remove(&pod.key);
        self.pods.insert(pod.key.clone(), pod.clone());
        if !pod.anti_affinity.is_empty() {
            self.pods_with_anti_affinity.insert(pod.key.clone(), pod.clone());
        }
        self.count(pod, 1);
    }

    /// Removes a Pod if the node has it.
    pub fn remove(&mut self, key: &str) {
        if let Some(pod) = self.pods.remove(key) {
            self.pods_with_anti_affinity.remove(key);
            self.count(&pod, -1);
        }
    }

    fn count(&mut self, pod: &PodInfo, sign: i64) {
        pod.requests.iter().for_each(|(name, amount)| self.requested.add(name, amount.wrapping_mul(sign)));
        for (total, amount) in self.scored.iter_mut().zip(pod.scored) {
            *total = total.wrapping_add(amount.wrapping_mul(sign));
        }
        pod.ports.iter().for_each(|port| self.ports.add(port, sign));
        self.priorities.add(&pod.priority, sign);
        pod.spread_owner.iter().for_each(|owner| self.spread_owners.add(owner, sign));
    }
}
