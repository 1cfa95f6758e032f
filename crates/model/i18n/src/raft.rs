//! Words the membership and the leadership of the cluster.

use predict::entry_state::EntryState;
use predict::network::Network;
use protocol::Fault;
use protocol::explanation::Condition;
use protocol::query::raft::Replica;
use protocol::query::{Cluster, Member, RaftRole, Standing, Startup};
use trace::Shutdown;

use crate::{Msg, T, msg, say};

/// Returns the name of a role.
pub fn role(role: RaftRole) -> Msg {
    match role {
        RaftRole::Follower => msg::ROLE_FOLLOWER,
        RaftRole::Leader => msg::ROLE_LEADER,
        RaftRole::Candidate | RaftRole::PreCandidate => msg::ROLE_CANDIDATE,
        RaftRole::Learner => msg::ROLE_LEARNER,
        RaftRole::Stopped => msg::ROLE_STOPPED,
    }
}

/// Returns the word for a condition that a process is no longer in. The past tense is for those that stand out.
pub fn past_condition(condition: Condition) -> Msg {
    match condition {
        Condition::Unknown => msg::STATE_UNDECIDED,
        Condition::Crashed | Condition::Stopped => msg::ROLE_WAS_DOWN,
        Condition::Suspended => msg::ROLE_WAS_SUSPENDED,
        Condition::Running => msg::PROCESS_STARTING,
        Condition::CutOff => msg::ROLE_WAS_CUT_OFF,
        Condition::OldLeader => msg::ROLE_FORMER,
        Condition::Leader => msg::ROLE_WAS_LEADER,
        Condition::Candidate => msg::ROLE_CANDIDATE,
        Condition::Follower => msg::ROLE_FOLLOWER,
    }
}

/// Returns the name of a log entry's state.
pub fn entry_state(state: EntryState) -> Msg {
    match state {
        EntryState::Committed => msg::CLUSTER_COMMITTED,
        EntryState::CommitPending => msg::CLUSTER_COMMIT_PENDING,
        EntryState::Uncommitted => msg::CLUSTER_UNCOMMITTED,
    }
}

/// Says why a member cannot vote, unless its role does.
pub fn standing(cluster: &Cluster, m: &Member) -> Option<Msg> {
    // Each of several clusters has a configuration of its own.
    let is_known = cluster.configuration_of.is_some() && cluster.separate_clusters().is_empty();
    match m.standing {
        Standing::Voter | Standing::Learner if m.startup == Startup::Underway => Some(msg::PROCESS_STARTING),
        Standing::Learner if m.role == RaftRole::Stopped => Some(msg::ROLE_LEARNER_STOPPED),
        Standing::Voter if m.client_url.is_empty() && m.role == RaftRole::Stopped => {
            Some(msg::ROLE_NO_PROCESS)
        }
        Standing::Removed if is_known || m.role == RaftRole::Stopped => Some(msg::ROLE_REMOVED),
        Standing::Outsider if is_known => Some(msg::ROLE_OUTSIDER),
        Standing::Voter | Standing::Learner | Standing::Removed | Standing::Outsider => None,
    }
}

/// Returns the word below a member's name.
pub fn caption(cluster: &Cluster, m: &Member) -> Msg {
    standing(cluster, m).or(interruption(cluster, m)).unwrap_or(role_in(cluster, m))
}

/// Says why a member that has a role may not act on it: it is paused, or is shutting down.
pub fn interruption(cluster: &Cluster, m: &Member) -> Option<Msg> {
    let paused = cluster.is_paused(m).then_some(msg::PROCESS_PAUSED);
    paused.or(m.is_shutting_down().then_some(msg::ROLE_STOPPING))
}

/// Returns a member's role, which it keeps during a shutdown. Also names a stale leader, a crash and a graceful exit.
pub fn role_in(cluster: &Cluster, m: &Member) -> Msg {
    match m.shutdown {
        Some(Shutdown::Finished { .. }) => msg::ROLE_SHUT_DOWN,
        _ if cluster.has_crashed(m) => msg::PROCESS_CRASHED,
        _ if cluster.is_stale_leader(m) => msg::RAFT_ROLE_STALE,
        _ => role(m.role),
    }
}

