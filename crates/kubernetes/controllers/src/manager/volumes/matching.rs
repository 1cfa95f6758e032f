//! Matches PersistentVolumes to claims (`storage/volume/pv_helpers.go`).

use super::Claim;
use crate::manager::pods::selected;
use apimachinery::quantity::Quantity;
use apimachinery::selector::labels::Selector;
use apimachinery::types::corev1::PersistentVolume;
use apimachinery::types::storagev1::StorageClass;
use apimachinery::types::{Map, OrZero};
use std::cmp::Reverse;

const CLASS: &str = "volume.beta.kubernetes.io/storage-class";
const IS_DEFAULT: [&str; 2] =
    ["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"];

/// Returns the name of a claim's storage class (`GetPersistentVolumeClaimClass`).
pub(super) fn claim_class(claim: &Claim) -> &str {
    claim.annotation(CLASS).filter(|c| !c.is_empty()).or(claim.spec().storage_class_name()).unwrap_or("")
}

fn volume_class(volume: &PersistentVolume) -> &str {
    volume.annotation(CLASS).filter(|c| !c.is_empty()).unwrap_or(volume.spec().storage_class_name())
}

/// Returns the newest default class if the claim's class is unset, not just empty (`assignDefaultStorageClass`).
pub(super) fn default_class(classes: &[StorageClass], claim: &Claim) -> Option<StorageClass> {
    if claim.annotation(CLASS).is_some() || claim.spec().storage_class_name().is_some() {
        return None;
    }
    let defaults = classes.iter().filter(|c| IS_DEFAULT.iter().any(|key| c.annotation(key) == Some("true")));
    defaults.max_by_key(|c| (c.metadata().creation_timestamp(), Reverse(c.name()))).cloned()
}

/// Returns whether the volume is bound or pre-bound to the claim.
pub(super) fn belongs(volume: &PersistentVolume, claim: &Claim) -> bool {
    let bound = volume.spec().claim_ref().or_zero();
    (bound.namespace(), bound.name()) == (claim.namespace(), claim.name())
        && (bound.uid().is_empty() || bound.uid() == claim.uid())
}

fn storage(resources: Map<'_, Quantity>) -> i64 {
    resources.get("storage").map_or(0, Quantity::value)
}

/// Returns why the volume does not satisfy the claim.
pub(super) fn mismatch(volume: &PersistentVolume, claim: &Claim) -> Option<String> {
    let (offered, requested) = (volume.spec(), claim.spec());
    if volume.is_terminating() {
        Some(format!("the volume is marked for deletion {:?}", volume.name()))
    } else if storage(offered.capacity()) < storage(requested.resources().requests()) {
        Some("requested PV is too small".to_owned())
    } else if volume_class(volume) != claim_class(claim) {
        Some("storageClassName does not match".to_owned())
    } else if offered.volume_attributes_class_name().unwrap_or("")
        != requested.volume_attributes_class_name().unwrap_or("")
    {
        Some("volumeAttributesClassName does not match".to_owned())
    } else if offered.volume_mode().unwrap_or("Filesystem") != requested.volume_mode().unwrap_or("Filesystem")
    {
        Some("incompatible volumeMode".to_owned())
    } else if !requested.access_modes().iter().all(|m| offered.access_modes().contains(m)) {
        Some("incompatible accessMode".to_owned())
    } else {
        None
    }
}

/// Returns the pre-bound volume, else the smallest available one with the fewest access modes. A
/// WaitForFirstConsumer claim only matches a pre-bound volume.
pub(super) fn best(volumes: &[PersistentVolume], claim: &Claim, waits: bool) -> Option<PersistentVolume> {
    let selector = claim.spec().selector().map(|s| Selector::from_label_selector(Some(s)));
    let available = |v: &&PersistentVolume| {
        v.status().phase() == "Available"
            && v.spec().claim_ref().is_none()
            && selector.as_ref().is_none_or(|s| s.as_ref().is_ok_and(|s| selected(s, v)))
    };
    let matching = volumes.iter().filter(|v| mismatch(v, claim).is_none());
    let pre_bound = matching.clone().find(|v| belongs(v, claim));
    if pre_bound.is_some() || waits {
        return pre_bound.cloned();
    }
    let size = |v: &&PersistentVolume| (v.spec().access_modes().len(), storage(v.spec().capacity()));
    matching.filter(available).min_by_key(size).cloned()
}
