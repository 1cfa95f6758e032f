//! The Pods that each node is running, from its container runtime.

use super::Situation;
use controllers::{Controllers, Node};
use protocol::query::availability::{NodePods, NodeState};

const MAX_NODES: usize = 8;
const MAX_NAMES: usize = 4;

impl Situation<'_> {
    /// Returns the nodes to show, and the numbers of the other nodes and of their Pods. A kubelet's watch matters only
    /// once clients `can_write` new Pods.
    pub(super) fn nodes(&self, can_write: bool) -> (Vec<NodePods>, (usize, usize)) {
        let nodes = self.world.controllers().map(Controllers::nodes).unwrap_or_default();
        let mut nodes: Vec<_> = nodes.into_iter().map(|node| self.node(node, can_write)).collect();
        if nodes.len() > MAX_NODES {
            nodes.sort_by_key(|node| node.state == NodeState::Running);
        }
        let others = nodes.split_off(nodes.len().min(MAX_NODES));
        (nodes, (others.len(), others.iter().map(|node| node.count).sum()))
    }

    fn node(&self, Node { name, kubelet, pods, runtime }: Node, can_write: bool) -> NodePods {
        let host = self.network.cluster.hosts.iter().find(|host| host.name == name);
        let running = runtime.running_pods();
        let state = match pods.retry_at() {
            _ if host.is_some_and(|host| !host.running) => NodeState::HostStopped,
            _ if running.is_none() => NodeState::Unlisted,
            _ if !kubelet.alive() || kubelet.paused() => NodeState::KubeletDown,
            _ if !can_write => NodeState::Running,
            Some(at) => NodeState::NotWatching(super::seconds(at.since(self.world.sim().now()))),
            None if self.has_missed_restore(&pods) => NodeState::MissedRestore,
            None => NodeState::Running,
        };
        let static_pods =
            host.iter().flat_map(|host| &host.processes).filter_map(|process| self.world.static_pod(process));
        let mut names = running.unwrap_or_default();
        names.extend(static_pods.filter(|pod| pod.process().alive()).map(|pod| pod.program().to_owned()));
        let count = names.len();
        names.truncate(MAX_NAMES);
        NodePods { name, state, count, names }
    }
}
