//! `syncJob`: counts a Job's Pods, decides whether it has finished, and otherwise creates or deletes Pods.

use super::backoff::Backoff;
use super::indexes::{Indexes, index};
use super::policy::{self, evaluate};
use super::{Controller, TRACKING, tracked, true_condition};
use crate::manager::controller_ref::Owner;
use crate::manager::indexes::claimable;
use crate::manager::pods::{PodControl, active, ready_since, seconds, terminal};
use apimachinery::selector::labels::Selector;
use apimachinery::types::List;
use apimachinery::types::batchv1::{Job, JobCondition, UncountedTerminatedPods};
use apimachinery::types::corev1::Pod;
use indexmap::{IndexMap, IndexSet};
use kube_client::{RequestError, now, reference};
use sim::Duration;
use std::collections::BTreeSet;

pub(super) const FAILURES: &str = "batch.kubernetes.io/job-index-failure-count";
pub(super) const IGNORED_FAILURES: &str = "batch.kubernetes.io/job-index-ignored-failure-count";

/// The state of one Job sync.
pub(super) struct Reconciler<'a> {
    pub me: &'a Controller,
    pub control: &'a PodControl,
    pub key: &'a str,
    pub job: Job,
    pub pods: Vec<Pod>,
    pub active: Vec<Pod>,
    pub ready: i64,
    pub terminating: i64,
    pub succeeded: i64,
    pub failed: i64,
    /// Pods whose finalizer is gone, though the informer still shows it.
    pub released: BTreeSet<String>,
    /// `status.uncountedTerminatedPods` before this sync.
    pub uncounted: UncountedTerminatedPods,
    pub backoff: Backoff,
    /// Succeeded indexes before and after this sync.
    pub done: [Indexes; 2],
    /// Failed indexes, when `backoffLimitPerIndex` is set.
    pub failed_indexes: Option<Indexes>,
    /// Failed Pods retained until a replacement inherits their failure counts.
    pub kept: IndexMap<i64, Pod>,
    /// The condition that ends the Job.
    pub end: Option<JobCondition>,
}

pub(super) fn count(n: usize) -> i64 {
    i64::try_from(n).unwrap_or(i64::MAX)
}

/// Parses a count annotation; 0 if missing or invalid.
pub(super) fn counted(pod: &Pod, name: &str) -> i64 {
    pod.annotation(name).unwrap_or("").parse::<i32>().ok().filter(|n| *n >= 0).map_or(0, i64::from)
}

