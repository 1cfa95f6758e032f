//! kube-scheduler: filters and scores nodes for each pending Pod, then binds it.
//!
//! Filters: NodeUnschedulable, TaintToleration, NodeAffinity, NodePorts, NodeResourcesFit, VolumeBinding,
//! PodTopologySpread and InterPodAffinity. Ties in score are broken by node name; upstream picks at random.
//!
//! Not modelled here: resource claims, other profiles and preferred inter-Pod affinity.

mod filter;
mod placement;
mod preempt;
mod queue;
mod resources;
mod score;
#[cfg(test)]
mod tests;
mod volumes;

pub use filter::{FitError, NodeState, Rejection, filter, fit_error, matches_node, tolerates};
pub use resources::{Requests, node_allocatable, pod_requests};
pub use score::score;

use apimachinery::json::Json;
use kube_client::{
    Change, Client, Informer, RequestError, SeriesRecorder, key_of, now_text, object, resources as known,
};
use queue::SchedulingQueue;
use sim::Duration;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use volumes::{Unbound, Volumes};

/// Weight of PodTopologySpread in the default profile.
const SPREAD_WEIGHT: i64 = 2;
/// The `schedulerName` that this scheduler serves.
const NAME: &str = "default-scheduler";

/// A running scheduler's caches.
pub struct Scheduler {
    api: Client,
    pods: Rc<Informer>,
    nodes: Rc<Informer>,
    volumes: Volumes,
    queue: Rc<SchedulingQueue>,
    /// Pods whose binding the informer has not yet observed.
    assumed: RefCell<BTreeMap<String, (Rc<Json>, String)>>,
    recorder: SeriesRecorder,
}

impl Scheduler {
    /// Starts the scheduler in the client's process.
    pub fn start(api: &Client, host: &str) -> Rc<Scheduler> {
        let queue = SchedulingQueue::new(api.process());
        let q = queue.clone();
        let s = Rc::new(Scheduler {
            api: api.clone(),
            volumes: Volumes::start(api, move || q.retry_all()),
            pods: Informer::new(api, known::pods(), "status.phase!=Succeeded,status.phase!=Failed"),
            nodes: Informer::new(api, known::nodes(), ""),
            queue,
            assumed: RefCell::default(),
            recorder: SeriesRecorder::new(api, NAME, &format!("{NAME}-{host}")),
        });
        let me = Rc::downgrade(&s);
        s.pods.add_handler(move |c| {
            if let Some(s) = me.upgrade() {
                s.pod_changed(c);
            }
        });
        let queue = s.queue.clone();
        s.nodes.add_handler(move |c| {
            let helps = match c {
                Change::Added(_) => true,
                Change::Updated(old, new) => {
                    ["spec", "status.allocatable", "metadata.labels"].iter().any(|p| old.at(p) != new.at(p))
                }
                Change::Deleted(_) => false,
            };
            if helps {
                queue.retry_all();
            }
        });
        s.nodes.start();
        s.pods.start();
        let me = s.clone();
        api.process().spawn(async move { me.run().await });
        s
    }

    /// Returns whether every node in the cache is schedulable.
    pub fn sees_ready_nodes(&self, wanted: usize) -> bool {
        self.pods.has_synced()
            && self.nodes.has_synced()
            && self.nodes.list().iter().filter(|n| n.items_at("spec.taints").is_empty()).count() >= wanted
    }

    fn pod_changed(&self, change: &Change) {
        let pod = change.object();
        let key = key_of(pod);
        let assigned = !pod.str_at("spec.nodeName").is_empty();
        match change {
            Change::Deleted(_) => {
                self.queue.remove(&key);
                self.assumed.borrow_mut().remove(&key);
                if assigned {
                    self.queue.retry_all(); // it made room
                }
            }
            _ if assigned => {
                self.queue.remove(&key);
                self.assumed.borrow_mut().remove(&key);
            }
            _ if !responsible(pod) || !pod.items_at("spec.schedulingGates").is_empty() => {}
            Change::Added(_) => self.queue.add(&key, pod.int_at("spec.priority").unwrap_or(0)),
            Change::Updated(old, new) => {
                // A status-only update does not trigger a retry.
                if old.get("spec") != new.get("spec")
                    || old.at("metadata.labels") != new.at("metadata.labels")
                    || !self.queue.is_queued(&key)
                {
                    self.queue.add(&key, pod.int_at("spec.priority").unwrap_or(0));
                }
            }
        }
    }

