//! A reflector with its store: one watch that begins with the present objects, then follows; after a 410 it begins anew.
//!
//! As client-go 1.36 does, it asks for `sendInitialEvents` and takes the bookmark annotated `k8s.io/initial-events-end` as
//! the end of the list. A server that refuses that (one without watch caches) is listed and then watched.

use crate::resource::{Resource, key_of};
use crate::rest::{Api, Fault};
use crate::signal::Signal;
use apimachinery::json::Json;
use sim::Duration;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use wire::http::escape;

const INITIAL_EVENTS_END: &str = "k8s.io/initial-events-end";
/// Delay after the first failure; doubled up to [`MAX_DELAY`].
const BASE_DELAY: Duration = Duration::from_millis(800);
const MAX_DELAY: Duration = Duration::from_secs(30);
/// Watches end after this, and up to as much again.
const MIN_WATCH_SECONDS: u64 = 300;

/// What happened to an object.
pub enum Change {
    /// It is there.
    Added(Rc<Json>),
    /// It was changed: before and after.
    Updated(Rc<Json>, Rc<Json>),
    /// It is gone; its last known state.
    Deleted(Rc<Json>),
}

impl Change {
    /// The object as it is now, or was.
    pub fn object(&self) -> &Rc<Json> {
        match self {
            Change::Added(o) | Change::Updated(_, o) | Change::Deleted(o) => o,
        }
    }
}

type Handler = Rc<dyn Fn(&Change)>;

const METADATA: &str = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";

/// Objects of one resource, kept up to date. `managedFields` are not kept.
pub struct Informer {
    api: Api,
    resource: Resource,
    field_selector: String,
    accept: Option<&'static str>,
    items: RefCell<BTreeMap<String, Rc<Json>>>,
    handlers: RefCell<Vec<Handler>>,
    synced: Cell<bool>,
    seen: Cell<u64>,
    waiting: RefCell<Vec<Rc<Signal>>>,
}

/// How a watch ended.
enum End {
    /// It can be resumed at this version.
    Resume(String),
    /// What was seen is too old: begin anew.
    Relist,
}

impl Informer {
    /// An informer that does nothing until [`Informer::run`]. The selector may be empty.
    pub fn new(api: &Api, resource: Resource, field_selector: &str) -> Rc<Informer> {
        Informer::make(api, resource, field_selector, None)
    }

    /// As [`Informer::new`], of the objects' metadata only.
    pub fn of_metadata(api: &Api, resource: Resource) -> Rc<Informer> {
        Informer::make(api, resource, "", Some(METADATA))
    }

    fn make(
        api: &Api,
        resource: Resource,
        field_selector: &str,
        accept: Option<&'static str>,
    ) -> Rc<Informer> {
        Rc::new(Informer {
            api: api.clone(),
            resource,
            field_selector: field_selector.to_owned(),
            accept,
            items: RefCell::default(),
            handlers: RefCell::default(),
            synced: Cell::new(false),
            seen: Cell::new(0),
            waiting: RefCell::default(),
        })
    }

    /// What it follows.
    pub fn resource(&self) -> &Resource {
        &self.resource
    }

    /// Calls the function for every object that is there, then for every change.
    pub fn on(&self, handler: impl Fn(&Change) + 'static) {
        self.list().into_iter().for_each(|o| handler(&Change::Added(o)));
        self.handlers.borrow_mut().push(Rc::new(handler));
    }

    /// An object by its key (`namespace/name`).
    pub fn get(&self, key: &str) -> Option<Rc<Json>> {
        self.items.borrow().get(key).cloned()
    }

    /// All objects in the order of their keys.
    pub fn list(&self) -> Vec<Rc<Json>> {
        self.items.borrow().values().cloned().collect()
    }

    /// The objects of a namespace.
    pub fn list_in(&self, namespace: &str) -> Vec<Rc<Json>> {
        let from = format!("{namespace}/");
        let items = self.items.borrow();
        items
            .range(from.clone()..)
            .take_while(|(k, _)| k.starts_with(&from))
            .map(|(_, o)| o.clone())
            .collect()
    }

    /// Whether the present objects were seen once.
    pub fn has_synced(&self) -> bool {
        self.synced.get()
    }

    /// Whether a version of the resource has come in, or a later one.
    pub fn has_seen(&self, version: u64) -> bool {
        self.seen.get() >= version
    }

    /// Waits for [`Informer::has_synced`].
    pub async fn synced(&self) {
        while !self.synced.get() {
            let signal = Rc::new(Signal::default());
            self.waiting.borrow_mut().push(signal.clone());
            signal.wait().await;
        }
    }

    /// Starts [`Informer::run`] in the client's process.
    pub fn start(self: &Rc<Informer>) {
        let me = self.clone();
        self.api.process().spawn(async move { me.run().await });
    }

