//! Writes etcd's certificates to the paths that kubeadm and minikube use.

use shell::Fs;

const DIRECTORIES: [&str; 2] = ["/etc/kubernetes/pki", "/var/lib/minikube/certs"];

/// The [`tls::fixtures`] to install, by their path in each directory.
const FILES: [&str; 12] = [
    "etcd/ca.crt",
    "etcd/server.crt",
    "etcd/server.key",
    "etcd/peer.crt",
    "etcd/peer.key",
    "etcd/healthcheck-client.crt",
    "etcd/healthcheck-client.key",
    "apiserver-etcd-client.crt",
    "apiserver-etcd-client.key",
    "front-proxy-ca.crt",
    "front-proxy-client.crt",
    "front-proxy-client.key",
];

/// A self-signed certificate for example.com and its key, placed in the home directory for `kubectl create secret tls`.
pub(crate) const SAMPLE_TLS_PAIR: [(&str, &str); 2] =
    [("tls.crt", include_str!("../data/pki/tls.crt")), ("tls.key", include_str!("../data/pki/tls.key"))];

/// Writes the certificates and keys that do not exist yet. The error names the file that could not be written.
pub fn install(fs: &Fs) -> Result<(), String> {
    for directory in DIRECTORIES {
        for file in FILES {
            let path = format!("{directory}/{file}");
            if fs.lstat(&path).is_err() {
                let text =
                    tls::fixtures::file(file.trim_start_matches("etcd/")).expect("every file is a fixture");
                fs.write_all(&path, &text).map_err(|e| format!("{path}: {e}"))?;
            }
        }
    }
    Ok(())
}
