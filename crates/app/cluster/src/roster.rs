//! Decides who is a voter, a learner or removed, from the configuration that one member has applied.
//!
//! Processes and manifests cannot tell: a removed member keeps its manifest, and an added one counts towards the quorum
//! before it has a process.

use crate::{Slot, World};
use cluster_types::status::Standing;
use collect::CollectTree;
use etcd_server::{MemberInfo, Membership};
use std::cmp::Reverse;

/// Every member of the configuration, and every etcd process of the cluster.
pub struct Roster {
    /// The member whose configuration this is; `None` if no process or disk has one.
    pub according_to: Option<String>,
    /// The cluster's own processes, and then the other members by ID.
    pub entries: Vec<RosterEntry>,
}

/// A member, a process, or both.
pub struct RosterEntry {
    /// The name of its process. Without one, its member name or, if it has never started, its ID in hexadecimal.
    pub name: String,
    /// The member ID, or 0.
    pub id: u64,
    /// Its place in the configuration.
    pub standing: Standing,
    /// Where it runs, if it has a process.
    pub slot: Option<Slot>,
}

fn standing(member: &MemberInfo) -> Standing {
    if member.is_learner { Standing::Learner } else { Standing::Voter }
}

/// Reports whether `member` was added for a slot in which it has not started yet, as a replacement is.
fn awaits(slot: &Slot, member: &MemberInfo) -> bool {
    match slot.etcd.config(slot.index) {
        Some(config) => {
            config.advertise_peer_urls == member.peer_urls && slot.etcd.applied(slot.index).is_none()
        }
        None => slot.name() == member.name,
    }
}

/// Returns the configuration that a running member's Raft node uses.
///
/// That is the one in its database, unless a crash has lost the commit index of a change that the database has. The
/// node then needs a quorum of the earlier configuration to commit the change again.
fn in_raft(slot: &Slot) -> Option<Membership> {
    let (mut known, status) = slot.etcd.applied_membership(slot.index).zip(slot.status())?;
    let conf = slot.etcd.conf_state(slot.index)?;
    if (status.commit..status.consistent_index).contains(&status.applied) && !conf.voters.is_empty() {
        let member = |&id| {
            let info = known.members.get(&id).cloned().unwrap_or_default();
            (id, MemberInfo { id, is_learner: conf.learners.contains(&id), ..info })
        };
        known.members = conf.voters.iter().chain(&conf.learners).map(member).collect_tree();
    }
    Some(known)
}

impl World {
    /// Returns the configuration of the newest running member, or else the newest on a disk.
    fn configuration(&self) -> Option<(Slot, Membership)> {
        let running = self.newest_member().and_then(|slot| Some((slot.clone(), in_raft(&slot)?)));
        // A member that is joining has none yet.
        running.filter(|(_, known)| !known.members.is_empty()).or_else(|| {
            let etcd = self.etcd();
            let on_disk = (0..etcd.len()).filter_map(|index| Some((index, etcd.membership_on_disk(index)?)));
            let (index, (_, known)) = on_disk
                .filter(|(_, (_, known))| !known.members.is_empty())
                .min_by_key(|(_, (applied, _))| Reverse(*applied))?;
            Some((Slot { etcd: etcd.clone(), index }, known))
        })
    }

    /// Lists the members. Each one in the configuration has exactly one entry.
    pub fn roster(&self) -> Roster {
        let (source, known) = self.configuration().unzip();
        let Membership { mut members, removed, .. } = known.unwrap_or_default();
        let slots = self.slots();
        let mut entries = Vec::new();
        let guests = &slots[self.etcd().len()..];
        for own in self.member_indexes().into_iter().map(|index| &slots[index]) {
            // Someone may have started the member by hand instead.
            let slot = guests.iter().find(|guest| guest.ids() == own.ids()).unwrap_or(own);
            let (name, (cluster_id, id)) = (slot.name(), slot.ids());
            let belongs = source.as_ref().is_some_and(|source| {
                source.ids().0 == cluster_id && (source.ids().1 != id || source.name() == name)
            });
            let has_slot = |member: &MemberInfo| {
                slots.iter().any(|other| other.ids().1 == member.id && other.name() != name)
            };
            let awaited = || members.values().find(|member| awaits(slot, member) && !has_slot(member));
            let member = members.get(&id).filter(|_| belongs).or_else(awaited).map(|member| member.id);
            let (id, standing) = match member.and_then(|id| members.remove(&id)) {
                Some(member) => (member.id, standing(&member)),
                None if removed.contains(&id) => (id, Standing::Removed),
                None => (id, Standing::Outsider),
            };
            entries.push(RosterEntry { name, id, standing, slot: Some(slot.clone()) });
        }
        for member in members.values() {
            let slot = guests.iter().find(|slot| slot.ids().1 == member.id).cloned();
            let is_taken = entries.iter().any(|entry| entry.name == member.name);
            let name = match &slot {
                Some(slot) => slot.name(),
                None if member.name.is_empty() || is_taken => format!("{:x}", member.id),
                None => member.name.clone(),
            };
            entries.push(RosterEntry { name, id: member.id, standing: standing(member), slot });
        }
        Roster { according_to: source.map(|slot| slot.name()), entries }
    }
}
