//! Fills an informer's store from the API server, and calls its handlers (`cache.Reflector`).
//!
//! The initial state comes from a watch with `sendInitialEvents`, which ends it with a
//! `k8s.io/initial-events-end` bookmark. If the server rejects that, the reflector falls back to list and
//! watch. It relists after a 410.

use crate::resource::{Resource, key_of};
use crate::rest::{ACCEPT_PROTOBUF, Client, RequestError};
use crate::signal::Signal;
use crate::store::{Change, Objects, Store};
use crate::typed::{ACCEPT_METADATA, ACCEPT_METADATA_LIST, items};
use crate::watch::{Event, Watch};
use apimachinery::catalog::Gvk;
use apimachinery::object::Struct;
use apimachinery::types::ApiKind;
use apimachinery::types::metav1::PartialObjectMetadata;
use sim::history::Seen;
use sim::{Cause, Duration, Origin, Time};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wire::http::escape;

const INITIAL_EVENTS_END: &str = "k8s.io/initial-events-end";
/// Delay after the first failure; doubled up to [`MAX_DELAY`].
const BASE_DELAY: Duration = Duration::from_millis(800);
const MAX_DELAY: Duration = Duration::from_secs(30);
/// Each watch has a random timeout between this and twice this.
const MIN_WATCH_SECONDS: u64 = 300;

type Handler = Rc<dyn Fn(&Change)>;

pub(crate) struct Reflector {
    pub api: Client,
    pub resource: Resource,
    /// The kind of the stored objects.
    pub kind: Gvk,
    field_selector: String,
    pub metadata_only: bool,
    pub store: RefCell<Store>,
    pub listed: Cell<u64>,
    handlers: Rc<RefCell<Vec<Handler>>>,
    pub synced: Cell<bool>,
    /// Set while it has no watch: the time of its next attempt, or of the one in progress.
    pub retry_at: Cell<Option<Time>>,
    /// `None` until a watch has sent an event or a bookmark since the last list.
    pub seen: Cell<Option<Seen>>,
    pub resource_version: Cell<u64>,
    sync_waiters: RefCell<Vec<Rc<Signal>>>,
}

impl Reflector {
    pub fn new(api: &Client, resource: Resource, field_selector: &str, metadata_only: bool) -> Rc<Reflector> {
        // A handler holds its controller, which holds the informer.
        let handlers = Rc::<RefCell<Vec<Handler>>>::default();
        let registered = handlers.clone();
        api.process().on_exit(move || drop(registered.take()));
        Rc::new(Reflector {
            api: api.clone(),
            kind: if metadata_only { PartialObjectMetadata::registered_gvk() } else { resource.gvk() },
            resource,
            field_selector: field_selector.to_owned(),
            metadata_only,
            store: RefCell::default(),
            listed: Cell::new(0),
            handlers,
            synced: Cell::new(false),
            retry_at: Cell::new(Some(Time::ZERO)),
            seen: Cell::new(None),
            resource_version: Cell::new(0),
            sync_waiters: RefCell::default(),
        })
    }

    pub fn add_handler(&self, handler: Handler) {
        let objects: Vec<Struct> = self.store.borrow().objects().values().cloned().collect();
        for object in objects {
            self.api
                .sim()
                .with_cause(self.cause(&object, Origin::Relist), || handler(&Change::Added(object)));
        }
        self.handlers.borrow_mut().push(handler);
    }

    pub async fn wait_for_sync(&self) {
        while !self.synced.get() {
            let signal = Rc::new(Signal::default());
            self.sync_waiters.borrow_mut().push(signal.clone());
            signal.wait().await;
        }
    }

    pub fn start(self: Rc<Self>) {
        self.api.process().clone().spawn(async move { self.run().await });
    }

    pub async fn run(&self) {
        let mut delay = BASE_DELAY;
        let mut version: Option<String> = None;
        loop {
            let started = self.api.sim().now();
            let end = match &version {
                Some(v) => self.watch(Some(v.clone())).await,
                None => self.list_and_watch().await,
            };
            let elapsed = self.api.sim().now().since(started);
            match end {
                Ok(v) => {
                    version = Some(v);
                    if elapsed >= Duration::from_secs(1) {
                        delay = BASE_DELAY;
                        continue;
                    }
                }
                Err(e) if e.code == 410 => version = None,
                Err(_) => {}
            }
            let jitter = self.rng().below(delay.as_millis().try_into().unwrap_or(u64::MAX));
            let wait = delay + Duration::from_millis(jitter);
            self.retry_at.set(Some(self.api.sim().now() + wait));
            self.api.sim().sleep(wait).await;
            delay = (delay * 2).min(MAX_DELAY);
        }
    }

    fn rng(&self) -> sim::Rng {
        self.api.sim().rng(&format!("{} reflector {}", self.api.process().name(), self.resource.plural))
    }

    async fn list_and_watch(&self) -> Result<String, RequestError> {
        match self.watch(None).await {
            Err(e) if (400..500).contains(&e.code) && ![401, 403, 410, 429].contains(&e.code) => {
                let mut target = self.resource.collection("");
                if !self.field_selector.is_empty() {
                    target = format!("{target}?fieldSelector={}", escape(&self.field_selector));
                }
                let accept = if self.metadata_only { ACCEPT_METADATA_LIST } else { ACCEPT_PROTOBUF };
                let list: Struct = self.api.send_accepting("GET", &target, None, accept).await?;
                let version = list.str_at("metadata.resourceVersion");
                self.observe_version(version);
                self.replace(items(&list).filter(|item| item.has_gvk(&self.kind)).map(cache_entry).collect());
                self.watch(Some(version.to_owned())).await
            }
            other => other,
        }
    }

