//! The state of the watch streams and their watchers. [`crate::watch`] explains how events reach them.

pub(crate) mod group;

use crate::range::KeyRange;
use group::WatcherGroup;
use indexmap::IndexMap;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use wire::etcdserverpb::WatchResponse;
use wire::mvccpb::Event;
use wire::mvccpb::event::EventType;

/// Identifies a watch stream within a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct StreamId(pub u64);

/// Identifies a watcher by stream and watch ID.
pub(crate) type WatcherKey = (StreamId, i64);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WatcherState {
    /// Up to date.
    Synced,
    /// Catching up on past revisions.
    Unsynced,
    /// Canceled because its next revision was compacted.
    Compacted,
}

#[derive(Debug)]
pub(crate) struct Watcher {
    pub range: KeyRange,
    pub start_rev: i64,
    // Where a replay starts. Every matching event from the watch's start to just below it has been queued.
    pub min_rev: i64,
    pub no_put: bool,
    pub no_delete: bool,
    pub prev_kv: bool,
    pub fragment: bool,
    // `Some` if progress notifications are enabled; true if no event was sent since the last tick.
    pub progress: Option<bool>,
    pub state: WatcherState,
}

impl Watcher {
    pub(crate) fn filtered(&self, e: &Event) -> bool {
        if e.r#type == EventType::Put as i32 { self.no_put } else { self.no_delete }
    }
}

#[derive(Debug, Default)]
pub(crate) struct Stream {
    pub next_id: i64,
    pub watchers: BTreeMap<i64, Watcher>,
    pub out: VecDeque<Outgoing>,
    // Number of non-control responses in `out`. Only these count against the buffer size.
    pub queued: u32,
}

#[derive(Debug)]
pub(crate) struct Outgoing {
    pub response: WatchResponse,
    pub fragment: bool,
    pub control: bool,
}

/// All watch streams of a store.
#[derive(Debug, Default)]
pub(crate) struct Watchers {
    pub streams: IndexMap<StreamId, Stream>,
    pub next_stream: u64,
    pub synced: WatcherGroup,
    pub unsynced: BTreeSet<WatcherKey>,
    // Where the last pass over unsynced watchers ended.
    cursor: Option<WatcherKey>,
    pub ready: BTreeSet<StreamId>,
}

impl Watchers {
    pub(crate) fn watcher(&mut self, key: WatcherKey) -> Option<&mut Watcher> {
        self.streams.get_mut(&key.0)?.watchers.get_mut(&key.1)
    }

    pub(crate) fn set_state(&mut self, key: WatcherKey, state: WatcherState) {
        let Some(w) = self.streams.get_mut(&key.0).and_then(|s| s.watchers.get_mut(&key.1)) else { return };
        if w.state == state {
            return;
        }
        match w.state {
            WatcherState::Synced => self.synced.remove(&w.range, key),
            WatcherState::Unsynced => {
                self.unsynced.remove(&key);
            }
            WatcherState::Compacted => {}
        }
        match state {
            WatcherState::Synced => self.synced.add(&w.range, key),
            WatcherState::Unsynced => {
                self.unsynced.insert(key);
            }
            WatcherState::Compacted => {}
        }
        w.state = state;
    }

    /// Marks all synced watchers as unsynced after a snapshot restore.
    pub(crate) fn mark_all_unsynced(&mut self) {
        for key in self.synced.take() {
            if let Some(w) = self.watcher(key) {
                w.state = WatcherState::Unsynced;
                self.unsynced.insert(key);
            }
        }
    }

    pub(crate) fn queue(&mut self, stream: StreamId, response: WatchResponse, fragment: bool, control: bool) {
        let Some(s) = self.streams.get_mut(&stream) else { return };
        s.out.push_back(Outgoing { response, fragment, control });
        s.queued += u32::from(!control);
        self.ready.insert(stream);
    }

    pub(crate) fn has_capacity(&self, stream: StreamId, buffer: u32) -> bool {
        self.streams.get(&stream).is_some_and(|s| s.queued < buffer.max(1))
    }

    /// Selects the next watchers to sync, round-robin.
    pub(crate) fn choose(&mut self, max: u32) -> Vec<WatcherKey> {
        let max = max.max(1) as usize;
        if self.unsynced.len() <= max {
            return self.unsynced.iter().copied().collect();
        }
        let from = self.cursor.unwrap_or((StreamId(0), i64::MIN));
        let after = (std::ops::Bound::Excluded(from), std::ops::Bound::Unbounded);
        let chosen: Vec<WatcherKey> =
            self.unsynced.range(after).chain(self.unsynced.range(..=from)).take(max).copied().collect();
        self.cursor = chosen.last().copied();
        chosen
    }
}
