//! Where the cluster's etcd members run: in its own processes, or in terminals.

use crate::{World, guests};
use etcd_server::{Cluster, MemberStatus};
use std::cmp::Reverse;

/// The process and the disk of one member, which may be stopped.
#[derive(Clone)]
pub struct Slot {
    /// [`World::etcd`], or the group of an `etcd` command.
    pub etcd: Cluster,
    /// Its index in that group.
    pub index: usize,
}

impl Slot {
    /// Returns the name of the process.
    pub fn name(&self) -> String {
        self.etcd.process(self.index).name().to_owned()
    }

    /// Returns the cluster ID and the member ID of its last start, or zeros.
    pub fn ids(&self) -> (u64, u64) {
        (self.etcd.cluster_id(self.index), self.etcd.member_id(self.index))
    }

    /// Returns the position of its store in its history, now or when the member stopped.
    pub fn position(&self) -> sim::history::Position {
        self.etcd.position(self.index)
    }

    /// Reports whether a member is running in it.
    pub fn is_running(&self) -> bool {
        self.etcd.applied(self.index).is_some()
    }

    /// Returns the URL for `etcdctl --endpoints`. It is empty before the first start.
    pub fn client_url(&self) -> String {
        self.etcd.client_urls().swap_remove(self.index)
    }

    /// Returns the member's status without its log, if it is running.
    pub fn status(&self) -> Option<MemberStatus> {
        self.etcd.status(self.index, 0)
    }

    /// Calls `f` with the member's store, if it is running.
    pub fn with_store<T>(&self, f: impl FnOnce(&mvcc::Store) -> T) -> Option<T> {
        self.etcd.with_store(self.index, f)
    }

    /// Calls `f` with the rows in the member's database file, if it is running.
    pub fn with_backend<T>(&self, f: impl FnOnce(&mvcc::Backend) -> T) -> Option<T> {
        self.etcd.with_backend(self.index, f)
    }
}

impl World {
    /// Returns the slots of [`World::etcd`], followed by those of the members that have joined it from a terminal.
    pub fn slots(&self) -> Vec<Slot> {
        let mut slots: Vec<_> =
            (0..self.etcd().len()).map(|index| Slot { etcd: self.etcd().clone(), index }).collect();
        for guest in guests::all(self.sim()).into_iter().map(|etcd| Slot { etcd, index: 0 }) {
            // The same flags give a separate cluster with the same IDs, unless they take a stopped member's place.
            let is_copy = slots.iter().any(|slot| slot.ids() == guest.ids() && slot.is_running());
            if !is_copy && guest.ids().0 != 0 && slots.iter().any(|slot| slot.ids().0 == guest.ids().0) {
                slots.push(guest);
            }
        }
        slots
    }

    /// Returns the trace context of the request that created `revision` in the store of [`World::newest_member`].
    pub fn request_of_revision(&self, revision: i64) -> Option<sim::Ctx> {
        self.etcd().request_of_revision(self.newest_member()?.position(), revision)
    }

    /// Returns the running member with the highest applied index. Among equals, that is the leader or else the first.
    pub fn newest_member(&self) -> Option<Slot> {
        let rank = |Slot { etcd, index }: &Slot| Some((etcd.applied(*index)?, etcd.is_leader(*index)));
        self.slots().into_iter().min_by_key(|slot| Reverse(rank(slot))).filter(|slot| rank(slot).is_some())
    }
}
