//! Decides before a run whether it fits in memory, and otherwise how far to scale it down.

use super::Parameters;
use serde::{Deserialize, Serialize};

/// The memory that a run may use in a browser tab, in bytes.
pub const MEMORY_LIMIT: u64 = 1536 << 20;

/// A run to perform.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    /// The cluster that the report is about.
    pub parameters: Parameters,
    /// If greater than 1, a cluster this many times smaller is measured, and the requested one is only projected.
    pub divisor: u32,
}

impl Plan {
    /// Returns the plan with the smallest divisor whose run is estimated to fit in `memory_limit` bytes.
    /// If none does, the divisor leaves one object of each resource.
    pub fn new(parameters: Parameters, memory_limit: u64) -> Plan {
        let mut plan = Plan { parameters, divisor: 1 };
        while plan.measured().memory_estimate() > memory_limit && plan.divisor < 150_000 {
            plan.divisor += plan.divisor.div_ceil(10);
        }
        plan
    }

    /// Returns the parameters of the cluster that is measured.
    pub fn measured(&self) -> Parameters {
        let p = self.parameters;
        let scale = |count: u32| count.div_ceil(self.divisor.max(1));
        Parameters {
            nodes: scale(p.nodes),
            pods: scale(p.pods),
            configmap_updates: scale(p.configmap_updates),
            secret_updates: scale(p.secret_updates),
            custom_resources: scale(p.custom_resources),
            ..p
        }
    }
}

impl Parameters {
    /// Estimates the engine's peak memory in bytes. The factors are fitted to measured runs.
    pub fn memory_estimate(&self) -> u64 {
        let n = u64::from;
        // Bytes of keys and values, with the bookkeeping for each revision.
        let updated = n(self.configmap_updates) * 4_700 + n(self.secret_updates) * 2_700;
        let widget = n(self.custom_resource_bytes) + 800;
        let live = n(self.nodes) * 1_800 + n(self.pods) * 2_400 + updated + n(self.custom_resources) * widget;
        let per_minute = n(self.nodes) * 4_800 + n(self.pods) * n(self.pod_churn_percent) * 50 + updated;

        // Compaction bounds the history, but the Raft log keeps its last 5,000 entries.
        let written = per_minute * n(self.duration_minutes);
        let history = match self.compaction_minutes {
            0 => written,
            minutes => written.min(per_minute * 2 * n(minutes) + 5_000 * 4_700),
        };
        let members = (live + history) * n(self.members);
        let decoded = 3 * (live + 2 * per_minute);
        let in_flight = 8 * widget * n(self.custom_resources.min(64));
        let watches = 16_000 * n(self.nodes + self.watchers);
        (32 << 20) + members + decoded + in_flight + watches
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sizing::Tier;

    #[test]
    fn scales_down_only_what_does_not_fit() {
        assert_eq!(Tier::ALL.map(|tier| Plan::new(tier.parameters(), MEMORY_LIMIT).divisor), [1; 3]);
        let mut largest = Tier::Large.parameters();
        for parameter in crate::sizing::Parameter::ALL {
            largest.set(parameter, parameter.limit().max.into()).unwrap();
        }
        let plan = Plan::new(largest, MEMORY_LIMIT);
        assert!(plan.divisor > 1 && plan.measured().memory_estimate() <= MEMORY_LIMIT);
        assert_eq!(plan.measured().validate(), Ok(()));
    }
}
