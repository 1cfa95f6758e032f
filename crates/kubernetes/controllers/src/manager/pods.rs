//! Pod helpers shared by the workload controllers (`pkg/controller/controller_utils.go`).

use apimachinery::object::Struct;
use apimachinery::selector::labels::Selector;
use apimachinery::time::Time;
use apimachinery::types::IntOrString;
use apimachinery::types::corev1::{Pod, PodCondition, PodTemplateSpec};
use apimachinery::types::metav1::{DeleteOptions, ObjectMeta};
use kube_client::{Client, CoreRecorder, RequestError, owner_reference, reference};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Returns the UID of the owner that controls an object.
pub(super) fn controller_uid(obj: &Struct) -> Option<&str> {
    Some(obj.metadata().controller()?.uid())
}

pub(super) fn controlled_by(obj: &Struct, owner: &Struct) -> bool {
    controller_uid(obj) == Some(owner.uid())
}

/// Returns whether a selector matches an object's labels.
pub(super) fn selected(selector: &Selector, obj: &Struct) -> bool {
    selector.selects(obj.metadata().labels())
}

/// Returns whether the Pod has succeeded or failed (`IsPodTerminal`).
pub(super) fn terminal(pod: &Pod) -> bool {
    matches!(pod.status().phase(), "Succeeded" | "Failed")
}

/// Returns whether the Pod is neither terminal nor terminating.
pub(super) fn active(pod: &Pod) -> bool {
    !terminal(pod) && !pod.is_terminating()
}

pub(super) fn condition<'a>(pod: &'a Pod, kind: &str) -> Option<&'a PodCondition> {
    pod.status().conditions().iter().find(|c| c.r#type() == kind)
}

/// When the Pod became ready, in seconds; `None` when it is not.
pub(super) fn ready_since(pod: &Pod) -> Option<i64> {
    condition(pod, "Ready").filter(|c| c.status() == "True").map(|c| seconds(c.last_transition_time()))
}

/// A time's seconds since 1970; 0 for none.
pub(super) fn seconds(time: Option<Time>) -> i64 {
    time.map_or(0, |time| time.unix_nanos() / 1_000_000_000)
}

/// Returns whether the Pod has been ready for `minReadySeconds`.
pub(super) fn available(pod: &Pod, min_ready_seconds: i64, now_nanos: i64) -> bool {
    ready_since(pod)
        .is_some_and(|t| min_ready_seconds == 0 || (t + min_ready_seconds) * 1_000_000_000 < now_nanos)
}

/// A number, or a percentage of the total.
pub(super) fn scaled(value: Option<IntOrString>, total: i64, up: bool) -> i64 {
    match value {
        Some(IntOrString::Str(s)) => {
            let percent: i64 = s.trim_end_matches('%').parse().unwrap_or(0);
            let product = percent.saturating_mul(total);
            if up { (product + 99) / 100 } else { product / 100 }
        }
        Some(IntOrString::Int(n)) => n,
        None => 0,
    }
}

/// The Pod of an owner's template (`GetPodFromTemplate`); its name is generated.
pub(super) fn from_template(template: &PodTemplateSpec, owner: &Struct, generate: &str) -> Pod {
    let metadata = ObjectMeta::new()
        .with_generate_name(generate)
        .with_labels(template.metadata().labels())
        .with_annotations(template.metadata().annotations())
        .with_finalizers(template.metadata().finalizers())
        .with_owner_references([owner_reference(owner)]);
    Pod::new().with_metadata(metadata).with_spec(template.spec())
}

/// Creates and deletes Pods and records events for them (`RealPodControl`).
#[derive(Clone)]
pub(super) struct PodControl {
    pub api: Client,
    pub events: CoreRecorder,
}

impl PodControl {
    /// Creates one of the owner's Pods.
    pub async fn create(&self, pod: &Pod, owner: &Struct) -> Result<Pod, RequestError> {
        let about = reference(owner);
        let made = self.api.create(owner.namespace(), pod).await;
        match &made {
            Ok(pod) => {
                let name = pod.name();
                self.events.event(about, true, "SuccessfulCreate", &format!("Created pod: {name}"));
            }
            // Every create fails then; it is not worth an event.
            Err(f) if f.is_namespace_terminating() => {}
            Err(f) => self.events.event(about, false, "FailedCreate", &format!("Error creating: {f}")),
        }
        made
    }

    /// Deletes one of the owner's Pods.
    pub async fn delete(&self, pod: &Pod, owner: &Struct) -> Result<(), RequestError> {
        let (about, name) = (reference(owner), pod.name());
        match self.api.delete(pod, &DeleteOptions::new()).await {
            Ok(_) => {
                self.events.event(about, true, "SuccessfulDelete", &format!("Deleted pod: {name}"));
                Ok(())
            }
            Err(f) if f.is_not_found() => Err(f),
            Err(f) => {
                self.events.event(about, false, "FailedDelete", &format!("Error deleting: {f}"));
                Err(f)
            }
        }
    }
}

/// Returns `generateName`: the owner's name, with a hyphen if that is a valid prefix.
pub(super) fn pod_prefix(owner: &str) -> String {
    let prefix = format!("{owner}-");
    if apimachinery::meta::name_is_dns_subdomain(&prefix, true).is_empty() {
        prefix
    } else {
        owner.to_owned()
    }
}

/// Returns log2 of the age, so that Pods of similar age rank equally.
fn magnitude(now: i64, then: i64) -> i64 {
    let age = now - then * 1_000_000_000;
    if age > 0 { i64::from(age.ilog2()) } else { -1 }
}

/// Sorts Pods in deletion order (`ActivePodsWithRanks`): unscheduled, pending, not ready, lower deletion
/// cost, more colocated replicas, ready more recently, more restarts, newer.
///
/// Ties keep their order, which is that of the random names. Upstream breaks some by UID, which is not a total order.
pub(super) fn sort_for_deletion(pods: &mut [Pod], related: &[Pod], now: i64) {
    let mut colocated: BTreeMap<&str, usize> = BTreeMap::new();
    for pod in related.iter().filter(|p| active(p)) {
        *colocated.entry(pod.spec().node_name()).or_default() += 1;
    }
    pods.sort_by_cached_key(|pod| {
        let (node, ready) = (pod.spec().node_name(), ready_since(pod));
        let phase = ["Pending", "Unknown"].iter().position(|p| *p == pod.status().phase()).unwrap_or(2);
        let cost = pod.annotation("controller.kubernetes.io/pod-deletion-cost");
        (
            !node.is_empty(),
            phase,
            ready.is_some(),
            cost.and_then(|cost| cost.parse::<i64>().ok()).unwrap_or(0),
            Reverse(colocated.get(node).copied()),
            ready.map(|since| magnitude(now, since)),
            Reverse(pod.status().container_statuses().iter().map(|s| s.restart_count()).max().unwrap_or(0)),
            magnitude(now, seconds(pod.metadata().creation_timestamp())),
        )
    });
}
