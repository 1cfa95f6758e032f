//! Event recorders for `core/v1` (controllers and kubelets) and `events.k8s.io/v1` (the scheduler).

use crate::correlator::{Correlator, cached};
use crate::now;
use crate::rest::Client;
use apimachinery::json;
use apimachinery::object::Struct;
use apimachinery::types::corev1::{Event, EventSource, ObjectReference};
use apimachinery::types::eventsv1;
use apimachinery::types::metav1::ObjectMeta;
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
struct EventQueue<E>(Rc<RefCell<mpsc::Sender<(E, Cause)>>>);

impl<E> EventQueue<E> {
    fn new() -> (Self, mpsc::Receiver<(E, Cause)>) {
        let (sender, receiver) = mpsc::channel(MAX_QUEUED);
        (EventQueue(Rc::new(RefCell::new(sender))), receiver)
    }

    /// Queues an event, or drops it if the queue is full or the process has ended.
    fn push(&self, event: E, cause: Cause) {
        let _ = self.0.borrow_mut().try_send((event, cause));
    }
}

/// Strictly increasing timestamps for event names, since virtual time may not advance between events.
#[derive(Clone, Default)]
struct NameClock(Rc<Cell<i64>>);

impl NameClock {
    /// Returns the name and namespace of the next event.
    fn next(&self, api: &Client, regarding: &ObjectReference) -> ObjectMeta {
        self.0.set(api.sim().unix_nanos().max(self.0.get() + 1));
        let namespace = if regarding.namespace().is_empty() { "default" } else { regarding.namespace() };
        ObjectMeta::named(namespace, &format!("{}.{:x}", regarding.name(), self.0.get()))
    }
}

/// Builds a reference to an object, such as the subject of an event (`reference.GetReference`).
pub fn reference(object: &Struct) -> ObjectReference {
    ObjectReference::new()
        .with_kind(object.kind())
        .with_namespace(object.namespace())
        .with_name(object.name())
        .with_uid(object.uid())
        .with_api_version(object.api_version())
        .with_resource_version(object.resource_version())
}

/// Records `core/v1` events, counting repeats (`client-go/tools/record`).
#[derive(Clone)]
pub struct CoreRecorder {
    queue: EventQueue<Event>,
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
    pub fn event(&self, regarding: ObjectReference, normal: bool, reason: &str, message: &str) {
        let sim = self.api.sim();
        let event = Event::new()
            .with_metadata(self.clock.next(&self.api, &regarding))
            .with_involved_object(regarding)
            .with_reason(reason)
            .with_message(message)
            .with_source(EventSource::new().with_component(&self.component).with_host(&self.host))
            .with_first_timestamp(now(sim))
            .with_last_timestamp(now(sim))
            .with_count(1)
            .with_type(if normal { "Normal" } else { "Warning" })
            .with_reporting_component(&self.component)
            .with_reporting_instance(&self.host);
        self.queue.push(event, sim.cause());
    }
}

/// Updates a repeated event, or creates one that is new or has expired. A failed write is not retried.
async fn record(api: &Client, event: &Event) {
    if event.count() > 1 {
        let last = event.last_timestamp().map(|time| time.to_rfc3339());
        let patch = json!({"count": (event.count()), "lastTimestamp": last, "message": (event.message())});
        if !api.patch(event, "", &patch).await.is_err_and(|e| e.is_not_found()) {
            return;
        }
    }
    let _ = api.create(event.namespace(), event).await;
}

struct Series {
    first: eventsv1::Event,
    count: i64,
    last_write: Time,
}

/// Records `events.k8s.io/v1` events, grouping repeats into a series (`client-go/tools/events`).
#[derive(Clone)]
pub struct SeriesRecorder {
    queue: EventQueue<eventsv1::Event>,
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
            let mut cache = BTreeMap::new();
            while let Some((event, cause)) = events.next().await {
                sink.sim().set_cause(cause);
                record_series(&sink, &mut cache, event).await;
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
    pub fn event(&self, regarding: ObjectReference, normal: bool, reason: &str, action: &str, note: &str) {
        let sim = self.api.sim();
        let event = eventsv1::Event::new()
            .with_metadata(self.clock.next(&self.api, &regarding))
            .with_event_time(now(sim))
            .with_reporting_controller(&self.controller)
            .with_reporting_instance(&self.instance)
            .with_action(action)
            .with_reason(reason)
            .with_regarding(regarding)
            .with_note(note)
            .with_type(if normal { "Normal" } else { "Warning" });
        self.queue.push(event, sim.cause());
    }
}

async fn record_series(api: &Client, cache: &mut BTreeMap<String, Series>, event: eventsv1::Event) {
    let key =
        [&event.regarding().to_json().to_text(), event.r#type(), event.reason(), event.action()].join("\n");
    let now = api.sim().now();
    if let Some(series) = cache.get_mut(&key) {
        series.count += 1;
        if series.count > 2 && now.since(series.last_write) < SERIES_REFRESH {
            return;
        }
        series.last_write = now;
        let new =
            eventsv1::EventSeries::new().with_count(series.count).with_last_observed_time(event.event_time());
        let patched = api.patch(&series.first, "", &json!({"series": (new.to_json())})).await;
        if !patched.is_err_and(|e| e.is_not_found()) {
            return;
        }
        cache.remove(&key); // it expired
    }
    if api.create(event.namespace(), &event).await.is_ok() {
        cached(cache, key, || Series { first: event, count: 1, last_write: now });
    }
}
