//! Decides whether an entry in a member's log is committed.
//!
//! That is a property of the entry, and a member's own commit index is only what the member knows of it. A follower
//! learns it from the leader's next message, and a crash can lose it.

use protocol::query::raft::{Replica, Replication};
use protocol::query::{Member, RaftRole};

/// The state of an entry in one member's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryState {
    /// No election can undo it.
    Committed,
    /// It is committed, but the commit index of this running member has not reached it.
    CommitPending,
    /// It may still be overwritten.
    Uncommitted,
}

impl EntryState {
    /// Returns the state of the entry with this index and term, which `member` has.
    pub fn of(replication: &Replication, member: &Member, index: u64, term: u64) -> EntryState {
        // Entries of one term come from one leader's log, so committing one of them commits the earlier ones too
        // (Raft paper, section 5.3). This still works after those have been compacted.
        let has_committed = |replica: &Replica| {
            let of_term = replica.terms.iter().find(|range| range.term == term);
            of_term.is_some_and(|range| range.last.min(replica.highest_commit) >= index.max(range.first))
        };
        if index <= member.commit {
            EntryState::Committed
        } else if !replication.members.iter().any(has_committed) {
            EntryState::Uncommitted
        } else if member.role == RaftRole::Stopped {
            EntryState::Committed
        } else {
            EntryState::CommitPending
        }
    }
}

#[cfg(test)]
mod tests {
    use super::EntryState::*;
    use super::*;
    use protocol::query::raft::TermRange;

    /// Returns the state of entry 10 of term 2 in a member whose commit index is 9. The other member has committed up
    /// to `highest_commit`, in a log of `(term, first, last)`.
    fn state(role: RaftRole, highest_commit: u64, log: &[(u64, u64, u64)]) -> EntryState {
        let terms = log.iter().map(|&(term, first, last)| TermRange { term, first, last }).collect();
        let members = vec![Replica { terms, highest_commit, ..Replica::default() }];
        let member = Member { role, commit: 9, ..Member::default() };
        EntryState::of(&Replication { members, ..Replication::default() }, &member, 10, 2)
    }

    #[test]
    fn a_committed_entry_is_never_shown_as_uncommitted() {
        assert_eq!(state(RaftRole::Stopped, 10, &[(2, 1, 10)]), Committed);
        assert_eq!(state(RaftRole::Follower, 10, &[(2, 1, 10)]), CommitPending);
        assert_eq!(state(RaftRole::Stopped, 60, &[(2, 50, 55), (3, 56, 60)]), Committed, "compacted");
    }

    #[test]
    fn another_entry_at_the_index_does_not_commit_it() {
        assert_eq!(state(RaftRole::Stopped, 9, &[(2, 1, 10)]), Uncommitted);
        assert_eq!(state(RaftRole::Stopped, 12, &[(2, 1, 9), (3, 10, 12)]), Uncommitted);
    }
}
