//! The etcd server: combines [`raft`], [`mvcc`] and a write-ahead log behind etcd's gRPC and HTTP APIs.
//!
//! ```text
//!   client ── gRPC frames ──▶ server ── InternalRaftRequest ──▶ raft ── raftpb packets ──▶ other members
//!                               ▲                                │ entries, hard state ──▶ wal (fsync)
//!                               └──── wait registry ◀── apply ◀──┘ committed entries
//!                                                        └──▶ mvcc ──▶ backend (every 100 ms or 10,000 operations)
//! ```
//!
//! [`Cluster`] starts and controls the members, each with its own [`MemberConfig`]. A member recovers its state in
//! `member/bootstrap.rs` and reaches its peers through `transport.rs`. A write passes through `api/kv.rs`,
//! `member/propose.rs`, `member/raft_loop.rs`, `member/apply.rs` and `member/backend_loop.rs`. A linearizable read
//! waits in `member/read_index.rs`, and `member/shutdown.rs` handles SIGTERM. Time, randomness, network and disks come
//! from [`sim`].

#![warn(missing_docs)]

mod api;
mod auth;
pub mod backend;
mod certificates;
mod cluster;
mod cluster_config;
mod config;
mod exit;
mod flags;
pub mod id;
mod initial_cluster;
mod member;
mod membership;
pub mod metrics;
mod notify;
pub mod restore;
mod snap;
mod snapshot;
mod transport;
pub mod wal;

pub use cluster::Cluster;
pub use cluster_config::ClusterConfig;
pub use config::{ConfigError, MemberConfig, QUOTA_BACKEND_BYTES, Retention};
pub use exit::ExitReason;
pub use flags::{Flags, successor, usage};
pub use initial_cluster::InitialClusterError;
pub use member::{EntryView, FollowerView, LogLine, MemberEvent, MemberStatus, ShutdownSignal};
pub use membership::{MemberInfo, Membership};
pub use snapshot::{SnapshotError, SnapshotStatus, hash_kv};
