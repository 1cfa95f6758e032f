//! Decides whose data the views show, and whether it is the latest.

use cluster::{ApiServerSupervisor, Slot, World};
use protocol::query::{DataSource, Staleness, StoreCopy};
use sim::history::{Relation, Seen};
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
        // A leader that has been removed leads until it exits.
        let has_member = member.etcd.is_leader(member.index)
            || conf.voters.iter().chain(&conf.learners).any(|id| *id == member.ids().1);
        has_member && in_term.count() > conf.voters.len() / 2
    })
}

/// Returns the ID and the running members of each cluster, smallest first, or nothing if they form only one.
pub fn separate_clusters(world: &World) -> Vec<(u64, Vec<String>)> {
    let running = running(world);
    let mut members: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for (position, slot) in running.iter().enumerate() {
        // `etcdutl snapshot restore` without --initial-cluster, run for each member, gives all the same IDs.
        let copy = running[..position].iter().filter(|other| other.ids() == slot.ids()).count();
        members
            .entry((slot.ids().0, copy, left_behind(world, slot, &running)))
            .or_default()
            .push(slot.name());
    }
    let mut clusters: Vec<_> = members.into_iter().map(|((id, ..), names)| (id, names)).collect();
    clusters.sort_by_key(|(_, names)| (names.len(), names.clone()));
    if clusters.len() > 1 { clusters } else { Vec::new() }
}

/// Reports whether `--force-new-cluster` has split a cluster whose other members still run.
pub fn is_forced_apart(world: &World) -> bool {
    let running = running(world);
    running.iter().any(|slot| !left_behind(world, slot, &running).is_empty())
}

/// Reports whether `--force-new-cluster` has dropped a member that still runs from the log of `slot`.
pub(crate) fn has_dropped_a_running_member(world: &World, slot: &Slot) -> bool {
    !dropped(world, slot, &running(world)).is_empty()
}

/// Reports whether two members last ran in different clusters: with different IDs, or split by `--force-new-cluster`.
pub fn are_apart(world: &World, a: &Slot, b: &Slot) -> bool {
    let has_dropped =
        |a: &Slot, b: &Slot| world.sim().histories().dropped_members(a.position()).contains(&b.ids().1);
    a.ids().0 != b.ids().0 || has_dropped(a, b) || has_dropped(b, a)
}

/// Returns those of `running` that `--force-new-cluster` has dropped from the log of `slot`.
fn dropped<'a>(world: &World, slot: &Slot, running: &'a [Slot]) -> Vec<&'a Slot> {
    let dropped = world.sim().histories().dropped_members(slot.position());
    running.iter().filter(|other| other.ids().0 == slot.ids().0 && dropped.contains(&other.ids().1)).collect()
}

fn running(world: &World) -> Vec<Slot> {
    world.slots().into_iter().filter(Slot::is_running).collect()
}

/// Returns the names of the running members that `--force-new-cluster` has dropped from the log of `slot`. Both sides
/// keep the cluster ID.
///
/// They count as a cluster only if they have a quorum, or entries of their own. One that is merely started again after
/// the recovery is about to learn of its removal and exit.
fn left_behind(world: &World, slot: &Slot, running: &[Slot]) -> Vec<String> {
    let histories = world.sim().histories();
    let others = dropped(world, slot, running);
    let goes_on = |other: &&Slot| {
        let voters = other.etcd.conf_state(other.index).unwrap_or_default().voters;
        others.iter().filter(|peer| voters.contains(&peer.ids().1)).count() > voters.len() / 2
            || histories.relation(slot.position(), other.position()) != Relation::Continues
    };
    if others.iter().any(goes_on) { others.iter().map(|other| other.name()).collect() } else { Vec::new() }
}

/// Reports whether a cache has data of a history that the store of [`World::with_store`] has left.
pub fn has_left(world: &World, seen: Seen) -> bool {
    world.newest_member().is_some_and(|slot| match seen.relation(slot.position(), world.sim().histories()) {
        Relation::Continues | Relation::Behind | Relation::Inherits => false,
        // After a reload, a member that has not heard from the others yet is unrelated to them.
        Relation::Unrelated => of(world).is_current(),
        Relation::Diverged => true,
    })
}

/// Reports whether a running API server has a watch cache that has watched across a restore, and so stays wrong.
pub fn has_missed_restore(world: &World, server: &ApiServerSupervisor) -> bool {
    let compacted = world.with_store(mvcc::Store::compact_revision).unwrap_or(0);
    let registries = server.with_server(|server| server.registries()).unwrap_or_default();
    let caches = registries.iter().filter_map(|registry| registry.storage.cacher.as_ref());
    let mut seen: Vec<_> = caches.filter(|cache| cache.ready()).map(|cache| cache.seen()).collect();
    seen.dedup();
    // After `--bump-revision --mark-compacted`, etcd cancels the watch, and the cache lists again.
    seen.into_iter().any(|seen| (seen.is_mixed || seen.revision + 1 >= compacted) && has_left(world, seen))
}
