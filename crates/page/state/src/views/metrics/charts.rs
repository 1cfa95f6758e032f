//! Chooses the unit, labels and line styles of a metric's chart.

use std::rc::Rc;

use i18n::{T, msg};
use protocol::query::metrics::{self, Aggregation, Line, METRICS, Metric, Metrics, Program, Subject};

use crate::components::chart::{ChartData, ChartMark, ChartMarkKind, Series, Stroke, Threshold, Unit};

/// Processes often have equal values, and these keep a line visible under the next.
const STROKES: [Stroke; 3] = [Stroke::Solid, Stroke::Dashed, Stroke::Dotted];

/// A metric with its samples.
pub struct MetricChart {
    /// Its index in [`METRICS`].
    pub index: usize,
    /// The highest percentile that is drawn, if it is a histogram.
    pub percentile: u8,
    /// Its lines.
    pub data: Rc<ChartData>,
}

impl MetricChart {
    /// Returns the charts of a tab. `percentile` applies where members are compared.
    pub fn all(t: T, metrics: &Metrics, percentile: u8) -> Vec<MetricChart> {
        let chart = |series: &metrics::Series| {
            let percentile = if shows_one_percentile(&METRICS[series.metric]) { percentile } else { 99 };
            MetricChart {
                index: series.metric,
                percentile,
                data: data(t, metrics, series, percentile).into(),
            }
        };
        metrics.series.iter().map(chart).collect()
    }

    /// Returns the metric.
    pub fn metric(&self) -> &'static Metric {
        &METRICS[self.index]
    }

    /// Returns the metric's name in plain words.
    pub fn title(&self, t: T) -> &'static str {
        i18n::metrics::title(t, self.metric().name)
    }

    /// Reports whether it compares the members at the selected percentile, instead of showing all percentiles.
    pub fn shows_one_percentile(&self) -> bool {
        shows_one_percentile(self.metric())
    }

    /// Reports whether it has a line for each of several processes.
    pub(super) fn compares_processes(&self) -> bool {
        let is_summed =
            matches!(self.metric().aggregation, Aggregation::ByResource | Aggregation::Percentiles);
        self.data.series.len() > 1 && (!is_summed || self.shows_one_percentile())
    }
}

fn shows_one_percentile(metric: &Metric) -> bool {
    metric.aggregation == Aggregation::Percentiles && metric.program == Program::Etcd
}

fn data(t: T, all: &Metrics, series: &metrics::Series, percentile: u8) -> ChartData {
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
    let mark = |mark: &metrics::MetricEvent| ChartMark {
        time: seconds(mark.time),
        kind: match mark.kind {
            metrics::MetricEventKind::Election => ChartMarkKind::Election,
            metrics::MetricEventKind::Compaction => ChartMarkKind::Compaction,
            metrics::MetricEventKind::Defragmentation => ChartMarkKind::Defragmentation,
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
