//! The reflector: fills the cache from a RangeStream, then keeps it current with a watch. After an error it closes
//! all watchers and starts over a second later. An internal error, such as an unreadable event or a member without a
//! leader, is retried first, while the cache continues to serve its outdated objects.
//!
//! Upstream: `Cacher.startCaching`, which runs client-go's `Reflector` on `lister_watcher.go`.

use super::{Cacher, Objects, PROGRESS_PERIOD, RingEvent};
use crate::continue_token;
use crate::env::OptionalSpan;
use crate::error::{Operation, StorageError};
use crate::etcd3::{RangeOptions, RawEvent, RawWatch, ReadAt, Received};
use crate::object::Object;
use apimachinery::errors::{ApiError, StatusReason};
use futures::channel::mpsc;
use futures::{FutureExt, SinkExt, StreamExt, select_biased};
use sim::Time;
use std::rc::Rc;
use std::time::Duration;
use trace::{Attribute, Stage};

pub(super) type Incoming = Rc<RingEvent>;

const PAGE_SIZE: i64 = 10_000;

/// How long an internal error is retried (`MaxInternalErrorRetryDuration`).
const MAX_RETRY_DURATION: Duration = Duration::from_secs(30);

/// After this long without an error, the next one is the first again.
const RESET_PERIOD: Duration = Duration::from_secs(60);

/// The times of the first and the last of a series of internal errors (`cache.RetryWithDeadline`).
#[derive(Default)]
struct Retries(Option<(Time, Time)>);

impl Retries {
    /// Notes an error, and reports whether to watch again.
    fn allows(&mut self, now: Time) -> bool {
        let first =
            self.0.filter(|(_, last)| now.since(*last) < RESET_PERIOD).map_or(now, |(first, _)| first);
        self.0 = Some((first, now));
        now.since(first) < MAX_RETRY_DURATION
    }
}

pub(super) async fn run(
    cacher: Rc<Cacher>,
    mut incoming: mpsc::Sender<Incoming>,
    mut progress: mpsc::UnboundedReceiver<()>,
) {
    while !cacher.stopped.get() {
        let last_error = match list_and_replace(&cacher).await {
            Ok(mut watch) => {
                process_events(&cacher, &mut watch, &mut incoming, &mut progress).await;
                None
            }
            Err(text) => {
                let line = format!(
                    "cacher ({}): unexpected ListAndWatch error: {text}; reinitializing...",
                    cacher.name()
                );
                cacher.env.klog('E', "cacher.go:506", &line);
                cacher.env.metrics.inc("apiserver_watch_cache_initialization_errors_total", cacher.labels());
                Some(text)
            }
        };
        cacher.state.borrow_mut().last_error = last_error.unwrap_or_default();
        if cacher.stopped.get() {
            return;
        }
        {
            let mut state = cacher.state.borrow_mut();
            if state.ready {
                state.ready = false;
                state.since = cacher.env.sim.now();
            }
        }
        // The next list yields the new state but not the events that led to it. A watcher that stayed open would
        // miss them without knowing (`terminateAllWatchers`).
        cacher.terminate_all();
        cacher.env.sim.sleep(Duration::from_secs(1)).await;
    }
}

fn insert(
    cacher: &Cacher,
    objects: &mut Objects,
    obj: &Rc<Object>,
    stored_size: usize,
) -> Result<(), String> {
    let key = (cacher.key)(obj)
        .map_err(|e| format!("unable to sync list result: couldn't compute key: {}", e.message))?;
    objects.replace(&key.into(), Some(&cacher.cached(obj, cacher.encode(obj), stored_size)));
    Ok(())
}

/// Reads all objects under `root`, and returns them with their revision. As upstream's reflector does, it takes the
/// initial events of a watch, and lists only if that fails.
async fn read_all(cacher: &Cacher, root: &str) -> Result<(Objects, i64), String> {
    if cacher.watch_list {
        let mut objects = Objects::new(cacher.trigger_field);
        let mut is_complete = true;
        let mut keep =
            |obj, stored_size| is_complete &= insert(cacher, &mut objects, &obj, stored_size).is_ok();
        let read = cacher.store.initial_events(None, root, true, &mut keep).await;
        if let (Ok(revision), true) = (read, is_complete) {
            return Ok((objects, revision));
        }
    }
    let store = &cacher.store;
    let full = store.etcd_key(root);
    let mut objects = Objects::new(cacher.trigger_field);
    let mut options = RangeOptions { limit: PAGE_SIZE, ..RangeOptions::all(root, true) };
    loop {
        let page = store.get_list(None, &options).await.map_err(|e| {
            let text = match e {
                e @ StorageError::TransformKey { .. } => e.to_string(),
                e => e.interpret(Operation::List, &store.group, &store.resource, "").message,
            };
            format!("failed to list <unspecified>: {text}")
        })?;
        for (obj, stored_size) in page.items.iter().zip(&page.stored_sizes) {
            insert(cacher, &mut objects, obj, *stored_size)?;
        }
        if page.continue_token.is_empty() {
            return Ok((objects, page.revision));
        }
        let token = continue_token::decode(&page.continue_token, &full).map_err(|e| e.to_string())?;
        // Pages from different revisions would add up to a state that never existed.
        options.at = ReadAt::Exact(page.revision.unsigned_abs());
        options.from = Some(token);
    }
}