    async fn run(self: Rc<Scheduler>) {
        self.nodes.synced().await;
        self.pods.synced().await;
        self.volumes.synced().await;
        loop {
            let key = self.queue.next().await;
            let Some(pod) = self.pods.get(&key) else {
                self.queue.remove(&key);
                continue;
            };
            let gone = pod.at("metadata.deletionTimestamp").is_some();
            if gone || !pod.str_at("spec.nodeName").is_empty() || self.assumed.borrow().contains_key(&key) {
                self.queue.remove(&key);
                continue;
            }
            match self.choose(&pod) {
                Ok(node) => {
                    self.assumed.borrow_mut().insert(key.clone(), (pod.clone(), node.clone()));
                    let me = self.clone();
                    self.api.process().spawn(async move { me.bind(key, pod, node).await });
                }
                Err(e) => self.failed(&key, &pod, &e).await,
            }
        }
    }

    /// The nodes with what runs on them.
    fn snapshot(&self) -> Vec<NodeState> {
        let mut states: BTreeMap<String, NodeState> = self
            .nodes
            .list()
            .into_iter()
            .map(|n| (n.str_at("metadata.name").to_owned(), NodeState::new(n)))
            .collect();
        for pod in self.pods.list() {
            if let Some(s) = states.get_mut(pod.str_at("spec.nodeName")) {
                s.add(&pod);
            }
        }
        for (pod, node) in self.assumed.borrow().values() {
            if let Some(s) = states.get_mut(node) {
                s.add(pod);
            }
        }
        states.into_values().collect()
    }

    fn choose(&self, pod: &Json) -> Result<String, FitError> {
        let mut nodes = self.snapshot();
        // Reserve capacity for nominated Pods of equal or higher priority.
        let priority = |p: &Json| p.int_at("spec.priority").unwrap_or(0);
        for other in self.pods.list().iter().filter(|p| p.str_at("spec.nodeName").is_empty()) {
            let place = other.str_at("status.nominatedNodeName");
            let rival = key_of(other) != key_of(pod) && priority(other) >= priority(pod);
            if let Some(node) = nodes.iter_mut().find(|n| rival && n.name() == place) {
                node.add(other);
            }
        }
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
        let requests = pod_requests(pod);
        let rejection = |all: &[NodeState], node: &NodeState| {
            let away = || {
                let why = "node(s) didn't match PersistentVolume's node affinity";
                (!volumes.iter().all(|v| volumes::reaches(v, node.node()))).then_some((why, false))
            };
            filter(pod, &requests, node).or_else(|| {
                let (why, resolvable) = away().or_else(|| placement::rejection(pod, all, node))?;
                let victims = filter::has_victims(pod, node);
                Some(Rejection { reasons: vec![why.to_owned()], resolvable, victims })
            })
        };
        let mut refusals = Vec::new();
        let mut best: Option<(i64, String)> = None;
        for node in &nodes {
            match rejection(&nodes, node) {
                Some(rejection) => refusals.push(rejection),
                None => {
                    let s = score(pod, &requests, node)
                        + SPREAD_WEIGHT * placement::spread_score(pod, &nodes, node);
                    if best.as_ref().is_none_or(|(b, _)| s > *b) {
                        best = Some((s, node.name().to_owned()));
                    }
                }
            }
        }
        best.map(|(_, n)| n).ok_or_else(|| {
            let preemption = preempt::choose(pod, &nodes, |all, i| rejection(all, &all[i]).is_none());
            fit_error(pod, nodes.len(), &refusals, preemption)
        })
    }

