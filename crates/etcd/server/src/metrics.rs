//! A member's Prometheus metrics, with etcd's names and help texts.

use core::cell::{Cell, RefCell};
use metrics::{Family, Kind, Labels, Registry};
use std::collections::BTreeMap;

/// A counter or gauge.
#[derive(Default)]
pub struct Counter(Cell<u64>);

impl Counter {
    /// Adds `n`.
    pub fn add(&self, n: u64) {
        self.0.set(self.0.get() + n);
    }

    /// Adds one.
    pub fn inc(&self) {
        self.add(1);
    }

    /// Subtracts one.
    pub fn dec(&self) {
        self.0.set(self.0.get().saturating_sub(1));
    }

    /// Returns the current value.
    pub fn get(&self) -> u64 {
        self.0.get()
    }
}

/// The metrics that the UI charts. Histograms are given as (sum in seconds, count).
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MetricsSample {
    /// `etcd_server_proposals_committed_total`
    pub committed: u64,
    /// `etcd_disk_wal_fsync_duration_seconds`
    pub wal_fsync: (f64, f64),
    /// `etcd_disk_backend_commit_duration_seconds`
    pub backend_commit: (f64, f64),
    /// `etcd_mvcc_db_total_size_in_bytes`
    pub db_size: u64,
    /// `etcd_mvcc_db_total_size_in_use_in_bytes`
    pub db_size_in_use: u64,
    /// `etcd_debugging_mvcc_db_compaction_keys_total`
    pub compacted_rows: u64,
    /// `etcd_disk_backend_defrag_duration_seconds`
    pub defragmentation: (f64, f64),
    /// `etcd_server_slow_apply_total`
    pub slow_applies: f64,
    /// `grpc_server_handled_total` for the method `Range`
    pub range_requests: u64,
    /// `etcd_network_client_grpc_sent_bytes_total`
    pub client_sent_bytes: u64,
}

