//! Mirror Pods: the API objects through which a kubelet shows its static Pods (`pkg/kubelet/pod/mirror_client.go`).
//!
//! ```text
//!   manifest ──▶ container          the host runs it, with or without an API server
//!      └───────▶ mirror Pod ──▶ etcd
//! ```
//!
//! Nothing flows back: a mirror Pod that is deleted is created again, and its container keeps running.

use super::{Kubelet, PodRuntime};
use apimachinery::json::Json;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{Node, Pod, Toleration};
use kube_client::{RequestError, Signal, key_of, reference};
use sha2::{Digest, Sha256};
use sim::{Cause, Duration, Origin, Process};
use std::collections::BTreeMap;
use std::rc::Rc;

const MIRROR: &str = "kubernetes.io/config.mirror";
/// Delay before a failed sync is repeated.
const RETRY: Duration = Duration::from_secs(2);

/// A control plane host, as its kubelet sees it.
pub trait Host {
    /// The name of its Node.
    fn name(&self) -> String;
    /// Its IP address.
    fn address(&self) -> String;
    /// The Pods in its manifest directory.
    fn static_pods(&self) -> Vec<StaticPodStatus>;
    /// Raised whenever [`Host::static_pods`] changes.
    fn changed(&self) -> &Signal;
    /// Starts the kubelet's own API in `process`.
    fn serve(self: Rc<Self>, process: &Process);
}

/// A static Pod and the state of its container.
pub struct StaticPodStatus {
    /// The manifest, with the Node's name appended to the Pod's.
    pub pod: Pod,
    /// The Pod's UID on the host, from [`static_pod_hash`].
    pub hash: String,
    /// Its addresses are left empty.
    pub runtime: PodRuntime,
    /// Whether the container has failed and waits for its restart.
    pub is_backing_off: bool,
}

/// Returns 32 hexadecimal digits that identify a manifest. Upstream hashes a dump of the Go value, so they differ.
pub fn static_pod_hash(manifest: &Json) -> String {
    sha256(&manifest.to_text())[..32].to_owned()
}

/// Returns the ID of a static Pod's container after `attempt` restarts: 64 hexadecimal digits.
pub fn container_id(hash: &str, attempt: i64) -> String {
    sha256(&format!("{hash}/{attempt}"))
}

fn sha256(text: &str) -> String {
    Sha256::digest(text).iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Returns the hash of the static Pod that `pod` mirrors, if it is a mirror Pod.
pub(super) fn mirrored_hash(pod: &Pod) -> Option<&str> {
    pod.annotation(MIRROR)
}

impl Kubelet {
    /// Keeps the mirror Pods equal to the host's static Pods.
    pub(super) async fn run_mirror_pods(self: Rc<Kubelet>, host: Rc<dyn Host>) {
        let sim = self.api.sim();
        // The last container of each Pod whose failure has an Event.
        let mut reported = BTreeMap::new();
        self.pods.synced().await;
        loop {
            let mut failed = false;
            let pods = host.static_pods();
            for pod in &pods {
                let id = container_id(&pod.hash, pod.runtime.past[0].restarts);
                if self.sync_mirror_pod(pod).await.is_err() {
                    failed = true;
                } else if pod.is_backing_off && reported.insert(key_of(&pod.pod), id.clone()) != Some(id) {
                    self.report_back_off(pod);
                }
            }
            for mirror in self.pods.list().iter().filter(|pod| mirrored_hash(pod).is_some()) {
                if pods.iter().all(|wanted| key_of(&wanted.pod) != key_of(mirror)) {
                    failed |= self.delete_mirror_pod(mirror).await.is_err();
                }
            }
            self.registered.set(true);
            if failed {
                sim.defer(RETRY, Origin::Retry).await;
            } else {
                host.changed().wait().await;
                // Upstream notices a changed manifest or container by polling.
                sim.set_cause(
                    self.mirror_event.take().unwrap_or_else(|| Cause::from_origin(Origin::Periodic)),
                );
            }
        }
    }

    /// Creates a mirror Pod, or replaces one that is outdated or being deleted, and updates its status.
    async fn sync_mirror_pod(&self, wanted: &StaticPodStatus) -> Result<(), RequestError> {
        let is_current = |pod: &Pod| mirrored_hash(pod) == Some(&wanted.hash) && !pod.is_terminating();
        let mirror = match self.api.get::<Pod>(wanted.pod.namespace(), wanted.pod.name()).await {
            Ok(mirror) if is_current(&mirror) => mirror,
            Ok(outdated) => {
                self.delete_mirror_pod(&outdated).await?;
                self.create_mirror_pod(wanted).await?
            }
            Err(error) if error.is_not_found() => self.create_mirror_pod(wanted).await?,
            Err(error) => return Err(error),
        };
        let runtime =
            PodRuntime { host: self.node_address(), address: self.node_address(), ..wanted.runtime.clone() };
        self.patch_status(&mirror, &runtime).await.map(drop)
    }

    async fn create_mirror_pod(&self, wanted: &StaticPodStatus) -> Result<Pod, RequestError> {
        let node: Node = self.api.get("", &self.name).await?;
        let seen = wanted.runtime.started.map(|time| time.to_rfc3339()).unwrap_or_default();
        let mut pod = wanted.pod.clone();
        pod.metadata_mut().annotations_mut().extend([
            ("kubernetes.io/config.hash", wanted.hash.as_str()),
            (MIRROR, &wanted.hash),
            ("kubernetes.io/config.seen", &seen),
            ("kubernetes.io/config.source", "file"),
        ]);
        pod.metadata_mut().set_owner_references([self.node_owner(node.uid()).with_controller(true)]);
        pod.spec_mut().set_node_name(&self.name);
        // A static Pod is never evicted because of its Node's condition.
        pod.spec_mut()
            .tolerations_mut()
            .push(Toleration::new().with_operator("Exists").with_effect("NoExecute"));
        self.api.create(pod.namespace(), &pod).await
    }

    async fn delete_mirror_pod(&self, mirror: &Pod) -> Result<(), RequestError> {
        match self.delete_now(mirror).await {
            Err(error) if !error.is_not_found() && !error.is_conflict() => Err(error),
            _ => Ok(()),
        }
    }

    /// Records an Event. As upstream, it refers to the static Pod's UID and not to the mirror Pod's.
    fn report_back_off(&self, StaticPodStatus { pod, hash, .. }: &StaticPodStatus) {
        let (name, namespace) = (pod.name(), pod.namespace());
        let container = pod.spec().containers().first().or_zero().name();
        let about = reference(pod).with_uid(hash).with_field_path(format!("spec.containers{{{container}}}"));
        let text =
            format!("Back-off restarting failed container {container} in pod {name}_{namespace}({hash})");
        if let Some(recorder) = &self.recorder {
            recorder.event(about, false, "BackOff", &text);
        }
    }
}
