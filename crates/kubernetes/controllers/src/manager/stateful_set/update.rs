//! One StatefulSet sync (`stateful_set_control.go`). With `OrderedReady`, it stops at the first Pod that is
//! not ready.

use super::Controller;
use super::identity::{self, in_range, ordinal, revision, start, wanted};
use super::revisions::Revisions;
use crate::manager::history;
use crate::manager::pods::{available, deleting, ready_since};
use apimachinery::json::Json;
use kube_client::{
    Client, CoreRecorder, Informer, RequestError, Resource, key_of, object, reference, resources,
};
use std::collections::BTreeMap;
use std::rc::Rc;

const STATUS_RETRIES: u32 = 5;
/// Maximum Pod creations per sync, so that a change of `replicas` is noticed in between.
const BURST: usize = 500;

pub(super) struct Update<'a> {
    pub me: &'a Controller,
    pub api: &'a Client,
    pub events: &'a CoreRecorder,
    pub set: &'a Json,
    /// Nanoseconds since 1970.
    pub now: i64,
}

fn created(pod: &Json) -> bool {
    !pod.str_at("status.phase").is_empty()
}

fn running_and_ready(pod: &Json) -> bool {
    pod.str_at("status.phase") == "Running" && ready_since(pod).is_some()
}

impl Update<'_> {
    pub(super) fn resource(&self) -> &Resource {
        &self.me.sets.resource
    }

    pub(super) fn event(&self, normal: bool, reason: &str, message: &str) {
        let about = reference(self.set, &self.resource().api_version(), &self.resource().kind);
        self.events.event(about, normal, reason, message);
    }

    /// Makes the next sync wait until the informer has observed this write.
    pub(super) fn wrote(&self, informer: &Rc<Informer>, response: &Json) {
        self.me.written.wrote(&key_of(self.set), informer, response);
    }

    /// Records the outcome of a Pod operation (`recordPodEvent`).
    fn record_event(&self, verb: &str, pod: &Json, failed: Option<&RequestError>) {
        let (pod, set) = (pod.str_at("metadata.name"), self.set.str_at("metadata.name"));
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

    fn available(&self, pod: &Json) -> bool {
        available(pod, self.set.int_at("spec.minReadySeconds").unwrap_or(0), self.now)
    }

    /// Reconciles the StatefulSet and returns the status written.
    pub(super) async fn run(&self, all: Vec<Rc<Json>>, pods: &[Rc<Json>]) -> Result<Json, RequestError> {
        let revisions = self.revisions(&all).await?;
        let mut status = Json::Null;
        let mut done = self.step(&revisions, pods, &mut status).await;
        if !status.is_null() {
            let written = self.write_status(&mut status).await;
            done = done.and(written);
        }
        let truncated = self.truncate(&all, &revisions, pods).await;
        done.and(truncated).map(|()| status)
    }

    fn count(&self, pods: &[Rc<Json>], revisions: &Revisions) -> Json {
        let name = |r: &Json| r.str_at("metadata.name").to_owned();
        let (current, update) = (name(&revisions.current), name(&revisions.update));
        let count = |holds: &dyn Fn(&Json) -> bool| -> Json {
            i64::try_from(pods.iter().filter(|p| holds(p)).count()).unwrap_or(i64::MAX).into()
        };
        let lives = |p: &Json| created(p) && !deleting(p);
        object([
            ("observedGeneration", self.set.at("metadata.generation").cloned().unwrap_or_default()),
            ("replicas", count(&created)),
            ("readyReplicas", count(&running_and_ready)),
            ("availableReplicas", count(&|p| running_and_ready(p) && self.available(p))),
            ("currentReplicas", count(&|p| lives(p) && revision(p) == current)),
            ("updatedReplicas", count(&|p| lives(p) && revision(p) == update)),
            ("currentRevision", current.as_str().into()),
            ("updateRevision", update.as_str().into()),
            ("collisionCount", revisions.collisions.into()),
        ])
    }

    /// Builds a missing Pod from the appropriate revision (`newVersionedStatefulSetPod`).
    fn make(&self, revisions: &Revisions, n: i64) -> Json {
        let before = match self.set.int_at("spec.updateStrategy.rollingUpdate.partition") {
            Some(partition) => partition,
            None if self.set.str_at("spec.updateStrategy.type") == "RollingUpdate" => {
                self.set.int_at("status.currentReplicas").unwrap_or(0)
            }
            None => 0,
        };
        let from = if n < start(self.set) + before { &revisions.current } else { &revisions.update };
        let template = history::template(from);
        identity::make(self.set, self.resource(), &template, from.str_at("metadata.name"), n)
    }

    /// `updateStatefulSet`
    async fn step(
        &self,
        revisions: &Revisions,
        pods: &[Rc<Json>],
        status: &mut Json,
    ) -> Result<(), RequestError> {
        let set = self.set;
        *status = self.count(pods, revisions);
        let by_ordinal: BTreeMap<i64, &Rc<Json>> = pods.iter().map(|p| (ordinal(p), p)).collect();
        let mut condemned: Vec<Rc<Json>> =
            pods.iter().filter(|p| ordinal(p) >= 0 && !in_range(set, p)).cloned().collect();
        condemned.sort_by_key(|p| std::cmp::Reverse(ordinal(p)));
        if deleting(set) {
            return Ok(());
        }
        let unavailable = |p: &&Rc<Json>| !self.available(p) || deleting(p);
        let ordered = set.str_at("spec.podManagementPolicy") != "Parallel";
        let members: Vec<Rc<Json>> = pods.iter().filter(|p| ordinal(p) >= 0).cloned().collect();
        *status = self.count(&members, revisions);
        // Missing Pods are built one at a time, because `replicas` may be huge.
        let (mut replicas, mut missing) = (Vec::new(), 0);
        for n in start(set)..start(set) + wanted(set) {
            let pod =
                by_ordinal.get(&n).map_or_else(|| Rc::new(self.make(revisions, n)), |pod| (*pod).clone());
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
            let is_first = first.is_some_and(|f| Rc::ptr_eq(f, pod));
            if deleting(pod) {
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
        if set.str_at("spec.updateStrategy.type") == "OnDelete" {
            return Ok(());
        }
        let least = set.int_at("spec.updateStrategy.rollingUpdate.partition").unwrap_or(0);
        let least = usize::try_from(least).unwrap_or(0);
        for pod in replicas.iter().skip(least).rev() {
            if revision(pod) != revisions.update.str_at("metadata.name") && !deleting(pod) {
                self.delete(pod).await?;
                let current = status.int_at("currentReplicas").unwrap_or(0) - 1;
                status.set_at("currentReplicas", current);
                return Ok(());
            }
            if unavailable(&pod) {
                return Ok(());
            }
        }
        Ok(())
    }

    async fn delete(&self, pod: &Json) -> Result<(), RequestError> {
        let (ns, name) = (pod.str_at("metadata.namespace"), pod.str_at("metadata.name"));
        let done = match self.api.delete(&resources::pods(), ns, name, Json::Null).await {
            Err(f) if !f.is_not_found() => Err(f),
            _ => Ok(()),
        };
        self.record_event("Delete", pod, done.as_ref().err());
        done
    }

    async fn create(&self, pod: &Json) -> Result<(), RequestError> {
        if let Err(f) = self.create_claims(pod).await {
            self.record_event("Create", pod, Some(&f));
            return Err(f);
        }
        let made = self.api.create(&resources::pods(), pod.str_at("metadata.namespace"), pod).await;
        match &made {
            Err(f) if f.is_already_exists() => return Err(f.clone()),
            Ok(pod) => self.wrote(&self.me.pods, pod),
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
    async fn replica(&self, pod: &Rc<Json>, ordered: bool) -> Result<bool, RequestError> {
        if matches!(pod.str_at("status.phase"), "Failed" | "Succeeded") {
            if !deleting(pod) {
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
        if pod.str_at("status.phase") == "Pending" {
            self.create_claims(pod).await?;
            self.own_claims(pod).await?;
        }
        if ordered && (deleting(pod) || !running_and_ready(pod) || !self.available(pod)) {
            return Ok(true);
        }
        if identity::matches(self.set, pod) && self.claims_match(pod) {
            return Ok(false);
        }
        let mut copy = (**pod).clone();
        identity::renew(self.set, &mut copy, ordinal(pod));
        let updated = async {
            self.create_claims(pod).await?;
            self.own_claims(pod).await?;
            self.api.update(&resources::pods(), &copy, "").await
        };
        let updated = updated.await;
        self.record_event("Update", pod, updated.as_ref().err());
        self.wrote(&self.me.pods, &updated?);
        Ok(false)
    }

    /// Writes a status whose counts changed; with all Pods new and ready, the update's revision is the current one.
    async fn write_status(&self, status: &mut Json) -> Result<(), RequestError> {
        let at = |s: &Json, f: &str| s.int_at(f).unwrap_or(0);
        let all = |f: &str| at(status, f) == wanted(self.set);
        let rolling = self.set.str_at("spec.updateStrategy.type") == "RollingUpdate";
        if rolling && all("updatedReplicas") && all("readyReplicas") && all("replicas") {
            status.set_at("currentReplicas", at(status, "updatedReplicas"));
            status.set_at("currentRevision", status.str_at("updateRevision").to_owned());
        }
        let old = self.set.get("status").cloned().unwrap_or_default();
        let counts = ["replicas", "currentReplicas", "readyReplicas", "updatedReplicas", "availableReplicas"];
        let names = ["currentRevision", "updateRevision"];
        if at(status, "observedGeneration") <= at(&old, "observedGeneration")
            && counts.iter().all(|f| at(status, f) == at(&old, f))
            && names.iter().all(|f| status.str_at(f) == old.str_at(f))
        {
            return Ok(());
        }
        let mut set = self.set.clone();
        let mut tries = 0;
        loop {
            set.set_at("status", status.clone());
            match self.api.update(self.resource(), &set, "status").await {
                Ok(set) => {
                    self.wrote(&self.me.sets.all, &set);
                    return Ok(());
                }
                Err(f) if f.is_conflict() && tries < STATUS_RETRIES => {
                    tries += 1;
                    set = self.me.sets.all.get(&key_of(self.set)).map_or(set, |s| (*s).clone());
                }
                Err(f) => return Err(f),
            }
        }
    }
}
