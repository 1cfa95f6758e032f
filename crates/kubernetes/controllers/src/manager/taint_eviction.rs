//! Evicts Pods that do not tolerate a `NoExecute` taint, or whose toleration expires
//! (`pkg/controller/tainteviction`).

use super::indexes::BY_NODE;
use super::{Context, spawn};
use crate::patch::disruption_target;
use crate::scheduler::tolerates;
use apimachinery::json;
use apimachinery::types::corev1::{Node, ObjectReference, Pod, PodSpec, Taint};
use apimachinery::types::metav1::DeleteOptions;
use indexmap::IndexMap;
use kube_client::{Change, Client, CoreRecorder, Informer, RequestError, WorkQueue, key_of, now, split_key};
use sim::{Duration, Time};
use std::cell::RefCell;
use std::rc::Rc;

struct Controller {
    pods: Informer<Pod>,
    nodes: Informer<Node>,
    queue: WorkQueue,
    /// When each Pod's `tolerationSeconds` started.
    since: RefCell<IndexMap<String, Time>>,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        pods: context.informer(),
        nodes: context.informer(),
        queue: WorkQueue::new(&context.process),
        since: RefCell::default(),
    });
    let c = me.clone();
    me.pods.add_handler(move |change| {
        let pod = change.object();
        let same = |old: &PodSpec| {
            old.node_name() == pod.spec().node_name() && old.tolerations() == pod.spec().tolerations()
        };
        if !matches!(change, Change::Updated(old, _) if same(old.spec())) {
            c.queue.add(&key_of(pod));
        }
    });
    let c = me.clone();
    me.nodes.add_handler(move |change| {
        let node = change.object();
        if !matches!(change, Change::Updated(old, _) if evicting(old).eq(evicting(node))) {
            c.pods.by_index(BY_NODE, node.name()).iter().for_each(|p| c.queue.add(&key_of(p)));
        }
    });
    spawn(context, "node-controller", vec![me.pods.untyped(), me.nodes.untyped()], |_, api| async move {
        let events = CoreRecorder::new(&api, "taint-eviction-controller", "");
        let queue = me.queue.clone();
        queue
            .work(|key| {
                let (me, api, events) = (me.clone(), api.clone(), events.clone());
                async move { me.sync(&api, &events, &key).await }
            })
            .await;
    });
}

fn evicting(node: &Node) -> impl Iterator<Item = &Taint> {
    node.spec().taints().iter().filter(|t| t.effect() == "NoExecute")
}

/// How long a Pod stays on its node; `None` for ever.
fn toleration_time(pod: &Pod, node: &Node) -> Option<Duration> {
    let mut shortest = None;
    for taint in evicting(node) {
        let mut tolerated = false;
        for t in pod.spec().tolerations().iter().filter(|t| tolerates(t, taint)) {
            tolerated = true;
            if let Some(s) = t.toleration_seconds() {
                let time = Duration::from_secs(u64::try_from(s).unwrap_or(0));
                shortest = Some(shortest.map_or(time, |d: Duration| d.min(time)));
            }
        }
        if !tolerated {
            return Some(Duration::ZERO);
        }
    }
    shortest
}

impl Controller {
    async fn sync(&self, api: &Client, events: &CoreRecorder, key: &str) -> Result<(), RequestError> {
        let pod = self.pods.get(key).filter(|p| !p.is_terminating());
        let node = pod.as_ref().and_then(|p| self.nodes.get(p.spec().node_name()));
        let (namespace, name) = split_key(key);
        let record_event = |what: &str| {
            let about = ObjectReference::new()
                .with_kind("Pod")
                .with_api_version("v1")
                .with_namespace(namespace)
                .with_name(name);
            events.event(about, true, "TaintManagerEviction", &format!("{what} Pod {key}"));
        };
        let stay = pod.as_ref().zip(node.as_ref()).and_then(|(p, n)| toleration_time(p, n));
        let (Some(pod), Some(stay)) = (pod, stay) else {
            if self.since.borrow_mut().swap_remove(key).is_some() {
                record_event("Cancelling deletion of");
            }
            return Ok(());
        };
        let now = api.sim().now();
        let since = *self.since.borrow_mut().entry(key.to_owned()).or_insert(now);
        let left = stay.saturating_sub(now.since(since));
        if !left.is_zero() {
            self.queue.add_after(key, left);
            return Ok(());
        }
        self.since.borrow_mut().swap_remove(key);
        record_event("Marking for deletion");
        match evict(api, &pod).await {
            Err(f) if !f.is_not_found() => Err(f),
            _ => Ok(()),
        }
    }
}

async fn evict(api: &Client, pod: &Pod) -> Result<(), RequestError> {
    let message = "Taint manager: deleting due to NoExecute taint";
    let condition = disruption_target(pod, "DeletionByTaintManager", message, now(api.sim()));
    let patch = json!({"metadata": {"uid": (pod.uid())}, "status": {"conditions": [condition]}});
    api.patch(pod, "status", &patch).await?;
    api.delete(pod, &DeleteOptions::new()).await.map(drop)
}
