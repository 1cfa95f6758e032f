//! Runs a program from its static Pod manifest, as a kubelet does.
//!
//! Saving the manifest restarts the program with the flags in it, and removing the file stops the program. Both
//! begin with a graceful shutdown, and kill a program that has not exited after 30 seconds. An
//! invalid manifest or flag leaves it down, with the reason in its log. A program that exits is started again after
//! a back-off, if its Pod asks for that. One that a fault has crashed stays down, so that the failure can be studied.
//!
//! The API servers always run this way. So do the members in the kubeadm profile and, with `Config::leader_elect`, the
//! scheduler and the controller manager.
//!
//! Under kubeadm, every path goes through the container's volumes, so a forgotten mount fails as it does on a real
//! host. Each start is an `Attempt` with its own log. `crictl` reads those directly, so it works while the API server
//! is down.

mod attempt;
mod manifest;

pub(crate) use attempt::{Attempt, KILLED, LogOptions};
pub(crate) use manifest::{Container, add_volume, command_items, control_plane_pod};

use apiserver::UnmodelledSetting;
use cluster_types::Profile;
use cluster_types::status::OutageCause;
use etcd_server::ShutdownSignal;
use indexmap::IndexMap;
use shell::Fs;
use sim::{Duration, Process, Sim, Task, Time};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The process in which manifests are watched.
pub(crate) const KUBELET: &str = "kubelet";
/// Delay between a change to the manifest and the restart, so that the writer can finish.
const RESTART_DELAY: Duration = Duration::from_millis(100);
/// How long the kubelet waits for a graceful shutdown: the default `terminationGracePeriodSeconds`.
const GRACE_PERIOD: Duration = Duration::from_secs(30);
/// Delay between the exit that a signal has caused and the restart.
const SIGNAL_RESTART_DELAY: Duration = Duration::from_secs(1);
/// The kubelet's delay before it restarts a container. It doubles with each exit, up to `MAX_BACKOFF`.
const INITIAL_BACKOFF: Duration = Duration::from_secs(10);
const MAX_BACKOFF: Duration = Duration::from_secs(300);
/// A log that exceeds this many bytes loses its older half.
const MAX_LOG_SIZE: usize = 128 << 10;

/// What runs in a static Pod.
pub(crate) trait Program {
    /// The name of the executable.
    fn name(&self) -> &'static str;
    /// Reports whether the program is running.
    fn is_running(&self) -> bool;
    /// Starts the program, which is not running. It logs its own error.
    fn launch(&self, pod: &Rc<StaticPod>, container: Container) -> Result<(), Failure>;
    /// Returns the error that keeps the running program from completing its start.
    fn startup_error(&self) -> Option<String> {
        None
    }
    /// Returns what the program lacks, without failing, because `container` has no volume for it.
    fn missing_volume(&self, container: &Container) -> Option<OutageCause>;
    /// Begins a graceful shutdown, as SIGTERM does. The program may keep running for a while.
    fn stop(&self);
    /// Kills the program.
    fn crash(&self);
}

/// Why a program did not start, or exited.
pub(crate) struct Failure {
    /// The error alone.
    pub message: String,
    /// The error as the page shows it, which may be a whole log line.
    pub report: String,
}

impl From<String> for Failure {
    fn from(message: String) -> Failure {
        Failure { report: message.clone(), message }
    }
}

/// The process and files of a static Pod.
pub(crate) struct PodSpec {
    /// The name of the process.
    pub process: String,
    /// The name of the host that it starts on.
    pub host: String,
    /// The path of the manifest.
    pub manifest: String,
    /// The path of the log.
    pub log: String,
    /// Under kubeadm, the program sees only its volumes, and is started again after it has failed.
    pub profile: Profile,
}

type ChangeHandler = Box<dyn Fn(&StaticPod)>;
type WarningHandler = Box<dyn Fn(&UnmodelledSetting)>;

