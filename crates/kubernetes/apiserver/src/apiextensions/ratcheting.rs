//! Decides whether an update leaves a value unchanged, which may then remain invalid (`CorrelatedObject` in
//! `apiserver/pkg/cel/common`).
//!
//! The schema pairs the parts of the two objects. A field that it does not declare has no counterpart, so an object
//! with such a field always counts as changed. So does the root, because of its metadata.

use apimachinery::json::Json;

/// A value with its counterpart in the old object.
#[derive(Clone, Copy)]
pub(super) struct Correlated<'a> {
    pub value: &'a Json,
    pub old: &'a Json,
    pub schema: &'a Json,
}

impl<'a> Correlated<'a> {
    /// Returns the field `name`, if the schema declares it and both objects have it.
    pub fn field(self, name: &str) -> Option<Correlated<'a>> {
        let property = self.schema.get("properties").and_then(|properties| properties.get(name));
        let additional = self.schema.get("additionalProperties").filter(|a| matches!(a, Json::Obj(_)));
        Some(Correlated {
            value: self.value.get(name)?,
            old: self.old.get(name)?,
            schema: property.or(additional)?,
        })
    }

    /// Pairs an item of a keyed list with the old item that has the same keys.
    pub fn item(self, value: &'a Json) -> Option<Correlated<'a>> {
        let keys = self.keys();
        let has_same_keys = |old: &&Json| {
            !keys.is_empty()
                && keys
                    .iter()
                    .filter_map(Json::as_str)
                    .all(|key| old.get(key).is_some() && old.get(key) == value.get(key))
        };
        Some(Correlated {
            value,
            old: self.old.as_arr()?.iter().find(has_same_keys)?,
            schema: self.schema.get("items")?,
        })
    }

    fn keys(self) -> &'a [Json] {
        self.schema.items_at("x-kubernetes-list-map-keys")
    }

    /// Returns whether the value equals the old one, apart from the order of keyed lists.
    pub fn is_unchanged(self) -> bool {
        match (self.value, self.old) {
            (Json::Obj(new), Json::Obj(old)) => {
                new.len() == old.len()
                    && new.iter().all(|(name, _)| self.field(name).is_some_and(Self::is_unchanged))
            }
            (Json::Arr(new), Json::Arr(old)) if !self.keys().is_empty() => {
                new.len() == old.len()
                    && new.iter().all(|item| self.item(item).is_some_and(Self::is_unchanged))
            }
            (new, old) => new == old,
        }
    }
}
