//! The faults on offer for a member or the whole network.

use i18n::{Msg, msg};
use predict::network::{Network, Outlook};
use protocol::Fault;
use protocol::query::{Cluster, Host, Member, RaftRole, Startup};

/// Cuts or restores both directions of a link.
pub fn set_link(a: &Member, b: &Member, cut: bool) -> Fault {
    let (from, to, both) = (a.name.clone(), b.name.clone(), true);
    if cut { Fault::Cut { from, to, both } } else { Fault::Heal { from, to, both } }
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

/// Returns the faults of [`Network::recovery`] if the cluster has no quorum, and they would give it one.
pub fn repairs(network: Network) -> Vec<Fault> {
    let possible = restart_members(network.cluster);
    let mut faults = network.recovery();
    faults.retain(|fault| !matches!(fault, Fault::Restart { .. }) || possible.contains(fault));
    let helps = network.outlook() == Outlook::NoQuorum
        && Network { holds: &[], ..network }.outlook_after(&faults) != Outlook::NoQuorum;
    if helps { faults } else { Vec::new() }
}

/// Something that can be done to a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberAction {
    /// Cuts its links to the other members.
    Isolate,
    /// Restores its links to the other members.
    Reconnect,
    /// Kills its process.
    Crash,
    /// Shuts its process down gracefully.
    Stop,
    /// Starts its process again.
    Restart,
    /// Suspends its process.
    Pause,
    /// Resumes its suspended process.
    Resume,
    /// Transfers the leadership to it.
    Lead,
}

impl MemberAction {
    /// Returns the actions that apply to a member, the most common first.
    pub fn available(network: Network, m: &Member) -> Vec<MemberAction> {
        let link = if network.is_isolated(m) { MemberAction::Reconnect } else { MemberAction::Isolate };
        let mut actions = match m.role {
            RaftRole::Stopped if m.startup == Startup::Impossible => vec![link],
            RaftRole::Stopped if m.startup == Startup::Underway => vec![link, MemberAction::Crash],
            RaftRole::Stopped => vec![MemberAction::Restart, link],
            _ if network.cluster.is_paused(m) => vec![MemberAction::Resume, MemberAction::Crash, link],
            _ if m.is_shutting_down() => vec![link, MemberAction::Crash],
            RaftRole::Follower => {
                vec![link, MemberAction::Crash, MemberAction::Stop, MemberAction::Pause, MemberAction::Lead]
            }
            _ => vec![link, MemberAction::Crash, MemberAction::Stop, MemberAction::Pause],
        };
        actions.retain(|action| *action != link || network.cluster.members.len() > 1);
        actions
    }

    /// Returns the action that a member's row has a button for.
    pub fn quick(network: Network, m: &Member) -> Option<MemberAction> {
        MemberAction::available(network, m)
            .into_iter()
            .find(|action| matches!(action, MemberAction::Crash | MemberAction::Restart))
    }

    /// Identifies its button, which keeps the focus when it turns into the opposite action.
    pub fn slot(self) -> &'static str {
        match self {
            MemberAction::Reconnect => MemberAction::Isolate.name(),
            MemberAction::Restart => MemberAction::Crash.name(),
            MemberAction::Resume => MemberAction::Pause.name(),
            _ => self.name(),
        }
    }

    /// Reports whether an available action can do anything. Without a leader, there is no leadership to transfer.
    pub fn is_enabled(self, network: Network, m: &Member) -> bool {
        self != MemberAction::Lead || network.transfer_to(m).is_some()
    }

    /// Returns the name used in `data-do` attributes.
    pub fn name(self) -> &'static str {
        match self {
            MemberAction::Isolate => "isolate",
            MemberAction::Reconnect => "reconnect",
            MemberAction::Crash => "crash",
            MemberAction::Stop => "stop",
            MemberAction::Restart => "restart",
            MemberAction::Pause => "pause",
            MemberAction::Resume => "resume",
            MemberAction::Lead => "lead",
        }
    }

    /// Returns the locale key of the action's label.
    pub fn label_key(self) -> Msg {
        match self {
            MemberAction::Isolate => msg::FAULT_ISOLATE,
            MemberAction::Reconnect => msg::FAULT_RECONNECT,
            MemberAction::Crash => msg::FAULT_CRASH,
            MemberAction::Stop => msg::FAULT_STOP,
            MemberAction::Restart => msg::FAULT_RESTART,
            MemberAction::Pause => msg::FAULT_PAUSE,
            MemberAction::Resume => msg::FAULT_RESUME,
            MemberAction::Lead => msg::FAULT_LEAD,
        }
    }

    /// Returns the faults that apply this action to a member.
    pub fn faults(self, network: Network, m: &Member) -> Vec<Fault> {
        let process = m.name.clone();
        match self {
            MemberAction::Isolate | MemberAction::Reconnect => {
                network.others(m).map(|peer| set_link(m, peer, self == MemberAction::Isolate)).collect()
            }
            MemberAction::Crash => vec![Fault::Crash { process }],
            MemberAction::Stop => vec![Fault::Stop { process }],
            MemberAction::Restart => vec![Fault::Restart { process }],
            MemberAction::Pause => vec![Fault::Pause { process }],
            MemberAction::Resume => vec![Fault::Resume { process }],
            MemberAction::Lead => vec![Fault::Lead { process }],
        }
    }
}
