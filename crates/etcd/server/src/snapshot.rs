//! Saved snapshots: what `etcdutl snapshot status` tells of a file (etcd `etcdutl/snapshot/v3_snapshot.go`).

use bytes::Bytes;
use mvcc::backend::Backend;
use mvcc::{BucketKey, KeyValueHash, Store, bolt};
use prost::Message;
use std::collections::BTreeSet;
use wire::mvccpb::KeyValue;

/// Bytes of a page of the file.
const PAGE: u64 = 4096;

/// The hash that the member whose database this is gives for a revision (0: the last).
///
/// # Errors
/// No database of etcd, or a revision that it does not have.
pub fn hash_of(file: &Bytes, rev: i64) -> Result<KeyValueHash, String> {
    let mut backend = Backend::new();
    backend.commit(crate::standalone::rows(file)?);
    let store = Store::restore(mvcc::Config::default(), &backend);
    store.hash_by_rev(rev).map(|h| h.0).map_err(|s| s.message.trim_start_matches("etcdserver: ").to_owned())
}

/// What a snapshot holds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SnapshotStatus {
    /// CRC-32C over the names and rows of all buckets.
    pub hash: u32,
    /// The last revision.
    pub revision: i64,
    /// Keys that are not deleted.
    pub total_keys: u64,
    /// Bytes of the pages.
    pub total_size: u64,
    /// Version of the storage format; empty before 3.6.
    pub version: String,
}

impl SnapshotStatus {
    /// Reads a snapshot file.
    ///
    /// # Errors
    /// A file that is damaged or no snapshot.
    pub fn of(file: &Bytes) -> Result<SnapshotStatus, bolt::BoltError> {
        if file.len() < PAGE as usize {
            return Err(bolt::BoltError::Invalid);
        }
        // A saved snapshot ends with its SHA-256, which is no page.
        let total_size = file.len() as u64 / PAGE * PAGE;
        let mut s = SnapshotStatus { total_size, ..SnapshotStatus::default() };
        let mut keys = BTreeSet::new();
        for (name, rows) in bolt::read(file)? {
            s.hash = crc32c::crc32c_append(s.hash, &name);
            for (k, v) in rows {
                s.hash = crc32c::crc32c_append(crc32c::crc32c_append(s.hash, &k), &v);
                if name == "meta" && k == "storageVersion" {
                    s.version = String::from_utf8_lossy(&v).into_owned();
                }
                let Some(row) = BucketKey::from_bytes(&k).filter(|_| name == "key") else { continue };
                s.revision = row.rev.main;
                let key = KeyValue::decode(v).unwrap_or_default().key;
                if row.tombstone {
                    keys.remove(&key)
                } else {
                    keys.insert(key)
                };
            }
        }
        s.total_keys = keys.len() as u64;
        Ok(s)
    }
}
