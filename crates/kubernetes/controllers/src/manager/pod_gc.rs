//! Deletes Pods of missing nodes, unscheduled terminating Pods and excess terminated Pods
//! (`pkg/controller/podgc`). Runs on upstream's 20-second period, skipping idle ticks.
//!
//! Not modelled here: the taint `node.kubernetes.io/out-of-service`.

use super::indexes::BY_NODE;
use super::pods::{deleting, seconds, terminal};
use super::{Context, spawn};
use apimachinery::json::Json;
use kube_client::{Change, Client, Index, Informer, RequestError, WorkQueue, now_text, object, resources};
use sim::{Duration, Time};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

const PERIOD: Duration = Duration::from_secs(20);
/// How long a node must be missing before its Pods are deleted.
const QUARANTINE: Duration = Duration::from_secs(40);
/// `--terminated-pod-gc-threshold`
const MAX_TERMINATED: usize = 12_500;

/// The Pods that may be collected, apart from those of missing nodes.
const COLLECTABLE: Index = Index {
    name: "collectable",
    values: |pod| {
        let states = [(TERMINATED, terminal(pod)), (NEVER_RAN, never_ran(pod))];
        states.into_iter().filter(|(_, holds)| *holds).map(|(state, _)| state.to_owned()).collect()
    },
};
const TERMINATED: &str = "terminated";
const NEVER_RAN: &str = "never ran";

struct Collector {
    pods: Rc<Informer>,
    nodes: Rc<Informer>,
    queue: WorkQueue,
    started: Time,
    /// Missing nodes, and since when.
    missing: RefCell<BTreeMap<String, Time>>,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Collector {
        pods: context.informer(resources::pods()),
        nodes: context.informer(resources::nodes()),
        queue: WorkQueue::new(&context.process),
        started: context.process.sim().now(),
        missing: RefCell::default(),
    });
    for informer in [&me.pods, &me.nodes] {
        let c = me.clone();
        informer.add_handler(move |change| c.changed(change));
    }
    let informers = vec![me.pods.clone(), me.nodes.clone()];
    spawn(context, "pod-garbage-collector", informers, |_, api| async move {
        let queue = me.queue.clone();
        queue
            .work(|_| {
                let (me, api) = (me.clone(), api.clone());
                async move { me.collect(&api).await }
            })
            .await;
    });
}

/// Returns whether the Pod is terminating and unscheduled.
fn never_ran(pod: &Json) -> bool {
    deleting(pod) && pod.str_at("spec.nodeName").is_empty() && !terminal(pod)
}

impl Collector {
    /// Schedules a collection at the next tick.
    fn schedule_collection(&self) {
        let since = self.queue.sim().now().since(self.started).as_nanos();
        let left = PERIOD.as_nanos() - since % PERIOD.as_nanos();
        self.queue.add_after("", Duration::from_nanos(u64::try_from(left).unwrap_or(0)));
    }

    fn lost(&self, pod: &Json) -> bool {
        let node = pod.str_at("spec.nodeName");
        !node.is_empty() && self.nodes.has_synced() && self.nodes.get(node).is_none()
    }

    fn changed(&self, change: &Change) {
        let o = change.object();
        let work = match change {
            Change::Deleted(_) => o.at("spec.containers").is_none(), // a node
            _ => {
                never_ran(o)
                    || self.lost(o)
                    || terminal(o) && self.pods.count_by_index(COLLECTABLE, TERMINATED) > MAX_TERMINATED
            }
        };
        if work {
            self.schedule_collection();
        }
    }

    async fn collect(&self, api: &Client) -> Result<(), RequestError> {
        let mut ended = self.pods.by_index(COLLECTABLE, TERMINATED);
        let too_many = ended.len().saturating_sub(MAX_TERMINATED);
        if too_many > 0 {
            ended.sort_by_cached_key(|p| {
                let created = seconds(p.str_at("metadata.creationTimestamp"));
                (p.str_at("status.reason") != "Evicted", created, p.str_at("metadata.name").to_owned())
            });
        }
        let mut gone: Vec<(Rc<Json>, bool)> = ended.into_iter().take(too_many).map(|p| (p, false)).collect();
        let mut lost = self.pods.index_values(BY_NODE);
        lost.retain(|node| !node.is_empty() && self.nodes.get(node).is_none());
        let now = api.sim().now();
        self.missing.borrow_mut().retain(|node, _| lost.contains(node));
        for node in lost {
            let since = *self.missing.borrow_mut().entry(node.clone()).or_insert(now);
            if now.since(since) < QUARANTINE {
                self.schedule_collection();
            } else if api.get(&resources::nodes(), "", &node).await.is_err_and(|f| f.is_not_found()) {
                gone.extend(self.pods.by_index(BY_NODE, &node).into_iter().map(|p| (p, true)));
            }
        }
        gone.extend(self.pods.by_index(COLLECTABLE, NEVER_RAN).into_iter().map(|p| (p, false)));
        for (pod, orphaned) in gone {
            match delete(api, &pod, orphaned).await {
                Err(f) if !f.is_not_found() => self.schedule_collection(),
                _ => {}
            }
        }
        Ok(())
    }
}

/// Marks the Pod as failed, since no kubelet will, and deletes it.
async fn delete(api: &Client, pod: &Json, orphaned: bool) -> Result<(), RequestError> {
    let (ns, name) = (pod.str_at("metadata.namespace"), pod.str_at("metadata.name"));
    let pods = resources::pods();
    if !terminal(pod) {
        let generation = pod.int_at("metadata.generation").map_or(Json::Null, Json::from);
        let disrupted = object([
            ("type", "DisruptionTarget".into()),
            ("observedGeneration", generation.clone()),
            ("status", "True".into()),
            ("lastTransitionTime", now_text(api.sim()).into()),
            ("reason", "DeletionByPodGC".into()),
            ("message", "PodGC: node no longer exists".into()),
        ]);
        let status = object([
            ("phase", "Failed".into()),
            ("observedGeneration", generation),
            ("conditions", if orphaned { vec![disrupted].into() } else { Json::Null }),
        ]);
        let uid = object([("uid", pod.str_at("metadata.uid").into())]);
        api.patch(&pods, ns, name, "status", &object([("metadata", uid), ("status", status)])).await?;
    }
    api.delete(&pods, ns, name, object([("gracePeriodSeconds", 0.into())])).await.map(|_| ())
}
