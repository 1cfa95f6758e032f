//! The tail of the log that is not yet durable (upstream: `log_unstable.go`).
//!
//! ```text
//!   storage            unstable
//!   … offset-1 │ offset … in_progress-1 │ in_progress …
//!              │ being persisted        │ for the next Ready
//! ```

use crate::Logger;
use std::collections::VecDeque;
use wire::raftpb::{Entry, Snapshot};

pub(crate) struct Unstable {
    /// `entries[i]` has index `offset + i`.
    pub(crate) entries: VecDeque<Entry>,
    pub(crate) offset: u64,
    /// Entries below this index are being persisted.
    pub(crate) in_progress: u64,
    /// An incoming snapshot that covers all entries below `offset`.
    pub(crate) snapshot: Option<Snapshot>,
    /// Whether the snapshot is being persisted.
    pub(crate) snapshot_in_progress: bool,
    pub(crate) logger: Logger,
}

impl Unstable {
    pub(crate) fn last_index(&self) -> Option<u64> {
        let entries = (!self.entries.is_empty()).then(|| self.offset + self.entries.len() as u64 - 1);
        entries.or_else(|| self.snapshot.as_ref().map(|s| s.metadata.index))
    }

    pub(crate) fn term(&self, index: u64) -> Option<u64> {
        let Some(i) = index.checked_sub(self.offset) else {
            let meta = &self.snapshot.as_ref()?.metadata;
            return (meta.index == index).then_some(meta.term);
        };
        self.entries.get(usize::try_from(i).ok()?).map(|e| e.term)
    }

    pub(crate) fn next_entries(&self) -> Vec<Entry> {
        self.entries.iter().skip((self.in_progress - self.offset) as usize).cloned().collect()
    }

    /// Returns the snapshot, unless it is already being persisted.
    pub(crate) fn next_snapshot(&self) -> Option<&Snapshot> {
        self.snapshot.as_ref().filter(|_| !self.snapshot_in_progress)
    }

    pub(crate) fn accept_in_progress(&mut self) {
        self.in_progress = self.offset + self.entries.len() as u64;
        self.snapshot_in_progress = self.snapshot.is_some();
    }

    pub(crate) fn restore(&mut self, snapshot: Snapshot) {
        self.offset = snapshot.metadata.index + 1;
        self.in_progress = self.offset;
        self.entries.clear();
        self.snapshot = Some(snapshot);
        self.snapshot_in_progress = false;
    }

    /// Drops the snapshot at `index`, which is now durable.
    pub(crate) fn stable_snapshot_to(&mut self, index: u64) {
        if self.snapshot.as_ref().is_some_and(|s| s.metadata.index == index) {
            self.snapshot = None;
            self.snapshot_in_progress = false;
        }
    }

    /// Drops the entries up to `index`, which are now durable, unless they were overwritten in the meantime.
    pub(crate) fn stable_to(&mut self, index: u64, term: u64) {
        match self.term(index) {
            Some(_) if index < self.offset => {
                (self.logger)("INFO", format!("entry at index {index} matched unstable snapshot; ignoring"))
            }
            None => {
                (self.logger)("INFO", format!("entry at index {index} missing from unstable log; ignoring"))
            }
            // A new leader replaced the entry during the write. What reached the disk is the old one.
            Some(t) if t != term => (self.logger)(
                "INFO",
                format!(
                    "entry at (index,term)=({index},{term}) mismatched with entry at ({index},{t}) in unstable log; ignoring"
                ),
            ),
            Some(_) => {
                self.entries.drain(..(index + 1 - self.offset) as usize);
                self.offset = index + 1;
                self.in_progress = self.in_progress.max(self.offset);
            }
        }
    }

    /// Appends entries in place of any at or after their first index (`truncateAndAppend`). `in_progress` moves
    /// back with the cut, so that the replacements are persisted too.
    pub(crate) fn truncate_and_append(&mut self, entries: &[Entry]) {
        let from = entries[0].index;
        if from == self.offset + self.entries.len() as u64 {
            self.entries.extend(entries.iter().cloned());
        } else if from <= self.offset {
            (self.logger)("INFO", format!("replace the unstable entries from index {from}"));
            self.entries = entries.iter().cloned().collect();
            self.offset = from;
            self.in_progress = self.offset;
        } else {
            (self.logger)("INFO", format!("truncate the unstable entries before index {from}"));
            self.entries.truncate((from - self.offset) as usize);
            self.entries.extend(entries.iter().cloned());
            self.in_progress = self.in_progress.min(from);
        }
    }
}
