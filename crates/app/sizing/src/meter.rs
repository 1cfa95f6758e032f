//! Takes the measurements. It reads the servers' counters and the first member's store directly, and so adds no load.

use crate::generator::Observations;
use crate::histogram::Histogram;
use crate::objects::key_prefix;
use crate::projection::{Costs, ResourceCost};
use crate::workload::Workload;
use cluster::World;
use mvcc::{Bucket, KeyRange, Revision, Store};
use protocol::sizing::{
    Measured, Resource, ResourceUsage, SAMPLE_SECONDS, Sample, SizingEvent, SizingEventKind,
};
use sim::Time;
use trace::{ClusterEvent, ClusterEventKind};

/// Sizes at one time, and counters since the start.
#[derive(Clone, Copy, Default)]
struct Reading {
    seconds: u32,
    size: u64,
    size_in_use: u64,
    compacted_rows: u64,
    /// Revisions, and their keys and values, by resource.
    writes: [u64; 6],
    written_bytes: [u64; 6],
    watch_events: u64,
    etcd_watch_events: u64,
    reads: u64,
    etcd_reads: u64,
    etcd_sent_bytes: u64,
    failures: u64,
}

impl Reading {
    /// Returns the sizes of this reading and the rates since an earlier one.
    fn since(&self, earlier: &Reading, latencies: &Histogram) -> Sample {
        let seconds = f64::from((self.seconds - earlier.seconds).max(1));
        let rate = |counter: &dyn Fn(&Reading) -> u64| (counter(self) - counter(earlier)) as f64 / seconds;
        Sample {
            seconds: self.seconds,
            db_size_bytes: self.size,
            db_size_in_use_bytes: self.size_in_use,
            writes: std::array::from_fn(|i| rate(&|r| r.writes[i])),
            watch_events: rate(&|r| r.watch_events),
            etcd_watch_events: rate(&|r| r.etcd_watch_events),
            reads: rate(&|r| r.reads),
            etcd_reads: rate(&|r| r.etcd_reads),
            etcd_sent_bytes: rate(&|r| r.etcd_sent_bytes),
            failures: rate(&|r| r.failures),
            commit_latency: latencies.latency(),
        }
    }
}

/// The current objects of one resource.
#[derive(Clone, Copy, Default)]
struct Stored {
    keys: u32,
    key_bytes: u64,
    value_bytes: u64,
}

fn with_store<T>(world: &World, f: impl FnOnce(&Store) -> T) -> T {
    world.etcd().with_store(0, f).expect("no member stops")
}

fn stored(world: &World, resource: Resource) -> Stored {
    let prefix = key_prefix(resource).as_bytes();
    let range = KeyRange::new(&prefix.into(), &mvcc::prefix_end(prefix));
    with_store(world, |store| {
        let rows = store.key_indexes(&range).filter_map(|(_, index)| store.row(index.modified()));
        rows.filter(|row| !row.tombstone).fold(Stored::default(), |sum, row| Stored {
            keys: sum.keys + 1,
            key_bytes: sum.key_bytes + row.kv.key.len() as u64,
            value_bytes: sum.value_bytes + row.kv.value.len() as u64,
        })
    })
}

/// Returns the size of the first member's database.
pub fn database_size(world: &World) -> u64 {
    world.etcd().with_backend(0, mvcc::Backend::size).expect("no member stops")
}

/// The measurements of the steady load.
pub struct Meter {
    start: Time,
    /// The objects when the steady load began.
    initial: [Stored; 6],
    /// One for each sample.
    readings: Vec<Reading>,
    samples: Vec<Sample>,
    marks: Vec<SizingEvent>,
    latencies: Histogram,
    /// The store's revision and compact revision at the last sample.
    revisions: (i64, i64),
}

impl Meter {
    /// Takes the first sample.
    pub fn start(world: &World, observed: &mut Observations) -> Meter {
        let mut meter = Meter {
            start: world.sim().now(),
            initial: Resource::ALL.map(|resource| stored(world, resource)),
            readings: Vec::new(),
            samples: Vec::new(),
            marks: Vec::new(),
            latencies: Histogram::default(),
            revisions: with_store(world, |store| (store.revision(), store.compact_revision())),
        };
        meter.sample(world, observed);
        meter
    }

    pub fn samples(&self) -> &[Sample] {
        &self.samples
    }

    /// Returns the virtual time of the latest sample since the start, in seconds.
    pub fn seconds(&self) -> u32 {
        self.readings.last().map_or(0, |reading| reading.seconds)
    }

    /// Takes a sample. Revisions are counted from the store, so samples must be more frequent than compactions.
    pub fn sample(&mut self, world: &World, observed: &mut Observations) {
        let previous = self.readings.last().copied();
        let mut reading = self.read(world, observed, previous.unwrap_or_default());
        reading.seconds = previous.map_or(0, |previous| previous.seconds + SAMPLE_SECONDS);
        self.mark(world, reading.seconds);
        let latencies = std::mem::take(&mut observed.latencies);
        self.samples.push(reading.since(&previous.unwrap_or(reading), &latencies));
        self.latencies.merge(&latencies);
        self.readings.push(reading);
        self.revisions = with_store(world, |store| (store.revision(), store.compact_revision()));
    }

