//! Decides whose data the views show, and whether it is the latest.

use cluster::{Slot, World};
use etcd_server::Membership;
use protocol::query::{DataSource, Staleness, StoreCopy};
use std::collections::BTreeMap;

/// Describes the store that [`World::with_store`] reads.
pub fn of(world: &World) -> DataSource {
    let Some((slot, status)) = world.newest_member().and_then(|slot| Some((slot.clone(), slot.status()?)))
    else {
        let has_data =
            |index| !world.is_wal_removed(index) && world.etcd().membership_on_disk(index).is_some();
        return DataSource::Unavailable { on_disk: (0..world.etcd().len()).any(has_data) };
    };
    let copy = StoreCopy { member: status.name, revision: status.revision.unsigned_abs() };
    if !separate_clusters(world).is_empty() {
        DataSource::Stale(copy, Staleness::SeparateClusters)
    } else if !has_leader(world, &slot, status.term) {
        DataSource::Stale(copy, Staleness::NoLeader)
    } else if slot.etcd.applied_term(slot.index) != Some(status.term) {
        // It may lack writes that an earlier leader acknowledged (Raft paper, section 8).
        DataSource::Stale(copy, Staleness::NewLeader)
    } else {
        DataSource::Current(copy)
    }
}

/// Reports whether a leader and a quorum are running in a member's `term`, which rules out a later leader.
fn has_leader(world: &World, member: &Slot, term: u64) -> bool {
    let mut peers = world.slots();
    peers.retain(|peer| {
        peer.ids().0 == member.ids().0 && peer.status().is_some_and(|status| status.term == term)
    });
    let leaders = peers.iter().filter(|peer| peer.etcd.is_leader(peer.index));
    let mut configurations = leaders.filter_map(|leader| leader.etcd.conf_state(leader.index));
    configurations.any(|conf| {
        let in_term = conf.voters.iter().filter(|id| peers.iter().any(|peer| peer.ids().1 == **id));
        let has_member = conf.voters.iter().chain(&conf.learners).any(|id| *id == member.ids().1);
        has_member && in_term.count() > conf.voters.len() / 2
    })
}

/// Returns the ID and the running members of each cluster, smallest first, or nothing if they form only one.
pub fn separate_clusters(world: &World) -> Vec<(u64, Vec<String>)> {
    let running = running(world);
    let forks = forks(&running);
    let mut members: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for (position, slot) in running.iter().enumerate() {
        // Restores with the default flags give separate clusters that have the same cluster and member IDs.
        let copy = running[..position].iter().filter(|other| other.ids() == slot.ids()).count();
        let fork = forks.iter().position(|fork| fork.members.contains_key(&slot.ids().1));
        members.entry((slot.ids().0, copy, fork)).or_default().push(slot.name());
    }
    let mut clusters: Vec<_> = members.into_iter().map(|((id, ..), names)| (id, names)).collect();
    clusters.sort_by_key(|(_, names)| (names.len(), names.clone()));
    if clusters.len() > 1 { clusters } else { Vec::new() }
}

/// Reports whether `--force-new-cluster` has split a cluster whose other members still run.
pub fn is_forced_apart(world: &World) -> bool {
    !forks(&running(world)).is_empty()
}

fn running(world: &World) -> Vec<Slot> {
    world.slots().into_iter().filter(|slot| slot.etcd.applied(slot.index).is_some()).collect()
}

/// Returns the configurations that have dropped running members without a quorum's consent. They keep the cluster ID.
///
/// A member that Raft has removed may not know it yet. But then it is behind, and such members cannot form a quorum.
fn forks(running: &[Slot]) -> Vec<Membership> {
    let known = running.iter().filter_map(|slot| Some((slot, slot.etcd.applied_membership(slot.index)?)));
    let known: Vec<_> = known.collect();
    let applied = |slot: &Slot| slot.status().map(|status| status.applied.max(status.consistent_index));
    let is_fork = |(slot, own): &&(&Slot, Membership)| {
        let unaware = || {
            known.iter().filter(|(peer, theirs)| {
                let (cluster, id) = peer.ids();
                cluster == slot.ids().0 && own.removed.contains(&id) && theirs.members.contains_key(&id)
            })
        };
        unaware().any(|(peer, theirs)| {
            let votes = theirs.voters().filter(|voter| unaware().any(|(other, _)| other.ids().1 == voter.id));
            votes.count() > theirs.voters().count() / 2 || applied(peer) >= applied(slot)
        })
    };
    known.iter().filter(is_fork).map(|(_, membership)| membership.clone()).collect()
}
