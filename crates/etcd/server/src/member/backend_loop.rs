//! Background tasks of the store: backend commits, compaction batches and watcher syncing.

use super::Member;
use crate::backend::FILE;
use crate::metrics::BACKEND_COMMIT;
use bytes::Bytes;
use core::time::Duration;
use mvcc::backend::meta;
use mvcc::{Bucket, CompactionStep, Write};
use sha2::{Digest, Sha256};
use std::rc::Rc;
use trace::Attribute;

/// Interval between passes over unsynced watchers.
const SYNC_INTERVAL: Duration = Duration::from_millis(100);

pub(super) async fn commit_loop(m: Rc<Member>) {
    let disk = m.sim.disk(m.name());
    let mut seen = 0;
    let mut next = m.sim.now() + m.config.batch_interval;
    loop {
        if m.dirty() {
            let due = m.sim.now() >= next;
            if due
                || m.store.borrow().commit_forced()
                || m.store.borrow().pending_writes() >= m.config.batch_limit
            {
                let start = m.sim.now();
                let index = m.commit();
                let spans = core::mem::take(&mut *m.db_spans.borrow_mut());
                disk.fsync(FILE).await;
                m.registry.observe_duration(BACKEND_COMMIT, vec![], m.sim.now() - start);
                for s in &spans {
                    s.record(|| Attribute::DbPage { file: FILE.into(), consistent_index: index });
                }
                drop(spans);
                let durable = &m.slot.durable;
                durable.set(durable.get().max(index));
                m.raft.apply.notify();
                next = m.sim.now() + m.config.batch_interval;
                if m.store.borrow().compaction_pending() && !m.compacting.replace(true) {
                    m.process.spawn(compaction(m.clone()));
                }
                continue;
            }
            let wait = next.since(m.sim.now());
            if let Ok(n) = m.sim.timeout(wait, m.backend_wake.changed_since(seen)).await {
                seen = n;
            }
            continue;
        }
        seen = m.backend_wake.changed_since(seen).await;
        next = next.max(m.sim.now() + m.config.batch_interval / 2);
    }
}

/// Runs the scheduled compactions to completion, one batch at a time.
async fn compaction(m: Rc<Member>) {
    loop {
        let step = m.store.borrow_mut().compaction_step(m.config.compaction_batch_limit);
        m.backend_wake.notify();
        m.raft.apply.notify();
        if step == CompactionStep::Idle {
            m.compacting.set(false);
            return;
        }
        m.sim.sleep(m.config.compaction_pause).await;
    }
}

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

    /// Writes the pending batch and returns its consistent index. The batch is durable only after an fsync.
    pub(crate) fn commit(&self) -> u64 {
        let mut writes = self.store.borrow_mut().take_writes();
        let index = self.add_consistent_index(&mut writes);
        self.consistent_index.set(index);
        self.backend.borrow_mut().commit(writes);
        index
    }

    /// Adds the rows that etcd saves with every commit, and returns the index.
    fn add_consistent_index(&self, writes: &mut Vec<Write>) -> u64 {
        let index = self.raft.applied.get().max(self.consistent_index.get());
        // While the log is replayed, the applied term is behind the stored one.
        let term = (index > self.consistent_index.get()).then(|| (meta::TERM, self.raft.applied_term.get()));
        for (key, value) in term.into_iter().chain((index > 0).then_some((meta::CONSISTENT_INDEX, index))) {
            writes.push(Write::Put(Bucket::Meta, key.into(), value.to_be_bytes().to_vec().into()));
        }
        index
    }

    /// Returns a snapshot that includes the pending batch, followed by its SHA-256. Only a clone is committed.
    pub(crate) fn snapshot_file(&self) -> Bytes {
        let mut writes = self.store.borrow_mut().batch_tx().writes().to_vec();
        self.add_consistent_index(&mut writes);
        let mut backend = self.backend.borrow().rows().clone();
        backend.commit(writes);
        let mut parts = backend.database().snapshot();
        let digest = parts.iter().fold(Sha256::new(), Sha256::chain_update).finalize();
        parts.push(Bytes::copy_from_slice(&digest));
        parts.concat().into()
    }
}
