//! What the simple picture of Overview shows: one field of one object, or of each object below a prefix.

use serde::{Deserialize, Serialize};

/// A field in the versions of a key, and in each member's copy.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picture {
    /// The key's latest few versions with their revisions, newest first; `None` while no member is running.
    pub versions: Option<Vec<(i64, FieldValue)>>,
    /// The number of older versions.
    pub older: usize,
    /// The name of each member, and what its own store has now or had when it stopped, if that is known.
    pub copies: Vec<(String, FieldValue)>,
}

/// The first few keys below a prefix, as a read at one revision finds them. Nothing is decrypted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listing {
    /// The keys that have any history, in order.
    pub keys: Vec<ListedKey>,
    /// The number of further keys that have a history.
    pub more: usize,
    /// The readable revisions at which these keys change, oldest first. After a compaction, the first is its revision.
    pub stops: Vec<i64>,
    /// The stop that was read: the last one up to the requested revision, or else the first.
    pub at: i64,
    /// The compacted revision, or 0.
    pub compacted: i64,
    /// The names in the requested watch cache; `None` if that is not ready, or none was requested.
    pub cached: Option<Vec<String>>,
    /// The name of the key with which a running API server encrypts new values below the prefix, if it does.
    pub encryption_key: Option<String>,
}

/// A key of a [`Listing`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedKey {
    /// The key without the prefix.
    pub name: String,
    /// The revision of its last write or deletion; `None` if it was created later.
    pub revision: Option<i64>,
    pub value: FieldValue,
}

/// What a stored value has in a field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FieldValue {
    /// The key does not exist, or this version is its deletion.
    NoKey,
    /// The value is not an object.
    Unreadable,
    /// The value is encrypted. These are the first bytes after its prefix.
    Encrypted(Vec<u8>),
    /// The object has no such field.
    NoField,
    /// The name and the value of the field, or of each entry if it is a map. A string is as it is, and can be empty.
    /// Any other value is JSON.
    Entries(Vec<(String, String)>),
}
