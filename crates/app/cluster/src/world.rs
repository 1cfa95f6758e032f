//! Starts the processes of a cluster and runs scripts against them.
//!
//! One program can start thousands of clusters, so each must be freed. Tasks refer to the simulation that owns them,
//! which is why dropping a `World` ends every process. A component with a reference cycle of its own must break it in
//! `Process::on_exit`.

use crate::apiserver_manifest::SERVICE_ACCOUNT_KEY;
use crate::commands::commands;
use crate::control_plane::ControlPlane;
use crate::kubeadm::daemon_program;
use crate::save::SavedCluster;
use crate::static_pod::KUBELET;
use crate::{ApiServerInstance, ApiServerSupervisor, StaticPod, kubeadm};
use apiserver::ApiServer;
use cluster_types::samples::SAMPLES;
use cluster_types::{Config, MAX_APISERVERS, MAX_MEMBERS, MAX_NODES, Profile};
use controllers::{Controllers, Daemon, kubelet};
use etcd_server::{Cluster, ClusterConfig};
use shell::{Commands, Fs, Host, NoHost, Session, SessionEvent};
use sim::{Duration, Process, Sim};
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Virtual time after which a script is abandoned.
const SCRIPT_TIMEOUT: Duration = Duration::from_secs(3 * 24 * 3600);
/// With several API servers, controllers and kubelets connect to this address, which leads to the first that is
/// running.
const VIRTUAL_ADDRESS: &str = "192.168.0.100:6443";
const STARTUP_TIMEOUT: Duration = Duration::from_secs(60);
const READINESS_INTERVAL: Duration = Duration::from_millis(1);
/// The last key that the API server writes during bootstrap, below its `--etcd-prefix`.
const LAST_BOOTSTRAP_KEY: &str = "/services/specs/default/kubernetes";

/// How a script ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScriptStatus {
    /// The script exited with this status.
    Exited(i32),
    /// It was still running after three virtual days.
    StillRunning,
}

/// One simulated machine that runs etcd and, if configured, the API servers, controllers and kubelets.
pub struct World {
    sim: Sim,
    config: Config,
    etcd: Cluster,
    /// The static Pod of each possible member, by index; none in the basic profile.
    etcd_pods: Vec<Rc<StaticPod>>,
    apiservers: Vec<ApiServerSupervisor>,
    controllers: Option<Controllers>,
    control_plane: Rc<ControlPlane>,
    fs: Fs,
    commands: Rc<Commands>,
    pub(crate) stopped_hosts: RefCell<BTreeSet<String>>,
}

impl Drop for World {
    fn drop(&mut self) {
        self.sim.shut_down();
        self.fs.observe(|| {}); // The observer refers to the simulation.
    }
}

fn controllers_config(config: &Config, fs: &Fs) -> controllers::Config {
    controllers::Config {
        nodes: u32::from(config.nodes),
        controllers: config.controllers,
        supervised: config.elects_leaders(),
        kubelet: if config.hollow { kubelet::Profile::Hollow } else { kubelet::Profile::Full },
        service_account_key: fs.read(SERVICE_ACCOUNT_KEY).unwrap_or_default().to_vec(),
        ..controllers::Config::default()
    }
}

/// Resolves a relative path, or one that starts with `~`, against the home directory.
pub fn home_path(path: &str) -> String {
    Fs::resolve("/root", path.strip_prefix('~').map_or(path, |rest| rest.trim_start_matches('/')))
}

impl World {
    /// Starts a cluster, restoring its disks and files from `saved` if given, and runs it until it is ready.
    ///
    /// # Errors
    /// A message for the user if the configuration is invalid.
    pub fn start(config: Config, saved: Option<SavedCluster>) -> Result<World, String> {
        let world = World::boot(config, saved)?;
        world.run_until_ready();
        Ok(world)
    }

