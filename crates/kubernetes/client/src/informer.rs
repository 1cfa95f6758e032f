//! A watch-driven cache of one resource, with event handlers (`cache.SharedIndexInformer`).
//!
//! Each event is decoded once. The cache, its indexes and the handlers share that object, and a controller that
//! changes its clone copies only the structs on the way to the change.

use crate::reflector::Reflector;
use crate::resource::Resource;
use crate::rest::Client;
use crate::store::{Change, Index, Objects};
use apimachinery::object::Struct;
use apimachinery::types::{ApiKind, ApiType};
use sim::Duration;
use std::marker::PhantomData;
use std::rc::Rc;

/// A cache of objects of type `T`, without their `managedFields`. Clones share the cache.
#[derive(Clone)]
pub struct Informer<T = Struct>(Rc<Reflector>, PhantomData<T>);

impl<T: ApiKind> Informer<T> {
    /// Creates an informer, which is idle until [`Informer::run`]. The selector may be empty.
    pub fn new(api: &Client, field_selector: &str) -> Self {
        Informer(Reflector::new(api, Resource::of::<T>(), field_selector, false), PhantomData)
    }
}

impl Informer {
    /// Creates an informer of any resource, whose objects are `PartialObjectMetadata`.
    pub fn metadata_only(api: &Client, resource: Resource) -> Informer {
        Informer(Reflector::new(api, resource, "", true), PhantomData)
    }

    /// Returns the same informer with its type, or `None` if its objects have another.
    pub fn downcast<T: ApiKind>(&self) -> Option<Informer<T>> {
        (self.0.kind == T::registered_gvk()).then(|| Informer(self.0.clone(), PhantomData))
    }
}

fn typed<T: ApiType>(object: &Struct) -> T {
    object.downcast::<T>().expect("the reflector stores only its own kind").clone()
}

impl<T: ApiType> Informer<T> {
    /// Returns the same informer, for code that handles any kind.
    pub fn untyped(&self) -> Informer {
        Informer(self.0.clone(), PhantomData)
    }

    /// Returns the watched resource.
    pub fn resource(&self) -> &Resource {
        &self.0.resource
    }

    /// Registers a handler and immediately calls it for each cached object. It runs with the object's revision as
    /// its [`sim::Cause`].
    pub fn add_handler(&self, handler: impl Fn(&Change<T>) + 'static) {
        self.0.add_handler(Rc::new(move |change| handler(&change.map(typed))));
    }

    /// Calls `handler` for each cached object once per `period`, like the resync of upstream's
    /// `AddEventHandlerWithResyncPeriod`. A resync sends no request, so it cannot correct a stale cache.
    pub fn add_resync_handler(&self, period: Duration, handler: impl Fn(&T) + 'static) {
        let informer = self.clone();
        self.0.api.process().spawn(async move {
            loop {
                informer.0.api.sim().tick(period).await;
                informer.list().iter().for_each(&handler);
            }
        });
    }

    /// Returns an object by its key (`namespace/name`).
    pub fn get(&self, key: &str) -> Option<T> {
        self.0.store.borrow().objects().get(key).map(typed)
    }

    /// Returns all objects in the order of their keys.
    pub fn list(&self) -> Vec<T> {
        self.collect(&mut self.0.store.borrow().objects().values())
    }

    /// Returns the objects of a namespace.
    pub fn list_in(&self, namespace: &str) -> Vec<T> {
        self.collect(&mut self.0.store.borrow().in_namespace(namespace))
    }

    /// Returns the objects that have `value` in `index`, in the order of their keys.
    pub fn by_index(&self, index: Index, value: &str) -> Vec<T> {
        self.collect(
            &mut self.0.store.borrow_mut().index(index).get(value).map(Objects::values).unwrap_or_default(),
        )
    }

    /// Returns the number of objects that have `value` in `index`.
    pub fn count_by_index(&self, index: Index, value: &str) -> usize {
        self.0.store.borrow_mut().index(index).get(value).map_or(0, Objects::len)
    }

    /// Returns the values in `index` that some object has, in order.
    pub fn index_values(&self, index: Index) -> Vec<String> {
        let mut values: Vec<String> = self.0.store.borrow_mut().index(index).keys().cloned().collect();
        values.sort();
        values
    }

    fn collect(&self, objects: &mut dyn Iterator<Item = &Struct>) -> Vec<T> {
        let objects: Vec<T> = objects.map(typed).collect();
        self.0.listed.set(self.0.listed.get() + objects.len() as u64);
        objects
    }

    /// Returns how many objects all lists and index lookups have returned, a measure of the callers' work.
    pub fn objects_listed(&self) -> u64 {
        self.0.listed.get()
    }

    /// Returns whether the initial list is complete.
    pub fn has_synced(&self) -> bool {
        self.0.synced.get()
    }

    /// Returns `None` while it watches, and otherwise the time of its next attempt or of the one in progress.
    pub fn retry_at(&self) -> Option<sim::Time> {
        self.0.retry_at.get()
    }

    /// Returns how far its objects have followed which history of etcd, once a watch has sent it anything.
    pub fn seen(&self) -> Option<sim::history::Seen> {
        self.0.seen.get()
    }

    /// Reports whether it was created by [`Informer::metadata_only`].
    pub fn is_metadata_only(&self) -> bool {
        self.0.metadata_only
    }

    /// Returns whether the cache has reached resourceVersion `version`.
    pub fn has_seen(&self, version: u64) -> bool {
        self.0.resource_version.get() >= version
    }

    /// Waits for [`Informer::has_synced`].
    pub fn synced(&self) -> impl Future<Output = ()> {
        self.0.wait_for_sync()
    }

    /// Starts [`Informer::run`] in the client's process.
    pub fn start(&self) {
        self.0.clone().start();
    }

    /// Lists and watches forever, backing off after failures.
    pub fn run(&self) -> impl Future<Output = ()> {
        self.0.run()
    }
}
