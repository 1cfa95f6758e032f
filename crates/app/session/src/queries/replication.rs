//! The terms in each member's log, and the log entry of the user's latest write.

use super::raft_messages;
use crate::faults::FaultInjector;
use crate::raft_state::{self, term_ranges};
use cluster::{RosterEntry, World};
use etcd_server::{Cluster, EntryView, MemberStatus};
use explain::request_trace::outcome;
use protocol::query::replication::{Replica, Replication, UserWrite};
use sim::{TraceId, TraceRecord};
use trace::{Attribute, Stage, find};
use wire::Message;
use wire::etcdserverpb::{InternalRaftRequest, alarm_request::AlarmAction};
use wire::raftpb::{ENTRY_CONF_CHANGE, ENTRY_NORMAL};

/// The number of the user's writes that are checked for having been overwritten.
const RECENT_WRITES: usize = 4;

pub(super) fn replication(world: &World, faults: &FaultInjector) -> Replication {
    let write = world.sim().trace().scan(TraceId(0), |all| all.rev().find_map(user_write));
    let replica = |etcd: &Cluster, i: usize| {
        let name = etcd.process(i).name().to_owned();
        let Some(status) = etcd.status(i, 0) else {
            return Replica { name, ..Replica::default() };
        };
        let term_at = |index| etcd.log_entry(i, index).map_or(0, |entry| entry.term);
        let entry = write.as_ref().and_then(|write| etcd.log_entry(i, write.entry.index));
        Replica {
            name,
            terms: term_ranges(status.first_index, status.last_index, term_at),
            highest_commit: status.commit,
            entry_at_write: entry.map(|entry| raft_state::entry(&EntryView::new(&entry))),
            steps_down_in: steps_down_in(etcd, i, &status),
        }
    };
    let own = |i| {
        let mut replica = replica(world.etcd(), i);
        if world.etcd().status(i, 0).is_none() {
            replica.terms = faults.crashed_terms.get(&i).cloned().unwrap_or_default();
            replica.highest_commit = faults.crashed_members.get(&i).map_or(0, |member| member.commit);
        }
        // The data directory may have been replaced since.
        let earlier =
            faults.committed.get(&i).filter(|entry| replica.term_at(entry.index) == Some(entry.term));
        replica.highest_commit = earlier.map_or(0, |entry| entry.index).max(replica.highest_commit);
        replica
    };
    let describe = |entry: RosterEntry| match (entry.slot, world.member_index(&entry.name)) {
        (Some(_), Some(index)) => own(index),
        (Some(slot), None) => replica(&slot.etcd, slot.index),
        (None, _) => Replica { name: entry.name, ..Replica::default() },
    };
    let members: Vec<Replica> = world.roster().entries.into_iter().map(describe).collect();
    let mut overwritten: Vec<_> = world
        .sim()
        .trace()
        .scan(TraceId(0), |all| all.rev().filter_map(user_write).take(RECENT_WRITES).collect());
    overwritten.retain(|UserWrite { entry, .. }| {
        let terms = || members.iter().filter_map(|replica| replica.term_at(entry.index));
        terms().next().is_some() && terms().all(|term| term != entry.term)
    });
    overwritten.reverse();
    // An index and a term identify an entry only within one cluster, and a restore creates another.
    let is_split = !explain::source::separate_clusters(world).is_empty();
    let write = write.filter(|UserWrite { entry, .. }| {
        let mut copies = members.iter().filter_map(|replica| replica.entry_at_write.as_ref());
        !is_split && copies.all(|copy| copy.term != entry.term || copy.key == entry.key)
    });
    Replication { members, write, overwritten, messages: raft_messages::newest_per_link(world) }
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

/// Returns the last proposal of a request from a terminal.
fn user_write(t: &TraceRecord) -> Option<UserWrite> {
    if !t.client.is_user() {
        return None;
    }
    let proposal = t.spans_of(Stage::Propose).rfind(|span| span.output().is_some())?;
    let appended = t.spans_of(Stage::Append).filter(|span| span.id > proposal.id).find_map(|span| {
        find!(span.attributes, Attribute::Append { leader: true, term, index } => (&span.process, *term, *index))
    });
    let (term, index) = appended.map_or((0, 0), |(_, term, index)| (term, index));
    let data = proposal.output().cloned()?;
    let r#type = match InternalRaftRequest::decode(data.clone()) {
        // Listing the alarms goes through the log, but changes nothing.
        Ok(InternalRaftRequest { alarm: Some(alarm), .. }) if alarm.action() == AlarmAction::Get => {
            return None;
        }
        Ok(_) => ENTRY_NORMAL,
        Err(_) => ENTRY_CONF_CHANGE,
    };
    let entry = wire::raftpb::Entry { term, index, r#type, data: Some(data) };
    Some(UserWrite {
        trace: t.id.0,
        client: t.client.clone(),
        proposer: proposal.process.to_string(),
        leader: appended.map(|(leader, ..)| leader.to_string()),
        entry: raft_state::entry(&EntryView::new(&entry)),
        outcome: outcome(t),
    })
}
