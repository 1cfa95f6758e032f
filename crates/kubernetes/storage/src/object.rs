//! The in-memory form of an API object (upstream's `runtime.Object`).

use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::object::{Struct, Value};
use apimachinery::time::Time;
use apimachinery::view::ObjectMeta;
use std::collections::BTreeMap;

/// An object of any kind. Fields are addressed by paths such as `spec.containers[0].name`.
#[derive(Clone, Debug, PartialEq)]
pub enum Object {
    /// A built-in kind.
    Typed(Struct),
    /// A custom resource.
    Custom(Json),
}

impl Object {
    /// Returns the group, version and kind.
    pub fn gvk(&self) -> Gvk {
        match self {
            Object::Typed(s) => s.gvk(),
            Object::Custom(j) => Gvk::from_api_version(j.str_at("apiVersion"), j.str_at("kind")),
        }
    }

    /// Returns the string at `path`, or an empty string.
    pub fn str_at(&self, path: &str) -> &str {
        match self {
            Object::Typed(s) => s.str_at(path),
            Object::Custom(j) => j.str_at(path),
        }
    }

    /// Returns the integer at `path`.
    pub fn int_at(&self, path: &str) -> Option<i64> {
        match self {
            Object::Typed(s) => s.int_at(path),
            Object::Custom(j) => j.int_at(path),
        }
    }

    /// Returns the timestamp at `path`, if there is a valid one.
    pub fn time_at(&self, path: &str) -> Option<Time> {
        match self {
            Object::Typed(s) => s.time_at(path),
            Object::Custom(j) => Time::parse(j.str_at(path)).ok(),
        }
    }

    /// Returns whether `path` is set.
    pub fn has(&self, path: &str) -> bool {
        match self {
            Object::Typed(s) => s.has(path),
            Object::Custom(j) => j.at(path).is_some_and(|v| !v.is_null()),
        }
    }

    /// Sets a string. An empty string clears the field.
    pub fn set_str(&mut self, path: &str, v: &str) {
        match self {
            // Clearing an unset field must not copy a shared object.
            Object::Typed(s) if v.is_empty() && s.at(path).and_then(Value::as_str) == Some("") => {}
            Object::Typed(s) => {
                s.set_at(path, v);
            }
            Object::Custom(j) if v.is_empty() => {
                j.remove_at(path);
            }
            Object::Custom(j) => {
                j.set_at(path, Json::Str(v.to_owned()));
            }
        }
    }

    /// Sets an integer.
    pub fn set_int(&mut self, path: &str, v: i64) {
        match self {
            Object::Typed(s) => {
                s.set_at(path, v);
            }
            Object::Custom(j) => {
                j.set_at(path, Json::Int(v));
            }
        }
    }

    /// Sets a timestamp.
    pub fn set_time(&mut self, path: &str, unix_seconds: i64) {
        let t = Time::from_unix(unix_seconds);
        match self {
            Object::Typed(s) => {
                s.set_at(path, t);
            }
            Object::Custom(j) => {
                j.set_at(path, Json::Str(t.to_rfc3339()));
            }
        }
    }

    /// Removes the value at `path`.
    pub fn remove_at(&mut self, path: &str) {
        match self {
            Object::Typed(s) => {
                s.remove_at(path);
            }
            Object::Custom(j) => {
                j.remove_at(path);
            }
        }
    }

    /// Copies `path` from an object of the same kind, or removes it if it is unset there.
    pub fn copy_from(&mut self, other: &Object, path: &str) {
        match (self, other) {
            (Object::Typed(a), Object::Typed(b)) => match b.at(path).cloned() {
                Some(v) => {
                    a.set_at(path, v);
                }
                None => {
                    a.remove_at(path);
                }
            },
            (Object::Custom(a), Object::Custom(b)) => match b.at(path).cloned() {
                Some(v) => {
                    a.set_at(path, v);
                }
                None => {
                    a.remove_at(path);
                }
            },
            _ => {}
        }
    }

    /// Compares `path` in two objects. For built-in kinds, empty equals unset (`equality.Semantic`).
    pub fn same_at(&self, other: &Object, path: &str) -> bool {
        match (self, other) {
            (Object::Typed(a), Object::Typed(b)) => match (a.at(path), b.at(path)) {
                (Some(x), Some(y)) => x == y,
                (None, None) => true,
                (Some(v), None) | (None, Some(v)) => match v {
                    Value::List(l) => l.is_empty(),
                    Value::Map(m) => m.is_empty(),
                    Value::Bytes(b) => b.is_empty(),
                    Value::Struct(s) => s.is_empty(),
                    _ => false,
                },
            },
            (Object::Custom(a), Object::Custom(b)) => a.at(path) == b.at(path),
            _ => false,
        }
    }

