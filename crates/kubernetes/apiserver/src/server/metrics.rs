//! The metric families behind `/metrics`, and the recording of request metrics.

use super::ApiServer;
use crate::endpoints::{APPLY, Call, HandlerDeps};
use metrics::Kind::{Counter, Gauge, Histogram};
use metrics::{Family, Labels, Registry};
use std::time::Duration;
use upstream::KUBERNETES;
use wire::etcdserverpb::StatusRequest;

const INFLIGHT: &str = "apiserver_current_inflight_requests";

const REQUEST_BUCKETS: &[f64] = &[
    0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1.0, 1.25, 1.5, 2.0, 3.0, 4.0, 5.0, 6.0, 8.0, 10.0, 15.0,
    20.0, 30.0, 45.0, 60.0,
];
const LEASE_BUCKETS: &[f64] = &[10.0, 50.0, 100.0, 500.0, 1000.0, 2500.0, 5000.0];
const WAIT_BUCKETS: &[f64] = &[0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1.0, 1.25, 1.5, 2.0, 3.0];
const INITIALIZATION_BUCKETS: &[f64] = &[0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0, 60.0, 180.0, 600.0];
const ARRIVAL_BUCKETS: &[f64] = &[60.0, 120.0, 240.0, 480.0, 960.0, 1920.0, 3840.0, 7680.0, 15360.0, 30720.0];
const KMS_BUCKETS: &[f64] = &[
    0.0001, 0.0002, 0.0004, 0.0008, 0.0016, 0.0032, 0.0064, 0.0128, 0.0256, 0.0512, 0.1024, 0.2048, 0.4096,
    0.8192, 1.6384, 3.2768, 6.5536, 13.1072, 26.2144, 52.4288,
];
const WATCH_SIZE_BUCKETS: &[f64] = &[1024.0, 2048.0, 4096.0, 8192.0, 16384.0, 32768.0, 65536.0, 131072.0];
const TRANSFORM_BUCKETS: &[f64] = &[
    5e-06, 1e-05, 2e-05, 4e-05, 8e-05, 0.00016, 0.00032, 0.00064, 0.00128, 0.00256, 0.00512, 0.01024,
    0.02048, 0.04096, 0.08192, 0.16384, 0.32768, 0.65536, 1.31072, 2.62144, 5.24288, 10.48576, 20.97152,
    41.94304, 83.88608,
];

