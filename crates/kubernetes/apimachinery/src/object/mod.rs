//! In-memory objects. A [`Struct`] is a sparse table of fields, typed by the [`schema`](crate::schema).
//!
//! A field missing from the table has its Go zero value, and setting a non-pointer scalar to zero removes its
//! entry. Equality matches upstream's `Semantic.DeepEqual`: nil and empty collections are equal.

mod convert;

use crate::catalog::Gvk;
use crate::quantity::Quantity;
use crate::schema::{Field, FieldId, Kind, Type, TypeId, schema};
use crate::time::Time;
use std::collections::BTreeMap;
use std::sync::Arc;

/// A value of a field.
#[derive(Clone, Debug)]
pub enum Value {
    /// A nil element of a map (a nil `[]byte` or list); never the value of a field.
    Null,
    /// A `bool`, or the boolean form of `JSONSchemaPropsOrBool`.
    Bool(bool),
    /// Any integer; a `Duration` in nanoseconds; an `IntOrString` that is a number.
    Int(i64),
    /// A `float64`.
    Double(f64),
    /// A string; an `IntOrString` that is a string.
    Str(String),
    /// A `[]byte`, not base64-encoded.
    Bytes(Vec<u8>),
    /// A `metav1.Time` or `MicroTime`.
    Time(Time),
    /// A `resource.Quantity`, as it was written.
    Quantity(Quantity),
    /// `RawExtension`, `FieldsV1`, apiextensions `JSON`: the JSON text
    Raw(Vec<u8>),
    /// A slice.
    List(Vec<Value>),
    /// A map with string keys, which Go's encoders sort.
    Map(BTreeMap<String, Value>),
    /// A nested struct or a pointer to one.
    Struct(Struct),
}

/// An API object or nested struct. Clones are copy-on-write, because every stage of a request clones the
/// object.
#[derive(Clone)]
pub struct Struct {
    ty: &'static Type,
    /// Sorted by ID; `None` if no field is set.
    fields: Option<Arc<Vec<(FieldId, Value)>>>,
}

impl std::fmt::Debug for Struct {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} ", self.ty.name)?;
        f.debug_map().entries(self.iter().map(|(field, value)| (field.name, value))).finish()
    }
}

impl Struct {
    /// Returns the zero value of a type.
    pub fn new(ty: TypeId) -> Struct {
        Struct { ty: schema().ty(ty), fields: None }
    }
    /// Returns the zero value of a type by its schema name (`core/v1.Container`).
    pub fn named(name: &str) -> Option<Struct> {
        schema().by_name(name).map(|t| Struct::new(t.id))
    }
    /// Creates an object with only `apiVersion` and `kind` set, or returns `None` for an unknown kind.
    pub fn of_kind(gvk: &Gvk) -> Option<Struct> {
        let t = schema().kind(&gvk.group, &gvk.version, &gvk.kind)?;
        let mut s = Struct::new(t.id);
        s.set_gvk(gvk);
        Some(s)
    }

