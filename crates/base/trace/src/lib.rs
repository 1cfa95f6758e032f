//! Types of the request trace, shared by the components that record it and by the page, lesson goals and OTLP export.
//!
//! A trace describes one [`Request`]. It has a span for each [`Stage`] that the request reaches, and each span records
//! what the stage did as [`Attribute`]s. Faults and elections belong to no request; they are [`ClusterEvent`]s. What
//! only a client knows about its requests is in its [`Note`]s. The recorder is `sim::Trace`.
//!
//! Consumers match on these types. Text is produced on demand by [`Attributes::rows`] and is never parsed back.
//!
//! To add a stage, add a line to the table in `stage.rs` and a variant of [`Attribute`]. The compiler then points
//! to the matches that need its latency, its text and its sentence on the page.

#![warn(missing_docs)]

mod attribute;
mod cluster_event;
mod database;
mod envelope;
mod key;
mod modifies;
mod note;
mod obstacle;
mod origin;
mod phase;
mod pipeline;
mod read;
mod request;
mod safeguards;
mod stage;
mod text;

pub use attribute::{
    AdmissionResult, Attribute, Attributes, AuthMethod, FieldValidation, MvccResult, PatchType, RequestInfo,
    StorageOp, StorageResult, StrategyStep, TxnKind,
};
pub use cluster_event::{Activity, ClusterEvent, ClusterEventKind, Shutdown};
pub use database::{BackendCommit, PageSet, RowLocation};
pub use envelope::EnvelopeKeys;
pub use key::KeyParts;
pub use modifies::Modifies;
pub use note::{DryRun, FileLine, Finding, Gap, InputFault, Negative, Note, ObjectRef, ObjectResult, Turn};
pub use obstacle::Obstacle;
pub use origin::Origin;
pub use phase::Phase;
pub use pipeline::Pipeline;
pub use read::{
    CachePart, KeyHistory, KeyRevision, ProviderAttempt, ProviderResult, RangeRead, ReadSource, RouteReason,
    provider_and_key,
};
pub use request::{Client, Request};
pub use safeguards::{Safeguard, Safeguards};
pub use stage::Stage;
pub use text::AttributeRow;
