//! The OpenAPI schemas of the built-in types.

use super::{Dialect, gvk, obj, text};
use apimachinery::json::Json;
use apimachinery::schema::{Field, Kind, Type, TypeId, schema};
use std::collections::{BTreeMap, BTreeSet};

const META: &str = "io.k8s.apimachinery.pkg.apis.meta.v1";
const QUANTITY: &str = "io.k8s.apimachinery.pkg.api.resource.Quantity";
const RAW_EXTENSION: &str = "io.k8s.apimachinery.pkg.runtime.RawExtension";
const EXTENSIONS: &str = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1";
const INT_OR_STRING: &str = "io.k8s.apimachinery.pkg.util.intstr.IntOrString";

/// Returns a type's OpenAPI name, such as `io.k8s.api.core.v1.Pod`.
fn full_name(ty: &Type) -> String {
    let (package, kind) = ty.name.rsplit_once('.').unwrap_or(("", ty.name));
    let (group, version) = package.split_once('/').unwrap_or((package, "v1"));
    match group {
        "meta" => format!("io.k8s.apimachinery.pkg.apis.meta.{version}.{kind}"),
        "apiextensions" => {
            format!("io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.{version}.{kind}")
        }
        "apiregistration" => format!("io.k8s.kube-aggregator.pkg.apis.apiregistration.{version}.{kind}"),
        g => format!("io.k8s.api.{g}.{version}.{kind}"),
    }
}

/// The types that a document refers to and must therefore define.
#[derive(Default)]
pub(super) struct References {
    pub dialect: Dialect,
    defined: BTreeMap<String, Json>,
    types: BTreeSet<u16>,
    queue: Vec<TypeId>,
    scalars: BTreeSet<&'static str>,
}

impl References {
    pub fn new(dialect: Dialect) -> References {
        References { dialect, ..References::default() }
    }

    /// Adds a schema that is not built in.
    pub fn define(&mut self, name: String, schema: Json) {
        self.defined.insert(name, schema);
    }

    /// Adds a built-in kind, and returns the name of its definition.
    pub fn add_kind(&mut self, group: &str, version: &str, kind: &str) -> Option<String> {
        schema().kind(group, version, kind).map(|ty| self.add(ty.id))
    }

    /// Gives `target` the properties `apiVersion`, `kind` and `metadata`, as the core kind `model` has them.
    pub fn add_common_fields(&mut self, target: &mut Json, model: &str) {
        let Some(ty) = schema().kind("", "v1", model) else { return };
        for field in ["apiVersion", "kind", "metadata"].into_iter().filter_map(|name| ty.field(name)) {
            let mut property = field_schema(ty, field, self);
            property.remove_at("default");
            target.set_at(&format!("properties.{}", field.name), property);
        }
    }

    /// Returns all definitions by name, including those that they refer to.
    pub fn resolve(mut self) -> Json {
        while let Some(id) = self.queue.pop() {
            let ty = schema().ty(id);
            let definition = type_schema(ty, &mut self);
            self.define(full_name(ty), definition);
        }
        self.defined.extend(self.scalars.iter().map(|name| scalar(name, self.dialect)));
        Json::Obj(self.defined)
    }

    fn add(&mut self, id: TypeId) -> String {
        if self.types.insert(id.0) {
            self.queue.push(id);
        }
        full_name(schema().ty(id))
    }
}

fn kind_schema(kind: &Kind, references: &mut References) -> Json {
    let dialect = references.dialect;
    let reference = |name: &str| dialect.reference(name);
    let typed = |t: &str, format: &str| {
        let mut j = obj([("type", text(t))]);
        if !format.is_empty() {
            j.set_at("format", text(format));
        }
        j
    };
    match kind {
        Kind::Bool => typed("boolean", ""),
        Kind::Int32 | Kind::UInt32 => typed("integer", "int32"),
        Kind::Int64 | Kind::UInt64 => typed("integer", "int64"),
        Kind::Float64 => typed("number", "double"),
        Kind::Str | Kind::Duration => typed("string", ""),
        Kind::Bytes => typed("string", "byte"),
        Kind::Time => {
            references.scalars.insert("Time");
            reference(&format!("{META}.Time"))
        }
        Kind::MicroTime => {
            references.scalars.insert("MicroTime");
            reference(&format!("{META}.MicroTime"))
        }
        Kind::Quantity => {
            references.scalars.insert("Quantity");
            reference(QUANTITY)
        }
        Kind::IntOrString => {
            references.scalars.insert("IntOrString");
            reference(INT_OR_STRING)
        }
        Kind::FieldsV1 => {
            references.scalars.insert("FieldsV1");
            reference(&format!("{META}.FieldsV1"))
        }
        Kind::RawExtension => {
            references.scalars.insert("RawExtension");
            reference(RAW_EXTENSION)
        }
        Kind::Json | Kind::PropsOrArray(_) | Kind::PropsOrBool(_) | Kind::PropsOrStrings(_) => {
            let name = match kind {
                Kind::Json => "JSON",
                Kind::PropsOrArray(_) => "JSONSchemaPropsOrArray",
                Kind::PropsOrBool(_) => "JSONSchemaPropsOrBool",
                _ => "JSONSchemaPropsOrStringArray",
            };
            references.scalars.insert(name);
            reference(&format!("{EXTENSIONS}.{name}"))
        }
        Kind::Struct(id) => reference(&references.add(*id)),
        Kind::List(e) | Kind::WrappedList(e) => {
            let mut j = typed("array", "");
            j.set_at("items", element(e, references));
            j
        }
        Kind::Map(e) => {
            let mut j = typed("object", "");
            j.set_at("additionalProperties", element(e, references));
            j
        }
    }
}