    /// Returns the index of its type in the schema.
    pub fn type_id(&self) -> TypeId {
        self.ty.id
    }
    /// Returns the schema of its type.
    pub fn ty(&self) -> &'static Type {
        self.ty
    }
    /// Looks up a field's schema by JSON name.
    pub fn field(&self, name: &str) -> Option<&'static Field> {
        self.ty().field(name)
    }
    fn fields(&self) -> &[(FieldId, Value)] {
        self.fields.as_ref().map_or(&[], |f| f.as_slice())
    }
    fn fields_mut(&mut self) -> &mut Vec<(FieldId, Value)> {
        Arc::make_mut(self.fields.get_or_insert_default())
    }
    /// Returns true when no field is set.
    pub fn is_empty(&self) -> bool {
        self.fields().is_empty()
    }
    /// Iterates over the set fields in JSON order. Empty non-pointer structs may be included.
    pub fn iter(&self) -> impl Iterator<Item = (&'static Field, &Value)> {
        let t = self.ty();
        self.fields().iter().map(move |(id, v)| (t.field_by_id(*id), v))
    }
    /// Iterates over all fields of `ty` in JSON order, with their values in `object`.
    pub(crate) fn all_fields<'a>(
        ty: &'static Type,
        object: Option<&'a Struct>,
    ) -> impl Iterator<Item = (&'static Field, Option<&'a Value>)> {
        let mut rest = object.map_or(&[][..], Struct::fields);
        ty.fields.iter().map(move |field| match rest {
            [(id, value), tail @ ..] if *id == field.id => {
                rest = tail;
                (field, Some(value))
            }
            _ => (field, None),
        })
    }
    /// Returns whether both have the same entries. Unlike `==`, this tells nil from empty, and `1k` from `1000`.
    pub(crate) fn is_identical(&self, other: &Struct) -> bool {
        let (a, b) = (self.fields(), other.fields());
        std::ptr::eq(a, b)
            || a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.0 == b.0 && a.1.is_identical(&b.1))
    }
    /// Iterates mutably over the set fields in JSON order.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (&'static Field, &mut Value)> {
        let t = self.ty();
        let fields = self.fields.as_mut().map(|f| Arc::make_mut(f).as_mut_slice()).unwrap_or_default();
        fields.iter_mut().map(move |(id, v)| (t.field_by_id(*id), v))
    }

    fn pos(&self, id: FieldId) -> Result<usize, usize> {
        // Tables are short, so a scan is faster than a binary search.
        let fields = self.fields();
        for (i, (found, _)) in fields.iter().enumerate() {
            if found.0 >= id.0 {
                return if *found == id { Ok(i) } else { Err(i) };
            }
        }
        Err(fields.len())
    }
    /// Returns the value of a field, if set.
    pub(crate) fn get_id(&self, id: FieldId) -> Option<&Value> {
        self.pos(id).ok().map(|i| &self.fields()[i].1)
    }
    /// Returns a field mutably, if it is set.
    pub fn get_id_mut(&mut self, id: FieldId) -> Option<&mut Value> {
        self.pos(id).ok().map(|i| &mut self.fields_mut()[i].1)
    }
    /// Returns the direct field `name`, if it is set.
    pub fn get(&self, name: &str) -> Option<&Value> {
        self.get_id(self.field(name)?.id)
    }
    /// Returns the direct field `name` mutably. The caller must preserve its kind.
    pub fn get_mut(&mut self, name: &str) -> Option<&mut Value> {
        self.get_id_mut(self.field(name)?.id)
    }
    /// Sets a field without checking its kind. `Null` or a zero non-pointer scalar removes the entry.
    pub fn set_id(&mut self, id: FieldId, v: Value) {
        let f = self.ty().field_by_id(id);
        let drop = match &v {
            Value::Null => true,
            v => !f.pointer && v.is_zero_scalar(&f.kind),
        };
        match (self.pos(id), drop) {
            (Ok(i), true) => {
                self.fields_mut().remove(i);
            }
            (Ok(i), false) => self.fields_mut()[i].1 = v,
            (Err(_), true) => {}
            (Err(i), false) => self.fields_mut().insert(i, (id, v)),
        }
    }
    pub(crate) fn remove_id(&mut self, id: FieldId) -> Option<Value> {
        self.pos(id).ok().map(|i| self.fields_mut().remove(i).1)
    }
    /// Resets the field `name` to its zero value and returns the previous value.
    pub fn remove(&mut self, name: &str) -> Option<Value> {
        self.remove_id(self.field(name)?.id)
    }

    /// Returns a field mutably, inserting its zero value if it is unset.
    pub fn entry(&mut self, f: &Field) -> &mut Value {
        let i = match self.pos(f.id) {
            Ok(i) => i,
            Err(i) => {
                self.fields_mut().insert(i, (f.id, Value::zero(&f.kind)));
                i
            }
        };
        &mut self.fields_mut()[i].1
    }

    /// Returns the object's `apiVersion` and `kind`.
    pub fn gvk(&self) -> Gvk {
        Gvk::from_api_version(self.api_version(), self.kind())
    }
    /// Returns the object's `apiVersion`.
    pub fn api_version(&self) -> &str {
        self.get("apiVersion").and_then(Value::as_str).unwrap_or("")
    }
    /// Returns the object's `kind`.
    pub fn kind(&self) -> &str {
        self.get("kind").and_then(Value::as_str).unwrap_or("")
    }
    /// Returns whether `apiVersion` and `kind` are those of `gvk`.
    pub fn has_gvk(&self, gvk: &Gvk) -> bool {
        let api_version = self.api_version();
        let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
        self.kind() == gvk.kind && group == gvk.group && version == gvk.version
    }
    /// Sets apiVersion and kind.
    pub fn set_gvk(&mut self, gvk: &Gvk) {
        for (name, value) in [("kind", gvk.kind.clone()), ("apiVersion", gvk.api_version())] {
            if let Some(field) = self.field(name) {
                self.set_id(field.id, Value::Str(value));
            }
        }
    }
}

