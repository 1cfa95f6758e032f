//! The certificates of etcd, where kubeadm and minikube keep them. `etcdctl` is given them by flags or variables.
//!
//! They are real ones, made once for this world; the authority's key was not kept.

use shell::Fs;

/// Folders that hold them.
const FOLDERS: [&str; 2] = ["/etc/kubernetes/pki/etcd", "/var/lib/minikube/certs/etcd"];

macro_rules! files {
    ($($name:literal),*) => { [$(($name, include_str!(concat!("../data/pki/", $name)))),*] };
}

/// A self-signed certificate for example.com and its key, placed in the home directory for `kubectl create secret tls`.
pub(crate) const SAMPLE_TLS_PAIR: [(&str, &str); 2] = files!["tls.crt", "tls.key"];

const OF_ETCD: [(&str, &str); 7] = files![
    "ca.crt",
    "server.crt",
    "server.key",
    "peer.crt",
    "peer.key",
    "healthcheck-client.crt",
    "healthcheck-client.key"
];
const OF_THE_API_SERVER: [(&str, &str); 2] = files!["apiserver-etcd-client.crt", "apiserver-etcd-client.key"];

/// Writes them all.
///
/// # Errors
/// The file that could not be written, and why.
pub fn lay(fs: &Fs) -> Result<(), String> {
    for folder in FOLDERS {
        let above = folder.trim_end_matches("/etcd");
        let own = OF_ETCD.iter().map(|(name, text)| (format!("{folder}/{name}"), text));
        let api = OF_THE_API_SERVER.iter().map(|(name, text)| (format!("{above}/{name}"), text));
        for (path, text) in own.chain(api) {
            fs.write_all(&path, text.as_bytes()).map_err(|e| format!("{path}: {e}"))?;
        }
    }
    Ok(())
}
