//! DaemonSet revision history and status.

use super::{Reconciler, nodes};
use crate::manager::history::{self, REVISION_LABEL, revision_label};
use crate::manager::pods::{available, ready_since};
use api::hash::pod_template_hash;
use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::types::appsv1::{ControllerRevision, DaemonSet, DaemonSetStatus};
use apimachinery::types::corev1::Pod;
use apimachinery::types::metav1::DeleteOptions;
use kube_client::{RequestError, object};
use sim::Duration;

const STATUS_RETRIES: u32 = 1;

/// Returns whether the Pod uses the current template.
pub(super) fn updated(set: &DaemonSet, pod: &Pod, hash: &str) -> bool {
    let of = nodes::generation(set).map(|n| n.to_string());
    revision_label(pod) == hash || of.is_some_and(|n| pod.label(nodes::GENERATION_LABEL) == Some(&n))
}

impl Reconciler<'_> {
    /// Ensures the current revision exists; returns its hash and the old revisions (`constructHistory`).
    pub(super) async fn revisions(&self) -> Result<(String, Vec<ControllerRevision>), RequestError> {
        let near = crate::manager::indexes::claimable(&self.me.revisions, self.set);
        let all = self.owner().claim(near, None).await?;
        let data = history::data(self.set.spec().template());
        let (mut present, old): (Vec<_>, Vec<_>) = all.into_iter().partition(|r| history::matches(r, &data));
        let next = old.iter().map(ControllerRevision::revision).max().unwrap_or(0) + 1;
        history::sort(&mut present);
        let Some(newest) = present.pop() else {
            let created = self.snapshot(&data, next).await?;
            return Ok((revision_label(&created).to_owned(), old));
        };
        let hash = revision_label(&newest).to_owned();
        for twin in present {
            self.dedup_revision(&twin, &hash).await?;
        }
        if newest.revision() < next {
            self.control.api.update(&newest.with_revision(next)).await?;
        }
        Ok((hash, old))
    }

    /// Merges a duplicate of the current revision (`dedupCurHistories`).
    async fn dedup_revision(&self, twin: &ControllerRevision, hash: &str) -> Result<(), RequestError> {
        let api = &self.control.api;
        for pod in self.pods(true).await?.into_values().flatten().filter(|p| revision_label(p) != hash) {
            let labels = object([(REVISION_LABEL, hash.into())]);
            api.merge(&pod, &json!({"metadata": {"labels": labels}})).await?;
        }
        api.delete(twin, &DeleteOptions::new()).await.map(drop)
    }

    async fn snapshot(&self, data: &Json, number: i64) -> Result<ControllerRevision, RequestError> {
        let (api, set) = (&self.control.api, self.set);
        let (template, collisions) = (set.spec().template(), set.status().collision_count());
        let hash = pod_template_hash(&template.to_json(), collisions);
        let name = format!("{}-{hash}", set.name());
        let new = history::revision(set, template, &name, (REVISION_LABEL, &hash)).with_revision(number);
        match api.create(set.namespace(), &new).await {
            Err(f) if f.is_already_exists() => {
                let existing = api.get(set.namespace(), &name).await?;
                if history::matches(&existing, data) {
                    return Ok(existing);
                }
                // Hash collision: the next sync uses a different hash.
                let mut fresh: DaemonSet = api.get(set.namespace(), set.name()).await?;
                if fresh.status().collision_count() == collisions {
                    fresh.status_mut().set_collision_count(collisions.unwrap_or(0) + 1);
                    api.update_status(&fresh).await?;
                }
                Err(f)
            }
            other => other,
        }
    }

    /// Deletes unused revisions beyond the history limit (`cleanupHistory`).
    pub(super) async fn clean_up(&self, mut old: Vec<ControllerRevision>) -> Result<(), RequestError> {
        let limit = self.set.spec().revision_history_limit().and_then(|n| usize::try_from(n).ok());
        let too_many = old.len().saturating_sub(limit.unwrap_or(usize::MAX));
        if too_many == 0 {
            return Ok(());
        }
        let pods: Vec<Pod> = self.pods(true).await?.into_values().flatten().collect();
        old.retain(|r| pods.iter().all(|p| revision_label(p) != revision_label(r)));
        history::sort(&mut old);
        for revision in old.iter().take(too_many) {
            self.control.api.delete(revision, &DeleteOptions::new()).await?;
        }
        Ok(())
    }

    /// Counts nodes and Pods (`updateDaemonSetStatus`).
    pub(super) async fn update_status(&self, hash: &str, processed: bool) -> Result<(), RequestError> {
        let pods = self.pods(false).await?;
        let api = &self.control.api;
        let wait = self.set.spec().min_ready_seconds();
        let now = api.sim().unix_nanos();
        let [mut desired, mut current, mut misscheduled, mut ready, mut new, mut number_available] =
            [0_i64; 6];
        for node in &self.nodes {
            let first = pods.get(node.name()).and_then(|p| p.first());
            let wanted = nodes::should_run(&self.daemon, node).0;
            desired += i64::from(wanted);
            let Some(pod) = first else { continue };
            if !wanted {
                misscheduled += 1;
                continue;
            }
            current += 1;
            ready += i64::from(ready_since(pod).is_some());
            number_available += i64::from(available(pod, wait, now));
            new += i64::from(updated(self.set, pod, hash));
        }
        let with_counts = |status: &DaemonSetStatus| {
            status
                .clone()
                .with_desired_number_scheduled(desired)
                .with_current_number_scheduled(current)
                .with_number_misscheduled(misscheduled)
                .with_number_ready(ready)
                .with_updated_number_scheduled(new)
                .with_number_available(number_available)
                .with_number_unavailable(desired - number_available)
        };
        let (old, generation) = (self.set.status(), self.set.metadata().generation());
        if with_counts(old) != *old || old.observed_generation() < generation {
            let mut set = self.set.clone();
            let mut tries = 0;
            loop {
                let mut status = with_counts(set.status());
                if processed {
                    status.set_observed_generation(generation);
                }
                match api.update_status(&set.with_status(status)).await {
                    Ok(response) => {
                        self.me.written.wrote(self.key, self.me.sets.all.untyped(), &response);
                        break;
                    }
                    Err(f) if tries == STATUS_RETRIES => return Err(f),
                    Err(_) => tries += 1,
                }
                set = api.get(self.set.namespace(), self.set.name()).await?;
            }
        }
        if wait > 0 && ready != number_available {
            self.me.sets.queue.add_after(self.key, Duration::from_secs(wait.unsigned_abs()));
        }
        Ok(())
    }
}
