//! A kubelet per node: registers its Node, keeps its lease and its status, and brings the Pods bound to it to life as far as
//! their objects change. Nothing is run: the runtime is a fake, as that of kubemark's hollow nodes.
//!
//! Not modelled here: what containers do (with [`Profile::Full`] `program` guesses from their commands when they end), images that
//! cannot be pulled, probes, restarts, changes of images in place, exec and logs, eviction, static Pods.

mod lease;
mod node;
mod pod;
mod program;
mod status;
#[cfg(test)]
mod tests;
mod volumes;

pub use status::{ContainerState, Containers, PodRuntime, pod_status};

use apimachinery::json::Json;
use kube_client::{Api, Change, CoreRecorder, Informer, Signal, resources};
use sim::Duration;
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// How a kubelet behaves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Profile {
    /// As a hollow node of kubemark, which the recordings were made with: it calls itself `hollow-kubelet`, reports a Pod as
    /// Ready with its first status, writes no events, gives every Pod the address 192.168.192.168, its node has no
    /// addresses, and no container ends.
    #[default]
    Hollow,
    /// As a kubelet with a runtime: events Pulling, Pulled, Created, Started and Killing, Ready when the containers run,
    /// addresses of Pods and nodes, containers that end when their commands do.
    Full,
}

/// What all kubelets of a world share.
#[derive(Clone, Copy, Debug)]
pub struct Settings {
    /// How they behave.
    pub profile: Profile,
    /// How long the first pull of an image takes on a node (profile Full).
    pub image_pull: Duration,
}

/// Images on a node; they outlive its kubelet.
pub type Images = Rc<RefCell<BTreeSet<String>>>;

/// A Pod that this kubelet looks after.
pub(crate) struct Worker {
    pod: RefCell<Rc<Json>>,
    gone: Cell<bool>,
    signal: Signal,
}

/// A running kubelet.
pub struct Kubelet {
    api: Api,
    name: String,
    /// 1 for node-1.
    index: u32,
    settings: Settings,
    recorder: Option<CoreRecorder>,
    images: Images,
    images_changed: Signal,
    workers: RefCell<BTreeMap<String, Rc<Worker>>>,
    last_address: Cell<u32>,
    pods: Rc<Informer>,
    node_uid: RefCell<String>,
    registered: Cell<bool>,
}

impl Kubelet {
    /// Starts it in the client's process.
    pub fn start(api: &Api, name: &str, index: u32, settings: Settings, images: Images) -> Rc<Kubelet> {
        let full = settings.profile == Profile::Full;
        let k = Rc::new(Kubelet {
            api: api.clone(),
            name: name.to_owned(),
            index,
            settings,
            recorder: full.then(|| CoreRecorder::new(api, "kubelet", name)),
            images,
            images_changed: Signal::default(),
            workers: RefCell::default(),
            last_address: Cell::new(1),
            pods: Informer::new(api, resources::pods(), &format!("spec.nodeName={name}")),
            node_uid: RefCell::default(),
            registered: Cell::new(false),
        });
        let me = Rc::downgrade(&k);
        k.pods.on(move |c| {
            if let Some(k) = me.upgrade() {
                k.pod_changed(c);
            }
        });
        let me = k.clone();
        api.process().spawn(async move { me.run_node().await });
        let me = k.clone();
        api.process().spawn(async move { me.run_lease().await });
        k
    }

    /// Whether its Node is there and ready.
    pub fn registered(&self) -> bool {
        self.registered.get()
    }

    fn full(&self) -> bool {
        self.settings.profile == Profile::Full
    }

    fn pod_changed(self: &Rc<Kubelet>, change: &Change) {
        let pod = change.object();
        let uid = pod.str_at("metadata.uid").to_owned();
        if let Change::Deleted(_) = change {
            if let Some(w) = self.workers.borrow_mut().remove(&uid) {
                w.gone.set(true);
                w.signal.raise();
            }
            return;
        }
        let known = self.workers.borrow().get(&uid).cloned();
        if let Some(w) = known {
            *w.pod.borrow_mut() = pod.clone();
            w.signal.raise();
            return;
        }
        let w = Rc::new(Worker {
            pod: RefCell::new(pod.clone()),
            gone: Cell::new(false),
            signal: Signal::default(),
        });
        self.workers.borrow_mut().insert(uid, w.clone());
        let me = self.clone();
        self.api.process().spawn(async move { me.look_after(w).await });
    }

    /// The node's own address (profile Full).
    fn node_address(&self) -> String {
        format!("172.18.0.{}", self.index + 1)
    }

    fn pod_address(&self, pod: &Json) -> String {
        if !self.full() {
            return "192.168.192.168".to_owned();
        }
        if pod.bool_at("spec.hostNetwork") == Some(true) {
            return self.node_address();
        }
        self.last_address.set(self.last_address.get() + 1);
        let n = self.last_address.get();
        format!("10.244.{}.{}", (self.index - 1 + n / 256) % 256, n % 256)
    }
}
