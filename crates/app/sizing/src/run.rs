//! One run: starts the cluster, creates the objects, then samples under the steady load.

use crate::generator::Generator;
use crate::meter::{self, Meter};
use crate::workload::Workload;
use crate::{csv, projection, quoted};
use cluster::World;
use protocol::Config;
use protocol::sizing::{Parameters, Phase, Plan, Progress, Report, SAMPLE_SECONDS, Update};
use sim::{Detail, Duration, Time};

/// A run of the sizing lab. Its result does not depend on how it is divided into slices.
pub struct SizingRun {
    plan: Plan,
    workload: Workload,
    world: World,
    generator: Generator,
    /// The size of the database before the load.
    empty_bytes: u64,
    /// Present once the objects have been created, with the time of its next sample.
    meter: Option<(Meter, Time)>,
    /// The number of samples that updates have carried.
    reported: usize,
}

const SAMPLE_INTERVAL: Duration = Duration::from_secs(SAMPLE_SECONDS as u64);

fn config(p: &Parameters) -> Config {
    Config {
        members: p.members as u8,
        nodes: 0,
        controllers: false,
        apiserver_flags: format!(
            "--watch-cache={} --etcd-compaction-interval={}m",
            p.watch_cache, p.compaction_minutes
        ),
        etcd_flags: format!("--quota-backend-bytes={}", p.quota_bytes()),
        ..Config::default()
    }
}

impl SizingRun {
    /// Starts a cluster for `plan`. The caller decides whether it fits in memory.
    ///
    /// # Errors
    /// A message that names the limit if a parameter is out of range.
    pub fn start(plan: Plan) -> Result<SizingRun, String> {
        plan.parameters.validate().map_err(|error| error.to_string())?;
        let workload = Workload(plan.measured());
        let world = World::boot(config(&workload.0), None)?;
        world.sim().trace().set_detail(Detail::Off);
        world.run_until_ready();
        // Lets the members commit what the API server wrote at startup.
        world.sim().run_until_time(world.sim().now() + Duration::from_secs(1));
        let empty_bytes = meter::database_size(&world);
        let generator = Generator::start(world.sim(), workload);
        Ok(SizingRun { plan, workload, world, generator, empty_bytes, meter: None, reported: 0 })
    }

    /// Runs at most `max_events` simulation events. Returns the progress, or the report once the run has ended.
    pub fn advance(&mut self, max_events: u32) -> Update {
        let duration = self.workload.0.duration_minutes * 60;
        for _ in 0..max_events {
            let sim = self.world.sim();
            match &mut self.meter {
                None if self.generator.observed.borrow().loaded => self.start_measuring(),
                Some((meter, _)) if meter.seconds() >= duration => break,
                Some((meter, next)) if sim.next_event_at().is_none_or(|at| at > *next) => {
                    meter.sample(&self.world, &mut self.generator.observed.borrow_mut());
                    *next = *next + SAMPLE_INTERVAL;
                }
                _ => assert!(sim.step(), "etcd's timers never end"),
            }
        }
        match &self.meter {
            Some((meter, _)) if meter.seconds() >= duration => {
                let report = Box::new(self.report(meter));
                Update::Done { csv: csv(&report.measured), report }
            }
            _ => Update::Running(self.progress()),
        }
    }

    /// Runs to the end.
    pub fn finish(&mut self) -> Report {
        loop {
            if let Update::Done { report, .. } = self.advance(u32::MAX) {
                return *report;
            }
        }
    }

    /// Returns the run's cluster.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Starts the steady load. The disks slow down only now, so that every run measures the same objects.
    fn start_measuring(&mut self) {
        let (sim, etcd) = (self.world.sim(), self.world.etcd());
        let latency = Duration::from_millis(self.workload.0.disk_latency_ms.into());
        for member in 0..etcd.len() {
            sim.disk(etcd.process(member).name()).set_fsync_latency(Some(latency));
        }
        let meter = Meter::start(&self.world, &mut self.generator.observed.borrow_mut());
        self.meter = Some((meter, sim.now() + SAMPLE_INTERVAL));
        self.generator.start_steps();
    }

    fn progress(&mut self) -> Progress {
        let (objects, steps) = (self.workload.total_objects(), self.workload.total_steps());
        let percent = |done: u64| (100 * done / (u64::from(objects) + steps)) as u8;
        let Some((meter, _)) = &self.meter else {
            let done = self.generator.observed.borrow().objects_created;
            let percent = percent(done.into());
            return Progress { phase: Phase::Load, done, total: objects, percent, samples: Vec::new() };
        };
        let (done, total) = (meter.seconds(), self.workload.0.duration_minutes * 60);
        let samples = meter.samples()[self.reported..].to_vec();
        self.reported += samples.len();
        let percent = percent(u64::from(objects) + steps * u64::from(done) / u64::from(total));
        Progress { phase: Phase::Measure, done, total, percent, samples }
    }

    fn report(&self, meter: &Meter) -> Report {
        let observed = self.generator.observed.borrow();
        Report {
            measured: meter.measured(&self.world, self.workload, &observed),
            projected: projection::projected(&meter.costs(self.empty_bytes, &observed), self.plan.parameters),
            quoted: quoted::quoted(&self.plan.parameters),
        }
    }
}
