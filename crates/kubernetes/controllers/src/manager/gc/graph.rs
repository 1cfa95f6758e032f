//! The ownership graph, keyed by UID.

use crate::manager::pods::deleting;
use apimachinery::json::Json;
use kube_client::Resource;
use std::collections::{BTreeMap, BTreeSet};

/// Finalizer that waits for blocking dependents to be deleted.
pub(super) const FOREGROUND: &str = "foregroundDeletion";
/// Finalizer that waits for dependents to be orphaned.
pub(super) const ORPHAN: &str = "orphan";

/// An object in the ownership graph.
#[derive(Clone, Debug)]
pub(super) struct Node {
    pub resource: Resource,
    pub namespace: String,
    pub name: String,
    /// Its owner references.
    pub owners: Vec<Json>,
    pub deleting: bool,
    /// It is being deleted and waits for its dependents.
    pub waits: bool,
    orphans: bool,
}

/// Work to enqueue after a graph change.
#[derive(Default)]
pub(super) struct PendingWork {
    /// UIDs of deletion candidates.
    pub delete: BTreeSet<String>,
    /// The UID of an owner whose dependents must be orphaned.
    pub orphan: Option<String>,
}

#[derive(Default)]
pub(super) struct Graph {
    nodes: BTreeMap<String, Node>,
    dependents: BTreeMap<String, BTreeSet<String>>,
}

fn has_finalizer(obj: &Json, name: &str) -> bool {
    obj.items_at("metadata.finalizers").iter().any(|f| f.as_str() == Some(name))
}

/// Returns whether the reference sets `blockOwnerDeletion`.
pub(super) fn blocks(reference: &Json) -> bool {
    reference.bool_at("blockOwnerDeletion") == Some(true)
}

impl Graph {
    pub fn get(&self, uid: &str) -> Option<&Node> {
        self.nodes.get(uid)
    }

    /// Returns the UIDs of the object's dependents.
    pub fn dependents(&self, uid: &str) -> Vec<String> {
        self.dependents.get(uid).into_iter().flatten().cloned().collect()
    }

    /// Returns the dependents that block the object's deletion.
    pub fn blocking(&self, uid: &str) -> Vec<String> {
        let blocking = |d: &String| {
            let owners = self.nodes.get(d).map(|n| n.owners.as_slice()).unwrap_or_default();
            owners.iter().any(|r| r.str_at("uid") == uid && blocks(r))
        };
        self.dependents(uid).into_iter().filter(blocking).collect()
    }

    /// Records an added or updated object.
    pub fn observe(&mut self, resource: &Resource, obj: &Json) -> PendingWork {
        let mut todo = PendingWork::default();
        let uid = obj.str_at("metadata.uid").to_owned();
        let owners = obj.items_at("metadata.ownerReferences").to_vec();
        let gone = deleting(obj);
        let node = Node {
            resource: resource.clone(),
            namespace: obj.str_at("metadata.namespace").to_owned(),
            name: obj.str_at("metadata.name").to_owned(),
            owners: owners.clone(),
            deleting: gone,
            waits: gone && has_finalizer(obj, FOREGROUND),
            orphans: gone && has_finalizer(obj, ORPHAN),
        };
        let (waits, orphans) = (node.waits, node.orphans);
        let old = self.nodes.insert(uid.clone(), node);
        let former = old.as_ref().map(|n| n.owners.clone()).unwrap_or_default();
        for r in &former {
            let now = owners.iter().find(|o| o.str_at("uid") == r.str_at("uid"));
            if now.is_none() {
                self.forget(r.str_at("uid"), &uid);
            }
            if blocks(r) && !now.is_some_and(blocks) && self.nodes.contains_key(r.str_at("uid")) {
                todo.delete.insert(r.str_at("uid").to_owned());
            }
        }
        for r in &owners {
            let owner = r.str_at("uid");
            let new = self.dependents.entry(owner.to_owned()).or_default().insert(uid.clone());
            // An owner that is unobserved or in another namespace may not exist.
            let known = self.nodes.get(owner).is_some_and(|o| {
                o.name == r.str_at("name")
                    && o.resource.kind == r.str_at("kind")
                    && (o.namespace.is_empty() || o.namespace == obj.str_at("metadata.namespace"))
            });
            if new && !known {
                todo.delete.insert(uid.clone());
            }
        }
        if orphans && !old.as_ref().is_some_and(|o| o.orphans) {
            todo.orphan = Some(uid);
        } else if waits && !old.as_ref().is_some_and(|o| o.waits) {
            todo.delete.extend(self.dependents(&uid));
            todo.delete.insert(uid);
        }
        todo
    }

    fn forget(&mut self, owner: &str, dependent: &str) {
        if let Some(d) = self.dependents.get_mut(owner) {
            d.remove(dependent);
            if d.is_empty() {
                self.dependents.remove(owner);
            }
        }
    }

    /// Records a deletion.
    pub fn remove(&mut self, uid: &str) -> PendingWork {
        let mut todo = PendingWork::default();
        let Some(node) = self.nodes.remove(uid) else { return todo };
        todo.delete.extend(self.dependents(uid));
        for r in &node.owners {
            let owner = r.str_at("uid");
            self.forget(owner, uid);
            if self.nodes.get(owner).is_some_and(|o| o.waits) {
                todo.delete.insert(owner.to_owned());
            }
        }
        todo
    }
}
