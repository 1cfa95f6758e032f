//! The watch cache of one resource: its ring buffer, store, watchers and recent reads.

use serde::{Deserialize, Serialize};

use crate::TraceId;

/// The events and watchers to include in a [`Cache`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Window {
    /// The maximum number of events.
    pub events: u16,
    /// The index after the last event, as in [`Cache::start`]; `None` follows the newest, for as long as that
    /// keeps `write` in the window.
    pub end: Option<u64>,
    /// The revision of the user's write.
    pub write: Option<u64>,
    /// The position of the first watcher.
    pub first_watcher: u32,
}

impl Default for Window {
    fn default() -> Window {
        Window { events: 50, end: None, write: None, first_watcher: 0 }
    }
}

/// A watch cache at one moment. Revisions are resourceVersions: the store's revisions in etcd.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Cache {
    /// Every resource that has a cache.
    pub all: Vec<CacheRow>,
    /// The selected resource, such as `pods` or `deployments.apps`.
    pub name: String,
    /// The API path, such as `/api/v1/pods`.
    pub path: String,
    /// Whether the initial list is complete. Until then, reads wait or go to etcd.
    pub ready: bool,
    /// The last initialization error, or empty.
    pub error: String,
    /// Number of cached objects.
    pub objects: u32,
    /// The first keys in the store, each with its resourceVersion.
    pub store: Vec<(String, u64)>,
    /// The highest resourceVersion the cache has seen.
    pub revision: u64,
    /// The resourceVersion of the last list from etcd.
    pub loaded: u64,
    /// A watch from an earlier resourceVersion fails with 410 Gone.
    pub oldest: u64,
    /// The number of keys that it lacks, has in excess or has at another revision than etcd. It is known only from a
    /// current store.
    pub differing: Option<u32>,
    /// The first few of those keys.
    pub differences: Vec<(String, Difference)>,
    /// What feeds it.
    pub reflector: Reflector,
    /// The resource in the member that is shown, if one is running.
    pub etcd: Option<InEtcd>,
    /// The oldest revision at which it can serve an exact list.
    pub oldest_snapshot: Option<u64>,
    /// Whether a watch without a resourceVersion first waits for etcd's revision (the feature gate `WatchList`).
    pub has_watch_list: bool,
    /// Whether it is ready and connected, and etcd has a quorum that can confirm its revision.
    pub is_confirmed: bool,
    /// Whether etcd has gone back to an earlier revision since the server started.
    pub missed_restore: bool,
    /// Events that the ring can hold.
    pub capacity: u32,
    /// Index of the ring's oldest event, counted since the server's start.
    pub start: u64,
    /// Events in the ring.
    pub count: u32,
    /// The events in the [`Window`], oldest first.
    pub events: Vec<CacheEvent>,
    /// The numbers of buffered events before and after those.
    pub hidden_events: [u32; 2],
    /// At most [`WATCHERS`] open and recently closed watchers. The user's are first.
    pub watchers: Vec<CacheWatcher>,
    /// The numbers of watchers before and after those.
    pub hidden_watchers: [u32; 2],
    /// The number of open watchers.
    pub watching: u32,
    /// What has become of [`Window::write`], if the ring has an event of it.
    pub write: Option<CachedWrite>,
    /// Lists, gets and watches of the resource that this server received: the user's and then the components', each
    /// newest first.
    pub reads: Vec<Read>,
    /// This resource's cache in each running API server, if the cluster has several.
    pub replicas: Vec<CacheReplica>,
}

impl Cache {
    /// Reports whether its reflector has stopped at an event.
    pub fn is_blocked(&self) -> bool {
        let is_behind = self.etcd.as_ref().is_some_and(|etcd| etcd.ahead > 0) || self.differing > Some(0);
        is_behind && self.reflector != Reflector::Watching
    }

    /// Returns the index of the first of [`Cache::events`].
    pub fn first_index(&self) -> u64 {
        self.start + u64::from(self.hidden_events[0])
    }
}

/// A write that has reached a cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CachedWrite {
    /// The number of watchers that it was sent to.
    pub notified: u32,
    /// The number of open and recently closed watchers.
    pub watchers: u32,
}

/// The cache of a resource in one API server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CacheReplica {
    /// The server's process.
    pub server: String,
    pub objects: u32,
    /// The resourceVersion of a list with `resourceVersion=0`.
    pub revision: u64,
    /// Whether it lacks an event that another server's cache has.
    pub lags: bool,
}

/// The maximum number of watchers in a result.
pub const WATCHERS: u32 = 20;

/// The state of the task that copies etcd's events into a cache.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reflector {
    /// It applies events as they arrive.
    #[default]
    Watching,
    /// It has yet to read all objects.
    Listing,
    /// A hold stops it at its next event.
    Paused,
    /// It cannot decrypt or decode its next event, with this error.
    Stuck(String),
    /// The whole API server is paused.
    Suspended,
}

/// What etcd has of a cache's resource.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct InEtcd {
    /// The store's newest revision.
    pub revision: u64,
    /// The compaction revision, or 0.
    pub compacted: u64,
    /// The number of objects.
    pub objects: u32,
    /// The number of events after the revision of a ready cache, unless a compaction has dropped them.
    pub ahead: u32,
    /// The first of those events. They have no time.
    pub pending: Vec<CacheEvent>,
}