    async fn bind(self: Rc<Scheduler>, key: String, pod: Rc<Json>, node: String) {
        let (ns, name) = (pod.str_at("metadata.namespace"), pod.str_at("metadata.name"));
        let binding = object([
            ("kind", "Binding".into()),
            ("apiVersion", "v1".into()),
            (
                "metadata",
                object([
                    ("name", name.into()),
                    ("namespace", ns.into()),
                    ("uid", pod.str_at("metadata.uid").into()),
                ]),
            ),
            ("target", object([("kind", "Node".into()), ("name", node.as_str().into())])),
        ]);
        let path = known::pods().path(ns, name, "binding");
        match self.api.send("POST", &path, Some(("application/json", &binding))).await {
            Ok(_) => {
                self.queue.remove(&key);
                let note = format!("Successfully assigned {ns}/{name} to {node}");
                self.recorder.event(about(&pod), true, "Scheduled", "Binding", &note);
            }
            Err(f) => {
                self.assumed.borrow_mut().remove(&key);
                if !f.is_not_found() {
                    let text = format!("binding rejected: {f}");
                    self.recorder.event(about(&pod), false, "FailedScheduling", "Scheduling", &text);
                    self.queue.retry_later(&key);
                } else {
                    self.queue.remove(&key);
                }
            }
        }
    }

    async fn failed(&self, key: &str, pod: &Json, e: &FitError) {
        match e {
            FitError::NoNodes => self.queue.retry_later(key),
            _ => self.queue.unschedulable(key),
        }
        let text = e.to_string();
        self.recorder.event(about(pod), false, "FailedScheduling", "Scheduling", &text);
        // The Pod is retried even if this update fails.
        let _ = self.report_unschedulable(pod, &text).await;
        if let FitError::Preempts(_, p) = e {
            // Failures are retried on the Pod's next attempt.
            let _ = self.preempt(pod, p).await;
        }
    }

    async fn report_unschedulable(&self, pod: &Json, message: &str) -> Result<(), RequestError> {
        let mut conditions = pod.items_at("status.conditions").to_vec();
        let at = conditions.iter().position(|c| c.str_at("type") == "PodScheduled");
        let old = at.map(|i| conditions[i].clone());
        let mut since = now_text(self.api.sim());
        if let Some(old) = &old {
            if old.str_at("status") == "False"
                && old.str_at("message") == message
                && old.str_at("reason") == "Unschedulable"
            {
                return Ok(());
            }
            if old.str_at("status") == "False" {
                since = old.str_at("lastTransitionTime").to_owned();
            }
        }
        let mut new = object([
            ("type", "PodScheduled".into()),
            ("status", "False".into()),
            ("lastTransitionTime", since.into()),
            ("reason", "Unschedulable".into()),
            ("message", message.into()),
            ("observedGeneration", pod.int_at("metadata.generation").map_or(Json::Null, Json::from)),
        ]);
        new.set_at("lastProbeTime", Json::Null);
        match at {
            Some(i) => conditions[i] = new,
            None => conditions.push(new),
        }
        let patch = crate::patch::status(pod, "conditions", Json::Arr(conditions));
        let (ns, name) = (pod.str_at("metadata.namespace"), pod.str_at("metadata.name"));
        self.api.patch(&known::pods(), ns, name, "status", &patch).await.map(|_| ())
    }
}

fn about(pod: &Json) -> Json {
    kube_client::reference(pod, "v1", "Pod")
}

fn responsible(pod: &Json) -> bool {
    matches!(pod.str_at("spec.schedulerName"), "" | NAME) && pod.at("metadata.deletionTimestamp").is_none()
}

/// Returns the backoff, which doubles per attempt from one to ten seconds.
fn backoff(attempts: u32) -> Duration {
    Duration::from_secs(1 << attempts.saturating_sub(1).min(4)).min(Duration::from_secs(10))
}
