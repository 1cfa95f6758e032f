//! The words of "What works now".

use crate::changes::title;
use crate::{Msg, T, msg, say};
use protocol::query::Process;
use protocol::query::availability::{
    Availability, Capability, NodePods, NodeState, Reason, Verdict, Wait, Works,
};

/// Returns the heading of a row.
pub fn capability(capability: Capability) -> Msg {
    match capability {
        Capability::Writes => msg::WORKS_WRITES,
        Capability::ConsistentReads => msg::WORKS_READS,
        Capability::CachedReads => msg::WORKS_CACHE,
        Capability::Scheduling => msg::WORKS_SCHEDULING,
        Capability::Controllers => msg::WORKS_CONTROLLERS,
    }
}

/// Returns a verdict in a word or two.
pub fn works(verdict: &Verdict) -> Msg {
    match verdict.works {
        Works::No if verdict.reason == Reason::NoSpace => msg::WORKS_DELETIONS,
        Works::Yes => msg::WORKS_YES,
        _ if matches!(verdict.reason, Reason::PodsRefused { .. } | Reason::PodsAwaitRetry(_)) => {
            msg::WORKS_PARTLY
        }
        Works::Uncertain => msg::WORKS_UNCERTAIN,
        Works::No => msg::WORKS_NO,
    }
}

/// Says why.
pub fn reason(t: T, reason: &Reason) -> String {
    match reason {
        Reason::Quorum { reached, voters } => {
            say!(t, msg::WORKS_WHY_QUORUM, reached = *reached, voters = *voters)
        }
        Reason::NoQuorum { quorum, voters, stopped, paused } if stopped.is_empty() && paused.is_empty() => {
            say!(t, msg::WORKS_WHY_NO_QUORUM, quorum = *quorum, voters = *voters)
        }
        Reason::NoQuorum { quorum, voters, stopped, paused } => {
            let lead = match voters {
                1 => t.s(msg::WORKS_WHY_NO_QUORUM_SINGLE).into(),
                _ => say!(t, msg::WORKS_WHY_NO_QUORUM_DOWN, quorum = *quorum, voters = *voters),
            };
            t.join(&[&lead, &down(t, stopped, paused)])
        }
        Reason::Election => t.s(msg::WORKS_WHY_ELECTION).into(),
        Reason::SeparateClusters => t.s(msg::WORKS_WHY_SEPARATE_CLUSTERS).into(),
        Reason::Held => t.s(msg::WORKS_WHY_HELD).into(),
        Reason::Slow => t.s(msg::WORKS_WHY_SLOW).into(),
        Reason::CutOff(process) => say!(t, msg::WORKS_WHY_CUT_OFF, process),
        Reason::NoSpace => t.s(msg::WORKS_WHY_NO_SPACE).into(),
        Reason::Corrupt => t.s(msg::WORKS_WHY_CORRUPT).into(),
        Reason::Authentication => t.s(msg::WORKS_WHY_AUTHENTICATION).into(),
        Reason::Stopped(process) => say!(t, msg::WORKS_WHY_STOPPED, process),
        Reason::NoManifest(process) => say!(t, msg::WORKS_WHY_NO_MANIFEST, process),
        Reason::OtherServer { process, url } => say!(t, msg::WORKS_WHY_OTHER_SERVER, process, url),
        Reason::ShuttingDown(process) => say!(t, msg::WORKS_WHY_SHUTTING_DOWN, process),
        Reason::QuorumEnding(process) => say!(t, msg::WORKS_WHY_QUORUM_ENDING, process),
        Reason::Paused(process) => say!(t, msg::WORKS_WHY_PAUSED, process),
        Reason::NotReady(process) => say!(t, msg::WORKS_WHY_NOT_READY, process),
        Reason::Disconnected(process) => say!(t, msg::WORKS_WHY_DISCONNECTED, process),
        Reason::Kms => t.s(msg::WORKS_WHY_KMS).into(),
        Reason::MissedRestore(process) => say!(t, msg::WORKS_WHY_MISSED_RESTORE, process),
        Reason::FromMemory => t.s(msg::WORKS_WHY_FROM_MEMORY).into(),
        Reason::StaleCache => t.s(msg::WORKS_WHY_STALE_CACHE).into(),
        Reason::CacheNotReady(resource) => say!(t, msg::WORKS_WHY_CACHE_NOT_READY, resource),
        Reason::Unreadable(resource) => say!(t, msg::WORKS_WHY_UNREADABLE, resource),
        Reason::CachesLost => t.s(msg::WORKS_WHY_CACHES_LOST).into(),
        Reason::Off => t.s(msg::WORKS_WHY_OFF).into(),
        Reason::Running(process) => say!(t, msg::WORKS_WHY_RUNNING, process),
        Reason::Leading(process) => say!(t, msg::WORKS_WHY_LEADING, process),
        Reason::CannotWrite(process) => say!(t, msg::WORKS_WHY_CANNOT_WRITE, process),
        Reason::CannotRenew(process) => say!(t, msg::WORKS_WHY_CANNOT_RENEW, process),
        Reason::LeaseLost(process) => say!(t, msg::WORKS_WHY_LEASE_LOST, process),
        Reason::AwaitsLease(process) => say!(t, msg::WORKS_WHY_AWAITS_LEASE, process),
        Reason::AcquireFailed(process) => say!(t, msg::WORKS_WHY_ACQUIRE_FAILED, process),
        Reason::CannotList(process) => say!(t, msg::WORKS_WHY_CANNOT_LIST, process),
        Reason::CannotAcquire(process) => say!(t, msg::WORKS_WHY_CANNOT_ACQUIRE, process),
        Reason::Starting(process) => say!(t, msg::WORKS_WHY_STARTING, process),
        Reason::NotWatching(process) => say!(t, msg::WORKS_WHY_NOT_WATCHING, process),
        Reason::NoNodes => t.s(msg::WORKS_WHY_NO_NODES).into(),
        Reason::PodsRefused { owner, message } => {
            say!(t, msg::WORKS_WHY_PODS_REFUSED, object = title(owner, &owner.name), message)
        }
        Reason::PodsAwaitRetry(owner) => {
            let refused = say!(t, msg::WORKS_WHY_PODS_WERE_REFUSED, object = title(owner, &owner.name));
            t.join(&[&refused, t.s(msg::CHANGES_STORED_AWAITS_RETRY)])
        }
    }
}

