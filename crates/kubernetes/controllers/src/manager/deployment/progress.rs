//! Deployment status: replica counts, availability and the progress deadline.

use super::sets::{active, complete, deadline, max_unavailable, sum, wanted};
use super::{Sets, Sync};
use crate::manager::pods::seconds;
use apimachinery::json::Json;
use kube_client::{RequestError, key_of, now_text, object};
use sim::Duration;
use std::rc::Rc;

pub(super) use crate::manager::pods::condition;

fn new_condition(kind: &str, status: &str, reason: &str, message: &str, now: &str) -> Json {
    object([
        ("type", kind.into()),
        ("status", status.into()),
        ("lastUpdateTime", now.into()),
        ("lastTransitionTime", now.into()),
        ("reason", reason.into()),
        ("message", message.into()),
    ])
}

/// Sets a condition unless one with its status and reason is there.
fn put(conditions: &mut Vec<Json>, mut new: Json) {
    let kind = new.str_at("type").to_owned();
    if let Some(old) = conditions.iter().find(|c| c.str_at("type") == kind)
        && old.str_at("status") == new.str_at("status")
    {
        if old.str_at("reason") == new.str_at("reason") {
            return;
        }
        new.set_at("lastTransitionTime", old.str_at("lastTransitionTime"));
    }
    conditions.retain(|c| c.str_at("type") != kind);
    conditions.push(new);
}

