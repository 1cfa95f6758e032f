//! The messages between the page and the engine, encoded with postcard.
//!
//! The page sends [`Command`]s and receives [`Event`]s. A view subscribes to a [`Query`] and receives a new
//! [`QueryResult`] whenever it changes, so the page's state does not grow with the cluster.
//!
//! There are three groups of commands:
//! - [`Input`]: changes the cluster. It is logged with its event index and replayed when stepping back.
//! - [`ViewCommand`]: read-only. It must not draw random numbers or advance the event index.
//! - [`Run`]: controls virtual time.
//!
//! [`Input`] and [`Config`] are saved, and are declared in [`cluster_types`]. The other types are only exchanged within
//! one build. [`host`] describes the framing.

pub mod backup;
mod codec;
pub mod explanation;
mod form;
pub mod host;
pub mod lesson;
mod message;
pub mod query;
mod run;
pub mod scenario;
mod size;
pub mod sizing;
pub mod slides;
pub mod snapshot;
pub mod socket;
pub mod teach;
pub mod text;
pub mod verification;
pub mod view;
mod view_kind;
pub mod worker;

pub use cluster_types::{
    Config, Fault, Input, MAX_APISERVERS, MAX_MEMBERS, MAX_NODES, Profile, REPLAY_VERSION, RunId, SpanId,
    Tamper, TermId, Topology, TraceId, WorkloadAction, external, samples, status::Replacement,
};
pub use codec::{decode, encode};
pub use message::{Command, Event, FaultFailure};
pub use query::{AnyQuery, Query, QueryResult, SubscriptionId};
pub use run::{Mode, Run, RunProgress};
pub use size::format_size;
pub use upstream::{ETCD, KUBERNETES};
pub use view::{Diagnostic, Suggestion, ViewCommand};
pub use view_kind::ViewKind;
