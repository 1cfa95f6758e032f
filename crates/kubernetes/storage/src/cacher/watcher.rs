//! A client's watch on the cache: initial events, a bounded queue, filtering and bookmarks
//! (`cache_watcher.go`).
//!
//! A bookmark is due every minute and two seconds before the deadline. It is sent only if the cache has moved past
//! the watch's start and its replayed events, through any event of the resource or a progress notification.
//!
//! Bookmarks matter to a client whose selector rarely matches. Without them, its last resourceVersion would fall
//! out of the ring buffer, and reconnecting would cost it a 410 and a full list.

use super::{CachedObject, Cacher, KeyRange, RingEvent, record_read};
use crate::env::OptionalSpan;
use crate::error::Operation;
use crate::interface::{EventType, WatchEvent, WatchOptions};
use crate::selection_predicate::SelectionPredicate;
use apimachinery::errors::ApiError;
use sim::Time;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use std::task::{Poll, Waker};
use std::time::Duration;
use trace::{Attribute, CachePart, Stage};

const BOOKMARK_PERIOD: Duration = Duration::from_secs(60);
/// Initial events are followed by a bookmark at the next tick of upstream's timer, which has this period.
const BOOKMARK_TICK: Duration = Duration::from_secs(1);
const BOOKMARK_BEFORE_DEADLINE: Duration = Duration::from_secs(2);

/// The reason that a watcher was closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CloseReason {
    /// The client disconnected.
    Client,
    /// The watch timed out.
    Deadline,
    /// The client did not keep up.
    Slow,
    /// The cache was stopped or reinitialized.
    Reinitialized,
}

pub(super) struct WatcherState {
    pub(super) id: u64,
    pub(super) key: String,
    pub(super) recursive: bool,
    pub(super) trigger: Option<(&'static str, String)>,
    /// The name that a watch of several namespaces selects.
    pub(super) name: Option<String>,
    pub(super) queue: RefCell<VecDeque<Rc<RingEvent>>>,
    pub(super) capacity: usize,
    pub(super) closed: Cell<Option<(CloseReason, Time)>>,
    pub(super) sent: Cell<u64>,
    /// The watch is for the events after this revision.
    pub(super) start: u64,
    /// The revision of the last event sent, and how many events of that revision have been sent.
    pub(super) last_sent: Cell<(u64, usize)>,
    /// The revision up to which events have been dequeued.
    pub(super) read: Cell<u64>,
    pub(super) client: (String, String),
    pub(super) predicate: SelectionPredicate,
    reader: RefCell<Option<Waker>>,
    writer: RefCell<Option<Waker>>,
}

impl WatcherState {
    fn range(&self) -> KeyRange<'_> {
        KeyRange { key: &self.key, recursive: self.recursive, from: None }
    }

    /// Returns whether the event matches the watcher's key range, name and trigger value.
    pub(super) fn is_in_scope(&self, e: &RingEvent) -> bool {
        // The previous state counts too: a watcher must learn that an object has left its scope.
        let has = |field, value: &str| {
            e.object.iter().chain(&e.previous).any(|c| c.attributes.field(field) == value)
        };
        self.range().contains(&e.key)
            && self.name.as_ref().is_none_or(|name| has("metadata.name", name))
            && self.trigger.as_ref().is_none_or(|(field, value)| has(field, value))
    }

    /// Returns whether the client will receive an event that is in scope.
    pub(super) fn selects(&self, e: &RingEvent) -> bool {
        e.object.iter().chain(&e.previous).any(|c| self.predicate.matches(&c.attributes))
    }

    fn count_sent(&self, event: &WatchEvent) {
        let (revision, count) = self.last_sent.get();
        self.last_sent.set((event.revision, if event.revision == revision { count + 1 } else { 1 }));
        self.sent.set(self.sent.get() + 1);
    }

    /// Enqueues an event. Returns false if the queue is full.
    pub(super) fn try_add(&self, e: &Rc<RingEvent>) -> bool {
        if self.closed.get().is_some() {
            return true;
        }
        if self.queue.borrow().len() >= self.capacity {
            return false;
        }
        self.queue.borrow_mut().push_back(e.clone());
        wake(&self.reader);
        true
    }

