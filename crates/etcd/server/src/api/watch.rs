//! The Watch service (etcd `server/etcdserver/api/v3rpc/watch.go`). Each call maps to one watch stream of the
//! store.

use super::Call;
use crate::notify::Notify;
use core::time::Duration;
use futures::FutureExt;
use sim::Ctx;
use std::rc::Rc;
use trace::{Attribute, Safeguard, Stage};
use wire::etcdserverpb::watch_request::RequestUnion;
use wire::etcdserverpb::{WatchRequest, WatchResponse};
use wire::rpc::{Status, errors};

/// Maximum number of events traced per response.
const MAX_TRACED_EVENTS: usize = 16;

/// Closes the store's watch stream when the call ends.
struct StoreStream {
    m: Rc<crate::member::Member>,
    id: mvcc::StreamId,
}

impl Drop for StoreStream {
    fn drop(&mut self) {
        self.m.watch_streams.borrow_mut().remove(&self.id);
        self.m.store.borrow_mut().close_watch_stream(self.id);
    }
}

pub(super) async fn serve(call: &mut Call) -> Result<(), Status> {
    let m = call.m.clone();
    let id = m.store.borrow_mut().new_watch_stream();
    let stream = StoreStream { m: m.clone(), id };
    let ready = Rc::new(Notify::default());
    m.watch_streams.borrow_mut().insert(id, ready.clone());
    let jitter =
        m.sim.rng(&format!("watch/{}", m.name())).below(m.config.progress_interval.as_millis() as u64 / 10);
    let interval = m.config.progress_interval + Duration::from_millis(jitter);
    let mut progress_at = m.sim.now() + interval;
    let mut seen = 0;
    let mut open = true;
    let mut watch_trace = None;
    loop {
        let responses = m.store.borrow_mut().take_watch_responses(stream.id, &m.member_header());
        for r in responses {
            let ctx = stage(call, &r, watch_trace).await;
            call.send(&r, ctx);
        }
        let next = {
            let more = ready.changed_since(seen).fuse();
            let tick = m.sim.sleep_until(progress_at).fuse();
            let listening = open;
            let request = async {
                if listening { call.next::<WatchRequest>().await } else { core::future::pending().await }
            }
            .fuse();
            futures::pin_mut!(more, tick, request);
            futures::select_biased! {
                r = request => Next::Request(r?),
                n = more => Next::Responses(n),
                () = tick => Next::Progress,
            }
        };
        match next {
            Next::Request(None) => open = false, // the server keeps sending after the client has half-closed
            Next::Request(Some((mut req, ctx))) => {
                if !m.sim.has_safeguard(Safeguard::WatchCompactionError)
                    && let Some(RequestUnion::CreateRequest(create)) = &mut req.request_union
                    && create.start_revision > 0
                {
                    create.start_revision = create.start_revision.max(m.store.borrow().compact_revision());
                }
                watch_trace = ctx.map(|ctx| ctx.trace.0);
                let span = create_stage(call, &req, ctx).await;
                if let Some(rejection) = authorize(call, &req).await {
                    let message = rejection.cancel_reason.clone();
                    span.inspect(|span| span.record(|| Attribute::WatchFailed { code: 0, message }));
                    call.send(&rejection, None);
                } else {
                    m.store.borrow_mut().watch_request(id, &req);
                    m.sync_wake.notify();
                }
            }
            Next::Responses(n) => seen = n,
            Next::Progress => {
                m.store.borrow_mut().progress_tick(id);
                progress_at = m.sim.now() + interval;
            }
        }
    }
}

enum Next {
    Request(Option<(WatchRequest, Option<Ctx>)>),
    Responses(u64),
    Progress,
}

/// Authorizes a create request. Returns the cancellation to send if access is denied.
async fn authorize(call: &Call, req: &WatchRequest) -> Option<WatchResponse> {
    let m = &call.m;
    let Some(RequestUnion::CreateRequest(r)) = &req.request_union else { return None };
    // The store rejects this, whoever the caller is.
    if r.start_revision < 0 {
        return None;
    }
    let caller = m.auth_info(&call.credentials).await;
    let key: &[u8] = if r.key.is_empty() { &[0] } else { &r.key };
    let checked = caller.and_then(|caller| m.auth.borrow().may_read(&caller, key, &r.range_end));
    checked.err().map(|s| WatchResponse {
        header: Some(m.header(0)),
        watch_id: mvcc::INVALID_WATCH_ID,
        canceled: true,
        created: true,
        cancel_reason: s.to_string(),
        ..WatchResponse::default()
    })
}

/// Enters the watch stage of a traced create request.
async fn create_stage(call: &Call, req: &WatchRequest, ctx: Option<Ctx>) -> Option<sim::Span> {
    let m = &call.m;
    let Some(RequestUnion::CreateRequest(r)) = &req.request_union else { return None };
    let span = m.sim.stage(&ctx?, Stage::EtcdWatch, m.name()).await;
    let store = m.store.borrow();
    let start_revision = if r.start_revision == 0 { store.revision() + 1 } else { r.start_revision };
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    span.record(|| Attribute::EtcdWatchCreated {
        key: text(&r.key),
        range_end: text(&r.range_end),
        start_revision,
    });
    if start_revision < store.compact_revision() {
        span.record(|| Attribute::WatchFailed { code: 0, message: errors::COMPACTED.text.into() });
    }
    Some(span)
}

/// Records the watch stage of each traced write in a response, and returns the context of the last one.
async fn stage(call: &Call, r: &WatchResponse, watch_trace: Option<u64>) -> Option<Ctx> {
    let m = &call.m;
    let mut last = None;
    let mut revision = 0;
    for e in r.events.iter().take(MAX_TRACED_EVENTS) {
        let Some(kv) = &e.kv else { continue };
        if kv.mod_revision == revision {
            continue;
        }
        revision = kv.mod_revision;
        let Some(ctx) = m.shared.revision_ctx(m.slot.position.get(), revision) else { continue };
        let span = m.sim.stage(&ctx, Stage::EtcdWatch, m.name()).await;
        span.record(|| Attribute::EtcdWatchSent { watch_id: r.watch_id, revision, watch_trace });
        span.record_output(|| prost::Message::encode_to_vec(e));
        last = Some(span.ctx());
    }
    last
}
