//! The state of the components that belong to no single view.

pub mod api_server;
pub mod connection;
pub mod documents;
pub mod files;
pub mod lesson;
pub mod notice;
pub mod snapshot;