    /// Waits until the queue has space or the watcher is closed.
    pub(super) async fn wait_for_space(&self) {
        core::future::poll_fn(|cx| {
            if self.closed.get().is_some() || self.queue.borrow().len() < self.capacity {
                return Poll::Ready(());
            }
            *self.writer.borrow_mut() = Some(cx.waker().clone());
            Poll::Pending
        })
        .await;
    }

    /// Closes the watcher. The first reason is kept.
    pub(super) fn terminate(&self, reason: CloseReason, now: Time) {
        self.closed.set(self.closed.get().or(Some((reason, now))));
        wake(&self.reader);
        wake(&self.writer);
    }

    /// Waits for the next event. Returns `None` once the watcher is closed.
    async fn take(&self) -> Option<Rc<RingEvent>> {
        core::future::poll_fn(|cx| {
            if self.closed.get().is_some() {
                return Poll::Ready(None);
            }
            if let Some(e) = self.queue.borrow_mut().pop_front() {
                wake(&self.writer);
                return Poll::Ready(Some(e));
            }
            *self.reader.borrow_mut() = Some(cx.waker().clone());
            Poll::Pending
        })
        .await
    }
}

fn wake(slot: &RefCell<Option<Waker>>) {
    let waker = slot.borrow_mut().take();
    if let Some(w) = waker {
        w.wake();
    }
}

/// An open watch on the cache. Dropping it closes the watcher.
pub struct CacheWatch {
    cacher: Rc<Cacher>,
    state: Rc<WatcherState>,
    initial: VecDeque<WatchEvent>,
    /// Live events and bookmarks follow this revision. The events of one transaction share a revision.
    revision: u64,
    bookmarks: bool,
    deadline: Time,
    next_bookmark: Time,
}

impl Cacher {
    /// Starts a watch.
    ///
    /// # Errors
    /// 429 while the cache is initializing, 410 if the resourceVersion is older than the ring buffer, and 504
    /// if initial events are requested at a revision that the cache does not reach in time.
    pub async fn watch(self: &Rc<Cacher>, start: WatchOptions) -> Result<CacheWatch, ApiError> {
        // With `sendInitialEvents`, an unset resourceVersion means the latest revision, which only etcd knows
        // (`getWatchCacheResourceVersion`).
        let wanted = match (start.resource_version, start.send_initial_events) {
            (None, Some(_)) => {
                let current = self.store.current_revision(start.ctx).await;
                current.map_err(|e| self.store.api_error(e, Operation::List, ""))?.unsigned_abs()
            }
            (Some(0), Some(false)) => self.resource_version(),
            (version, _) => version.unwrap_or(0),
        };
        let initial_events = start.send_initial_events.unwrap_or(wanted == 0);
        if initial_events && wanted > 0 {
            self.wait_until_fresh(start.ctx, wanted).await?;
        }
        let span = self.env.stage(start.ctx, Stage::CacheRead).await;
        let failed = |e: &ApiError| {
            span.record(|| Attribute::WatchFailed { code: e.code, message: e.message.clone() })
        };
        if let Some(e) = self.not_ready().inspect(failed) {
            return Err(e);
        }
        let trigger = self.trigger(&start.predicate).map(|(field, value)| (field, value.to_owned()));
        let capacity = self.channel_size(trigger.is_some());
        let id = self.next_watcher.get();
        self.next_watcher.set(id + 1);
        let state = Rc::new(WatcherState {
            id,
            key: start.key.clone(),
            recursive: start.recursive,
            trigger,
            name: start.predicate.exact_match("metadata.name").filter(|_| start.recursive).map(str::to_owned),
            queue: RefCell::default(),
            capacity,
            closed: Cell::default(),
            sent: Cell::new(0),
            start: if initial_events { self.resource_version() } else { wanted },
            last_sent: Cell::default(),
            read: Cell::new(0),
            client: start.client.clone(),
            predicate: start.predicate.clone(),
            reader: RefCell::default(),
            writer: RefCell::default(),
        });
        // Nothing is awaited between reading the history and registering the watcher, so no event falls in between.
        let (initial, revision) =
            self.interval(&start, initial_events, wanted, &state).inspect_err(failed)?;
        let part = if initial_events { CachePart::Store } else { CachePart::RingBuffer };
        let returned = initial.iter().filter(|e| e.object.is_some()).count();
        let sample = initial.front().and_then(|e| e.object.as_ref());
        record_read(&span, part, revision, (returned, returned), sample);
        state.read.set(revision);
        self.watchers.borrow_mut().insert(&state);
        // Upstream counts the events before it filters them, even by namespace.
        let unfiltered = match (initial_events, start.recursive) {
            (true, true) => self.state.borrow().objects.len(),
            (true, false) => usize::from(self.state.borrow().objects.get(&start.key).is_some()),
            (false, _) => self.state.borrow().ring.after(wanted).count(),
        };
        if unfiltered > 0 {
            self.env.metrics.add("apiserver_init_events_total", self.labels(), unfiltered as f64);
        }
        let now = self.env.sim.now();
        Ok(CacheWatch {
            cacher: self.clone(),
            state,
            initial,
            revision,
            bookmarks: start.bookmarks,
            deadline: start.deadline,
            next_bookmark: match start.send_initial_events {
                Some(true) => now + BOOKMARK_TICK,
                _ => next_bookmark(now, start.deadline),
            },
        })
    }

