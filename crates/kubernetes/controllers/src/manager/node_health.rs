//! Notices the Nodes whose heartbeats have stopped (`monitorNodeHealth` in `pkg/controller/nodelifecycle`).
//!
//! ```text
//!   last heartbeat ──50 s──▶ Ready=Unknown, Pods not ready, NoExecute taint ──tolerationSeconds──▶ eviction
//! ```
//!
//! A heartbeat is a renewal of the Node's Lease, or a new `lastHeartbeatTime` in its status. It counts from when this
//! controller sees it, so every Node gets a new grace period when the controller manager starts.
//!
//! Not modelled here: zones and their rate limits.

use super::indexes::BY_NODE;
use super::node_lifecycle::{NOT_READY, UNREACHABLE, condition, set_taints};
use super::{Context, spawn};
use apimachinery::time::Time;
use apimachinery::types::coordinationv1::Lease;
use apimachinery::types::corev1::{Node, NodeCondition, Pod};
use indexmap::IndexMap;
use kube_client::{Client, CoreRecorder, Informer, RequestError, now, reference, set_timer_cause};
use sim::Duration;
use std::rc::Rc;

/// `--node-monitor-period`
const PERIOD: Duration = Duration::from_secs(5);
/// `--node-monitor-grace-period`
const GRACE: Duration = Duration::from_secs(50);
/// `--node-startup-grace-period`, for a Node that has never reported.
const STARTUP_GRACE: Duration = Duration::from_secs(60);
/// A Node with this label does not count in deciding whether all are down.
const EXCLUDED: &str = "node.kubernetes.io/exclude-disruption";

/// What the monitor last saw of a Node.
struct Health {
    /// When it last saw a heartbeat, in Unix nanoseconds.
    seen: i64,
    /// The Ready condition's `lastHeartbeatTime`, and the Lease's `renewTime`.
    reported: Option<Time>,
    renewed: Option<i64>,
    /// Whether the Node is Unknown, and its Pods have been marked.
    has_marked_pods: bool,
}

struct Monitor {
    api: Client,
    events: CoreRecorder,
    nodes: Informer<Node>,
    leases: Informer<Lease>,
    pods: Informer<Pod>,
    /// By UID.
    health: IndexMap<String, Health>,
    /// Whether no Node is Ready (upstream's "master disruption mode").
    are_all_down: bool,
}

pub(super) fn start(context: &Rc<Context>) {
    let (nodes, leases, pods) = (context.informer(), context.informer(), context.informer());
    spawn(context, "node-controller", vec![nodes.untyped(), leases.untyped(), pods.untyped()], |_, api| {
        let events = CoreRecorder::new(&api, "node-controller", "");
        Monitor { api, events, nodes, leases, pods, health: IndexMap::new(), are_all_down: false }.run()
    });
}

/// Returns the status of the Ready condition, or nothing.
fn readiness(node: &Node) -> &str {
    condition(node, "Ready").map_or("", NodeCondition::status)
}

impl Monitor {
    async fn run(mut self) {
        let sim = self.api.sim().clone();
        loop {
            let due = sim.now() + PERIOD;
            sim.sleep(PERIOD).await;
            // The process was paused, and its informers have yet to read the heartbeats that have arrived.
            if sim.now() > due + PERIOD {
                self.restart_grace_periods();
            }
            self.check_nodes().await;
        }
    }

    fn restart_grace_periods(&mut self) {
        self.health.values_mut().for_each(|health| health.seen = self.api.sim().unix_nanos());
    }

    async fn check_nodes(&mut self) {
        let (mut previous, mut nodes) = (core::mem::take(&mut self.health), Vec::new());
        for node in self.nodes.list() {
            let (uid, mut health) =
                (node.uid().to_owned(), self.observe(&node, previous.swap_remove(node.uid())));
            // A Node that cannot be updated is skipped until the next period.
            nodes.extend(self.update(node, &mut health).await);
            self.health.insert(uid, health);
        }
        let mut counted = nodes.iter().filter(|node| node.label(EXCLUDED).is_none());
        // If no Node is Ready, the fault is probably the control plane's, and the Pods would have nowhere to go.
        let are_all_down = counted.all(|node| readiness(node) != "True");
        if core::mem::replace(&mut self.are_all_down, are_all_down) && !are_all_down {
            self.restart_grace_periods();
        }
        for node in nodes {
            let wanted = match readiness(&node) {
                "False" if !are_all_down => Some(NOT_READY),
                "Unknown" if !are_all_down => Some(UNREACHABLE),
                _ => None,
            };
            let _ = self.taint(&node, wanted).await; // the next period tries again
        }
    }

    fn lease(&self, node: &Node) -> Option<Lease> {
        self.leases.get(&format!("kube-node-lease/{}", node.name()))
    }

