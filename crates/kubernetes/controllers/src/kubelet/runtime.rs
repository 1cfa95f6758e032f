//! What a node's container runtime has. It outlives the kubelet, and needs no API server.

use super::{ContainerState, PodRuntime};
use apimachinery::types::corev1::Pod;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The images and the running Pods of one node, apart from static Pods.
#[derive(Default)]
pub struct Runtime {
    pub(super) images: RefCell<BTreeSet<String>>,
    /// Names by UID. `None` until a kubelet has listed its Pods: a saved cluster has them only in etcd.
    pods: RefCell<Option<BTreeMap<String, String>>>,
}

impl Runtime {
    /// Returns the sorted names of the Pods that have a running container, or `None` if they are not known yet.
    pub fn running_pods(&self) -> Option<Vec<String>> {
        let mut names: Vec<_> = self.pods.borrow().as_ref()?.values().cloned().collect();
        names.sort();
        Some(names)
    }

    /// Stops every container, as the failure of the host does.
    pub fn power_off(&self) {
        self.retain(|_| false);
    }

    /// Stops the Pods whose UID is not `wanted`.
    pub(super) fn retain(&self, wanted: impl Fn(&str) -> bool) {
        self.pods.borrow_mut().get_or_insert_default().retain(|uid, _| wanted(uid));
    }

    /// Records the present state of a Pod's containers.
    pub(super) fn record(&self, pod: &Pod, state: &PodRuntime) {
        let mut pods = self.pods.borrow_mut();
        let pods = pods.get_or_insert_default();
        if state.containers.iter().chain(&state.init).any(|c| matches!(c, ContainerState::Running(_))) {
            pods.insert(pod.uid().to_owned(), pod.name().to_owned());
        } else {
            pods.remove(pod.uid());
        }
    }
}
