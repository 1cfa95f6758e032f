//! Resource names, URL paths, cache keys and owner references.

use apimachinery::catalog::{self, Gvk};
use apimachinery::object::Struct;
use apimachinery::types::ApiKind;
use apimachinery::types::metav1::OwnerReference;

/// A resource of the API.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Resource {
    /// API group, empty for the core.
    pub group: String,
    /// API version, such as `v1`.
    pub version: String,
    /// Plural name, such as `pods`.
    pub plural: String,
    /// Kind, such as `Pod`.
    pub kind: String,
    /// Whether the resource is namespace-scoped.
    pub namespaced: bool,
}

impl Resource {
    /// Returns the resource of a built-in kind. Panics for a kind without one, such as `Scale`.
    pub fn of<T: ApiKind>() -> Resource {
        Resource::built_in(T::registered_gvk())
    }

    fn built_in(gvk: Gvk) -> Resource {
        let found = catalog::by_kind(&gvk).expect("the kind has a resource");
        let Gvk { group, version, kind } = gvk;
        Resource { group, version, plural: found.resource.clone(), kind, namespaced: found.namespaced }
    }

    /// Returns the group, version and kind of the resource's objects.
    pub fn gvk(&self) -> Gvk {
        Gvk::new(&self.group, &self.version, &self.kind)
    }

    /// Returns the `apiVersion`, such as `apps/v1`.
    pub fn api_version(&self) -> String {
        if self.group.is_empty() { self.version.clone() } else { format!("{}/{}", self.group, self.version) }
    }

    /// Returns the path of a collection; an empty namespace means all of them.
    pub fn collection(&self, namespace: &str) -> String {
        let root = if self.group.is_empty() {
            format!("/api/{}", self.version)
        } else {
            format!("/apis/{}/{}", self.group, self.version)
        };
        if self.namespaced && !namespace.is_empty() {
            format!("{root}/namespaces/{namespace}/{}", self.plural)
        } else {
            format!("{root}/{}", self.plural)
        }
    }

    /// Returns the path of an object, or of its subresource when that is not empty.
    pub fn path(&self, namespace: &str, name: &str, subresource: &str) -> String {
        let mut path = format!("{}/{name}", self.collection(namespace));
        if !subresource.is_empty() {
            path.push('/');
            path.push_str(subresource);
        }
        path
    }
}

/// Returns the cache key: `namespace/name`, or `name` for a cluster-scoped object.
pub fn key_of(obj: &Struct) -> String {
    let metadata = obj.metadata();
    match metadata.namespace() {
        "" => metadata.name().to_owned(),
        namespace => [namespace, "/", metadata.name()].concat(),
    }
}

/// Splits a cache key into namespace and name.
pub fn split_key(key: &str) -> (&str, &str) {
    key.split_once('/').unwrap_or(("", key))
}

/// Builds a controller owner reference to `owner`.
pub fn owner_reference(owner: &Struct) -> OwnerReference {
    OwnerReference::new()
        .with_api_version(owner.api_version())
        .with_kind(owner.kind())
        .with_name(owner.name())
        .with_uid(owner.uid())
        .with_controller(true)
        .with_block_owner_deletion(true)
}
