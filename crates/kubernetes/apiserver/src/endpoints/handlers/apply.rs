//! Server-side apply. A missing object is created.
//!
//! Upstream: `applyPatcher` in `endpoints/handlers/patch.go`.

use super::create::forbid_while_terminating;
use super::patch::decode_patched;
use super::update::{check_name, store};
use super::{decode, strict};
use crate::admission::{Attributes, Verb};
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::registry::{
    FieldManager, UpdateParams, UpdatedObjectInfo, dedup_owner_references, match_namespace, store_entries,
};
use crate::request::WriteOptions;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::FieldValidation;
use apimachinery::codec::{self, unstructured};
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use apimachinery::managedfields::{SCALE_VERSION, describe};
use storage::{Object, OptionalSpan};
use trace::{Attribute, Stage};
use wire::http::Response;

struct Apply<'a> {
    call: &'a Call,
    scope: &'a Scope,
    attributes: &'a Attributes,
    manifest: &'a Json,
    options: &'a WriteOptions,
}

impl UpdatedObjectInfo for Apply<'_> {
    async fn updated_object(&mut self, existing: Option<&Object>, attempt: u32) -> Result<Object, ApiError> {
        let (call, scope) = (self.call, self.scope);
        let span = call.deps.env.stage(call.ctx, Stage::Decode).await;
        span.record(|| Attribute::Attempt(attempt));
        span.record(|| Attribute::Patch(trace::PatchType::Apply));
        if let Some(old) = existing {
            span.record_input_object(&scope.registry.convert(old, &scope.gvk)?);
        }
        let obj = self.merged(existing);
        span.iter().for_each(|span| self.record_fields(span, obj.as_ref().err()));
        match &obj {
            Ok(o) => span.record_output_object(o),
            Err(e) => span.record(|| Attribute::Rejected(e.message.clone())),
        }
        drop(span);
        let mut obj = self.with_defaults(existing, obj?).await?;
        match_namespace(&scope.registry.info, &call.info.namespace, &mut obj)?;
        check_name(&obj, &call.info.name)?;
        dedup_owner_references(&mut obj);
        if existing.is_none() {
            forbid_while_terminating(call, scope, &call.info.name)?;
        }
        let creation = Attributes { verb: Verb::Create, ..self.attributes.clone() };
        let a = if existing.is_some() { self.attributes } else { &creation };
        call.deps.admission.mutate(call.ctx, a, &mut obj, existing, attempt, &|w| call.warn(w)).await?;
        dedup_owner_references(&mut obj);
        Ok(obj)
    }
}

