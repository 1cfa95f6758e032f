//! Operations on the whole database file: compaction batches, defragmentation and snapshots (etcd
//! `server/storage/mvcc/kvstore_compaction.go`, `server/storage/backend/backend.go`).

use super::{Member, MemberEvent};
use crate::backend::{FILE, record_copy};
use crate::metrics;
use bytes::Bytes;
use core::time::Duration;
use gocompat::time::format_std_duration;
use mvcc::{Backend, CompactionStep};
use sha2::{Digest, Sha256};
use std::rc::Rc;

/// Runs the scheduled compactions to completion, committing after each batch.
pub(super) async fn compaction(m: Rc<Member>) {
    let observe = |name, took: Duration| m.registry.observe(name, vec![], took.as_millis() as f64);
    let mut scheduled = m.sim.now();
    loop {
        m.backend_available().await;
        let start = m.sim.now();
        let step = m.store.borrow_mut().compaction_step(m.config.compaction_batch_limit);
        if step == CompactionStep::Idle {
            return m.backend_state.compacting.set(false);
        }
        m.commit();
        m.sync_backend().await;
        observe(metrics::COMPACTION_PAUSE, m.sim.now() - start);
        if let CompactionStep::Finished(revision) = step {
            let took = m.sim.now() - scheduled;
            observe(metrics::COMPACTION_TOTAL, took);
            m.registry.set(metrics::COMPACTION_LAST, vec![], (m.sim.unix_nanos() / 1_000_000_000) as f64);
            let fields = [("compact-revision", revision.to_string()), ("took", format_std_duration(took))];
            m.log_sizes("finished scheduled compaction", fields.into());
            m.emit(MemberEvent::Compacted);
            scheduled = m.sim.now() + m.config.compaction_pause;
        }
        m.sim.sleep(m.config.compaction_pause).await;
    }
}

/// Returns the chunks of a snapshot file: the database, followed by its SHA-256.
fn snapshot_parts(backend: &Backend) -> Vec<Bytes> {
    let mut parts = backend.database().snapshot();
    let digest = parts.iter().fold(Sha256::new(), Sha256::chain_update).finalize();
    parts.push(Bytes::copy_from_slice(&digest));
    parts
}

impl Member {
    /// Waits until no defragmentation holds the backend's lock.
    pub(crate) async fn backend_available(&self) {
        self.raft.apply.until(|| !self.backend_state.defragmenting.get()).await;
    }

    /// Replaces the database file with a defragmented copy. Reads and applies wait meanwhile, while Raft continues.
    pub(crate) async fn defragment(self: &Rc<Self>) {
        self.backend_available().await;
        self.backend_state.defragmenting.set(true);
        // The copy continues if the client gives up.
        self.process.spawn(self.clone().copy_database());
        self.backend_available().await;
    }

    async fn copy_database(self: Rc<Self>) {
        let (start, disk) = (self.sim.now(), self.sim.disk(self.name()));
        self.registry.set(metrics::DEFRAG_INFLIGHT, vec![], 1.0);
        self.log_sizes("defragmenting", Vec::new());
        self.commit();
        self.sync_backend().await;
        // Every page in use is read and written.
        let in_use = self.backend.borrow().rows().size_in_use();
        disk.transfer(2 * in_use).await;
        disk.fsync(FILE).await;
        self.backend.borrow_mut().defragment();
        self.emit(MemberEvent::Defragmented);
        let took = self.sim.now() - start;
        self.registry.observe_duration(metrics::DEFRAG, vec![], took);
        self.registry.set(metrics::DEFRAG_INFLIGHT, vec![], 0.0);
        self.log_sizes("finished defragmenting directory", vec![("took", format_std_duration(took))]);
        self.backend_state.defragmenting.set(false);
        self.raft.apply.notify();
    }

    /// Commits the pending batch and reads the database. Returns it followed by its SHA-256, and its revision.
    pub(crate) async fn read_snapshot(&self) -> (Bytes, i64) {
        self.backend_available().await;
        self.commit();
        let (start, backend) = (self.sim.now(), self.backend.borrow().snapshot().clone());
        let revision = self.store.borrow().revision();
        self.sim.disk(self.name()).transfer(backend.size()).await;
        self.registry.observe_duration(metrics::BACKEND_SNAPSHOT, vec![], self.sim.now() - start);
        (snapshot_parts(&backend).concat().into(), revision)
    }

    /// Returns the file that [`Member::read_snapshot`] would, by committing to a clone of the backend.
    pub(crate) fn snapshot_file(&self) -> Bytes {
        let mut writes = self.store.borrow_mut().batch_tx().writes().to_vec();
        self.add_consistent_index(&mut writes);
        let mut backend = self.backend.borrow().rows().clone();
        backend.commit(writes);
        record_copy(self.sim.histories(), &backend, self.slot.position.get());
        snapshot_parts(&backend).concat().into()
    }

    /// Takes the time to write and sync a snapshot of `bytes` from the leader.
    pub(super) async fn save_snapshot(&self, bytes: u64) {
        let (start, disk) = (self.sim.now(), self.sim.disk(self.name()));
        disk.transfer(bytes).await;
        let written = self.sim.now();
        disk.fsync(FILE).await;
        self.registry.observe_duration(metrics::SNAPSHOT_FSYNC, vec![], self.sim.now() - written);
        self.registry.observe_duration(metrics::SNAPSHOT_SAVE, vec![], self.sim.now() - start);
        self.backend_available().await;
    }

    fn log_sizes(&self, text: &str, mut fields: Vec<(&'static str, String)>) {
        let backend = self.backend.borrow();
        fields.push(("current-db-size-bytes", backend.rows().size().to_string()));
        fields.push(("current-db-size-in-use-bytes", backend.rows().size_in_use().to_string()));
        self.slot.log("info", text, fields);
    }
}
