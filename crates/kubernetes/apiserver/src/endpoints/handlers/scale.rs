//! The `scale` subresource: presents an object's replica count as a Scale.

use super::{decode, patch, update};
use crate::admission::{Attributes, Verb};
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::registry::{UpdateParams, UpdatedObjectInfo, match_namespace};
use crate::request::WriteOptions;
use apimachinery::catalog::Gvk;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::json::Json;
use apimachinery::patch::PatchType;
use apimachinery::selector::labels::Selector;
use apimachinery::types::OrZero;
use apimachinery::types::appsv1::{Deployment, ReplicaSet, StatefulSet};
use apimachinery::types::autoscalingv1::{Scale, ScaleSpec, ScaleStatus};
use apimachinery::types::corev1::ReplicationController;
use apimachinery::types::metav1::ObjectMeta;
use storage::{Object, Preconditions, StorageError};
use wire::http::Response;

/// Returns the paths of a custom resource's desired replicas, current replicas and selector.
fn custom_paths(scope: &Scope) -> [&str; 3] {
    let version = scope.registry.crd.as_ref().and_then(|crd| crd.version(&scope.gvk.version));
    let scale = version.and_then(|version| version.scale.as_ref()).or_zero();
    [scale.spec_replicas_path(), scale.status_replicas_path(), scale.label_selector_path().unwrap_or("")]
        .map(|path| path.trim_start_matches('.'))
}

fn scale_of(scope: &Scope, obj: &Object) -> Object {
    let text = |selector| Selector::from_label_selector(selector).unwrap_or_default().to_string();
    let (desired, current, selector) = if let Object::Custom(json) = obj {
        let [desired, current, selector] = custom_paths(scope);
        (json.int_at(desired), json.int_at(current).unwrap_or(0), json.str_at(selector).to_owned())
    } else if let Some(deployment) = obj.downcast::<Deployment>() {
        (deployment.spec().replicas(), deployment.status().replicas(), text(deployment.spec().selector()))
    } else if let Some(set) = obj.downcast::<ReplicaSet>() {
        (set.spec().replicas(), set.status().replicas(), text(set.spec().selector()))
    } else if let Some(set) = obj.downcast::<StatefulSet>() {
        (set.spec().replicas(), set.status().replicas(), text(set.spec().selector()))
    } else {
        let controller = obj.downcast::<ReplicationController>().or_zero();
        let selector = Selector::from_set(&controller.spec().selector().to_map());
        (controller.spec().replicas(), controller.status().replicas(), selector.to_string())
    };
    let metadata = ObjectMeta::named(obj.namespace(), obj.name())
        .with_uid(obj.uid())
        .with_resource_version(obj.resource_version_text())
        .with_creation_timestamp(obj.creation_timestamp());
    let spec = ScaleSpec::new().with_replicas(desired.unwrap_or(0));
    let status = ScaleStatus::new().with_replicas(current).with_selector(selector);
    Scale::new().with_metadata(metadata).with_spec(spec).with_status(status).into()
}

fn set_replicas(scope: &Scope, obj: &mut Object, replicas: i64) {
    if let Object::Custom(json) = obj {
        let [desired, ..] = custom_paths(scope);
        json.set_at(desired, replicas);
    } else if let Some(deployment) = obj.downcast_mut::<Deployment>() {
        deployment.spec_mut().set_replicas(replicas);
    } else if let Some(set) = obj.downcast_mut::<ReplicaSet>() {
        set.spec_mut().set_replicas(replicas);
    } else if let Some(set) = obj.downcast_mut::<StatefulSet>() {
        set.spec_mut().set_replicas(replicas);
    } else if let Some(controller) = obj.downcast_mut::<ReplicationController>() {
        controller.spec_mut().set_replicas(replicas);
    }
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
        let mut scale = match &self.source {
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
        match_namespace(info, &self.call.info.namespace, &mut scale)?;
        update::check_name(&scale, &self.call.info.name)?;
        let mut obj = old.clone();
        // Unlike the custom resource itself, its Scale can be updated without a version.
        let is_built_in = self.scope.registry.crd.is_none();
        if is_built_in || !scale.resource_version_text().is_empty() {
            obj.set_resource_version_text(scale.resource_version_text());
        }
        let wanted = scale.downcast::<Scale>().or_zero().spec().replicas();
        if wanted < 0 {
            let error = StatusCause::invalid(
                "spec.replicas",
                &wanted.to_string(),
                "must be greater than or equal to 0",
            );
            return Err(ApiError::invalid("autoscaling", "Scale", self.call.info.name.as_str(), &[error]));
        }
        if is_built_in
            && let Err(StorageError::InvalidObject { reason, .. }) =
                Preconditions::new(scale.uid(), "").check("", existing)
        {
            return Err(ApiError::conflict(
                &info.group,
                &format!("{}/scale", info.resource),
                old.name(),
                &reason,
            ));
        }
        set_replicas(self.scope, &mut obj, wanted);
        self.call.track(&self.scope.registry, existing, &mut obj, &self.options.field_manager);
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
        json = patch::parse_body(&call.req.body)?;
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
        preconditions: match source {
            Source::Body(body) => Preconditions::new(body.uid(), ""),
            Source::Patch(..) => Preconditions::default(),
        },
        warn: &|w| call.warn(w),
    };
    let mut new = SetReplicas { call, scope, attributes: &attributes, options: &options, source };
    let updated = scope.registry.update(&call.deps.hooks, &params, ns, name, &mut new).await?;
    let updated = scope.registry.to_hub(updated.object.into())?;
    response::object(call, &scale_scope, output, 200, &scale_of(scope, &updated)).await
}
