//! Records the client's stages of an external gRPC call, as [`etcd_client::TracedCall`] does for etcdctl.
//!
//! A trace covers a unary call, or the creation of a watch stream's first watcher. Other streams are not traced.

use super::caller::Caller;
use bytes::Bytes;
use prost::Message;
use sim::{Ctx, Span};
use trace::{Attribute, Stage};
use wire::etcdserverpb::{WatchRequest, watch_request::RequestUnion};
use wire::grpc::{self, MessageReader, Method};
use wire::rpc::Status;

/// A message that is larger is forwarded without being recorded.
const MAX_MESSAGE: u32 = 16 << 20;

pub struct CallTrace<'a> {
    caller: &'a Caller,
    state: State,
    /// Collects the first request, and then the first response.
    reader: MessageReader,
}

enum State {
    AwaitingRequest(&'static Method),
    AwaitingResponse(&'static Method, Span),
    Ended,
}

impl CallTrace<'_> {
    pub fn new<'a>(caller: &'a Caller, path: &str) -> CallTrace<'a> {
        let method = grpc::method(path).filter(|method| !method.server_streaming || method.name == "Watch");
        let state = method.map_or(State::Ended, State::AwaitingRequest);
        CallTrace { caller, state, reader: MessageReader::new(MAX_MESSAGE) }
    }

    /// Starts the trace if `data` completes the first request, and then returns the context to send it with.
    pub async fn sending(&mut self, data: &Bytes) -> Option<Ctx> {
        let State::AwaitingRequest(method) = self.state else { return None };
        self.reader.push(data.clone());
        let message = self.reader.next_message().transpose()?;
        (self.state, self.reader) = (State::Ended, MessageReader::new(MAX_MESSAGE));
        let mut message = message.ok()?;
        if method.server_streaming {
            let RequestUnion::CreateRequest(create) = WatchRequest::decode(message).ok()?.request_union?
            else {
                return None;
            };
            message = create.encode_to_vec().into();
        }
        let key = explain::request_key(method.name, message.clone()).unwrap_or_default();
        let root = self.caller.begin_trace(trace::Request::Grpc { method: method.name.to_owned(), key });
        self.caller.process.sim().trace().record_call(root.trace, || method.modifies_with(&message));
        let span = self.stage(root, Stage::Etcdctl).await;
        span.record(|| Attribute::Etcdctl { method: method.path.into() });
        span.record_output(|| message);
        span.pass();
        let ctx = span.ctx();
        self.state = State::AwaitingResponse(method, span);
        Some(ctx)
    }

    /// Collects the response. A watch's trace ends with the first, which a member sends in one frame.
    pub async fn received(&mut self, data: &Bytes) {
        let State::AwaitingResponse(method, _) = self.state else { return };
        self.reader.push(data.clone());
        if method.server_streaming {
            self.finish(Ok(())).await;
        }
    }

    /// Records the response stage.
    pub async fn finish(&mut self, status: Result<(), Status>) {
        let State::AwaitingResponse(method, call) = core::mem::replace(&mut self.state, State::Ended) else {
            return;
        };
        let span = self.stage(call.ctx(), Stage::Response).await;
        let (code, message) =
            status.err().map_or(("OK", String::new()), |s| (s.code.name(), s.message.to_string()));
        span.record(|| Attribute::EtcdResponse { method: method.path.into(), code: code.into(), message });
        if let Ok(Some(response)) = self.reader.next_message() {
            span.record_output(|| response);
        }
    }

    async fn stage(&self, parent: Ctx, stage: Stage) -> Span {
        self.caller.process.sim().stage(&parent, stage, self.caller.process.name()).await
    }
}
