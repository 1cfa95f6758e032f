//! The store's keys, their revisions, and one key's history.

use serde::{Deserialize, Serialize};

/// A stretch of the keys below a prefix.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Keys {
    /// The store's revision that is shown.
    pub revision: u64,
    /// Below this revision nothing can be read; 0: nothing was compacted.
    pub compacted: u64,
    /// Keys below the prefix.
    pub keys: u32,
    /// Rows there are: the keys, or groups and the keys in those that are open.
    pub total: u32,
    /// As asked for.
    pub first: u32,
    /// The key that was to be found, and how many stand before it.
    pub found: Option<(Vec<u8>, u32)>,
    /// In the order of their keys' bytes.
    pub rows: Vec<KeyRow>,
}

/// One revision of a key, or a group of keys. Revisions and versions are those of `mvccpb.KeyValue`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyRow {
    /// Whole, for a group up to its slash.
    pub key: Vec<u8>,
    /// The store's revision that made the key; a key that was deleted and made again has a new one.
    pub create_revision: i64,
    /// The store's revision that wrote this value.
    pub mod_revision: i64,
    /// Writes since the key was made: 1 for the first.
    pub version: i64,
    /// The lease that takes the key with it when it ends; 0: none.
    pub lease: i64,
    /// Value's length, bytes.
    pub size: u32,
    /// What the value's first bytes say: `k8s\0`, `k8s:enc:aescbc:v1:key1:`, `{`, …; at most 64 characters.
    pub prefix: String,
    /// Groups that it lies in.
    pub depth: u16,
    /// Of a group how many keys it has; its `key` is what they begin with.
    pub below: u32,
}

/// A key's life.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Key {
    /// The whole key.
    pub key: Vec<u8>,
    /// The store's compacted revision: what is older is not in `history`.
    pub compacted: i64,
    /// The store's newest revision.
    pub revision: i64,
    /// Oldest first; a tombstone has version 0 and no value.
    pub history: Vec<KeyRow>,
    /// What is known of the last few of `history`, newest first.
    pub writes: Vec<Write>,
}

/// Who made a revision of a key, and what it changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Write {
    /// The request's client; empty when its trace is forgotten.
    pub client: String,
    /// The changed fields down to the second level, without managedFields: `spec.nodeName, status.conditions`.
    pub fields: String,
}
