//! Scripted failures. Each step injects faults or types a command, and ends when the cluster reaches its goal state.

use protocol::query::network::{Network, Outlook};
use protocol::query::raft::{Replication, WriteState};
use protocol::query::{Member, RaftRole};

use crate::state::views::raft::faults;
use crate::state::views::raft::scenario::Step;

/// Reports whether the step has had its effect. `command_running` refers to the scenario's command.
pub fn is_done(
    step: Step,
    network: Network,
    replication: &Replication,
    leader: &str,
    command_running: bool,
) -> bool {
    let members = &network.cluster.members;
    let write = replication.write.as_ref();
    let decided = write.is_none_or(|write| write.state != WriteState::Uncommitted);
    // A new leader is established once it has committed an entry of its own term.
    let established = members.iter().find(|m| {
        network.keeps_leadership(m)
            && m.log.iter().any(|entry| entry.term == m.term && entry.index <= m.commit)
    });
    match step {
        Step::Write | Step::AwaitTimeout => !command_running,
        Step::PartitionAndWrite | Step::CrashFollowersAndWrite => {
            write.map_or(0, |write| write.holders.len()) + network.quorum() >= network.voters()
                || !command_running
        }
        Step::CrashLeader | Step::AwaitElection => established.is_some_and(|m| m.name != leader),
        Step::Heal | Step::Restart => {
            let caught_up = |new: &Member| {
                members
                    .iter()
                    .filter(|m| m.is_voter())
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
