//! PATCH with a JSON patch, merge patch or strategic merge patch. Each attempt patches the current object.
//!
//! Upstream: `PatchResource`, `jsonPatcher` and `smpPatcher` in `endpoints/handlers/patch.go`.

use super::update::{check_name, store};
use super::{decode, strict};
use crate::admission::{Attributes, Verb};
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::registry::{UpdateParams, UpdatedObjectInfo, match_namespace};
use crate::request::WriteOptions;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::{DecodeError, FieldValidation};
use apimachinery::errors::{ApiError, StatusCause, StatusReason};
use apimachinery::json::{Json, append_string};
use apimachinery::object::Value;
use apimachinery::patch::{PatchError, PatchType, go_value};
use bytes::Bytes;
use collect::CollectTree;
use gocompat::strconv::quote;
use storage::{Object, OptionalSpan, is_too_large};
use trace::{Attribute, Stage};
use wire::http::Response;

const JSON_PATCH: &str = "application/json-patch+json";
const MERGE_PATCH: &str = "application/merge-patch+json";
const STRATEGIC: &str = "application/strategic-merge-patch+json";
/// The media type of server-side apply.
pub const APPLY: &str = "application/apply-patch+yaml";

fn patch_type(call: &Call, custom: bool) -> Result<PatchType, ApiError> {
    let given = call.req.header("content-type").unwrap_or("");
    match given.split(';').next().unwrap_or("").trim() {
        JSON_PATCH => Ok(PatchType::Json),
        MERGE_PATCH => Ok(PatchType::Merge),
        STRATEGIC if !custom => Ok(PatchType::Strategic),
        _ if custom => Err(ApiError::unsupported_media_type(&[JSON_PATCH, MERGE_PATCH, APPLY])),
        _ => Err(ApiError::route_unsupported_media_type()),
    }
}

struct Patch<'a> {
    call: &'a Call,
    scope: &'a Scope,
    attributes: &'a Attributes,
    kind: PatchType,
    body: &'a Json,
    options: &'a WriteOptions,
    track: bool,
}

impl UpdatedObjectInfo for Patch<'_> {
    async fn updated_object(&mut self, existing: Option<&Object>, attempt: u32) -> Result<Object, ApiError> {
        let info = &self.scope.registry.info;
        // Upstream treats an object without a UID as missing.
        let Some(old) = existing.filter(|o| !o.uid().is_empty()) else {
            return Err(ApiError::not_found(&info.group, &info.resource, &self.call.info.name));
        };
        let env = &self.call.deps.env;
        let span = env.stage(self.call.ctx, Stage::Decode).await;
        span.record(|| Attribute::Attempt(attempt));
        span.record(|| {
            Attribute::Patch(match self.kind {
                PatchType::Json => trace::PatchType::Json,
                PatchType::Merge => trace::PatchType::Merge,
                PatchType::Strategic => trace::PatchType::Strategic,
            })
        });
        let current = self.scope.registry.convert(old, &self.scope.gvk)?;
        span.record_input_object(&current);
        let patched = apimachinery::patch::apply(self.kind, &self.scope.gvk, &current.to_json(), self.body);
        if let Err(PatchError::Refused(reason)) = &patched {
            span.record(|| Attribute::PatchRefused(reason.clone()));
        }
        let patched = patched.map_err(patch_error).and_then(|mut json| {
            if self.kind == PatchType::Strategic {
                // Upstream converts the result to the request's type, ignoring its apiVersion and kind.
                json.set_at("apiVersion", self.scope.gvk.api_version());
                json.set_at("kind", self.scope.gvk.kind.as_str());
            }
            let displayed = || match self.kind {
                PatchType::Strategic => go_value(&consumed_patch(self.body)),
                _ => patched_text(&current, &json),
            };
            let validation = self.options.field_validation;
            let violations = strict::in_patch(&self.call.req.body, self.kind);
            decode_patched(self.call, self.scope, &json, validation, violations, &displayed).map_err(|e| {
                // Upstream uses the unstructured converter here, which has different type errors.
                let ty = apimachinery::schema::schema().kind(
                    &self.scope.gvk.group,
                    &self.scope.gvk.version,
                    &self.scope.gvk.kind,
                );
                let strategic = self.kind == PatchType::Strategic;
                let error = ty
                    .filter(|_| strategic)
                    .and_then(|ty| apimachinery::codec::unstructured::conversion_error(ty, &json));
                error.map_or(e, |text| strict_error(&displayed(), &text))
            })
        });
        let obj = match patched {
            Ok(o) => o,
            Err(e) => {
                span.record(|| Attribute::Rejected(e.message.clone()));
                return Err(e);
            }
        };
        span.record_output_object(&obj);
        drop(span);
        let mut obj = decode::defaults(self.call, self.scope, &self.scope.gvk, obj).await?;
        match_namespace(info, &self.call.info.namespace, &mut obj)?;
        check_name(&obj, &self.call.info.name)?;
        if self.track {
            self.call.track(&self.scope.registry, Some(old), &mut obj, &self.options.field_manager);
        } else {
            obj.set_managed_fields(&[]);
        }
        let a = self.attributes;
        self.call
            .deps
            .admission
            .mutate(self.call.ctx, a, &mut obj, existing, attempt, &|w| self.call.warn(w))
            .await?;
        self.call.dedup_admitted_owner_references(&mut obj);
        Ok(obj)
    }
}

