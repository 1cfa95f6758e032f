//! Resolves a request's group, version and resource to the registry that serves it.

use crate::apiextensions::Crd;
use crate::registry::{Registries, Registry};
use crate::request::RequestInfo;
use apimachinery::catalog::{self, Gvk, StorageForm};
use apimachinery::errors::ApiError;
use std::rc::Rc;

/// The resource that a request addresses.
pub struct Scope {
    pub registry: Rc<Registry>,
    /// Group, version and kind of the request.
    pub gvk: Gvk,
    /// The subresource's kind, if it differs from its parent's.
    pub subresource_gvk: Option<Gvk>,
    /// The verbs that the resource or subresource supports.
    pub verbs: Vec<String>,
}

impl Scope {
    /// Returns the definition of the objects in requests and responses, unless their kind is built in.
    pub fn definition(&self) -> Option<&Crd> {
        self.registry.crd.as_deref().filter(|_| self.subresource_gvk.is_none())
    }
}

/// Returns whether the request is for a custom resource that is not served in this version or scope.
pub fn is_unserved(registries: &Registries, info: &RequestInfo) -> bool {
    let definition = registries.get(&info.group, &info.resource).and_then(|r| r.crd.clone());
    catalog::enabled().all(|r| r.group != info.group)
        && definition.is_none_or(|crd| crd.served(&info.version).is_none() || !is_in_scope(&crd, info))
}

/// Returns whether the path has a namespace where the resource needs one, and only there.
fn is_in_scope(crd: &Crd, info: &RequestInfo) -> bool {
    if info.namespace.is_empty() {
        !crd.namespaced || ["list", "watch"].contains(&info.verb.as_str())
    } else {
        crd.namespaced
    }
}

/// Resolves a request's resource.
///
/// # Errors
/// 404 if it is not served, 405 if the path does not allow the verb.
pub fn resolve(registries: &Registries, info: &RequestInfo) -> Result<Scope, ApiError> {
    let built_in = catalog::enabled()
        .find(|r| r.group == info.group && r.version == info.version && r.resource == info.resource);
    if let Some(r) = built_in {
        if !info.namespace.is_empty() && !r.namespaced && info.resource != "namespaces" {
            return Err(ApiError::no_such_resource());
        }
        // Only list and watch work across namespaces.
        if info.namespace.is_empty() && r.namespaced && !["list", "watch"].contains(&info.verb.as_str()) {
            let collection = info.name.is_empty() && info.subresource.is_empty();
            return Err(match collection {
                true => ApiError::method_not_allowed(),
                false => ApiError::no_such_resource(),
            });
        }
        if r.storage_form == StorageForm::None && !r.verbs.contains(&info.verb) {
            return Err(ApiError::method_not_allowed());
        }
        let Some(registry) = registries.get(&r.group, &r.resource) else {
            return Err(ApiError::not_modelled(&r.resource));
        };
        let (subresource_gvk, verbs) = match info.subresource.as_str() {
            "" => (None, r.verbs.clone()),
            sub => {
                let s = r.subresource(sub).ok_or_else(ApiError::no_such_resource)?;
                (s.kind.clone(), s.verbs.clone())
            }
        };
        let registry =
            if registry.info.group == r.group { registry } else { Rc::new(registry.for_group(&r.group)) };
        return Ok(Scope { registry, gvk: r.gvk(), subresource_gvk, verbs });
    }
    let registry = registries.get(&info.group, &info.resource).ok_or_else(ApiError::no_such_resource)?;
    let crd = registry.crd.clone().ok_or_else(ApiError::no_such_resource)?;
    let version = crd
        .served(&info.version)
        .filter(|_| is_in_scope(&crd, info))
        .ok_or_else(ApiError::no_such_resource)?;
    let verbs: &[&str] = match info.subresource.as_str() {
        "" => &["create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"],
        "status" if version.status => &["get", "patch", "update"],
        "scale" if version.scale.is_some() => &["get", "patch", "update"],
        _ => return Err(ApiError::not_found(&info.group, &info.resource, &info.name)),
    };
    Ok(Scope {
        gvk: Gvk::new(&crd.group, &info.version, &crd.kind),
        subresource_gvk: (info.subresource == "scale").then(|| Gvk::new("autoscaling", "v1", "Scale")),
        verbs: verbs.iter().map(|v| (*v).to_owned()).collect(),
        registry: Rc::new(registry.for_version(&info.version)),
    })
}
