//! The scheduler, controller manager and kubelets, each an ordinary API client in its own process.
//!
//! They use the same identities, User-Agents and field managers as upstream. An idle cluster does no polling:
//! its only traffic is lease renewals and watch bookmarks.
//!
//! They also send what upstream sends, because the page shows their requests: most objects as protobuf, and patches as
//! JSON. The garbage collector and the namespace controller request only metadata.
//!
//! To stay fast in a large cluster, controllers find related objects through informer indexes, and the scheduler keeps
//! totals for each node. Their clients have upstream's rate limits, so a large ReplicaSet grows by 20 Pods per virtual
//! second.

#![warn(missing_docs)]

mod daemon;
mod health;
pub mod kubelet;
mod manager;
mod patch;
pub mod scheduler;

pub use daemon::{Daemon, Election, Instance};

use kube_client::{Client, Identity};
use kubelet::{Host, Kubelet, Profile, Runtime, Settings};
use sim::{Duration, Process, Sim};
use std::cell::RefCell;
use std::rc::Rc;
use upstream::KUBERNETES;

/// Selects and configures the components.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many nodes with a kubelet: node-1, node-2, ….
    pub nodes: u32,
    /// Whether the controller manager and the scheduler run.
    pub controllers: bool,
    /// Whether the scheduler runs, if controllers do.
    pub scheduler: bool,
    /// Whether the controller manager and the scheduler wait for [`Controllers::launch`].
    pub supervised: bool,
    /// How kubelets behave.
    pub kubelet: Profile,
    /// How long the first pull of an image takes on a node with [`Profile::Full`].
    pub image_pull: Duration,
    /// The certificate in `kube-root-ca.crt`, as PEM. TLS is not modelled here: nothing checks it.
    pub root_ca: String,
    /// The key that signs the tokens in Secrets, as PEM (`--service-account-private-key-file`).
    pub service_account_key: Vec<u8>,
    /// Name of the host, which the scheduler's events carry.
    pub host: String,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            nodes: 1,
            controllers: true,
            scheduler: true,
            supervised: false,
            kubelet: Profile::default(),
            image_pull: Duration::from_millis(1500),
            root_ca: include_str!("../data/ca.crt").to_owned(),
            service_account_key: kube_client::jwt::DEFAULT_PRIVATE_KEY.into(),
            host: "etcdscope".to_owned(),
        }
    }
}

enum Component {
    Daemon(Daemon, Option<Rc<Instance>>),
    Kubelet { index: u32, runtime: Rc<Runtime>, host: Option<Rc<dyn Host>>, running: Option<Rc<Kubelet>> },
}

struct Running {
    process: Process,
    component: Component,
}

/// A machine that has a kubelet.
pub struct Node {
    /// The name of its Node object.
    pub name: String,
    /// The kubelet's process, which may be down.
    pub kubelet: Process,
    /// The informer from which the kubelet learns of its Pods.
    pub pods: kube_client::Informer,
    /// Its containers.
    pub runtime: Rc<Runtime>,
}

/// A shared handle to the running components.
#[derive(Clone)]
pub struct Controllers {
    config: Rc<Config>,
    addr: Rc<str>,
    components: Rc<RefCell<Vec<Running>>>,
}

impl Controllers {
    /// Starts the components against an API server address. They wait until it is reachable.
    pub fn start(sim: &Sim, config: Config, api_addr: &str) -> Controllers {
        let mut components = Vec::new();
        let mut push =
            |name: &str, component| components.push(Running { process: sim.process(name), component });
        if config.controllers {
            push(Daemon::Manager.name(), Component::Daemon(Daemon::Manager, None));
            if config.scheduler {
                push(Daemon::Scheduler.name(), Component::Daemon(Daemon::Scheduler, None));
            }
        }
        for index in 1..=config.nodes {
            let runtime = Rc::default();
            push(
                &format!("kubelet@node-{index}"),
                Component::Kubelet { index, runtime, host: None, running: None },
            );
        }
        let me = Controllers {
            config: Rc::new(config),
            addr: api_addr.into(),
            components: Rc::new(RefCell::new(components)),
        };
        let count = me.components.borrow().len();
        for i in 0..count {
            me.boot(i);
        }
        me
    }

    /// Starts a [supervised](Config::supervised) daemon on `host`, and ends what is left of its last run.
    pub fn launch(&self, daemon: Daemon, host: &str, election: Option<Election>) {
        let mut components = self.components.borrow_mut();
        if let Some(Running { process, component }) =
            components.iter_mut().find(|c| c.process.name() == daemon.name())
        {
            process.stop();
            process.restart();
            let config = Config { host: host.to_owned(), ..Config::clone(&self.config) };
            *component = Component::Daemon(
                daemon,
                Some(Instance::start(daemon, process, &self.addr, config, election)),
            );
        }
    }

