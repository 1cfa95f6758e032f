//! What a cluster starts with: its size and flags, how the control plane is installed, and on which hosts.

use serde::{Deserialize, Serialize};

/// The initial configuration of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Config {
    /// Seed for all randomness. The same seed and inputs produce the same bytes.
    pub seed: u64,
    /// etcd members: 1 to [`MAX_MEMBERS`].
    pub members: u8,
    /// Number of nodes, each with a kubelet: 0 to [`MAX_NODES`].
    pub nodes: u16,
    /// Whether kubelets are hollow, like kubemark's: Pods start immediately and no events are emitted.
    pub hollow: bool,
    /// Whether the scheduler and the controllers run; without them Pods stay Pending.
    pub controllers: bool,
    /// Whether Kubernetes runs. If false, there is only an empty etcd cluster at revision 1.
    pub kube: bool,
    /// The text of an EncryptionConfiguration to start with.
    pub encryption: Option<String>,
    /// Additional command-line flags for kube-apiserver.
    pub apiserver_flags: String,
    /// Additional command-line flags for every etcd member.
    pub etcd_flags: String,
    /// Whether to write the [`crate::samples`] to the home directory.
    pub samples: bool,
    /// API servers: 1 to [`MAX_APISERVERS`].
    pub apiservers: u8,
    /// How etcd is installed.
    pub profile: Profile,
    /// Which processes share a host. See [`Config::effective_topology`] for the default.
    pub topology: Option<Topology>,
    /// The date at which the cluster starts, in seconds since the Unix epoch. The default is 2026-01-01.
    pub start_date: Option<u32>,
    /// Whether the scheduler and the controller manager are static Pods that hold Leases. See
    /// [`Config::elects_leaders`]. The clusters and links of version 0.1.0 lack this field.
    #[serde(default)]
    pub leader_elect: bool,
}

/// The largest number of etcd members that a cluster starts with.
pub const MAX_MEMBERS: u8 = 5;

/// The largest number of API servers.
pub const MAX_APISERVERS: u8 = 3;

/// The largest number of nodes.
pub const MAX_NODES: u16 = 1000;

impl Config {
    /// Returns the configuration for a first visit to the page.
    pub fn page() -> Config {
        Config { samples: true, profile: Profile::Kubeadm, leader_elect: true, ..Config::default() }
    }

    /// Returns a kubeadm cluster with one control plane host, as in minikube and the CKA and CKS exams.
    pub fn single_control_plane() -> Config {
        Config { members: 1, ..Config::page() }
    }

    /// Reports whether `leader_elect` applies to this cluster: it needs the kubeadm profile and the controllers.
    pub fn can_elect_leaders(&self) -> bool {
        self.profile == Profile::Kubeadm && self.kube && self.controllers
    }

    /// Reports whether `leader_elect` is set and applies.
    pub fn elects_leaders(&self) -> bool {
        self.leader_elect && self.can_elect_leaders()
    }

    /// Returns the topology. If none is set, a kubeadm cluster is stacked and a basic one has no hosts.
    pub fn effective_topology(&self) -> Option<Topology> {
        self.topology.or((self.profile == Profile::Kubeadm).then_some(Topology::Stacked))
    }
}

impl Default for Config {
    fn default() -> Self {
        Config {
            seed: 1,
            members: 3,
            nodes: 1,
            hollow: false,
            controllers: true,
            kube: true,
            encryption: None,
            apiserver_flags: String::new(),
            etcd_flags: String::new(),
            samples: false,
            apiservers: 1,
            profile: Profile::Basic,
            topology: None,
            start_date: None,
            leader_elect: false,
        }
    }
}

/// How etcd is installed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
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
