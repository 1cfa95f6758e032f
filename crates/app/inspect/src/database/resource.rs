//! Derives the resource and namespace from an etcd key.
//!
//! ```text
//! /registry/pods/default/web                 pods, default
//! /registry/minions/node1                    nodes
//! /registry/example.com/widgets/default/a    widgets.example.com, default
//! /app/config                                /app/
//! ```

use super::index::{History, Index};
use apimachinery::catalog::{self, Resource};
use apimachinery::removed;
use indexmap::{IndexMap, IndexSet};
use protocol::backup::Identity;
use std::borrow::Cow;

/// The default of kube-apiserver's `--etcd-prefix`, with a slash.
pub const REGISTRY: &str = "/registry/";
/// The most prefixes that are told apart, so that a crafted database cannot take quadratic time.
const MAX_ROOTS: usize = 256;

/// What a key belongs to.
#[derive(Debug, PartialEq, Eq)]
pub struct Group<'a> {
    /// The `--etcd-prefix` of its cluster, with a slash; `None` outside Kubernetes.
    pub root: Option<&'a [u8]>,
    /// The plural name, with the API group for a custom resource.
    pub resource: Cow<'a, [u8]>,
    /// Empty for a cluster-scoped object, and outside Kubernetes.
    pub namespace: &'a [u8],
    /// Outside Kubernetes, the whole key.
    pub name: &'a [u8],
    /// Whether it is a core Secret.
    pub is_secret: bool,
}

impl Group<'_> {
    /// Reports whether the key holds an object that has an API, unlike another application's key or a master lease.
    pub fn is_object(&self) -> bool {
        self.root.is_some() && !matches!(&*self.resource, b"masterleases" | b"peerserverleases" | b"ranges")
    }

    /// Returns the key's resource if upstream has removed all its versions.
    pub fn removed(&self) -> Option<&'static removed::Resource> {
        removed::RESOURCES
            .iter()
            .find(|old| self.root.is_some() && old.resource.as_bytes() == &*self.resource)
    }
}

/// Finds the [`Group`] of each key of a database.
pub struct Classifier<'a> {
    /// The prefixes of the Kubernetes clusters in the database, sorted. One can be below another.
    roots: Vec<&'a [u8]>,
    /// The built-in resources by their part of the key, such as `services/specs/`.
    built_in: IndexMap<&'static [u8], &'static Resource>,
}

/// Splits a path after its first slash, ignoring a leading one.
fn split_segment(path: &[u8]) -> (&[u8], &[u8]) {
    path.split_at(path.iter().skip(1).position(|b| *b == b'/').map_or(path.len(), |slash| slash + 2))
}

fn trim_slash(segment: &[u8]) -> &[u8] {
    segment.strip_suffix(b"/").unwrap_or(segment)
}

/// Returns the prefix that a key reveals, if it is one of two landmarks. Every cluster has the namespace `kube-system`,
/// but `--etcd-servers-overrides` can put its Secrets into another etcd.
fn revealed_root(history: History<'_>) -> Option<&[u8]> {
    let key = history.key;
    let mut segments = key.rsplit(|byte| *byte == b'/');
    let tail = match [segments.next()?, segments.next()?, segments.next()?] {
        [b"kube-system", b"namespaces", _] => "namespaces/kube-system".len(),
        [name, namespace, b"secrets"] if history.has_kubernetes_value() => {
            "secrets//".len() + namespace.len() + name.len()
        }
        _ => return None,
    };
    Some(&key[..key.len() - tail]).filter(|root| root.ends_with(b"/"))
}

