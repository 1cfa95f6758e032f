//! The measured figures: five charts, and what each resource stores and writes.

use std::rc::Rc;

use i18n::{T, msg, num, say, size};
use protocol::sizing::{self, Latency, Resource, SAMPLE_SECONDS, Sample};
use yew::prelude::*;

use super::figures::{self, bytes_per_second, run_name};
use super::summary::no_report;
use crate::components::chart::Chart;
use crate::state::components::chart::{ChartData, Mark, MarkKind, Series, Stroke, Threshold, Unit};
use crate::state::views::sizing::{Question, Run};

#[derive(Clone, Copy, PartialEq)]
enum Plot {
    Size,
    Writes,
    FanOut,
    Reads,
    Latency,
}

impl Plot {
    const ALL: [Plot; 5] = [Plot::Size, Plot::Writes, Plot::FanOut, Plot::Reads, Plot::Latency];

    fn title(self, t: T) -> &'static str {
        t.s(match self {
            Plot::Size => msg::SIZING_CHART_SIZE,
            Plot::Writes => msg::SIZING_CHART_WRITES,
            Plot::FanOut => msg::SIZING_CHART_FAN_OUT,
            Plot::Reads => msg::SIZING_CHART_READS,
            Plot::Latency => msg::SIZING_CHART_LATENCY,
        })
    }

    fn unit(self) -> Unit {
        match self {
            Plot::Size => Unit::Bytes,
            Plot::Latency => Unit::Seconds,
            Plot::Writes | Plot::FanOut | Plot::Reads => Unit::PerSecond,
        }
    }

    /// Returns the label and the value of each series in one sample.
    fn values(self, t: T, sample: &Sample) -> Vec<(&'static str, f64)> {
        let latency = |pick: fn(Latency) -> f64| sample.commit_latency.map_or(f64::NAN, |l| pick(l) / 1000.0);
        match self {
            Plot::Size => vec![
                (t.s(msg::STORAGE_SIZE), sample.db_size_bytes as f64),
                (t.s(msg::STORAGE_IN_USE), sample.db_size_in_use_bytes as f64),
            ],
            Plot::Writes => Resource::ALL.map(Resource::name).into_iter().zip(sample.writes).collect(),
            Plot::FanOut => vec![
                (t.s(msg::SIZING_SERIES_TO_CLIENTS), sample.watch_events),
                (t.s(msg::SIZING_SERIES_FROM_ETCD), sample.etcd_watch_events),
            ],
            Plot::Reads => vec![
                (t.s(msg::SIZING_SERIES_CLIENT_READS), sample.reads),
                (t.s(msg::SIZING_SERIES_ETCD_READS), sample.etcd_reads),
            ],
            Plot::Latency => vec![
                ("p50", latency(|l| l.p50_ms)),
                ("p90", latency(|l| l.p90_ms)),
                ("p99", latency(|l| l.p99_ms)),
            ],
        }
    }

    /// Returns a run's series. The time axis goes on to `end` seconds, so that it stays in place while the chart fills.
    fn data(self, t: T, run: &Run, end: u32) -> ChartData {
        let mut times: Vec<f64> = run.samples().iter().map(|sample| sample.seconds.into()).collect();
        let next = run.samples().last().map_or(0, |last| last.seconds + SAMPLE_SECONDS);
        times.extend((next..=end).step_by(SAMPLE_SECONDS as usize).map(f64::from));
        let labels = self.values(t, &Sample::default()).into_iter().enumerate();
        let mut series: Vec<Series> = labels
            .map(|(color, (label, _))| Series::new(label.to_owned(), vec![f64::NAN; times.len()], color))
            .collect();
        // The first sample has no rates.
        for (index, sample) in run.samples().iter().enumerate().skip(usize::from(self != Plot::Size)) {
            for (series, (_, value)) in series.iter_mut().zip(self.values(t, sample)) {
                series.values[index] = value;
            }
        }
        // The two sizes are equal until a compaction, and both must be visible.
        if self == Plot::Size {
            series[1].stroke = Stroke::Dotted;
        }
        if self == Plot::Writes {
            series.retain(|s| s.color == Resource::Leases as usize || s.values.iter().any(|v| *v > 0.0));
        }
        let quota = run.plan.parameters.quota_bytes() as f64;
        let threshold =
            (self == Plot::Size).then(|| Threshold { label: t.s(msg::STORAGE_QUOTA).into(), value: quota });
        let marks = run.report().iter().flat_map(|report| &report.measured.marks).filter_map(mark).collect();
        ChartData { unit: self.unit(), times, series, threshold, marks, min_top: 0.0 }
    }

    /// Returns the figures of the whole measurement, for the plots of rates and latencies.
    fn summary(self, t: T, run: &Run) -> Option<String> {
        let mut values = self.values(t, &run.report()?.measured.summary);
        match self {
            Plot::Size => return None,
            Plot::Writes => {
                values = vec![(t.s(msg::SIZING_TOTAL), values.iter().map(|(_, value)| value).sum())]
            }
            _ => values.retain(|(_, value)| !value.is_nan()),
        }
        let values = values.iter().map(|(label, value)| format!("{label} {}", self.unit().format(t, *value)));
        Some(say!(t, msg::SIZING_OVERALL, values = values.collect::<Vec<_>>().join(" · ")))
    }
}

