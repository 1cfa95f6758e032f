//! What the user can do. Components call these functions instead of the host.

pub mod apply;
pub mod assignment;
pub mod changes;
pub mod cluster;
pub mod command;
pub mod edit;
pub mod encrypt;
pub mod files;
pub mod glossary;
pub mod hold;
pub mod lesson;
pub mod message_step;
pub mod open;
pub mod page;
pub mod present;
pub mod primary;
pub mod scenario;
pub mod snapshot;
pub mod step;
pub mod terminal;
pub mod upload;
