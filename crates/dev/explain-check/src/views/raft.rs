//! The members and the quorum are those of the named member's Raft node, and the pinned write agrees with its outcome.
//! Each cell of the figure, and the headline, agree with the members' logs.

use super::{Evidence, Screens, check_headline};
use crate::verdict::Verdict;
use i18n::headline;
use page_state::views::raft::logs::{self, Cell, Column, Entries};
use predict::entry_state::EntryState;
use predict::network::Outlook;
use predict::situation::Situation;
use protocol::explanation::Outcome;
use protocol::query::raft::{UserWrite, WriteState};
use protocol::query::{Cluster, Member, RaftRole, Standing};
use std::collections::BTreeSet;

pub fn check(evidence: &Evidence, screens: &Screens) -> Verdict {
    let (cluster, write) = (&screens.cluster, screens.replication.write.as_ref());
    membership(evidence, cluster)?;
    let latest =
        screens.requests.iter().find(|(path, _)| path.request.write).map(|(path, _)| path.request.trace);
    let is_split = !cluster.separate_clusters().is_empty();
    ensure!(
        is_split || write.map(|write| write.trace) >= latest,
        "an earlier write than the user's last is shown"
    );
    write.map_or(Ok(()), |write| pinned(evidence, screens, write))?;
    for limit in [3, 5] {
        figure(evidence, screens, limit)?;
    }
    situation(evidence, screens)?;
    check_headline(None, |t| Some(headline::raft(t, screens.network(), &screens.replication)))
}

/// Returns the term of an entry in a member's log, or in its WAL if it is stopped.
fn term_at(evidence: &Evidence, name: &str, index: u64) -> Option<u64> {
    let slot = super::slot(evidence.world, name)?;
    if slot.status().is_some() {
        return slot.etcd.log_entry(slot.index, index).map(|entry| entry.term);
    }
    let is_removed = evidence.world.member_index(name).is_some_and(|i| evidence.world.is_wal_removed(i));
    let (_, log) = slot.etcd.read_wal(slot.index, usize::MAX).filter(|_| !is_removed)?;
    log.iter().find(|entry| entry.index == index).map(|entry| entry.term)
}

fn figure(evidence: &Evidence, screens: &Screens, limit: usize) -> Verdict {
    let columns = logs::columns(screens.network(), &screens.replication, limit);
    let end = columns
        .iter()
        .try_fold(0, |end, (first, last)| (*first == end + 1 && first <= last).then_some(*last));
    let longest = screens.cluster.members.iter().map(|m| m.last_index).max();
    ensure!(
        columns.len() <= limit && end.is_some() && end >= longest,
        "{columns:?} for logs up to {longest:?}"
    );
    for m in &screens.cluster.members {
        for &column in &columns {
            let cell = logs::cell(screens.network(), &screens.replication, m, column);
            let has = |index| term_at(evidence, &m.name, index).is_some();
            let is_true = match &cell {
                Cell::Missing => !has(column.0) && !has(column.1),
                Cell::Foreign => m.role == RaftRole::Stopped && has_left(evidence, screens, m),
                Cell::Snapshot(last) => !has(column.0) && !has(*last) && *last <= m.commit,
                Cell::Entries(entries) => {
                    are_in_log(evidence, m, column, entries) && is_marked(evidence, screens, m, entries)
                }
            };
            ensure!(is_true, "{} is shown with {cell:?} in {column:?}", m.name);
        }
    }
    Ok(())
}

/// A member leaves the cluster with its log only through a restore or `--force-new-cluster`.
fn has_left(evidence: &Evidence, screens: &Screens, m: &Member) -> bool {
    let slot = |m: &Member| super::slot(evidence.world, &m.name);
    let is_forced = |m| {
        slot(m)
            .is_some_and(|slot| !evidence.world.sim().histories().dropped_members(slot.position()).is_empty())
    };
    screens.cluster.members.iter().any(|peer| {
        let terms = [m, peer].map(|member| term_at(evidence, &member.name, m.commit.min(peer.commit)));
        let ids = [m, peer].map(|member| slot(member).map(|slot| slot.ids().0));
        is_forced(peer) || [terms, ids].iter().any(|pair| matches!(pair, [Some(a), Some(b)] if a != b))
    })
}

