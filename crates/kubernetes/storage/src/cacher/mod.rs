//! The watch cache (`storage/cacher`): serves reads and any number of watches from one etcd watch.
//!
//! ```text
//! etcd watch ─▶ reflector ─▶ objects + ring buffer ─▶ dispatcher ─▶ watcher queues ─▶ clients
//!                                ▲
//!                   get and list wait until fresh
//! ```
//!
//! To save memory, objects are held serialized, with the attributes that selectors need; only the most
//! recently decoded ones stay decoded. A list at an earlier revision is computed by undoing the newer events
//! in the ring buffer, which takes the place of upstream's snapshots.

mod dispatch;
mod list;
mod objects;
mod reflector;
mod refresh;
mod ring_buffer;
mod view;
mod watcher;
mod watcher_index;

pub(crate) use list::CacheListOptions;

pub use view::{CacheView, Delivery, RingEventView, WatcherView};
pub use watcher::{CacheWatch, CloseReason};

use crate::env::{Env, OptionalSpan};
use crate::etcd3::{RawEvent, Store};
use crate::interface::{EventType, Stats};
use crate::object::Object;
use crate::selection_predicate::Attributes;
use apimachinery::errors::ApiError;
use bytes::Bytes;
use futures::channel::{mpsc, oneshot};
use metrics::Labels;
use objects::{KeyRange, Objects};
use ring_buffer::{Resize, RingBuffer, RingEvent};
use sim::Time;
use sim::history::Seen;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use std::time::Duration;
use trace::{Attribute, CachePart, Stage};
use watcher::WatcherState;
use watcher_index::WatcherIndex;

/// How long a read waits for the cache to reach a resourceVersion.
const FRESH_TIMEOUT: Duration = Duration::from_secs(3);
/// The interval between progress requests while a read is waiting.
const PROGRESS_PERIOD: Duration = Duration::from_millis(100);

/// The number of objects that stay decoded.
const MAX_DECODED: usize = 128;

#[derive(Debug)]
struct CachedObject {
    /// The serialized object, unencrypted.
    pub data: Bytes,
    /// mod_revision
    pub revision: i64,
    /// The size of the value in etcd, in bytes.
    pub stored_size: usize,
    pub attributes: Attributes,
    /// The decoded object, until it is evicted.
    object: RefCell<Option<Rc<Object>>>,
}

struct State {
    ready: bool,
    since: Time,
    last_error: String,
    /// The revision of the last event that could not be decoded; 0 if there has been none.
    undecodable_revision: u64,
    objects: Objects,
    resource_version: u64,
    list_resource_version: u64,
    seen: Seen,
    /// Snapshots before this revision have been dropped.
    compact_revision: u64,
    ring: RingBuffer,
}

/// The settings of a watch cache.
#[derive(Clone, Copy, Debug)]
pub struct CacherConfig {
    /// `--request-timeout`. The cache aims to keep events for 15 seconds longer, and for at least 75 seconds.
    pub request_timeout: Duration,
    /// Whether lists at an exact revision and continuations are served (`ListFromCacheSnapshot`).
    pub snapshots: bool,
    /// Whether the cache is filled by the initial events of a watch, and not by a list (`WatchList`).
    pub watch_list: bool,
    /// `--etcd-count-metric-poll-period`; zero if objects are not counted.
    pub count_period: Duration,
}

/// The number of closed watchers kept for inspection.
const MAX_CLOSED_WATCHERS: usize = 4;

/// Receives the object and the revision of an event.
pub type EventHandler = Box<dyn Fn(&Object, i64)>;

/// Returns the key that an object's namespace and name imply, without the path prefix (`Config.KeyFunc`).
pub type KeyFunc = Box<dyn Fn(&Object) -> Result<String, ApiError>>;

/// The watch cache of one resource.
pub struct Cacher {
    store: Rc<Store>,
    env: Env,
    key: KeyFunc,
    snapshots: bool,
    watch_list: bool,
    /// The field by which objects and watchers are indexed.
    trigger_field: Option<&'static str>,
    state: RefCell<State>,
    decoded: RefCell<VecDeque<Rc<CachedObject>>>,
    /// Readers that wait for a resourceVersion.
    waiters: RefCell<Vec<(u64, oneshot::Sender<()>)>>,
    progress: RefCell<Option<mpsc::UnboundedSender<()>>>,
    watchers: RefCell<WatcherIndex>,
    /// Recently closed watchers, newest first.
    closed_watchers: RefCell<VecDeque<Rc<WatcherState>>>,
    handlers: RefCell<Vec<EventHandler>>,
    next_watcher: Cell<u64>,
    dispatched: Cell<u64>,
    stopped: Cell<bool>,
}

