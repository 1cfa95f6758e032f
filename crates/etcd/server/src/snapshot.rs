//! Reads snapshot files for `etcdutl` (etcd `etcdutl/snapshot/v3_snapshot.go`).

use bytes::Bytes;
use mvcc::backend::Backend;
use mvcc::{Bucket, BucketKey, KeyValueHash, Store, Write, bolt};
use prost::Message;
use std::collections::BTreeSet;
use std::rc::Rc;
use wire::mvccpb::KeyValue;

const PAGE: u64 = 4096;

/// An error loading or hashing a database file.
#[derive(Debug, thiserror::Error)]
pub enum SnapshotError {
    /// The file is not a valid bbolt database.
    #[error(transparent)]
    Bolt(#[from] bolt::read::Error),
    /// A key in the `key` bucket is not an encoded revision.
    #[error("invalid revision in the key bucket")]
    InvalidRowKey,
    /// A value in the `key` bucket is not a `KeyValue` message.
    #[error(transparent)]
    InvalidRowValue(#[from] prost::DecodeError),
    /// The requested revision is compacted or in the future.
    #[error("{}", .0.message.trim_start_matches("etcdserver: "))]
    Revision(wire::rpc::Status),
}

/// Computes the key-value hash of a database file up to `rev`, or up to the latest revision if `rev` is 0.
pub fn hash_kv(file: &Bytes, rev: i64) -> Result<KeyValueHash, SnapshotError> {
    let mut backend = Backend::new();
    backend.commit(restorable_rows(file)?);
    let store = Store::restore(mvcc::Config::default(), &backend);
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
    /// Database size in bytes.
    pub total_size: u64,
    /// Version of the storage format; empty before 3.6.
    pub version: String,
}

impl SnapshotStatus {
    /// Summarizes a snapshot file.
    pub fn read(file: &Bytes) -> Result<SnapshotStatus, bolt::read::Error> {
        if file.len() < PAGE as usize {
            return Err(bolt::read::Error::Invalid);
        }
        // Round down to whole pages to exclude the trailing SHA-256.
        let total_size = file.len() as u64 / PAGE * PAGE;
        let mut s = SnapshotStatus { total_size, ..SnapshotStatus::default() };
        let mut keys = BTreeSet::new();
        for (name, rows) in buckets(file)? {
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

/// A bucket's name and rows.
type Rows = (Bytes, Vec<(Bytes, Bytes)>);

fn buckets(file: &Bytes) -> Result<Vec<Rows>, bolt::read::Error> {
    let db = bolt::read::layout(file, |_, _, value| Ok::<_, bolt::read::Error>(value.clone()))?;
    let rows =
        |name| db.rows(name).map(|row| (Bytes::copy_from_slice(&row.key), row.value.clone())).collect();
    Ok(db.buckets().map(|name| (Bytes::copy_from_slice(name), rows(name))).collect())
}

/// Reads the rows to restore from a database file. The old cluster's membership is omitted.
pub(crate) fn restorable_rows(file: &Bytes) -> Result<Vec<Write>, SnapshotError> {
    let mut out = Vec::new();
    for (name, rows) in buckets(file)? {
        let Some(bucket) = Bucket::ALL.into_iter().find(|b| b.name().as_bytes() == &name[..]) else {
            continue;
        };
        for (k, v) in rows {
            match bucket {
                Bucket::Key => {
                    let key = BucketKey::from_bytes(&k).ok_or(SnapshotError::InvalidRowKey)?;
                    let value = KeyValue::decode(v)?;
                    out.push(Write::Row(key, Rc::new(value)));
                }
                Bucket::Alarm | Bucket::Auth | Bucket::AuthRoles | Bucket::AuthUsers | Bucket::Lease => {
                    out.push(Write::Put(bucket, k, v));
                }
                Bucket::Meta if k.ends_with(b"CompactRev") => out.push(Write::Put(bucket, k, v)),
                _ => {}
            }
        }
    }
    Ok(out)
}
