//! The inputs of a run, their limits, and the presets.

use serde::{Deserialize, Serialize};
use std::fmt;

/// A preset: the largest cluster of one row of [`super::Quoted`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Tier {
    Small,
    Medium,
    Large,
}

impl Tier {
    pub const ALL: [Tier; 3] = [Tier::Small, Tier::Medium, Tier::Large];

    /// Returns the name on the command line.
    pub fn name(self) -> &'static str {
        ["small", "medium", "large"][self as usize]
    }

    /// Returns the tier's parameters.
    pub fn parameters(self) -> Parameters {
        let (nodes, pods, members) = [(50, 1_000, 3), (200, 5_000, 3), (1_000, 50_000, 5)][self as usize];
        Parameters {
            nodes,
            pods,
            pod_churn_percent: 1,
            configmap_updates: Parameters::usual_configmap_updates(nodes),
            secret_updates: 0,
            watchers: 0,
            custom_resources: 0,
            custom_resource_bytes: 4096,
            members,
            disk_latency_ms: 1,
            compaction_minutes: 5,
            quota_mib: 2048,
            duration_minutes: 10,
            watch_cache: true,
        }
    }
}

/// A cluster and its load.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Parameters {
    /// Each node watches its Pods, renews its Lease every 10 s and reads its Node object every minute.
    pub nodes: u32,
    /// Pods of about 2 KB, bound to the nodes in turn.
    pub pods: u32,
    /// Percentage of the Pods that is deleted and replaced per minute.
    pub pod_churn_percent: u32,
    /// ConfigMaps of 4 KB, each of which is updated once per minute.
    pub configmap_updates: u32,
    /// Secrets of 2 KB, each of which is updated once per minute.
    pub secret_updates: u32,
    /// Clients that watch all Pods, as controllers do, in addition to the nodes.
    pub watchers: u32,
    /// Custom resources, which are created and then left unchanged.
    pub custom_resources: u32,
    /// The size of the data in each custom resource.
    pub custom_resource_bytes: u32,
    /// etcd members.
    pub members: u32,
    /// The duration of an fsync on every member.
    pub disk_latency_ms: u32,
    /// kube-apiserver's `--etcd-compaction-interval`; 0 disables compaction.
    pub compaction_minutes: u32,
    /// etcd's `--quota-backend-bytes`, in MiB.
    pub quota_mib: u32,
    /// Virtual time to measure for, after the objects are created.
    pub duration_minutes: u32,
    /// kube-apiserver's `--watch-cache`.
    pub watch_cache: bool,
}

/// Names a numeric field of [`Parameters`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Parameter {
    Nodes,
    Pods,
    PodChurnPercent,
    ConfigMapUpdates,
    SecretUpdates,
    Watchers,
    CustomResources,
    CustomResourceBytes,
    Members,
    DiskLatencyMs,
    CompactionMinutes,
    QuotaMib,
    DurationMinutes,
}

/// The accepted values of a parameter: the whole numbers from `min` to `max`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limit {
    pub min: u32,
    pub max: u32,
}

impl Parameter {
    pub const ALL: [Parameter; 13] = [
        Parameter::Nodes,
        Parameter::Pods,
        Parameter::PodChurnPercent,
        Parameter::ConfigMapUpdates,
        Parameter::SecretUpdates,
        Parameter::Watchers,
        Parameter::CustomResources,
        Parameter::CustomResourceBytes,
        Parameter::Members,
        Parameter::DiskLatencyMs,
        Parameter::CompactionMinutes,
        Parameter::QuotaMib,
        Parameter::DurationMinutes,
    ];

