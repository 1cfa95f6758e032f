//! Reads a decoded object as the JSON that it encodes to, without building that JSON.

use crate::codec::json_encode::{omitted, tree, tree_value, zero_is_null};
use crate::json::Json;
use crate::object::{Struct, Value};
use crate::schema::{Field, Kind, Type, schema};

const NULL: Node<'static> = Node::Json(&Json::Null);

/// A JSON value, or a part of a decoded object that stands for one.
#[derive(Clone, Copy)]
pub enum Node<'a> {
    /// A part of a JSON document.
    Json(&'a Json),
    /// A struct; `None` is its zero value.
    Struct(&'static Type, Option<&'a Struct>),
    /// Any other value; `None` is the zero value of a scalar.
    Value(&'static Kind, Option<&'a Value>),
}

impl<'a> From<&'a Json> for Node<'a> {
    fn from(json: &'a Json) -> Self {
        Node::Json(json)
    }
}

impl<'a> From<&'a Struct> for Node<'a> {
    fn from(object: &'a Struct) -> Self {
        Node::Struct(object.ty(), Some(object))
    }
}

impl<'a> Node<'a> {
    fn of_value(kind: &'static Kind, value: &'a Value) -> Node<'a> {
        match value {
            Value::Null => NULL,
            Value::Struct(object) => Node::from(object),
            value => Node::Value(kind, Some(value)),
        }
    }

    /// Returns `None` if the encoding omits the field.
    fn of_field(field: &'static Field, value: Option<&'a Value>) -> Option<Node<'a>> {
        Some(match (value, &field.kind) {
            _ if omitted(field, value) => return None,
            (Some(value), kind) => Node::of_value(kind, value),
            (None, kind) if field.nilable() || zero_is_null(kind) => NULL,
            (None, Kind::Struct(ty)) => Node::Struct(schema().ty(*ty), None),
            (None, kind) => Node::Value(kind, None),
        })
    }

    pub(super) fn is_null(self) -> bool {
        matches!(self, Node::Json(Json::Null))
    }

    pub(super) fn is_object(self) -> bool {
        matches!(self, Node::Json(Json::Obj(_)) | Node::Struct(..) | Node::Value(_, Some(Value::Map(_))))
    }

    pub(super) fn is_list(self) -> bool {
        matches!(self, Node::Json(Json::Arr(_)) | Node::Value(_, Some(Value::List(_))))
    }

    /// Returns the members of an object, sorted by name; none for any other value.
    pub(super) fn members(self) -> Vec<(&'a str, Node<'a>)> {
        match self {
            Node::Json(Json::Obj(map)) => map.iter().map(|(name, v)| (name.as_str(), v.into())).collect(),
            Node::Value(Kind::Map(kind), Some(Value::Map(map))) => {
                map.iter().map(|(name, v)| (name.as_str(), Node::of_value(kind, v))).collect()
            }
            Node::Struct(ty, object) => {
                let member = |(f, v): (&'static Field, _)| Some((f.name, Node::of_field(f, v)?));
                let mut members: Vec<_> = Struct::all_fields(ty, object).filter_map(member).collect();
                members.sort_unstable_by_key(|(name, _)| *name);
                members
            }
            _ => Vec::new(),
        }
    }

    /// Returns a member of a JSON object or a struct.
    pub(super) fn get(self, name: &str) -> Option<Node<'a>> {
        match self {
            Node::Json(json) => json.get(name).map(Node::Json),
            Node::Struct(ty, object) => {
                let field = ty.field(name)?;
                Node::of_field(field, object.and_then(|object| object.get_id(field.id)))
            }
            Node::Value(..) => None,
        }
    }

    /// Returns the items of a list; none for any other value.
    pub(super) fn items(self) -> Vec<Node<'a>> {
        match self {
            Node::Json(Json::Arr(items)) => items.iter().map(Node::Json).collect(),
            Node::Value(Kind::List(kind) | Kind::WrappedList(kind), Some(Value::List(items))) => {
                items.iter().map(|item| Node::of_value(kind, item)).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Builds the JSON. An invalid raw extension becomes `null`.
    pub(super) fn to_json(self) -> Json {
        match self {
            Node::Json(json) => Ok(json.clone()),
            Node::Struct(ty, object) => tree(ty, object),
            Node::Value(kind, Some(value)) => tree_value(kind, value),
            Node::Value(kind, None) => tree_value(kind, &Value::zero(kind)),
        }
        .unwrap_or_default()
    }

    /// Returns whether both have the same form in memory. Different forms may still have the same JSON.
    pub(super) fn is_identical(self, other: Node<'_>) -> bool {
        match (self, other) {
            (Node::Json(a), Node::Json(b)) => a == b,
            (Node::Struct(_, Some(a)), Node::Struct(_, Some(b))) => a.is_identical(b),
            (Node::Value(_, Some(a)), Node::Value(_, Some(b))) => a.is_identical(b),
            (Node::Struct(_, None), Node::Struct(_, None)) | (Node::Value(_, None), Node::Value(_, None)) => {
                true
            }
            _ => false,
        }
    }
}
