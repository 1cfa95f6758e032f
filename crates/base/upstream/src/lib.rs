//! The releases of Kubernetes and etcd that are modelled. Every version that a program or the page prints is from here.
//!
//! To follow a new release, see CONTRIBUTING.md: changing a constant changes no behaviour.

#![warn(missing_docs)]

use core::fmt;

/// The release of kube-apiserver, the other components and kubectl.
pub const KUBERNETES: Release = Release { major: 1, minor: 37, patch: 3 };
/// The release of etcd, etcdctl and etcdutl.
pub const ETCD: Release = Release { major: 3, minor: 7, patch: 5 };

/// A version number. It is displayed as `3.7.5`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the parts of a semantic version")]
pub struct Release {
    pub major: u64,
    pub minor: u64,
    pub patch: u64,
}

impl Release {
    /// Returns the name of the minor version, such as `3.7`.
    pub fn series(self) -> String {
        format!("{}.{}", self.major, self.minor)
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{}.{}.{}", self.major, self.minor, self.patch)
    }
}
