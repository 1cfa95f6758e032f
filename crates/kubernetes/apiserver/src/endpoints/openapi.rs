//! Generates the `/openapi/v3` documents from the schema. Descriptions are shorter than upstream's, and each
//! path has only its GET operation, without parameters.

use crate::apiextensions::Crd;
use apimachinery::catalog;
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use apimachinery::schema::{Field, Kind, Type, TypeId, schema};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

const META: &str = "io.k8s.apimachinery.pkg.apis.meta.v1";
const QUANTITY: &str = "io.k8s.apimachinery.pkg.api.resource.Quantity";
const RAW_EXTENSION: &str = "io.k8s.apimachinery.pkg.runtime.RawExtension";
const EXTENSIONS: &str = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1";
const INT_OR_STRING: &str = "io.k8s.apimachinery.pkg.util.intstr.IntOrString";

fn obj(members: impl IntoIterator<Item = (&'static str, Json)>) -> Json {
    Json::Obj(members.into_iter().map(|(k, v)| (k.to_owned(), v)).collect())
}

fn text(s: &str) -> Json {
    Json::Str(s.to_owned())
}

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

fn reference(name: &str) -> Json {
    obj([("$ref", text(&format!("#/components/schemas/{name}")))])
}

/// The types that a document refers to and must therefore define.
#[derive(Default)]
struct References {
    types: BTreeSet<u16>,
    queue: Vec<TypeId>,
    scalars: BTreeSet<&'static str>,
}

impl References {
    fn add(&mut self, id: TypeId) -> String {
        if self.types.insert(id.0) {
            self.queue.push(id);
        }
        full_name(schema().ty(id))
    }
}

fn kind_schema(kind: &Kind, references: &mut References) -> Json {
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

/// Builds the schema of a list or map element. A reference is wrapped in `allOf` so that it can have a
/// default.
fn element(kind: &Kind, references: &mut References) -> Json {
    let j = kind_schema(kind, references);
    let mut out = if j.get("$ref").is_some() { obj([("allOf", Json::Arr(vec![j]))]) } else { j };
    match kind {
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

fn field_schema(f: &Field, references: &mut References) -> Json {
    let j = kind_schema(&f.kind, references);
    let mut out = if j.get("$ref").is_some() { obj([("allOf", Json::Arr(vec![j]))]) } else { j };
    if !f.default.is_empty() {
        out.set_at("default", Json::parse(f.default.as_bytes()).unwrap_or_default());
    } else if matches!(f.kind, Kind::Struct(_)) && !f.pointer {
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
    if f.kind.elem().is_some() && !f.kind.is_list() && ["atomic", "granular"].contains(&f.list_type) {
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
        let mut field = field_schema(f, references);
        if let Some(t) = api::descriptions::of_field(ty, f.name) {
            field.set_at("description", text(t));
        }
        properties.insert(f.name.to_owned(), field);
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
    let kinds: Vec<Json> = schema()
        .kinds()
        .filter(|(.., id)| *id == ty.id)
        .map(|(g, v, k, _)| obj([("group", text(g)), ("kind", text(k)), ("version", text(v))]))
        .collect();
    if !kinds.is_empty() {
        out.set_at("x-kubernetes-group-version-kind", Json::Arr(kinds));
    }
    out
}

fn scalar(name: &str) -> (String, Json) {
    match name {
        "Time" | "MicroTime" => {
            (format!("{META}.{name}"), obj([("format", text("date-time")), ("type", text("string"))]))
        }
        "FieldsV1" => (format!("{META}.FieldsV1"), obj([("type", text("object"))])),
        "RawExtension" => (RAW_EXTENSION.to_owned(), obj([("type", text("object"))])),
        n if n.starts_with("JSON") => (format!("{EXTENSIONS}.{n}"), Json::obj()),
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

/// Returns the path, group and version of each group version's document.
fn documents(crds: &[Rc<Crd>]) -> Vec<(String, String, String)> {
    let mut out = Vec::new();
    for g in super::discovery::groups(crds) {
        for v in &g.versions {
            let path = if g.name.is_empty() { format!("api/{v}") } else { format!("apis/{}/{v}", g.name) };
            out.push((path, g.name.clone(), v.clone()));
        }
    }
    out.sort();
    out
}

fn path_of(root: &str, resource: &str, namespaced: bool, named: bool) -> String {
    let ns = if namespaced { "/namespaces/{namespace}" } else { "" };
    let name = if named { "/{name}" } else { "" };
    format!("/{root}{ns}/{resource}{name}")
}

fn path_item(action: &str, group: &str, version: &str, kind: &str, name: Option<&str>) -> Json {
    let gvk = obj([("group", text(group)), ("kind", text(kind)), ("version", text(version))]);
    let content = match name {
        Some(n) => obj([("application/json", obj([("schema", reference(n))]))]),
        None => Json::obj(),
    };
    let ok = obj([("content", content), ("description", text("OK"))]);
    let get = obj([
        ("responses", obj([("200", ok)])),
        ("x-kubernetes-action", text(action)),
        ("x-kubernetes-group-version-kind", gvk),
    ]);
    obj([("get", get)])
}

fn document(crds: &[Rc<Crd>], root: &str, group: &str, version: &str) -> Json {
    let mut references = References::default();
    let mut paths = BTreeMap::new();
    let mut schemas = BTreeMap::new();
    for r in catalog::enabled().filter(|r| r.group == group && r.version == version) {
        let list = format!("{}List", r.kind);
        let find = |kind: &str, references: &mut References| {
            schema().kind(group, version, kind).map(|t| references.add(t.id))
        };
        let one = find(&r.kind, &mut references);
        let many = find(&list, &mut references);
        for (named, action, kind, name) in [(false, "list", &r.kind, &many), (true, "get", &r.kind, &one)] {
            if r.verbs.iter().any(|v| v == action) {
                let path = path_of(root, &r.resource, r.namespaced, named);
                paths.insert(path, path_item(action, group, version, kind, name.as_deref()));
            }
        }
    }
    for crd in crds {
        let Some(v) = crd.served(version).filter(|_| crd.group == group) else { continue };
        let mut reversed: Vec<&str> = group.split('.').collect();
        reversed.reverse();
        let name = format!("{}.{version}.{}", reversed.join("."), crd.kind);
        let mut s = if v.schema.is_null() { obj([("type", text("object"))]) } else { v.schema.clone() };
        let gvk = obj([("group", text(group)), ("kind", text(&crd.kind)), ("version", text(version))]);
        s.set_at("x-kubernetes-group-version-kind", Json::Arr(vec![gvk]));
        if let Some(Json::Obj(p)) = s.get_mut("properties") {
            p.insert("apiVersion".into(), obj([("type", text("string"))]));
            p.insert("kind".into(), obj([("type", text("string"))]));
            let meta = format!("{META}.ObjectMeta");
            p.insert("metadata".into(), obj([("allOf", Json::Arr(vec![reference(&meta)]))]));
        }
        if let Some(t) = schema().by_name("meta/v1.ObjectMeta") {
            references.add(t.id);
        }
        for (named, action) in [(false, "list"), (true, "get")] {
            let path = path_of(root, &crd.plural, crd.namespaced, named);
            paths.insert(path, path_item(action, group, version, &crd.kind, Some(&name)));
        }
        schemas.insert(name, s);
    }
    while let Some(id) = references.queue.pop() {
        let ty = schema().ty(id);
        let s = type_schema(ty, &mut references);
        schemas.insert(full_name(ty), s);
    }
    schemas.extend(references.scalars.iter().map(|n| scalar(n)));
    obj([
        ("openapi", text("3.0.0")),
        ("info", obj([("title", text("Kubernetes")), ("version", text("v1.36.2"))])),
        ("paths", Json::Obj(paths)),
        ("components", obj([("schemas", Json::Obj(schemas))])),
    ])
}

/// Computes the `hash` parameter of a document's URL.
fn hash(bytes: &[u8]) -> String {
    use sha2::{Digest, Sha512};
    Sha512::digest(bytes).iter().map(|b| format!("{b:02X}")).collect()
}

/// Returns the paths of the documents that describe no group version.
fn non_resource_paths(crds: &[Rc<Crd>]) -> Vec<String> {
    let fixed = [".well-known/openid-configuration", "api", "apis", "logs", "openid/v1/jwks", "version"];
    let groups = super::discovery::groups(crds).into_iter().map(|g| g.name).filter(|g| !g.is_empty());
    fixed.into_iter().map(str::to_owned).chain(groups.map(|g| format!("apis/{g}"))).collect()
}

/// Builds the document of a non-resource path.
fn non_resource_document(path: &str) -> Json {
    let slash = if path.starts_with(['.', 'o']) { "" } else { "/" };
    let ok = obj([("description", text("OK"))]);
    let get = obj([("get", obj([("responses", obj([("200", ok)]))]))]);
    obj([
        ("openapi", text("3.0.0")),
        ("info", obj([("title", text("Kubernetes")), ("version", text("v1.36.2"))])),
        ("paths", Json::from_iter([(format!("/{path}{slash}"), get)])),
    ])
}

/// Serves the index or one document; 404 if the group version is not served.
pub fn serve(crds: &[Rc<Crd>], path: &str) -> Result<Vec<u8>, ApiError> {
    let rest = path.trim_start_matches("/openapi/v3").trim_matches('/');
    let all = documents(crds);
    if rest.is_empty() {
        let mut paths = BTreeMap::new();
        for (doc, group, version) in &all {
            let body = document(crds, doc, group, version).to_vec();
            let url = format!("/openapi/v3/{doc}?hash={}", hash(&body));
            paths.insert(doc.clone(), obj([("serverRelativeURL", text(&url))]));
        }
        for path in non_resource_paths(crds) {
            let url = format!("/openapi/v3/{path}?hash={}", hash(&non_resource_document(&path).to_vec()));
            paths.insert(path, obj([("serverRelativeURL", text(&url))]));
        }
        return Ok(obj([("paths", Json::Obj(paths))]).to_vec());
    }
    match all.iter().find(|(doc, ..)| doc == rest) {
        Some((doc, group, version)) => Ok(document(crds, doc, group, version).to_vec()),
        None if non_resource_paths(crds).iter().any(|p| p == rest) => {
            Ok(non_resource_document(rest).to_vec())
        }
        None => Err(ApiError::no_such_resource()),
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
