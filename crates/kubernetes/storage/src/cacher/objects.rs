//! The objects of a watch cache, ordered by key and indexed by the resource's trigger field (`storage/cacher/store`).

use super::CachedObject;
use indexmap::IndexMap;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::rc::Rc;

/// An object with its key.
pub(super) type Entry<'a> = (&'a Rc<str>, &'a Rc<CachedObject>);

/// The current objects. Keys have no path prefix.
pub(super) struct Objects {
    by_key: BTreeMap<Rc<str>, Rc<CachedObject>>,
    indexed_field: Option<&'static str>,
    /// The keys of the objects with each value of `indexed_field`.
    index: IndexMap<Box<str>, BTreeSet<Rc<str>>>,
    stored_size: u64,
}

/// The keys of a list or watch.
#[derive(Clone, Copy)]
pub(super) struct KeyRange<'a> {
    /// A prefix such as `/pods/default/`, or one object's key.
    pub key: &'a str,
    /// Whether `key` is a prefix.
    pub recursive: bool,
    /// The first key of a continued list.
    pub from: Option<&'a str>,
}

impl<'a> KeyRange<'a> {
    pub fn contains(&self, key: &str) -> bool {
        if self.recursive { key.starts_with(self.key) } else { key == self.key }
    }

    /// Returns the lowest key that is listed.
    pub fn first(&self) -> &'a str {
        self.from.filter(|_| self.recursive).unwrap_or(self.key)
    }

    fn bounds(&self) -> (Bound<&'a str>, Bound<&'a str>) {
        (Bound::Included(self.first()), Bound::Unbounded)
    }
}

impl Objects {
    pub fn new(indexed_field: Option<&'static str>) -> Objects {
        Objects { by_key: BTreeMap::new(), indexed_field, index: IndexMap::new(), stored_size: 0 }
    }

    pub fn len(&self) -> usize {
        self.by_key.len()
    }

    /// Returns the total size of the values in etcd, in bytes.
    pub fn stored_size(&self) -> u64 {
        self.stored_size
    }

    pub fn get(&self, key: &str) -> Option<&Rc<CachedObject>> {
        self.by_key.get(key)
    }

    pub fn iter(&self) -> impl Iterator<Item = Entry<'_>> {
        self.by_key.iter()
    }

    /// Stores or, with `None`, removes the object at `key`. Returns the previous one.
    pub fn replace(&mut self, key: &Rc<str>, object: Option<&Rc<CachedObject>>) -> Option<Rc<CachedObject>> {
        let previous = match object {
            Some(object) => self.by_key.insert(key.clone(), object.clone()),
            None => self.by_key.remove(key),
        };
        self.stored_size += object.map_or(0, |o| o.stored_size as u64);
        self.stored_size -= previous.as_ref().map_or(0, |o| o.stored_size as u64);
        if let Some(field) = self.indexed_field {
            let [old, new] = [previous.as_ref(), object].map(|o| o.map(|o| o.attributes.field(field)));
            if old != new {
                self.reindex(key, old, new);
            }
        }
        previous
    }

    fn reindex(&mut self, key: &Rc<str>, old: Option<&str>, new: Option<&str>) {
        if let Some(old) = old
            && self.index.get_mut(old).is_some_and(|keys| keys.remove(key) && keys.is_empty())
        {
            self.index.swap_remove(old);
        }
        if let Some(new) = new {
            self.index.entry(new.into()).or_default().insert(key.clone());
        }
    }

    /// Iterates in key order over the objects in `range`; with `indexed`, only over those whose indexed field has
    /// that value.
    pub fn range<'a>(
        &'a self,
        range: KeyRange<'a>,
        indexed: Option<&str>,
    ) -> impl Iterator<Item = Entry<'a>> + use<'a> {
        let all =
            if indexed.is_none() { self.by_key.range::<str, _>(range.bounds()) } else { Default::default() };
        let keys =
            indexed.and_then(|value| self.index.get(value)).map(|keys| keys.range::<str, _>(range.bounds()));
        let selected = keys.unwrap_or_default().map(|key| (key, &self.by_key[key]));
        all.chain(selected).take_while(move |(key, _)| range.contains(key))
    }
}
