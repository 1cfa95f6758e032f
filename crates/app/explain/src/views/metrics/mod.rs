//! Samples the processes' metrics once per virtual second, without a request.
//!
//! The last five minutes are kept in full. A second list covers all time: when it is full, every other sample is
//! dropped and its interval doubles.

mod lines;
mod sample;

use crate::views::storage;
use apimachinery::errors::qualified;
use apiserver::ApiServer;
use cluster::World;
use metrics::Kind;
use protocol::lesson::MetricsTab;
use protocol::query::metrics::{
    METRICS, MetricEvent, MetricEventKind, Metrics, Program, STORAGE_SIZE, Series, Subject, TimeRange,
};
use sample::{Sample, Value};
use sim::{Duration, Time};
use std::collections::VecDeque;
use std::rc::Rc;

const INTERVAL: Duration = Duration::from_secs(1);
/// The shortest time that a rate or percentile covers.
const MIN_WINDOW: Duration = Duration::from_secs(10);
/// The most samples in each list.
const MAX_SAMPLES: usize = 300;
const MAX_MARKS: usize = 200;

/// The samples so far: every recent one, and fewer of the older ones.
pub struct History {
    next: Time,
    recent: VecDeque<Rc<Sample>>,
    all: Vec<Rc<Sample>>,
    /// `all` has one of this many samples.
    stride: u32,
    taken: u64,
    marks: VecDeque<MetricEvent>,
    /// The term of the latest leader and the compacted revision, at the last sample that had them.
    term: Option<u64>,
    compacted: Option<i64>,
}

impl Default for History {
    fn default() -> History {
        History {
            next: Time(0),
            recent: VecDeque::new(),
            all: Vec::new(),
            stride: 1,
            taken: 0,
            marks: VecDeque::new(),
            term: None,
            compacted: None,
        }
    }
}

impl History {
    /// Stops sampling.
    pub fn disable(&mut self) {
        self.next = Time(u64::MAX);
    }

    /// Returns the time of the next sample.
    pub fn next(&self) -> Time {
        self.next
    }

    /// Takes a sample if its time has come. Call it after every event.
    pub fn sample_if_due(&mut self, world: &World) {
        let now = world.sim().now();
        if now < self.next {
            return;
        }
        let interval = INTERVAL.as_nanos() as u64;
        self.next = Time((now.0 / interval + 1) * interval);
        let sample = Rc::new(Sample::take(world, self.recent.back().map(Rc::as_ref)));
        self.add_marks(world, &sample);
        if self.taken.is_multiple_of(self.stride.into()) {
            if self.all.len() == MAX_SAMPLES {
                self.all = self.all.iter().step_by(2).cloned().collect();
                self.stride *= 2;
            }
            self.all.push(sample.clone());
        }
        self.taken += 1;
        if self.recent.len() == MAX_SAMPLES {
            self.recent.pop_front();
        }
        self.recent.push_back(sample);
    }

    /// Marks what has happened since the previous sample.
    fn add_marks(&mut self, world: &World, sample: &Sample) {
        let etcd = world.etcd();
        let term = etcd.leader().and_then(|leader| Some(etcd.status(leader, 0)?.term));
        let compacted = world.with_store(mvcc::Store::compact_revision);
        let elected = term.is_some() && self.term.is_some() && term != self.term;
        let compaction = self.compacted.is_some() && compacted > self.compacted;
        (self.term, self.compacted) = (term.or(self.term), compacted.or(self.compacted));
        let defragmented = self.recent.back().is_some_and(|previous| {
            (0..etcd.len())
                .any(|member| defragmentations(sample, member) > defragmentations(previous, member))
        });
        for (happened, kind) in [
            (elected, MetricEventKind::Election),
            (compaction, MetricEventKind::Compaction),
            (defragmented, MetricEventKind::Defragmentation),
        ] {
            self.marks.extend(happened.then_some(MetricEvent { time: sample.time.0, kind }));
        }
        self.marks.drain(..self.marks.len().saturating_sub(MAX_MARKS));
    }