fn are_in_log(evidence: &Evidence, m: &Member, column: Column, entries: &Entries) -> bool {
    let (term, (first, last)) = (|index| term_at(evidence, &m.name, index), entries.range);
    (term(first), term(last)) == (Some(entries.terms.0), Some(entries.terms.1))
        && (first == column.0 || term(first - 1).is_none())
        && (last == column.1 || term(last + 1).is_none())
}

/// An entry has the mark if its member has committed it, and then no other member has committed a different one. One
/// that is said to conflict is not in the log of a leader that can commit.
fn is_marked(evidence: &Evidence, screens: &Screens, m: &Member, entries: &Entries) -> bool {
    let same = |peer: &str, index| {
        term_at(evidence, peer, index).map(|term| Some(term) == term_at(evidence, &m.name, index))
    };
    let (first, last) = entries.range;
    let marked = entries.committed_to.unwrap_or(first - 1);
    let are_peers = m.is_member() && screens.cluster.separate_clusters().is_empty();
    let mut peers = screens
        .cluster
        .members
        .iter()
        .filter(|peer| are_peers && peer.is_member() && peer.role != RaftRole::Stopped);
    let leader_has_last = match screens.network().outlook() {
        Outlook::Commits { leader, .. } => same(&leader, last) == Some(true),
        _ => false,
    };
    marked >= m.commit.min(last)
        && (marked == last) == (entries.state != EntryState::Uncommitted)
        && !(entries.conflicts && leader_has_last)
        && peers.all(|peer| {
            let contradicts =
                marked >= first && peer.commit >= marked && same(&peer.name, marked) == Some(false);
            let is_missed =
                marked < last && peer.commit > marked && same(&peer.name, marked + 1) == Some(true);
            !contradicts && !is_missed
        })
}

fn situation(evidence: &Evidence, screens: &Screens) -> Verdict {
    let write = screens.replication.write.as_ref().map(|write| &write.entry);
    let has_write =
        |name: &str| write.is_some_and(|entry| term_at(evidence, name, entry.index) == Some(entry.term));
    let status = |name: &str| super::slot(evidence.world, name)?.status();
    let position = |m: &Member| (term_at(evidence, &m.name, m.last_index), m.last_index);
    // Each of the winners has a log that is as new as those of a quorum.
    let can_win = |m: &&Member| {
        let is_behind = |peer: &&Member| position(m).0.is_none() || position(peer) <= position(m);
        screens.cluster.voters().filter(is_behind).count() >= screens.cluster.quorum()
    };
    let situation = Situation::of(screens.network(), &screens.replication);
    let is_true = match &situation {
        Situation::Stranded { holder, .. } => {
            has_write(&holder.name)
                && status(&holder.name).zip(write).is_some_and(|(s, entry)| s.commit < entry.index)
        }
        Situation::Refused { response, lacks_write, winners } => {
            response.reject && !(*lacks_write && has_write(&response.to)) && winners.iter().all(can_win)
        }
        Situation::Ignored { winners, .. } | Situation::Election { winners, .. } => {
            !winners.is_empty() && winners.iter().all(can_win)
        }
        Situation::Outlook(Outlook::Commits { leader, .. }) => status(leader).is_some_and(|s| s.lead == s.id),
        Situation::Outlook(_) => true,
    };
    ensure!(
        is_true,
        "the headline is {:?}",
        headline::raft(i18n::T::default(), screens.network(), &screens.replication)
    );
    Ok(())
}

