//! The control plane as a terminal sees it, through `ps`, `kill`, `crictl` and `systemctl`.
//!
//! The hosts share one machine, so these commands show the processes of all of them.

use crate::StaticPod;
use cluster_types::Profile;
use controllers::{Controllers, Daemon};
use etcd_server::{Cluster, ShutdownSignal};
use shell::signal::{CONT, STOP};
use shell::{Daemons, ProcessInfo};
use sim::{Process, Sim};
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

/// SIGHUP, SIGINT, SIGQUIT, SIGKILL and SIGTERM.
const FATAL_SIGNALS: [i32; 5] = [1, 2, 3, 9, 15];

/// The processes that a cluster has started.
pub(crate) struct ControlPlane {
    sim: Sim,
    pub profile: Profile,
    pub pods: Vec<Rc<StaticPod>>,
    etcd: Cluster,
    controllers: Option<Controllers>,
    /// When the cluster was started, in Unix nanoseconds.
    started: i64,
    /// When `systemctl` last restarted the kubelet, or else `started`, and how often it has.
    kubelet_start: Cell<(i64, u32)>,
}

#[derive(Default)]
struct Registration(RefCell<Weak<ControlPlane>>);

/// Returns an ID for the process in `slot` that changes with each start. The shell's IDs are in other ranges.
fn pid(slot: usize, starts: u32) -> u32 {
    10_000 + starts % 99 * 100 + slot as u32
}

fn info(pid: u32, name: &str, args: &[String], started: i64) -> ProcessInfo {
    let line = [&[name.to_owned()], args].concat().join(" ");
    ProcessInfo { pid, name: name.to_owned(), line, started, group: None }
}

impl ControlPlane {
    /// Makes the processes visible to the terminals of `sim`, until the result is dropped.
    pub fn register(
        sim: &Sim,
        profile: Profile,
        pods: Vec<Rc<StaticPod>>,
        etcd: Cluster,
        controllers: Option<Controllers>,
    ) -> Rc<ControlPlane> {
        let started = sim.unix_nanos();
        let kubelet_start = Cell::new((started, 1));
        let this = Rc::new(ControlPlane {
            sim: sim.clone(),
            profile,
            pods,
            etcd,
            controllers,
            started,
            kubelet_start,
        });
        sim.extension::<Registration>().0.replace(Rc::downgrade(&this));
        shell::set_daemons(sim, Rc::<Self>::downgrade(&this));
        this
    }

    /// Returns the control plane of a simulation, if it has the kubeadm profile.
    pub fn kubeadm(sim: &Sim) -> Option<Rc<ControlPlane>> {
        sim.extension::<Registration>().0.borrow().upgrade().filter(|this| this.profile == Profile::Kubeadm)
    }

    /// Returns each node that is running Pods other than static ones, and their names.
    pub fn workloads(&self) -> Vec<(String, Vec<String>)> {
        let nodes = self.controllers.iter().flat_map(Controllers::nodes);
        let running = nodes.filter_map(|node| Some((node.name, node.runtime.running_pods()?)));
        running.filter(|(_, pods)| !pods.is_empty()).collect()
    }

    fn component(&self, name: &str) -> Option<Process> {
        self.controllers.as_ref()?.process(name)
    }

    fn restart_component(&self, name: &str) {
        if let Some(controllers) = &self.controllers {
            controllers.crash(name);
            controllers.restart(name);
        }
    }

    /// Returns the kubelet of the first host, if it is running.
    pub fn kubelet(&self) -> Option<ProcessInfo> {
        let is_running = self.profile == Profile::Kubeadm
            && self.component("kubelet@cp1").is_none_or(|process| process.alive());
        let (started, starts) = self.kubelet_start.get();
        let args = ["--pod-manifest-path=/etc/kubernetes/manifests".to_owned()];
        is_running.then(|| info(pid(30, starts), "kubelet", &args, started))
    }

