//! `syncJob`: counts a Job's Pods, decides whether it has finished, and otherwise creates or deletes Pods.

use super::backoff::Backoff;
use super::indexes::{Indexes, annotation, index};
use super::policy::{self, evaluate};
use super::{Controller, TRACKING, tracked};
use crate::manager::controller_ref::Owner;
use crate::manager::indexes::claimable;
use crate::manager::pods::{PodControl, active, condition, deleting, ready_since, seconds, terminal};
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use kube_client::{RequestError, now_text, object, reference, resources};
use sim::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

pub(super) const FAILURES: &str = "batch.kubernetes.io/job-index-failure-count";
pub(super) const IGNORED_FAILURES: &str = "batch.kubernetes.io/job-index-ignored-failure-count";

/// The state of one Job sync.
pub(super) struct Reconciler<'a> {
    pub me: &'a Controller,
    pub control: &'a PodControl,
    pub key: &'a str,
    pub job: Json,
    pub pods: Vec<Rc<Json>>,
    pub active: Vec<Rc<Json>>,
    pub ready: i64,
    pub terminating: i64,
    pub succeeded: i64,
    pub failed: i64,
    /// Pods whose finalizer is gone, though the informer still shows it.
    pub released: BTreeSet<String>,
    /// UIDs in `uncountedTerminatedPods`: succeeded and failed.
    pub uncounted: [BTreeSet<String>; 2],
    pub backoff: Backoff,
    /// Succeeded indexes before and after this sync.
    pub done: [Indexes; 2],
    /// Failed indexes, when `backoffLimitPerIndex` is set.
    pub failed_indexes: Option<Indexes>,
    /// Failed Pods retained until a replacement inherits their failure counts.
    pub kept: BTreeMap<i64, Rc<Json>>,
    /// The condition that ends the Job.
    pub end: Option<Json>,
}

pub(super) fn uid(o: &Json) -> &str {
    o.str_at("metadata.uid")
}

pub(super) fn count(n: usize) -> i64 {
    i64::try_from(n).unwrap_or(i64::MAX)
}

/// Parses a count annotation; 0 if missing or invalid.
pub(super) fn counted(pod: &Json, name: &str) -> i64 {
    annotation(pod, name).parse::<i32>().ok().filter(|n| *n >= 0).map_or(0, i64::from)
}

/// The condition of that type, if it is true.
fn holds<'a>(job: &'a Json, kind: &str) -> Option<&'a Json> {
    condition(job, kind).filter(|c| c.str_at("status") == "True")
}

