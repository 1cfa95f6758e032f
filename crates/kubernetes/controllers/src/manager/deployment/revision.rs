//! Creates a Deployment's new ReplicaSet and maintains revision annotations.

use super::sets::{
    DESIRED_REPLICAS, MAX_REPLICAS, REVISION, REVISION_HISTORY, TEMPLATE_HASH, age, deadline, desired,
    max_surge, new_set_replicas, revision, same_template,
};
use super::{Sets, Sync, progress};
use crate::manager::pods::controlled_by;
use api::hash::pod_template_hash;
use apimachinery::types::appsv1::{Deployment, ReplicaSet, ReplicaSetSpec};
use apimachinery::types::metav1::ObjectMeta;
use kube_client::{RequestError, owner_reference};

/// Annotations that a ReplicaSet does not get from its Deployment.
const SKIPPED_ANNOTATIONS: [&str; 6] = [
    "kubectl.kubernetes.io/last-applied-configuration",
    REVISION,
    REVISION_HISTORY,
    DESIRED_REPLICAS,
    MAX_REPLICAS,
    "deprecated.deployment.rollback.to",
];
/// Maximum length of the revision history annotation.
const HISTORY_CHARS: usize = 2000;
const MAX_NAME: usize = 253;

/// Sets an annotation and returns whether it changed.
fn set_annotation(metadata: &mut ObjectMeta, name: &str, value: &str) -> bool {
    let changed = metadata.annotations().get(name) != Some(value);
    metadata.annotations_mut().insert(name, value);
    changed
}

/// Copies the Deployment's annotations and bumps the revision. Returns whether anything changed.
fn annotate(d: &Deployment, set: &mut ReplicaSet, new_revision: i64) -> bool {
    let mut changed = false;
    for (name, value) in d.metadata().annotations() {
        changed |= !SKIPPED_ANNOTATIONS.contains(&name) && set_annotation(set.metadata_mut(), name, value);
    }
    let old = set.annotation(REVISION).unwrap_or("").to_owned();
    let Ok(number) = (if old.is_empty() { Ok(0) } else { old.parse::<i64>() }) else { return false };
    if number >= new_revision {
        return changed;
    }
    set.metadata_mut().annotations_mut().insert(REVISION, new_revision.to_string());
    if !old.is_empty() {
        // On rollback, record the ReplicaSet's previous revision.
        let history = set.annotation(REVISION_HISTORY).unwrap_or("").to_owned();
        let mut history: Vec<&str> = history.split(',').filter(|r| !r.is_empty()).collect();
        history.push(&old);
        while history.len() > 1 && history.join(",").len() > HISTORY_CHARS {
            history.remove(0);
        }
        set.metadata_mut().annotations_mut().insert(REVISION_HISTORY, history.join(","));
    }
    true
}

/// Sets the desired-replicas and max-replicas annotations.
pub(super) fn annotate_replicas(d: &Deployment, set: &mut ReplicaSet) -> bool {
    let changed = set_annotation(set.metadata_mut(), DESIRED_REPLICAS, &desired(d).to_string());
    set_annotation(set.metadata_mut(), MAX_REPLICAS, &(desired(d) + max_surge(d)).to_string()) || changed
}

