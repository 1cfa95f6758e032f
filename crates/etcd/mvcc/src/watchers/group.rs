//! An index of watchers by key range (etcd `server/storage/mvcc/watcher_group.go`).

use super::WatcherKey;
use crate::range::KeyRange;
use bytes::Bytes;
use indexmap::IndexMap;
use std::collections::{BTreeMap, BTreeSet};

/// Single keys are looked up directly. Ranges are scanned in order of their start key.
#[derive(Debug, Default)]
pub(crate) struct WatcherGroup {
    single: IndexMap<Bytes, BTreeSet<WatcherKey>>,
    ranges: BTreeMap<(Bytes, KeyRange), BTreeSet<WatcherKey>>,
}

impl WatcherGroup {
    pub(crate) fn is_empty(&self) -> bool {
        self.single.is_empty() && self.ranges.is_empty()
    }

    pub(crate) fn add(&mut self, range: &KeyRange, key: WatcherKey) {
        match range {
            KeyRange::Single(k) => self.single.entry(k.clone()).or_default().insert(key),
            r => self.ranges.entry((r.key().clone(), r.clone())).or_default().insert(key),
        };
    }

    pub(crate) fn remove(&mut self, range: &KeyRange, key: WatcherKey) {
        match range {
            KeyRange::Single(k) => {
                if let Some(set) = self.single.get_mut(k) {
                    set.remove(&key);
                    if set.is_empty() {
                        self.single.swap_remove(k);
                    }
                }
            }
            r => {
                let at = (r.key().clone(), r.clone());
                if let Some(set) = self.ranges.get_mut(&at) {
                    set.remove(&key);
                    if set.is_empty() {
                        self.ranges.remove(&at);
                    }
                }
            }
        }
    }

    /// Iterates over the watchers whose range contains `key`, each exactly once.
    pub(crate) fn matching<'a>(&'a self, key: &'a Bytes) -> impl Iterator<Item = WatcherKey> + 'a {
        let single = self.single.get(key).into_iter().flatten();
        let ranges = self.ranges.iter().take_while(move |((begin, _), _)| begin <= key);
        let ranges = ranges.filter(move |((_, r), _)| r.contains(key)).flat_map(|(_, set)| set);
        single.chain(ranges).copied()
    }

    /// Removes and returns all watchers, in no particular order.
    pub(crate) fn take(&mut self) -> Vec<WatcherKey> {
        let g = std::mem::take(self);
        g.single.into_values().chain(g.ranges.into_values()).flatten().collect()
    }
}
