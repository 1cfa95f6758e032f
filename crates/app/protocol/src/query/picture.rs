//! One field of one object, as the simple picture of Overview shows it.

use serde::{Deserialize, Serialize};

/// A field in the versions of a key, and in each member's copy.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picture {
    /// The key's latest few versions with their revisions, newest first; `None` while no member is running.
    pub versions: Option<Vec<(i64, FieldValue)>>,
    /// The number of older versions.
    pub older: usize,
    /// The name of each running member, and what its own store has now.
    pub copies: Vec<(String, FieldValue)>,
}

/// What a stored value has in a field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FieldValue {
    /// The key does not exist, or this version is its deletion.
    NoKey,
    /// The value cannot be decrypted, or is not an object.
    Unreadable,
    /// The object has no such field.
    NoField,
    /// A string as it is, which can be empty, or any other value as JSON.
    Text(String),
}
