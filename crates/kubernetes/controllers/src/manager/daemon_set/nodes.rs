//! Node eligibility, tolerations and node affinity for daemon Pods.

use crate::manager::history::REVISION_LABEL;
use crate::manager::pods::seconds;
use crate::scheduler::{matches_node, tolerates};
use apimachinery::json::Json;
use kube_client::object;
use std::rc::Rc;

const AFFINITY: &str = "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution";
const GENERATION: &str = "metadata.annotations[\"deprecated.daemonset.template.generation\"]";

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

/// The set's template with tolerations (`AddOrUpdateDaemonPodTolerations`).
pub(super) fn with_tolerations(set: &Json) -> Json {
    let mut template = set.at("spec.template").cloned().unwrap_or_default();
    let mut all = template.items_at("spec.tolerations").to_vec();
    let host = template.bool_at("spec.hostNetwork") == Some(true);
    for (key, effect) in &TOLERATED[..if host { 7 } else { 6 }] {
        let new =
            object([("key", (*key).into()), ("operator", "Exists".into()), ("effect", (*effect).into())]);
        let same =
            |t: &Json| ["key", "operator", "effect", "value"].iter().all(|f| t.str_at(f) == new.str_at(f));
        match all.iter_mut().find(|t| same(t)) {
            Some(t) => *t = new,
            None => all.push(new),
        }
    }
    template.set_at("spec.tolerations", all);
    template
}

/// Returns the deprecated template generation.
pub(super) fn generation(set: &Json) -> Option<i64> {
    set.str_at(GENERATION).parse().ok()
}

/// Builds the Pod template for a revision (`CreatePodTemplate`).
pub(super) fn template(set: &Json, hash: &str) -> Json {
    let mut template = with_tolerations(set);
    if let Some(n) = generation(set) {
        template.set_at("metadata.labels.pod-template-generation", n.to_string());
    }
    template.set_at(&format!("metadata.labels[\"{REVISION_LABEL}\"]"), hash);
    template
}

/// Pins the template to one node with node affinity.
pub(super) fn bound_to(template: &Json, node: &str) -> Json {
    let mut template = template.clone();
    let name = object([
        ("key", "metadata.name".into()),
        ("operator", "In".into()),
        ("values", vec![Json::from(node)].into()),
    ]);
    let term = object([("matchFields", vec![name].into())]);
    template.set_at(&format!("spec.{AFFINITY}.nodeSelectorTerms"), vec![term]);
    template
}

/// Returns the Pod's assigned or target node.
pub(super) fn target(pod: &Json) -> Option<&str> {
    match pod.str_at("spec.nodeName") {
        "" => {
            let terms = pod.items_at(&format!("spec.{AFFINITY}.nodeSelectorTerms"));
            let mut fields = terms.iter().flat_map(|t| t.items_at("matchFields"));
            let field =
                fields.find(|f| f.str_at("key") == "metadata.name" && f.str_at("operator") == "In")?;
            match field.items_at("values") {
                [one] => one.as_str(),
                _ => None,
            }
        }
        node => Some(node),
    }
}

/// Whether a daemon should start on a node, and whether one that runs there may stay (`NodeShouldRunDaemonPod`).
/// `pod` is the result of [`with_tolerations`].
pub(super) fn should_run(pod: &Json, node: &Json) -> (bool, bool) {
    let wanted = pod.str_at("spec.nodeName");
    if !(wanted.is_empty() || wanted == node.str_at("metadata.name")) || !matches_node(pod, node) {
        return (false, false);
    }
    let bad = |effects: &[&str]| {
        node.items_at("spec.taints")
            .iter()
            .any(|t| effects.contains(&t.str_at("effect")) && !tolerates(pod, t))
    };
    (!bad(&["NoExecute", "NoSchedule"]), !bad(&["NoExecute"]))
}

/// Scheduled ones first, then the oldest.
pub(super) fn sort(pods: &mut [Rc<Json>]) {
    pods.sort_by_cached_key(|p| {
        let created = seconds(p.str_at("metadata.creationTimestamp"));
        (p.str_at("spec.nodeName").is_empty(), created, p.str_at("metadata.name").to_owned())
    });
}
