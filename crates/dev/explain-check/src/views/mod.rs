//! Checks Overview's motion, Keys, Bytes, Raft, Watch cache, Encryption and Storage at one moment.
//!
//! The views read the key index, the membership and the traces. The evidence is the rows, the Raft nodes'
//! configurations and the [`History`].

mod bytes;
mod cache;
mod encryption;
mod keys;
mod motion;
mod raft;
mod storage;
mod versions;

use crate::history::History;
use crate::verdict::Verdict;
use ::bytes::Bytes;
use cluster::{Slot, World};
use i18n::headline::{Headline, Tone};
use i18n::{Lang, T};
use mvcc::{Revision, Row};
use predict::network::Network;
use protocol::ViewKind;
use protocol::query::encryption::Encryption;
use protocol::query::raft::{HoldRule, Replication};
use protocol::query::storage::Database;
use protocol::query::versions::{Folder, Versions};
use protocol::query::watch_cache::Cache;
use protocol::query::{Cluster, DataSource, Keys, Missing, Path, Value};
use std::collections::BTreeMap;

/// The query results that the views draw, with the first API server selected.
pub struct Screens {
    /// The members, and the source of the other results.
    pub cluster: Cluster,
    /// The Raft messages that are held.
    pub holds: Vec<HoldRule>,
    /// The Raft logs.
    pub replication: Replication,
    /// All keys at the latest revision, as a flat list.
    pub keys: Result<Keys, Missing>,
    /// The diagrams of some folders, each read at some revision.
    pub versions: Vec<(Folder, Versions)>,
    /// Some keys, each with its whole latest value.
    pub values: Vec<(Vec<u8>, Result<Value, Missing>)>,
    /// The user's latest requests, newest first, each with its whole value at its latest stage.
    pub requests: Vec<(Path, Option<Value>)>,
    /// The watch caches of some resources of the core group.
    pub caches: Vec<Cache>,
    /// Encryption at rest.
    pub encryption: Encryption,
    /// The position of one of the members, and its database file.
    pub database: (usize, Result<Database, Missing>),
}

impl Screens {
    /// Returns what the page's previews are computed from.
    pub fn network(&self) -> Network<'_> {
        Network { cluster: &self.cluster, holds: &self.holds }
    }
}

pub struct Evidence<'a> {
    world: &'a World,
    history: &'a History,
    /// Whether writes may have been discarded on purpose.
    was_restored: bool,
    /// The member that the views name as their source.
    source: Option<Slot>,
    /// Its last row of each key that has not been deleted.
    live: BTreeMap<Bytes, Row>,
}

impl<'a> Evidence<'a> {
    pub fn new(world: &'a World, history: &'a History, was_restored: bool, screens: &Screens) -> Self {
        let source = screens.cluster.source.copy().and_then(|copy| slot(world, &copy.member));
        let live = source.as_ref().map(|slot| scan(slot, i64::MAX)).unwrap_or_default();
        Evidence { world, history, was_restored, source, live }
    }

    /// Returns the source's row of a key at exactly this revision.
    fn row(&self, key: &[u8], revision: i64) -> Option<Row> {
        self.source.as_ref()?.with_store(|store| {
            let mut rows =
                store.rows_from(Revision::new(revision, 0)).take_while(|(at, _)| at.main == revision);
            rows.find(|(_, row)| row.kv.key == key).map(|(_, row)| row.clone())
        })?
    }
}

fn slot(world: &World, name: &str) -> Option<Slot> {
    world.slots().into_iter().find(|slot| slot.name() == name)
}

/// Replays a member's rows up to a revision, without its key index.
fn scan(slot: &Slot, revision: i64) -> BTreeMap<Bytes, Row> {
    let last = slot.with_store(|store| {
        let rows = store.rows_from(Revision::new(0, 0)).take_while(|(at, _)| at.main <= revision);
        rows.map(|(_, row)| (row.kv.key.clone(), row.clone())).collect::<BTreeMap<_, _>>()
    });
    // A bumped revision has a row without a key.
    last.into_iter().flatten().filter(|(key, row)| !row.tombstone && !key.is_empty()).collect()
}

/// Checks that a headline is complete, has the same numbers in three languages, and shows any doubt about `source`.
fn check_headline(source: Option<&DataSource>, line: impl Fn(T) -> Option<Headline>) -> Verdict {
    let [Some(en), Some(ko), Some(ja)] = Lang::ALL.map(|lang| line(T(lang))) else {
        return Err("no headline".into());
    };
    let is_doubt = matches!(en.tone, Tone::Stale | Tone::Unknown);
    ensure!(source.is_none_or(|source| source.is_current() != is_doubt), "{en:?} is from {source:?}");
    let text = |line: &Headline| format!("{} {} {}", line.lead, line.rest, line.source);
    for other in [&en, &ko, &ja] {
        let agrees = crate::wording::facts(&text(other)) == crate::wording::facts(&text(&en));
        ensure!(agrees && !other.lead.is_empty(), "{other:?} does not match {en:?}");
    }
    Ok(())
}

pub fn check(evidence: &Evidence, screens: &Screens) -> Vec<(ViewKind, String)> {
    let verdicts = [
        (ViewKind::Overview, motion::check(evidence, screens)),
        (ViewKind::Keys, keys::check(evidence, screens)),
        (ViewKind::Keys, versions::check(evidence, screens)),
        (ViewKind::Bytes, bytes::check(evidence, screens)),
        (ViewKind::Raft, raft::check(evidence, screens)),
        (ViewKind::Cache, screens.caches.iter().try_for_each(|cache| cache::check(evidence, screens, cache))),
        (ViewKind::Encryption, encryption::check(evidence, screens)),
        (ViewKind::Storage, storage::check(evidence, screens)),
    ];
    verdicts.into_iter().filter_map(|(view, verdict)| Some((view, verdict.err()?))).collect()
}
