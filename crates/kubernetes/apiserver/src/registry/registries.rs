//! The registries of all served resources, and the narrow views of them that other modules receive.

use super::count_observer::CountObserver;
use super::informer::{self, Informer};
use super::{Registry, StorageFactory};
use crate::admission::QuotaAccessor;
use crate::apiextensions::Crd;
use crate::lister::Lister;
use apimachinery::catalog::{self, Gvk};
use apimachinery::errors::ApiError;
use apimachinery::object::Struct;
use apimachinery::types::apiextensionsv1::CustomResourceDefinition;
use futures::future::LocalBoxFuture;
use sim::Ctx;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use storage::cacher::EventHandler;
use storage::{Object, Operation, StorageError, UpdateOptions, UpdatedObject};

/// The served resources. Custom resources are added and removed at run time.
pub struct Registries {
    factory: StorageFactory,
    /// Keyed by group, then by resource.
    by_resource: RefCell<BTreeMap<String, BTreeMap<String, Rc<Registry>>>>,
    /// Keyed by group and resource.
    count_observers: RefCell<BTreeMap<(String, String), CountObserver>>,
    /// Keyed by group and resource. Only for resources without a watch cache.
    informers: RefCell<BTreeMap<(String, String), Rc<Informer>>>,
    /// The established CustomResourceDefinitions, by name.
    crds: RefCell<BTreeMap<String, Rc<Crd>>>,
}

impl Registries {
    /// Creates the registries of the built-in resources. The catalog lists preferred versions first.
    pub fn new(factory: StorageFactory) -> Registries {
        let registries = Registries {
            factory,
            by_resource: RefCell::default(),
            count_observers: RefCell::default(),
            informers: RefCell::default(),
            crds: RefCell::default(),
        };
        for r in catalog::enabled().filter(|r| r.storage_form != catalog::StorageForm::None) {
            if registries.get(&r.group, &r.resource).is_none()
                && let Some(registry) = registries.factory.builtin(r)
            {
                registries.insert(registry);
            }
        }
        registries
    }

    fn insert(&self, registry: Registry) {
        let key = (registry.info.group.clone(), registry.info.resource.clone());
        let registry = Rc::new(registry);
        let observer = CountObserver::start(&registry, self.factory.flags.etcd_count_metric_poll_period);
        self.count_observers.borrow_mut().extend(observer.map(|observer| (key.clone(), observer)));
        if registry.storage.cacher.is_none() && informer::is_listed(&key.0, &key.1) {
            self.informers.borrow_mut().insert(key.clone(), Informer::start(&registry.storage.store));
        }
        self.by_resource.borrow_mut().entry(key.0).or_default().insert(key.1, registry);
    }

    fn informer(&self, group: &str, resource: &str) -> Option<Rc<Informer>> {
        self.informers.borrow().get(&(group.to_owned(), resource.to_owned())).cloned()
    }

    /// Returns the registry of a resource. The Events of both API groups share one.
    pub fn get(&self, group: &str, resource: &str) -> Option<Rc<Registry>> {
        let group = if group == "events.k8s.io" && resource == "events" { "" } else { group };
        self.by_resource.borrow().get(group)?.get(resource).cloned()
    }

    pub fn all(&self) -> Vec<Rc<Registry>> {
        self.by_resource.borrow().values().flat_map(BTreeMap::values).cloned().collect()
    }

    pub fn crds(&self) -> Vec<Rc<Crd>> {
        self.crds.borrow().values().cloned().collect()
    }

    /// Returns whether the watch cache of every built-in resource has been initialized.
    pub fn caches_synced(&self) -> bool {
        self.by_resource
            .borrow()
            .values()
            .flat_map(BTreeMap::values)
            .all(|r| r.crd.is_some() || r.storage.has_synced())
    }

    /// Returns whether every informer has listed its resource.
    pub fn informers_synced(&self) -> bool {
        self.informers.borrow().values().all(|informer| informer.revision() > 0)
    }

    /// Returns the revision of the objects that [`Lister::list`] returns.
    pub fn listed_revision(&self, group: &str, resource: &str) -> Option<u64> {
        match &self.get(group, resource)?.storage.cacher {
            Some(cacher) => Some(cacher.resource_version()),
            None => Some(self.informer(group, resource)?.revision()),
        }
    }

    /// Returns whether [`Lister::list`] has the objects of a resource. Until then, they all seem to be missing.
    pub fn has_listed(&self, group: &str, resource: &str) -> bool {
        self.listed_revision(group, resource) > Some(0)
    }

    /// Calls `handler` after each event that the watch cache or the informer of a resource receives.
    pub fn add_handler(&self, group: &str, resource: &str, handler: EventHandler) {
        if let Some(cacher) = self.get(group, resource).and_then(|r| r.storage.cacher.clone()) {
            cacher.add_handler(handler);
        } else if let Some(informer) = self.informer(group, resource) {
            informer.add_handler(handler);
        }
    }

    /// Returns a cluster-scoped object from its watch cache or informer.
    pub fn cached(&self, group: &str, resource: &str, name: &str) -> Option<Rc<Object>> {
        self.cached_in(group, resource, "", name)
    }