    /// Returns a typed view of `metadata`.
    pub fn metadata(&self) -> ObjectMeta<'_> {
        match self {
            Object::Typed(s) => s.metadata(),
            Object::Custom(j) => j.metadata(),
        }
    }

    /// Returns `metadata.name`.
    pub fn name(&self) -> &str {
        self.metadata().name()
    }

    /// Returns `metadata.namespace`.
    pub fn namespace(&self) -> &str {
        self.metadata().namespace()
    }

    /// Returns `metadata.uid`.
    pub fn uid(&self) -> &str {
        self.metadata().uid()
    }

    /// Returns `metadata.resourceVersion` as a number, or 0.
    pub fn resource_version(&self) -> u64 {
        self.metadata().resource_version().parse().unwrap_or(0)
    }

    /// Sets `metadata.resourceVersion`; 0 clears it.
    pub fn set_resource_version(&mut self, rv: i64) {
        if rv > 0 {
            self.set_str("metadata.resourceVersion", &rv.to_string());
        } else {
            self.set_str("metadata.resourceVersion", "");
        }
    }

    /// Returns `metadata.generation`, or 0.
    pub fn generation(&self) -> i64 {
        self.metadata().generation()
    }

    /// Returns `metadata.deletionTimestamp`.
    pub fn deletion_timestamp(&self) -> Option<Time> {
        self.metadata().deletion_timestamp()
    }

    /// Returns `metadata.deletionGracePeriodSeconds`.
    pub fn deletion_grace(&self) -> Option<i64> {
        self.metadata().deletion_grace_period_seconds()
    }

    /// Returns the string list at `path`.
    pub fn strs_at(&self, path: &str) -> Vec<String> {
        match self {
            Object::Typed(s) => s.strs_at(path).map(str::to_owned).collect(),
            Object::Custom(j) => {
                j.items_at(path).iter().filter_map(Json::as_str).map(str::to_owned).collect()
            }
        }
    }

    /// Sets a string list. An empty list removes the field.
    pub fn set_strs(&mut self, path: &str, list: Vec<String>) {
        if list.is_empty() {
            return self.remove_at(path);
        }
        match self {
            Object::Typed(s) => {
                s.set_at(path, list);
            }
            Object::Custom(j) => {
                j.set_at(path, Json::Arr(list.into_iter().map(Json::Str).collect()));
            }
        }
    }

    /// Returns `metadata.finalizers`.
    pub fn finalizers(&self) -> Vec<String> {
        self.strs_at("metadata.finalizers")
    }

    /// Returns the string map at `path`.
    pub fn map_at(&self, path: &str) -> BTreeMap<String, String> {
        match self {
            Object::Typed(s) => s.str_map_at(path),
            Object::Custom(j) => j
                .at(path)
                .and_then(Json::as_obj)
                .into_iter()
                .flatten()
                .filter_map(|(k, v)| Some((k.clone(), v.as_str()?.to_owned())))
                .collect(),
        }
    }

    /// Returns `metadata.labels`.
    pub fn labels(&self) -> BTreeMap<String, String> {
        self.map_at("metadata.labels")
    }

    /// Converts to JSON, including `apiVersion` and `kind`.
    pub fn to_json(&self) -> Json {
        match self {
            Object::Typed(s) => apimachinery::codec::json::encode(s),
            Object::Custom(j) => j.clone(),
        }
    }

    /// Serializes to JSON, in Go's field order for built-in kinds and with sorted keys otherwise.
    pub fn to_text(&self) -> Vec<u8> {
        match self {
            Object::Typed(s) => apimachinery::codec::json::to_text(s),
            Object::Custom(j) => j.to_vec(),
        }
    }

    /// Returns the struct of a built-in kind.
    pub fn typed(&self) -> Option<&Struct> {
        match self {
            Object::Typed(s) => Some(s),
            Object::Custom(_) => None,
        }
    }

    /// Returns the struct of a built-in kind for modification.
    pub fn typed_mut(&mut self) -> Option<&mut Struct> {
        match self {
            Object::Typed(s) => Some(s),
            Object::Custom(_) => None,
        }
    }
}
