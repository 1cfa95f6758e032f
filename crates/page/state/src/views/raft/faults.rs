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
pub enum Action {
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

impl Action {
    /// Returns the actions that apply to a member, the most common first.
    pub fn available(network: Network, m: &Member) -> Vec<Action> {
        let link = if network.is_isolated(m) { Action::Reconnect } else { Action::Isolate };
        let mut actions = match m.role {
            RaftRole::Stopped if m.startup == Startup::Impossible => vec![link],
            RaftRole::Stopped if m.startup == Startup::Underway => vec![link, Action::Crash],
            RaftRole::Stopped => vec![Action::Restart, link],
            _ if network.cluster.is_paused(m) => vec![Action::Resume, Action::Crash, link],
            _ if m.is_shutting_down() => vec![link, Action::Crash],
            RaftRole::Follower => vec![link, Action::Crash, Action::Stop, Action::Pause, Action::Lead],
            _ => vec![link, Action::Crash, Action::Stop, Action::Pause],
        };
        actions.retain(|action| *action != link || network.cluster.members.len() > 1);
        actions
    }

    /// Returns the action that a member's row has a button for.
    pub fn quick(network: Network, m: &Member) -> Option<Action> {
        Action::available(network, m)
            .into_iter()
            .find(|action| matches!(action, Action::Crash | Action::Restart))
    }

    /// Identifies its button, which keeps the focus when it turns into the opposite action.
    pub fn slot(self) -> &'static str {
        match self {
            Action::Reconnect => Action::Isolate.name(),
            Action::Restart => Action::Crash.name(),
            Action::Resume => Action::Pause.name(),
            _ => self.name(),
        }
    }

    /// Reports whether an available action can do anything. Without a leader, there is no leadership to transfer.
    pub fn is_enabled(self, network: Network, m: &Member) -> bool {
        self != Action::Lead || network.transfer_to(m).is_some()
    }

    /// Returns the name used in `data-do` attributes.
    pub fn name(self) -> &'static str {
        match self {
            Action::Isolate => "isolate",
            Action::Reconnect => "reconnect",
            Action::Crash => "crash",
            Action::Stop => "stop",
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
            Action::Stop => msg::FAULT_STOP,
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
            Action::Stop => vec![Fault::Stop { process }],
            Action::Restart => vec![Fault::Restart { process }],
            Action::Pause => vec![Fault::Pause { process }],
            Action::Resume => vec![Fault::Resume { process }],
            Action::Lead => vec![Fault::Lead { process }],
        }
    }
}
