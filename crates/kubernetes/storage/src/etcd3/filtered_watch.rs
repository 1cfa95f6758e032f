//! A client's watch on a resource that has no watch cache: each client gets its own etcd watch.
//!
//! Upstream: `watchChan` in `storage/etcd3/watcher.go`.

use super::{RawWatch, Received, Store};
use crate::error::StorageError;
use crate::interface::{EventType, WatchEvent, WatchOptions};
use crate::object::Object;
use apimachinery::errors::ApiError;
use std::collections::VecDeque;
use std::rc::Rc;

/// An etcd watch with initial events, selectors and a deadline.
pub struct FilteredWatch {
    store: Rc<Store>,
    /// The etcd watch, or the error at which the initial events stopped.
    watch: Result<RawWatch, ApiError>,
    initial: VecDeque<WatchEvent>,
    options: WatchOptions,
}

impl Store {
    /// Starts a client's watch, first listing the existing objects if it requests initial events.
    pub async fn watch(self: &Rc<Store>, options: WatchOptions) -> Result<FilteredWatch, StorageError> {
        let version = options.resource_version.unwrap_or(0);
        let mut initial = VecDeque::new();
        let revision = if options.send_initial_events.unwrap_or(version == 0) {
            let mut select = |object: Rc<Object>, _| {
                if self.matches(&options.predicate, &object) {
                    initial.push_back(WatchEvent::initial(object));
                }
            };
            let read = self.initial_events(options.ctx, &options.key, options.recursive, &mut select).await;
            let revision = match read {
                Ok(revision) => revision,
                Err(e) => return Ok(FilteredWatch { store: self.clone(), watch: Err(e), initial, options }),
            };
            if version > revision.unsigned_abs() {
                return Err(ApiError::too_large_resource_version(version, revision.unsigned_abs(), 1).into());
            }
            if options.bookmarks && options.send_initial_events == Some(true) {
                initial.push_back(WatchEvent::bookmark(revision.unsigned_abs(), true));
            }
            revision
        } else if version == 0 {
            self.current_revision(options.ctx).await?
        } else {
            i64::try_from(version).unwrap_or(i64::MAX)
        };
        let watch = Ok(self.watch_raw(&options.key, options.recursive, revision, false));
        Ok(FilteredWatch { store: self.clone(), watch, initial, options })
    }
}

impl FilteredWatch {
    pub(crate) async fn next(&mut self) -> Option<Result<WatchEvent, ApiError>> {
        if let Some(e) = self.initial.pop_front() {
            return Some(Ok(e));
        }
        let watch = match &mut self.watch {
            Ok(watch) => watch,
            Err(e) => return Some(Err(e.clone())),
        };
        let (sim, has_selector) = (&self.store.env.sim, !self.options.predicate.is_empty());
        loop {
            let left = self.options.deadline.since(sim.now());
            let e = match sim.timeout(left, watch.next()).await {
                Ok(Ok(Received::Progress(_))) => continue,
                Ok(Ok(Received::Event(event, ctx))) => {
                    match self.store.prepare_objects(ctx, *event, has_selector).await {
                        Ok(e) => e,
                        Err(e) => return Some(Err(e)),
                    }
                }
                Ok(Err(e)) => return Some(Err(e)),
                Err(_) => return None,
            };
            let matches = |o: &Option<Rc<Object>>| {
                o.as_ref().is_some_and(|o| self.store.matches(&self.options.predicate, o))
            };
            let now = e.kind != EventType::Deleted && matches(&e.object);
            let before = if has_selector { matches(&e.previous) } else { e.kind != EventType::Added };
            let revision = e.revision.unsigned_abs();
            let (kind, object) = match (before, now) {
                (false, true) => (EventType::Added, e.object),
                (true, true) => (EventType::Modified, e.object),
                (true, false) => {
                    let last = e.previous.map(|p| {
                        let mut last = (*p).clone();
                        last.set_resource_version(e.revision);
                        Rc::new(last)
                    });
                    (EventType::Deleted, last)
                }
                (false, false) => continue,
            };
            return Some(Ok(WatchEvent { kind, object, revision, initial_events_end: false, ctx: e.ctx }));
        }
    }
}
