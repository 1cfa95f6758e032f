//! The informer indexes that let a controller find related objects without listing a namespace.

use super::pods::controller_uid;
use apimachinery::object::Struct;
use apimachinery::types::corev1::{Pod, Service};
use apimachinery::types::{ApiKind, MapIter, OrZero};
use kube_client::{Index, Informer};

/// Objects by `NAMESPACE/UID` of their controller. The UID is empty for an orphan.
const BY_CONTROLLER: Index = Index {
    name: "controller",
    values: |object| vec![[object.namespace(), controller_uid(object).unwrap_or("")].join("/")],
};

/// Objects by `NAMESPACE/KEY=VALUE` for each label.
const BY_LABEL: Index = Index {
    name: "label",
    values: |object| object.metadata().labels().iter().map(|label| label_value(object, label)).collect(),
};

/// Services by `NAMESPACE/KEY=VALUE` for each label in their selector.
const BY_SELECTOR: Index = Index {
    name: "selector",
    values: |service| {
        selector(service.downcast().or_zero()).map(|label| label_value(service, label)).collect()
    },
};

/// Pods by `spec.nodeName`.
pub(super) const BY_NODE: Index =
    Index { name: "node", values: |pod| vec![pod.downcast::<Pod>().or_zero().spec().node_name().to_owned()] };

fn label_value(in_namespace_of: &Struct, (key, value): (&str, &str)) -> String {
    [in_namespace_of.namespace(), "/", key, "=", value].concat()
}

fn selector(service: &Service) -> MapIter<'_, String> {
    service.spec().selector().iter()
}

fn selects(service: &Service, pod: &Pod) -> bool {
    selector(service).all(|(key, value)| pod.label(key) == Some(value))
}

/// Returns the objects that `owner` controls.
pub(super) fn controlled<T: ApiKind>(objects: &Informer<T>, owner: &Struct) -> Vec<T> {
    objects.by_index(BY_CONTROLLER, &[owner.namespace(), owner.uid()].join("/"))
}

/// Returns the objects that `owner` controls, then the orphans in its namespace (`FilterPodsByOwner`).
pub(super) fn claimable<T: ApiKind>(objects: &Informer<T>, owner: &Struct) -> Vec<T> {
    let mut found = controlled(objects, owner);
    found.extend(objects.by_index(BY_CONTROLLER, &[owner.namespace(), "/"].concat()));
    found
}

/// Returns the objects that have the same controller as `object`, including itself; none for an orphan.
pub(super) fn siblings<T: ApiKind>(objects: &Informer<T>, object: &Struct) -> Vec<T> {
    let value = controller_uid(object).map(|uid| [object.namespace(), uid].join("/"));
    value.map(|value| objects.by_index(BY_CONTROLLER, &value)).unwrap_or_default()
}

/// Returns the objects that have `label` and are in the namespace of `other`.
pub(super) fn labelled<T: ApiKind>(objects: &Informer<T>, other: &Struct, label: (&str, &str)) -> Vec<T> {
    objects.by_index(BY_LABEL, &label_value(other, label))
}

/// Returns the Pods that a Service selects; none if it has no selector.
pub(super) fn pods_of_service(pods: &Informer<Pod>, service: &Service) -> Vec<Pod> {
    let rarest =
        selector(service).min_by_key(|label| pods.count_by_index(BY_LABEL, &label_value(service, *label)));
    let mut found = rarest.map(|label| labelled(pods, service, label)).unwrap_or_default();
    found.retain(|pod| selects(service, pod));
    found
}

/// Returns the Services that select a Pod, once for each label in their selector.
pub(super) fn services_of_pod(services: &Informer<Service>, pod: &Pod) -> Vec<Service> {
    let labels = pod.metadata().labels().iter();
    let found = labels.flat_map(|label| services.by_index(BY_SELECTOR, &label_value(pod, label)));
    found.filter(|service| selects(service, pod)).collect()
}
