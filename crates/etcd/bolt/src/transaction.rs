//! Write transactions (bbolt `tx.go`, `bucket.go`).
//!
//! A modified leaf moves to a new page, which changes the page ID in its parent, and so on up to the meta page. The
//! rest of the tree is shared with the previous version:
//!
//! ```text
//! meta 0 (txid 8) ─▶ root bucket 3 ─▶ branch 4 ─┬─▶ leaf 6     3, 4 and 6 become pending
//!                                               ▼
//!                                             leaf 5           unchanged
//!                                               ▲
//! meta 1 (txid 9) ─▶ root bucket 9 ─▶ branch 8 ─┴─▶ leaf 7     leaf 6 with the new row
//! ```
//!
//! bbolt syncs the new pages before it writes the meta page (`Tx.Commit`). A crash at any point therefore leaves
//! one complete version, and bbolt needs no log of its own. Changing one row rewrites a whole path, which is one
//! reason that etcd commits in batches.

use crate::database::{Database, Version};
use crate::format::{Extent, Meta};
use crate::freelist::Allocator;
use crate::node::{Entries, Node};
use crate::rebalance::rebalance;
use crate::row::{Key, Value};
use crate::spill::spill;
use std::collections::BTreeMap;
use std::rc::Rc;

const DEFAULT_FILL_PERCENT: usize = 50;
const SEQUENTIAL_FILL_PERCENT: usize = 90;
/// A bucket is inline if its only leaf takes at most this share of a page.
const INLINE_PERCENT: usize = 25;

/// A write transaction. Dropping it discards its changes.
pub struct Transaction<'a, V> {
    db: &'a mut Database<V>,
    opened: BTreeMap<Key, BucketMut<V>>,
}

/// A bucket in a write transaction.
pub struct BucketMut<V> {
    root: Rc<Node<V>>,
    fill_percent: usize,
}

/// The pages that a commit changed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Commit {
    /// The transaction ID. The commit also wrote meta page `txid % 2`.
    pub txid: u64,
    /// The branches and leaves that it wrote, children first.
    pub written: Vec<Extent>,
    /// The pages that are no longer part of the tree.
    pub freed: Vec<Extent>,
}

impl<V: Value> BucketMut<V> {
    /// Inserts or replaces a row.
    pub fn put(&mut self, key: &[u8], value: V) {
        Node::put(&mut self.root, key, value);
    }

    /// Like [`BucketMut::put`], for keys that arrive in order: this transaction's splits fill the bucket's pages
    /// to 90% instead of 50% (etcd's `UnsafeSeqPut`).
    ///
    /// Space left in a page is for later inserts, and ascending keys never return to an earlier page.
    pub fn put_sequential(&mut self, key: &[u8], value: V) {
        self.fill_percent = SEQUENTIAL_FILL_PERCENT;
        self.put(key, value);
    }

    /// Deletes a row, if it exists.
    pub fn delete(&mut self, key: &[u8]) {
        Node::delete(&mut self.root, key);
    }

    /// Writes the modified pages and returns the new root.
    fn write(mut self, pages: &mut Allocator) -> Rc<Node<V>> {
        let fill_bytes = pages.page_size * self.fill_percent / 100;
        rebalance(&mut self.root, fill_bytes / 2, pages);
        let is_leaf = matches!(self.root.entries, Entries::Leaf(_));
        // Most of etcd's buckets have a few small rows, and would otherwise take a page each (`Bucket.inlineable`).
        if is_leaf && self.root.bytes() <= pages.page_size * INLINE_PERCENT / 100 {
            pages.free(self.root.extent);
            return Node::stored(Extent::default(), Rc::unwrap_or_clone(self.root).entries);
        }
        spill(self.root, fill_bytes, pages)
    }
}

impl<'a, V: Value> Transaction<'a, V> {
    pub(crate) fn new(db: &'a mut Database<V>) -> Transaction<'a, V> {
        Transaction { db, opened: BTreeMap::new() }
    }

    /// Opens a bucket, creating it if it does not exist.
    pub fn bucket(&mut self, name: &[u8]) -> &mut BucketMut<V> {
        self.opened.entry(name.into()).or_insert_with(|| {
            let existing = self.db.current.buckets.get(name).cloned();
            let root = existing.unwrap_or_else(|| Rc::new(Node::new(Entries::Leaf(Vec::new()))));
            BucketMut { root, fill_percent: DEFAULT_FILL_PERCENT }
        })
    }

    /// Writes the modified pages and a meta page.
    pub fn commit(self) -> Commit {
        let Transaction { db, opened } = self;
        // Only the older meta page leads to these pages, and this commit replaces it. bbolt releases them when the
        // transaction begins, unless a reader still needs them (`ReleasePendingPages`).
        db.release_pending();
        let Version { meta, mut root, mut buckets } = Version::clone(&db.current);
        let mut pages = Allocator {
            freelist: Rc::make_mut(&mut db.freelist),
            strategy: db.strategy,
            page_size: meta.page_size as usize,
            txid: meta.txid.wrapping_add(1),
            pages: meta.pages,
            written: Vec::new(),
            freed: std::mem::take(&mut db.stored_freelist).into_iter().collect(),
        };
        for (name, bucket) in opened.into_iter().filter(|(_, bucket)| bucket.root.dirty) {
            let written = bucket.write(&mut pages);
            Node::put(&mut root, &name, written.bucket_value_size());
            buckets.insert(name, written);
        }
        if root.dirty {
            root = spill(root, pages.page_size * DEFAULT_FILL_PERCENT / 100, &mut pages);
        }
        let Allocator { txid, pages, written, freed, .. } = pages;
        let meta = Meta { root: root.extent.first, pages, txid, ..meta };
        db.previous = Some(std::mem::replace(&mut db.current, Rc::new(Version { meta, root, buckets })));
        db.pending = freed.as_slice().into();
        Commit { txid, written, freed }
    }
}