    /// Returns the initial or replayed events, and the revision after which live events follow.
    fn interval(
        &self,
        start: &WatchOptions,
        initial_events: bool,
        wanted: u64,
        state: &WatcherState,
    ) -> Result<(VecDeque<WatchEvent>, u64), ApiError> {
        let cache = self.state.borrow();
        let mut out = VecDeque::new();
        if initial_events {
            let indexed = state.trigger.as_ref().map(|(_, value)| value.as_str());
            for (_, c) in cache.objects.range(state.range(), indexed) {
                if start.predicate.matches(&c.attributes) {
                    out.push_back(WatchEvent::initial(self.object(c)));
                }
            }
            let revision = cache.resource_version;
            // Initial events look like any other ADDED event. This bookmark marks the state as complete.
            if start.bookmarks && start.send_initial_events == Some(true) {
                out.push_back(WatchEvent::bookmark(revision, true));
            }
            return Ok((out, revision));
        }
        let oldest = cache.ring.oldest(cache.list_resource_version);
        // The client has seen `wanted` and needs everything after it. If some of that may be gone, only a new list
        // can make its state right (`GetIntervalLocked`).
        if wanted.saturating_add(1) < oldest {
            return Err(ApiError::expired(format!("too old resource version: {wanted} ({})", oldest - 1)));
        }
        for e in cache.ring.after(wanted) {
            if state.is_in_scope(e)
                && let Some(c) = self.select(e, &start.predicate)
            {
                out.push_back(c);
            }
        }
        Ok((out, wanted.max(self.latest_event())))
    }

    /// Returns the resource's indexed field and its value, if the selector requires an exact match on it.
    pub(super) fn trigger<'a>(&self, predicate: &'a SelectionPredicate) -> Option<(&'static str, &'a str)> {
        let field = self.trigger_field?;
        Some((field, predicate.exact_match(field)?))
    }

    /// Returns the capacity of a watcher's queue (`suggestedWatchChannelSize`). The ring buffer grows with the
    /// write rate, so its capacity divided by its window approximates the events per second.
    fn channel_size(&self, triggered: bool) -> usize {
        let state = self.state.borrow();
        let window = state.ring.window().as_secs().max(1);
        let size = state.ring.capacity().div_ceil(window);
        let max = match (triggered, self.trigger_field.is_some()) {
            // There is such a watcher for every node, and each gets a small share of the events.
            (true, _) => 10,
            (false, true) => 1000,
            (false, false) => 100,
        };
        size.clamp(10, max) as usize
    }

    /// Converts an event for a client, unless its selector filters it out.
    pub(super) fn select(&self, e: &RingEvent, predicate: &SelectionPredicate) -> Option<WatchEvent> {
        let kind = selected_type(e, predicate)?;
        let object = match kind {
            EventType::Deleted => {
                let mut last = (*self.object(e.previous.as_ref()?)).clone();
                // Clients resume from the last object's resourceVersion. The old one would move them backwards.
                last.set_resource_version(i64::try_from(e.revision).unwrap_or(i64::MAX));
                Rc::new(last)
            }
            _ => self.object(e.object.as_ref()?),
        };
        Some(WatchEvent {
            kind,
            object: Some(object),
            revision: e.revision,
            initial_events_end: false,
            ctx: e.ctx,
        })
    }
}

