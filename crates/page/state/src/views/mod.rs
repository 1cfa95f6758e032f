//! The state and the calculations of each view, in a folder named as in `web/src/views`.

pub mod bytes;
pub mod changes;
pub mod encryption;
pub mod keys;
pub mod metrics;
pub mod overview;
pub mod presentation;
pub mod raft;
pub mod sizing;
pub mod storage;
pub mod watch_cache;
