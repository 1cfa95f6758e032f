//! Members of the cluster that it does not start itself: those run with `etcd` in a terminal, and those that were
//! added but are not running. They count towards the quorum like any other.

use crate::World;
use etcd_server::Cluster;
use sim::Sim;
use std::cell::RefCell;

/// The running `etcd` commands of a simulation. Each has a [`Cluster`] with one slot.
#[derive(Default)]
struct TerminalMembers(RefCell<Vec<Cluster>>);

/// Returns a slot for the member `name`, in a process called `NAME@N` that no other command is using.
pub(crate) fn register(sim: &Sim, name: &str) -> Cluster {
    let all = sim.extension::<TerminalMembers>();
    let is_free = |process: &String| all.0.borrow().iter().all(|etcd| etcd.process(0).name() != process);
    let etcd = Cluster::new(sim);
    etcd.add_slot(&(1..).map(|n| format!("{name}@{n}")).find(is_free).unwrap_or_default());
    all.0.borrow_mut().push(etcd.clone());
    etcd
}

/// Frees the process of a command that has ended.
pub(crate) fn unregister(etcd: &Cluster) {
    let process = etcd.process(0);
    let all = process.sim().extension::<TerminalMembers>();
    all.0.borrow_mut().retain(|other| other.process(0).name() != process.name());
}

/// A member of the cluster that has no slot in [`World::etcd`].
pub struct Guest {
    /// The name of its process. Without one, its member name or, if it has never started, its ID in hexadecimal.
    pub name: String,
    /// The member ID.
    pub id: u64,
    /// Whether it is a learner.
    pub is_learner: bool,
    /// The member is slot 0 of this cluster while its command runs.
    pub etcd: Option<Cluster>,
}

impl World {
    /// Returns the guests in the order of their IDs, as far as a running member knows them.
    pub fn guests(&self) -> Vec<Guest> {
        let (etcd, terminals) = (self.etcd(), self.sim().extension::<TerminalMembers>());
        let Some((cluster_id, mut members)) = etcd.membership() else { return Vec::new() };
        for index in self.member_indexes() {
            // A replacement takes over the slot of the member whose peer URLs it has.
            let urls = etcd.config(index).map(|config| config.advertise_peer_urls.clone());
            members.retain(|member| {
                member.id != etcd.member_id(index) && Some(&member.peer_urls) != urls.as_ref()
            });
        }
        let guests = members.into_iter().map(|member| {
            let runs =
                |other: &&Cluster| (other.cluster_id(0), other.member_id(0)) == (cluster_id, member.id);
            let etcd = terminals.0.borrow().iter().find(runs).cloned();
            let name = match &etcd {
                Some(etcd) => etcd.process(0).name().to_owned(),
                None if member.name.is_empty() => format!("{:x}", member.id),
                None => member.name,
            };
            Guest { name, id: member.id, is_learner: member.is_learner, etcd }
        });
        guests.collect()
    }
}