/// Records the result of a cache read stage: the numbers of objects examined and returned, and the first of them.
fn record_read(
    span: &Option<sim::Span>,
    part: CachePart,
    revision: u64,
    (examined, returned): (usize, usize),
    sample: Option<&Rc<Object>>,
) {
    span.record(|| Attribute::CacheRead { part, revision, examined, returned });
    if let Some(sample) = sample {
        span.record_output_object(sample);
    }
}

impl Cacher {
    /// Creates a cache and spawns its background tasks.
    pub fn start(store: Rc<Store>, config: CacherConfig, key: KeyFunc) -> Rc<Cacher> {
        let env = store.env.clone();
        // A client lists, then watches from the list's revision. If the history were shorter than a slow list
        // takes, that watch would get 410 and the client would have to list again.
        let window = (config.request_timeout + Duration::from_secs(15)).max(Duration::from_secs(75));
        // Each node watches only its own objects. Without an index, every event would visit every node's watcher.
        let trigger_field = match (store.group.as_str(), store.resource.as_str()) {
            ("", "pods") | ("resource.k8s.io", "resourceslices") => Some("spec.nodeName"),
            _ => None,
        };
        let cacher = Rc::new(Cacher {
            trigger_field,
            state: RefCell::new(State {
                ready: false,
                since: env.sim.now(),
                last_error: String::new(),
                undecodable_revision: 0,
                objects: Objects::new(trigger_field),
                resource_version: 0,
                list_resource_version: 0,
                seen: Seen::default(),
                compact_revision: 0,
                ring: RingBuffer::new(window),
            }),
            store,
            key,
            snapshots: config.snapshots,
            watch_list: config.watch_list,
            decoded: RefCell::default(),
            waiters: RefCell::default(),
            progress: RefCell::default(),
            watchers: RefCell::default(),
            closed_watchers: RefCell::default(),
            handlers: RefCell::default(),
            next_watcher: Cell::new(1),
            dispatched: Cell::new(0),
            stopped: Cell::new(false),
            env,
        });
        let (incoming, events) = mpsc::channel(100);
        let (tx, rx) = mpsc::unbounded();
        *cacher.progress.borrow_mut() = Some(tx);
        let process = cacher.env.process.clone();
        process.spawn(reflector::run(cacher.clone(), incoming, rx));
        process.spawn(dispatch::run(cacher.clone(), events));
        process.spawn(refresh::run(cacher.clone(), config.count_period));
        cacher
    }

    /// Stops the cache and closes its watchers.
    pub fn stop(&self) {
        self.stopped.set(true);
        self.terminate_all();
        self.state.borrow_mut().ready = false;
    }

    /// Returns the group-qualified resource, as the log names it.
    fn name(&self) -> String {
        apimachinery::errors::qualified(&self.store.group, &self.store.resource)
    }

    fn labels(&self) -> &Labels {
        &self.store.metric_labels
    }

    /// Returns whether the cache is initialized.
    pub fn ready(&self) -> bool {
        self.state.borrow().ready
    }

    /// Returns whether the cache is stopped at an event that it cannot decode. It stays ready while it retries that.
    pub fn is_stalled(&self) -> bool {
        let state = self.state.borrow();
        state.ready && state.undecodable_revision > state.resource_version
    }

    /// Returns whether the cache has ever been initialized, even if it is reinitializing now.
    pub fn has_synced(&self) -> bool {
        self.state.borrow().list_resource_version > 0
    }

    /// Counts the objects and their size in etcd, waiting up to three seconds for the first initialization.
    /// Returns `None` if the cache is not initialized.
    pub(crate) async fn stats(&self) -> Option<Stats> {
        if !self.has_synced() {
            self.wait_until_fresh(None, 1).await.ok()?;
        }
        let state = self.state.borrow();
        let (size, objects) = (state.objects.stored_size(), state.objects.len() as u64);
        state.ready.then(|| Stats { objects, average_size: size.checked_div(objects) })
    }

    /// Returns the 429 for a request during initialization, or `None` if the cache is ready.
    pub fn not_ready(&self) -> Option<ApiError> {
        let state = self.state.borrow();
        if state.ready {
            return None;
        }
        let seconds = self.env.sim.now().since(state.since).as_nanos() as f64 / 1e9;
        // The longer the cache is down, the less often clients retry (`calculateRetryAfterForUnreadyCache`).
        let retry = libm::floor(libm::exp(0.06 * seconds).clamp(1.0, 30.0)) as i64;
        let text = match state.last_error.as_str() {
            "" => "storage is (re)initializing".to_owned(),
            e => format!("storage is (re)initializing: {e}"),
        };
        Some(ApiError::too_many_requests(&text, retry))
    }

