//! The processes of the scheduler and the controller manager: when they begin to work, and when they exit
//! (`cmd/kube-scheduler/app/server.go`, `cmd/kube-controller-manager/app/controllermanager.go`).
//!
//! ```text
//!   kube-scheduler            list ─▶ acquire the Lease ─▶ work ─▶ lose it ─▶ try to release it ─▶ exit 1
//!   kube-controller-manager   acquire the Lease ─▶ list ─▶ work ─▶ lose it ─▶ exit 1
//! ```
//!
//! Opening a saved cluster restarts both programs, which would then wait for their own old Leases to expire. To avoid
//! that, each notes its identity on its disk, and takes over that Lease at once when the cluster is opened.

use crate::Config;
use crate::manager::Manager;
use crate::scheduler::{self, Scheduler};
use apimachinery::klog;
use kube_client::leader_election::{Candidate, LeaderElector, Leadership, Log, Periods};
use kube_client::{Client, CoreRecorder, Identity, Informer};
use sim::{Duration, Process, Rng, Time};
use std::cell::OnceCell;
use std::rc::Rc;
use upstream::KUBERNETES;

/// The file on the process's disk that has the identity with which it last acquired its Lease.
const IDENTITY_FILE: &str = "identity";

/// A component of which only one replica works at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Daemon {
    /// kube-controller-manager.
    Manager,
    /// kube-scheduler.
    Scheduler,
}

impl Daemon {
    /// Both, in the order in which they start.
    pub const ALL: [Daemon; 2] = [Daemon::Manager, Daemon::Scheduler];

    /// Returns the name of its program, its process and its Lease.
    pub fn name(self) -> &'static str {
        match self {
            Daemon::Manager => "kube-controller-manager",
            Daemon::Scheduler => "kube-scheduler",
        }
    }

    fn client(self, process: &Process, addr: &str, purpose: &str) -> Client {
        let agent = format!("{}/v{KUBERNETES} (linux/amd64) kubernetes/{purpose}", self.name());
        Client::new(process, addr, &agent, Identity::Certificate(format!("CN=system:{}", self.name())))
    }
}

/// How a daemon takes part in leader election.
pub struct Election {
    /// The values of its flags.
    pub periods: Periods,
    /// Whether the last holder on this disk is known to have ended, as when a saved cluster is opened.
    pub is_resumed: bool,
    /// Receives its log.
    pub log: Log,
    /// Called with the last line of the log when the Lease is lost. The process then ends.
    pub on_lost: Box<dyn FnOnce(String)>,
}

/// One run of a daemon.
pub struct Instance {
    daemon: Daemon,
    process: Process,
    started: Time,
    elector: OnceCell<LeaderElector>,
    /// At most one of these is set, once its informers have been started.
    scheduler: OnceCell<Rc<Scheduler>>,
    manager: OnceCell<Manager>,
}

impl Instance {
    /// Starts a daemon in `process`, against the API server at `addr`. Without an election it works at once.
    pub(crate) fn start(
        daemon: Daemon,
        process: &Process,
        addr: &str,
        config: Config,
        election: Option<Election>,
    ) -> Rc<Instance> {
        let (elector, scheduler, manager) = Default::default();
        let started = process.sim().now();
        let me = Rc::new(Instance { daemon, process: process.clone(), started, elector, scheduler, manager });
        crate::health::serve(daemon, process);
        match (daemon, election) {
            (_, Some(election)) => {
                me.elector.get_or_init(|| me.new_elector(addr, &config.host, &election));
                process.spawn(me.clone().run_elected(addr.to_owned(), config, election));
            }
            (Daemon::Scheduler, None) => drop(process.spawn(me.start_scheduler(addr, &config).run())),
            (Daemon::Manager, None) => me.start_manager(addr, &config),
        }
        me
    }

    fn start_scheduler(&self, addr: &str, config: &Config) -> Rc<Scheduler> {
        let api = self.daemon.client(&self.process, addr, "scheduler");
        self.scheduler.get_or_init(|| Scheduler::start(&api, &config.host)).clone()
    }

    fn start_manager(&self, addr: &str, config: &Config) {
        self.manager.get_or_init(|| Manager::start(&self.process, addr, config));
    }

