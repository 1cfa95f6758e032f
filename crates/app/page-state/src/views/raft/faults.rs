//! The faults on offer for a member or the whole network.

use i18n::{Msg, msg};
use protocol::Fault;
use protocol::query::network::{Network, Outlook, is_degraded};
use protocol::query::{Cluster, Host, Member, RaftRole, Startup};

use crate::views::raft::scenario::Step;

/// Cuts or restores both directions of a link.
pub fn set_link(a: &Member, b: &Member, cut: bool) -> Fault {
    let (from, to, both) = (a.name.clone(), b.name.clone(), true);
    if cut { Fault::Cut { from, to, both } } else { Fault::Heal { from, to, both } }
}

/// Restores every link that is cut.
pub fn heal(cluster: &Cluster) -> Vec<Fault> {
    let cut = cluster.links.iter().filter(|link| link.cut);
    cut.map(|link| Fault::Heal { from: link.from.clone(), to: link.to.clone(), both: false }).collect()
}

/// Returns the crashes that stopping a host amounts to.
pub fn host_crashes(host: &Host) -> Vec<Fault> {
    host.processes.iter().map(|name| Fault::Crash { process: name.clone() }).collect()
}

/// Restarts the stopped members that need no repair.
pub fn restart_members(cluster: &Cluster) -> Vec<Fault> {
    let stopped = cluster.members.iter().filter(|m| m.role == RaftRole::Stopped && m.is_member());
    stopped
        .filter(|m| m.startup == Startup::Possible)
        .map(|m| Fault::Restart { process: m.name.clone() })
        .collect()
}

/// Restores every link, removes its delay and loss, releases held messages, and restarts or resumes every member.
pub fn recover(network: Network) -> Vec<Fault> {
    let down = network.cluster.members.iter().filter(|m| m.is_member() && !network.is_running(m));
    let start = down.flat_map(|m| {
        if m.role == RaftRole::Stopped { Action::Restart } else { Action::Resume }.faults(network, m)
    });
    let release = network.holds.iter().cloned().map(|rule| Fault::ReleaseMessages {
        from: rule.from,
        to: rule.to,
        kind: rule.kind,
    });
    let degraded = network.cluster.links.iter().filter(|link| is_degraded(link));
    let reset =
        degraded.map(|link| Fault::Link { from: link.from.clone(), to: link.to.clone(), delay: 0, loss: 0 });
    heal(network.cluster).into_iter().chain(reset).chain(release).chain(start).collect()
}

/// Returns the faults of [`recover`] if the cluster has no quorum, and they would give it one.
pub fn repairs(network: Network) -> Vec<Fault> {
    let possible = restart_members(network.cluster);
    let mut faults = recover(network);
    faults.retain(|fault| !matches!(fault, Fault::Restart { .. }) || possible.contains(fault));
    let helps = network.outlook() == Outlook::NoQuorum
        && Network { holds: &[], ..network }.outlook_after(&faults) != Outlook::NoQuorum;
    if helps { faults } else { Vec::new() }
}

/// Returns the faults that begin a scenario's step. `leader` was the leader when the scenario started.
pub fn step_faults(step: Step, network: Network, leader: &Member) -> Vec<Fault> {
    // The leader loses a majority of the members and keeps the rest.
    let followers: Vec<&Member> = network.others(leader).filter(|m| m.is_voter()).collect();
    let (kept, lost) = followers.split_at(followers.len().saturating_sub(network.quorum()));
    let crash = |m: &&Member| Fault::Crash { process: m.name.clone() };
    match step {
        Step::PartitionAndWrite => {
            let minority = kept.iter().copied().chain([leader]);
            minority.flat_map(|a| lost.iter().map(|b| set_link(a, b, true))).collect()
        }
        Step::CrashFollowersAndWrite => lost.iter().map(crash).collect(),
        Step::CrashLeader => vec![crash(&leader)],
        Step::Heal | Step::Restart => recover(network),
        Step::Write | Step::AwaitElection | Step::AwaitTimeout => Vec::new(),
    }
}

/// Something that can be done to a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Cuts its links to the other members.
    Isolate,
    /// Restores its links to the other members.
    Reconnect,
    /// Kills its process.
    Crash,
    /// Starts its process again.
    Restart,
    /// Suspends its process.
    Pause,
    /// Resumes its suspended process.
    Resume,
    /// Transfers the leadership to it.
    Lead,
}

impl Action {
    /// Returns the actions that apply to a member, the most common first.
    pub fn available(network: Network, m: &Member) -> Vec<Action> {
        let link = if network.is_isolated(m) { Action::Reconnect } else { Action::Isolate };
        let mut actions = match m.role {
            RaftRole::Stopped if m.startup == Startup::Impossible => vec![link],
            RaftRole::Stopped if m.startup == Startup::Underway => vec![link, Action::Crash],
            RaftRole::Stopped => vec![Action::Restart, link],
            _ if network.is_paused(m) => vec![Action::Resume, Action::Crash, link],
            RaftRole::Follower => vec![link, Action::Crash, Action::Pause, Action::Lead],
            _ => vec![link, Action::Crash, Action::Pause],
        };
        actions.retain(|action| *action != link || network.cluster.members.len() > 1);
        actions
    }

    /// Returns the name used in `data-do` attributes.
    pub fn name(self) -> &'static str {
        match self {
            Action::Isolate => "isolate",
            Action::Reconnect => "reconnect",
            Action::Crash => "crash",
            Action::Restart => "restart",
            Action::Pause => "pause",
            Action::Resume => "resume",
            Action::Lead => "lead",
        }
    }

    /// Returns the locale key of the action's label.
    pub fn label_key(self) -> Msg {
        match self {
            Action::Isolate => msg::FAULT_ISOLATE,
            Action::Reconnect => msg::FAULT_RECONNECT,
            Action::Crash => msg::FAULT_CRASH,
            Action::Restart => msg::FAULT_RESTART,
            Action::Pause => msg::FAULT_PAUSE,
            Action::Resume => msg::FAULT_RESUME,
            Action::Lead => msg::FAULT_LEAD,
        }
    }

    /// Returns the faults that apply this action to a member.
    pub fn faults(self, network: Network, m: &Member) -> Vec<Fault> {
        let process = m.name.clone();
        match self {
            Action::Isolate | Action::Reconnect => {
                network.others(m).map(|peer| set_link(m, peer, self == Action::Isolate)).collect()
            }
            Action::Crash => vec![Fault::Crash { process }],
            Action::Restart => vec![Fault::Restart { process }],
            Action::Pause => vec![Fault::Pause { process }],
            Action::Resume => vec![Fault::Resume { process }],
            Action::Lead => vec![Fault::Lead { process }],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixtures::cluster;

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
