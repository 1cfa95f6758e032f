//! Deletes Pods of missing nodes, unscheduled terminating Pods and excess terminated Pods
//! (`pkg/controller/podgc`). Runs on upstream's 20-second period, skipping idle ticks.
//!
//! Not modelled here: the taint `node.kubernetes.io/out-of-service`.

use super::indexes::BY_NODE;
use super::pods::{seconds, terminal};
use super::{Context, spawn};
use crate::patch::disruption_target;
use apimachinery::json;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{Node, Pod};
use apimachinery::types::metav1::DeleteOptions;
use indexmap::IndexMap;
use kube_client::{Change, Client, Index, Informer, RequestError, WorkQueue, now, object};
use sim::{Duration, Time};
use std::cell::RefCell;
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
        let pod = pod.downcast().or_zero();
        let states = [(TERMINATED, terminal(pod)), (NEVER_RAN, never_ran(pod))];
        states.into_iter().filter(|(_, holds)| *holds).map(|(state, _)| state.to_owned()).collect()
    },
};
const TERMINATED: &str = "terminated";
const NEVER_RAN: &str = "never ran";

struct Collector {
    pods: Informer<Pod>,
    nodes: Informer<Node>,
    queue: WorkQueue,
    started: Time,
    /// Missing nodes, and since when.
    missing: RefCell<IndexMap<String, Time>>,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Collector {
        pods: context.informer(),
        nodes: context.informer(),
        queue: WorkQueue::new(&context.process),
        started: context.process.sim().now(),
        missing: RefCell::default(),
    });
    let c = me.clone();
    me.pods.add_handler(move |change| {
        if !matches!(change, Change::Deleted(_)) && c.is_garbage(change.object()) {
            c.schedule_collection();
        }
    });
    let c = me.clone();
    me.nodes.add_handler(move |change| {
        if matches!(change, Change::Deleted(_)) {
            c.schedule_collection();
        }
    });
    let informers = vec![me.pods.untyped(), me.nodes.untyped()];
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
fn never_ran(pod: &Pod) -> bool {
    pod.is_terminating() && pod.spec().node_name().is_empty() && !terminal(pod)
}

impl Collector {
    /// Schedules a collection at the next tick.
    fn schedule_collection(&self) {
        let since = self.queue.sim().now().since(self.started).as_nanos();
        let left = PERIOD.as_nanos() - since % PERIOD.as_nanos();
        self.queue.add_after("", Duration::from_nanos(u64::try_from(left).unwrap_or(0)));
    }

    fn lost(&self, pod: &Pod) -> bool {
        let node = pod.spec().node_name();
        !node.is_empty() && self.nodes.has_synced() && self.nodes.get(node).is_none()
    }

    fn is_garbage(&self, pod: &Pod) -> bool {
        never_ran(pod)
            || self.lost(pod)
            || terminal(pod) && self.pods.count_by_index(COLLECTABLE, TERMINATED) > MAX_TERMINATED
    }

    async fn collect(&self, api: &Client) -> Result<(), RequestError> {
        let mut ended = self.pods.by_index(COLLECTABLE, TERMINATED);
        let too_many = ended.len().saturating_sub(MAX_TERMINATED);
        if too_many > 0 {
            ended.sort_by_cached_key(|p| {
                let created = seconds(p.metadata().creation_timestamp());
                (p.status().reason() != "Evicted", created, p.name().to_owned())
            });
        }
        let mut gone: Vec<(Pod, bool)> = ended.into_iter().take(too_many).map(|p| (p, false)).collect();
        let mut lost = self.pods.index_values(BY_NODE);
        lost.retain(|node| !node.is_empty() && self.nodes.get(node).is_none());
        let now = api.sim().now();
        self.missing.borrow_mut().retain(|node, _| lost.contains(node));
        for node in lost {
            let since = *self.missing.borrow_mut().entry(node.clone()).or_insert(now);
            if now.since(since) < QUARANTINE {
                self.schedule_collection();
            } else if api.get::<Node>("", &node).await.is_err_and(|f| f.is_not_found()) {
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
async fn delete(api: &Client, pod: &Pod, orphaned: bool) -> Result<(), RequestError> {
    if !terminal(pod) {
        let condition =
            disruption_target(pod, "DeletionByPodGC", "PodGC: node no longer exists", now(api.sim()));
        let status = object([
            ("phase", "Failed".into()),
            ("observedGeneration", pod.metadata().generation().into()),
            ("conditions", orphaned.then_some(vec![condition]).into()),
        ]);
        let patch = json!({"metadata": {"uid": (pod.uid())}, "status": status});
        api.patch(pod, "status", &patch).await?;
    }
    api.delete(pod, &DeleteOptions::new().with_grace_period_seconds(0)).await.map(drop)
}
