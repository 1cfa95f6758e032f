//! The difference between two objects, as lines of YAML.

use serde::{Deserialize, Serialize};

/// The changed lines of an object, each below the lines of the fields that contain it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diff {
    /// The first lines. In a map that changed, scalars come first and then `spec`. Folded fields come last.
    pub lines: Vec<DiffLine>,
    /// The number of further lines.
    pub omitted: usize,
}

/// The difference between two revisions of a key, or why it cannot be shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Comparison {
    /// It has no lines if the values are equal.
    Diff(Diff),
    /// No field differs, but the stored bytes do, as after a re-encryption. These are their printable prefixes.
    Rewritten([String; 2]),
    /// A compaction to this revision has removed one of the values.
    Compacted(i64),
    /// One of the values cannot be decrypted, for this reason.
    Undecryptable(String),
    /// One of the values starts like an object, but is damaged.
    Undecodable {
        /// Its stored size in bytes.
        size: u64,
        /// The decoder's error.
        reason: String,
    },
    /// No running member has the revision.
    Unavailable,
}

/// One line of a [`Diff`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiffLine {
    /// Why it is shown.
    pub kind: LineKind,
    /// The YAML text with its indentation, shortened if it is long.
    pub text: String,
    /// The path of its field, as in [`crate::query::Field::path`].
    pub path: String,
}

/// The role of a [`DiffLine`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LineKind {
    /// It is unchanged, and contains a line that follows.
    Context,
    /// Only the new object has it.
    Added,
    /// Only the old object has it.
    Removed,
    /// It stands for `managedFields` or kubectl's annotation, which changed.
    Folded,
    /// Its field failed validation.
    Invalid,
}
