//! What the page shows of a watch cache.

use super::watcher::WatcherState;
use super::{Cacher, Closed};
use crate::interface::EventType;
use sim::Time;

/// A watch cache at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CacheView {
    /// API group; empty: core.
    pub group: String,
    /// Plural: `pods`.
    pub resource: String,
    /// Whether it is filled.
    pub ready: bool,
    /// Why the last attempt to fill it failed.
    pub last_error: String,
    /// Number of objects.
    pub objects: u64,
    /// Highest resourceVersion seen.
    pub resource_version: u64,
    /// resourceVersion of the last load.
    pub list_resource_version: u64,
    /// Events the ring keeps.
    pub capacity: u64,
    /// Index of the oldest event in the ring.
    pub start_index: u64,
    /// Events in the ring.
    pub count: u64,
    /// The newest of them, oldest first.
    pub events: Vec<RingEventView>,
    /// resourceVersion of the oldest event that can be delivered.
    pub oldest: u64,
    /// The first objects in key order, with their resourceVersions.
    pub store: Vec<(String, u64)>,
    /// Clients that watch through the cache.
    pub watchers: Vec<WatcherView>,
    /// Those that did until a while ago, the last one first.
    pub gone: Vec<WatcherView>,
}

/// What the page shows of a `RingEvent`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RingEventView {
    /// What happened.
    pub kind: EventType,
    /// Key without the path prefix.
    pub key: String,
    /// resourceVersion.
    pub revision: u64,
    /// When the cache took it in.
    pub time: Time,
}

/// One client watcher.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatcherView {
    /// Number of the watcher in its cache.
    pub id: u64,
    /// Name of the client's process.
    pub client: String,
    /// The first word of its User-Agent.
    pub agent: String,
    /// What it watches.
    pub key: String,
    /// Label selector as text; empty: all.
    pub labels: String,
    /// Field selector as text; empty: all.
    pub fields: String,
    /// Everything up to this revision was taken out of its channel.
    pub read: u64,
    /// Revisions of the events in its channel.
    pub queue: Vec<u64>,
    /// Events that its channel holds.
    pub capacity: u64,
    /// Events delivered since it began.
    pub sent: u64,
    /// Why and when it ended.
    pub closed: Option<(Closed, Time)>,
}

impl Cacher {
    /// The cache now, with at most `events` of the newest events and `objects` of its store.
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
            watchers: self.watchers.borrow().values().map(|w| WatcherView::of(w)).collect(),
            gone: self.gone.borrow().iter().map(|w| WatcherView::of(w)).collect(),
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
            labels: w.labels.clone(),
            fields: w.fields.clone(),
            read: w.read.get(),
            queue: w.queue.borrow().iter().map(|e| e.revision).collect(),
            capacity: w.capacity as u64,
            sent: w.sent.get(),
            closed: w.closed.get(),
        }
    }
}