#[rustfmt::skip]
const FAMILIES: &[Family] = &[
    (Gauge, INFLIGHT, "[STABLE] Requests in flight, by kind"),
    (Gauge, "apiserver_encryption_config_controller_automatic_reload_last_timestamp_seconds", "[ALPHA] Time of the last reload of the encryption configuration"),
    (Counter, "apiserver_encryption_config_controller_automatic_reloads_total", "[ALPHA] Reloads of the encryption configuration, by result"),
    (Gauge, "apiserver_encryption_config_controller_last_config_info", "[ALPHA] Hash of the active encryption configuration"),
    (Gauge, "apiserver_envelope_encryption_dek_cache_fill_percent", "[ALPHA] Fraction of the KMS v1 cache that is in use"),
    (Histogram(ARRIVAL_BUCKETS), "apiserver_envelope_encryption_dek_cache_inter_arrival_time_seconds", "[ALPHA] Time between KMS v1 transformations"),
    (Gauge, "apiserver_envelope_encryption_dek_source_cache_size", "[ALPHA] Decrypted KMS v2 seeds in the cache"),
    (Gauge, "apiserver_envelope_encryption_key_id_hash_last_timestamp_seconds", "[ALPHA] Time at which each key ID was last used"),
    (Gauge, "apiserver_envelope_encryption_key_id_hash_status_last_timestamp_seconds", "[ALPHA] Time at which Status last returned each key ID"),
    (Counter, "apiserver_envelope_encryption_key_id_hash_total", "[ALPHA] Uses of each key ID"),
    (Histogram(KMS_BUCKETS), "apiserver_envelope_encryption_kms_operations_latency_seconds", "[ALPHA] Latency of calls to KMS v2 plugins"),
    (Counter, "apiserver_init_events_total", "[ALPHA] Initial events examined for new watchers"),
    (Gauge, "apiserver_longrunning_requests", "[STABLE] Active long-running requests, such as watches"),
    (Histogram(REQUEST_BUCKETS), "apiserver_request_duration_seconds", "[STABLE] Request latency in seconds"),
    (Counter, "apiserver_request_total", "[STABLE] Requests, by verb, resource and response code"),
    (Gauge, "apiserver_resource_objects", "[ALPHA] Objects of each resource at the last count; -1 when counting failed"),
    (Gauge, "apiserver_resource_size_estimate_bytes", "[ALPHA] Estimated size in etcd of the objects of each resource; -1 when unknown"),
    (Histogram(TRANSFORM_BUCKETS), "apiserver_storage_data_key_generation_duration_seconds", "[ALPHA] Time to generate data encryption keys"),
    (Counter, "apiserver_storage_data_key_generation_failures_total", "[ALPHA] Data encryption keys that could not be generated"),
    (Counter, "apiserver_storage_decode_errors_total", "[ALPHA] Stored values that could not be decoded"),
    (Counter, "apiserver_storage_envelope_transformation_cache_misses_total", "[ALPHA] Data encryption keys that were not in the cache"),
    (Counter, "apiserver_storage_events_received_total", "[BETA] Events received from etcd's watches"),
    (Histogram(REQUEST_BUCKETS), "apiserver_storage_list_duration_seconds", "[ALPHA] Time to read and decode a list from etcd"),
    (Counter, "apiserver_storage_list_evaluated_objects_total", "[ALPHA] Objects tested against selectors in lists from etcd"),
    (Counter, "apiserver_storage_list_fetched_objects_total", "[ALPHA] Objects read from etcd or the watch cache for lists"),
    (Counter, "apiserver_storage_list_returned_objects_total", "[ALPHA] Objects returned by lists"),
    (Counter, "apiserver_storage_list_total", "[ALPHA] Lists served from etcd or the watch cache"),
    (Gauge, "apiserver_storage_size_bytes", "[STABLE] Size of etcd's database file"),
    (Histogram(TRANSFORM_BUCKETS), "apiserver_storage_transformation_duration_seconds", "[ALPHA] Latency of successful transformations in seconds"),
    (Counter, "apiserver_storage_transformation_operations_total", "[ALPHA] Transformations of stored values"),
    (Counter, "apiserver_terminated_watchers_total", "[ALPHA] Watchers closed because they fell behind"),
    (Counter, "apiserver_watch_cache_consistent_read_total", "[ALPHA] Consistent lists tried from the watch cache"),
    (Counter, "apiserver_watch_cache_events_dispatched_total", "[ALPHA] Events dispatched to watchers"),
    (Counter, "apiserver_watch_cache_events_received_total", "[ALPHA] Events added to the watch cache"),
    (Histogram(INITIALIZATION_BUCKETS), "apiserver_watch_cache_initialization_duration_seconds", "[ALPHA] Time to fill a watch cache"),
    (Counter, "apiserver_watch_cache_initialization_errors_total", "[ALPHA] Watch cache initializations that failed"),
    (Counter, "apiserver_watch_cache_initializations_total", "[ALPHA] Watch cache initializations"),
    (Histogram(WAIT_BUCKETS), "apiserver_watch_cache_read_wait_seconds", "[ALPHA] Time that reads waited for the cache to be fresh"),
    (Gauge, "apiserver_watch_cache_resource_version", "[ALPHA] resourceVersion of the watch cache, modulo 10^15"),
    (Histogram(WATCH_SIZE_BUCKETS), "apiserver_watch_events_sizes", "[ALPHA] Size of events sent to clients"),
    (Counter, "apiserver_watch_events_total", "[ALPHA] Events sent to clients"),
    (Counter, "etcd_bookmark_total", "[ALPHA] Progress notifications received from etcd"),
    (Histogram(LEASE_BUCKETS), "etcd_lease_object_counts", "[ALPHA] Objects attached to a lease when it is replaced"),
    (Histogram(REQUEST_BUCKETS), "etcd_request_duration_seconds", "[ALPHA] Latency of etcd requests in seconds"),
    (Counter, "etcd_request_errors_total", "[ALPHA] Requests to etcd that failed"),
    (Counter, "etcd_requests_total", "[ALPHA] Requests to etcd"),
    (Gauge, "kubernetes_build_info", "[ALPHA] Version of this build"),
    (Gauge, "watch_cache_capacity", "[ALPHA] Events that a watch cache keeps"),
    (Counter, "watch_cache_capacity_decrease_total", "[ALPHA] Times a watch cache shrank"),
    (Counter, "watch_cache_capacity_increase_total", "[ALPHA] Times a watch cache grew"),
];

