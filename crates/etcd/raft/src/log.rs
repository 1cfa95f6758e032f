//! The Raft log: stable and unstable entries, with the commit and apply positions (upstream: `raftLog`).
//!
//! ```text
//!   first ……… applied ……… applying ……… committed ……… last
//!      executed  │ in a Ready │ on a quorum │ uncommitted
//! ```
//!
//! The rules here rest on the Log Matching Property: if two logs have an entry with the same index and term, they
//! are identical up to it (Raft paper, section 5.3). Comparing one entry therefore compares a whole prefix.

use crate::storage::limit_size;
use crate::unstable::Unstable;
use crate::{Logger, MemoryStorage, StorageError};
use prost::Message as _;
use std::collections::VecDeque;
use wire::raftpb::{Entry, Snapshot};

pub(crate) struct RaftLog {
    pub(crate) storage: MemoryStorage,
    pub(crate) unstable: Unstable,
    pub(crate) committed: u64,
    pub(crate) applying: u64,
    pub(crate) applied: u64,
    max_applying_size: u64,
    applying_size: u64,
}

impl core::fmt::Display for RaftLog {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        let u = &self.unstable;
        write!(
            f,
            "committed={}, applied={}, applying={}, unstable.offset={}, unstable.offsetInProgress={}, len(unstable.Entries)={}",
            self.committed,
            self.applied,
            self.applying,
            u.offset,
            u.in_progress,
            u.entries.len()
        )
    }
}

impl RaftLog {
    pub(crate) fn new(storage: MemoryStorage, logger: Logger, max_applying_size: u64) -> RaftLog {
        let (first, last) = (storage.first_index(), storage.last_index());
        RaftLog {
            unstable: Unstable {
                entries: VecDeque::new(),
                offset: last + 1,
                in_progress: last + 1,
                snapshot: None,
                snapshot_in_progress: false,
                logger,
            },
            storage,
            // Only applied entries are compacted, so everything before the first entry is committed.
            committed: first - 1,
            applying: first - 1,
            applied: first - 1,
            max_applying_size,
            applying_size: 0,
        }
    }

    pub(crate) fn first_index(&self) -> u64 {
        self.unstable.snapshot.as_ref().map_or_else(|| self.storage.first_index(), |s| s.metadata.index + 1)
    }

    /// Replaces the log with a snapshot from the leader.
    pub(crate) fn restore(&mut self, snapshot: Snapshot) {
        let meta = &snapshot.metadata;
        (self.unstable.logger)(
            "INFO",
            format!("log [{self}] starts to restore snapshot [index: {}, term: {}]", meta.index, meta.term),
        );
        self.committed = meta.index;
        self.unstable.restore(snapshot);
    }

    pub(crate) fn last_index(&self) -> u64 {
        self.unstable.last_index().unwrap_or_else(|| self.storage.last_index())
    }

    /// Returns the index and term of the last entry.
    pub(crate) fn last_id(&self) -> (u64, u64) {
        let last = self.last_index();
        (last, self.term(last).expect("the last entry's term is known"))
    }

    pub(crate) fn term(&self, index: u64) -> Result<u64, StorageError> {
        // The unstable entries take precedence: the storage may still hold the ones that they replace.
        if let Some(t) = self.unstable.term(index) {
            return Ok(t);
        }
        if index + 1 < self.first_index() {
            return Err(StorageError::Compacted);
        }
        if index > self.last_index() {
            return Err(StorageError::Unavailable);
        }
        self.storage.term(index)
    }

    pub(crate) fn term_or_zero(&self, index: u64) -> u64 {
        self.term(index).unwrap_or(0)
    }

    fn matches(&self, index: u64, term: u64) -> bool {
        self.term(index) == Ok(term)
    }

    /// Appends the leader's entries and returns their last index, or `None` if the log does not contain the
    /// preceding entry `prev` (index, term).
    pub(crate) fn maybe_append(
        &mut self,
        prev: (u64, u64),
        committed: u64,
        entries: &[Entry],
    ) -> Option<u64> {
        // The consistency check. Appending only to a matching prefix is what preserves Log Matching.
        if !self.matches(prev.0, prev.1) {
            return None;
        }
        let last_new = prev.0 + entries.len() as u64;
        // Truncate only at a conflict. Cutting the log after `prev` every time would let a delayed append remove
        // entries that this node has since acknowledged (Raft paper, figure 2, AppendEntries step 3).
        if let Some(conflict) = self.find_conflict(entries) {
            assert!(
                conflict > self.committed,
                "entry {conflict} conflict with committed entry [committed({})]",
                self.committed
            );
            self.append(&entries[(conflict - prev.0 - 1) as usize..]);
        }
        // Entries after `last_new` have not been compared, and may be an old leader's (step 5).
        self.commit_to(committed.min(last_new));
        Some(last_new)
    }

    pub(crate) fn append(&mut self, entries: &[Entry]) -> u64 {
        if let Some(first) = entries.first() {
            assert!(
                first.index > self.committed,
                "after({}) is out of range [committed({})]",
                first.index - 1,
                self.committed
            );
            self.unstable.truncate_and_append(entries);
        }
        self.last_index()
    }