impl<'a> Classifier<'a> {
    /// Looks for Kubernetes clusters among the keys.
    pub fn new(index: &'a Index) -> Classifier<'a> {
        let found: IndexSet<_> = index.histories(b"").filter_map(revealed_root).collect();
        Classifier::with_roots(found.into_iter().take(MAX_ROOTS))
    }

    /// Takes the prefixes of the clusters other than the default, each with a slash.
    pub fn with_roots(others: impl Iterator<Item = &'a [u8]>) -> Classifier<'a> {
        let mut candidates: Vec<&[u8]> = others.chain([REGISTRY.as_bytes()]).collect();
        candidates.sort_unstable();
        let built_in =
            catalog::all().iter().filter_map(|r| Some((r.etcd_prefix.strip_prefix(REGISTRY)?.as_bytes(), r)));
        let mut classifier = Classifier { roots: Vec::new(), built_in: built_in.collect() };
        for root in candidates {
            if !classifier.is_within_resource(root) {
                classifier.roots.push(root);
            }
        }
        classifier
    }

    /// Reports whether a path is below a resource of a known cluster. An object there can look like a landmark, such
    /// as a Secret `kube-system` in a namespace `namespaces`.
    fn is_within_resource(&self, path: &[u8]) -> bool {
        let first = self.root_of(path).map(|root| split_segment(&path[root.len()..]).0);
        first.is_some_and(|first| {
            first.contains(&b'.') || self.built_in.keys().any(|known| known.starts_with(first))
        })
    }

    /// Returns the longest prefix of a cluster that a key starts with.
    fn root_of(&self, key: &[u8]) -> Option<&'a [u8]> {
        self.roots.iter().copied().rfind(|root| key.starts_with(root))
    }

    /// Says what a key stands for.
    pub fn identity(&self, key: &[u8]) -> Identity {
        let group = self.group(key);
        let [resource, namespace, name] = [&*group.resource, group.namespace, group.name]
            .map(|part| String::from_utf8_lossy(part).into_owned());
        let built_in =
            self.built_in.values().find(|known| group.root.is_some() && known.resource == resource);
        let kind = built_in.map(|known| &known.kind[..]).or(group.removed().map(|removed| removed.kind));
        let kind = kind.unwrap_or(&resource).to_owned();
        Identity { key: key.to_vec(), resource, kind, namespace, name }
    }

    /// Splits a key into its parts.
    pub fn group<'k>(&self, key: &'k [u8]) -> Group<'k> {
        let Some(root) = self.root_of(key) else {
            let resource = split_segment(key).0.into();
            return Group { root: None, resource, namespace: b"", name: key, is_secret: false };
        };
        let (root, path) = key.split_at(root.len());
        let (first, after_first) = split_segment(path);
        let (second, after_second) = split_segment(after_first);
        let (resource, object): (Cow<[u8]>, _) = match self.built_in.get(&path[..first.len() + second.len()])
        {
            Some(known) => (known.resource.as_bytes().into(), after_second),
            None if first.contains(&b'.') && !after_second.is_empty() => {
                ([trim_slash(second), b".", trim_slash(first)].concat().into(), after_second)
            }
            None => {
                let segment = trim_slash(first);
                let removed = || removed::RESOURCES.iter().find(|old| old.key_segment.as_bytes() == segment);
                let built_in = self.built_in.get(first).map(|known| &known.resource[..]);
                (
                    built_in.or_else(|| Some(removed()?.resource)).map_or(segment, str::as_bytes).into(),
                    after_first,
                )
            }
        };
        let (namespace, name) = match split_segment(object) {
            (name, b"") => (&b""[..], name),
            (namespace, name) => (trim_slash(namespace), name),
        };
        Group { root: Some(root), resource, namespace, name, is_secret: first == b"secrets/" }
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
            ("/registry/podsecuritypolicy/restricted", "podsecuritypolicies", ""),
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
            let group = classifier.group(key.as_bytes());
            assert_eq!(
                (&*group.resource, group.namespace),
                (resource.as_bytes(), namespace.as_bytes()),
                "{key}"
            );
            assert_eq!(group.is_secret, resource == "secrets", "{key}");
            let name = if group.root.is_some() { key.rsplit('/').next().unwrap() } else { key };
            assert_eq!(group.name, name.as_bytes(), "{key}");
        }
    }
}
