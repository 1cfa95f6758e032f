//! Serves `/openapi/v2` and `/openapi/v3`, generated from the schema and the CustomResourceDefinitions.
//!
//! Descriptions are shorter than upstream's. [`paths`] says what is left out of the operations.

mod custom;
mod definitions;
mod paths;
mod protobuf;

use super::discovery;
use super::response::raw_response;
use crate::apiextensions::Crd;
use crate::registry::Registries;
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use bytes::Bytes;
use definitions::References;
use sha2::{Digest, Sha512};
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use upstream::KUBERNETES;
use wire::http::{Request, Response};

const JSON: &str = "application/json";
const PROTOBUF: &str = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";
/// The name that client-go requests, which is not a valid media type.
const DEPRECATED_PROTOBUF: &str = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";
const GVK: &str = "x-kubernetes-group-version-kind";

/// A version of the OpenAPI specification.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Dialect {
    V2,
    #[default]
    V3,
}

impl Dialect {
    fn reference(self, name: &str) -> Json {
        let section = if self == Dialect::V2 { "definitions" } else { "components/schemas" };
        obj([("$ref", format!("#/{section}/{name}").into())])
    }

    /// Prepares a schema for further keywords, which version 3 does not allow beside a reference.
    fn extensible(self, schema: Json) -> Json {
        if self == Dialect::V3 && schema.get("$ref").is_some() {
            obj([("allOf", Json::Arr(vec![schema]))])
        } else {
            schema
        }
    }
}

fn obj<const N: usize>(members: [(&str, Json); N]) -> Json {
    let mut out = Json::obj();
    for (name, value) in members {
        put(&mut out, name, value);
    }
    out
}

/// Sets a member whose name is not a path.
fn put(object: &mut Json, name: &str, value: Json) {
    if let Json::Obj(members) = object {
        members.insert(name.to_owned(), value);
    }
}

fn text(s: &str) -> Json {
    Json::Str(s.to_owned())
}

fn gvk(group: &str, version: &str, kind: &str) -> Json {
    obj([("group", text(group)), ("kind", text(kind)), ("version", text(version))])
}

fn info(title: &str, version: &str) -> Json {
    obj([("title", text(title)), ("version", text(version))])
}

/// Returns the path of a group version, without a leading slash.
fn root(group: &str, version: &str) -> String {
    if group.is_empty() { format!("api/{version}") } else { format!("apis/{group}/{version}") }
}

/// Identifies a document.
enum Document {
    /// Version 2 describes all groups at once.
    V2 {
        protobuf: bool,
    },
    GroupVersion {
        group: String,
        version: String,
    },
    NonResource(String),
}

impl Document {
    /// Lists the documents of version 3.
    fn all_v3(crds: &[Rc<Crd>]) -> Vec<Document> {
        let fixed = [".well-known/openid-configuration", "api", "apis", "logs", "openid/v1/jwks", "version"];
        let mut out = Vec::from(fixed.map(|path| Document::NonResource(path.into())));
        for group in discovery::groups(crds) {
            if !group.name.is_empty() {
                out.push(Document::NonResource(format!("apis/{}", group.name)));
            }
            for version in group.versions {
                out.push(Document::GroupVersion { group: group.name.clone(), version });
            }
        }
        out
    }

    /// Returns a unique name, which for version 3 is the path below `/openapi/v3`.
    fn name(&self) -> String {
        match self {
            Document::V2 { .. } => self.media_type().to_owned(),
            Document::GroupVersion { group, version } => root(group, version),
            Document::NonResource(path) => path.clone(),
        }
    }

    fn media_type(&self) -> &'static str {
        if matches!(self, Document::V2 { protobuf: true }) { PROTOBUF } else { JSON }
    }

    fn covers(&self, other_group: &str, other_version: &str) -> bool {
        match self {
            Document::V2 { .. } => true,
            Document::GroupVersion { group, version } => group == other_group && version == other_version,
            Document::NonResource(_) => false,
        }
    }

    /// Returns the definitions on which the document depends.
    fn sources(&self, registries: &Registries) -> Vec<Rc<Crd>> {
        let mut crds = registries.crds();
        crds.retain(|crd| crd.versions.iter().any(|v| v.served && self.covers(&crd.group, &v.name)));
        crds
    }

    fn build(&self, registries: &Registries) -> Bytes {
        let dialect = if matches!(self, Document::V2 { .. }) { Dialect::V2 } else { Dialect::V3 };
        let crds = self.sources(registries);
        let mut references = References::new(dialect);
        let mut paths = Json::obj();
        for group in discovery::groups(&crds) {
            for version in group.versions.iter().filter(|version| self.covers(&group.name, version)) {
                for entry in discovery::entries(registries, &group.name, version) {
                    let crd = crds.iter().find(|crd| crd.group == entry.group && crd.plural == entry.name);
                    paths::add(&mut paths, &entry, crd.map(Rc::as_ref), &mut references);
                }
            }
        }
        let mut out = obj([("info", info("Kubernetes", &KUBERNETES.series())), ("paths", paths)]);
        match self {
            Document::V2 { protobuf } => {
                put(&mut out, "swagger", text("2.0"));
                put(&mut out, "definitions", references.resolve());
                return if *protobuf { protobuf::encode(&out) } else { out.to_vec() }.into();
            }
            Document::GroupVersion { .. } => {
                put(&mut out, "components", obj([("schemas", references.resolve())]));
                if !crds.is_empty() {
                    put(&mut out, "info", info("Kubernetes CRD Swagger", "v0.1.0"));
                }
            }
            Document::NonResource(path) => put(&mut out, "paths", paths::non_resource(path)),
        }
        put(&mut out, "openapi", text("3.0.0"));
        out.to_vec().into()
    }
}

