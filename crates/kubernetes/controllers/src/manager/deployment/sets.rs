//! Arithmetic over a Deployment and its ReplicaSets (`pkg/controller/deployment/util`).

use super::Sets;
use crate::manager::pods::{scaled, seconds};
use apimachinery::types::OrZero;
use apimachinery::types::appsv1::{Deployment, DeploymentStatus, ReplicaSet, ReplicaSetStatus};
use apimachinery::types::corev1::PodTemplateSpec;

pub(super) const REVISION: &str = "deployment.kubernetes.io/revision";
pub(super) const REVISION_HISTORY: &str = "deployment.kubernetes.io/revision-history";
pub(super) const DESIRED_REPLICAS: &str = "deployment.kubernetes.io/desired-replicas";
pub(super) const MAX_REPLICAS: &str = "deployment.kubernetes.io/max-replicas";
pub(super) const TEMPLATE_HASH: &str = "pod-template-hash";

/// A ReplicaSet's `spec.replicas`.
pub(super) fn wanted(set: &ReplicaSet) -> i64 {
    set.spec().replicas().unwrap_or(1)
}

/// A Deployment's `spec.replicas`.
pub(super) fn desired(d: &Deployment) -> i64 {
    d.spec().replicas().unwrap_or(1)
}

pub(super) fn count_annotation(set: &ReplicaSet, name: &str) -> Option<i64> {
    set.annotation(name)?.parse::<u32>().ok().map(i64::from).filter(|n| *n <= i64::from(i32::MAX))
}

/// The revision of a set; 0 without one.
pub(super) fn revision(set: &ReplicaSet) -> i64 {
    set.annotation(REVISION).and_then(|text| text.parse().ok()).unwrap_or(0)
}

/// Returns the old ReplicaSets and the new one.
pub(super) fn all(old: &Sets, new: Option<&ReplicaSet>) -> Sets {
    old.iter().chain(new).cloned().collect()
}

/// Returns the ReplicaSets with desired replicas.
pub(super) fn active(sets: &Sets) -> Sets {
    sets.iter().filter(|s| wanted(s) > 0).cloned().collect()
}

/// Sums a status field over ReplicaSets.
pub(super) fn sum(sets: &Sets, field: fn(&ReplicaSetStatus) -> i64) -> i64 {
    sets.iter().map(|s| field(s.status())).sum()
}

/// Age, then name.
pub(super) fn age(set: &ReplicaSet) -> (i64, String) {
    (seconds(set.metadata().creation_timestamp()), set.name().to_owned())
}

/// Returns the template without its hash label.
fn without_hash(template: &PodTemplateSpec) -> PodTemplateSpec {
    let mut template = template.clone();
    template.metadata_mut().labels_mut().remove(TEMPLATE_HASH);
    template
}

/// Returns whether the templates match, ignoring the hash label.
pub(super) fn same_template(d: &Deployment, set: &ReplicaSet) -> bool {
    without_hash(d.spec().template()) == without_hash(set.spec().template())
}

/// Resolves `maxSurge` and `maxUnavailable` (`ResolveFenceposts`).
fn fenceposts(d: &Deployment) -> (i64, i64) {
    let update = d.spec().strategy().rolling_update().or_zero();
    let surge = scaled(update.max_surge(), desired(d), true);
    let unavailable = scaled(update.max_unavailable(), desired(d), false);
    (surge, if surge == 0 && unavailable == 0 { 1 } else { unavailable })
}

fn rolling(d: &Deployment) -> bool {
    d.spec().strategy().r#type() == "RollingUpdate"
}

pub(super) fn max_surge(d: &Deployment) -> i64 {
    if rolling(d) { fenceposts(d).0 } else { 0 }
}

pub(super) fn max_unavailable(d: &Deployment) -> i64 {
    if rolling(d) && desired(d) > 0 { fenceposts(d).1.min(desired(d)) } else { 0 }
}

/// How many Pods the new set should have now (`NewRSNewReplicas`).
pub(super) fn new_set_replicas(d: &Deployment, all: &Sets, has: i64) -> i64 {
    if !rolling(d) {
        return desired(d);
    }
    let most = desired(d) + max_surge(d);
    let there: i64 = all.iter().map(wanted).sum();
    if there >= most { has } else { has + (most - there).min(desired(d) - has) }
}

/// By how much a set changes when the whole Deployment grows or shrinks (`GetReplicaSetProportion`).
pub(super) fn proportion(d: &Deployment, set: &ReplicaSet, to_add: i64, added: i64) -> i64 {
    let has = wanted(set);
    if has == 0 || to_add == 0 || to_add == added {
        return 0;
    }
    let fraction = if desired(d) == 0 {
        -has
    } else {
        let before = count_annotation(set, MAX_REPLICAS).filter(|n| *n != 0);
        match before.unwrap_or_else(|| d.status().replicas()) {
            0 => 0,
            // Rounded to the nearest, halves away from zero.
            before => (2 * has * (desired(d) + max_surge(d)) + before).div_euclid(2 * before) - has,
        }
    };
    let allowed = to_add - added;
    if to_add > 0 { fraction.min(allowed) } else { fraction.max(allowed) }
}

/// Returns whether all replicas are updated and available and no old ones remain.
pub(super) fn complete(d: &Deployment, status: &DeploymentStatus) -> bool {
    [status.updated_replicas(), status.replicas(), status.available_replicas()] == [desired(d); 3]
        && status.observed_generation() >= d.metadata().generation()
}

/// Returns the progress deadline, if any.
pub(super) fn deadline(d: &Deployment) -> Option<i64> {
    d.spec().progress_deadline_seconds().filter(|s| *s != i64::from(i32::MAX))
}