/// The summary reports an exceeded quota in words.
fn mark(mark: &sizing::Mark) -> Option<Mark> {
    let kind = match mark.kind {
        sizing::MarkKind::Election => MarkKind::Election,
        sizing::MarkKind::Compaction => MarkKind::Compaction,
        sizing::MarkKind::QuotaExceeded => return None,
    };
    Some(Mark { time: mark.seconds.into(), kind })
}

/// Returns the top of a vertical axis for all these charts. It includes the quota unless that flattens the lines.
fn common_top(charts: &[ChartData]) -> f64 {
    let values = charts.iter().flat_map(|chart| &chart.series).flat_map(|series| &series.values);
    let top = values.copied().fold(0.0, f64::max);
    let quotas = charts.iter().filter_map(|chart| Some(chart.threshold.as_ref()?.value));
    quotas.filter(|quota| *quota <= 5.0 * top).fold(top, f64::max)
}

/// Renders each chart for each run, on the same axes. The question's chart is first.
pub fn render(t: T, runs: &[&Run], question: Question, table: bool) -> Html {
    let end = runs.iter().map(|run| run.plan.parameters.duration_minutes * 60).max().unwrap_or(0);
    let caption = |title: &str, run: &Run| match runs.len() {
        1 => title.to_owned(),
        _ => format!("{title} · {}", run_name(t, run.number)),
    };
    let first = match question {
        Question::Size => Plot::Size,
        Question::Latency => Plot::Latency,
        Question::FanOut => Plot::FanOut,
    };
    let mut plots = Plot::ALL;
    plots.sort_by_key(|plot| *plot != first);
    let charts = plots.into_iter().flat_map(|plot| {
        let all: Vec<ChartData> = runs.iter().map(|run| plot.data(t, run, end)).collect();
        let min_top = common_top(&all);
        runs.iter().zip(all).map(move |(run, data)| {
            let label = caption(plot.title(t), run);
            html! {
                <figure class="sizing-box sizing-measured">
                    <figcaption>{ label.clone() }</figcaption>
                    <Chart {t} {label} data={Rc::new(ChartData { min_top, ..data })} group="sizing" {table} />
                    if let Some(summary) = plot.summary(t, run) { <p class="label">{ summary }</p> }
                    if plot == Plot::Latency { <p class="label">{ t.s(msg::SIZING_LATENCY_NOTE) }</p> }
                </figure>
            }
        })
    });
    html! {
        <div class="sizing-charts">
            { for charts }
            { for runs.iter().map(|run| resources(t, run, caption(t.s(msg::SIZING_RESOURCES), run))) }
        </div>
    }
}

fn resources(t: T, run: &Run, title: String) -> Html {
    let head = [msg::SIZING_RESOURCE, msg::STORAGE_KEYS, msg::SIZING_STORED, msg::SIZING_WRITTEN]
        .map(|key| t.s(key));
    let row = |usage: &sizing::ResourceUsage| {
        let written = bytes_per_second(t, usage.written_bytes_per_second);
        vec![usage.resource.name().into(), num(usage.keys), size(usage.stored_bytes), written]
    };
    html! {
        <figure class="sizing-box sizing-measured" data-cell="resources">
            <figcaption>{ &title }</figcaption>
            if let Some(report) = run.report() {
                { figures::table(&title, &head, report.measured.resources.iter().map(row).collect(), None) }
                <p class="label">
                    { say!(t, msg::SIZING_SENT, rate = bytes_per_second(t, report.measured.summary.etcd_sent_bytes)) }
                </p>
            } else {
                { no_report(t, run) }
            }
        </figure>
    }
}
