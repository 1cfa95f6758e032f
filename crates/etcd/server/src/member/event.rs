//! Events inside a member that checkers observe. Upstream has no counterpart.

use super::Member;
use wire::raftpb::Entry;

/// Something that a member did. See [`crate::Cluster::observe`].
#[derive(Clone, Copy, Debug)]
pub enum MemberEvent<'a> {
    /// The member restarted from its disk.
    Recovered {
        /// An incomplete record was removed from the end of the WAL.
        torn_wal: bool,
        /// The backend contains entries that the WAL does not record as committed.
        backend_ahead: bool,
        /// A compaction was interrupted, and continues.
        compaction_pending: bool,
    },
    /// The apply loop reached a committed entry. After a restart, it reaches entries again.
    Applying(&'a Entry),
    /// A configuration change took effect.
    MembershipChanged {
        /// The log index of the change.
        index: u64,
        /// The members after the change.
        members: &'a [wire::etcdserverpb::Member],
    },
    /// The leader's entries replaced uncommitted ones.
    LogOverwritten,
    /// The WAL continues in a new segment, because the last one was full.
    WalSegmentCut,
    /// A snapshot from the leader replaced the backend.
    SnapshotInstalled,
    /// A compaction deleted its last rows.
    Compacted,
    /// A defragmented copy replaced the backend.
    Defragmented,
}

/// Receives a member's ID and its event.
pub(crate) type MemberObserver = Box<dyn Fn(u64, MemberEvent)>;

impl Member {
    pub(super) fn emit(&self, event: MemberEvent) {
        if let Some(observer) = &*self.shared.observer.borrow() {
            observer(self.id, event);
        }
    }
}
