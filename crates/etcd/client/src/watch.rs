//! Raw Watch streams, and watchers that resume after a lost connection.

use crate::retry::is_transport_failure;
use crate::{Client, Stream};
use bytes::Bytes;
use core::time::Duration;
use sim::Ctx;
use wire::etcdserverpb::watch_create_request::FilterType;
use wire::etcdserverpb::watch_request::RequestUnion;
use wire::etcdserverpb::*;
use wire::mvccpb::Event;
use wire::rpc::{Code, Status, errors};

/// Maximum delay before reopening the stream (clientv3 `watch.go`).
const MAX_BACKOFF: Duration = Duration::from_millis(100);

/// A raw Watch stream, which can carry many watchers.
pub struct Watch {
    stream: Stream<WatchRequest, WatchResponse>,
}

impl Watch {
    pub(crate) async fn open(
        client: &Client,
        ctx: Option<Ctx>,
        create: &dyn Fn() -> Vec<u8>,
    ) -> Result<Watch, Status> {
        Ok(Watch { stream: Stream::open(client, ctx, "/etcdserverpb.Watch/Watch", create).await? })
    }

    /// Sends a request.
    ///
    /// # Errors
    /// `Unavailable` if the connection is closed.
    pub fn send(&self, req: WatchRequest) -> Result<(), Status> {
        self.stream.send(&req)
    }

    /// Creates a watcher on this stream.
    pub fn create(&self, req: WatchCreateRequest) -> Result<(), Status> {
        self.send(WatchRequest { request_union: Some(RequestUnion::CreateRequest(req)) })
    }

    /// Cancels a watcher on this stream.
    pub fn cancel(&self, watch_id: i64) -> Result<(), Status> {
        self.send(WatchRequest {
            request_union: Some(RequestUnion::CancelRequest(WatchCancelRequest { watch_id })),
        })
    }

    /// Requests a progress notification, which arrives as a response without events.
    pub fn request_progress(&self) -> Result<(), Status> {
        self.send(WatchRequest {
            request_union: Some(RequestUnion::ProgressRequest(WatchProgressRequest {})),
        })
    }

    /// Receives the next response. Only one task may wait at a time.
    ///
    /// # Errors
    /// The stream's final status: `Unavailable` if the connection was lost, `Canceled` if the server closed
    /// the stream normally.
    pub async fn recv(&self) -> Result<WatchResponse, Status> {
        self.stream.recv().await?.ok_or_else(|| errors::WATCH_CANCELED.status())
    }

    /// Returns the trace context of the write behind the latest events, if it is traced.
    pub fn last_ctx(&self) -> Option<Ctx> {
        self.stream.last_ctx()
    }
}

/// Options of a watch (clientv3's `With…` options).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WatchOptions {
    /// The key, or the start of the range.
    pub key: Bytes,
    /// The exclusive end of the range. Empty selects only `key`; `\0` selects all keys from `key` onwards.
    pub range_end: Bytes,
    /// The first revision to deliver, or 0 to start with the next change.
    pub start_revision: i64,
    /// Filter out put events.
    pub no_put: bool,
    /// Filter out delete events.
    pub no_delete: bool,
    /// Include the previous key-value pair in each event.
    pub prev_kv: bool,
    /// Receive periodic progress notifications.
    pub progress_notify: bool,
    /// Receive the initial `created` response. It is not repeated after reconnecting.
    pub created_notify: bool,
    /// Allow the server to fragment large responses. The client reassembles them.
    pub fragment: bool,
}

/// A watch that reconnects automatically and resumes after the last revision it received.
pub struct Watcher {
    client: Client,
    ctx: Option<Ctx>,
    options: WatchOptions,
    stream: Option<Watch>,
    next_revision: i64,
    created: bool,
    ended: bool,
    progress_wanted: bool,
    fragments: Vec<Event>,
    last_ctx: Option<Ctx>,
    backoff: Duration,
}

impl Watcher {
    pub(crate) fn new(client: Client, ctx: Option<Ctx>, options: WatchOptions) -> Watcher {
        Watcher {
            client,
            ctx,
            next_revision: options.start_revision,
            options,
            stream: None,
            created: false,
            ended: false,
            progress_wanted: false,
            fragments: Vec::new(),
            last_ctx: None,
            backoff: Duration::from_millis(1),
        }
    }

