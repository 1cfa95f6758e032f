//! Folds the members' logs into a few aligned columns.
//!
//! ```text
//!         1–373        374, your write   375–379
//!   m1    373 entries  purple            5 entries
//!   m3    373 entries  missing           missing
//! ```

use std::collections::BTreeSet;

use predict::entry_state::EntryState;
use predict::network::Network;
use protocol::explanation::Explanation;
use protocol::query::raft::{Replica, Replication, UserWrite};
use protocol::query::{Entry, Member, Standing};
use trace::Phase;

use crate::views::overview::token::{TokenKind, Tokens};

/// An inclusive range of indexes.
pub type Column = (u64, u64);

/// Covers the logs with at most `limit` columns, or with the three that the user's write needs.
///
/// Only lasting differences start a column, so that entries on their way do not move the others.
pub fn columns(network: Network, replication: &Replication, limit: usize) -> Vec<Column> {
    let members = &network.cluster.members;
    let write = replication.write.as_ref().map(|write| write.entry.index).filter(|index| *index > 0);
    let end = members.iter().map(|m| m.last_index).chain(write).max().unwrap_or(0);
    let alone = |index: u64| [index, index + 1];
    let cover = |starts: &BTreeSet<u64>| -> Vec<Column> {
        let starts = || starts.iter().copied().filter(|start| (1..=end).contains(start));
        starts().zip(starts().skip(1).map(|next| next - 1).chain([end])).collect()
    };
    let mut starts: BTreeSet<u64> = write.into_iter().flat_map(alone).chain([1]).collect();
    // The same index holds unrelated entries in separate clusters.
    if !network.cluster.separate_clusters().is_empty() {
        return cover(&starts);
    }
    let leader = members.iter().find(|m| network.keeps_leadership(m));
    let behind = || members.iter().filter(|m| leader.is_none() || network.leader_of(m).is_none());
    let puts: BTreeSet<_> =
        members.iter().flat_map(|m| &m.log).filter(|e| e.value.is_some()).map(|e| e.index).collect();
    // The most telling come first.
    let wanted = (behind()
        .flat_map(|m| m.log.iter().filter(|e| e.value.is_some() && e.index > m.commit).take(1)))
    .map(|entry| alone(entry.index))
    .chain(replication.members.iter().filter_map(|replica| Some([first_conflict(replication, replica)?; 2])))
    .chain(replication.overwritten.iter().rev().map(|write| alone(write.entry.index)))
    .chain(behind().map(|m| [m.last_index + 1; 2]))
    .chain(puts.into_iter().rev().map(alone))
    .chain(
        leader
            .and_then(|m| replication.replica(&m.name)?.terms.iter().skip(2).last())
            .map(|term| [term.first; 2]),
    );
    for added in wanted {
        let more = starts.iter().copied().chain(added).collect();
        if cover(&more).len() <= limit {
            starts = more;
        }
    }
    cover(&starts)
}

/// Returns the first index of a log whose entry can never be committed, because another member has committed a
/// different one there, or one of a later term before it.
fn first_conflict(replication: &Replication, replica: &Replica) -> Option<u64> {
    let committed = replication.members.iter().flat_map(|peer| {
        let ranges = peer.terms.iter().filter(|range| range.first <= peer.highest_commit);
        ranges.map(|range| (range.term, range.first, range.last.min(peer.highest_commit)))
    });
    let conflicts = committed.flat_map(|(term, first, last)| {
        replica.terms.iter().filter_map(move |own| {
            let index = own.first.max(first);
            let differs = own.term < term || (own.term > term && index <= last);
            (differs && index <= own.last).then_some(index)
        })
    });
    conflicts.min()
}

/// What a member has of a column.
#[derive(Clone, Debug, PartialEq)]
pub enum Cell<'a> {
    /// Nothing.
    Missing,
    /// Its log is that of another cluster.
    Foreign,
    /// It has applied the entries up to this index, and discarded them.
    Snapshot(u64),
    /// Entries in its log.
    Entries(Entries<'a>),
}

