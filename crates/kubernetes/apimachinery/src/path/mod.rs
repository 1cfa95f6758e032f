//! Reading and writing by paths such as `spec.containers[0].image` or `metadata.labels["a.b/c"]`.
//!
//! This is for paths that come from data. A misspelled one reads as unset, so code should use [`crate::types`].

mod coerce;

use crate::json::Elem;
use crate::object::{Struct, Value};
use crate::quantity::Quantity;
use crate::schema::{Field, Kind, schema};
use crate::time::Time;
use coerce::coerce;
use collect::CollectTree;
use std::collections::BTreeMap;

static FALSE: Value = Value::Bool(false);
static ZERO: Value = Value::Int(0);
static ZERO_DOUBLE: Value = Value::Double(0.0);
static EMPTY: Value = Value::Str(String::new());
static ZERO_TIME: Value = Value::Time(Time::ZERO);

/// The current position of a path traversal. `Zero` is an unset non-pointer field.
#[derive(Clone, Copy)]
enum Cursor<'a> {
    Value(&'a Value),
    Struct(&'a Struct),
    Zero(&'a Kind),
}

impl Struct {
    /// Sets the direct field `name`, converting the value. Returns false for an unknown field or an
    /// incompatible value.
    pub fn set(&mut self, name: &str, v: impl Into<Value>) -> bool {
        let Some(f) = self.field(name) else { return false };
        match coerce(&f.kind, v.into()) {
            Some(v) => {
                self.set_id(f.id, v);
                true
            }
            None => false,
        }
    }
    /// Sets a field in builder style. Panics where [`Struct::set`] would return false.
    pub fn with(mut self, name: &str, v: impl Into<Value>) -> Struct {
        let ok = self.set(name, v);
        assert!(ok, "{} has no field {name} of that kind", self.ty().name);
        self
    }

    fn walk(&self, path: &str) -> Option<Cursor<'_>> {
        // Most paths are the name of one field.
        if let Some(field) = self.ty().field(path) {
            return self.step(field);
        }
        self.walk_steps(Elem::iter(path))
    }

    fn walk_steps<'p>(&self, steps: impl Iterator<Item = Elem<'p>>) -> Option<Cursor<'_>> {
        let mut at = Cursor::Struct(self);
        for e in steps {
            at = match (at, &e) {
                (Cursor::Value(Value::Struct(s)), Elem::Key(k)) => s.step(s.ty().field(k)?)?,
                (Cursor::Struct(s), Elem::Key(k)) => s.step(s.ty().field(k)?)?,
                (Cursor::Value(Value::Map(m)), Elem::Key(k)) => Cursor::Value(m.get(k.as_ref())?),
                (Cursor::Value(Value::List(l)), Elem::Index(i)) => Cursor::Value(l.get(*i)?),
                // Map keys that look like numbers.
                (Cursor::Value(Value::Map(m)), Elem::Index(i)) => Cursor::Value(m.get(&i.to_string())?),
                (Cursor::Zero(Kind::Struct(t)), Elem::Key(k)) => {
                    let f = schema().ty(*t).field(k)?;
                    if f.pointer {
                        return None;
                    }
                    Cursor::Zero(&f.kind)
                }
                _ => return None,
            };
        }
        Some(at)
    }

    fn step(&self, f: &'static Field) -> Option<Cursor<'_>> {
        match self.get_id(f.id) {
            Some(v) => Some(Cursor::Value(v)),
            None if f.pointer => None,
            None => Some(Cursor::Zero(&f.kind)),
        }
    }

    /// Returns the value at `path`. An unset non-pointer scalar yields its zero value; any other unset field
    /// yields `None`.
    pub fn at(&self, path: &str) -> Option<&Value> {
        match self.walk(path)? {
            Cursor::Value(v) => Some(v),
            Cursor::Struct(_) => None,
            Cursor::Zero(k) => match k {
                Kind::Bool => Some(&FALSE),
                Kind::Int32
                | Kind::Int64
                | Kind::UInt32
                | Kind::UInt64
                | Kind::Duration
                | Kind::IntOrString => Some(&ZERO),
                Kind::Float64 => Some(&ZERO_DOUBLE),
                Kind::Str => Some(&EMPTY),
                Kind::Time | Kind::MicroTime => Some(&ZERO_TIME),
                _ => None,
            },
        }
    }
    /// Returns whether `path` is set. Zero values of non-pointer fields count as unset.
    pub fn has(&self, path: &str) -> bool {
        match self.walk(path) {
            Some(Cursor::Value(Value::Struct(s))) => !s.is_empty() || self.is_pointer(path),
            Some(Cursor::Value(_)) => true,
            Some(Cursor::Struct(s)) => !s.is_empty(),
            _ => false,
        }
    }
    fn is_pointer(&self, path: &str) -> bool {
        let Some((parents, Elem::Key(last))) = Elem::split_last(path) else { return true };
        match self.walk_steps(parents) {
            Some(Cursor::Struct(s) | Cursor::Value(Value::Struct(s))) => {
                s.field(&last).is_none_or(|f| f.pointer)
            }
            _ => true,
        }
    }

    /// Returns the value at `path` mutably, or `None` if it is unset.
    pub fn at_mut(&mut self, path: &str) -> Option<&mut Value> {
        // Check first, so that a missing value does not trigger copy-on-write.
        let Some(Cursor::Value(_)) = self.walk(path) else { return None };
        let (parents, last) = Elem::split_last(path)?;
        match (self.ensure_container(parents)?.0, last) {
            (Slot::Struct(s), Elem::Key(k)) => s.get_mut(&k),
            (Slot::Value(Value::Map(m)), key) => m.get_mut(&key.into_key()),
            (Slot::Value(Value::List(l)), Elem::Index(i)) => l.get_mut(i),
            _ => None,
        }
    }

    /// Returns the string at a path, `""` when absent.
    pub fn str_at(&self, path: &str) -> &str {
        self.at(path).and_then(Value::as_str).unwrap_or("")
    }
    /// Returns the integer at a path: `None` for a nil pointer, 0 for an unset non-pointer.
    pub fn int_at(&self, path: &str) -> Option<i64> {
        self.at(path).and_then(Value::as_int)
    }
    /// Returns the boolean at a path: `None` for a nil pointer, false for an unset non-pointer.
    pub fn bool_at(&self, path: &str) -> Option<bool> {
        self.at(path).and_then(Value::as_bool)
    }
    /// Returns the time at a path; `None` when unset or zero.
    pub fn time_at(&self, path: &str) -> Option<Time> {
        self.at(path).and_then(Value::as_time).filter(|t| !t.is_zero())
    }
    /// Returns the quantity at a path.
    pub fn quantity_at(&self, path: &str) -> Option<&Quantity> {
        self.at(path).and_then(Value::as_quantity)
    }
    /// Returns the struct at `path`, or `None` if it is unset.
    pub fn struct_at(&self, path: &str) -> Option<&Struct> {
        match self.walk(path)? {
            Cursor::Value(Value::Struct(s)) => Some(s),
            Cursor::Struct(s) => Some(s),
            _ => None,
        }
    }
    /// Returns the struct at `path` mutably; the empty path is `self`.
    pub fn struct_at_mut(&mut self, path: &str) -> Option<&mut Struct> {
        if path.is_empty() {
            return Some(self);
        }
        self.at_mut(path)?.as_struct_mut()
    }
    /// Returns the list at a path, empty when nil.
    pub fn list_at(&self, path: &str) -> &[Value] {
        self.at(path).and_then(Value::as_list).unwrap_or(&[])
    }
    /// Returns the structs of the list at a path.
    pub fn structs_at<'a>(
        &'a self,
        path: &str,
    ) -> impl ExactSizeIterator<Item = &'a Struct> + DoubleEndedIterator {
        // A list holds values of one kind: either all are structs or none is.
        let l = self.list_at(path);
        let l = if l.iter().all(|v| matches!(v, Value::Struct(_))) { l } else { &[] };
        l.iter().map(|v| v.as_struct().expect("a list of structs"))
    }
    /// Returns the structs of the list at a path, mutable.
    pub fn structs_at_mut<'a>(&'a mut self, path: &str) -> impl Iterator<Item = &'a mut Struct> {
        let l = self.at_mut(path).and_then(Value::as_list_mut).map(Vec::as_mut_slice).unwrap_or_default();
        l.iter_mut().filter_map(Value::as_struct_mut)
    }
    /// Returns the strings of the list at a path.
    pub fn strs_at<'a>(&'a self, path: &str) -> impl Iterator<Item = &'a str> {
        self.list_at(path).iter().filter_map(Value::as_str)
    }
    /// Returns the map at a path, if not nil.
    pub fn map_at(&self, path: &str) -> Option<&BTreeMap<String, Value>> {
        self.at(path).and_then(Value::as_map)
    }
    /// Returns the map of strings at a path, empty when nil.
    pub fn str_map_at(&self, path: &str) -> BTreeMap<String, String> {
        let Some(m) = self.map_at(path) else { return BTreeMap::new() };
        m.iter().map(|(k, v)| (k.clone(), v.as_str().unwrap_or("").to_string())).collect_tree()
    }

    /// Sets the value at `path`, creating missing parents and converting the value to the field's kind. An
    /// index equal to a list's length appends. Returns false if the path or value does not match the schema.
    pub fn set_at(&mut self, path: &str, v: impl Into<Value>) -> bool {
        self.set_value_at(path, v.into())
    }

    fn set_value_at(&mut self, path: &str, v: Value) -> bool {
        let Some((parents, last)) = Elem::split_last(path) else { return false };
        let Some((slot, kind)) = self.ensure_container(parents) else { return false };
        match (slot, last) {
            (Slot::Struct(s), Elem::Key(k)) => s.set(&k, v),
            (Slot::Value(Value::Map(m)), key) => match kind.and_then(Kind::elem).and_then(|k| coerce(k, v)) {
                Some(v) => {
                    m.insert(key.into_key(), v);
                    true
                }
                None => false,
            },
            (Slot::Value(Value::List(l)), Elem::Index(i)) => {
                match kind.and_then(Kind::elem).and_then(|k| coerce(k, v)) {
                    Some(v) if i < l.len() => {
                        l[i] = v;
                        true
                    }
                    Some(v) if i == l.len() => {
                        l.push(v);
                        true
                    }
                    _ => false,
                }
            }
            _ => false,
        }
    }

    /// Returns the struct at `path`, creating it and its parents if needed; `None` if the field is not a
    /// struct.
    pub fn ensure_struct(&mut self, path: &str) -> Option<&mut Struct> {
        match self.ensure_container(Elem::iter(path))? {
            (Slot::Struct(s), _) => Some(s),
            _ => None,
        }
    }
    /// Returns the map at `path`, creating it if it is nil.
    pub fn ensure_map(&mut self, path: &str) -> Option<&mut BTreeMap<String, Value>> {
        match self.ensure_container(Elem::iter(path))? {
            (Slot::Value(Value::Map(m)), _) => Some(m),
            _ => None,
        }
    }
    /// Appends to the list at `path`, creating it if needed. Returns false on a schema mismatch.
    pub fn push_at(&mut self, path: &str, v: impl Into<Value>) -> bool {
        let n = self.list_at(path).len();
        self.set_at(&format!("{path}[{n}]"), v)
    }
    /// Resets a field, or removes a list element or map entry, and returns the previous value.
    pub fn remove_at(&mut self, path: &str) -> Option<Value> {
        // Check first, so that removing a missing value does not trigger copy-on-write.
        let Some(Cursor::Value(_)) = self.walk(path) else { return None };
        let (parents, last) = Elem::split_last(path)?;
        match (self.ensure_container(parents)?.0, last) {
            (Slot::Struct(s), Elem::Key(k)) => s.remove(&k),
            (Slot::Value(Value::Map(m)), key) => m.remove(&key.into_key()),
            (Slot::Value(Value::List(l)), Elem::Index(i)) => Some(l.remove(i)),
            _ => None,
        }
    }

    /// Returns the container at `path` and its kind, creating missing parents.
    fn ensure_container<'p>(
        &mut self,
        path: impl Iterator<Item = Elem<'p>>,
    ) -> Option<(Slot<'_>, Option<&'static Kind>)> {
        let mut slot = Slot::Struct(self);
        let mut kind: Option<&'static Kind> = None;
        for e in path {
            let (v, k): (&mut Value, &'static Kind) = match (slot, e) {
                (Slot::Struct(s), Elem::Key(name)) => {
                    let f = s.ty().field(&name)?;
                    if !is_container(&f.kind) {
                        return None;
                    }
                    (s.entry(f), &f.kind)
                }
                (Slot::Value(Value::Map(m)), e) => {
                    let elem = kind?.elem()?;
                    (m.entry(e.into_key()).or_insert_with(|| Value::zero(elem)), elem)
                }
                (Slot::Value(Value::List(l)), Elem::Index(i)) => {
                    let elem = kind?.elem()?;
                    if i == l.len() {
                        l.push(Value::zero(elem));
                    }
                    (l.get_mut(i)?, elem)
                }
                _ => return None,
            };
            kind = Some(k);
            slot = match v {
                Value::Struct(s) => Slot::Struct(s),
                v => Slot::Value(v),
            };
        }
        Some((slot, kind))
    }
}

fn is_container(kind: &Kind) -> bool {
    matches!(
        kind,
        Kind::Struct(_)
            | Kind::List(_)
            | Kind::WrappedList(_)
            | Kind::Map(_)
            | Kind::PropsOrArray(_)
            | Kind::PropsOrBool(_)
            | Kind::PropsOrStrings(_)
    )
}

enum Slot<'a> {
    Struct(&'a mut Struct),
    Value(&'a mut Value),
}
