//! Chooses the unit, labels and line styles of a metric's chart.

use i18n::{T, msg};
use protocol::query::metrics::{self, Aggregation, Line, METRICS, Metric, Metrics, Program, Subject};

use crate::state::components::chart::{ChartData, Mark, MarkKind, Series, Stroke, Threshold, Unit};

/// Processes often have equal values, and these keep a line visible under the next.
const STROKES: [Stroke; 3] = [Stroke::Solid, Stroke::Dashed, Stroke::Dotted];

/// Reports whether the chart compares the members at the selected percentile, instead of showing all percentiles.
pub fn shows_one_percentile(metric: &Metric) -> bool {
    metric.aggregation == Aggregation::Percentiles && metric.program == Program::Etcd
}

/// Converts a metric's samples to a chart. `percentile` applies where members are compared.
pub fn chart(t: T, all: &Metrics, series: &metrics::Series, percentile: u8) -> ChartData {
    let metric = &METRICS[series.metric];
    let seconds = |nanos: u64| nanos as f64 / 1e9;
    let shown = |line: &&Line| !shows_one_percentile(metric) || line.percentile == Some(percentile);
    let line = |(position, line): (usize, &Line)| {
        let (label, color) = match &line.subject {
            Subject::Process { index, name } => (name.clone(), *index),
            Subject::ApiServers => (format!("p{}", line.percentile.unwrap_or_default()), position),
            Subject::Resource(name) => (name.clone(), position),
            Subject::OtherResources => (t.s(msg::METRICS_OTHER).to_owned(), position),
        };
        Series { stroke: STROKES[color % STROKES.len()], ..Series::new(label, line.values.clone(), color) }
    };
    let mark = |mark: &metrics::Mark| Mark {
        time: seconds(mark.time),
        kind: match mark.kind {
            metrics::MarkKind::Election => MarkKind::Election,
            metrics::MarkKind::Compaction => MarkKind::Compaction,
            metrics::MarkKind::Defragmentation => MarkKind::Defragmentation,
        },
    };
    let quota = all.quota.filter(|_| metric.aggregation == Aggregation::Size).map(|bytes| bytes as f64);
    // The axis extends to the quota once that no longer flattens the lines.
    let is_near =
        |quota: &f64| series.lines.iter().flat_map(|line| &line.values).any(|size| *size >= quota / 4.0);
    ChartData {
        unit: match metric.aggregation {
            Aggregation::Rate => Unit::PerSecond,
            Aggregation::ByteRate => Unit::BytesPerSecond,
            Aggregation::Value | Aggregation::ByResource => Unit::Count,
            Aggregation::Size => Unit::Bytes,
            Aggregation::Percentiles => Unit::Seconds,
        },
        times: all.times.iter().copied().map(seconds).collect(),
        series: series.lines.iter().filter(shown).enumerate().map(line).collect(),
        threshold: quota.map(|value| Threshold { label: t.s(msg::STORAGE_QUOTA).to_owned(), value }),
        marks: all.marks.iter().map(mark).collect(),
        min_top: quota.filter(is_near).unwrap_or_default(),
    }
}
