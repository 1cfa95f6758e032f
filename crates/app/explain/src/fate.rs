//! Decides what has become of a write since its trace recorded it. The outcome, Raft and Bytes all use this.
//!
//! An entry that no member has applied is looked up in the Raft logs. For one that was applied, the trace has the
//! store's position in its [history](sim::history), which is compared with those of the members now.

use crate::spans::wrote;
use crate::walk::Walk;
use crate::{Context, source};
use cluster::{Slot, World};
use mvcc::Revision;
use sim::history::{Position, Relation};
use sim::{Sim, SpanRecord, TraceId, TraceRecord};
use trace::{Attribute, Phase, Stage, find};
use wire::Message;
use wire::mvccpb::KeyValue;

/// The state of a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fate {
    /// No leader of this cluster has appended an entry.
    NotAppended,
    /// The entry may still be committed. These members have it.
    Uncommitted(Vec<String>),
    /// The entry can no longer be committed.
    Superseded {
        /// The entry's index.
        index: u64,
        /// The term of the log that rules it out.
        term: u64,
        /// Whether that log has applied another entry at the index.
        is_replaced: bool,
        /// The members that still have it.
        holders: Vec<String>,
    },
    /// The entry was committed.
    Committed,
    /// It created a revision that the cluster's present data lacks, as after a restore.
    Discarded,
    /// It created a revision that only these members have, because the others were restored from an earlier snapshot.
    Partial(Vec<String>),
    /// It created a revision, and the cluster now runs on data whose past is unknown.
    Untraceable,
}

