//! The names, addresses and files of each API server.
//!
//! The servers share one machine. They use the same port on different loopback addresses:
//!
//! | index | process | URL | manifest | EncryptionConfiguration |
//! |---|---|---|---|---|
//! | 0 | `kube-apiserver` | `https://127.0.0.1:6443` | `kube-apiserver.yaml` | `encryption.yaml` |
//! | 1 | `kube-apiserver-2` | `https://127.0.0.2:6443` | `kube-apiserver-2.yaml` | `encryption-2.yaml` |
//!
//! Each is a separate process with its own watch cache and encryption keys, so two can disagree about the same etcd.
//! Queries therefore describe one server: the selected one or, for a request, the one that received it. Lesson goals
//! read through the first that is running.

pub(crate) const PORT: u16 = 6443;

/// One of the cluster's API servers, by its zero-based index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ApiServerInstance(pub usize);

impl ApiServerInstance {
    fn suffix(self) -> String {
        if self.0 == 0 { String::new() } else { format!("-{}", self.0 + 1) }
    }

    /// Returns the name of its process.
    pub fn name(self) -> String {
        format!("kube-apiserver{}", self.suffix())
    }

    /// Returns the name of its control plane host.
    pub(crate) fn host(self) -> String {
        format!("cp{}", self.0 + 1)
    }

    pub(crate) fn hostname(self) -> String {
        format!("etcdscope{}", self.suffix())
    }

    pub(crate) fn bind_address(self) -> String {
        format!("127.0.0.{}", self.0 + 1)
    }

    pub(crate) fn advertise_address(self) -> String {
        format!("192.168.0.{}", self.0 + 10)
    }

    /// Returns the `host:port` that it listens on, unless its manifest has been changed.
    pub fn address(self) -> String {
        format!("{}:{PORT}", self.bind_address())
    }

    /// Returns the path of its static Pod manifest.
    pub fn manifest(self) -> String {
        format!("/etc/kubernetes/manifests/{}.yaml", self.name())
    }

    /// Returns the path of its EncryptionConfiguration, which exists once encryption at rest has been enabled.
    pub fn encryption_config(self) -> String {
        format!("/etc/kubernetes/enc/encryption{}.yaml", self.suffix())
    }

    /// Returns the path of its log of errors and of flags that are not modelled.
    pub fn log(self) -> String {
        format!("/var/log/{}.log", self.name())
    }
}
