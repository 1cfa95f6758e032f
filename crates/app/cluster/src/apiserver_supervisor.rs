//! Installs kube-apiserver's configuration files and runs it as a static Pod.

use crate::apiserver_instance::ApiServerInstance;
use crate::apiserver_manifest::{
    SERVICE_ACCOUNT_KEY, SERVICE_ACCOUNT_PUBLIC_KEY, TOKEN_FILE, encryption_volumes, kms_socket, manifest,
};
use crate::static_pod::{Container, Failure, PodSpec, Program, StaticPod, add_volume};
use apimachinery::klog;
use apiserver::{ApiServer, Files, Flags, StartError};
use cluster_types::Config;
use cluster_types::external::ADMIN_TOKEN;
use cluster_types::status::OutageCause;
use kube_client::jwt;
use shell::Fs;
use sim::{Duration, Process, Sim};
use std::cell::RefCell;
use std::rc::Rc;

/// The start of the manifest's line that enables encryption at rest.
const ENCRYPTION_FLAG: &str = "- --encryption-provider-config=";
const HOME: &str = "/root";
/// How long kube-apiserver waits for its first connection to etcd (`storagebackend/factory/etcd3.go`).
const ETCD_DIAL_TIMEOUT: Duration = Duration::from_secs(20);

/// Gives the API server access to the terminals' file system, through the volumes of its container.
struct Disk {
    fs: Fs,
    pod: Rc<StaticPod>,
    container: Container,
    instance: ApiServerInstance,
}

impl Files for Disk {
    fn read(&self, path: &str) -> Option<Vec<u8>> {
        self.fs.read(&self.container.host_path(path)).ok().map(|b| b.to_vec())
    }

    fn log(&self, line: &str) {
        self.pod.log(line);
    }

    fn hostname(&self) -> String {
        self.instance.hostname()
    }
}

/// The process of one API server. Clones share the same server.
#[derive(Clone)]
struct ApiServerProgram {
    sim: Sim,
    fs: Fs,
    instance: ApiServerInstance,
    process: Process,
    /// See [`Flags::is_passive`].
    is_passive: bool,
    server: Rc<RefCell<Option<Rc<ApiServer>>>>,
}

impl ApiServerProgram {
    fn try_launch(&self, pod: &Rc<StaticPod>, container: Container) -> Result<Rc<ApiServer>, StartError> {
        let flags = Flags { is_passive: self.is_passive, ..Flags::parse(&container.args)? };
        pod.log_to_container(
            "not modelled here: kube-apiserver's informational log (only warnings and errors follow)",
        );
        flags.warnings.iter().for_each(|warning| pod.log(warning));
        flags.not_modelled.iter().for_each(|setting| pod.log(&format!("not modelled here: {setting}")));
        pod.report_not_modelled(flags.not_modelled.clone());
        self.process.restart();
        let volumes = container.clone();
        kms::set_mounts(&self.process, move |path| volumes.host_path(path));
        let disk = Disk { fs: self.fs.clone(), pod: pod.clone(), container, instance: self.instance };
        ApiServer::start(&self.sim, self.process.clone(), flags, Rc::new(disk))
    }

    /// Exits if etcd cannot be reached in time.
    async fn require_etcd(self, pod: Rc<StaticPod>) {
        self.sim.sleep(ETCD_DIAL_TIMEOUT).await;
        let Some(cause) = self.startup_error() else { return };
        let error = StartError::Failed("error creating storage factory: context deadline exceeded".into());
        let Failure { message, .. } = self.log_failure(&pod, &error);
        pod.exited(format!("{message} ({cause})"), 1);
        self.crash();
    }

    /// Logs an error as upstream does when it exits.
    fn log_failure(&self, pod: &StaticPod, error: &StartError) -> Failure {
        let report = match error {
            StartError::Usage(text) => format!("Error: {text}"),
            StartError::Failed(text) => {
                let text = format!("\"command failed\" err={}", klog::value(text));
                klog::line('E', self.sim.unix_nanos(), "run.go:72", &text)
            }
        };
        pod.log(&report);
        Failure { message: error.to_string(), report }
    }
}

