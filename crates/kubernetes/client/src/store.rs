//! An informer's objects and their secondary indexes (`cache.Indexer`).

use apimachinery::json::Json;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Objects by key (`namespace/name`).
pub(crate) type Objects = BTreeMap<String, Rc<Json>>;

/// Defines a secondary index. An informer builds it on first use and then updates it with each change.
#[derive(Clone, Copy)]
pub struct Index {
    /// Identifies the index among those of one informer.
    pub name: &'static str,
    /// Returns the values under which an object is found.
    pub values: fn(&Json) -> Vec<String>,
}

struct BuiltIndex {
    index: Index,
    by_value: BTreeMap<String, Objects>,
}

impl BuiltIndex {
    fn update(&mut self, key: &str, old: Option<&Json>, new: Option<&Rc<Json>>) {
        let values = new.map(|new| (self.index.values)(new)).unwrap_or_default();
        for value in old.into_iter().flat_map(self.index.values).filter(|v| !values.contains(v)) {
            let Some(objects) = self.by_value.get_mut(&value) else { continue };
            objects.remove(key);
            if objects.is_empty() {
                self.by_value.remove(&value);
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

    /// Stores an object, or removes it if `new` is `None`. Returns the previous one.
    pub fn set(&mut self, key: &str, new: Option<&Rc<Json>>) -> Option<Rc<Json>> {
        let old = match new {
            Some(new) => self.objects.insert(key.to_owned(), new.clone()),
            None => self.objects.remove(key),
        };
        self.indexes.iter_mut().for_each(|index| index.update(key, old.as_deref(), new));
        old
    }

    /// Returns the objects by their values in `index`.
    pub fn index(&mut self, index: Index) -> &BTreeMap<String, Objects> {
        let at = self.indexes.iter().position(|built| built.index.name == index.name).unwrap_or_else(|| {
            let mut built = BuiltIndex { index, by_value: BTreeMap::new() };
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

    #[test]
    fn an_index_follows_additions_updates_and_removals() {
        let words = Index {
            name: "words",
            values: |text| text.as_str().unwrap_or_default().split(' ').map(str::to_owned).collect(),
        };
        let find = |store: &mut Store, word| -> Vec<String> {
            store.index(words).get(word).into_iter().flatten().map(|(key, o)| format!("{key}={o}")).collect()
        };
        let mut store = Store::default();
        store.set("b", Some(&Rc::new("x y".into())));
        assert_eq!(find(&mut store, "x"), [r#"b="x y""#]);
        store.set("a", Some(&Rc::new("y".into())));
        store.set("b", Some(&Rc::new("y z".into())));
        assert_eq!(find(&mut store, "y"), [r#"a="y""#, r#"b="y z""#]);
        store.set("b", None);
        assert_eq!(find(&mut store, "y"), [r#"a="y""#]);
        assert_eq!(store.index(words).len(), 1);
    }
}
