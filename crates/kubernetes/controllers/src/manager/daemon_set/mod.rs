//! The DaemonSet controller (`pkg/controller/daemon`).

mod manage;
mod nodes;
mod revisions;
mod rolling_update;

use super::consistency::ConsistencyStore;
use super::controller_ref::Owner;
use super::expectations::Expectations;
use super::owners::Owners;
use super::pods::{PodControl, controlled_by, controller_of, deleting, ready_since};
use super::{Context, indexes, spawn};
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use kube_client::{Change, CoreRecorder, Informer, RequestError, key_of, reference, resources};
use sim::Duration;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

struct Controller {
    sets: Owners,
    pods: Rc<Informer>,
    nodes: Rc<Informer>,
    revisions: Rc<Informer>,
    expectations: Expectations,
    written: ConsistencyStore,
    /// Failed-Pod backoff by DaemonSet and node.
    backoff: RefCell<BTreeMap<String, manage::Backoff>>,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        sets: Owners::new(context, resources::daemon_sets(), Duration::ZERO),
        pods: context.informer(resources::pods()),
        nodes: context.informer(resources::nodes()),
        revisions: context.informer(resources::controller_revisions()),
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
        if !matches!(change, Change::Added(r) if controller_of(r).is_some()) {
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
                ["metadata.labels", "spec.taints"].iter().any(|path| old.at(path) != new.at(path))
            }
            Change::Deleted(_) => false,
        };
        if news {
            c.node_changed(change.object());
        }
    });
    let informers = vec![me.sets.all.clone(), me.pods.clone(), me.nodes.clone(), me.revisions.clone()];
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
    set: &'a Json,
    key: &'a str,
    selector: &'a Selector,
    nodes: Vec<Rc<Json>>,
    /// The Pod template with the tolerations of a daemon.
    daemon: Json,
}

impl Controller {
    /// Enqueues the DaemonSets affected by a node's new labels or taints (`syncNodeUpdate`).
    fn node_changed(&self, node: &Json) {
        for set in self.sets.all.list() {
            let (start, stay) = nodes::should_run(&nodes::with_tolerations(&set), node);
            let here = self.pods.by_index(indexes::BY_NODE, node.metadata().name());
            let scheduled = here.iter().any(|pod| controlled_by(pod, &set));
            let strays = set.int_at("status.numberMisscheduled").unwrap_or(0) > 0;
            if if scheduled { !stay || strays } else { start } {
                self.sets.add(&set);
            }
        }
    }

    fn pod_changed(&self, change: &Change) {
        let pod = change.object();
        let Some(set) = self.sets.wake(change) else { return };
        let key = key_of(&set);
        match change {
            Change::Deleted(_) => self.expectations.deleted(&key, &key_of(pod)),
            _ if deleting(pod) => self.expectations.deleted(&key, &key_of(pod)),
            Change::Added(_) => self.expectations.created(&key),
            Change::Updated(old, _) => {
                let wait = set.int_at("spec.minReadySeconds").unwrap_or(0);
                if wait > 0 && ready_since(old).is_none() && ready_since(pod).is_some() {
                    self.sets.queue.add_after(&key, Duration::from_secs(wait.unsigned_abs() + 1));
                }
            }
        }
    }

    async fn sync(&self, control: &PodControl, key: &str) -> Result<(), RequestError> {
        self.written.seen(key)?;
        let Some(set) = self.sets.all.get(key) else { return Ok(()) };
        let Ok(selector) = Selector::from_json(set.at("spec.selector")) else { return Ok(()) };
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
        if deleting(&set) {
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
                && set.str_at("spec.updateStrategy.type") == "RollingUpdate"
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
type ByNode = BTreeMap<String, Vec<Rc<Json>>>;

impl Reconciler<'_> {
    fn event(&self, normal: bool, reason: &str, message: &str) {
        let resource = &self.me.sets.resource;
        let about = reference(self.set, &resource.api_version(), &resource.kind);
        self.control.events.event(about, normal, reason, message);
    }

    fn owner(&self) -> Owner<'_> {
        let (object, resource) = (self.set, &self.me.sets.resource);
        Owner { api: &self.control.api, object, resource, selector: self.selector }
    }

    /// Groups the Pods by node, optionally including deleted terminal ones (`getNodesToDaemonPods`).
    async fn pods(&self, all: bool) -> Result<ByNode, RequestError> {
        let near = indexes::claimable(&self.me.pods, self.set);
        let mut nodes = ByNode::new();
        for pod in self.owner().claim(&resources::pods(), near).await? {
            if (all || !(super::pods::terminal(&pod) && deleting(&pod)))
                && let Some(node) = nodes::target(&pod)
            {
                nodes.entry(node.to_owned()).or_default().push(pod);
            }
        }
        nodes.values_mut().for_each(|pods| nodes::sort(pods));
        Ok(nodes)
    }
}