    /// Follows the resource for ever.
    pub async fn run(&self) {
        let mut delay = BASE_DELAY;
        let mut version: Option<String> = None;
        loop {
            let began = self.api.sim().now();
            let end = match &version {
                Some(v) => self.watch(Some(v.clone())).await,
                None => self.list_and_watch().await,
            };
            let lasted = self.api.sim().now().since(began);
            match end {
                Ok(End::Resume(v)) => {
                    version = Some(v);
                    if lasted >= Duration::from_secs(1) {
                        delay = BASE_DELAY;
                        continue;
                    }
                }
                Ok(End::Relist) => version = None,
                Err(f) if f.code == 410 => version = None,
                Err(_) => {}
            }
            let jitter = self.rng().below(delay.as_millis().try_into().unwrap_or(u64::MAX));
            self.api.sim().sleep(delay + Duration::from_millis(jitter)).await;
            delay = (delay * 2).min(MAX_DELAY);
        }
    }

    fn rng(&self) -> sim::Rng {
        self.api.sim().rng(&format!("{} reflector {}", self.api.process().name(), self.resource.plural))
    }

    async fn list_and_watch(&self) -> Result<End, Fault> {
        match self.watch(None).await {
            Err(f) if (400..500).contains(&f.code) && ![401, 403, 410, 429].contains(&f.code) => {
                let mut target = self.resource.collection("");
                if !self.field_selector.is_empty() {
                    target = format!("{target}?fieldSelector={}", escape(&self.field_selector));
                }
                let list = self.api.send("GET", &target, None).await?;
                let present = list.items_at("items").iter().cloned().map(|o| self.keep(o)).collect();
                self.saw(list.str_at("metadata.resourceVersion"));
                self.replace(present);
                self.watch(Some(list.str_at("metadata.resourceVersion").to_owned())).await
            }
            other => other,
        }
    }

    /// Without a version: the present objects first.
    async fn watch(&self, version: Option<String>) -> Result<End, Fault> {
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
        let mut stream = self.api.open(&target, self.accept).await?;
        let mut initial = version.is_none().then(BTreeMap::new);
        let mut version = version.unwrap_or_default();
        let mut rest: Vec<u8> = Vec::new();
        loop {
            let part = match stream.next().await {
                Ok(Some(part)) => part,
                // A stream that breaks before its list is whole begins anew.
                Ok(None) | Err(_) if initial.is_some() => {
                    return Err(Fault { code: 0, reason: String::new(), message: "EOF".to_owned() });
                }
                Ok(None) | Err(_) => return Ok(End::Resume(version)),
            };
            rest.extend_from_slice(&part);
            while let Some(at) = rest.iter().position(|b| *b == b'\n') {
                let line: Vec<u8> = rest.drain(..=at).collect();
                let Ok(Json::Obj(mut event)) = Json::parse(&line) else { continue };
                let object = event.remove("object").unwrap_or_default();
                let kind = event.remove("type").unwrap_or_default();
                let kind = kind.as_str().unwrap_or("");
                if kind == "ERROR" {
                    stream.close();
                    let code = u16::try_from(object.int_at("code").unwrap_or(500)).unwrap_or(500);
                    if code == 410 {
                        return Ok(End::Relist);
                    }
                    return Err(Fault {
                        code,
                        reason: object.str_at("reason").to_owned(),
                        message: object.str_at("message").to_owned(),
                    });
                }
                version = object.str_at("metadata.resourceVersion").to_owned();
                if initial.is_none() {
                    self.saw(&version);
                }
                match (&mut initial, kind) {
                    (Some(_), "BOOKMARK") => {
                        if object.at("metadata.annotations").and_then(|a| a.get(INITIAL_EVENTS_END)).is_some()
                            && let Some(present) = initial.take()
                        {
                            self.saw(&version);
                            self.replace(present);
                        }
                    }
                    (None, "BOOKMARK") => {}
                    (Some(present), "DELETED") => {
                        present.remove(&key_of(&object));
                    }
                    (Some(present), _) => {
                        let (key, object) = self.keep(object);
                        present.insert(key, object);
                    }
                    (None, "DELETED") => {
                        let (key, object) = self.keep(object);
                        self.items.borrow_mut().remove(&key);
                        self.tell(&Change::Deleted(object));
                    }
                    (None, _) => {
                        let (key, object) = self.keep(object);
                        self.put(key, object);
                    }
                }
            }
        }
    }

    fn saw(&self, version: &str) {
        self.seen.set(version.parse().unwrap_or(0));
    }

    fn keep(&self, mut object: Json) -> (String, Rc<Json>) {
        object.remove_at("metadata.managedFields");
        (key_of(&object), Rc::new(object))
    }

    fn put(&self, key: String, object: Rc<Json>) {
        let old = self.items.borrow_mut().insert(key, object.clone());
        match old {
            Some(old) => self.tell(&Change::Updated(old, object)),
            None => self.tell(&Change::Added(object)),
        }
    }

    /// Takes a whole list: what is not in it is gone.
    fn replace(&self, present: BTreeMap<String, Rc<Json>>) {
        let gone: Vec<String> =
            self.items.borrow().keys().filter(|k| !present.contains_key(*k)).cloned().collect();
        for key in gone {
            let old = self.items.borrow_mut().remove(&key);
            if let Some(old) = old {
                self.tell(&Change::Deleted(old));
            }
        }
        for (key, object) in present {
            self.put(key, object);
        }
        if !self.synced.replace(true) {
            for signal in self.waiting.take() {
                signal.raise();
            }
        }
    }

    fn tell(&self, change: &Change) {
        let handlers = self.handlers.borrow().clone();
        for h in handlers {
            h(change);
        }
    }
}
