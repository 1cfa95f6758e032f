//! A copy of every revision and applied log entry, which outlasts compactions, crashes and restores.

use bytes::Bytes;
use explain::Context;
use mvcc::{Revision, Row};
use sim::Ctx;
use sim::history::{HistoryId, Position};
use sim::journal::{Effect, Records};
use std::collections::BTreeMap;

/// One revision in one member's store.
pub struct Write {
    pub member: String,
    /// How often the member had started. Each start copies all rows again, which can be those of another history.
    pub starts: u32,
    /// The history that the member was in when it was copied.
    pub history: HistoryId,
    pub revision: i64,
    pub rows: Vec<Row>,
    /// The span that the members attributed it to.
    pub cause: Option<Ctx>,
}

impl Write {
    /// Reports whether both are from one member, without a restart in between.
    pub fn shares_store(&self, other: &Write) -> bool {
        self.member == other.member && self.starts == other.starts
    }
}

#[derive(Default)]
pub struct History {
    /// In the order in which they appeared. After a restore, a revision can appear again with other rows.
    pub writes: Vec<Write>,
    /// The data of the entries that members have applied, by index, each with its member's position.
    pub entries: BTreeMap<u64, Vec<(Position, Bytes)>>,
    /// The number of revisions that were looked up in the journal, and the rows that it lacked.
    pub revisions: usize,
    pub unattributed: Vec<String>,
    /// The newest of those revisions.
    newest: i64,
    /// See [`crate::Checker::allow_gaps`].
    pub allows_gaps: bool,
    /// Each member's number of starts, revision and applied index.
    copied: Vec<(u32, i64, u64)>,
    /// The number of stages that all requests had passed at the last observation, and the journal's epoch.
    observed: (u64, u32),
}

impl History {
    pub fn start(context: Context) -> History {
        let mut history = History::default();
        history.copy(context);
        history
    }

    pub fn observe(&mut self, context: Context) {
        // Most events are timers and heartbeats. But members can apply another history and exit between two requests.
        let now = (context.sim.trace().completions(), context.sim.journal().records().epoch());
        if std::mem::replace(&mut self.observed, now) != now {
            self.copy(context);
        }
    }

    /// Copies what is new, including the entries that no traced request proposed.
    pub fn copy(&mut self, context: Context) {
        let (etcd, is_first, known) = (context.etcd, self.copied.is_empty(), self.writes.len());
        let mut restarted = Vec::new();
        self.copied.resize(etcd.len(), (0, 0, 0));
        for (slot, (starts, revision, index)) in self.copied.iter_mut().enumerate() {
            let Some(applied) = etcd.applied(slot) else { continue };
            // It may have restarted from other data, even between two observations.
            if *starts != etcd.process(slot).starts() {
                (*starts, *revision, *index) = (etcd.process(slot).starts(), 0, 0);
            }
            for entry in (*index + 1..=applied).filter_map(|index| etcd.log_entry(slot, index)) {
                let copies = self.entries.entry(entry.index).or_default();
                copies.push((etcd.position(slot), entry.data.unwrap_or_default()));
            }
            *index = applied;
            if *revision == 0 && !is_first {
                restarted.push(etcd.process(slot).name().to_owned());
            }
            etcd.with_store(slot, |store| {
                if store.revision() > *revision {
                    let rows: Vec<_> = store.rows_from(Revision::new(*revision + 1, 0)).collect();
                    self.writes.extend(rows.chunk_by(|a, b| a.0.main == b.0.main).map(|rows| Write {
                        member: etcd.process(slot).name().to_owned(),
                        starts: *starts,
                        history: etcd.position(slot).history,
                        revision: rows[0].0.main,
                        rows: rows.iter().map(|(_, row)| (*row).clone()).collect(),
                        cause: etcd.request_of_revision(etcd.position(slot), rows[0].0.main),
                    }));
                }
                *revision = store.revision();
            });
        }
        // A member that has just started may have restored data, which nobody in this cluster wrote.
        let journal = context.sim.journal().records();
        let first = journal.gap().map_or(0, |(_, first)| first);
        // The journal follows the history that was written last.
        let is_followed =
            |w: &&Write| context.sim.histories().includes(journal.position(), w.history, w.revision);
        for write in self.writes[known..].iter().filter(|_| context.world().is_some()).filter(is_followed) {
            if write.revision >= first && !restarted.contains(&write.member) {
                self.revisions += usize::from(write.revision > self.newest);
                self.newest = self.newest.max(write.revision);
                let rows = write.rows.iter().filter(|row| !is_attributed(&journal, write.revision, row));
                let describe = |row: &Row| format!("no writer of {:?} at {}", row.kv.key, write.revision);
                self.unattributed.extend(rows.map(describe));
            }
        }
    }

    /// Returns the row of `key` that was the newest before a write.
    pub fn previous(&self, before: &Write, key: &[u8]) -> Option<&Row> {
        let earlier = self.writes.iter().take_while(|write| !std::ptr::eq(*write, before));
        let own = earlier.filter(|write| write.shares_store(before));
        let rows = own.flat_map(|write| &write.rows);
        rows.filter(|row| row.kv.key == key).last()
    }
}

/// Reports whether the journal has a row of a store.
fn is_attributed(journal: &Records, revision: i64, row: &Row) -> bool {
    let size = row.kv.value.len() as u32;
    let effect = if row.tombstone { Effect::Delete } else { Effect::Put { version: row.kv.version, size } };
    journal.at(revision).any(|change| change.subject.key == row.kv.key && change.effect == effect)
}
