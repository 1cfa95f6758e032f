//! How the control plane is installed, and on which hosts.

use serde::{Deserialize, Serialize};

/// How etcd is installed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Profile {
    /// As in etcd's Procfile: plaintext ports on 127.0.0.1, without manifests or visible data directories.
    #[default]
    Basic,
    /// As kubeadm installs it: static Pods with data directories and mutual TLS.
    Kubeadm,
}

/// Where etcd runs, as in kubeadm's "Options for Highly Available Topology".
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Topology {
    /// Host `cpN` runs member `mN` and the Nth API server.
    Stacked,
    /// Host `cpN` runs the Nth API server, and host `etcdN` runs member `mN`.
    External,
}

impl Profile {
    /// The name of each profile in flags and lesson files.
    pub const NAMES: [&str; 2] = ["basic", "kubeadm"];

    /// Returns the profile with one of the [`Profile::NAMES`].
    pub fn from_name(name: &str) -> Option<Profile> {
        Some([Profile::Basic, Profile::Kubeadm][Profile::NAMES.iter().position(|n| *n == name)?])
    }
}

impl Topology {
    /// The name of each topology in flags and lesson files.
    pub const NAMES: [&str; 2] = ["stacked", "external"];

    /// Returns the topology with one of the [`Topology::NAMES`].
    pub fn from_name(name: &str) -> Option<Topology> {
        Some([Topology::Stacked, Topology::External][Topology::NAMES.iter().position(|n| *n == name)?])
    }
}
