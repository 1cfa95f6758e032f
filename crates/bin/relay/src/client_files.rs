//! The files with which clients connect: a kubeconfig, etcdctl's environment, and the certificates.

use crate::Error;
use crate::pki::Credentials;
use crate::private_file::{self, Existing};
use base64::prelude::{BASE64_STANDARD, Engine};
use protocol::external::ADMIN_TOKEN;
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};

/// Identifies our files. It is also the kubeconfig's user name, because `kubectl config` removes comments.
const MARKER: &str = "etcdscope-generated";

/// The file that is locked while a relay uses the directory. It stays there afterwards.
pub const LOCK: &str = ".etcdscope.lock";

/// Where clients connect. Paths are absolute.
#[derive(serde::Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Addresses {
    /// The kubeconfig for the first API server; `None` if only etcd runs.
    pub kubeconfig: Option<PathBuf>,
    /// A shell script that points etcdctl at the first member.
    pub etcd_env: PathBuf,
    /// The URL of each API server.
    pub apiservers: Vec<String>,
    /// The URL of each member.
    pub members: Vec<String>,
    /// The link that runs the cluster in a browser, with its token.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub page: Option<String>,
}

impl Addresses {
    pub(crate) fn new(dir: &Path, apiservers: Vec<String>, members: Vec<String>) -> Addresses {
        let kubeconfig = apiservers.first().map(|_| dir.join("kubeconfig"));
        Addresses { kubeconfig, etcd_env: dir.join("etcd.env"), apiservers, members, page: None }
    }

    /// Returns a shell command that points kubectl and etcdctl at the cluster.
    pub fn setup_command(&self) -> String {
        let kube = self
            .kubeconfig
            .as_ref()
            .map(|path| format!("export KUBECONFIG={}; ", quote(&path.to_string_lossy())));
        format!("{}. {}", kube.unwrap_or_default(), quote(&self.etcd_env.to_string_lossy()))
    }
}

/// Creates and locks the directory, unless another user controls it. Returns its absolute path and the lock.
pub fn lock(dir: &Path) -> io::Result<(PathBuf, File)> {
    let dir = std::path::absolute(dir)?;
    dir.to_str().ok_or_else(|| io::Error::other("the path is not UTF-8"))?;
    let mut builder = std::fs::DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.recursive(true).create(&dir)?;
    #[cfg(unix)]
    crate::trusted_dir::check(&dir)?;
    let path = dir.join(LOCK);
    if path.symlink_metadata().is_ok_and(|entry| !entry.is_file()) {
        return Err(io::Error::other(format!("{LOCK} in it is not a regular file; remove it")));
    }
    let file = private_file::open(&path, Existing::Keep)?;
    private_file::lock(&file).map(|()| (dir, file))
}

/// Writes the files, unless one of them would replace a file of the user's.
pub fn write(
    dir: &Path,
    addresses: &Addresses,
    credentials: &Credentials,
    plaintext: bool,
) -> Result<(), Error> {
    let mut env = export("ETCDCTL_ENDPOINTS", addresses.members.first().map_or("", String::as_str));
    let mut files = Vec::new();
    for (variable, name, pem) in [
        ("ETCDCTL_CACERT", "ca.crt", &credentials.authority),
        ("ETCDCTL_CERT", "client.crt", &credentials.certificate),
        ("ETCDCTL_KEY", "client.key", &credentials.key),
    ] {
        if !plaintext {
            env += &export(variable, &dir.join(name).to_string_lossy());
        }
        files.push((dir.join(name), pem.clone()));
    }
    files.push((addresses.etcd_env.clone(), env));
    files.extend(
        addresses
            .kubeconfig
            .clone()
            .zip(addresses.apiservers.first().map(|url| kubeconfig(url, credentials))),
    );
    for (path, text) in &files {
        private_file::check_replaceable(path, MARKER)
            .and_then(|()| check_nothing_added(path, text))
            .map_err(|error| Error::File(path.clone(), error))?;
    }
    for (path, text) in files {
        let text = format!("# {MARKER}: this file is replaced at each start.\n{text}");
        private_file::replace(&path, MARKER, text.as_bytes()).map_err(|error| Error::File(path, error))?;
    }
    Ok(())
}

/// The starts of the lines that can be lost: what differs between starts, and what `kubectl config` adds when it
/// selects a namespace.
const DISPOSABLE: [&str; 11] = [
    "# etcdscope-generated:",
    "export ETCDCTL_ENDPOINTS=",
    "export ETCDCTL_CACERT=",
    "export ETCDCTL_CERT=",
    "export ETCDCTL_KEY=",
    "server:",
    "certificate-authority-data:",
    "client-certificate-data:",
    "client-key-data:",
    "namespace:",
    "preferences: {}",
];

/// Fails if replacing a kubeconfig or `etcd.env` with `new` would lose a line that someone has added, such as the name
/// of another user or a password. kubectl reorders and indents lines, so neither counts.
fn check_nothing_added(path: &Path, new: &str) -> io::Result<()> {
    fn unindented(text: &str) -> impl Iterator<Item = &str> {
        text.lines().map(|line| line.trim_start_matches([' ', '-']))
    }
    if new.starts_with("-----BEGIN") || !path.exists() {
        return Ok(());
    }
    let is_disposable =
        |line: &str| line.is_empty() || DISPOSABLE.iter().any(|start| line.starts_with(start));
    let old = std::fs::read_to_string(path)?;
    match unindented(&old).position(|line| !is_disposable(line) && !unindented(new).any(|own| own == line)) {
        None => Ok(()),
        Some(index) => Err(io::Error::other(format!(
            "line {} was added or changed, and a new start would lose it; move or delete the file",
            index + 1
        ))),
    }
}

fn export(variable: &str, value: &str) -> String {
    format!("export {variable}={}\n", quote(value))
}

fn quote(value: &str) -> String {
    format!("'{}'", value.replace('\'', r"'\''"))
}

/// The certificate opens the port, and the token identifies the user inside the cluster.
fn kubeconfig(url: &str, Credentials { authority, certificate, key }: &Credentials) -> String {
    let [authority, certificate, key] = [authority, certificate, key].map(|pem| BASE64_STANDARD.encode(pem));
    format!(
        "apiVersion: v1
kind: Config
clusters:
- name: etcdscope
  cluster:
    certificate-authority-data: {authority}
    server: {url}
contexts:
- name: etcdscope
  context:
    cluster: etcdscope
    user: {MARKER}
current-context: etcdscope
users:
- name: {MARKER}
  user:
    client-certificate-data: {certificate}
    client-key-data: {key}
    token: {ADMIN_TOKEN}
"
    )
}
