//! Runs the soak workload on the user's cluster, with the user's faults or random ones, and keeps the verdicts.
//!
//! Random faults are the same [`Fault`]s that the page sends, so every view shows them. They are returned to the
//! session, which injects them.
//!
//! Because the workload runs in the user's own cluster, its requests have traces and a run can be rewound.

mod conditions;
mod schedule;
mod updates;
mod verdicts;

use self::schedule::{Schedule, Step};
use crate::outbox::Outbox;
use cluster::World;
use etcd_soak::LiveRun;
use protocol::query::guarantees::{Check, RunPhase, WorkloadRun};
use protocol::{Fault, WorkloadAction};
use sim::{Duration, Time};
use wire::etcdserverpb::CompactionRequest;

/// A run without random faults stops by itself after this long, which bounds its history.
const MAX_DURATION: Duration = Duration::from_secs(120);
/// The minimum interval between updates of a run.
const INTERVAL: Duration = Duration::from_millis(5);
const COMPACTION_TIMEOUT: Duration = Duration::from_secs(1);

#[derive(Default)]
pub struct WorkloadRunner {
    run: Option<WorkloadRun>,
    /// Present until `run` has ended.
    active: Option<Active>,
}

struct Active {
    live: LiveRun,
    /// The random faults that are still to come.
    schedule: Schedule,
    /// The clients of the API servers. They stop when they are dropped.
    updaters: Option<updates::Updaters>,
    next_update: Time,
}

impl WorkloadRunner {
    /// Applies a user's action, and returns the faults to inject or clear.
    pub fn apply(&mut self, action: WorkloadAction, world: &World, outbox: &Outbox) -> Vec<Fault> {
        match action {
            WorkloadAction::Stop => return self.stop(world),
            _ if self.active.is_some() => outbox.reject("workload", "a run is in progress"),
            WorkloadAction::Start => self.start(world, Schedule::default()),
            WorkloadAction::StartWithFaults => self.start(world, Schedule::random(world)),
        }
        Vec::new()
    }

    fn start(&mut self, world: &World, schedule: Schedule) {
        let (sim, now) = (world.sim(), world.sim().now());
        let deadline = schedule.end().unwrap_or(now + MAX_DURATION).0;
        self.run = Some(WorkloadRun {
            random_faults: schedule.end().is_some(),
            start_event: sim.event(),
            start: now.0,
            deadline,
            ..Default::default()
        });
        let live = LiveRun::start(sim, world.etcd());
        self.active = Some(Active { live, schedule, updaters: None, next_update: now });
    }

    fn stop(&mut self, world: &World) -> Vec<Fault> {
        let (Some(run), Some(active)) = (&mut self.run, &mut self.active) else { return Vec::new() };
        (run.phase, active.schedule, active.updaters) = (RunPhase::Recovering, Schedule::default(), None);
        active.live.stop();
        conditions::clear_all(world)
    }

    /// Follows the run after an event, and returns the faults to inject or clear.
    pub fn advance(&mut self, world: &World) -> Vec<Fault> {
        let now = world.sim().now();
        let active = self.active.as_mut().filter(|active| active.next_update <= now);
        let (Some(run), Some(active)) = (&mut self.run, active) else { return Vec::new() };
        active.next_update = now + INTERVAL;
        run.lacked_safeguard |= !world.sim().safeguards().disabled.is_empty();
        conditions::record(world, &mut run.faults);
        if let Some(result) = active.live.poll() {
            count(run, &active.live, now);
            match result {
                Ok(report) => {
                    (run.phase, run.checks) = (RunPhase::Finished, verdicts::checks(world, &report))
                }
                Err(error) => run.phase = RunPhase::Failed(error.to_string()),
            }
            // A run that has exhausted its budget can end in the middle of a random fault.
            let interrupted = self.active.take().is_some_and(|active| active.schedule.has_begun());
            return if interrupted { conditions::clear_all(world) } else { Vec::new() };
        }
        if !active.live.is_running() {
            return Vec::new();
        }
        if now.0 >= run.deadline {
            return self.stop(world);
        }
        active.updaters.get_or_insert_with(|| updates::Updaters::start(world, active.live.history()));
        let mut faults = Vec::new();
        while let Some(step) = active.schedule.take_due(now) {
            match step {
                Step::Inject(fault) => faults.push(fault),
                Step::Compact => compact(world),
            }
        }
        faults
    }

    /// Returns the verdicts on the latest run, or none until it has finished.
    pub fn checks(&self) -> &[Check] {
        self.run.as_ref().map_or(&[], |run| &run.checks)
    }

    /// Describes the latest run.
    pub fn query(&self, world: &World) -> Option<WorkloadRun> {
        let mut run = self.run.clone()?;
        if let Some(active) = &self.active {
            count(&mut run, &active.live, world.sim().now());
        }
        verdicts::forget_evicted_traces(world, &mut run.checks);
        Some(run)
    }
}

fn count(run: &mut WorkloadRun, live: &LiveRun, now: Time) {
    let (succeeded, failed) = live.history().counts();
    (run.succeeded, run.failed, run.end) = (succeeded as u32, failed as u32, now.0);
}

/// Compacts the history up to the current revision.
fn compact(world: &World) {
    let process = world.sim().process("compactor");
    let client = world.etcd().client(&process).with_timeout(COMPACTION_TIMEOUT);
    let request = CompactionRequest { revision: world.revision() as i64, physical: false };
    // It fails if a fault has cost the cluster its quorum.
    process.spawn(async move { drop(client.compact(None, request).await) });
}
