//! Time series of the storage path's `/metrics`.

use crate::lesson::MetricsTab;
use serde::{Deserialize, Serialize};

/// The percentiles of each histogram.
pub const PERCENTILES: [u8; 3] = [50, 90, 99];

impl MetricsTab {
    /// Returns the tab's metrics, each with its index in [`METRICS`].
    pub fn metrics(self) -> impl Iterator<Item = (usize, &'static Metric)> {
        METRICS.iter().enumerate().filter(move |(_, metric)| metric.tab == self)
    }
}

/// The time that the charts cover.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum TimeRange {
    /// The last five minutes, with one sample per second.
    #[default]
    Recent,
    /// Since the cluster started, with as long an interval as that needs.
    All,
}

/// The program that reports a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    ApiServer,
    Etcd,
}

/// How a metric becomes lines. Labels are summed, and each process has its own lines, unless stated otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aggregation {
    /// The increase per second within [`Metrics::window`].
    Rate,
    /// The same, of a number of bytes.
    ByteRate,
    /// The value itself.
    Value,
    /// The size of a database in bytes.
    Size,
    /// The [`PERCENTILES`] of the seconds observed within [`Metrics::window`]. API servers are summed.
    Percentiles,
    /// The value for each resource, from the first API server that is running.
    ByResource,
}

/// A metric that has a chart.
#[derive(Debug)]
pub struct Metric {
    /// Identifies the chart. Exercises contain it, so it stays when upstream renames the metric.
    pub name: &'static str,
    /// Its name in `/metrics`.
    pub family: &'static str,
    /// The label and value of the series that are drawn, unless all are.
    pub label: Option<(&'static str, &'static str)>,
    pub tab: MetricsTab,
    pub program: Program,
    pub aggregation: Aggregation,
}

impl Metric {
    /// Returns its series in PromQL, such as `apiserver_storage_list_total{storage="etcd"}`.
    pub fn selector(&self) -> String {
        match self.label {
            Some((label, value)) => format!("{}{{{label}=\"{value}\"}}", self.family),
            None => self.family.to_owned(),
        }
    }
}

/// The size of etcd's database, which an API server requests from one member whenever it is scraped.
pub const STORAGE_SIZE: &str = "apiserver_storage_size_bytes";

/// All metrics that have a chart, in the order shown.
#[rustfmt::skip]
pub const METRICS: [Metric; 27] = {
    use {Aggregation::*, MetricsTab::*, Program::*};
    const fn metric(tab: MetricsTab, program: Program, aggregation: Aggregation, name: &'static str) -> Metric {
        Metric { name, family: name, label: None, tab, program, aggregation }
    }
    const fn lists(storage: &'static str, name: &'static str) -> Metric {
        Metric { label: Some(("storage", storage)), ..metric(Cache, ApiServer, Rate, name) }
    }
    [
        metric(Overview, ApiServer, Percentiles, "etcd_request_duration_seconds"),
        metric(Overview, ApiServer, Rate, "etcd_request_errors_total"),
        metric(Overview, ApiServer, ByResource, "apiserver_resource_objects"),
        metric(Overview, ApiServer, Size, STORAGE_SIZE),
        metric(Overview, ApiServer, Percentiles, "apiserver_request_duration_seconds"),
        metric(Overview, ApiServer, Rate, "apiserver_request_total"),
        metric(Overview, ApiServer, Rate, "etcd_requests_total"),
        metric(Disk, Etcd, Percentiles, "etcd_disk_wal_fsync_duration_seconds"),
        metric(Disk, Etcd, Percentiles, "etcd_disk_backend_commit_duration_seconds"),
        metric(Disk, Etcd, Rate, "etcd_server_slow_apply_total"),
        metric(Disk, Etcd, Value, "etcd_server_leader_changes_seen_total"),
        metric(Disk, Etcd, Value, "etcd_server_is_leader"),
        metric(Disk, Etcd, Rate, "etcd_server_proposals_committed_total"),
        metric(Cache, Etcd, ByteRate, "etcd_network_client_grpc_sent_bytes_total"),
        metric(Cache, Etcd, Value, "etcd_debugging_mvcc_watcher_total"),
        Metric { family: "apiserver_storage_list_total", ..lists("watchcache", "apiserver_cache_list_total") },
        lists("etcd", "apiserver_storage_list_total"),
        lists("etcd", "apiserver_storage_list_fetched_objects_total"),
        metric(Cache, ApiServer, Value, "apiserver_longrunning_requests"),
        metric(Cache, Etcd, Rate, "etcd_debugging_mvcc_events_total"),
        metric(Cache, ApiServer, Rate, "apiserver_watch_events_total"),
        metric(Database, Etcd, Size, "etcd_mvcc_db_total_size_in_bytes"),
        metric(Database, Etcd, Size, "etcd_mvcc_db_total_size_in_use_in_bytes"),
        metric(Database, Etcd, Value, "etcd_debugging_mvcc_keys_total"),
        metric(Database, Etcd, Rate, "etcd_debugging_mvcc_db_compaction_keys_total"),
        metric(Database, Etcd, Percentiles, "etcd_disk_backend_defrag_duration_seconds"),
        metric(Database, ApiServer, Rate, "apiserver_storage_transformation_operations_total"),
    ]
};

/// The series of one tab, on one time axis.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Metrics {
    /// Virtual ns of each sample, oldest first. The last is the present.
    pub times: Vec<u64>,
    /// The seconds before a sample that its rates and percentiles cover.
    pub window: u32,
    /// Without those of a program that the cluster does not have.
    pub series: Vec<Series>,
    /// Oldest first.
    pub marks: Vec<MetricEvent>,
    /// The lowest quota of the running members, in bytes.
    pub quota: Option<u64>,
    /// Set while the tab's metric of objects by resource has not counted any: kube-apiserver's first count precedes
    /// the first object. It lists the largest resources in the watch caches, which the next count reads.
    pub uncounted: Option<Vec<(String, u32)>>,
}

/// The lines of one metric.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Series {
    /// An index into [`METRICS`].
    pub metric: usize,
    pub lines: Vec<Line>,
}

/// The samples of one process or resource.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Line {
    pub subject: Subject,
    /// One of [`PERCENTILES`], for a histogram.
    pub percentile: Option<u8>,
    /// One value per sample time; NaN if the process was down or nothing was observed.
    pub values: Vec<f64>,
}

/// What a line describes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Subject {
    /// A process, with its index among those of its program.
    Process { index: usize, name: String },
    /// All API servers together.
    ApiServers,
    /// A qualified resource, such as `deployments.apps`.
    Resource(String),
    /// The sum of the resources that have no line.
    OtherResources,
}

/// An event on the time axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MetricEvent {
    /// Virtual ns of the first sample that shows the event, which is up to a second after it.
    pub time: u64,
    pub kind: MetricEventKind,
}

/// The type of a [`MetricEvent`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MetricEventKind {
    /// A member became the leader of a new term.
    Election,
    /// The compacted revision advanced.
    Compaction,
    /// A member finished a defragmentation.
    Defragmentation,
}
