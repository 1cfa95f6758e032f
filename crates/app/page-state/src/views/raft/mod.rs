//! The state of the Raft view.

pub mod faults;
pub mod log;
pub mod quorum;
pub mod scenario;
