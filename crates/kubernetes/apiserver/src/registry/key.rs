//! Builds the registry key under which an object is stored in etcd.
//!
//! ```text
//! path prefix   resource prefix         namespace   name
//! /registry     /pods                   /default    /web
//! /registry     /minions                            /node-1    cluster-scoped: a Node
//! /registry     /services/specs         /default    /web
//! /registry     /example.com/crontabs   /default    /nightly   a custom resource
//! ```
//!
//! The path prefix (`--etcd-prefix`) is added last, by [`storage::etcd3::Store::etcd_key`]. Upstream:
//! `NamespaceKeyFunc` and `NoNamespaceKeyFunc` in `registry/generic/registry/store.go`.

use super::Registry;
use crate::apiextensions::Crd;
use apimachinery::catalog;
use apimachinery::errors::ApiError;
use apimachinery::meta::is_path_segment_name;
use storage::SelectionPredicate;

/// Returns the resource prefix of a built-in resource, which the catalog records.
pub(super) fn builtin_prefix(resource: &catalog::Resource) -> &str {
    let prefix = resource.etcd_prefix.trim_end_matches('/');
    prefix.strip_prefix("/registry").unwrap_or(prefix)
}

/// Returns the resource prefix of a custom resource.
pub(super) fn custom_prefix(crd: &Crd) -> String {
    format!("/{}/{}", crd.group, crd.plural)
}

/// Returns the key of an object under a resource's `prefix`. See [`Registry::key`] for the errors.
pub(super) fn object_key(
    prefix: &str,
    namespaced: bool,
    namespace: &str,
    name: &str,
) -> Result<String, ApiError> {
    if namespaced && namespace.is_empty() {
        return Err(ApiError::bad_request("Namespace parameter required."));
    }
    if name.is_empty() {
        return Err(ApiError::bad_request("Name parameter required."));
    }
    let errors = is_path_segment_name(name);
    if !errors.is_empty() {
        return Err(ApiError::bad_request(format!("Name parameter invalid: {name:?}: {}", errors.join(";"))));
    }
    Ok(if namespaced { format!("{prefix}/{namespace}/{name}") } else { format!("{prefix}/{name}") })
}

impl Registry {
    /// Returns an object's key, without the path prefix.
    ///
    /// # Errors
    /// 400 if the namespace or name is missing, or the name is not a valid path segment.
    pub fn key(&self, namespace: &str, name: &str) -> Result<String, ApiError> {
        object_key(&self.storage.store.resource_prefix, self.info.namespaced, namespace, name)
    }

    /// Returns the key prefix, ending in a slash, of one namespace or of all if `namespace` is empty.
    pub fn root(&self, namespace: &str) -> String {
        if self.info.namespaced && !namespace.is_empty() {
            format!("{}/{namespace}/", self.storage.store.resource_prefix)
        } else {
            format!("{}/", self.storage.store.resource_prefix)
        }
    }

    /// Returns the key of a list or watch, and whether it is a prefix. Selectors on name and namespace narrow
    /// it.
    pub fn key_range(&self, namespace: &str, selectors: &SelectionPredicate) -> (String, bool) {
        let exact_match =
            selectors.exact_match("metadata.namespace").filter(|n| !n.is_empty() && !n.contains('/'));
        let namespace = if namespace.is_empty() { exact_match.unwrap_or("") } else { namespace };
        if let Some(name) = selectors.exact_match("metadata.name")
            && (!self.info.namespaced || !namespace.is_empty())
            && let Ok(key) = self.key(namespace, name)
        {
            return (key, false);
        }
        (self.root(namespace), true)
    }
}
