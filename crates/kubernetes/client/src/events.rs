//! Event recorders for `core/v1` (controllers and kubelets) and `events.k8s.io/v1` (the scheduler).

use crate::correlator::{Correlator, cached};
use crate::resource::resources;
use crate::rest::Client;
use crate::{now_micro, now_text, object};
use apimachinery::json::Json;
use futures::StreamExt;
use futures::channel::mpsc;
use sim::{Cause, Duration, Time};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Minimum interval between updates of an ongoing series.
const SERIES_REFRESH: Duration = Duration::from_secs(6 * 60);
/// Events that may wait to be written (`maxQueuedEvents`).
const MAX_QUEUED: usize = 1000;

/// The events that wait for a recorder's task, each with the cause of the work that it reports.
#[derive(Clone)]
struct EventQueue(Rc<RefCell<mpsc::Sender<(Json, Cause)>>>);

impl EventQueue {
    fn new() -> (EventQueue, mpsc::Receiver<(Json, Cause)>) {
        let (sender, receiver) = mpsc::channel(MAX_QUEUED);
        (EventQueue(Rc::new(RefCell::new(sender))), receiver)
    }

    /// Queues an event, or drops it if the queue is full or the process has ended.
    fn push(&self, event: Json, cause: Cause) {
        let _ = self.0.borrow_mut().try_send((event, cause));
    }
}

/// Strictly increasing timestamps for event names, since virtual time may not advance between events.
#[derive(Clone, Default)]
struct NameClock(Rc<Cell<i64>>);

impl NameClock {
    fn next(&self, api: &Client) -> i64 {
        self.0.set(api.sim().unix_nanos().max(self.0.get() + 1));
        self.0.get()
    }
}

/// Builds the `ObjectReference` for the subject of an event.
pub fn reference(obj: &Json, api_version: &str, kind: &str) -> Json {
    let text = |path: &str| match obj.str_at(path) {
        "" => Json::Null,
        s => s.into(),
    };
    object([
        ("kind", kind.into()),
        ("namespace", text("metadata.namespace")),
        ("name", text("metadata.name")),
        ("uid", text("metadata.uid")),
        ("apiVersion", api_version.into()),
        ("resourceVersion", text("metadata.resourceVersion")),
    ])
}

fn namespace_of(reference: &Json) -> String {
    match reference.str_at("namespace") {
        "" => "default".to_owned(),
        ns => ns.to_owned(),
    }
}

/// Records `core/v1` events, counting repeats (`client-go/tools/record`).
#[derive(Clone)]
pub struct CoreRecorder {
    queue: EventQueue,
    api: Client,
    component: String,
    host: String,
    clock: NameClock,
}

impl CoreRecorder {
    /// Starts a recorder for `component`. `host` is empty except for kubelets.
    pub fn new(api: &Client, component: &str, host: &str) -> CoreRecorder {
        let (queue, mut events) = EventQueue::new();
        let sink = api.clone();
        api.process().spawn(async move {
            let mut correlator = Correlator::default();
            while let Some((mut event, cause)) = events.next().await {
                sink.sim().set_cause(cause);
                if correlator.correlate(&mut event, sink.sim().now()) {
                    record(&sink, &event).await;
                }
            }
        });
        CoreRecorder {
            queue,
            api: api.clone(),
            component: component.to_owned(),
            host: host.to_owned(),
            clock: NameClock::default(),
        }
    }

    /// Records an event about an object.
    pub fn event(&self, regarding: Json, normal: bool, reason: &str, message: &str) {
        let sim = self.api.sim();
        let name = format!("{}.{:x}", regarding.str_at("name"), self.clock.next(&self.api));
        let namespace = namespace_of(&regarding);
        let now = now_text(sim);
        let host = if self.host.is_empty() { Json::Null } else { self.host.as_str().into() };
        let event = object([
            ("kind", "Event".into()),
            ("apiVersion", "v1".into()),
            ("metadata", object([("name", name.into()), ("namespace", namespace.into())])),
            ("involvedObject", regarding),
            ("reason", reason.into()),
            ("message", message.into()),
            ("source", object([("component", self.component.as_str().into()), ("host", host)])),
            ("firstTimestamp", now.as_str().into()),
            ("lastTimestamp", now.into()),
            ("count", 1.into()),
            ("type", if normal { "Normal" } else { "Warning" }.into()),
            ("reportingComponent", self.component.as_str().into()),
            ("reportingInstance", self.host.as_str().into()),
        ]);
        self.queue.push(event, sim.cause());
    }
}

