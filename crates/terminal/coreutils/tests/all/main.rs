//! Runs scripts in a simulated shell that has these tools.

mod commands;
mod common;
mod date;
mod golden;
mod jq;
