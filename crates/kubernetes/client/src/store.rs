//! An informer's objects and their secondary indexes (`cache.Indexer`).

use apimachinery::object::Struct;
use indexmap::IndexMap;
use std::collections::BTreeMap;

/// Objects by key (`namespace/name`).
pub(crate) type Objects = BTreeMap<String, Struct>;

/// A notification delivered to event handlers.
pub enum Change<T = Struct> {
    /// An object was added to the cache.
    Added(T),
    /// An object changed; holds the old and new states.
    Updated(T, T),
    /// An object was deleted; holds its last known state.
    Deleted(T),
}

impl<T> Change<T> {
    /// Returns the latest known state of the object.
    pub fn object(&self) -> &T {
        match self {
            Change::Added(o) | Change::Updated(_, o) | Change::Deleted(o) => o,
        }
    }

    pub(crate) fn map<U>(&self, convert: fn(&T) -> U) -> Change<U> {
        match self {
            Change::Added(new) => Change::Added(convert(new)),
            Change::Updated(old, new) => Change::Updated(convert(old), convert(new)),
            Change::Deleted(old) => Change::Deleted(convert(old)),
        }
    }
}

/// Defines a secondary index. An informer builds it on first use and then updates it with each change.
#[derive(Clone, Copy)]
pub struct Index {
    /// Identifies the index among those of one informer.
    pub name: &'static str,
    /// Returns the values under which an object is found.
    pub values: fn(&Struct) -> Vec<String>,
}

struct BuiltIndex {
    index: Index,
    by_value: IndexMap<String, Objects>,
}

impl BuiltIndex {
    fn update(&mut self, key: &str, old: Option<&Struct>, new: Option<&Struct>) {
        let values = new.map(self.index.values).unwrap_or_default();
        for value in old.into_iter().flat_map(self.index.values).filter(|v| !values.contains(v)) {
            let Some(objects) = self.by_value.get_mut(&value) else { continue };
            objects.remove(key);
            if objects.is_empty() {
                self.by_value.swap_remove(&value);
            }
        }
        let Some(new) = new else { return };
        for value in values {
            self.by_value.entry(value).or_default().insert(key.to_owned(), new.clone());
        }
    }
}

#[derive(Default)]
pub(crate) struct Store {
    objects: Objects,
    indexes: Vec<BuiltIndex>,
}

impl Store {
    pub fn objects(&self) -> &Objects {
        &self.objects
    }

    pub fn in_namespace(&self, namespace: &str) -> impl Iterator<Item = &Struct> {
        // `0` is the character after `/`.
        self.objects.range(format!("{namespace}/")..format!("{namespace}0")).map(|(_, object)| object)
    }

    /// Stores an object, or removes it if `new` is `None`. Returns the previous one.
    pub fn set(&mut self, key: &str, new: Option<&Struct>) -> Option<Struct> {
        let old = match new {
            Some(new) => self.objects.insert(key.to_owned(), new.clone()),
            None => self.objects.remove(key),
        };
        self.indexes.iter_mut().for_each(|index| index.update(key, old.as_ref(), new));
        old
    }

    /// Returns the objects by their values in `index`.
    pub fn index(&mut self, index: Index) -> &IndexMap<String, Objects> {
        let at = self.indexes.iter().position(|built| built.index.name == index.name).unwrap_or_else(|| {
            let mut built = BuiltIndex { index, by_value: IndexMap::new() };
            self.objects.iter().for_each(|(key, object)| built.update(key, None, Some(object)));
            self.indexes.push(built);
            self.indexes.len() - 1
        });
        &self.indexes[at].by_value
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use apimachinery::types::corev1::Pod;
    use apimachinery::types::metav1::ObjectMeta;

    fn named(name: &str) -> Struct {
        Pod::new().with_metadata(ObjectMeta::named("", name)).into()
    }

    #[test]
    fn an_index_follows_additions_updates_and_removals() {
        let words =
            Index { name: "words", values: |text| text.name().split(' ').map(str::to_owned).collect() };
        let find = |store: &mut Store, word| -> Vec<String> {
            store
                .index(words)
                .get(word)
                .into_iter()
                .flatten()
                .map(|(key, o)| format!("{key}={:?}", o.name()))
                .collect()
        };
        let mut store = Store::default();
        store.set("b", Some(&named("x y")));
        assert_eq!(find(&mut store, "x"), [r#"b="x y""#]);
        store.set("a", Some(&named("y")));
        store.set("b", Some(&named("y z")));
        assert_eq!(find(&mut store, "y"), [r#"a="y""#, r#"b="y z""#]);
        store.set("b", None);
        assert_eq!(find(&mut store, "y"), [r#"a="y""#]);
        assert_eq!(store.index(words).len(), 1);
    }
}