/// Returns the role in a member's row, which tells a pre-candidate from a candidate.
pub fn exact_role(cluster: &Cluster, m: &Member) -> Msg {
    match caption(cluster, m) {
        msg::ROLE_CANDIDATE if m.role == RaftRole::PreCandidate => msg::RAFT_ROLE_PRE_CANDIDATE,
        caption => caption,
    }
}

/// Returns what a member's row says beside its role: its term, and its votes or a timer that is about to matter.
pub fn progress(t: T, network: Network, m: &Member, replica: &Replica) -> (String, Option<String>) {
    let seconds = |ns: u64| format!("{:.1}", ns as f64 / 1e9);
    // The quorums of separate clusters are unrelated.
    let acts = network.is_running(m) && m.is_member() && network.cluster.separate_clusters().is_empty();
    let pending = match m.role {
        _ if !acts => None,
        RaftRole::Candidate | RaftRole::PreCandidate => {
            Some(say!(t, msg::RAFT_VOTES, n = replica.votes, quorum = network.quorum()))
        }
        // Its term says why another member leads.
        RaftRole::Leader if network.cluster.is_stale_leader(m) => None,
        RaftRole::Leader if !network.reaches_quorum(m) && !network.reaches_higher_term(m) => {
            replica.steps_down_in.map(|left| say!(t, msg::RAFT_STEPS_DOWN, seconds = seconds(left)))
        }
        RaftRole::Follower
            if !network.others(m).any(|peer| peer.role == RaftRole::Leader && network.reaches(peer, m)) =>
        {
            replica.election_timer.map(|timer| say!(t, msg::RAFT_TIMEOUT, seconds = seconds(timer.left)))
        }
        RaftRole::Learner => Some(t.s(msg::RAFT_NO_VOTE).into()),
        _ => None,
    };
    (say!(t, msg::RAFT_TERM, n = m.term), pending)
}

/// Gives the number of voters and their quorum, without a full stop.
pub fn quorum(t: T, cluster: &Cluster) -> String {
    match (cluster.separate_clusters().len(), cluster.voters().count()) {
        (0, 0) => t.s(msg::RAFT_TITLE_UNKNOWN).into(),
        (0, n) if n == cluster.size() => say!(t, msg::RAFT_TITLE_MEMBERS, n, quorum = cluster.quorum()),
        (0, n) => say!(t, msg::RAFT_TITLE, n, quorum = cluster.quorum()),
        (n, _) => say!(t, msg::RAFT_TITLE_SEPARATE, n),
    }
}

/// Says that an API server uses a member that cannot serve it after `faults`, if it does, and what follows.
pub fn stranded(t: T, network: Network, faults: &[Fault]) -> Option<(String, &'static str)> {
    let names = Some(network.stranded_after(faults)).filter(|names| !names.is_empty())?;
    let effect =
        if network.cluster.elects_leaders { msg::RAFT_STRANDED_LEASES } else { msg::RAFT_STRANDED_TIMEOUTS };
    Some((say!(t, msg::RAFT_STRANDED, names = t.list(&names)), t.s(effect)))
}

/// Says what a member that is shutting down waits for.
pub fn shutdown(t: T, network: Network) -> Option<String> {
    let m = network.cluster.members.iter().find(|m| m.is_shutting_down())?;
    let will_hand_over = network.keeps_leadership(m) && network.voters() > 1;
    let draining = if will_hand_over { msg::LINE_RAFT_DRAINING_LEADER } else { msg::LINE_RAFT_DRAINING };
    handing_over(t, network.cluster).or_else(|| Some(say!(t, draining, name = m.name)))
}

