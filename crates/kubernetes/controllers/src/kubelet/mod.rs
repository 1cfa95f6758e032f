//! A simulated kubelet: registers its Node, renews its lease and reports Pod status. Like a kubemark hollow
//! node, it runs no containers.
//!
//! Not modelled here: image pull failures, probes, crash restarts and eviction. Static Pods are run by the
//! [`Host`], which also serves their logs and `exec`.

mod addresses;
mod lease;
mod mirror;
mod node;
mod pod;
mod program;
mod runtime;
mod status;
#[cfg(test)]
mod tests;
mod volumes;

pub use mirror::{Host, StaticPodStatus, container_id, static_pod_hash};
pub use runtime::Runtime;
pub use status::{ContainerState, Containers, PodRuntime, RestartHistory, pod_status};

use apimachinery::types::corev1::Pod;
use kube_client::{Change, Client, CoreRecorder, Informer, RateLimit, Signal};
use sim::{Cause, Duration};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The default `kubeAPIQPS` and `kubeAPIBurst`, and likewise `eventRecordQPS` and `eventBurst`.
const RATE_LIMIT: RateLimit = RateLimit::per_second(50, 100);

/// How a kubelet behaves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Profile {
    /// A kubemark hollow node, as used for the recordings: Pods are Ready at once, share the IP
    /// 192.168.192.168 and never terminate. No events are recorded.
    #[default]
    Hollow,
    /// Imitates a real runtime: lifecycle events, delayed readiness, distinct IPs and containers that exit.
    Full,
}

/// Settings shared by all kubelets.
#[derive(Clone, Copy, Debug)]
pub struct Settings {
    /// The behaviour to imitate.
    pub profile: Profile,
    /// How long the first pull of an image takes on a node (profile Full).
    pub image_pull: Duration,
}

/// The state of one Pod worker.
pub(crate) struct Worker {
    pod: RefCell<Pod>,
    gone: Cell<bool>,
    /// The latest resourceVersion at which the Pod is known to have had the kubelet's status.
    synced: Cell<u64>,
    signal: Signal,
    /// The latest event that changed the Pod's spec or began its deletion. The worker ignores all others.
    instruction: RefCell<Cause>,
}

/// A running kubelet.
pub struct Kubelet {
    api: Client,
    name: String,
    /// 1 for node-1.
    index: u32,
    settings: Settings,
    recorder: Option<CoreRecorder>,
    runtime: Rc<Runtime>,
    /// Raised when the Node's stored status is out of date.
    status_changed: Signal,
    /// The pulls that the Node's status has yet to report.
    pulls: RefCell<Cause>,
    workers: RefCell<BTreeMap<String, Rc<Worker>>>,
    pod_addresses: RefCell<addresses::PodAddresses>,
    pods: Informer<Pod>,
    node_uid: RefCell<String>,
    registered: Cell<bool>,
    /// Set on a control plane node.
    host: Option<Rc<dyn Host>>,
    /// The latest event of a mirror Pod that has not been handled.
    mirror_event: RefCell<Option<Cause>>,
}

impl Kubelet {
    /// Starts the kubelet in the client's process.
    pub fn start(
        api: &Client,
        name: &str,
        index: u32,
        settings: Settings,
        runtime: Rc<Runtime>,
        host: Option<Rc<dyn Host>>,
    ) -> Rc<Kubelet> {
        let full = settings.profile == Profile::Full;
        let k = Rc::new(Kubelet {
            api: api.with_rate_limit(RATE_LIMIT),
            name: name.to_owned(),
            index,
            settings,
            recorder: full.then(|| CoreRecorder::new(&api.with_rate_limit(RATE_LIMIT), "kubelet", name)),
            runtime,
            status_changed: Signal::default(),
            pulls: RefCell::default(),
            workers: RefCell::default(),
            pod_addresses: RefCell::new(addresses::PodAddresses::new(index)),
            pods: Informer::new(api, &format!("spec.nodeName={name}")),
            node_uid: RefCell::default(),
            registered: Cell::new(false),
            host: host.clone(),
            mirror_event: RefCell::default(),
        });
        let me = Rc::downgrade(&k);
        k.pods.add_handler(move |c| {
            if let Some(k) = me.upgrade() {
                k.pod_changed(c);
            }
        });
        let me = k.clone();
        api.process().spawn(async move { me.run_node().await });
        let me = k.clone();
        api.process().spawn(async move { me.run_lease().await });
        if let Some(host) = host {
            host.clone().serve(api.process());
            api.process().spawn(k.clone().run_mirror_pods(host));
        }
        k
    }

    /// Returns whether the Node is registered and ready, and its mirror Pods have been synced once.
    pub fn registered(&self) -> bool {
        self.registered.get()
    }

    /// Returns the name of its Node.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the informer of its Pods.
    pub(crate) fn pods(&self) -> Informer {
        self.pods.untyped()
    }

    fn full(&self) -> bool {
        self.settings.profile == Profile::Full
    }

    fn pod_changed(self: &Rc<Kubelet>, change: &Change<Pod>) {
        let pod = change.object();
        if let Some(host) = self.host.as_ref().filter(|_| mirror::mirrored_hash(pod).is_some()) {
            self.mirror_event.replace(Some(self.api.sim().cause()));
            return host.changed().raise();
        }
        let uid = pod.uid().to_owned();
        let status = pod.status();
        if matches!(change, Change::Deleted(_)) || matches!(status.phase(), "Succeeded" | "Failed") {
            self.pod_addresses.borrow_mut().release(&uid);
        } else if let Change::Added(_) = change {
            self.pod_addresses.borrow_mut().restore(&uid, status.pod_ip());
        }
        if let Change::Deleted(_) = change {
            if let Some(w) = self.workers.borrow_mut().remove(&uid) {
                w.gone.set(true);
                w.instruction.replace(self.api.sim().cause());
                w.signal.raise();
            }
            return;
        }
        let known = self.workers.borrow().get(&uid).cloned();
        if let Some(w) = known {
            let old = w.pod.replace(pod.clone());
            // After a restore, the Pod is older than the kubelet's last write.
            if self::pod::version(pod) < self::pod::version(&old) {
                w.synced.set(0);
            }
            let (old, new) = (old.metadata(), pod.metadata());
            if old.generation() != new.generation() || old.deletion_timestamp() != new.deletion_timestamp() {
                w.instruction.replace(self.api.sim().cause());
            }
            w.signal.raise();
            return;
        }
        let w = Rc::new(Worker {
            pod: RefCell::new(pod.clone()),
            gone: Cell::new(false),
            synced: Cell::new(0),
            signal: Signal::default(),
            instruction: RefCell::new(self.api.sim().cause()),
        });
        self.workers.borrow_mut().insert(uid, w.clone());
        let me = self.clone();
        self.api.process().spawn(async move { me.run_pod_worker(w).await });
    }

    /// The node's own address (profile Full).
    fn node_address(&self) -> String {
        self.host
            .as_ref()
            .map_or_else(|| addresses::node_address(self.index).to_string(), |host| host.address())
    }

    /// Returns an address for a Pod that starts, or `None` if the node's range is exhausted.
    fn pod_address(&self, pod: &Pod) -> Option<String> {
        if !self.full() {
            return Some("192.168.192.168".to_owned());
        }
        if pod.spec().host_network() {
            return Some(self.node_address());
        }
        self.pod_addresses.borrow_mut().allocate(pod.uid()).map(|address| address.to_string())
    }
}
