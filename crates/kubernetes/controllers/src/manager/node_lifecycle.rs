//! Taints nodes by condition and sets the TTL annotation.
//!
//! Not modelled here: missed node heartbeats and the resulting evictions.

use super::{Context, spawn};
use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::patch::create_two_way;
use kube_client::{Change, Client, CoreRecorder, RequestError, WorkQueue, object, resources};
use sim::Duration;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Upstream's node monitor period, at which new nodes are announced.
const MONITOR: Duration = Duration::from_secs(5);
const TTL: &str = "node.alpha.kubernetes.io/ttl";

/// Condition, its status, and the taint that it brings.
const TAINTS: [(&str, &str, &str); 6] = [
    ("Ready", "False", "node.kubernetes.io/not-ready"),
    ("Ready", "Unknown", "node.kubernetes.io/unreachable"),
    ("MemoryPressure", "True", "node.kubernetes.io/memory-pressure"),
    ("DiskPressure", "True", "node.kubernetes.io/disk-pressure"),
    ("NetworkUnavailable", "True", "node.kubernetes.io/network-unavailable"),
    ("PIDPressure", "True", "node.kubernetes.io/pid-pressure"),
];
const UNSCHEDULABLE: &str = "node.kubernetes.io/unschedulable";

pub(super) fn start(context: &Rc<Context>) {
    let queue = WorkQueue::new(&context.process);
    let ttl = WorkQueue::new(&context.process);
    let news = WorkQueue::new(&context.process);
    let (q, t, n) = (queue.clone(), ttl.clone(), news.clone());
    context.informer(resources::nodes()).add_handler(move |c| {
        let name = c.object().str_at("metadata.name");
        match c {
            Change::Deleted(_) => return,
            Change::Added(_) => n.add_after(name, MONITOR),
            Change::Updated(..) => {}
        }
        q.add(name);
        t.add(name);
    });
    spawn(
        context,
        "node-controller",
        vec![context.informer(resources::nodes()).clone()],
        |context, api| async move {
            let recorder = CoreRecorder::new(&api, "node-controller", "");
            let process = api.process().clone();
            let c = context.clone();
            process.spawn(async move { announce(c, news, recorder).await });
            queue
                .work(|name| {
                    let (context, api) = (context.clone(), api.clone());
                    async move { taint(&context, &api, &name).await }
                })
                .await;
        },
    );
    spawn(
        context,
        "ttl-controller",
        vec![context.informer(resources::nodes()).clone()],
        |context, api| async move {
            ttl.work(|name| {
                let (context, api) = (context.clone(), api.clone());
                async move {
                    let Some(node) = context.informer(resources::nodes()).get(&name) else { return Ok(()) };
                    if node.at("metadata.annotations").and_then(|a| a.get(TTL)).is_some() {
                        return Ok(());
                    }
                    let annotations: Json = [(TTL.to_owned(), Json::from("0"))].into_iter().collect();
                    let patch = object([("metadata", object([("annotations", annotations)]))]);
                    ignore_gone(api.patch(&resources::nodes(), "", &name, "", &patch).await)
                }
            })
            .await;
        },
    );
}

fn ignore_gone(r: Result<Json, RequestError>) -> Result<(), RequestError> {
    match r {
        Err(f) if !f.is_not_found() => Err(f),
        _ => Ok(()),
    }
}

async fn announce(context: Rc<Context>, news: WorkQueue, recorder: CoreRecorder) {
    let known: RefCell<BTreeSet<String>> = RefCell::default();
    loop {
        let name = news.next().await;
        if let Some(node) = context.informer(resources::nodes()).get(&name)
            && known.borrow_mut().insert(node.str_at("metadata.uid").to_owned())
        {
            let about = object([
                ("kind", "Node".into()),
                ("name", name.as_str().into()),
                ("uid", node.str_at("metadata.uid").into()),
                ("apiVersion", "v1".into()),
            ]);
            let text = format!("Node {name} event: Registered Node {name} in Controller");
            recorder.event(about, true, "RegisteredNode", &text);
        }
        news.done(&name);
    }
}

/// Reconciles the taints derived from a node's conditions and spec.
async fn taint(context: &Context, api: &Client, name: &str) -> Result<(), RequestError> {
    let Some(node) = context.informer(resources::nodes()).get(name) else { return Ok(()) };
    let status = |kind: &str| {
        let c = node.items_at("status.conditions").iter().find(|c| c.str_at("type") == kind);
        c.map_or("", |c| c.str_at("status"))
    };
    let mut wanted: Vec<&str> =
        TAINTS.iter().filter(|(c, s, _)| status(c) == *s).map(|(_, _, taint)| *taint).collect();
    if node.bool_at("spec.unschedulable") == Some(true) {
        wanted.push(UNSCHEDULABLE);
    }
    let ours = |t: &Json| {
        let key = t.str_at("key");
        t.str_at("effect") == "NoSchedule"
            && (key == UNSCHEDULABLE || TAINTS.iter().any(|(_, _, k)| *k == key))
    };
    let old = node.items_at("spec.taints");
    let has: Vec<&str> = old.iter().filter(|t| ours(t)).map(|t| t.str_at("key")).collect();
    if has.len() == wanted.len() && wanted.iter().all(|w| has.contains(w)) {
        return Ok(());
    }
    let mut taints: Vec<Json> =
        old.iter().filter(|t| !ours(t) || wanted.contains(&t.str_at("key"))).cloned().collect();
    for key in wanted.iter().filter(|k| !has.contains(*k)) {
        let mut t = object([("key", (*key).into()), ("effect", "NoSchedule".into())]);
        t.set_at("timeAdded", kube_client::now_text(api.sim()));
        taints.push(t);
    }
    let mut new = (*node).clone();
    new.set_at("spec.taints", if taints.is_empty() { Json::Null } else { Json::Arr(taints) });
    let gvk = Gvk::new("", "v1", "Node");
    let mut patch =
        create_two_way(&gvk, &node, &new).map_err(|e| RequestError::client_side(e.to_string()))?;
    patch.set_at("metadata.resourceVersion", node.str_at("metadata.resourceVersion"));
    ignore_gone(api.patch(&resources::nodes(), "", name, "", &patch).await)
}