/// Families that are reported as zero before their first update.
const UNLABELLED: [&str; 5] = [
    "apiserver_envelope_encryption_dek_cache_fill_percent",
    "apiserver_storage_data_key_generation_duration_seconds",
    "apiserver_storage_data_key_generation_failures_total",
    "apiserver_storage_envelope_transformation_cache_misses_total",
    "etcd_lease_object_counts",
];

fn build_info() -> Labels {
    let labels = [
        ("build_date", "1970-01-01T00:00:00Z"),
        ("compiler", "gc"),
        ("git_commit", ""),
        ("git_tree_state", "clean"),
        ("git_version", &format!("v{KUBERNETES}")),
        ("go_version", ""),
        ("major", &KUBERNETES.major.to_string()),
        ("minor", &KUBERNETES.minor.to_string()),
        ("platform", "linux/amd64"),
    ];
    labels.map(|(name, value)| (name, value.to_owned())).into()
}

pub(super) fn new_registry() -> Registry {
    let registry = Registry::new(FAMILIES);
    for name in UNLABELLED {
        registry.init(name);
    }
    for kind in ["mutating", "readOnly"] {
        registry.set(INFLIGHT, vec![("request_kind", kind.to_owned())], 0.0);
    }
    registry.set("kubernetes_build_info", build_info(), 1.0);
    registry
}

/// Renders `/metrics`. The size of the database is requested from etcd each time, and omitted on failure.
pub(super) async fn scrape(deps: &HandlerDeps) -> String {
    const SIZE: &str = "apiserver_storage_size_bytes";
    let metrics = &deps.env.metrics;
    match deps.etcd.with_timeout(Duration::from_secs(1)).status(None, StatusRequest {}).await {
        Ok(status) => metrics.set(SIZE, vec![("storage_cluster_id", "etcd-0".into())], status.db_size as f64),
        Err(_) => metrics.reset(SIZE),
    }
    metrics.render()
}

impl ApiServer {
    pub(super) fn count_inflight(&self, mutating: bool, long_running: bool, by: i64) {
        if long_running {
            return;
        }
        let kind = if mutating { "mutating" } else { "readOnly" };
        self.deps.env.metrics.add(INFLIGHT, vec![("request_kind", kind.to_owned())], by as f64);
    }

    pub(super) fn count_request(&self, call: &Call, code: u16, took: Duration) {
        let info = &call.info;
        let verb = match info.verb.as_str() {
            "create" => "POST",
            "update" => "PUT",
            "patch" if call.req.header("content-type") == Some(APPLY) => "apply",
            v => v,
        }
        .to_uppercase();
        let scope = match (info.name.is_empty() && info.verb != "create", info.namespace.is_empty()) {
            (false, _) => "resource",
            (true, false) => "namespace",
            (true, true) if info.is_resource => "cluster",
            _ => "",
        };
        let dry = call.query.text("dryRun").to_owned();
        let mut labels = vec![
            ("code", code.to_string()),
            ("component", "apiserver".to_owned()),
            ("dry_run", dry),
            ("group", info.group.clone()),
            ("resource", info.resource.clone()),
            ("scope", scope.to_owned()),
            ("subresource", if info.is_resource { info.subresource.clone() } else { info.path.clone() }),
            ("verb", verb),
            ("version", info.version.clone()),
        ];
        self.deps.env.metrics.inc("apiserver_request_total", &labels);
        labels.remove(0);
        if !info.long_running() {
            self.deps.env.metrics.observe_duration("apiserver_request_duration_seconds", labels, took);
        }
    }
}
