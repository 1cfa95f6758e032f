//! What stands on top of etcd in a kube world: the API server, run from its static Pod manifest.
//!
//! A kubelet runs what lies in `/etc/kubernetes/manifests`. Here that is one file, [`MANIFEST`], in the terminals' file
//! system: saving it ends the API server and starts it again with the flags in it, removing it ends the API server. A
//! manifest that cannot be read, or flags that the server refuses, leave no server running, as in life; the reason is
//! appended to [`APISERVER_LOG`].

use apimachinery::json::Json;
use apimachinery::klog;
use apiserver::{ApiServer, Files, Flags, StartError};
use protocol::Config;
use shell::Fs;
use sim::{Duration, Process, Sim};
use std::cell::RefCell;
use std::rc::Rc;

/// The API server's static Pod.
pub const MANIFEST: &str = "/etc/kubernetes/manifests/kube-apiserver.yaml";
/// The configuration of encryption at rest, if there is one.
pub const ENCRYPTION_CONFIG: &str = "/etc/kubernetes/enc/encryption.yaml";
/// What the API server says at its start: why it ends at once, and flags that change nothing here.
pub const APISERVER_LOG: &str = "/var/log/kube-apiserver.log";
/// Tokens and their users.
const TOKENS: &str = "/etc/kubernetes/pki/tokens.csv";
/// The administrator's folder, which holds the kubeconfig.
const HOME: &str = "/root";
/// The administrator's token.
const TOKEN: &str = "etcdscope-admin";
/// The time a kubelet gives an editor to finish writing.
const SETTLE: Duration = Duration::from_millis(100);

/// The terminals' files, as the API server reads them.
struct Disk(Fs);

impl Files for Disk {
    fn read(&self, path: &str) -> Option<Vec<u8>> {
        self.0.read(path).ok().map(|b| b.to_vec())
    }
}

/// The API server and what keeps it running. Clones are handles to the same one.
#[derive(Clone)]
pub struct ApiServerSupervisor {
    sim: Sim,
    fs: Fs,
    process: Process,
    server: Rc<RefCell<Option<Rc<ApiServer>>>>,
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
    token: {TOKEN}
"
    )
}

