//! The members' logs, and the messages between them.

mod exchanges;
mod messages;
mod replication;
pub mod state;

pub(crate) use messages::lost;
pub use messages::{hold_rules, messages};
pub use replication::replication;
