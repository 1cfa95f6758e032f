//! The store's state and its recovery from the backend (etcd `server/storage/mvcc/kvstore.go`).
//!
//! Only rows are persisted. The index, the current revision and the keys of each lease are derived from them, so
//! they cannot disagree with the rows after a crash. The price is that startup reads all uncompacted history.

use crate::backend::{Backend, BatchTx, Bucket, Write, meta};
use crate::hash::{KeyValueHash, KvHasher};
use crate::index::TreeIndex;
use crate::key_index::KeyIndex;
use crate::lease::Lessor;
use crate::range::KeyRange;
use crate::revision::{BucketKey, Revision};
use crate::row::Row;
use crate::watchers::Watchers;
use bytes::Bytes;
use indexmap::IndexMap;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use wire::etcdserverpb::ResponseHeader;
use wire::mvccpb::KeyValue;
use wire::rpc::{Error, Status, errors};

/// Store settings, derived from the server's flags.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Config {
    /// Minimum lease TTL in seconds. etcd uses 1.5 election timeouts, rounded up.
    pub min_lease_ttl: i64,
    /// Size in bytes at which watch responses are fragmented, if the watcher allows it.
    pub watch_fragment_bytes: u64,
    /// Number of responses that a watch stream buffers before its watchers become unsynced.
    pub watch_buffer: u32,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            min_lease_ttl: 2,
            watch_fragment_bytes: crate::validate::MAX_REQUEST_BYTES + crate::validate::GRPC_OVERHEAD_BYTES,
            watch_buffer: 128,
        }
    }
}

/// Counters behind etcd's MVCC metrics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counters {
    /// `etcd_mvcc_put_total`
    pub puts: u64,
    /// `etcd_mvcc_delete_total`
    pub deletes: u64,
    /// `etcd_mvcc_range_total`
    pub ranges: u64,
    /// `etcd_mvcc_txn_total`: transactions of more than one operation.
    pub txns: u64,
    /// `etcd_debugging_mvcc_keys_total`
    pub keys: i64,
    /// `etcd_debugging_mvcc_total_put_size_in_bytes`: keys and values put.
    pub put_bytes: u64,
    /// `etcd_debugging_mvcc_db_compaction_keys_total`
    pub compacted: u64,
    /// `etcd_debugging_mvcc_events_total`: events put into watch streams.
    pub events: u64,
}

/// The multi-version store of one member.
#[derive(Debug)]
pub struct Store {
    pub(crate) config: Config,
    pub(crate) index: TreeIndex,
    /// The `key` bucket, including uncommitted writes. Reads use this where etcd uses bbolt and a read buffer.
    pub(crate) rows: BTreeMap<Revision, Row>,
    pub(crate) current_rev: i64,
    pub(crate) compact_rev: i64,
    pub(crate) tx: BatchTx,
    pub(crate) lessor: Lessor,
    pub(crate) watchers: Watchers,
    pub(crate) compactions: VecDeque<Compaction>,
    pub(crate) scheduled_compact: Option<i64>,
    pub(crate) finished_compact: Option<i64>,
    pub(crate) hashes: Vec<KeyValueHash>,
    pub(crate) counters: Counters,
}

/// A scheduled compaction that has not finished.
#[derive(Debug)]
pub(crate) struct Compaction {
    pub rev: i64,
    pub previous: i64,
    // The hash is only valid if the previous compaction had finished when this one was scheduled.
    pub previous_completed: bool,
    pub keep: Option<BTreeSet<Revision>>,
    pub last: Revision,
    pub hasher: Option<KvHasher>,
}

/// The result of reading keys at a revision.
pub(crate) struct RangeResult {
    pub kvs: Vec<KeyValue>,
    pub count: i64,
    pub rev: i64,
}

impl Store {
    /// Creates an empty store at revision 1.
    pub fn new(config: Config) -> Store {
        Store {
            config,
            index: TreeIndex::default(),
            rows: BTreeMap::new(),
            current_rev: 1,
            compact_rev: -1,
            tx: BatchTx::default(),
            lessor: Lessor::new(config.min_lease_ttl),
            watchers: Watchers::default(),
            compactions: VecDeque::new(),
            scheduled_compact: None,
            finished_compact: None,
            hashes: Vec::new(),
            counters: Counters::default(),
        }
    }

