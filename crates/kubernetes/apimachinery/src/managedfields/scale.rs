//! Carries the owners of a replica count from an object to its Scale and back.
//!
//! Upstream: `ScaleHandler`.

use super::{Entry, Managers, Set, VersionedSet, encode};

/// The API version of a Scale.
pub const SCALE_VERSION: &str = "autoscaling/v1";

/// The ownership of one object's replica count.
pub struct ReplicaOwners<'a> {
    /// The object's entries.
    pub parent: Managers,
    /// Returns the path of the count in an API version: an empty set if it has none, and `None` if the version does
    /// not exist.
    pub path: &'a dyn Fn(&str) -> Option<Set>,
}

impl ReplicaOwners<'_> {
    /// Returns the managedFields of the Scale: one entry for each owner of the count.
    pub fn to_scale(&self) -> Vec<Entry> {
        let mut scale = Managers::new();
        for (id, owned) in &self.parent {
            if (self.path)(&owned.api_version).is_some_and(|path| owns(owned, &path)) {
                let api_version = SCALE_VERSION.to_owned();
                scale
                    .insert(id.clone(), VersionedSet { api_version, time: owned.time, set: path_in_scale() });
            }
        }
        encode(scale)
    }

    /// Returns the object's managedFields after a write in `api_version` that left the Scale with the entries `scale`.
    ///
    /// The ID of an Update entry includes its version, so it is never found on the other side. As upstream, such an
    /// owner of an unchanged count gets a second entry, without a time.
    pub fn to_parent(&self, mut scale: Managers, api_version: &str) -> Vec<Entry> {
        let mut parent = Managers::new();
        for (id, owned) in &self.parent {
            let Some(path) = (self.path)(&owned.api_version) else { continue };
            let mut owned = owned.clone();
            if owns(&owned, &path) && scale.remove(id).is_none() {
                owned.set = owned.set.difference(&path);
            }
            parent.insert(id.clone(), owned);
        }
        for (id, _) in scale.into_iter().filter(|(_, owned)| owns(owned, &path_in_scale())) {
            let time = self.parent.get(&id).and_then(|owned| owned.time);
            let set = (self.path)(api_version).unwrap_or_default();
            parent.insert(id, VersionedSet { api_version: api_version.to_owned(), time, set });
        }
        parent.retain(|_, owned| !owned.set.is_empty());
        encode(parent)
    }
}

fn path_in_scale() -> Set {
    Set::of_fields(&["spec.replicas"])
}

fn owns(owned: &VersionedSet, path: &Set) -> bool {
    !owned.set.intersection(path).is_empty()
}
