//! The storage path's metrics over virtual time, as someone who scrapes `/metrics` would draw them.

use serde::{Deserialize, Serialize};

/// All series that are drawn, on one time axis.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Metrics {
    /// Virtual ns of each sample, oldest first.
    pub times: Vec<u64>,
    /// First those of the API server, then those of the members.
    pub series: Vec<Series>,
}

/// One metric.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Series {
    /// Its name in `/metrics`.
    pub name: String,
    /// What the values of all its lines mean.
    pub kind: SeriesKind,
    /// One for each process that has the metric.
    pub lines: Vec<Line>,
}

/// What a line's numbers are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum SeriesKind {
    /// Per second, since the sample before.
    #[default]
    Rate,
    /// As it stands.
    Level,
    /// Bytes, as they stand.
    Bytes,
    /// Mean of the durations since the sample before, seconds.
    Mean,
}

/// One process' line.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Line {
    /// Empty when there is only one.
    pub label: String,
    /// One for each time; not a number where there was nothing to tell.
    pub values: Vec<f32>,
}
