//! The `scale` subresource: presents an object's replica count as a Scale.

use super::{decode, patch};
use crate::admission::{Attributes, Verb};
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::registry::{FieldManager, UpdateParams, UpdatedObjectInfo};
use crate::request::WriteOptions;
use apimachinery::catalog::Gvk;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::patch::PatchType;
use apimachinery::selector::labels::Selector;
use storage::Object;
use wire::http::Response;

/// The field paths of the replica counts and the selector.
struct Paths {
    spec: String,
    status: String,
    selector: String,
}

fn paths(scope: &Scope) -> Paths {
    if let Some(v) = scope.registry.crd.as_ref().and_then(|c| c.version(&scope.gvk.version)) {
        let path = |name: &str| v.scale.str_at(name).trim_start_matches('.').to_owned();
        return Paths {
            spec: path("specReplicasPath"),
            status: path("statusReplicasPath"),
            selector: path("labelSelectorPath"),
        };
    }
    Paths { spec: "spec.replicas".into(), status: "status.replicas".into(), selector: String::new() }
}

fn selector_text(obj: &Object) -> String {
    match obj.typed() {
        Some(s) if s.ty().name.ends_with("ReplicationController") => {
            Selector::from_set(&s.str_map_at("spec.selector")).to_string()
        }
        Some(s) => {
            Selector::from_label_selector(s.struct_at("spec.selector")).unwrap_or_default().to_string()
        }
        None => String::new(),
    }
}

fn scale_of(scope: &Scope, obj: &Object) -> Object {
    let gvk = Gvk::new("autoscaling", "v1", "Scale");
    let Some(mut s) = Struct::of_kind(&gvk) else { return obj.clone() };
    for field in ["name", "namespace", "uid", "resourceVersion"] {
        let path = format!("metadata.{field}");
        s.set_at(&path, obj.str_at(&path));
    }
    if let Some(t) = obj.time_at("metadata.creationTimestamp") {
        s.set_at("metadata.creationTimestamp", t);
    }
    let p = paths(scope);
    s.set_at("spec.replicas", obj.int_at(&p.spec).unwrap_or(0));
    s.set_at("status.replicas", obj.int_at(&p.status).unwrap_or(0));
    let selector =
        if p.selector.is_empty() { selector_text(obj) } else { obj.str_at(&p.selector).to_owned() };
    s.set_at("status.selector", selector);
    Object::Typed(s)
}

/// Sets the replica count of the current object.
struct SetReplicas<'a> {
    call: &'a Call,
    scope: &'a Scope,
    attributes: &'a Attributes,
    options: &'a WriteOptions,
    source: Source<'a>,
}

enum Source<'a> {
    Body(&'a Object),
    Patch(PatchType, &'a Json),
}

impl UpdatedObjectInfo for SetReplicas<'_> {
    async fn updated_object(&mut self, existing: Option<&Object>, attempt: u32) -> Result<Object, ApiError> {
        let info = &self.scope.registry.info;
        let Some(old) = existing else {
            return Err(ApiError::not_found(&info.group, &info.resource, &self.call.info.name));
        };
        let scale = match &self.source {
            Source::Body(b) => (*b).clone(),
            Source::Patch(kind, body) => {
                let current = scale_of(self.scope, old);
                let gvk = current.gvk();
                let patched = apimachinery::patch::apply(*kind, &gvk, &current.to_json(), body)
                    .map_err(patch::patch_error)?;
                let (s, _) = apimachinery::codec::json::decode(&gvk, &patched, self.options.field_validation)
                    .map_err(|e| ApiError::bad_request(e.to_string()))?;
                Object::Typed(s)
            }
        };
        let mut obj = old.clone();
        let rv = scale.str_at("metadata.resourceVersion");
        obj.set_str("metadata.resourceVersion", rv);
        let wanted = scale.int_at("spec.replicas").unwrap_or(0);
        if wanted < 0 {
            let error = StatusCause::invalid(
                "spec.replicas",
                &wanted.to_string(),
                "must be greater than or equal to 0",
            );
            return Err(ApiError::invalid("autoscaling", "Scale", self.call.info.name.as_str(), &[error]));
        }
        obj.set_int(&paths(self.scope).spec, wanted);
        let manager = self.call.manager(&self.options.field_manager);
        let version = self.scope.gvk.api_version();
        let registry = &self.scope.registry;
        FieldManager::new(registry, &version, "scale").update(existing, &mut obj, &manager);
        let a = self.attributes;
        self.call
            .deps
            .admission
            .mutate(self.call.ctx, a, &mut obj, existing, attempt, &|w| self.call.warn(w))
            .await?;
        Ok(obj)
    }
}

pub async fn scale(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    let scale_scope = Scope {
        registry: scope.registry.clone(),
        gvk: Gvk::new("autoscaling", "v1", "Scale"),
        subresource_gvk: Some(Gvk::new("autoscaling", "v1", "Scale")),
        verbs: Vec::new(),
    };
    let (ns, name) = (call.info.namespace.as_str(), call.info.name.as_str());
    if call.info.verb == "get" {
        let version = call.query.text("resourceVersion");
        let obj = scope.registry.to_hub(scope.registry.get(call.ctx, ns, name, version).await?)?;
        return response::object(call, &scale_scope, output, 200, &scale_of(scope, &obj)).await;
    }
    let options = WriteOptions::parse(&call.query, "UpdateOptions")?;
    let attributes = call.attributes(scope, Verb::Update, name, options.dry_run);
    let body;
    let json;
    let source = if call.info.verb == "patch" {
        let kind = patch::patch_type(call, false)?;
        json = patch::parse_body(&call.req.body, kind)?;
        Source::Patch(kind, &json)
    } else {
        body = decode::body(call, &scale_scope, &scale_scope.gvk, options.field_validation).await?;
        Source::Body(&body)
    };
    let params = UpdateParams {
        ctx: call.ctx,
        attributes: &attributes,
        subresource: "",
        allow_create: false,
        dry_run: options.dry_run,
        uid: None,
        warn: &|w| call.warn(w),
    };
    let mut new = SetReplicas { call, scope, attributes: &attributes, options: &options, source };
    let updated = scope.registry.update(&call.deps.hooks, &params, ns, name, &mut new).await?;
    let updated = scope.registry.to_hub(updated.object.into())?;
    response::object(call, &scale_scope, output, 200, &scale_of(scope, &updated)).await
}
