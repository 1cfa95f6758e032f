//! The operations of a resource (`endpoints.APIInstaller`).
//!
//! Clients find a resource's kind in any operation. From PATCH they learn whether the server validates fields and
//! accepts strategic merge patches. The parameters and bodies of the other operations are left out, as are the
//! deprecated `/watch` paths and the subresources that open a connection.

use super::definitions::References;
use super::{Dialect, GVK, JSON, custom, gvk, obj, put, root, text};
use crate::apiextensions::Crd;
use crate::endpoints::APPLY;
use crate::endpoints::discovery::Entry;
use apimachinery::json::Json;

/// A verb, its HTTP method and its `x-kubernetes-action`.
type Route = (&'static str, &'static str, &'static str);

const LIST: Route = ("list", "get", "list");
const CREATE: Route = ("create", "post", "post");
const DELETE_COLLECTION: Route = ("deletecollection", "delete", "deletecollection");
const GET: Route = ("get", "get", "get");
const UPDATE: Route = ("update", "put", "put");
const PATCH: Route = ("patch", "patch", "patch");
const DELETE: Route = ("delete", "delete", "delete");

const STRATEGIC: &str = "application/strategic-merge-patch+json";
const PATCH_TYPES: [&str; 4] =
    ["application/json-patch+json", "application/merge-patch+json", STRATEGIC, APPLY];
const PATCH_OPTIONS: [(&str, &str); 4] =
    [("dryRun", "string"), ("fieldManager", "string"), ("fieldValidation", "string"), ("force", "boolean")];

/// A resource or subresource.
#[derive(Clone, Copy)]
struct Target<'a> {
    dialect: Dialect,
    custom: bool,
    verbs: &'a [String],
    kind: &'a Json,
    /// The names of the definitions of one object and of a list.
    object: Option<&'a str>,
    list: Option<&'a str>,
}

impl Target<'_> {
    fn add(&self, paths: &mut Json, path: &str, routes: &[Route]) {
        let mut item = Json::obj();
        for route in routes {
            // Discovery hides some verbs of a terminating custom resource, but its document does not change.
            if self.custom || self.verbs.iter().any(|verb| verb == route.0) {
                put(&mut item, route.1, self.operation(*route));
            }
        }
        if item != Json::obj() {
            put(paths, path, item);
        }
    }

    fn operation(&self, route: Route) -> Json {
        let mut ok = obj([("description", text("OK"))]);
        let result = match route {
            LIST => self.list,
            DELETE | DELETE_COLLECTION => None,
            _ => self.object,
        };
        match (result.map(|name| self.dialect.reference(name)), self.dialect) {
            (Some(schema), Dialect::V2) => put(&mut ok, "schema", schema),
            (Some(schema), Dialect::V3) => put(&mut ok, "content", obj([(JSON, obj([("schema", schema)]))])),
            (None, _) => {}
        }
        let mut out = obj([
            ("responses", obj([("200", ok)])),
            ("x-kubernetes-action", text(route.2)),
            (GVK, self.kind.clone()),
        ]);
        if route == PATCH {
            self.describe_patch(&mut out);
        }
        out
    }

    fn describe_patch(&self, operation: &mut Json) {
        let parameters = PATCH_OPTIONS.iter().map(|(name, ty)| {
            let ty = match self.dialect {
                Dialect::V2 => ("type", text(ty)),
                Dialect::V3 => ("schema", obj([("type", text(ty))])),
            };
            obj([("name", text(name)), ("in", text("query")), ty])
        });
        put(operation, "parameters", parameters.collect());
        let types = PATCH_TYPES.into_iter().filter(|name| !self.custom || *name != STRATEGIC);
        if self.dialect == Dialect::V2 {
            put(operation, "consumes", types.map(text).collect());
        } else {
            let mut content = Json::obj();
            types.for_each(|name| put(&mut content, name, Json::obj()));
            put(operation, "requestBody", obj([("content", content), ("required", true.into())]));
        }
    }
}

/// Adds the paths of a resource and its subresources. `crd` is its definition, unless it is built in.
pub(super) fn add(paths: &mut Json, entry: &Entry, crd: Option<&Crd>, references: &mut References) {
    let (group, version) = (entry.group.as_str(), entry.version.as_str());
    let [object, list] = match crd.and_then(|crd| Some((crd, crd.served(version)?))) {
        Some((crd, version)) => custom::define(crd, version, references).map(Some),
        None => {
            ["", "List"].map(|suffix| references.add_kind(group, version, &format!("{}{suffix}", entry.kind)))
        }
    };
    let target = Target {
        dialect: references.dialect,
        custom: crd.is_some(),
        verbs: &entry.verbs,
        kind: &gvk(group, version, &entry.kind),
        object: object.as_deref(),
        list: list.as_deref(),
    };
    let root = root(group, version);
    let mut collection = format!("/{root}/{}", entry.name);
    if entry.namespaced {
        target.add(paths, &collection, &[LIST]);
        collection = format!("/{root}/namespaces/{{namespace}}/{}", entry.name);
    }
    target.add(paths, &collection, &[LIST, CREATE, DELETE_COLLECTION]);
    target.add(paths, &format!("{collection}/{{name}}"), &[GET, UPDATE, PATCH, DELETE]);
    for sub in &entry.subresources {
        if ["attach", "exec", "log", "portforward", "proxy"].contains(&sub.name.as_str()) {
            continue;
        }
        let path = format!("{collection}/{{name}}/{}", sub.name);
        let own = references.add_kind(&sub.group, &sub.version, &sub.kind);
        let target = Target { verbs: &sub.verbs, object: own.as_deref().or(target.object), ..target };
        if target.custom {
            target.add(paths, &path, &[GET, UPDATE, PATCH]);
        } else {
            let kind = &gvk(&sub.group, &sub.version, &sub.kind);
            Target { kind, ..target }.add(paths, &path, &[GET, UPDATE, PATCH, CREATE]);
        }
    }
}

/// Returns the paths of a document that describes no group version.
pub(super) fn non_resource(path: &str) -> Json {
    let slash = if path.starts_with(['.', 'o']) { "" } else { "/" };
    let responses = obj([("200", obj([("description", text("OK"))]))]);
    obj([(&format!("/{path}{slash}"), obj([("get", obj([("responses", responses)]))]))])
}