    /// Returns the name of the command-line flag, without dashes in front.
    pub fn name(self) -> &'static str {
        self.definition().0
    }

    /// Returns the accepted values. Those of nodes and Pods end at the largest cluster that Kubernetes supports.
    pub fn limit(self) -> Limit {
        let (_, min, max) = self.definition();
        Limit { min, max }
    }

    fn definition(self) -> (&'static str, u32, u32) {
        match self {
            Parameter::Nodes => ("nodes", 1, 5_000),
            Parameter::Pods => ("pods", 0, 150_000),
            Parameter::PodChurnPercent => ("pod-churn-percent", 0, 100),
            Parameter::ConfigMapUpdates => ("configmap-updates", 0, 10_000),
            Parameter::SecretUpdates => ("secret-updates", 0, 10_000),
            Parameter::Watchers => ("watchers", 0, 1_000),
            Parameter::CustomResources => ("custom-resources", 0, 100_000),
            Parameter::CustomResourceBytes => ("custom-resource-bytes", 1, 1 << 20),
            Parameter::Members => ("members", 1, 5),
            Parameter::DiskLatencyMs => ("disk-latency-ms", 1, 1_000),
            Parameter::CompactionMinutes => ("compaction-minutes", 0, 1_440),
            Parameter::QuotaMib => ("quota-mib", 4, 8_192),
            Parameter::DurationMinutes => ("duration-minutes", 1, 240),
        }
    }
}

/// A value outside the [`Parameter::limit`] of this parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OutOfRange(pub Parameter);

impl fmt::Display for OutOfRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Limit { min, max } = self.0.limit();
        write!(f, "{} must be a whole number from {min} to {max}", self.0.name())
    }
}

impl std::error::Error for OutOfRange {}

impl Parameters {
    /// Returns the tiers' rate of ConfigMap updates: one per ten nodes.
    pub fn usual_configmap_updates(nodes: u32) -> u32 {
        nodes.div_ceil(10)
    }

    /// Returns the value of a parameter.
    pub fn get(mut self, parameter: Parameter) -> u32 {
        *self.field(parameter)
    }

    /// Sets a parameter, unless the value is outside its limit.
    pub fn set(&mut self, parameter: Parameter, value: i64) -> Result<(), OutOfRange> {
        let Limit { min, max } = parameter.limit();
        let accepted = |value: &u32| (min..=max).contains(value);
        *self.field(parameter) = u32::try_from(value).ok().filter(accepted).ok_or(OutOfRange(parameter))?;
        Ok(())
    }

    /// Sets a parameter from what a user typed, unless that is not a whole number within the limit.
    pub fn parse(&mut self, parameter: Parameter, text: &str) -> Result<(), OutOfRange> {
        self.set(parameter, text.trim().parse().map_err(|_| OutOfRange(parameter))?)
    }

    /// Checks every parameter against its limit.
    pub fn validate(mut self) -> Result<(), OutOfRange> {
        Parameter::ALL.into_iter().try_for_each(|p| self.set(p, self.get(p).into()))
    }

    /// Returns the quota in bytes.
    pub fn quota_bytes(&self) -> u64 {
        u64::from(self.quota_mib) << 20
    }

    fn field(&mut self, parameter: Parameter) -> &mut u32 {
        match parameter {
            Parameter::Nodes => &mut self.nodes,
            Parameter::Pods => &mut self.pods,
            Parameter::PodChurnPercent => &mut self.pod_churn_percent,
            Parameter::ConfigMapUpdates => &mut self.configmap_updates,
            Parameter::SecretUpdates => &mut self.secret_updates,
            Parameter::Watchers => &mut self.watchers,
            Parameter::CustomResources => &mut self.custom_resources,
            Parameter::CustomResourceBytes => &mut self.custom_resource_bytes,
            Parameter::Members => &mut self.members,
            Parameter::DiskLatencyMs => &mut self.disk_latency_ms,
            Parameter::CompactionMinutes => &mut self.compaction_minutes,
            Parameter::QuotaMib => &mut self.quota_mib,
            Parameter::DurationMinutes => &mut self.duration_minutes,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn refuses_values_with_the_limit() {
        let mut parameters = Tier::Small.parameters();
        for text in ["-1", "0", "5001", "1.5", "", "99999999999999999999999"] {
            let error = parameters.parse(Parameter::Nodes, text).unwrap_err();
            assert_eq!(error.to_string(), "nodes must be a whole number from 1 to 5000");
        }
        let error = parameters.set(Parameter::Members, 6).unwrap_err();
        assert_eq!(error.to_string(), "members must be a whole number from 1 to 5");
        assert_eq!(parameters, Tier::Small.parameters());
        assert_eq!(Parameters { pods: 150_001, ..parameters }.validate(), Err(OutOfRange(Parameter::Pods)));
        assert!(Tier::ALL.iter().all(|tier| tier.parameters().validate().is_ok()));
    }
}