    /// Returns the request that creates or resumes the watch.
    fn create_request(&self) -> WatchCreateRequest {
        let mut filters = Vec::new();
        if self.options.no_put {
            filters.push(FilterType::NoPut as i32);
        }
        if self.options.no_delete {
            filters.push(FilterType::NoDelete as i32);
        }
        WatchCreateRequest {
            key: self.options.key.clone(),
            range_end: self.options.range_end.clone(),
            start_revision: self.next_revision,
            progress_notify: self.options.progress_notify,
            filters,
            prev_kv: self.options.prev_kv,
            watch_id: 0,
            fragment: self.options.fragment,
        }
    }

    /// Records the etcdctl stage of the watch's creation. The caller finishes it with the first response.
    pub async fn trace(&mut self) -> Option<crate::TracedCall> {
        let request = prost::Message::encode_to_vec(&self.create_request());
        let traced = self.client.trace_call(self.ctx, "/etcdserverpb.Watch/Watch", &request).await?;
        self.ctx = Some(traced.ctx());
        Some(traced)
    }

    /// Requests a progress notification, which arrives as a response without events.
    pub fn request_progress(&mut self) {
        match &self.stream {
            Some(s) => {
                let _ = s.request_progress(); // recv reports a lost connection
            }
            None => self.progress_wanted = true,
        }
    }

    /// Returns the trace context of the write behind the latest events, if it is traced.
    pub fn last_ctx(&self) -> Option<Ctx> {
        self.last_ctx
    }

    /// Receives events, a progress notification or a cancellation, or `None` once the watch has ended. A
    /// watch canceled by compaction has `compact_revision` set. This method is cancellation safe.
    ///
    /// # Errors
    /// `etcdserver: no leader`, a rejected login and any code other than `Unavailable` or `Internal` end the watch.
    pub async fn recv(&mut self) -> Option<Result<WatchResponse, Status>> {
        while !self.ended {
            if self.stream.is_none() {
                let create = || prost::Message::encode_to_vec(&self.create_request());
                match Watch::open(&self.client, self.ctx, &create).await {
                    Ok(s) => {
                        self.fragments.clear();
                        let created = s.create(self.create_request());
                        self.stream = Some(s);
                        if created.is_err() {
                            self.reconnect().await;
                            continue;
                        }
                        if core::mem::take(&mut self.progress_wanted) {
                            self.request_progress();
                        }
                    }
                    Err(status) if is_transport_failure(&status) => self.reconnect().await,
                    Err(status) => return Some(Err(self.end(status))),
                }
            }
            let Some(stream) = &self.stream else { continue };
            match stream.recv().await {
                Ok(resp) => {
                    self.last_ctx = stream.last_ctx();
                    if let Some(out) = self.handle_response(resp) {
                        return Some(Ok(out));
                    }
                }
                Err(status) => {
                    let halts = !matches!(status.code, Code::Unavailable | Code::Internal);
                    if halts || status.is(errors::NO_LEADER) {
                        return Some(Err(self.end(status)));
                    }
                    self.reconnect().await;
                }
            }
        }
        None
    }

    async fn reconnect(&mut self) {
        self.stream = None;
        let wait = self.backoff;
        self.backoff = (self.backoff + self.backoff / 4).min(MAX_BACKOFF);
        self.client.sim().sleep(wait).await;
    }

    fn end(&mut self, status: Status) -> Status {
        self.ended = true;
        self.stream = None;
        status
    }

    /// Updates the resume revision and reassembles fragments. Returns the response to deliver, if any.
    /// Upstream: `serveSubstream`.
    fn handle_response(&mut self, mut resp: WatchResponse) -> Option<WatchResponse> {
        let revision = resp.header.as_ref().map_or(0, |h| h.revision);
        if resp.created && !resp.canceled {
            self.backoff = Duration::from_millis(1);
            if self.next_revision == 0 {
                // Upstream does not add one, so a change at this revision is reported after a reconnection.
                self.next_revision = revision;
            }
            let first = !core::mem::replace(&mut self.created, true);
            return (first && self.options.created_notify).then_some(resp);
        }
        if resp.canceled {
            self.ended = true;
            self.stream = None;
            return Some(resp);
        }
        if resp.fragment {
            self.fragments.append(&mut resp.events);
            return None;
        }
        if !self.fragments.is_empty() {
            let mut all = core::mem::take(&mut self.fragments);
            all.append(&mut resp.events);
            resp.events = all;
        }
        match resp.events.last().and_then(|e| e.kv.as_ref()) {
            Some(kv) => self.next_revision = kv.mod_revision + 1,
            // Progress notification: all events up to the header's revision have been received.
            None => self.next_revision = self.next_revision.max(revision + 1),
        }
        Some(resp)
    }
}
