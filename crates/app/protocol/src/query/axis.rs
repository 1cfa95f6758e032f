//! The revision axis of a key prefix.

use serde::{Deserialize, Serialize};

/// The store's revision range and the changes to the keys under a prefix.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Axis {
    /// Where the axis begins: 1, unless a long compacted range is left out.
    pub first: i64,
    /// The store's newest revision.
    pub last: i64,
    /// The compacted revision; 0 if there was no compaction.
    pub compacted: i64,
    /// The [`ROWS`] most recently changed groups, in key order. A group shares the next path segment.
    pub rows: Vec<AxisRow>,
    /// The number of omitted groups.
    pub more: u32,
}

/// The maximum number of rows.
pub const ROWS: usize = 6;
/// The maximum number of columns. Longer histories put several revisions in a column.
pub const COLUMNS: i64 = 480;

/// The changes of one group of keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AxisRow {
    /// The group's prefix, or a single key.
    pub prefix: String,
    /// The number of live keys.
    pub keys: u32,
    /// Revisions of puts, at most one per column.
    pub puts: Vec<i64>,
    /// Revisions of deletes, at most one per column.
    pub deletes: Vec<i64>,
}