    /// Returns the series of a tab, ending with the present values.
    pub fn query(&self, world: &World, tab: MetricsTab, range: TimeRange) -> Metrics {
        let (mut samples, interval): (Vec<&Sample>, _) = match range {
            TimeRange::Recent => (self.recent.iter().map(Rc::as_ref).collect(), INTERVAL),
            TimeRange::All => (self.all.iter().map(Rc::as_ref).collect(), INTERVAL * self.stride),
        };
        let present = Sample::take(world, None);
        samples.pop_if(|last| last.time == present.time);
        samples.push(&present);

        let window = MIN_WINDOW.max(2 * interval);
        let etcd = world.etcd();
        let members: Vec<_> = (0..etcd.len()).map(|index| etcd.process(index).name().to_owned()).collect();
        let servers: Vec<_> = world.apiservers().iter().map(|server| server.instance().name()).collect();
        let series = tab.metrics().filter_map(|(index, metric)| {
            let names = if metric.program == Program::Etcd { &members } else { &servers };
            (!names.is_empty())
                .then(|| Series { metric: index, lines: lines::lines(index, &samples, window, names) })
        });
        let series: Vec<Series> = series.collect();
        let lacks_resources = |series: &Series| {
            series.lines.first().is_some_and(|line| line.subject == Subject::OtherResources)
        };
        let running = (0..etcd.len()).filter(|index| present.reading(Program::Etcd, *index).is_some());
        Metrics {
            times: samples.iter().map(|sample| sample.time.0).collect(),
            window: window.as_secs() as u32,
            uncounted: series.iter().any(lacks_resources).then(|| cached_objects(world)),
            series,
            marks: self.marks.iter().filter(|mark| mark.time >= samples[0].time.0).copied().collect(),
            quota: running.filter_map(|index| storage::quota(world.etcd(), index)).min(),
        }
    }
}

/// Returns the resources with the most objects in the watch caches of the first running API server.
fn cached_objects(world: &World) -> Vec<(String, u32)> {
    let caches = world.apiservers().iter().find_map(|server| server.with_server(ApiServer::watch_caches));
    let mut caches = caches.unwrap_or_default();
    caches.retain(|cache| cache.objects > 0);
    caches.sort_by_key(|cache| core::cmp::Reverse(cache.objects));
    let largest = caches.iter().take(lines::RESOURCES);
    largest.map(|cache| (qualified(&cache.group, &cache.resource), cache.objects as u32)).collect()
}

/// Returns how many defragmentations a member has finished since it started.
fn defragmentations(sample: &Sample, member: usize) -> u64 {
    let metric = METRICS.iter().position(|metric| metric.name == "etcd_disk_backend_defrag_duration_seconds");
    let position = sample::position(metric.expect("the metric has a chart"));
    match sample.reading(Program::Etcd, member).map(|reading| reading.value(position)) {
        Some(Value::Buckets(buckets)) => buckets.counts.iter().sum(),
        _ => 0,
    }
}

/// Returns a metric of a member or an API server, summed over its labels. For a histogram, `name` ends in `_sum` or
/// `_count`.
///
/// # Errors
/// Returns a message if the process is not running or has no such metric.
pub fn current(world: &World, process: &str, name: &str) -> Result<f64, String> {
    let etcd = world.etcd();
    let server = world.apiservers().iter().find(|server| server.instance().name() == process);
    let registry = match server {
        Some(server) => server.with_server(ApiServer::metrics),
        None => world.member_index(process).and_then(|index| etcd.metrics(index)),
    };
    let registry = registry.ok_or_else(|| format!("{process} is not a running member or API server"))?;
    let histogram = |suffix| {
        let family = name.strip_suffix(suffix)?;
        matches!(registry.kind(family)?, Kind::Histogram(_)).then(|| registry.total(family, None))
    };
    match registry.kind(name) {
        Some(_) if name == STORAGE_SIZE => {
            Ok(sample::storage_size(&(0..etcd.len()).map(|index| etcd.metrics(index)).collect::<Vec<_>>()))
        }
        Some(Kind::Counter | Kind::Gauge) => Ok(registry.total(name, None).0),
        Some(Kind::Histogram(_)) => Err(format!("{name} is a histogram; add _sum or _count")),
        None => (histogram("_sum").map(|total| total.0).or(histogram("_count").map(|total| total.1)))
            .ok_or_else(|| format!("{process} has no metric {name}")),
    }
}
