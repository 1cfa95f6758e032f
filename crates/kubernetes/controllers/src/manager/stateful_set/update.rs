//! One StatefulSet sync (`stateful_set_control.go`). With `OrderedReady`, it stops at the first Pod that is
//! not ready.

use super::Controller;
use super::identity::{self, in_range, ordinal, start, wanted};
use super::revisions::Revisions;
use crate::manager::history::revision_label;
use crate::manager::pods::{available, ready_since, scaled, terminal};
use apimachinery::object::Struct;
use apimachinery::types::appsv1::{ControllerRevision, StatefulSet, StatefulSetStatus};
use apimachinery::types::corev1::Pod;
use apimachinery::types::metav1::DeleteOptions;
use indexmap::IndexMap;
use kube_client::{Client, CoreRecorder, Informer, RequestError, key_of, reference};

const STATUS_RETRIES: u32 = 5;
/// Maximum Pod creations per sync, so that a change of `replicas` is noticed in between.
const BURST: usize = 500;

pub(super) struct Update<'a> {
    pub me: &'a Controller,
    pub api: &'a Client,
    pub events: &'a CoreRecorder,
    pub set: &'a StatefulSet,
    /// Nanoseconds since 1970.
    pub now: i64,
}

fn created(pod: &Pod) -> bool {
    !pod.status().phase().is_empty()
}

fn running_and_ready(pod: &Pod) -> bool {
    pod.status().phase() == "Running" && ready_since(pod).is_some()
}