impl<'a> Reconciler<'a> {
    pub async fn new(
        me: &'a Controller,
        control: &'a PodControl,
        key: &'a str,
        job: &Json,
    ) -> Result<Reconciler<'a>, RequestError> {
        let selector = Selector::from_json(job.at("spec.selector")).map_err(|message| RequestError {
            code: 0,
            reason: String::new(),
            message,
        })?;
        let owner =
            Owner { api: &control.api, object: job, resource: &me.jobs.resource, selector: &selector };
        let pods = owner.claim_with(&resources::pods(), claimable(&me.pods, job), Some(TRACKING)).await?;
        let running: Vec<Rc<Json>> = pods.iter().filter(|p| active(p)).cloned().collect();
        let uids = |of: &str| {
            let list = job.items_at(&format!("status.uncountedTerminatedPods.{of}")).iter();
            list.filter_map(|u| u.as_str().map(str::to_owned)).collect()
        };
        let mut job = job.clone();
        if job.at("status.uncountedTerminatedPods").is_none() {
            job.set_at("status.uncountedTerminatedPods", Json::obj());
        }
        let mut reconciler = Reconciler {
            me,
            control,
            key,
            ready: count(running.iter().filter(|p| ready_since(p).is_some()).count()),
            terminating: count(pods.iter().filter(|p| deleting(p) && !terminal(p)).count()),
            active: running,
            succeeded: 0,
            failed: 0,
            released: me.released.borrow().get(key).cloned().unwrap_or_default(),
            uncounted: [uids("succeeded"), uids("failed")],
            backoff: me.backoff.borrow().get(key).copied().unwrap_or_default(),
            done: Default::default(),
            failed_indexes: None,
            kept: BTreeMap::new(),
            end: None,
            job,
            pods,
        };
        let succeeded = reconciler.news(0, |p| p.str_at("status.phase") == "Succeeded");
        let failed = reconciler.news(1, |p| reconciler.pod_failed(p));
        let counting = count(failed.iter().filter(|p| evaluate(&reconciler.job, p).counts).count());
        reconciler.succeeded =
            reconciler.status("succeeded") + count(succeeded.len() + reconciler.uncounted[0].len());
        reconciler.failed = reconciler.status("failed") + counting + count(reconciler.uncounted[1].len());
        reconciler.backoff = reconciler.backoff.with(&succeeded, &failed);
        Ok(reconciler)
    }

    pub fn status(&self, field: &str) -> i64 {
        self.job.int_at(&format!("status.{field}")).unwrap_or(0)
    }

    pub fn spec(&self, field: &str) -> Option<i64> {
        self.job.int_at(&format!("spec.{field}"))
    }

    pub fn indexed(&self) -> bool {
        self.job.str_at("spec.completionMode") == "Indexed"
    }

    pub fn suspended(&self) -> bool {
        self.job.bool_at("spec.suspend") == Some(true)
    }

    /// Returns the Pod's completion index, if in range.
    pub fn index(&self, pod: &Json) -> Option<i64> {
        index(pod).filter(|i| *i < self.spec("completions").unwrap_or(0))
    }

    /// Pods that are being deleted are replaced only when they have ended.
    pub fn replaces_ended_only(&self) -> bool {
        self.job.str_at("spec.podReplacementPolicy") == "Failed"
            || self.job.at("spec.podFailurePolicy").is_some()
    }

    pub fn pod_failed(&self, pod: &Json) -> bool {
        match pod.str_at("status.phase") {
            "Failed" => true,
            "Succeeded" => false,
            _ => deleting(pod) && !self.replaces_ended_only(),
        }
    }

    /// Returns whether the Pod still has the tracking finalizer.
    pub fn open(&self, pod: &Json) -> bool {
        tracked(pod) && !self.released.contains(uid(pod))
    }

    /// Returns the Pods that finished since the last sync.
    fn news(&self, list: usize, holds: impl Fn(&Json) -> bool) -> Vec<Rc<Json>> {
        let valid = |p: &&Rc<Json>| {
            let has_index = !self.indexed() || self.index(p).is_some();
            self.open(p) && !self.uncounted[list].contains(uid(p)) && has_index
        };
        self.pods.iter().filter(valid).filter(|p| holds(p)).cloned().collect()
    }

    pub fn event(&self, normal: bool, reason: &str, message: &str) {
        let resource = &self.me.jobs.resource;
        let about = reference(&self.job, &resource.api_version(), &resource.kind);
        self.control.events.event(about, normal, reason, message);
    }

    pub fn now(&self) -> String {
        now_text(self.control.api.sim())
    }

    pub fn condition(&self, kind: &str, status: &str, reason: &str, message: &str) -> Json {
        object([
            ("type", kind.into()),
            ("status", status.into()),
            ("lastProbeTime", self.now().into()),
            ("lastTransitionTime", self.now().into()),
            ("reason", reason.into()),
            ("message", message.into()),
        ])
    }

    /// Sets a condition if it changed. A missing condition is not added as False.
    pub fn put(&mut self, new: &Json) -> bool {
        let mut all = self.job.items_at("status.conditions").to_vec();
        match all.iter_mut().find(|c| c.str_at("type") == new.str_at("type")) {
            Some(old) if ["status", "reason", "message"].iter().all(|f| old.str_at(f) == new.str_at(f)) => {
                return false;
            }
            Some(old) => *old = new.clone(),
            None if new.str_at("status") == "False" => return false,
            None => all.push(new.clone()),
        }
        self.job.set_at("status.conditions", all)
    }

    fn failure(&self, reason: &str, message: &str) -> Option<Json> {
        Some(self.condition("FailureTarget", "True", reason, message))
    }

    /// Determines the finishing condition from the status, failure policy, backoff limit and deadline.
    fn evaluate(&self) -> Option<Json> {
        if let Some(met) = holds(&self.job, "SuccessCriteriaMet") {
            return Some(met.clone());
        }
        if let Some(target) = holds(&self.job, "FailureTarget") {
            return Some(self.condition("Failed", "True", target.str_at("reason"), target.str_at("message")));
        }
        let failed = self.pods.iter().filter(|p| self.pod_failed(p));
        if let Some(why) = failed.filter_map(|p| evaluate(&self.job, p).fails_job).next() {
            return self.failure("PodFailurePolicy", &why);
        }
        let limit = self.spec("backoffLimit").unwrap_or(6);
        if self.failed > limit || self.restarts_exceed(limit) {
            return self.failure("BackoffLimitExceeded", "Job has reached the specified backoff limit");
        }
        let started = self.job.str_at("status.startTime");
        if let Some(deadline) = self.spec("activeDeadlineSeconds").filter(|_| !self.suspended()) {
            let left = (seconds(started) + deadline) * 1_000_000_000 - self.control.api.sim().unix_nanos();
            if left <= 0 {
                return self.failure("DeadlineExceeded", "Job was active longer than specified deadline");
            }
            self.me.jobs.queue.add_after(self.key, Duration::from_nanos(left.unsigned_abs()));
        }
        None
    }

    /// With `restartPolicy: OnFailure` containers fail, not Pods.
    fn restarts_exceed(&self, limit: i64) -> bool {
        if self.job.str_at("spec.template.spec.restartPolicy") != "OnFailure" {
            return false;
        }
        let restarts = |p: &Rc<Json>| -> i64 {
            let lists = ["status.initContainerStatuses", "status.containerStatuses"];
            lists.iter().flat_map(|l| p.items_at(l)).filter_map(|c| c.int_at("restartCount")).sum()
        };
        let live = |p: &&Rc<Json>| matches!(p.str_at("status.phase"), "Running" | "Pending");
        self.pods.iter().filter(live).map(restarts).sum::<i64>() >= limit.max(1)
    }

    /// Updates per-index results and the resulting finishing condition.
    fn evaluate_indexes(&mut self) {
        let completions = self.spec("completions").unwrap_or(0);
        let before = Indexes::parse(self.job.str_at("status.completedIndexes"), completions);
        let ended = self.pods.iter().filter(|p| p.str_at("status.phase") == "Succeeded" && tracked(p));
        let now = before.with(ended.filter_map(|p| self.index(p)));
        self.succeeded = now.count();
        self.done = [before, now];
        if let Some(limit) = self.spec("backoffLimitPerIndex") {
            let before = Indexes::parse(self.job.str_at("status.failedIndexes"), completions);
            let given_up = |p: &&Rc<Json>| {
                let verdict = evaluate(&self.job, p);
                tracked(p)
                    && self.pod_failed(p)
                    && (verdict.fails_index || verdict.counts && counted(p, FAILURES) >= limit)
            };
            let failed = before.with(self.pods.iter().filter(given_up).filter_map(|p| self.index(p)));
            if self.end.is_none() {
                if self.spec("maxFailedIndexes").is_some_and(|most| failed.count() > most) {
                    let text = "Job has exceeded the specified maximal number of failed indexes";
                    self.end = self.failure("MaxFailedIndexesExceeded", text);
                } else if failed.count() > 0 && failed.count() + self.succeeded >= completions {
                    self.end = self.failure("FailedIndexes", "Job has failed indexes");
                }
            }
            self.failed_indexes = Some(failed);
            self.keep_for_replacement();
        }
        if self.end.is_none()
            && let Some(met) = policy::succeeded(&self.job, &self.done[1])
        {
            self.end = Some(self.condition("SuccessCriteriaMet", "True", "SuccessPolicy", &met));
        }
    }

    /// `getPodsWithDelayedDeletionPerIndex`
    fn keep_for_replacement(&mut self) {
        let running: BTreeSet<i64> = self.active.iter().filter_map(|p| index(p)).collect();
        let failed = self.failed_indexes.clone().unwrap_or_default();
        let rank =
            |p: &Json| (counted(p, FAILURES) + counted(p, IGNORED_FAILURES), super::backoff::finished(p));
        let mut kept: BTreeMap<i64, Rc<Json>> = BTreeMap::new();
        for pod in self.pods.iter().filter(|p| self.open(p) && self.pod_failed(p)) {
            let Some(i) = self.index(pod) else { continue };
            if self.done[1].has(i) || failed.has(i) || running.contains(&i) {
                continue;
            }
            let better = kept.get(&i).is_none_or(|k| rank(k).0 <= rank(pod).0 && rank(k).1 <= rank(pod).1);
            if better {
                kept.insert(i, pod.clone());
            }
        }
        self.kept = kept;
    }

    pub async fn run(mut self) -> Result<(), RequestError> {
        let in_time = self.me.expectations.satisfied(self.control.api.sim(), self.key);
        if self.job.at("status.startTime").is_none() && !self.suspended() {
            self.job.set_at("status.startTime", self.now());
        }
        self.end = self.evaluate();
        if self.indexed() {
            self.evaluate_indexes();
        }
        let mut running = count(self.active.len());
        let mut changed = false;
        let managed = if self.end.is_some() {
            let (deleted, failed) = self.delete(&self.active.clone(), false).await;
            if deleted != running || !in_time {
                // There may be Pods that were not seen yet.
                self.end = None;
            }
            running -= deleted;
            failed
        } else {
            let manages = in_time && !deleting(&self.job);
            let managed = if manages { self.manage().await } else { Ok(running) };
            running = *managed.as_ref().unwrap_or(&running);
            let complete = match self.spec("completions") {
                None => self.succeeded > 0,
                Some(wanted) => self.succeeded >= wanted,
            };
            if complete && running == 0 {
                let text = "Reached expected number of succeeded pods";
                self.end = Some(self.condition("SuccessCriteriaMet", "True", "CompletionsReached", text));
            } else if manages {
                changed = self.suspend_or_resume();
            }
            managed.map(|_| ())
        };
        changed |= running != self.status("active")
            || self.job.int_at("status.ready") != Some(self.ready)
            || self.job.int_at("status.terminating") != Some(self.terminating);
        self.job.set_at("status.active", running);
        self.job.set_at("status.ready", self.ready);
        self.job.set_at("status.terminating", self.terminating);
        self.track(changed).await?;
        managed
    }

    fn suspend_or_resume(&mut self) -> bool {
        let (status, reason, text) = match self.suspended() {
            true => ("True", "JobSuspended", "Job suspended"),
            false => ("False", "JobResumed", "Job resumed"),
        };
        if !self.put(&self.condition("Suspended", status, reason, text)) {
            return false;
        }
        if self.suspended() {
            self.event(true, "Suspended", text);
            self.job.remove_at("status.startTime");
        } else {
            self.event(true, "Resumed", text);
            self.job.set_at("status.startTime", self.now());
        }
        true
    }
}
