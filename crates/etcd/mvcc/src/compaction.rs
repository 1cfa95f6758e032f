//! Compaction makes old revisions unreadable immediately, then deletes their rows in batches (etcd
//! `server/storage/mvcc/kvstore.go`, `kvstore_compaction.go`).
//!
//! Every write adds a row, even a delete, so without compaction the database only grows. The batches let client
//! writes run in between. The freed pages are reused, but only defragmentation shrinks the file.

use crate::backend::{Bucket, Write, meta};
use crate::hash::{KeyValueHash, KvHasher};
use crate::revision::{BucketKey, Revision};
use crate::store::{Compaction, Store};
use bytes::Bytes;
use wire::etcdserverpb::{CompactionRequest, CompactionResponse, ResponseHeader};
use wire::rpc::{Error, Status, errors};

/// Number of compaction hashes to keep.
const MAX_STORED_HASHES: usize = 10;

/// The result of [`Store::compaction_step`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CompactionStep {
    /// No compaction is in progress.
    Idle,
    /// One batch was processed and more remain.
    More,
    /// The compaction to this revision is finished.
    Finished(i64),
}

impl Store {
    /// Schedules a compaction. Reads below its revision fail from now on; [`Store::compaction_step`] deletes
    /// the rows.
    ///
    /// # Errors
    /// [`errors::COMPACTED`] if the revision is at or below the compact revision, [`errors::FUTURE_REV`] if
    /// it is above the current revision.
    pub fn compact(&mut self, r: &CompactionRequest) -> Result<CompactionResponse, Status> {
        self.schedule_compaction(r.revision)?;
        let header = ResponseHeader { revision: self.current_rev, ..ResponseHeader::default() };
        Ok(CompactionResponse { header: Some(header) })
    }

    pub(crate) fn schedule_compaction(&mut self, rev: i64) -> Result<(), Error> {
        if rev <= self.compact_rev {
            return Err(errors::COMPACTED);
        }
        if rev > self.current_rev {
            return Err(errors::FUTURE_REV);
        }
        let previous_completed = self.scheduled_compact == self.finished_compact;
        let previous = std::mem::replace(&mut self.compact_rev, rev);
        self.scheduled_compact = Some(rev);
        // This marker must reach the disk no later than the first deletion. Otherwise a member that crashed halfway
        // would serve old revisions with rows missing (`store.updateCompactRev`).
        self.tx.put(Bucket::Meta, meta::SCHEDULED_COMPACT, marker(rev));
        self.tx.force_commit();
        self.compactions.push_back(Compaction {
            rev,
            previous,
            previous_completed,
            keep: None,
            last: Revision::default(),
            hasher: None,
        });
        Ok(())
    }

    /// Returns whether a scheduled compaction has not finished.
    pub fn compaction_pending(&self) -> bool {
        !self.compactions.is_empty()
    }

    /// Returns the revision of the last finished compaction.
    pub fn finished_compaction(&self) -> Option<i64> {
        self.finished_compact
    }

    /// Advances the oldest unfinished compaction by scanning up to `limit` rows and deleting the superseded
    /// ones.
    pub fn compaction_step(&mut self, limit: u32) -> CompactionStep {
        let Some(job) = self.compactions.front_mut() else { return CompactionStep::Idle };
        // A row does not show whether a later one supersedes it; only the index does. Compacting the index first
        // also means that it never points to a deleted row (`store.scheduleCompaction`).
        let keep = job.keep.get_or_insert_with(|| self.index.compact(job.rev));
        let hasher = job.hasher.get_or_insert_with(|| KvHasher::new(job.previous, job.rev));
        let limit = limit.max(1) as usize;
        let end = Revision::new(job.rev, i64::MAX);
        let batch: Vec<_> = if job.last <= end {
            self.rows.range(job.last..=end).take(limit).map(|(r, row)| (*r, row.clone())).collect()
        } else {
            Vec::new()
        };
        for (rev, row) in &batch {
            hasher.write(*rev, row, keep);
            if !keep.contains(rev) {
                self.rows.remove(rev);
                self.tx.push(Write::DeleteRow(BucketKey { rev: *rev, tombstone: row.tombstone }));
                self.counters.compacted += 1;
            }
        }
        if let Some((rev, _)) = batch.last()
            && batch.len() == limit
        {
            job.last = Revision::new(rev.main, rev.sub + 1);
            self.tx.force_commit();
            return CompactionStep::More;
        }
        let job = self.compactions.pop_front().expect("the queue is not empty");
        self.finished_compact = Some(job.rev);
        self.tx.put(Bucket::Meta, meta::FINISHED_COMPACT, marker(job.rev));
        if let Some(h) = job.hasher
            && job.previous_completed
        {
            self.store_hash(KeyValueHash {
                hash: h.sum(),
                compact_revision: job.previous,
                revision: job.rev,
            });
        }
        CompactionStep::Finished(job.rev)
    }

    fn store_hash(&mut self, hash: KeyValueHash) {
        let at = self.hashes.partition_point(|h| h.revision <= hash.revision);
        self.hashes.insert(at, hash);
        let old = self.hashes.len().saturating_sub(MAX_STORED_HASHES);
        self.hashes.drain(..old);
    }
}

fn marker(rev: i64) -> Bytes {
    Bytes::copy_from_slice(&Revision::new(rev, 0).to_bytes())
}
