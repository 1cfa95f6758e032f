//! The plain types that describe a cluster: its [`Config`], its [`Input`]s, and the [`status`] of its parts.
//!
//! A run depends only on the first two, so share links, results and saves consist of them. Files of earlier releases
//! must keep opening: add variants and fields at the end, and keep the names that serde uses.
//!
//! `protocol` exports these types again, as parts of its messages.

mod config;
pub mod external;
mod fault;
mod input;
pub mod lesson;
pub mod samples;
pub mod status;

pub use config::{Config, MAX_APISERVERS, MAX_MEMBERS, MAX_NODES, Profile, Topology};
pub use fault::Fault;
pub use input::{Input, RunId, SpanId, Tamper, TermId, TraceId, WorkloadAction};

/// Identifies the behaviour of the simulation. Inputs replay exactly only under the version that recorded them.
///
/// Raise it whenever the same inputs can give other events, bytes or grades, or an [`Input`] is encoded differently.
pub const REPLAY_VERSION: u32 = 17;
