//! The Pods that each node is running, from its container runtime.

use cluster::World;
use controllers::{Controllers, Node};
use protocol::query::Cluster;
use protocol::query::availability::{NodePods, NodeState};

const MAX_NODES: usize = 8;
const MAX_NAMES: usize = 4;

/// Returns the nodes to show, and the numbers of the other nodes and of their Pods. A kubelet's back-off matters only
/// once clients `can_write` new Pods.
pub(super) fn of(world: &World, cluster: &Cluster, can_write: bool) -> (Vec<NodePods>, (usize, usize)) {
    let nodes = world.controllers().map(Controllers::nodes).unwrap_or_default();
    let mut nodes: Vec<_> = nodes
        .into_iter()
        .map(|node| describe(world, cluster, Node { retry_at: node.retry_at.filter(|_| can_write), ..node }))
        .collect();
    if nodes.len() > MAX_NODES {
        nodes.sort_by_key(|node| node.state == NodeState::Running);
    }
    let others = nodes.split_off(nodes.len().min(MAX_NODES));
    (nodes, (others.len(), others.iter().map(|node| node.count).sum()))
}

fn describe(world: &World, cluster: &Cluster, Node { name, kubelet, retry_at, runtime }: Node) -> NodePods {
    let (host, pods) = (cluster.hosts.iter().find(|host| host.name == name), runtime.running_pods());
    let state = match pods {
        _ if host.is_some_and(|host| !host.running) => NodeState::HostStopped,
        None => NodeState::Unlisted,
        _ if !kubelet.alive() || kubelet.paused() => NodeState::KubeletDown,
        _ => retry_at.map_or(NodeState::Running, |at| {
            NodeState::NotWatching(super::seconds(at.since(world.sim().now())))
        }),
    };
    let static_pods =
        host.iter().flat_map(|host| &host.processes).filter_map(|process| world.static_pod(process));
    let mut names = pods.unwrap_or_default();
    names.extend(static_pods.filter(|pod| pod.process().alive()).map(|pod| pod.program().to_owned()));
    let count = names.len();
    names.truncate(MAX_NAMES);
    NodePods { name, state, count, names }
}
