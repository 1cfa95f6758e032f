//! The Deployment controller (`pkg/controller/deployment`).
//!
//! Not modelled here: the `deprecated.deployment.rollback.to` annotation.

mod progress;
mod revision;
mod rollout;
mod sets;

use super::controller_ref::Owner;
use super::owners::Owners;
use super::pods::terminal;
use super::{Context, indexes, spawn};
use apimachinery::selector::labels::Selector;
use apimachinery::types::appsv1::{Deployment, ReplicaSet, ReplicaSetStatus};
use apimachinery::types::corev1::Pod;
use kube_client::{Change, Client, CoreRecorder, Informer, RequestError, key_of, reference};
use sim::Duration;
use std::rc::Rc;

/// Consecutive failures after which a Deployment is dropped from the queue.
const MAX_RETRIES: u32 = 15;

struct Controller {
    deployments: Owners<Deployment>,
    sets: Informer<ReplicaSet>,
    pods: Informer<Pod>,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        deployments: Owners::new(context, Duration::ZERO, |d| d.spec().selector()),
        sets: context.informer(),
        pods: context.informer(),
    });
    let queue = me.deployments.queue.clone();
    me.deployments.all.add_handler(move |change| queue.add(&key_of(change.object())));
    let c = me.clone();
    me.sets.add_handler(move |change| {
        c.deployments.wake(change);
    });
    let c = me.clone();
    me.pods.add_handler(move |change| {
        if let Change::Deleted(pod) = change {
            c.pod_deleted(pod);
        }
    });
    let informers = vec![me.deployments.all.untyped(), me.sets.untyped(), me.pods.untyped()];
    spawn(context, "deployment-controller", informers, |_, api| async move {
        let events = CoreRecorder::new(&api, "deployment-controller", "");
        let queue = me.deployments.queue.clone();
        queue
            .work_with_retries(MAX_RETRIES, |key| {
                let (me, api, events) = (me.clone(), api.clone(), events.clone());
                async move {
                    let Some(deployment) = me.deployments.all.get(&key) else { return Ok(()) };
                    let mut sync = Sync { me: &me, api: &api, events: &events, d: deployment };
                    match sync.run().await {
                        Err(f) if f.is_namespace_terminating() => Ok(()),
                        other => other,
                    }
                }
            })
            .await;
    });
}

impl Controller {
    /// Enqueues a Recreate Deployment once its last Pod is deleted.
    fn pod_deleted(&self, pod: &Pod) {
        let Some(r) = pod.metadata().controller().filter(|r| r.kind() == "ReplicaSet") else { return };
        let key = format!("{}/{}", pod.namespace(), r.name());
        let set = self.sets.get(&key).filter(|s| s.uid() == r.uid());
        if let Some(d) = set.and_then(|s| self.deployments.of(&s))
            && d.spec().strategy().r#type() == "Recreate"
        {
            self.deployments.add(&d);
        }
    }
}

/// The state of one Deployment sync.
struct Sync<'a> {
    me: &'a Controller,
    api: &'a Client,
    events: &'a CoreRecorder,
    /// The working copy of the Deployment.
    d: Deployment,
}

type Sets = Vec<ReplicaSet>;

impl Sync<'_> {
    fn event(&self, normal: bool, reason: &str, message: &str) {
        self.events.event(reference(&self.d), normal, reason, message);
    }

    /// Writes the status and changed annotations, and keeps the server's response.
    async fn write_status(&mut self) -> Result<(), RequestError> {
        self.d = self.api.update_status(&self.d).await?;
        Ok(())
    }

    async fn run(&mut self) -> Result<(), RequestError> {
        let selector = match Selector::from_label_selector(self.d.spec().selector()) {
            Ok(s) if !s.is_empty() => s,
            _ => {
                let text = "This deployment is selecting all pods. A non-empty selector is required.";
                self.event(false, "SelectingAll", text);
                return Ok(());
            }
        };
        let candidates = indexes::claimable(&self.me.sets, &self.d);
        let list = Owner::new(self.api, &self.d, &selector).claim(candidates, None).await?;
        if self.d.is_terminating() {
            let (new, old) = self.revisions(&list, false).await?;
            return self.sync_status(&sets::all(&old, new.as_ref()), new.as_ref()).await;
        }
        self.check_paused().await?;
        if self.d.spec().paused() || self.scaled(&list).await? {
            return self.scale_only(&list).await;
        }
        match self.d.spec().strategy().r#type() {
            "Recreate" => self.recreate(&list).await,
            _ => self.roll(&list).await,
        }
    }

    /// Whether the number of replicas was changed since the sets were last scaled.
    async fn scaled(&mut self, list: &Sets) -> Result<bool, RequestError> {
        let (new, old) = self.revisions(list, false).await?;
        let want = sets::desired(&self.d);
        Ok(sets::active(&sets::all(&old, new.as_ref()))
            .iter()
            .any(|s| sets::count_annotation(s, sets::DESIRED_REPLICAS).is_some_and(|n| n != want)))
    }

    /// Returns whether old ReplicaSets still have non-terminal Pods.
    fn old_pods_run(&self, old: &Sets) -> bool {
        sets::sum(old, ReplicaSetStatus::replicas) > 0
            || old.iter().flat_map(|set| indexes::controlled(&self.me.pods, set)).any(|pod| !terminal(&pod))
    }
}
