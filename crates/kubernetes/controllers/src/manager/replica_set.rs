//! The ReplicaSet controller (`pkg/controller/replicaset`).

use super::controller_ref::Owner;
use super::expectations::Expectations;
use super::owners::Owners;
use super::pods::{
    PodControl, active, available, controlled_by, from_template, pod_prefix, ready_since, selected,
    sort_for_deletion, terminal,
};
use super::{Context, indexes, spawn};
use apimachinery::selector::labels::Selector;
use apimachinery::time::Time;
use apimachinery::types::appsv1::{ReplicaSet, ReplicaSetCondition, ReplicaSetStatus};
use apimachinery::types::corev1::Pod;
use collect::CollectTree;
use futures::future::join_all;
use kube_client::{Change, Client, CoreRecorder, Informer, RequestError, key_of, now};
use sim::Duration;
use std::rc::Rc;

/// Maximum Pod creations or deletions per sync.
const BURST: usize = 500;
/// `--concurrent-replicaset-syncs`
const WORKERS: usize = 5;

struct Controller {
    sets: Owners<ReplicaSet>,
    pods: Informer<Pod>,
    expectations: Expectations,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        sets: Owners::new(context, Duration::ZERO, |set| set.spec().selector()),
        pods: context.informer(),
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
    let informers = vec![me.sets.all.untyped(), me.pods.untyped()];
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
    fn pod_changed(&self, change: &Change<Pod>) {
        let pod = change.object();
        let Some(set) = self.sets.wake(change) else { return };
        let key = key_of(&set);
        match change {
            Change::Deleted(_) => self.expectations.deleted(&key, &key_of(pod)),
            _ if pod.is_terminating() => self.expectations.deleted(&key, &key_of(pod)),
            Change::Added(_) => self.expectations.created(&key),
            Change::Updated(old, _) => {
                let wait = set.spec().min_ready_seconds();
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
        let Ok(selector) = Selector::from_label_selector(set.spec().selector()) else { return Ok(()) };
        let (running, ending): (Vec<_>, Vec<_>) =
            indexes::claimable(&self.pods, &set).into_iter().partition(active);
        let pods = Owner::new(&control.api, &set, &selector).claim(running, None).await?;
        let terminating =
            ending.iter().filter(|p| !terminal(p) && controlled_by(p, &set) && selected(&selector, p));
        let terminating = terminating.count() as i64;
        let managed = if in_time && !set.is_terminating() {
            self.manage(control, key, &set, &pods).await
        } else {
            Ok(())
        };
        let status =
            status(&set, &pods, managed.as_ref().err(), now(&sim)).with_terminating_replicas(terminating);
        let updated = update_status(&control.api, set, status).await?;
        managed?;
        let wait = updated.spec().min_ready_seconds();
        if wait > 0 && updated.status().ready_replicas() != updated.status().available_replicas() {
            let now = sim.unix_nanos();
            let due = pods.iter().filter_map(ready_since).map(|t| (t + wait) * 1_000_000_000 - now);
            let next = due.filter(|d| *d > 0).min().unwrap_or(wait * 1_000_000_000);
            self.sets.queue.add_after(key, Duration::from_nanos(next.unsigned_abs()));
        }
        Ok(())
    }

    async fn manage(
        &self,
        control: &PodControl,
        key: &str,
        set: &ReplicaSet,
        pods: &[Pod],
    ) -> Result<(), RequestError> {
        let want = usize::try_from(set.spec().replicas().unwrap_or(1)).unwrap_or(0);
        let sim = control.api.sim();
        if pods.len() < want {
            let count = (want - pods.len()).min(BURST);
            self.expectations.expect(sim, key, count, std::collections::BTreeSet::new());
            let pod = from_template(set.spec().template(), set, &pod_prefix(set.name()));
            // Slow start: batches of 1, 2, 4, … stop at the first failure.
            let (mut left, mut batch) = (count, 1);
            while left > 0 {
                let now = batch.min(left);
                let creates = (0..now).map(|_| control.create(&pod, set));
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
            self.expectations.expect(sim, key, 0, pods.iter().map(|p| key_of(p)).collect_tree());
            let deletes = pods.iter().map(|p| async move {
                let done = control.delete(p, set).await;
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
    fn related(&self, set: &ReplicaSet) -> Vec<Pod> {
        indexes::siblings(&self.sets.all, set)
            .iter()
            .flat_map(|s| indexes::controlled(&self.pods, s))
            .collect()
    }
}

fn status(set: &ReplicaSet, pods: &[Pod], failed: Option<&RequestError>, now: Time) -> ReplicaSetStatus {
    let labels = Selector::from_set(&set.spec().template().metadata().labels().to_map());
    let count = |holds: &dyn Fn(&Pod) -> bool| pods.iter().filter(|p| holds(p)).count() as i64;
    let mut status = ReplicaSetStatus::new()
        .with_replicas(pods.len() as i64)
        .with_fully_labeled_replicas(count(&|p| selected(&labels, p)))
        .with_ready_replicas(count(&|p| ready_since(p).is_some()))
        .with_available_replicas(count(&|p| available(p, set.spec().min_ready_seconds(), now.unix_nanos())))
        .with_conditions(set.status().conditions())
        .with_observed_generation(set.metadata().generation());
    match failed {
        Some(_) if status.conditions().iter().any(|c| c.r#type() == "ReplicaFailure") => {}
        Some(error) => {
            let few = status.replicas() < set.spec().replicas().unwrap_or(1);
            let failure = ReplicaSetCondition::new()
                .with_type("ReplicaFailure")
                .with_status("True")
                .with_last_transition_time(now)
                .with_reason(if few { "FailedCreate" } else { "FailedDelete" })
                .with_message(&error.message);
            status.conditions_mut().push(failure);
        }
        None => status.conditions_mut().retain(|c| c.r#type() != "ReplicaFailure"),
    }
    status
}

/// Writes a status that changed, trying once more after a failure.
async fn update_status(
    api: &Client,
    set: ReplicaSet,
    status: ReplicaSetStatus,
) -> Result<ReplicaSet, RequestError> {
    if *set.status() == status {
        return Ok(set);
    }
    if let Ok(updated) = api.update_status(&set.clone().with_status(&status)).await {
        return Ok(updated);
    }
    let fresh: ReplicaSet = api.get(set.namespace(), set.name()).await?;
    api.update_status(&fresh.with_status(status)).await
}