struct Cached {
    name: String,
    sources: Vec<Rc<Crd>>,
    hash: OnceCell<String>,
    /// Kept only once it has been requested: the index needs the hash alone.
    body: OnceCell<Bytes>,
}

fn hash(body: &[u8]) -> String {
    Sha512::digest(body).iter().map(|b| format!("{b:02X}")).collect()
}

/// Serves the documents, and builds one again only after a definition that it describes has changed.
#[derive(Default)]
pub struct OpenApi(RefCell<Vec<Rc<Cached>>>);

impl OpenApi {
    fn entry(&self, registries: &Registries, document: &Document) -> Rc<Cached> {
        let (name, sources) = (document.name(), document.sources(registries));
        let mut cache = self.0.borrow_mut();
        let is_current =
            |cached: &Cached| cached.sources.iter().map(Rc::as_ptr).eq(sources.iter().map(Rc::as_ptr));
        if let Some(found) = cache.iter().find(|cached| cached.name == name && is_current(cached)) {
            return found.clone();
        }
        let crds = registries.crds();
        let is_served = |source: &Rc<Crd>| crds.iter().any(|crd| Rc::ptr_eq(crd, source));
        cache.retain(|cached| cached.name != name && cached.sources.iter().all(is_served));
        let entry = Rc::new(Cached { name, sources, hash: OnceCell::new(), body: OnceCell::new() });
        cache.push(entry.clone());
        entry
    }

    fn respond(&self, registries: &Registries, req: &Request, document: &Document) -> Response {
        let entry = self.entry(registries, document);
        let body = entry.body.get_or_init(|| document.build(registries));
        let tag = format!("\"{}\"", entry.hash.get_or_init(|| hash(body)));
        let response = if req.header("if-none-match").is_some_and(|tags| tags == "*" || tags.contains(&tag)) {
            Response::new(304)
        } else {
            raw_response(200, document.media_type(), body.clone())
        };
        response.with_header("Etag", tag).with_header("Vary", "Accept")
    }

    /// Serves `/openapi/v2` as JSON or protobuf (kube-openapi's `handler.OpenAPIService`).
    pub fn serve_v2(&self, registries: &Registries, req: &Request) -> Response {
        let protobuf = accepted(req).find_map(|name| match name {
            PROTOBUF | DEPRECATED_PROTOBUF => Some(true),
            _ => is_json(name).then_some(false),
        });
        match protobuf {
            Some(protobuf) => self.respond(registries, req, &Document::V2 { protobuf }),
            None => Response::new(406),
        }
    }

    /// Serves the index of `/openapi/v3`, or one document (kube-openapi's `handler3.OpenAPIService`).
    ///
    /// # Errors
    /// 404 if the group version is not served, and 501 if the client accepts only protobuf.
    pub fn serve_v3(&self, registries: &Registries, req: &Request) -> Result<Response, ApiError> {
        let name = req.path().trim_start_matches("/openapi/v3").trim_matches('/');
        let documents = Document::all_v3(&registries.crds());
        if name.is_empty() {
            let mut paths = BTreeMap::new();
            for document in &documents {
                let entry = self.entry(registries, document);
                let hash = entry.hash.get_or_init(|| hash(&document.build(registries)));
                let url = format!("/openapi/v3/{}?hash={hash}", entry.name);
                paths.insert(entry.name.clone(), obj([("serverRelativeURL", url.into())]));
            }
            return Ok(raw_response(200, JSON, obj([("paths", Json::Obj(paths))]).to_vec()));
        }
        let document = documents.iter().find(|d| d.name() == name).ok_or_else(ApiError::no_such_resource)?;
        if accepted(req).any(is_json) {
            Ok(self.respond(registries, req, document))
        } else if accepted(req).any(|name| name.contains("proto-openapi.spec.v3")) {
            Err(ApiError::not_modelled("/openapi/v3 as protobuf"))
        } else {
            Ok(Response::new(406))
        }
    }
}

/// Returns the accepted media types, without their parameters.
fn accepted(req: &Request) -> impl Iterator<Item = &str> {
    super::negotiation::accept(req).split(',').map(|clause| clause.split(';').next().unwrap_or("").trim())
}

fn is_json(media_type: &str) -> bool {
    [JSON, "application/*", "*/*"].contains(&media_type)
}