/// Starts, stops and restarts the program in one static Pod.
pub struct StaticPod {
    sim: Sim,
    fs: Fs,
    spec: PodSpec,
    program: Box<dyn Program>,
    /// Why the program is down, if it failed.
    error: RefCell<Option<String>>,
    host: RefCell<String>,
    host_stopped: Cell<bool>,
    /// The latest container, followed by the one before it.
    attempts: RefCell<Vec<Rc<Attempt>>>,
    /// The kubelet of each host that is a Node. Nothing is started or stopped while that of its own is down.
    kubelets: RefCell<IndexMap<String, Process>>,
    on_change: RefCell<Option<ChangeHandler>>,
    /// The time of the last failure and the delay that followed it.
    backoff: Cell<Option<(Time, Duration)>>,
    /// When the back-off ends, and the task that waits for that.
    retry: RefCell<Option<(Time, Task<()>)>>,
    /// The task that waits for the end of a shutdown that a signal or a fault has begun.
    stopping: RefCell<Option<Task<()>>>,
    /// The settings of the last valid manifest that are not modelled.
    not_modelled: RefCell<Vec<UnmodelledSetting>>,
    on_not_modelled: RefCell<Option<WarningHandler>>,
}

impl StaticPod {
    /// Begins to watch the manifest for changes. Does not start the program.
    pub(crate) fn new(sim: &Sim, fs: &Fs, spec: PodSpec, program: impl Program + 'static) -> Rc<StaticPod> {
        let pod = Rc::new(StaticPod {
            sim: sim.clone(),
            fs: fs.clone(),
            host: RefCell::new(spec.host.clone()),
            spec,
            program: Box::new(program),
            error: RefCell::default(),
            host_stopped: Cell::default(),
            backoff: Cell::default(),
            attempts: RefCell::default(),
            kubelets: RefCell::default(),
            on_change: RefCell::default(),
            retry: RefCell::default(),
            stopping: RefCell::default(),
            not_modelled: RefCell::default(),
            on_not_modelled: RefCell::default(),
        });
        sim.process(KUBELET).spawn(pod.clone().watch_manifest(pod.manifest_version()));
        pod
    }

    /// Returns the manifest's modification time and size, if it exists.
    fn manifest_version(&self) -> Option<(i64, u64)> {
        self.fs.stat(&self.spec.manifest).ok().map(|stat| (stat.mtime, stat.size))
    }

    /// Restarts the program whenever its manifest differs from the version `last`.
    async fn watch_manifest(self: Rc<Self>, mut last: Option<(i64, u64)>) {
        loop {
            if self.manifest_version() == last {
                self.fs.changed(self.fs.changes()).await;
                continue;
            }
            self.sim.sleep(RESTART_DELAY).await;
            self.wait_for_kubelet().await;
            self.reset();
            self.program.stop();
            if self.sim.timeout(GRACE_PERIOD, self.await_exit()).await.is_err() {
                self.crash();
            }
            last = self.manifest_version();
            self.reset();
            if last.is_none() {
                self.not_modelled.take();
            }
            let _ = self.start(); // the error is logged
        }
    }

    fn is_kubelet_down(&self) -> bool {
        self.kubelets.borrow().get(&self.host()).is_some_and(|kubelet| !kubelet.alive() || kubelet.paused())
    }

    async fn wait_for_kubelet(&self) {
        while self.is_kubelet_down() && !self.host_stopped.get() {
            self.sim.sleep(Duration::from_secs(1)).await;
        }
    }

    /// Makes restarts on `host` depend on the process of its kubelet.
    pub(crate) fn set_kubelet(&self, host: String, kubelet: &Process) {
        self.kubelets.borrow_mut().insert(host, kubelet.clone());
    }

    /// Calls `handler` whenever a container starts or exits, or the manifest is removed.
    pub(crate) fn on_change(&self, handler: impl Fn(&StaticPod) + 'static) {
        self.on_change.replace(Some(Box::new(handler)));
    }

    /// Returns the latest container, followed by the one before it.
    pub(crate) fn attempts(&self) -> Vec<Rc<Attempt>> {
        self.attempts.borrow().clone()
    }

    fn latest(&self) -> Option<Rc<Attempt>> {
        self.attempts.borrow().first().cloned()
    }

