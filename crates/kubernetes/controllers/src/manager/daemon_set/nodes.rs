//! Node eligibility, tolerations and node affinity for daemon Pods.

use crate::manager::history::REVISION_LABEL;
use crate::manager::pods::seconds;
use crate::scheduler::{matches_node, pod_tolerates};
use apimachinery::types::appsv1::DaemonSet;
use apimachinery::types::corev1::{
    Node, NodeSelectorRequirement, NodeSelectorTerm, Pod, PodSpec, PodTemplateSpec, Toleration,
};

/// The label of Pods that holds their template's [`generation`].
pub(super) const GENERATION_LABEL: &str = "pod-template-generation";

/// Taints that daemon Pods tolerate; the last only with `hostNetwork`.
const TOLERATED: [(&str, &str); 7] = [
    ("node.kubernetes.io/not-ready", "NoExecute"),
    ("node.kubernetes.io/unreachable", "NoExecute"),
    ("node.kubernetes.io/disk-pressure", "NoSchedule"),
    ("node.kubernetes.io/memory-pressure", "NoSchedule"),
    ("node.kubernetes.io/pid-pressure", "NoSchedule"),
    ("node.kubernetes.io/unschedulable", "NoSchedule"),
    ("node.kubernetes.io/network-unavailable", "NoSchedule"),
];

/// The spec of the set's template, with tolerations (`AddOrUpdateDaemonPodTolerations`).
pub(super) fn with_tolerations(set: &DaemonSet) -> PodSpec {
    let spec = set.spec().template().spec();
    let mut all = spec.tolerations().to_vec();
    for &(key, effect) in &TOLERATED[..if spec.host_network() { 7 } else { 6 }] {
        let new = Toleration::new().with_key(key).with_operator("Exists").with_effect(effect);
        let same =
            |t: &Toleration| (t.key(), t.operator(), t.effect(), t.value()) == (key, "Exists", effect, "");
        match all.iter_mut().find(|t| same(t)) {
            Some(t) => *t = new,
            None => all.push(new),
        }
    }
    spec.clone().with_tolerations(all)
}

/// Returns the deprecated template generation.
pub(super) fn generation(set: &DaemonSet) -> Option<i64> {
    set.annotation("deprecated.daemonset.template.generation")?.parse().ok()
}

/// Builds the Pod template for a revision (`CreatePodTemplate`).
pub(super) fn template(set: &DaemonSet, hash: &str) -> PodTemplateSpec {
    let mut template = set.spec().template().clone().with_spec(with_tolerations(set));
    if let Some(n) = generation(set) {
        template.metadata_mut().labels_mut().insert(GENERATION_LABEL, n.to_string());
    }
    template.metadata_mut().labels_mut().insert(REVISION_LABEL, hash);
    template
}

/// Pins a Pod to one node with node affinity.
pub(super) fn bound_to(mut pod: Pod, node: &str) -> Pod {
    let name =
        NodeSelectorRequirement::new().with_key("metadata.name").with_operator("In").with_values([node]);
    let affinity = pod.spec_mut().affinity_mut().node_affinity_mut();
    let required = affinity.required_during_scheduling_ignored_during_execution_mut();
    required.set_node_selector_terms([NodeSelectorTerm::new().with_match_fields([name])]);
    pod
}

/// Returns the Pod's assigned or target node.
pub(super) fn target(pod: &Pod) -> Option<&str> {
    if !pod.spec().node_name().is_empty() {
        return Some(pod.spec().node_name());
    }
    let affinity = pod.spec().affinity()?.node_affinity()?;
    let terms = affinity.required_during_scheduling_ignored_during_execution()?.node_selector_terms();
    let mut fields = terms.iter().flat_map(NodeSelectorTerm::match_fields);
    let values = fields.find(|f| f.key() == "metadata.name" && f.operator() == "In")?.values();
    values.first().filter(|_| values.len() == 1)
}

/// Whether a daemon should start on a node, and whether one that runs there may stay (`NodeShouldRunDaemonPod`).
/// `spec` is the result of [`with_tolerations`].
pub(super) fn should_run(spec: &PodSpec, node: &Node) -> (bool, bool) {
    let wanted = spec.node_name();
    if !(wanted.is_empty() || wanted == node.name()) || !matches_node(spec, node) {
        return (false, false);
    }
    let bad = |effects: &[&str]| {
        node.spec().taints().iter().any(|t| effects.contains(&t.effect()) && !pod_tolerates(spec, t))
    };
    (!bad(&["NoExecute", "NoSchedule"]), !bad(&["NoExecute"]))
}

/// Scheduled ones first, then the oldest.
pub(super) fn sort(pods: &mut [Pod]) {
    pods.sort_by_cached_key(|p| {
        let created = seconds(p.metadata().creation_timestamp());
        (p.spec().node_name().is_empty(), created, p.name().to_owned())
    });
}