    /// Rebuilds the index and leases from a backend, and reschedules any unfinished compaction.
    pub fn restore(config: Config, backend: &Backend) -> Store {
        let mut s = Store::new(config);
        s.load(backend);
        s
    }

    /// Replaces the contents with a snapshot from the leader. Existing watchers catch up from the new
    /// history.
    pub fn restore_snapshot(&mut self, backend: &Backend) {
        let primary = self.lessor.is_primary();
        let watchers = std::mem::take(&mut self.watchers);
        let mut s = Store::new(self.config);
        s.counters = Counters { keys: 0, ..self.counters };
        s.hashes = std::mem::take(&mut self.hashes);
        s.watchers = watchers;
        s.load(backend);
        s.lessor.set_primary(primary);
        // The snapshot's writes never passed through `notify` on this member (`watchableStore.Restore`).
        s.watchers.mark_all_unsynced();
        *self = s;
    }

    /// Replays the backend's rows in revision order (`store.restore`).
    fn load(&mut self, backend: &Backend) {
        for (_, row) in backend.bucket(Bucket::Lease) {
            self.lessor.recover(row);
        }
        let marker =
            |key| backend.get(Bucket::Meta, key).and_then(|b| BucketKey::from_bytes(b)).map(|k| k.rev.main);
        self.scheduled_compact = marker(meta::SCHEDULED_COMPACT);
        self.finished_compact = marker(meta::FINISHED_COMPACT);
        if let Some(rev) = self.finished_compact {
            self.compact_rev = rev;
        }
        let mut leases: IndexMap<Bytes, i64> = IndexMap::new();
        for (k, kv) in backend.rows() {
            self.current_rev = self.current_rev.max(k.rev.main);
            if k.tombstone || kv.lease == 0 {
                leases.swap_remove(&kv.key);
            } else {
                leases.insert(kv.key.clone(), kv.lease);
            }
            match (self.index.get_mut(&kv.key), k.tombstone) {
                (Some(ki), true) => {
                    if ki.tombstone(k.rev) {
                        self.counters.keys -= 1;
                    }
                }
                (Some(ki), false) => {
                    if ki.generations().last().is_none_or(|g| g.revs.is_empty()) {
                        self.counters.keys += 1;
                    }
                    ki.put(k.rev);
                }
                (None, true) => self.index.insert(&kv.key, KeyIndex::restored_tombstone(k.rev)),
                (None, false) => {
                    // Earlier rows may be compacted, which is why each put stores its create revision and version.
                    let created = Revision::new(kv.create_revision, 0);
                    self.index.insert(&kv.key, KeyIndex::restored(created, k.rev, kv.version));
                    self.counters.keys += 1;
                }
            }
            self.rows.insert(k.rev, Row { kv: kv.clone(), tombstone: k.tombstone });
        }
        let scheduled = self.scheduled_compact.unwrap_or(0);
        // The revision can be ahead of the last row, as after a restore with `--bump-revision`. Going back would
        // give two different writes the same revision.
        self.current_rev = self.current_rev.max(self.compact_rev).max(scheduled);
        for (key, id) in leases {
            // As in etcd, keys whose lease no longer exists are kept.
            self.lessor.attach(id, &key);
        }
        if scheduled > 0 && scheduled > self.compact_rev {
            // This can only fail if the compaction has already finished.
            let _ = self.schedule_compaction(scheduled);
        }
    }

    /// Returns the revision of the last write transaction, or 1 for a new store.
    pub fn revision(&self) -> i64 {
        self.current_rev
    }

    /// Returns the revision of the last scheduled compaction, or -1. Reads below it fail.
    pub fn compact_revision(&self) -> i64 {
        self.compact_rev
    }

    /// Returns the lessor.
    pub fn lessor(&self) -> &Lessor {
        &self.lessor
    }

    /// Returns the lessor for operations that bypass Raft: renewal, promotion and expiry.
    pub fn lessor_mut(&mut self) -> &mut Lessor {
        &mut self.lessor
    }

    /// Returns the metric counters.
    pub fn counters(&self) -> Counters {
        self.counters
    }

