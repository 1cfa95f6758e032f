//! kube-scheduler: filters and scores nodes for each pending Pod, then binds it.
//!
//! Filters: NodeUnschedulable, TaintToleration, NodeAffinity, NodePorts, NodeResourcesFit, VolumeBinding,
//! PodTopologySpread and InterPodAffinity. Ties in score are broken by node name; upstream picks at random.
//!
//! Not modelled here: resource claims, other profiles and preferred inter-Pod affinity.

mod cache;
mod filter;
mod node_info;
mod placement;
mod preempt;
mod queue;
mod resources;
mod score;
#[cfg(test)]
mod tests;
mod volumes;

pub use filter::{matches_node, pod_tolerates, tolerates};
pub use resources::pod_requests;

use apimachinery::object::Struct;
use apimachinery::types::corev1::{Binding, Node, ObjectReference, Pod, PodCondition, PodStatus, Taint};
use apimachinery::types::metav1::ObjectMeta;
use cache::Cache;
use filter::{FitError, Rejection, filter, fit_error};
use kube_client::{
    Body, Change, Client, Informer, RateLimit, RequestError, Resource, SeriesRecorder, key_of, now, reference,
};
use node_info::{NodeInfo, PodInfo};
use placement::Placement;
use queue::SchedulingQueue;
use score::{default_spread, score};
use std::cell::RefCell;
use std::rc::Rc;
use volumes::{Unbound, Volumes};

/// The default `clientConnection`. Events have a limit of their own.
const RATE_LIMIT: RateLimit = RateLimit::per_second(50, 100);
/// The `schedulerName` that this scheduler serves.
pub(crate) const NAME: &str = "default-scheduler";

/// A running scheduler's caches.
pub struct Scheduler {
    api: Client,
    pods: Informer<Pod>,
    nodes: Informer<Node>,
    volumes: Volumes,
    queue: Rc<SchedulingQueue>,
    cache: RefCell<Cache>,
    recorder: SeriesRecorder,
}

impl Scheduler {
    /// Starts the informers in the client's process. Pods are queued, but not scheduled yet.
    pub fn start(api: &Client, host: &str) -> Rc<Scheduler> {
        let queue = Rc::new(SchedulingQueue::new(api.sim()));
        let q = queue.clone();
        let s = Rc::new(Scheduler {
            api: api.with_rate_limit(RATE_LIMIT),
            volumes: Volumes::start(api, move || q.retry_all()),
            pods: Informer::new(api, "status.phase!=Succeeded,status.phase!=Failed"),
            nodes: Informer::new(api, ""),
            queue,
            cache: RefCell::default(),
            recorder: SeriesRecorder::new(&api.with_rate_limit(RATE_LIMIT), NAME, &format!("{NAME}-{host}")),
        });
        let me = Rc::downgrade(&s);
        s.pods.add_handler(move |c| {
            if let Some(s) = me.upgrade() {
                s.pod_changed(c);
            }
        });
        let me = Rc::downgrade(&s);
        s.nodes.add_handler(move |c| {
            if let Some(s) = me.upgrade() {
                s.node_changed(c);
            }
        });
        s.nodes.start();
        s.pods.start();
        s
    }

    /// Returns whether every node in the cache is schedulable.
    pub fn sees_ready_nodes(&self, wanted: usize) -> bool {
        self.pods.has_synced()
            && self.nodes.has_synced()
            && self.cache.borrow().nodes().filter(|n| n.taints.is_empty()).count() >= wanted
    }

    /// Returns [`Informer::objects_listed`] for Pods and nodes.
    pub(crate) fn objects_listed(&self) -> u64 {
        self.pods.objects_listed() + self.nodes.objects_listed()
    }

    pub(crate) fn informers(&self) -> Vec<Informer> {
        [self.pods.untyped(), self.nodes.untyped()].into_iter().chain(self.volumes.informers()).collect()
    }

    /// Reports whether some node accepts a Pod that has only the default tolerations.
    pub(crate) fn has_schedulable_node(&self) -> bool {
        let is_tolerated = |taint: &Taint| {
            matches!(
                (taint.effect(), taint.key()),
                ("PreferNoSchedule", _)
                    | ("NoExecute", "node.kubernetes.io/not-ready" | "node.kubernetes.io/unreachable")
            )
        };
        self.cache.borrow().nodes().any(|n| !n.unschedulable && n.taints.iter().all(is_tolerated))
    }