fn down(t: T, stopped: &[String], paused: &[String]) -> String {
    let stopped = (!stopped.is_empty()).then(|| say!(t, msg::WORKS_DOWN_STOPPED, names = t.list(stopped)));
    let paused = (!paused.is_empty()).then(|| say!(t, msg::WORKS_DOWN_PAUSED, names = t.list(paused)));
    t.join(&[&stopped.unwrap_or_default(), &paused.unwrap_or_default()])
}

/// Names the processes that are stopped or paused, if there is more than one.
pub fn several_down(t: T, processes: &[Process]) -> Option<String> {
    let names = |is_paused: bool| -> Vec<_> {
        let matching = processes.iter().filter(|p| if is_paused { p.alive && p.paused } else { !p.alive });
        matching.map(|p| p.name.clone()).collect()
    };
    let (stopped, paused) = (names(false), names(true));
    (stopped.len() + paused.len() > 1).then(|| down(t, &stopped, &paused))
}

/// Says what happens in `n` seconds.
pub fn wait(t: T, wait: &Wait, n: u64) -> String {
    match wait {
        Wait::Restart(process) => say!(t, msg::WORKS_WAIT_RESTART, n, process),
        Wait::Retry => say!(t, msg::WORKS_WAIT_RETRY, n),
        Wait::LeaseExpiry => say!(t, msg::WORKS_WAIT_EXPIRY, n),
        Wait::RenewDeadline => say!(t, msg::WORKS_WAIT_DEADLINE, n),
    }
}

/// Returns the verdict on the running Pods in one word, and its reason.
pub fn pods(model: &Availability) -> (Msg, Msg) {
    match model.failed_node().map(|node| node.state) {
        None => (msg::WORKS_YES, msg::WORKS_PODS_WHY),
        Some(NodeState::NotWatching(_)) => (msg::WORKS_PARTLY, msg::WORKS_PODS_WAITING),
        Some(_) => (msg::WORKS_PARTLY, msg::WORKS_PODS_FAILED),
    }
}

/// Lists a node's Pods, followed by what is wrong with it.
pub fn node(t: T, node: &NodePods) -> String {
    let names = node.names.join(", ");
    let pods = match (node.count, node.count - node.names.len()) {
        (0, _) => (node.state != NodeState::Unlisted).then(|| t.s(msg::WORKS_PODS_NONE).into()),
        (_, 0) => Some(names),
        (_, n) => Some(say!(t, msg::WORKS_PODS_MORE, n, names)),
    };
    let problem = match node.state {
        NodeState::Running => None,
        NodeState::Unlisted => Some(t.s(msg::WORKS_NODE_UNLISTED).into()),
        NodeState::KubeletDown => Some(t.s(msg::WORKS_NODE_KUBELET).into()),
        NodeState::NotWatching(0) => Some(t.s(msg::WORKS_NODE_CONNECTING).into()),
        NodeState::NotWatching(n) => Some(say!(t, msg::WORKS_NODE_RETRY, n)),
        NodeState::MissedRestore => Some(t.s(msg::WORKS_NODE_MISSED_RESTORE).into()),
        NodeState::HostStopped => Some(t.s(msg::WORKS_NODE_HOST).into()),
    };
    pods.into_iter().chain(problem).collect::<Vec<_>>().join(" · ")
}
