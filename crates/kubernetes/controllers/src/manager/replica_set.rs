//! The ReplicaSet controller (`pkg/controller/replicaset`).

use super::controller_ref::Owner;
use super::expectations::Expectations;
use super::owners::Owners;
use super::pods::{
    PodControl, active, available, condition, controlled_by, deleting, pod_prefix, ready_since, selected,
    sort_for_deletion, strings, terminal,
};
use super::{Context, indexes, spawn};
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use futures::future::join_all;
use kube_client::{
    Change, Client, CoreRecorder, Informer, RequestError, Resource, key_of, now_text, object, resources,
};
use sim::Duration;
use std::rc::Rc;

/// Maximum Pod creations or deletions per sync.
const BURST: usize = 500;
/// `--concurrent-replicaset-syncs`
const WORKERS: usize = 5;

struct Controller {
    sets: Owners,
    pods: Rc<Informer>,
    expectations: Expectations,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        sets: Owners::new(context, resources::replica_sets(), Duration::ZERO),
        pods: context.informer(resources::pods()),
        expectations: Expectations::default(),
    });
    let c = me.clone();
    me.sets.all.add_handler(move |change| {
        let key = key_of(change.object());
        if let Change::Deleted(_) = change {
            c.expectations.forget(&key);
        }
        c.sets.queue.add(&key);
    });
    let c = me.clone();
    me.pods.add_handler(move |change| c.pod_changed(change));
    let informers = vec![me.sets.all.clone(), me.pods.clone()];
    spawn(context, "replicaset-controller", informers, |_, api| async move {
        let control = PodControl { events: CoreRecorder::new(&api, "replicaset-controller", ""), api };
        let queue = me.sets.queue.clone();
        queue
            .work_concurrently(WORKERS, |key| {
                let (me, control) = (me.clone(), control.clone());
                async move { me.sync(&control, &key).await }
            })
            .await;
    });
}

impl Controller {
    fn pod_changed(&self, change: &Change) {
        let pod = change.object();
        let Some(set) = self.sets.wake(change) else { return };
        let key = key_of(&set);
        match change {
            Change::Deleted(_) => self.expectations.deleted(&key, &key_of(pod)),
            _ if deleting(pod) => self.expectations.deleted(&key, &key_of(pod)),
            Change::Added(_) => self.expectations.created(&key),
            Change::Updated(old, _) => {
                let wait = set.int_at("spec.minReadySeconds").unwrap_or(0);
                if wait > 0 && ready_since(old).is_none() && ready_since(pod).is_some() {
                    self.sets.queue.add_after(&key, Duration::from_secs(wait.unsigned_abs()));
                }
            }
        }
    }

    async fn sync(&self, control: &PodControl, key: &str) -> Result<(), RequestError> {
        let Some(set) = self.sets.all.get(key) else {
            self.expectations.forget(key);
            return Ok(());
        };
        let sim = control.api.sim().clone();
        let in_time = self.expectations.satisfied(&sim, key);
        let Ok(selector) = Selector::from_json(set.at("spec.selector")) else { return Ok(()) };
        let (running, ending): (Vec<_>, Vec<_>) =
            indexes::claimable(&self.pods, &set).into_iter().partition(|p| active(p));
        let owner =
            Owner { api: &control.api, object: &set, resource: &self.sets.resource, selector: &selector };
        let pods = owner.claim(&resources::pods(), running).await?;
        let terminating = ending
            .iter()
            .filter(|p| deleting(p) && !terminal(p) && controlled_by(p, &set) && selected(&selector, p));
        let terminating = i64::try_from(terminating.count()).unwrap_or(i64::MAX);
        let managed =
            if in_time && !deleting(&set) { self.manage(control, key, &set, &pods).await } else { Ok(()) };
        let status =
            status(&set, &pods, terminating, managed.as_ref().err(), sim.unix_nanos(), &now_text(&sim));
        let updated = update_status(&control.api, &self.sets.resource, &set, status).await?;
        managed?;
        let count = |field: &str| updated.int_at(&format!("status.{field}")).unwrap_or(0);
        let wait = updated.int_at("spec.minReadySeconds").unwrap_or(0);
        if wait > 0 && count("readyReplicas") != count("availableReplicas") {
            let now = sim.unix_nanos();
            let due = pods.iter().filter_map(|p| ready_since(p)).map(|t| (t + wait) * 1_000_000_000 - now);
            let next = due.filter(|d| *d > 0).min().unwrap_or(wait * 1_000_000_000);
            self.sets.queue.add_after(key, Duration::from_nanos(next.unsigned_abs()));
        }
        Ok(())
    }

