//! The members that run with `etcd` in a terminal. One can join the cluster, or form another.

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

/// Returns the members of all running `etcd` commands.
pub(crate) fn all(sim: &Sim) -> Vec<Cluster> {
    sim.extension::<TerminalMembers>().0.borrow().clone()
}
