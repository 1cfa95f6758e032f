//! An etcd member (raft, mvcc, disk), the cluster and its client API.
//!
//! ```text
//!   client ── gRPC frames ──▶ server ── InternalRaftRequest ──▶ raft ── raftpb packets ──▶ other members
//!                               ▲                                │ entries, hard state ──▶ wal (fsync)
//!                               └──── wait registry ◀── apply ◀──┘ committed entries
//!                                                        └──▶ mvcc ──▶ backend (every 100 ms or 10,000 operations)
//! ```
//!
//! Nothing here knows a real clock, socket or file: time, randomness, network and disks are [`sim`]'s.

#![warn(missing_docs)]

mod api;
mod auth;
pub mod backend;
mod cluster;
mod config;
mod flags;
pub mod id;
mod member;
mod membership;
pub mod metrics;
mod notify;
mod snapshot;
mod standalone;
pub mod wal;

pub use cluster::{Cluster, UnknownPeerUrl};
pub use config::{ClusterConfig, QUOTA_BACKEND_BYTES, Retention};
pub use member::{CLUSTER_VERSION, EntryView, FollowerView, LogLine, MemberStatus, VERSION};
pub use snapshot::{SnapshotStatus, hash_of};
pub use standalone::{Alone, Running};
