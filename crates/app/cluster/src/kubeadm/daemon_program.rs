//! Runs the scheduler and the controller manager in static Pods, with leader election.

use super::daemon_flags::{self, DaemonFlags};
use crate::static_pod::{Container, Failure, PodSpec, Program, StaticPod, control_plane_pod};
use crate::{ApiServerInstance, ApiServerSupervisor};
use apimachinery::klog;
use apiserver::ApiServer;
use cluster_types::Profile;
use cluster_types::status::OutageCause;
use controllers::{Controllers, Daemon, Election};
use kube_client::leader_election::Log;
use shell::Fs;
use sim::{Duration, Process, Sim};
use std::cell::RefCell;
use std::rc::Rc;
use upstream::KUBERNETES;

const MAX_WAIT: Duration = Duration::from_secs(10);
const READINESS_INTERVAL: Duration = Duration::from_millis(50);

struct DaemonProgram {
    daemon: Daemon,
    process: Process,
    controllers: Controllers,
    /// The log of the latest run, until that is told to stop.
    log: RefCell<Option<Log>>,
}

/// Writes a daemon's manifest, unless the cluster is `restored` from a save, and returns its Pod.
/// The error names the file that could not be written.
pub(crate) fn install(
    sim: &Sim,
    fs: &Fs,
    controllers: &Controllers,
    daemon: Daemon,
    restored: bool,
) -> Result<Rc<StaticPod>, String> {
    let name = daemon.name();
    let manifest = format!("/etc/kubernetes/manifests/{name}.yaml");
    if !restored {
        let cpu = if daemon == Daemon::Manager { "200m" } else { "100m" };
        let text =
            apimachinery::yaml::from_json(&control_plane_pod(name, cpu, daemon_flags::defaults(daemon)));
        fs.write_all(&manifest, text.as_bytes()).map_err(|e| format!("{manifest}: {e}"))?;
    }
    let (host, log) = (ApiServerInstance(0).host(), format!("/var/log/{name}.log"));
    let spec = PodSpec { process: name.into(), host, manifest, log, profile: Profile::Kubeadm };
    let (process, controllers) = (sim.process(name), controllers.clone());
    Ok(StaticPod::new(sim, fs, spec, DaemonProgram { daemon, process, controllers, log: RefCell::default() }))
}

/// Starts the Pods of a cluster that has just been opened, once an API server is ready. A first attempt that fails
/// would delay the cluster's start by several seconds.
pub(crate) async fn start_when_ready(sim: Sim, pods: Vec<Rc<StaticPod>>, servers: Vec<ApiServerSupervisor>) {
    let deadline = sim.now() + MAX_WAIT;
    while sim.now() < deadline
        && servers.iter().find_map(|server| server.with_server(ApiServer::ready)) != Some(true)
    {
        sim.sleep(READINESS_INTERVAL).await;
    }
    for pod in pods {
        let _ = pod.start(); // the error is logged
    }
}

impl Program for DaemonProgram {
    fn name(&self) -> &'static str {
        self.daemon.name()
    }

    fn is_running(&self) -> bool {
        self.log.borrow().is_some() && self.process.alive()
    }

    fn launch(&self, pod: &Rc<StaticPod>, container: Container) -> Result<(), Failure> {
        let DaemonFlags { election, not_modelled } = daemon_flags::parse(self.daemon, &container.args)
            .inspect_err(|error| pod.log(&format!("Error: {error}")))?;
        let order = if self.daemon == Daemon::Scheduler {
            ", which begins once it has listed its objects"
        } else {
            ""
        };
        pod.log_to_container(&format!(
            "not modelled here: {}'s log, apart from leader election{order}",
            self.name()
        ));
        not_modelled.iter().for_each(|setting| pod.log(&format!("not modelled here: {setting}")));
        pod.report_not_modelled(not_modelled);
        let (place, text) = match self.daemon {
            Daemon::Manager => ("controllermanager.go:204", "Starting"),
            Daemon::Scheduler => ("server.go:187", "Starting Kubernetes Scheduler"),
        };
        pod.log(&klog::line(
            'I',
            self.process.sim().unix_nanos(),
            place,
            &format!(r#"{text:?} version="v{KUBERNETES}""#),
        ));

        let (logging, exiting) = (Rc::downgrade(pod), pod.clone());
        let log: Log = Rc::new(move |line| logging.upgrade().iter().for_each(|pod| pod.log(line)));
        self.log.replace(Some(log.clone()));
        // A scheduler whose process is still alive was about to release its Lease.
        let is_resumed = self.controllers.instance(self.daemon).is_none() || self.process.alive();
        let on_lost = Box::new(move |line| exiting.exited(line, 1));
        let election = election.map(|periods| Election { periods, is_resumed, log, on_lost });
        self.controllers.launch(self.daemon, &pod.host(), election);
        Ok(())
    }

    fn missing_volume(&self, _: &Container) -> Option<OutageCause> {
        None
    }

    fn stop(&self) {
        if let Some((instance, log)) = self.controllers.instance(self.daemon).zip(self.log.take()) {
            instance.terminate(&log);
        }
    }

    fn crash(&self) {
        self.log.take();
        self.process.crash();
    }
}