impl Apply<'_> {
    /// Runs the defaulting stage. Unlike that of other requests, it does not prune a custom resource. Nor does it
    /// default one that the apply has not changed, which may be stored in a version with other defaults.
    async fn with_defaults(&self, existing: Option<&Object>, mut obj: Object) -> Result<Object, ApiError> {
        let (call, scope) = (self.call, self.scope);
        let Some(crd) = scope.definition() else {
            return decode::defaults(call, scope, &scope.gvk, obj).await;
        };
        let span = call.deps.env.stage(call.ctx, Stage::Default).await;
        span.record_input_object(&obj);
        if let Object::Custom(json) = &mut obj
            && has_changed(existing, json)
        {
            crd.default_applied(&scope.gvk.version, json);
        }
        span.record_output_object(&obj);
        Ok(obj)
    }

    /// Records the fields that the manifest claims, and those that conflict, below the decode stage.
    fn record_fields(&self, decode: &sim::Span, error: Option<&ApiError>) {
        let (call, env) = (self.call, &self.call.deps.env);
        let span = env.sim.trace().span(&decode.ctx(), "field manager", env.process.name());
        let (name, force) = (&self.options.field_manager, self.options.force);
        span.record(|| Attribute::FieldManager { name: name.clone(), force });
        span.record_input(|| {
            let version = call.info.group_version();
            let manager = FieldManager::new(&self.scope.registry, &version, &call.info.subresource);
            manager.field_set(self.manifest).to_text()
        });
        let causes = error.and_then(|e| e.details.as_ref()).into_iter().flat_map(|details| &details.causes);
        span.record_output(|| Json::Arr(causes.map(|cause| cause.field.as_str().into()).collect()).to_vec());
    }

    /// Converts the result of the merge to its kind. A custom resource is only checked, not pruned.
    fn decoded(&self, json: Json) -> Result<Object, ApiError> {
        let (scope, gvk, ignore) = (self.scope, &self.scope.gvk, FieldValidation::Ignore);
        if scope.definition().is_some() {
            decode_patched(self.call, scope, &json, ignore, Vec::new(), &|| json.to_text())?;
            return Ok(Object::Custom(json));
        }
        let (mut typed, _) = codec::json::decode(gvk, &json, ignore).map_err(|error| {
            let ty = apimachinery::schema::schema().kind(&gvk.group, &gvk.version, &gvk.kind);
            let reason = ty.and_then(|ty| unstructured::conversion_error(ty, &json));
            let reason = reason.unwrap_or_else(|| error.to_string());
            conversion_failed(
                self.manifest,
                &format!("unable to convert unstructured object to {gvk}: {reason}"),
            )
        })?;
        typed.set_gvk(gvk);
        Ok(Object::Typed(typed))
    }

    /// Merges the manifest into the current object and updates its managedFields.
    fn merged(&self, existing: Option<&Object>) -> Result<Object, ApiError> {
        let (call, scope) = (self.call, self.scope);
        check_kind(self.manifest, scope)?;
        // Upstream gives the Scale of a custom resource to that resource's converter, which rejects it.
        let is_custom_scale = scope.registry.crd.is_some() && scope.definition().is_none();
        let unconvertible = || format!("request to convert CR to an invalid group/version: {SCALE_VERSION}");
        if is_custom_scale && existing.is_some_and(|scale| scale.metadata().managed_fields().is_empty()) {
            return Err(ApiError::raw(format!(
                "failed to create manager for existing fields: failed to convert live object (/; {SCALE_VERSION}, \
                 Kind=Scale) to proper version: {}",
                unconvertible()
            )));
        }
        let version = call.info.group_version();
        let manager = FieldManager::new(&scope.registry, &version, &call.info.subresource);
        let (json, entries) = manager.apply(&scope.gvk, existing, self.manifest, self.options)?;
        if is_custom_scale && has_changed(existing, &json) {
            return Err(conversion_failed(self.manifest, &unconvertible()));
        }
        let (validation, duplicates) = (self.options.field_validation, strict::in_yaml(&call.req.body));
        if let (FieldValidation::Strict, Some(text)) = (validation, duplicates.first()) {
            let message = format!("error strict decoding patch: error converting YAML to JSON: {text}");
            return Err(ApiError::bad_request(message));
        }
        strict::enforce(validation, duplicates).into_iter().flatten().for_each(|warning| call.warn(warning));
        let mut obj = self.decoded(json)?;
        store_entries(&mut obj, &entries);
        if existing.is_none() && !obj.uid().is_empty() {
            let text = format!(
                "uid mismatch: the provided object specified uid {}, and no existing object was found",
                obj.uid()
            );
            let info = &scope.registry.info;
            return Err(ApiError::conflict(&info.group, &info.resource, &call.info.name, &text));
        }
        Ok(obj)
    }
}

/// Returns whether the result of an apply differs from the current object, apart from managedFields.
fn has_changed(existing: Option<&Object>, merged: &Json) -> bool {
    let content = |mut json: Json| {
        json.remove_at("metadata.managedFields");
        json
    };
    existing.is_none_or(|current| content(current.to_json()) != content(merged.clone()))
}

/// Builds the 500 for the result of an apply that cannot be converted to its kind. It names the manifest.
fn conversion_failed(manifest: &Json, reason: &str) -> ApiError {
    ApiError::raw(format!(
        "failed to convert new object ({}) to proper version: {reason}",
        describe(manifest)
    ))
}

fn manifest(call: &Call) -> Result<Json, ApiError> {
    apimachinery::yaml::to_json(&call.req.body).map_err(|e| {
        // The conversion for the audit log fails first, but it passes on what looks like JSON.
        ApiError::bad_request(if call.req.body.trim_ascii_start().starts_with(b"{") {
            format!("error decoding patch: {}", e.converting())
        } else {
            format!("error encoding patch: {}", e.message)
        })
    })
}

/// Checks that a manifest has the request's kind.
fn check_kind(json: &Json, scope: &Scope) -> Result<(), ApiError> {
    let found = Gvk::of_json(json);
    if found != scope.gvk {
        let kind = format!("{}/{}, Kind={}", found.group, found.version, found.kind);
        return Err(ApiError::bad_request(format!("invalid object type: {kind}")));
    }
    Ok(())
}

pub async fn apply(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    decode::check_body_size(&call.req.body)?;
    let options = WriteOptions::parse_patch(&call.query, true)?;
    let manifest = manifest(call)?;
    let attributes = call.attributes(scope, Verb::Update, &call.info.name, options.dry_run);
    let params = UpdateParams {
        ctx: call.ctx,
        attributes: &attributes,
        admit: true,
        subresource: &call.info.subresource,
        allow_create: call.info.subresource.is_empty(),
        dry_run: options.dry_run,
        preconditions: Default::default(),
        warn: &|w| call.warn(w),
    };
    let mut new = Apply { call, scope, attributes: &attributes, manifest: &manifest, options: &options };
    let updated = store(call, scope, &params, &mut new).await?;
    let status = if updated.created { 201 } else { 200 };
    response::object(call, scope, output, status, &updated.object).await
}