impl Value {
    /// Returns the zero value of a kind (an empty list or map, not nil).
    pub fn zero(kind: &Kind) -> Value {
        match kind {
            Kind::Bool => Value::Bool(false),
            Kind::Int32 | Kind::Int64 | Kind::UInt32 | Kind::UInt64 | Kind::Duration | Kind::IntOrString => {
                Value::Int(0)
            }
            Kind::Float64 => Value::Double(0.0),
            Kind::Str => Value::Str(String::new()),
            Kind::Bytes => Value::Bytes(Vec::new()),
            Kind::Time | Kind::MicroTime => Value::Time(Time::ZERO),
            Kind::Quantity => Value::Quantity(Quantity::from_canonical("0".into())),
            Kind::RawExtension | Kind::FieldsV1 | Kind::Json => Value::Raw(Vec::new()),
            Kind::PropsOrArray(t) | Kind::PropsOrStrings(t) | Kind::Struct(t) => {
                Value::Struct(Struct::new(*t))
            }
            Kind::PropsOrBool(_) => Value::Bool(false),
            Kind::List(_) | Kind::WrappedList(_) => Value::List(Vec::new()),
            Kind::Map(_) => Value::Map(BTreeMap::new()),
        }
    }

    /// Returns whether a non-pointer field with this value is left out of the table.
    fn is_zero_scalar(&self, kind: &Kind) -> bool {
        match self {
            Value::Null => true,
            Value::Bool(b) => !*b && !matches!(kind, Kind::PropsOrBool(_)),
            Value::Int(i) => *i == 0,
            Value::Double(d) => *d == 0.0 && d.is_sign_positive(),
            Value::Str(s) => s.is_empty() && *kind == Kind::Str,
            Value::Time(t) => t.is_zero(),
            Value::Quantity(q) => q.as_str() == "0",
            Value::Raw(r) => r.is_empty(),
            _ => false,
        }
    }

    /// Returns whether the value is equivalent to an unset non-pointer field.
    pub fn is_zero(&self, kind: &Kind) -> bool {
        match self {
            Value::Struct(s) => s.iter().all(|(f, v)| !f.pointer && v.is_zero(&f.kind)),
            Value::List(l) => l.is_empty(),
            Value::Map(m) => m.is_empty(),
            v => v.is_zero_scalar(kind),
        }
    }

