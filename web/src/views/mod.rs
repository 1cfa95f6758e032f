//! The views, one module per tab.

pub mod bytes;
pub mod encryption;
pub mod keys;
pub mod metrics;
pub mod overview;
pub mod raft;
pub mod watch_cache;
