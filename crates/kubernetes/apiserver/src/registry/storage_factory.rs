//! Creates the storage of each resource from the server's flags (upstream's `StorageFactory`).

use super::{Registry, ResourceInfo, key};
use crate::apiextensions::Crd;
use crate::options::Flags;
use apimachinery::catalog::{self, Gvk};
use encryption::TransformerMap;
use std::cell::RefCell;
use std::rc::Rc;
use storage::cacher::{Cacher, CacherConfig, KeyFunc};
use storage::etcd3::{LeaseManager, SharedTransformers, Store};
use storage::{CacheDelegator, Codec, CustomFormat, Env, MediaType, Object};

/// The settings that all stores of one API server share.
#[derive(Clone)]
pub struct StorageFactory {
    pub env: Env,
    pub flags: Rc<Flags>,
    pub client: etcd_client::Client,
    pub transformers: SharedTransformers,
}

impl StorageFactory {
    fn store(&self, group: &str, resource: &str, prefix: &str, codec: Codec) -> Store {
        Store {
            env: self.env.clone(),
            client: self.client.clone(),
            group: group.to_owned(),
            resource: resource.to_owned(),
            metric_labels: vec![("group", group.to_owned()), ("resource", resource.to_owned())],
            path_prefix: self.flags.etcd_prefix.clone(),
            resource_prefix: prefix.to_owned(),
            codec,
            transformers: self.transformers.clone(),
            leases: LeaseManager::new(self.flags.lease_reuse_duration_seconds),
            report_corrupt_objects: self.flags.feature_gates.unsafe_malformed_object_deletion,
            range_stream: self.flags.feature_gates.etcd_range_stream,
            recent: Default::default(),
        }
    }

    /// Creates a store for core/v1 objects that the API does not serve. They are never encrypted.
    pub fn internal(&self, kind: &str, resource: &str, prefix: &str) -> Store {
        let gvk = Gvk::new("", "v1", kind);
        let codec = Codec::Typed { hub: gvk.clone(), stored: gvk, media: self.flags.storage_media_type };
        let transformers = Rc::new(RefCell::new(TransformerMap::none()));
        Store { transformers, ..self.store("", resource, prefix, codec) }
    }

    fn registry(&self, info: ResourceInfo, prefix: &str, codec: Codec, cached: bool) -> Registry {
        let store = Rc::new(self.store(&info.group, &info.resource, prefix, codec));
        let config = CacherConfig {
            request_timeout: self.flags.request_timeout,
            count_period: self.flags.etcd_count_metric_poll_period,
            snapshots: self.flags.feature_gates.list_from_cache_snapshot,
            watch_list: self.flags.feature_gates.watch_list,
        };
        let (prefix, namespaced) = (prefix.to_owned(), info.namespaced);
        let key: KeyFunc =
            Box::new(move |obj: &Object| key::object_key(&prefix, namespaced, obj.namespace(), obj.name()));
        let cacher = (cached && self.flags.watch_cache).then(|| Cacher::start(store.clone(), config, key));
        Registry {
            env: self.env.clone(),
            info,
            storage: CacheDelegator { store, cacher },
            crd: None,
            ttl: 0,
            garbage_collection: self.flags.enable_garbage_collector,
        }
    }

    /// Creates the registry of a built-in resource, given in its preferred version, and starts its cache.
    pub(super) fn builtin(&self, resource: &catalog::Resource) -> Option<Registry> {
        let info = ResourceInfo::builtin(resource);
        let media = match resource.storage_form {
            catalog::StorageForm::Json => MediaType::Json,
            _ => self.flags.storage_media_type,
        };
        let codec = Codec::Typed { hub: info.hub.clone(), stored: resource.storage_gvk()?, media };
        let events = info.resource == "events";
        let name = apimachinery::errors::qualified(&info.group, &info.resource);
        let cached = !self.flags.uncached.contains(&name);
        let ttl = if events { i64::try_from(self.flags.event_ttl.as_secs()).unwrap_or(i64::MAX) } else { 0 };
        Some(Registry { ttl, ..self.registry(info, key::builtin_prefix(resource), codec, cached) })
    }

    /// Creates the registry of a custom resource and starts its cache.
    pub(super) fn custom(&self, crd: &Rc<Crd>) -> Registry {
        let stored = Gvk::new(&crd.group, crd.storage().map_or("", |v| &v.name), &crd.kind);
        let info = ResourceInfo {
            group: crd.group.clone(),
            resource: crd.plural.clone(),
            hub: stored.clone(),
            namespaced: crd.namespaced,
        };
        let format =
            if self.flags.feature_gates.cbor_storage { CustomFormat::Cbor } else { CustomFormat::Json };
        let codec = Codec::Custom { stored, format, definition: crd.clone() };
        let registry = self.registry(info, &key::custom_prefix(crd), codec, true);
        Registry { crd: Some(crd.clone()), ..registry }
    }
}
