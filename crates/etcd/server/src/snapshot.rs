//! Summarizes and hashes database files for `etcdutl` (etcd `etcdutl/snapshot/v3_snapshot.go`).

use bytes::Bytes;
use mvcc::backend::{Backend, OpenError, meta};
use mvcc::{BucketKey, KeyValueHash, Store, bolt};
use prost::Message;
use std::collections::BTreeSet;
use wire::mvccpb::KeyValue;

/// How much bbolt reads before it looks at the first meta page.
const META_PAGE_BYTES: usize = 4096;

/// An error hashing or summarizing a database file.
#[derive(Debug, thiserror::Error)]
pub enum SnapshotError {
    /// The file is not a valid etcd database.
    #[error(transparent)]
    Open(#[from] OpenError),
    /// The stored freelist does not match the pages in use.
    #[error("snapshot file integrity check failed. {} errors found.{}", .0.len(), lines(.0))]
    Integrity(Vec<bolt::read::FreelistError>),
    /// The requested revision is compacted or in the future.
    #[error("{}", .0.message.trim_start_matches("etcdserver: "))]
    Revision(wire::rpc::Status),
}

fn lines(errors: &[bolt::read::FreelistError]) -> String {
    errors.iter().map(|error| format!("\n{error}")).collect()
}

/// Computes the key-value hash of a database file up to `rev`, or up to the latest revision if `rev` is 0.
pub fn hash_kv(file: &Bytes, rev: i64) -> Result<KeyValueHash, SnapshotError> {
    let store = Store::restore(mvcc::Config::default(), &Backend::open(file)?);
    store.hash_by_rev(rev).map(|h| h.0).map_err(SnapshotError::Revision)
}

/// The output of `etcdutl snapshot status`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SnapshotStatus {
    /// CRC-32C over the names and rows of all buckets.
    pub hash: u32,
    /// The last revision.
    pub revision: i64,
    /// Number of live keys.
    pub total_keys: u64,
    /// Database size in bytes, up to the high-water mark.
    pub total_size: u64,
    /// Version of the storage format; empty before 3.6.
    pub version: String,
}

impl SnapshotStatus {
    /// Summarizes a snapshot file, including the buckets that etcd does not use.
    pub fn read(file: &Bytes) -> Result<SnapshotStatus, SnapshotError> {
        if file.len() < META_PAGE_BYTES {
            return Err(OpenError::Bolt(bolt::read::Error::Invalid).into());
        }
        let reader = bolt::read::Reader::of_file(file, |_, _, value| Ok::<_, OpenError>(value.clone()))?;
        let errors = reader.freelist_errors();
        if !errors.is_empty() {
            return Err(SnapshotError::Integrity(errors));
        }
        let db = reader.finish().map_err(OpenError::Bolt)?;
        let mut status = SnapshotStatus { total_size: db.size(), ..SnapshotStatus::default() };
        for name in db.buckets() {
            let parts = db.rows(name).flat_map(|row| [&row.key[..], &row.value[..]]);
            status.hash = parts.fold(crc32c::crc32c_append(status.hash, name), crc32c::crc32c_append);
        }
        let mut keys = BTreeSet::new();
        for row in db.rows(b"key") {
            let BucketKey { rev, tombstone } =
                BucketKey::from_bytes(&row.key).ok_or(OpenError::InvalidRowKey)?;
            let kv = KeyValue::decode(row.value.clone()).map_err(|_| OpenError::InvalidRowValue(rev.main))?;
            status.revision = rev.main;
            if tombstone {
                keys.remove(&kv.key)
            } else {
                keys.insert(kv.key)
            };
        }
        status.total_keys = keys.len() as u64;
        let version = db.get(b"meta", meta::STORAGE_VERSION);
        status.version = version.map(|v| String::from_utf8_lossy(v).into_owned()).unwrap_or_default();
        Ok(status)
    }
}
