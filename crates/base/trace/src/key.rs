//! The parts of a registry key.

use crate::{Attribute, Attributes, find};

/// A registry key or key prefix, split at the slashes between its parts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyParts<'a> {
    /// `--etcd-prefix`, such as `/registry`.
    pub path_prefix: &'a str,
    /// Such as `pods`, `services/specs` or `example.com/crontabs`.
    pub resource_prefix: &'a str,
    /// `None` for a cluster-scoped resource, or a range over all namespaces.
    pub namespace: Option<&'a str>,
    /// `None` for a range.
    pub name: Option<&'a str>,
}

impl Attributes {
    /// Returns the parts of the key of a storage or route stage.
    pub fn key_parts(&self) -> Option<KeyParts<'_>> {
        let (path, resource) = find!(self, Attribute::KeyLayout { path_prefix, resource_prefix } => {
            (*path_prefix, *resource_prefix)
        })?;
        let (path_prefix, rest) = self.key()?.split_at_checked(path)?;
        let (resource_prefix, rest) = rest.split_at_checked(resource)?;
        let (namespace, name) = rest.rsplit_once('/')?;
        Some(KeyParts {
            path_prefix,
            resource_prefix: resource_prefix.trim_start_matches('/'),
            namespace: namespace.strip_prefix('/'),
            name: Some(name).filter(|name| !name.is_empty()),
        })
    }
}
