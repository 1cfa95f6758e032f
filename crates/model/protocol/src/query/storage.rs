//! A database file: its pages, what fills them, and what compaction and defragmentation would free.
//!
//! The same results describe a member's `member/snap/db` and a snapshot file that the user opened. Sizes are in bytes.

pub use cluster_types::lesson::PageRef;
use serde::{Deserialize, Serialize};

/// The maximum length of [`PageMap::cells`].
pub const MAX_CELLS: usize = 1024;
/// The maximum length of each ranking and list of examples in [`Database`].
pub const MAX_LISTED: usize = 50;

/// The summary of a database file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Database {
    /// The member that owns the file; `None` for a snapshot file.
    pub owner: Option<Owner>,
    pub page_size: u32,
    /// The newest revision in the file.
    pub revision: i64,
    /// The compaction revision, or 0.
    pub compacted: i64,
    /// The number of live keys.
    pub keys: u64,
    /// The number of rows in the `key` bucket: one for each revision of each key, including tombstones.
    pub rows: u64,
    /// The file as it is.
    pub file: Layout,
    /// The file after a compaction to `revision`.
    pub after_compaction: Layout,
    /// The file after a defragmentation alone.
    pub after_defragmentation: Layout,
    /// The file after a compaction to `revision` and then a defragmentation.
    pub after_both: Layout,
    /// The total size of the rows of the `key` bucket.
    pub total: Usage,
    /// By resource, such as `configmaps`. A key outside `/registry/` counts under its first path segment.
    pub resources: Ranking,
    /// By namespace. Keys without one have an empty name.
    pub namespaces: Ranking,
    /// Keys by the size of their current value.
    pub largest_keys: Vec<Usage>,
    /// Keys with more than one row, by their number of rows.
    pub most_rewritten_keys: Vec<Usage>,
    /// The number of live Secrets.
    pub secrets: u64,
    /// Secrets that have a row in plaintext. `current_bytes` and `old_bytes` count only those rows.
    pub unencrypted_secrets: Examples<Usage>,
    /// What the file has outside its rows. `None` for a simulated member, whose free pages have no modelled contents.
    pub unused_space: Option<UnusedSpace>,
    /// Rows that cannot be decoded.
    pub undecodable: Examples<UndecodableRow>,
    /// The rows of the `alarm` bucket.
    pub alarms: Vec<Alarm>,
}

/// A running member.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Owner {
    pub name: String,
    /// The URL for `etcdctl --endpoints`.
    pub client_url: String,
    /// `--quota-backend-bytes`; `None` if the quota is disabled.
    pub quota: Option<u64>,
}

/// The sizes and pages of a file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Layout {
    /// etcd's `dbSize`: all pages below the high-water mark.
    pub size: u64,
    /// etcd's `dbSizeInUse`: `size` without the free pages.
    pub size_in_use: u64,
    pub map: PageMap,
}

impl Layout {
    /// Returns the size of the free pages.
    pub fn free(&self) -> u64 {
        self.size.saturating_sub(self.size_in_use)
    }
}

/// A range of pages, in at most [`MAX_CELLS`] cells.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PageMap {
    /// The ID of the first page.
    pub first: u64,
    /// The number of pages in the range.
    pub pages: u64,
    /// At least 1. The last cell may cover fewer pages.
    pub pages_per_cell: u64,
    /// The most common use among each cell's pages. An overflow page has the use of the page that it continues.
    pub cells: Vec<PageUse>,
}

/// What a page holds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum PageUse {
    Meta,
    Freelist,
    Branch,
    /// A leaf of the root bucket, or of any bucket other than `key`.
    Bookkeeping,
    /// A leaf of the `key` bucket in which every row is the current value of its key.
    Current,
    /// A leaf of the `key` bucket with both current values and old rows.
    Mixed,
    /// A leaf of the `key` bucket with only superseded revisions and tombstones.
    Old,
    /// Released by a commit, but not reusable until older read transactions end. Counts as in use.
    Pending,
    #[default]
    Free,
}

