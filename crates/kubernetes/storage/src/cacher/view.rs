//! Read-only snapshots of a watch cache, for inspection.

use super::watcher::{WatcherState, selected_type};
use super::{Cacher, CloseReason, RingEvent};
use crate::interface::EventType;
use sim::Time;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// A snapshot of a watch cache.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CacheView {
    /// The API group; empty for the core group.
    pub group: String,
    /// The plural resource name, such as `pods`.
    pub resource: String,
    /// Whether the cache is initialized.
    pub ready: bool,
    /// The reflector's last error; empty if there is none.
    pub last_error: String,
    /// Number of objects.
    pub objects: u64,
    /// Highest resourceVersion seen.
    pub resource_version: u64,
    /// The revision of the reflector's last list.
    pub list_resource_version: u64,
    /// The capacity of the ring buffer.
    pub capacity: u64,
    /// Index of the oldest event in the ring.
    pub start_index: u64,
    /// The number of events in the ring buffer.
    pub count: u64,
    /// The most recent events, oldest first.
    pub events: Vec<RingEventView>,
    /// resourceVersion of the oldest event that can be delivered.
    pub oldest: u64,
    /// The first objects in key order, with their resourceVersions.
    pub store: Vec<(String, u64)>,
    /// The open watchers.
    pub watchers: Vec<WatcherView>,
    /// Recently closed watchers, newest first.
    pub closed_watchers: Vec<WatcherView>,
}

/// An event in the ring buffer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RingEventView {
    /// The event type.
    pub kind: EventType,
    /// Key without the path prefix.
    pub key: String,
    /// The revision of the event.
    pub revision: u64,
    /// When the cache applied the event.
    pub time: Time,
}

/// One client watcher.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatcherView {
    /// An ID that is unique within the cache.
    pub id: u64,
    /// Name of the client's process.
    pub client: String,
    /// The product name in the client's User-Agent.
    pub agent: String,
    /// The watched key or prefix.
    pub key: String,
    /// The label selector; empty if there is none.
    pub labels: String,
    /// The field selector; empty if there is none.
    pub fields: String,
    /// The revision up to which events have been dequeued.
    pub read: u64,
    /// The revisions of the queued events.
    pub queue: Vec<u64>,
    /// The capacity of the queue.
    pub capacity: u64,
    /// The watch is for the events after this revision.
    pub start: u64,
    /// The number of events delivered.
    pub sent: u64,
    /// Why and when the watcher was closed.
    pub closed: Option<(CloseReason, Time)>,
}

/// What has become of an event for one watcher.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// It was sent, with this type.
    Sent(EventType),
    /// It is yet to be sent.
    Waiting,
    /// The watcher's key or selectors exclude it.
    Filtered,
    /// The watch starts after it.
    BeforeStart,
    /// The watch was closed without it.
    NotWatching,
}

impl Cacher {
    /// Reports what a watcher has got of each buffered event in `revisions`, oldest first. It is empty if the watcher
    /// is neither open nor recently closed.
    pub fn deliveries(&self, watcher: u64, revisions: RangeInclusive<u64>) -> Vec<Delivery> {
        let (state, open, closed) =
            (self.state.borrow(), self.watchers.borrow(), self.closed_watchers.borrow());
        let Some(w) = open.iter().chain(&*closed).find(|w| w.id == watcher) else { return Vec::new() };
        // Events are sent in order. Those of one transaction share a revision, so they are counted.
        let mut position = (0, 0);
        let delivery = |e: &Rc<RingEvent>| {
            if e.revision <= w.start {
                return Delivery::BeforeStart;
            }
            if w.closed.get().is_some_and(|(_, at)| at < e.time) {
                return Delivery::NotWatching;
            }
            let Some(kind) = selected_type(e, &w.predicate).filter(|_| w.is_in_scope(e)) else {
                return Delivery::Filtered;
            };
            position = (e.revision, if e.revision == position.0 { position.1 + 1 } else { 1 });
            match w.closed.get() {
                _ if position <= w.last_sent.get() => Delivery::Sent(kind),
                Some(_) => Delivery::NotWatching,
                None => Delivery::Waiting,
            }
        };
        let events = state.ring.after(revisions.start().saturating_sub(1));
        events.take_while(|e| revisions.contains(&e.revision)).map(delivery).collect()
    }

    /// Returns the number of buffered events after `revision`.
    pub fn count_after(&self, revision: u64) -> u64 {
        self.state.borrow().ring.after(revision).count() as u64
    }

    /// Takes a snapshot with at most `events` recent events and the first `objects` objects.
    pub fn view(&self, events: usize, objects: usize) -> CacheView {
        let s = self.state.borrow();
        let skip = s.ring.len().saturating_sub(events);
        CacheView {
            group: self.store.group.clone(),
            resource: self.store.resource.clone(),
            ready: s.ready,
            last_error: s.last_error.clone(),
            objects: s.objects.len() as u64,
            resource_version: s.resource_version,
            list_resource_version: s.list_resource_version,
            capacity: s.ring.capacity(),
            start_index: s.ring.start_index(),
            count: s.ring.len() as u64,
            oldest: s.ring.oldest(s.list_resource_version),
            store: s
                .objects
                .iter()
                .take(objects)
                .map(|(k, o)| (k.to_string(), o.revision.unsigned_abs()))
                .collect(),
            events: s
                .ring
                .iter()
                .skip(skip)
                .map(|e| RingEventView {
                    kind: e.kind,
                    key: e.key.to_string(),
                    revision: e.revision,
                    time: e.time,
                })
                .collect(),
            watchers: self.watchers.borrow().iter().map(|w| WatcherView::of(w)).collect(),
            closed_watchers: self.closed_watchers.borrow().iter().map(|w| WatcherView::of(w)).collect(),
        }
    }
}

impl WatcherView {
    fn of(w: &WatcherState) -> WatcherView {
        WatcherView {
            id: w.id,
            client: w.client.0.clone(),
            agent: w.client.1.clone(),
            key: w.key.clone(),
            labels: w.predicate.labels.to_string(),
            fields: w.predicate.fields.to_string(),
            read: w.read.get(),
            queue: w.queue.borrow().iter().map(|e| e.revision).collect(),
            capacity: w.capacity as u64,
            start: w.start,
            sent: w.sent.get(),
            closed: w.closed.get(),
        }
    }
}
