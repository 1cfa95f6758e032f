//! Turns samples into lines: rates and percentiles over a sliding window, and the largest resources.

use super::sample::{Reading, Sample, Value, position};
use metrics::quantile;
use protocol::query::metrics::{Aggregation, Line, METRICS, PERCENTILES, Program, Subject};
use sim::Duration;
use std::collections::BTreeMap;

/// How many resources have a line of their own.
pub const RESOURCES: usize = 5;

/// Returns the lines of the metric with an index in [`METRICS`]. `names` are those of its program's processes.
pub fn lines(metric: usize, samples: &[&Sample], window: Duration, names: &[String]) -> Vec<Line> {
    let (program, aggregation) = (METRICS[metric].program, METRICS[metric].aggregation);
    let column = Column { samples, window, program, position: position(metric) };
    let has_run = |index: &usize| samples.iter().any(|sample| sample.reading(program, *index).is_some());
    let processes: Vec<_> = (0..names.len()).filter(has_run).collect();
    let subject = |index: usize| Subject::Process { index, name: names[index].clone() };
    let each = |value: &dyn Fn(usize, usize) -> Option<f64>| {
        let line = |&index: &usize| column.line(subject(index), None, |at| value(index, at));
        processes.iter().map(line).collect()
    };
    match aggregation {
        Aggregation::Rate | Aggregation::ByteRate => each(&|index, at| column.rate(index, at)),
        Aggregation::Value | Aggregation::Size => each(&|index, at| number(column.value(index, at)?)),
        Aggregation::ByResource => column.resources(),
        Aggregation::Percentiles if program == Program::ApiServer => {
            column.percentiles(&Subject::ApiServers, &processes).into()
        }
        Aggregation::Percentiles => {
            processes.iter().flat_map(|&index| column.percentiles(&subject(index), &[index])).collect()
        }
    }
}

fn number(value: &Value) -> Option<f64> {
    if let Value::Number(number) = value { Some(*number) } else { None }
}

/// One metric in all samples. Its methods take the index of a process, and `at`, that of a sample.
struct Column<'a> {
    samples: &'a [&'a Sample],
    window: Duration,
    program: Program,
    position: usize,
}

impl Column<'_> {
    fn line(&self, subject: Subject, percentile: Option<u8>, value: impl Fn(usize) -> Option<f64>) -> Line {
        let values = (0..self.samples.len()).map(|at| value(at).unwrap_or(f64::NAN));
        Line { subject, percentile, values: values.collect() }
    }

    fn reading(&self, process: usize, at: usize) -> Option<&Reading> {
        self.samples[at].reading(self.program, process)
    }

    fn value(&self, process: usize, at: usize) -> Option<&Value> {
        Some(self.reading(process, at)?.value(self.position))
    }

    /// Returns the first sample of the window that ends at `at`, not going back beyond a restart of the process.
    fn window_start(&self, process: usize, at: usize) -> Option<usize> {
        let (starts, end) = (self.reading(process, at)?.starts, self.samples[at].time);
        let is_inside = |earlier: &usize| {
            // A sample is taken at the first event after it is due, so the window has some slack.
            end.since(self.samples[*earlier].time) <= self.window + self.window / 20
                && self.reading(process, *earlier).is_some_and(|reading| reading.starts == starts)
        };
        (0..at).rev().take_while(is_inside).last()
    }

    fn rate(&self, process: usize, at: usize) -> Option<f64> {
        let start = self.window_start(process, at)?;
        let increase = number(self.value(process, at)?)? - number(self.value(process, start)?)?;
        Some(increase / self.samples[at].time.since(self.samples[start].time).as_secs_f64())
    }

    /// Returns the bounds and counts of what the processes observed in the window that ends at `at`.
    fn observed(&self, processes: &[usize], at: usize) -> (&'static [f64], Vec<u64>) {
        let (mut bounds, mut counts) = (&[][..], Vec::new());
        for &process in processes {
            let first = self.window_start(process, at).and_then(|start| self.value(process, start));
            if let (Some(Value::Buckets(first)), Some(Value::Buckets(last))) =
                (first, self.value(process, at))
            {
                bounds = last.bounds;
                counts.resize(counts.len().max(last.counts.len()), 0);
                for (bucket, count) in last.counts.iter().enumerate() {
                    counts[bucket] += count.saturating_sub(first.counts.get(bucket).copied().unwrap_or(0));
                }
            }
        }
        (bounds, counts)
    }

    fn percentiles(&self, subject: &Subject, processes: &[usize]) -> [Line; PERCENTILES.len()] {
        let observed: Vec<_> = (0..self.samples.len()).map(|at| self.observed(processes, at)).collect();
        PERCENTILES.map(|percentile| {
            let value = |at: usize| quantile(f64::from(percentile) / 100.0, observed[at].0, &observed[at].1);
            self.line(subject.clone(), Some(percentile), |at| Some(value(at)))
        })
    }

    /// Returns lines for the resources with the highest peaks, and one for the rest.
    fn resources(&self) -> Vec<Line> {
        let counts = |at: usize| match self.samples[at]
            .readings(self.program)
            .iter()
            .flatten()
            .next()?
            .value(self.position)
        {
            // A server first counts its objects a minute after it starts. Until then their number is unknown, not zero.
            Value::Resources(counts) if !counts.is_empty() => Some(&**counts),
            _ => None,
        };
        let mut peaks = BTreeMap::<&str, f64>::new();
        for (resource, count) in (0..self.samples.len()).filter_map(counts).flatten() {
            let peak = peaks.entry(resource).or_default();
            *peak = peak.max(*count);
        }
        let mut largest: Vec<_> = peaks.keys().copied().collect();
        largest.sort_by(|a, b| peaks[b].total_cmp(&peaks[a]));
        largest.truncate(RESOURCES);
        let line = |subject, includes: &dyn Fn(&str) -> bool| {
            let sum = |at| Some(counts(at)?.iter().filter(|c| includes(&c.0)).fold(0.0, |sum, c| sum + c.1));
            let first = (0..self.samples.len()).find(|at| sum(*at).is_some_and(|sum| sum > 0.0));
            self.line(subject, None, |at| sum(at).filter(|_| first <= Some(at)))
        };
        let own = largest.iter().map(|name| line(Subject::Resource((*name).into()), &|other| other == *name));
        own.chain([line(Subject::OtherResources, &|name| !largest.contains(&name))]).collect()
    }
}
