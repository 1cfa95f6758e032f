//! The charts of a run: one for each question, and the projected growth.

use i18n::{T, msg};
use protocol::sizing::{self, Latency, Projection, Resource, SAMPLE_SECONDS, Sample};

use super::{Question, SizingRun};
use crate::components::chart::{ChartData, ChartMark, ChartMarkKind, Series, Stroke, Threshold, Unit};

/// The number of intervals on the time axis of a projection.
const STEPS: u32 = 50;

impl Question {
    /// Returns the title of its measured chart.
    pub fn title(self, t: T) -> &'static str {
        t.s(match self {
            Question::Size => msg::SIZING_CHART_SIZE,
            Question::Writes => msg::SIZING_CHART_WRITES,
            Question::FanOut => msg::SIZING_CHART_FAN_OUT,
            Question::Reads => msg::SIZING_CHART_READS,
            Question::Latency => msg::SIZING_CHART_LATENCY,
        })
    }

    /// Returns the measured chart of each run, on the same axes.
    pub fn charts(self, t: T, runs: &[&SizingRun]) -> Vec<ChartData> {
        let end = runs.iter().map(|run| run.plan.parameters.duration_minutes * 60).max().unwrap_or(0);
        let charts: Vec<ChartData> = runs.iter().map(|run| self.data(t, run, end)).collect();
        let min_top = common_top(&charts);
        charts.into_iter().map(|chart| ChartData { min_top, ..chart }).collect()
    }

    fn unit(self) -> Unit {
        match self {
            Question::Size => Unit::Bytes,
            Question::Latency => Unit::Seconds,
            Question::Writes | Question::FanOut | Question::Reads => Unit::PerSecond,
        }
    }

    /// Returns the label and the value of each series in one sample.
    fn values(self, t: T, sample: &Sample) -> Vec<(&'static str, f64)> {
        let latency = |pick: fn(Latency) -> f64| sample.commit_latency.map_or(f64::NAN, |l| pick(l) / 1000.0);
        match self {
            Question::Size => vec![
                (t.s(msg::STORAGE_SIZE), sample.db_size_bytes as f64),
                (t.s(msg::STORAGE_IN_USE), sample.db_size_in_use_bytes as f64),
            ],
            Question::Writes => Resource::ALL.map(Resource::name).into_iter().zip(sample.writes).collect(),
            Question::FanOut => vec![
                (t.s(msg::SIZING_SERIES_TO_CLIENTS), sample.watch_events),
                (t.s(msg::SIZING_SERIES_FROM_ETCD), sample.etcd_watch_events),
            ],
            Question::Reads => vec![
                (t.s(msg::SIZING_SERIES_CLIENT_READS), sample.reads),
                (t.s(msg::SIZING_SERIES_ETCD_READS), sample.etcd_reads),
            ],
            Question::Latency => vec![
                ("p50", latency(|l| l.p50_ms)),
                ("p90", latency(|l| l.p90_ms)),
                ("p99", latency(|l| l.p99_ms)),
            ],
        }
    }

    /// Returns a run's series. The time axis goes on to `end` seconds, so that it stays in place while the chart fills.
    fn data(self, t: T, run: &SizingRun, end: u32) -> ChartData {
        let mut times: Vec<f64> = run.samples().iter().map(|sample| sample.seconds.into()).collect();
        let next = run.samples().last().map_or(0, |last| last.seconds + SAMPLE_SECONDS);
        times.extend((next..=end).step_by(SAMPLE_SECONDS as usize).map(f64::from));
        let labels = self.values(t, &Sample::default()).into_iter().enumerate();
        let mut series: Vec<Series> = labels
            .map(|(color, (label, _))| Series::new(label.to_owned(), vec![f64::NAN; times.len()], color))
            .collect();
        // The first sample has no rates.
        for (index, sample) in run.samples().iter().enumerate().skip(usize::from(self != Question::Size)) {
            for (series, (_, value)) in series.iter_mut().zip(self.values(t, sample)) {
                series.values[index] = value;
            }
        }
        // The two sizes are equal until a compaction, and both must be visible.
        if self == Question::Size {
            series[1].stroke = Stroke::Dotted;
        }
        if self == Question::Writes {
            series.retain(|s| s.color == Resource::Leases as usize || s.values.iter().any(|v| *v > 0.0));
        }
        let quota = run.plan.parameters.quota_bytes() as f64;
        let threshold = (self == Question::Size)
            .then(|| Threshold { label: t.s(msg::STORAGE_QUOTA).into(), value: quota });
        let marks = run.report().iter().flat_map(|report| &report.measured.marks).filter_map(mark).collect();
        ChartData { unit: self.unit(), times, series, threshold, marks, min_top: 0.0 }
    }
}

/// A note reports an exceeded quota in words.
fn mark(mark: &sizing::SizingEvent) -> Option<ChartMark> {
    let kind = match mark.kind {
        sizing::SizingEventKind::Election => ChartMarkKind::Election,
        sizing::SizingEventKind::Compaction => ChartMarkKind::Compaction,
        sizing::SizingEventKind::QuotaExceeded => return None,
    };
    Some(ChartMark { time: mark.seconds.into(), kind })
}

/// Returns the top of a vertical axis for all these charts. It includes the quota unless that flattens the lines.
fn common_top(charts: &[ChartData]) -> f64 {
    let values = charts.iter().flat_map(|chart| &chart.series).flat_map(|series| &series.values);
    let top = values.copied().fold(0.0, f64::max);
    let quotas = charts.iter().filter_map(|chart| Some(chart.threshold.as_ref()?.value));
    quotas.filter(|quota| *quota <= 5.0 * top).fold(top, f64::max)
}

/// Returns the projected size until the quota is reached, with and without compaction.
pub fn growth_chart(t: T, p: &Projection) -> ChartData {
    let times: Vec<f64> =
        (0..=STEPS).map(|step| p.seconds_to_quota as f64 * f64::from(step) / f64::from(STEPS)).collect();
    let line = |label: &str, ceiling: u64, color| {
        let size =
            |time: &f64| (p.initial_bytes as f64 + p.growth_bytes_per_second * time).min(ceiling as f64);
        Series {
            stroke: Stroke::Dashed,
            ..Series::new(label.to_owned(), times.iter().map(size).collect(), color)
        }
    };
    let mut series = vec![line(t.s(msg::SIZING_SERIES_UNCOMPACTED), p.quota_bytes, 0)];
    series.extend(p.steady_bytes.map(|steady| line(t.s(msg::SIZING_SERIES_COMPACTED), steady, 2)));
    let quota = p.quota_bytes as f64;
    let threshold = Some(Threshold { label: t.s(msg::STORAGE_QUOTA).into(), value: quota });
    ChartData { unit: Unit::Bytes, times, series, threshold, marks: Vec::new(), min_top: quota }
}