    /// Notes any heartbeat since the `previous` period.
    fn observe(&self, node: &Node, previous: Option<Health>) -> Health {
        let (now, ready) = (self.api.sim().unix_nanos(), condition(node, "Ready"));
        let reported = ready.and_then(NodeCondition::last_heartbeat_time);
        let renewed =
            self.lease(node).and_then(|lease| lease.spec().renew_time()).map(|time| time.unix_nanos());
        let mut health = previous.unwrap_or_else(|| {
            let created = node.metadata().creation_timestamp().filter(|_| ready.is_none());
            Health {
                seen: created.map_or(now, |time| time.unix_nanos()),
                reported,
                renewed: None,
                has_marked_pods: false,
            }
        });
        if reported != health.reported || renewed > health.renewed {
            (health.seen, health.reported, health.renewed) = (now, reported, renewed);
        }
        health
    }

    /// Fails if etcd has a newer Lease than the cache: then it is the watch that is silent, and not the Node
    /// (`NodeControllerLeaseCircuitBreaker`).
    async fn confirm_lease(&self, node: &Node) -> Result<(), RequestError> {
        let cached = self.lease(node);
        match self.api.get::<Lease>("kube-node-lease", node.name()).await {
            Ok(live) if cached.is_none_or(|cached| cached.resource_version() != live.resource_version()) => {
                Err(RequestError::client_side("the cached Lease is out of date"))
            }
            Err(error) if !error.is_not_found() => Err(error),
            _ => Ok(()),
        }
    }

    /// Marks a silent Node and its Pods. Returns the Node as it is now.
    async fn update(&self, mut node: Node, health: &mut Health) -> Result<Node, RequestError> {
        let grace = if readiness(&node).is_empty() { STARTUP_GRACE } else { GRACE };
        let silence = self.api.sim().unix_nanos().saturating_sub(health.seen);
        if silence >= grace.as_nanos() as i64 && readiness(&node) != "Unknown" {
            self.confirm_lease(&node).await?;
            set_timer_cause(self.api.sim(), self.lease(&node).as_deref().unwrap_or(&node));
            let was_ready = readiness(&node) == "True";
            node = self.api.update_status(&with_unknown_conditions(node, now(self.api.sim()))).await?;
            if was_ready {
                let text = format!("Node {} status is now: NodeNotReady", node.name());
                self.events.event(reference(&node).with_resource_version(""), true, "NodeNotReady", &text);
            }
        }
        health.has_marked_pods =
            readiness(&node) == "Unknown" && (health.has_marked_pods || self.mark_pods(&node).await);
        Ok(node)
    }

    /// Sets the Ready condition of a Node's Pods to False, which takes them out of their Services. Reports whether
    /// every update succeeded.
    async fn mark_pods(&self, node: &Node) -> bool {
        set_timer_cause(self.api.sim(), node);
        let mut succeeded = true;
        for mut pod in self.pods.by_index(BY_NODE, node.name()) {
            let ready = pod.status_mut().conditions_mut().iter_mut().find(|c| c.r#type() == "Ready");
            let Some(ready) = ready.filter(|ready| ready.status() != "False") else { continue };
            ready.set_status("False");
            ready.set_last_transition_time(now(self.api.sim()));
            succeeded &= self.api.update_status(&pod).await.is_ok();
            self.events.event(reference(&pod), false, "NodeNotReady", "Node is not ready");
        }
        succeeded
    }

    /// Gives a Node the `wanted` one of the two `NoExecute` taints.
    async fn taint(&self, node: &Node, wanted: Option<&str>) -> Result<(), RequestError> {
        set_timer_cause(self.api.sim(), node);
        let set = async |node: &Node| {
            set_taints(&self.api, node, "NoExecute", &[NOT_READY, UNREACHABLE], wanted.as_slice()).await
        };
        match set(node).await {
            // The `NoSchedule` taint is set at the same time.
            Err(error) if error.is_conflict() => {
                let latest: Node = self.api.get("", node.name()).await?;
                if readiness(&latest) == readiness(node) { set(&latest).await } else { Ok(()) }
            }
            result => result,
        }
    }
}

fn with_unknown_conditions(mut node: Node, now: Time) -> Node {
    let created = node.metadata().creation_timestamp();
    let unknown = |condition: NodeCondition, reason: &str, message: &str| {
        condition
            .with_status("Unknown")
            .with_reason(reason)
            .with_message(message)
            .with_last_transition_time(now)
    };
    for kind in ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"] {
        let found = node.status_mut().conditions_mut().iter_mut().find(|c| c.r#type() == kind);
        match found {
            Some(old) if old.status() == "Unknown" => {}
            Some(old) => {
                *old = unknown(old.clone(), "NodeStatusUnknown", "Kubelet stopped posting node status.")
            }
            None => {
                let new = NodeCondition::new().with_type(kind).with_last_heartbeat_time(created);
                let new = unknown(new, "NodeStatusNeverUpdated", "Kubelet never posted node status.");
                node.status_mut().conditions_mut().push(new);
            }
        }
    }
    node
}
