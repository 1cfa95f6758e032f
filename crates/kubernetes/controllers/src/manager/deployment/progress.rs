//! Deployment status: replica counts, availability and the progress deadline.

use super::sets::{age, complete, deadline, desired, max_unavailable, revision, sum, wanted};
use super::{Sets, Sync};
use crate::manager::pods::seconds;
use apimachinery::types::appsv1::{DeploymentCondition, DeploymentStatus, ReplicaSet, ReplicaSetStatus};
use apimachinery::types::metav1::DeleteOptions;
use kube_client::{RequestError, key_of, now};
use sim::Duration;

pub(super) fn condition<'a>(status: &'a DeploymentStatus, kind: &str) -> Option<&'a DeploymentCondition> {
    status.conditions().iter().find(|c| c.r#type() == kind)
}

fn remove_condition(status: &mut DeploymentStatus, kind: &str) {
    status.conditions_mut().retain(|c| c.r#type() != kind);
}

/// Sets a condition unless one with its status and reason is there.
fn set_condition(status: &mut DeploymentStatus, mut new: DeploymentCondition) {
    if let Some(old) = condition(status, new.r#type()).filter(|old| old.status() == new.status()) {
        if old.reason() == new.reason() {
            return;
        }
        new.set_last_transition_time(old.last_transition_time());
    }
    remove_condition(status, new.r#type());
    status.conditions_mut().push(new);
}

impl Sync<'_> {
    fn new_condition(&self, kind: &str, status: &str, reason: &str, message: &str) -> DeploymentCondition {
        DeploymentCondition::new()
            .with_type(kind)
            .with_status(status)
            .with_last_update_time(now(self.api.sim()))
            .with_last_transition_time(now(self.api.sim()))
            .with_reason(reason)
            .with_message(message)
    }

    /// Sets a condition on the working copy.
    pub(super) fn set_condition(&mut self, kind: &str, status: &str, reason: &str, message: &str) {
        let new = self.new_condition(kind, status, reason, message);
        set_condition(self.d.status_mut(), new);
    }

    /// Sets Progressing to Unknown while paused, so that resuming does not exceed the deadline.
    pub(super) async fn check_paused(&mut self) -> Result<(), RequestError> {
        let reason = condition(self.d.status(), "Progressing").map_or("", |c| c.reason());
        let was = reason == "DeploymentPaused";
        let paused = self.d.spec().paused();
        if deadline(&self.d).is_none() || reason == "ProgressDeadlineExceeded" || was == paused {
            return Ok(());
        }
        if paused {
            self.set_condition("Progressing", "Unknown", "DeploymentPaused", "Deployment is paused");
        } else {
            self.set_condition("Progressing", "Unknown", "DeploymentResumed", "Deployment is resumed");
        }
        self.write_status().await
    }

    /// Counts and availability (`calculateStatus`).
    fn status(&self, all: &Sets, new: Option<&ReplicaSet>) -> DeploymentStatus {
        let d = &self.d;
        let available = sum(all, ReplicaSetStatus::available_replicas);
        let total: i64 = all.iter().map(wanted).sum();
        // A ReplicaSet reports terminating replicas once its controller has synced it.
        let terminating =
            |s: &ReplicaSetStatus| s.terminating_replicas().or((s.observed_generation() == 0).then_some(0));
        let mut status = DeploymentStatus::new()
            .with_observed_generation(d.metadata().generation())
            .with_replicas(sum(all, ReplicaSetStatus::replicas))
            .with_updated_replicas(new.map_or(0, |s| s.status().replicas()))
            .with_ready_replicas(sum(all, ReplicaSetStatus::ready_replicas))
            .with_available_replicas(available)
            .with_unavailable_replicas((total - available).max(0))
            .with_terminating_replicas(all.iter().map(|s| terminating(s.status())).sum::<Option<i64>>())
            .with_collision_count(d.status().collision_count())
            .with_conditions(d.status().conditions());
        let (holds, reason, message) = if available >= desired(d) - max_unavailable(d) {
            ("True", "MinimumReplicasAvailable", "Deployment has minimum availability.")
        } else {
            ("False", "MinimumReplicasUnavailable", "Deployment does not have minimum availability.")
        };
        set_condition(&mut status, self.new_condition("Available", holds, reason, message));
        status
    }

    async fn replace_status(&mut self, status: DeploymentStatus) -> Result<bool, RequestError> {
        if *self.d.status() == status {
            return Ok(false);
        }
        self.d.set_status(status);
        self.write_status().await?;
        Ok(true)
    }

    /// Updates the status without evaluating progress.
    pub(super) async fn sync_status(
        &mut self,
        all: &Sets,
        new: Option<&ReplicaSet>,
    ) -> Result<(), RequestError> {
        let status = self.status(all, new);
        self.replace_status(status).await.map(|_| ())
    }

    /// Updates the status, including Progressing and ReplicaFailure (`syncRolloutStatus`).
    pub(super) async fn sync_rollout(
        &mut self,
        all: &Sets,
        new: Option<&ReplicaSet>,
    ) -> Result<(), RequestError> {
        let mut status = self.status(all, new);
        let current = condition(self.d.status(), "Progressing");
        let reason = current.map_or("", |c| c.reason());
        let done = status.replicas() == status.updated_replicas() && reason == "NewReplicaSetAvailable";
        let who = match new {
            Some(s) => format!("ReplicaSet \"{}\"", s.name()),
            None => format!("Deployment \"{}\"", self.d.name()),
        };
        let progressing = |status: &str, reason: &str, what: &str| {
            self.new_condition("Progressing", status, reason, &format!("{who} {what}"))
        };
        match deadline(&self.d) {
            None => remove_condition(&mut status, "Progressing"),
            Some(_) if done => {}
            Some(_) if complete(&self.d, &status) => {
                let c = progressing("True", "NewReplicaSetAvailable", "has successfully progressed.");
                set_condition(&mut status, c);
            }
            Some(_) if self.progressed(&status) => {
                let mut c = progressing("True", "ReplicaSetUpdated", "is progressing.");
                if let Some(old) = current.filter(|c| c.status() == "True") {
                    c.set_last_transition_time(old.last_transition_time());
                }
                remove_condition(&mut status, "Progressing");
                status.conditions_mut().push(c);
            }
            Some(limit) if current.is_some_and(|c| self.timed_out(c, limit)) => {
                let c = progressing("False", "ProgressDeadlineExceeded", "has timed out progressing.");
                set_condition(&mut status, c);
            }
            Some(_) => {}
        }
        let mut set_conditions = new.into_iter().chain(all).flat_map(|s| s.status().conditions());
        match set_conditions.find(|c| c.r#type() == "ReplicaFailure") {
            Some(c) => {
                let at = c.last_transition_time();
                let failure = self.new_condition(c.r#type(), c.status(), c.reason(), c.message());
                set_condition(&mut status, failure.with_last_update_time(at).with_last_transition_time(at));
            }
            None => remove_condition(&mut status, "ReplicaFailure"),
        }
        if !self.replace_status(status).await? {
            self.requeue_stuck();
        }
        Ok(())
    }

    fn progressed(&self, new: &DeploymentStatus) -> bool {
        let old = self.d.status();
        new.updated_replicas() > old.updated_replicas()
            || new.replicas() - new.updated_replicas() < old.replicas() - old.updated_replicas()
            || new.ready_replicas() > old.ready_replicas()
            || new.available_replicas() > old.available_replicas()
    }

    fn timed_out(&self, c: &DeploymentCondition, limit: i64) -> bool {
        match c.reason() {
            "NewReplicaSetAvailable" => false,
            "ProgressDeadlineExceeded" => true,
            _ => (seconds(c.last_update_time()) + limit) * 1_000_000_000 < self.api.sim().unix_nanos(),
        }
    }

    /// Requeues the Deployment for its progress deadline.
    fn requeue_stuck(&self) {
        let progressing = condition(self.d.status(), "Progressing");
        let (Some(limit), Some(c)) = (deadline(&self.d), progressing) else { return };
        if complete(&self.d, self.d.status()) || c.reason() == "ProgressDeadlineExceeded" {
            return;
        }
        let due = (seconds(c.last_update_time()) + limit) * 1_000_000_000;
        let left = due - self.api.sim().unix_nanos();
        let key = key_of(&self.d);
        if left < 1_000_000_000 {
            self.me.deployments.queue.add_rate_limited(&key);
        } else {
            let second = Duration::from_secs(1);
            self.me.deployments.queue.add_after(&key, Duration::from_nanos(left.unsigned_abs()) + second);
        }
    }

    /// Deletes old ReplicaSets beyond the history limit (`cleanupDeployment`).
    pub(super) async fn clean_up(&self, old: &Sets) -> Result<(), RequestError> {
        let limit = self.d.spec().revision_history_limit().filter(|n| *n != i64::from(i32::MAX));
        let Some(limit) = limit.and_then(|n| usize::try_from(n).ok()) else { return Ok(()) };
        let mut sets: Sets = old.iter().filter(|s| !s.is_terminating()).cloned().collect();
        let too_many = sets.len().saturating_sub(limit);
        sets.sort_by_key(|s| (revision(s), age(s)));
        for set in sets.iter().take(too_many) {
            let busy = set.status().replicas() != 0 || wanted(set) > 0;
            if busy || set.metadata().generation() > set.status().observed_generation() {
                continue;
            }
            match self.api.delete(set, &DeleteOptions::new()).await {
                Err(f) if !f.is_not_found() => return Err(f),
                _ => {}
            }
        }
        Ok(())
    }
}
