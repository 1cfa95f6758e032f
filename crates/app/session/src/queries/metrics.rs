//! Samples the processes' metrics over virtual time. When the history is full, every other sample is dropped
//! and the interval doubles.

use apiserver::ApiServer;
use cluster::World;
use etcd_server::metrics::MetricsSample;
use protocol::query::metrics::{Line, Metrics, Series, SeriesKind};
use sim::{Duration, Time};

const MAX_SAMPLES: usize = 600;
const INITIAL_INTERVAL: Duration = Duration::from_millis(100);

/// Sum, or sum and count, of a metric.
type Total = (f64, f64);

/// A label's name and value.
type Label = (&'static str, &'static str);
type Read = fn(&MetricsSample) -> Total;

/// The API server's metrics: name, kind and a label to exclude.
const SERVER: [(&str, SeriesKind, Option<Label>); 8] = [
    ("apiserver_request_total", SeriesKind::Rate, None),
    ("apiserver_request_duration_seconds", SeriesKind::Mean, Some(("verb", "WATCH"))),
    ("etcd_requests_total", SeriesKind::Rate, None),
    ("apiserver_cache_list_total", SeriesKind::Rate, None),
    ("apiserver_storage_list_total", SeriesKind::Rate, None),
    ("apiserver_watch_events_total", SeriesKind::Rate, None),
    ("apiserver_longrunning_requests", SeriesKind::Level, None),
    ("apiserver_storage_transformation_operations_total", SeriesKind::Rate, None),
];

/// The metrics of each etcd member: name, kind and accessor.
const MEMBER: [(&str, SeriesKind, Read); 8] = [
    ("etcd_server_proposals_committed_total", SeriesKind::Rate, |f| (f.committed as f64, 0.0)),
    ("etcd_disk_wal_fsync_duration_seconds", SeriesKind::Mean, |f| f.wal_fsync),
    ("etcd_disk_backend_commit_duration_seconds", SeriesKind::Mean, |f| f.backend_commit),
    ("etcd_mvcc_db_total_size_in_bytes", SeriesKind::Bytes, |f| (f.db_size as f64, 0.0)),
    ("etcd_mvcc_db_total_size_in_use_in_bytes", SeriesKind::Bytes, |f| (f.db_size_in_use as f64, 0.0)),
    ("etcd_debugging_mvcc_db_compaction_keys_total", SeriesKind::Rate, |f| (f.compacted_rows as f64, 0.0)),
    ("etcd_disk_backend_defrag_duration_seconds", SeriesKind::Mean, |f| f.defragmentation),
    ("etcd_server_slow_apply_total", SeriesKind::Rate, |f| (f.slow_applies, 0.0)),
];

type ServerTotals = [Total; SERVER.len()];

/// The totals at one time; `None` for a process that is down.
struct Sample {
    time: Time,
    /// As [`SERVER`], for each.
    servers: Vec<Option<ServerTotals>>,
    /// As [`MEMBER`], for each.
    members: Vec<Option<[Total; MEMBER.len()]>>,
}

pub struct History {
    interval: Duration,
    next: Time,
    samples: Vec<Sample>,
    /// Each API server's latest totals, cached by restart count and change count.
    cached_totals: Vec<Option<((u32, u64), ServerTotals)>>,
}

impl Default for History {
    fn default() -> History {
        History { interval: INITIAL_INTERVAL, next: Time(0), samples: Vec::new(), cached_totals: Vec::new() }
    }
}

impl History {
    pub fn disable(&mut self) {
        self.next = Time(u64::MAX);
    }

    /// Returns the time of the next sample.
    pub fn next(&self) -> Time {
        self.next
    }

    pub fn sample_if_due(&mut self, world: &World) {
        let now = world.sim().now();
        if now < self.next {
            return;
        }
        self.cached_totals.resize(world.apiservers().len(), None);
        let servers = world.apiservers().iter().zip(&mut self.cached_totals).map(|(supervisor, cached)| {
            let metrics = supervisor.with_server(ApiServer::metrics)?;
            let at = (supervisor.process().starts(), metrics.changes());
            cached.take_if(|(then, _)| *then != at);
            let sum = || (at, SERVER.map(|(name, _, without)| metrics.total(name, without)));
            Some(cached.get_or_insert_with(sum).1)
        });
        let of_member = |i| world.etcd().sample_metrics(i).map(|f| MEMBER.map(|(_, _, total)| total(&f)));
        self.samples.push(Sample {
            time: now,
            servers: servers.collect(),
            members: (0..world.etcd().len()).map(of_member).collect(),
        });
        if self.samples.len() >= MAX_SAMPLES {
            let mut n = 0;
            self.samples.retain(|_| {
                n += 1;
                n % 2 == 1
            });
            self.interval *= 2;
        }
        self.next = now + self.interval;
    }

    /// Returns all series. `servers` labels the API servers if there are several, and `names` the etcd members.
    pub fn series(&self, servers: &[String], names: &[String]) -> Metrics {
        let line = |label: &str, kind: SeriesKind, at: &dyn Fn(&Sample) -> Option<Total>| {
            let mut before: Option<(Time, Total)> = None;
            let value = |s: &Sample| {
                let now = at(s);
                let last = before.take();
                before = now.map(|v| (s.time, v));
                let Some((sum, count)) = now else { return f32::NAN };
                match (kind, last) {
                    (SeriesKind::Level | SeriesKind::Bytes, _) => sum as f32,
                    // The counter was reset by a restart.
                    (_, Some((_, (old, _)))) if sum < old => f32::NAN,
                    (SeriesKind::Rate, Some((then, (old, _)))) => {
                        ((sum - old) / (s.time.since(then).as_nanos() as f64 / 1e9)) as f32
                    }
                    (SeriesKind::Mean, Some((_, (old, n)))) if count > n => {
                        ((sum - old) / (count - n)) as f32
                    }
                    _ => f32::NAN,
                }
            };
            Line { label: label.to_owned(), values: self.samples.iter().map(value).collect() }
        };
        let server = SERVER.iter().enumerate().map(|(i, (name, kind, _))| Series {
            name: (*name).to_owned(),
            kind: *kind,
            lines: (0..servers.len().max(1))
                .map(|n| {
                    line(if servers.len() > 1 { &servers[n] } else { "" }, *kind, &|s| {
                        s.servers.get(n)?.map(|v| v[i])
                    })
                })
                .collect(),
        });
        let members = MEMBER.iter().enumerate().map(|(i, (name, kind, _))| Series {
            name: (*name).to_owned(),
            kind: *kind,
            lines: (names.iter().enumerate())
                .map(|(m, label)| line(label, *kind, &|s| s.members.get(m)?.map(|v| v[i])))
                .collect(),
        });
        Metrics {
            times: self.samples.iter().map(|s| s.time.0).collect(),
            series: server.chain(members).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rates_and_means_are_per_interval() {
        let sample = |seconds: u64, n: f64| Sample {
            time: Time(seconds * 1_000_000_000),
            servers: vec![Some([(n, n * 2.0); SERVER.len()])],
            members: Vec::new(),
        };
        let h = History {
            samples: vec![sample(0, 0.0), sample(2, 10.0), sample(4, 10.0), sample(6, 3.0)],
            ..History::default()
        };
        let m = h.series(&[], &[]);
        let values = |i: usize| m.series[i].lines[0].values.iter().map(|v| v.to_string()).collect::<Vec<_>>();
        assert_eq!(values(0), ["NaN", "5", "0", "NaN"]);
        assert_eq!(values(1), ["NaN", "0.5", "NaN", "NaN"]);
    }
}
