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
pub mod input_log;
mod otlp;
mod outbox;
mod probe;
mod queries;
mod saver;
mod script;
mod session;
pub mod share_link;
mod stepper;
mod store;
mod subscriptions;
mod terminals;
mod trace_eviction;

pub use command_log::{CommandLog, CommandRecord};
pub use otlp::traces_data;
pub use probe::{Asked, Fact, Probe, Role, Stored};
pub use script::run_script;
pub use session::Session;

use sim::Stage;

/// Names of all stages as the page and lessons write them.
pub fn stage_names() -> impl Iterator<Item = String> {
    Stage::ALL.into_iter().map(kebab)
}

/// A stage by its name in kebab-case, as the page writes it.
fn stage_named(name: &str) -> Option<Stage> {
    Stage::ALL.into_iter().find(|s| kebab(*s) == name)
}

/// A stage's name as the page writes it.
fn kebab(s: Stage) -> String {
    match s {
        Stage::Watcher => "watcher".to_owned(),
        s => s.name().to_lowercase().replace(' ', "-"),
    }
}