/// Returns the patch as upstream's errors show it: merging removes directives and ordered lists from it.
fn consumed_patch(patch: &Json) -> Json {
    let Json::Obj(map) = patch else { return patch.clone() };
    let merged = |k: &str| map.contains_key(&format!("$setElementOrder/{k}"));
    let left =
        map.iter().filter(|(k, _)| !k.starts_with("$setElementOrder/") && *k != "$retainKeys" && !merged(k));
    Json::Obj(left.map(|(k, v)| (k.clone(), consumed_patch(v))).collect_tree())
}

/// Converts a patch failure to upstream's status.
fn patch_error(e: PatchError) -> ApiError {
    match e {
        PatchError::Malformed(text) => ApiError::bad_request(text),
        PatchError::TooMany(_) => ApiError::request_entity_too_large(&e.to_string()),
        PatchError::Refused(_) => {
            let mut e = ApiError::new(
                422,
                StatusReason::Invalid,
                "the server rejected our request due to an error in our request",
            );
            e.details = Some(Box::default());
            e
        }
        PatchError::Strategic(text) => ApiError::raw(text),
    }
}

/// Formats the patched object for an error. Changed maps have sorted keys; the rest keeps its field order.
fn patched_text(current: &Object, patched: &Json) -> String {
    let (Object::Typed(s), Json::Obj(map)) = (current, patched) else { return patched.to_text() };
    let mut out = b"{".to_vec();
    for (i, (name, value)) in map.iter().enumerate() {
        if i > 0 {
            out.push(b',');
        }
        append_string(name, &mut out);
        out.push(b':');
        write_patched(&mut out, value, s.ty().field(name).and_then(|field| s.get(field.name)));
    }
    out.push(b'}');
    String::from_utf8_lossy(&out).into_owned()
}

/// Writes one patched value, using the text of `current` if it is unchanged.
fn write_patched(out: &mut Vec<u8>, patched: &Json, current: Option<&Value>) {
    if let Some(text) = current.map(apimachinery::codec::json::value_text)
        && Json::parse(text.as_bytes()).is_ok_and(|was| was == *patched)
    {
        out.extend_from_slice(text.as_bytes());
        return;
    }
    let Json::Obj(map) = patched else {
        out.extend_from_slice(patched.to_text().as_bytes());
        return;
    };
    out.push(b'{');
    for (i, (name, value)) in map.iter().enumerate() {
        if i > 0 {
            out.push(b',');
        }
        append_string(name, out);
        out.push(b':');
        let before = match current {
            Some(Value::Struct(s)) => s.ty().field(name).and_then(|field| s.get(field.name)),
            Some(Value::Map(m)) => m.get(name),
            _ => None,
        };
        write_patched(out, value, before);
    }
    out.push(b'}');
}

/// Decodes patched JSON as the request's kind. `displayed` provides the text for errors.
pub(super) fn decode_patched(
    call: &Call,
    scope: &Scope,
    json: &Json,
    validation: FieldValidation,
    violations_in_patch: Vec<String>,
    displayed: &dyn Fn() -> String,
) -> Result<Object, ApiError> {
    let gvk: &Gvk = &scope.gvk;
    let rejected = |e: DecodeError| strict_error(&displayed(), &e.to_string());
    let enforce = |unknown: Vec<String>| {
        let warnings = strict::enforce(validation, [violations_in_patch, unknown].concat());
        warnings.map(|all| all.into_iter().for_each(|warning| call.warn(warning))).map_err(rejected)
    };
    if let Some(crd) = scope.definition() {
        let mut j = json.clone();
        enforce(crd.coerce_request(&gvk.version, &mut j).map_err(rejected)?)?;
        return Ok(Object::Custom(j));
    }
    let found = Gvk::of_json(json);
    if found != *gvk {
        return Err(ApiError::bad_request(format!(
            "the API version in the data ({}) does not match the expected API version ({})",
            found.api_version(),
            gvk.api_version()
        )));
    }
    let (mut s, unknown) =
        apimachinery::codec::json::decode(gvk, json, FieldValidation::Warn).map_err(rejected)?;
    enforce(unknown)?;
    s.set_gvk(gvk);
    Ok(Object::Typed(s))
}

/// Builds the 422 for a patch whose result cannot be decoded.
fn strict_error(displayed: &str, text: &str) -> ApiError {
    let error = StatusCause::invalid("patch", &quote(displayed), text);
    ApiError::invalid("", "", "", &[error])
}

fn parse_body(body: &Bytes) -> Result<Json, ApiError> {
    Json::parse(body).map_err(|_| ApiError::bad_request("invalid JSON patch"))
}

pub async fn patch(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let given = call.req.header("content-type").unwrap_or("").split(';').next().unwrap_or("");
    if given.trim() == APPLY {
        return super::apply::apply(call, scope).await;
    }
    let output = call.output(scope)?;
    let kind = patch_type(call, scope.registry.crd.is_some())?;
    decode::check_body_size(&call.req.body)?;
    let options = WriteOptions::parse_patch(&call.query, false)?;
    let body = parse_body(&call.req.body)?;
    let attributes = call.attributes(scope, Verb::Update, &call.info.name, options.dry_run);
    let params = UpdateParams {
        ctx: call.ctx,
        attributes: &attributes,
        admit: true,
        subresource: &call.info.subresource,
        allow_create: false,
        dry_run: options.dry_run,
        preconditions: Default::default(),
        warn: &|w| call.warn(w),
    };
    let mut new =
        Patch { call, scope, attributes: &attributes, kind, body: &body, options: &options, track: true };
    let updated = match store(call, scope, &params, &mut new).await {
        Err(e) if is_too_large(&e) => {
            new.track = false;
            store(call, scope, &params, &mut new).await?
        }
        other => other?,
    };
    response::object(call, scope, output, 200, &updated.object).await
}
