//! Node registration and status reporting.

use super::Kubelet;
use apimachinery::quantity::Quantity;
use apimachinery::time::Time;
use apimachinery::types::corev1::{
    ContainerImage, Node, NodeAddress, NodeCondition, NodeStatus, NodeSystemInfo, Taint,
};
use apimachinery::types::metav1::{ObjectMeta, OwnerReference};
use apimachinery::types::storagev1::CSINode;
use kube_client::{Body, Informer, RequestError, Resource, now};
use sim::{Cause, Duration, Origin};
use std::rc::Rc;
use upstream::KUBERNETES;

/// `nodeStatusUpdateFrequency`.
const TICK: Duration = Duration::from_secs(10);
/// `nodeStatusReportFrequency`.
const REPORT: Duration = Duration::from_secs(300);
/// Initial registration backoff; doubles up to [`MAX_RETRY`].
const RETRY: Duration = Duration::from_millis(100);
const MAX_RETRY: Duration = Duration::from_secs(7);
/// Delay between startup and the first Pod sync.
const START: Duration = Duration::from_millis(400);
/// The query of the requests that carry heartbeats.
pub(super) const TIMEOUT: &str = "?timeout=10s";

const CONTROL_PLANE: &str = "node-role.kubernetes.io/control-plane";
const MIGRATED: &str = "kubernetes.io/aws-ebs,kubernetes.io/azure-disk,kubernetes.io/azure-file,kubernetes.io/cinder,\
                        kubernetes.io/gce-pd,kubernetes.io/portworx-volume,kubernetes.io/vsphere-volume";

