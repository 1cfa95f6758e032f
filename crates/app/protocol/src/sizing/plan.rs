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
    /// Estimates the engine's peak memory in bytes.
    pub fn memory_estimate(&self) -> u64 {
        let n = u64::from;
        let updated = n(self.configmap_updates) * 4_500 + n(self.secret_updates) * 2_500;
        let custom = n(self.custom_resources) * (n(self.custom_resource_bytes) + 600);
        let live = n(self.nodes) * 2_000 + n(self.pods) * 2_000 + updated + custom;
        let per_minute = n(self.nodes) * 3_300 + n(self.pods) * n(self.pod_churn_percent) * 40 + updated;
        (64 << 20) + (live + per_minute * n(self.duration_minutes)) * (5 + n(self.members))
    }
}
