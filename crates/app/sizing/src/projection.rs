//! Extrapolates measured unit costs over time and to other cluster sizes, by the formulas of [`Projection`].

use crate::workload::{Action, Workload};
use protocol::sizing::{Parameters, Projected, Projection, Resource, Term};

/// Nodes and Pods of the clusters that a report compares with. The last is the largest that Kubernetes supports.
const LARGER_CLUSTERS: [(u32, u32); 4] = [(200, 5_000), (1_000, 50_000), (2_500, 100_000), (5_000, 150_000)];

/// What a run has measured that does not depend on the size of the cluster.
pub struct Costs {
    pub empty_bytes: u64,
    pub initial_overhead: f64,
    pub growth_overhead: f64,
    /// In the order of [`Resource::ALL`]; `None` if no object was stored.
    pub resources: [Option<ResourceCost>; 6],
}

/// Bytes of keys and values.
#[derive(Clone, Copy)]
pub struct ResourceCost {
    pub bytes_per_object: f64,
    /// `None` if no change succeeded.
    pub bytes_per_change: Option<f64>,
}

/// Projects the requested cluster and the larger ones.
pub fn projected(costs: &Costs, requested: Parameters) -> Projected {
    let resize = |(nodes, pods): (u32, u32)| {
        let with_nodes = |count: u32| (count * nodes).div_ceil(requested.nodes);
        let usual = Parameters::usual_configmap_updates;
        let has_usual_rate = requested.configmap_updates == usual(requested.nodes);
        Parameters {
            nodes,
            // The size of a Pod is known only if one was measured.
            pods: if requested.pods == 0 { 0 } else { pods },
            configmap_updates: if has_usual_rate {
                usual(nodes)
            } else {
                with_nodes(requested.configmap_updates)
            },
            secret_updates: with_nodes(requested.secret_updates),
            ..requested
        }
    };
    let is_larger =
        |p: &Parameters| p.nodes >= requested.nodes && p.pods >= requested.pods && *p != requested;
    let larger = LARGER_CLUSTERS.into_iter().map(resize).filter(is_larger);
    Projected { requested: project(costs, requested), larger: larger.map(|p| project(costs, p)).collect() }
}

fn terms(costs: &Costs, workload: Workload) -> Vec<Term> {
    let term = |resource: Resource| {
        let cost = costs.resources[resource as usize]?;
        // Replacing a Pod stores it twice: with its deletionTimestamp, and under the new name.
        let copies = if resource == Resource::Pods { 2.0 } else { 1.0 };
        Some(Term {
            resource,
            objects: workload.count(resource),
            bytes_per_object: cost.bytes_per_object,
            changes_per_second: workload.per_second(Action::Change(resource)),
            bytes_per_change: cost.bytes_per_change.unwrap_or(copies * cost.bytes_per_object),
            growth_share: 0.0,
        })
    };
    let mut terms: Vec<_> = Resource::ALL.into_iter().filter_map(term).collect();
    let total: f64 = terms.iter().map(written_per_second).sum();
    for term in terms.iter_mut().filter(|_| total > 0.0) {
        term.growth_share = written_per_second(term) / total;
    }
    terms.sort_by(|a, b| b.growth_share.total_cmp(&a.growth_share));
    terms
}

fn written_per_second(term: &Term) -> f64 {
    term.changes_per_second * term.bytes_per_change
}

fn project(costs: &Costs, parameters: Parameters) -> Projection {
    let terms = terms(costs, Workload(parameters));
    let initial = |term: &Term| costs.initial_overhead * f64::from(term.objects) * term.bytes_per_object;
    let growth = |term: &Term| costs.growth_overhead * written_per_second(term);

    let initial_bytes = costs.empty_bytes + terms.iter().map(initial).sum::<f64>() as u64;
    let growth_bytes_per_second: f64 = terms.iter().map(growth).sum();
    let quota_bytes = parameters.quota_bytes();
    let seconds_to_quota =
        (quota_bytes.saturating_sub(initial_bytes) as f64 / growth_bytes_per_second) as u64;
    // The API server compacts up to the revision that it saw one interval earlier.
    let history_seconds = Some(2 * 60 * parameters.compaction_minutes).filter(|seconds| *seconds > 0);
    let steady_bytes =
        history_seconds.map(|s| initial_bytes + (growth_bytes_per_second * f64::from(s)) as u64);

    let growing_for = seconds_to_quota.min(history_seconds.map_or(u64::MAX, u64::from)) as f64;
    let final_size = |term: &Term| initial(term) + growth(term) * growing_for;
    let largest = terms.iter().max_by(|a, b| final_size(a).total_cmp(&final_size(b)));
    Projection {
        nodes: parameters.nodes,
        pods: parameters.pods,
        largest: largest.map_or(Resource::Leases, |term| term.resource),
        terms,
        empty_bytes: costs.empty_bytes,
        initial_overhead: costs.initial_overhead,
        growth_overhead: costs.growth_overhead,
        initial_bytes,
        growth_bytes_per_second,
        quota_bytes,
        seconds_to_quota,
        history_seconds,
        steady_bytes,
        reaches_quota: steady_bytes.is_none_or(|bytes| bytes > quota_bytes),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::sizing::Tier;

    #[test]
    fn follows_the_formulas() {
        let cost =
            |bytes_per_object, bytes_per_change| Some(ResourceCost { bytes_per_object, bytes_per_change });
        let resources = [None, cost(500.0, Some(500.0)), cost(2000.0, None), None, None, None];
        let costs = Costs { empty_bytes: 100_000, initial_overhead: 2.0, growth_overhead: 1.5, resources };
        let parameters = Parameters { pods: 6_000, quota_mib: 30, ..Tier::Medium.parameters() };
        let Projected { requested, larger } = projected(&costs, parameters);
        assert_eq!(requested.initial_bytes, 100_000 + 2 * (200 * 500 + 6_000 * 2000));
        // 20 renewals and one replacement per second.
        assert_eq!(requested.growth_bytes_per_second, 1.5 * (20.0 * 500.0 + 4000.0));
        assert_eq!(requested.seconds_to_quota, ((30 << 20) - 24_300_000) / 21_000);
        assert_eq!(requested.steady_bytes, Some(24_300_000 + 600 * 21_000));
        assert!(requested.reaches_quota);
        assert_eq!((requested.terms[0].resource, requested.largest), (Resource::Leases, Resource::Pods));
        let sizes: Vec<_> = larger.iter().map(|p| (p.nodes, p.pods, p.seconds_to_quota)).collect();
        assert_eq!(sizes, [(1_000, 50_000, 0), (2_500, 100_000, 0), (5_000, 150_000, 0)]);
    }
}
