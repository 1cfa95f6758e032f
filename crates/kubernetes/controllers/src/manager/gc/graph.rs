//! The ownership graph, keyed by UID.

use apimachinery::object::Struct;
use apimachinery::types::metav1::OwnerReference;
use indexmap::IndexMap;
use kube_client::{Client, MetadataClient, Resource};
use std::collections::BTreeSet;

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
    pub owners: Vec<OwnerReference>,
    pub deleting: bool,
    /// It is being deleted and waits for its dependents.
    pub waits: bool,
    orphans: bool,
}

impl Node {
    /// Returns a client for the object's resource and namespace.
    pub fn client<'a>(&'a self, api: &'a Client) -> MetadataClient<'a> {
        api.metadata(&self.resource, &self.namespace)
    }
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
    nodes: IndexMap<String, Node>,
    dependents: IndexMap<String, BTreeSet<String>>,
}

/// Returns whether the reference sets `blockOwnerDeletion`.
pub(super) fn blocks(reference: &OwnerReference) -> bool {
    reference.block_owner_deletion() == Some(true)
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
            owners.iter().any(|r| r.uid() == uid && blocks(r))
        };
        self.dependents(uid).into_iter().filter(blocking).collect()
    }

    /// Records an added or updated object.
    pub fn observe(&mut self, resource: &Resource, obj: &Struct) -> PendingWork {
        let mut todo = PendingWork::default();
        let uid = obj.uid().to_owned();
        let owners = obj.metadata().owner_references().to_vec();
        let gone = obj.is_terminating();
        let node = Node {
            resource: resource.clone(),
            namespace: obj.namespace().to_owned(),
            name: obj.name().to_owned(),
            owners: owners.clone(),
            deleting: gone,
            waits: gone && obj.metadata().finalizers().contains(FOREGROUND),
            orphans: gone && obj.metadata().finalizers().contains(ORPHAN),
        };
        let (waits, orphans) = (node.waits, node.orphans);
        let old = self.nodes.insert(uid.clone(), node);
        let former = old.as_ref().map(|n| n.owners.clone()).unwrap_or_default();
        for r in &former {
            let now = owners.iter().find(|o| o.uid() == r.uid());
            if now.is_none() {
                self.forget(r.uid(), &uid);
            }
            if blocks(r) && !now.is_some_and(blocks) && self.nodes.contains_key(r.uid()) {
                todo.delete.insert(r.uid().to_owned());
            }
        }
        for r in &owners {
            let owner = r.uid();
            let new = self.dependents.entry(owner.to_owned()).or_default().insert(uid.clone());
            // An owner that is unobserved or in another namespace may not exist.
            let known = self.nodes.get(owner).is_some_and(|o| {
                o.name == r.name()
                    && o.resource.kind == r.kind()
                    && (o.namespace.is_empty() || o.namespace == obj.namespace())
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
                self.dependents.swap_remove(owner);
            }
        }
    }

    /// Records a deletion.
    pub fn remove(&mut self, uid: &str) -> PendingWork {
        let mut todo = PendingWork::default();
        let Some(node) = self.nodes.swap_remove(uid) else { return todo };
        todo.delete.extend(self.dependents(uid));
        for r in &node.owners {
            let owner = r.uid();
            self.forget(owner, uid);
            if self.nodes.get(owner).is_some_and(|o| o.waits) {
                todo.delete.insert(owner.to_owned());
            }
        }
        todo
    }
}