/// Returns the type with which a client sees an event. An object that starts or stops matching appears as added or
/// deleted.
///
/// This keeps the client's copy equal to a list with the same selector (`convertToWatchEvent`).
pub(super) fn selected_type(e: &RingEvent, predicate: &SelectionPredicate) -> Option<EventType> {
    let matches = |c: &Option<Rc<CachedObject>>| c.as_ref().is_some_and(|c| predicate.matches(&c.attributes));
    match (matches(&e.previous), e.kind != EventType::Deleted && matches(&e.object)) {
        (false, true) => Some(EventType::Added),
        (true, true) => Some(EventType::Modified),
        (true, false) => Some(EventType::Deleted),
        (false, false) => None,
    }
}

/// Returns when the next bookmark is due (`nextBookmarkTime`). The one just before the deadline gives the client a
/// recent resourceVersion to reconnect with.
fn next_bookmark(now: Time, deadline: Time) -> Time {
    let before = Time(deadline.0.saturating_sub(BOOKMARK_BEFORE_DEADLINE.as_nanos() as u64));
    let due = now + BOOKMARK_PERIOD;
    if before > now && before < due { before } else { due }
}

impl CacheWatch {
    /// Waits for the next event. Returns `None` at the deadline or if the watcher was terminated.
    pub async fn next(&mut self) -> Option<WatchEvent> {
        if let Some(e) = self.initial.pop_front() {
            self.state.count_sent(&e);
            return Some(e);
        }
        loop {
            let sim = self.cacher.env.sim.clone();
            let now = sim.now();
            if now >= self.deadline {
                return None;
            }
            let wake_at = if self.bookmarks { self.next_bookmark.min(self.deadline) } else { self.deadline };
            match sim.timeout(wake_at.since(now), self.state.take()).await {
                Ok(Some(e)) => {
                    // The dispatcher trails the cache, so it can deliver what the start of the watch already covered.
                    if e.revision <= self.revision {
                        continue;
                    }
                    self.state.read.set(e.revision);
                    if let Some(c) = self.cacher.select(&e, &self.state.predicate) {
                        self.state.count_sent(&c);
                        return Some(c);
                    }
                }
                Ok(None) => return None,
                Err(_) if self.bookmarks && sim.now() < self.deadline => {
                    self.next_bookmark = next_bookmark(sim.now(), self.deadline);
                    // While a slow watcher blocks the dispatcher, the cache is ahead of the queues.
                    let dispatched = self.cacher.dispatched.get();
                    let is_behind = dispatched < self.cacher.latest_event();
                    let rv = if is_behind { dispatched } else { self.cacher.resource_version() };
                    let rv = rv.max(self.state.read.get());
                    // A bookmark must not overtake a queued event: a client that resumed from it would lose that
                    // event.
                    if rv > self.revision && self.state.queue.borrow().is_empty() {
                        return Some(WatchEvent::bookmark(rv, false));
                    }
                }
                Err(_) => return None,
            }
        }
    }
}

impl Drop for CacheWatch {
    fn drop(&mut self) {
        let now = self.cacher.env.sim.now();
        self.cacher.close(
            &self.state,
            if now >= self.deadline { CloseReason::Deadline } else { CloseReason::Client },
        );
    }
}
