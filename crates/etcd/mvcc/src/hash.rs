//! Store hashes for detecting corruption (etcd `server/storage/mvcc/hash.go`).
//!
//! The hash is a CRC-32C over the bucket name `key` and the rows up to a revision. It excludes rows that a
//! scheduled compaction will delete.
//!
//! Raft makes the members' logs agree, but does not check what they store after applying them. Comparing hashes
//! does. Members delete compacted rows at their own pace, so including those rows would raise false alarms.

use crate::revision::{BucketKey, Revision};
use crate::row::Row;
use bytes::BytesMut;
use prost::Message;
use std::collections::BTreeSet;

/// A hash of the history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyValueHash {
    /// The CRC-32C.
    pub hash: u32,
    /// The compact revision when the hash was computed, or -1 if there was none.
    pub compact_revision: i64,
    /// The highest revision included.
    pub revision: i64,
}

#[derive(Debug)]
pub(crate) struct KvHasher {
    crc: u32,
    compact: i64,
    rev: i64,
    buf: BytesMut,
}

impl KvHasher {
    pub(crate) fn new(compact: i64, rev: i64) -> KvHasher {
        KvHasher { crc: crc32c::crc32c(b"key"), compact, rev, buf: BytesMut::new() }
    }

    pub(crate) fn write(&mut self, rev: Revision, row: &Row, keep: &BTreeSet<Revision>) {
        if rev.main > self.rev {
            return;
        }
        if rev.main <= self.compact && !keep.is_empty() && !keep.contains(&rev) {
            return;
        }
        // Older versions of etcd remove a tombstone at the compacted revision, so it never counts.
        if rev.main == self.compact && row.tombstone {
            return;
        }
        self.buf.clear();
        row.kv.encode_raw(&mut self.buf);
        let key = BucketKey { rev, tombstone: row.tombstone }.to_bytes();
        self.crc = crc32c::crc32c_append(crc32c::crc32c_append(self.crc, &key), &self.buf);
    }

    pub(crate) fn sum(&self) -> u32 {
        self.crc
    }
}
