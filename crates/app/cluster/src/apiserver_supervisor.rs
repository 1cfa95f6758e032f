//! Runs kube-apiserver from its static Pod manifest, as a kubelet does.
//!
//! Saving the manifest restarts the server with the flags in it, and removing the file stops the server. An
//! invalid manifest or flag leaves the server down, with the reason in its log.

use crate::apiserver_instance::{ApiServerInstance, PORT};
use apimachinery::json::Json;
use apimachinery::klog;
use apiserver::{ApiServer, Files, Flags, StartError, UnmodelledSetting};
use kube_client::jwt;
use protocol::Config;
use shell::Fs;
use sim::{Duration, Process, Sim};
use std::cell::RefCell;
use std::rc::Rc;

const TOKEN_FILE: &str = "/etc/kubernetes/pki/tokens.csv";
/// Path of the key that signs ServiceAccount tokens.
pub(crate) const SERVICE_ACCOUNT_KEY: &str = "/etc/kubernetes/pki/sa.key";
const SERVICE_ACCOUNT_PUBLIC_KEY: &str = "/etc/kubernetes/pki/sa.pub";
const HOME: &str = "/root";
const ADMIN_TOKEN: &str = "etcdscope-admin";
/// Delay between a change to the manifest and the restart, so that the writer can finish.
const RESTART_DELAY: Duration = Duration::from_millis(100);

/// Gives the API server access to the terminals' file system.
struct Disk {
    sim: Sim,
    fs: Fs,
    instance: ApiServerInstance,
}

impl Files for Disk {
    fn read(&self, path: &str) -> Option<Vec<u8>> {
        self.fs.read(path).ok().map(|b| b.to_vec())
    }

    fn log(&self, line: &str) {
        let path = self.instance.log();
        let mut log = self.read(&path).unwrap_or_default();
        log.extend_from_slice(line.as_bytes());
        log.push(b'\n');
        self.fs.set_clock(self.sim.unix_nanos());
        // A failure to log does not affect the server.
        let _ = self.fs.write_all(&path, &log);
    }

    fn hostname(&self) -> String {
        self.instance.hostname()
    }
}

type WarningHandler = Box<dyn Fn(&UnmodelledSetting)>;

/// Starts, stops and restarts one API server. Clones share the same server.
#[derive(Clone)]
pub struct ApiServerSupervisor {
    sim: Sim,
    fs: Fs,
    instance: ApiServerInstance,
    process: Process,
    server: Rc<RefCell<Option<Rc<ApiServer>>>>,
    /// The log line of the last start, if it failed.
    start_error: Rc<RefCell<Option<String>>>,
    /// The settings of the last valid manifest that are not modelled.
    not_modelled: Rc<RefCell<Vec<UnmodelledSetting>>>,
    on_not_modelled: Rc<RefCell<Option<WarningHandler>>>,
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

fn manifest(instance: ApiServerInstance, config: &Config, etcd: &[String]) -> String {
    let mut flags = vec![
        format!("--advertise-address={}", instance.advertise_address()),
        format!("--bind-address={}", instance.bind_address()),
        format!("--secure-port={PORT}"),
        format!("--etcd-servers={}", etcd.join(",")),
        "--authorization-mode=Node,RBAC".to_owned(),
        "--allow-privileged=true".to_owned(),
        "--service-account-issuer=https://kubernetes.default.svc".to_owned(),
        format!("--service-account-key-file={SERVICE_ACCOUNT_PUBLIC_KEY}"),
        format!("--service-account-signing-key-file={SERVICE_ACCOUNT_KEY}"),
        format!("--token-auth-file={TOKEN_FILE}"),
        "--service-cluster-ip-range=10.96.0.0/12".to_owned(),
    ];
    if config.encryption.is_some() {
        flags.push(format!("--encryption-provider-config={}", instance.encryption_config()));
    }
    flags.extend(config.apiserver_flags.split_whitespace().map(str::to_owned));
    let name = instance.name();
    let mut text = format!(
        "apiVersion: v1
kind: Pod
metadata:
  name: {name}
  namespace: kube-system
spec:
  containers:
  - name: kube-apiserver
    image: registry.k8s.io/kube-apiserver:v1.36.2
    command:
    - kube-apiserver
",
    );
    for f in flags {
        text.push_str("    - ");
        text.push_str(&f);
        text.push('\n');
    }
    text.push_str("  hostNetwork: true\n");
    text
}

/// Returns the command-line arguments of a static Pod's first container.
fn flags_of(path: &str, text: &[u8]) -> Result<Vec<String>, String> {
    let pod = apimachinery::yaml::to_json(text).map_err(|e| format!("{path}: {}", e.converting()))?;
    let container = pod
        .at("spec.containers[0]")
        .ok_or_else(|| format!("{path}: couldn't parse as pod(no containers): it has nothing to run"))?;
    let words = |key: &str| -> Vec<String> {
        container.items_at(key).iter().filter_map(Json::as_str).map(str::to_owned).collect()
    };
    Ok(words("command").into_iter().skip(1).chain(words("args")).collect())
}

impl ApiServerSupervisor {
    /// Writes the configuration files that do not exist yet and starts the server. `etcd` lists the client
    /// URLs. If the server is `restored` from a saved cluster, a manifest that the user removed stays removed.
    pub fn install(
        sim: &Sim,
        fs: &Fs,
        instance: ApiServerInstance,
        config: &Config,
        etcd: &[String],
        restored: bool,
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
            install(&instance.manifest(), &manifest(instance, config, etcd))?;
        }
        let process = sim.process(&instance.name());
        let supervisor = ApiServerSupervisor {
            sim: sim.clone(),
            fs: fs.clone(),
            instance,
            process,
            server: Rc::default(),
            start_error: Rc::default(),
            not_modelled: Rc::default(),
            on_not_modelled: Rc::default(),
        };
        if fs.stat(&instance.manifest()).is_ok() {
            // A saved cluster must open even if its manifest is invalid, so that the user can repair it.
            supervisor.start().or_else(|error| {
                if restored { Ok(()) } else { Err(format!("{}: {error}", instance.name())) }
            })?;
        }
        let p = supervisor.clone();
        sim.process("kubelet").spawn(async move { p.watch_manifest().await });
        Ok(supervisor)
    }

