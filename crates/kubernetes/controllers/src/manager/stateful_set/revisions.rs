//! The current revision, update revision and history of a StatefulSet.

use super::update::Update;
use crate::manager::history::{self, revision_label};
use apimachinery::json::Json;
use apimachinery::types::appsv1::ControllerRevision;
use apimachinery::types::corev1::Pod;
use apimachinery::types::metav1::DeleteOptions;
use kube_client::RequestError;

const HASH: &str = "controller.kubernetes.io/hash";

pub(super) struct Revisions {
    pub current: ControllerRevision,
    pub update: ControllerRevision,
    pub collisions: i64,
}

impl Update<'_> {
    /// Finds or creates the update revision in the sorted history (`getStatefulSetRevisions`).
    pub(super) async fn revisions(&self, all: &[ControllerRevision]) -> Result<Revisions, RequestError> {
        let mut collisions = self.set.status().collision_count().unwrap_or(0);
        let data = history::data(self.set.spec().template());
        let next = all.last().map_or(1, |r| r.revision() + 1);
        let same = |r: &&ControllerRevision| history::matches(r, &data);
        let update = match all.iter().rfind(same) {
            Some(r) if all.last().is_some_and(|last| same(&last)) => r.clone(),
            // On rollback, the matching revision becomes the newest.
            Some(r) => self.api.update(&r.clone().with_revision(next)).await?,
            None => self.snapshot(data, next, &mut collisions).await?,
        };
        let name = self.set.status().current_revision();
        let current = all.iter().find(|r| r.name() == name).unwrap_or(&update).clone();
        Ok(Revisions { current, update, collisions })
    }

    async fn snapshot(
        &self,
        data: Json,
        number: i64,
        collisions: &mut i64,
    ) -> Result<ControllerRevision, RequestError> {
        let namespace = self.set.namespace();
        let label = history::hash(&data, *collisions);
        loop {
            let name = history::name(self.set, &history::hash(&data, *collisions));
            let new = history::revision(self.set, self.set.spec().template(), &name, (HASH, &label));
            match self.api.create(namespace, &new.with_revision(number)).await {
                Err(f) if f.is_already_exists() => {
                    let existing = self.api.get(namespace, &name).await?;
                    if history::matches(&existing, &data) {
                        return Ok(existing);
                    }
                    *collisions += 1;
                }
                other => return other,
            }
        }
    }

    /// Deletes the oldest unused revisions beyond the limit (`truncateHistory`).
    pub(super) async fn truncate(
        &self,
        all: &[ControllerRevision],
        live: &Revisions,
        pods: &[Pod],
    ) -> Result<(), RequestError> {
        let live = [live.current.name(), live.update.name()];
        let used = |name: &str| live.contains(&name) || pods.iter().any(|p| revision_label(p) == name);
        let old: Vec<&ControllerRevision> = all.iter().filter(|r| !used(r.name())).collect();
        let limit = self.set.spec().revision_history_limit().and_then(|n| usize::try_from(n).ok());
        let Some(limit) = limit else { return Ok(()) };
        for r in &old[..old.len().saturating_sub(limit)] {
            match self.api.delete(*r, &DeleteOptions::new()).await {
                Err(f) if !f.is_not_found() => return Err(f),
                _ => {}
            }
        }
        Ok(())
    }
}
