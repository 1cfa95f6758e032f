//! Watches: delivers every change to the matching watchers, in order and exactly once.
//!
//! A *synced* watcher is up to date and is notified by each write transaction. An *unsynced* watcher is
//! behind, and [`Store::sync_watchers`] replays history to it in batches. When a stream's buffer is full, its
//! watchers become unsynced, so a slow reader neither loses events nor uses unbounded memory. The server
//! drains the buffer with [`Store::take_watch_responses`].
//!
//! Upstream: `server/storage/mvcc/watchable_store.go`. etcd notifies watchers in random order; here the order
//! is by stream and watch ID.
//!
//! ```text
//!          buffer full, or snapshot restored              next revision compacted
//!  Synced ──────────────────────────────────▶ Unsynced ──────────────────────────▶ Compacted
//!         ◀──────────────────────────────────
//!                      caught up
//! ```
//!
//! etcd has one more state: a *victim* holds the response that did not fit and retries it (`moveVictims`). Here
//! those events are read from the history again.

mod stream;

use crate::revision::Revision;
use crate::row::Row;
use crate::store::{Store, header};
use crate::watchers::group::WatcherGroup;
use crate::watchers::{WatcherKey, WatcherState};
use indexmap::IndexMap;
use std::collections::BTreeMap;
use wire::etcdserverpb::WatchResponse;
use wire::mvccpb::event::EventType;
use wire::mvccpb::{Event, KeyValue};

/// Maximum number of watchers that etcd syncs in one pass.
pub const MAX_WATCHERS_PER_SYNC: u32 = 512;
/// Maximum number of revisions in one response to an unsynced watcher.
pub const WATCH_BATCH_MAX_REVS: u32 = 1000;
/// The watch ID of a response that applies to no watcher, or to the whole stream.
pub const INVALID_WATCH_ID: i64 = -1;

/// Past events collected for one unsynced watcher.
#[derive(Default)]
struct Batch {
    events: Vec<Event>,
    revs: u32,
    more_rev: i64,
}

impl Batch {
    fn add(&mut self, e: &Event, rev: i64) {
        if self.more_rev != 0 {
            return;
        }
        let last = self.events.last().and_then(|e| e.kv.as_ref()).map_or(0, |kv| kv.mod_revision);
        // A batch ends only between revisions. Watches resume by revision, so the rest of a split transaction would
        // be lost or its start repeated (`eventBatch.add`).
        if rev > last {
            if self.revs == WATCH_BATCH_MAX_REVS {
                self.more_rev = rev;
                return;
            }
            self.revs += 1;
        }
        self.events.push(e.clone());
    }
}