fn manifest(config: &Config, etcd: &[String]) -> String {
    let mut flags = vec![
        "--advertise-address=192.168.0.10".to_owned(),
        "--bind-address=127.0.0.1".to_owned(),
        "--secure-port=6443".to_owned(),
        format!("--etcd-servers={}", etcd.join(",")),
        "--authorization-mode=Node,RBAC".to_owned(),
        "--allow-privileged=true".to_owned(),
        "--service-account-issuer=https://kubernetes.default.svc".to_owned(),
        format!("--token-auth-file={TOKENS}"),
        "--service-cluster-ip-range=10.96.0.0/12".to_owned(),
    ];
    if config.encryption.is_some() {
        flags.push(format!("--encryption-provider-config={ENCRYPTION_CONFIG}"));
    }
    flags.extend(config.apiserver_flags.split_whitespace().map(str::to_owned));
    let mut text = String::from(
        "apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver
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

/// The flags in a static Pod: its first container's command without the program, then its arguments.
fn flags_of(text: &[u8]) -> Result<Vec<String>, String> {
    let pod = apimachinery::yaml::to_json(text).map_err(|e| format!("{MANIFEST}: {}", e.converting()))?;
    let container = pod
        .at("spec.containers[0]")
        .ok_or_else(|| format!("{MANIFEST}: couldn't parse as pod(no containers): it has nothing to run"))?;
    let words = |key: &str| -> Vec<String> {
        container.items_at(key).iter().filter_map(Json::as_str).map(str::to_owned).collect()
    };
    Ok(words("command").into_iter().skip(1).chain(words("args")).collect())
}

impl ApiServerSupervisor {
    /// Writes the files of a fresh machine, unless they are there, and starts the server from its manifest.
    pub fn install(
        sim: &Sim,
        fs: &Fs,
        config: &Config,
        etcd: &[String],
    ) -> Result<ApiServerSupervisor, String> {
        let lay = |path: &str, text: &str| -> Result<(), String> {
            if fs.stat(path).is_ok() {
                return Ok(());
            }
            fs.set_clock(sim.unix_nanos());
            fs.write_all(path, text.as_bytes()).map_err(|e| format!("{path}: {e}"))
        };
        lay(&format!("{HOME}/.kube/config"), &kubeconfig())?;
        crate::pki::lay(fs)?;
        lay(TOKENS, &format!("{TOKEN},admin,admin,system:masters\n"))?;
        if let Some(text) = &config.encryption {
            lay(ENCRYPTION_CONFIG, text)?;
        }
        let fresh = fs.stat(MANIFEST).is_err();
        lay(MANIFEST, &manifest(config, etcd))?;
        let process = sim.process("kube-apiserver");
        let supervisor =
            ApiServerSupervisor { sim: sim.clone(), fs: fs.clone(), process, server: Rc::default() };
        // Nobody could have changed a fresh machine's manifest: what is wrong was asked for.
        supervisor
            .start()
            .or_else(|why| if fresh { Err(format!("kube-apiserver: {why}")) } else { Ok(()) })?;
        let p = supervisor.clone();
        sim.process("kubelet").spawn(async move { p.watch_manifest().await });
        Ok(supervisor)
    }

    /// Ends the server and starts it again whenever its manifest is saved.
    async fn watch_manifest(&self) {
        let stamp = || self.fs.stat(MANIFEST).ok().map(|s| (s.mtime, s.size));
        let (mut last, mut seen) = (stamp(), self.fs.changes());
        loop {
            self.fs.changed(seen).await;
            seen = self.fs.changes();
            if stamp() == last {
                continue;
            }
            self.sim.sleep(SETTLE).await;
            (last, seen) = (stamp(), self.fs.changes());
            self.stop();
            if last.is_some() {
                let _ = self.start(); // the log says why not
            }
        }
    }

    /// Starts the server as its manifest says; a server that runs already goes on.
    ///
    /// # Errors
    /// Why it ended at once; [`APISERVER_LOG`] has it too.
    pub fn start(&self) -> Result<(), String> {
        if self.server.borrow().is_some() && self.process.alive() {
            return Ok(());
        }
        match self.try_start() {
            Ok(s) => {
                *self.server.borrow_mut() = Some(s);
                Ok(())
            }
            Err(why) => {
                self.process.crash();
                self.log(&match &why {
                    StartError::Usage(text) => format!("Error: {text}"),
                    StartError::Failed(text) => {
                        let text = format!("\"command failed\" err={}", klog::value(text));
                        klog::line('E', self.sim.unix_nanos(), "run.go:72", &text)
                    }
                });
                Err(why.to_string())
            }
        }
    }

    fn log(&self, line: &str) {
        let mut log = self.fs.read(APISERVER_LOG).map(|b| b.to_vec()).unwrap_or_default();
        log.extend_from_slice(line.as_bytes());
        log.push(b'\n');
        self.fs.set_clock(self.sim.unix_nanos());
        // A full or read-only place for the log changes nothing for the server.
        let _ = self.fs.write_all(APISERVER_LOG, &log);
    }

    fn try_start(&self) -> Result<Rc<ApiServer>, StartError> {
        let text = self.fs.read(MANIFEST).map_err(|e| StartError::Usage(format!("{MANIFEST}: {e}")))?;
        let flags = Flags::parse(&flags_of(&text).map_err(StartError::Usage)?)?;
        flags.not_modelled.iter().for_each(|name| self.log(&format!("not modelled here: --{name}")));
        self.process.restart();
        let files = Disk(self.fs.clone());
        ApiServer::start(&self.sim, self.process.clone(), flags, &files)
    }

    /// Ends the server in order.
    pub fn stop(&self) {
        self.server.borrow_mut().take();
        self.process.stop();
    }

    /// Kills the server. Its kubelet would start it again after a while; here that is up to the person.
    pub fn crash(&self) {
        self.server.borrow_mut().take();
        self.process.crash();
    }

    /// The server's process.
    pub fn process(&self) -> &Process {
        &self.process
    }

    /// Looks at the running server; `None` while there is none.
    pub fn with_server<T>(&self, f: impl FnOnce(&ApiServer) -> T) -> Option<T> {
        self.server.borrow().as_deref().map(f)
    }

    /// Turns encryption at rest on with this configuration, or off, by saving [`ENCRYPTION_CONFIG`] and [`MANIFEST`].
    ///
    /// # Errors
    /// A manifest that is not there.
    pub fn set_encryption(&self, config: Option<&str>) -> Result<(), String> {
        let flag = "--encryption-provider-config=";
        let text = self.fs.read(MANIFEST).map_err(|e| format!("{MANIFEST}: {e}"))?;
        let text = String::from_utf8_lossy(&text).into_owned();
        let mut lines: Vec<String> = text
            .lines()
            .filter(|l| !l.trim_start().starts_with(&format!("- {flag}")))
            .map(str::to_owned)
            .collect();
        self.fs.set_clock(self.sim.unix_nanos());
        if let Some(config) = config {
            self.fs
                .write_all(ENCRYPTION_CONFIG, config.as_bytes())
                .map_err(|e| format!("{ENCRYPTION_CONFIG}: {e}"))?;
            let is_flag = |l: &String| l.trim_start().starts_with("- --");
            let at = lines.iter().rposition(is_flag).ok_or_else(|| format!("{MANIFEST}: no flags"))?;
            let indent: String = lines[at].chars().take_while(|c| *c == ' ').collect();
            lines.insert(at + 1, format!("{indent}- {flag}{ENCRYPTION_CONFIG}"));
        }
        let text = lines.join("\n") + "\n";
        self.fs.write_all(MANIFEST, text.as_bytes()).map_err(|e| format!("{MANIFEST}: {e}"))
    }
}