    /// Watches from `version`, or requests the initial events if it is `None`. Returns the resourceVersion from
    /// which to resume.
    async fn watch(&self, version: Option<String>) -> Result<String, RequestError> {
        let seconds = MIN_WATCH_SECONDS + self.rng().below(MIN_WATCH_SECONDS);
        let mut target = format!("{}?allowWatchBookmarks=true", self.resource.collection(""));
        if !self.field_selector.is_empty() {
            target.push_str(&format!("&fieldSelector={}", escape(&self.field_selector)));
        }
        match &version {
            Some(v) => target.push_str(&format!("&resourceVersion={v}")),
            None => target.push_str("&resourceVersionMatch=NotOlderThan&sendInitialEvents=true"),
        }
        let (m, s) = (seconds / 60, seconds % 60);
        target.push_str(&format!("&timeout={m}m{s}s&timeoutSeconds={seconds}&watch=true"));
        let accept = if self.metadata_only { ACCEPT_METADATA } else { ACCEPT_PROTOBUF };
        let mut watch = Watch::new(self.api.watch(&target, accept).await?);
        let mut initial = version.is_none().then(Objects::new);
        if initial.is_none() {
            self.retry_at.take();
        }
        let mut version = version.unwrap_or_default();
        while let Some(event) = watch.next().await? {
            let (Event::Changed(object) | Event::Deleted(object) | Event::Bookmark(object)) = &event;
            // A value that was put into etcd by hand can have any kind.
            if !object.has_gvk(&self.kind) {
                continue;
            }
            object.resource_version().clone_into(&mut version);
            if initial.is_none() {
                self.observe_version(&version);
            }
            match (&mut initial, event) {
                (_, Event::Bookmark(bookmark)) => {
                    if let Some(objects) =
                        initial.take_if(|_| bookmark.annotation(INITIAL_EVENTS_END).is_some())
                    {
                        self.observe_version(&version);
                        self.replace(objects);
                        self.retry_at.take();
                    }
                }
                (Some(objects), Event::Deleted(object)) => drop(objects.remove(&key_of(&object))),
                (Some(objects), Event::Changed(object)) => objects.extend([cache_entry(object)]),
                (None, Event::Deleted(object)) => {
                    let (key, object) = cache_entry(object);
                    self.store.borrow_mut().set(&key, None);
                    self.notify(self.cause(&object, Origin::Watch), &Change::Deleted(object));
                }
                (None, Event::Changed(object)) => {
                    let (key, object) = cache_entry(object);
                    self.put(&key, object, Origin::Watch);
                }
            }
            if initial.is_none() {
                self.observe_source(watch.stream.source());
            }
        }
        // Start over if the stream ends during the initial events.
        if initial.is_some() { Err(RequestError::client_side("EOF")) } else { Ok(version) }
    }

    fn observe_version(&self, version: &str) {
        self.resource_version.set(version.parse().unwrap_or(0));
    }

    fn observe_source(&self, source: Seen) {
        let revision = self.resource_version.get() as i64;
        let mut seen = self.seen.get().unwrap_or(source.up_to(revision));
        seen.advance(source, revision, self.api.sim().histories());
        self.seen.set(Some(seen));
    }

    fn put(&self, key: &str, object: Struct, origin: Origin) {
        let old = self.store.borrow_mut().set(key, Some(&object));
        let cause = self.cause(&object, origin);
        match old {
            Some(old) => self.notify(cause, &Change::Updated(old, object)),
            None => self.notify(cause, &Change::Added(object)),
        }
    }

    fn cause(&self, object: &Struct, origin: Origin) -> Cause {
        let revision = object.resource_version().parse();
        revision.map_or(Cause::from_origin(origin), |revision| self.api.sim().caused_by(revision, origin))
    }

    /// Replaces the cache contents, reporting missing objects as deleted.
    fn replace(&self, objects: Objects) {
        self.seen.take();
        let deleted: Vec<String> =
            self.store.borrow().objects().keys().filter(|k| !objects.contains_key(*k)).cloned().collect();
        for key in deleted {
            let old = self.store.borrow_mut().set(&key, None);
            if let Some(old) = old {
                // A list does not say at which revision the object was deleted.
                self.notify(Cause::from_origin(Origin::Relist), &Change::Deleted(old));
            }
        }
        for (key, object) in objects {
            self.put(&key, object, Origin::Relist);
        }
        if !self.synced.replace(true) {
            for signal in self.sync_waiters.take() {
                signal.raise();
            }
        }
    }

    fn notify(&self, cause: Cause, change: &Change) {
        let handlers = self.handlers.borrow().clone();
        self.api.sim().with_cause(cause, || handlers.iter().for_each(|handler| handler(change)));
    }
}

fn cache_entry(mut object: Struct) -> (String, Struct) {
    if let Some(metadata) = object.object_meta_mut() {
        metadata.managed_fields_mut().clear();
    }
    (key_of(&object), object)
}