/// Converts a row to an event. Tombstone rows store no mod revision, so it is set here.
fn event(kv: &KeyValue, tombstone: bool, rev: i64) -> Event {
    let mut kv = kv.clone();
    if tombstone {
        kv.mod_revision = rev;
    }
    let r#type = if tombstone { EventType::Delete } else { EventType::Put } as i32;
    Event { r#type, kv: Some(kv), prev_kv: None }
}

impl Store {
    /// Notifies synced watchers of the changes in one write transaction (`watchableStore.notify`).
    pub(crate) fn notify(&mut self, rev: i64, changes: &[Row]) {
        if self.watchers.synced.is_empty() {
            return;
        }
        let mut batches: BTreeMap<WatcherKey, Vec<Event>> = BTreeMap::new();
        for c in changes {
            let mut e = None;
            for key in self.watchers.synced.matching(&c.kv.key) {
                let e = e.get_or_insert_with(|| event(&c.kv, c.tombstone, rev));
                batches.entry(key).or_default().push(e.clone());
            }
        }
        for (key, events) in batches {
            let Some(w) = self.watchers.watcher(key) else { continue };
            // The watch starts at a future revision.
            if rev < w.min_rev {
                continue;
            }
            if self.send_events(key, events, rev) {
                if let Some(w) = self.watchers.watcher(key) {
                    w.min_rev = rev + 1;
                }
            } else {
                // The buffer is full. A later sync will replay this revision.
                if let Some(w) = self.watchers.watcher(key) {
                    w.min_rev = rev;
                }
                self.watchers.set_state(key, WatcherState::Unsynced);
            }
        }
    }

    /// Filters and queues events for a watcher. Returns false if the stream's buffer is full.
    fn send_events(&mut self, key: WatcherKey, mut events: Vec<Event>, rev: i64) -> bool {
        let buffer = self.config.watch_buffer;
        let Some(w) = self.watchers.watcher(key) else { return true };
        if w.no_put || w.no_delete {
            events.retain(|e| !w.filtered(e));
        }
        if events.is_empty() {
            return true;
        }
        let (fragment, prev_kv) = (w.fragment, w.prev_kv);
        if !self.watchers.has_capacity(key.0, buffer) {
            return false;
        }
        if prev_kv {
            for e in &mut events {
                let Some(kv) = &e.kv else { continue };
                let created = e.r#type == EventType::Put as i32 && kv.create_revision == kv.mod_revision;
                if !created && kv.mod_revision > 1 {
                    // This is an ordinary read of the past, so an event at the compact revision gets no `prev_kv`.
                    e.prev_kv = self.get_at(&kv.key, kv.mod_revision - 1);
                    self.counters.ranges += 1;
                }
            }
        }
        self.counters.events += events.len() as u64;
        if let Some(w) = self.watchers.watcher(key)
            && let Some(due) = &mut w.progress
        {
            *due = false;
        }
        let response =
            WatchResponse { header: header(rev), watch_id: key.1, events, ..WatchResponse::default() };
        self.watchers.queue(key.0, response, fragment, false);
        true
    }

    /// Returns the number of unsynced watchers.
    pub fn unsynced_watchers(&self) -> u32 {
        self.watchers.unsynced.len() as u32
    }

    /// Replays up to [`WATCH_BATCH_MAX_REVS`] revisions to each of up to `max_watchers` unsynced watchers,
    /// and cancels those whose next revision is compacted. Returns the number still unsynced.
    pub fn sync_watchers(&mut self, max_watchers: u32) -> u32 {
        if self.watchers.unsynced.is_empty() {
            return 0;
        }
        let (current, compacted, buffer) = (self.current_rev, self.compact_rev, self.config.watch_buffer);
        let mut chosen = WatcherGroup::default();
        let mut keys = Vec::new();
        let mut min_rev = i64::MAX;
        for key in self.watchers.choose(max_watchers) {
            let Some(w) = self.watchers.watcher(key) else { continue };
            // Events may be gone, and skipping them would leave the client with a wrong state. It has to read the
            // keys again and watch from there (`watcherGroup.chooseAll`).
            if w.min_rev < compacted {
                if self.watchers.has_capacity(key.0, buffer) {
                    let response = WatchResponse {
                        header: header(0),
                        watch_id: key.1,
                        canceled: true,
                        compact_revision: compacted,
                        ..WatchResponse::default()
                    };
                    self.watchers.queue(key.0, response, false, false);
                    self.watchers.set_state(key, WatcherState::Compacted);
                }
                continue;
            }
            min_rev = min_rev.min(w.min_rev);
            chosen.add(&w.range, key);
            keys.push((key, w.min_rev));
        }
        let from: IndexMap<WatcherKey, i64> = keys.iter().copied().collect();
        let mut batches: IndexMap<WatcherKey, Batch> = IndexMap::new();
        // One scan serves all chosen watchers. The rows are in revision order, so it also passes over the changes
        // to every other key (`watchableStore.syncWatchers`).
        if min_rev <= current {
            for (rev, row) in self.rows.range(Revision::new(min_rev, 0)..) {
                let mut e = None;
                for key in chosen.matching(&row.kv.key) {
                    if rev.main >= from[&key] {
                        let e = e.get_or_insert_with(|| event(&row.kv, row.tombstone, rev.main));
                        batches.entry(key).or_default().add(e, rev.main);
                    }
                }
            }
        }
        for (key, previous_min_rev) in keys {
            let Some(batch) = batches.swap_remove(&key) else {
                if let Some(w) = self.watchers.watcher(key) {
                    w.min_rev = previous_min_rev.max(current + 1);
                }
                self.watchers.set_state(key, WatcherState::Synced);
                continue;
            };
            // If the buffer is full, `min_rev` stays, and a later pass collects these events again.
            if !self.send_events(key, batch.events, current) {
                continue;
            }
            if let Some(w) = self.watchers.watcher(key) {
                w.min_rev =
                    if batch.more_rev != 0 { batch.more_rev } else { previous_min_rev.max(current + 1) };
            }
            if batch.more_rev == 0 {
                self.watchers.set_state(key, WatcherState::Synced);
            }
        }
        self.unsynced_watchers()
    }

    /// Returns the number of watchers on all streams.
    pub fn watchers(&self) -> usize {
        self.watchers.streams.values().map(|s| s.watchers.len()).sum()
    }
}

#[cfg(test)]
mod tests;