/// A member's counters since it last started. They are updated for every message, so they are kept in plain
/// cells and copied to the registry only when it is scraped.
#[derive(Default)]
pub struct Metrics {
    pub(crate) leader_changes: Counter,
    pub(crate) health_failures: Counter,
    pub(crate) health_success: Counter,
    pub(crate) proposals_pending: Counter,
    pub(crate) proposals_failed: Counter,
    pub(crate) read_indexes_failed: Counter,
    pub(crate) slow_read_indexes: Counter,
    pub(crate) lease_expired: Counter,
    pub(crate) lease_granted: Counter,
    pub(crate) lease_revoked: Counter,
    pub(crate) lease_renewed: Counter,
    pub(crate) wal_bytes: Counter,
    pub(crate) client_received: Counter,
    pub(crate) client_sent: Counter,
    pub(crate) peer_sent: RefCell<BTreeMap<u64, u64>>,
    pub(crate) peer_received: RefCell<BTreeMap<u64, u64>>,
    pub(crate) handled: RefCell<BTreeMap<(String, String, &'static str), u64>>,
}

pub(crate) const WAL_FSYNC: &str = "etcd_disk_wal_fsync_duration_seconds";
pub(crate) const BACKEND_COMMIT: &str = "etcd_disk_backend_commit_duration_seconds";
pub(crate) const BACKEND_SNAPSHOT: &str = "etcd_disk_backend_snapshot_duration_seconds";
pub(crate) const COMPACTION_LAST: &str = "etcd_debugging_mvcc_db_compaction_last";
pub(crate) const COMPACTION_PAUSE: &str = "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds";
pub(crate) const COMPACTION_TOTAL: &str = "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds";
pub(crate) const DEFRAG: &str = "etcd_disk_backend_defrag_duration_seconds";
pub(crate) const DEFRAG_INFLIGHT: &str = "etcd_disk_defrag_inflight";
pub(crate) const SLOW_APPLIES: &str = "etcd_server_slow_apply_total";
pub(crate) const SNAPSHOT_FSYNC: &str = "etcd_snap_db_fsync_duration_seconds";
pub(crate) const SNAPSHOT_SAVE: &str = "etcd_snap_db_save_total_duration_seconds";

const DISK_BUCKETS: &[f64] = &doubling::<14>(0.001);

/// Returns `N` bucket bounds, each twice the previous one.
const fn doubling<const N: usize>(first: f64) -> [f64; N] {
    let mut bounds = [first; N];
    let mut i = 1;
    while i < N {
        bounds[i] = 2.0 * bounds[i - 1];
        i += 1;
    }
    bounds
}

/// Creates a member's registry.
pub(crate) fn registry() -> Registry {
    let registry = Registry::new(FAMILIES);
    let histograms =
        FAMILIES.iter().filter(|(kind, ..)| matches!(kind, Kind::Histogram(_))).map(|family| family.1);
    histograms.chain([COMPACTION_LAST, DEFRAG_INFLIGHT, SLOW_APPLIES]).for_each(|name| registry.init(name));
    registry
}

/// The metric families, sorted by name.
const FAMILIES: &[Family] = &[
    (
        Kind::Gauge,
        "etcd_cluster_version",
        "Which version is running. 1 for 'cluster_version' label with current cluster version",
    ),
    (Kind::Gauge, "etcd_debugging_auth_revision", "The current revision of auth store."),
    (Kind::Counter, "etcd_debugging_lease_granted_total", "The total number of granted leases."),
    (Kind::Counter, "etcd_debugging_lease_renewed_total", "The number of renewed leases seen by the leader."),
    (Kind::Counter, "etcd_debugging_lease_revoked_total", "The total number of revoked leases."),
    (Kind::Gauge, "etcd_debugging_mvcc_compact_revision", "The revision of the last compaction in store."),
    (Kind::Gauge, "etcd_debugging_mvcc_current_revision", "The current revision of store."),
    (Kind::Counter, "etcd_debugging_mvcc_db_compaction_keys_total", "Total number of db keys compacted."),
    (Kind::Gauge, COMPACTION_LAST, "The unix time of the last db compaction. Resets to 0 on start."),
    (
        Kind::Histogram(&doubling::<13>(1.0)),
        COMPACTION_PAUSE,
        "Bucketed histogram of db compaction pause duration.",
    ),
    (
        Kind::Histogram(&doubling::<14>(100.0)),
        COMPACTION_TOTAL,
        "Bucketed histogram of db compaction total duration.",
    ),
    (Kind::Counter, "etcd_debugging_mvcc_events_total", "Total number of events sent by this member."),
    (Kind::Gauge, "etcd_debugging_mvcc_keys_total", "Total number of keys."),
    (Kind::Gauge, "etcd_debugging_mvcc_slow_watcher_total", "Total number of unsynced slow watchers."),
    (
        Kind::Gauge,
        "etcd_debugging_mvcc_total_put_size_in_bytes",
        "The total size of put kv pairs seen by this member.",
    ),
    (Kind::Gauge, "etcd_debugging_mvcc_watch_stream_total", "Total number of watch streams."),
    (Kind::Gauge, "etcd_debugging_mvcc_watcher_total", "Total number of watchers."),
    (
        Kind::Gauge,
        "etcd_debugging_server_alarms",
        "Alarms for every member in cluster. 1 for 'server_id' label with current ID. 2 for 'alarm_type' label with type of this alarm",
    ),
    (Kind::Counter, "etcd_debugging_server_lease_expired_total", "The total number of expired leases."),
    (Kind::Histogram(DISK_BUCKETS), BACKEND_COMMIT, "The latency distributions of commit called by backend."),
    (Kind::Histogram(&doubling::<13>(0.1)), DEFRAG, "The latency distribution of backend defragmentation."),
    (
        Kind::Histogram(&doubling::<17>(0.01)),
        BACKEND_SNAPSHOT,
        "The latency distribution of backend snapshots.",
    ),
    (
        Kind::Gauge,
        DEFRAG_INFLIGHT,
        "Whether or not defrag is active on the member. 1 means active, 0 means not.",
    ),
    (Kind::Histogram(DISK_BUCKETS), WAL_FSYNC, "The latency distributions of fsync called by WAL."),
    (Kind::Gauge, "etcd_disk_wal_write_bytes_total", "Total number of bytes written in WAL."),
    (
        Kind::Gauge,
        "etcd_mvcc_db_total_size_in_bytes",
        "Total size of the underlying database physically allocated in bytes.",
    ),
    (
        Kind::Gauge,
        "etcd_mvcc_db_total_size_in_use_in_bytes",
        "Total size of the underlying database logically in use in bytes.",
    ),
    (Kind::Counter, "etcd_mvcc_delete_total", "Total number of deletes seen by this member."),
    (Kind::Counter, "etcd_mvcc_put_total", "Total number of puts seen by this member."),
    (Kind::Counter, "etcd_mvcc_range_total", "Total number of ranges seen by this member."),
    (Kind::Counter, "etcd_mvcc_txn_total", "Total number of txns seen by this member."),
    (
        Kind::Counter,
        "etcd_network_client_grpc_received_bytes_total",
        "The total number of bytes received from grpc clients.",
    ),
    (
        Kind::Counter,
        "etcd_network_client_grpc_sent_bytes_total",
        "The total number of bytes sent to grpc clients.",
    ),
    (
        Kind::Counter,
        "etcd_network_peer_received_bytes_total",
        "The total number of bytes received from peers.",
    ),
    (Kind::Counter, "etcd_network_peer_sent_bytes_total", "The total number of bytes sent to peers."),
    (Kind::Gauge, "etcd_server_has_leader", "Whether or not a leader exists. 1 is existence, 0 is not."),
    (Kind::Counter, "etcd_server_health_failures", "The total number of failed health checks"),
    (Kind::Counter, "etcd_server_health_success", "The total number of successful health checks"),
    (
        Kind::Gauge,
        "etcd_server_id",
        "Server or member ID in hexadecimal format. 1 for 'server_id' label with current ID.",
    ),
    (Kind::Gauge, "etcd_server_is_leader", "Whether or not this member is a leader. 1 if is, 0 otherwise."),
    (Kind::Gauge, "etcd_server_is_learner", "Whether or not this member is a learner. 1 if is, 0 otherwise."),
    (Kind::Counter, "etcd_server_leader_changes_seen_total", "The number of leader changes seen."),
    (Kind::Gauge, "etcd_server_proposals_applied_total", "The total number of consensus proposals applied."),
    (
        Kind::Gauge,
        "etcd_server_proposals_committed_total",
        "The total number of consensus proposals committed.",
    ),
    (Kind::Counter, "etcd_server_proposals_failed_total", "The total number of failed proposals seen."),
    (Kind::Gauge, "etcd_server_proposals_pending", "The current number of pending proposals to commit."),
    (Kind::Gauge, "etcd_server_quota_backend_bytes", "Current backend storage quota size in bytes."),
    (Kind::Counter, "etcd_server_read_indexes_failed_total", "The total number of failed read indexes seen."),
    (
        Kind::Counter,
        SLOW_APPLIES,
        "The total number of slow apply requests (likely overloaded from slow disk).",
    ),
    (
        Kind::Counter,
        "etcd_server_slow_read_indexes_total",
        "The total number of pending read indexes not in sync with leader's or timed out read index requests.",
    ),
    (
        Kind::Gauge,
        "etcd_server_version",
        "Which version is running. 1 for 'server_version' label with current version.",
    ),
    (Kind::Histogram(DISK_BUCKETS), SNAPSHOT_FSYNC, "The latency distributions of fsyncing .snap.db file"),
    (
        Kind::Histogram(&doubling::<10>(0.1)),
        SNAPSHOT_SAVE,
        "The total latency distributions of v3 snapshot save",
    ),
    (
        Kind::Counter,
        "grpc_server_handled_total",
        "Total number of RPCs completed on the server, regardless of success or failure.",
    ),
];

/// Returns the `grpc_type` label of a method.
fn call_type(method: &str) -> &'static str {
    match method {
        "Watch" | "LeaseKeepAlive" => "bidi_stream",
        "RangeStream" | "Snapshot" | "Observe" => "server_stream",
        _ => "unary",
    }
}

