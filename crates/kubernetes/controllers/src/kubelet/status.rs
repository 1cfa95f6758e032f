//! Computes a Pod's status from its spec and container states.

use super::Profile;
use super::mirror::{container_id, mirrored_hash};
use apimachinery::quantity::Quantity;
use apimachinery::time::Time;
use apimachinery::types::List;
use apimachinery::types::corev1::{
    Container, ContainerStateTerminated, ContainerStatus, HostIP, Pod, PodCondition, PodIP, PodStatus,
    ResourceRequirements, VolumeMountStatus,
};

/// The state of a container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ContainerState {
    /// Waiting, with the reason.
    Waiting(&'static str),
    /// Running, with the start time.
    Running(Time),
    /// Terminated, with the start time, finish time and exit code.
    Terminated(Time, Time, i64),
}

/// The containers of a Pod, in the order of its spec.
pub type Containers = Vec<ContainerState>;

/// The restart history of a container.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RestartHistory {
    /// The restart count.
    pub restarts: i64,
    /// Start time, finish time and exit code of the previous run.
    pub last: Option<(Time, Time, i64)>,
    /// The image that it runs now.
    pub image: String,
}

/// The kubelet's runtime state for a Pod.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PodRuntime {
    /// The Pod's start time.
    pub started: Option<Time>,
    /// Whether it has its sandbox, and so its address.
    pub sandbox: bool,
    /// The Pod IP, or empty.
    pub address: String,
    /// The node's address, or empty.
    pub host: String,
    /// States of `spec.containers`.
    pub containers: Containers,
    /// Restart history per container.
    pub past: Vec<RestartHistory>,
    /// States of `spec.initContainers`.
    pub init: Containers,
    /// Whether the Pod has been stopped.
    pub stopped: bool,
}

impl PodRuntime {
    /// Creates the state of a Pod that has not started.
    pub fn new(pod: &Pod, now: Time) -> PodRuntime {
        let init = pod.spec().init_containers().len();
        let reason = if init > 0 { "PodInitializing" } else { "ContainerCreating" };
        let containers = pod.spec().containers().len();
        PodRuntime {
            started: Some(now),
            containers: vec![ContainerState::Waiting(reason); containers],
            past: vec![RestartHistory::default(); containers],
            init: vec![ContainerState::Waiting("PodInitializing"); init],
            ..PodRuntime::default()
        }
    }

    /// Recovers a running Pod's state from its status after a kubelet restart.
    pub fn from_status(pod: &Pod) -> Option<PodRuntime> {
        let status = pod.status();
        if status.phase() != "Running" {
            return None;
        }
        let time = |time: Option<Time>| time.unwrap_or(Time::ZERO);
        let run = |t: &ContainerStateTerminated| (time(t.started_at()), time(t.finished_at()), t.exit_code());
        let state = |c: &ContainerStatus| {
            if let Some(running) = c.state().running() {
                return Some(ContainerState::Running(time(running.started_at())));
            }
            let (from, to, code) = run(c.state().terminated()?);
            Some(ContainerState::Terminated(from, to, code))
        };
        let past = |c: &ContainerStatus| RestartHistory {
            restarts: c.restart_count(),
            last: c.last_state().terminated().map(run),
            image: c.image().to_owned(),
        };
        Some(PodRuntime {
            past: status.container_statuses().iter().map(past).collect(),
            started: status.start_time(),
            sandbox: true,
            address: status.pod_ip().to_owned(),
            host: status.host_ip().to_owned(),
            containers: status.container_statuses().iter().map(state).collect::<Option<_>>()?,
            init: status.init_container_statuses().iter().map(state).collect::<Option<_>>()?,
            stopped: false,
        })
    }

    fn initialized(&self) -> bool {
        self.init.iter().all(|c| matches!(c, ContainerState::Terminated(..)))
    }

    fn running(&self) -> bool {
        self.initialized() && self.containers.iter().all(|c| matches!(c, ContainerState::Running(_)))
    }

    /// Returns whether the Pod has stopped and a container exited with an error.
    fn failed(&self) -> bool {
        self.stopped
            && self.containers.iter().any(|c| matches!(c, ContainerState::Terminated(.., code) if *code != 0))
    }