/// Replaces the cache's contents with all objects at one revision, and starts a watch from there.
async fn list_and_replace(cacher: &Rc<Cacher>) -> Result<RawWatch, String> {
    let (store, start) = (&cacher.store, cacher.env.sim.now());
    let root = format!("{}/", store.resource_prefix);
    let (objects, revision) = read_all(cacher, &root).await?;
    let watch = store.watch_raw(&root, true, revision, true);
    {
        let mut state = cacher.state.borrow_mut();
        state.objects = objects;
        // There may be a gap between the old events and this list, so no watch may resume from them
        // (`watchCache.Replace`).
        state.ring.reset();
        state.compact_revision = 0;
        state.undecodable_revision = 0;
        state.list_resource_version = revision.unsigned_abs();
        state.resource_version = revision.unsigned_abs();
        state.seen = store.client.source().up_to(revision);
        state.ready = true;
        state.since = cacher.env.sim.now();
        state.last_error.clear();
        cacher.env.metrics.set("watch_cache_capacity", cacher.labels(), state.ring.capacity() as f64);
    }
    cacher.env.metrics.inc("apiserver_watch_cache_initializations_total", cacher.labels());
    let elapsed = cacher.env.sim.now().since(start);
    let duration = "apiserver_watch_cache_initialization_duration_seconds";
    cacher.env.metrics.observe_duration(duration, cacher.labels(), elapsed);
    cacher.advance_resource_version(revision.unsigned_abs());
    Ok(watch)
}

/// Applies watch events until the watch fails, and requests progress notifications for waiting reads.
async fn process_events(
    cacher: &Rc<Cacher>,
    watch: &mut RawWatch,
    incoming: &mut mpsc::Sender<Incoming>,
    progress: &mut mpsc::UnboundedReceiver<()>,
) {
    let sim = cacher.env.sim.clone();
    // After an idle period this is in the past, so the next progress request is sent immediately.
    let mut due = sim.now() + PROGRESS_PERIOD;
    let mut retries = Retries::default();
    loop {
        if cacher.stopped.get() {
            return;
        }
        enum Next {
            Received(Result<Received, ApiError>),
            RequestProgress,
        }
        let next = {
            let waiting = cacher.has_waiters();
            let tick = async {
                // Stay idle until a read starts waiting.
                if !waiting && progress.next().await.is_none() {
                    futures::future::pending::<()>().await;
                }
                sim.sleep_until(due).await;
            };
            let event = watch.next().fuse();
            let tick = tick.fuse();
            futures::pin_mut!(event, tick);
            select_biased! {
                e = event => Next::Received(e),
                () = tick => Next::RequestProgress,
            }
        };
        match next {
            Next::RequestProgress => {
                // The request is repeated because etcd ignores it while the watch is still catching up.
                if cacher.has_waiters() {
                    due = sim.now() + PROGRESS_PERIOD;
                    watch.request_progress();
                }
            }
            Next::Received(Ok(Received::Progress(revision))) => {
                cacher.env.metrics.inc("etcd_bookmark_total", cacher.labels());
                cacher.env.metrics.inc("apiserver_watch_cache_events_dispatched_total", cacher.labels());
                cacher.advance_resource_version(revision.unsigned_abs());
            }
            Next::Received(Ok(Received::Event(event, ctx))) => {
                let revision = event.kv.as_ref().map_or(0, |kv| kv.mod_revision);
                let event = match cacher.store.decode_event(ctx, *event).await {
                    Ok(event) => add_event(cacher, &event).await,
                    // A watch cannot resume in the middle of a transaction's events.
                    Err(error)
                        if error.reason != StatusReason::StorageReadError
                            && revision.unsigned_abs() > cacher.resource_version()
                            && retries.allows(sim.now()) =>
                    {
                        cacher.state.borrow_mut().undecodable_revision = revision.unsigned_abs();
                        *watch = watch_again(cacher, revision - 1).await;
                        continue;
                    }
                    Err(_) => return,
                };
                // Upstream's reflector follows each event with a bookmark for its revision, which is counted too.
                cacher.env.metrics.inc("apiserver_watch_cache_events_dispatched_total", cacher.labels());
                if let Some(event) = event
                    && incoming.send(event).await.is_err()
                {
                    return;
                }
            }
            Next::Received(Err(error)) if error.code == 500 && retries.allows(sim.now()) => {
                *watch = watch_again(cacher, cacher.resource_version() as i64).await;
            }
            Next::Received(Err(_)) => return,
        }
    }
}

/// Watches for the events after `revision`. Upstream does so at once, which would stop virtual time.
async fn watch_again(cacher: &Cacher, revision: i64) -> RawWatch {
    cacher.env.sim.sleep(Duration::from_secs(1)).await;
    cacher.store.watch_raw(&format!("{}/", cacher.store.resource_prefix), true, revision, true)
}

/// Runs the reflector and watch cache stages of an event. An object whose metadata implies no key is skipped.
async fn add_event(cacher: &Cacher, e: &RawEvent) -> Option<Incoming> {
    let span = cacher.env.stage(e.ctx, Stage::Reflector).await;
    span.record(|| Attribute::Reflector { resource_prefix: cacher.store.resource_prefix.clone() });
    if let Some(object) = &e.object {
        span.record_output_object(object);
    }
    drop(span);
    let Some(key) = e.object.as_deref().and_then(|object| (cacher.key)(object).ok()) else {
        cacher.advance_resource_version(e.revision.unsigned_abs());
        return None;
    };
    let span = cacher.env.stage(e.ctx, Stage::WatchCache).await;
    let event = cacher.apply(key.into(), e);
    span.record(|| {
        let watchers = cacher.watchers.borrow();
        let receivers =
            watchers.in_scope(&event, cacher.trigger_field).iter().filter(|w| w.selects(&event)).count();
        Attribute::WatchCache { resource_version: event.revision, watchers: watchers.len(), receivers }
    });
    Some(event)
}
