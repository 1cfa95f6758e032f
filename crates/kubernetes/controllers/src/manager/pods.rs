//! Pod helpers shared by the workload controllers (`pkg/controller/controller_utils.go`).

use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use apimachinery::time::Time;
use apimachinery::view::Pod;
use kube_client::{
    Client, CoreRecorder, RequestError, Resource, object, owner_reference, reference, resources,
};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The reference to the owner that controls an object.
pub(super) fn controller_of(obj: &Json) -> Option<&Json> {
    obj.items_at("metadata.ownerReferences").iter().find(|r| r.bool_at("controller") == Some(true))
}

/// Returns the UID of the owner that controls an object.
pub(super) fn controller_uid(obj: &Json) -> Option<&str> {
    obj.metadata().owner_references().iter().find(|r| r.controller() == Some(true)).map(|r| r.uid())
}

pub(super) fn controlled_by(obj: &Json, owner: &Json) -> bool {
    controller_uid(obj) == Some(owner.metadata().uid())
}

pub(super) fn deleting(obj: &Json) -> bool {
    obj.metadata().deletion_timestamp().is_some()
}

/// Returns whether a selector matches an object's labels.
pub(super) fn selected(selector: &Selector, obj: &Json) -> bool {
    let labels = obj.metadata().labels();
    selector.matches_with(|key| labels.get(key))
}

/// Returns whether the Pod has succeeded or failed (`IsPodTerminal`).
pub(super) fn terminal(pod: &Json) -> bool {
    matches!(Pod::of(pod).status().phase(), "Succeeded" | "Failed")
}

/// Returns whether the Pod is neither terminal nor terminating.
pub(super) fn active(pod: &Json) -> bool {
    !terminal(pod) && !deleting(pod)
}

pub(super) fn condition<'a>(obj: &'a Json, kind: &str) -> Option<&'a Json> {
    obj.items_at("status.conditions").iter().find(|c| c.str_at("type") == kind)
}

/// When the Pod became ready, in seconds; `None` when it is not.
pub(super) fn ready_since(pod: &Json) -> Option<i64> {
    let ready = Pod::of(pod).status().conditions().iter().find(|c| c.r#type() == "Ready")?;
    (ready.status() == "True").then(|| ready.last_transition_time().map_or(0, unix_seconds))
}

fn unix_seconds(time: Time) -> i64 {
    time.unix_nanos() / 1_000_000_000
}

/// A time's seconds since 1970; 0 for none.
pub(super) fn seconds(text: &str) -> i64 {
    Time::parse(text).map_or(0, unix_seconds)
}

/// Returns whether the Pod has been ready for `minReadySeconds`.
pub(super) fn available(pod: &Json, min_ready_seconds: i64, now_nanos: i64) -> bool {
    ready_since(pod)
        .is_some_and(|t| min_ready_seconds == 0 || (t + min_ready_seconds) * 1_000_000_000 < now_nanos)
}

/// Labels or annotations as they are in selectors.
pub(super) fn strings(obj: &Json, path: &str) -> BTreeMap<String, String> {
    let members = obj.at(path).and_then(Json::as_obj).into_iter().flatten();
    members.map(|(k, v)| (k.clone(), v.as_str().unwrap_or("").to_owned())).collect()
}

/// A number, or a percentage of the total.
pub(super) fn scaled(value: Option<&Json>, total: i64, up: bool) -> i64 {
    match value {
        Some(Json::Str(s)) => {
            let percent: i64 = s.trim_end_matches('%').parse().unwrap_or(0);
            let product = percent.saturating_mul(total);
            if up { (product + 99) / 100 } else { product / 100 }
        }
        v => v.and_then(Json::as_int).unwrap_or(0),
    }
}

/// The Pod of an owner's template (`GetPodFromTemplate`); its name is generated.
pub(super) fn from_template(template: &Json, owner: &Json, resource: &Resource, generate: &str) -> Json {
    let meta = |path: &str| template.at(&format!("metadata.{path}")).cloned().unwrap_or_default();
    object([
        ("kind", "Pod".into()),
        ("apiVersion", "v1".into()),
        (
            "metadata",
            object([
                ("generateName", generate.into()),
                ("labels", meta("labels")),
                ("annotations", meta("annotations")),
                ("finalizers", meta("finalizers")),
                ("ownerReferences", vec![owner_reference(owner, resource)].into()),
            ]),
        ),
        ("spec", template.get("spec").cloned().unwrap_or_default()),
    ])
}

/// Creates and deletes Pods and records events for them (`RealPodControl`).
#[derive(Clone)]
pub(super) struct PodControl {
    pub api: Client,
    pub events: CoreRecorder,
}

impl PodControl {
    /// Creates a Pod from the owner's template.
    pub async fn create(
        &self,
        template: &Json,
        owner: &Json,
        resource: &Resource,
        generate: &str,
    ) -> Result<Json, RequestError> {
        let pod = from_template(template, owner, resource, generate);
        self.create_pod(&pod, owner, resource).await
    }

    /// Creates the given Pod and records an event.
    pub async fn create_pod(
        &self,
        pod: &Json,
        owner: &Json,
        resource: &Resource,
    ) -> Result<Json, RequestError> {
        let about = reference(owner, &resource.api_version(), &resource.kind);
        let made = self.api.create(&resources::pods(), owner.str_at("metadata.namespace"), pod).await;
        match &made {
            Ok(pod) => {
                let name = pod.str_at("metadata.name");
                self.events.event(about, true, "SuccessfulCreate", &format!("Created pod: {name}"));
            }
            // Every create fails then; it is not worth an event.
            Err(f) if f.is_namespace_terminating() => {}
            Err(f) => self.events.event(about, false, "FailedCreate", &format!("Error creating: {f}")),
        }
        made
    }

    /// Deletes one of the owner's Pods.
    pub async fn delete(&self, name: &str, owner: &Json, resource: &Resource) -> Result<(), RequestError> {
        let about = reference(owner, &resource.api_version(), &resource.kind);
        let namespace = owner.str_at("metadata.namespace");
        match self.api.delete(&resources::pods(), namespace, name, Json::Null).await {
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
pub(super) fn sort_for_deletion(pods: &mut [Rc<Json>], related: &[Rc<Json>], now: i64) {
    let mut colocated: BTreeMap<&str, usize> = BTreeMap::new();
    for pod in related.iter().filter(|p| active(p)) {
        *colocated.entry(Pod::of(pod).spec().node_name()).or_default() += 1;
    }
    pods.sort_by_cached_key(|object| {
        let pod = Pod::of(object);
        let (node, ready) = (pod.spec().node_name(), ready_since(object));
        let phase = ["Pending", "Unknown"].iter().position(|p| *p == pod.status().phase()).unwrap_or(2);
        let cost = pod.metadata().annotations().get("controller.kubernetes.io/pod-deletion-cost");
        (
            !node.is_empty(),
            phase,
            ready.is_some(),
            cost.and_then(|cost| cost.parse::<i64>().ok()).unwrap_or(0),
            Reverse(colocated.get(node).copied()),
            ready.map(|since| magnitude(now, since)),
            Reverse(pod.status().container_statuses().iter().map(|s| s.restart_count()).max().unwrap_or(0)),
            magnitude(now, pod.metadata().creation_timestamp().map_or(0, unix_seconds)),
        )
    });
}
