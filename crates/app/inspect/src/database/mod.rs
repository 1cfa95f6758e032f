//! Analyses an etcd database: which pages hold what, which keys take the space, and what maintenance would free.
//!
//! ```text
//!   a member's backend ─┐    ┌─ tree:  pages and the size of each row ──▶ page map, previews
//!                       ├─▶ Model
//!   a scanned file ─────┘    └─ index: each row's key and revision ─────▶ rankings, histories
//! ```
//!
//! A preview is not an estimate: it runs the backend's own compaction and defragmentation on a copy of the tree.

mod contents;
mod index;
mod pages;
mod resource;
mod usage;

pub(crate) use contents::ContentsBuilder;
pub use index::{History, Index, IndexedRow};
pub use resource::{Classifier, Group};

use bolt::{Location, Value};
use bytes::Bytes;
use contents::Contents;
use mvcc::backend::{self, Backend};
use mvcc::{Bucket, BucketKey};
use protocol::query::storage::{Database, Examples, Layout, Page, PageMap, PageRef, PageUse, UndecodableRow};

/// The name of the bucket that holds the revisions.
const KEY_BUCKET: &[u8] = b"key";
/// The length of an encoded revision, in bytes.
pub(crate) const REVISION_SIZE: usize = 17;

/// A database and an index of its rows. Only the size of each `V` is used.
pub struct Model<V> {
    tree: bolt::Database<V>,
    contents: Contents,
    /// The use of each page, by ID.
    uses: Vec<PageUse>,
    /// A value of the size of an encoded revision, which compaction writes to the `meta` bucket.
    marker: V,
}

impl Model<backend::Value> {
    /// Indexes a member's committed rows, in time linear in their number. Only current values are checked for
    /// being decodable.
    pub fn from_backend(backend: &Backend) -> Model<backend::Value> {
        let mut builder = ContentsBuilder::default();
        backend.rows().for_each(|(at, kv)| builder.add_decoded(at, kv));
        for bucket in Bucket::ALL.into_iter().filter(|bucket| *bucket != Bucket::Key) {
            backend
                .encoded(bucket)
                .for_each(|(key, value)| builder.add(bucket.name().as_bytes(), &key, &value));
        }
        let mut contents = builder.finish();
        for ((at, kv), _) in backend.rows().zip(contents.index.rows()).filter(|(_, row)| row.current) {
            contents.undecodable.check(at, kv);
        }
        Model::new(backend.database().clone(), contents, Bytes::from_static(&[0; REVISION_SIZE]).into())
    }
}

impl<V: Value> Model<V> {
    pub(crate) fn new(tree: bolt::Database<V>, contents: Contents, marker: V) -> Model<V> {
        Model { uses: pages::uses(&tree, &contents.index), tree, contents, marker }
    }

    /// Returns the pages.
    pub fn tree(&self) -> &bolt::Database<V> {
        &self.tree
    }

    /// Returns the rows of the `key` bucket.
    pub fn index(&self) -> &Index {
        &self.contents.index
    }

    /// Returns the rows of the `lease` bucket.
    pub fn leases(&self) -> &[wire::leasepb::Lease] {
        &self.contents.leases
    }

    pub(crate) fn cluster_version(&self) -> &str {
        &self.contents.cluster_version
    }

    /// Returns the revision that etcd would start at. The last row may have been compacted.
    fn revision(&self) -> i64 {
        self.index().rows().last().map_or(1, |row| row.revision).max(self.contents.compacted)
    }

    /// Computes the sizes, rankings and previews. [`Database::owner`] and [`Database::unused_space`] are not set.
    pub fn summary(&self) -> Database {
        let layout = |tree: &bolt::Database<V>| Layout {
            size: tree.size(),
            size_in_use: tree.size_in_use(),
            map: pages::map(&pages::uses(tree, self.index()), 0, u64::MAX),
        };
        // Each copy is dropped as soon as possible, because a large file's takes many megabytes.
        let after_defragmentation = layout(&self.tree.defragmented());
        let compacted = self.compacted();
        Database {
            page_size: self.tree.page_size(),
            revision: self.revision(),
            compacted: self.contents.compacted,
            file: Layout {
                size: self.tree.size(),
                size_in_use: self.tree.size_in_use(),
                map: self.map(0, u64::MAX),
            },
            after_compaction: layout(&compacted),
            after_defragmentation,
            after_both: layout(&compacted.defragmented()),
            undecodable: self.undecodable(),
            alarms: self.contents.alarms.clone(),
            ..usage::summarize(self.index())
        }
    }

    /// Compacts a copy of the tree to the current revision. A tombstone at that revision is kept for watchers.
    fn compacted(&self) -> bolt::Database<V> {
        let revision = self.revision();
        let is_kept = |row: &IndexedRow| row.current || row.is_tombstone() && row.revision == revision;
        backend::compacted(
            &self.tree,
            |at, _| !self.index().row(at).is_some_and(is_kept),
            revision,
            self.marker.clone(),
        )
    }

    fn undecodable(&self) -> Examples<UndecodableRow> {
        let rows = self.contents.undecodable.newest.iter().rev().map(|(at, (key, error))| UndecodableRow {
            page: self.tree.locate(KEY_BUCKET, at).map_or(0, |location| location.page),
            key: key.clone(),
            revision: BucketKey::from_bytes(at).map_or(0, |at| at.rev.main),
            error: error.clone(),
        });
        Examples { count: self.contents.undecodable.count, items: rows.collect() }
    }

    /// Returns the uses of up to `pages` pages from the ID `first`.
    pub fn map(&self, first: u64, pages: u64) -> PageMap {
        pages::map(&self.uses, first, pages)
    }

    /// Describes a page, or returns `None` if it is past the end of the database.
    pub fn page(&self, id: u64) -> Option<Page> {
        let usage = *self.uses.get(usize::try_from(id).ok()?)?;
        Some(pages::describe(&self.tree, self.index(), id, usage))
    }

    /// Returns the ID of the page with a key's last row at or before a revision, by default the latest.
    pub fn page_of(&self, key: &[u8], revision: Option<i64>) -> Option<u64> {
        let row =
            self.index().history(key)?.rows().rfind(|row| revision.is_none_or(|at| row.revision <= at))?;
        Some(self.locate(row)?.page)
    }

    /// Describes the page that `selected` refers to.
    pub fn selected_page(&self, selected: &PageRef) -> Option<Page> {
        self.page(match selected {
            PageRef::Id(id) => *id,
            PageRef::Row { key, revision } => self.page_of(key, *revision)?,
        })
    }

    pub(crate) fn locate(&self, row: &IndexedRow) -> Option<Location> {
        self.tree.locate(KEY_BUCKET, &row.bucket_key().to_bytes())
    }
}
