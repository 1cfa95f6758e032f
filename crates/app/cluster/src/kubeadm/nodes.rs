//! Gives each control plane host a kubelet, which registers a Node and a mirror Pod for each static Pod.
//!
//! The hosts of external etcd are not part of the Kubernetes cluster, so they have neither.

use super::{MAX_MEMBERS, kubelet_api};
use crate::ApiServerInstance;
use crate::static_pod::{Attempt, StaticPod};
use apimachinery::time::Time;
use apimachinery::types::corev1::Pod;
use cluster_types::{Config, Topology};
use controllers::Controllers;
use controllers::kubelet::{ContainerState, Host, PodRuntime, RestartHistory, StaticPodStatus};
use kube_client::Signal;
use shell::Fs;
use sim::{Process, Sim};
use std::collections::BTreeSet;
use std::rc::{Rc, Weak};

struct ControlPlaneHost {
    /// The API server that has its name and address, whether or not it exists.
    instance: ApiServerInstance,
    fs: Fs,
    /// Those of all hosts, because some can move.
    pods: Vec<Weak<StaticPod>>,
    changed: Signal,
}

impl ControlPlaneHost {
    /// Returns the Pods that have a manifest on this host.
    fn own_pods(&self) -> impl Iterator<Item = Rc<StaticPod>> {
        self.pods
            .iter()
            .filter_map(Weak::upgrade)
            .filter(|pod| pod.host() == self.name() && pod.has_manifest())
    }
}

impl Host for ControlPlaneHost {
    fn name(&self) -> String {
        self.instance.host()
    }

    fn address(&self) -> String {
        self.instance.advertise_address()
    }

    fn static_pods(&self) -> Vec<StaticPodStatus> {
        let mut all: Vec<_> = self.own_pods().filter_map(|pod| status(&pod)).collect();
        // Two manifests with one name would replace each other's mirror Pod forever.
        let mut names = BTreeSet::new();
        all.retain(|status| names.insert(kube_client::key_of(&status.pod)));
        all
    }

    fn changed(&self) -> &Signal {
        &self.changed
    }

    fn serve(self: Rc<Self>, process: &Process) {
        let pods: Vec<_> = self.pods.iter().filter_map(Weak::upgrade).collect();
        pods.iter().for_each(|pod| pod.set_kubelet(self.name(), process));
        kubelet_api::serve(process, &self.address(), &self.fs, &pods);
    }
}

fn status(pod: &StaticPod) -> Option<StaticPodStatus> {
    let attempts = pod.attempts();
    let (latest, is_backing_off) = (attempts.first()?, pod.error().is_some());
    let time = Time::from_unix_nanos;
    let run = |attempt: &Rc<Attempt>| {
        attempt.exit().map(|(end, code)| (time(attempt.started), time(end), code.into()))
    };
    let previous = attempts.get(1).filter(|_| latest.number > 0).and_then(run);
    let (state, last) = match run(latest) {
        None => (ContainerState::Running(time(latest.started)), previous),
        failed if is_backing_off => (ContainerState::Waiting("CrashLoopBackOff"), failed),
        Some((from, to, code)) => (ContainerState::Terminated(from, to, code), previous),
    };
    let runtime = PodRuntime {
        started: Some(time(latest.pod_started)),
        sandbox: true,
        containers: vec![state],
        past: vec![RestartHistory { restarts: latest.number, last, ..RestartHistory::default() }],
        ..PodRuntime::default()
    };
    let pod = Pod::from_json(&latest.pod).ok()?;
    Some(StaticPodStatus { pod, hash: latest.hash.clone(), runtime, is_backing_off })
}

/// Starts the kubelets of the initial hosts. Another host gets one with its first manifest.
pub(crate) fn start(sim: &Sim, fs: &Fs, config: &Config, pods: &[Rc<StaticPod>], controllers: &Controllers) {
    let stacked = if config.effective_topology() == Some(Topology::Stacked) { config.members } else { 0 };
    let host = |instance| {
        let pods = pods.iter().map(Rc::downgrade).collect();
        Rc::new(ControlPlaneHost { instance, fs: fs.clone(), pods, changed: Signal::default() })
    };
    let hosts: Vec<_> = (0..MAX_MEMBERS).map(ApiServerInstance).map(host).collect();
    for host in &hosts {
        if host.instance.0 < usize::from(stacked.max(config.apiservers)) || host.own_pods().next().is_some() {
            controllers.add_control_plane(sim, host.clone());
        }
    }
    for pod in pods {
        let (sim, hosts, controllers) = (sim.clone(), hosts.clone(), controllers.clone());
        pod.on_change(move |pod| {
            if let Some(host) = hosts.iter().find(|host| host.name() == pod.host()) {
                controllers.add_control_plane(&sim, host.clone());
                host.changed.raise();
            }
        });
    }
}
