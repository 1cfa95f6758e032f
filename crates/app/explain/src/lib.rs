//! Derives what the page says about a request from its trace, on demand.
//!
//! ```text
//!   TraceRecord ─▶ steps ─▶ Walk ─┬─▶ outcome
//!                                 ├─▶ one summary for each phase ─▶ Explanation ─▶ i18n ─▶ page, `run --explain`
//!                                 └─▶ messages
//! ```
//!
//! The modules form layers. Each uses only its own layer and those before it:
//!
//! 1. Values and the cluster's state: [`diff`], [`compare`], [`change`], [`store`], [`source`], `context`.
//! 2. What a trace has recorded: [`request_trace`], `spans`, `ending`, [`payload`], [`provenance`], [`stage_source`].
//! 3. Its order: `phases`, [`steps`], `walk`.
//! 4. The parts of an explanation: `subject`, `call`, `conditions`, [`fate`], [`merge`], `summary`, `outcome`,
//!    `messages`.
//! 5. The whole: `explanation` for a [`request`], and [`command`] for the command that sent it.
//! 6. [`views`], with a module for each view, which reads what it shows from all of these.
//!
//! Nothing here changes the cluster. The replay of the recorded scripts checks every explanation against the
//! response, the store and the Raft logs.
//!
//! The diagram, the phone layout, the screen-reader text and `etcdscope run --explain` all read this one model, so they
//! cannot disagree.

#![warn(missing_docs)]

mod call;
pub mod change;
pub mod command;
pub mod compare;
mod conditions;
mod context;
pub mod diff;
mod ending;
mod explanation;
pub mod fate;
pub mod merge;
mod messages;
mod outcome;
pub mod payload;
mod phases;
pub mod provenance;
pub mod request_trace;
pub mod source;
mod spans;
pub mod stage_source;
pub mod steps;
pub mod store;
mod subject;
mod summary;
pub mod views;
mod walk;

pub use context::Context;
pub use explanation::request;
pub use subject::request_key;

use cluster::World;
use sim::TraceRecord;

/// Runs the cluster for a second of virtual time, so that the watch events and the backend commit that follow a
/// response have happened.
pub fn settle(world: &World) {
    let sim = world.sim();
    let deadline = sim.now() + sim::Duration::from_secs(1);
    while sim.next_event_at().is_some_and(|next| next <= deadline) {
        sim.step();
    }
}

/// Returns the traces of the requests that commands in a terminal have sent, oldest first.
pub fn user_requests(world: &World) -> Vec<TraceRecord> {
    let is_own = |t: &&TraceRecord| t.client.is_user() && !t.spans.is_empty();
    world.sim().trace().scan(sim::TraceId(0), |all| all.filter(is_own).cloned().collect())
}
