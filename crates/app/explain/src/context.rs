//! What an explanation needs to know besides the trace.

use cluster::World;
use etcd_server::Cluster;
use protocol::query::Standing;
use sim::{Sim, SpanRecord};
use trace::{Attribute, find};

/// The cluster in which a request ran.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    /// The simulation, which has the other requests' traces.
    pub sim: &'a Sim,
    /// The etcd members.
    pub etcd: &'a Cluster,
    world: Option<&'a World>,
}

impl<'a> From<&'a World> for Context<'a> {
    fn from(world: &'a World) -> Context<'a> {
        Context { sim: world.sim(), etcd: world.etcd(), world: Some(world) }
    }
}

/// What has become of a log entry since its trace recorded it.
#[derive(PartialEq)]
pub(crate) enum Fate {
    /// These members have it in their log. A new leader's entries may have displaced it from all of them.
    Held(Vec<String>),
    /// A member has applied another entry at this index, or has compacted its log past it.
    Replaced(u64),
}

impl<'a> Context<'a> {
    /// Describes a cluster that runs without a [`World`], as in a soak run.
    pub fn new(sim: &'a Sim, etcd: &'a Cluster) -> Context<'a> {
        Context { sim, etcd, world: None }
    }

    /// Returns the world, unless the cluster runs without one.
    pub fn world(self) -> Option<&'a World> {
        self.world
    }

    /// Returns the names of the present voters.
    pub(crate) fn voters(self) -> Vec<String> {
        let Some(world) = self.world else {
            return (0..self.etcd.len()).map(|slot| self.name(slot)).collect();
        };
        let voters = world.roster().entries.into_iter().filter(|entry| entry.standing == Standing::Voter);
        voters.map(|entry| entry.name).collect()
    }

    fn name(self, slot: usize) -> String {
        self.etcd.process(slot).name().to_owned()
    }

    /// Looks up the entry of an append stage in the logs; `None` if it has none, or belongs to another cluster.
    pub(crate) fn fate(self, append: &SpanRecord) -> Option<Fate> {
        let (term, index) =
            find!(append.attributes, Attribute::Append { term, index, .. } => (*term, *index))?;
        let (etcd, slots) = (self.etcd, 0..self.etcd.len());
        slots.clone().find(|slot| self.name(*slot) == *append.process)?;
        // An index and a term identify an entry. A member that is not running has only its WAL.
        let holds = |slot: &usize| match etcd.applied(*slot) {
            Some(_) => etcd.log_entry(*slot, index).is_some_and(|entry| entry.term == term),
            None => etcd.read_wal(*slot, usize::MAX).is_some_and(|(_, entries)| {
                entries.iter().any(|entry| (entry.index, entry.term) == (index, term))
            }),
        };
        let applied: Vec<_> = slots.clone().filter(|slot| etcd.applied(*slot) >= Some(index)).collect();
        if !applied.is_empty() && !applied.iter().any(holds) {
            return Some(Fate::Replaced(index));
        }
        let mut holders: Vec<_> = slots.filter(holds).map(|slot| self.name(slot)).collect();
        holders.sort();
        Some(Fate::Held(holders))
    }
}
