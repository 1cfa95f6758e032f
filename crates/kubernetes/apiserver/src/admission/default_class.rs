//! The DefaultStorageClass and DefaultIngressClass plugins.

use super::{Attributes, Verb};
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use std::rc::Rc;
use storage::Object;

/// Returns the newest class that `annotation` marks as the default.
fn newest(lister: &dyn Lister, group: &str, resource: &str, annotation: &str) -> Option<Rc<Object>> {
    lister
        .list(group, resource, "")
        .into_iter()
        .filter(|c| c.map_at("metadata.annotations").get(annotation).is_some_and(|v| v == "true"))
        .max_by_key(|c| {
            let created = c.time_at("metadata.creationTimestamp").map_or(0, |t| t.unix_nanos());
            (created, std::cmp::Reverse(c.name().to_owned()))
        })
}

/// Sets the default class on a new claim that has none.
pub(super) fn default_storage_class(
    lister: &dyn Lister,
    a: &Attributes,
    obj: &mut Object,
) -> Result<(), ApiError> {
    if !a.core("persistentvolumeclaims") || a.verb != Verb::Create || obj.has("spec.storageClassName") {
        return Ok(());
    }
    let annotation = "storageclass.kubernetes.io/is-default-class";
    if let Some(c) = newest(lister, "storage.k8s.io", "storageclasses", annotation) {
        obj.set_str("spec.storageClassName", c.name());
    }
    Ok(())
}

/// Sets the default class on a new Ingress that has none.
pub(super) fn default_ingress_class(
    lister: &dyn Lister,
    a: &Attributes,
    obj: &mut Object,
) -> Result<(), ApiError> {
    let group = "networking.k8s.io";
    let new = a.group == group && a.resource == "ingresses" && a.verb == Verb::Create;
    let chosen = obj.has("spec.ingressClassName")
        || obj.map_at("metadata.annotations").contains_key("kubernetes.io/ingress.class");
    if new
        && a.subresource.is_empty()
        && !chosen
        && let Some(c) =
            newest(lister, group, "ingressclasses", "ingressclass.kubernetes.io/is-default-class")
    {
        obj.set_str("spec.ingressClassName", c.name());
    }
    Ok(())
}
