//! The result of a run, with its measured, projected and quoted figures kept apart.

use super::{Parameters, Tier};
use serde::{Deserialize, Serialize};

/// Virtual seconds between two samples.
pub const SAMPLE_SECONDS: u32 = 10;

/// The result of a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Report {
    pub measured: Measured,
    pub projected: Projected,
    pub quoted: Quoted,
}

/// A resource that the load generator writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Resource {
    Nodes,
    Leases,
    Pods,
    ConfigMaps,
    Secrets,
    /// The custom resource.
    Widgets,
}

impl Resource {
    pub const ALL: [Resource; 6] = [
        Resource::Nodes,
        Resource::Leases,
        Resource::Pods,
        Resource::ConfigMaps,
        Resource::Secrets,
        Resource::Widgets,
    ];

    /// Returns the plural name, as in `kubectl get`.
    pub fn name(self) -> &'static str {
        ["nodes", "leases", "pods", "configmaps", "secrets", "widgets"][self as usize]
    }
}

/// Figures observed in the simulation. Latencies are those of the model.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Measured {
    /// The cluster that ran: [`super::Plan::measured`].
    pub parameters: Parameters,
    /// The first is taken when the objects have been created, and has no rates.
    pub samples: Vec<Sample>,
    /// Sizes at the end, and rates and latencies over the whole measurement.
    pub summary: Sample,
    pub marks: Vec<SizingEvent>,
    /// The resources that have objects.
    pub resources: Vec<ResourceUsage>,
    /// Objects that could not be created before the measurement, as when they exceed the quota.
    pub objects_not_created: u32,
    /// Requests that failed during the measurement.
    pub failed_requests: u32,
    /// The API server's message for the first request that failed.
    pub first_error: Option<String>,
}

/// Sizes at one time, and rates per second since the previous sample.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Sample {
    /// Virtual time since the objects were created.
    pub seconds: u32,
    /// `etcd_mvcc_db_total_size_in_bytes`, which the quota limits.
    pub db_size_bytes: u64,
    /// `etcd_mvcc_db_total_size_in_use_in_bytes`.
    pub db_size_in_use_bytes: u64,
    /// Revisions written to etcd, in the order of [`Resource::ALL`].
    pub writes: [f64; 6],
    /// Watch events that clients received from the API server.
    pub watch_events: f64,
    /// Watch events that the API server received from etcd.
    pub etcd_watch_events: f64,
    /// Get and list requests that clients sent.
    pub reads: f64,
    /// Range requests that reached etcd, including those that the API server makes for itself.
    pub etcd_reads: f64,
    /// Bytes that etcd sent to the API server, in responses and watch events.
    pub etcd_sent_bytes: f64,
    /// Requests that failed.
    pub failures: f64,
    /// `None` if no write was acknowledged.
    pub commit_latency: Option<Latency>,
}

/// Percentiles of the time from sending a write to its acknowledgement, in milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Latency {
    pub p50_ms: f64,
    pub p90_ms: f64,
    pub p99_ms: f64,
}

/// An event on the time axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SizingEvent {
    /// As in [`Sample::seconds`]; 0 if it happened while the objects were created.
    pub seconds: u32,
    pub kind: SizingEventKind,
}

/// What a [`SizingEvent`] stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SizingEventKind {
    /// A member became the leader.
    Election,
    Compaction,
    /// etcd raised the NOSPACE alarm, and rejects writes from then on.
    QuotaExceeded,
}

/// What the generated objects of one resource occupy in etcd.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct ResourceUsage {
    pub resource: Resource,
    /// Keys at the end.
    pub keys: u32,
    /// The size of their current values.
    pub stored_bytes: u64,
    /// Revisions per second.
    pub writes_per_second: f64,
    /// The keys and values of those revisions.
    pub written_bytes_per_second: f64,
}

/// Figures calculated from the measured ones.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Projected {
    /// The cluster of [`super::Plan::parameters`].
    pub requested: Projection,
    /// Larger clusters with the same settings, up to 5,000 nodes and 150,000 Pods.
    pub larger: Vec<Projection>,
}

/// The growth of one cluster's database, with every term of the formulas:
///
/// ```text
/// initial_bytes           = empty_bytes + initial_overhead × Σ objects × bytes_per_object
/// growth_bytes_per_second = growth_overhead × Σ changes_per_second × bytes_per_change
/// seconds_to_quota        = (quota_bytes − initial_bytes) ÷ growth_bytes_per_second
/// steady_bytes            = initial_bytes + growth_bytes_per_second × history_seconds
/// ```
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Projection {
    pub nodes: u32,
    pub pods: u32,
    /// The summands, fastest growing first.
    pub terms: Vec<Term>,
    /// The database before any object is generated.
    pub empty_bytes: u64,
    /// Bytes of database pages per byte of keys and values, measured while the objects were created.
    pub initial_overhead: f64,
    /// The same ratio, measured under the steady load.
    pub growth_overhead: f64,
    pub initial_bytes: u64,
    /// Growth while nothing is compacted.
    pub growth_bytes_per_second: f64,
    pub quota_bytes: u64,
    /// Time to the quota if nothing is compacted; 0 if the objects alone exceed it.
    pub seconds_to_quota: u64,
    /// The longest history that compaction leaves: two intervals. `None` without compaction.
    pub history_seconds: Option<u32>,
    /// The size at which compaction stops the growth. `None` without compaction.
    pub steady_bytes: Option<u64>,
    /// Whether the quota is reached, after `seconds_to_quota`: there is no compaction, or `steady_bytes` exceeds it.
    pub reaches_quota: bool,
    /// The resource that occupies the most when the database reaches the quota or its steady size.
    pub largest: Resource,
}

/// One resource's part of a [`Projection`].
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Term {
    pub resource: Resource,
    pub objects: u32,
    /// Key and value, as measured.
    pub bytes_per_object: f64,
    /// Lease renewals, Pod replacements or updates.
    pub changes_per_second: f64,
    /// Keys and values of all revisions that one change writes, as measured.
    pub bytes_per_change: f64,
    /// The resource's fraction of the growth, from 0 to 1.
    pub growth_share: f64,
}

/// Published hardware recommendations. The simulation does not measure these.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quoted {
    pub rows: Vec<Recommendation>,
    /// The first row that covers the requested cluster, if one does.
    pub tier: Option<Tier>,
}

/// The hardware of each etcd member for clusters up to a size.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recommendation {
    pub tier: Tier,
    pub min_nodes: u32,
    pub max_nodes: u32,
    pub max_pods: u32,
    pub members: u32,
    pub cpus: u32,
    pub memory_gb: u32,
    pub ssd_gb: u32,
}