    /// Restarts the server whenever its manifest changes.
    async fn watch_manifest(&self) {
        let path = self.instance.manifest();
        let stamp = || self.fs.stat(&path).ok().map(|s| (s.mtime, s.size));
        let (mut last, mut seen) = (stamp(), self.fs.changes());
        loop {
            self.fs.changed(seen).await;
            seen = self.fs.changes();
            if stamp() == last {
                continue;
            }
            self.sim.sleep(RESTART_DELAY).await;
            (last, seen) = (stamp(), self.fs.changes());
            self.stop();
            if last.is_some() {
                let _ = self.start(); // the error is logged
            }
        }
    }

    /// Starts the server unless it is running. A startup error is also appended to its log.
    pub fn start(&self) -> Result<(), String> {
        if self.server.borrow().is_some() && self.process.alive() {
            return Ok(());
        }
        self.start_error.take();
        match self.try_start() {
            Ok(s) => {
                *self.server.borrow_mut() = Some(s);
                Ok(())
            }
            Err(error) => {
                self.process.crash();
                let line = match &error {
                    StartError::Usage(text) => format!("Error: {text}"),
                    StartError::Failed(text) => {
                        let text = format!("\"command failed\" err={}", klog::value(text));
                        klog::line('E', self.sim.unix_nanos(), "run.go:72", &text)
                    }
                };
                self.disk().log(&line);
                self.start_error.replace(Some(line));
                Err(error.to_string())
            }
        }
    }

    /// Returns the logged error if the server is down because it failed to start.
    pub fn start_error(&self) -> Option<String> {
        self.start_error.borrow().clone()
    }

    fn disk(&self) -> Disk {
        Disk { sim: self.sim.clone(), fs: self.fs.clone(), instance: self.instance }
    }

    /// Returns the flags in the manifest, or the reason why the server cannot start with it.
    pub fn flags(&self) -> Result<Flags, StartError> {
        let path = self.instance.manifest();
        let text = self.fs.read(&path).map_err(|e| StartError::Usage(format!("{path}: {e}")))?;
        Flags::parse(&flags_of(&path, &text).map_err(StartError::Usage)?)
    }

    fn try_start(&self) -> Result<Rc<ApiServer>, StartError> {
        let flags = self.flags()?;
        self.report(&flags);
        self.process.restart();
        ApiServer::start(&self.sim, self.process.clone(), flags, Rc::new(self.disk()))
    }

    /// Logs the warnings for `flags`, and passes the newly added unmodelled settings to the handler.
    fn report(&self, flags: &Flags) {
        flags.warnings.iter().for_each(|warning| self.disk().log(warning));
        let previous = self.not_modelled.replace(flags.not_modelled.clone());
        for setting in &flags.not_modelled {
            self.disk().log(&format!("not modelled here: {setting}"));
            if let Some(handler) =
                self.on_not_modelled.borrow().as_ref().filter(|_| !previous.contains(setting))
            {
                handler(setting);
            }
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

    /// Shuts the server down gracefully.
    pub fn stop(&self) {
        self.server.borrow_mut().take();
        self.start_error.take();
        self.process.stop();
    }

    /// Kills the server. Unlike a real kubelet, the supervisor does not restart it.
    pub fn crash(&self) {
        self.server.borrow_mut().take();
        self.process.crash();
    }

    /// Returns the server's name, address and files.
    pub fn instance(&self) -> ApiServerInstance {
        self.instance
    }

    /// The server's process.
    pub fn process(&self) -> &Process {
        &self.process
    }

    /// Calls `f` with the server, or returns `None` if it is not running.
    pub fn with_server<T>(&self, f: impl FnOnce(&ApiServer) -> T) -> Option<T> {
        self.server.borrow().as_deref().map(f)
    }

    /// Enables encryption at rest with `config`, or disables it, by editing the manifest. Fails if the
    /// manifest is missing or has no flags.
    pub fn set_encryption(&self, config: Option<&str>) -> Result<(), String> {
        let flag = "--encryption-provider-config=";
        let (manifest, file) = (self.instance.manifest(), self.instance.encryption_config());
        let text = self.fs.read(&manifest).map_err(|e| format!("{manifest}: {e}"))?;
        let text = String::from_utf8_lossy(&text).into_owned();
        let mut lines: Vec<String> = text
            .lines()
            .filter(|l| !l.trim_start().starts_with(&format!("- {flag}")))
            .map(str::to_owned)
            .collect();
        self.fs.set_clock(self.sim.unix_nanos());
        if let Some(config) = config {
            self.fs.write_all(&file, config.as_bytes()).map_err(|e| format!("{file}: {e}"))?;
            let is_flag = |l: &String| l.trim_start().starts_with("- --");
            let at = lines.iter().rposition(is_flag).ok_or_else(|| format!("{manifest}: no flags"))?;
            let indent: String = lines[at].chars().take_while(|c| *c == ' ').collect();
            lines.insert(at + 1, format!("{indent}- {flag}{file}"));
        }
        let text = lines.join("\n") + "\n";
        self.fs.write_all(&manifest, text.as_bytes()).map_err(|e| format!("{manifest}: {e}"))
    }
}
