//! The `scale` subresource: presents an object's replica count as a Scale. A write treats the Scale as an ordinary
//! object, and then copies the count and its owners back.
//!
//! Upstream: `ScaleREST` of each kind.

use super::{patch, update};
use crate::apiextensions::scale::{replicas, selector};
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, response};
use crate::registry::store_entries;
use apimachinery::catalog::Gvk;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::managedfields::{self, Managers, PathElement, ReplicaOwners, Set};
use apimachinery::selector::labels::Selector;
use apimachinery::types::OrZero;
use apimachinery::types::apiextensionsv1::CustomResourceSubresourceScale;
use apimachinery::types::appsv1::{Deployment, ReplicaSet, StatefulSet};
use apimachinery::types::autoscalingv1::{Scale, ScaleSpec, ScaleStatus};
use apimachinery::types::corev1::ReplicationController;
use apimachinery::types::metav1::ObjectMeta;
use gocompat::strconv::quote;
use storage::{Object, Preconditions, StorageError};
use wire::http::Response;

/// Stands for a count that a custom resource lacks, so that an update which does not set it can be rejected.
const UNSET: i64 = i32::MIN as i64;

/// Returns the paths of a custom resource's desired replicas, current replicas and selector.
fn custom_paths(scope: &Scope) -> &CustomResourceSubresourceScale {
    let registry = &scope.registry;
    let version = registry.crd.as_ref().and_then(|crd| crd.version(&registry.info.hub.version));
    version.and_then(|version| version.scale.as_ref()).or_zero()
}

/// Returns the path of the desired replicas in an API version; see [`ReplicaOwners::path`].
fn owned_path(scope: &Scope, api_version: &str) -> Option<Set> {
    let Some(crd) = &scope.registry.crd else { return Some(Set::of_fields(&["spec.replicas"])) };
    let mut set = Set::default();
    if let Some(paths) = &crd.version(&Gvk::from_api_version(api_version, &crd.kind).version)?.scale {
        let names = paths.spec_replicas_path().trim_start_matches('.').split('.');
        set.insert(&names.map(PathElement::field).collect::<Vec<_>>());
    }
    Some(set)
}

fn managers(obj: &Object) -> Managers {
    let managers = match obj {
        Object::Typed(s) => managedfields::managers(s),
        Object::Custom(json) => managedfields::managers(json),
    };
    managers.unwrap_or_default()
}

/// Returns the Scale of an object. `missing` replaces the desired replicas if a custom resource has none.
///
/// # Errors
/// 500 if they remain missing, or if a field of a custom resource has the wrong type.
pub(super) fn scale_of(scope: &Scope, obj: &Object, missing: Option<i64>) -> Result<Object, ApiError> {
    let text = |selector| Selector::from_label_selector(selector).unwrap_or_default().to_string();
    let (desired, current, selector) = if let Object::Custom(json) = obj {
        let paths = custom_paths(scope);
        let desired = replicas(json, paths.spec_replicas_path()).map_err(ApiError::raw)?.or(missing);
        let current = replicas(json, paths.status_replicas_path()).map_err(ApiError::raw)?;
        let selector = selector(json, paths).map_err(ApiError::raw)?;
        if desired.is_none() {
            let path = quote(paths.spec_replicas_path());
            return Err(ApiError::internal(&format!("the spec replicas field {path} does not exist")));
        }
        (desired, current.unwrap_or(0), selector.to_owned())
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
    Ok(Scale::new().with_metadata(metadata).with_spec(spec).with_status(status).into())
}

fn set_replicas(scope: &Scope, obj: &mut Object, replicas: i64) {
    if let Object::Custom(json) = obj {
        json.set_at(custom_paths(scope).spec_replicas_path().trim_start_matches('.'), replicas);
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

/// Returns the Scale that an update starts from, with the owners of the count.
pub(super) fn before_update(scope: &Scope, parent: &Object) -> Result<Object, ApiError> {
    let mut scale = scale_of(scope, parent, Some(UNSET))?;
    let path = |version: &str| owned_path(scope, version);
    store_entries(&mut scale, &ReplicaOwners { parent: managers(parent), path: &path }.to_scale());
    Ok(scale)
}

/// Returns `parent` with the count of an updated Scale, and its owners.
pub(super) fn scaled(scope: &Scope, parent: &Object, scale: &Object) -> Result<Object, ApiError> {
    let (info, is_built_in) = (&scope.registry.info, scope.registry.crd.is_none());
    let wanted = scale.downcast::<Scale>().or_zero().spec().replicas();
    if is_built_in {
        if wanted < 0 {
            let detail = "must be greater than or equal to 0";
            let error = StatusCause::invalid("spec.replicas", &wanted.to_string(), detail);
            return Err(ApiError::invalid("autoscaling", "Scale", parent.name(), &[error]));
        }
        if let Err(StorageError::InvalidObject { reason, .. }) =
            Preconditions::new(scale.uid(), "").check("", Some(parent))
        {
            let resource = format!("{}/scale", info.resource);
            return Err(ApiError::conflict(&info.group, &resource, parent.name(), &reason));
        }
    } else if wanted == UNSET {
        let path = quote(custom_paths(scope).spec_replicas_path());
        return Err(ApiError::bad_request(format!("the spec replicas field {path} cannot be empty")));
    }
    let mut obj = parent.clone();
    // Unlike the custom resource itself, its Scale can be updated without a version.
    if is_built_in || !scale.resource_version_text().is_empty() {
        obj.set_resource_version_text(scale.resource_version_text());
    }
    set_replicas(scope, &mut obj, wanted);
    let path = |version: &str| owned_path(scope, version);
    let owners = ReplicaOwners { parent: managers(parent), path: &path };
    store_entries(&mut obj, &owners.to_parent(managers(scale), &info.hub.api_version()));
    Ok(obj)
}

pub async fn scale(call: &Call, scope: &Scope) -> Result<Response, ApiError> {
    let gvk = Gvk::new("autoscaling", "v1", "Scale");
    let registry = scope.registry.clone();
    let scope = &Scope { registry, subresource_gvk: Some(gvk.clone()), gvk, verbs: Vec::new() };
    match call.info.verb.as_str() {
        "patch" => patch::patch(call, scope).await,
        "update" => update::update(call, scope).await,
        _ => {
            let output = call.output(scope)?;
            let (ns, name) = (call.info.namespace.as_str(), call.info.name.as_str());
            let version = call.query.text("resourceVersion");
            let obj = scope.registry.to_hub(scope.registry.get(call.ctx, ns, name, version).await?)?;
            response::object(call, scope, output, 200, &scale_of(scope, &obj, None)?).await
        }
    }
}