    fn node_changed(&self, change: &Change<Node>) {
        let helps = match change {
            Change::Deleted(node) => return self.cache.borrow_mut().remove_node(node.name()),
            Change::Added(_) => true,
            Change::Updated(old, new) => {
                // A new taint or a cordon cannot make room for a Pod.
                old.spec().taints().iter().any(|taint| new.spec().taints().iter().all(|kept| kept != taint))
                    || (old.spec().unschedulable() && !new.spec().unschedulable())
                    || old.status().allocatable() != new.status().allocatable()
                    || old.metadata().labels() != new.metadata().labels()
            }
        };
        self.cache.borrow_mut().set_node(change.object());
        if helps {
            self.queue.retry_all();
        }
    }

    fn pod_changed(&self, change: &Change<Pod>) {
        let pod = change.object();
        let (key, spec) = (key_of(pod), pod.spec());
        let mut cache = self.cache.borrow_mut();
        // After a relist, an update may stand for a deletion and a creation.
        let replaced = matches!(change, Change::Updated(old, _) if old.uid() != pod.uid());
        if replaced || matches!(change, Change::Deleted(_)) {
            self.queue.remove(&key);
            if cache.is_assigned(&key) {
                self.queue.retry_all();
            }
            cache.remove_pod(&key);
        }
        match change {
            Change::Deleted(_) => return,
            _ if spec.node_name().is_empty() => {
                cache.nominate(&key, pod, pod.status().nominated_node_name());
            }
            _ => {
                self.queue.remove(&key);
                return cache.assign(&PodInfo::new(pod), spec.node_name());
            }
        }
        if responsible(pod) && spec.scheduling_gates().is_empty() {
            // A status-only update does not trigger a retry.
            let unchanged = matches!(change, Change::Updated(old, _)
                if old.spec() == spec && old.metadata().labels() == pod.metadata().labels());
            if !unchanged || !self.queue.is_queued(&key) {
                self.queue.add(&key, spec.priority().unwrap_or(0));
            }
        }
    }

    /// Waits for the first list of every informer.
    pub(crate) async fn synced(&self) {
        self.nodes.synced().await;
        self.pods.synced().await;
        self.volumes.synced().await;
    }

    /// Schedules Pods forever.
    pub(crate) async fn run(self: Rc<Scheduler>) {
        self.synced().await;
        loop {
            let key = self.queue.next().await;
            let Some(pod) = self.pods.get(&key) else {
                self.queue.remove(&key);
                continue;
            };
            if pod.is_terminating() || self.cache.borrow().is_assigned(&key) {
                self.queue.remove(&key);
                continue;
            }
            let info = PodInfo::new(&pod);
            let chosen = self.cache.borrow_mut().with_nominated(&info, |nodes| self.choose(&info, nodes));
            match chosen {
                Ok(node) => {
                    self.cache.borrow_mut().assign(&info, &node);
                    let me = self.clone();
                    self.api.process().spawn(async move { me.bind(key, pod, node).await });
                }
                Err(e) => self.failed(&key, &pod, &e).await,
            }
            // One attempt per event keeps each step of the simulation short.
            self.api.sim().yield_now().await;
        }
    }

    /// Filters and scores the nodes, and returns the name of the best.
    fn choose(&self, info: &PodInfo, nodes: &[&NodeInfo]) -> Result<String, FitError> {
        let pod = &info.pod;
        if nodes.is_empty() {
            return Err(FitError::NoNodes);
        }
        if let Some(what) = filter::not_modelled(pod) {
            return Err(FitError::NotModelled(what));
        }
        let volumes = match self.volumes.of(pod) {
            Ok(volumes) => volumes,
            Err(Unbound::NotModelled(what)) => return Err(FitError::NotModelled(what.to_owned())),
            Err(Unbound::Refused(why)) => {
                let text = format!("0/{} nodes are available: {why}. not found", nodes.len());
                return Err(FitError::NoFit(text));
            }
        };
        let rejection = |placement: &Placement, node: &NodeInfo| {
            let away = || {
                let why = "node(s) didn't match PersistentVolume's node affinity";
                (!volumes.iter().all(|v| volumes::reaches(v, &node.node))).then_some((why, false))
            };
            filter(info, node).or_else(|| {
                let (why, resolvable) = away().or_else(|| placement.rejection(node))?;
                Some(Rejection { reasons: vec![why.to_owned()], resolvable, victims: node.has_victims(info) })
            })
        };
        let mut placement = Placement::new(info, nodes);
        let spread = default_spread(info, nodes);
        let mut refusals = Vec::new();
        let feasible =
            nodes.iter().filter(|node| rejection(&placement, node).map(|r| refusals.push(r)).is_none());
        match feasible.min_by_key(|node| -(score(info, node) + spread(node))) {
            Some(best) => Ok(best.name().to_owned()),
            None => {
                let fits = |placement: &Placement, node: &NodeInfo| rejection(placement, node).is_none();
                let preemption = preempt::choose(info, nodes, &mut placement, fits);
                Err(fit_error(pod, nodes.len(), &refusals, preemption))
            }
        }
    }

