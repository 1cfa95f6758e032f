//! Describes what a fault would do, before it is injected.

use predict::network::{Network, Outlook, Transfer};
use protocol::Fault;
use protocol::query::{Cluster, Host, Link, Member, OutageCause, RaftRole, Startup};

use crate::views::raft::faults::{MemberAction, host_crashes};
use i18n::{T, msg, say};

/// Returns the second half of a sentence that starts with a condition, and what follows for Kubernetes.
fn outlook(t: T, network: Network, faults: &[Fault]) -> String {
    let degraded = network.depends_on_degraded_links(faults);
    let etcd = match network.outlook_after(faults) {
        Outlook::Split => t.s(msg::RAFT_THEN_SEPARATE).into(),
        Outlook::Commits { leader, reached } => {
            if degraded {
                say!(t, msg::RAFT_THEN_COMMITS_DEGRADED, leader)
            } else {
                say!(t, msg::RAFT_THEN_COMMITS, all = network.voters(), leader, n = reached)
            }
        }
        Outlook::Held { leader } => {
            say!(t, msg::RAFT_THEN_HELD, leader)
        }
        Outlook::Election if let Some((leader, transfer)) = network.handover_after(faults) => {
            let is_certain = transfer == Transfer::Succeeds;
            let key = if is_certain { msg::RAFT_THEN_HANDOVER } else { msg::RAFT_THEN_HANDOVER_UNCERTAIN };
            say!(t, key, leader)
        }
        Outlook::Election if degraded => t.s(msg::RAFT_THEN_ELECTION_DEGRADED).into(),
        Outlook::Election => t.s(msg::RAFT_THEN_ELECTION).into(),
        Outlook::Starting => t.s(msg::RAFT_THEN_STARTING).into(),
        Outlook::NoQuorum => say!(t, msg::RAFT_THEN_NO_QUORUM, quorum = network.quorum()),
    };
    let (uses, effect) = i18n::raft::stranded(t, network, faults).unwrap_or_default();
    t.join(&[&etcd, &uses, effect])
}

/// Returns a condition ("If you crash m1,") and its consequence.
pub fn of_action(t: T, network: Network, m: &Member, action: MemberAction) -> (String, String) {
    let name = &m.name;
    let condition = match action {
        MemberAction::Isolate => say!(t, msg::RAFT_IF_ISOLATE, name),
        MemberAction::Reconnect => say!(t, msg::RAFT_IF_RECONNECT, name),
        MemberAction::Crash => say!(t, msg::RAFT_IF_CRASH, name),
        MemberAction::Stop => say!(t, msg::RAFT_IF_STOP, name),
        MemberAction::Restart => say!(t, msg::RAFT_IF_RESTART, name),
        MemberAction::Pause => say!(t, msg::RAFT_IF_PAUSE, name),
        MemberAction::Resume => say!(t, msg::RAFT_IF_RESUME, name),
        MemberAction::Lead => say!(t, msg::RAFT_IF_LEAD, name),
    };
    let consequence = match (action, network.transfer_to(m)) {
        _ if network.outlook() == Outlook::Split => t.s(msg::RAFT_THEN_SEPARATE).into(),
        (MemberAction::Lead, Some((leader, transfer))) => {
            let key = match transfer {
                Transfer::Succeeds => msg::RAFT_THEN_TRANSFER,
                Transfer::Uncertain => msg::RAFT_THEN_TRANSFER_DEGRADED,
                Transfer::LacksVotes => msg::RAFT_THEN_TRANSFER_LOST,
            };
            say!(t, key, leader = leader.name, name)
        }
        (MemberAction::Restart, _) if m.startup != Startup::Possible => t.s(msg::RAFT_THEN_DOUBTFUL).into(),
        (MemberAction::Lead, None) => say!(t, msg::RAFT_THEN_NO_TRANSFER, name),
        _ => outlook(t, network, &action.faults(network, m)),
    };
    (condition, consequence)
}

/// Says why a stopped member cannot start, or why it has exited. In an incident, finding the latter is the task.
pub fn obstacle(t: T, cluster: &Cluster, m: &Member, in_incident: bool) -> Option<String> {
    let exit = cluster.outages.iter().find_map(|outage| match &outage.cause {
        OutageCause::Failed { error, .. } if outage.process == m.name && !in_incident => Some(error),
        _ => None,
    });
    match m.startup {
        _ if m.role != RaftRole::Stopped => None,
        Startup::Impossible => Some(t.s(msg::RAFT_MEMBER_UNSTARTABLE).into()),
        _ => exit.map(|error| say!(t, msg::MEMBER_EXITED, error)),
    }
}

/// Describes the effect of `toggle`, which cuts or restores a link.
pub fn of_link(t: T, network: Network, toggle: &Fault) -> String {
    let condition =
        if matches!(toggle, Fault::Cut { .. }) { t.s(msg::RAFT_IF_CUT) } else { t.s(msg::RAFT_IF_HEAL) };
    format!("{condition} {}", outlook(t, network, std::slice::from_ref(toggle)))
}

/// Describes the effect of stopping a host, on etcd and on the Kubernetes API.
pub fn of_host(t: T, network: Network, host: &Host) -> String {
    let faults = host_crashes(host);
    let servers = network.cluster.apiservers.iter().filter(|server| server.process.alive);
    let (lost, left): (Vec<_>, Vec<_>) =
        servers.partition(|server| host.processes.contains(&server.process.name));
    let api = match (lost.is_empty(), left.is_empty()) {
        (true, _) => "",
        (false, true) => t.s(msg::HOST_THEN_NO_API),
        (false, false) => t.s(msg::HOST_THEN_OTHER_API),
    };
    format!("{} {} {api}", t.s(msg::HOST_IF_STOP), outlook(t, network, &faults)).trim_end().to_owned()
}

