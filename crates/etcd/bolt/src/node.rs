//! The nodes of a B+ tree, and the operations that do not change its shape (bbolt `node.go`, `cursor.go`).
//!
//! Within a transaction a node may have any size. [`crate::rebalance`] and [`crate::spill`] restore the shape at
//! commit.

use crate::format::{BUCKET_HEADER, Extent, PAGE_HEADER};
use crate::row::{Row, Value};
use std::rc::Rc;

/// A branch or leaf page, with its overflow pages.
#[derive(Clone, Debug)]
pub(crate) struct Node<V> {
    /// Where the node was last written. Empty for a new node or an inline bucket.
    pub extent: Extent,
    /// Whether the commit must write the node. The ancestors of a dirty node are dirty.
    pub dirty: bool,
    /// Whether the transaction removed an entry.
    pub unbalanced: bool,
    pub entries: Entries<V>,
}

/// An entry of a branch: the child's first key when it was last written, and the child.
pub(crate) type Child<V> = Row<Rc<Node<V>>>;

#[derive(Clone, Debug)]
pub(crate) enum Entries<V> {
    Leaf(Vec<Row<V>>),
    Branch(Vec<Child<V>>),
}

/// A child's page ID is part of its element, so it adds no bytes.
impl<V> Value for Rc<Node<V>> {
    fn size(&self) -> usize {
        0
    }
}

/// Returns the size in bytes of a page that holds `rows`.
pub(crate) fn page_bytes<T: Value>(rows: &[Row<T>]) -> usize {
    PAGE_HEADER + rows.iter().map(Row::size).sum::<usize>()
}

/// Returns the position of `key`, or the position at which to insert it.
pub(crate) fn search<T>(rows: &[Row<T>], key: &[u8]) -> Result<usize, usize> {
    // etcd appends most rows.
    if rows.last().is_some_and(|last| *last.key < *key) {
        return Err(rows.len());
    }
    rows.binary_search_by(|row| (*row.key).cmp(key))
}

/// Returns the position of the child that covers `key`.
fn child_index<V>(children: &[Child<V>], key: &[u8]) -> usize {
    // A branch key is its child's lower bound. A key below all of them goes to the first child.
    search(children, key).unwrap_or_else(|after| after.saturating_sub(1))
}

impl<V: Value> Node<V> {
    /// Creates a node that has no page yet.
    pub fn new(entries: Entries<V>) -> Node<V> {
        Node { extent: Extent::default(), dirty: true, unbalanced: false, entries }
    }

    /// Creates an unmodified node.
    pub fn stored(extent: Extent, entries: Entries<V>) -> Rc<Node<V>> {
        Rc::new(Node { extent, dirty: false, unbalanced: false, entries })
    }

    /// Marks a node as dirty, after copying it if another version shares it.
    pub fn modify(node: &mut Rc<Node<V>>) -> &mut Node<V> {
        let node = Rc::make_mut(node);
        node.dirty = true;
        node
    }

    /// Returns the number of entries.
    pub fn len(&self) -> usize {
        match &self.entries {
            Entries::Leaf(rows) => rows.len(),
            Entries::Branch(children) => children.len(),
        }
    }

    /// Returns the serialized size in bytes, without padding.
    pub fn bytes(&self) -> usize {
        match &self.entries {
            Entries::Leaf(rows) => page_bytes(rows),
            Entries::Branch(children) => page_bytes(children),
        }
    }

    /// Returns whether this root is stored in its bucket's value instead of a page.
    pub fn is_inline(&self) -> bool {
        self.extent.count == 0
    }

    /// Returns the size in bytes of the bucket value for this root.
    pub fn bucket_value_size(&self) -> u32 {
        (BUCKET_HEADER + if self.is_inline() { self.bytes() } else { 0 }) as u32
    }

    /// Returns the rows of the leaf that covers `key`, after calling `visit` for each node on the way.
    pub fn descend(&self, key: &[u8], mut visit: impl FnMut(&Node<V>)) -> &[Row<V>] {
        let mut node = self;
        loop {
            visit(node);
            match &node.entries {
                Entries::Leaf(rows) => return rows,
                Entries::Branch(children) => node = &children[child_index(children, key)].value,
            }
        }
    }

    pub fn get(&self, key: &[u8]) -> Option<&V> {
        let rows = self.descend(key, |_| ());
        search(rows, key).ok().map(|i| &rows[i].value)
    }

    /// Marks the path to `key` as dirty. Returns the leaf's rows and its `unbalanced` flag.
    fn leaf_mut<'a>(root: &'a mut Rc<Node<V>>, key: &[u8]) -> (&'a mut Vec<Row<V>>, &'a mut bool) {
        let mut node = Node::modify(root);
        loop {
            match &mut node.entries {
                Entries::Leaf(rows) => return (rows, &mut node.unbalanced),
                Entries::Branch(children) => {
                    let i = child_index(children, key);
                    node = Node::modify(&mut children[i].value);
                }
            }
        }
    }

    pub fn put(root: &mut Rc<Node<V>>, key: &[u8], value: V) {
        let (rows, _) = Node::leaf_mut(root, key);
        match search(rows, key) {
            Ok(i) => rows[i].value = value,
            Err(i) => rows.insert(i, Row { key: key.into(), value }),
        }
    }

    /// Deletes a row. Deleting a missing key modifies no page.
    pub fn delete(root: &mut Rc<Node<V>>, key: &[u8]) {
        if let Ok(i) = search(root.descend(key, |_| ()), key) {
            let (rows, unbalanced) = Node::leaf_mut(root, key);
            rows.remove(i);
            *unbalanced = true;
        }
    }

    /// Iterates over this node and its descendants, parents first and in key order.
    pub fn nodes(&self) -> impl Iterator<Item = &Node<V>> {
        let mut stack = vec![self];
        std::iter::from_fn(move || {
            let node = stack.pop()?;
            if let Entries::Branch(children) = &node.entries {
                stack.extend(children.iter().rev().map(|child| &*child.value));
            }
            Some(node)
        })
    }

    /// Iterates over the rows under this node, in key order.
    pub fn rows(&self) -> impl Iterator<Item = &Row<V>> {
        self.nodes().flat_map(|node| match &node.entries {
            Entries::Leaf(rows) => rows.as_slice(),
            Entries::Branch(_) => &[],
        })
    }
}
