//! Drives sessions through the protocol, as the page does.

mod apiservers;
mod broken_cluster;
mod changes;
mod common;
mod database;
mod explanations;
mod fault_failures;
mod gateway;
mod guarantees;
mod guests;
mod histories;
mod hosts;
mod kms;
mod leader_crash;
mod metrics;
mod old_object;
mod operations;
mod outage;
mod picture;
mod protobuf_clients;
mod queries;
mod raft_view;
mod script;
mod senders;
mod share_link;
mod snapshot;
mod static_pods;
mod stepping;
mod storage_formats;
mod tamper;
mod versions;
mod watch_cache;
mod write_conflict;

/// As in the `etcdscope` command. The C library's allocator would take a sixth of the time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
