//! The second step of a commit: splits the dirty nodes and gives them new pages (bbolt `node.spill`).
//!
//! A node with at most four entries is never split, and each part has at least two. Large values therefore share
//! a leaf and its overflow pages, and are written again whenever a neighbour changes.

use crate::format::PAGE_HEADER;
use crate::freelist::Allocator;
use crate::node::{Child, Entries, Node, page_bytes};
use crate::row::{Key, Row, Value};
use std::rc::Rc;

/// The minimum number of entries in each part of a split node.
const MIN_ENTRIES: usize = 2;

/// Writes a dirty tree and returns its new root. A split fills pages up to `fill_bytes`.
pub(crate) fn spill<V: Value>(root: Rc<Node<V>>, fill_bytes: usize, pages: &mut Allocator) -> Rc<Node<V>> {
    let mut root = Rc::unwrap_or_clone(root);
    loop {
        let mut parts = Vec::new();
        spill_node(root, fill_bytes, pages, &mut parts);
        if parts.len() == 1 {
            return parts.remove(0).value;
        }
        // The tree gains levels only at the root, which keeps all leaves at the same depth.
        root = Node::new(Entries::Branch(parts));
    }
}

/// Writes `node` after its dirty descendants, and appends the nodes that replace it to `out`.
fn spill_node<V: Value>(node: Node<V>, fill_bytes: usize, pages: &mut Allocator, out: &mut Vec<Child<V>>) {
    match node.entries {
        Entries::Leaf(rows) => split(rows, Entries::Leaf, fill_bytes, pages, out),
        Entries::Branch(children) => {
            // A branch's contents and size are known only once its children are split and have page IDs.
            let mut written = Vec::with_capacity(children.len() + 1);
            for child in children {
                if child.value.dirty {
                    spill_node(Rc::unwrap_or_clone(child.value), fill_bytes, pages, &mut written);
                } else {
                    written.push(child);
                }
            }
            split(written, Entries::Branch, fill_bytes, pages, out);
        }
    }
    pages.free(node.extent);
}

fn split<T: Value, V: Value>(
    rows: Vec<Row<T>>,
    entries: fn(Vec<Row<T>>) -> Entries<V>,
    fill_bytes: usize,
    pages: &mut Allocator,
    out: &mut Vec<Child<V>>,
) {
    let mut rest = rows.into_iter();
    loop {
        let len = first_part(rest.as_slice(), fill_bytes, pages.page_size);
        let mut part = Vec::with_capacity(len);
        part.extend(rest.by_ref().take(len));
        let key = part.first().map_or_else(|| Key::from(&[][..]), |row| row.key.clone());
        let extent = pages.allocate(page_bytes(&part));
        out.push(Row { key, value: Node::stored(extent, entries(part)) });
        if rest.as_slice().is_empty() {
            return;
        }
    }
}

/// Returns how many of `rows` go into the next page.
fn first_part<T: Value>(rows: &[Row<T>], fill_bytes: usize, page_size: usize) -> usize {
    // The number of leading rows that fit in a page of `limit` bytes.
    let fitting = |limit: usize| {
        let mut bytes = PAGE_HEADER;
        let fits = |row: &&Row<T>| {
            bytes += row.size();
            bytes <= limit
        };
        rows.iter().take_while(fits).count()
    };
    // The page size decides whether to split (`node.splitTwo`); `fill_bytes` only decides where (`node.splitIndex`).
    if rows.len() <= 2 * MIN_ENTRIES || fitting(page_size - 1) == rows.len() {
        return rows.len();
    }
    fitting(fill_bytes).clamp(MIN_ENTRIES, rows.len() - MIN_ENTRIES - 1)
}
