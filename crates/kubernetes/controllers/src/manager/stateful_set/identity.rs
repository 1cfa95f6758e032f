//! The stable identity of a StatefulSet Pod: name, ordinal, labels and volumes.

use super::claims;
use crate::manager::history::{self, REVISION_LABEL};
use crate::manager::pods::{from_template, pod_prefix};
use apimachinery::types::OrZero;
use apimachinery::types::appsv1::{ControllerRevision, StatefulSet};
use apimachinery::types::corev1::{PersistentVolumeClaimVolumeSource, Pod, Volume};

const POD_NAME: &str = "statefulset.kubernetes.io/pod-name";
const POD_INDEX: &str = "apps.kubernetes.io/pod-index";

/// Splits a Pod name into StatefulSet name and ordinal.
pub(super) fn parent_and_ordinal(pod: &Pod) -> Option<(&str, i64)> {
    let (parent, digits) = pod.name().rsplit_once('-')?;
    let digits = Some(digits).filter(|d| !d.is_empty() && d.bytes().all(|b| b.is_ascii_digit()))?;
    digits.parse::<i32>().ok().map(|n| (parent, i64::from(n)))
}

/// Returns the Pod's ordinal, or -1.
pub(super) fn ordinal(pod: &Pod) -> i64 {
    parent_and_ordinal(pod).map_or(-1, |p| p.1)
}

/// The first number.
pub(super) fn start(set: &StatefulSet) -> i64 {
    set.spec().ordinals().or_zero().start()
}

pub(super) fn wanted(set: &StatefulSet) -> i64 {
    set.spec().replicas().unwrap_or(1)
}

/// Returns whether the ordinal is in the StatefulSet's range.
pub(super) fn in_range(set: &StatefulSet, pod: &Pod) -> bool {
    (start(set)..start(set) + wanted(set)).contains(&ordinal(pod))
}

/// Returns whether the Pod's identity and storage match the StatefulSet.
pub(super) fn matches(set: &StatefulSet, pod: &Pod) -> bool {
    let name = pod.name();
    let volumes = pod.spec().volumes();
    parent_and_ordinal(pod).is_some_and(|(parent, n)| {
        parent == set.name()
            && name == format!("{parent}-{n}")
            && pod.label(POD_NAME) == Some(name)
            && claims::names(set, n).all(|(volume, claim)| {
                let its = volumes.iter().find(|v| v.name() == volume);
                its.and_then(Volume::persistent_volume_claim)
                    .is_some_and(|source| source.claim_name() == claim)
            })
    })
}

/// Gives a Pod its labels and volumes (`updateIdentity`, `updateStorage`).
pub(super) fn renew(set: &StatefulSet, pod: &mut Pod, n: i64) {
    let name = format!("{}-{n}", set.name());
    let metadata = pod.metadata_mut();
    metadata.labels_mut().insert(POD_NAME, &name);
    metadata.labels_mut().insert(POD_INDEX, n.to_string());
    metadata.set_name(name);
    metadata.set_namespace(set.namespace());
    let mut volumes = Vec::new();
    for (volume, claim) in claims::names(set, n) {
        let source = PersistentVolumeClaimVolumeSource::new().with_claim_name(claim);
        volumes.push(Volume::new().with_name(volume).with_persistent_volume_claim(source));
        pod.spec_mut().volumes_mut().retain(|other| other.name() != volume);
    }
    volumes.extend(pod.spec().volumes().iter().cloned());
    pod.spec_mut().set_volumes(volumes);
}

/// A new Pod of a revision's template (`newStatefulSetPod`).
pub(super) fn make(set: &StatefulSet, revision: &ControllerRevision, n: i64) -> Pod {
    let mut pod = from_template(&history::template(revision), set, &pod_prefix(set.name()));
    renew(set, &mut pod, n);
    pod.metadata_mut().labels_mut().insert(REVISION_LABEL, revision.name());
    let hostname = pod.name().to_owned();
    pod.spec_mut().set_hostname(hostname);
    if !set.spec().service_name().is_empty() {
        pod.spec_mut().set_subdomain(set.spec().service_name());
    }
    pod
}
