//! The in-memory copy of the durable log (upstream: `MemoryStorage`).

use prost::Message as _;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use wire::raftpb::{ConfState, Entry, HardState, Snapshot};

/// An error from reading the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StorageError {
    /// The index precedes the first retained entry.
    #[error("requested index is unavailable due to compaction")]
    Compacted,
    /// The index is beyond the last entry.
    #[error("requested entry at index is unavailable")]
    Unavailable,
}

#[derive(Default)]
struct Inner {
    hard_state: HardState,
    snapshot: Snapshot,
    /// `entries[i]` has index `offset + 1 + i`. Only the term of entry `offset` is retained.
    entries: VecDeque<Entry>,
    offset: u64,
    offset_term: u64,
}

/// The entries, hard state and snapshot that the application has persisted. Clones share the data.
#[derive(Clone, Default)]
pub struct MemoryStorage(Rc<RefCell<Inner>>);

impl MemoryStorage {
    /// Creates an empty storage.
    pub fn new() -> MemoryStorage {
        MemoryStorage::default()
    }

    /// Returns the hard state and configuration to start a node from.
    pub fn initial_state(&self) -> (HardState, ConfState) {
        let s = self.0.borrow();
        (s.hard_state, s.snapshot.metadata.conf_state.clone())
    }

    /// Replaces the hard state.
    pub fn set_hard_state(&self, hs: HardState) {
        self.0.borrow_mut().hard_state = hs;
    }

    /// Returns the current hard state.
    pub fn hard_state(&self) -> HardState {
        self.0.borrow().hard_state
    }

    /// Returns the entries in `lo..hi`, limited to `max` bytes. The first entry may exceed the limit.
    pub fn entries(&self, lo: u64, hi: u64, max: u64) -> Result<Vec<Entry>, StorageError> {
        let s = self.0.borrow();
        if lo <= s.offset {
            return Err(StorageError::Compacted);
        }
        if hi > s.offset + 1 + s.entries.len() as u64 {
            return Err(StorageError::Unavailable);
        }
        let range = (lo - s.offset - 1) as usize..(hi - s.offset - 1) as usize;
        Ok(limit_size(s.entries.range(range).cloned(), max))
    }

    /// Returns the term of the entry at `index`, which may be the last compacted entry.
    ///
    /// That term is kept for the consistency check of the entry after it (Raft paper, section 7).
    pub fn term(&self, index: u64) -> Result<u64, StorageError> {
        let s = self.0.borrow();
        if index < s.offset {
            return Err(StorageError::Compacted);
        }
        if index == s.offset {
            return Ok(s.offset_term);
        }
        s.entries.get((index - s.offset - 1) as usize).map(|e| e.term).ok_or(StorageError::Unavailable)
    }

    /// Returns the index of the first retained entry, or `last_index() + 1` if there is none.
    pub fn first_index(&self) -> u64 {
        self.0.borrow().offset + 1
    }

    /// Returns the index of the last entry.
    pub fn last_index(&self) -> u64 {
        let s = self.0.borrow();
        s.offset + s.entries.len() as u64
    }

    /// Returns the latest snapshot. Its index is 0 if there is none.
    pub fn snapshot(&self) -> Snapshot {
        self.0.borrow().snapshot.clone()
    }

    /// Replaces the log with a snapshot.
    pub fn apply_snapshot(&self, snapshot: Snapshot) {
        let mut s = self.0.borrow_mut();
        s.offset = snapshot.metadata.index;
        s.offset_term = snapshot.metadata.term;
        s.entries.clear();
        s.snapshot = snapshot;
    }

    /// Sets the snapshot for followers whose next entry has been compacted.
    pub fn set_snapshot(&self, snapshot: Snapshot) {
        self.0.borrow_mut().snapshot = snapshot;
    }

    /// Records the configuration at `index` in the snapshot metadata.
    pub fn set_conf_state(&self, index: u64, conf_state: ConfState) {
        let term = self.term(index).unwrap_or_default();
        let meta = &mut self.0.borrow_mut().snapshot.metadata;
        meta.conf_state = conf_state;
        meta.index = index;
        meta.term = term;
    }

    /// Discards the entries up to and including `index`.
    pub fn compact(&self, index: u64) -> Result<(), StorageError> {
        let term = self.term(index)?;
        let mut s = self.0.borrow_mut();
        if index <= s.offset {
            return Err(StorageError::Compacted);
        }
        let n = (index - s.offset) as usize;
        s.entries.drain(..n);
        s.offset = index;
        s.offset_term = term;
        Ok(())
    }

    /// Appends entries, first truncating the log where they overlap it.
    ///
    /// # Panics
    /// If the entries would leave a gap.
    pub fn append(&self, entries: &[Entry]) {
        let mut s = self.0.borrow_mut();
        let skip = entries.iter().take_while(|e| e.index <= s.offset).count();
        let Some(first) = entries.get(skip) else { return };
        let keep = (first.index - s.offset - 1) as usize;
        assert!(keep <= s.entries.len(), "missing log entry before {}", first.index);
        s.entries.truncate(keep);
        s.entries.extend(entries[skip..].iter().cloned());
    }
}

/// Returns the longest prefix within `max` bytes, but at least one entry.
pub(crate) fn limit_size(entries: impl Iterator<Item = Entry>, max: u64) -> Vec<Entry> {
    let mut size = 0;
    let mut out = Vec::new();
    for e in entries {
        size += e.encoded_len() as u64;
        // An entry larger than the limit would otherwise block the log forever.
        if size > max && !out.is_empty() {
            break;
        }
        out.push(e);
    }
    out
}

/// Returns the total payload size in bytes.
pub(crate) fn payload_size(entries: &[Entry]) -> u64 {
    entries.iter().map(|e| e.payload().len() as u64).sum()
}
