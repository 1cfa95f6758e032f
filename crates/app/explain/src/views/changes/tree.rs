//! The objects that a scope wrote, each below the one that it belongs to.

use super::{by_directness, cause};
use crate::change::{describe, is_background};
use indexmap::IndexMap;
use protocol::explanation::changes::Verb;
use sim::Origin;
use sim::journal::{Change, ObjectName, Records, Subject};
use std::rc::Rc;

/// The longest chain of owners.
const MAX_DEPTH: usize = 8;
const WORKLOADS: [&str; 8] = [
    "Deployment",
    "StatefulSet",
    "DaemonSet",
    "ReplicaSet",
    "ReplicationController",
    "CronJob",
    "Job",
    "Pod",
];

/// What an object, with all that it owns, is to the scope. The first is the most important.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Role {
    /// A command wrote it itself.
    Requested,
    /// It was written in response.
    Affected,
    /// It is an Event, or is only written at intervals.
    Background,
}

pub(super) struct Node<'a> {
    pub subject: &'a Subject,
    /// Empty for a key that holds no object.
    pub object: ObjectName,
    /// Oldest first, and never empty.
    pub changes: Vec<&'a Change>,
    pub parent: Option<usize>,
    pub children: Vec<usize>,
    pub role: Role,
    /// Its place among its siblings: by role, then workloads first, then by the first write of each kind.
    pub class: (Role, bool, usize),
}

pub(super) struct Tree<'a> {
    pub nodes: Vec<Node<'a>>,
    pub roots: Vec<usize>,
    index: IndexMap<*const Subject, usize>,
}

impl<'a> Tree<'a> {
    /// Arranges the objects of some changes. With a `subject`, the roots are the objects at that key or prefix.
    pub fn new(journal: &Records, changes: &[&'a Change], subject: Option<&str>) -> Tree<'a> {
        let mut tree = Tree { nodes: Vec::new(), roots: Vec::new(), index: IndexMap::new() };
        changes.iter().for_each(|change| tree.add(change));
        for (node, parent) in tree.parents(journal, changes).into_iter().enumerate() {
            tree.nodes[node].parent = parent;
        }
        tree.classify();
        let is_subject = |node: &Node| match subject {
            Some(prefix) if prefix.ends_with('/') => node.subject.key.starts_with(prefix.as_bytes()),
            Some(key) => node.subject.key == key.as_bytes(),
            None => node.parent.is_none(),
        };
        let mut order: Vec<_> = (0..tree.nodes.len()).collect();
        order.sort_by_key(|node| tree.nodes[*node].class);
        for node in order {
            if is_subject(&tree.nodes[node]) {
                tree.nodes[node].parent = None;
                tree.roots.push(node);
            } else if let Some(parent) = tree.nodes[node].parent {
                tree.nodes[parent].children.push(node);
            }
        }
        tree
    }

    fn add(&mut self, change: &'a Change) {
        let (subject, nodes) = (&change.subject, &mut self.nodes);
        let node = *self.index.entry(Rc::as_ptr(subject)).or_insert_with(|| {
            let object = subject.object.borrow().clone().filter(|o| !o.name.is_empty()).unwrap_or_default();
            let (changes, children, role) = (Vec::new(), Vec::new(), Role::Background);
            nodes.push(Node {
                subject,
                object,
                changes,
                parent: None,
                children,
                role,
                class: (role, true, 0),
            });
            nodes.len() - 1
        });
        let role = match change.cause.origin() {
            Origin::Command => Role::Requested,
            _ if is_background(change) => Role::Background,
            _ => Role::Affected,
        };
        nodes[node].changes.push(change);
        nodes[node].role = nodes[node].role.min(role);
    }

    /// Returns what each object belongs to: its owner, or else the object in whose request the API server wrote it, or
    /// else the one in response to which it was created, deleted or refused. The result has no cycle and no long chain.
    fn parents(&self, journal: &Records, changes: &[&Change]) -> Vec<Option<usize>> {
        let names = self.nodes.iter().map(|Node { object: o, .. }| (&*o.name, &*o.kind, &*o.namespace));
        let names: IndexMap<_, _> = names.zip(0..).collect();
        let is_writers = |change: &Change| change.request.as_ref().is_some_and(|traced| traced.is_writers);
        let requested = changes.iter().filter(|change| is_writers(change));
        let by_trace: IndexMap<_, _> =
            requested.filter_map(|c| Some((c.ctx()?.trace, self.node_of(c)?))).collect();
        let beside =
            |change: &Change| by_trace.get(&change.ctx()?.trace).copied().filter(|_| !is_writers(change));
        let parent = |Node { object, changes, role, .. }: &Node| {
            if let Some((kind, name)) = &object.owner {
                let find = |namespace| names.get(&(&**name, &**kind, namespace)).copied();
                return [&*object.namespace, ""].into_iter().find_map(find);
            }
            let first = changes[0];
            match role {
                Role::Background => None,
                _ if beside(first).is_some() => {
                    beside(first).filter(|_| changes.iter().all(|c| beside(c) == beside(first)))
                }
                Role::Affected
                    if matches!(describe(first).verb, Verb::Created | Verb::Marked | Verb::Deleted)
                        || first.refusal().is_some_and(|refusal| refusal.child.is_none()) =>
                {
                    self.node_of(cause(journal, first, by_directness(first).first()?)?)
                }
                _ => None,
            }
        };
        let parents: Vec<Option<usize>> = self.nodes.iter().map(parent).collect();
        let has_root = |i: &usize| core::iter::successors(Some(*i), |i| parents[*i]).nth(MAX_DEPTH).is_none();
        parents.iter().map(|parent| parent.filter(has_root)).collect()
    }

    /// Gives each object the role of the most important one that it owns, and its class.
    fn classify(&mut self) {
        for node in 0..self.nodes.len() {
            let role = self.nodes[node].role;
            for above in self.path(node) {
                self.nodes[above].role = self.nodes[above].role.min(role);
            }
        }
        let mut kinds: Vec<String> = Vec::new();
        for Node { object, role, class, parent, .. } in &mut self.nodes {
            if !kinds.contains(&object.kind) {
                kinds.push(object.kind.clone());
            }
            let kind = kinds.iter().position(|kind| *kind == object.kind).unwrap_or(0);
            // Siblings below an owner stay together, whichever of them the command wrote.
            let role = if parent.is_some() { Role::Affected.max(*role) } else { *role };
            *class = (role, !WORKLOADS.contains(&&*object.kind), kind);
        }
    }

    /// Returns the object of a change.
    pub fn node_of(&self, change: &Change) -> Option<usize> {
        self.index.get(&Rc::as_ptr(&change.subject)).copied()
    }

    /// Returns the owners of an object from the top down, and then the object.
    pub fn path(&self, node: usize) -> Vec<usize> {
        let mut path: Vec<_> = core::iter::successors(Some(node), |node| self.nodes[*node].parent).collect();
        path.reverse();
        path
    }

    /// Returns some objects and all that they own, each before what it owns.
    pub fn below(&self, nodes: &[usize]) -> Vec<usize> {
        let (mut all, mut next) = (nodes.to_vec(), 0);
        while let Some(node) = all.get(next) {
            all.extend(&self.nodes[*node].children);
            next += 1;
        }
        all
    }

    /// Returns the changes of some objects and of all that they own, oldest first.
    pub fn changes(&self, nodes: &[usize]) -> Vec<&'a Change> {
        let below = self.below(nodes).into_iter();
        let mut changes: Vec<_> = below.flat_map(|node| &self.nodes[node].changes).copied().collect();
        changes.sort_by_key(|change| change.id);
        changes
    }
}