    /// Returns the latest run of a daemon, which may have ended.
    pub fn instance(&self, daemon: Daemon) -> Option<Rc<Instance>> {
        self.components.borrow().iter().find_map(|c| match &c.component {
            Component::Daemon(found, instance) if *found == daemon => instance.clone(),
            _ => None,
        })
    }

    /// Starts the kubelet of a control plane host, unless it has one. Its process is `kubelet@HOST`.
    pub fn add_control_plane(&self, sim: &Sim, host: Rc<dyn Host>) {
        let name = format!("kubelet@{}", host.name());
        if self.process(&name).is_some() {
            return;
        }
        let mut components = self.components.borrow_mut();
        let index =
            components.iter().filter(|c| matches!(c.component, Component::Kubelet { .. })).count() as u32 + 1;
        let component = Component::Kubelet { index, runtime: Rc::default(), host: Some(host), running: None };
        components.push(Running { process: sim.process(&name), component });
        let last = components.len() - 1;
        drop(components);
        self.boot(last);
    }

    /// Returns names of the processes: `kube-controller-manager`, `kube-scheduler`, `kubelet@node-1`, ….
    pub fn names(&self) -> Vec<String> {
        self.components.borrow().iter().map(|c| c.process.name().to_owned()).collect()
    }

    /// Reports whether the process `name` is a kubelet.
    pub fn is_kubelet(&self, name: &str) -> bool {
        let is_kubelet = |c: &Running| matches!(c.component, Component::Kubelet { .. });
        self.components.borrow().iter().any(|c| c.process.name() == name && is_kubelet(c))
    }

    /// Returns every node that has a kubelet: the workers, and then the control plane hosts.
    pub fn nodes(&self) -> Vec<Node> {
        let node = |c: &Running| match &c.component {
            Component::Kubelet { running: Some(kubelet), runtime, .. } => Some(Node {
                name: kubelet.name().to_owned(),
                kubelet: c.process.clone(),
                pods: kubelet.pods(),
                runtime: runtime.clone(),
            }),
            _ => None,
        };
        self.components.borrow().iter().filter_map(node).collect()
    }

    /// Returns a component's process, to pause or resume it.
    pub fn process(&self, name: &str) -> Option<Process> {
        self.components.borrow().iter().find(|c| c.process.name() == name).map(|c| c.process.clone())
    }

    /// Kills a component, leaving a kubelet's containers running. Returns false for an unknown name.
    pub fn crash(&self, name: &str) -> bool {
        let process = self.process(name);
        if let Some(p) = &process {
            p.crash();
        }
        process.is_some()
    }

    /// Restarts a crashed component. Returns false if it is unknown or running.
    pub fn restart(&self, name: &str) -> bool {
        let at = self.components.borrow().iter().position(|c| c.process.name() == name && !c.process.alive());
        if let Some(i) = at {
            self.components.borrow()[i].process.restart();
            self.boot(i);
        }
        at.is_some()
    }

    /// Returns whether all namespaces have their default objects and all nodes are schedulable.
    pub fn ready(&self) -> bool {
        let nodes = self.config.nodes as usize;
        self.components.borrow().iter().all(|c| match &c.component {
            Component::Daemon(_, instance) => instance.as_ref().is_some_and(|instance| instance.ready(nodes)),
            Component::Kubelet { running, .. } => running.as_ref().is_some_and(|k| k.registered()),
        })
    }

    /// Returns how many cached objects the running controllers and scheduler have listed. It measures their work
    /// without a clock.
    pub fn objects_listed(&self) -> u64 {
        let listed = |c: &Running| match &c.component {
            Component::Daemon(_, instance) => instance.as_deref().map(Instance::objects_listed),
            Component::Kubelet { .. } => None,
        };
        self.components.borrow().iter().filter_map(listed).sum()
    }

    fn boot(&self, i: usize) {
        let mut components = self.components.borrow_mut();
        let Running { process, component } = &mut components[i];
        match component {
            Component::Daemon(..) if self.config.supervised => process.stop(),
            Component::Daemon(daemon, instance) => {
                *instance =
                    Some(Instance::start(*daemon, process, &self.addr, Config::clone(&self.config), None));
            }
            Component::Kubelet { index, runtime, host, running } => {
                let (name, profile) = match host {
                    Some(host) => (host.name(), Profile::Full),
                    None => (format!("node-{index}"), self.config.kubelet),
                };
                let agent = match profile {
                    Profile::Hollow => "hollow-kubelet",
                    Profile::Full => &format!("kubelet/v{KUBERNETES} (linux/amd64) kubernetes"),
                };
                let identity = Identity::Certificate(format!("CN=system:node:{name},O=system:nodes"));
                let api = Client::new(process, &self.addr, agent, identity);
                let settings = Settings { profile, image_pull: self.config.image_pull };
                *running = Some(Kubelet::start(&api, &name, *index, settings, runtime.clone(), host.clone()));
            }
        }
    }
}