    async fn manage(
        &self,
        control: &PodControl,
        key: &str,
        set: &Json,
        pods: &[Rc<Json>],
    ) -> Result<(), RequestError> {
        let want = usize::try_from(set.int_at("spec.replicas").unwrap_or(1)).unwrap_or(0);
        let sim = control.api.sim();
        if pods.len() < want {
            let count = (want - pods.len()).min(BURST);
            self.expectations.expect(sim, key, count, std::collections::BTreeSet::new());
            let template = set.at("spec.template").cloned().unwrap_or_default();
            let prefix = pod_prefix(set.str_at("metadata.name"));
            // Slow start: batches of 1, 2, 4, … stop at the first failure.
            let (mut left, mut batch) = (count, 1);
            while left > 0 {
                let now = batch.min(left);
                let creates = (0..now).map(|_| control.create(&template, set, &self.sets.resource, &prefix));
                let mut failed = None;
                for result in join_all(creates).await {
                    match result {
                        Err(f) if !f.is_namespace_terminating() => failed = Some(f),
                        _ => left -= 1,
                    }
                }
                if let Some(f) = failed {
                    (0..left).for_each(|_| self.expectations.created(key));
                    return Err(f);
                }
                batch *= 2;
            }
        } else if pods.len() > want {
            let count = (pods.len() - want).min(BURST);
            let mut pods = pods.to_vec();
            if count < pods.len() {
                sort_for_deletion(&mut pods, &self.related(set), sim.unix_nanos());
            }
            pods.truncate(count);
            self.expectations.expect(sim, key, 0, pods.iter().map(|p| key_of(p)).collect());
            let deletes = pods.iter().map(|p| async move {
                let done = control.delete(p.str_at("metadata.name"), set, &self.sets.resource).await;
                if done.is_err() {
                    self.expectations.deleted(key, &key_of(p));
                }
                done
            });
            let failed =
                join_all(deletes).await.into_iter().filter_map(Result::err).find(|f| !f.is_not_found());
            return failed.map_or(Ok(()), Err);
        }
        Ok(())
    }

    /// The Pods of all sets with the same owner.
    fn related(&self, set: &Json) -> Vec<Rc<Json>> {
        indexes::siblings(&self.sets.all, set)
            .iter()
            .flat_map(|s| indexes::controlled(&self.pods, s))
            .collect()
    }
}

fn status(
    set: &Json,
    pods: &[Rc<Json>],
    terminating: i64,
    failed: Option<&RequestError>,
    now: i64,
    text: &str,
) -> Json {
    let labels = Selector::from_set(&strings(set, "spec.template.metadata.labels"));
    let count = |holds: &dyn Fn(&Json) -> bool| -> Json {
        match pods.iter().filter(|p| holds(p)).count() {
            0 => Json::Null,
            n => i64::try_from(n).unwrap_or(i64::MAX).into(),
        }
    };
    let wait = set.int_at("spec.minReadySeconds").unwrap_or(0);
    let mut conditions = set.items_at("status.conditions").to_vec();
    match (failed, condition(set, "ReplicaFailure")) {
        (Some(f), None) => {
            let want = set.int_at("spec.replicas").unwrap_or(1);
            let few = i64::try_from(pods.len()).unwrap_or(i64::MAX) < want;
            conditions.push(object([
                ("type", "ReplicaFailure".into()),
                ("status", "True".into()),
                ("lastTransitionTime", text.into()),
                ("reason", if few { "FailedCreate" } else { "FailedDelete" }.into()),
                ("message", f.to_string().into()),
            ]));
        }
        (None, Some(_)) => conditions.retain(|c| c.str_at("type") != "ReplicaFailure"),
        _ => {}
    }
    object([
        ("replicas", i64::try_from(pods.len()).unwrap_or(i64::MAX).into()),
        ("fullyLabeledReplicas", count(&|p| selected(&labels, p))),
        ("readyReplicas", count(&|p| ready_since(p).is_some())),
        ("availableReplicas", count(&|p| available(p, wait, now))),
        ("terminatingReplicas", terminating.into()),
        ("conditions", if conditions.is_empty() { Json::Null } else { conditions.into() }),
        ("observedGeneration", set.at("metadata.generation").cloned().unwrap_or_default()),
    ])
}

/// Writes a status that changed, trying once more after a failure.
async fn update_status(
    api: &Client,
    resource: &Resource,
    set: &Rc<Json>,
    status: Json,
) -> Result<Rc<Json>, RequestError> {
    if set.get("status") == Some(&status) {
        return Ok(set.clone());
    }
    let mut new = (**set).clone();
    new.set_at("status", status.clone());
    match api.update(resource, &new, "status").await {
        Ok(o) => Ok(Rc::new(o)),
        Err(_) => {
            let mut fresh =
                api.get(resource, set.str_at("metadata.namespace"), set.str_at("metadata.name")).await?;
            fresh.set_at("status", status);
            api.update(resource, &fresh, "status").await.map(Rc::new)
        }
    }
}