    /// Runs until the cluster is ready, for at most one minute of virtual time.
    pub fn run_until_ready(&self) {
        let deadline = self.sim.now() + STARTUP_TIMEOUT;
        let mut next_check = self.sim.now();
        while let Some(next) = self.sim.next_event_at().filter(|t| *t <= deadline) {
            if next > next_check {
                if self.ready() {
                    break;
                }
                next_check = next + READINESS_INTERVAL;
            }
            self.sim.step();
        }
    }

    /// Like [`World::start`], but does not advance the simulation.
    pub fn boot(config: Config, saved: Option<SavedCluster>) -> Result<World, String> {
        World::assemble(config, saved, None, false)
    }

    /// Like [`World::boot`], for a new cluster whose members have been restored from `database`. Its API servers
    /// can be [passive](apiserver::Flags::is_passive).
    pub fn boot_on(config: Config, database: &mvcc::Backend, is_passive: bool) -> Result<World, String> {
        World::assemble(config, None, Some(database), is_passive)
    }

    fn assemble(
        config: Config,
        saved: Option<SavedCluster>,
        database: Option<&mvcc::Backend>,
        is_passive: bool,
    ) -> Result<World, String> {
        if !(1..=MAX_MEMBERS).contains(&config.members) {
            return Err(format!("{} members: a cluster here has 1 to {MAX_MEMBERS}", config.members));
        }
        if !(1..=MAX_APISERVERS).contains(&config.apiservers) {
            return Err(format!(
                "{} API servers: a cluster here has 1 to {MAX_APISERVERS}",
                config.apiservers
            ));
        }
        if config.apiservers > 1 && !config.kube {
            return Err(format!("{} API servers: this cluster runs only etcd", config.apiservers));
        }
        if config.nodes > MAX_NODES {
            return Err(format!("{} nodes: a cluster here has at most {MAX_NODES}", config.nodes));
        }
        let members = u32::from(config.members);
        let etcd_config = ClusterConfig { members, ..ClusterConfig::default() }
            .with_flags(&config.etcd_flags)
            .map_err(|e| e.to_string())?;
        let epoch = config.start_date.map_or(sim::EPOCH_UNIX_NANOS, |date| i64::from(date) * 1_000_000_000);
        let sim = Sim::starting_at(config.seed, epoch);
        let (fs, observer) = (Fs::new(), sim.clone());
        fs.observe(move || observer.record_file_change());
        let restored = saved.is_some();
        let saved_apiservers = saved.as_ref().filter(|s| s.config.kube).map_or(0, |s| s.config.apiservers);
        if let Some(saved) = saved {
            sim.run_until_time(saved.now);
            for (process, files) in saved.disks {
                sim.disk(&process).import(files);
            }
            fs.import(saved.files);
        } else if config.samples {
            for (name, text) in SAMPLES.into_iter().chain(crate::pki::SAMPLE_TLS_PAIR) {
                fs.write(&home_path(name), text.as_bytes()).expect("there is a home folder");
            }
        }
        if let Some(database) = database {
            crate::restore::restore_members(&sim, &fs, &config, &etcd_config, database)?;
        }
        let mut commands = commands();
        let (etcd, etcd_pods, etcd_urls) = match config.profile {
            Profile::Basic => {
                let etcd = Cluster::start(&sim, etcd_config);
                let urls = etcd.client_urls();
                (etcd, Vec::new(), urls)
            }
            Profile::Kubeadm => {
                let etcd = Cluster::new(&sim);
                let pods = kubeadm::install_etcd(&sim, &fs, &etcd, &config, restored)?;
                kubeadm::etcdctl::register(&mut commands);
                (etcd, pods, kubeadm::client_urls(&config))
            }
        };
        etcd.keep_journal();
        let (mut apiservers, mut controllers) = (Vec::new(), None);
        if config.kube {
            kms::Plugin::new(&sim).start();
            let mut addresses = Vec::new();
            for instance in (0..usize::from(config.apiservers)).map(ApiServerInstance) {
                apiservers.push(ApiServerSupervisor::install(
                    &sim,
                    &fs,
                    instance,
                    &config,
                    &etcd_urls,
                    instance.0 < usize::from(saved_apiservers),
                    is_passive,
                )?);
                addresses.push(instance.address());
            }
            let address = if let [only] = addresses.as_slice() { only } else { VIRTUAL_ADDRESS };
            controllers = Some(Controllers::start(&sim, controllers_config(&config, &fs), address));
            sim.net().add_virtual_address(VIRTUAL_ADDRESS, addresses);
        }
        let mut pods: Vec<_> =
            etcd_pods.iter().chain(apiservers.iter().map(ApiServerSupervisor::pod)).cloned().collect();
        if let Some(controllers) = controllers.as_ref().filter(|_| config.elects_leaders()) {
            let install = |daemon| daemon_program::install(&sim, &fs, controllers, daemon, restored);
            let daemons = Daemon::ALL.into_iter().map(install).collect::<Result<Vec<_>, _>>()?;
            pods.extend(daemons.clone());
            sim.process(KUBELET).spawn(daemon_program::start_when_ready(
                sim.clone(),
                daemons,
                apiservers.clone(),
            ));
        }
        if let Some(controllers) =
            controllers.as_ref().filter(|_| config.profile == Profile::Kubeadm && config.nodes > 0)
        {
            kubeadm::nodes::start(&sim, &fs, &config, &pods, controllers);
        }
        Ok(World {
            control_plane: ControlPlane::register(
                &sim,
                config.profile,
                pods,
                etcd.clone(),
                controllers.clone(),
            ),
            sim,
            config,
            etcd,
            etcd_pods,
            apiservers,
            controllers,
            fs,
            commands: Rc::new(commands),
            stopped_hosts: RefCell::default(),
        })
    }

