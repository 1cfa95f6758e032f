//! The filters that every request passes through, outermost first (`DefaultBuildHandlerChain`).

use super::impersonation::impersonate;
use super::{ApiServer, nonresource, refusal, routes};
use crate::authentication::User;
use crate::authorization::{self, Action};
use crate::endpoints::{Call, Reply, discovery, handlers, negotiation, response};
use crate::request::{Query, RequestInfo};
use apimachinery::errors::ApiError;
use futures::future::{Either, select};
use sim::{Conn, Ctx};
use std::cell::{Cell, RefCell};
use std::pin::pin;
use std::rc::Rc;
use std::time::Duration;
use storage::OptionalSpan;
use trace::{Attribute, Stage};
use wire::http::Request;

/// Upstream's filters in order, and whether each is modelled.
pub const FILTERS: &[(&str, bool)] = &[
    ("WithAuditInit", true),
    ("WithPanicRecovery", false),
    ("WithMuxAndDiscoveryComplete", false),
    ("WithRequestReceivedTimestamp", true),
    ("WithRequestInfo", true),
    ("WithLatencyTrackers", false),
    ("WithHTTPLogging", false),
    ("WithCacheControl", true),
    ("WithWaitGroup", true),
    ("WithRequestDeadline", true),
    ("WithTimeoutForNonLongRunningRequests", true),
    ("WithWarningRecorder", true),
    ("WithCORS", false),
    ("WithAuthentication", true),
    ("WithTracing", true),
    ("WithAudit", false),
    ("WithConstrainedImpersonation", true),
    ("WithPriorityAndFairness", true),
    ("WithAuthorization", true),
];

/// The filters that have no effect here, as the trace lists them.
static SKIPPED_FILTERS: std::sync::LazyLock<String> = std::sync::LazyLock::new(|| {
    FILTERS.iter().filter(|(_, modelled)| !modelled).map(|(name, _)| *name).collect::<Vec<_>>().join(", ")
});

/// Upstream's `requestTimeoutUpperBound`.
const WRITE_DEADLINE: Duration = Duration::from_secs(34);

/// Runs a request through the chain and turns any error into a response. `disconnected` ends when the client has gone.
pub(super) async fn handle(
    server: &Rc<ApiServer>,
    ctx: Ctx,
    req: Request,
    conn: &Conn,
    disconnected: impl Future<Output = ()>,
) -> Reply {
    let env = &server.deps.env;
    let started = env.sim.now();
    let span = env.stage(Some(ctx), Stage::Http).await;
    span.record_input(|| req.encode());
    let query = Query::parse(req.query());
    let info = RequestInfo::parse(&req.method, req.path(), &query);
    span.record(|| {
        Attribute::Http(Box::new(trace::RequestInfo {
            verb: info.verb.clone(),
            query: req.query().to_owned(),
            group: info.group.clone(),
            version: info.version.clone(),
            namespace: info.namespace.clone(),
            resource: info.resource.clone(),
            subresource: info.subresource.clone(),
            name: info.name.clone(),
            skipped_filters: SKIPPED_FILTERS.as_str().into(),
        }))
    });
    let http = span.inside(None);
    drop(span);

    let mut call = Call {
        deps: server.deps.clone(),
        ctx: Some(ctx),
        req,
        info,
        query,
        user: User::default(),
        warnings: RefCell::default(),
        denied: Cell::new(false),
        flow: None,
    };
    let mutating = !["get", "list", "watch"].contains(&call.info.verb.as_str());
    let long_running = call.info.long_running();
    let _active = (!long_running).then(|| server.lifecycle.begin_request());
    server.count_inflight(mutating, long_running, 1);
    let reply = match deadline(&call) {
        Err(e) => Some(Err(e)),
        // The handlers' state is large. Boxing it keeps it from being copied with each enclosing future.
        Ok(_) if long_running => Some(Box::pin(authorize_and_route(server, &mut call, conn)).await),
        Ok(limit) => {
            // A disconnect cancels the request's context, as its deadline does. What etcd has received still runs.
            let handler = Box::pin(authorize_and_route(server, &mut call, conn));
            match env.sim.timeout(limit, select(handler, pin!(disconnected))).await {
                Ok(Either::Left((reply, _))) => Some(reply),
                Ok(Either::Right(_)) => None,
                Err(_) => Some(Err(ApiError::timeout(if limit >= server.deps.flags.request_timeout {
                    "request did not complete within the allotted timeout"
                } else {
                    "request did not complete within requested timeout - context deadline exceeded"
                }))),
            }
        }
    };
    server.count_inflight(mutating, long_running, -1);
    let Some(reply) = reply else {
        http.into_iter().for_each(|http| env.sim.trace().record(http, Attribute::Disconnected));
        // Upstream counts it as a timeout. No one is left to read the response.
        server.count_request(&call, 504, env.sim.now().since(started));
        return Reply::Streamed;
    };
    let mut reply = match reply {
        Ok(reply) => reply,
        Err(e) => {
            if mutating {
                refusal::record(&call, &e);
            }
            let output = negotiation::output(&call.req, &call.query, negotiation::Content::Error, "get").ok();
            let span = env.stage(Some(ctx), Stage::Response).await;
            span.record(|| response::error_attribute(&e));
            if let Some(gap) = &e.gap {
                env.sim.not_modelled(gap);
            }
            let mut resp = response::error_response(output, &e);
            if call.denied.get() {
                resp.headers.push(("X-Content-Type-Options".into(), "nosniff".into()));
            }
            span.record_output(|| resp.body.clone());
            Reply::Complete(resp)
        }
    };
    let code = match &reply {
        Reply::Complete(r) => r.status,
        Reply::Streamed => 200,
    };
    http.into_iter().for_each(|http| env.sim.trace().record(http, Attribute::Handled(code)));
    server.count_request(&call, code, env.sim.now().since(started));
    if let Reply::Complete(resp) = &mut reply {
        response::common_headers(&call, resp);
    }
    reply
}

