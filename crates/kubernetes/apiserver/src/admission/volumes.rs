//! DefaultStorageClass, DefaultIngressClass, StorageObjectInUseProtection and PersistentVolumeClaimResize.

use super::{Attributes, Verb, all};
use crate::object::Object;
use crate::server::Server;
use apimachinery::errors::ApiError;
use apimachinery::object::Struct;
use std::rc::Rc;

/// The newest class that an annotation makes the default.
fn newest(server: &Rc<Server>, group: &str, resource: &str, annotation: &str) -> Option<Rc<Object>> {
    all(server, group, resource, "")
        .into_iter()
        .filter(|c| c.map_at("metadata.annotations").get(annotation).is_some_and(|v| v == "true"))
        .max_by_key(|c| {
            let created = c.time_at("metadata.creationTimestamp").map_or(0, |t| t.unix_nanos());
            (created, std::cmp::Reverse(c.name().to_owned()))
        })
}

/// A claim without a class gets the newest default class.
pub(super) fn default_class(server: &Rc<Server>, a: &Attributes, obj: &mut Object) -> Result<(), ApiError> {
    if !a.core("persistentvolumeclaims") || a.verb != Verb::Create || obj.has("spec.storageClassName") {
        return Ok(());
    }
    let annotation = "storageclass.kubernetes.io/is-default-class";
    if let Some(c) = newest(server, "storage.k8s.io", "storageclasses", annotation) {
        obj.set_str("spec.storageClassName", c.name());
    }
    Ok(())
}

/// An Ingress without a class gets the newest default class.
pub(super) fn default_ingress_class(
    server: &Rc<Server>,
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
            newest(server, group, "ingressclasses", "ingressclass.kubernetes.io/is-default-class")
    {
        obj.set_str("spec.ingressClassName", c.name());
    }
    Ok(())
}

/// Claims and volumes in use are kept by a finalizer.
pub(super) fn protect(a: &Attributes, obj: &mut Object) -> Result<(), ApiError> {
    if a.verb != Verb::Create || !a.subresource.is_empty() {
        return Ok(());
    }
    let finalizer = if a.core("persistentvolumeclaims") {
        "kubernetes.io/pvc-protection"
    } else if a.core("persistentvolumes") {
        "kubernetes.io/pv-protection"
    } else {
        return Ok(());
    };
    let mut list = obj.finalizers();
    if !list.iter().any(|f| f == finalizer) {
        list.push(finalizer.to_owned());
        obj.set_strs("metadata.finalizers", list);
    }
    Ok(())
}

/// A claim may ask for more only when it is bound and its class lets volumes grow.
pub(super) fn resize(
    server: &Rc<Server>,
    a: &Attributes,
    obj: &Object,
    old: Option<&Object>,
) -> Result<(), ApiError> {
    let (Some(new), Some(old)) = (obj.typed(), old.and_then(Object::typed)) else { return Ok(()) };
    if !a.core("persistentvolumeclaims") || !a.subresource.is_empty() {
        return Ok(());
    }
    let asked = |o: &Struct| api::resources::list_at(o, "spec.resources.requests").remove("storage");
    if asked(new) <= asked(old) {
        return Ok(());
    }
    let refuse = |why: &str| Err(ApiError::forbidden("", &a.resource, &a.name, why));
    if old.str_at("status.phase") != "Bound" {
        return refuse("Only bound persistent volume claims can be expanded");
    }
    let class = new.str_at("spec.storageClassName");
    let grows = !class.is_empty()
        && class == old.str_at("spec.storageClassName")
        && all(server, "storage.k8s.io", "storageclasses", "").iter().any(|c| {
            c.name() == class && c.typed().is_some_and(|c| c.bool_at("allowVolumeExpansion") == Some(true))
        });
    if grows {
        return Ok(());
    }
    refuse(
        "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize",
    )
}
