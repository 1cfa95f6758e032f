//! The paths of an entry refer to the API version that its manager used, so objects are compared in that version.

use super::typed::reconciled;
use super::{Comparison, Managers, Node, Set, Shape, Update, compare};
use crate::catalog::Gvk;
use crate::json::Json;
use indexmap::IndexMap;

/// The API versions of a kind, other than the request's.
pub trait Versions {
    /// Converts an object, which may be incomplete. Returns `None` if the version does not exist.
    ///
    /// # Errors
    /// Fails if the object does not fit the version.
    fn convert(&self, object: &Json, api_version: &str) -> Result<Option<Json>, String>;
    /// Returns the shape of the kind in a version.
    fn shape(&self, api_version: &str) -> Shape<'_>;
    /// Returns the paths in a version that the request cannot change.
    fn reset_fields(&self, api_version: &str) -> Set;
}

/// What a request does to the paths of one version.
pub(super) struct Changes {
    /// Added or modified.
    pub changed: Set,
    pub removed: Set,
}

impl From<Comparison> for Changes {
    fn from(diff: Comparison) -> Changes {
        Changes { changed: diff.modified.union(diff.added), removed: diff.removed }
    }
}

impl<T> Update<'_, T> {
    /// Returns an object in `api_version`, or `None` if that version does not exist.
    pub(super) fn in_version(&self, object: Json, api_version: &str) -> Result<Option<Json>, String> {
        let is_converted = ["", api_version].contains(&Gvk::of_json(&object).api_version().as_str());
        match self.versions {
            Some(versions) if !is_converted => versions.convert(&object, api_version),
            _ => Ok(Some(object)),
        }
    }

    pub(super) fn shape_in(&self, api_version: &str) -> Shape<'_> {
        match self.versions {
            Some(versions) => versions.shape(api_version),
            None => self.shape.clone(),
        }
    }

    /// Adapts the entries of a custom resource to its current definition (`reconcileManagedFieldsWithSchemaChanges`).
    ///
    /// # Errors
    /// Fails if `live` does not fit the version of an entry.
    pub(super) fn reconcile(&self, live: Node<'_>, managers: &mut Managers) -> Result<(), String> {
        let Shape::Custom(_) = self.shape else { return Ok(()) };
        for entry in managers.values_mut() {
            if entry.api_version != self.api_version {
                self.in_version(live.to_json(), &entry.api_version)?;
            }
            entry.set = reconciled(&entry.set, &self.shape_in(&entry.api_version));
        }
        Ok(())
    }

    /// Compares two objects in the request's version and in that of each entry. It drops the entries whose version
    /// no longer exists.
    pub(super) fn changes(
        &self,
        old: Node<'_>,
        new: Node<'_>,
        managers: &mut Managers,
    ) -> Result<IndexMap<String, Changes>, String> {
        let own = compare(old, new, self.shape).without(self.reset_fields);
        let mut all: IndexMap<String, Changes> = IndexMap::from([(self.api_version.to_owned(), own.into())]);
        for version in managers.values().map(|entry| &entry.api_version) {
            let convert = |object: Node<'_>, which: &str| {
                let converted = self.in_version(object.to_json(), version);
                converted.map_err(|e| format!("failed to convert {which} object: {e}"))
            };
            if !all.contains_key(version)
                && let Some(old) = convert(old, "old")?
                && let Some(new) = convert(new, "new")?
            {
                let reset = self.versions.map(|versions| versions.reset_fields(version)).unwrap_or_default();
                all.insert(
                    version.clone(),
                    compare(&old, &new, &self.shape_in(version)).without(&reset).into(),
                );
            }
        }
        managers.retain(|_, entry| all.contains_key(&entry.api_version));
        Ok(all)
    }
}
