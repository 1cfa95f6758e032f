//! Reads the charted metrics of every process, from the registries that `/metrics` renders.

use apimachinery::errors::qualified;
use apiserver::ApiServer;
use cluster::World;
use metrics::{Buckets, Registry};
use protocol::query::metrics::{Aggregation, METRICS, Metric, Program, STORAGE_SIZE};
use sim::{Process, Time};
use std::rc::Rc;

/// The value of one metric in one process.
#[derive(Clone, PartialEq)]
pub enum Value {
    Number(f64),
    Buckets(Rc<Buckets>),
    /// The resources that have objects. A count that failed is NaN.
    Resources(Rc<[(String, f64)]>),
}

/// The metrics of one running process.
pub struct Reading {
    /// How often the process has started. Its counters are comparable only while this is the same.
    pub starts: u32,
    /// In the order of its program's [`METRICS`].
    values: Box<[Value]>,
}

impl Reading {
    /// Returns the value of the metric at a [`position`].
    pub fn value(&self, position: usize) -> &Value {
        &self.values[position]
    }
}

/// Returns where a [`Reading`] has the metric with an index in [`METRICS`].
pub fn position(index: usize) -> usize {
    METRICS[..index].iter().filter(|other| other.program == METRICS[index].program).count()
}

/// The readings at one time; `None` for a process that is down.
pub struct Sample {
    pub time: Time,
    servers: Vec<Option<Reading>>,
    members: Vec<Option<Reading>>,
}

impl Sample {
    /// Reads every process. Histograms and counts that have not changed share their memory with `previous`.
    pub fn take(world: &World, previous: Option<&Sample>) -> Sample {
        let read = |program, index, process: &Process, value: &dyn Fn(&Metric) -> Value| {
            let before = previous.and_then(|sample| sample.reading(program, index));
            let values = METRICS.iter().filter(|metric| metric.program == program).enumerate();
            let values = values.map(|(at, metric)| share(value(metric), before.map(|b| b.value(at))));
            Reading { starts: process.starts(), values: values.collect() }
        };
        let etcd = world.etcd();
        let registries: Vec<_> = (0..etcd.len()).map(|index| etcd.metrics(index)).collect();
        let members = registries.iter().enumerate().map(|(index, registry)| {
            let registry = registry.as_ref()?;
            Some(read(Program::Etcd, index, &etcd.process(index), &|metric| value(registry, metric)))
        });
        let servers = world.apiservers().iter().enumerate().map(|(index, server)| {
            let registry = server.with_server(ApiServer::metrics)?;
            Some(read(Program::ApiServer, index, server.process(), &|metric| match metric.name {
                STORAGE_SIZE => Value::Number(storage_size(&registries)),
                _ => value(&registry, metric),
            }))
        });
        Sample { time: world.sim().now(), servers: servers.collect(), members: members.collect() }
    }

    /// Returns the readings of a program's processes.
    pub fn readings(&self, program: Program) -> &[Option<Reading>] {
        match program {
            Program::ApiServer => &self.servers,
            Program::Etcd => &self.members,
        }
    }

    /// Returns the reading of one process, if it was running.
    pub fn reading(&self, program: Program, index: usize) -> Option<&Reading> {
        self.readings(program).get(index)?.as_ref()
    }
}

/// Returns the size of the largest database, or NaN if no member runs. A scrape would send a request to one of them.
pub fn storage_size(members: &[Option<Registry>]) -> f64 {
    let sizes =
        members.iter().flatten().map(|member| member.total("etcd_mvcc_db_total_size_in_bytes", None).0);
    sizes.fold(f64::NAN, f64::max)
}

fn value(registry: &Registry, metric: &Metric) -> Value {
    match metric.aggregation {
        Aggregation::Percentiles => {
            Value::Buckets(Rc::new(registry.buckets(metric.family).expect("the metric is a histogram")))
        }
        Aggregation::ByResource => {
            let mut counts = Vec::new();
            registry.for_each(metric.family, |labels, count| {
                let label = |name| labels.iter().find(|label| label.0 == name).map_or("", |label| &label.1);
                if count != 0.0 {
                    let count = if count < 0.0 { f64::NAN } else { count };
                    counts.push((qualified(label("group"), label("resource")), count));
                }
            });
            Value::Resources(counts.into())
        }
        _ => Value::Number(registry.total(metric.family, metric.label).0),
    }
}

fn share(value: Value, previous: Option<&Value>) -> Value {
    previous.filter(|previous| **previous == value).cloned().unwrap_or(value)
}