/// Describes the effect of holding messages of a type on a link. An empty type matches all.
pub fn of_hold(t: T, link: &Link, kind: &str) -> String {
    let key = match kind {
        "" => msg::RAFT_HELD_ALL,
        "MsgApp" => msg::RAFT_HELD_APPEND,
        "MsgHeartbeat" => msg::RAFT_HELD_HEARTBEAT,
        "MsgAppResp" => msg::RAFT_HELD_APPEND_RESPONSE,
        "MsgHeartbeatResp" => msg::RAFT_HELD_HEARTBEAT_RESPONSE,
        "MsgPreVote" | "MsgVote" => msg::RAFT_HELD_VOTE_REQUEST,
        _ => msg::RAFT_HELD_OTHER,
    };
    say!(t, key, from = link.from, to = link.to)
}

/// Describes what stops working while a process outside etcd is down.
pub fn of_process(t: T, cluster: &Cluster, name: &str) -> &'static str {
    match name.split('@').next().unwrap_or(name) {
        _ if cluster.apiservers.iter().any(|server| server.process.name == name) => {
            t.s(if cluster.apiservers.len() > 1 {
                msg::RAFT_DOWN_APISERVERS
            } else {
                msg::RAFT_DOWN_APISERVER
            })
        }
        "kube-controller-manager" => t.s(msg::RAFT_DOWN_CONTROLLERS),
        "kube-scheduler" => t.s(msg::RAFT_DOWN_SCHEDULER),
        "kubelet" if cluster.host_of(name).is_some_and(|host| !host.running) => {
            t.s(msg::RAFT_DOWN_KUBELET_HOST)
        }
        "kubelet" => t.s(msg::RAFT_DOWN_KUBELET),
        _ => "",
    }
}

#[cfg(test)]
mod tests {
    use protocol::query::Process;
    use protocol::query::RaftRole::{Follower, Leader};

    use super::*;
    use i18n::Lang;

    /// Returns three connected members, of which m1 leads.
    fn cluster() -> Cluster {
        let (names, mut cluster) = (["m1", "m2", "m3"], Cluster::default());
        for (name, role) in names.into_iter().zip([Leader, Follower, Follower]) {
            cluster.members.push(Member { name: name.into(), role, term: 2, ..Member::default() });
            cluster.processes.push(Process { name: name.into(), ..Process::default() });
            for peer in names.into_iter().filter(|peer| *peer != name) {
                cluster.links.push(Link { from: name.into(), to: peer.into(), ..Link::default() });
            }
        }
        cluster
    }

    /// Previews an action on member `n`. m1 leads, and its link to m3 has this delay and loss.
    fn preview(action: MemberAction, n: usize, (delay, loss): (u64, u16)) -> String {
        let mut cluster = cluster();
        (cluster.links[1].delay, cluster.links[1].loss) = (delay, loss);
        of_action(T(Lang::En), Network { cluster: &cluster, holds: &[] }, &cluster.members[n - 1], action).1
    }

    #[test]
    fn delay_and_loss_count_only_if_the_quorum_needs_the_link() {
        let commits = "m1 leads 2 of 3 members and can commit writes.";
        assert_eq!(preview(MemberAction::Crash, 2, (0, 0)), commits);
        for link in [(2_000_000_000, 0), (0, 700)] {
            assert!(
                preview(MemberAction::Crash, 2, link).starts_with("m1 needs links with added delay or loss")
            );
            assert_eq!(preview(MemberAction::Crash, 3, link), commits);
            assert!(preview(MemberAction::Crash, 1, link).starts_with("a quorum elects a leader"));
            assert!(preview(MemberAction::Lead, 3, link).contains("can fail"));
            assert!(!preview(MemberAction::Lead, 2, link).contains("can fail"));
        }
    }

    #[test]
    fn a_handover_is_promised_only_if_every_successor_can_take_over() {
        assert!(preview(MemberAction::Stop, 1, (0, 0)).starts_with("m1 hands its leadership over"));
        assert!(preview(MemberAction::Stop, 1, (0, 700)).starts_with("m1 tries to hand over"));
        assert_eq!(preview(MemberAction::Stop, 2, (0, 0)), "m1 leads 2 of 3 members and can commit writes.");
        let mut cluster = cluster();
        cluster.members[0].shutdown = Some(trace::Shutdown::Draining);
        for action in [MemberAction::Isolate, MemberAction::Crash] {
            let network = Network { cluster: &cluster, holds: &[] };
            let (_, text) = of_action(T(Lang::En), network, &cluster.members[0], action);
            assert!(text.starts_with("a quorum elects a leader"), "{action:?}: {text}");
        }
    }

    #[test]
    fn an_election_over_a_degraded_link_is_not_promised() {
        let mut cluster = cluster();
        // From m2 to m3.
        cluster.links[3].loss = 700;
        let network = Network { cluster: &cluster, holds: &[] };
        let (_, text) = of_action(T(Lang::En), network, &cluster.members[0], MemberAction::Crash);
        assert!(text.starts_with("an election needs links with added delay or loss"));
    }
}
