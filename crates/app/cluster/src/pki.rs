//! etcd's certificates, at the paths that kubeadm and minikube use. They were generated once for this
//! project; the CA's private key was discarded.

use shell::Fs;

const DIRECTORIES: [&str; 2] = ["/etc/kubernetes/pki/etcd", "/var/lib/minikube/certs/etcd"];

macro_rules! files {
    ($($name:literal),*) => { [$(($name, include_str!(concat!("../data/pki/", $name)))),*] };
}

/// A self-signed certificate for example.com and its key, placed in the home directory for `kubectl create secret tls`.
pub(crate) const SAMPLE_TLS_PAIR: [(&str, &str); 2] = files!["tls.crt", "tls.key"];

const ETCD_FILES: [(&str, &str); 7] = files![
    "ca.crt",
    "server.crt",
    "server.key",
    "peer.crt",
    "peer.key",
    "healthcheck-client.crt",
    "healthcheck-client.key"
];
const APISERVER_FILES: [(&str, &str); 2] = files!["apiserver-etcd-client.crt", "apiserver-etcd-client.key"];

/// Writes the certificates and keys. The error names the file that could not be written.
pub fn install(fs: &Fs) -> Result<(), String> {
    for folder in DIRECTORIES {
        let parent = folder.trim_end_matches("/etcd");
        let own = ETCD_FILES.iter().map(|(name, text)| (format!("{folder}/{name}"), text));
        let api = APISERVER_FILES.iter().map(|(name, text)| (format!("{parent}/{name}"), text));
        for (path, text) in own.chain(api) {
            fs.write_all(&path, text.as_bytes()).map_err(|e| format!("{path}: {e}"))?;
        }
    }
    Ok(())
}
