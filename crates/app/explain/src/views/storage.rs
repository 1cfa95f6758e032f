//! The Storage view's queries about a running member's database file.

use cluster::{Slot, World};
use inspect::database::Model;
use mvcc::backend::Value;
use protocol::query::File;
use protocol::query::storage::{Database, Owner};
use sim::{Duration, Time};
use std::cell::RefCell;
use std::rc::Rc;

/// While the cluster runs, an analysis is kept for this long for each row, so that its cost stays a small share of
/// the time.
const LIFETIME_PER_ROW: Duration = Duration::from_micros(40);

/// Identifies the contents of a database file. Defragmentation and restores start the transaction IDs again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FileVersion {
    member: usize,
    member_id: u64,
    starts: u32,
    transaction: u64,
    size: u64,
}

/// The pages and rows of one version of a file.
pub struct Analysis {
    /// Identifies the contents of the file.
    pub version: FileVersion,
    /// Its pages and rows.
    pub model: Model<Value>,
    owner: Owner,
    expires: Time,
}

/// The latest analysis, which the view's queries share.
#[derive(Default)]
pub struct AnalysisCache(RefCell<Option<Rc<Analysis>>>);

impl AnalysisCache {
    /// Returns the analysis of the file of the member at `position` in the Cluster query, or `None` if the member
    /// is not running. It is up to date if `paused`.
    pub fn get(&self, world: &World, position: usize, paused: bool) -> Option<Rc<Analysis>> {
        let (slot, now) = (slot(world, position)?, world.sim().now());
        let (member_id, starts) = (slot.ids().1, slot.etcd.process(slot.index).starts());
        slot.with_backend(|backend| {
            let (transaction, size) = (backend.database().txid(), backend.size());
            let version = FileVersion { member: position, member_id, starts, transaction, size };
            let mut cached = self.0.borrow_mut();
            cached.take_if(|old| {
                let is_same_file = FileVersion { transaction, size, ..old.version } == version;
                old.version != version && (paused || !is_same_file || old.expires <= now)
            });
            let analyse = || {
                let model = Model::from_backend(backend);
                let expires = now + LIFETIME_PER_ROW * model.index().rows().len() as u32;
                let owner = Owner {
                    name: slot.name(),
                    client_url: slot.client_url(),
                    quota: quota(&slot.etcd, slot.index),
                };
                Rc::new(Analysis { version, model, owner, expires })
            };
            cached.get_or_insert_with(analyse).clone()
        })
    }

    /// Releases the analysis, which keeps the pages of its version alive.
    pub fn clear(&self) {
        self.0.take();
    }
}

/// Summarizes a file, and names the member that owns it.
pub fn database(analysis: &Analysis) -> Database {
    Database { owner: Some(analysis.owner.clone()), ..analysis.model.summary() }
}

fn slot(world: &World, position: usize) -> Option<Slot> {
    world.roster().entries.into_iter().nth(position)?.slot
}

/// Returns a member's quota in bytes, unless it has none.
pub fn quota(etcd: &etcd_server::Cluster, member: usize) -> Option<u64> {
    Some(etcd.config(member)?.quota_backend_bytes).filter(|bytes| *bytes != u64::MAX)
}

/// Returns the snapshot of the member at `position`, under a name such as `m1-revision-318.db`.
pub fn snapshot_file(world: &World, position: usize) -> Option<File> {
    let Slot { etcd, index: member } = slot(world, position)?;
    let revision = etcd.with_store(member, mvcc::Store::revision)?;
    let path = format!("{}-revision-{revision}.db", etcd.process(member).name());
    Some(File { path, data: etcd.snapshot_file(member)?.into() })
}