impl Metrics {
    /// Returns the number of completed calls of a gRPC method.
    pub(crate) fn handled_total(&self, method: &str) -> u64 {
        self.handled.borrow().iter().filter(|((_, name, _), _)| *name == method).map(|(_, n)| n).sum()
    }

    /// Copies the counters into `registry`.
    pub fn collect(&self, registry: &Registry) {
        for (name, counter) in [
            ("etcd_server_leader_changes_seen_total", &self.leader_changes),
            ("etcd_server_health_failures", &self.health_failures),
            ("etcd_server_health_success", &self.health_success),
            ("etcd_server_proposals_pending", &self.proposals_pending),
            ("etcd_server_proposals_failed_total", &self.proposals_failed),
            ("etcd_server_read_indexes_failed_total", &self.read_indexes_failed),
            ("etcd_server_slow_read_indexes_total", &self.slow_read_indexes),
            ("etcd_debugging_server_lease_expired_total", &self.lease_expired),
            ("etcd_debugging_lease_granted_total", &self.lease_granted),
            ("etcd_debugging_lease_revoked_total", &self.lease_revoked),
            ("etcd_debugging_lease_renewed_total", &self.lease_renewed),
            ("etcd_disk_wal_write_bytes_total", &self.wal_bytes),
            ("etcd_network_client_grpc_received_bytes_total", &self.client_received),
            ("etcd_network_client_grpc_sent_bytes_total", &self.client_sent),
        ] {
            registry.set(name, Labels::new(), counter.get() as f64);
        }
        for (name, label, peers) in [
            ("etcd_network_peer_sent_bytes_total", "To", &self.peer_sent),
            ("etcd_network_peer_received_bytes_total", "From", &self.peer_received),
        ] {
            for (id, n) in peers.borrow().iter() {
                registry.set(name, vec![(label, format!("{id:x}"))], *n as f64);
            }
        }
        for ((service, method, code), n) in self.handled.borrow().iter() {
            let labels = vec![
                ("grpc_code", code.to_string()),
                ("grpc_method", method.clone()),
                ("grpc_service", service.clone()),
                ("grpc_type", call_type(method).to_owned()),
            ];
            registry.set("grpc_server_handled_total", labels, *n as f64);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use core::time::Duration;

    #[test]
    fn histograms_and_counters_as_prometheus_text() {
        let (m, registry) = (Metrics::default(), registry());
        registry.observe_duration(WAL_FSYNC, vec![], Duration::from_micros(800));
        registry.observe_duration(WAL_FSYNC, vec![], Duration::from_micros(1500));
        m.leader_changes.inc();
        m.collect(&registry);
        let t = registry.render();
        assert!(t.contains(
            "# TYPE etcd_server_leader_changes_seen_total counter\netcd_server_leader_changes_seen_total 1\n"
        ));
        assert!(t.contains("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.001\"} 1\n"));
        assert!(t.contains("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.002\"} 2\n"));
        assert!(t.contains("etcd_disk_wal_fsync_duration_seconds_sum 0.0023\n"));
        assert!(t.contains("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"8.192\"} 2\n"));
    }
}
