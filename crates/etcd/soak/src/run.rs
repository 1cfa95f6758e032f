//! Runs a plan: starts the cluster, injects the faults during the workload, waits for recovery, and checks.

use crate::watchers::Watcher;
use crate::workload::{self, Clients, PREFIX, TIMEOUT};
use crate::{Guarantee, Injector, Monitor, Plan, PlanError, Report, Violation, verify};
use checker::history::History;
use collect::CollectTree;
use etcd_server::Cluster;
use futures::FutureExt;
use sim::{Detail, Duration, Process, Sim, Task};
use std::cell::Cell;
use std::rc::Rc;
use wire::etcdserverpb::PutRequest;

/// How long a cluster without faults may take to make progress, in election timeouts.
const PATIENCE: u32 = 60;
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Runs a plan to its end.
///
/// # Errors
/// The plan is invalid.
pub fn run(plan: &Plan) -> Result<Report, PlanError> {
    let mut run = Run::start(plan)?;
    loop {
        if let Some(report) = run.advance(10_000) {
            return Ok(report);
        }
    }
}

/// A run in progress, in a simulation of its own. Dropping it frees the simulation.
pub struct Run {
    monitor: Monitor,
    task: Task<Report>,
}

impl Run {
    /// Starts the cluster of a plan. Nothing happens until [`Run::advance`].
    ///
    /// # Errors
    /// The plan is invalid.
    pub fn start(plan: &Plan) -> Result<Run, PlanError> {
        let config = plan.validate()?;
        let patience = config.member(0)?.election * PATIENCE;
        let sim = Sim::new(plan.seed);
        sim.set_safeguards(plan.safeguards.clone());
        sim.trace().set_detail(if plan.workload.traced { Detail::Full } else { Detail::Off });
        let (cluster, process) = (Cluster::start(&sim, config.clone()), sim.process("soak"));
        let monitor = Monitor::start(&process, &cluster);
        let injector = Injector::start(&process, &monitor, config);
        let driver = Driver { plan: plan.clone(), history: History::new(&sim), injector, process, patience };
        let (injector, faults) = (driver.injector.clone(), plan.faults.clone());
        let faults = async move { injector.inject(&faults).await };
        Ok(Run { monitor, task: driver.process.clone().spawn(driver.run(faults)) })
    }

    /// Runs up to `events` events. Returns the report once, when the run has ended.
    pub fn advance(&mut self, events: u64) -> Option<Report> {
        self.monitor.sim.run(events);
        (&mut self.task).now_or_never().flatten()
    }

    /// Returns the simulation, which has the traces of the operations.
    pub fn sim(&self) -> &Sim {
        &self.monitor.sim
    }

    /// Returns the etcd cluster.
    pub fn cluster(&self) -> &Cluster {
        &self.monitor.cluster
    }
}

impl Drop for Run {
    fn drop(&mut self) {
        let cluster = &self.monitor.cluster;
        (0..cluster.len()).for_each(|slot| cluster.crash(slot));
        self.monitor.sim.shut_down();
    }
}

pub(crate) struct Driver {
    pub plan: Plan,
    pub history: History,
    pub injector: Rc<Injector>,
    pub process: Process,
    pub patience: Duration,
}

impl Driver {
    /// Runs the workload at least until `faults` completes, and then the checks.
    pub async fn run(self, faults: impl Future<Output = ()>) -> Report {
        let (sim, monitor) = (self.process.sim(), &self.injector.monitor);
        let mut watchers = Vec::new();
        let recovery = futures::select_biased! {
            result = self.exercise(faults, &mut watchers).fuse() => Some(result),
            () = self.budget_exhausted().fuse() => None,
        };
        let reference = monitor.reference_store();
        if recovery == Some(Ok(())) {
            self.injector.check_replicas(&reference);
        } else {
            // The checks below can still find violations in what there is, but they cannot pass.
            Guarantee::ALL.iter().for_each(|guarantee| monitor.report_unknown(*guarantee));
        }
        if let Some(Err(violation)) = recovery {
            monitor.report(violation);
        }
        verify::history(monitor, &reference, &self.history, self.plan.max_search_steps.into());
        watchers.iter().for_each(|watcher| verify::watcher(monitor, &reference, watcher));
        if watchers.is_empty() {
            monitor.report_unknown(Guarantee::Watch);
        }
        Report {
            verdicts: Guarantee::ALL.iter().map(|g| (*g, monitor.verdict(*g))).collect_tree(),
            history: self.history.operations().iter().map(Into::into).collect(),
            faults: self.injector.injected(),
            coverage: monitor.coverage(),
            end: sim.now().0,
            events: sim.event(),
        }
    }

