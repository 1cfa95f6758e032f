//! The score plugins.

use super::filter::{NodeState, matches_term, tolerates};
use super::resources::{Requests, scored_requests};
use apimachinery::json::Json;

/// Weight of TaintToleration in the default profile.
const TAINT_WEIGHT: i64 = 3;
/// Weight of NodeAffinity in the default profile.
const AFFINITY_WEIGHT: i64 = 2;

/// The sum of the scores, each 0 to 100 times its weight. The soft taints and preferences of one node are not normalized
/// against the other nodes' as upstream does, only against the Pod's own.
pub fn score(pod: &Json, _requests: &Requests, node: &NodeState) -> i64 {
    least_allocated(pod, node)
        + TAINT_WEIGHT * soft_taints(pod, node)
        + AFFINITY_WEIGHT * preferred(pod, node)
}

/// `LeastAllocated` of CPU and memory.
fn least_allocated(pod: &Json, node: &NodeState) -> i64 {
    let wanted = scored_requests(pod);
    let (mut sum, mut weights) = (0, 0);
    for name in ["cpu", "memory"] {
        let has = node.allocatable.get(name).copied().unwrap_or(0);
        if has == 0 {
            continue;
        }
        let used = node.scored.get(name).copied().unwrap_or(0) + wanted.get(name).copied().unwrap_or(0);
        weights += 1;
        if used <= has {
            sum += (i128::from(has - used) * 100 / i128::from(has)) as i64;
        }
    }
    if weights == 0 { 0 } else { sum / weights }
}

fn soft_taints(pod: &Json, node: &NodeState) -> i64 {
    let bad = node
        .node()
        .items_at("spec.taints")
        .iter()
        .filter(|t| t.str_at("effect") == "PreferNoSchedule" && !tolerates(pod, t))
        .count();
    if bad == 0 { 100 } else { 0 }
}

fn preferred(pod: &Json, node: &NodeState) -> i64 {
    let terms = pod.items_at("spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution");
    let weight = |t: &Json| t.int_at("weight").unwrap_or(0).clamp(0, 100);
    let total: i64 = terms.iter().map(weight).sum();
    let met: i64 = terms
        .iter()
        .filter(|t| t.get("preference").is_some_and(|p| matches_term(p, node.node())))
        .map(weight)
        .sum();
    if total == 0 { 0 } else { met * 100 / total }
}
