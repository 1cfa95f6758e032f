//! The DefaultStorageClass and DefaultIngressClass plugins.

use super::Attributes;
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::types::ApiKind;
use apimachinery::types::corev1::PersistentVolumeClaim;
use apimachinery::types::networkingv1::{Ingress, IngressClass};
use apimachinery::types::storagev1::StorageClass;
use storage::Object;

/// Returns the newest class that `annotation` marks as the default.
fn newest<T: ApiKind>(lister: &dyn Lister, annotation: &str) -> Option<T> {
    let defaults = lister.all::<T>("").into_iter().filter(|c| c.annotation(annotation) == Some("true"));
    defaults.max_by_key(|c| (c.metadata().creation_timestamp(), std::cmp::Reverse(c.name().to_owned())))
}

/// Sets the default class on a new claim that has none.
pub(super) fn default_storage_class(
    lister: &dyn Lister,
    a: &Attributes,
    obj: &mut Object,
) -> Result<(), ApiError> {
    if let Some(claim) = obj.downcast_mut::<PersistentVolumeClaim>()
        && a.creates_object()
        && claim.spec().storage_class_name().is_none()
        && let Some(class) = newest::<StorageClass>(lister, "storageclass.kubernetes.io/is-default-class")
    {
        claim.spec_mut().set_storage_class_name(class.name());
    }
    Ok(())
}

/// Sets the default class on a new Ingress that has none.
pub(super) fn default_ingress_class(
    lister: &dyn Lister,
    a: &Attributes,
    obj: &mut Object,
) -> Result<(), ApiError> {
    if let Some(ingress) = obj.downcast_mut::<Ingress>()
        && a.creates_object()
        && ingress.spec().ingress_class_name().is_none()
        && ingress.annotation("kubernetes.io/ingress.class").is_none()
        && let Some(class) = newest::<IngressClass>(lister, "ingressclass.kubernetes.io/is-default-class")
    {
        ingress.spec_mut().set_ingress_class_name(class.name());
    }
    Ok(())
}