impl Sync<'_> {
    fn now(&self) -> String {
        now_text(self.api.sim())
    }

    /// Sets a condition on the working copy.
    pub(super) fn set_condition(&mut self, kind: &str, status: &str, reason: &str, message: &str) {
        let mut conditions = self.d.items_at("status.conditions").to_vec();
        put(&mut conditions, new_condition(kind, status, reason, message, &self.now()));
        self.d.set_at("status.conditions", conditions);
    }

    /// Sets Progressing to Unknown while paused, so that resuming does not exceed the deadline.
    pub(super) async fn check_paused(&mut self) -> Result<(), RequestError> {
        let reason = condition(&self.d, "Progressing").map_or("", |c| c.str_at("reason"));
        let was = reason == "DeploymentPaused";
        let paused = self.d.bool_at("spec.paused") == Some(true);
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
    fn status(&self, all: &Sets, new: Option<&Rc<Json>>) -> Json {
        let d = &self.d;
        let count = |n: i64| if n == 0 { Json::Null } else { n.into() };
        let ready_now = sum(all, "status.availableReplicas");
        let total: i64 = all.iter().map(|s| wanted(s)).sum();
        // A ReplicaSet reports terminating replicas once its controller has synced it.
        let seen = |s: &Json| s.int_at("status.observedGeneration").unwrap_or(0) != 0;
        let known = all.iter().all(|s| !seen(s) || s.int_at("status.terminatingReplicas").is_some());
        let mut conditions = d.items_at("status.conditions").to_vec();
        let now = self.now();
        put(
            &mut conditions,
            if ready_now >= wanted(d) - max_unavailable(d) {
                let text = "Deployment has minimum availability.";
                new_condition("Available", "True", "MinimumReplicasAvailable", text, &now)
            } else {
                let text = "Deployment does not have minimum availability.";
                new_condition("Available", "False", "MinimumReplicasUnavailable", text, &now)
            },
        );
        object([
            ("observedGeneration", d.at("metadata.generation").cloned().unwrap_or_default()),
            ("replicas", count(sum(all, "status.replicas"))),
            ("updatedReplicas", count(new.and_then(|s| s.int_at("status.replicas")).unwrap_or(0))),
            ("readyReplicas", count(sum(all, "status.readyReplicas"))),
            ("availableReplicas", count(ready_now)),
            ("unavailableReplicas", count((total - ready_now).max(0))),
            (
                "terminatingReplicas",
                if known { sum(all, "status.terminatingReplicas").into() } else { Json::Null },
            ),
            ("collisionCount", d.at("status.collisionCount").cloned().unwrap_or_default()),
            ("conditions", conditions.into()),
        ])
    }

    async fn replace_status(&mut self, status: Json) -> Result<bool, RequestError> {
        if self.d.get("status") == Some(&status) {
            return Ok(false);
        }
        self.d.set_at("status", status);
        self.write_status().await?;
        Ok(true)
    }

    /// Updates the status without evaluating progress.
    pub(super) async fn sync_status(
        &mut self,
        all: &Sets,
        new: Option<&Rc<Json>>,
    ) -> Result<(), RequestError> {
        let status = self.status(all, new);
        self.replace_status(status).await.map(|_| ())
    }

    /// Updates the status, including Progressing and ReplicaFailure (`syncRolloutStatus`).
    pub(super) async fn sync_rollout(
        &mut self,
        all: &Sets,
        new: Option<&Rc<Json>>,
    ) -> Result<(), RequestError> {
        let mut status = self.status(all, new);
        let mut conditions = status.items_at("conditions").to_vec();
        let count = |s: &Json, f: &str| s.int_at(f).unwrap_or(0);
        let current = condition(&self.d, "Progressing").cloned();
        let reason = current.as_ref().map_or("", |c| c.str_at("reason"));
        let done = count(&status, "replicas") == count(&status, "updatedReplicas")
            && reason == "NewReplicaSetAvailable";
        let who = match new {
            Some(s) => format!("ReplicaSet \"{}\"", s.str_at("metadata.name")),
            None => format!("Deployment \"{}\"", self.d.str_at("metadata.name")),
        };
        let now = self.now();
        let progressing = |status: &str, reason: &str, what: &str| {
            new_condition("Progressing", status, reason, &format!("{who} {what}"), &now)
        };
        match deadline(&self.d) {
            None => conditions.retain(|c| c.str_at("type") != "Progressing"),
            Some(_) if done => {}
            Some(_) if complete(&self.d, &status) => {
                let c = progressing("True", "NewReplicaSetAvailable", "has successfully progressed.");
                put(&mut conditions, c);
            }
            Some(_) if self.progressed(&status) => {
                let mut c = progressing("True", "ReplicaSetUpdated", "is progressing.");
                if let Some(old) = current.as_ref().filter(|c| c.str_at("status") == "True") {
                    c.set_at("lastTransitionTime", old.str_at("lastTransitionTime"));
                }
                conditions.retain(|c| c.str_at("type") != "Progressing");
                conditions.push(c);
            }
            Some(limit) if self.late(&conditions, limit) => {
                let c = progressing("False", "ProgressDeadlineExceeded", "has timed out progressing.");
                put(&mut conditions, c);
            }
            Some(_) => {}
        }
        let failure = new.into_iter().chain(all).find_map(|s| condition(s, "ReplicaFailure"));
        match failure {
            Some(c) => {
                let mut c = c.clone();
                c.set_at("lastUpdateTime", c.str_at("lastTransitionTime").to_owned());
                put(&mut conditions, c);
            }
            None => conditions.retain(|c| c.str_at("type") != "ReplicaFailure"),
        }
        status.set_at("conditions", conditions);
        if !self.replace_status(status).await? {
            self.requeue_stuck(&current);
        }
        Ok(())
    }

    fn progressed(&self, new: &Json) -> bool {
        let old = self.d.get("status").cloned().unwrap_or_default();
        let count = |s: &Json, f: &str| s.int_at(f).unwrap_or(0);
        let former = |s: &Json| count(s, "replicas") - count(s, "updatedReplicas");
        let more = |f: &str| count(new, f) > count(&old, f);
        more("updatedReplicas")
            || former(new) < former(&old)
            || more("readyReplicas")
            || more("availableReplicas")
    }

    fn late(&self, conditions: &[Json], limit: i64) -> bool {
        let Some(c) = conditions.iter().find(|c| c.str_at("type") == "Progressing") else { return false };
        match c.str_at("reason") {
            "NewReplicaSetAvailable" => false,
            "ProgressDeadlineExceeded" => true,
            _ => (seconds(c.str_at("lastUpdateTime")) + limit) * 1_000_000_000 < self.api.sim().unix_nanos(),
        }
    }

    /// Requeues the Deployment for its progress deadline.
    fn requeue_stuck(&self, progressing: &Option<Json>) {
        let (Some(limit), Some(c)) = (deadline(&self.d), progressing) else { return };
        let status = self.d.get("status").cloned().unwrap_or_default();
        if complete(&self.d, &status) || c.str_at("reason") == "ProgressDeadlineExceeded" {
            return;
        }
        let due = (seconds(c.str_at("lastUpdateTime")) + limit) * 1_000_000_000;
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
        let limit = self.d.int_at("spec.revisionHistoryLimit").filter(|n| *n != i64::from(i32::MAX));
        let Some(limit) = limit.and_then(|n| usize::try_from(n).ok()) else { return Ok(()) };
        let mut sets: Sets = old.iter().filter(|s| !crate::manager::pods::deleting(s)).cloned().collect();
        let too_many = sets.len().saturating_sub(limit);
        sets.sort_by_key(|s| (super::sets::revision(s), super::sets::age(s)));
        for set in sets.iter().take(too_many) {
            let at = |path: &str| set.int_at(path).unwrap_or(0);
            let busy = at("status.replicas") != 0 || !active(&vec![set.clone()]).is_empty();
            if busy || at("metadata.generation") > at("status.observedGeneration") {
                continue;
            }
            let (ns, name) = (set.str_at("metadata.namespace"), set.str_at("metadata.name"));
            match self.api.delete(&self.me.set_resource, ns, name, Json::Null).await {
                Err(f) if !f.is_not_found() => return Err(f),
                _ => {}
            }
        }
        Ok(())
    }
}