    fn read(&self, world: &World, observed: &Observations, previous: Reading) -> Reading {
        let Reading { mut writes, mut written_bytes, .. } = previous;
        with_store(world, |store| {
            for (_, row) in store.rows_from(Revision { main: self.revisions.0 + 1, sub: 0 }) {
                let matches = |resource: &Resource| row.kv.key.starts_with(key_prefix(*resource).as_bytes());
                if let Some(resource) = Resource::ALL.into_iter().find(matches) {
                    writes[resource as usize] += 1;
                    written_bytes[resource as usize] += (row.kv.key.len() + row.kv.value.len()) as u64;
                }
            }
        });
        let members: Vec<_> =
            (0..world.etcd().len()).filter_map(|i| world.etcd().sample_metrics(i)).collect();
        let apiserver =
            world.with_apiserver(|server| server.metrics()).expect("the API server does not stop");
        Reading {
            seconds: previous.seconds,
            size: members[0].db_size,
            size_in_use: members[0].db_size_in_use,
            compacted_rows: members[0].compacted_rows,
            writes,
            written_bytes,
            watch_events: apiserver.total("apiserver_watch_events_total", None).0 as u64,
            etcd_watch_events: apiserver.total("apiserver_storage_events_received_total", None).0 as u64,
            reads: observed.reads,
            etcd_reads: members.iter().map(|member| member.range_requests).sum(),
            etcd_sent_bytes: members.iter().map(|member| member.client_sent_bytes).sum(),
            failures: observed.failures,
        }
    }

    /// Marks what has happened since the previous sample.
    fn mark(&mut self, world: &World, seconds: u32) {
        let since = self.start + sim::Duration::from_secs(self.seconds().into());
        let is_election = |event: &ClusterEvent| {
            event.time > since.0 && matches!(event.kind, ClusterEventKind::BecameLeader(_))
        };
        let elections = world.sim().trace().cluster_events(is_election).len();
        let compacted = with_store(world, Store::compact_revision) > self.revisions.1;
        // NOSPACE is the only alarm that a run can raise.
        let alarm = world.etcd().with_backend(0, |backend| backend.bucket(Bucket::Alarm).next().is_some());
        let exceeded =
            alarm == Some(true) && self.marks.iter().all(|m| m.kind != SizingEventKind::QuotaExceeded);
        let kinds = std::iter::repeat_n(SizingEventKind::Election, elections)
            .chain(compacted.then_some(SizingEventKind::Compaction))
            .chain(exceeded.then_some(SizingEventKind::QuotaExceeded));
        self.marks.extend(kinds.map(|kind| SizingEvent { seconds, kind }));
    }

    fn first_and_last(&self) -> (&Reading, &Reading) {
        (&self.readings[0], &self.readings[self.readings.len() - 1])
    }

    /// Returns the measured part of the report.
    pub fn measured(&self, world: &World, workload: Workload, observed: &Observations) -> Measured {
        let (first, last) = self.first_and_last();
        let summary = last.since(first, &self.latencies);
        let usage = |resource: Resource| {
            let stored = stored(world, resource);
            ResourceUsage {
                resource,
                keys: stored.keys,
                stored_bytes: stored.value_bytes,
                writes_per_second: summary.writes[resource as usize],
                written_bytes_per_second: last.written_bytes[resource as usize] as f64
                    / f64::from(last.seconds),
            }
        };
        Measured {
            parameters: workload.0,
            samples: self.samples.clone(),
            marks: self.marks.clone(),
            resources: Resource::ALL.into_iter().filter(|r| workload.count(*r) > 0).map(usage).collect(),
            summary,
            objects_not_created: workload.total_objects() - observed.objects_created,
            failed_requests: (last.failures - first.failures) as u32,
            first_error: observed.first_error.clone(),
        }
    }

    /// Returns the unit costs for a projection. `empty_bytes` is the size of the database before the load.
    pub fn costs(&self, empty_bytes: u64, observed: &Observations) -> Costs {
        let (first, last) = self.first_and_last();
        let initial_bytes: u64 = self.initial.iter().map(|s| s.key_bytes + s.value_bytes).sum();
        let overhead = |pages: f64, bytes: f64| (bytes > 0.0).then(|| (pages / bytes).max(1.0));
        let initial_overhead =
            overhead(first.size as f64 - empty_bytes as f64, initial_bytes as f64).unwrap_or(1.0);

        // A compaction hides the growth in its interval, and its last commit can fall into the next one.
        let (mut pages, mut bytes) = (0.0, 0.0);
        for (i, pair) in self.readings.windows(2).enumerate() {
            if pair[1].compacted_rows == self.readings[i.saturating_sub(1)].compacted_rows {
                let written = |reading: &Reading| reading.written_bytes.iter().sum::<u64>() as f64;
                pages += pair[1].size_in_use as f64 - pair[0].size_in_use as f64;
                bytes += written(&pair[1]) - written(&pair[0]);
            }
        }
        let cost = |i: usize| {
            let (stored, changes) = (self.initial[i], observed.changes[i]);
            (stored.keys > 0).then(|| ResourceCost {
                bytes_per_object: (stored.key_bytes + stored.value_bytes) as f64 / f64::from(stored.keys),
                bytes_per_change: (changes > 0).then(|| last.written_bytes[i] as f64 / changes as f64),
            })
        };
        Costs {
            empty_bytes,
            initial_overhead,
            growth_overhead: overhead(pages, bytes).unwrap_or(initial_overhead),
            resources: std::array::from_fn(cost),
        }
    }
}