impl Program for ApiServerProgram {
    fn name(&self) -> &'static str {
        "kube-apiserver"
    }

    fn is_running(&self) -> bool {
        self.server.borrow().is_some() && self.process.alive()
    }

    fn launch(&self, pod: &Rc<StaticPod>, container: Container) -> Result<(), Failure> {
        let server = self.try_launch(pod, container).map_err(|error| self.log_failure(pod, &error))?;
        *self.server.borrow_mut() = Some(server);
        let running = self.server.clone();
        self.process.on_exit(move || drop(running.take()));
        // A server that nothing would restart keeps waiting.
        if pod.restarts_on_failure() {
            self.process.spawn(self.clone().require_etcd(pod.clone()));
        }
        Ok(())
    }

    fn startup_error(&self) -> Option<String> {
        self.server.borrow().as_ref()?.etcd_startup_error()
    }

    fn missing_volume(&self, container: &Container) -> Option<OutageCause> {
        let socket = kms_socket(&self.server.borrow().as_ref()?.encryption_config())?;
        container.is_unmounted(socket).then(|| OutageCause::NotMounted { path: socket.to_owned() })
    }

    fn stop(&self) {
        // An exit clears the cell.
        let server = self.server.borrow().clone();
        server.iter().for_each(ApiServer::shut_down);
    }

    fn crash(&self) {
        self.process.crash();
    }
}

/// One API server and the static Pod that runs it. Clones share the same server.
#[derive(Clone)]
pub struct ApiServerSupervisor {
    program: ApiServerProgram,
    pod: Rc<StaticPod>,
}

fn kubeconfig() -> String {
    format!(
        "apiVersion: v1
kind: Config
clusters:
- name: etcdscope
  cluster:
    insecure-skip-tls-verify: true
    server: https://127.0.0.1:6443
contexts:
- name: etcdscope
  context:
    cluster: etcdscope
    user: admin
current-context: etcdscope
users:
- name: admin
  user:
    token: {ADMIN_TOKEN}
"
    )
}

impl ApiServerSupervisor {
    /// Writes the configuration files that do not exist yet and starts the server. `etcd_urls` lists the client
    /// URLs. If the server is `restored` from a saved cluster, a manifest that the user removed stays removed.
    pub fn install(
        sim: &Sim,
        fs: &Fs,
        instance: ApiServerInstance,
        config: &Config,
        etcd_urls: &[String],
        restored: bool,
        is_passive: bool,
    ) -> Result<ApiServerSupervisor, String> {
        let install = |path: &str, text: &str| -> Result<(), String> {
            if fs.stat(path).is_ok() {
                return Ok(());
            }
            fs.set_clock(sim.unix_nanos());
            fs.write_all(path, text.as_bytes()).map_err(|e| format!("{path}: {e}"))
        };
        install(&format!("{HOME}/.kube/config"), &kubeconfig())?;
        crate::pki::install(fs)?;
        install(SERVICE_ACCOUNT_KEY, jwt::DEFAULT_PRIVATE_KEY)?;
        install(SERVICE_ACCOUNT_PUBLIC_KEY, jwt::DEFAULT_PUBLIC_KEY)?;
        install(TOKEN_FILE, &format!("{ADMIN_TOKEN},admin,admin,system:masters\n"))?;
        if let Some(text) = &config.encryption {
            install(&instance.encryption_config(), text)?;
        }
        if !restored {
            install(&instance.manifest(), &manifest(instance, config, etcd_urls))?;
        }
        let (sim, fs, process) = (sim.clone(), fs.clone(), sim.process(&instance.name()));
        let program = ApiServerProgram { sim, fs, instance, process, is_passive, server: Rc::default() };
        let spec = PodSpec {
            process: instance.name(),
            host: instance.host(),
            manifest: instance.manifest(),
            log: instance.log(),
            profile: config.profile,
        };
        let pod = StaticPod::new(&program.sim, &program.fs, spec, program.clone());
        if !pod.has_manifest() {
            pod.crash();
        }
        // A saved cluster must open even if its manifest is invalid, so that the user can repair it.
        match pod.start() {
            Err(error) if !restored => Err(format!("{}: {error}", instance.name())),
            _ => Ok(ApiServerSupervisor { program, pod }),
        }
    }