fn membership(evidence: &Evidence, cluster: &Cluster) -> Verdict {
    let names: BTreeSet<_> = cluster.members.iter().map(|m| &m.name).collect();
    ensure!(names.len() == cluster.members.len(), "a member is listed twice");
    for m in &cluster.members {
        let is_running = super::slot(evidence.world, &m.name).is_some_and(|slot| slot.status().is_some());
        ensure!(
            is_running == (m.role != RaftRole::Stopped),
            "{} is {:?}, but running: {is_running}",
            m.name,
            m.role
        );
    }
    let peers = cluster.members.iter().filter(|m| m.is_member() && cluster.separate_clusters().is_empty());
    let peers: Vec<_> = peers.filter_map(|m| Some((m, super::slot(evidence.world, &m.name)?))).collect();
    for ((a, first), (b, second)) in peers.iter().zip(peers.iter().cycle().skip(1)) {
        let index = a.commit.min(b.commit);
        let [ours, theirs] = [first, second].map(|slot| slot.etcd.log_entry(slot.index, index));
        let agree = ours.zip(theirs).is_none_or(|(a, b)| (a.term, a.payload()) == (b.term, b.payload()));
        ensure!(agree, "{} and {} are shown as one cluster, but differ in entry {index}", a.name, b.name);
    }
    let named = cluster.configuration_of.as_ref().and_then(|name| super::slot(evidence.world, name));
    let Some(conf) = named.and_then(|slot| slot.etcd.conf_state(slot.index)) else { return Ok(()) };
    let shown = |standing| {
        let mut ids: Vec<_> =
            cluster.members.iter().filter(|m| m.standing == standing).map(|m| m.id).collect();
        ids.sort_unstable();
        ids
    };
    let (voters, learners) = (shown(Standing::Voter), shown(Standing::Learner));
    ensure!(
        voters == conf.voters && learners == conf.learners,
        "voters {voters:x?} and learners {learners:x?}, but Raft has {conf:x?}"
    );
    ensure!(
        cluster.quorum() == conf.voters.len() / 2 + 1,
        "a quorum of {} among {} voters",
        cluster.quorum(),
        conf.voters.len()
    );
    Ok(())
}

fn pinned(evidence: &Evidence, screens: &Screens, write: &UserWrite) -> Verdict {
    use WriteState::*;
    let UserWrite { state, holders, entry, .. } = write;
    for m in screens.cluster.members.iter().filter(|m| m.is_member() && m.role != RaftRole::Stopped) {
        let copy = super::slot(evidence.world, &m.name)
            .and_then(|slot| slot.etcd.log_entry(slot.index, entry.index));
        let holds =
            copy.is_some_and(|copy| (copy.term, copy.payload().len()) == (entry.term, entry.size as usize));
        ensure!(
            holds == holders.contains(&m.name) || m.first_index > entry.index,
            "{state:?} on {holders:?}, but {} has entry {}: {holds}",
            m.name,
            entry.index
        );
        ensure!(
            !(holds && m.commit >= entry.index) || *state == Committed,
            "{state:?}, but {} has committed it",
            m.name
        );
    }
    let Some((path, _)) = screens.requests.iter().find(|(path, _)| path.request.trace == write.trace) else {
        return Ok(());
    };
    let outcome = &path.explanation.outcome;
    let agrees = match outcome {
        Outcome::InProgress => true,
        Outcome::Discarded { .. } => *state == Discarded,
        Outcome::Stored { .. } | Outcome::StoredDespiteFailure { .. } => {
            matches!(state, Committed | LogReplaced) && !write.changed_no_key
        }
        Outcome::Overwritten(_) | Outcome::Superseded(_) => {
            matches!(state, Overwritten(_) | Superseded(_) | LogReplaced)
        }
        Outcome::Unknown { holders: named } => {
            matches!(state, NotProposed | NotAppended | Uncommitted | Committed)
                && holders.iter().all(|name| named.contains(name))
        }
        // An entry can be committed and then fail, or change nothing.
        Outcome::Failed(failure) if *state == Committed && failure.message().is_some() => {
            write.changed_no_key
        }
        _ => matches!(state, NotProposed | Unneeded | Committed | LogReplaced),
    };
    ensure!(agrees, "Raft says {state:?} on {holders:?}, and Overview {outcome:?}");
    Ok(())
}
