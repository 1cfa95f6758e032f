//! Arithmetic over a Deployment and its ReplicaSets (`pkg/controller/deployment/util`).

use super::Sets;
use crate::manager::pods::{scaled, seconds};
use apimachinery::json::Json;
use std::rc::Rc;

pub(super) const REVISION: &str = "deployment.kubernetes.io/revision";
pub(super) const REVISION_HISTORY: &str = "deployment.kubernetes.io/revision-history";
pub(super) const DESIRED_REPLICAS: &str = "deployment.kubernetes.io/desired-replicas";
pub(super) const MAX_REPLICAS: &str = "deployment.kubernetes.io/max-replicas";
pub(super) const TEMPLATE_HASH: &str = "pod-template-hash";

/// A ReplicaSet's or Deployment's `spec.replicas`.
pub(super) fn wanted(obj: &Json) -> i64 {
    obj.int_at("spec.replicas").unwrap_or(1)
}

/// The path of an annotation.
pub(super) fn annotation(name: &str) -> String {
    format!("metadata.annotations[\"{name}\"]")
}

pub(super) fn count_annotation(set: &Json, name: &str) -> Option<i64> {
    set.str_at(&annotation(name)).parse::<u32>().ok().map(i64::from).filter(|n| *n <= i64::from(i32::MAX))
}

/// The revision of a set; 0 without one.
pub(super) fn revision(set: &Json) -> i64 {
    set.str_at(&annotation(REVISION)).parse().unwrap_or(0)
}

/// Returns the old ReplicaSets and the new one.
pub(super) fn all(old: &Sets, new: Option<&Rc<Json>>) -> Sets {
    old.iter().chain(new).cloned().collect()
}

/// Returns the ReplicaSets with desired replicas.
pub(super) fn active(sets: &Sets) -> Sets {
    sets.iter().filter(|s| wanted(s) > 0).cloned().collect()
}

/// Sums an integer field over ReplicaSets.
pub(super) fn sum(sets: &Sets, path: &str) -> i64 {
    sets.iter().filter_map(|s| s.int_at(path)).sum()
}

/// Age, then name.
pub(super) fn age(set: &Json) -> (i64, String) {
    (seconds(set.str_at("metadata.creationTimestamp")), set.str_at("metadata.name").to_owned())
}

/// Returns the template without its hash label.
fn bare(template: &Json) -> Json {
    let mut t = template.clone();
    t.remove_at(&format!("metadata.labels[\"{TEMPLATE_HASH}\"]"));
    if t.at("metadata.labels").and_then(Json::as_obj).is_some_and(|l| l.is_empty()) {
        t.remove_at("metadata.labels");
    }
    t
}

/// Returns whether the templates match, ignoring the hash label.
pub(super) fn same_template(d: &Json, set: &Json) -> bool {
    let of = |o: &Json| o.at("spec.template").map(bare);
    of(d) == of(set)
}

/// Resolves `maxSurge` and `maxUnavailable` (`ResolveFenceposts`).
fn fenceposts(d: &Json) -> (i64, i64) {
    let total = wanted(d);
    let surge = scaled(d.at("spec.strategy.rollingUpdate.maxSurge"), total, true);
    let unavailable = scaled(d.at("spec.strategy.rollingUpdate.maxUnavailable"), total, false);
    (surge, if surge == 0 && unavailable == 0 { 1 } else { unavailable })
}

fn rolling(d: &Json) -> bool {
    d.str_at("spec.strategy.type") == "RollingUpdate"
}

pub(super) fn max_surge(d: &Json) -> i64 {
    if rolling(d) { fenceposts(d).0 } else { 0 }
}

pub(super) fn max_unavailable(d: &Json) -> i64 {
    if rolling(d) && wanted(d) > 0 { fenceposts(d).1.min(wanted(d)) } else { 0 }
}

/// How many Pods the new set should have now (`NewRSNewReplicas`).
pub(super) fn new_set_replicas(d: &Json, all: &Sets, has: i64) -> i64 {
    if !rolling(d) {
        return wanted(d);
    }
    let most = wanted(d) + scaled(d.at("spec.strategy.rollingUpdate.maxSurge"), wanted(d), true);
    let there: i64 = all.iter().map(|s| wanted(s)).sum();
    if there >= most { has } else { has + (most - there).min(wanted(d) - has) }
}

/// By how much a set changes when the whole Deployment grows or shrinks (`GetReplicaSetProportion`).
pub(super) fn proportion(d: &Json, set: &Json, to_add: i64, added: i64) -> i64 {
    let has = wanted(set);
    if has == 0 || to_add == 0 || to_add == added {
        return 0;
    }
    let fraction = if wanted(d) == 0 {
        -has
    } else {
        let before = count_annotation(set, MAX_REPLICAS).filter(|n| *n != 0);
        match before.unwrap_or_else(|| d.int_at("status.replicas").unwrap_or(0)) {
            0 => 0,
            // Rounded to the nearest, halves away from zero.
            before => (2 * has * (wanted(d) + max_surge(d)) + before).div_euclid(2 * before) - has,
        }
    };
    let allowed = to_add - added;
    if to_add > 0 { fraction.min(allowed) } else { fraction.max(allowed) }
}

/// Returns whether all replicas are updated and available and no old ones remain.
pub(super) fn complete(d: &Json, status: &Json) -> bool {
    let want = wanted(d);
    let count = |f: &str| status.int_at(f).unwrap_or(0);
    ["updatedReplicas", "replicas", "availableReplicas"].iter().all(|f| count(f) == want)
        && count("observedGeneration") >= d.int_at("metadata.generation").unwrap_or(0)
}

/// Returns the progress deadline, if any.
pub(super) fn deadline(d: &Json) -> Option<i64> {
    d.int_at("spec.progressDeadlineSeconds").filter(|s| *s != i64::from(i32::MAX))
}
