//! The current revision, update revision and history of a StatefulSet.

use super::identity::revision;
use super::update::Update;
use crate::manager::history;
use apimachinery::json::Json;
use kube_client::{RequestError, resources};
use std::rc::Rc;

const HASH: &str = "controller.kubernetes.io/hash";

pub(super) struct Revisions {
    pub current: Rc<Json>,
    pub update: Rc<Json>,
    pub collisions: i64,
}

impl Update<'_> {
    /// Finds or creates the update revision in the sorted history (`getStatefulSetRevisions`).
    pub(super) async fn revisions(&self, all: &[Rc<Json>]) -> Result<Revisions, RequestError> {
        let mut collisions = self.set.int_at("status.collisionCount").unwrap_or(0);
        let data = history::data(self.set);
        let next = all.last().map_or(1, |r| history::number(r) + 1);
        let same = |r: &&Rc<Json>| r.get("data") == Some(&data);
        let update = match all.iter().rfind(same) {
            Some(r) if all.last().is_some_and(|last| same(&last)) => r.clone(),
            // On rollback, the matching revision becomes the newest.
            Some(r) => history::renumber(self.api, r, next).await?,
            None => self.snapshot(data, next, &mut collisions).await?,
        };
        let name = self.set.str_at("status.currentRevision");
        let current = all.iter().find(|r| r.str_at("metadata.name") == name).unwrap_or(&update).clone();
        Ok(Revisions { current, update, collisions })
    }

    async fn snapshot(
        &self,
        data: Json,
        number: i64,
        collisions: &mut i64,
    ) -> Result<Rc<Json>, RequestError> {
        let resource = resources::controller_revisions();
        let namespace = self.set.str_at("metadata.namespace");
        let label = history::hash(&data, *collisions);
        loop {
            let hash = history::hash(&data, *collisions);
            let mut new = history::revision(self.set, self.resource(), number, HASH, &label, data.clone());
            new.set_at("metadata.name", history::name(self.set, &hash));
            match self.api.create(&resource, namespace, &new).await {
                Err(f) if f.is_already_exists() => {
                    let there = self.api.get(&resource, namespace, new.str_at("metadata.name")).await?;
                    if there.get("data") == Some(&data) {
                        return Ok(Rc::new(there));
                    }
                    *collisions += 1;
                }
                other => return other.map(Rc::new),
            }
        }
    }

    /// Deletes the oldest unused revisions beyond the limit (`truncateHistory`).
    pub(super) async fn truncate(
        &self,
        all: &[Rc<Json>],
        live: &Revisions,
        pods: &[Rc<Json>],
    ) -> Result<(), RequestError> {
        let name = |r: &Json| r.str_at("metadata.name").to_owned();
        let used = [name(&live.current), name(&live.update)];
        let old: Vec<&Rc<Json>> = all
            .iter()
            .filter(|r| !used.contains(&name(r)) && pods.iter().all(|p| revision(p) != name(r)))
            .collect();
        let limit = self.set.int_at("spec.revisionHistoryLimit").and_then(|n| usize::try_from(n).ok());
        let Some(limit) = limit else { return Ok(()) };
        for r in &old[..old.len().saturating_sub(limit)] {
            let resource = resources::controller_revisions();
            match self.api.delete(&resource, r.str_at("metadata.namespace"), &name(r), Json::Null).await {
                Err(f) if !f.is_not_found() => return Err(f),
                _ => {}
            }
        }
        Ok(())
    }
}