/// How a cached object differs from etcd.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Difference {
    /// Only etcd has it.
    Missing,
    /// etcd has it at another revision.
    Outdated,
    /// Only the cache has it.
    Extra,
}

/// What has become of an event for one watcher.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Delivery {
    /// It was sent with this type, which differs if the object entered or left the watcher's selection.
    Sent(Change),
    /// It is yet to be sent.
    Waiting,
    /// The watcher's key or selectors exclude it.
    Filtered,
    /// The watch starts after it.
    BeforeStart,
    /// The watch was closed without it.
    NotWatching,
}

/// Returns the name in the key of an object.
pub fn object_name(key: &str) -> &str {
    key.rsplit('/').next().unwrap_or(key)
}

/// The object, event and watcher counts of one cache.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CacheRow {
    /// As [`Cache::name`].
    pub name: String,
    pub objects: u32,
}

/// The type of a watch event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    #[default]
    Added,
    Modified,
    Deleted,
}

impl Change {
    /// Returns the `type` of the watch event.
    pub fn name(self) -> &'static str {
        match self {
            Change::Added => "ADDED",
            Change::Modified => "MODIFIED",
            Change::Deleted => "DELETED",
        }
    }
}

/// One event of the ring.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CacheEvent {
    pub change: Change,
    /// Without the path prefix: `/pods/default/dnsutils`.
    pub key: String,
    /// The object's resourceVersion; of a deleted one, that of its deletion.
    pub revision: u64,
    /// Virtual time in nanoseconds at which the cache received the event.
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
    /// The namespace or the object that it watches; empty for all.
    pub scope: String,
    /// Field and label selectors, separated by commas.
    pub selectors: String,
    /// The watch is for the events after this revision.
    pub start: u64,
    /// One for each of [`Cache::events`].
    pub deliveries: Vec<Delivery>,
    /// The number of events that wait in its channel.
    pub queued: u32,
    /// Events that fit into the channel.
    pub capacity: u32,
    /// Number of events sent.
    pub sent: u64,
    /// Why it ended, and when in virtual ns.
    pub closed: Option<(Closed, u64)>,
}

impl CacheWatcher {
    /// Names it by its process, and a terminal's also by its program.
    pub fn name(&self) -> String {
        match trace::Client::from_process(&self.client).is_user() {
            true => format!("{}, {}", self.agent, self.client),
            false => self.client.clone(),
        }
    }
}

/// Why a watch has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Closed {
    /// The client disconnected.
    Client,
    /// `timeoutSeconds` or the server's timeout expired.
    Deadline,
    /// It did not read its events in time.
    Slow,
    /// The cache was reinitialized.
    Reloaded,
}

/// How a list, get or watch was served.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Read {
    /// The request, for [`super::PathQuery`].
    pub trace: TraceId,
    pub client: trace::Client,
    /// `get`, `list` or `watch`.
    pub verb: String,
    /// Path and query.
    pub target: String,
    /// Virtual nanoseconds.
    pub start: u64,
    pub rule: Rule,
    /// The component that served the read, if any has.
    pub source: Option<trace::ReadSource>,
    /// Whether it went to etcd because the cache was not ready.
    pub bypassed_cache: bool,
    /// Number of objects returned, if the storage layer counted them.
    pub items: Option<u32>,
    /// The revision at which the data was read, once it has been. An object may have an older resourceVersion.
    pub revision: Option<u64>,
    /// etcd's current revision, if the cache requested it.
    pub etcd: Option<u64>,
    /// The cache's revision when it began to wait for a newer one.
    pub cache_revision: Option<u64>,
    /// The time spent waiting, as a Go duration, or empty.
    pub waited: String,
    /// Upstream's error message, or empty.
    pub error: String,
    /// Why it failed, if its trace shows more than the error does.
    pub refusal: Option<Refusal>,
    /// The HTTP status or the code of a watch's ERROR event; 0 while pending.
    pub code: u16,
    /// Whether `code` is that of an ERROR event, in a watch that opened with status 200.
    pub is_error_event: bool,
}

impl Read {
    /// Returns the status as the client saw it, such as `404` or `200, ERROR 410`.
    pub fn status(&self) -> String {
        if self.is_error_event { format!("200, ERROR {}", self.code) } else { self.code.to_string() }
    }
}

/// Why a read failed. Several causes share a status code, so this comes from the stage that failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Refusal {
    /// The cache did not reach this revision in time.
    NotReached(u64),
    /// The ring buffer no longer has the events that the watch needs.
    TooOld,
    /// etcd has compacted the revision.
    Compacted,
    /// No quorum confirmed etcd's current revision.
    NoQuorum,
}

/// The resourceVersion semantics of a read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Rule {
    /// A list without resourceVersion: the most recent data.
    #[default]
    Latest,
    /// `resourceVersion=0`: data of any age.
    Any,
    /// Not older than the given resourceVersion.
    AtLeast,
    /// `resourceVersionMatch=Exact`, or a resourceVersion with a limit.
    Exact,
    /// A continue token: the same revision as the previous page.
    Continue,
    /// A get without resourceVersion: from etcd.
    Quorum,
    /// A watch without resourceVersion: the current state, then changes.
    State,
    /// A watch from a resourceVersion: buffered events, then new ones.
    Events,
}
