//! Time series of the storage path's `/metrics`.

use serde::{Deserialize, Serialize};

/// All series that are drawn, on one time axis.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Metrics {
    /// Virtual ns of each sample, oldest first.
    pub times: Vec<u64>,
    /// The API server's metrics, then etcd's.
    pub series: Vec<Series>,
}

/// One metric.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Series {
    /// Its name in `/metrics`.
    pub name: String,
    pub kind: SeriesKind,
    /// One for each process that has the metric.
    pub lines: Vec<Line>,
}

/// The unit and aggregation of a series.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum SeriesKind {
    /// Increase per second since the previous sample.
    #[default]
    Rate,
    /// A gauge.
    Level,
    /// A gauge in bytes.
    Bytes,
    /// Mean duration in seconds since the previous sample.
    Mean,
}

/// The samples of one process.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Line {
    /// Empty when there is only one.
    pub label: String,
    /// One value per sample time; NaN if there is no data.
    pub values: Vec<f32>,
}
