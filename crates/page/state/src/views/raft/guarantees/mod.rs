//! The Raft view's Guarantees tool.

pub mod timeline;
