//! Describes what a fault would do, before it is injected.

use protocol::Fault;
use protocol::query::{Link, Member};

use super::faults::Action;
use super::quorum::{Network, Outlook};
use crate::i18n::T;

/// Returns the second half of a sentence that starts with a condition.
fn outlook(t: T, network: Network, faults: &[Fault]) -> String {
    let mut args = vec![("all", network.voters().to_string()), ("quorum", network.quorum().to_string())];
    let key = match network.outlook_after(faults) {
        Outlook::Commits { leader, reached } => {
            args.extend([("leader", leader), ("n", reached.to_string())]);
            "raft.then.commits"
        }
        Outlook::Held { leader } => {
            args.push(("leader", leader));
            "raft.then.held"
        }
        Outlook::Election => "raft.then.election",
        Outlook::NoQuorum => "raft.then.no_quorum",
    };
    t.f(key, &args)
}

/// Returns the leader that can transfer its leadership to a member.
pub fn transferor<'a>(network: Network<'a>, to: &'a Member) -> Option<&'a Member> {
    network.others(to).find(|leader| network.keeps_leadership(leader) && network.reaches(leader, to))
}

/// Returns a condition ("If you crash m1,") and its consequence.
pub fn of_action(t: T, network: Network, m: &Member, action: Action) -> (String, String) {
    let name = ("name", m.name.clone());
    let condition = t.f(&format!("raft.if.{}", action.name()), std::slice::from_ref(&name));
    let consequence = match (action, transferor(network, m)) {
        (Action::Lead, Some(leader)) => t.f("raft.then.transfer", &[("leader", leader.name.clone()), name]),
        (Action::Lead, None) => t.f("raft.then.no_transfer", &[name]),
        _ => outlook(t, network, &action.faults(network, m)),
    };
    (condition, consequence)
}

/// Describes the effect of `toggle`, which cuts or restores a link.
pub fn of_link(t: T, network: Network, toggle: &Fault) -> String {
    let condition =
        if matches!(toggle, Fault::Cut { .. }) { t.s("raft.if.cut") } else { t.s("raft.if.heal") };
    format!("{condition} {}", outlook(t, network, std::slice::from_ref(toggle)))
}

/// Describes the effect of holding messages of a type on a link. An empty type matches all.
pub fn of_hold(t: T, link: &Link, kind: &str) -> String {
    let key = match kind {
        "" => "raft.held.all",
        "MsgApp" => "raft.held.append",
        "MsgHeartbeat" => "raft.held.heartbeat",
        "MsgAppResp" => "raft.held.append_response",
        "MsgHeartbeatResp" => "raft.held.heartbeat_response",
        "MsgPreVote" | "MsgVote" => "raft.held.vote_request",
        _ => "raft.held.other",
    };
    t.f(key, &[("from", link.from.clone()), ("to", link.to.clone())])
}

/// Describes what stops working while a process outside etcd is down.
pub fn of_process(t: T, name: &str) -> &'static str {
    match name.split('@').next().unwrap_or(name) {
        "kube-apiserver" => t.s("raft.down.apiserver"),
        "kube-controller-manager" => t.s("raft.down.controllers"),
        "kube-scheduler" => t.s("raft.down.scheduler"),
        "kubelet" => t.s("raft.down.kubelet"),
        _ => "",
    }
}