    /// See [`Struct::is_identical`].
    pub(crate) fn is_identical(&self, other: &Value) -> bool {
        match (self, other) {
            (Value::Struct(a), Value::Struct(b)) => a.is_identical(b),
            (Value::List(a), Value::List(b)) => {
                a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.is_identical(b))
            }
            (Value::Map(a), Value::Map(b)) => {
                a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.0 == b.0 && a.1.is_identical(b.1))
            }
            (Value::Quantity(a), Value::Quantity(b)) => a.as_str() == b.as_str(),
            (a, b) => std::mem::discriminant(a) == std::mem::discriminant(b) && a == b,
        }
    }

    /// Returns a boolean's value; `None` for anything else.
    pub fn as_bool(&self) -> Option<bool> {
        if let Value::Bool(b) = self { Some(*b) } else { None }
    }
    /// Returns an integer, or a duration in nanoseconds.
    pub fn as_int(&self) -> Option<i64> {
        if let Value::Int(i) = self { Some(*i) } else { None }
    }
    /// Returns the text of a string or a quantity; `None` for anything else.
    pub fn as_str(&self) -> Option<&str> {
        match self {
            Value::Str(s) => Some(s),
            Value::Quantity(q) => Some(q.as_str()),
            _ => None,
        }
    }
    /// Returns the bytes of a `[]byte`, or a raw field's JSON text; `None` for anything else.
    pub fn as_bytes(&self) -> Option<&[u8]> {
        match self {
            Value::Bytes(b) | Value::Raw(b) => Some(b),
            _ => None,
        }
    }
    pub(crate) fn as_time(&self) -> Option<Time> {
        if let Value::Time(t) = self { Some(*t) } else { None }
    }
    /// Returns a quantity's value; `None` for anything else.
    pub fn as_quantity(&self) -> Option<&Quantity> {
        if let Value::Quantity(q) = self { Some(q) } else { None }
    }
    /// Returns the elements if this is a list.
    pub fn as_list(&self) -> Option<&[Value]> {
        if let Value::List(l) = self { Some(l) } else { None }
    }
    pub(crate) fn as_list_mut(&mut self) -> Option<&mut Vec<Value>> {
        if let Value::List(l) = self { Some(l) } else { None }
    }
    pub(crate) fn as_map(&self) -> Option<&BTreeMap<String, Value>> {
        if let Value::Map(m) = self { Some(m) } else { None }
    }
    /// Returns the entries mutably if this is a map.
    pub fn as_map_mut(&mut self) -> Option<&mut BTreeMap<String, Value>> {
        if let Value::Map(m) = self { Some(m) } else { None }
    }
    /// Returns the struct if this is one.
    pub fn as_struct(&self) -> Option<&Struct> {
        if let Value::Struct(s) = self { Some(s) } else { None }
    }
    /// Returns the struct mutably if this is one.
    pub fn as_struct_mut(&mut self) -> Option<&mut Struct> {
        if let Value::Struct(s) = self { Some(s) } else { None }
    }
}

impl PartialEq for Value {
    fn eq(&self, other: &Value) -> bool {
        match (self, other) {
            (Value::Null, Value::Null) => true,
            (Value::Null, v) | (v, Value::Null) => match v {
                Value::Bytes(b) => b.is_empty(),
                Value::List(l) => l.is_empty(),
                _ => false,
            },
            (Value::Bool(a), Value::Bool(b)) => a == b,
            (Value::Int(a), Value::Int(b)) => a == b,
            (Value::Double(a), Value::Double(b)) => a == b,
            (Value::Str(a), Value::Str(b)) => a == b,
            (Value::Bytes(a), Value::Bytes(b)) | (Value::Raw(a), Value::Raw(b)) => a == b,
            (Value::Time(a), Value::Time(b)) => a == b,
            (Value::Quantity(a), Value::Quantity(b)) => a == b,
            (Value::List(a), Value::List(b)) => a == b,
            (Value::Map(a), Value::Map(b)) => a == b,
            (Value::Struct(a), Value::Struct(b)) => a == b,
            _ => false,
        }
    }
}

impl PartialEq for Struct {
    /// Semantic equality: empty and absent lists, maps and non-pointer structs are equal; quantities by number.
    fn eq(&self, other: &Struct) -> bool {
        if self.ty.id != other.ty.id {
            return false;
        }
        if let (Some(a), Some(b)) = (&self.fields, &other.fields)
            && Arc::ptr_eq(a, b)
        {
            return true;
        }
        let t = self.ty();
        let significant = |(id, v): &&(FieldId, Value)| {
            let f = t.field_by_id(*id);
            match v {
                Value::List(_) | Value::Map(_) | Value::Bytes(_) if !f.pointer => !v.is_zero(&f.kind),
                _ => f.pointer || !v.is_zero(&f.kind),
            }
        };
        self.fields().iter().filter(significant).eq(other.fields().iter().filter(significant))
    }
}
