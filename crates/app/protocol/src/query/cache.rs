//! The watch cache of one resource: its ring, its store, its watchers, and how reads of the resource were answered.

use serde::{Deserialize, Serialize};

use crate::TraceId;

/// A watch cache at one moment. Revisions are resourceVersions: the store's revisions in etcd.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Cache {
    /// Every resource that has a cache.
    pub all: Vec<CacheRow>,
    /// The one that is shown, as `pods` or `deployments.apps`.
    pub name: String,
    /// Where the API serves it: `/api/v1/pods`.
    pub path: String,
    /// Whether it is filled; until then reads wait or go to etcd.
    pub ready: bool,
    /// Why the last attempt to fill it failed.
    pub error: String,
    /// Objects in its store.
    pub objects: u32,
    /// The first of them in key order, each with its resourceVersion.
    pub store: Vec<(String, u64)>,
    /// The highest resourceVersion the cache has seen.
    pub revision: u64,
    /// That of its last load.
    pub loaded: u64,
    /// A watch that starts below this is refused with 410.
    pub oldest: u64,
    /// The revision of etcd itself.
    pub etcd: u64,
    /// Events that the ring can hold.
    pub capacity: u32,
    /// Index of the ring's oldest event, counted since the server's start.
    pub start: u64,
    /// Events in the ring.
    pub count: u32,
    /// The newest of them, at most [`EVENTS`], oldest first.
    pub events: Vec<CacheEvent>,
    /// Clients that watch the resource, in the order in which they came.
    pub watchers: Vec<CacheWatcher>,
    /// Those that have ended, the last one first.
    pub gone: Vec<CacheWatcher>,
    /// Lists, gets and watches of the resource, newest first.
    pub reads: Vec<Read>,
}

/// Events of a ring that are sent.
pub const EVENTS: usize = 400;

/// One cache in the list of all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CacheRow {
    /// As [`Cache::name`].
    pub name: String,
    /// How many its store holds.
    pub objects: u32,
    /// How many its ring holds.
    pub events: u32,
    /// How many clients watch it.
    pub watchers: u32,
}

/// What an event says of its object; in a watch's answer `ADDED`, `MODIFIED`, `DELETED`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    /// It was not there before.
    #[default]
    Added,
    /// It was there already.
    Modified,
    /// It is gone; the event has its last state.
    Deleted,
}

/// One event of the ring.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CacheEvent {
    /// What happened to the object.
    pub change: Change,
    /// Without the path prefix: `/pods/default/dnsutils`.
    pub key: String,
    /// The object's resourceVersion; of a deleted one, that of its deletion.
    pub revision: u64,
    /// When the cache took it in, virtual ns.
    pub time: u64,
}

/// One client that watches through the cache.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CacheWatcher {
    /// Its number in the cache, from 1.
    pub id: u64,
    /// Name of the process that watches.
    pub client: String,
    /// The first word of its User-Agent.
    pub agent: String,
    /// The key or prefix that it watches.
    pub key: String,
    /// Its field and label selectors, joined by a comma; empty: it is told everything below its key.
    pub selectors: String,
    /// It has been told everything up to this revision.
    pub read: u64,
    /// Revisions of the events that wait in its channel.
    pub queue: Vec<u64>,
    /// Events that fit into the channel.
    pub capacity: u32,
    /// Events that it was sent so far.
    pub sent: u64,
    /// Why it ended, and when in virtual ns.
    pub closed: Option<(Closed, u64)>,
}

/// Why a watch has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Closed {
    /// The client went away.
    Client,
    /// Its time was over: `timeoutSeconds`, or what the server allows.
    Deadline,
    /// It did not read its events in time.
    Slow,
    /// The cache was loaded anew.
    Reloaded,
}

/// How a list, get or watch was answered.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Read {
    /// The request, for [`crate::Query::Path`].
    pub trace: TraceId,
    /// Name of the process that asked.
    pub client: String,
    /// `get`, `list` or `watch`.
    pub verb: String,
    /// Path and query.
    pub target: String,
    /// Virtual nanoseconds.
    pub start: u64,
    /// What its resourceVersion asked for.
    pub rule: Rule,
    /// The component that served the read, if any has.
    pub source: Option<trace::ReadSource>,
    /// Objects in the answer, where the storage layer counted them.
    pub items: Option<u32>,
    /// resourceVersion of the answer.
    pub revision: Option<u64>,
    /// The revision that etcd named when the cache asked for it.
    pub etcd: Option<u64>,
    /// The cache's revision when it began to wait for a newer one.
    pub cache_revision: Option<u64>,
    /// How long it waited, as Go writes durations; empty: it did not.
    pub waited: String,
    /// The refusal, in the original's words; empty: it was answered.
    pub error: String,
    /// HTTP status, or the code in a watch's ERROR event; 0 until there is an answer.
    pub code: u16,
}

/// Which rule of resourceVersion a read falls under.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Rule {
    /// A list without resourceVersion: as new as etcd.
    #[default]
    Latest,
    /// `resourceVersion=0`: any age.
    Any,
    /// A resourceVersion: not older than it.
    AtLeast,
    /// `resourceVersionMatch=Exact`, or a resourceVersion with a limit.
    Exact,
    /// A continue token: as the page before it.
    Continue,
    /// A get without resourceVersion: from etcd.
    Quorum,
    /// A watch without resourceVersion: first what there is, then events.
    State,
    /// A watch from a resourceVersion on: events of the ring, then new ones.
    Events,
}
