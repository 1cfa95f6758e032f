//! DaemonSet revision history and status.

use super::{Reconciler, nodes};
use crate::manager::history::{self, REVISION_LABEL, number};
use crate::manager::pods::{available, ready_since};
use api::hash::pod_template_hash;
use apimachinery::json::Json;
use kube_client::{RequestError, key_of, resources, split_key};
use sim::Duration;
use std::rc::Rc;

const STATUS_RETRIES: u32 = 1;

/// The hash of a Pod's or revision's template.
pub(super) fn label(o: &Json) -> &str {
    o.at("metadata.labels").and_then(|l| l.get(REVISION_LABEL)).and_then(Json::as_str).unwrap_or("")
}

/// Returns whether the Pod uses the current template.
pub(super) fn updated(set: &Json, pod: &Json, hash: &str) -> bool {
    let of = nodes::generation(set).map(|n| n.to_string());
    label(pod) == hash || of.is_some_and(|n| pod.str_at("metadata.labels.pod-template-generation") == n)
}

impl Reconciler<'_> {
    /// Ensures the current revision exists; returns its hash and the old revisions (`constructHistory`).
    pub(super) async fn revisions(&self) -> Result<(String, Vec<Rc<Json>>), RequestError> {
        let resource = resources::controller_revisions();
        let near = crate::manager::indexes::claimable(&self.me.revisions, self.set);
        let all = self.owner().claim(&resource, near).await?;
        let data = history::data(self.set);
        let (mut present, old): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|r| r.get("data") == Some(&data));
        let next = history::newest(&old) + 1;
        history::sort(&mut present);
        let Some(newest) = present.pop() else {
            return Ok((label(&self.snapshot(data, next).await?).to_owned(), old));
        };
        let hash = label(&newest).to_owned();
        for twin in present {
            self.dedup_revision(&twin, &hash).await?;
        }
        if number(&newest) < next {
            history::renumber(&self.control.api, &newest, next).await?;
        }
        Ok((hash, old))
    }

    /// Merges a duplicate of the current revision (`dedupCurHistories`).
    async fn dedup_revision(&self, twin: &Json, hash: &str) -> Result<(), RequestError> {
        let api = &self.control.api;
        for pod in self.pods(true).await?.into_values().flatten().filter(|p| label(p) != hash) {
            let mut patch = Json::obj();
            patch.set_at(&format!("metadata.labels[\"{REVISION_LABEL}\"]"), hash);
            let (ns, name) = (pod.str_at("metadata.namespace"), pod.str_at("metadata.name"));
            api.merge(&resources::pods(), ns, name, &patch).await?;
        }
        self.delete_revision(twin).await
    }

    async fn delete_revision(&self, revision: &Json) -> Result<(), RequestError> {
        let (ns, name) = (revision.str_at("metadata.namespace"), revision.str_at("metadata.name"));
        self.control.api.delete(&resources::controller_revisions(), ns, name, Json::Null).await.map(|_| ())
    }

    async fn snapshot(&self, data: Json, number: i64) -> Result<Json, RequestError> {
        let (api, set) = (&self.control.api, self.set);
        let resource = resources::controller_revisions();
        let namespace = set.str_at("metadata.namespace");
        let template = set.at("spec.template").cloned().unwrap_or_default();
        let collisions = set.int_at("status.collisionCount");
        let hash = pod_template_hash(&template, collisions);
        let mut new = history::revision(set, &self.me.sets.resource, number, REVISION_LABEL, &hash, data);
        let name = format!("{}-{hash}", set.str_at("metadata.name"));
        new.set_at("metadata.name", name.as_str());
        let made = api.create(&resource, namespace, &new).await;
        match made {
            Err(f) if f.is_already_exists() => {
                let there = api.get(&resource, namespace, &name).await?;
                if there.get("data") == new.get("data") {
                    return Ok(there);
                }
                // Hash collision: the next sync uses a different hash.
                let mut fresh =
                    api.get(&self.me.sets.resource, namespace, set.str_at("metadata.name")).await?;
                if fresh.int_at("status.collisionCount") == collisions {
                    fresh.set_at("status.collisionCount", collisions.unwrap_or(0) + 1);
                    api.update(&self.me.sets.resource, &fresh, "status").await?;
                }
                Err(f)
            }
            other => other,
        }
    }

    /// Deletes unused revisions beyond the history limit (`cleanupHistory`).
    pub(super) async fn clean_up(&self, mut old: Vec<Rc<Json>>) -> Result<(), RequestError> {
        let limit = self.set.int_at("spec.revisionHistoryLimit").and_then(|n| usize::try_from(n).ok());
        let too_many = old.len().saturating_sub(limit.unwrap_or(usize::MAX));
        if too_many == 0 {
            return Ok(());
        }
        let pods: Vec<Rc<Json>> = self.pods(true).await?.into_values().flatten().collect();
        old.retain(|r| pods.iter().all(|p| label(p) != label(r)));
        history::sort(&mut old);
        for revision in old.iter().take(too_many) {
            self.delete_revision(revision).await?;
        }
        Ok(())
    }

    /// Counts nodes and Pods (`updateDaemonSetStatus`).
    pub(super) async fn update_status(&self, hash: &str, processed: bool) -> Result<(), RequestError> {
        let pods = self.pods(false).await?;
        let api = &self.control.api;
        let wait = self.set.int_at("spec.minReadySeconds").unwrap_or(0);
        let now = api.sim().unix_nanos();
        let [mut desired, mut current, mut stray, mut ready, mut new, mut there] = [0_i64; 6];
        for node in &self.nodes {
            let first = pods.get(node.str_at("metadata.name")).and_then(|p| p.first());
            let wanted = nodes::should_run(&self.daemon, node).0;
            desired += i64::from(wanted);
            let Some(pod) = first else { continue };
            if !wanted {
                stray += 1;
                continue;
            }
            current += 1;
            ready += i64::from(ready_since(pod).is_some());
            there += i64::from(available(pod, wait, now));
            new += i64::from(updated(self.set, pod, hash));
        }
        let counts = [
            ("desiredNumberScheduled", desired),
            ("currentNumberScheduled", current),
            ("numberMisscheduled", stray),
            ("numberReady", ready),
            ("updatedNumberScheduled", new),
            ("numberAvailable", there),
            ("numberUnavailable", desired - there),
        ];
        let at = |f: &str| self.set.int_at(&format!("status.{f}")).unwrap_or(0);
        let generation = self.set.int_at("metadata.generation").unwrap_or(0);
        if counts.iter().any(|(f, n)| at(f) != *n) || at("observedGeneration") < generation {
            let mut set = self.set.clone();
            let mut tries = 0;
            loop {
                if processed {
                    set.set_at("status.observedGeneration", generation);
                }
                for (field, n) in counts {
                    set.set_at(&format!("status.{field}"), n);
                }
                match api.update(&self.me.sets.resource, &set, "status").await {
                    Ok(response) => {
                        self.me.written.wrote(self.key, &self.me.sets.all, &response);
                        break;
                    }
                    Err(f) if tries == STATUS_RETRIES => return Err(f),
                    Err(_) => tries += 1,
                }
                let (ns, name) = split_key(self.key);
                set = api.get(&self.me.sets.resource, ns, name).await?;
            }
        }
        if wait > 0 && ready != there {
            let wait = Duration::from_secs(wait.unsigned_abs());
            self.me.sets.queue.add_after(&key_of(self.set), wait);
        }
        Ok(())
    }
}
