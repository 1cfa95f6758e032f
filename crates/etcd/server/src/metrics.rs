//! A member's Prometheus metrics, with etcd's names and help texts.

use core::cell::{Cell, RefCell};
use core::fmt::Write;
use core::time::Duration;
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

/// Durations in buckets of 0.001 s × 2ⁿ, 14 of them, as etcd has them for its disks.
#[derive(Default)]
pub struct Histogram {
    buckets: RefCell<[u64; 14]>,
    count: Cell<u64>,
    nanos: Cell<u64>,
}

impl Histogram {
    /// Notes one duration.
    pub fn observe(&self, d: Duration) {
        let nanos = u64::try_from(d.as_nanos()).unwrap_or(u64::MAX);
        for (i, b) in self.buckets.borrow_mut().iter_mut().enumerate() {
            *b += u64::from(nanos <= 1_000_000 << i);
        }
        self.count.set(self.count.get() + 1);
        self.nanos.set(self.nanos.get().saturating_add(nanos));
    }

    /// Seconds, and how many durations they are.
    pub(crate) fn total(&self) -> (f64, u64) {
        (self.nanos.get() as f64 / 1e9, self.count.get())
    }

    fn write(&self, out: &mut String, name: &str) {
        for (i, b) in self.buckets.borrow().iter().enumerate() {
            let le = seconds(1_000_000 << i);
            let _ = writeln!(out, "{name}_bucket{{le=\"{le}\"}} {b}"); // strings take writes
        }
        let (n, sum) = (self.count.get(), seconds(self.nanos.get()));
        let _ = writeln!(out, "{name}_bucket{{le=\"+Inf\"}} {n}\n{name}_sum {sum}\n{name}_count {n}");
    }
}