    /// Reports whether etcd has a leader, all members have published their client URLs, and the API servers
    /// and controllers have finished starting.
    pub fn ready(&self) -> bool {
        // This is polled during startup, so check first the condition that is met last.
        let key = self.with_apiserver(|server| server.flags().etcd_prefix.clone() + LAST_BOOTSTRAP_KEY);
        let bootstrapped = |member| key.as_ref().is_some_and(|key| self.has_key(member, key));
        if self.config.kube && !(0..self.etcd.len()).any(bootstrapped) {
            return false;
        }
        let Some(leader) = self.etcd.leader() else { return false };
        // Bootstrap entries: a conf change and a publish per member, the leader's empty entry, the cluster
        // version.
        let bootstrap_entries = 2 * u64::from(self.config.members) + 2;
        let applied =
            (0..self.etcd.len()).filter_map(|i| self.etcd.applied(i)).all(|n| n >= bootstrap_entries);
        let live = |c: &Controllers| c.ready();
        applied
            && self.controllers.as_ref().is_none_or(live)
            && self
                .apiservers
                .iter()
                .all(|p| p.with_server(|s| s.ready()) == Some(true) && bootstrapped(leader))
    }

    /// Returns the message for a cluster that has not started, with the error of the first static Pod that has one.
    pub fn startup_failure(&self) -> String {
        let reason = self.static_pods().find_map(|pod| Some(format!(": {}: {}", pod.name(), pod.error()?)));
        format!("the cluster did not become ready{}", reason.unwrap_or_default())
    }

    fn has_key(&self, member: usize, key: &str) -> bool {
        let row = |s: &mvcc::Store| {
            let modified = s.key_index(key.as_bytes())?.modified();
            s.row(modified).filter(|r| !r.tombstone).map(drop)
        };
        self.etcd.with_store(member, row).flatten().is_some()
    }

    /// Returns the scheduler, controllers and kubelets, or `None` if only etcd runs.
    pub fn controllers(&self) -> Option<&Controllers> {
        self.controllers.as_ref()
    }

    /// Returns the supervisors of the API servers; none if only etcd runs.
    pub fn apiservers(&self) -> &[ApiServerSupervisor] {
        &self.apiservers
    }

    /// Returns the static Pods.
    pub fn static_pods(&self) -> impl Iterator<Item = &Rc<StaticPod>> {
        self.control_plane.pods.iter()
    }