/// The type, reason and message of the conditions that are false on a healthy node.
const PRESSURES: [[&str; 3]; 3] = [
    ["MemoryPressure", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"],
    ["DiskPressure", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"],
    ["PIDPressure", "KubeletHasSufficientPID", "kubelet has sufficient PID available"],
];

fn condition(kind: &str, status: &str, reason: &str, message: &str, now: Time) -> NodeCondition {
    NodeCondition::new()
        .with_type(kind)
        .with_status(status)
        .with_last_heartbeat_time(now)
        .with_last_transition_time(now)
        .with_reason(reason)
        .with_message(message)
}

fn no_pressure(now: Time) -> impl Iterator<Item = NodeCondition> {
    PRESSURES.iter().map(move |[kind, reason, message]| condition(kind, "False", reason, message, now))
}

fn ready(is: bool, now: Time) -> NodeCondition {
    if is {
        condition("Ready", "True", "KubeletReady", "kubelet is posting ready status", now)
    } else {
        condition("Ready", "False", "KubeletNotReady", "CSINode is not yet initialized", now)
    }
}

fn node_info() -> NodeSystemInfo {
    NodeSystemInfo::new()
        .with_kernel_version("3.16.0-0.bpo.4-amd64")
        .with_os_image("Debian GNU/Linux 7 (wheezy)")
        .with_container_runtime_version("fakeRuntime://0.1.0")
        .with_kubelet_version(format!("v{KUBERNETES}"))
        .with_operating_system("linux")
        .with_architecture("amd64")
        .with_running_in_user_namespace(false)
}

impl Kubelet {
    pub(super) async fn run_node(self: Rc<Kubelet>) {
        let mut delay = RETRY;
        while self.register().await.is_err() {
            self.api.sim().sleep(delay).await;
            delay = (delay * 2).min(MAX_RETRY);
        }
        self.api.sim().sleep(START).await;
        while self.make_csi_node().await.is_err() {
            self.api.sim().sleep(TICK).await;
        }
        while self.report().await.is_err() {
            self.api.sim().sleep(TICK).await;
        }
        self.registered.set(self.host.is_none());
        self.pods.start();
        self.watch_node();
        self.api.process().spawn(self.clone().stop_orphans());
        let mut last_report = self.api.sim().now();
        loop {
            let left = REPORT.saturating_sub(self.api.sim().now().since(last_report));
            if self.api.sim().timeout(left, self.status_changed.wait()).await.is_ok() {
                self.api.sim().sleep(TICK).await;
            }
            let mut cause = Cause::from_origin(Origin::Periodic);
            cause.merge(&self.pulls.take().deferred(Origin::Timer));
            self.api.sim().set_cause(cause.clone());
            if self.report().await.is_err() {
                self.pulls.borrow_mut().merge(&cause);
                self.status_changed.raise(); // again after a tick
            } else {
                last_report = self.api.sim().now();
            }
        }
    }

    /// Reports again whenever the stored Node is not Ready, as after missed heartbeats.
    fn watch_node(self: &Rc<Kubelet>) {
        let (nodes, me) =
            (Informer::<Node>::new(&self.api, &format!("metadata.name={}", self.name)), self.clone());
        nodes.add_handler(move |change| {
            let is_down = |c: &NodeCondition| c.r#type() == "Ready" && c.status() != "True";
            if change.object().status().conditions().iter().any(is_down) {
                me.status_changed.raise();
            }
        });
        nodes.start();
    }

    async fn register(&self) -> Result<(), RequestError> {
        let there = match self.api.get("", &self.name).await {
            Ok(node) => node,
            Err(f) if f.is_not_found() => match self.api.create("", &self.node()).await {
                Ok(node) => node,
                Err(f) if f.is_already_exists() => self.api.get("", &self.name).await?,
                Err(f) => return Err(f),
            },
            Err(f) => return Err(f),
        };
        *self.node_uid.borrow_mut() = there.uid().to_owned();
        Ok(())
    }

    fn node(&self) -> Node {
        let metadata = ObjectMeta::named("", &self.name).with_labels([
            ("beta.kubernetes.io/arch", "amd64"),
            ("beta.kubernetes.io/os", "linux"),
            ("kubernetes.io/arch", "amd64"),
            ("kubernetes.io/hostname", self.name.as_str()),
            ("kubernetes.io/os", "linux"),
        ]);
        let mut node = Node::new().with_metadata(metadata).with_status(self.initial_status());
        if self.host.is_some() {
            // kubeadm adds these after the kubelet has registered (`phases/markcontrolplane`).
            let roles =
                [(CONTROL_PLANE, ""), ("node.kubernetes.io/exclude-from-external-load-balancers", "")];
            node.metadata_mut().labels_mut().extend(roles);
            node.spec_mut().set_taints([Taint::new().with_key(CONTROL_PLANE).with_effect("NoSchedule")]);
        } else {
            node.spec_mut().set_provider_id(format!("kubemark://{}", self.name));
        }
        node
    }

    fn initial_status(&self) -> NodeStatus {
        let now = now(self.api.sim());
        let capacity = [("cpu", "1"), ("ephemeral-storage", "0"), ("memory", "3840Mi"), ("pods", "110")]
            .map(|(name, amount)| (name, Quantity::from_canonical(amount.into())));
        let mut status = NodeStatus::new()
            .with_capacity(capacity.clone())
            .with_allocatable(capacity)
            .with_conditions(no_pressure(now).chain([ready(false, now)]))
            .with_node_info(node_info())
            .with_declared_features([
                "ExtendWebSocketsToKubelet",
                "InPlacePodLevelResourcesVerticalScaling",
                "InPlacePodVerticalScalingInitContainers",
                "RestartAllContainersOnContainerExits",
            ]);
        status.daemon_endpoints_mut().kubelet_endpoint_mut().set_port(10250);
        if self.full() {
            status.set_addresses([
                NodeAddress::new().with_type("InternalIP").with_address(self.node_address()),
                NodeAddress::new().with_type("Hostname").with_address(&self.name),
            ]);
        }
        status
    }

    /// Returns an owner reference to the kubelet's Node.
    pub(super) fn node_owner(&self, uid: &str) -> OwnerReference {
        OwnerReference::new().with_api_version("v1").with_kind("Node").with_name(&self.name).with_uid(uid)
    }

    async fn make_csi_node(&self) -> Result<(), RequestError> {
        let metadata = ObjectMeta::named("", &self.name)
            .with_annotations([("storage.alpha.kubernetes.io/migrated-plugins", MIGRATED)])
            .with_owner_references([self.node_owner(&self.node_uid.borrow())]);
        match self.api.create("", &CSINode::new().with_metadata(metadata)).await {
            Err(f) if !f.is_already_exists() => Err(f),
            _ => Ok(()),
        }
    }

    /// Reports that the node is ready, with its images if they changed.
    async fn report(&self) -> Result<(), RequestError> {
        let node: Node = match self.api.get("", &self.name).await {
            Err(f) if f.is_not_found() => {
                self.register().await?;
                self.api.get("", &self.name).await?
            }
            other => other?,
        };
        let now = now(self.api.sim());
        let mut status = node.status().clone();
        // The Node may have been registered by an earlier version.
        status.set_node_info(node_info());
        for c in status.conditions_mut().iter_mut() {
            if c.r#type() == "Ready" {
                let since = if c.status() == "True" { c.last_transition_time() } else { Some(now) };
                *c = ready(true, now).with_last_transition_time(since);
            } else if c.status() != "Unknown" {
                c.set_last_heartbeat_time(now);
            } else if let Some(fresh) = no_pressure(now).find(|fresh| fresh.r#type() == c.r#type()) {
                // Pick up changes made by the node lifecycle controller.
                *c = fresh;
            }
        }
        if !self.runtime.images.borrow().is_empty() {
            status.set_images(
                self.runtime.images.borrow().iter().map(|name| ContainerImage::new().with_names([name])),
            );
        }
        let path = Resource::of::<Node>().path("", &self.name, "status") + TIMEOUT;
        let patch = Body::strategic_merge_patch(&crate::patch::status(node.status(), &status));
        self.api.send::<Node>("PATCH", &path, Some(patch)).await.map(drop)
    }
}
