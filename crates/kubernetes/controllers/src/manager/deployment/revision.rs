//! Creates a Deployment's new ReplicaSet and maintains revision annotations.

use super::sets::{
    DESIRED_REPLICAS, MAX_REPLICAS, REVISION, REVISION_HISTORY, TEMPLATE_HASH, age, annotation, deadline,
    max_surge, new_set_replicas, revision, same_template, wanted,
};
use super::{Sets, Sync, progress};
use crate::manager::pods::{controlled_by, strings};
use api::hash::pod_template_hash;
use apimachinery::json::Json;
use kube_client::{RequestError, object, owner_reference};
use std::rc::Rc;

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

/// Copies the Deployment's annotations and bumps the revision. Returns whether anything changed.
fn annotate(d: &Json, set: &mut Json, new_revision: i64) -> bool {
    let mut changed = false;
    for (name, value) in strings(d, "metadata.annotations") {
        let path = annotation(&name);
        if !SKIPPED_ANNOTATIONS.contains(&name.as_str())
            && set.at(&path).and_then(Json::as_str) != Some(value.as_str())
        {
            set.set_at(&path, value);
            changed = true;
        }
    }
    let path = annotation(REVISION);
    let old = set.str_at(&path).to_owned();
    let Ok(number) = (if old.is_empty() { Ok(0) } else { old.parse::<i64>() }) else { return false };
    if number >= new_revision {
        return changed;
    }
    set.set_at(&path, new_revision.to_string());
    if !old.is_empty() {
        // On rollback, record the ReplicaSet's previous revision.
        let path = annotation(REVISION_HISTORY);
        let mut history: Vec<String> =
            set.str_at(&path).split(',').filter(|r| !r.is_empty()).map(str::to_owned).collect();
        history.push(old);
        while history.len() > 1 && history.join(",").len() > HISTORY_CHARS {
            history.remove(0);
        }
        set.set_at(&path, history.join(","));
    }
    true
}

/// Sets the desired-replicas and max-replicas annotations.
pub(super) fn annotate_replicas(d: &Json, set: &mut Json) -> bool {
    let wanted = [(DESIRED_REPLICAS, wanted(d)), (MAX_REPLICAS, wanted(d) + max_surge(d))];
    let mut changed = false;
    for (name, n) in wanted {
        let (path, text) = (annotation(name), n.to_string());
        if set.str_at(&path) != text {
            set.set_at(&path, text);
            changed = true;
        }
    }
    changed
}

impl Sync<'_> {
    /// Returns the new and old ReplicaSets (`getAllReplicaSetsAndSyncRevision`).
    pub(super) async fn revisions(
        &mut self,
        list: &Sets,
        create: bool,
    ) -> Result<(Option<Rc<Json>>, Sets), RequestError> {
        let mut list = list.clone();
        list.sort_by_key(|s| age(s));
        let at = list.iter().position(|s| same_template(&self.d, s));
        let new = at.map(|i| list.remove(i));
        let next = list.iter().map(|s| revision(s)).max().unwrap_or(0).max(0) + 1;
        let new = match new {
            Some(set) => Some(self.renew(set, next).await?),
            None if create => Some(self.create(&list, next).await?),
            None => None,
        };
        Ok((new, list))
    }

    /// Updates the existing new ReplicaSet.
    async fn renew(&mut self, set: Rc<Json>, next: i64) -> Result<Rc<Json>, RequestError> {
        let mut copy = (*set).clone();
        let annotated = annotate(&self.d, &mut copy, next);
        let wait = |o: &Json| o.int_at("spec.minReadySeconds").unwrap_or(0);
        if annotated || wait(&copy) != wait(&self.d) {
            copy.set_at("spec.minReadySeconds", wait(&self.d));
            return self.api.update(&self.me.set_resource, &copy, "").await.map(Rc::new);
        }
        let mut changed = self.set_revision(copy.str_at(&annotation(REVISION)));
        if deadline(&self.d).is_some() && progress::condition(&self.d, "Progressing").is_none() {
            let text = format!("Found new replica set \"{}\"", copy.str_at("metadata.name"));
            self.set_condition("Progressing", "True", "FoundNewReplicaSet", &text);
            changed = true;
        }
        if changed {
            self.write_status().await?;
        }
        Ok(set)
    }

    fn set_revision(&mut self, revision: &str) -> bool {
        let path = annotation(REVISION);
        self.d.str_at(&path) != revision && self.d.set_at(&path, revision)
    }

    async fn create(&mut self, old: &Sets, next: i64) -> Result<Rc<Json>, RequestError> {
        let d = &self.d;
        let (namespace, name) = (d.str_at("metadata.namespace"), d.str_at("metadata.name"));
        let mut template = d.at("spec.template").cloned().unwrap_or_default();
        let hash = pod_template_hash(&template, d.int_at("status.collisionCount"));
        let label = format!("labels[\"{TEMPLATE_HASH}\"]");
        template.set_at(&format!("metadata.{label}"), hash.as_str());
        let mut selector = d.at("spec.selector").cloned().unwrap_or_default();
        selector.set_at(&format!("matchLabels[\"{TEMPLATE_HASH}\"]"), hash.as_str());
        let keep: String = name.chars().take(MAX_NAME - 1 - hash.len()).collect();
        let set_name = format!("{keep}-{hash}");
        let mut set = object([
            ("kind", "ReplicaSet".into()),
            ("apiVersion", "apps/v1".into()),
            (
                "metadata",
                object([
                    ("name", set_name.as_str().into()),
                    ("namespace", namespace.into()),
                    ("labels", template.at("metadata.labels").cloned().unwrap_or_default()),
                    ("ownerReferences", vec![owner_reference(d, &self.me.deployments.resource)].into()),
                ]),
            ),
            (
                "spec",
                object([
                    ("minReadySeconds", d.at("spec.minReadySeconds").cloned().unwrap_or_default()),
                    ("selector", selector),
                    ("template", template),
                ]),
            ),
        ]);
        let replicas = new_set_replicas(d, old, 0);
        set.set_at("spec.replicas", replicas);
        annotate(d, &mut set, next);
        annotate_replicas(d, &mut set);
        let made = self.api.create(&self.me.set_resource, namespace, &set).await;
        let (made, is_new) = match made {
            Ok(set) => (Rc::new(set), true),
            Err(f) if f.is_already_exists() => {
                let there = self.me.sets.get(&format!("{namespace}/{set_name}")).ok_or_else(|| f.clone())?;
                if !controlled_by(&there, d) || !same_template(d, &there) {
                    // Hash collision: the next sync uses a different hash.
                    let n = d.int_at("status.collisionCount").unwrap_or(0) + 1;
                    self.d.set_at("status.collisionCount", n);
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
