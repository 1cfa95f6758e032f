//! The filters that every request passes through, outermost first (`DefaultBuildHandlerChain`).

use super::impersonation::impersonate;
use super::{ApiServer, nonresource, routes};
use crate::authentication::service_account::{account_lives, expired, held_token};
use crate::authentication::{Authenticated, User};
use crate::authorization::{self, Ask};
use crate::endpoints::{Answer, Call, discovery, handlers, negotiation, response};
use crate::request::{Query, RequestInfo};
use apimachinery::errors::ApiError;

use kube_client::transport::CERTIFICATE_SUBJECT;
use sim::{Conn, Ctx};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::time::Duration;
use storage::OptionalSpan;
use trace::{Attribute, AuthMethod, Stage};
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
    ("WithWaitGroup", false),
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

/// Runs a request through the chain and turns any error into a response.
pub(super) async fn handle(server: &Rc<ApiServer>, ctx: Ctx, req: Request, conn: &Conn) -> Answer {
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
    drop(span);

    let mut call = Call {
        deps: server.deps.clone(),
        ctx: Some(ctx),
        req,
        info,
        query,
        user: User::default(),
        warnings: RefCell::default(),
        refused: Cell::new(false),
        flow: None,
    };
    let mutating = !["get", "list", "watch"].contains(&call.info.verb.as_str());
    let long = call.info.long_running();
    server.count_inflight(mutating, long, 1);
    let answer = match deadline(&call) {
        Err(e) => Err(e),
        Ok(_) if long => inner(server, &mut call, conn).await,
        Ok(limit) => {
            let result = env.sim.timeout(limit, inner(server, &mut call, conn)).await;
            result.unwrap_or_else(|_| {
                Err(ApiError::timeout(if limit >= server.deps.flags.request_timeout {
                    "request did not complete within the allotted timeout"
                } else {
                    "request did not complete within requested timeout - context deadline exceeded"
                }))
            })
        }
    };
    server.count_inflight(mutating, long, -1);
    let mut answer = match answer {
        Ok(answer) => answer,
        Err(e) => {
            let output = negotiation::output(&call.req, &call.query, false, "get").ok();
            let span = env.stage(Some(ctx), Stage::Response).await;
            span.record(|| Attribute::ErrorResponse {
                code: e.code,
                reason: e.reason.into(),
                message: e.message.clone(),
            });
            let mut resp = response::error_response(output, &e);
            if call.refused.get() {
                resp.headers.push(("X-Content-Type-Options".into(), "nosniff".into()));
            }
            span.record_output(|| resp.body.clone());
            Answer::Whole(resp)
        }
    };
    let code = match &answer {
        Answer::Whole(r) => r.status,
        Answer::Streamed => 200,
    };
    server.count_request(&call, code, env.sim.now().since(started));
    if let Answer::Whole(resp) = &mut answer {
        response::common_headers(&call, resp);
    }
    answer
}

/// Returns the `timeout` parameter, capped by `--request-timeout` and, for writes, at 34 seconds.
fn deadline(call: &Call) -> Result<Duration, ApiError> {
    let most = call.deps.flags.request_timeout;
    let mut limit = most;
    if let Some(text) = call.query.get("timeout").filter(|t| !t.is_empty())
        && !call.info.long_running()
    {
        let asked = gocompat::time::parse_std_duration(text).map_err(|_| {
            ApiError::bad_request(format!(
                "invalid timeout specified in the request URL - time: invalid duration {text:?}"
            ))
        })?;
        if !asked.is_zero() {
            limit = asked.min(most);
        }
    }
    if ["create", "update", "patch", "delete", "deletecollection"].contains(&call.info.verb.as_str()) {
        limit = limit.min(WRITE_DEADLINE);
    }
    Ok(limit)
}

async fn inner(server: &ApiServer, call: &mut Call, conn: &Conn) -> Result<Answer, ApiError> {
    let env = &server.deps.env;
    let span = env.stage(call.ctx, Stage::Authn).await;
    let who = match server.deps.authenticator.authenticate(&call.req) {
        Ok(w) => w,
        Err(e) => match held_token(&*server.deps.registries, &call.req).await {
            Some(user) => Authenticated { user, by: AuthMethod::BearerToken },
            None => {
                span.record(|| Attribute::Rejected(e.message.clone()));
                return Err(e);
            }
        },
    };
    if who.by == AuthMethod::BearerToken
        && !server.deps.authenticator.remembered(&call.req, env.unix_seconds())
    {
        if expired(&call.req, env.unix_seconds()) || !account_lives(&*server.deps.registries, &who.user).await
        {
            span.record(|| Attribute::Rejected("the token has expired, or its account is gone".into()));
            return Err(ApiError::unauthorized());
        }
        server.deps.authenticator.remember(&call.req, env.unix_seconds());
    }
    span.record(|| Attribute::Authn {
        method: who.by,
        user: who.user.name.clone(),
        groups: who.user.groups.clone(),
        subject_header: CERTIFICATE_SUBJECT.into(),
    });
    drop(span);
    call.user = who.user;
    impersonate(call).await?;
    call.flow = server.flow_schemas.classify(&server.deps.registries, &call.user, &call.info);

    let span = env.stage(call.ctx, Stage::Authz).await;
    let ask = Ask::of(&call.info);
    let decision = server.deps.authorizer.authorize(&call.user, &ask).await;
    span.record(|| Attribute::Authz { allowed: decision.allowed, reason: decision.reason.clone() });
    drop(span);
    if !decision.allowed {
        call.refused.set(true);
        return Err(authorization::forbidden(&call.user, &ask, &decision.reason));
    }
    if call.info.is_resource && !routes::nobody_serves(call) {
        return handlers::handle(call, conn).await;
    }
    if let Some(resp) = nonresource::handle(&server.health, call)? {
        return Ok(Answer::Whole(resp));
    }
    if let Some(resp) = discovery::handle(call)? {
        return Ok(Answer::Whole(resp));
    }
    routes::not_found(call).map(Answer::Whole)
}
