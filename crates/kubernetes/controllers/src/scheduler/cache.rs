//! The nodes and the Pods on them, updated with each watch event (`pkg/scheduler/backend/cache`).

use super::node_info::{NodeInfo, PodInfo};
use apimachinery::types::corev1::{Node, Pod};
use indexmap::IndexMap;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The scheduler's view of the cluster.
#[derive(Default)]
pub struct Cache {
    /// The nodes by name.
    nodes: BTreeMap<String, NodeInfo>,
    /// Nodes that Pods are assigned to but that do not exist.
    missing: BTreeMap<String, NodeInfo>,
    /// The node of each Pod that is bound, or assumed to be while its binding is in flight.
    assigned: BTreeMap<String, String>,
    /// Pending Pods that have preempted others, and their nominated nodes.
    nominated: IndexMap<String, (Rc<PodInfo>, String)>,
}

impl Cache {
    /// Returns the nodes in the order of their names.
    pub fn nodes(&self) -> impl ExactSizeIterator<Item = &NodeInfo> {
        self.nodes.values()
    }

    /// Adds or updates a node.
    pub fn set_node(&mut self, node: &Node) {
        let name = node.name();
        let new = || self.missing.remove(name).unwrap_or_default();
        self.nodes.entry(name.to_owned()).or_insert_with(new).set_node(node);
    }

    /// Removes a node. Its Pods count again if it returns.
    pub fn remove_node(&mut self, name: &str) {
        self.missing.extend(self.nodes.remove_entry(name).filter(|(_, node)| !node.pods.is_empty()));
    }

    /// Returns whether a Pod is bound or assumed.
    pub fn is_assigned(&self, key: &str) -> bool {
        self.assigned.contains_key(key)
    }

    /// Counts a Pod on a node.
    pub fn assign(&mut self, pod: &Rc<PodInfo>, node: &str) {
        self.remove_pod(&pod.key);
        self.assigned.insert(pod.key.clone(), node.to_owned());
        match self.nodes.get_mut(node) {
            Some(node) => node.add(pod),
            None => self.missing.entry(node.to_owned()).or_default().add(pod),
        }
    }

    /// Records a pending Pod's `status.nominatedNodeName`, which may be empty.
    pub fn nominate(&mut self, key: &str, pod: &Pod, node: &str) {
        if node.is_empty() || self.is_assigned(key) {
            self.nominated.swap_remove(key);
        } else {
            self.nominated.insert(key.to_owned(), (PodInfo::new(pod), node.to_owned()));
        }
    }

    /// Forgets a Pod's assignment or nomination.
    pub fn remove_pod(&mut self, key: &str) {
        self.nominated.swap_remove(key);
        let Some(name) = self.assigned.remove(key) else { return };
        if let Some(node) = self.nodes.get_mut(&name) {
            node.remove(key);
        } else if let Some(node) = self.missing.get_mut(&name) {
            node.remove(key);
            if node.pods.is_empty() {
                self.missing.remove(&name);
            }
        }
    }

    /// Calls `f` with the nodes, on which other nominated Pods of equal or higher priority than `pod` are counted.
    pub fn with_nominated<T>(&mut self, pod: &PodInfo, f: impl FnOnce(&[&NodeInfo]) -> T) -> T {
        let rivals =
            || self.nominated.values().filter(|(p, _)| p.key != pod.key && p.priority >= pod.priority);
        for (rival, node) in rivals() {
            self.nodes.get_mut(node).into_iter().for_each(|node| node.add(rival));
        }
        let result = f(&self.nodes.values().collect::<Vec<_>>());
        for (rival, node) in rivals() {
            self.nodes.get_mut(node).into_iter().for_each(|node| node.remove(&rival.key));
        }
        result
    }
}
