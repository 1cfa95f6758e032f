//! The certificates and keys of a new cluster. `data/generate.sh` creates them, because generating RSA keys would slow
//! the start down. They are valid from 2025 to 2125, and are not secrets.
//!
//! | Files | Issuer | Use |
//! |---|---|---|
//! | `ca.crt` | itself | etcd's CA |
//! | `server.*`, `peer.*` | `ca.crt` | Members m1 to m6, also as etcd1 to etcd6, localhost and their addresses |
//! | `healthcheck-client.*`, `apiserver-etcd-client.*` | `ca.crt` | Clients |
//! | `expired.crt` | `ca.crt` | Like `server.crt` and with its key, but valid only in 2024 |
//! | `server-only.crt` | `ca.crt` | Like `server.crt` and with its key, but not valid for clients |
//! | `front-proxy-ca.crt` | itself | A CA that etcd does not trust |
//! | `front-proxy-client.*` | `front-proxy-ca.crt` | A client |

use crate::{ClientConfig, ReadFile, ServerConfig, TlsInfo};
use bytes::Bytes;
use std::rc::Rc;

macro_rules! files {
    ($($name:literal),*) => { [$(($name, include_str!(concat!("../data/", $name)))),*] };
}

/// The name and PEM text of each file.
pub static FILES: [(&str, &str); 14] = files![
    "ca.crt",
    "server.crt",
    "server.key",
    "peer.crt",
    "peer.key",
    "healthcheck-client.crt",
    "healthcheck-client.key",
    "apiserver-etcd-client.crt",
    "apiserver-etcd-client.key",
    "expired.crt",
    "server-only.crt",
    "front-proxy-ca.crt",
    "front-proxy-client.crt",
    "front-proxy-client.key"
];

/// Returns the file called `name`.
pub fn file(name: &str) -> Option<Bytes> {
    FILES.iter().find(|file| file.0 == name).map(|file| Bytes::from_static(file.1.as_bytes()))
}

/// Returns a file system that consists of [`FILES`].
pub fn reader() -> ReadFile {
    Rc::new(file)
}

/// Returns the flags that select `ca.crt`, `NAME.crt` and `NAME.key`.
pub fn info(name: &str) -> TlsInfo {
    TlsInfo {
        cert_file: format!("{name}.crt"),
        key_file: format!("{name}.key"),
        trusted_ca_file: "ca.crt".to_owned(),
        ..TlsInfo::default()
    }
}

/// Returns the configuration of a client that trusts etcd's CA and presents `healthcheck-client.crt`.
pub fn client_config() -> ClientConfig {
    info("healthcheck-client").client_config(&reader()).expect("the fixtures are valid")
}

/// Returns the configuration of a server that presents `server.crt` and requires a certificate from etcd's CA.
pub fn server_config() -> ServerConfig {
    info("server").server_config(&reader()).expect("the fixtures are valid")
}
