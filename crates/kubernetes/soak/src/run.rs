//! Runs a plan: starts the control plane, injects the faults during the workload, waits for recovery, and checks.

use crate::faults::Faults;
use crate::findings::Findings;
use crate::history::History;
use crate::patience::{POLL_INTERVAL, Patience, require_service};
use crate::rotation::Operator;
use crate::servers::{REQUEST_TIMEOUT, Servers};
use crate::watchers::Watcher;
use crate::workload::Clients;
use crate::{Data, Guarantee, Outcome, Plan, Report, Request, Violation, stored, verify};
use etcd_server::{Cluster, ClusterConfig};
use etcd_soak::{Injector, Monitor, PlanError};
use futures::FutureExt;
use sim::{Detail, Duration, Process, Sim};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The Secret that the final requests write.
const LAST: &str = "last";

/// Runs a plan to its end.
///
/// # Errors
/// The plan is invalid.
pub fn run(plan: &Plan) -> Result<Report, PlanError> {
    run_observed(plan, |_, _| {})
}

/// Like [`run`], and calls `observe` after every event.
///
/// # Errors
/// The plan is invalid.
pub fn run_observed(plan: &Plan, mut observe: impl FnMut(&Sim, &Cluster)) -> Result<Report, PlanError> {
    let config = plan.validate()?;
    let sim = Sim::new(plan.seed);
    sim.set_safeguards(plan.safeguards.clone());
    sim.trace().set_detail(if plan.workload.traced { Detail::Full } else { Detail::Off });
    let cluster = Cluster::start(&sim, config.clone());
    let mut task = sim.process("host").spawn(Driver::new(&sim, plan, &cluster, config).run());
    let report = loop {
        if let Some(report) = (&mut task).now_or_never() {
            break report;
        }
        assert!(sim.next_event_at().is_some(), "the monitor's timer keeps the simulation running");
        sim.step();
        observe(&sim, &cluster);
    };
    (0..cluster.len()).for_each(|slot| cluster.crash(slot));
    sim.shut_down();
    Ok(report.expect("no fault stops the driver"))
}

struct Driver {
    plan: Plan,
    process: Process,
    cluster: Cluster,
    servers: Rc<Servers>,
    history: Rc<History>,
    watchers: Vec<Rc<Watcher>>,
    faults: Faults,
    patience: Rc<Patience>,
    findings: Rc<Findings>,
}

impl Driver {
    fn new(sim: &Sim, plan: &Plan, cluster: &Cluster, config: ClusterConfig) -> Driver {
        let process = sim.process("soak");
        let findings = Rc::new(Findings::new(Monitor::start(&process, cluster)));
        let servers = Rc::new(Servers::new(sim, plan, &config));
        let patience = Rc::new(Patience { sim: sim.clone(), faults_end: Cell::new(sim.now()) });
        let history = Rc::new(History {
            servers: servers.clone(),
            findings: findings.clone(),
            operations: RefCell::default(),
            succeeded: Cell::new(0),
        });
        let faults = Faults {
            plan: plan.clone(),
            etcd: Injector::start(&process, &findings.monitor, config),
            servers: servers.clone(),
            operator: Operator::new(plan, history.clone(), patience.clone()),
            findings: findings.clone(),
            active: RefCell::default(),
            ended: RefCell::default(),
        };
        let watchers = (0..plan.workload.watchers).map(|_| Rc::default()).collect();
        let (plan, cluster) = (plan.clone(), cluster.clone());
        Driver { plan, process, cluster, servers, history, watchers, faults, patience, findings }
    }

    async fn run(self) -> Report {
        let (sim, findings) = (self.process.sim(), &self.findings);
        let plugin = kms::Plugin::new(sim);
        plugin.start();
        self.servers.start(0);
        let recovered = self.complete(self.exercise()).await;
        // The run may have ended during an outage.
        plugin.start();
        let reference = findings.monitor.reference_store();
        let changes = stored::changes(&reference, &self.servers.get(0), findings);
        let operations = self.history.operations.borrow().clone();
        let report =
            |result: Result<(), Violation>| result.unwrap_or_else(|violation| findings.report(violation));
        report(verify::durability(&operations, &changes));
        report(verify::lists(&operations, &changes));
        for watcher in &self.watchers {
            watcher.histories.borrow().iter().for_each(|history| report(verify::watch(history, &changes)));
        }
        if self.watchers.is_empty() {
            findings.report_unknown(Guarantee::Storage(etcd_soak::Guarantee::Watch));
        }
        if recovered {
            self.faults.etcd.check_replicas(&reference);
        }
        if recovered && self.faults.operator.has_old_keys() {
            self.faults.operator.remove_old_keys();
            report(stored::check_current(&reference, &self.servers.get(0)));
            self.complete(self.read_through_every_server()).await;
        }
        let history = self.history.operations.borrow().clone();
        verify::linearizability(findings, &history, &changes, self.plan.max_search_steps.into());
        Report {
            verdicts: Guarantee::all().map(|guarantee| (guarantee, findings.verdict(guarantee))).collect(),
            history,
            faults: self.faults.injected(),
            coverage: findings.coverage(),
            end: sim.now().0,
        }
    }

