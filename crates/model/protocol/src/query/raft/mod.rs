//! The members' logs, and the messages between them.

mod messages;
mod replication;

pub use messages::*;
pub use replication::*;
