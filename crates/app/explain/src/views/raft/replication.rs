//! The terms in each member's log, and the log entry of the user's write.

use super::state::{self, StoppedMembers, term_ranges};
use super::{exchanges, messages};
use crate::fate::{Fate, Write};
use crate::request_trace::outcome;
use cluster::{RosterEntry, Slot, World};
use etcd_server::{Cluster, EntryView, MemberStatus};
use protocol::query::Standing;
use protocol::query::raft::{Replica, Replication, Timer, UserWrite, WriteState};
use sim::history::{Position, Relation};
use sim::{TraceId, TraceRecord};
use trace::{Modifies, Stage};
use wire::Message;
use wire::etcdserverpb::InternalRaftRequest;
use wire::raftpb::{ENTRY_CONF_CHANGE, ENTRY_NORMAL};

/// The number of the user's writes that are checked for having been overwritten.
const RECENT_WRITES: usize = 4;
/// The number of messages in which the newest on each link are sought.
const RECENT_MESSAGES: usize = 64;
/// The number of messages, apart from heartbeats, in which notable exchanges are sought.
const SEARCHED_MESSAGES: usize = 512;

/// Returns the terms in each member's log, and where the entry of one of the user's writes is: the `selected` request,
/// if that is one, or else the latest.
pub fn replication(world: &World, stopped: &StoppedMembers, selected: Option<u64>) -> Replication {
    let latest = world.sim().trace().scan(TraceId(0), |all| {
        // The command that began last decides, so that a loop in another terminal does not replace its write.
        let mut writes: Vec<_> = all.filter(|t| t.client.is_user() && t.modifies.is_write()).collect();
        writes.sort_by_key(|t| (Some(t.id.0) == selected, t.command.as_ref().map(|command| command.id)));
        writes.into_iter().rev().find_map(|t| user_write(world, t))
    });
    let (mut write, positions) =
        latest.filter(|_| crate::source::separate_clusters(world).is_empty()).unzip();
    let roster = world.roster();
    let source = roster.entries.iter().find(|entry| Some(&entry.name) == roster.according_to.as_ref());
    let source = source.and_then(|entry| entry.slot.clone());
    let replica = |slot @ Slot { etcd, index: i }: &Slot| {
        let name = slot.name();
        let Some(status) = slot.status() else {
            let Some(wal) = stopped.wals.get(&name).filter(|wal| !wal.terms.is_empty()) else {
                return Replica { name, ..Replica::default() };
            };
            let (terms, highest_commit) = (wal.terms.clone(), wal.member.commit);
            let replica = Replica { name, terms, highest_commit, ..Replica::default() };
            let is_foreign = source.as_ref().is_some_and(|source| {
                crate::source::are_apart(world, slot, source) || contradicts(&replica, source)
            });
            return Replica { is_foreign, ..replica };
        };
        let term_at = |index| etcd.log_entry(*i, index).map_or(0, |entry| entry.term);
        let entry = write.as_ref().and_then(|write| etcd.log_entry(*i, write.entry.index));
        Replica {
            name,
            is_foreign: false,
            terms: term_ranges(status.first_index, status.last_index, term_at),
            highest_commit: status.commit,
            entry_at_write: entry.map(|entry| state::entry(&EntryView::new(&entry))),
            steps_down_in: steps_down_in(etcd, *i, &status),
            election_timer: election_timer(etcd, *i, &status),
            votes: status.votes,
        }
    };
    let describe = |entry: &RosterEntry| {
        let Some(mut replica) = entry.slot.as_ref().map(replica) else {
            return Replica { name: entry.name.clone(), ..Replica::default() };
        };
        // The data directory may have been replaced since.
        let earlier = stopped.committed.get(&replica.name);
        let earlier = earlier.filter(|entry| replica.term_at(entry.index) == Some(entry.term));
        replica.highest_commit = earlier.map_or(0, |entry| entry.index).max(replica.highest_commit);
        replica
    };
    let roster = roster.entries;
    let mut members: Vec<Replica> = roster.iter().map(describe).collect();
    if let Some(write) = &mut write {
        locate(world, &roster, &members, write, &positions.unwrap_or_default());
        write.is_last = last_proposal(world) == Some(TraceId(write.trace));
    }
    for foreign in members.iter_mut().filter(|replica| replica.is_foreign) {
        (foreign.terms, foreign.highest_commit) = (Vec::new(), 0);
    }
    let mut overwritten: Vec<_> = world.sim().trace().scan(TraceId(0), |all| {
        let recent = all.rev().filter(|t| t.client.is_user() && t.spans_of(Stage::Propose).next().is_some());
        let unapplied = recent.take(RECENT_WRITES).filter(|t| t.spans_of(Stage::Apply).next().is_none());
        unapplied.filter_map(|t| Some(user_write(world, t)?.0)).collect()
    });
    overwritten.retain(|write| matches!(write.state, WriteState::Overwritten(_)));
    overwritten.reverse();
    let recent = messages::message_log(world, RECENT_MESSAGES, true);
    let index = write.as_ref().map(|write| write.entry.index);
    Replication {
        now: world.sim().now().0,
        members,
        write,
        overwritten,
        messages: messages::newest_per_link(&recent),
        newest: exchanges::newest(&recent),
        notable: exchanges::notable(&messages::message_log(world, SEARCHED_MESSAGES, false), index),
    }
}

