//! The score plugins.

use super::filter::{matches_term, pod_tolerates};
use super::node_info::{NodeInfo, PodInfo};
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{Pod, PreferredSchedulingTerm};

/// Weight of TaintToleration in the default profile.
const TAINT_WEIGHT: i64 = 3;
/// Weight of NodeAffinity in the default profile.
const AFFINITY_WEIGHT: i64 = 2;
/// Weight of PodTopologySpread in the default profile.
const SPREAD_WEIGHT: i64 = 2;

/// The sum of the scores, each 0 to 100 times its weight. The soft taints and preferences of one node are not
/// normalized against the other nodes' as upstream does, only against the Pod's own.
pub fn score(pod: &PodInfo, node: &NodeInfo) -> i64 {
    least_allocated(pod, node)
        + TAINT_WEIGHT * soft_taints(&pod.pod, node)
        + if pod.selects_nodes { AFFINITY_WEIGHT * preferred(&pod.pod, node) } else { 0 }
}

/// Returns PodTopologySpread's weighted score, which favours the nodes with the fewest Pods of the same owner.
pub fn default_spread<'a>(pod: &'a PodInfo, nodes: &[&NodeInfo]) -> impl Fn(&NodeInfo) -> i64 + use<'a> {
    let count = |node: &NodeInfo| pod.spread_owner.as_ref().map_or(0, |owner| node.spread_owners.get(owner));
    let (fewest, most) = nodes.iter().map(|n| count(n)).fold((i64::MAX, 0), |(a, b), n| (n.min(a), n.max(b)));
    move |node| SPREAD_WEIGHT * if most == 0 { 100 } else { 100 * (most + fewest - count(node)) / most }
}

/// `LeastAllocated` of CPU and memory.
fn least_allocated(pod: &PodInfo, node: &NodeInfo) -> i64 {
    let (mut sum, mut weights) = (0, 0);
    for (i, has) in node.scored_allocatable.into_iter().enumerate().filter(|(_, has)| *has != 0) {
        let used = node.scored[i].saturating_add(pod.scored[i]);
        weights += 1;
        if (0..=has).contains(&used) {
            sum += (i128::from(has - used) * 100 / i128::from(has)) as i64;
        }
    }
    if weights == 0 { 0 } else { sum / weights }
}

fn soft_taints(pod: &Pod, node: &NodeInfo) -> i64 {
    let avoided =
        node.taints.iter().any(|t| t.effect() == "PreferNoSchedule" && !pod_tolerates(pod.spec(), t));
    if avoided { 0 } else { 100 }
}

fn preferred(pod: &Pod, node: &NodeInfo) -> i64 {
    let affinity = pod.spec().affinity().or_zero().node_affinity().or_zero();
    let terms = affinity.preferred_during_scheduling_ignored_during_execution();
    let weight = |t: &PreferredSchedulingTerm| t.weight().clamp(0, 100);
    let total: i64 = terms.iter().map(weight).sum();
    let met: i64 = terms.iter().filter(|t| matches_term(t.preference(), &node.node)).map(weight).sum();
    if total == 0 { 0 } else { met * 100 / total }
}
