//! Typed access to list and map fields. A nil collection reads as an empty one.

use super::{Element, Marker, Typed};
use crate::object::{Struct, Value};
use crate::schema::FieldId;
use std::collections::{BTreeMap, btree_map};
use std::marker::PhantomData;

/// A borrowed list of `T`.
#[derive(Clone, Debug, PartialEq)]
pub struct List<'a, T>(&'a [Value], PhantomData<T>);

impl<T: Clone> Copy for List<'_, T> {}

impl<T> Default for List<'_, T> {
    fn default() -> Self {
        List(&[], PhantomData)
    }
}

impl<'a, T: Element> List<'a, T> {
    pub(super) fn of(value: Option<&'a Value>) -> Self {
        List(value.and_then(Value::as_list).unwrap_or(&[]), PhantomData)
    }

    /// Returns the number of elements.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns whether the list has no elements.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the element at `index`.
    pub fn get(&self, index: usize) -> Option<T::Ref<'a>> {
        Some(T::read(Some(self.0.get(index)?)))
    }

    /// Returns the first element.
    pub fn first(&self) -> Option<T::Ref<'a>> {
        self.get(0)
    }

    /// Iterates over the elements.
    pub fn iter(&self) -> Iter<'a, T> {
        Iter(self.0.iter(), PhantomData)
    }

    /// Copies the elements.
    pub fn to_vec(&self) -> Vec<T>
    where
        T::Ref<'a>: Into<T>,
    {
        self.iter().map(Into::into).collect()
    }
}

impl List<'_, String> {
    /// Returns whether an element equals `text`.
    pub fn contains(&self, text: &str) -> bool {
        self.iter().any(|element| element == text)
    }
}

impl<'a, T: Element> IntoIterator for List<'a, T> {
    type Item = T::Ref<'a>;
    type IntoIter = Iter<'a, T>;

    fn into_iter(self) -> Iter<'a, T> {
        self.iter()
    }
}

/// The iterator of a [`List`].
#[derive(Clone)]
pub struct Iter<'a, T>(std::slice::Iter<'a, Value>, PhantomData<T>);

impl<'a, T: Element> Iterator for Iter<'a, T> {
    type Item = T::Ref<'a>;

    fn next(&mut self) -> Option<Self::Item> {
        Some(T::read(Some(self.0.next()?)))
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.0.size_hint()
    }
}

impl<T: Element> DoubleEndedIterator for Iter<'_, T> {
    fn next_back(&mut self) -> Option<Self::Item> {
        Some(T::read(Some(self.0.next_back()?)))
    }
}

/// A list field that is being changed. It stays nil until an element is added.
pub struct ListMut<'a, T>(&'a mut Struct, FieldId, PhantomData<T>);

impl<'a, T: Element> ListMut<'a, T> {
    pub(super) fn of(parent: &'a mut Struct, field: FieldId) -> Self {
        ListMut(parent, field, PhantomData)
    }

    /// Appends an element.
    pub fn push(&mut self, element: impl Into<T>) {
        if let Value::List(list) = self.0.entry(self.0.ty().field_by_id(self.1)) {
            list.push(element.into().into());
        }
    }

    /// Appends elements.
    pub fn extend(&mut self, elements: impl IntoIterator<Item: Into<T>>) {
        elements.into_iter().for_each(|element| self.push(element));
    }

    /// Removes the elements for which `keep` returns false.
    pub fn retain(&mut self, mut keep: impl FnMut(T::Ref<'_>) -> bool) {
        if let Some(Value::List(mut list)) = self.0.remove_id(self.1) {
            list.retain(|element| keep(T::read(Some(element))));
            self.0.write_collection(self.1.0, Value::List(list));
        }
    }

    /// Makes the list nil.
    pub fn clear(&mut self) {
        self.0.remove_id(self.1);
    }
}

impl<'a, M: Marker> ListMut<'a, Typed<M>> {
    /// Iterates mutably over the elements.
    pub fn iter_mut(self) -> impl Iterator<Item = &'a mut Typed<M>> {
        let list = self.0.get_id_mut(self.1).and_then(Value::as_list_mut).map(Vec::as_mut_slice);
        list.unwrap_or_default().iter_mut().filter_map(Value::as_struct_mut).map(Typed::wrap_mut)
    }
}