    async fn run_elected(self: Rc<Self>, addr: String, config: Config, election: Election) {
        let elector = self.elector.get().expect("it was created at the start");
        let (place, message) = match self.daemon {
            Daemon::Manager => {
                self.acquire(elector).await;
                self.start_manager(&addr, &config);
                elector.renew().await;
                ("controllermanager.go:413", r#""leaderelection lost/stopped""#)
            }
            Daemon::Scheduler => {
                let scheduler = self.start_scheduler(&addr, &config);
                scheduler.synced().await;
                self.acquire(elector).await;
                self.process.spawn(scheduler.run());
                elector.renew().await;
                elector.release().await;
                ("server.go:337", r#""Leaderelection lost""#)
            }
        };
        let line = klog::line('E', self.process.sim().unix_nanos(), place, message);
        (election.log)(&line);
        (election.on_lost)(line);
        self.process.stop();
    }

    fn new_elector(&self, addr: &str, host: &str, election: &Election) -> LeaderElector {
        let (sim, name) = (self.process.sim(), self.daemon.name());
        // The simulation's streams begin again when a saved cluster is opened, but its time does not.
        let uuid = Rng::new(sim.rng(name).next_u64() ^ sim.now().0, "identity").uuid();
        let last = sim.disk(name).read(IDENTITY_FILE);
        let candidate = Candidate {
            lease: name.into(),
            identity: format!("{host}_{uuid}"),
            predecessor: election.is_resumed.then(|| String::from_utf8_lossy(&last).into_owned()),
            periods: election.periods,
        };
        let api = self.daemon.client(&self.process, addr, "leader-election");
        let events =
            CoreRecorder::new(&api, if self.daemon == Daemon::Manager { name } else { scheduler::NAME }, "");
        LeaderElector::new(api, candidate, events, election.log.clone())
    }

    async fn acquire(&self, elector: &LeaderElector) {
        elector.acquire().await;
        self.process
            .sim()
            .disk(self.daemon.name())
            .replace(IDENTITY_FILE, elector.identity().to_owned().into());
    }

    /// Ends the daemon as SIGTERM does. A scheduler that leads stops its work at once, but its process lasts until it
    /// has released the Lease.
    pub fn terminate(self: Rc<Self>, log: &Log) {
        let releases = self.daemon == Daemon::Scheduler
            && self.process.alive()
            && self.leadership() == Some(Leadership::Leading);
        self.process.stop();
        if releases {
            let now = self.process.sim().unix_nanos();
            log(&klog::line('I', now, "server.go:333", r#""Requested to terminate, exiting""#));
            self.process.restart();
            self.process.clone().spawn(async move {
                self.elector.get().expect("it leads").release().await;
                self.process.stop();
            });
        }
    }

    /// Returns its state in the election, or `None` if it takes part in none.
    pub fn leadership(&self) -> Option<Leadership> {
        self.elector.get().map(LeaderElector::leadership)
    }

    /// Returns the time since it started.
    pub fn uptime(&self) -> Duration {
        self.process.sim().now().since(self.started)
    }

    /// Returns the informers that it has started.
    pub fn informers(&self) -> Vec<Informer> {
        self.scheduler
            .get()
            .map(|s| s.informers())
            .or(self.manager.get().map(Manager::informers))
            .unwrap_or_default()
    }

    /// Reports whether it is a scheduler that knows no node for an ordinary Pod.
    pub fn lacks_nodes(&self) -> bool {
        self.scheduler.get().is_some_and(|s| !s.has_schedulable_node())
    }

    /// Reports whether it has done its part in starting a cluster of this many worker nodes.
    pub(crate) fn ready(&self, nodes: usize) -> bool {
        matches!(self.leadership(), None | Some(Leadership::Leading))
            && (self.scheduler.get().is_some_and(|s| s.sees_ready_nodes(nodes))
                || self.manager.get().is_some_and(Manager::settled))
    }

    pub(crate) fn objects_listed(&self) -> u64 {
        self.scheduler.get().map_or(0, |s| s.objects_listed())
            + self.manager.get().map_or(0, Manager::objects_listed)
    }
}
