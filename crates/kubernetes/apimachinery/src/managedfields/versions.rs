//! The paths of an entry refer to the API version that its manager used, so objects are compared in that version.

use super::{Comparison, Managers, Node, Set, Shape, Update, compare};
use crate::catalog::Gvk;
use crate::json::Json;
use indexmap::IndexMap;

/// The API versions of a kind, other than the request's.
pub trait Versions {
    /// Converts an object, which may be incomplete. Returns `None` if the version does not exist.
    fn convert(&self, object: &Json, api_version: &str) -> Option<Json>;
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
    /// Returns an object in `api_version`, and its shape there.
    pub(super) fn in_version(&self, object: Json, api_version: &str) -> Option<(Json, Shape<'_>)> {
        let Some(versions) = self.versions else { return Some((object, self.shape.clone())) };
        let is_converted = ["", api_version].contains(&Gvk::of_json(&object).api_version().as_str());
        Some((
            if is_converted { object } else { versions.convert(&object, api_version)? },
            versions.shape(api_version),
        ))
    }

    /// Compares two objects in the request's version and in that of each entry. It drops the entries whose version
    /// no longer exists.
    pub(super) fn changes(
        &self,
        old: Node<'_>,
        new: Node<'_>,
        managers: &mut Managers,
    ) -> IndexMap<String, Changes> {
        let own = compare(old, new, self.shape).without(self.reset_fields);
        let mut all = IndexMap::from([(self.api_version.to_owned(), own.into())]);
        managers.retain(|_, entry| {
            let version = &entry.api_version;
            if !all.contains_key(version)
                && let Some((old, shape)) = self.in_version(old.to_json(), version)
                && let Some((new, _)) = self.in_version(new.to_json(), version)
            {
                let reset = self.versions.map(|versions| versions.reset_fields(version)).unwrap_or_default();
                all.insert(version.clone(), compare(&old, &new, &shape).without(&reset).into());
            }
            all.contains_key(version)
        });
        all
    }
}
