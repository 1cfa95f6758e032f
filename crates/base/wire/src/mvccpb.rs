//! Key-value pairs and watch events (etcd `api/mvccpb/kv.proto`).

use bytes::Bytes;

/// One version of a key.
#[derive(Clone, PartialEq, prost::Message)]
pub struct KeyValue {
    /// Never empty.
    #[prost(bytes = "bytes", tag = "1")]
    pub key: Bytes,
    /// Revision of the put that created the key.
    #[prost(int64, tag = "2")]
    pub create_revision: i64,
    /// Revision of the last modification.
    #[prost(int64, tag = "3")]
    pub mod_revision: i64,
    /// Number of writes since creation, starting at 1. Tombstones have 0.
    #[prost(int64, tag = "4")]
    pub version: i64,
    /// Empty in a tombstone.
    #[prost(bytes = "bytes", tag = "5")]
    pub value: Bytes,
    /// ID of the attached lease, or 0.
    #[prost(int64, tag = "6")]
    pub lease: i64,
}

/// A change to one key.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Event {
    /// An [`event::EventType`].
    #[prost(enumeration = "event::EventType", tag = "1")]
    pub r#type: i32,
    /// The new version, or the tombstone.
    #[prost(message, optional, tag = "2")]
    pub kv: Option<KeyValue>,
    /// The previous version, if requested and not compacted.
    #[prost(message, optional, tag = "3")]
    pub prev_kv: Option<KeyValue>,
}

pub mod event {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, prost::Enumeration)]
    #[repr(i32)]
    pub enum EventType {
        /// The key was put: `kv` is the new pair.
        Put = 0,
        /// The key was deleted: `kv` holds the key and the revision of the deletion.
        Delete = 1,
    }
}
