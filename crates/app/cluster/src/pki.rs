//! Writes etcd's certificates to the paths that kubeadm and minikube use.

use bytes::Bytes;
use sha2::{Digest, Sha256};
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

/// The fixtures of earlier versions, which were never verified: the first 8 bytes of each file's SHA-256 digest, and
/// its replacement.
const OUTDATED: [(u64, &str); 9] = [
    (0x2aec_5f81_85ce_1bb3, "ca.crt"),
    (0x9adb_fd14_0a0b_2786, "server.crt"),
    (0x0ca1_f07b_ee9c_40bf, "server.key"),
    (0x11ef_d0db_7f55_4ae9, "peer.crt"),
    (0x99b0_e599_7013_fd39, "peer.key"),
    (0x7776_a7ec_3359_4ddb, "healthcheck-client.crt"),
    (0xaac9_79b4_0d82_82c3, "healthcheck-client.key"),
    (0xfd1a_7722_7f1f_0113, "apiserver-etcd-client.crt"),
    (0x7941_a569_33c9_a359, "apiserver-etcd-client.key"),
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

/// Replaces the outdated fixtures among a saved cluster's files, including the copies that the user made.
pub(crate) fn migrate(mut files: Vec<(String, Vec<Bytes>)>) -> Vec<(String, Vec<Bytes>)> {
    for content in
        files.iter_mut().flat_map(|(_, parts)| parts).filter(|content| content.starts_with(b"-----BEGIN "))
    {
        let digest = Sha256::digest(&content);
        let outdated = OUTDATED.iter().find(|(prefix, _)| digest.starts_with(&prefix.to_be_bytes()));
        if let Some(current) = outdated.and_then(|(_, name)| tls::fixtures::file(name)) {
            *content = current;
        }
    }
    files
}
