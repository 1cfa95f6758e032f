//! The releases of Kubernetes and etcd that a cluster runs, or ran when it was saved.

use serde::{Deserialize, Serialize};
use upstream::{ETCD, KUBERNETES};

/// The versions of a cluster's programs, such as `3.7.5`. The default is what is modelled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Releases {
    pub(crate) kubernetes: String,
    pub(crate) etcd: String,
}

impl Default for Releases {
    fn default() -> Releases {
        Releases { kubernetes: KUBERNETES.to_string(), etcd: ETCD.to_string() }
    }
}

impl Releases {
    /// Returns those of etcdscope 0.1.0 and 0.2.0, which did not save them.
    pub(crate) fn first() -> Releases {
        Releases { kubernetes: "1.36.2".into(), etcd: "3.6.14".into() }
    }

    pub(crate) fn images(&self) -> [String; 4] {
        let image = |program| format!("registry.k8s.io/kube-{program}:v{}", self.kubernetes);
        let etcd = format!("registry.k8s.io/etcd:{}-0", self.etcd);
        [etcd, image("apiserver"), image("controller-manager"), image("scheduler")]
    }
}
