//! The versions of a folder's keys over revisions, and what a read at one revision returns.
//!
//! ```text
//! columns    284   285   290   293   297
//! app       [version 2][version 3       ]    read at 293: version 3
//! report          [version 1]   ✕  [v. 1]    read at 293: nothing, deleted
//! ```

use std::ops::Range;

use serde::{Deserialize, Serialize};

/// The keys to show.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Folder {
    /// All that start with this prefix.
    Prefix(Vec<u8>),
    /// Only this one.
    Key(Vec<u8>),
}

impl Folder {
    /// Returns what all of its keys start with.
    pub fn prefix(&self) -> &[u8] {
        let (Folder::Prefix(prefix) | Folder::Key(prefix)) = self;
        prefix
    }

    /// Reports whether it has a key.
    pub fn contains(&self, key: &[u8]) -> bool {
        key.strip_prefix(self.prefix())
            .is_some_and(|rest| matches!(self, Folder::Prefix(_)) || rest.is_empty())
    }
}

/// A window of the picture.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Versions {
    /// What its keys start with.
    pub prefix: Vec<u8>,
    /// The store's newest revision.
    pub latest: i64,
    /// The compaction revision, or 0.
    pub compacted: i64,
    /// The revision that is read.
    pub cursor: i64,
    /// The columns before and after the cursor, even outside the window.
    pub neighbours: [Option<i64>; 2],
    /// The revisions that wrote one of `rows`, with the three above, ascending.
    pub columns: Vec<i64>,
    /// The nearest columns before and after the window.
    pub beyond: [Option<i64>; 2],
    /// In key order, including deleted keys that still have a history.
    pub rows: Vec<KeyVersions>,
    /// The numbers of rows before and after the window.
    pub hidden_rows: [u32; 2],
    /// The number of the folder's keys at the cursor; `None` if that has been compacted.
    pub keys: Option<u32>,
    /// The number of the folder's versions and tombstones that a compaction to the cursor would drop.
    pub droppable: u32,
}

/// The row of a key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyVersions {
    pub key: Vec<u8>,
    /// Those in the window, oldest first.
    pub bars: Vec<Bar>,
    /// What a read at the cursor returns.
    pub read: ReadResult,
    /// The [`Bar::preview`] of the version that it returns.
    pub read_preview: String,
}

/// A version, from the revision that wrote it until the one that replaced it, or a tombstone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bar {
    /// The revision that wrote it.
    pub revision: i64,
    /// As in `mvccpb.KeyValue`; 0 for a tombstone.
    pub version: i64,
    /// Positions in [`Versions::columns`].
    pub columns: Range<u16>,
    /// Whether it is the key's value now.
    pub is_current: bool,
    /// Whether it follows a tombstone.
    pub is_recreation: bool,
    /// Whether a compaction to the cursor would drop it.
    pub is_droppable: bool,
    /// As [`super::KeyRow::prefix`], with `…` if the value is longer; empty for an unencrypted object.
    pub preview: String,
}

/// The result of reading one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadResult {
    /// The version that this revision wrote.
    Version { version: i64, revision: i64 },
    /// Nothing, because of a tombstone.
    Deleted,
    /// Nothing, because the key was created later.
    NotYet,
    /// An error.
    Compacted,
}