/// Updates a repeated event, or creates one that is new or has expired. A failed write is not retried.
async fn record(api: &Client, event: &Json) {
    let (events, metadata) = (resources::events(), event.metadata());
    if event.int_at("count") > Some(1) {
        let patch = object(["count", "lastTimestamp", "message"].map(|f| (f, event.get(f).cloned().into())));
        let patched = api.patch(&events, metadata.namespace(), metadata.name(), "", &patch).await;
        if !patched.is_err_and(|e| e.is_not_found()) {
            return;
        }
    }
    let _ = api.create(&events, metadata.namespace(), event).await;
}

struct Series {
    namespace: String,
    name: String,
    count: i64,
    last_write: Time,
}

/// Records `events.k8s.io/v1` events, grouping repeats into a series (`client-go/tools/events`).
#[derive(Clone)]
pub struct SeriesRecorder {
    queue: EventQueue,
    api: Client,
    controller: String,
    instance: String,
    clock: NameClock,
}

impl SeriesRecorder {
    /// Starts a recorder for one instance of `controller`.
    pub fn new(api: &Client, controller: &str, instance: &str) -> SeriesRecorder {
        let (queue, mut events) = EventQueue::new();
        let sink = api.clone();
        api.process().spawn(async move {
            let cache: Rc<RefCell<BTreeMap<String, Series>>> = Rc::default();
            while let Some((event, cause)) = events.next().await {
                sink.sim().set_cause(cause);
                record_series(&sink, &cache, event).await;
            }
        });
        SeriesRecorder {
            queue,
            api: api.clone(),
            controller: controller.to_owned(),
            instance: instance.to_owned(),
            clock: NameClock::default(),
        }
    }

    /// Records an event about an object.
    pub fn event(&self, regarding: Json, normal: bool, reason: &str, action: &str, note: &str) {
        let sim = self.api.sim();
        let name = format!("{}.{:x}", regarding.str_at("name"), self.clock.next(&self.api));
        let namespace = namespace_of(&regarding);
        let event = object([
            ("kind", "Event".into()),
            ("apiVersion", "events.k8s.io/v1".into()),
            ("metadata", object([("name", name.into()), ("namespace", namespace.into())])),
            ("eventTime", now_micro(sim).into()),
            ("reportingController", self.controller.as_str().into()),
            ("reportingInstance", self.instance.as_str().into()),
            ("action", action.into()),
            ("reason", reason.into()),
            ("regarding", regarding),
            ("note", note.into()),
            ("type", if normal { "Normal" } else { "Warning" }.into()),
        ]);
        self.queue.push(event, sim.cause());
    }
}

async fn record_series(api: &Client, cache: &RefCell<BTreeMap<String, Series>>, event: Json) {
    let key: String = ["regarding", "type", "reason", "action"]
        .iter()
        .filter_map(|p| event.get(p).map(Json::to_text))
        .collect::<Vec<_>>()
        .join("\n");
    let events = resources::events_v1();
    let now = api.sim().now();
    let patch = {
        let mut cache = cache.borrow_mut();
        match cache.get_mut(&key) {
            None => None,
            Some(s) => {
                s.count += 1;
                if s.count > 2 && now.since(s.last_write) < SERIES_REFRESH {
                    return;
                }
                s.last_write = now;
                let series = object([
                    ("count", s.count.into()),
                    ("lastObservedTime", event.str_at("eventTime").into()),
                ]);
                Some((s.namespace.clone(), s.name.clone(), object([("series", series)])))
            }
        }
    };
    if let Some((namespace, name, patch)) = patch {
        match api.patch(&events, &namespace, &name, "", &patch).await {
            Err(e) if e.is_not_found() => {
                cache.borrow_mut().remove(&key); // it expired
            }
            _ => return,
        }
    }
    let namespace = event.str_at("metadata.namespace").to_owned();
    if api.create(&events, &namespace, &event).await.is_ok() {
        let name = event.str_at("metadata.name").to_owned();
        cached(&mut cache.borrow_mut(), key, || Series { namespace, name, count: 1, last_write: now });
    }
}
