//! Patches: what the API server applies (JSON patch, merge patch, strategic merge patch) and what kubectl computes
//! (two-way and three-way merge patches).
//!
//! | item | upstream |
//! |---|---|
//! | [`json_patch`] | `gopkg.in/evanphx/json-patch.v4`, `Patch.Apply` |
//! | [`merge_patch`] | the same package, `MergePatch` |
//! | [`strategic_merge`] | `k8s.io/apimachinery/pkg/util/strategicpatch`, `StrategicMergePatch` |
//! | [`create_two_way`], [`create_three_way`] | `CreateTwoWayMergePatch`, `CreateThreeWayMergePatch` |
//! | [`create_three_way_json`] | `jsonmergepatch.CreateThreeWayJSONMergePatch` |
//! | [`apply`] | the order of checks of `endpoints/handlers/patch.go` |
//!
//! Upstream iterates Go maps in random order; this iterates by key, and reports the first error found. Where
//! upstream panics, the error is the Go runtime's message.

mod conflict;
mod diff;
mod govalue;
mod json_patch;
mod lists;
mod merge;
mod meta;
mod strategic;

pub use govalue::{go_type, go_value};
pub use json_patch::json_patch;
pub use merge::{create_three_way_json, merge_patch};
pub use meta::{MergeSchema, Rules};

use crate::catalog::Gvk;
use crate::json::{Json, Map};

/// The most operations a JSON patch may have.
pub(crate) const MAX_JSON_PATCH_OPERATIONS: usize = 10_000;

/// An error from applying or computing a patch, classified by the resulting response. `Display` matches
/// upstream.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PatchError {
    /// The body is not a valid patch (400).
    #[error("{0}")]
    Malformed(String),
    /// The JSON patch has too many operations (413).
    #[error("The allowed maximum operations in a JSON patch is {MAX_JSON_PATCH_OPERATIONS}, got {0}")]
    TooMany(usize),
    /// A test failed or a path is missing (422). The response has a generic message instead of this one.
    #[error("{0}")]
    Refused(String),
    /// The strategic merge failed (500).
    #[error("{0}")]
    Strategic(String),
}

/// The patch format, selected by Content-Type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PatchType {
    /// `application/json-patch+json`
    Json,
    /// `application/merge-patch+json`
    Merge,
    /// `application/strategic-merge-patch+json`
    Strategic,
}

/// Applies a PATCH request body to the current object, checking in the same order as upstream's handler.
pub fn apply(kind: PatchType, gvk: &Gvk, present: &Json, body: &Json) -> Result<Json, PatchError> {
    let no_map = || {
        let got = body.kind_name();
        format!("json: cannot unmarshal {got} into Go value of type map[string]interface {{}}")
    };
    let is_map = matches!(body, Json::Obj(_) | Json::Null);
    match kind {
        PatchType::Json => {
            json_patch::check_shape(body)?;
            json_patch(present, body)
        }
        PatchType::Merge if is_map => merge_patch(present, body),
        PatchType::Merge => Err(PatchError::Malformed(format!("error decoding patch: {}", no_map()))),
        PatchType::Strategic if is_map => strategic_merge(gvk, present, body),
        PatchType::Strategic => Err(PatchError::Malformed(no_map())),
    }
}

/// Applies a strategic merge patch to an object of a built-in kind: maps are merged, lists replaced, or merged by their
/// merge key where the schema says so. Directives: `$patch: delete|replace` in maps and list elements,
/// `$deleteFromPrimitiveList/FIELD`, `$setElementOrder/FIELD`, `$retainKeys`.
pub fn strategic_merge(gvk: &Gvk, doc: &Json, patch: &Json) -> Result<Json, PatchError> {
    let Some(meta) = meta::Meta::of(gvk, Rules::GoStructs) else {
        return Err(PatchError::Malformed("strategic merge patch format is not supported".into()));
    };
    let (doc, patch) = (as_map(doc)?, as_map(patch)?);
    let options = strategic::MergeOptions { merge_parallel_lists: true, ignore_unmatched_nulls: true };
    Ok(Json::Obj(strategic::merge_map(doc.clone(), patch.clone(), &meta, options)?))
}

/// Computes the strategic merge patch from `original` to `modified`, or a merge patch if the kind has no
/// schema.
pub fn create_two_way(gvk: &Gvk, original: &Json, modified: &Json) -> Result<Json, PatchError> {
    let (o, m) = (as_map(original)?, as_map(modified)?);
    match meta::Meta::of(gvk, Rules::GoStructs) {
        Some(meta) => Ok(Json::Obj(diff::two_way(o, m, &meta)?)),
        None => Ok(Json::Obj(merge::diff(o, m))),
    }
}

/// Computes the patch that `kubectl apply` sends: deletions from `original` (the last applied configuration)
/// to `modified`, plus changes from `current` (the live object) to `modified`. Null means a missing document.
/// Kinds without a schema use [`create_three_way_json`].
pub fn create_three_way(
    gvk: &Gvk,
    original: &Json,
    modified: &Json,
    current: &Json,
) -> Result<Json, PatchError> {
    create_three_way_with(gvk, original, modified, current, Rules::GoStructs, true)
}

/// Computes a three-way patch with the metadata selected by `rules`. Unless `overwrite` is set, fails if it
/// would overwrite another writer's change.
pub fn create_three_way_with(
    gvk: &Gvk,
    original: &Json,
    modified: &Json,
    current: &Json,
    rules: Rules,
    overwrite: bool,
) -> Result<Json, PatchError> {
    let Some(meta) = meta::Meta::of(gvk, rules) else {
        return create_three_way_json(original, modified, current);
    };
    let (o, m, c) = (as_map(original)?, as_map(modified)?, as_map(current)?);
    Ok(Json::Obj(diff::three_way(o, m, c, &meta, overwrite)?))
}

/// An object's members; null is an empty document.
fn as_map(j: &Json) -> Result<&Map, PatchError> {
    static EMPTY: Map = Map::new();
    match j {
        Json::Obj(m) => Ok(m),
        Json::Null => Ok(&EMPTY),
        _ => Err(PatchError::Malformed("invalid JSON document".into())),
    }
}

/// `mergepatch.ErrBadArgType`, with the expected and actual Go types.
fn bad_arg(expected: &str, got: &Json) -> PatchError {
    PatchError::Strategic(format!("expected a {expected}, but received a {}", govalue::type_text(got)))
}

/// `mergepatch.ErrNoMergeKey`.
fn no_merge_key(m: &Map, key: &str) -> PatchError {
    let text = govalue::map_text(m);
    PatchError::Strategic(format!("map: {text} does not contain declared merge key: {key}"))
}

const GO_MAP: &str = "map[string]interface {}";
const GO_LIST: &str = "[]interface {}";
const NIL_DEREFERENCE: &str = "runtime error: invalid memory address or nil pointer dereference";