/// Says that a member that is shutting down has asked another to take over, if one has.
pub fn handing_over(t: T, cluster: &Cluster) -> Option<String> {
    cluster.members.iter().find_map(|m| {
        let Some(Shutdown::HandingOver { to }) = m.shutdown else { return None };
        let successor = &cluster.members.iter().find(|m| m.id == to)?.name;
        Some(say!(t, msg::LINE_RAFT_HANDING_OVER, name = m.name, successor))
    })
}

/// Says that the leader took over from a member that has since stopped, if it did and has led ever since.
pub fn handed_over(t: T, cluster: &Cluster) -> Option<String> {
    let leader = cluster.leader()?;
    let finished = Some(Shutdown::Finished { successor: Some(leader.id) });
    let old = cluster.members.iter().find(|m| m.shutdown == finished && m.term == leader.term)?;
    Some(say!(t, msg::LINE_RAFT_HANDED_OVER, name = old.name, successor = leader.name))
}

/// Describes the state of the election, if there is no leader.
pub fn election(t: T, network: Network) -> Option<String> {
    let (cluster, up, all) = (network.cluster, network.running_voters(), network.voters());
    if all == 0 || cluster.leader().is_some() {
        return None;
    }
    let with_role = |role| cluster.voters().find(|m| m.role == role && network.is_running(m));
    Some(match (with_role(RaftRole::Candidate), with_role(RaftRole::PreCandidate)) {
        _ if up < cluster.quorum() => say!(t, msg::NOW_QUORUM, all, up),
        (Some(m), _) => say!(t, msg::STORY_CAMPAIGNS, process = m.name, term = m.term),
        (_, Some(m)) => say!(t, msg::NOW_PREVOTE, process = m.name),
        _ => t.s(msg::NOW_LEADERLESS).into(),
    })
}

/// Describes a cluster size: its quorum, and how many failures it survives.
pub fn size(t: T, members: usize) -> String {
    let quorum = protocol::query::quorum(members);
    say!(t, msg::CLUSTER_SIZE_OPTION, members, n = members - quorum, quorum)
}

#[cfg(test)]
mod tests {
    use super::*;
    use RaftRole::{Candidate, Follower, Leader, Stopped};

    #[test]
    fn a_handover_is_described_only_while_it_can_happen() {
        let headline = |shutdown, members: [(RaftRole, u64); 3]| {
            let member =
                |(id, (role, term))| Member { name: format!("m{id}"), id, role, term, ..Member::default() };
            let mut cluster =
                Cluster { members: (1..).zip(members).map(member).collect(), ..Cluster::default() };
            cluster.members[0].shutdown = Some(shutdown);
            crate::headline::raft(
                T::default(),
                Network { cluster: &cluster, holds: &[] },
                &Default::default(),
            )
            .rest
        };
        let draining = |members| headline(Shutdown::Draining, members);
        assert!(draining([(Leader, 2), (Follower, 2), (Follower, 2)]).ends_with("and then hands over."));
        assert!(draining([(Leader, 2), (Follower, 3), (Leader, 3)]).ends_with("such as watches."));
        assert_eq!(
            headline(Shutdown::HandingOver { to: 3 }, [(Leader, 2), (Follower, 2), (Candidate, 3)]),
            "m1 is shutting down, and has asked m3 to take over."
        );
    }

    #[test]
    fn an_election_is_described_until_there_is_a_leader() {
        let text = |roles: [RaftRole; 3]| {
            let member = |(n, role)| Member { name: format!("m{n}"), role, term: 3, ..Member::default() };
            let cluster = &Cluster { members: (1..).zip(roles).map(member).collect(), ..Cluster::default() };
            election(T::default(), Network { cluster, holds: &[] })
        };
        assert_eq!(text([Leader, Follower, Follower]), None);
        assert_eq!(text([Stopped, Candidate, Follower]).unwrap(), "m2 requests votes for term 3");
        assert!(text([Stopped, Follower, Stopped]).unwrap().starts_with("Running members: 1 of 3."));
    }
}
