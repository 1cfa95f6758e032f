//! Background tasks of the store: backend commits and watcher syncing.

use super::{Member, backend_maintenance};
use crate::backend::{self, FILE};
use crate::metrics::BACKEND_COMMIT;
use core::cell::{Cell, RefCell};
use core::time::Duration;
use mvcc::backend::meta;
use mvcc::bolt::{Commit, Extent};
use mvcc::{Bucket, BucketKey, Revision, Write};
use sim::{Span, Time};
use std::rc::Rc;
use trace::{Attribute, BackendCommit};

/// Interval between passes over unsynced watchers.
const SYNC_INTERVAL: Duration = Duration::from_millis(100);

/// The backend's work in progress.
#[derive(Default)]
pub(crate) struct BackendState {
    /// The `db page` spans of the pending batch, each with the revision that its request created.
    pub(super) spans: RefCell<Vec<(Span, Option<i64>)>>,
    unsynced: RefCell<Vec<UnsyncedCommit>>,
    pub(super) compacting: Cell<bool>,
    pub(super) defragmenting: Cell<bool>,
}

/// A commit that is not yet durable.
struct UnsyncedCommit {
    start: Time,
    consistent_index: u64,
    /// The size of the pages that it wrote.
    bytes: u64,
    /// They end when the commit is durable.
    _spans: Vec<(Span, Option<i64>)>,
}

pub(super) async fn commit_loop(m: Rc<Member>) {
    let mut seen = 0;
    let mut next = m.sim.now() + m.config.batch_interval;
    loop {
        let urgent =
            m.store.borrow().commit_forced() || m.store.borrow().pending_writes() >= m.config.batch_limit;
        if m.dirty() && (urgent || m.sim.now() >= next) {
            m.commit();
        }
        if !m.backend_state.unsynced.borrow().is_empty() {
            m.sync_backend().await;
            next = m.sim.now() + m.config.batch_interval;
            if m.store.borrow().compaction_pending() && !m.backend_state.compacting.replace(true) {
                m.process.spawn(backend_maintenance::compaction(m.clone()));
            }
        } else if m.dirty() {
            let wait = next.since(m.sim.now());
            seen = m.sim.timeout(wait, m.backend_wake.changed_since(seen)).await.unwrap_or(seen);
        } else {
            seen = m.backend_wake.changed_since(seen).await;
            next = next.max(m.sim.now() + m.config.batch_interval / 2);
        }
    }
}

/// Replays history to the unsynced watchers (etcd `watchableStore.syncWatchersLoop`).
pub(super) async fn watch_sync_loop(m: Rc<Member>) {
    let mut seen = 0;
    loop {
        let mut left = m.store.borrow().unsynced_watchers();
        if left > 0 {
            // etcd polls at a fixed interval, so a new watcher waits half of it on average.
            m.sim.sleep(SYNC_INTERVAL / 2).await;
        }
        while left > 0 {
            let remaining = m.store.borrow_mut().sync_watchers(mvcc::MAX_WATCHERS_PER_SYNC);
            m.wake_watchers();
            if remaining == 0 {
                break;
            }
            if remaining >= left {
                m.sim.sleep(SYNC_INTERVAL).await;
            } else {
                m.sim.yield_now().await;
            }
            left = remaining;
        }
        seen = m.sync_wake.changed_since(seen).await;
    }
}

impl Member {
    /// Returns whether there are uncommitted changes.
    fn dirty(&self) -> bool {
        self.store.borrow().pending_writes() > 0 || self.raft.applied.get() > self.consistent_index.get()
    }

    /// Writes the pending batch. It becomes durable in the background, or with [`Member::sync_backend`].
    pub(crate) fn commit(&self) {
        let mut writes = self.store.borrow_mut().take_writes();
        let consistent_index = self.add_consistent_index(&mut writes);
        self.consistent_index.set(consistent_index);
        let commit = self.backend.borrow_mut().commit(writes, self.slot.position.get());
        let spans = self.backend_state.spans.take();
        self.record_pages(&spans, &commit);
        let pages = commit.written.iter().map(|extent| extent.count).sum::<u64>();
        let bytes = pages * u64::from(self.backend.borrow().rows().database().page_size());
        let unsynced = UnsyncedCommit { start: self.sim.now(), consistent_index, bytes, _spans: spans };
        self.backend_state.unsynced.borrow_mut().push(unsynced);
        self.backend_wake.notify();
    }

    /// Makes the commits so far durable.
    pub(crate) async fn sync_backend(&self) {
        let (commits, disk) = (self.backend_state.unsynced.take(), self.sim.disk(self.name()));
        disk.transfer(commits.iter().map(|commit| commit.bytes).sum()).await;
        disk.fsync(FILE).await;
        for commit in commits {
            self.registry.observe_duration(BACKEND_COMMIT, vec![], self.sim.now() - commit.start);
            self.durable_index.set(self.durable_index.get().max(commit.consistent_index));
        }
        self.raft.apply.notify();
    }

    /// Records in each span what `commit` wrote, and where the span's revision now is.
    fn record_pages(&self, spans: &[(Span, Option<i64>)], commit: &Commit) {
        let pages = |extents: &[Extent]| extents.iter().map(|extent| extent.first..extent.end()).collect();
        let summary = core::cell::LazyCell::new(|| BackendCommit {
            txid: commit.txid,
            written: pages(&commit.written),
            freed: pages(&commit.freed),
        });
        let locate = |main| {
            let (rev, store) = (Revision::new(main, 0), self.store.borrow());
            let row = store.row(rev)?;
            let key = BucketKey { rev, tombstone: row.tombstone };
            backend::locate(self.backend.borrow().rows().database(), key, &row.kv.key)
        };
        for (span, revision) in spans {
            let consistent_index = self.consistent_index.get();
            span.record(|| Attribute::DbPage {
                file: FILE.into(),
                consistent_index,
                commit: Box::new(summary.clone()),
            });
            if let Some(row) = revision.and_then(locate) {
                span.record(|| Attribute::DbRow(Box::new(row)));
            }
        }
    }

    /// Adds the rows that etcd saves with every commit, and returns the index.
    pub(super) fn add_consistent_index(&self, writes: &mut Vec<Write>) -> u64 {
        let index = self.raft.applied.get().max(self.consistent_index.get());
        // While the log is replayed, the applied term is behind the stored one.
        let term = (index > self.consistent_index.get()).then(|| (meta::TERM, self.raft.applied_term.get()));
        for (key, value) in term.into_iter().chain((index > 0).then_some((meta::CONSISTENT_INDEX, index))) {
            writes.push(Write::Put(Bucket::Meta, key.into(), value.to_be_bytes().to_vec().into()));
        }
        index
    }
}
