//! The members' logs, and the messages between them.

mod messages;
mod replication;
mod situation;

pub use messages::*;
pub use replication::*;
pub use situation::*;
