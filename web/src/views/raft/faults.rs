//! The faults on offer for a member or the whole network.

use protocol::Fault;
use protocol::query::{Cluster, Member, RaftRole};
use yew::prelude::*;

use crate::actions::cluster;
use crate::state::quorum::{Network, is_degraded};

/// Injects faults in order.
pub fn inject(faults: &[Fault]) {
    faults.iter().for_each(|fault| cluster::inject(fault.clone()));
}

/// Returns a click handler that injects faults.
pub fn on_click(faults: impl Into<Vec<Fault>>) -> Callback<MouseEvent> {
    let faults = faults.into();
    Callback::from(move |_| inject(&faults))
}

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

/// Restores every link, removes its delay and loss, releases held messages, and restarts or resumes every member.
pub fn recover(network: Network) -> Vec<Fault> {
    let down = network.cluster.members.iter().filter(|m| !network.is_running(m));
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

/// Something that can be done to a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    Isolate,
    Reconnect,
    Crash,
    Restart,
    Pause,
    Resume,
    Lead,
}

impl Action {
    /// Returns the actions that apply to a member, the most common first.
    pub fn available(network: Network, m: &Member) -> Vec<Action> {
        let link = if network.is_isolated(m) { Action::Reconnect } else { Action::Isolate };
        let mut actions = match m.role {
            RaftRole::Stopped => vec![Action::Restart, link],
            _ if network.is_paused(m) => vec![Action::Resume, Action::Crash, link],
            RaftRole::Follower => vec![link, Action::Crash, Action::Pause, Action::Lead],
            _ => vec![link, Action::Crash, Action::Pause],
        };
        actions.retain(|action| *action != link || network.cluster.members.len() > 1);
        actions
    }

    /// Returns the name used in locale keys and `data-do` attributes.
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
    pub fn label_key(self) -> String {
        format!("fault.{}", self.name())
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
