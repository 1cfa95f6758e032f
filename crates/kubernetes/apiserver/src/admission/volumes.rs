//! The StorageObjectInUseProtection and PersistentVolumeClaimResize plugins.

use super::{Attributes, Verb};
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::object::Struct;
use storage::Object;

/// Adds the protection finalizer to new claims and volumes.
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

/// Allows a claim to grow only if it is bound and its class allows volume expansion.
pub(super) fn resize(
    lister: &dyn Lister,
    a: &Attributes,
    obj: &Object,
    old: Option<&Object>,
) -> Result<(), ApiError> {
    let (Some(new), Some(old)) = (obj.typed(), old.and_then(Object::typed)) else { return Ok(()) };
    if !a.core("persistentvolumeclaims") || !a.subresource.is_empty() {
        return Ok(());
    }
    let request = |o: &Struct| api::resources::list_at(o, "spec.resources.requests").remove("storage");
    if request(new) <= request(old) {
        return Ok(());
    }
    let reject = |detail: &str| Err(ApiError::forbidden("", &a.resource, &a.name, detail));
    if old.str_at("status.phase") != "Bound" {
        return reject("Only bound persistent volume claims can be expanded");
    }
    let class = new.str_at("spec.storageClassName");
    let expandable = !class.is_empty()
        && class == old.str_at("spec.storageClassName")
        && lister.list("storage.k8s.io", "storageclasses", "").iter().any(|c| {
            c.name() == class && c.typed().is_some_and(|c| c.bool_at("allowVolumeExpansion") == Some(true))
        });
    if expandable {
        return Ok(());
    }
    reject(
        "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize",
    )
}
