//! Scripted failures. Each step injects faults or types a command, and ends when the cluster reaches its goal state.

use protocol::Fault;
use protocol::query::replication::Replication;
use protocol::query::{Member, RaftRole};

use super::faults;
use super::write_outcome::{self, WriteOutcome};
use crate::state::quorum::{Network, Outlook, is_voter};
use crate::state::scenario::Step;

/// Returns the faults that begin the step. `leader` was the leader when the scenario started.
pub fn step_faults(step: Step, network: Network, leader: &Member) -> Vec<Fault> {
    // The leader loses a majority of the members and keeps the rest.
    let followers: Vec<&Member> = network.others(leader).filter(|m| is_voter(m)).collect();
    let (kept, lost) = followers.split_at(followers.len().saturating_sub(network.quorum()));
    let crash = |m: &&Member| Fault::Crash { process: m.name.clone() };
    match step {
        Step::PartitionAndWrite => {
            let minority = kept.iter().copied().chain([leader]);
            minority.flat_map(|a| lost.iter().map(|b| faults::set_link(a, b, true))).collect()
        }
        Step::CrashFollowersAndWrite => lost.iter().map(crash).collect(),
        Step::CrashLeader => vec![crash(&leader)],
        Step::Heal | Step::Restart => faults::recover(network),
        Step::Write | Step::AwaitElection | Step::AwaitTimeout => Vec::new(),
    }
}

/// Reports whether the step has had its effect. `command_running` refers to the scenario's command.
pub fn is_done(
    step: Step,
    network: Network,
    replication: &Replication,
    leader: &str,
    command_running: bool,
) -> bool {
    let members = &network.cluster.members;
    let outcome = write_outcome::of(replication);
    let decided = !matches!(outcome, Some(WriteOutcome::Uncommitted));
    // A new leader is established once it has committed an entry of its own term.
    let established = members.iter().find(|m| {
        network.keeps_leadership(m)
            && m.log.iter().any(|entry| entry.term == m.term && entry.index <= m.commit)
    });
    match step {
        Step::Write | Step::AwaitTimeout => !command_running,
        Step::PartitionAndWrite | Step::CrashFollowersAndWrite => {
            write_outcome::holders(replication).len() + network.quorum() >= network.voters()
                || !command_running
        }
        Step::CrashLeader | Step::AwaitElection => established.is_some_and(|m| m.name != leader),
        Step::Heal | Step::Restart => {
            let caught_up = |new: &Member| {
                members
                    .iter()
                    .all(|m| m.role != RaftRole::Stopped && m.term == new.term && m.commit == new.commit)
            };
            decided && established.is_some_and(caught_up)
        }
    }
}

/// Returns the leader if a scenario can start: at least three voters, and no fault.
pub fn healthy_leader(network: Network) -> Option<String> {
    match network.outlook() {
        Outlook::Commits { leader, .. } if network.voters() >= 3 && faults::recover(network).is_empty() => {
            Some(leader)
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::fixtures::cluster;

    #[test]
    fn the_leader_loses_its_quorum_in_any_cluster_size() {
        for size in 3..=5 {
            let mut roles = vec![(RaftRole::Follower, 2); size];
            roles[1].0 = RaftRole::Leader;
            let cluster = cluster(&roles, &[]);
            let network = Network { cluster: &cluster, holds: &[] };
            let after = |step: Step| network.outlook_after(&step_faults(step, network, &cluster.members[1]));
            assert_eq!(after(Step::CrashFollowersAndWrite), Outlook::NoQuorum, "{size} members");
            assert_eq!(after(Step::PartitionAndWrite), Outlook::Election, "{size} members");
        }
    }
}
