//! The client's own stages of a call, for programs such as etcdctl whose requests start here.

use crate::Client;
use sim::{Ctx, Span};
use trace::{Attribute, Stage};
use wire::rpc::Status;

/// A call that has been recorded and has no response yet. Dropping it records that the client gave up.
pub struct TracedCall {
    client: Client,
    method: &'static str,
    span: Span,
}

impl Client {
    /// Returns a client that records an etcdctl stage and a response stage for each traced unary call.
    pub fn with_client_stages(&self) -> Client {
        Client { client_stages: true, ..self.clone() }
    }

    /// Records what a call to `method` can change, and its etcdctl stage. Returns `None` if client stages are off or
    /// there is no trace.
    pub async fn trace_call(
        &self,
        ctx: Option<Ctx>,
        method: &'static str,
        request: &[u8],
    ) -> Option<TracedCall> {
        let modifies = || wire::grpc::method(method).map(|m| m.modifies_with(request)).unwrap_or_default();
        self.sim().trace().record_call(ctx?.trace, modifies);
        let ctx = ctx.filter(|_| self.client_stages)?;
        let span = self.sim().stage(&ctx, Stage::Etcdctl, "etcdctl").await;
        span.record(|| Attribute::Etcdctl { method: method.into() });
        span.record_output(|| request.to_vec());
        span.pass();
        Some(TracedCall { client: self.clone(), method, span })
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
        let span = self.client.sim().stage(&self.ctx(), Stage::Response, "etcdctl").await;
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
