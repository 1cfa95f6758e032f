//! The merge topology of a value (atomic, struct, map or list), from a built-in or custom resource schema.

use super::set::PathElement;
use crate::json::Json;
use crate::schema::{Field, Kind, Type, schema};

/// How list items are identified (`x-kubernetes-list-type`).
#[derive(Clone, Debug, PartialEq)]
pub enum ListRule<'a> {
    /// The list is owned and replaced as a whole.
    Atomic,
    /// Items are identified by value.
    Set,
    /// Items are identified by these key fields, each with an optional default.
    Map(Vec<(&'a str, Option<Json>)>),
}

/// The merge topology of one value in an object.
#[derive(Clone, Debug)]
pub enum Shape<'a> {
    /// A scalar or atomic value.
    Leaf,
    /// A struct of a built-in kind.
    Struct(&'static Type),
    /// A map of a built-in kind, tracked entry by entry.
    Map(&'static Kind),
    /// A list of a built-in kind.
    List(&'static Kind, ListRule<'a>),
    /// A value in a custom resource, with its structural schema.
    Custom(&'a Json),
    /// No schema: maps are granular and lists are atomic.
    Deduced,
}

impl<'a> Shape<'a> {
    /// Returns the shape of a field of a built-in struct.
    pub fn of_field(field: &'static Field) -> Shape<'static> {
        if field.list_type == "atomic" && !matches!(field.kind, Kind::List(_) | Kind::WrappedList(_)) {
            return Shape::Leaf;
        }
        match &field.kind {
            Kind::List(elem) | Kind::WrappedList(elem) => {
                let rule = match field.list_type {
                    "map" => {
                        ListRule::Map(field.list_keys.iter().map(|k| (*k, key_default(elem, k))).collect())
                    }
                    "set" => ListRule::Set,
                    _ => ListRule::Atomic,
                };
                Shape::List(elem, rule)
            }
            // The marker of a field overrides that of its type.
            Kind::Struct(id) if field.list_type == "granular" => Shape::Struct(schema().ty(*id)),
            kind => Shape::of_kind(kind),
        }
    }

    /// Returns the shape of an element.
    pub fn of_kind(kind: &'static Kind) -> Shape<'static> {
        match kind {
            Kind::Struct(id) => {
                let ty = schema().ty(*id);
                if ty.atomic { Shape::Leaf } else { Shape::Struct(ty) }
            }
            Kind::Map(elem) => Shape::Map(elem),
            Kind::List(elem) | Kind::WrappedList(elem) => Shape::List(elem, ListRule::Atomic),
            _ => Shape::Leaf,
        }
    }

    /// Returns the shape of the member `name` of an object.
    pub fn member(&self, name: &str) -> Shape<'a> {
        match self {
            Shape::Struct(ty) => ty.field(name).map_or(Shape::Deduced, Shape::of_field),
            Shape::Map(elem) => Shape::of_kind(elem),
            Shape::Custom(s) => {
                if name == "metadata" && is_resource(s) {
                    return meta();
                }
                s.get("properties")
                    .and_then(|p| p.get(name))
                    .or_else(|| s.get("additionalProperties").filter(|a| matches!(a, Json::Obj(_))))
                    .map_or(Shape::Deduced, Shape::Custom)
            }
            _ => Shape::Deduced,
        }
    }

    /// Returns the path element of the member `name`, which for a built-in field needs no copy of the name.
    pub(super) fn element(&self, name: &str) -> PathElement {
        let field = if let Shape::Struct(ty) = self { ty.field(name) } else { None };
        field.map_or_else(|| PathElement::field(name), |field| PathElement::Field(field.name.into()))
    }

    /// Returns whether `name` is a declared field rather than a map key.
    pub fn declares(&self, name: &str) -> bool {
        match self {
            Shape::Struct(ty) => ty.field(name).is_some(),
            Shape::Custom(s) => {
                let own = s.get("properties").and_then(|p| p.get(name)).is_some();
                own || is_resource(s) && ["apiVersion", "kind", "metadata"].contains(&name)
            }
            _ => false,
        }
    }

    /// Returns the shape of an item of a list.
    pub fn item(&self) -> Shape<'a> {
        match self {
            Shape::List(elem, _) => Shape::of_kind(elem),
            Shape::Custom(s) => s.get("items").map_or(Shape::Deduced, Shape::Custom),
            _ => Shape::Deduced,
        }
    }

    /// Returns whether an object of this shape is owned as a whole.
    pub fn atomic_object(&self) -> bool {
        match self {
            Shape::Leaf | Shape::List(..) => true,
            Shape::Custom(s) => s.str_at("x-kubernetes-map-type") == "atomic",
            Shape::Struct(_) | Shape::Map(_) | Shape::Deduced => false,
        }
    }

    /// Returns how the items of a list of this shape are identified.
    pub fn list_rule(&self) -> ListRule<'a> {
        match self {
            Shape::List(_, rule) => rule.clone(),
            Shape::Custom(s) => match s.str_at("x-kubernetes-list-type") {
                "set" => ListRule::Set,
                "map" => {
                    let default = |key: &str| {
                        s.get("items")
                            .and_then(|i| i.get("properties"))
                            .and_then(|p| p.get(key))
                            .and_then(|p| p.get("default"))
                            .cloned()
                    };
                    let keys = s.get("x-kubernetes-list-map-keys").and_then(Json::as_arr);
                    let keys = keys.into_iter().flatten().filter_map(Json::as_str);
                    ListRule::Map(keys.map(|k| (k, default(k))).collect())
                }
                _ => ListRule::Atomic,
            },
            _ => ListRule::Atomic,
        }
    }
}

/// Returns whether a structural schema describes an object with `apiVersion`, `kind` and `metadata`.
pub(super) fn is_resource(schema: &Json) -> bool {
    schema.get("x-root").is_some() || schema.get("x-kubernetes-embedded-resource") == Some(&Json::Bool(true))
}

fn meta() -> Shape<'static> {
    schema().by_name("meta/v1.ObjectMeta").map_or(Shape::Deduced, Shape::Struct)
}

fn key_default(elem: &Kind, key: &str) -> Option<Json> {
    let Kind::Struct(id) = elem else { return None };
    let default = schema().ty(*id).field(key)?.default;
    if default.is_empty() { None } else { Json::parse(default.as_bytes()).ok() }
}
