//! Pod helpers shared by the workload controllers (`pkg/controller/controller_utils.go`).

use apimachinery::json::Json;
use apimachinery::time::Time;
use kube_client::{
    Client, CoreRecorder, RequestError, Resource, object, owner_reference, reference, resources,
};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The reference to the owner that controls an object.
pub(super) fn controller_of(obj: &Json) -> Option<&Json> {
    obj.items_at("metadata.ownerReferences").iter().find(|r| r.bool_at("controller") == Some(true))
}

pub(super) fn controlled_by(obj: &Json, owner: &Json) -> bool {
    controller_of(obj).is_some_and(|r| r.str_at("uid") == owner.str_at("metadata.uid"))
}

pub(super) fn deleting(obj: &Json) -> bool {
    !obj.str_at("metadata.deletionTimestamp").is_empty()
}

/// Returns whether the Pod has succeeded or failed (`IsPodTerminal`).
pub(super) fn terminal(pod: &Json) -> bool {
    matches!(pod.str_at("status.phase"), "Succeeded" | "Failed")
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
    let ready = condition(pod, "Ready").filter(|c| c.str_at("status") == "True")?;
    Some(seconds(ready.str_at("lastTransitionTime")))
}

/// A time's seconds since 1970; 0 for none.
pub(super) fn seconds(text: &str) -> i64 {
    Time::parse(text).map_or(0, |t| t.unix_nanos() / 1_000_000_000)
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

fn phase(pod: &Json) -> u8 {
    match pod.str_at("status.phase") {
        "Pending" => 0,
        "Unknown" => 1,
        _ => 2,
    }
}

fn restarts(pod: &Json) -> i64 {
    let counts = pod.items_at("status.containerStatuses").iter().filter_map(|s| s.int_at("restartCount"));
    counts.max().unwrap_or(0)
}

fn deletion_cost(pod: &Json) -> i64 {
    pod.str_at("metadata.annotations[\"controller.kubernetes.io/pod-deletion-cost\"]").parse().unwrap_or(0)
}

/// Returns log2 of the age, so that Pods of similar age rank equally.
fn magnitude(now: i64, then: i64) -> i64 {
    let age = now - then * 1_000_000_000;
    if age > 0 { i64::from(age.ilog2()) } else { -1 }
}

/// Sorts Pods in deletion order (`ActivePodsWithRanks`): unscheduled, pending, not ready, lower deletion
/// cost, more colocated replicas, newer, more restarts.
pub(super) fn sort_for_deletion(pods: &mut [Rc<Json>], related: &[Rc<Json>], now: i64) {
    let node = |p: &Json| p.str_at("spec.nodeName").to_owned();
    let mut crowd: BTreeMap<String, usize> = BTreeMap::new();
    for p in related.iter().filter(|p| active(p)) {
        *crowd.entry(node(p)).or_default() += 1;
    }
    let rank = |p: &Json| crowd.get(&node(p)).copied().unwrap_or(0);
    let younger = |a: i64, b: i64, x: &Json, y: &Json| match magnitude(now, a).cmp(&magnitude(now, b)) {
        Ordering::Equal => x.str_at("metadata.uid").cmp(y.str_at("metadata.uid")),
        other => other,
    };
    pods.sort_by(|a, b| {
        let ready = (ready_since(a), ready_since(b));
        let first = node(a)
            .is_empty()
            .cmp(&node(b).is_empty())
            .reverse()
            .then_with(|| phase(a).cmp(&phase(b)))
            .then_with(|| ready.0.is_some().cmp(&ready.1.is_some()))
            .then_with(|| deletion_cost(a).cmp(&deletion_cost(b)))
            .then_with(|| rank(b).cmp(&rank(a)));
        if first != Ordering::Equal {
            return first;
        }
        if let (Some(x), Some(y)) = ready
            && x != y
        {
            return younger(x, y, a, b);
        }
        let created = |p: &Json| seconds(p.str_at("metadata.creationTimestamp"));
        restarts(b).cmp(&restarts(a)).then_with(|| match (created(a), created(b)) {
            (x, y) if x == y => Ordering::Equal,
            (x, y) => younger(x, y, a, b),
        })
    });
}