    /// Runs `phase` within the budget of events, and returns whether it succeeded. If it did not, the checks can still
    /// find violations in what there is, but they cannot pass.
    async fn complete(&self, phase: impl Future<Output = Result<(), Violation>>) -> bool {
        let sim = self.process.sim();
        let budget_exhausted = async {
            while sim.event() < self.plan.max_events.into() {
                sim.sleep(POLL_INTERVAL).await;
            }
        };
        match futures::select_biased! {
            result = phase.fuse() => Some(result),
            () = budget_exhausted.fuse() => None,
        } {
            Some(Ok(())) => return true,
            Some(Err(violation)) => self.findings.report(violation),
            None => {}
        }
        Guarantee::all().for_each(|guarantee| self.findings.report_unknown(guarantee));
        false
    }

    /// Runs the workload and the faults, and waits until every member, cache and watcher has caught up.
    async fn exercise(&self) -> Result<(), Violation> {
        let (sim, servers, history) = (self.process.sim(), &self.servers, &self.history);
        for server in servers.all() {
            // The first server, which is running, bootstraps the cluster alone.
            if server > 0 {
                servers.start(server);
            }
            self.process.spawn(servers.clone().observe(server, self.findings.clone()));
            self.patience.retry(async || servers.check_ready(server)).await?;
        }
        let duration_ms = self.plan.faults.iter().map(|fault| fault.at_ms + fault.duration_ms).max();
        let faults_end = sim.now() + Duration::from_millis(duration_ms.unwrap_or(0).into());
        self.patience.faults_end.set(faults_end);
        let workload = self.plan.workload.clone();
        let clients =
            Rc::new(Clients { workload, history: history.clone(), faults_end, stopped: Cell::new(false) });
        let start_client = |number| {
            let process = sim.process(&format!("client{number}"));
            process.spawn(clients.clone().run(process.clone()))
        };
        let tasks: Vec<_> = (0..clients.workload.clients).map(start_client).collect();
        for (number, watcher) in self.watchers.iter().enumerate() {
            let process = sim.process(&format!("watcher{number}"));
            process.spawn(watcher.clone().run(process.clone(), history.clone()));
        }

        self.faults.inject().await?;
        while history.succeeded.get() < clients.workload.operations {
            let before = history.succeeded.get();
            self.patience.retry(async || require_service(history.succeeded.get() > before)).await?;
        }
        clients.stopped.set(true);
        futures::future::join_all(tasks).await;
        // The servers may still work on requests that have timed out.
        sim.sleep(REQUEST_TIMEOUT).await;

        self.patience.retry(async || self.caught_up()).await?;
        if self.faults.operator.has_old_keys() {
            self.faults.operator.rewrite().await?;
        }
        self.read_through_every_server().await?;
        let revision = self.write_through_every_server().await?;
        let is_current = |watcher: &Rc<Watcher>| watcher.revision.get() >= Some(revision);
        let behind = || etcd_soak::Violation::WatcherBehind { revision }.into();
        self.patience
            .retry(async || self.watchers.iter().all(is_current).then_some(()).ok_or_else(behind))
            .await?;
        self.patience.retry(async || self.caught_up()).await
    }

    /// Checks that every member has applied the whole log, and that every watch cache has the result.
    fn caught_up(&self) -> Result<(), Violation> {
        let etcd = &self.faults.etcd;
        etcd.stop_removed_members();
        etcd.caught_up()?;
        let compare = |slot| self.cluster.with_store(slot, |store| verify::caches(&self.servers, store));
        etcd.members().into_keys().find_map(compare).unwrap_or(require_service(false))
    }

    async fn read_through_every_server(&self) -> Result<(), Violation> {
        for server in self.servers.all() {
            let list = async |request| {
                require_service(matches!(
                    self.history.call(&self.process, server, "", request).await,
                    Outcome::List(..)
                ))
            };
            let attempt = async || {
                self.servers.check_ready(server)?;
                list(Request::List(0)).await?;
                list(Request::ListCached).await
            };
            self.patience.retry(attempt).await?;
        }
        Ok(())
    }

    /// Returns the revision of the last write.
    async fn write_through_every_server(&self) -> Result<i64, Violation> {
        let revision = Cell::new(0);
        for server in self.servers.all() {
            let attempt = async || {
                let value = format!("final-{}", self.history.operations.borrow().len());
                let data = Data::from([("a".to_owned(), value)]);
                let call = |request| self.history.call(&self.process, server, LAST, request);
                let outcome = match call(Request::Patch(data.clone())).await {
                    Outcome::NotFound => call(Request::Create(data)).await,
                    outcome => outcome,
                };
                let Outcome::Secret(secret) = outcome else { return require_service(false) };
                revision.set(secret.revision);
                Ok(())
            };
            self.patience.retry(attempt).await?;
        }
        Ok(revision.get())
    }
}
