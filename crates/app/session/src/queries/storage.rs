//! The Storage view's queries about a running member's database file.

use cluster::World;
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
    transaction: u64,
    size: u64,
}

/// The pages and rows of one version of a file.
pub struct Analysis {
    pub version: FileVersion,
    pub model: Model<Value>,
    expires: Time,
}

/// The latest analysis, which the view's queries share.
#[derive(Default)]
pub struct AnalysisCache(RefCell<Option<Rc<Analysis>>>);

impl AnalysisCache {
    /// Returns the analysis of the file of the member at `position` in the Cluster query, or `None` if the member
    /// is not running. It is up to date if `paused`.
    pub fn get(&self, world: &World, position: usize, paused: bool) -> Option<Rc<Analysis>> {
        let (etcd, now) = (world.etcd(), world.sim().now());
        let member = *world.member_indexes().get(position)?;
        etcd.with_backend(member, |backend| {
            let (transaction, size) = (backend.database().txid(), backend.size());
            let version = FileVersion { member, member_id: etcd.member_id(member), transaction, size };
            let mut cached = self.0.borrow_mut();
            cached.take_if(|old| {
                old.version != version && (paused || old.version.member != member || old.expires <= now)
            });
            let analyse = || {
                let model = Model::from_backend(backend);
                let expires = now + LIFETIME_PER_ROW * model.index().rows().len() as u32;
                Rc::new(Analysis { version, model, expires })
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
pub fn database(world: &World, analysis: &Analysis) -> Database {
    let (etcd, member) = (world.etcd(), analysis.version.member);
    let owner = Owner {
        name: etcd.process(member).name().to_owned(),
        client_url: etcd.client_urls().swap_remove(member),
        quota: quota(world, member),
    };
    Database { owner: Some(owner), ..analysis.model.summary() }
}

/// Returns a member's quota in bytes, unless it has none.
pub fn quota(world: &World, member: usize) -> Option<u64> {
    Some(world.etcd().config(member)?.quota_backend_bytes).filter(|bytes| *bytes != u64::MAX)
}

/// Returns the snapshot of the member at `position`, under a name such as `m1-revision-318.db`.
pub fn snapshot_file(world: &World, position: usize) -> Option<File> {
    let etcd = world.etcd();
    let member = *world.member_indexes().get(position)?;
    let revision = etcd.with_store(member, mvcc::Store::revision)?;
    let path = format!("{}-revision-{revision}.db", etcd.process(member).name());
    Some(File { path, data: etcd.snapshot_file(member)?.into() })
}