    /// Returns the latest revision that the cache has seen.
    pub fn resource_version(&self) -> u64 {
        self.state.borrow().resource_version
    }

    /// Returns the revision of the latest event that the cache has applied, or 0. Unlike
    /// [`Cacher::resource_version`], progress notifications do not advance it.
    pub fn latest_event(&self) -> u64 {
        self.state.borrow().ring.iter().next_back().map_or(0, |event| event.revision)
    }

    fn cached(&self, obj: &Rc<Object>, data: Bytes, stored_size: usize) -> Rc<CachedObject> {
        let cached = Rc::new(CachedObject {
            data,
            revision: i64::try_from(obj.resource_version()).unwrap_or(0),
            stored_size,
            attributes: Attributes::of(obj, &self.store.group, &self.store.resource),
            object: RefCell::default(),
        });
        self.keep_decoded(&cached, obj);
        cached
    }

    fn keep_decoded(&self, c: &Rc<CachedObject>, obj: &Rc<Object>) {
        *c.object.borrow_mut() = Some(obj.clone());
        let mut decoded = self.decoded.borrow_mut();
        decoded.push_back(c.clone());
        if decoded.len() > MAX_DECODED
            && let Some(oldest) = decoded.pop_front()
        {
            oldest.object.take();
        }
    }

    /// Returns the decoded form of a cached object.
    fn object(&self, c: &Rc<CachedObject>) -> Rc<Object> {
        if let Some(decoded) = &*c.object.borrow() {
            return decoded.clone();
        }
        let obj = match self.store.decode(&c.data, c.revision) {
            Ok(o) => o,
            // These bytes were decoded before they were cached.
            Err(e) => unreachable!("a cached object must decode: {e}"),
        };
        self.keep_decoded(c, &obj);
        obj
    }

    /// Returns the possibly stale object at `key`, without waiting.
    pub fn peek(&self, key: &str) -> Option<Rc<Object>> {
        let found = self.state.borrow().objects.get(key).cloned();
        found.map(|c| self.object(&c))
    }

    /// Like [`Cacher::peek`], as the cache read stage of a request.
    pub async fn get(&self, ctx: Option<sim::Ctx>, key: &str) -> Option<Rc<Object>> {
        let span = self.env.stage(ctx, Stage::CacheRead).await;
        let found = self.peek(key);
        let count = usize::from(found.is_some());
        record_read(&span, CachePart::Store, self.resource_version(), (count, count), found.as_ref());
        found
    }

    /// Returns the possibly stale objects under `prefix`, without waiting.
    pub fn peek_all(&self, prefix: &str) -> Vec<Rc<Object>> {
        let range = KeyRange { key: prefix, recursive: true, from: None };
        self.state.borrow().objects.range(range, None).map(|(_, c)| self.object(c)).collect()
    }

    /// Returns the names of those objects, or `None` while the cache is not ready.
    pub fn peek_names(&self, prefix: &str) -> Option<Vec<String>> {
        self.ready().then(|| self.peek_all(prefix).iter().map(|object| object.name().to_owned()).collect())
    }

    /// Calls `handler` after each event. With [`Cacher::peek`], this stands in for the server's own informers.
    pub fn add_handler(&self, handler: EventHandler) {
        self.handlers.borrow_mut().push(handler);
    }

    /// Serializes a listed object without converting it, which could drop fields.
    fn encode(&self, obj: &Object) -> Bytes {
        let mut obj = obj.clone();
        obj.set_resource_version(0);
        self.store.codec.encode(&obj).into()
    }

    /// Applies an etcd event to the ring buffer and the objects, and wakes waiting reads (`watchCache.processEvent`).
    fn apply(&self, key: Rc<str>, e: &RawEvent) -> Rc<RingEvent> {
        // Copy, so that the cache does not keep the whole watch response alive.
        let current =
            e.object.as_ref().map(|o| self.cached(o, Bytes::copy_from_slice(&e.data), e.stored_size));
        let now = self.env.sim.now();
        let event = {
            // The objects, the history and the revision change together. Otherwise a watch from a list's revision
            // could miss this event or repeat it.
            let mut state = self.state.borrow_mut();
            let previous =
                state.objects.replace(&key, current.as_ref().filter(|_| e.kind != EventType::Deleted));
            let event = Rc::new(RingEvent {
                kind: e.kind,
                key,
                object: current,
                previous,
                revision: e.revision.unsigned_abs(),
                time: now,
                ctx: e.ctx,
            });
            let resized = state.ring.push(event.clone(), now);
            state.resource_version = event.revision;
            state.seen.advance(self.store.client.source(), e.revision, self.env.sim.histories());
            let m = &self.env.metrics;
            match resized {
                Some(Resize::Increased) => m.inc("watch_cache_capacity_increase_total", self.labels()),
                Some(Resize::Decreased) => m.inc("watch_cache_capacity_decrease_total", self.labels()),
                None => {}
            }
            m.set("watch_cache_capacity", self.labels(), state.ring.capacity() as f64);
            event
        };
        self.env.metrics.inc("apiserver_watch_cache_events_received_total", self.labels());
        self.advance_resource_version(event.revision);
        if let Some(object) = &e.object {
            self.handlers.borrow().iter().for_each(|handler| handler(object, e.revision));
        }
        event
    }

