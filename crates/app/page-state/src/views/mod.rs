//! The state of each view, in a folder named as in `web/src/views`.

pub mod bytes;
pub mod changes;
pub mod encryption;
pub mod keys;
pub mod overview;
pub mod raft;
pub mod sizing;
pub mod storage;
pub mod watch_cache;
