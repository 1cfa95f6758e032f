//! The StorageObjectInUseProtection and PersistentVolumeClaimResize plugins.

use super::Attributes;
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::types::corev1::PersistentVolumeClaim;
use apimachinery::types::storagev1::StorageClass;
use storage::Object;

/// Adds the protection finalizer to new claims, volumes and VolumeAttributesClasses.
pub(super) fn protect(a: &Attributes, obj: &mut Object) -> Result<(), ApiError> {
    let finalizer = if a.core("persistentvolumeclaims") {
        "kubernetes.io/pvc-protection"
    } else if a.core("persistentvolumes") {
        "kubernetes.io/pv-protection"
    } else if a.group == "storage.k8s.io" && a.resource == "volumeattributesclasses" {
        "kubernetes.io/vac-protection"
    } else {
        return Ok(());
    };
    if a.creates_object()
        && let Some(metadata) = obj.typed_mut().and_then(|s| s.object_meta_mut())
        && !metadata.finalizers().contains(finalizer)
    {
        metadata.finalizers_mut().push(finalizer);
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
    let (Some(new), Some(old)) = (obj.downcast(), old.and_then(Object::downcast)) else { return Ok(()) };
    let request = |c: &PersistentVolumeClaim| c.spec().resources().requests().get("storage").cloned();
    if !a.subresource.is_empty() || request(new) <= request(old) {
        return Ok(());
    }
    let reject = |detail: &str| Err(ApiError::forbidden("", &a.resource, &a.name, detail));
    if old.status().phase() != "Bound" {
        return reject("Only bound persistent volume claims can be expanded");
    }
    let class = new.spec().storage_class_name();
    let expandable = |c: &StorageClass| Some(c.name()) == class && c.allow_volume_expansion() == Some(true);
    if class == old.spec().storage_class_name() && lister.all("").iter().any(expandable) {
        return Ok(());
    }
    reject(
        "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize",
    )
}