/// Returns the `timeout` parameter, capped by `--request-timeout` and, for writes of one object, at 34 seconds.
fn deadline(call: &Call) -> Result<Duration, ApiError> {
    let max = call.deps.flags.request_timeout;
    let mut limit = max;
    if let Some(text) = call.query.get("timeout").filter(|t| !t.is_empty())
        && !call.info.long_running()
    {
        let requested = gocompat::time::parse_std_duration(text).map_err(|_| {
            ApiError::bad_request(format!(
                "invalid timeout specified in the request URL - time: invalid duration {text:?}"
            ))
        })?;
        if !requested.is_zero() {
            limit = requested.min(max);
        }
    }
    if ["create", "update", "patch", "delete"].contains(&call.info.verb.as_str()) {
        limit = limit.min(WRITE_DEADLINE);
    }
    Ok(limit)
}

async fn authorize_and_route(server: &ApiServer, call: &mut Call, conn: &Conn) -> Result<Reply, ApiError> {
    let env = &server.deps.env;
    let span = env.stage(call.ctx, Stage::Authn).await;
    let certificate = tls::accept(conn).ok().and_then(|session| session.client);
    let identity = server.deps.authenticator.authenticate(
        &*server.deps.registries,
        &call.req,
        certificate,
        env.unix_seconds(),
    );
    let identity = identity.await.map_err(|e| {
        span.record(|| Attribute::Rejected(e.to_string()));
        ApiError::unauthorized()
    })?;
    span.record(|| Attribute::Authn {
        method: identity.by,
        user: identity.user.name.clone(),
        groups: identity.user.groups.clone(),
    });
    drop(span);
    call.user = identity.user;
    impersonate(call).await?;
    call.flow = server.flow_schemas.classify(&server.deps.registries, &call.user, &call.info);

    let span = env.stage(call.ctx, Stage::Authz).await;
    if call.req.header("impersonate-user").is_some() {
        span.record(|| Attribute::Impersonated {
            user: call.user.name.clone(),
            groups: call.user.groups.clone(),
        });
    }
    let action = Action::of(&call.info);
    let decision = server.deps.authorizer.authorize(&call.user, &action).await;
    span.record(|| Attribute::Authz { allowed: decision.allowed, reason: decision.reason.clone() });
    drop(span);
    if !decision.allowed {
        call.denied.set(true);
        return Err(authorization::forbidden(&call.user, &action, &decision.reason));
    }
    if call.info.is_resource && !routes::is_unknown_resource(call) {
        return handlers::handle(call, conn).await;
    }
    if let Some(resp) = nonresource::handle(&server.health, call).await? {
        return Ok(Reply::Complete(resp));
    }
    if let Some(resp) = discovery::handle(call)? {
        return Ok(Reply::Complete(resp));
    }
    routes::not_found(call).map(Reply::Complete)
}
