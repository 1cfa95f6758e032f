//! Messages of the sizing lab, which measures a cluster of a given size under a synthetic load.
//!
//! A run has an engine instance of its own, without checkpoints. The worker sends a [`Plan`] with
//! [`Op::SizingStart`](crate::host::Op::SizingStart), then repeats
//! [`Op::SizingAdvance`](crate::host::Op::SizingAdvance) until the [`Update`] is `Done`. To cancel, it discards the
//! instance.

mod parameters;
mod plan;
mod report;

pub use parameters::{Limit, OutOfRange, Parameter, Parameters, Tier};
pub use plan::{MEMORY_LIMIT, Plan};
pub use report::{
    Latency, Measured, Projected, Projection, Quoted, Recommendation, Report, Resource, ResourceUsage,
    SAMPLE_SECONDS, Sample, SizingEvent, SizingEventKind, Term,
};

use serde::{Deserialize, Serialize};

/// The part of a run that is in progress.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Phase {
    /// Creating the objects.
    #[default]
    Load,
    /// Sending the steady load and sampling.
    Measure,
}

/// The state of a run that has not finished.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Progress {
    pub phase: Phase,
    /// Objects created, or virtual seconds measured.
    pub done: u32,
    /// The value of `done` at the end of the phase.
    pub total: u32,
    /// Progress of the whole run, by requests sent.
    pub percent: u8,
    /// The samples taken since the previous update.
    pub samples: Vec<Sample>,
}

/// The result of advancing a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Update {
    /// The run continues.
    Running(Progress),
    /// The run has ended. `csv` has the measured samples.
    Done { report: Box<Report>, csv: String },
}