/// Reports whether a log has committed a different entry than a running member. `--force-new-cluster` does that to the
/// WAL before the store knows of it. Logs that agree in one entry agree in all earlier ones, so one is compared.
fn contradicts(replica: &Replica, other: &Slot) -> bool {
    let index = other.status().map_or(0, |status| status.commit.min(replica.highest_commit));
    let theirs = other.etcd.log_entry(other.index, index);
    replica.term_at(index).zip(theirs).is_some_and(|(term, theirs)| term != theirs.term)
}

/// Returns the request of the user's that was proposed last.
fn last_proposal(world: &World) -> Option<TraceId> {
    world.sim().trace().scan(TraceId(0), |all| {
        let proposed = |t: &TraceRecord| Some((t.spans_of(Stage::Propose).next_back()?.start, t.id.0));
        all.filter(|t| t.client.is_user()).filter_map(proposed).max().map(|(_, id)| TraceId(id))
    })
}

fn election_timer(etcd: &Cluster, member: usize, status: &MemberStatus) -> Option<Timer> {
    let (config, (elapsed, timeout)) = (etcd.config(member)?, status.election_timer);
    let time = |ticks: u32| (config.heartbeat * ticks).as_nanos() as u64;
    let lease =
        if status.lead == 0 { 0 } else { (config.election.as_nanos() as u64).saturating_sub(time(elapsed)) };
    let campaigns = status.alive && !status.is_learner && status.role != raft::StateRole::Leader;
    campaigns.then(|| Timer { left: time(timeout.saturating_sub(elapsed)), timeout: time(timeout), lease })
}

/// A leader checks once per election timeout whether a majority has responded since the previous check.
fn steps_down_in(etcd: &Cluster, member: usize, status: &MemberStatus) -> Option<u64> {
    let config = etcd.config(member)?;
    let next_check = config.election.saturating_sub(config.heartbeat * status.election_timer.0);
    let voters = etcd.conf_state(member)?.voters;
    let active = status.progress.iter().filter(|peer| peer.recent_active || peer.id == status.id);
    let active = active.filter(|peer| voters.contains(&peer.id)).count();
    let left = if active > voters.len() / 2 { next_check + config.election } else { next_check };
    (status.role == raft::StateRole::Leader).then_some(left.as_nanos() as u64)
}