/// A borrowed map from strings to `T`, in key order.
#[derive(Clone, Debug, PartialEq)]
pub struct Map<'a, T>(&'a BTreeMap<String, Value>, PhantomData<T>);

impl<T: Clone> Copy for Map<'_, T> {}

impl<'a, T: Element> Map<'a, T> {
    pub(super) fn of(value: Option<&'a Value>) -> Self {
        static EMPTY: BTreeMap<String, Value> = BTreeMap::new();
        Map(value.and_then(Value::as_map).unwrap_or(&EMPTY), PhantomData)
    }

    /// Returns the number of entries.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Returns whether the map has no entries.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the value of a key.
    pub fn get(&self, key: &str) -> Option<T::Ref<'a>> {
        Some(T::read(Some(self.0.get(key)?)))
    }

    /// Returns whether the map has a key.
    pub fn contains_key(&self, key: &str) -> bool {
        self.0.contains_key(key)
    }

    /// Iterates over the keys.
    pub fn keys(&self) -> impl Iterator<Item = &'a str> + use<'a, T> {
        self.0.keys().map(String::as_str)
    }

    /// Iterates over the entries.
    pub fn iter(&self) -> MapIter<'a, T> {
        MapIter(self.0.iter(), PhantomData)
    }

    /// Copies the entries.
    pub fn to_map(&self) -> BTreeMap<String, T>
    where
        T::Ref<'a>: Into<T>,
    {
        let mut map = BTreeMap::new();
        map.extend(self.iter().map(|(key, value)| (key.to_owned(), value.into())));
        map
    }
}

impl<'a, T: Element> IntoIterator for Map<'a, T> {
    type Item = (&'a str, T::Ref<'a>);
    type IntoIter = MapIter<'a, T>;

    fn into_iter(self) -> MapIter<'a, T> {
        self.iter()
    }
}

/// The iterator of a [`Map`].
#[derive(Clone)]
pub struct MapIter<'a, T>(btree_map::Iter<'a, String, Value>, PhantomData<T>);

impl<'a, T: Element> Iterator for MapIter<'a, T> {
    type Item = (&'a str, T::Ref<'a>);

    fn next(&mut self) -> Option<Self::Item> {
        let (key, value) = self.0.next()?;
        Some((key, T::read(Some(value))))
    }
}

/// A map field that is being changed. It stays nil until an entry is added.
pub struct MapMut<'a, T>(&'a mut Struct, FieldId, PhantomData<T>);

impl<'a, T: Element> MapMut<'a, T> {
    pub(super) fn of(parent: &'a mut Struct, field: FieldId) -> Self {
        MapMut(parent, field, PhantomData)
    }

    /// Adds or replaces an entry.
    pub fn insert(&mut self, key: impl Into<String>, value: impl Into<T>) {
        if let Value::Map(map) = self.0.entry(self.0.ty().field_by_id(self.1)) {
            map.insert(key.into(), value.into().into());
        }
    }

    /// Adds or replaces entries.
    pub fn extend(&mut self, entries: impl IntoIterator<Item = (impl Into<String>, impl Into<T>)>) {
        entries.into_iter().for_each(|(key, value)| self.insert(key, value));
    }

    /// Removes an entry, if there is one.
    pub fn remove(&mut self, key: &str) {
        if let Some(Value::Map(mut map)) = self.0.remove_id(self.1) {
            map.remove(key);
            self.0.write_collection(self.1.0, Value::Map(map));
        }
    }

    /// Makes the map nil.
    pub fn clear(&mut self) {
        self.0.remove_id(self.1);
    }
}
