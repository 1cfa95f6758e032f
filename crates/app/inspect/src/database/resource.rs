//! Derives the resource and namespace from an etcd key.
//!
//! ```text
//! /registry/pods/default/web                 pods, default
//! /registry/minions/node1                    nodes
//! /registry/example.com/widgets/default/a    widgets.example.com, default
//! /app/config                                /app/
//! ```

use super::index::Index;
use apimachinery::catalog;
use indexmap::IndexMap;
use std::borrow::Cow;

/// The default of kube-apiserver's `--etcd-prefix`, with a slash.
pub const REGISTRY: &str = "/registry/";
/// Every cluster has this key below its prefix, which reveals a prefix other than the default.
const LANDMARK: &[u8] = b"namespaces/kube-system";

/// What a key belongs to.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Group<'a> {
    pub resource: Cow<'a, [u8]>,
    /// Empty for a cluster-scoped object, and outside Kubernetes.
    pub namespace: &'a [u8],
    pub is_secret: bool,
}

pub(super) struct Classifier<'a> {
    /// The prefixes of the Kubernetes clusters in the database.
    roots: Vec<&'a [u8]>,
    /// The built-in resources by their part of the key, such as `services/specs/`.
    built_in: IndexMap<&'static [u8], &'static str>,
}

/// Splits a path after its first slash, ignoring a leading one.
fn split_segment(path: &[u8]) -> (&[u8], &[u8]) {
    path.split_at(path.iter().skip(1).position(|b| *b == b'/').map_or(path.len(), |slash| slash + 2))
}

fn trim_slash(segment: &[u8]) -> &[u8] {
    segment.strip_suffix(b"/").unwrap_or(segment)
}

impl<'a> Classifier<'a> {
    pub(super) fn new(index: &'a Index) -> Classifier<'a> {
        let found = index.histories(b"").filter_map(|history| history.key.strip_suffix(LANDMARK));
        // The limit keeps a database that was crafted to have many such keys from taking quadratic time.
        Classifier::with_roots(found.filter(|root| root.ends_with(b"/")).take(256))
    }

    fn with_roots(others: impl Iterator<Item = &'a [u8]>) -> Classifier<'a> {
        let mut roots: Vec<&[u8]> = others.chain([REGISTRY.as_bytes()]).collect();
        roots.sort_unstable();
        let built_in = catalog::all()
            .iter()
            .filter_map(|r| Some((r.etcd_prefix.strip_prefix(REGISTRY)?.as_bytes(), r.resource.as_str())));
        Classifier { roots, built_in: built_in.collect() }
    }

    pub(super) fn group<'k>(&self, key: &'k [u8]) -> Group<'k> {
        let Some(path) = self.roots.iter().find_map(|root| key.strip_prefix(*root)) else {
            return Group { resource: split_segment(key).0.into(), namespace: b"", is_secret: false };
        };
        let (first, after_first) = split_segment(path);
        let (second, after_second) = split_segment(after_first);
        let (resource, object): (Cow<[u8]>, _) = match self.built_in.get(&path[..first.len() + second.len()])
        {
            Some(name) => (name.as_bytes().into(), after_second),
            None if first.contains(&b'.') && !after_second.is_empty() => {
                ([trim_slash(second), b".", trim_slash(first)].concat().into(), after_second)
            }
            None => (
                self.built_in.get(first).map_or(trim_slash(first), |name| name.as_bytes()).into(),
                after_first,
            ),
        };
        let (namespace, name) = split_segment(object);
        let namespace = if name.is_empty() { b"" } else { trim_slash(namespace) };
        Group { resource, namespace, is_secret: first == b"secrets/" }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_name_their_resource_and_namespace() {
        let classifier = Classifier::with_roots([&b"/kubernetes.io/"[..]].into_iter());
        for (key, resource, namespace) in [
            ("/registry/pods/default/web", "pods", "default"),
            ("/registry/minions/node1", "nodes", ""),
            ("/registry/services/specs/shop/web", "services", "shop"),
            ("/registry/services/endpoints/shop/web", "endpoints", "shop"),
            ("/registry/apiregistration.k8s.io/apiservices/v1.apps", "apiservices", ""),
            ("/registry/example.com/widgets/shop/a", "widgets.example.com", "shop"),
            ("/registry/example.com/secrets/a", "secrets.example.com", ""),
            ("/registry/masterleases/192.168.0.10", "masterleases", ""),
            ("/kubernetes.io/secrets/shop/a", "secrets", "shop"),
            ("/app/config/a", "/app/", ""),
            ("compact_rev_key", "compact_rev_key", ""),
            ("/registry/", "", ""),
        ] {
            let (is_secret, namespace) = (resource == "secrets", namespace.as_bytes());
            let expected = Group { resource: resource.as_bytes().into(), namespace, is_secret };
            assert_eq!(classifier.group(key.as_bytes()), expected, "{key}");
        }
    }
}