/// Finds the members that have a write's entry, and notices if the logs have been replaced since it was applied at
/// `positions`.
fn locate(
    world: &World,
    roster: &[RosterEntry],
    replicas: &[Replica],
    write: &mut UserWrite,
    positions: &[Position],
) {
    let UserWrite { entry, state, holders, .. } = write;
    if *state == WriteState::Committed {
        let has_log = |slot: &Slot| {
            let relations =
                positions.iter().map(|seen| world.sim().histories().relation(slot.position(), *seen));
            relations.min().is_none_or(|closest| closest <= Relation::Behind)
        };
        let holds = |replica: &Replica| match replica.term_at(entry.index) {
            Some(term) => {
                let is_same = match &replica.entry_at_write {
                    Some(copy) => copy == entry || entry.size == 0,
                    None => !positions.is_empty() || holders.contains(&replica.name),
                };
                term == entry.term && is_same
            }
            None => replica.terms.first().is_some_and(|range| range.first > entry.index),
        };
        let listed =
            roster.iter().zip(replicas).filter(|(listed, _)| listed.slot.as_ref().is_some_and(has_log));
        *holders =
            listed.filter(|(_, replica)| holds(replica)).map(|(listed, _)| listed.name.clone()).collect();
        if holders.is_empty() || world.newest_member().is_some_and(|slot| !has_log(&slot)) {
            *state = WriteState::LogReplaced;
        }
    }
    let is_member = |listed: &&RosterEntry| matches!(listed.standing, Standing::Voter | Standing::Learner);
    holders.retain(|name| roster.iter().filter(is_member).any(|listed| listed.name == *name));
    if matches!(state, WriteState::LogReplaced | WriteState::Discarded) {
        (entry.index, entry.term, *holders) = (0, 0, Vec::new());
    }
}

/// Describes a request from a terminal, if it is a write to this cluster. Also returns [`Write::positions`].
fn user_write(world: &World, t: &TraceRecord) -> Option<(UserWrite, Vec<Position>)> {
    if !t.client.is_user() || !t.modifies.is_write() {
        return None;
    }
    let write = Write::of(world, t);
    // Without a store's position, only its WAL tells whether a stopped member has this entry or another cluster's.
    let is_unplaced = write.fate == Fate::Committed && write.positions.is_empty();
    let logged = if is_unplaced { write.holders(world.into()) } else { Vec::new() };
    let Write { proposal, appended, fate, applied, positions } = write;
    let request =
        UserWrite { trace: t.id.0, client: t.client.clone(), outcome: outcome(t), ..UserWrite::default() };
    let Some(proposal) = proposal else {
        let is_served = crate::ending::handled(t).is_some_and(|code| code < 400);
        let state = if is_served { WriteState::Unneeded } else { WriteState::NotProposed };
        return Some((UserWrite { state, ..request }, Vec::new()));
    };
    let proposer = world.slots().iter().map(Slot::name).find(|name| **name == *proposal.process)?;
    let (term, index) = appended.map_or((0, 0), |(_, term, index)| (term, index));
    let data = proposal.output().cloned().unwrap_or_default();
    let r#type = InternalRaftRequest::decode(data.clone()).map_or(ENTRY_CONF_CHANGE, |_| ENTRY_NORMAL);
    let (state, holders) = match fate {
        Fate::NotAppended => (WriteState::NotAppended, Vec::new()),
        Fate::Uncommitted(holders) => (WriteState::Uncommitted, holders),
        // Within one cluster, only a later leader replaces an entry.
        Fate::Superseded { term: other, .. } if other <= term => (WriteState::LogReplaced, Vec::new()),
        Fate::Superseded { term, holders, .. } if holders.is_empty() => {
            (WriteState::Overwritten(term), holders)
        }
        Fate::Superseded { term, holders, .. } => (WriteState::Superseded(term), holders),
        Fate::Committed => (WriteState::Committed, logged),
        Fate::Partial(_) | Fate::Untraceable => (WriteState::LogReplaced, Vec::new()),
        Fate::Discarded => (WriteState::Discarded, Vec::new()),
    };
    let entry = state::entry(&EntryView::new(&wire::raftpb::Entry { term, index, r#type, data: Some(data) }));
    let leader = appended.map(|(leader, ..)| leader.to_owned());
    let has_run = t.spans_of(Stage::Mvcc).any(|span| span.passed && span.id > proposal.id);
    let has_failed = request.outcome.as_ref().is_some_and(|status| status.failed);
    let changed_no_key = has_run && applied.is_none() && (has_failed || t.modifies == Modifies::Keys);
    let took_failure_branch = t.request.is_direct()
        && crate::explanation::explain_outcome(&crate::walk::Walk::new(world.into(), t))
            .outcome
            .took_failure_branch();
    Some((
        UserWrite { proposer, leader, changed_no_key, took_failure_branch, entry, state, holders, ..request },
        positions,
    ))
}
