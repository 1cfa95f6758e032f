//! Which keys were written at which revision: one axis for a whole prefix.

use serde::{Deserialize, Serialize};

/// The store's revisions, and where the keys below a prefix changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Axis {
    /// The store's first revision, where the axis begins.
    pub first: i64,
    /// The store's newest revision.
    pub last: i64,
    /// Below this revision nothing can be read; 0: nothing was compacted.
    pub compacted: i64,
    /// Groups of keys that share the next word of their path, in byte order; at most [`ROWS`], those changed last.
    pub rows: Vec<AxisRow>,
    /// Groups that were left out.
    pub more: u32,
}

/// Rows that are sent.
pub const ROWS: usize = 6;
/// Columns into which revisions are sorted when they are more.
pub const COLUMNS: i64 = 480;

/// The changes of one group of keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AxisRow {
    /// The group's prefix, or the one key.
    pub prefix: String,
    /// Keys that are there now.
    pub keys: u32,
    /// Revisions at which one of them was written; of those in one column the first.
    pub puts: Vec<i64>,
    /// Revisions at which one of them was deleted; of those in one column the first.
    pub deletes: Vec<i64>,
}
