//! Old Pod templates of StatefulSets and DaemonSets, kept in ControllerRevisions (`pkg/controller/history`).

use super::pods::seconds;
use api::hash::{FNV32_BASIS, safe_encode};
use apimachinery::json::Json;
use kube_client::{RequestError, Resource, object, owner_reference, resources};
use std::rc::Rc;

/// The label of Pods that names their revision's hash.
pub(super) const REVISION_LABEL: &str = "controller-revision-hash";
/// Maximum length of the owner's name within a revision name.
const NAME_CHARS: usize = 223;

/// Builds the strategic merge patch that restores the owner's template.
pub(super) fn data(owner: &Json) -> Json {
    let mut template = owner.at("spec.template").cloned().unwrap_or_else(Json::obj);
    template.set_at("$patch", "replace");
    object([("spec", object([("template", template)]))])
}

/// The template that a revision keeps.
pub(super) fn template(revision: &Json) -> Json {
    let mut template = revision.at("data.spec.template").cloned().unwrap_or_default();
    template.remove_at("$patch");
    template
}

/// A revision's number.
pub(super) fn number(revision: &Json) -> i64 {
    revision.int_at("revision").unwrap_or(0)
}

/// Returns the highest revision number, or 0.
pub(super) fn newest(revisions: &[Rc<Json>]) -> i64 {
    revisions.iter().map(|r| number(r)).max().unwrap_or(0)
}

/// Oldest first.
pub(super) fn sort(revisions: &mut [Rc<Json>]) {
    revisions.sort_by_cached_key(|r| {
        let created = seconds(r.str_at("metadata.creationTimestamp"));
        (number(r), created, r.str_at("metadata.name").to_owned())
    });
}

/// `HashControllerRevision`: 32-bit FNV-1 of the data's text and the number of collisions.
pub(super) fn hash(data: &Json, collisions: i64) -> String {
    let mut text = data.to_vec();
    text.extend_from_slice(collisions.to_string().as_bytes());
    let sum = text.iter().fold(FNV32_BASIS, |h, b| h.wrapping_mul(0x0100_0193) ^ u32::from(*b));
    safe_encode(&sum.to_string())
}

pub(super) fn name(owner: &Json, hash: &str) -> String {
    let prefix: String = owner.str_at("metadata.name").chars().take(NAME_CHARS).collect();
    format!("{prefix}-{hash}")
}

/// A revision of the owner's template, with the template's labels and one more.
pub(super) fn revision(
    owner: &Json,
    resource: &Resource,
    number: i64,
    label: &str,
    hash: &str,
    data: Json,
) -> Json {
    let mut labels = owner.at("spec.template.metadata.labels").cloned().unwrap_or_else(Json::obj);
    if let Some(labels) = labels.as_obj_mut() {
        labels.insert(label.to_owned(), hash.into());
    }
    let annotations = owner.at("metadata.annotations").cloned().unwrap_or_default();
    object([
        ("kind", "ControllerRevision".into()),
        ("apiVersion", "apps/v1".into()),
        (
            "metadata",
            object([
                ("name", name(owner, hash).into()),
                ("namespace", owner.str_at("metadata.namespace").into()),
                ("labels", labels),
                ("annotations", annotations),
                ("ownerReferences", vec![owner_reference(owner, resource)].into()),
            ]),
        ),
        ("data", data),
        ("revision", number.into()),
    ])
}

/// Updates a ControllerRevision's revision number.
pub(super) async fn renumber(
    api: &kube_client::Client,
    revision: &Json,
    number: i64,
) -> Result<Rc<Json>, RequestError> {
    let mut copy = revision.clone();
    copy.set_at("revision", number);
    api.update(&resources::controller_revisions(), &copy, "").await.map(Rc::new)
}