impl<'a> Reconciler<'a> {
    pub async fn new(
        me: &'a Controller,
        control: &'a PodControl,
        key: &'a str,
        mut job: Job,
    ) -> Result<Reconciler<'a>, RequestError> {
        let selector =
            Selector::from_label_selector(job.spec().selector()).map_err(RequestError::client_side)?;
        let owner = Owner::new(&control.api, &job, &selector);
        let pods = owner.claim(claimable(&me.pods, &job), Some(TRACKING)).await?;
        let running: Vec<Pod> = pods.iter().filter(|p| active(p)).cloned().collect();
        // Upstream also makes the field non-nil.
        let uncounted = job.status_mut().uncounted_terminated_pods_mut().clone();
        let mut reconciler = Reconciler {
            me,
            control,
            key,
            ready: count(running.iter().filter(|p| ready_since(p).is_some()).count()),
            terminating: count(pods.iter().filter(|p| p.is_terminating() && !terminal(p)).count()),
            active: running,
            succeeded: 0,
            failed: 0,
            released: me.released.borrow().get(key).cloned().unwrap_or_default(),
            uncounted,
            backoff: me.backoff.borrow().get(key).copied().unwrap_or_default(),
            done: Default::default(),
            failed_indexes: None,
            kept: IndexMap::new(),
            end: None,
            job,
            pods,
        };
        let (status, uncounted) = (reconciler.job.status(), &reconciler.uncounted);
        let succeeded =
            reconciler.newly_finished(uncounted.succeeded(), |p| p.status().phase() == "Succeeded");
        let failed = reconciler.newly_finished(uncounted.failed(), |p| reconciler.pod_failed(p));
        let counting = count(failed.iter().filter(|p| evaluate(&reconciler.job, p).counts).count());
        reconciler.succeeded = status.succeeded() + count(succeeded.len() + uncounted.succeeded().len());
        reconciler.failed = status.failed() + counting + count(uncounted.failed().len());
        reconciler.backoff = reconciler.backoff.with(&succeeded, &failed);
        Ok(reconciler)
    }

    pub fn indexed(&self) -> bool {
        self.job.spec().completion_mode() == Some("Indexed")
    }

    pub fn suspended(&self) -> bool {
        self.job.spec().suspend() == Some(true)
    }

    /// Returns the Pod's completion index, if in range.
    pub fn index(&self, pod: &Pod) -> Option<i64> {
        index(pod).filter(|i| *i < self.job.spec().completions().unwrap_or(0))
    }

    /// Pods that are being deleted are replaced only when they have ended.
    pub fn replaces_ended_only(&self) -> bool {
        self.job.spec().pod_replacement_policy() == Some("Failed")
            || self.job.spec().pod_failure_policy().is_some()
    }

    pub fn pod_failed(&self, pod: &Pod) -> bool {
        match pod.status().phase() {
            "Failed" => true,
            "Succeeded" => false,
            _ => pod.is_terminating() && !self.replaces_ended_only(),
        }
    }

    /// Returns whether the Pod still has the tracking finalizer.
    pub fn open(&self, pod: &Pod) -> bool {
        tracked(pod) && !self.released.contains(pod.uid())
    }

    /// Returns the Pods that finished since the last sync.
    fn newly_finished(&self, uncounted: List<String>, holds: impl Fn(&Pod) -> bool) -> Vec<Pod> {
        let valid = |p: &Pod| self.open(p) && (!self.indexed() || self.index(p).is_some());
        self.pods.iter().filter(|p| holds(p) && valid(p) && !uncounted.contains(p.uid())).cloned().collect()
    }

    pub fn event(&self, normal: bool, reason: &str, message: &str) {
        self.control.events.event(reference(&self.job), normal, reason, message);
    }

    pub fn condition(&self, kind: &str, status: &str, reason: &str, message: &str) -> JobCondition {
        JobCondition::new()
            .with_type(kind)
            .with_status(status)
            .with_last_probe_time(now(self.control.api.sim()))
            .with_last_transition_time(now(self.control.api.sim()))
            .with_reason(reason)
            .with_message(message)
    }

    /// Sets a condition if it changed. A missing condition is not added as False.
    pub fn put(&mut self, new: &JobCondition) -> bool {
        let mut all = self.job.status().conditions().to_vec();
        let same = |c: &JobCondition| {
            (c.status(), c.reason(), c.message()) == (new.status(), new.reason(), new.message())
        };
        match all.iter_mut().find(|c| c.r#type() == new.r#type()) {
            Some(old) if same(old) => return false,
            Some(old) => *old = new.clone(),
            None if new.status() == "False" => return false,
            None => all.push(new.clone()),
        }
        self.job.status_mut().set_conditions(all);
        true
    }

    fn failure(&self, reason: &str, message: &str) -> Option<JobCondition> {
        Some(self.condition("FailureTarget", "True", reason, message))
    }

    /// Determines the finishing condition from the status, failure policy, backoff limit and deadline.
    fn evaluate(&self) -> Option<JobCondition> {
        if let Some(met) = true_condition(&self.job, "SuccessCriteriaMet") {
            return Some(met.clone());
        }
        if let Some(target) = true_condition(&self.job, "FailureTarget") {
            return Some(self.condition("Failed", "True", target.reason(), target.message()));
        }
        let failed = self.pods.iter().filter(|p| self.pod_failed(p));
        if let Some(why) = failed.filter_map(|p| evaluate(&self.job, p).fails_job).next() {
            return self.failure("PodFailurePolicy", &why);
        }
        let limit = self.job.spec().backoff_limit().unwrap_or(6);
        if self.failed > limit || self.restarts_exceed(limit) {
            return self.failure("BackoffLimitExceeded", "Job has reached the specified backoff limit");
        }
        let started = self.job.status().start_time();
        if let Some(deadline) = self.job.spec().active_deadline_seconds().filter(|_| !self.suspended()) {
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
        if self.job.spec().template().spec().restart_policy() != "OnFailure" {
            return false;
        }
        let live = self.pods.iter().map(Pod::status).filter(|s| matches!(s.phase(), "Running" | "Pending"));
        let containers = live.flat_map(|s| s.init_container_statuses().iter().chain(s.container_statuses()));
        containers.map(|c| c.restart_count()).sum::<i64>() >= limit.max(1)
    }

    /// Updates per-index results and the resulting finishing condition.
    fn evaluate_indexes(&mut self) {
        let completions = self.job.spec().completions().unwrap_or(0);
        let before = Indexes::parse(self.job.status().completed_indexes(), completions);
        let ended = self.pods.iter().filter(|p| p.status().phase() == "Succeeded" && tracked(p));
        let now = before.with(ended.filter_map(|p| self.index(p)));
        self.succeeded = now.count();
        self.done = [before, now];
        if let Some(limit) = self.job.spec().backoff_limit_per_index() {
            let before = Indexes::parse(self.job.status().failed_indexes().unwrap_or(""), completions);
            let given_up = |p: &&Pod| {
                let verdict = evaluate(&self.job, p);
                tracked(p)
                    && self.pod_failed(p)
                    && (verdict.fails_index || verdict.counts && counted(p, FAILURES) >= limit)
            };
            let failed = before.with(self.pods.iter().filter(given_up).filter_map(|p| self.index(p)));
            if self.end.is_none() {
                if self.job.spec().max_failed_indexes().is_some_and(|most| failed.count() > most) {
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
        let running: IndexSet<i64> = self.active.iter().filter_map(index).collect();
        let failed = self.failed_indexes.clone().unwrap_or_default();
        let rank =
            |p: &Pod| (counted(p, FAILURES) + counted(p, IGNORED_FAILURES), super::backoff::finished(p));
        let mut kept: IndexMap<i64, Pod> = IndexMap::new();
        for pod in self.pods.iter().filter(|p| self.open(p) && self.pod_failed(p)) {
            let Some(i) = self.index(pod) else { continue };
            if self.done[1].contains(i) || failed.contains(i) || running.contains(&i) {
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
        if self.job.status().start_time().is_none() && !self.suspended() {
            self.job.status_mut().set_start_time(now(self.control.api.sim()));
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
            let manages = in_time && !self.job.is_terminating();
            let managed = if manages { self.manage().await } else { Ok(running) };
            running = *managed.as_ref().unwrap_or(&running);
            let complete = match self.job.spec().completions() {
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
        changed |= running != self.job.status().active()
            || self.job.status().ready() != Some(self.ready)
            || self.job.status().terminating() != Some(self.terminating);
        self.job.status_mut().set_active(running);
        self.job.status_mut().set_ready(self.ready);
        self.job.status_mut().set_terminating(self.terminating);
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
            self.job.status_mut().set_start_time(None);
        } else {
            self.event(true, "Resumed", text);
            self.job.status_mut().set_start_time(now(self.control.api.sim()));
        }
        true
    }
}
