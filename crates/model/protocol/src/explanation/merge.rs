//! How apply decides what to do with each field: by a three-way comparison in kubectl, or by ownership in the server.

use serde::{Deserialize, Serialize};

/// A field, or a list item, of an object.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldName {
    /// Its path with each list item named by its merge key, such as `spec.containers[web].image`.
    pub keyed: String,
    /// Its path in the manifest, as in [`crate::query::Field::path`]; `None` if the manifest lacks it.
    pub in_file: Option<String>,
}

/// Client-side apply's comparison of one object.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Merge {
    /// Whether the object has kubectl's last-applied annotation.
    pub has_last_applied: bool,
    /// Whether it is a Secret with `stringData`, which the server moves into `data`.
    pub has_string_data: bool,
    /// Whether the patch is empty.
    pub is_unchanged: bool,
    /// The first fields, those that change first. The fields that the server owns are left out.
    pub rows: Vec<MergeRow>,
    /// The number of rows at the start that matter most: the changes, and a few fields that were never applied.
    pub prominent: usize,
    /// The number of fields that `rows` has no room for.
    pub omitted: usize,
}

/// One field in a [`Merge`]. A value is shortened YAML or JSON, and `None` where the field is absent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MergeRow {
    /// The field.
    pub field: FieldName,
    /// Its value in the annotation.
    pub last_applied: Option<String>,
    /// Its value in the manifest.
    pub file: Option<String>,
    /// Its value in the cluster.
    pub live: Option<String>,
    /// What the patch does with it.
    pub action: MergeAction,
}

/// What a patch does with a field, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum MergeAction {
    /// Deletes it, because it was applied last time and the manifest lacks it.
    Deletes,
    /// Deletes it, because the manifest sets it to null.
    Clears,
    /// Deletes it, because its map keeps only the fields that the manifest has (`$retainKeys`).
    Drops,
    /// Sets it, because the manifest has changed.
    Sets,
    /// Sets it, because the cluster no longer has the value that was applied.
    Restores,
    /// Puts the items of this list in the manifest's order. The values are their merge keys.
    Reorders,
    /// Leaves it, because neither the manifest nor the last applied one has it.
    Leaves,
    /// Leaves it, because the manifest and the cluster agree.
    Equal,
}

impl MergeAction {
    /// Reports whether the patch removes the field.
    pub fn is_deletion(self) -> bool {
        self < MergeAction::Sets
    }

    /// Reports whether the field is in the patch.
    pub fn is_change(self) -> bool {
        self < MergeAction::Leaves
    }
}

/// Server-side apply's comparison of a manifest with an existing object.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ownership {
    /// The field manager that applies.
    pub manager: String,
    /// The first fields that it applies or has applied, those that conflict or change first.
    pub rows: Vec<OwnerRow>,
    /// The number of the others.
    pub omitted: usize,
}

/// One field in an [`Ownership`]. Values are as in a [`MergeRow`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnerRow {
    /// The field.
    pub field: FieldName,
    /// Its value in the manifest.
    pub file: Option<String>,
    /// Its value before the request.
    pub stored: Option<String>,
    /// The managers that owned it then.
    pub owners: Vec<Owner>,
    /// What the apply does with it, unless another field conflicts.
    pub result: OwnerResult,
}

/// One entry of `managedFields`. Two with the same manager are different owners if they wrote in different ways.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Owner {
    /// The field manager.
    pub manager: String,
    /// Whether it used server-side apply, and not an update or a patch.
    pub has_applied: bool,
    /// The subresource that it wrote through, such as `scale`; usually empty.
    pub subresource: String,
}

/// What a server-side apply does with a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum OwnerResult {
    /// It would change a field that another manager owns, so the request fails.
    Conflict,
    /// Removes it, because the manifest lacks it and nobody else owns it.
    Removes,
    /// Changes it, and takes it from its other owners.
    Takes,
    /// Sets it.
    Sets,
    /// Would remove it, but it has a default, which the server sets in its place.
    Resets,
    /// No longer owns it, but leaves it to its other owners.
    Releases,
    /// Owns it with the value that it has.
    Equal,
}