    /// Records a new container. Without a valid manifest it is one of the previous Pod, so that the error has a log.
    fn begin_attempt(&self, container: Option<Container>) {
        let previous = self.latest();
        let container = container.or_else(|| Some(previous.as_ref()?.container.clone()));
        let container = container.unwrap_or_else(|| Container::placeholder(self.program.name()));
        let attempt = Attempt::new(container, &self.host(), previous.as_deref(), self.sim.unix_nanos());
        self.attempts.replace([Rc::new(attempt)].into_iter().chain(previous).collect());
        self.on_change.borrow().iter().for_each(|handler| handler(self));
    }

    fn finish_attempt(&self, status: i32) {
        self.latest().inspect(|attempt| attempt.finish(self.sim.unix_nanos(), status));
        self.on_change.borrow().iter().for_each(|handler| handler(self));
    }

    /// Adds a line to the container's log, but not to the file.
    pub(crate) fn log_to_container(&self, line: &str) {
        self.latest().inspect(|attempt| attempt.append_log(self.sim.unix_nanos(), line));
    }

    /// Ends the program with a signal, gracefully if that is SIGINT or SIGTERM. It is started again a second after its
    /// exit.
    pub(crate) fn signal(self: &Rc<Self>, signal: i32) {
        if ShutdownSignal::from_number(signal).is_some() {
            return self.shut_down(|pod| pod.start_after(SIGNAL_RESTART_DELAY));
        }
        self.stopping.take().inspect(|task| task.abort());
        self.process().record_crash();
        self.program.crash();
        self.finish_attempt(128 + signal);
        self.start_after(SIGNAL_RESTART_DELAY);
    }

    /// Shuts the program down gracefully. Unlike a real kubelet, the supervisor does not restart it.
    pub fn stop(self: &Rc<Self>) {
        self.reset();
        self.shut_down(|_| {});
    }

    /// Begins a graceful shutdown, and calls `then` once the program has exited.
    fn shut_down(self: &Rc<Self>, then: fn(&Rc<Self>)) {
        self.program.stop();
        let pod = self.clone();
        let stopping = self.sim.process(KUBELET).spawn(async move {
            pod.await_exit().await;
            pod.stopping.take();
            then(&pod);
        });
        self.stopping.replace(Some(stopping)).inspect(|task| task.abort());
    }

    /// Waits for the end of a graceful shutdown, and records it.
    async fn await_exit(&self) {
        let attempt = self.latest();
        if self.program.is_running() {
            self.process().exited().await;
        }
        // The program may have been started again in the same instant.
        attempt.inspect(|attempt| attempt.finish(self.sim.unix_nanos(), 0));
        self.on_change.borrow().iter().for_each(|handler| handler(self));
    }

    /// Starts a program that waits for the end of its back-off, which a restarted kubelet has forgotten.
    pub(crate) fn forget_backoff(self: &Rc<Self>) {
        self.backoff.take();
        if self.error().is_some() {
            self.start_after(RESTART_DELAY);
        }
    }

    /// Forgets earlier failures, and cancels the restart that follows one or a signal.
    fn reset(&self) {
        self.error.take();
        self.backoff.take();
        self.stopping.take().inspect(|task| task.abort());
        self.retry.take().inspect(|(_, task)| task.abort());
    }

    /// Starts the program, unless it is running, has no manifest or its host is stopped.
    ///
    /// # Errors
    /// The manifest or a flag is invalid. The error is also appended to the log.
    pub fn start(self: &Rc<Self>) -> Result<(), String> {
        if self.program.is_running() || self.host_stopped.get() || !self.has_manifest() {
            return Ok(());
        }
        self.error.take();
        self.fs.set_clock(self.sim.unix_nanos());
        let container = self.container();
        self.begin_attempt(container.clone().ok());
        let result = match container.and_then(|c| c.set_up_volumes(&self.fs).map(|()| c)) {
            Ok(container) => self.program.launch(self, container),
            Err(message) => {
                self.log_to_container(
                    "not modelled here: the kubelet's journal, which has this error upstream",
                );
                let report = format!("Error: {message}");
                self.log(&report);
                Err(Failure { message, report })
            }
        };
        result.map_err(|Failure { message, report }| {
            self.program.crash();
            self.exited(report, 1);
            message
        })
    }

