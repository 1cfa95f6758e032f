//! Collects an iterator into a `BTreeMap` or a `BTreeSet` without compiling a sort.
//!
//! `collect()` sorts the items and then builds the tree in one pass. The compiler emits that sort again for each call
//! that makes a map, and for each item type of a set: about 5 kB of WebAssembly each time. Inserting the items uses
//! code that the tree needs anyway.
//!
//! ```
//! use collect::CollectTree;
//! use std::collections::BTreeMap;
//!
//! let sizes: BTreeMap<_, _> = [("b", 1), ("a", 2), ("b", 3)].into_iter().collect_tree();
//! assert_eq!(Vec::from_iter(sizes), [("a", 2), ("b", 3)]);
//! ```
//!
//! Keep `collect()` for a tree with thousands of items, which it builds faster and with fuller nodes.

#![warn(missing_docs)]

/// Adds [`CollectTree::collect_tree`] to every iterator.
pub trait CollectTree: Iterator + Sized {
    /// Inserts the items into a new collection, one at a time. As with `collect()`, a map keeps a key's last value.
    fn collect_tree<C: Default + Extend<Self::Item>>(self) -> C {
        let mut tree = C::default();
        tree.extend(self);
        tree
    }
}

impl<I: Iterator> CollectTree for I {}
