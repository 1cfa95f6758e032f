//! Old Pod templates of StatefulSets and DaemonSets, kept in ControllerRevisions (`pkg/controller/history`).

use super::pods::seconds;
use api::hash::{FNV32_BASIS, safe_encode};
use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::types::appsv1::ControllerRevision;
use apimachinery::types::corev1::PodTemplateSpec;
use apimachinery::types::metav1::ObjectMeta;
use kube_client::owner_reference;

/// The label of Pods that names their revision's hash.
pub(super) const REVISION_LABEL: &str = "controller-revision-hash";
/// Maximum length of the owner's name within a revision name.
const NAME_CHARS: usize = 223;

/// Returns the value of [`REVISION_LABEL`] for a Pod or a revision.
pub(super) fn revision_label(object: &Struct) -> &str {
    object.label(REVISION_LABEL).unwrap_or("")
}

/// Builds the strategic merge patch that restores the owner's template.
pub(super) fn data(template: &PodTemplateSpec) -> Json {
    let mut template = template.to_json();
    template.set_at("$patch", "replace");
    json!({"spec": {"template": template}})
}

/// Returns whether a revision holds this patch, however it is formatted.
pub(super) fn matches(revision: &ControllerRevision, data: &Json) -> bool {
    Json::parse(revision.data()).is_ok_and(|kept| kept == *data)
}

/// The template that a revision keeps; empty if it cannot be decoded.
pub(super) fn template(revision: &ControllerRevision) -> PodTemplateSpec {
    let data = Json::parse(revision.data()).unwrap_or_default();
    data.at("spec.template")
        .and_then(|template| PodTemplateSpec::from_json(template).ok())
        .unwrap_or_default()
}

/// Oldest first.
pub(super) fn sort(revisions: &mut [ControllerRevision]) {
    revisions.sort_by_cached_key(|r| {
        (r.revision(), seconds(r.metadata().creation_timestamp()), r.name().to_owned())
    });
}

/// `HashControllerRevision`: 32-bit FNV-1 of the data's text and the number of collisions.
pub(super) fn hash(data: &Json, collisions: i64) -> String {
    let mut text = data.to_vec();
    text.extend_from_slice(collisions.to_string().as_bytes());
    let sum = text.iter().fold(FNV32_BASIS, |h, b| h.wrapping_mul(0x0100_0193) ^ u32::from(*b));
    safe_encode(&sum.to_string())
}

pub(super) fn name(owner: &Struct, hash: &str) -> String {
    let prefix: String = owner.name().chars().take(NAME_CHARS).collect();
    format!("{prefix}-{hash}")
}

/// A revision of the owner's template, with the template's labels and one more.
pub(super) fn revision(
    owner: &Struct,
    template: &PodTemplateSpec,
    name: &str,
    label: (&str, &str),
) -> ControllerRevision {
    let metadata = ObjectMeta::named(owner.namespace(), name)
        .with_labels(template.metadata().labels().iter().chain([label]))
        .with_annotations(owner.metadata().annotations())
        .with_owner_references([owner_reference(owner)]);
    ControllerRevision::new().with_metadata(metadata).with_data(&data(template))
}
