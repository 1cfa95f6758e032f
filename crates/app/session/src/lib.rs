//! Drives a cluster interactively: applies inputs, steps virtual time, and evaluates the page's queries.
//!
//! ```text
//!              ┌─ Input ─▶ Terminals, FaultInjector ─▶ World ─▶ Saver
//!   Command ───┼─ Run ───▶ Stepper ──────────────────▶   │
//!              └─ View ──▶ Subscriptions ◀── queries ◀───┘
//!                               └─▶ Outbox ─▶ Event
//! ```
//!
//! A session is a function of its configuration and its [`input_log`], which is all that a [`share_link`] holds.

#![warn(missing_docs)]

mod command_log;
mod faults;
mod gateway;
mod guarantees;
pub mod input_log;
mod otlp;
mod outbox;
mod probe;
mod queries;
mod saver;
mod session;
pub mod share_link;
mod snapshot;
mod stepper;
mod subscriptions;
mod tamper;
mod terminals;
mod trace_eviction;

pub use cluster::upgrade;
pub use command_log::{CommandLog, CommandRecord};
pub use otlp::traces_data;
pub use probe::{ApiServerState, MemberState, NO_MEMBER, Probe, RangeSummary, RequestSummary, StoredKey};
pub use queries::shell_completion::complete;
pub use session::Session;
pub use snapshot::SnapshotSession;