    /// Advances the cache's resourceVersion after an event or a progress notification.
    fn advance_resource_version(&self, revision: u64) {
        {
            let mut state = self.state.borrow_mut();
            state.resource_version = state.resource_version.max(revision);
            state.seen.advance(self.store.client.source(), revision as i64, self.env.sim.histories());
        }
        let rv = self.resource_version();
        let modulo = rv % 1_000_000_000_000_000;
        self.env.metrics.set("apiserver_watch_cache_resource_version", self.labels(), modulo as f64);
        self.waiters.borrow_mut().retain_mut(|(wanted, tx)| *wanted > rv && !tx.is_canceled());
        // Dropping a sender wakes its reader.
    }

    /// Returns how far the objects have followed which history of etcd.
    pub fn seen(&self) -> Seen {
        self.state.borrow().seen
    }

    /// Returns whether a read is waiting for a revision. One that timed out or was cancelled is not.
    fn has_waiters(&self) -> bool {
        self.waiters.borrow().iter().any(|(_, tx)| !tx.is_canceled())
    }

    /// Waits until the cache has reached the revision `wanted` (`waitUntilFreshLocked`).
    ///
    /// Revisions count the writes to all of etcd, but the cache receives events for one resource only. If the last
    /// Pod changed at 90 and a Lease at 100, no event takes the Pod cache to 100. The reflector therefore requests
    /// a progress notification, by which etcd confirms that the watch has had every event up to 100.
    ///
    /// # Errors
    /// 504 "Too large resource version" after three seconds.
    pub async fn wait_until_fresh(&self, ctx: Option<sim::Ctx>, wanted: u64) -> Result<(), ApiError> {
        let span = self.env.stage(ctx.filter(|_| wanted > 0), Stage::CacheWait).await;
        let start = self.env.sim.now();
        span.record(|| Attribute::CacheWait { revision: self.resource_version(), required: wanted });
        let is_behind = self.resource_version() < wanted;
        let deadline = start + FRESH_TIMEOUT;
        let result = loop {
            let current = self.resource_version();
            if current >= wanted {
                break Ok(());
            }
            let remaining = deadline.since(self.env.sim.now());
            if remaining.is_zero() {
                break Err(ApiError::too_large_resource_version(wanted, current, 1));
            }
            let (tx, rx) = oneshot::channel();
            if !self.has_waiters()
                && let Some(p) = self.progress.borrow().as_ref()
            {
                let _ = p.unbounded_send(()); // the reflector may have stopped
            }
            self.waiters.borrow_mut().push((wanted, tx));
            let _ = self.env.sim.timeout(remaining, rx).await;
        };
        let took = self.env.sim.now().since(start);
        if !took.is_zero() {
            span.record(|| Attribute::CacheWaited(took));
        }
        if is_behind {
            self.env.metrics.observe_duration("apiserver_watch_cache_read_wait_seconds", self.labels(), took);
        }
        result.inspect_err(|e| span.record(|| Attribute::Failed(e.message.clone())))
    }

    fn terminate_all(&self) {
        let all: Vec<Rc<WatcherState>> = self.watchers.borrow().iter().cloned().collect();
        if !all.is_empty() {
            self.env.klog(
                'W',
                "cacher.go:185",
                &format!("Terminating all watchers from cacher {}", self.name()),
            );
        }
        all.iter().for_each(|w| self.close(w, CloseReason::Reinitialized));
    }

    /// Terminates a watcher and moves it to the recently closed ones.
    fn close(&self, w: &Rc<WatcherState>, reason: CloseReason) {
        w.terminate(reason, self.env.sim.now());
        if self.watchers.borrow_mut().remove(w) {
            let mut closed_watchers = self.closed_watchers.borrow_mut();
            closed_watchers.truncate(MAX_CLOSED_WATCHERS - 1);
            closed_watchers.push_front(w.clone());
        }
    }
}
