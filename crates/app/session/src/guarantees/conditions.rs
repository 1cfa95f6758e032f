//! Observes the faults that the members have, whatever caused them, and clears them.

use cluster::World;
use protocol::Fault;
use protocol::query::guarantees::{Condition, MemberFault};
use sim::latency::FSYNC;
use sim::{LinkState, Process};

/// Returns the processes of the members.
pub fn members(world: &World) -> Vec<Process> {
    world.member_indexes().into_iter().map(|index| world.etcd().process(index)).collect()
}

/// Returns the fault that restores a member's disk.
pub fn normal_disk(process: &str) -> Fault {
    Fault::SlowDisk { process: process.into(), fsync: FSYNC.as_nanos() as u64 }
}

fn has_slow_disk(member: &Process) -> bool {
    member.sim().disk(member.name()).fsync_latency() > FSYNC
}

fn condition(member: &Process, all: &[Process]) -> Option<Condition> {
    let (net, name) = (member.sim().net(), member.name());
    let peers = || all.iter().map(Process::name).filter(|peer| *peer != name);
    let connected = peers().filter(|peer| !net.link(name, peer).cut && !net.link(peer, name).cut).count();
    let has_quorum =
        |peer: &str| all.iter().filter(|other| !net.link(peer, other.name()).cut).count() > all.len() / 2;
    // A cut link to a partitioned member is that member's fault.
    let is_bad = |peer: &str| match net.link(name, peer) {
        link if link.cut => has_quorum(peer),
        link => link != LinkState::default(),
    };
    let conditions = [
        (Condition::Stopped, !member.alive()),
        (Condition::Paused, member.paused()),
        (Condition::Partitioned, connected < all.len() / 2),
        (Condition::SlowDisk, has_slow_disk(member)),
        (Condition::BadLink, peers().any(is_bad) || net.hold_rules().iter().any(|rule| rule.from == name)),
    ];
    conditions.into_iter().find_map(|(condition, holds)| holds.then_some(condition))
}

/// Ends the periods in `faults` that are over, and adds those that have begun.
pub fn record(world: &World, faults: &mut Vec<MemberFault>) {
    let (all, now) = (members(world), world.sim().now().0);
    for member in &all {
        let current = condition(member, &all);
        let open = faults.iter_mut().rfind(|fault| fault.member == member.name() && fault.end.is_none());
        if open.as_ref().map(|fault| fault.condition) != current {
            open.into_iter().for_each(|fault| fault.end = Some(now));
            let member = member.name().to_owned();
            faults.extend(current.map(|condition| MemberFault { member, condition, start: now, end: None }));
        }
    }
}

/// Returns the actions that restore every member's process, disk and links.
pub fn clear_all(world: &World) -> Vec<Fault> {
    let (net, all) = (world.sim().net(), members(world));
    let release =
        |rule: sim::HoldRule| Fault::ReleaseMessages { from: rule.from, to: rule.to, kind: rule.kind };
    let mut actions: Vec<Fault> = net.hold_rules().into_iter().map(release).collect();
    for member in &all {
        let name = || member.name().to_owned();
        for peer in &all {
            let (link, to) = (net.link(member.name(), peer.name()), peer.name().to_owned());
            actions.extend(link.cut.then(|| Fault::Heal { from: name(), to: to.clone(), both: false }));
            let is_degraded = link.loss > 0 || !link.delay.is_zero();
            actions.extend(is_degraded.then(|| Fault::Link { from: name(), to, delay: 0, loss: 0 }));
        }
        actions.extend(has_slow_disk(member).then(|| normal_disk(member.name())));
        actions.extend(member.paused().then(|| Fault::Resume { process: name() }));
        actions.extend((!member.alive()).then(|| Fault::Restart { process: name() }));
    }
    actions
}
