//! The title and description of each metric that has a chart.

use crate::{Msg, T, msg};

/// Returns the title of a metric's chart, or `name` if it has no chart.
pub fn title(t: T, name: &str) -> &str {
    texts(name).map_or(name, |(title, _)| t.s(title))
}

/// Describes a metric, if it has a chart.
pub fn about(t: T, name: &str) -> Option<&'static str> {
    texts(name).map(|(_, about)| t.s(about))
}

fn texts(name: &str) -> Option<(Msg, Msg)> {
    Some(match name {
        "apiserver_cache_list_total" => {
            (msg::METRIC_APISERVER_CACHE_LIST_TOTAL, msg::METRIC_APISERVER_CACHE_LIST_TOTAL_ABOUT)
        }
        "apiserver_longrunning_requests" => {
            (msg::METRIC_APISERVER_LONGRUNNING_REQUESTS, msg::METRIC_APISERVER_LONGRUNNING_REQUESTS_ABOUT)
        }
        "apiserver_request_duration_seconds" => (
            msg::METRIC_APISERVER_REQUEST_DURATION_SECONDS,
            msg::METRIC_APISERVER_REQUEST_DURATION_SECONDS_ABOUT,
        ),
        "apiserver_request_total" => {
            (msg::METRIC_APISERVER_REQUEST_TOTAL, msg::METRIC_APISERVER_REQUEST_TOTAL_ABOUT)
        }
        "apiserver_resource_objects" => {
            (msg::METRIC_APISERVER_RESOURCE_OBJECTS, msg::METRIC_APISERVER_RESOURCE_OBJECTS_ABOUT)
        }
        "apiserver_storage_list_fetched_objects_total" => (
            msg::METRIC_APISERVER_STORAGE_LIST_FETCHED_OBJECTS_TOTAL,
            msg::METRIC_APISERVER_STORAGE_LIST_FETCHED_OBJECTS_TOTAL_ABOUT,
        ),
        "apiserver_storage_list_total" => {
            (msg::METRIC_APISERVER_STORAGE_LIST_TOTAL, msg::METRIC_APISERVER_STORAGE_LIST_TOTAL_ABOUT)
        }
        "apiserver_storage_size_bytes" => {
            (msg::METRIC_APISERVER_STORAGE_SIZE_BYTES, msg::METRIC_APISERVER_STORAGE_SIZE_BYTES_ABOUT)
        }
        "apiserver_storage_transformation_operations_total" => (
            msg::METRIC_APISERVER_STORAGE_TRANSFORMATION_OPERATIONS_TOTAL,
            msg::METRIC_APISERVER_STORAGE_TRANSFORMATION_OPERATIONS_TOTAL_ABOUT,
        ),
        "apiserver_watch_events_total" => {
            (msg::METRIC_APISERVER_WATCH_EVENTS_TOTAL, msg::METRIC_APISERVER_WATCH_EVENTS_TOTAL_ABOUT)
        }
        "etcd_debugging_mvcc_db_compaction_keys_total" => (
            msg::METRIC_ETCD_DEBUGGING_MVCC_DB_COMPACTION_KEYS_TOTAL,
            msg::METRIC_ETCD_DEBUGGING_MVCC_DB_COMPACTION_KEYS_TOTAL_ABOUT,
        ),
        "etcd_debugging_mvcc_events_total" => {
            (msg::METRIC_ETCD_DEBUGGING_MVCC_EVENTS_TOTAL, msg::METRIC_ETCD_DEBUGGING_MVCC_EVENTS_TOTAL_ABOUT)
        }
        "etcd_debugging_mvcc_keys_total" => {
            (msg::METRIC_ETCD_DEBUGGING_MVCC_KEYS_TOTAL, msg::METRIC_ETCD_DEBUGGING_MVCC_KEYS_TOTAL_ABOUT)
        }
        "etcd_debugging_mvcc_watcher_total" => (
            msg::METRIC_ETCD_DEBUGGING_MVCC_WATCHER_TOTAL,
            msg::METRIC_ETCD_DEBUGGING_MVCC_WATCHER_TOTAL_ABOUT,
        ),
        "etcd_disk_backend_commit_duration_seconds" => (
            msg::METRIC_ETCD_DISK_BACKEND_COMMIT_DURATION_SECONDS,
            msg::METRIC_ETCD_DISK_BACKEND_COMMIT_DURATION_SECONDS_ABOUT,
        ),
        "etcd_disk_backend_defrag_duration_seconds" => (
            msg::METRIC_ETCD_DISK_BACKEND_DEFRAG_DURATION_SECONDS,
            msg::METRIC_ETCD_DISK_BACKEND_DEFRAG_DURATION_SECONDS_ABOUT,
        ),
        "etcd_disk_wal_fsync_duration_seconds" => (
            msg::METRIC_ETCD_DISK_WAL_FSYNC_DURATION_SECONDS,
            msg::METRIC_ETCD_DISK_WAL_FSYNC_DURATION_SECONDS_ABOUT,
        ),
        "etcd_mvcc_db_total_size_in_bytes" => {
            (msg::METRIC_ETCD_MVCC_DB_TOTAL_SIZE_IN_BYTES, msg::METRIC_ETCD_MVCC_DB_TOTAL_SIZE_IN_BYTES_ABOUT)
        }
        "etcd_mvcc_db_total_size_in_use_in_bytes" => (
            msg::METRIC_ETCD_MVCC_DB_TOTAL_SIZE_IN_USE_IN_BYTES,
            msg::METRIC_ETCD_MVCC_DB_TOTAL_SIZE_IN_USE_IN_BYTES_ABOUT,
        ),
        "etcd_network_client_grpc_sent_bytes_total" => (
            msg::METRIC_ETCD_NETWORK_CLIENT_GRPC_SENT_BYTES_TOTAL,
            msg::METRIC_ETCD_NETWORK_CLIENT_GRPC_SENT_BYTES_TOTAL_ABOUT,
        ),
        "etcd_request_duration_seconds" => {
            (msg::METRIC_ETCD_REQUEST_DURATION_SECONDS, msg::METRIC_ETCD_REQUEST_DURATION_SECONDS_ABOUT)
        }
        "etcd_request_errors_total" => {
            (msg::METRIC_ETCD_REQUEST_ERRORS_TOTAL, msg::METRIC_ETCD_REQUEST_ERRORS_TOTAL_ABOUT)
        }
        "etcd_requests_total" => (msg::METRIC_ETCD_REQUESTS_TOTAL, msg::METRIC_ETCD_REQUESTS_TOTAL_ABOUT),
        "etcd_server_is_leader" => {
            (msg::METRIC_ETCD_SERVER_IS_LEADER, msg::METRIC_ETCD_SERVER_IS_LEADER_ABOUT)
        }
        "etcd_server_leader_changes_seen_total" => (
            msg::METRIC_ETCD_SERVER_LEADER_CHANGES_SEEN_TOTAL,
            msg::METRIC_ETCD_SERVER_LEADER_CHANGES_SEEN_TOTAL_ABOUT,
        ),
        "etcd_server_proposals_committed_total" => (
            msg::METRIC_ETCD_SERVER_PROPOSALS_COMMITTED_TOTAL,
            msg::METRIC_ETCD_SERVER_PROPOSALS_COMMITTED_TOTAL_ABOUT,
        ),
        "etcd_server_slow_apply_total" => {
            (msg::METRIC_ETCD_SERVER_SLOW_APPLY_TOTAL, msg::METRIC_ETCD_SERVER_SLOW_APPLY_TOTAL_ABOUT)
        }
        _ => return None,
    })
}

#[test]
fn every_chart_has_its_texts() {
    for metric in protocol::query::metrics::METRICS {
        assert!(texts(metric.name).is_some(), "add {} to `texts`", metric.name);
    }
}