    /// Returns an object in `namespace` from its watch cache or informer.
    pub fn cached_in(&self, group: &str, resource: &str, namespace: &str, name: &str) -> Option<Rc<Object>> {
        let registry = self.get(group, resource)?;
        let key = registry.key(namespace, name).ok()?;
        match &registry.storage.cacher {
            Some(cacher) => cacher.peek(&key),
            None => self.informer(group, resource)?.get(&key),
        }
    }

    fn definition(&self, crd: &Crd) -> Option<Rc<Object>> {
        self.cached("apiextensions.k8s.io", "customresourcedefinitions", &crd.name)
    }

    /// Returns whether the possibly stale definition of `crd` has a deletion timestamp.
    pub fn is_deleted(&self, crd: &Crd) -> bool {
        self.definition(crd)
            .as_deref()
            .and_then(Object::downcast::<CustomResourceDefinition>)
            .is_some_and(|s| s.is_terminating())
    }

    /// Returns whether the possibly stale definition of `crd` has the Terminating condition.
    pub fn is_terminating(&self, crd: &Crd) -> bool {
        self.definition(crd).as_deref().and_then(Object::downcast::<CustomResourceDefinition>).is_some_and(
            |s| s.status().conditions().iter().any(|c| c.r#type() == "Terminating" && c.status() == "True"),
        )
    }

    /// Starts serving a custom resource, or stops if `crd` is `None`. A change restarts its watch cache.
    pub fn set_crd(&self, name: &str, crd: Option<Crd>) {
        let mut crds = self.crds.borrow_mut();
        if crds.get(name).map(Rc::as_ref) == crd.as_ref() {
            return;
        }
        if let Some(old) = crds.remove(name) {
            let key = (old.group.clone(), old.plural.clone());
            self.count_observers.borrow_mut().remove(&key);
            let removed =
                self.by_resource.borrow_mut().get_mut(&key.0).and_then(|group| group.remove(&key.1));
            if let Some(cacher) = removed.and_then(|r| r.storage.cacher.clone()) {
                cacher.stop();
            }
        }
        if let Some(crd) = crd.map(Rc::new) {
            self.insert(self.factory.custom(&crd));
            crds.insert(name.to_owned(), crd);
        }
    }
}

impl Lister for Registries {
    fn find<'a>(
        &'a self,
        ctx: Option<Ctx>,
        group: &'a str,
        resource: &'a str,
        namespace: &'a str,
        name: &'a str,
    ) -> LocalBoxFuture<'a, Option<Rc<Object>>> {
        Box::pin(async move {
            let registry = self.get(group, resource)?;
            let key = registry.key(namespace, name).ok()?;
            let informed = || self.informer(group, resource)?.get(&key);
            // Like upstream's informers, a cache that has lost its watch still has its objects.
            let cached = registry.storage.cacher.as_ref().and_then(|cacher| cacher.peek(&key));
            match cached.or_else(informed) {
                None => registry.storage.store.get(ctx, &key).await.ok().flatten(),
                cached => cached,
            }
        })
    }

    fn list(&self, group: &str, resource: &str, namespace: &str) -> Vec<Rc<Object>> {
        debug_assert!(informer::is_listed(group, resource), "{resource} would have no informer");
        let Some(registry) = self.get(group, resource) else { return Vec::new() };
        let root = registry.root(namespace);
        match &registry.storage.cacher {
            Some(cacher) => cacher.peek_all(&root),
            None => self.informer(group, resource).map(|informer| informer.list(&root)).unwrap_or_default(),
        }
    }

    fn resource_for(&self, gvk: &Gvk) -> Option<(String, bool)> {
        if let Some(r) = catalog::by_kind(gvk) {
            return Some((r.resource.clone(), r.namespaced));
        }
        let crd = self.crds().into_iter().find(|c| c.group == gvk.group && c.kind == gvk.kind)?;
        Some((crd.plural.clone(), crd.namespaced))
    }
}

impl QuotaAccessor for Registries {
    fn update_quota<'a>(
        &'a self,
        ctx: Option<Ctx>,
        namespace: &'a str,
        name: &'a str,
        update: &'a dyn Fn(&Struct) -> Result<Struct, ApiError>,
    ) -> LocalBoxFuture<'a, Result<(), ApiError>> {
        Box::pin(async move {
            let Some(registry) = self.get("", "resourcequotas") else { return Ok(()) };
            let (store, key) = (&registry.storage.store, registry.key(namespace, name)?);
            let try_update = async |existing: Option<Rc<Object>>, _: u32| {
                let quota = existing.as_deref().and_then(Object::typed).ok_or(StorageError::Aborted)?;
                Ok(UpdatedObject { object: Object::Typed(update(quota)?), ttl: 0 })
            };
            let update = store.guaranteed_update(ctx, &key, UpdateOptions::default(), try_update);
            let result = store.env.own_write(std::pin::pin!(update)).await;
            result.map(drop).map_err(|e| store.api_error(e, Operation::Update, name))
        })
    }
}
