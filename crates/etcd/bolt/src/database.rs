//! A database: its committed trees and its free pages (bbolt `db.go`).

use crate::format::{Extent, Meta, PAGE_SIZE};
use crate::freelist::{Freelist, Strategy};
use crate::node::{Entries, Node};
use crate::row::{Key, Row, Value};
use crate::transaction::Transaction;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The number of rows after which defragmentation commits (etcd's `defragLimit`).
const DEFRAGMENT_BATCH: usize = 10_000;

/// The trees that one meta page refers to.
#[derive(Clone, Debug)]
pub(crate) struct Version<V> {
    pub meta: Meta,
    /// The root bucket. Its values are the sizes of the bucket values.
    pub root: Rc<Node<u32>>,
    pub buckets: BTreeMap<Key, Rc<Node<V>>>,
}

/// A bbolt database. A clone takes constant time and is independent of the original.
#[derive(Clone, Debug)]
pub struct Database<V> {
    pub(crate) current: Rc<Version<V>>,
    /// The version of the older meta page, if it is known. Its own pages are the pending ones.
    pub(crate) previous: Option<Rc<Version<V>>>,
    pub(crate) freelist: Rc<Freelist>,
    /// The pages that the last commit freed.
    pub(crate) pending: Rc<[Extent]>,
    /// The freelist page of a file that stores its freelist. The next commit frees it.
    pub(crate) stored_freelist: Option<Extent>,
    pub(crate) strategy: Strategy,
}

impl<V: Value> Default for Database<V> {
    fn default() -> Database<V> {
        Database::new()
    }
}

impl<V: Value> Database<V> {
    /// Creates a database without buckets: two meta pages, a freelist page and an empty root bucket.
    pub fn new() -> Database<V> {
        Database::with_page_size(PAGE_SIZE)
    }

    fn with_page_size(page_size: u32) -> Database<V> {
        let meta = Meta { page_size, root: 3, pages: 4, txid: 1 };
        let root = Node::stored(Extent { first: meta.root, count: 1 }, Entries::Leaf(Vec::new()));
        let db = Database::of(Version { meta, root, buckets: BTreeMap::new() }, Freelist::default());
        Database { stored_freelist: Some(Extent { first: 2, count: 1 }), ..db }
    }

    pub(crate) fn of(version: Version<V>, freelist: Freelist) -> Database<V> {
        Database {
            current: Rc::new(version),
            previous: None,
            freelist: Rc::new(freelist),
            pending: Rc::default(),
            stored_freelist: None,
            strategy: Strategy::Map,
        }
    }

    /// Begins a write transaction.
    pub fn begin(&mut self) -> Transaction<'_, V> {
        Transaction::new(self)
    }

    /// Makes the pending pages free, as beginning a transaction or reopening the file does.
    pub fn release_pending(&mut self) {
        for extent in std::mem::take(&mut self.pending).iter() {
            Rc::make_mut(&mut self.freelist).release(*extent);
        }
    }

    /// Copies all rows to a new database with pages that are 90% full (etcd's `defragdb`).
    ///
    /// A copy is the only way to shrink the file, because commits never lower the high-water mark.
    pub fn defragmented(&self) -> Database<V> {
        let mut copy = Database { strategy: Strategy::Array, ..Database::with_page_size(self.page_size()) };
        let mut tx = copy.begin();
        let mut count = 0;
        for (name, root) in &self.current.buckets {
            let mut bucket = tx.bucket(name);
            for row in root.rows() {
                count += 1;
                if count > DEFRAGMENT_BATCH {
                    tx.commit();
                    tx = copy.begin();
                    bucket = tx.bucket(name);
                    count = 0;
                }
                bucket.put_sequential(&row.key, row.value.clone());
            }
        }
        tx.commit();
        copy.release_pending();
        Database { strategy: self.strategy, ..copy }
    }

    /// Returns the newer meta page.
    pub fn meta(&self) -> Meta {
        self.current.meta
    }

    /// Returns meta pages 0 and 1. If the older version is not known, its page repeats the newer one with the
    /// preceding transaction ID, as in a snapshot.
    pub fn meta_pages(&self) -> [Meta; 2] {
        let newer = self.meta();
        let repeated = Meta { txid: newer.txid.saturating_sub(1), ..newer };
        let older = self.previous.as_ref().map_or(repeated, |version| version.meta);
        // Commits alternate between the two, so a torn write cannot damage the last good one (`Meta.Write`).
        if newer.txid.is_multiple_of(2) { [newer, older] } else { [older, newer] }
    }

    /// Returns the page size in bytes.
    pub fn page_size(&self) -> u32 {
        self.meta().page_size
    }

    /// Returns the ID of the last transaction.
    pub fn txid(&self) -> u64 {
        self.meta().txid
    }

    /// Returns the size in bytes of all pages below the high-water mark: etcd's `dbSize`.
    pub fn size(&self) -> u64 {
        self.meta().pages * u64::from(self.page_size())
    }

    /// Returns the size in bytes without the free pages: etcd's `dbSizeInUse`. Pending pages count as in use.
    pub fn size_in_use(&self) -> u64 {
        self.size() - self.freelist.pages() * u64::from(self.page_size())
    }

    /// Iterates over the free pages, in file order.
    pub fn free_pages(&self) -> impl Iterator<Item = Extent> {
        self.freelist.extents()
    }

    /// Iterates over the pages that the last commit freed and the next one can reuse.
    pub fn pending_pages(&self) -> impl Iterator<Item = Extent> {
        self.pending.iter().copied()
    }

    /// Returns the freelist page, if the file stores one.
    pub fn freelist_pages(&self) -> Option<Extent> {
        self.stored_freelist
    }

    /// Iterates over the names of the buckets, in order.
    pub fn buckets(&self) -> impl Iterator<Item = &Key> {
        self.current.buckets.keys()
    }

    /// Returns the value of a row.
    pub fn get(&self, bucket: &[u8], key: &[u8]) -> Option<&V> {
        self.current.buckets.get(bucket)?.get(key)
    }

    /// Iterates over a bucket's rows in key order. A missing bucket has none.
    pub fn rows<'a>(&'a self, bucket: &[u8]) -> impl Iterator<Item = &'a Row<V>> + use<'a, V> {
        self.current.buckets.get(bucket).into_iter().flat_map(|root| root.rows())
    }
}
