//! What makes applied objects live: scheduler, kubelets and controllers, each an ordinary API client in a process of its own.
//!
//! ```text
//!   kube-scheduler             binds Pods to nodes
//!   kube-controller-manager    ServiceAccounts, certificates, taints, …
//!   kubelet@node-1 …           nodes, leases, the life of Pods
//! ```
//!
//! They talk to the API server over HTTP only, with the certificates' subjects, ServiceAccounts, User-Agents and field
//! managers that they have in life; every request is a trace. Nothing polls: an idle world costs the renewals of the nodes'
//! leases and the bookmarks of watches.

#![warn(missing_docs)]

pub mod kubelet;
mod manager;
mod patch;
pub mod scheduler;

use kube_client::{Api, Identity};
use kubelet::{Images, Kubelet, Profile, Settings};
use manager::Manager;
use scheduler::Scheduler;
use sim::{Duration, Process, Sim};
use std::cell::RefCell;
use std::rc::Rc;

/// Which controllers of the controller manager run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Switches {
    /// The ServiceAccount `default` of every namespace, and tokens in Secrets.
    pub service_account: bool,
    /// Rules of ClusterRoles that aggregate others.
    pub role_aggregation: bool,
    /// The ConfigMap `kube-root-ca.crt` of every namespace.
    pub root_ca: bool,
    /// Taints of nodes after their conditions, and the end of Pods that do not tolerate theirs.
    pub node_lifecycle: bool,
    /// Pods of ReplicaSets.
    pub replica_set: bool,
    /// ReplicaSets of Deployments.
    pub deployment: bool,
    /// Pods of StatefulSets.
    pub stateful_set: bool,
    /// Pods of DaemonSets.
    pub daemon_set: bool,
    /// Pods of Jobs.
    pub job: bool,
    /// Jobs that CronJobs ask for when their time has come.
    pub cron_job: bool,
    /// The end of finished Jobs that have a time to live.
    pub ttl_after_finished: bool,
    /// The end of Pods that no kubelet ends.
    pub pod_gc: bool,
    /// Replicas between the limits of HorizontalPodAutoscalers.
    pub autoscaler: bool,
    /// What ResourceQuotas count.
    pub resource_quota: bool,
    /// What PodDisruptionBudgets allow.
    pub disruption: bool,
    /// Volumes of claims.
    pub volumes: bool,
    /// Endpoints and EndpointSlices of Services.
    pub endpoints: bool,
    /// Emptying of namespaces that are being deleted.
    pub namespace: bool,
    /// Deletion of what has lost its owners.
    pub garbage_collector: bool,
}

impl Switches {
    /// All of them.
    pub const ALL: Switches = Switches {
        service_account: true,
        role_aggregation: true,
        root_ca: true,
        node_lifecycle: true,
        replica_set: true,
        deployment: true,
        stateful_set: true,
        daemon_set: true,
        job: true,
        cron_job: true,
        ttl_after_finished: true,
        pod_gc: true,
        autoscaler: true,
        resource_quota: true,
        disruption: true,
        volumes: true,
        endpoints: true,
        namespace: true,
        garbage_collector: true,
    };
    /// None of them.
    pub const NONE: Switches = Switches {
        service_account: false,
        role_aggregation: false,
        root_ca: false,
        node_lifecycle: false,
        replica_set: false,
        deployment: false,
        stateful_set: false,
        daemon_set: false,
        job: false,
        cron_job: false,
        ttl_after_finished: false,
        pod_gc: false,
        autoscaler: false,
        resource_quota: false,
        disruption: false,
        volumes: false,
        endpoints: false,
        namespace: false,
        garbage_collector: false,
    };
}

/// What runs beside the API server.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many nodes with a kubelet: node-1, node-2, ….
    pub nodes: u32,
    /// Whether the controller manager and the scheduler run.
    pub controllers: bool,
    /// Whether the scheduler runs, if controllers do.
    pub scheduler: bool,
    /// Which controllers run, if controllers do.
    pub manager: Switches,
    /// How kubelets behave.
    pub kubelet: Profile,
    /// How long the first pull of an image takes on a node with [`Profile::Full`].
    pub image_pull: Duration,
    /// The certificate in `kube-root-ca.crt`, as PEM. TLS is not modelled here: nothing checks it.
    pub root_ca: String,
    /// Name of the host, which the scheduler's events carry.
    pub host: String,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            nodes: 1,
            controllers: true,
            scheduler: true,
            manager: Switches::ALL,
            kubelet: Profile::default(),
            image_pull: Duration::from_millis(1500),
            root_ca: include_str!("../data/ca.crt").to_owned(),
            host: "etcdscope".to_owned(),
        }
    }
}