impl Update<'_> {
    pub(super) fn event(&self, normal: bool, reason: &str, message: &str) {
        self.events.event(reference(self.set), normal, reason, message);
    }

    /// Makes the next sync wait until the informer has observed this write.
    pub(super) fn wrote(&self, informer: Informer, response: &Struct) {
        self.me.written.wrote(&key_of(self.set), informer, response);
    }

    /// Records the outcome of a Pod operation (`recordPodEvent`).
    fn record_event(&self, verb: &str, pod: &Pod, failed: Option<&RequestError>) {
        let (pod, set) = (pod.name(), self.set.name());
        match failed {
            None => {
                let text = format!("{verb} Pod {pod} in StatefulSet {set} successful");
                self.event(true, &format!("Successful{verb}"), &text);
            }
            Some(f) => {
                let text = format!("{verb} Pod {pod} in StatefulSet {set} failed error: {f}");
                self.event(false, &format!("Failed{verb}"), &text);
            }
        }
    }

    fn available(&self, pod: &Pod) -> bool {
        available(pod, self.set.spec().min_ready_seconds(), self.now)
    }

    /// Reconciles the StatefulSet and returns the status written.
    pub(super) async fn run(
        &self,
        all: Vec<ControllerRevision>,
        pods: &[Pod],
    ) -> Result<StatefulSetStatus, RequestError> {
        let revisions = self.revisions(&all).await?;
        let mut status = self.count(pods, &revisions);
        let done = self.step(&revisions, pods, &mut status).await;
        let written = self.write_status(&mut status).await;
        let truncated = self.truncate(&all, &revisions, pods).await;
        done.and(written).and(truncated).map(|()| status)
    }

    fn count(&self, pods: &[Pod], revisions: &Revisions) -> StatefulSetStatus {
        let (current, update) = (revisions.current.name(), revisions.update.name());
        let count = |holds: &dyn Fn(&Pod) -> bool| pods.iter().filter(|p| holds(p)).count() as i64;
        let lives = |p: &Pod| created(p) && !p.is_terminating();
        StatefulSetStatus::new()
            .with_observed_generation(self.set.metadata().generation())
            .with_replicas(count(&created))
            .with_ready_replicas(count(&running_and_ready))
            .with_available_replicas(count(&|p| running_and_ready(p) && self.available(p)))
            .with_current_replicas(count(&|p| lives(p) && revision_label(p) == current))
            .with_updated_replicas(count(&|p| lives(p) && revision_label(p) == update))
            .with_current_revision(current)
            .with_update_revision(update)
            .with_collision_count(revisions.collisions)
    }

    fn partition(&self) -> Option<i64> {
        self.set.spec().update_strategy().rolling_update()?.partition()
    }

    /// Builds a missing Pod from the appropriate revision (`newVersionedStatefulSetPod`).
    fn make(&self, revisions: &Revisions, n: i64) -> Pod {
        let rolling = self.set.spec().update_strategy().r#type() == "RollingUpdate";
        let before =
            self.partition().unwrap_or(if rolling { self.set.status().current_replicas() } else { 0 });
        let from = if n < start(self.set) + before { &revisions.current } else { &revisions.update };
        identity::make(self.set, from, n)
    }

    /// `updateStatefulSet`
    async fn step(
        &self,
        revisions: &Revisions,
        pods: &[Pod],
        status: &mut StatefulSetStatus,
    ) -> Result<(), RequestError> {
        let set = self.set;
        let by_ordinal: IndexMap<i64, &Pod> = pods.iter().map(|p| (ordinal(p), p)).collect();
        let mut condemned: Vec<Pod> =
            pods.iter().filter(|p| ordinal(p) >= 0 && !in_range(set, p)).cloned().collect();
        condemned.sort_by_key(|p| std::cmp::Reverse(ordinal(p)));
        if set.is_terminating() {
            return Ok(());
        }
        let unavailable = |p: &&Pod| !self.available(p) || p.is_terminating();
        let ordered = set.spec().pod_management_policy() != "Parallel";
        let members: Vec<Pod> = pods.iter().filter(|p| ordinal(p) >= 0).cloned().collect();
        *status = self.count(&members, revisions);
        // Missing Pods are built one at a time, because `replicas` may be huge.
        let (mut replicas, mut missing) = (Vec::new(), 0);
        for n in start(set)..start(set) + wanted(set) {
            let pod = by_ordinal.get(&n).map_or_else(|| self.make(revisions, n), |pod| (*pod).clone());
            missing += usize::from(!created(&pod));
            if missing > BURST || self.replica(&pod, ordered).await? && ordered {
                return Ok(());
            }
            replicas.push(pod);
        }
        let first = replicas.iter().chain(condemned.iter().rev()).find(unavailable);
        for pod in &condemned {
            if !self.claims_match(pod) {
                self.own_claims(pod).await?;
            }
        }
        for pod in &condemned {
            let is_first = first.is_some_and(|f| f.name() == pod.name());
            if pod.is_terminating() {
                if ordered {
                    return Ok(());
                }
                continue;
            }
            if ordered && !is_first && !(running_and_ready(pod) && self.available(pod)) {
                return Ok(());
            }
            self.delete(pod).await?;
            if ordered {
                return Ok(());
            }
        }
        if set.spec().update_strategy().r#type() == "OnDelete" {
            return Ok(());
        }
        let least = usize::try_from(self.partition().unwrap_or(0)).unwrap_or(0);
        let limit = set.spec().update_strategy().rolling_update().and_then(|update| update.max_unavailable());
        let limit = usize::try_from(scaled(limit, wanted(set), false)).unwrap_or(0).max(1);
        let budget = limit.saturating_sub(replicas.iter().filter(unavailable).count());
        let is_old = |pod: &&Pod| revision_label(pod) != revisions.update.name() && !pod.is_terminating();
        // Replacing a Pod that is already unavailable costs nothing. With `OrderedReady`, there is none by now.
        let (broken, working): (Vec<_>, Vec<_>) =
            replicas.iter().skip(least).rev().filter(is_old).partition(unavailable);
        for pod in broken.into_iter().chain(working.into_iter().take(budget)) {
            self.delete(pod).await?;
            status.set_current_replicas(status.current_replicas() - 1);
        }
        Ok(())
    }

    async fn delete(&self, pod: &Pod) -> Result<(), RequestError> {
        let done = match self.api.delete(pod, &DeleteOptions::new()).await {
            Err(f) if !f.is_not_found() => Err(f),
            _ => Ok(()),
        };
        self.record_event("Delete", pod, done.as_ref().err());
        done
    }

    async fn create(&self, pod: &Pod) -> Result<(), RequestError> {
        if let Err(f) = self.create_claims(pod).await {
            self.record_event("Create", pod, Some(&f));
            return Err(f);
        }
        let made = self.api.create(pod.namespace(), pod).await;
        match &made {
            Err(f) if f.is_already_exists() => return Err(f.clone()),
            Ok(pod) => self.wrote(self.me.pods.untyped(), pod),
            Err(_) => {}
        }
        if let Err(f) = self.own_claims(pod).await {
            self.record_event("Update", pod, Some(&f));
            return Err(f);
        }
        self.record_event("Create", pod, made.as_ref().err());
        made.map(|_| ())
    }

    /// Reconciles one replica and returns whether later ones must wait (`processReplica`).
    async fn replica(&self, pod: &Pod, ordered: bool) -> Result<bool, RequestError> {
        if terminal(pod) {
            if !pod.is_terminating() {
                self.delete(pod).await?;
            }
            return Ok(true);
        }
        if !created(pod) {
            if self.claim_is_stale(pod) {
                return Ok(true);
            }
            self.create(pod).await?;
            if ordered {
                return Ok(true);
            }
        }
        if pod.status().phase() == "Pending" {
            self.create_claims(pod).await?;
            self.own_claims(pod).await?;
        }
        if ordered && (pod.is_terminating() || !running_and_ready(pod) || !self.available(pod)) {
            return Ok(true);
        }
        if identity::matches(self.set, pod) && self.claims_match(pod) {
            return Ok(false);
        }
        let mut copy = pod.clone();
        identity::renew(self.set, &mut copy, ordinal(pod));
        let updated = async {
            self.create_claims(pod).await?;
            self.own_claims(pod).await?;
            self.api.update(&copy).await
        };
        let updated = updated.await;
        self.record_event("Update", pod, updated.as_ref().err());
        self.wrote(self.me.pods.untyped(), &*updated?);
        Ok(false)
    }

    /// Writes a status whose counts changed; with all Pods new and ready, the update's revision is the current one.
    async fn write_status(&self, status: &mut StatefulSetStatus) -> Result<(), RequestError> {
        let counts = [status.updated_replicas(), status.ready_replicas(), status.replicas()];
        if counts == [wanted(self.set); 3] {
            let revision = status.update_revision().to_owned();
            status.set_current_replicas(status.updated_replicas());
            status.set_current_revision(revision);
        }
        // The collision count and an older generation are no reason to write (`inconsistentStatus`).
        let old = self.set.status();
        status.set_conditions(old.conditions());
        let compared = status
            .clone()
            .with_collision_count(old.collision_count())
            .with_observed_generation(status.observed_generation().max(old.observed_generation()));
        if compared == *old {
            return Ok(());
        }
        let mut set = self.set.clone();
        let mut tries = 0;
        loop {
            set.set_status(status.clone());
            match self.api.update_status(&set).await {
                Ok(set) => {
                    self.wrote(self.me.sets.all.untyped(), &set);
                    return Ok(());
                }
                Err(f) if f.is_conflict() && tries < STATUS_RETRIES => {
                    tries += 1;
                    set = self.me.sets.all.get(&key_of(self.set)).unwrap_or(set);
                }
                Err(f) => return Err(f),
            }
        }
    }
}
