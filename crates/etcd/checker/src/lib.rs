//! Correctness checks for a simulated etcd cluster, based on client histories and member status.
//!
//! - [`linearizability`]: checks a concurrent history against a sequential [`Model`], such as [`Register`].
//! - [`history`]: records client operations and checks their revisions.
//! - [`watch`]: checks that watch events are ordered, unique, reliable and atomic.
//! - [`raft`]: checks Raft's safety properties.
//! - [`replicas`]: checks that the members' stores are identical.

#![warn(missing_docs)]

pub mod history;
pub mod linearizability;
pub mod raft;
mod register;
pub mod replicas;
pub mod watch;

pub use linearizability::{Model, Operation, Verdict};
pub use register::{Register, RegisterInput, RegisterOutput};