    fn phase(&self) -> &'static str {
        if self.failed() {
            "Failed"
        } else if self.stopped {
            "Succeeded"
        } else if self.past.iter().any(|past| past.last.is_some())
            || self.initialized() && !self.containers.iter().any(|c| matches!(c, ContainerState::Waiting(_)))
        {
            "Running"
        } else {
            "Pending"
        }
    }
}

/// Returns an image's name as runtimes report it: with a tag or a digest.
pub fn full_image_name(image: &str) -> String {
    let last = image.rsplit('/').next().unwrap_or(image);
    if last.contains(':') || last.contains('@') { image.to_owned() } else { format!("{image}:latest") }
}

/// Builds the Pod status, preserving foreign conditions and unchanged transition times.
pub fn pod_status(pod: &Pod, rt: &PodRuntime, profile: Profile, now: Time) -> PodStatus {
    let (hollow, resources, no_history) =
        (profile == Profile::Hollow, resources(pod), RestartHistory::default());
    let mut status = pod.status().clone().with_phase(rt.phase()).with_start_time(rt.started);
    status.set_conditions(conditions(pod, rt, hollow, now));
    let containers = pod.spec().containers().iter().zip(&rt.containers).enumerate();
    status.set_container_statuses(containers.map(|(i, (container, state))| {
        container_status(pod, container, state, rt.past.get(i).unwrap_or(&no_history), hollow)
            .with_ready(hollow || matches!(state, ContainerState::Running(_)) && !rt.stopped)
    }));
    if !rt.init.is_empty() {
        let containers = pod.spec().init_containers().iter().zip(&rt.init);
        status.set_init_container_statuses(containers.map(|(container, state)| {
            container_status(pod, container, state, &no_history, hollow)
                .with_ready(!hollow && matches!(state, ContainerState::Terminated(..)))
        }));
    }
    status.set_observed_generation(pod.metadata().generation());
    if !rt.host.is_empty() {
        status.set_host_ip(&rt.host);
        status.set_host_ips([HostIP::new().with_ip(&rt.host)]);
    }
    if !rt.address.is_empty() {
        status.set_pod_ip(&rt.address);
        status.set_pod_ips([PodIP::new().with_ip(&rt.address)]);
    }
    if !resources.requests().is_empty() {
        status.set_allocated_resources(resources.requests());
    }
    status.with_resources(resources)
}

/// Computes the Pod-level `resources`. A single container's quantity is kept verbatim; sums are decimal.
fn resources(pod: &Pod) -> ResourceRequirements {
    let containers = pod.spec().containers();
    let mut total = ResourceRequirements::new();
    let mut limits = containers.iter().map(|c| c.resources().limits()).filter(|list| !list.is_empty());
    if let (Some(only), None) = (limits.next(), limits.next()) {
        total.set_limits(only);
    }
    let mut requests = containers.iter().map(|c| c.resources().requests()).filter(|list| !list.is_empty());
    match (requests.next(), requests.next()) {
        (None, _) => total,
        (Some(only), None) => total.with_requests(only),
        _ => {
            total.with_requests(crate::scheduler::pod_requests(pod).into_iter().filter_map(|(name, sum)| {
                let suffix = if name == "cpu" { "m" } else { "" };
                Some((name, Quantity::parse(&format!("{sum}{suffix}")).ok()?))
            }))
        }
    }
}

