//! Drives sessions through the protocol, as the page does.

mod common;
mod leader_crash;
mod queries;
mod script;
mod stepping;
mod write_conflict;
