//! Evicts Pods that do not tolerate a `NoExecute` taint, or whose toleration expires
//! (`pkg/controller/tainteviction`).

use super::indexes::BY_NODE;
use super::pods::deleting;
use super::{Context, spawn};
use crate::scheduler::tolerates;
use apimachinery::json::Json;
use kube_client::{
    Change, Client, CoreRecorder, Informer, RequestError, WorkQueue, key_of, now_text, object, resources,
    split_key,
};
use sim::{Duration, Time};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

struct Controller {
    pods: Rc<Informer>,
    nodes: Rc<Informer>,
    queue: WorkQueue,
    /// When each Pod's `tolerationSeconds` started.
    since: RefCell<BTreeMap<String, Time>>,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        pods: context.informer(resources::pods()),
        nodes: context.informer(resources::nodes()),
        queue: WorkQueue::new(&context.process),
        since: RefCell::default(),
    });
    let c = me.clone();
    me.pods.add_handler(move |change| {
        let pod = change.object();
        let same = |path| matches!(change, Change::Updated(old, _) if old.at(path) == pod.at(path));
        if !(same("spec.nodeName") && same("spec.tolerations")) {
            c.queue.add(&key_of(pod));
        }
    });
    let c = me.clone();
    me.nodes.add_handler(move |change| {
        let node = change.object();
        if !matches!(change, Change::Updated(old, _) if evicting(old).eq(evicting(node))) {
            c.pods.by_index(BY_NODE, node.metadata().name()).iter().for_each(|p| c.queue.add(&key_of(p)));
        }
    });
    spawn(context, "node-controller", vec![me.pods.clone(), me.nodes.clone()], |_, api| async move {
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

fn evicting(node: &Json) -> impl Iterator<Item = &Json> {
    node.items_at("spec.taints").iter().filter(|t| t.str_at("effect") == "NoExecute")
}

/// How long a Pod stays on its node; `None` for ever.
fn toleration_time(pod: &Json, node: &Json) -> Option<Duration> {
    let mut shortest = None;
    for taint in evicting(node) {
        let tolerations = pod.items_at("spec.tolerations").iter().filter(|t| {
            let mut alone = Json::obj();
            alone.set_at("spec.tolerations", vec![(*t).clone()]);
            tolerates(&alone, taint)
        });
        let mut tolerated = false;
        for t in tolerations {
            tolerated = true;
            if let Some(s) = t.int_at("tolerationSeconds") {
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
        let pod = self.pods.get(key).filter(|p| !deleting(p));
        let node = pod.as_ref().and_then(|p| self.nodes.get(p.str_at("spec.nodeName")));
        let (namespace, name) = split_key(key);
        let record_event = |what: &str| {
            let about = object([
                ("kind", "Pod".into()),
                ("apiVersion", "v1".into()),
                ("namespace", namespace.into()),
                ("name", name.into()),
            ]);
            events.event(about, true, "TaintManagerEviction", &format!("{what} Pod {key}"));
        };
        let stay = pod.as_ref().zip(node.as_ref()).and_then(|(p, n)| toleration_time(p, n));
        let (Some(pod), Some(stay)) = (pod, stay) else {
            if self.since.borrow_mut().remove(key).is_some() {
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
        self.since.borrow_mut().remove(key);
        record_event("Marking for deletion");
        match evict(api, &pod).await {
            Err(f) if !f.is_not_found() => Err(f),
            _ => Ok(()),
        }
    }
}

async fn evict(api: &Client, pod: &Json) -> Result<(), RequestError> {
    let (ns, name) = (pod.str_at("metadata.namespace"), pod.str_at("metadata.name"));
    let reason = object([
        ("type", "DisruptionTarget".into()),
        ("observedGeneration", pod.at("metadata.generation").cloned().unwrap_or_default()),
        ("status", "True".into()),
        ("lastTransitionTime", now_text(api.sim()).into()),
        ("reason", "DeletionByTaintManager".into()),
        ("message", "Taint manager: deleting due to NoExecute taint".into()),
    ]);
    let patch = object([
        ("metadata", object([("uid", pod.str_at("metadata.uid").into())])),
        ("status", object([("conditions", vec![reason].into())])),
    ]);
    api.patch(&resources::pods(), ns, name, "status", &patch).await?;
    api.delete(&resources::pods(), ns, name, Json::Null).await.map(|_| ())
}
