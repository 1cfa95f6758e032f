//! The DaemonSet controller (`pkg/controller/daemon`).

mod manage;
mod nodes;
mod revisions;
mod rolling_update;

use super::consistency::ConsistencyStore;
use super::controller_ref::Owner;
use super::expectations::Expectations;
use super::owners::Owners;
use super::pods::{PodControl, controlled_by, ready_since};
use super::{Context, indexes, spawn};
use apimachinery::selector::labels::Selector;
use apimachinery::types::appsv1::{ControllerRevision, DaemonSet};
use apimachinery::types::corev1::{Node, Pod, PodSpec};
use indexmap::IndexMap;
use kube_client::{Change, CoreRecorder, Informer, RequestError, key_of, reference};
use sim::Duration;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

struct Controller {
    sets: Owners<DaemonSet>,
    pods: Informer<Pod>,
    nodes: Informer<Node>,
    revisions: Informer<ControllerRevision>,
    expectations: Expectations,
    written: ConsistencyStore,
    /// Failed-Pod backoff by DaemonSet and node.
    backoff: RefCell<IndexMap<String, manage::Backoff>>,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        sets: Owners::new(context, Duration::ZERO, |set| set.spec().selector()),
        pods: context.informer(),
        nodes: context.informer(),
        revisions: context.informer(),
        expectations: Expectations::default(),
        written: ConsistencyStore::default(),
        backoff: RefCell::default(),
    });
    let c = me.clone();
    me.sets.all.add_handler(move |change| {
        let key = key_of(change.object());
        if let Change::Deleted(_) = change {
            c.expectations.forget(&key);
            c.written.forget(&key);
        }
        c.sets.queue.add(&key);
    });
    let c = me.clone();
    me.revisions.add_handler(move |change| {
        // New objects were created by this controller.
        if !matches!(change, Change::Added(r) if r.metadata().controller().is_some()) {
            c.sets.wake(change);
        }
    });
    let c = me.clone();
    me.pods.add_handler(move |change| c.pod_changed(change));
    let c = me.clone();
    me.nodes.add_handler(move |change| {
        let news = match change {
            Change::Added(_) => true,
            Change::Updated(old, new) => {
                old.metadata().labels() != new.metadata().labels()
                    || old.spec().taints() != new.spec().taints()
            }
            Change::Deleted(_) => false,
        };
        if news {
            c.node_changed(change.object());
        }
    });
    let informers =
        vec![me.sets.all.untyped(), me.pods.untyped(), me.nodes.untyped(), me.revisions.untyped()];
    spawn(context, "daemon-set-controller", informers, |_, api| async move {
        let control = PodControl { events: CoreRecorder::new(&api, "daemonset-controller", ""), api };
        let queue = me.sets.queue.clone();
        queue
            .work(|key| {
                let (me, control) = (me.clone(), control.clone());
                async move { me.sync(&control, &key).await }
            })
            .await;
    });
}

/// The state of one DaemonSet sync.
struct Reconciler<'a> {
    me: &'a Controller,
    control: &'a PodControl,
    set: &'a DaemonSet,
    key: &'a str,
    selector: &'a Selector,
    nodes: Vec<Node>,
    /// The template's spec with the tolerations of a daemon.
    daemon: PodSpec,
}

impl Controller {
    /// Enqueues the DaemonSets affected by a node's new labels or taints (`syncNodeUpdate`).
    fn node_changed(&self, node: &Node) {
        for set in self.sets.all.list() {
            let (start, stay) = nodes::should_run(&nodes::with_tolerations(&set), node);
            let here = self.pods.by_index(indexes::BY_NODE, node.name());
            let scheduled = here.iter().any(|pod| controlled_by(pod, &set));
            let strays = set.status().number_misscheduled() > 0;
            if if scheduled { !stay || strays } else { start } {
                self.sets.add(&set);
            }
        }
    }

    fn pod_changed(&self, change: &Change<Pod>) {
        let pod = change.object();
        let Some(set) = self.sets.wake(change) else { return };
        let key = key_of(&set);
        match change {
            Change::Deleted(_) => self.expectations.deleted(&key, &key_of(pod)),
            _ if pod.is_terminating() => self.expectations.deleted(&key, &key_of(pod)),
            Change::Added(_) => self.expectations.created(&key),
            Change::Updated(old, _) => {
                let wait = set.spec().min_ready_seconds();
                if wait > 0 && ready_since(old).is_none() && ready_since(pod).is_some() {
                    self.sets.queue.add_after(&key, Duration::from_secs(wait.unsigned_abs() + 1));
                }
            }
        }
    }

    async fn sync(&self, control: &PodControl, key: &str) -> Result<(), RequestError> {
        self.written.seen(key)?;
        let Some(set) = self.sets.all.get(key) else { return Ok(()) };
        let Ok(selector) = Selector::from_label_selector(set.spec().selector()) else { return Ok(()) };
        let nodes = self.nodes.list();
        let reconciler = Reconciler {
            me: self,
            control,
            set: &set,
            key,
            selector: &selector,
            nodes,
            daemon: nodes::with_tolerations(&set),
        };
        if selector.is_empty() {
            let text = "This daemon set is selecting all pods. A non-empty selector is required.";
            reconciler.event(false, "SelectingAll", text);
            return Ok(());
        }
        // A terminating DaemonSet's revisions may already be deleted.
        if set.is_terminating() {
            return Ok(());
        }
        let (hash, old) = reconciler.revisions().await?;
        let sim = control.api.sim();
        if !self.expectations.satisfied(sim, key) {
            return reconciler.update_status(&hash, false).await;
        }
        let updated = async {
            reconciler.manage(&hash).await?;
            if self.expectations.satisfied(sim, key)
                && set.spec().update_strategy().r#type() == "RollingUpdate"
            {
                reconciler.roll(&hash).await?;
            }
            reconciler.clean_up(old).await
        };
        let updated = updated.await;
        let status = reconciler.update_status(&hash, true).await;
        updated.and(status)
    }
}

/// Pods by assigned or target node.
type ByNode = BTreeMap<String, Vec<Pod>>;

impl Reconciler<'_> {
    fn event(&self, normal: bool, reason: &str, message: &str) {
        self.control.events.event(reference(self.set), normal, reason, message);
    }

    fn owner(&self) -> Owner<'_> {
        Owner::new(&self.control.api, self.set, self.selector)
    }

    /// Groups the Pods by node, optionally including deleted terminal ones (`getNodesToDaemonPods`).
    async fn pods(&self, all: bool) -> Result<ByNode, RequestError> {
        let near = indexes::claimable(&self.me.pods, self.set);
        let mut nodes = ByNode::new();
        for pod in self.owner().claim(near, None).await? {
            if (all || !(super::pods::terminal(&pod) && pod.is_terminating()))
                && let Some(node) = nodes::target(&pod)
            {
                nodes.entry(node.to_owned()).or_default().push(pod);
            }
        }
        nodes.values_mut().for_each(|pods| nodes::sort(pods));
        Ok(nodes)
    }
}