    /// Returns the revision history of `key`.
    pub fn key_index(&self, key: &[u8]) -> Option<&KeyIndex> {
        self.index.key_index(key)
    }

    /// Iterates over the histories of the keys in `range`, in key order, including deleted keys.
    pub fn key_indexes(&self, range: &KeyRange) -> impl Iterator<Item = (&[u8], &KeyIndex)> {
        self.index.visit(range)
    }

    /// Returns the row written at exactly `rev`, unless it has been compacted.
    pub fn row(&self, rev: Revision) -> Option<&Row> {
        self.rows.get(&rev)
    }

    /// Iterates over the rows from `rev` onwards, in revision order.
    pub fn rows_from(&self, rev: Revision) -> impl DoubleEndedIterator<Item = (Revision, &Row)> {
        self.rows.range(rev..).map(|(r, row)| (*r, row))
    }

    /// Returns the hash up to `rev` (0 for the latest) and the current revision. If `rev` was recently
    /// compacted to, returns the hash computed during that compaction (`hashStorage.HashByRev`).
    ///
    /// # Errors
    /// The revision is compacted or in the future.
    pub fn hash_by_rev(&self, rev: i64) -> Result<(KeyValueHash, i64), Status> {
        if let Some(h) = self.hashes.iter().find(|h| h.revision == rev) {
            return Ok((*h, self.current_rev));
        }
        if rev > 0 && rev < self.compact_rev {
            return Err(errors::COMPACTED.into());
        }
        if rev > 0 && rev > self.current_rev {
            return Err(errors::FUTURE_REV.into());
        }
        let at = if rev == 0 { self.current_rev } else { rev };
        let keep = self.index.keep(at);
        let mut h = KvHasher::new(self.compact_rev, at);
        for (rev, row) in &self.rows {
            h.write(*rev, row, &keep);
        }
        let hash = KeyValueHash { hash: h.sum(), compact_revision: self.compact_rev, revision: at };
        Ok((hash, self.current_rev))
    }

    /// Returns the uncommitted batch, so that the server can add its own rows (consistent index, members,
    /// alarms).
    pub fn batch_tx(&mut self) -> &mut BatchTx {
        &mut self.tx
    }

    /// Returns the number of uncommitted writes.
    pub fn pending_writes(&self) -> u64 {
        self.tx.pending()
    }

    /// Returns whether an immediate commit was requested. See [`BatchTx::commit_forced`].
    pub fn commit_forced(&self) -> bool {
        self.tx.commit_forced()
    }

    /// Removes and returns the uncommitted writes, in order.
    pub fn take_writes(&mut self) -> Vec<Write> {
        self.tx.take()
    }

    /// Reads keys as of `rev`, or as of `current` if `rev <= 0` (etcd `rangeKeys`).
    pub(crate) fn range_keys(
        &self,
        range: &KeyRange,
        current: i64,
        rev: i64,
        limit: i64,
        count_only: bool,
    ) -> Result<RangeResult, Error> {
        if rev > current {
            return Err(errors::FUTURE_REV);
        }
        let at = if rev <= 0 { current } else { rev };
        // Some rows of that time may remain, but a result built from them could silently lack keys.
        if at < self.compact_rev {
            return Err(errors::COMPACTED);
        }
        if count_only {
            return Ok(RangeResult { kvs: Vec::new(), count: self.index.count(range, at), rev: current });
        }
        let (revs, count) = self.index.revisions(range, at, limit);
        let kvs = revs.iter().map(|r| KeyValue::clone(&self.rows[r].kv)).collect();
        Ok(RangeResult { kvs, count, rev: current })
    }

    /// Reads one key as of `rev`. Returns `None` if the key did not exist or the revision is unavailable.
    pub(crate) fn get_at(&self, key: &[u8], rev: i64) -> Option<KeyValue> {
        if rev < self.compact_rev || rev > self.current_rev {
            return None;
        }
        let at = if rev <= 0 { self.current_rev } else { rev };
        Some(KeyValue::clone(&self.rows[&self.index.get(key, at)?.modified].kv))
    }
}

pub(crate) fn header(revision: i64) -> Option<ResponseHeader> {
    Some(ResponseHeader { revision, ..ResponseHeader::default() })
}

#[cfg(test)]
mod tests;
