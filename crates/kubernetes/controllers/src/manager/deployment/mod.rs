//! The Deployment controller (`pkg/controller/deployment`).
//!
//! Not modelled here: the `deprecated.deployment.rollback.to` annotation.

mod progress;
mod revision;
mod rollout;
mod sets;

use super::controller_ref::Owner;
use super::owners::Owners;
use super::pods::{controller_of, deleting, terminal};
use super::{Context, indexes, spawn};
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use kube_client::{
    Change, Client, CoreRecorder, Informer, RequestError, Resource, key_of, reference, resources,
};
use sim::Duration;
use std::rc::Rc;

/// Consecutive failures after which a Deployment is dropped from the queue.
const MAX_RETRIES: u32 = 15;

struct Controller {
    set_resource: Resource,
    deployments: Owners,
    sets: Rc<Informer>,
    pods: Rc<Informer>,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        set_resource: resources::replica_sets(),
        deployments: Owners::new(context, resources::deployments(), Duration::ZERO),
        sets: context.informer(resources::replica_sets()),
        pods: context.informer(resources::pods()),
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
    let informers = vec![me.deployments.all.clone(), me.sets.clone(), me.pods.clone()];
    spawn(context, "deployment-controller", informers, |_, api| async move {
        let events = CoreRecorder::new(&api, "deployment-controller", "");
        let queue = me.deployments.queue.clone();
        queue
            .work_with_retries(MAX_RETRIES, |key| {
                let (me, api, events) = (me.clone(), api.clone(), events.clone());
                async move {
                    let Some(deployment) = me.deployments.all.get(&key) else { return Ok(()) };
                    let mut sync = Sync { me: &me, api: &api, events: &events, d: (*deployment).clone() };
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
    fn pod_deleted(&self, pod: &Json) {
        let Some(r) = controller_of(pod).filter(|r| r.str_at("kind") == "ReplicaSet") else { return };
        let key = format!("{}/{}", pod.str_at("metadata.namespace"), r.str_at("name"));
        let set = self.sets.get(&key).filter(|s| s.str_at("metadata.uid") == r.str_at("uid"));
        if let Some(d) = set.and_then(|s| self.deployments.of(&s))
            && d.str_at("spec.strategy.type") == "Recreate"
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
    d: Json,
}

type Sets = Vec<Rc<Json>>;

impl Sync<'_> {
    fn event(&self, normal: bool, reason: &str, message: &str) {
        let about = reference(
            &self.d,
            &self.me.deployments.resource.api_version(),
            &self.me.deployments.resource.kind,
        );
        self.events.event(about, normal, reason, message);
    }

    /// Writes the status and changed annotations, and keeps the server's response.
    async fn write_status(&mut self) -> Result<(), RequestError> {
        self.d = self.api.update(&self.me.deployments.resource, &self.d, "status").await?;
        Ok(())
    }

    async fn run(&mut self) -> Result<(), RequestError> {
        let selector = match Selector::from_json(self.d.at("spec.selector")) {
            Ok(s) if !s.is_empty() => s,
            _ => {
                let text = "This deployment is selecting all pods. A non-empty selector is required.";
                self.event(false, "SelectingAll", text);
                return Ok(());
            }
        };
        let deployment = self.d.clone();
        let owner = Owner {
            api: self.api,
            object: &deployment,
            resource: &self.me.deployments.resource,
            selector: &selector,
        };
        let near = indexes::claimable(&self.me.sets, &deployment);
        let list = owner.claim(&self.me.set_resource, near).await?;
        if deleting(&self.d) {
            let (new, old) = self.revisions(&list, false).await?;
            return self.sync_status(&sets::all(&old, new.as_ref()), new.as_ref()).await;
        }
        self.check_paused().await?;
        if self.d.bool_at("spec.paused") == Some(true) || self.scaled(&list).await? {
            return self.scale_only(&list).await;
        }
        match self.d.str_at("spec.strategy.type") {
            "Recreate" => self.recreate(&list).await,
            _ => self.roll(&list).await,
        }
    }

    /// Whether the number of replicas was changed since the sets were last scaled.
    async fn scaled(&mut self, list: &Sets) -> Result<bool, RequestError> {
        let (new, old) = self.revisions(list, false).await?;
        let want = sets::wanted(&self.d);
        Ok(sets::active(&sets::all(&old, new.as_ref()))
            .iter()
            .any(|s| sets::count_annotation(s, sets::DESIRED_REPLICAS).is_some_and(|n| n != want)))
    }

    /// Returns whether old ReplicaSets still have non-terminal Pods.
    fn old_pods_run(&self, old: &Sets) -> bool {
        sets::sum(old, "status.replicas") > 0
            || old.iter().flat_map(|set| indexes::controlled(&self.me.pods, set)).any(|pod| !terminal(&pod))
    }
}