impl Sync<'_> {
    /// Returns the new and old ReplicaSets (`getAllReplicaSetsAndSyncRevision`).
    pub(super) async fn revisions(
        &mut self,
        list: &Sets,
        create: bool,
    ) -> Result<(Option<ReplicaSet>, Sets), RequestError> {
        let mut list = list.clone();
        list.sort_by_key(age);
        let at = list.iter().position(|s| same_template(&self.d, s));
        let new = at.map(|i| list.remove(i));
        let next = list.iter().map(revision).max().unwrap_or(0).max(0) + 1;
        let new = match new {
            Some(set) => Some(self.renew(set, next).await?),
            None if create => Some(self.create(&list, next).await?),
            None => None,
        };
        Ok((new, list))
    }

    /// Updates the existing new ReplicaSet.
    async fn renew(&mut self, set: ReplicaSet, next: i64) -> Result<ReplicaSet, RequestError> {
        let mut copy = set.clone();
        let annotated = annotate(&self.d, &mut copy, next);
        if annotated || copy.spec().min_ready_seconds() != self.d.spec().min_ready_seconds() {
            copy.spec_mut().set_min_ready_seconds(self.d.spec().min_ready_seconds());
            return self.api.update(&copy).await;
        }
        let mut changed = self.set_revision(copy.annotation(REVISION).unwrap_or(""));
        if deadline(&self.d).is_some() && progress::condition(self.d.status(), "Progressing").is_none() {
            let text = format!("Found new replica set \"{}\"", copy.name());
            self.set_condition("Progressing", "True", "FoundNewReplicaSet", &text);
            changed = true;
        }
        if changed {
            self.write_status().await?;
        }
        Ok(set)
    }

    fn set_revision(&mut self, revision: &str) -> bool {
        self.d.annotation(REVISION).unwrap_or("") != revision
            && set_annotation(self.d.metadata_mut(), REVISION, revision)
    }

    async fn create(&mut self, old: &Sets, next: i64) -> Result<ReplicaSet, RequestError> {
        let d = &self.d;
        let (namespace, name) = (d.namespace(), d.name());
        let mut template = d.spec().template().clone();
        let hash = pod_template_hash(&template.to_json(), d.status().collision_count());
        template.metadata_mut().labels_mut().insert(TEMPLATE_HASH, &hash);
        let mut selector = d.spec().selector().cloned().unwrap_or_default();
        selector.match_labels_mut().insert(TEMPLATE_HASH, &hash);
        let keep: String = name.chars().take(MAX_NAME - 1 - hash.len()).collect();
        let set_name = format!("{keep}-{hash}");
        let replicas = new_set_replicas(d, old, 0);
        let metadata = ObjectMeta::named(namespace, &set_name)
            .with_labels(template.metadata().labels())
            .with_owner_references([owner_reference(d)]);
        let spec = ReplicaSetSpec::new()
            .with_replicas(replicas)
            .with_min_ready_seconds(d.spec().min_ready_seconds())
            .with_selector(selector)
            .with_template(template);
        let mut set = ReplicaSet::new().with_metadata(metadata).with_spec(spec);
        annotate(d, &mut set, next);
        annotate_replicas(d, &mut set);
        let (made, is_new) = match self.api.create(namespace, &set).await {
            Ok(set) => (set, true),
            Err(f) if f.is_already_exists() => {
                let there = self.me.sets.get(&format!("{namespace}/{set_name}")).ok_or_else(|| f.clone())?;
                if !controlled_by(&there, d) || !same_template(d, &there) {
                    // Hash collision: the next sync uses a different hash.
                    let n = d.status().collision_count().unwrap_or(0) + 1;
                    self.d.status_mut().set_collision_count(n);
                    self.write_status().await?;
                    return Err(f);
                }
                (there, false)
            }
            Err(f) if f.is_namespace_terminating() => return Err(f),
            Err(f) => {
                let text = format!("Failed to create new replica set \"{set_name}\": {f}");
                if deadline(d).is_some() {
                    self.set_condition("Progressing", "False", "ReplicaSetCreateError", &text);
                    let _ = self.write_status().await; // the failure itself matters more
                }
                self.event(false, "ReplicaSetCreateError", &text);
                return Err(f);
            }
        };
        if is_new && replicas > 0 {
            let text = format!("Scaled up replica set {set_name} from 0 to {replicas}");
            self.event(true, "ScalingReplicaSet", &text);
        }
        let mut changed = self.set_revision(&next.to_string());
        if is_new && deadline(&self.d).is_some() {
            let text = format!("Created new replica set \"{set_name}\"");
            self.set_condition("Progressing", "True", "NewReplicaSetCreated", &text);
            changed = true;
        }
        if changed {
            self.write_status().await?;
        }
        Ok(made)
    }
}
