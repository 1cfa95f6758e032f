//! The published schemas of a custom resource (apiextensions-apiserver's `controller/openapi/builder`).

use super::definitions::References;
use super::{Dialect, GVK, gvk, obj, put, text};
use crate::apiextensions::{Crd, CrdVersion};
use apimachinery::json::Json;

const PRESERVE_UNKNOWN: &str = "x-kubernetes-preserve-unknown-fields";

fn is_set(schema: &Json, keyword: &str) -> bool {
    schema.get(keyword) == Some(&Json::Bool(true))
}

fn remove(schema: &mut Json, keywords: &[&str]) {
    for keyword in keywords {
        schema.remove_at(keyword);
    }
}

/// Defines the kind and its list in one version, and returns their names.
pub(super) fn define(crd: &Crd, version: &CrdVersion, references: &mut References) -> [String; 2] {
    let package = crd.group.rsplit('.').collect::<Vec<_>>().join(".");
    let name = |kind: &str| format!("{package}.{}.{kind}", version.name);

    let mut object = version.schema.clone();
    let is_open = crd.preserve_unknown || is_set(&object, PRESERVE_UNKNOWN);
    if object.is_null() || is_open && references.dialect == Dialect::V2 {
        object = obj([("type", text("object"))]);
    } else {
        remove(&mut object, &["x-root"]);
        publish(&mut object, references);
        references.add_common_fields(&mut object, "ConfigMap");
    }

    let items = obj([("type", text("array")), ("items", references.dialect.reference(&name(&crd.kind)))]);
    let required = Json::Arr(vec![text("items")]);
    let mut list =
        obj([("type", text("object")), ("required", required), ("properties", obj([("items", items)]))]);
    references.add_common_fields(&mut list, "ConfigMapList");

    [(&crd.kind, object), (&crd.list_kind, list)].map(|(kind, mut schema)| {
        put(&mut schema, GVK, Json::Arr(vec![gvk(&crd.group, &version.name, kind)]));
        if !version.selectable.is_empty() {
            let fields = version.selectable.iter().map(|path| obj([("fieldPath", text(path))]));
            put(&mut schema, "x-kubernetes-selectable-fields", fields.collect());
        }
        references.define(name(kind), schema);
        name(kind)
    })
}

/// Turns a structural schema and those within it into their published form.
fn publish(schema: &mut Json, references: &mut References) {
    match references.dialect {
        Dialect::V2 => restrict_to_v2(schema),
        Dialect::V3 => unfold_int_or_string(schema),
    }
    for keyword in ["items", "additionalProperties"] {
        if let Some(inner) = schema.get_mut(keyword) {
            publish(inner, references);
        }
    }
    if let Some(Json::Obj(properties)) = schema.get_mut("properties") {
        properties.values_mut().for_each(|inner| publish(inner, references));
    }
    let is_opaque = references.dialect == Dialect::V2 && is_set(schema, PRESERVE_UNKNOWN);
    if is_set(schema, "x-kubernetes-embedded-resource") && !is_opaque {
        references.add_common_fields(schema, "ConfigMap");
        let mut required = schema.items_at("required").to_vec();
        for name in [text("kind"), text("apiVersion")] {
            if !required.contains(&name) {
                required.push(name);
            }
        }
        put(schema, "required", required.into());
    }
}

/// Removes what version 2 cannot express, and whatever would then make kubectl reject a valid object
/// (`ToStructuralOpenAPIV2`).
fn restrict_to_v2(schema: &mut Json) {
    if is_set(schema, "nullable") {
        remove(schema, &["type", "items", "properties"]);
    } else if is_set(schema, PRESERVE_UNKNOWN) {
        remove(schema, &["items", "properties"]);
        if ["array", "object"].contains(&schema.str_at("type")) {
            remove(schema, &["type"]);
        }
    }
    let is_nullable = |name: &Json| {
        let property = schema.get("properties").and_then(|all| all.get(name.as_str()?));
        property.into_iter().chain(schema.get("additionalProperties")).any(|inner| is_set(inner, "nullable"))
    };
    let required: Vec<Json> =
        schema.items_at("required").iter().filter(|name| !is_nullable(name)).cloned().collect();
    remove(schema, &["allOf", "anyOf", "oneOf", "not", "nullable", "default", "required"]);
    if !required.is_empty() {
        put(schema, "required", required.into());
    }
}

/// States `x-kubernetes-int-or-string` in standard keywords too (`Structural.Unfold`).
fn unfold_int_or_string(schema: &mut Json) {
    if !is_set(schema, "x-kubernetes-int-or-string") {
        return;
    }
    let types = Json::Arr(vec![obj([("type", text("integer"))]), obj([("type", text("string"))])]);
    let mut all_of = schema.items_at("allOf").to_vec();
    if all_of.first().into_iter().chain([&*schema]).any(|s| s.get("anyOf") == Some(&types)) {
        return;
    }
    if schema.get("anyOf").is_none() {
        put(schema, "anyOf", types);
    } else {
        all_of.insert(0, obj([("anyOf", types)]));
        put(schema, "allOf", all_of.into());
    }
}