    async fn budget_exhausted(&self) {
        let sim = self.process.sim();
        let limit = sim.event() + u64::from(self.plan.max_events);
        while sim.event() < limit {
            sim.sleep(POLL_INTERVAL).await;
        }
    }

    /// Runs the workload and the faults, and waits until every member and watcher has caught up.
    async fn exercise(
        &self,
        faults: impl Future<Output = ()>,
        watchers: &mut Vec<Rc<Watcher>>,
    ) -> Result<(), Violation> {
        let (sim, injector, workload) = (self.process.sim(), &self.injector, &self.plan.workload);
        if injector.supervises {
            self.wait_for(|| injector.cluster.leader().map(drop).ok_or(Violation::Unavailable)).await?;
            self.wait_for(|| injector.caught_up()).await?;
        }
        let clients = Rc::new(Clients {
            injector: injector.clone(),
            workload: workload.clone(),
            history: self.history.clone(),
            succeeded: Cell::new(0),
            stopped: Cell::new(false),
        });
        let start_client = |number| {
            let process = sim.process(&format!("client{number}"));
            process.spawn(clients.clone().run(number, process.clone()))
        };
        let tasks: Vec<_> = (0..workload.clients).map(start_client).collect();
        let start_watcher =
            |number| Watcher::start(sim.process(&format!("watcher{number}")), injector.clone());
        watchers.extend((0..workload.watchers).map(start_watcher));

        faults.await;
        while clients.succeeded.get() < workload.operations {
            let before = clients.succeeded.get();
            self.wait_for(|| (clients.succeeded.get() > before).then_some(()).ok_or(Violation::Unavailable))
                .await?;
        }
        clients.stopped.set(true);
        futures::future::join_all(tasks).await;

        let revision =
            sim.timeout(self.patience, self.final_requests()).await.map_err(|_| Violation::Unavailable)?;
        let slowest = || watchers.iter().map(|watcher| watcher.next_revision.get()).min();
        let behind = || slowest().filter(|next| *next <= revision);
        self.wait_for(|| behind().map_or(Ok(()), |revision| Err(Violation::WatcherBehind { revision })))
            .await?;
        self.wait_for(|| injector.caught_up()).await?;
        if injector.supervises {
            injector.stop_removed_members();
        }
        Ok(())
    }

    /// Reads every key and writes through every voter. Returns the revision of the last write.
    async fn final_requests(&self) -> i64 {
        let (injector, workload) = (&self.injector, &self.plan.workload);
        let (mut served, mut revision) = (Vec::new(), 0);
        let is_voter =
            |(slot, member): (usize, wire::etcdserverpb::Member)| (!member.is_learner).then_some(slot);
        while let Some(slot) =
            injector.members().into_iter().filter_map(is_voter).find(|s| !served.contains(s))
        {
            let client = injector.client_of(&self.process, slot).with_timeout(TIMEOUT);
            let attempt = async {
                for number in 0..workload.keys {
                    self.history
                        .client(workload.clients, client.clone())
                        .read(&workload::key(number.into()))
                        .await?;
                }
                client
                    .put(None, PutRequest { key: format!("{PREFIX}end").into(), ..Default::default() })
                    .await
            };
            match attempt.await {
                Ok(response) => {
                    served.push(slot);
                    revision = response.header.map_or(0, |header| header.revision);
                }
                Err(_) => self.process.sim().sleep(POLL_INTERVAL).await,
            }
        }
        revision
    }

    /// Polls `check` until it succeeds. Returns its last error if that takes too long.
    async fn wait_for(&self, check: impl Fn() -> Result<(), Violation>) -> Result<(), Violation> {
        let sim = self.process.sim();
        let deadline = sim.now() + self.patience;
        loop {
            match check() {
                Err(_) if sim.now() < deadline => sim.sleep(POLL_INTERVAL).await,
                result => return result,
            }
        }
    }
}