/// Builds the schema of a list or map element.
fn element(kind: &Kind, references: &mut References) -> Json {
    let j = kind_schema(kind, references);
    let mut out = references.dialect.extensible(j);
    match kind {
        _ if references.dialect == Dialect::V2 => {}
        Kind::Struct(_) => {
            out.set_at("default", Json::obj());
        }
        Kind::Str => {
            out.set_at("default", text(""));
        }
        _ => {}
    }
    out
}

fn field_schema(ty: &Type, f: &Field, references: &mut References) -> Json {
    let j = kind_schema(&f.kind, references);
    let mut out = references.dialect.extensible(j);
    if let Some(description) = api::descriptions::of_field(ty, f.name) {
        out.set_at("description", text(description));
    }
    let has_defaults = references.dialect == Dialect::V3;
    if has_defaults && !f.default.is_empty() {
        out.set_at("default", Json::parse(f.default.as_bytes()).unwrap_or_default());
    } else if has_defaults && matches!(f.kind, Kind::Struct(_)) && !f.pointer {
        out.set_at("default", Json::obj());
    }
    if !f.enum_values.is_empty() {
        let at = if f.kind.is_list() { "items.enum" } else { "enum" };
        out.set_at(at, Json::Arr(f.enum_values.iter().map(|v| text(v)).collect()));
    }
    for (name, value) in [
        ("x-kubernetes-list-type", f.list_type),
        ("x-kubernetes-patch-strategy", f.patch_strategy),
        ("x-kubernetes-patch-merge-key", f.merge_key),
    ] {
        if !value.is_empty() && (name != "x-kubernetes-list-type" || f.kind.is_list()) {
            out.set_at(name, text(value));
        }
    }
    if matches!(f.kind, Kind::Map(_) | Kind::Struct(_)) && ["atomic", "granular"].contains(&f.list_type) {
        out.set_at("x-kubernetes-map-type", text(f.list_type));
    }
    if !f.list_keys.is_empty() {
        let keys = f.list_keys.iter().map(|k| text(k)).collect();
        out.set_at("x-kubernetes-list-map-keys", Json::Arr(keys));
    }
    out
}

fn type_schema(ty: &Type, references: &mut References) -> Json {
    let mut out = obj([("type", text("object"))]);
    if let Some(t) = api::descriptions::of_type(ty) {
        out.set_at("description", text(t));
    }
    let mut properties = BTreeMap::new();
    let mut required = Vec::new();
    for f in &ty.fields {
        properties.insert(f.name.to_owned(), field_schema(ty, f, references));
        if f.required {
            required.push(f.name);
        }
    }
    required.sort_unstable();
    if !properties.is_empty() {
        out.set_at("properties", Json::Obj(properties));
    }
    if !required.is_empty() {
        out.set_at("required", Json::Arr(required.into_iter().map(text).collect()));
    }
    if ty.atomic {
        out.set_at("x-kubernetes-map-type", text("atomic"));
    }
    let kinds: Vec<Json> =
        schema().kinds().filter(|(.., id)| *id == ty.id).map(|(g, v, k, _)| gvk(g, v, k)).collect();
    if !kinds.is_empty() {
        out.set_at("x-kubernetes-group-version-kind", Json::Arr(kinds));
    }
    out
}

fn scalar(name: &str, dialect: Dialect) -> (String, Json) {
    match name {
        "Time" | "MicroTime" => {
            (format!("{META}.{name}"), obj([("format", text("date-time")), ("type", text("string"))]))
        }
        "FieldsV1" => (format!("{META}.FieldsV1"), obj([("type", text("object"))])),
        "RawExtension" => (RAW_EXTENSION.to_owned(), obj([("type", text("object"))])),
        n if n.starts_with("JSON") => (format!("{EXTENSIONS}.{n}"), Json::obj()),
        "Quantity" if dialect == Dialect::V2 => (QUANTITY.to_owned(), obj([("type", text("string"))])),
        _ if dialect == Dialect::V2 => {
            (INT_OR_STRING.to_owned(), obj([("format", text("int-or-string")), ("type", text("string"))]))
        }
        "Quantity" => (
            QUANTITY.to_owned(),
            obj([(
                "oneOf",
                Json::Arr(vec![obj([("type", text("string"))]), obj([("type", text("number"))])]),
            )]),
        ),
        _ => (
            INT_OR_STRING.to_owned(),
            obj([
                ("format", text("int-or-string")),
                ("oneOf", Json::Arr(vec![obj([("type", text("integer"))]), obj([("type", text("string"))])])),
            ]),
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_match_upstream() {
        let name = |n: &str| full_name(schema().by_name(n).unwrap());
        assert_eq!(name("core/v1.Pod"), "io.k8s.api.core.v1.Pod");
        assert_eq!(name("meta/v1.ObjectMeta"), "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta");
    }

    #[test]
    fn a_schema_collects_its_references() {
        let mut references = References::default();
        let s = type_schema(schema().by_name("core/v1.Container").unwrap(), &mut references);
        assert_eq!(s.str_at("properties.imagePullPolicy.type"), "string");
        assert_eq!(s.items_at("properties.imagePullPolicy.enum").len(), 3);
        assert_eq!(s.str_at("properties.ports.x-kubernetes-patch-merge-key"), "containerPort");
        assert_eq!(s.items_at("required"), [text("name")]);
        assert!(references.types.len() > 5);
    }
}