/// Consecutive entries of one log.
#[derive(Clone, Debug, PartialEq)]
pub struct Entries<'a> {
    /// Their indexes. Any earlier ones of the column are in a snapshot, and any later ones are missing.
    pub range: Column,
    /// The terms of the first and the last.
    pub terms: (u64, u64),
    /// The state of the last.
    pub state: EntryState,
    /// The index of the last that is committed, if any is.
    pub committed_to: Option<u64>,
    /// Whether the last will be overwritten.
    pub conflicts: bool,
    /// The entry, if the column has only one and it is known.
    pub entry: Option<&'a Entry>,
    /// Whether that is the user's write.
    pub is_write: bool,
    /// The user's write that this entry has replaced in this log.
    pub replaced: Option<&'a UserWrite>,
}

/// Returns what a member has of a column.
pub fn cell<'a>(
    network: Network,
    replication: &'a Replication,
    m: &'a Member,
    (first, last): Column,
) -> Cell<'a> {
    let Some(replica) = replication.replica(&m.name) else { return Cell::Missing };
    if replica.is_foreign {
        return Cell::Foreign;
    }
    let overlapping = || replica.terms.iter().filter(|range| range.first <= last && range.last >= first);
    let Some((oldest, newest)) = overlapping().next().zip(overlapping().next_back()) else {
        let discarded = replica.terms.first().map_or(m.commit, |range| range.first - 1);
        return if discarded >= first { Cell::Snapshot(discarded.min(last)) } else { Cell::Missing };
    };
    let range = (oldest.first.max(first), newest.last.min(last));
    let is_shared = network.cluster.separate_clusters().is_empty() && m.standing != Standing::Outsider;
    let state = |index| match replica.term_at(index) {
        Some(term) if is_shared => EntryState::of(replication, m, index, term),
        _ if index <= m.commit => EntryState::Committed,
        _ => EntryState::Uncommitted,
    };
    let unconfirmed = range.0.max(m.commit + 1)..=range.1;
    let first_uncommitted = unconfirmed.into_iter().find(|index| state(*index) == EntryState::Uncommitted);
    let is_this = |entry: &&Entry| first == last && (entry.index, entry.term) == (first, newest.term);
    let held = replication.write.as_ref().filter(|write| write.holders.contains(&m.name));
    let write = held.map(|write| &write.entry).filter(is_this);
    let was_here = |write: &&UserWrite| {
        (first, last) == (write.entry.index, first) && write.leader.as_ref() == Some(&m.name)
    };
    Cell::Entries(Entries {
        range,
        terms: (oldest.term, newest.term),
        state: state(range.1),
        committed_to: Some(first_uncommitted.map_or(range.1, |index| index - 1))
            .filter(|index| *index >= range.0),
        conflicts: is_shared
            && state(range.1) == EntryState::Uncommitted
            && first_conflict(replication, replica).is_some_and(|index| index <= range.1),
        entry: write.or_else(|| m.log.iter().chain(&replica.entry_at_write).find(is_this)),
        is_write: write.is_some(),
        replaced: replication.overwritten.iter().find(was_here),
    })
}

/// Returns the followed value of a request, as its log entry has it: as text, unless that is encrypted.
pub fn written_value(explanation: &Explanation) -> Option<String> {
    let tokens = Tokens { explanation, field: explanation.followed.as_deref() };
    let logged = tokens.value(Phase::Replicate)?;
    let text = tokens
        .head(Phase::Admission, 8)
        .filter(|text| text.kind == TokenKind::Value && logged.kind == text.kind);
    Some(match (text, tokens.name()) {
        (Some(value), Some(name)) => format!("{name}: {}", value.text),
        _ => logged.text,
    })
}

/// Returns the value that an entry puts, or else the end of its key, or else its summary.
pub fn label(entry: &Entry) -> &str {
    let name = entry.key.as_deref().and_then(|key| key.rsplit('/').find(|part| !part.is_empty()));
    entry.value.as_deref().or(name).unwrap_or(&entry.summary)
}