    /// Restarts the kubelet of each host that is up, including the worker nodes. Running containers are not restarted.
    pub fn restart_kubelets(&self) {
        self.kubelet_start.set((self.sim.unix_nanos(), self.kubelet_start.get().1 + 1));
        let stopped = self.pods.iter().filter(|pod| pod.is_host_stopped());
        let stopped: Vec<_> = stopped.map(|pod| format!("kubelet@{}", pod.host())).collect();
        if let Some(controllers) = &self.controllers {
            for name in controllers
                .names()
                .iter()
                .filter(|name| controllers.is_kubelet(name) && !stopped.contains(name))
            {
                self.restart_component(name);
            }
        }
        self.pods.iter().for_each(StaticPod::forget_backoff);
    }

    fn running_pods(&self) -> impl Iterator<Item = (&Rc<StaticPod>, ProcessInfo)> {
        self.pods.iter().enumerate().filter_map(|(slot, pod)| {
            let attempt = pod.attempts().into_iter().next().filter(|attempt| attempt.exit().is_none())?;
            Some((
                pod,
                info(
                    pid(slot, pod.process().starts()),
                    pod.program(),
                    &attempt.container.args,
                    attempt.started,
                ),
            ))
        })
    }

    /// Returns each daemon and its process. The kubelet of a host that is not a Node has none.
    fn daemons(&self) -> Vec<(ProcessInfo, Option<Process>)> {
        let mut all: Vec<_> = self.running_pods().map(|(pod, info)| (info, Some(pod.process()))).collect();
        for index in (0..self.etcd.len()).filter(|_| self.profile == Profile::Basic) {
            let process = self.etcd.process(index);
            if let Some(config) = self.etcd.config(index).filter(|_| process.alive()) {
                let args: Vec<_> =
                    config.flags.names().map(|flag| format!("--{flag}={}", config.flags.get(flag))).collect();
                all.push((
                    info(pid(10 + index, process.starts()), "etcd", &args, self.started),
                    Some(process),
                ));
            }
        }
        let daemons = (20..).zip(Daemon::ALL.map(Daemon::name));
        for (slot, name) in daemons.filter(|(_, name)| self.pods.iter().all(|pod| pod.name() != *name)) {
            let process = self.component(name).filter(Process::alive);
            all.extend(process.map(|p| (info(pid(slot, p.starts()), name, &[], self.started), Some(p))));
        }
        all.extend(self.kubelet().map(|info| (info, self.component("kubelet@cp1"))));
        all
    }
}

impl Daemons for ControlPlane {
    fn list(&self) -> Vec<ProcessInfo> {
        self.daemons().into_iter().map(|(info, _)| info).collect()
    }

    fn signal(&self, pid: u32, signal: i32) -> Result<(), String> {
        let found = self.daemons().into_iter().find(|(info, _)| info.pid == pid);
        let (name, process) = found.map(|(info, process)| (info.name, process)).unwrap_or_default();
        let gap = Err(format!("signal {signal} to {name}"));
        let is_member =
            |index: &usize| process.as_ref().is_some_and(|p| p.name() == self.etcd.process(*index).name());
        let member = (0..self.etcd.len()).find(is_member);
        match self.running_pods().find(|(_, process)| process.pid == pid) {
            _ if signal == CONT => process.iter().for_each(Process::resume),
            _ if signal == STOP
                && let Some(process) = process =>
            {
                process.pause()
            }
            _ if !FATAL_SIGNALS.contains(&signal) => return gap,
            Some((pod, _)) => pod.signal(signal),
            None if name == "kubelet" => self.restart_kubelets(),
            None if self.component(&name).is_some() => self.restart_component(&name),
            // Nothing restarts a member of the basic profile.
            None => match (member, ShutdownSignal::from_number(signal)) {
                (Some(index), Some(signal)) => self.etcd.shut_down(index, signal),
                (Some(index), None) => {
                    self.etcd.process(index).record_crash();
                    self.etcd.crash(index)
                }
                (None, _) => return gap,
            },
        }
        Ok(())
    }
}