    /// Records that the program has exited with `error` and `status`, and schedules its restart.
    pub(crate) fn exited(self: &Rc<Self>, error: String, status: i32) {
        self.error.replace(Some(error));
        self.finish_attempt(status);
        if !self.restarts_on_failure() {
            return;
        }
        let now = self.sim.now();
        let delay = match self.backoff.get() {
            Some((failed, delay)) if now.since(failed) < 2 * MAX_BACKOFF => (2 * delay).min(MAX_BACKOFF),
            _ => INITIAL_BACKOFF,
        };
        self.backoff.set(Some((now, delay)));
        self.start_after(delay);
    }

    fn start_after(self: &Rc<Self>, delay: Duration) {
        let pod = self.clone();
        let retry = self.sim.process(KUBELET).spawn(async move {
            pod.sim.sleep(delay).await;
            pod.wait_for_kubelet().await;
            pod.retry.take();
            let _ = pod.start(); // the error is logged
        });
        self.retry.replace(Some((self.sim.now() + delay, retry))).inspect(|(_, task)| task.abort());
    }

    /// Reports whether the program is started again after it has failed.
    pub(crate) fn restarts_on_failure(&self) -> bool {
        self.spec.profile == Profile::Kubeadm
    }

    /// Kills the program. Unlike a real kubelet, the supervisor does not restart it.
    pub fn crash(&self) {
        self.reset();
        self.program.crash();
        self.finish_attempt(KILLED);
    }

    /// Kills the program and keeps it down, or starts it again.
    pub(crate) fn set_host_stopped(self: &Rc<Self>, stopped: bool) {
        self.host_stopped.set(stopped);
        if stopped {
            self.crash();
        } else {
            let _ = self.start(); // the error is logged
        }
    }

    /// Starts the program of a stopped host on a running one.
    pub(crate) fn move_to(self: &Rc<Self>, host: &str) {
        self.host.replace(host.to_owned());
        self.set_host_stopped(false);
    }

    /// Reports whether the Pod's host is stopped.
    pub(crate) fn is_host_stopped(&self) -> bool {
        self.host_stopped.get()
    }

    /// Reports whether the program last ran without an error, and from the container that the manifest has now.
    pub fn starts_as_before(&self) -> bool {
        self.error().is_none()
            && self
                .latest()
                .is_some_and(|last| self.container().is_ok_and(|now| now.pod == last.container.pod))
    }

    /// Reports whether a signal has ended the program, and the kubelet is about to start it again.
    pub fn is_restarting(&self) -> bool {
        self.retry.borrow().is_some() && self.error().is_none() && !self.is_kubelet_down()
    }

    /// Returns the time until the kubelet starts the program again, if it is going to.
    pub fn restart_in(&self) -> Option<Duration> {
        let is_due = !self.program.is_running() && !self.is_kubelet_down();
        self.retry.borrow().as_ref().filter(|_| is_due).map(|(at, _)| at.since(self.sim.now()))
    }

    /// Reports whether the program is down after an error that was not one of its manifest or flags.
    pub(crate) fn failed_while_running(&self) -> bool {
        self.error().is_some()
            && self.latest().is_some_and(|run| run.exit().is_some_and(|(end, _)| end > run.started))
    }

    /// Reads the container from the manifest.
    pub(crate) fn container(&self) -> Result<Container, String> {
        let PodSpec { process, manifest, profile, .. } = &self.spec;
        let container = Container::read(&self.fs, manifest, self.program.name())?;
        match profile {
            Profile::Basic => Ok(container),
            Profile::Kubeadm => container
                .isolate(format!("/run/containers/{process}"))
                .map_err(|e| format!("{manifest}: {e}")),
        }
    }

    /// Returns the host's path of the file that a flag names. If the container cannot see it, that is `path` itself.
    pub fn host_path(&self, path: &str) -> String {
        let container = self.container().ok().filter(|container| !self.is_hidden(container, path));
        container.unwrap_or_default().host_path(path)
    }

    /// Reports whether the manifest exists.
    pub fn has_manifest(&self) -> bool {
        self.manifest_version().is_some()
    }

