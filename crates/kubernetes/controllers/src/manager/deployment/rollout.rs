//! The RollingUpdate and Recreate strategies, and proportional scaling.

use super::revision::annotate_replicas;
use super::sets::{
    DESIRED_REPLICAS, active, age, all, complete, count_annotation, desired, max_surge, max_unavailable,
    new_set_replicas, proportion, sum, wanted,
};
use super::{Sets, Sync};
use apimachinery::types::appsv1::{ReplicaSet, ReplicaSetStatus};
use kube_client::RequestError;
use std::cmp::Reverse;

fn available(set: &ReplicaSet) -> i64 {
    set.status().available_replicas()
}

impl Sync<'_> {
    /// Scales a ReplicaSet and returns whether its size changed. `force` updates annotations regardless.
    async fn resize(
        &self,
        set: &ReplicaSet,
        to: i64,
        force: bool,
    ) -> Result<(bool, ReplicaSet), RequestError> {
        let from = wanted(set);
        let mut copy = set.clone();
        let annotated = annotate_replicas(&self.d, &mut copy);
        if from == to && !(force && annotated) {
            return Ok((false, set.clone()));
        }
        copy.spec_mut().set_replicas(to);
        let set = self.api.update(&copy).await?;
        if from != to {
            let way = if from < to { "up" } else { "down" };
            let name = set.name();
            let text = format!("Scaled {way} replica set {name} from {from} to {to}");
            self.event(true, "ScalingReplicaSet", &text);
        }
        Ok((from != to, set))
    }

    /// One step of a rolling update.
    pub(super) async fn roll(&mut self, list: &Sets) -> Result<(), RequestError> {
        let (new, old) = self.revisions(list, true).await?;
        let Some(new) = new else { return Ok(()) };
        let sets = all(&old, Some(&new));
        let want = desired(&self.d);
        let next = match wanted(&new) {
            n if n >= want => want,
            n => new_set_replicas(&self.d, &sets, n),
        };
        let moved = self.resize(&new, next, false).await?.0 || self.shrink(&sets, &active(&old), &new).await;
        if !moved && complete(&self.d, self.d.status()) {
            self.clean_up(&old).await?;
        }
        self.sync_rollout(&sets, Some(&new)).await
    }

    /// Scales down old ReplicaSets within `maxUnavailable`, unhealthy replicas first.
    async fn shrink(&self, sets: &Sets, old: &Sets, new: &ReplicaSet) -> bool {
        let least = desired(&self.d) - max_unavailable(&self.d);
        let there: i64 = sets.iter().map(wanted).sum();
        let most = there - least - (wanted(new) - available(new));
        if old.is_empty() || most <= 0 {
            return false;
        }
        let mut old = old.clone();
        old.sort_by_key(age);
        let mut taken = 0;
        for set in &mut old {
            let broken = (wanted(set) - available(set)).min(most - taken);
            if broken > 0 {
                let Ok((_, smaller)) = self.resize(set, wanted(set) - broken, false).await else {
                    return false;
                };
                *set = smaller;
                taken += broken;
            }
        }
        let mut spare = sum(&all(&old, Some(new)), ReplicaSetStatus::available_replicas) - least;
        for set in &old {
            let less = wanted(set).min(spare);
            if less > 0 {
                if self.resize(set, wanted(set) - less, false).await.is_err() {
                    return false;
                }
                spare -= less;
                taken += less;
            }
        }
        taken > 0
    }

    /// Scales the old ReplicaSets to zero, then scales up the new one.
    pub(super) async fn recreate(&mut self, list: &Sets) -> Result<(), RequestError> {
        let (mut new, mut old) = self.revisions(list, false).await?;
        let mut moved = false;
        let mut sets = all(&old, new.as_ref());
        for set in active(&old) {
            moved |= self.resize(&set, 0, false).await?.0;
        }
        if moved || self.old_pods_run(&old) {
            return self.sync_rollout(&sets, new.as_ref()).await;
        }
        if new.is_none() {
            (new, old) = self.revisions(list, true).await?;
            sets = all(&old, new.as_ref());
        }
        if let Some(set) = &new {
            self.resize(set, desired(&self.d), false).await?;
        }
        if complete(&self.d, self.d.status()) {
            self.clean_up(&old).await?;
        }
        self.sync_rollout(&sets, new.as_ref()).await
    }

    /// Scales a resized or paused Deployment without advancing the rollout.
    pub(super) async fn scale_only(&mut self, list: &Sets) -> Result<(), RequestError> {
        let (new, old) = self.revisions(list, false).await?;
        self.scale(new.as_ref(), &old).await?;
        if self.d.spec().paused() {
            self.clean_up(&old).await?;
        }
        self.sync_status(&all(&old, new.as_ref()), new.as_ref()).await
    }

    async fn scale(&self, new: Option<&ReplicaSet>, old: &Sets) -> Result<(), RequestError> {
        let want = desired(&self.d);
        let mut sets = active(&all(old, new));
        let single = match sets.as_slice() {
            [] => new.or_else(|| old.iter().max_by_key(|s| age(s))),
            [one] => Some(one),
            _ => None,
        };
        if let Some(set) = single {
            return self.resize(set, want, false).await.map(|_| ());
        }
        let saturated = |s: &ReplicaSet| {
            wanted(s) == want && count_annotation(s, DESIRED_REPLICAS) == Some(want) && available(s) == want
        };
        if new.is_some_and(saturated) {
            for set in active(old) {
                self.resize(&set, 0, false).await?;
            }
            return Ok(());
        }
        if self.d.spec().strategy().r#type() != "RollingUpdate" {
            return Ok(());
        }
        let allowed = if want > 0 { want + max_surge(&self.d) } else { 0 };
        let to_add = allowed - sets.iter().map(wanted).sum::<i64>();
        // The larger first; among equals the newer ones grow and the older ones shrink.
        sets.sort_by_key(age);
        if to_add > 0 {
            sets.reverse();
        }
        sets.sort_by_key(|s| Reverse(wanted(s)));
        let mut added = 0;
        let mut sizes = Vec::new();
        for set in &sets {
            let share = proportion(&self.d, set, to_add, added);
            added += share;
            sizes.push(wanted(set) + share);
        }
        if let Some(first) = sizes.first_mut() {
            *first = (*first + to_add - added).max(0);
        }
        for (set, size) in sets.iter().zip(sizes) {
            self.resize(set, size, true).await?;
        }
        Ok(())
    }
}