    /// Returns the static Pods of the controller manager and the scheduler; none without leader election.
    pub(crate) fn daemon_pods(&self) -> impl Iterator<Item = &Rc<StaticPod>> {
        Daemon::ALL.into_iter().filter_map(|daemon| self.static_pod(daemon.name()))
    }

    /// Reports whether a process is down because it has lost its Lease, which is the only reason for a daemon to exit.
    pub fn has_lost_lease(&self, process: &str) -> bool {
        self.daemon_pods().any(|pod| pod.name() == process && pod.failed_while_running())
    }

    /// Returns the static Pod that runs a process, if one does.
    pub fn static_pod(&self, process: &str) -> Option<&Rc<StaticPod>> {
        self.static_pods().find(|pod| pod.name() == process)
    }

    /// Returns the indexes of the etcd members, without those that have left the cluster and have no manifest.
    pub fn member_indexes(&self) -> Vec<usize> {
        let is_present = |index: &usize| {
            let Some(pod) = self.etcd_pods.get(*index) else { return true };
            if pod.has_manifest() || pod.is_host_stopped() || pod.process().alive() {
                return true;
            }
            let id = self.etcd.member_id(*index);
            self.etcd.has_member(id).unwrap_or(id != 0 || *index < usize::from(self.config.members))
        };
        (0..self.etcd.len()).filter(is_present).collect()
    }

    /// Returns the index of the etcd member that runs in a process.
    pub fn member_index(&self, process: &str) -> Option<usize> {
        (0..self.etcd.len()).find(|i| self.etcd.process(*i).name() == process)
    }

    /// Reports whether the WAL that a member last used has been removed from its data directory.
    pub fn is_wal_removed(&self, index: usize) -> bool {
        let disk = self.sim().disk(self.etcd().process(index).name());
        self.files().is_unlinked(&disk, crate::etcd_launch::WAL_DIR)
    }

    /// Returns the KMS plugin, or `None` if only etcd runs.
    pub fn kms_plugin(&self) -> Option<kms::Plugin> {
        self.config.kube.then(|| kms::Plugin::new(&self.sim))
    }

    /// Calls `f` with the first API server that is running, if any is.
    pub fn with_apiserver<T>(&self, f: impl FnOnce(&ApiServer) -> T) -> Option<T> {
        self.apiservers.iter().find(|server| server.with_server(|_| ()).is_some())?.with_server(f)
    }

    /// Calls `f` with the store of [`World::newest_member`], if any member is running.
    pub fn with_store<T>(&self, f: impl FnOnce(&mvcc::Store) -> T) -> Option<T> {
        self.newest_member()?.with_store(f)
    }

    /// Returns the highest store revision among the running members, or 0.
    pub fn revision(&self) -> u64 {
        let all = (0..self.etcd.len()).filter_map(|i| self.etcd.with_store(i, mvcc::Store::revision));
        all.max().map_or(0, i64::unsigned_abs)
    }

    /// Writes the file at [`home_path`]`(path)`, creating its directories. The error is the `errno` text.
    pub fn write_file(&self, path: &str, data: &[u8]) -> Result<(), String> {
        self.fs.set_clock(self.sim.unix_nanos());
        self.fs.write_all(&home_path(path), data).map_err(|e| e.to_string())
    }

    /// Removes a file. The error is the text of the errno.
    pub fn remove_file(&self, path: &str) -> Result<(), String> {
        let path = home_path(path);
        self.fs.read(&path).and_then(|_| self.fs.remove(&path)).map_err(|e| e.to_string())
    }

    /// Renames a file, unless the target exists. The error is the text of the errno.
    pub fn rename_file(&self, from: &str, to: &str) -> Result<(), String> {
        let (from, to) = (home_path(from), home_path(to));
        if self.fs.lstat(&to).is_ok() {
            return Err(shell::FsError::Exists.to_string());
        }
        self.fs.read(&from).and_then(|_| self.fs.rename(&from, &to)).map_err(|e| e.to_string())
    }

    /// Returns the simulator.
    pub fn sim(&self) -> &Sim {
        &self.sim
    }

