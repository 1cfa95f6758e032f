//! Announces Nodes, gives them `NoSchedule` taints by condition, and sets their TTL annotation.

use super::{Context, spawn};
use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::types::corev1::{Node, NodeCondition, Taint};
use indexmap::IndexMap;
use kube_client::{Change, Client, CoreRecorder, RequestError, WorkQueue, now, reference};
use sim::Duration;
use std::rc::Rc;

/// Upstream's node monitor period, at which new and deleted nodes are announced.
const MONITOR: Duration = Duration::from_secs(5);
const TTL: &str = "node.alpha.kubernetes.io/ttl";

pub(super) const NOT_READY: &str = "node.kubernetes.io/not-ready";
pub(super) const UNREACHABLE: &str = "node.kubernetes.io/unreachable";
/// Condition, its status, and the taint that it brings.
const TAINTS: [(&str, &str, &str); 6] = [
    ("Ready", "False", NOT_READY),
    ("Ready", "Unknown", UNREACHABLE),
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
    let nodes = context.informer::<Node>();
    nodes.add_handler(move |c| {
        let name = c.object().name();
        match c {
            Change::Deleted(_) => return n.add_after(name, MONITOR),
            Change::Added(_) => n.add_after(name, MONITOR),
            Change::Updated(..) => {}
        }
        q.add(name);
        t.add(name);
    });
    spawn(context, "node-controller", vec![nodes.untyped()], |context, api| async move {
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
    });
    spawn(context, "ttl-controller", vec![nodes.untyped()], |context, api| async move {
        ttl.work(|name| {
            let (context, api) = (context.clone(), api.clone());
            async move {
                let Some(node) = context.informer::<Node>().get(&name) else { return Ok(()) };
                if node.annotation(TTL).is_some() {
                    return Ok(());
                }
                ignore_gone(api.patch(&node, "", &json!({"metadata": {"annotations": {TTL: "0"}}})).await)
            }
        })
        .await;
    });
}

fn ignore_gone(r: Result<Node, RequestError>) -> Result<(), RequestError> {
    match r {
        Err(f) if !f.is_not_found() => Err(f),
        _ => Ok(()),
    }
}

async fn announce(context: Rc<Context>, news: WorkQueue, recorder: CoreRecorder) {
    let mut known = IndexMap::new();
    loop {
        let name = news.next().await;
        let about =
            context.informer::<Node>().get(&name).map(|node| reference(&node).with_resource_version(""));
        match (known.swap_remove(&name), about.clone()) {
            (old, Some(new)) if old != about => {
                let text = format!("Node {name} event: Registered Node {name} in Controller");
                recorder.event(new, true, "RegisteredNode", &text);
            }
            (Some(old), None) => {
                let text = format!("Node {name} event: Removing Node {name} from Controller");
                recorder.event(old, true, "RemovingNode", &text);
            }
            _ => {}
        }
        known.extend(about.map(|about| (name.clone(), about)));
        news.done(&name);
    }
}

/// Reconciles the taints derived from a node's conditions and spec.
async fn taint(context: &Context, api: &Client, name: &str) -> Result<(), RequestError> {
    let Some(node) = context.informer::<Node>().get(name) else { return Ok(()) };
    let status = |kind| condition(&node, kind).map_or("", NodeCondition::status);
    let mut wanted: Vec<&str> =
        TAINTS.iter().filter(|(c, s, _)| status(c) == *s).map(|(_, _, taint)| *taint).collect();
    if node.spec().unschedulable() {
        wanted.push(UNSCHEDULABLE);
    }
    let managed: Vec<_> = TAINTS.iter().map(|(.., key)| *key).chain([UNSCHEDULABLE]).collect();
    set_taints(api, &node, "NoSchedule", &managed, &wanted).await
}

pub(super) fn condition<'a>(node: &'a Node, kind: &str) -> Option<&'a NodeCondition> {
    node.status().conditions().iter().find(|c| c.r#type() == kind)
}

/// Among the taints with `effect` and one of the `managed` keys, leaves a Node with exactly the `wanted` ones.
pub(super) async fn set_taints(
    api: &Client,
    node: &Node,
    effect: &str,
    managed: &[&str],
    wanted: &[&str],
) -> Result<(), RequestError> {
    let ours = |t: &Taint| t.effect() == effect && managed.contains(&t.key());
    let old = node.spec().taints();
    let has: Vec<&str> = old.iter().filter(|t| ours(t)).map(Taint::key).collect();
    if has.len() == wanted.len() && wanted.iter().all(|w| has.contains(w)) {
        return Ok(());
    }
    let mut taints: Vec<Json> =
        old.iter().filter(|t| !ours(t) || wanted.contains(&t.key())).map(Taint::to_json).collect();
    for key in wanted.iter().filter(|k| !has.contains(*k)) {
        let taint = Taint::new().with_key(*key).with_effect(effect).with_time_added(now(api.sim()));
        taints.push(taint.to_json());
    }
    let taints = if taints.is_empty() { Json::Null } else { Json::Arr(taints) };
    let patch =
        json!({"metadata": {"resourceVersion": (node.resource_version())}, "spec": {"taints": taints}});
    ignore_gone(api.patch(node, "", &patch).await)
}