fn conditions(pod: &Pod, rt: &PodRuntime, hollow: bool, now: Time) -> Vec<PodCondition> {
    let (spec, old, generation) = (pod.spec(), pod.status().conditions(), pod.metadata().generation());
    let names = |containers: List<Container>, states: &Containers, bad: fn(&ContainerState) -> bool| {
        let found = containers.iter().zip(states).filter(|(_, state)| bad(state));
        found.map(|(c, _)| c.name()).collect::<Vec<_>>().join(" ")
    };
    let unchanged =
        |kind: &str, status: &str| old.iter().find(|c| c.r#type() == kind).filter(|c| c.status() == status);
    let make = |kind: &str, is: bool| {
        let status = if is { "True" } else { "False" };
        let since = unchanged(kind, status).map_or(Some(now), PodCondition::last_transition_time);
        PodCondition::new()
            .with_type(kind)
            .with_status(status)
            .with_last_transition_time(since)
            .with_observed_generation(generation)
    };
    let ready = !rt.stopped && (hollow || rt.running());
    let (reason, message) = if rt.stopped {
        (if rt.failed() { "PodFailed" } else { "PodCompleted" }, String::new())
    } else if ready {
        ("", String::new())
    } else {
        let unready = names(spec.containers(), &rt.containers, |s| !matches!(s, ContainerState::Running(_)));
        ("ContainersNotReady", format!("containers with unready status: [{unready}]"))
    };
    let initialized = if rt.stopped {
        make("Initialized", true).with_reason(if rt.failed() { "" } else { "PodCompleted" })
    } else if rt.initialized() {
        make("Initialized", true)
    } else {
        let incomplete =
            names(spec.init_containers(), &rt.init, |s| !matches!(s, ContainerState::Terminated(..)));
        let text = format!("containers with incomplete status: [{incomplete}]");
        make("Initialized", false).with_reason("ContainersNotInitialized").with_message(text)
    };
    let scheduled = unchanged("PodScheduled", "True").cloned().unwrap_or_else(|| make("PodScheduled", true));
    let mut out = vec![
        make("PodReadyToStartContainers", rt.sandbox && !rt.stopped),
        initialized,
        make("Ready", ready).with_reason(reason).with_message(&message),
        make("ContainersReady", ready).with_reason(reason).with_message(message),
        scheduled.with_observed_generation(generation),
    ];
    let mine = ["PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"];
    out.extend(old.iter().filter(|c| !mine.contains(&c.r#type())).cloned());
    out
}

/// Builds a container's status, except for `ready`.
fn container_status(
    pod: &Pod,
    container: &Container,
    state: &ContainerState,
    past: &RestartHistory,
    hollow: bool,
) -> ContainerStatus {
    let name = container.name();
    let id = |attempt: i64| match mirrored_hash(pod) {
        Some(hash) => format!("fakeRuntime://{}", container_id(hash, attempt)),
        None => format!("fakeRuntime://{}_{}_{}_0_{name}_{attempt}", pod.name(), pod.namespace(), pod.uid()),
    };
    let terminated = |(from, to, code): (Time, Time, i64), attempt: i64| {
        let reason = match code {
            _ if hollow => "",
            0 => "Completed",
            _ => "Error",
        };
        ContainerStateTerminated::new()
            .with_exit_code(code)
            .with_reason(reason)
            .with_started_at(from)
            .with_finished_at(to)
            .with_container_id(id(attempt))
    };
    let mounts = container.volume_mounts().iter().map(|mount| {
        VolumeMountStatus::new()
            .with_name(mount.name())
            .with_mount_path(mount.mount_path())
            .with_read_only(mount.read_only())
            .with_recursive_read_only(mount.read_only().then_some("Disabled"))
    });
    let mut status = ContainerStatus::new()
        .with_name(name)
        .with_restart_count(past.restarts)
        .with_started((!hollow).then_some(matches!(state, ContainerState::Running(_))))
        .with_volume_mounts(mounts);
    match *state {
        ContainerState::Waiting(reason) => status.state_mut().waiting_mut().set_reason(reason),
        ContainerState::Running(from) => status.state_mut().running_mut().set_started_at(from),
        ContainerState::Terminated(from, to, code) => {
            status.state_mut().set_terminated(terminated((from, to, code), past.restarts));
        }
    }
    let waiting = matches!(state, ContainerState::Waiting(_));
    if let Some(last) = past.last {
        // During a back-off, the last run is that of the current attempt.
        status.last_state_mut().set_terminated(terminated(last, past.restarts - i64::from(!waiting)));
    }
    if waiting {
        return status.with_image(container.image());
    }
    let image = full_image_name(container.image());
    status
        .with_image(&image)
        .with_image_id(image)
        .with_container_id(id(past.restarts))
        .with_resources(container.resources().clone())
        .with_allocated_resources(container.resources().requests())
}
