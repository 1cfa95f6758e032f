//! Runs the workload and the checks on a cluster that is already in use, whose owner injects the faults.

use crate::run::Driver;
use crate::workload::{PREFIX, TIMEOUT, key};
use crate::{Injector, Monitor, Plan, Report, Workload};
use bytes::Bytes;
use checker::history::History;
use collect::CollectTree;
use etcd_client::Client;
use etcd_server::Cluster;
use futures::FutureExt;
use futures::channel::oneshot;
use sim::{Duration, Process, Sim, Task};
use std::cell::Cell;
use std::collections::BTreeSet;
use std::rc::Rc;
use wire::etcdserverpb::PutRequest;
use wire::rpc::Status;

/// Few clients and keys at a slow pace, so that a person can read the history.
const WORKLOAD: Workload =
    Workload { clients: 3, keys: 2, watchers: 2, operations: 0, pause_ms: 150, traced: true };
/// How long the cluster may take to recover, in election timeouts. A person is waiting.
const PATIENCE: u32 = 20;
/// The deadline for each request before the clients start, and the number of attempts at the first.
const SETUP_TIMEOUT: Duration = Duration::from_secs(2);
const SETUP_ATTEMPTS: u32 = 3;

/// The result of a [`LiveRun`], with what the cluster's other users did that the checks do not allow for.
#[derive(Clone, Debug)]
pub struct LiveReport {
    /// The verdicts and the history.
    pub report: Report,
    /// An alarm was raised or authentication was enabled. Only the verdict on Raft's safety is then reliable.
    pub restricted: bool,
    /// The keys that were changed from a terminal. The history does not explain their values.
    pub user_keys: BTreeSet<Bytes>,
}

/// The reason why a [`LiveRun`] could not begin.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum LiveError {
    /// The cluster did not accept a write.
    #[error("{}", .0.message)]
    Write(Status),
    /// None of the cluster's own members is the leader.
    #[error("etcdserver: no leader")]
    NoLeader,
}

/// A run in an existing simulation. It overwrites keys under `soak/`. Dropping it ends its clients.
pub struct LiveRun {
    cluster: Cluster,
    processes: Vec<Process>,
    history: History,
    has_begun: Rc<Cell<bool>>,
    stop: Option<oneshot::Sender<()>>,
    task: Task<Result<LiveReport, LiveError>>,
}

impl LiveRun {
    /// The lowest client number that is free for the owner's own clients.
    pub const FREE_CLIENT: u32 = WORKLOAD.clients + 1;

    /// Starts the clients and watchers. A cluster can have only one run at a time.
    pub fn start(sim: &Sim, cluster: &Cluster) -> LiveRun {
        let clients = (0..WORKLOAD.clients).map(|number| format!("client{number}"));
        let watchers = (0..WORKLOAD.watchers).map(|number| format!("watcher{number}"));
        let process = sim.process("soak");
        let mut processes: Vec<_> = clients.chain(watchers).map(|name| sim.process(&name)).collect();
        processes.push(process.clone());
        processes.iter().for_each(Process::restart);
        let (history, has_begun, (stop, stopped)) = (History::new(sim), Rc::default(), oneshot::channel());
        let task = run(process.clone(), cluster.clone(), history.clone(), Rc::clone(&has_begun), stopped);
        let task = process.spawn(task);
        LiveRun { cluster: cluster.clone(), processes, history, has_begun, stop: Some(stop), task }
    }

    /// Returns the history. Operations that the owner adds to it are checked for linearizability too.
    pub fn history(&self) -> &History {
        &self.history
    }

    /// Reports whether the clients have started, and [`LiveRun::stop`] has not been called.
    pub fn is_running(&self) -> bool {
        self.has_begun.get() && self.stop.is_some()
    }

    /// Declares that the faults have ended. The clients stop, and the checks follow once the cluster has recovered.
    pub fn stop(&mut self) {
        self.stop = None;
    }

