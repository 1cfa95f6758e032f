//! The store's keys, their revisions, and one key's history.

use serde::{Deserialize, Serialize};

/// A page of the keys under a prefix. It has no default, which could be drawn in place of an unavailable store.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Keys {
    /// The store's revision that is shown.
    pub revision: u64,
    /// The compaction revision, or 0.
    pub compacted: u64,
    /// Number of keys under the prefix.
    pub keys: u32,
    /// Number of rows: keys in a flat list; groups and visible keys in a tree.
    pub total: u32,
    /// Index of the first row of this page.
    pub first: u32,
    /// The requested key and its row index.
    pub found: Option<(Vec<u8>, u32)>,
    /// Sorted by key.
    pub rows: Vec<KeyRow>,
}

impl Keys {
    /// Starts a page at row `first`, before any key has been counted.
    pub fn new(revision: u64, compacted: u64, first: u32) -> Keys {
        Keys { revision, compacted, keys: 0, total: 0, first, found: None, rows: Vec::new() }
    }

    /// Reports whether etcd would refuse to read at this revision. No key is then counted.
    pub fn is_compacted(&self) -> bool {
        self.revision < self.compacted
    }
}

/// One revision of a key, or a group of keys. Revisions and versions are those of `mvccpb.KeyValue`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyRow {
    /// The key, or a group's prefix including the slash.
    pub key: Vec<u8>,
    /// The revision of the key's most recent creation.
    pub create_revision: i64,
    /// The store's revision that wrote this value.
    pub mod_revision: i64,
    /// Number of writes since the key was created.
    pub version: i64,
    /// The ID of the attached lease, or 0.
    pub lease: i64,
    /// Value's length, bytes.
    pub size: u32,
    /// A printable start of the value, such as `k8s:enc:aescbc:v1:key1:`. The name of the key can continue after it.
    pub prefix: String,
    /// Whether the value is an unencrypted Kubernetes object in protobuf or JSON, whose prefix says nothing new.
    pub is_object: bool,
    /// Nesting depth in the tree.
    pub depth: u16,
    /// Number of keys in a group.
    pub below: u32,
}

/// The history of a key.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Key {
    pub key: Vec<u8>,
    /// The compaction revision.
    pub compacted: i64,
    /// The store's newest revision.
    pub revision: i64,
    /// Oldest first; a tombstone has version 0 and no value.
    pub history: Vec<KeyRow>,
    /// The numbers of older and of newer revisions that `history` leaves out.
    pub omitted: [u32; 2],
    /// Details of the entries of `history`, newest first. Only the first few have their fields.
    pub writes: Vec<Write>,
}

impl Key {
    /// Returns the key's newest row, if [`Key::history`] reaches that far.
    pub fn newest(&self) -> Option<&KeyRow> {
        self.history.last().filter(|_| self.omitted[1] == 0)
    }

    /// Returns who did what at a revision of [`Key::history`], if that is known.
    pub fn recorded_write(&self, revision: i64) -> Option<&crate::explanation::changes::Write> {
        self.writes
            .iter()
            .filter_map(|write| write.recorded.as_ref())
            .find(|write| write.revision == revision)
    }
}

/// Who wrote a revision, and the fields that it changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Write {
    /// Who did what, if the journal still has it.
    pub recorded: Option<crate::explanation::changes::Write>,
    /// The changed fields, down to the second level if they are few, without managedFields: `spec.nodeName,
    /// status.conditions`.
    pub fields: String,
}

/// A key, and the object that it names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyName {
    /// The key, as text.
    pub key: String,
    /// It is `None` unless a running API server stores a resource there.
    pub object: Option<ObjectName>,
}

/// Identifies a Kubernetes object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ObjectName {
    /// The qualified resource, such as `deployments.apps`.
    pub resource: String,
    /// Empty for a cluster-scoped resource.
    pub namespace: String,
    /// Its `metadata.name`.
    pub name: String,
}
