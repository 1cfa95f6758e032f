//! The values behind a view, in either in-memory form, and their conversion to Rust types.

use crate::json::Json;
use crate::object::{Struct, Value};
use crate::schema::{FieldId, TypeId, schema};
use crate::time::Time;
use std::marker::PhantomData;

/// A borrowed value of a field.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Source<'a> {
    /// A missing field, or `null`.
    Unset,
    /// A part of a JSON document.
    Json(&'a Json),
    /// A decoded object or a struct in it.
    Struct(&'a Struct),
    /// Any other part of a decoded object.
    Value(&'a Value),
}

impl<'a> From<&'a Json> for Source<'a> {
    fn from(json: &'a Json) -> Self {
        if json.is_null() { Source::Unset } else { Source::Json(json) }
    }
}

impl<'a> From<&'a std::rc::Rc<Json>> for Source<'a> {
    fn from(json: &'a std::rc::Rc<Json>) -> Self {
        Source::from(&**json)
    }
}

impl<'a> From<&'a Struct> for Source<'a> {
    fn from(object: &'a Struct) -> Self {
        Source::Struct(object)
    }
}

impl<'a> From<&'a Value> for Source<'a> {
    fn from(value: &'a Value) -> Self {
        match value {
            Value::Null => Source::Unset,
            Value::Struct(object) => Source::Struct(object),
            value => Source::Value(value),
        }
    }
}

impl<'a> Source<'a> {
    /// Returns whether there is a value.
    pub fn is_set(self) -> bool {
        !matches!(self, Source::Unset)
    }

    /// Returns the value if it is a part of a JSON document.
    pub fn as_json(self) -> Option<&'a Json> {
        if let Source::Json(json) = self { Some(json) } else { None }
    }

    /// Returns the value if it is a decoded struct.
    pub fn as_struct(self) -> Option<&'a Struct> {
        if let Source::Struct(object) = self { Some(object) } else { None }
    }

    /// Returns an integer, such as the numeric form of an `IntOrString`.
    pub fn as_int(self) -> Option<i64> {
        match self {
            Source::Json(json) => json.as_int(),
            Source::Value(value) => value.as_int(),
            _ => None,
        }
    }

    /// Returns the text of a string or a quantity.
    pub fn as_str(self) -> Option<&'a str> {
        match self {
            Source::Json(json) => json.as_str(),
            Source::Value(value) => value.as_str(),
            _ => None,
        }
    }

    pub(super) fn expect_type(self, expected: TypeId) -> Self {
        if let Source::Struct(object) = self {
            let name = |id| schema().ty(id).name;
            assert!(object.type_id() == expected, "{} is not a {}", name(object.type_id()), name(expected));
        }
        self
    }

    pub(super) fn field(self, id: FieldId, name: &str) -> Source<'a> {
        match self {
            Source::Json(json) => json.get(name).map_or(Source::Unset, Source::from),
            Source::Struct(object) => object.get_id(id).map_or(Source::Unset, Source::from),
            _ => Source::Unset,
        }
    }
}

/// A type that a field can be read as.
pub trait Read<'a> {
    /// Converts a value. One that is unset or has another type yields the zero value.
    fn read(source: Source<'a>) -> Self;
}

impl<'a> Read<'a> for Source<'a> {
    fn read(source: Source<'a>) -> Self {
        source
    }
}

impl<'a> Read<'a> for Option<&'a str> {
    fn read(source: Source<'a>) -> Self {
        source.as_str()
    }
}

impl<'a> Read<'a> for &'a str {
    fn read(source: Source<'a>) -> Self {
        source.as_str().unwrap_or("")
    }
}

impl Read<'_> for Option<i64> {
    fn read(source: Source<'_>) -> Self {
        source.as_int()
    }
}

impl Read<'_> for i64 {
    fn read(source: Source<'_>) -> Self {
        source.as_int().unwrap_or(0)
    }
}

impl Read<'_> for Option<bool> {
    fn read(source: Source<'_>) -> Self {
        match source {
            Source::Json(json) => json.as_bool(),
            Source::Value(value) => value.as_bool(),
            _ => None,
        }
    }
}

impl Read<'_> for bool {
    fn read(source: Source<'_>) -> Self {
        Option::<bool>::read(source).unwrap_or(false)
    }
}

impl Read<'_> for Option<Time> {
    fn read(source: Source<'_>) -> Self {
        let time = match source {
            // Only a `MicroTime` is encoded with a fraction.
            Source::Json(Json::Str(text)) if text.contains('.') => {
                Time::parse_micro(text).or_else(|_| Time::parse(text)).ok()
            }
            Source::Json(Json::Str(text)) => Time::parse(text).ok(),
            Source::Value(value) => value.as_time(),
            _ => None,
        };
        time.filter(|time| !time.is_zero())
    }
}

/// A view of a list of `T`.
#[derive(Clone, Copy)]
pub struct List<'a, T>(Source<'a>, PhantomData<T>);

impl<'a, T> Read<'a> for List<'a, T> {
    fn read(source: Source<'a>) -> Self {
        List(source, PhantomData)
    }
}

impl<'a, T: Read<'a>> List<'a, T> {
    /// Returns the viewed value.
    pub fn source(self) -> Source<'a> {
        self.0
    }

    /// Returns the elements in both forms, of which at least one is empty.
    fn elements(&self) -> (&'a [Json], &'a [Value]) {
        match self.0 {
            Source::Json(Json::Arr(elements)) => (elements, &[]),
            Source::Value(Value::List(elements)) => (&[], elements),
            _ => (&[], &[]),
        }
    }

    /// Returns the number of elements.
    pub fn len(&self) -> usize {
        let (json, values) = self.elements();
        json.len() + values.len()
    }

    /// Returns whether the list is empty or unset.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Iterates over the elements.
    pub fn iter(self) -> impl DoubleEndedIterator<Item = T> + Clone {
        let (json, values) = self.elements();
        json.iter().map(Source::from).chain(values.iter().map(Source::from)).map(T::read)
    }
}

/// A view of a map from strings to `T`.
#[derive(Clone, Copy)]
pub struct Map<'a, T>(Source<'a>, PhantomData<T>);

impl<'a, T> Read<'a> for Map<'a, T> {
    fn read(source: Source<'a>) -> Self {
        Map(source, PhantomData)
    }
}

impl<'a, T: Read<'a>> Map<'a, T> {
    /// Returns the viewed value.
    pub fn source(self) -> Source<'a> {
        self.0
    }

    /// Returns the value of a key.
    pub fn get(self, key: &str) -> Option<T> {
        match self.0 {
            Source::Json(json) => json.get(key).map(|value| T::read(value.into())),
            Source::Value(Value::Map(entries)) => entries.get(key).map(|value| T::read(value.into())),
            _ => None,
        }
    }

    /// Returns whether the map has a key.
    pub fn contains_key(self, key: &str) -> bool {
        self.get(key).is_some()
    }

    /// Returns whether the map is empty or unset.
    pub fn is_empty(self) -> bool {
        self.iter().next().is_none()
    }

    /// Iterates over the entries in key order.
    pub fn iter(self) -> impl Iterator<Item = (&'a str, T)> {
        let (json, values) = match self.0 {
            Source::Json(Json::Obj(entries)) => (entries.iter(), Default::default()),
            Source::Value(Value::Map(entries)) => (Default::default(), entries.iter()),
            _ => Default::default(),
        };
        let json = json.map(|(key, value)| (key, Source::from(value)));
        let values = values.map(|(key, value)| (key, Source::from(value)));
        json.chain(values).map(|(key, value)| (key.as_str(), T::read(value)))
    }
}