    /// Returns the static Pod, which starts and stops the server.
    pub fn pod(&self) -> &Rc<StaticPod> {
        &self.pod
    }

    /// Returns the flags in the manifest, or the reason why the server cannot start with it.
    pub fn flags(&self) -> Result<Flags, StartError> {
        Flags::parse(&self.pod.container().map_err(StartError::Usage)?.args)
    }

    /// Returns the server's name, address and files.
    pub fn instance(&self) -> ApiServerInstance {
        self.program.instance
    }

    /// Reports whether the server is running with a provider that needs the KMS plugin.
    pub fn uses_kms(&self) -> bool {
        self.with_server(|server| kms_socket(&server.encryption_config())).flatten().is_some()
    }

    /// The server's process.
    pub fn process(&self) -> &Process {
        &self.program.process
    }

    /// Calls `f` with the server, or returns `None` if it is not running.
    pub fn with_server<T>(&self, f: impl FnOnce(&ApiServer) -> T) -> Option<T> {
        self.program.server.borrow().as_deref().map(f)
    }

    /// Returns the path of the EncryptionConfiguration in the manifest, even an invalid one, or else
    /// the default. It is a path in the container.
    pub fn encryption_config(&self) -> String {
        let ApiServerProgram { fs, instance, .. } = &self.program;
        let text = fs.read(&instance.manifest()).unwrap_or_default();
        let text = String::from_utf8_lossy(&text);
        let named =
            text.lines().rev().find_map(|line| line.trim().strip_prefix(ENCRYPTION_FLAG)?.split(' ').next());
        // Its directory must be one that can be mounted.
        let named = named.filter(|path| path.starts_with('/') && path[1..].contains('/'));
        named.map_or_else(|| instance.encryption_config(), str::to_owned)
    }

    /// Enables encryption at rest with `config`, or disables it, by editing the manifest's flags and adding the volumes
    /// that it lacks. Fails if the manifest is missing or has no flags.
    pub fn set_encryption(&self, config: Option<&str>) -> Result<(), String> {
        let ApiServerProgram { sim, fs, instance, .. } = &self.program;
        let (manifest, file) = (instance.manifest(), self.encryption_config());
        let text = fs.read(&manifest).map_err(|e| format!("{manifest}: {e}"))?;
        let mut text = String::from_utf8_lossy(&text).into_owned();
        let mut container = self.pod.container().unwrap_or_default();
        for (name, path, directory) in encryption_volumes(&file, config) {
            if container.is_unmounted(path) {
                add_volume(&mut container.pod, name, directory);
                text = apimachinery::yaml::from_json(&container.pod);
            }
        }
        let mut lines: Vec<String> = text
            .lines()
            .filter(|l| !l.trim_start().starts_with(ENCRYPTION_FLAG))
            .map(str::to_owned)
            .collect();
        fs.set_clock(sim.unix_nanos());
        if let Some(config) = config {
            fs.write_all(&self.pod.host_path(&file), config.as_bytes())
                .map_err(|e| format!("{file}: {e}"))?;
            let is_flag = |l: &String| l.trim_start().starts_with("- --");
            let at = lines.iter().rposition(is_flag).ok_or_else(|| format!("{manifest}: no flags"))?;
            let indent: String = lines[at].chars().take_while(|c| *c == ' ').collect();
            lines.insert(at + 1, format!("{indent}{ENCRYPTION_FLAG}{file}"));
        }
        let text = lines.join("\n") + "\n";
        fs.write_all(&manifest, text.as_bytes()).map_err(|e| format!("{manifest}: {e}"))
    }
}