    /// Returns the index of the first entry that is missing from the log or has a different term.
    fn find_conflict(&self, entries: &[Entry]) -> Option<u64> {
        let e = entries.iter().find(|e| !self.matches(e.index, e.term))?;
        if e.index <= self.last_index() {
            (self.unstable.logger)(
                "INFO",
                format!(
                    "found conflict at index {} [existing term: {}, conflicting term: {}]",
                    e.index,
                    self.term_or_zero(e.index),
                    e.term
                ),
            );
        }
        Some(e.index)
    }

    /// Returns the last entry at or before `index` with a term of at most `term`, as (index, term). An
    /// unknown term is reported as 0.
    pub(crate) fn find_conflict_by_term(&self, index: u64, term: u64) -> (u64, u64) {
        let mut index = index;
        while index > 0 {
            match self.term(index) {
                Err(_) => return (index, 0),
                Ok(ours) if ours <= term => return (index, ours),
                Ok(_) => index -= 1,
            }
        }
        (0, 0)
    }

    /// Raises the commit index. It never falls, although a heartbeat or a new leader can report a lower one.
    pub(crate) fn commit_to(&mut self, to: u64) {
        if self.committed < to {
            let last = self.last_index();
            assert!(
                last >= to,
                "tocommit({to}) is out of range [lastIndex({last})]. Was the raft log corrupted, truncated, or lost?"
            );
            self.committed = to;
        }
    }

    /// Commits up to `index` if that entry is from `term`. A leader may count replicas only for entries of
    /// its own term (Raft paper, section 5.4.2).
    ///
    /// An older entry can be on a quorum and still be overwritten (figure 8):
    ///
    /// ```text
    /// index    1  2
    /// node A   1  2    leads term 4, and has just copied its entry of term 2 to B
    /// node B   1  2
    /// node C   1  3    led term 3; if A fails, C gets B's vote and replaces entry 2
    /// ```
    ///
    /// Once B also has an entry of term 4, C cannot win, and both entries commit together.
    pub(crate) fn maybe_commit(&mut self, index: u64, term: u64) -> bool {
        if term != 0 && index > self.committed && self.matches(index, term) {
            self.commit_to(index);
            return true;
        }
        false
    }

    /// Returns whether a log that ends at (`index`, `term`) is at least as up to date as this one (Raft paper,
    /// section 5.4.1). The term decides first, because an isolated leader can build a long log that never commits.
    pub(crate) fn is_up_to_date(&self, index: u64, term: u64) -> bool {
        let (our_index, our_term) = self.last_id();
        term > our_term || (term == our_term && index >= our_index)
    }

    pub(crate) fn slice(&self, lo: u64, hi: u64, max: u64) -> Result<Vec<Entry>, StorageError> {
        if lo < self.first_index() {
            return Err(StorageError::Compacted);
        }
        if lo >= hi {
            return Ok(Vec::new());
        }
        let offset = self.unstable.offset;
        let mut out = Vec::new();
        if lo < offset {
            let stop = hi.min(offset);
            out = self.storage.entries(lo, stop, max)?;
            // The size limit cut the stable part short, so adding unstable entries would leave a gap.
            if (out.len() as u64) < stop - lo {
                return Ok(out);
            }
        }
        if hi > offset {
            let (a, b) = ((lo.max(offset) - offset) as usize, (hi - offset) as usize);
            let used: u64 = out.iter().map(|e| e.encoded_len() as u64).sum();
            if used >= max && !out.is_empty() {
                return Ok(out);
            }
            let more = limit_size(self.unstable.entries.range(a..b).cloned(), max - used);
            let fits = more.first().is_some_and(|e| used + e.encoded_len() as u64 <= max);
            if out.is_empty() || fits {
                out.extend(more);
            }
        }
        Ok(out)
    }

    /// Returns the entries starting at `from`, limited to `max` bytes.
    pub(crate) fn entries(&self, from: u64, max: u64) -> Result<Vec<Entry>, StorageError> {
        self.slice(from, self.last_index() + 1, max)
    }

    /// Returns whether entries can be applied. A pending snapshot goes first: they build on its state.
    pub(crate) fn has_next_committed(&self) -> bool {
        self.unstable.snapshot.is_none()
            && self.applying < self.committed
            && self.applying_size < self.max_applying_size
    }

    /// Returns the committed entries for the next `Ready`, within the size limit.
    pub(crate) fn next_committed(&self) -> Vec<Entry> {
        if !self.has_next_committed() {
            return Vec::new();
        }
        self.slice(self.applying + 1, self.committed + 1, self.max_applying_size - self.applying_size)
            .expect("committed entries that are not applied are kept")
    }

    pub(crate) fn accept_applying(&mut self, entries: &[Entry]) {
        if let Some(last) = entries.last() {
            self.applying = last.index;
            self.applying_size += entries.iter().map(|e| e.encoded_len() as u64).sum::<u64>();
        }
    }

    pub(crate) fn applied_to(&mut self, index: u64, size: u64) {
        assert!(
            index <= self.committed && index >= self.applied,
            "applied({index}) is out of range [prevApplied({}), committed({})]",
            self.applied,
            self.committed
        );
        self.applied = index;
        self.applying = self.applying.max(index);
        self.applying_size = self.applying_size.saturating_sub(size);
    }
}
