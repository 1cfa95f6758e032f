//! GET with `watch`: a chunked stream of events, from the watch cache or, for uncached resources, from etcd.
//!
//! Upstream: `handleWatch` in `endpoints/handlers/get.go`, and `WatchServer.HandleHTTP` in `watch.go`.

use crate::endpoints::negotiation::{self, Output, Representation};
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, Reply, response};
use crate::registry::parse_watch_version;
use crate::request::{IncludeObject, ListQuery};
use apimachinery::errors::ApiError;
use apimachinery::selector::fields::Requirement;
use futures::{FutureExt, pin_mut, select_biased};
use metrics::Labels;
use sim::Conn;
use std::time::Duration;
use storage::{MediaType, OptionalSpan, Watch, WatchOptions};
use trace::{Attribute, Stage};
use wire::http::{LAST_CHUNK, Response, chunk};

pub async fn watch(call: &Call, scope: &Scope, conn: &Conn) -> Result<Reply, ApiError> {
    if call.req.header("upgrade").is_some_and(|protocol| protocol.eq_ignore_ascii_case("websocket")) {
        return Err(ApiError::not_modelled("watches over WebSocket"));
    }
    let output = call.output(scope)?;
    let query = ListQuery::parse_watch(&call.query, call.deps.flags.feature_gates.watch_list)?;
    let mut selectors = call.selectors(scope, &query)?;
    let name = &call.info.name;
    if !name.is_empty() {
        if selectors.fields.is_empty() {
            let only = Requirement { field: "metadata.name".into(), negated: false, value: name.clone() };
            selectors.fields.requirements.push(only);
        } else if selectors.exact_match("metadata.name") != Some(name.as_str()) {
            return Err(ApiError::bad_request("fieldSelector metadata.name doesn't match requested name"));
        }
    }
    let version = parse_watch_version(&query.resource_version)?;
    let env = &call.deps.env;
    let seconds = match query.timeout_seconds.filter(|s| *s != 0) {
        Some(s) => u64::try_from(s).unwrap_or(0),
        None => {
            let min = call.deps.flags.min_request_timeout.max(1).unsigned_abs();
            min + env.rng("watch timeouts").below(min)
        }
    };
    let deadline = env.sim.now() + Duration::from_secs(seconds);
    let registry = &scope.registry;
    let (key, recursive) = registry.key_range(&call.info.namespace, &selectors);
    if let Some(e) = registry.storage.cacher.as_ref().and_then(|c| c.not_ready()) {
        return Err(e);
    }
    if output.convert == Representation::Table {
        IncludeObject::parse(&call.query)?;
    }
    negotiation::check_stream(output)?;
    env.metrics.add("apiserver_longrunning_requests", long_running_labels(call), 1.0);
    let options = WatchOptions {
        key,
        recursive,
        predicate: selectors,
        resource_version: version,
        send_initial_events: query.send_initial_events,
        bookmarks: query.allow_watch_bookmarks,
        deadline,
        client: (conn.peer().to_owned(), call.manager("")),
        ctx: call.ctx,
    };
    let started = registry.storage.watch(options).await;
    let media = match output.media {
        MediaType::Protobuf => "application/vnd.kubernetes.protobuf;stream=watch",
        _ => "application/json",
    };
    let mut head = Response::new(200).with_header("Content-Type", media);
    response::common_headers(call, &mut head);
    head.version = call.req.version;
    let span = env.stage(call.ctx, Stage::Response).await;
    let head = head.encode_chunked_head();
    span.record(|| Attribute::Response { code: 200, content_type: Some(media.into()) });
    span.record_output(|| head.clone());
    let response = span.inside(None);
    drop(span);
    let sent = conn.send(head, call.ctx).await;
    let ended = match (sent, started) {
        (Err(_), _) => Ok(None),
        (Ok(()), Err(e)) => Ok(Some(e)),
        (Ok(()), Ok(source)) => stream_events(call, scope, conn, output, source).await,
    };
    let result = match ended {
        Ok(Some(e)) => {
            let failure = Attribute::WatchFailed { code: e.code, message: e.message.clone() };
            response.into_iter().for_each(|response| env.sim.trace().record(response, failure.clone()));
            conn.send(chunk(&response::watch_error(output, &e)), call.ctx).await.map_err(|_| ())
        }
        other => other.map(drop),
    };
    env.metrics.add("apiserver_longrunning_requests", long_running_labels(call), -1.0);
    if result.is_ok() {
        let _ = conn.send(LAST_CHUNK.into(), None).await; // the client may have disconnected
    }
    Ok(Reply::Streamed)
}

fn long_running_labels(call: &Call) -> Labels {
    vec![
        ("verb", "WATCH".to_owned()),
        ("group", call.info.group.clone()),
        ("version", call.info.version.clone()),
        ("resource", call.info.resource.clone()),
    ]
}

/// Sends events until the watch ends, and returns the error that ended it. Fails if the client has disconnected.
async fn stream_events(
    call: &Call,
    scope: &Scope,
    conn: &Conn,
    output: Output,
    mut source: Watch,
) -> Result<Option<ApiError>, ()> {
    let labels = vec![
        ("group", call.info.group.clone()),
        ("version", call.info.version.clone()),
        ("resource", call.info.resource.clone()),
    ];
    let mut first = true;
    loop {
        let next = {
            let event = source.next().fuse();
            // The watch ends when the client disconnects. Further input is ignored.
            let disconnected = async { while conn.recv().await.is_some() {} }.fuse();
            pin_mut!(event, disconnected);
            select_biased! {
                e = event => e,
                () = disconnected => return Err(()),
            }
        };
        let event = match next {
            None => return Ok(None),
            Some(Err(e)) => return Ok(Some(e)),
            Some(Ok(e)) => e,
        };
        let span = call.deps.env.stage(event.ctx, Stage::Watcher).await;
        let encode = || response::watch_event(call, scope, output, &event, first);
        let body = match call.deps.events.get_or_encode(&event, &scope.gvk, output, encode) {
            Ok(body) => body,
            // Upstream only logs an event that it cannot encode, and ends the stream.
            Err(_) if output.convert == Representation::PartialMetadataList => return Ok(None),
            Err(_) if event.object.iter().any(|obj| response::check_json(output, obj).is_err()) => {
                return Ok(None);
            }
            Err(e) => return Ok(Some(e)),
        };
        first = false;
        span.record(|| Attribute::Watcher {
            event_type: response::event_name(event.kind).into(),
            client: conn.peer().to_owned(),
            watch_trace: call.ctx.map(|ctx| ctx.trace.0),
        });
        span.record_output(|| body.clone());
        let ctx = span.inside(event.ctx);
        drop(span);
        let m = &call.deps.env.metrics;
        m.observe("apiserver_watch_events_sizes", &labels, body.len() as f64);
        m.inc("apiserver_watch_events_total", &labels);
        let storage = &scope.registry.storage;
        conn.set_source(
            storage.cacher.as_ref().map_or_else(|| storage.store.client.source(), |cacher| cacher.seen()),
        );
        if conn.send(chunk(&body), ctx).await.is_err() {
            return Err(());
        }
    }
}
