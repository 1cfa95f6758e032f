//! Folds the objects into a number of rows.
//!
//! All objects start in one row. Rows are then divided and opened while there is space, the most useful first:
//!
//! ```text
//!   6 objects   ─▶   Deployment a       ─▶   Deployment a       ─▶   Deployment a
//!                    5 objects                 ReplicaSet              ReplicaSet
//!                                                3 Pods                  3 Pods
//!                                            5 objects               2 Deployments
//!                                                                    3 Services
//! ```

use super::tree::{Role, Tree};
use protocol::explanation::changes::Focus;
use std::collections::BTreeMap;

/// More siblings of a kind than this are divided even if only some of them get a row of their own.
const MANY: usize = 5;
/// The number of them that then do, unless the user has asked for them.
const SAMPLES: usize = 3;

/// The objects of a row.
pub(super) struct Folded {
    pub nodes: Vec<usize>,
    pub depth: usize,
    pub is_open: bool,
}

struct Folder<'a> {
    tree: &'a Tree<'a>,
    /// The rows directly beneath each open object. `None` has the roots.
    beneath: BTreeMap<Option<usize>, Vec<Vec<usize>>>,
    limit: usize,
}

/// Returns at most `limit` rows, in which the object `node` has the most space. `None` is the default focus.
pub(super) fn fold(tree: &Tree, node: usize, focus: Option<Focus>, limit: usize) -> Vec<Folded> {
    let is_asked = matches!(focus, Some(Focus::Open(_) | Focus::Close(_)));
    let beneath = BTreeMap::from([(None, vec![tree.roots.clone()])]);
    let mut folder = Folder { tree, beneath, limit: if is_asked { usize::MAX } else { limit } };
    let (path, closed) = (tree.path(node), matches!(focus, Some(Focus::Close(_))).then_some(node));
    for step in &path {
        folder.isolate(*step);
        if closed != Some(*step) {
            folder.open(*step);
        }
    }
    folder.limit = limit;
    if closed.is_some() && tree.nodes[node].parent.is_some() {
        folder.list_siblings(node);
    }
    let owners = tree.below(&path[..1]).into_iter().filter(|owner| !tree.nodes[*owner].children.is_empty());
    let owners: Vec<_> = owners.filter(|owner| closed != Some(*owner)).take(limit).collect();
    for owner in &owners {
        if let Some(parent) = tree.nodes[*owner].parent {
            folder.separate(Some(parent), |node| !tree.nodes[node].children.is_empty());
        }
        folder.open(*owner);
        folder.divide(Some(*owner), |node| tree.nodes[node].class);
    }
    let is_requested = |node: usize| tree.nodes[node].role == Role::Requested;
    folder.divide(None, |node| is_requested(node).then_some(tree.nodes[node].class));
    if closed.is_some() {
        folder.list_siblings(node);
    }
    folder.separate(None, |node| is_requested(node) && !tree.nodes[node].class.1);
    for owner in owners {
        folder.separate(Some(owner), |_| true);
    }
    folder.divide(None, |node| tree.nodes[node].class);
    folder.separate(None, |node| tree.nodes[node].role != Role::Background);
    let mut rows = Vec::new();
    folder.collect(None, 0, &mut rows);
    rows
}

impl Folder<'_> {
    /// Returns the number of rows that can be added.
    fn space(&self) -> usize {
        self.limit.saturating_sub(self.beneath.values().map(Vec::len).sum())
    }

    /// Returns the rows beneath an object; none if it is not open.
    fn rows(&self, parent: Option<usize>) -> Vec<Vec<usize>> {
        self.beneath.get(&parent).cloned().unwrap_or_default()
    }

    /// Moves some objects of one row to a row of their own, if that fits.
    fn take(&mut self, parent: Option<usize>, nodes: &[usize]) {
        let has_space = self.space() > 0;
        let Some(rows) = self.beneath.get_mut(&parent).filter(|_| has_space) else { return };
        let is_divided = |row: &&mut Vec<usize>| row.len() > nodes.len() && row.contains(&nodes[0]);
        let Some(row) = rows.iter_mut().find(is_divided) else { return };
        let taken: std::collections::BTreeSet<_> = nodes.iter().collect();
        row.retain(|node| !taken.contains(node));
        rows.push(nodes.to_vec());
    }

    /// Gives an object a row of its own.
    fn isolate(&mut self, node: usize) {
        self.take(self.tree.nodes[node].parent, &[node]);
    }

    /// Adds one row for what an object owns, if the object has a row of its own.
    fn open(&mut self, node: usize) {
        let object = &self.tree.nodes[node];
        if !object.children.is_empty() && self.space() > 0 && self.rows(object.parent).contains(&vec![node]) {
            self.beneath.entry(Some(node)).or_insert_with(|| vec![object.children.clone()]);
        }
    }

    /// Divides the rows beneath an object where `key` changes.
    fn divide<K: PartialEq>(&mut self, parent: Option<usize>, key: impl Fn(usize) -> K) {
        for row in self.rows(parent) {
            row.chunk_by(|a, b| key(*a) == key(*b)).for_each(|nodes| self.take(parent, nodes));
        }
    }

    /// Gives each object of the `wanted` rows of one kind its own: all of a row if they fit, or else a few of many.
    fn separate(&mut self, parent: Option<usize>, wanted: impl Fn(usize) -> bool) {
        for row in self.rows(parent).iter().filter(|row| wanted(row[0])) {
            let count = match row.len() {
                _ if self.is_mixed(row) => 0,
                all if all - 1 <= self.space() => all,
                all if all > MANY => SAMPLES.saturating_sub(self.singles_like(row[0])),
                _ => 0,
            };
            row.iter().take(count).for_each(|node| self.isolate(*node));
        }
    }

    /// Counts the siblings of an object's kind that have a row of their own.
    fn singles_like(&self, node: usize) -> usize {
        let nodes = &self.tree.nodes;
        let is_like = |row: &&Vec<usize>| row.len() == 1 && nodes[row[0]].class == nodes[node].class;
        self.rows(nodes[node].parent).iter().filter(is_like).count()
    }

    /// Gives the siblings of its kind that follow an object their own rows. The others start after those, so that
    /// unfolding them again shows the next ones.
    fn list_siblings(&mut self, node: usize) {
        let (parent, class) = (self.tree.nodes[node].parent, self.tree.nodes[node].class);
        let mut alike = self.rows(parent).concat();
        alike.retain(|other| *other != node && self.tree.nodes[*other].class == class);
        alike.sort_by_key(|other| (*other < node, *other));
        alike.iter().take(self.limit).for_each(|other| self.isolate(*other));
        for row in self.beneath.get_mut(&parent).into_iter().flatten() {
            row.sort_by_key(|other| (self.tree.nodes[*other].class, *other < node));
        }
    }

    fn is_mixed(&self, row: &[usize]) -> bool {
        row.iter().any(|node| self.tree.nodes[*node].class != self.tree.nodes[row[0]].class)
    }

    fn collect(&self, parent: Option<usize>, depth: usize, all: &mut Vec<Folded>) {
        let mut rows = self.rows(parent);
        rows.sort_by_cached_key(|row| {
            (self.is_mixed(row), self.tree.nodes[row[0]].class, row.len() > 1, row[0])
        });
        for nodes in rows {
            let (first, is_open) = (nodes[0], self.beneath.contains_key(&Some(nodes[0])));
            all.push(Folded { nodes, depth, is_open });
            self.collect(Some(first), depth + 1, all);
        }
    }
}