/// The space that a key or a group of keys takes, counting the encoded `KeyValue` of each row.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Usage {
    /// The key, or the group's name.
    pub name: Vec<u8>,
    /// The number of live keys.
    pub keys: u64,
    /// The number of rows.
    pub rows: u64,
    /// Rows that are the current value of their key.
    pub current_bytes: u64,
    /// Superseded revisions and tombstones.
    pub old_bytes: u64,
    /// For a key whose current value is not among the rows, the revision of the last value that is.
    pub last_value: Option<i64>,
}

impl Usage {
    /// Returns the size of all rows.
    pub fn bytes(&self) -> u64 {
        self.current_bytes + self.old_bytes
    }
}

/// Groups of keys, largest first.
pub type Ranking = Examples<Usage>;

/// The first [`MAX_LISTED`] items of a list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Examples<T> {
    /// The length of the whole list.
    pub count: u64,
    pub items: Vec<T>,
}

/// The result of searching a file's free pages, and the unused rest of its other pages, for Secrets in plaintext.
///
/// bbolt does not erase a page that it frees. The search misses a value whose first bytes have been overwritten, so an
/// empty result proves nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnusedSpace {
    /// The number of bytes that were searched.
    pub bytes: u64,
    /// The number of free pages among them.
    pub free_pages: u64,
    /// The number of values that were found.
    pub copies: u64,
    /// Those values by key, in key order.
    pub secrets: Examples<LeftoverSecret>,
}

/// The plaintext copies of one Secret in [`UnusedSpace`]. No request can read them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeftoverSecret {
    /// The etcd key, or `None` for all copies that do not follow the intact start of their row.
    pub key: Option<Vec<u8>>,
    pub copies: u64,
    /// The ID of the page in which the first copy starts.
    pub page: u64,
}

/// A row of the `key` bucket whose `KeyValue` or Kubernetes object is malformed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndecodableRow {
    pub page: u64,
    /// Empty if the `KeyValue` itself is malformed.
    pub key: Vec<u8>,
    pub revision: i64,
    /// The decoder's message.
    pub error: String,
}

/// An active alarm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Alarm {
    /// The ID of the member that raised it.
    pub member: u64,
    pub kind: AlarmKind,
}

/// `etcdserverpb.AlarmType`, without `NONE`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AlarmKind {
    NoSpace,
    Corrupt,
}

/// One page, with its overflow pages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Page {
    /// If an overflow page was requested, the ID of the page that it continues.
    pub id: u64,
    /// The number of overflow pages that follow it.
    pub overflow: u32,
    pub page_size: u32,
    pub usage: PageUse,
    /// The size of its header, elements, keys and values; 0 for a free or pending page.
    pub used_bytes: u64,
    /// The bucket of a branch or leaf page; empty for the root bucket.
    pub bucket: String,
    /// For a meta page, its transaction ID and the root page of the root bucket.
    pub meta: Option<(u64, u64)>,
    /// For a branch page, the IDs of its children in key order.
    pub children: Vec<u64>,
    /// The rows of the `key` bucket in this page, in revision order. They are in the root page while the bucket is
    /// inline.
    pub rows: Vec<RevisionRow>,
    /// The keys of a leaf of another bucket, or the names of the buckets in the root bucket.
    pub other_keys: Vec<Vec<u8>>,
}

/// One revision of a key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RevisionRow {
    pub key: Vec<u8>,
    /// The main revision.
    pub revision: i64,
    pub state: RowState,
    /// The offset of the encoded `KeyValue` from the start of the page.
    pub offset: u32,
    /// The size of the encoded `KeyValue`.
    pub size: u32,
}

/// Whether a row is still the value of its key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum RowState {
    #[default]
    Current,
    /// The key was written or deleted again at this revision.
    Superseded(i64),
    Tombstone,
}
