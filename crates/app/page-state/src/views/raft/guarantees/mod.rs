//! The Raft view's Guarantees tab.

pub mod timeline;
