//! What an explanation needs to know besides the trace.

use cluster::{Slot, World};
use etcd_server::Cluster;
use protocol::query::Standing;
use sim::Sim;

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

impl<'a> Context<'a> {
    /// Describes a cluster that runs without a [`World`], as in a soak run.
    pub fn new(sim: &'a Sim, etcd: &'a Cluster) -> Context<'a> {
        Context { sim, etcd, world: None }
    }

    /// Returns the world, unless the cluster runs without one.
    pub fn world(self) -> Option<&'a World> {
        self.world
    }

    /// Returns the slots of the cluster's members.
    pub(crate) fn slots(self) -> Vec<Slot> {
        let own = || (0..self.etcd.len()).map(|index| Slot { etcd: self.etcd.clone(), index }).collect();
        self.world.map_or_else(own, World::slots)
    }

    /// Returns the names of the present voters.
    pub(crate) fn voters(self) -> Vec<String> {
        let Some(world) = self.world else { return self.slots().iter().map(Slot::name).collect() };
        let voters = world.roster().entries.into_iter().filter(|entry| entry.standing == Standing::Voter);
        voters.map(|entry| entry.name).collect()
    }
}