/// The write that a request's outcome is about. Other proposals of the request, such as allocations, are left out.
pub struct Write<'a> {
    /// Its propose stage.
    pub proposal: Option<&'a SpanRecord>,
    /// The leader that appended it, and the term and index of the entry.
    pub appended: Option<(&'a str, u64, u64)>,
    /// The MVCC stage that created a revision, and that revision.
    pub applied: Option<(&'a SpanRecord, i64)>,
    /// The position of each store that has applied its entry, with or without a revision. They are all the same, unless
    /// the members of one cluster were restored from different snapshots.
    pub positions: Vec<Position>,
    /// What has become of it.
    pub fate: Fate,
}

impl<'a> Write<'a> {
    /// Follows the write of a request.
    pub fn of(cluster: impl Into<Context<'a>>, t: &'a TraceRecord) -> Write<'a> {
        Write::of_walk(&Walk::new(cluster.into(), t))
    }

    pub(crate) fn of_walk(walk: &Walk<'a>) -> Write<'a> {
        let proposal = walk.last(Phase::Replicate, Stage::Propose);
        let appended = walk.caused(Stage::Append).find_map(|span| {
            find!(span.attributes, Attribute::Append { term, index, .. } => (&*span.process, *term, *index))
        });
        let executed = walk.last(Phase::Store, Stage::Mvcc).filter(|span| span.passed);
        let copies = walk.caused(Stage::Mvcc).filter(|span| executed.is_some() && span.passed);
        let positions = executed.into_iter().chain(copies).filter_map(|span| span.position).collect();
        let applied = executed
            .filter(|span| wrote(span))
            .and_then(|span| find!(span.attributes, Attribute::Mvcc { revision, .. } => (span, *revision)));
        let mut write = Write { proposal, appended, applied, positions, fate: Fate::NotAppended };
        let slots = walk.context.slots();
        // `etcd --data-dir x &` in a terminal starts a server outside the cluster, whose writes are in no member's log.
        let took_part = |slot: &Slot| {
            let process = slot.etcd.process(slot.index);
            walk.t.spans.iter().any(|span| *span.process == *process.name())
        };
        let Some((_, term, index)) = appended.filter(|_| slots.iter().any(took_part)) else { return write };
        let has_quorum =
            |span: &SpanRecord| find!(span.attributes, Attribute::QuorumReached { .. } => ()).is_some();
        write.fate = if let Some((_, revision)) = applied.filter(|_| !write.positions.is_empty()) {
            write.in_stores(walk.context, revision)
        } else if walk.caused(Stage::Apply).next().is_some() {
            Fate::Committed
        } else {
            match write.in_logs(walk.context, term, index) {
                // Crash on the leader just after the quorum loses its commit index, but the entry stays committed.
                Fate::Uncommitted(_) if walk.caused(Stage::Quorum).any(has_quorum) => Fate::Committed,
                fate => fate,
            }
        };
        write
    }

    /// Returns the first row of its revision, unless the payload has been evicted.
    pub fn row(&self) -> Option<KeyValue> {
        KeyValue::decode(self.applied?.0.output()?.clone()).ok()
    }

    /// Reports whether a store has that row.
    pub fn is_in(&self, store: &mvcc::Store) -> bool {
        let found = self.applied.and_then(|(_, revision)| store.row(Revision::new(revision, 0)));
        found.is_some_and(|found| self.row().is_none_or(|row| *found.kv == row))
    }

    /// Returns the members that have the entry in their log, by name. That reads the WAL of each stopped one.
    pub(crate) fn holders(&self, context: Context) -> Vec<String> {
        let Some((_, term, index)) = self.appended else { return Vec::new() };
        // `etcdutl snapshot restore` starts another log, which uses the same indexes and terms for other data.
        let data = self.proposal.and_then(SpanRecord::output);
        let holds = |Slot { etcd, index: slot }: &Slot| match etcd.applied(*slot) {
            Some(_) => etcd.log_entry(*slot, index).is_some_and(|entry| {
                entry.term == term && data.is_none_or(|data| entry.data.as_ref() == Some(data))
            }),
            None => etcd.read_wal(*slot, usize::MAX).is_some_and(|(_, entries)| {
                let entry = entries.iter().find(|entry| (entry.index, entry.term) == (index, term));
                entry.is_some_and(|entry| data.is_none_or(|data| data.len() as u64 == entry.bytes))
            }),
        };
        let mut names: Vec<_> = context.slots().into_iter().filter(holds).map(|slot| slot.name()).collect();
        names.sort();
        names
    }

    fn in_logs(&self, context: Context, term: u64, index: u64) -> Fate {
        let holders = self.holders(context);
        // After `--force-new-cluster` on one member, either side may yet commit the entry.
        if context.world().is_some_and(|world| !source::separate_clusters(world).is_empty()) {
            return Fate::Uncommitted(holders);
        }
        let is_current = context.world().is_some_and(|world| source::of(world).is_current());
        let slots = context.slots();
        let newest_term = slots.iter().filter_map(|slot| Some(slot.status()?.term)).max();
        let rules_out = |slot: &Slot| {
            let (status, applied_term) = slot.status().zip(slot.etcd.applied_term(slot.index))?;
            let leads = is_current && status.lead == status.id && Some(status.term) == newest_term;
            let in_its_place = slot.etcd.log_entry(slot.index, index.min(status.applied));
            // Terms never decrease along a log, so a higher one at an earlier index rules the entry out too.
            (status.applied >= index || applied_term > term || leads)
                .then(|| (status.applied >= index, in_its_place.map_or(applied_term, |entry| entry.term)))
        };
        let (with, without): (Vec<_>, Vec<_>) = slots.iter().partition(|slot| holders.contains(&slot.name()));
        match without.into_iter().filter_map(rules_out).max() {
            _ if with.iter().any(|slot| slot.status().is_some_and(|status| status.commit >= index)) => {
                Fate::Committed
            }
            Some((is_replaced, term)) => Fate::Superseded { index, term, is_replaced, holders },
            None => Fate::Uncommitted(holders),
        }
    }

    /// Decides whether the cluster still has a write that created `revision`.
    fn in_stores(&self, context: Context, revision: i64) -> Fate {
        let relation = |store| {
            let all = self.positions.iter().map(|seen| context.sim.histories().relation(store, *seen));
            all.min().unwrap_or(Relation::Unrelated)
        };
        let running: Vec<_> = context.slots().into_iter().filter(Slot::is_running).collect();
        let members = |wanted| running.iter().filter(move |slot| relation(slot.position()) == wanted);
        // `etcdutl snapshot restore` of another file for each member gives one cluster whose members differ.
        let heirs: Vec<_> = members(Relation::Inherits).map(Slot::name).collect();
        if !heirs.is_empty()
            && members(Relation::Diverged).next().is_some()
            && context.world().is_some_and(|world| source::separate_clusters(world).is_empty())
        {
            return Fate::Partial(heirs);
        }
        // Of separate clusters, one is enough. Without a running member, the one that was written last counts.
        let closest = running.iter().map(|slot| relation(slot.position())).min();
        match closest.unwrap_or_else(|| relation(context.sim.journal().records().position())) {
            Relation::Continues | Relation::Behind | Relation::Inherits => Fate::Committed,
            Relation::Diverged => Fate::Discarded,
            // After `etcdutl snapshot restore` of a file from before a reload, only the rows can tell.
            Relation::Unrelated => {
                let by_rows = |world: &World| {
                    world.with_store(|store| match self.is_in(store) {
                        true => Some(Fate::Committed),
                        false => (revision > store.compact_revision() && source::of(world).is_current())
                            .then_some(Fate::Discarded),
                    })?
                };
                context.world().and_then(by_rows).unwrap_or(Fate::Untraceable)
            }
        }
    }
}

/// Returns the ID of the change that a request made at `revision`, if the journal has it.
pub(crate) fn change_id(sim: &Sim, trace: TraceId, revision: i64) -> Option<u64> {
    let journal = sim.journal().records();
    journal
        .at(revision)
        .find(|change| change.ctx().is_some_and(|ctx| ctx.trace == trace))
        .map(|change| change.id)
}