    /// Returns the etcd cluster.
    pub fn etcd(&self) -> &Cluster {
        &self.etcd
    }

    /// Returns the file system that the terminals share.
    pub fn files(&self) -> &Fs {
        &self.fs
    }

    /// Returns the startup configuration.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// Returns the names of the terminal's programs, excluding shell builtins.
    pub fn command_names(&self) -> impl Iterator<Item = &'static str> + '_ {
        self.commands.keys().copied()
    }

    /// Opens a terminal. Only the page's have a number.
    pub fn terminal(
        &self,
        number: Option<u32>,
        host: Rc<dyn Host>,
        emit: impl Fn(SessionEvent) + 'static,
    ) -> Rc<Session> {
        let process: Process =
            self.sim.process(&number.map_or("terminal".into(), |n| format!("terminal {n}")));
        let session = Session::new(&process, &self.fs, self.commands.clone(), host, emit).with_number(number);
        self.export_environment(session.shell());
        Rc::new(session)
    }

    /// Exports the variables that each terminal of this cluster starts with.
    pub fn export_environment(&self, shell: &shell::Shell) {
        if self.config.profile == Profile::Kubeadm {
            kubeadm::etcdctl::export_presets(shell);
            shell.export_at_login("HOSTNAME", &ApiServerInstance(0).host());
        }
    }

    /// Runs a script in a new terminal. `print` receives standard output and standard error in the order
    /// written.
    pub fn run_script(&self, text: &str, print: impl Fn(&[u8]) + 'static) -> ScriptStatus {
        let print = Rc::new(print);
        let [stdout, stderr] =
            [print.clone(), print].map(|print| shell::Output::sink(move |data| print(data)));
        self.run_script_with(text, shell::Io { stdin: shell::Input::empty(), stdout, stderr }, || ())
    }

    /// Runs like [`World::run_script`] with these standard streams, and calls `observe` after every event.
    pub fn run_script_with(&self, text: &str, io: shell::Io, observe: impl Fn()) -> ScriptStatus {
        let session = self.terminal(None, Rc::new(NoHost), |_| ());
        let done: Rc<Cell<Option<i32>>> = Rc::default();
        let (d, text) = (done.clone(), text.to_owned());
        self.sim.process("terminal").spawn(async move {
            let status = session.script_with(&text, io).await;
            d.set(Some(status));
        });
        let deadline = self.sim.now() + SCRIPT_TIMEOUT;
        while done.get().is_none() && self.sim.next_event_at().is_some_and(|t| t <= deadline) {
            self.sim.step();
            observe();
        }
        done.get().map_or(ScriptStatus::StillRunning, ScriptStatus::Exited)
    }

    /// Like [`World::run_script`], but collects the output.
    pub fn script_output(&self, text: &str) -> (String, ScriptStatus) {
        let out: Rc<RefCell<Vec<u8>>> = Rc::default();
        let o = out.clone();
        let status = self.run_script(text, move |d| o.borrow_mut().extend_from_slice(d));
        let text = String::from_utf8_lossy(&out.borrow()).into_owned();
        (text, status)
    }

    /// Returns a counter that increases whenever a disk or file changes.
    pub fn changes(&self) -> u64 {
        self.sim.disk_changes() + self.fs.changes()
    }

    /// Returns the state that survives a restart of every process.
    pub fn save(&self) -> SavedCluster {
        let names = (0..self.etcd.len()).map(|i| self.etcd.process(i).name().to_owned());
        let names = names.chain(self.kms_plugin().map(|plugin| plugin.process().name().to_owned()));
        let names = names.chain(self.daemon_pods().map(|pod| pod.name().to_owned()));
        let disks = names
            .filter(|n| !self.fs.is_mounted(n))
            .map(|n| (n.clone(), self.sim.disk(&n).export()))
            .collect();
        SavedCluster {
            config: self.config.clone(),
            releases: crate::releases::Releases::default(),
            now: self.sim.now(),
            disks,
            files: self.fs.export(),
        }
    }
}
