//! PUT: the body replaces the object.
//!
//! Upstream: `UpdateResource` in `endpoints/handlers/update.go`.

use super::{decode, scale};
use crate::admission::{Attributes, Verb};
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::registry::{
    UpdateParams, UpdateResult, UpdatedObjectInfo, dedup_owner_references, match_namespace,
};
use crate::request::WriteOptions;
use apimachinery::errors::ApiError;
use storage::{Object, Preconditions, is_too_large};
use wire::http::Response;

/// Supplies a fresh copy of the PUT body to each attempt.
struct Replacement<'a> {
    call: &'a Call,
    scope: &'a Scope,
    attributes: &'a Attributes,
    body: &'a Object,
    field_manager: &'a str,
    track: bool,
}

impl UpdatedObjectInfo for Replacement<'_> {
    async fn updated_object(&mut self, existing: Option<&Object>, attempt: u32) -> Result<Object, ApiError> {
        let mut obj = self.body.clone();
        if self.track {
            self.call.track(&self.scope.registry, existing, &mut obj, self.field_manager);
        } else {
            obj.set_managed_fields(&[]);
        }
        let creation = Attributes { verb: Verb::Create, ..self.attributes.clone() };
        let a = if existing.is_some() { self.attributes } else { &creation };
        self.call
            .deps
            .admission
            .mutate(self.call.ctx, a, &mut obj, existing, attempt, &|w| self.call.warn(w))
            .await?;
        dedup_owner_references(&mut obj);
        Ok(obj)
    }
}

/// Checks that the object's name matches the URL.
pub(super) fn check_name(obj: &Object, name: &str) -> Result<(), ApiError> {
    match obj.name() {
        n if n == name => Ok(()),
        "" => Err(ApiError::bad_request(format!(
            "the name of the object ({name} based on URL) was undeterminable: name must be provided"
        ))),
        other => Err(ApiError::bad_request(format!(
            "the name of the object ({other}) does not match the name on the URL ({name})"
        ))),
    }
}

/// Leads an update of `/scale` to the object that the Scale belongs to, and any other to the object itself.
struct Target<'a, U> {
    scope: &'a Scope,
    is_scale: bool,
    new: &'a mut U,
}

impl<U: UpdatedObjectInfo> UpdatedObjectInfo for Target<'_, U> {
    async fn updated_object(&mut self, existing: Option<&Object>, attempt: u32) -> Result<Object, ApiError> {
        let parent = existing.filter(|_| self.is_scale);
        let current = parent.map(|parent| scale::before_update(self.scope, parent)).transpose()?;
        let new = self.new.updated_object(current.as_ref().or(existing), attempt).await?;
        match parent {
            Some(parent) => scale::scaled(self.scope, parent, &new),
            None => Ok(new),
        }
    }
}

/// Stores the result of a PUT or a PATCH. For `/scale`, `new` receives and returns a Scale, and so does the caller.
pub(super) async fn store(
    call: &Call,
    scope: &Scope,
    params: &UpdateParams<'_>,
    new: &mut impl UpdatedObjectInfo,
) -> Result<UpdateResult, ApiError> {
    let is_scale = params.subresource == "scale";
    let subresource = if is_scale { "" } else { params.subresource };
    let params = UpdateParams { subresource, preconditions: params.preconditions.clone(), ..*params };
    let (ns, name) = (call.info.namespace.as_str(), call.info.name.as_str());
    let mut target = Target { scope, is_scale, new };
    let mut updated = scope.registry.update(&call.deps.hooks, &params, ns, name, &mut target).await?;
    if is_scale {
        let parent = scope.registry.to_hub(updated.object.into())?;
        updated.object = scale::scale_of(scope, &parent, Some(0))?;
    }
    Ok(updated)
}

pub async fn update(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let output = call.output(scope)?;
    decode::check_body_size(&call.req.body)?;
    let options = WriteOptions::parse(&call.query, "UpdateOptions")?;
    let mut body = decode::body(call, scope, &scope.gvk, options.field_validation).await?;
    match_namespace(&scope.registry.info, &call.info.namespace, &mut body)?;
    check_name(&body, &call.info.name)?;
    call.dedup_owner_references(&mut body);
    let attributes = call.attributes(scope, Verb::Update, &call.info.name, options.dry_run);
    let params = UpdateParams {
        ctx: call.ctx,
        attributes: &attributes,
        admit: true,
        subresource: &call.info.subresource,
        allow_create: scope.registry.crd.is_none()
            && crate::registry::strategy::allow_create_on_update(&scope.registry.info),
        dry_run: options.dry_run,
        preconditions: Preconditions::new(body.uid(), ""),
        warn: &|w| call.warn(w),
    };
    let mut new = Replacement {
        call,
        scope,
        attributes: &attributes,
        body: &body,
        field_manager: &options.field_manager,
        track: true,
    };
    let updated = match store(call, scope, &params, &mut new).await {
        Err(e) if is_too_large(&e) => {
            new.track = false;
            store(call, scope, &params, &mut new).await?
        }
        other => other?,
    };
    let status = if updated.created { 201 } else { 200 };
    response::object(call, scope, output, status, &updated.object).await
}
