//! The client's own stages of a call, for programs such as etcdctl whose requests start here.

use crate::Client;
use crate::connection::Channel;
use sim::{Ctx, Span};
use std::rc::Rc;
use trace::{Attribute, Stage};
use wire::rpc::Status;

/// Begins the trace of a call, and returns its root context.
pub type BeginTrace = Rc<dyn Fn() -> Ctx>;

/// What a client records of its own.
#[derive(Clone, Default)]
pub(crate) struct Tracing {
    has_stages: bool,
    begin: Option<BeginTrace>,
    is_auxiliary: bool,
    /// The etcdctl stage of the one call that this clone of the client makes.
    call: Option<Ctx>,
}

/// A call that has been recorded and has no response yet. Dropping it records that the client gave up.
pub struct TracedCall {
    /// Makes the call, and records where it goes.
    pub(crate) client: Client,
    method: &'static str,
    span: Span,
}

impl Client {
    /// Returns a client that records an etcdctl stage and a response stage for each traced unary call.
    pub fn with_client_stages(&self) -> Client {
        self.with_tracing(|tracing| tracing.has_stages = true)
    }

    /// Like [`Client::with_client_stages`], and each call without a context gets a trace of its own from `begin`.
    /// That includes logins and streams.
    pub fn with_traces(&self, begin: BeginTrace) -> Client {
        self.with_tracing(|tracing| (tracing.has_stages, tracing.begin) = (true, Some(begin)))
    }

    /// Returns a client whose calls are recorded as only supporting their command.
    pub fn auxiliary(&self) -> Client {
        self.with_tracing(|tracing| tracing.is_auxiliary = true)
    }

    fn with_tracing(&self, change: impl FnOnce(&mut Tracing)) -> Client {
        let mut client = self.clone();
        change(&mut client.tracing);
        client
    }

    /// Returns a client that records no stages, and begins no traces.
    pub(crate) fn without_stages(&self) -> Client {
        self.with_tracing(|tracing| (tracing.has_stages, tracing.begin) = (false, None))
    }

    fn begin_trace(&self) -> Option<Ctx> {
        self.tracing.begin.as_ref().map(|begin| begin())
    }

    /// Records what a call to `method` can change, and its etcdctl stage. Returns `None` if client stages are off or
    /// there is no trace.
    pub(crate) async fn trace_call(
        &self,
        ctx: Option<Ctx>,
        method: &'static str,
        request: &[u8],
    ) -> Option<TracedCall> {
        let ctx = ctx.or_else(|| self.begin_trace())?;
        self.record_modifies(ctx, method, request);
        let ctx = self.tracing.has_stages.then_some(ctx)?;
        Some(self.pass(self.sim().stage(&ctx, Stage::Etcdctl, "etcdctl").await, method, request))
    }

    /// Like [`Client::trace_call`] without a context, for a call whose stages take no time.
    pub(crate) fn trace_instantly(
        &self,
        method: &'static str,
        request: &dyn Fn() -> Vec<u8>,
    ) -> Option<TracedCall> {
        let (ctx, request) = (self.begin_trace()?, request());
        self.record_modifies(ctx, method, &request);
        let span = self.sim().trace().stage_span(&ctx, Stage::Etcdctl, "etcdctl");
        span.record(|| Attribute::Instant);
        Some(self.pass(span, method, &request))
    }

    fn record_modifies(&self, ctx: Ctx, method: &str, request: &[u8]) {
        let modifies = || wire::grpc::method(method).map(|m| m.modifies_with(request)).unwrap_or_default();
        self.sim().trace().record_call(ctx.trace, modifies);
    }

    fn pass(&self, span: Span, method: &'static str, request: &[u8]) -> TracedCall {
        span.record(|| Attribute::Etcdctl { method: method.into() });
        span.record(|| Attribute::Endpoints(self.endpoints()));
        if self.tracing.is_auxiliary {
            span.record(|| Attribute::Auxiliary);
            self.sim().note(trace::Note::Auxiliary { trace: span.ctx().trace.0 });
        }
        span.record_output(|| request.to_vec());
        span.pass();
        TracedCall { client: self.with_tracing(|tracing| tracing.call = Some(span.ctx())), method, span }
    }

    /// Records that an attempt has been sent on `channel`, if this is the client of a [`TracedCall`].
    pub(crate) fn record_sent(&self, channel: &Channel) {
        if let Some(call) = self.tracing.call {
            self.sim().trace().record(call, Attribute::SentTo(channel.peer().to_owned()));
        }
    }
}

impl TracedCall {
    /// Returns the context to send with the request.
    pub fn ctx(&self) -> Ctx {
        self.span.ctx()
    }

    /// Records that the request has not left the client, because connecting failed with `error`.
    pub(crate) fn record_unsent(&self, error: String) {
        self.span.record(|| Attribute::Failed(error));
    }

    /// Records the response stage.
    pub async fn finish(self, result: Result<&[u8], &Status>) {
        self.respond(self.client.sim().stage(&self.ctx(), Stage::Response, "etcdctl").await, result);
    }

    /// Like [`TracedCall::finish`], after [`Client::trace_instantly`].
    pub(crate) fn finish_instantly(self, result: Result<&[u8], &Status>) {
        self.respond(self.client.sim().trace().stage_span(&self.ctx(), Stage::Response, "etcdctl"), result);
    }

    fn respond(&self, span: Span, result: Result<&[u8], &Status>) {
        let (code, message) = result.err().map_or(("OK", ""), |status| (status.code.name(), &status.message));
        span.record(|| Attribute::EtcdResponse {
            method: self.method.into(),
            code: code.into(),
            message: message.into(),
        });
        if let Ok(response) = result {
            span.record_output(|| response.to_vec());
        }
    }
}
