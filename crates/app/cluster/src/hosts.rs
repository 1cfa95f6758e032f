//! Assigns the etcd members and API servers to hosts, and stops and starts a host's processes together.
//!
//! ```text
//!   stacked    cp1: kube-apiserver, m1     cp2: m2     cp3: m3
//!   external   cp1: kube-apiserver         etcd1: m1   etcd2: m2   etcd3: m3
//! ```
//!
//! The scheduler, the controllers and the KMS plugin exist once and stand in for the replicas of every control plane
//! host, so they belong to none. With leader election, the first two do run on a host, and move to another when it
//! stops. A control plane host that is a Node also loses its kubelet.

use crate::World;
use cluster_types::Topology;
use cluster_types::status::Host;

/// The cluster has no host of the given name.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("no such host")]
pub struct UnknownHost;

impl World {
    /// Returns the hosts in the order of their names; none if the cluster has no topology.
    pub fn hosts(&self) -> Vec<Host> {
        let Some(topology) = self.config().effective_topology() else { return Vec::new() };
        let prefix = if topology == Topology::Stacked { "cp" } else { "etcd" };
        let apiservers = self.apiservers().iter().map(|s| ("cp", s.instance().0, s.process().clone()));
        let members = self.member_indexes().into_iter().map(|i| (prefix, i, self.etcd().process(i)));
        let mut hosts: Vec<Host> = Vec::new();
        for (prefix, index, process) in apiservers.chain(members) {
            let (name, process) = (format!("{prefix}{}", index + 1), process.name().to_owned());
            match hosts.iter_mut().find(|host| host.name == name) {
                Some(host) => host.processes.push(process),
                None => {
                    let running = !self.stopped_hosts.borrow().contains(&name);
                    hosts.push(Host { kubelet: kubelet_of(&name), name, running, processes: vec![process] });
                }
            }
        }
        for host in &mut hosts {
            let daemons = self.daemon_pods().filter(|pod| pod.host() == host.name);
            host.processes.extend(daemons.map(|pod| pod.name().to_owned()));
        }
        hosts
    }

    /// Moves the daemons of a stopped host to the first control plane host that runs. There they wait for their
    /// Leases to expire, as a standby replica would.
    fn move_daemons(&self) {
        let is_control_plane = |host: &Host| {
            self.config().effective_topology() == Some(Topology::Stacked)
                || self.apiservers().iter().any(|server| server.instance().host() == host.name)
        };
        if let Some(host) = self.hosts().into_iter().find(|host| host.running && is_control_plane(host)) {
            self.daemon_pods().filter(|pod| pod.is_host_stopped()).for_each(|pod| pod.move_to(&host.name));
        }
    }

    /// Crashes the processes of a host and keeps them down, or starts them again. Returns their names, or none if the
    /// host was already in that state.
    pub fn set_host_running(&self, name: &str, running: bool) -> Result<Vec<String>, UnknownHost> {
        let host = self.hosts().into_iter().find(|host| host.name == name).ok_or(UnknownHost)?;
        if host.running == running {
            return Ok(Vec::new());
        }
        if running {
            self.stopped_hosts.borrow_mut().remove(name);
        } else {
            self.stopped_hosts.borrow_mut().insert(host.name);
        }
        if let Some(controllers) = self.controllers() {
            let kubelet = kubelet_of(name);
            if running {
                controllers.restart(&kubelet)
            } else {
                controllers.crash(&kubelet)
            };
            controllers
                .nodes()
                .iter()
                .filter(|node| node.name == name)
                .for_each(|node| node.runtime.power_off());
        }
        for process in &host.processes {
            match (self.static_pod(process), self.member_index(process)) {
                (Some(pod), _) => pod.set_host_stopped(!running),
                (None, Some(member)) if running => self.etcd().restart(member),
                (None, Some(member)) => self.etcd().crash(member),
                (None, None) => {}
            }
        }
        self.move_daemons();
        Ok(host.processes)
    }
}

fn kubelet_of(host: &str) -> String {
    format!("kubelet@{host}")
}