enum Component {
    Scheduler(Option<Rc<Scheduler>>),
    Manager(Option<Manager>),
    Kubelet { index: u32, images: Images, running: Option<Rc<Kubelet>> },
}

struct Running {
    process: Process,
    component: Component,
}

/// The port where a component tells that it is well: `kubectl get componentstatuses` looks whether it answers.
fn answers(process: &Process, addr: &str) {
    let port = process.sim().net().listen(process, addr);
    process.spawn(async move {
        while let Some(conn) = port.accept().await {
            conn.close();
        }
    });
}

/// The components of a world. Clones refer to the same ones.
#[derive(Clone)]
pub struct Controllers {
    config: Rc<Config>,
    addr: Rc<str>,
    components: Rc<RefCell<Vec<Running>>>,
}

impl Controllers {
    /// Starts them for an API server's address (`127.0.0.1:6443`). They wait for the server if it is not there yet.
    pub fn start(sim: &Sim, config: Config, api_addr: &str) -> Controllers {
        let mut components = Vec::new();
        let mut push =
            |name: &str, component| components.push(Running { process: sim.process(name), component });
        if config.controllers {
            if config.manager != Switches::NONE {
                push("kube-controller-manager", Component::Manager(None));
            }
            if config.scheduler {
                push("kube-scheduler", Component::Scheduler(None));
            }
        }
        for index in 1..=config.nodes {
            let images = Images::default();
            push(&format!("kubelet@node-{index}"), Component::Kubelet { index, images, running: None });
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

    /// Names of the processes: `kube-controller-manager`, `kube-scheduler`, `kubelet@node-1`, ….
    pub fn names(&self) -> Vec<String> {
        self.components.borrow().iter().map(|c| c.process.name().to_owned()).collect()
    }

    /// A component's process, to pause or resume it.
    pub fn process(&self, name: &str) -> Option<Process> {
        self.components.borrow().iter().find(|c| c.process.name() == name).map(|c| c.process.clone())
    }

    /// Kills a component. A kubelet's containers go on, as in life. False if there is none of that name.
    pub fn crash(&self, name: &str) -> bool {
        let process = self.process(name);
        if let Some(p) = &process {
            p.crash();
        }
        process.is_some()
    }

    /// Starts a crashed component again. False if there is none of that name, or it runs.
    pub fn restart(&self, name: &str) -> bool {
        let at = self.components.borrow().iter().position(|c| c.process.name() == name && !c.process.alive());
        if let Some(i) = at {
            self.components.borrow()[i].process.restart();
            self.boot(i);
        }
        at.is_some()
    }

    /// Whether the world is as a fresh cluster is: what every namespace has is there, and every node takes Pods.
    pub fn ready(&self) -> bool {
        let nodes = self.config.nodes as usize;
        self.components.borrow().iter().all(|c| match &c.component {
            Component::Scheduler(s) => s.as_ref().is_some_and(|s| s.sees_ready_nodes(nodes)),
            Component::Manager(m) => m.as_ref().is_some_and(Manager::settled),
            Component::Kubelet { running, .. } => running.as_ref().is_some_and(|k| k.registered()),
        })
    }

    fn boot(&self, i: usize) {
        let mut components = self.components.borrow_mut();
        let Running { process, component } = &mut components[i];
        match component {
            Component::Scheduler(_) => answers(process, "127.0.0.1:10259"),
            Component::Manager(_) => answers(process, "127.0.0.1:10257"),
            Component::Kubelet { .. } => {}
        }
        match component {
            Component::Scheduler(s) => {
                let agent = "kube-scheduler/v1.36.2 (linux/amd64) kubernetes/scheduler";
                let identity = Identity::Certificate("CN=system:kube-scheduler".to_owned());
                let api = Api::new(process, &self.addr, agent, identity);
                *s = Some(Scheduler::start(&api, &self.config.host));
            }
            Component::Manager(m) => {
                *m = Some(Manager::start(process, &self.addr, self.config.manager, &self.config.root_ca));
            }
            Component::Kubelet { index, images, running } => {
                let name = format!("node-{index}");
                let agent = match self.config.kubelet {
                    Profile::Hollow => "hollow-kubelet",
                    Profile::Full => "kubelet/v1.36.2 (linux/amd64) kubernetes",
                };
                let identity = Identity::Certificate(format!("CN=system:node:{name},O=system:nodes"));
                let api = Api::new(process, &self.addr, agent, identity);
                let settings = Settings { profile: self.config.kubelet, image_pull: self.config.image_pull };
                *running = Some(Kubelet::start(&api, &name, *index, settings, images.clone()));
            }
        }
    }
}