    /// Returns the name of the program, such as `etcd`.
    pub fn program(&self) -> &'static str {
        self.program.name()
    }

    /// Returns the name of the program's process.
    pub fn name(&self) -> &str {
        &self.spec.process
    }

    /// Returns the path of the program's log.
    pub fn log_path(&self) -> &str {
        &self.spec.log
    }

    /// Returns the name of the host.
    pub fn host(&self) -> String {
        self.host.borrow().clone()
    }

    /// Returns the program's process.
    pub fn process(&self) -> Process {
        self.sim.process(&self.spec.process)
    }

    /// Returns the error if the program is down because it failed.
    pub fn error(&self) -> Option<String> {
        self.error.borrow().clone()
    }

    /// Returns why the program is down or lacks its files, unless a fault has stopped it.
    pub fn outages(&self) -> Vec<OutageCause> {
        let error = self.error().or_else(|| self.program.startup_error());
        if error.is_none() && !self.program.is_running() {
            let missing = OutageCause::ManifestMissing { manifest: self.spec.manifest.clone() };
            return Vec::from_iter((!self.has_manifest()).then_some(missing));
        }
        let volume = self.latest().and_then(|attempt| {
            let container = &attempt.container;
            let values = container.args.iter().filter_map(|arg| arg.rsplit('=').next());
            let mut paths = values.filter(|value| value.starts_with('/') && self.is_hidden(container, value));
            let path = paths
                .find(|path| error.as_ref().is_some_and(|error| error.contains(&format!("open {path}:"))));
            let file = path.map(|path| OutageCause::NotMounted { path: path.to_owned() });
            file.or_else(|| self.program.missing_volume(container))
        });
        // A missing mount says the same as the error, and more plainly.
        let error = error
            .filter(|_| !matches!(volume, Some(OutageCause::NotMounted { .. })) || self.program.is_running());
        let failure = error.map(|error| OutageCause::Failed { error, log: self.spec.log.clone() });
        failure.into_iter().chain(volume).collect()
    }

    /// Reports whether no volume provides `path`, or the volume of another directory hides the host's file.
    fn is_hidden(&self, container: &Container, path: &str) -> bool {
        container.is_unmounted(path)
            || self.fs.stat(path).is_ok() && self.fs.stat(&container.host_path(path)).is_err()
    }

    /// Appends a line to the log. A failure to log does not affect the program.
    pub(crate) fn log(&self, line: &str) {
        self.log_to_container(line);
        let (path, line) = (&self.spec.log, format!("{line}\n"));
        self.fs.set_clock(self.sim.unix_nanos());
        if self.fs.stat(path).is_ok_and(|stat| stat.size <= MAX_LOG_SIZE as u64) {
            return self.fs.append(path, line.as_bytes());
        }
        let old = self.fs.read(path).unwrap_or_default();
        let recent = &old[old.len().saturating_sub(MAX_LOG_SIZE / 2)..];
        let whole_lines = recent.splitn(2, |byte| *byte == b'\n').nth(1).unwrap_or_default();
        let _ = self.fs.write_all(path, &[whole_lines, line.as_bytes()].concat());
    }

    /// Records the settings that are not modelled, and passes those that the previous manifest lacked to the handler.
    pub(crate) fn report_not_modelled(&self, settings: Vec<UnmodelledSetting>) {
        let previous = self.not_modelled.replace(settings.clone());
        if let Some(handler) = self.on_not_modelled.borrow().as_ref() {
            settings.iter().filter(|setting| !previous.contains(setting)).for_each(handler);
        }
    }

    /// Returns the settings in the last valid manifest that are not modelled.
    pub fn not_modelled(&self) -> Vec<UnmodelledSetting> {
        self.not_modelled.borrow().clone()
    }

    /// Calls `handler` for each setting that is not modelled, now and whenever a restart adds one.
    pub fn on_not_modelled(&self, handler: impl Fn(&UnmodelledSetting) + 'static) {
        self.not_modelled.borrow().iter().for_each(&handler);
        *self.on_not_modelled.borrow_mut() = Some(Box::new(handler));
    }
}
