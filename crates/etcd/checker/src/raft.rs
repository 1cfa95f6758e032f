//! Checks Raft's safety properties across successive samples of member status.

use ::raft::StateRole;
use etcd_server::{EntryView, MemberStatus};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A violation of a Raft invariant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum InvariantViolation {
    /// Election safety: at most one leader per term.
    #[error("term {term} has two leaders: {first:x} and {second:x}")]
    TwoLeaders {
        /// The term with two leaders.
        term: u64,
        /// The leader observed first.
        first: u64,
        /// The conflicting leader.
        second: u64,
    },
    /// A member's term decreased.
    #[error("member {0:x} went from term {1} back to {2}")]
    TermDecreased(u64, u64, u64),
    /// State machine safety: a committed entry never changes.
    #[error("index {index} is committed with term {first} and with term {second}")]
    CommittedEntryChanged {
        /// The index at which the logs differ.
        index: u64,
        /// The term seen first.
        first: u64,
        /// The conflicting term.
        second: u64,
    },
    /// Leader completeness: a leader has every entry committed in earlier terms.
    #[error("leader {leader:x} of term {term} lacks committed index {index}")]
    LeaderMissingEntry {
        /// The leader's member ID.
        leader: u64,
        /// The leader's term.
        term: u64,
        /// The committed index that is missing from the leader's log.
        index: u64,
    },
    /// A member's applied index exceeds its commit index.
    #[error("member {0:x} applied index {1} but its commit index is {2}")]
    AppliedAhead(u64, u64, u64),
}

/// Accumulates the leaders, terms and committed entries observed so far.
#[derive(Clone, Debug, Default)]
pub struct Observer {
    leaders: BTreeMap<u64, u64>,
    terms: BTreeMap<u64, u64>,
    /// By index, each entry and the term of the member that first reported it as committed.
    committed: BTreeMap<u64, (EntryView, u64)>,
}

impl Observer {
    /// Creates an observer with no samples.
    pub fn new() -> Observer {
        Observer::default()
    }

    /// Returns the number of committed entries observed.
    pub fn committed(&self) -> usize {
        self.committed.len()
    }

    /// Forgets the term of a member that has restarted, because the crash may have preceded its fsync.
    pub fn restarted(&mut self, id: u64) {
        self.terms.remove(&id);
    }

    /// Checks a sample against all earlier ones. Only the log entries included in each status are compared.
    pub fn observe<'a>(
        &mut self,
        members: impl IntoIterator<Item = &'a MemberStatus>,
    ) -> Result<(), InvariantViolation> {
        let members: Vec<&MemberStatus> = members.into_iter().collect();
        for m in &members {
            let term = self.terms.entry(m.id).or_default();
            if m.term < *term {
                return Err(InvariantViolation::TermDecreased(m.id, *term, m.term));
            }
            *term = m.term;
            if m.applied > m.commit {
                return Err(InvariantViolation::AppliedAhead(m.id, m.applied, m.commit));
            }
            if m.role == StateRole::Leader {
                let first = *self.leaders.entry(m.term).or_insert(m.id);
                if first != m.id {
                    return Err(InvariantViolation::TwoLeaders { term: m.term, first, second: m.id });
                }
            }
            for e in m.log.iter().filter(|e| e.index <= m.commit) {
                match self.committed.get(&e.index) {
                    Some((known, _)) if known != e => {
                        return Err(InvariantViolation::CommittedEntryChanged {
                            index: e.index,
                            first: known.term,
                            second: e.term,
                        });
                    }
                    Some(_) => {}
                    None => {
                        self.committed.insert(e.index, (e.clone(), m.term));
                    }
                }
            }
        }
        for m in members.iter().filter(|m| m.role == StateRole::Leader) {
            // An entry can commit in a later term than its own. The leaders in between need not have it.
            let earlier = self.committed.values().rev().find(|(_, term)| *term < m.term);
            let differs = |e: &EntryView| m.log.iter().any(|own| own.index == e.index && own != e);
            if let Some((e, _)) = earlier.filter(|(e, _)| e.index > m.last_index || differs(e)) {
                return Err(InvariantViolation::LeaderMissingEntry {
                    leader: m.id,
                    term: m.term,
                    index: e.index,
                });
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn member(id: u64, role: StateRole, term: u64, log: &[(u64, u64)], commit: u64) -> MemberStatus {
        let log: Vec<EntryView> = log
            .iter()
            .map(|(index, term)| EntryView {
                index: *index,
                term: *term,
                bytes: 0,
                is_lease_request: false,
                summary: String::new(),
                key: None,
                value: None,
            })
            .collect();
        MemberStatus {
            is_learner: false,
            name: format!("m{id}"),
            id,
            alive: true,
            paused: false,
            role,
            term,
            vote: 0,
            lead: 0,
            commit,
            applied: commit,
            first_index: 1,
            last_index: log.last().map_or(0, |e| e.index),
            consistent_index: 0,
            revision: 1,
            compact_revision: -1,
            election_timer: (0, 10),
            votes: 0,
            refusals: Default::default(),
            elected_in: 0,
            lead_transferee: 0,
            progress: vec![],
            log,
            db_size: (0, 0),
        }
    }

    #[test]
    fn detects_each_violation() {
        use StateRole::{Follower, Leader};
        let mut o = Observer::new();
        let log = [(1, 1), (2, 2)];
        assert_eq!(o.observe([&member(1, Leader, 2, &log, 2), &member(2, Follower, 2, &log, 1)]), Ok(()));
        assert_eq!(o.committed(), 2);
        let e = o.clone().observe([&member(2, Leader, 2, &log, 2)]);
        assert_eq!(e, Err(InvariantViolation::TwoLeaders { term: 2, first: 1, second: 2 }));
        let e = o.clone().observe([&member(1, Follower, 1, &log, 2)]);
        assert_eq!(e, Err(InvariantViolation::TermDecreased(1, 2, 1)));
        let e = o.clone().observe([&member(2, Follower, 3, &[(1, 1), (2, 3)], 2)]);
        assert_eq!(e, Err(InvariantViolation::CommittedEntryChanged { index: 2, first: 2, second: 3 }));
        let e = o.clone().observe([&member(2, Leader, 3, &log[..1], 1)]);
        assert_eq!(e, Err(InvariantViolation::LeaderMissingEntry { leader: 2, term: 3, index: 2 }));
        let ahead = MemberStatus { applied: 3, ..member(2, Follower, 3, &log, 2) };
        assert_eq!(o.observe([&ahead]), Err(InvariantViolation::AppliedAhead(2, 3, 2)));
    }

    #[test]
    fn a_deposed_leader_may_lack_an_older_entry_that_commits_later() {
        let current = member(1, StateRole::Leader, 4, &[(1, 1), (2, 2), (3, 2), (4, 4)], 4);
        let deposed = member(2, StateRole::Leader, 3, &[(1, 1), (2, 3)], 1);
        assert_eq!(Observer::new().observe([&current, &deposed]), Ok(()));
    }
}
