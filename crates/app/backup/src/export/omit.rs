//! Decides which objects an export leaves out.
//!
//! Having a controller is not enough. An operator's Secret can hold the only copy of a generated password, so only
//! what Kubernetes' own components derive from other objects is left out.

use apimachinery::json::Json;
use apimachinery::types::batchv1::Job;
use apimachinery::types::corev1::{Pod, ServiceAccount};
use apimachinery::types::metav1::ObjectMeta;
use inspect::database::Group;
use protocol::backup::{Identity, Omission};

/// The resources that a built-in controller creates, with the kind of their owner.
const DERIVED: [(&str, &str); 8] = [
    ("replicasets", "Deployment"),
    ("controllerrevisions", "StatefulSet"),
    ("controllerrevisions", "DaemonSet"),
    ("jobs", "CronJob"),
    ("endpointslices", "Service"),
    ("endpointslices", "Endpoints"),
    ("persistentvolumeclaims", "Pod"),
    ("resourceclaims", "Pod"),
];
/// The labels and annotations with which Kubernetes marks what it maintains.
const MARKS: [(&str, &str); 5] = [
    ("kubernetes.io/bootstrapping", "rbac-defaults"),
    ("apf.kubernetes.io/autoupdate-spec", "true"),
    ("kube-aggregator.kubernetes.io/automanaged", "true"),
    ("kube-aggregator.kubernetes.io/automanaged", "onstart"),
    ("endpoints.kubernetes.io/managed-by", "endpoint-controller"),
];

/// Those that say that a user has taken such an object over, or has created it.
const USER_MARKS: [(&str, &str); 2] = [
    ("rbac.authorization.kubernetes.io/autoupdate", "false"),
    ("cronjob.kubernetes.io/instantiate", "manual"),
];
/// The field manager with which the API server creates its default flow control configuration.
const FLOW_CONTROL_MANAGER: &str = "api-priority-and-fairness-config-producer-v1";

/// Judges an object by its key, so that its value need not be readable.
pub(super) fn by_key(group: &Group) -> Option<Omission> {
    let [resource, namespace, name] =
        [&*group.resource, group.namespace, group.name].map(String::from_utf8_lossy);
    match (&*resource, &*namespace, &*name) {
        _ if !group.is_object() => Some(Omission::NotAnObject),
        _ if group.removed().is_some() => Some(Omission::Removed),
        (
            "events" | "leases" | "leasecandidates" | "certificatesigningrequests" | "podcertificaterequests",
            ..,
        ) => Some(Omission::Record),
        ("nodes" | "csinodes" | "volumeattachments" | "csistoragecapacities" | "resourceslices", ..)
        | ("ipaddresses" | "storageversions", ..)
        | ("configmaps", _, "kube-root-ca.crt")
        | ("configmaps", "kube-system", "extension-apiserver-authentication")
        | ("configmaps", "kube-system", "kube-apiserver-legacy-service-account-token-tracking")
        | ("priorityclasses", _, "system-cluster-critical" | "system-node-critical")
        | ("services" | "endpoints" | "endpointslices", "default", "kubernetes")
        | ("servicecidrs", _, "kubernetes") => Some(Omission::Recreated),
        _ => None,
    }
}

/// Judges a decoded object.
pub(super) fn by_content(identity: &Identity, object: &Json) -> Option<Omission> {
    let (resource, meta) = (&identity.resource[..], ObjectMeta::from_json(object.get("metadata")?).ok()?);
    let has_mark = |(key, value): &(&str, &str)| {
        [meta.labels().get(key), meta.annotations().get(key)].contains(&Some(*value))
    };
    let is_derived = meta.controller().is_some_and(|owner| {
        resource == "pods"
            || DERIVED.contains(&(resource, owner.kind())) && !owner.api_version().contains('.')
    });
    if (is_derived || MARKS.iter().any(has_mark)) && !USER_MARKS.iter().any(has_mark) {
        return Some(Omission::Recreated);
    }
    match resource {
        // Before 1.21 the defaults had no mark. A user's change raises the generation.
        "flowschemas" | "prioritylevelconfigurations" if meta.annotations().is_empty() => {
            let is_default =
                meta.managed_fields().iter().any(|entry| entry.manager() == FLOW_CONTROL_MANAGER);
            (is_default && meta.generation() == 1).then_some(Omission::Recreated)
        }
        "serviceaccounts" if identity.name == "default" => {
            let account = ServiceAccount::from_json(object).ok()?;
            let is_plain = meta.labels().is_empty() && meta.annotations().is_empty();
            (is_plain
                && account.image_pull_secrets().is_empty()
                && account.automount_service_account_token().is_none())
            .then_some(Omission::Recreated)
        }
        "jobs" => {
            let job = Job::from_json(object).ok()?;
            let mut reached =
                job.status().conditions().iter().filter(|condition| condition.status() == "True");
            reached
                .any(|condition| matches!(condition.r#type(), "Complete" | "Failed"))
                .then_some(Omission::Finished)
        }
        "pods" => matches!(Pod::from_json(object).ok()?.status().phase(), "Succeeded" | "Failed")
            .then_some(Omission::Finished),
        _ => None,
    }
}