    /// Returns the result once, when the run has ended.
    pub fn poll(&mut self) -> Option<Result<LiveReport, LiveError>> {
        (&mut self.task).now_or_never().flatten()
    }
}

impl Drop for LiveRun {
    fn drop(&mut self) {
        self.cluster.observe(|_, _| {});
        self.processes.iter().for_each(Process::crash);
    }
}

async fn run(
    process: Process,
    cluster: Cluster,
    history: History,
    has_begun: Rc<Cell<bool>>,
    stopped: oneshot::Receiver<()>,
) -> Result<LiveReport, LiveError> {
    let mut probed = probe(&process, &cluster).await;
    // A fault just before the run may have started an election.
    for _ in 1..SETUP_ATTEMPTS {
        if probed.is_err() {
            process.sim().sleep(TIMEOUT).await;
            probed = probe(&process, &cluster).await;
        }
    }
    let leader = history.client(WORKLOAD.clients, probed?);
    let monitor = Monitor::attach(&process, &cluster).ok_or(LiveError::NoLeader)?;
    // The history begins with a write of each key, which replaces the value of an earlier run.
    for number in 0..WORKLOAD.keys {
        let value = format!("{}-{number}", WORKLOAD.clients);
        leader.write(&key(number.into()), value.into()).await.map_err(LiveError::Write)?;
    }
    let election = (0..cluster.len()).filter_map(|slot| Some(cluster.config(slot)?.election)).max();
    let driver = Driver {
        plan: Plan { workload: WORKLOAD, ..Plan::default() },
        history,
        injector: Rc::new(Injector::passive(&process, &monitor)),
        process,
        patience: election.unwrap_or_default() * PATIENCE,
    };
    has_begun.set(true);
    let reader = Box::pin(read_in_turn(driver.injector.clone(), driver.history.clone()));
    let report = driver.run(futures::future::select(stopped, reader).map(drop)).await;
    Ok(LiveReport { report, restricted: monitor.writes_were_restricted(), user_keys: user_keys(&monitor) })
}

/// Returns a client of the leader once it has accepted a write.
///
/// A write that times out can still be applied during the run, so its key is not one of the history's.
async fn probe(process: &Process, cluster: &Cluster) -> Result<Client, LiveError> {
    let leader = cluster.leader().ok_or(LiveError::NoLeader)?;
    let client = cluster.client_of(process, leader).with_timeout(SETUP_TIMEOUT);
    let request = PutRequest { key: format!("{PREFIX}start").into(), ..Default::default() };
    client.put(None, request).await.map_err(LiveError::Write)?;
    Ok(client)
}

/// Returns the keys that requests from a terminal have changed during the run.
fn user_keys(monitor: &Monitor) -> BTreeSet<Bytes> {
    let is_by_user = |revision| {
        let etcd = &monitor.cluster;
        let ctx =
            (0..etcd.len()).find_map(|index| etcd.request_of_revision(etcd.position(index), revision))?;
        monitor.sim.trace().inspect(ctx.trace, |trace| trace.client.is_user())
    };
    let reference = monitor.reference_store();
    let rows = reference.rows_from(mvcc::Revision::new(monitor.first_revision(), 0));
    rows.filter(|(revision, _)| is_by_user(revision.main) == Some(true))
        .map(|(_, row)| row.kv.key.clone())
        .collect_tree()
}

/// Keeps reading from each member in turn. The other clients rarely read from an isolated member, because their writes
/// to it wait until they time out.
async fn read_in_turn(injector: Rc<Injector>, history: History) {
    let rng = injector.sim.rng("soak/reader");
    let connect = |slot| {
        history.client(WORKLOAD.clients, injector.client_of(&injector.process, slot).with_timeout(TIMEOUT))
    };
    let clients: Vec<_> = injector.members().into_keys().map(connect).collect();
    for client in clients.iter().cycle() {
        let _ = client.read(&key(rng.below(WORKLOAD.keys.into()))).await; // the history has the result
        injector.sim.sleep(Duration::from_millis(WORKLOAD.pause_ms.into())).await;
    }
}
