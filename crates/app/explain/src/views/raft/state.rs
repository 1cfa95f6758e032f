//! Reads the members' Raft state, for both fault injection and queries.

use cluster::Slot;
use indexmap::IndexMap;
use protocol::query::raft::TermRange;
use protocol::query::{Entry, Member};

/// How many entries of a member's log are reported.
pub const MAX_LOG_ENTRIES: u64 = 40;

/// The keys that nodes, controllers and API servers renew every few seconds.
const LEASE_PREFIXES: [&str; 2] = ["/registry/leases/", "/registry/masterleases/"];

/// Identifies a log entry in all members.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct EntryId {
    /// Its position in the log.
    pub index: u64,
    /// The term in which it was proposed.
    pub term: u64,
}

/// What is known of members that may be stopped, by the name of their slot. The session updates it as they stop and
/// start.
#[derive(Default)]
pub struct StoppedMembers {
    /// What the WAL of each member held when it last was not running.
    pub wals: IndexMap<String, Persisted>,
    /// The last entry that each member had committed before a fault.
    pub committed: IndexMap<String, EntryId>,
}

/// The Raft state in a member's WAL.
#[derive(Default)]
pub struct Persisted {
    /// Its hard state, and the end of its log.
    pub member: Member,
    /// The terms in its log.
    pub terms: Vec<TermRange>,
}

/// Converts a log entry for the page.
pub fn entry(e: &etcd_server::EntryView) -> Entry {
    let renews = |key: &String| LEASE_PREFIXES.iter().any(|prefix| key.starts_with(prefix));
    Entry {
        is_lease: e.is_lease_request || e.key.as_ref().is_some_and(renews),
        index: e.index,
        term: e.term,
        summary: e.summary.clone(),
        key: e.key.clone(),
        value: e.value.clone(),
        size: e.bytes as u32,
    }
}

/// Reads the WAL of a member that is not running.
pub fn read_wal(slot: &Slot) -> Option<Persisted> {
    let (state, log) = slot.etcd.read_wal(slot.index, usize::MAX)?;
    let latest = &log[log.len().saturating_sub(MAX_LOG_ENTRIES as usize)..];
    let member = Member {
        term: state.term,
        vote: state.vote,
        commit: state.commit,
        first_index: latest.first().map_or(0, |e| e.index),
        last_index: latest.last().map_or(0, |e| e.index),
        log: latest.iter().map(entry).collect(),
        ..Member::default()
    };
    let first = log.first().map_or(1, |e| e.index);
    let terms = term_ranges(first, member.last_index, |index| log[(index - first) as usize].term);
    Some(Persisted { member, terms })
}

/// Splits a log by term. Terms never decrease along a log, so each boundary is found by binary search.
pub fn term_ranges(mut first: u64, end: u64, term_at: impl Fn(u64) -> u64) -> Vec<TermRange> {
    let mut ranges = Vec::new();
    while first <= end {
        let term = term_at(first);
        let (mut last, mut limit) = (first, end);
        while last < limit {
            let middle = (last + limit).div_ceil(2);
            if term_at(middle) == term { last = middle } else { limit = middle - 1 }
        }
        ranges.push(TermRange { term, first, last });
        first = last + 1;
    }
    ranges
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn splits_a_log_by_term() {
        let terms = [0, 1, 1, 2, 5, 5, 5];
        let ranges = term_ranges(2, 6, |index| terms[index as usize]);
        let ranges: Vec<_> = ranges.iter().map(|r| (r.term, r.first, r.last)).collect();
        assert_eq!(ranges, [(1, 2, 2), (2, 3, 3), (5, 4, 6)]);
        assert!(term_ranges(7, 6, |_| 0).is_empty());
    }
}