    async fn bind(self: Rc<Scheduler>, key: String, pod: Pod, node: String) {
        let (ns, name) = (pod.namespace(), pod.name());
        let binding = Binding::new()
            .with_metadata(ObjectMeta::named(ns, name).with_uid(pod.uid()))
            .with_target(ObjectReference::new().with_kind("Node").with_name(&node));
        let path = Resource::of::<Pod>().path(ns, name, "binding");
        match self.api.send::<Struct>("POST", &path, Some(Body::protobuf(&binding))).await {
            Ok(_) => {
                self.queue.remove(&key);
                let note = format!("Successfully assigned {ns}/{name} to {node}");
                self.recorder.event(reference(&pod), true, "Scheduled", "Binding", &note);
            }
            Err(f) => {
                // The informer may already show a binding whose response was lost, or another Pod of this name.
                let assumed = |p: Pod| p.uid() == pod.uid() && p.spec().node_name().is_empty();
                if self.pods.get(&key).is_some_and(assumed) {
                    self.cache.borrow_mut().remove_pod(&key);
                }
                if !f.is_not_found() {
                    let text = format!("binding rejected: {f}");
                    self.recorder.event(reference(&pod), false, "FailedScheduling", "Scheduling", &text);
                    self.queue.retry_later(&key);
                } else {
                    self.queue.remove(&key);
                }
            }
        }
    }

    async fn failed(&self, key: &str, pod: &Pod, e: &FitError) {
        match e {
            FitError::NoNodes => self.queue.retry_later(key),
            _ => self.queue.unschedulable(key),
        }
        let text = e.to_string();
        self.recorder.event(reference(pod), false, "FailedScheduling", "Scheduling", &text);
        // The Pod is retried even if this update fails.
        let _ = self.report_unschedulable(pod, &text).await;
        if let FitError::Preempts(_, p) = e {
            // Failures are retried on the Pod's next attempt.
            let _ = self.preempt(pod, p).await;
        }
    }

    async fn report_unschedulable(&self, pod: &Pod, message: &str) -> Result<(), RequestError> {
        let mut status = pod.status().clone();
        let new =
            self.condition(pod, "PodScheduled", "False").with_reason("Unschedulable").with_message(message);
        let old = status.conditions_mut().iter_mut().find(|c| c.r#type() == "PodScheduled");
        match old {
            None => status.conditions_mut().push(new),
            Some(old) if old.status() != "False" => *old = new,
            Some(old) if old.reason() == new.reason() && old.message() == message => return Ok(()),
            Some(old) => *old = new.with_last_transition_time(old.last_transition_time()),
        }
        self.patch_status(pod, &status).await
    }

    /// Returns a condition that has just changed.
    fn condition(&self, pod: &Pod, kind: &str, status: &str) -> PodCondition {
        PodCondition::new()
            .with_type(kind)
            .with_status(status)
            .with_last_transition_time(now(self.api.sim()))
            .with_observed_generation(pod.metadata().generation())
    }

    async fn patch_status(&self, pod: &Pod, status: &PodStatus) -> Result<(), RequestError> {
        self.api.patch(pod, "status", &crate::patch::status(pod.status(), status)).await.map(drop)
    }
}

fn responsible(pod: &Pod) -> bool {
    matches!(pod.spec().scheduler_name(), "" | NAME) && !pod.is_terminating()
}
