//! The first step of a commit: merges the nodes that deletions left too small (bbolt `node.rebalance`).
//!
//! A merged node may be too large for a page; [`crate::spill`] splits it again.
//!
//! etcd's compaction leaves scattered survivors among the old rows. Without merging, each could keep a whole page
//! in use. Nodes above the threshold stay partly empty, so defragmentation can reduce even `dbSizeInUse`.

use crate::freelist::Allocator;
use crate::node::{Child, Entries, Node};
use crate::row::Value;
use std::rc::Rc;

/// Rebalances a dirty tree. A node is too small if it has at most `min_bytes`, or too few entries.
pub(crate) fn rebalance<V: Value>(root: &mut Rc<Node<V>>, min_bytes: usize, pages: &mut Allocator) {
    let root = Node::modify(root);
    rebalance_children(root, min_bytes, pages);
    // The tree loses a level while its root has a single child.
    while let Entries::Branch(children) = &mut root.entries
        && children.len() <= 1
    {
        root.entries = children.pop().map_or(Entries::Leaf(Vec::new()), |child| {
            pages.free(child.value.extent);
            Rc::unwrap_or_clone(child.value).entries
        });
    }
}

fn rebalance_children<V: Value>(parent: &mut Node<V>, min_bytes: usize, pages: &mut Allocator) {
    let Entries::Branch(children) = &mut parent.entries else { return };
    let mut queue = Vec::new();
    for child in children.iter_mut().filter(|child| child.value.dirty) {
        let node = Node::modify(&mut child.value);
        rebalance_children(node, min_bytes, pages);
        if node.unbalanced {
            queue.push(node.extent);
        }
    }
    // In key order, a run of small nodes would all merge into one, and end up fuller than in bbolt.
    queue.sort_by_key(|extent| pages.random(extent.first));
    let before = children.len();
    for extent in queue {
        // The node is gone if its left sibling has absorbed it.
        if let Some(i) = children.iter().position(|child| child.value.extent == extent) {
            rebalance_child(children, i, min_bytes, pages);
        }
    }
    // Each merge takes an entry from the parent, which may now be too small itself.
    parent.unbalanced |= children.len() < before;
}

fn rebalance_child<V: Value>(
    children: &mut Vec<Child<V>>,
    i: usize,
    min_bytes: usize,
    pages: &mut Allocator,
) {
    if children[i].value.len() == 0 {
        return pages.free(children.remove(i).value.extent);
    }
    if children.len() == 1 {
        // The node gets siblings, and another turn, when its parent is merged.
        return;
    }
    let node = Node::modify(&mut children[i].value);
    node.unbalanced = false;
    let min_entries = if matches!(node.entries, Entries::Leaf(_)) { 1 } else { 2 };
    if node.bytes() > min_bytes && node.len() > min_entries {
        return;
    }
    // Merge with the left sibling, or with the right one for a first child. The left node survives, so its key in
    // the parent stays valid.
    let left = i.saturating_sub(1);
    let right = Rc::unwrap_or_clone(children.remove(left + 1).value);
    pages.free(right.extent);
    let left = Node::modify(&mut children[left].value);
    match (&mut left.entries, right.entries) {
        (Entries::Leaf(rows), Entries::Leaf(more)) => rows.extend(more),
        (Entries::Branch(children), Entries::Branch(more)) => children.extend(more),
        _ => unreachable!("all leaves have the same depth"),
    }
    rebalance_children(left, min_bytes, pages);
}
