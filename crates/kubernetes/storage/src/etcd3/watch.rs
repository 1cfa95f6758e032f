//! Watches etcd and decodes its events (`storage/etcd3/watcher.go`).

use super::decode::Reader;
use super::{ObjectState, Store};
use crate::env::OptionalSpan;
use crate::error::{StorageError, etcd_error_message};
use crate::interface::EventType;
use crate::object::Object;
use apimachinery::errors::ApiError;
use bytes::Bytes;
use etcd_client::Watcher;
use sim::Ctx;
use std::collections::VecDeque;
use std::ops::ControlFlow;
use std::rc::Rc;
use trace::{Attribute, Stage};
use wire::mvccpb::Event;
use wire::mvccpb::event::EventType as Kind;
use wire::prefix_end;

/// A decoded etcd event, before selectors are applied.
#[derive(Clone, Debug)]
pub struct RawEvent {
    /// The event type.
    pub kind: EventType,
    /// The new object. For a deletion, its last state with the revision of the deletion.
    pub object: Option<Rc<Object>>,
    /// The serialized object, unencrypted.
    pub data: Bytes,
    /// The size of the new value in etcd, in bytes; 0 for a deletion.
    pub stored_size: usize,
    /// The object before the event. That of a modification is read only on request.
    pub previous: Option<Rc<Object>>,
    /// The revision of the change.
    pub revision: i64,
    /// The trace of the write that caused the event.
    pub ctx: Option<Ctx>,
}

/// A message from an etcd watch.
pub enum Received {
    /// An event to pass to [`Store::decode_event`], with the trace of the write that caused it.
    Event(Box<Event>, Option<Ctx>),
    /// A progress notification: all events up to this revision have been received.
    Progress(i64),
}

/// An open watch on a prefix or a key.
pub struct RawWatch {
    store: Rc<Store>,
    watcher: Watcher,
    pending: VecDeque<Event>,
    ctx: Option<Ctx>,
}

impl Store {
    /// Watches `key` (a prefix if `recursive`) for changes after `revision`. `progress` enables etcd's
    /// periodic progress notifications, which arrive as bookmarks.
    pub fn watch_raw(
        self: &Rc<Store>,
        key: &str,
        recursive: bool,
        revision: i64,
        progress: bool,
    ) -> RawWatch {
        let etcd_key = self.etcd_key(key);
        let options = etcd_client::WatchOptions {
            range_end: if recursive { prefix_end(etcd_key.as_bytes()) } else { Bytes::new() },
            key: etcd_key.into_bytes().into(),
            start_revision: revision.saturating_add(1),
            prev_kv: true,
            progress_notify: progress,
            ..etcd_client::WatchOptions::default()
        };
        RawWatch {
            store: self.clone(),
            watcher: self.client.require_leader().watcher(None, options),
            pending: VecDeque::new(),
            ctx: None,
        }
    }
}

impl RawWatch {
    /// Requests a progress notification from etcd.
    pub fn request_progress(&mut self) {
        self.watcher.request_progress();
    }

    /// Waits for the next event, in revision order. This method is cancellation safe.
    ///
    /// # Errors
    /// Any error ends the watch: 410 if its revision was compacted, otherwise 500.
    pub async fn next(&mut self) -> Result<Received, ApiError> {
        loop {
            if let Some(e) = self.pending.pop_front() {
                self.store
                    .env
                    .metrics
                    .inc("apiserver_storage_events_received_total", &self.store.metric_labels);
                return Ok(Received::Event(Box::new(e), self.ctx));
            }
            let resp = match self.watcher.recv().await {
                Some(Ok(r)) => r,
                Some(Err(s)) => return Err(self.store.watch_failed(&etcd_error_message(&s))),
                None => return Err(ApiError::internal("etcdserver: watch canceled")),
            };
            if resp.canceled {
                if resp.compact_revision != 0 {
                    let text = format!("watch chan error: {}", wire::rpc::errors::COMPACTED.text);
                    self.store.env.klog('W', "watcher.go:421", &text);
                    return Err(ApiError::expired("The resourceVersion for the provided watch is too old."));
                }
                return Err(self.store.watch_failed(&resp.cancel_reason));
            }
            self.ctx = self.watcher.last_ctx();
            if resp.events.is_empty() {
                return Ok(Received::Progress(resp.header.map_or(0, |h| h.revision)));
            }
            self.pending.extend(resp.events);
        }
    }
}

impl Store {
    /// Decrypts and decodes the new value of an event, or the last value of a deleted key.
    ///
    /// # Errors
    /// 500 if a value is missing or unreadable, which ends the watch.
    pub async fn decode_event(&self, ctx: Option<Ctx>, e: Event) -> Result<RawEvent, ApiError> {
        self.prepare_objects(ctx, e, false).await
    }

    /// Like [`Store::decode_event`]. A watch that `has_selector` also needs the value before a modification
    /// (`prepareObjs`).
    pub(super) async fn prepare_objects(
        &self,
        ctx: Option<Ctx>,
        e: Event,
        has_selector: bool,
    ) -> Result<RawEvent, ApiError> {
        let Some(kv) = e.kv else {
            return Err(ApiError::internal("etcd event received with no key"));
        };
        let etcd_key = String::from_utf8_lossy(&kv.key).into_owned();
        let key = etcd_key.strip_prefix(&self.path_prefix).unwrap_or(&etcd_key).to_owned();
        let (revision, stored_size) = (kv.mod_revision, kv.value.len());
        let span = self.env.stage(ctx, Stage::EtcdWatch).await;
        span.record(|| Attribute::EtcdWatchReceived { revision, key });
        drop(span);
        let deleted = e.r#type == Kind::Delete as i32;
        let created = !deleted && kv.create_revision == revision;
        if !created && e.prev_kv.is_none() {
            let kind = if deleted { "DELETE" } else { "PUT" };
            return Err(self.watch_failed(&format!(
                "etcd event received with PrevKv=nil (key={etcd_key:?}, modRevision={revision}, type={kind})"
            )));
        }
        let prev_kv = e.prev_kv.filter(|_| deleted || has_selector && !created);
        let kvs: Vec<_> = [(!deleted).then_some(kv), prev_kv].into_iter().flatten().collect();
        let (mut current, mut previous) = (ObjectState::absent(), ObjectState::absent());
        let keep = |kv: &wire::mvccpb::KeyValue, state| {
            *(if kv.mod_revision == revision { &mut current } else { &mut previous }) = state;
            ControlFlow::Continue(())
        };
        self.read_values(ctx, Reader::Watch, &kvs, keep).await.map_err(|(_, error)| match error {
            StorageError::Untransformable(_) if deleted => self.corrupt_deletion(&error),
            _ => self.unreadable_event(&error),
        })?;
        let ObjectState { object, data, .. } = if deleted {
            let last = previous.object.as_ref().map(|p| {
                let mut last = (**p).clone();
                last.set_resource_version(revision);
                Rc::new(last)
            });
            ObjectState { object: last, ..previous.clone() }
        } else {
            current
        };
        let kind = match (deleted, created) {
            (true, _) => EventType::Deleted,
            (_, true) => EventType::Added,
            _ => EventType::Modified,
        };
        let previous = previous.object;
        Ok(RawEvent { kind, object, data, stored_size, previous, revision, ctx })
    }
}