/// Nanoseconds as decimal seconds without trailing zeros.
fn seconds(nanos: u64) -> String {
    let text = format!("{}.{:09}", nanos / 1_000_000_000, nanos % 1_000_000_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// The metrics that the UI charts. Histograms are given as (sum in seconds, count).
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Figures {
    /// `etcd_server_proposals_committed_total`
    pub committed: u64,
    /// `etcd_disk_wal_fsync_duration_seconds`
    pub wal_fsync: (f64, u64),
    /// `etcd_disk_backend_commit_duration_seconds`
    pub backend_commit: (f64, u64),
    /// `etcd_mvcc_db_total_size_in_bytes`
    pub db_size: u64,
}

/// A member's counters since it last started.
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
    pub(crate) wal_fsync: Histogram,
    pub(crate) wal_bytes: Counter,
    pub(crate) backend_commit: Histogram,
    pub(crate) client_received: Counter,
    pub(crate) client_sent: Counter,
    pub(crate) peer_sent: RefCell<BTreeMap<u64, u64>>,
    pub(crate) peer_received: RefCell<BTreeMap<u64, u64>>,
    pub(crate) handled: RefCell<BTreeMap<(String, String, &'static str), u64>>,
}

/// Name, type and help text of each metric family, sorted by name.
const FAMILIES: &[(&str, &str, &str)] = &[
    (
        "etcd_cluster_version",
        "gauge",
        "Which version is running. 1 for 'cluster_version' label with current cluster version",
    ),
    ("etcd_debugging_auth_revision", "gauge", "The current revision of auth store."),
    ("etcd_debugging_lease_granted_total", "counter", "The total number of granted leases."),
    ("etcd_debugging_lease_renewed_total", "counter", "The number of renewed leases seen by the leader."),
    ("etcd_debugging_lease_revoked_total", "counter", "The total number of revoked leases."),
    ("etcd_debugging_mvcc_compact_revision", "gauge", "The revision of the last compaction in store."),
    ("etcd_debugging_mvcc_current_revision", "gauge", "The current revision of store."),
    ("etcd_debugging_mvcc_db_compaction_keys_total", "counter", "Total number of db keys compacted."),
    ("etcd_debugging_mvcc_events_total", "counter", "Total number of events sent by this member."),
    ("etcd_debugging_mvcc_keys_total", "gauge", "Total number of keys."),
    ("etcd_debugging_mvcc_slow_watcher_total", "gauge", "Total number of unsynced slow watchers."),
    (
        "etcd_debugging_mvcc_total_put_size_in_bytes",
        "gauge",
        "The total size of put kv pairs seen by this member.",
    ),
    ("etcd_debugging_mvcc_watch_stream_total", "gauge", "Total number of watch streams."),
    ("etcd_debugging_mvcc_watcher_total", "gauge", "Total number of watchers."),
    (
        "etcd_debugging_server_alarms",
        "gauge",
        "Alarms for every member in cluster. 1 for 'server_id' label with current ID. 2 for 'alarm_type' label with type of this alarm",
    ),
    ("etcd_debugging_server_lease_expired_total", "counter", "The total number of expired leases."),
    (
        "etcd_disk_backend_commit_duration_seconds",
        "histogram",
        "The latency distributions of commit called by backend.",
    ),
    (
        "etcd_disk_wal_fsync_duration_seconds",
        "histogram",
        "The latency distributions of fsync called by WAL.",
    ),
    ("etcd_disk_wal_write_bytes_total", "gauge", "Total number of bytes written in WAL."),
    (
        "etcd_mvcc_db_total_size_in_bytes",
        "gauge",
        "Total size of the underlying database physically allocated in bytes.",
    ),
    (
        "etcd_mvcc_db_total_size_in_use_in_bytes",
        "gauge",
        "Total size of the underlying database logically in use in bytes.",
    ),
    ("etcd_mvcc_delete_total", "counter", "Total number of deletes seen by this member."),
    ("etcd_mvcc_put_total", "counter", "Total number of puts seen by this member."),
    ("etcd_mvcc_range_total", "counter", "Total number of ranges seen by this member."),
    ("etcd_mvcc_txn_total", "counter", "Total number of txns seen by this member."),
    (
        "etcd_network_client_grpc_received_bytes_total",
        "counter",
        "The total number of bytes received from grpc clients.",
    ),
    (
        "etcd_network_client_grpc_sent_bytes_total",
        "counter",
        "The total number of bytes sent to grpc clients.",
    ),
    ("etcd_network_peer_received_bytes_total", "counter", "The total number of bytes received from peers."),
    ("etcd_network_peer_sent_bytes_total", "counter", "The total number of bytes sent to peers."),
    ("etcd_server_has_leader", "gauge", "Whether or not a leader exists. 1 is existence, 0 is not."),
    ("etcd_server_health_failures", "counter", "The total number of failed health checks"),
    ("etcd_server_health_success", "counter", "The total number of successful health checks"),
    (
        "etcd_server_id",
        "gauge",
        "Server or member ID in hexadecimal format. 1 for 'server_id' label with current ID.",
    ),
    ("etcd_server_is_leader", "gauge", "Whether or not this member is a leader. 1 if is, 0 otherwise."),
    ("etcd_server_is_learner", "gauge", "Whether or not this member is a learner. 1 if is, 0 otherwise."),
    ("etcd_server_leader_changes_seen_total", "counter", "The number of leader changes seen."),
    ("etcd_server_proposals_applied_total", "gauge", "The total number of consensus proposals applied."),
    ("etcd_server_proposals_committed_total", "gauge", "The total number of consensus proposals committed."),
    ("etcd_server_proposals_failed_total", "counter", "The total number of failed proposals seen."),
    ("etcd_server_proposals_pending", "gauge", "The current number of pending proposals to commit."),
    ("etcd_server_quota_backend_bytes", "gauge", "Current backend storage quota size in bytes."),
    ("etcd_server_read_indexes_failed_total", "counter", "The total number of failed read indexes seen."),
    (
        "etcd_server_slow_read_indexes_total",
        "counter",
        "The total number of pending read indexes not in sync with leader's or timed out read index requests.",
    ),
    (
        "etcd_server_version",
        "gauge",
        "Which version is running. 1 for 'server_version' label with current version.",
    ),
    (
        "grpc_server_handled_total",
        "counter",
        "Total number of RPCs completed on the server, regardless of success or failure.",
    ),
];

/// One level or count: name, labels as Prometheus writes them with braces (or nothing), value.
pub struct Sample(pub &'static str, pub String, pub i64);

/// As Go writes a float: from a million on with an exponent.
fn number(n: i64) -> String {
    if n.unsigned_abs() < 1_000_000 {
        return n.to_string();
    }
    let text = format!("{:e}", n as f64);
    text.split_once('e').map_or(text.clone(), |(digits, exponent)| format!("{digits}e+{exponent:0>2}"))
}

/// Returns the `grpc_type` label of a method.
fn call_type(method: &str) -> &'static str {
    match method {
        "Watch" | "LeaseKeepAlive" => "bidi_stream",
        "Snapshot" | "Observe" => "server_stream",
        _ => "unary",
    }
}

impl Metrics {
    /// Prometheus text: the samples given, and what was counted here, ordered by name.
    pub fn text(&self, mut all: Vec<Sample>) -> String {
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
            all.push(Sample(name, String::new(), counter.get() as i64));
        }
        for (name, label, peers) in [
            ("etcd_network_peer_sent_bytes_total", "To", &self.peer_sent),
            ("etcd_network_peer_received_bytes_total", "From", &self.peer_received),
        ] {
            let peers = peers.borrow();
            all.extend(
                peers.iter().map(|(id, n)| Sample(name, format!("{{{label}=\"{id:x}\"}}"), *n as i64)),
            );
        }
        for ((service, method, code), n) in self.handled.borrow().iter() {
            let labels = format!(
                "{{grpc_code=\"{code}\",grpc_method=\"{method}\",grpc_service=\"{service}\",grpc_type=\"{}\"}}",
                call_type(method)
            );
            all.push(Sample("grpc_server_handled_total", labels, *n as i64));
        }
        let mut out = String::new();
        for (name, kind, help) in FAMILIES {
            let histogram = match *name {
                "etcd_disk_backend_commit_duration_seconds" => Some(&self.backend_commit),
                "etcd_disk_wal_fsync_duration_seconds" => Some(&self.wal_fsync),
                _ => None,
            };
            let mut samples: Vec<&Sample> = all.iter().filter(|s| s.0 == *name).collect();
            if samples.is_empty() && histogram.is_none() {
                continue;
            }
            let _ = writeln!(out, "# HELP {name} {help}\n# TYPE {name} {kind}"); // strings take writes
            samples.sort_by(|a, b| a.1.cmp(&b.1));
            for Sample(_, labels, value) in samples {
                let _ = writeln!(out, "{name}{labels} {}", number(*value));
            }
            if let Some(h) = histogram {
                h.write(&mut out, name);
            }
        }
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn histograms_and_counters_as_prometheus_text() {
        let m = Metrics::default();
        m.wal_fsync.observe(Duration::from_micros(800));
        m.wal_fsync.observe(Duration::from_micros(1500));
        m.leader_changes.inc();
        let t = m.text(vec![]);
        assert!(t.contains(
            "# TYPE etcd_server_leader_changes_seen_total counter\netcd_server_leader_changes_seen_total 1\n"
        ));
        assert!(t.contains("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.001\"} 1\n"));
        assert!(t.contains("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.002\"} 2\n"));
        assert!(t.contains("etcd_disk_wal_fsync_duration_seconds_sum 0.0023\n"));
        assert_eq!([number(999_999), number(16_777_216)], ["999999", "1.6777216e+07"]);
        assert!(t.contains("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"8.192\"} 2\n"));
    }
}
