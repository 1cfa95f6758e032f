//! Compares a watch cache with etcd.

use crate::store;
use cluster::{ApiServerSupervisor, World};
use mvcc::{Revision, Row, Store};
use protocol::query::watch_cache::{CacheEvent, Change, Difference, InEtcd, Reflector};
use std::collections::BTreeMap;
use storage::cacher::CacheView;
use trace::Stage;

const MAX_PENDING: usize = 2;

/// A cache, and the store of the member that is shown.
pub(super) struct Comparison<'a> {
    pub cache: &'a CacheView,
    pub store: &'a Store,
    /// The etcd prefix of the resource, such as `/registry/pods/`.
    pub prefix: &'a str,
    /// The length of the part of it that the cache's keys lack.
    pub root: usize,
}

impl Comparison<'_> {
    fn cache_key(&self, etcd_key: &[u8]) -> String {
        String::from_utf8_lossy(&etcd_key[self.root..]).into_owned()
    }

    /// Iterates over the resource's rows after the revision of a ready cache.
    fn ahead(&self) -> impl Iterator<Item = (i64, &Row)> {
        let rows = self.store.rows_from(Revision::new(self.cache.resource_version as i64 + 1, 0));
        let rows = rows.take_while(|_| self.cache.ready).map(|(at, row)| (at.main, row));
        rows.filter(|(_, row)| row.kv.key.starts_with(self.prefix.as_bytes()))
    }

    /// Returns what etcd has, and each object in which the cache differs.
    pub fn result(&self) -> (InEtcd, Vec<(String, Difference)>) {
        let rows = store::list(self.store, self.prefix);
        let mut stored: BTreeMap<_, _> = rows.iter().map(|kv| (&kv.key[self.root..], kv)).collect();
        let differs = |(key, revision): &(String, u64)| match stored.remove(key.as_bytes()) {
            Some(kv) => {
                (kv.mod_revision.unsigned_abs() != *revision).then(|| (key.clone(), Difference::Outdated))
            }
            None => Some((key.clone(), Difference::Extra)),
        };
        let mut differences: Vec<_> = self.cache.store.iter().filter_map(differs).collect();
        differences.extend(stored.values().map(|kv| (self.cache_key(&kv.key), Difference::Missing)));
        let event = |(revision, row): (i64, &Row)| CacheEvent {
            change: match row.kv.version {
                0 => Change::Deleted,
                1 => Change::Added,
                _ => Change::Modified,
            },
            key: self.cache_key(&row.kv.key),
            revision: revision.unsigned_abs(),
            time: 0,
        };
        let etcd = InEtcd {
            revision: self.store.revision().unsigned_abs(),
            compacted: self.store.compact_revision().max(0).unsigned_abs(),
            objects: rows.len() as u32,
            ahead: self.ahead().count() as u32,
            pending: self.ahead().take(MAX_PENDING).map(event).collect(),
        };
        (etcd, differences)
    }

    /// Returns the error with which the cache's next event cannot be read. A deletion has the previous value.
    pub fn next_error(&self, server: &ApiServerSupervisor, codec: &storage::Codec) -> Option<String> {
        let (revision, row) = self.ahead().next()?;
        let value = |at| store::get(self.store, &row.kv.key, Some(at)).ok().flatten();
        let kv = value(revision).or_else(|| value(revision - 1))?;
        store::decrypt(Some(server), &kv.key, &kv.value)
            .and_then(|plain| codec.decode_for_watch(&plain))
            .err()
    }
}

/// Returns the state of a cache's reflector, given the error of its next event.
pub(super) fn reflector(
    world: &World,
    server: &ApiServerSupervisor,
    cache: &CacheView,
    error: Option<String>,
) -> Reflector {
    let process = server.process();
    let pauses = |hold: &sim::Hold| {
        (hold.stage, hold.trace) == (Some(Stage::Reflector), None)
            && hold.process.as_ref().is_none_or(|name| name == process.name())
    };
    match error {
        _ if process.paused() => Reflector::Suspended,
        _ if !cache.ready => Reflector::Listing,
        Some(error) => Reflector::Stuck(error),
        None if world.sim().trace().holds().iter().any(pauses) => Reflector::Paused,
        None => Reflector::Watching,
    }
}
