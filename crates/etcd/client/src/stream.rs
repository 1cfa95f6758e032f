//! Bidirectional streaming calls.

use crate::connection::{Call, Incoming, connection_lost};
use crate::{Client, Failure, TracedCall};
use bytes::Bytes;
use core::cell::{Cell, RefCell};
use core::marker::PhantomData;
use futures::StreamExt;
use sim::Ctx;
use wire::grpc::{MessageReader, encode_message, request_headers};
use wire::rpc::Status;

pub(crate) const SNAPSHOT: &str = "/etcdserverpb.Maintenance/Snapshot";

/// An open streaming call. Dropping it cancels it at the server.
pub struct Stream<Req, Resp> {
    call: RefCell<Call>,
    messages: RefCell<MessageReader>,
    ctx: Option<Ctx>,
    last_ctx: Cell<Option<Ctx>>,
    path: &'static str,
    /// Its own trace, which ends with the first response, or with the last of a snapshot.
    traced: Cell<Option<TracedCall>>,
    /// Keeps the connections up while the stream is in use.
    client: Client,
    _types: PhantomData<fn(Req) -> Resp>,
}

impl<Req: prost::Message, Resp: prost::Message + Default> Stream<Req, Resp> {
    /// Starts a call to `path`, waiting for a connection if necessary. Upstream: `streamClientInterceptor`.
    ///
    /// Without a context, it can begin a trace, for which `request` encodes what it is going to ask.
    ///
    /// # Errors
    /// The client has a password and cannot log in.
    pub(crate) async fn open(
        client: &Client,
        ctx: Option<Ctx>,
        path: &'static str,
        request: &dyn Fn() -> Vec<u8>,
    ) -> Result<Stream<Req, Resp>, Status> {
        let refreshed = client.refresh_token(None).await;
        refreshed.inspect_err(|status| client.report(Failure::LoginForStream(status.clone())))?;
        let traced = ctx.is_none().then(|| client.trace_instantly(path, request)).flatten();
        let ctx = traced.as_ref().map(TracedCall::ctx).or(ctx);
        loop {
            let channel = client.endpoints.pick(ctx).await;
            let headers = request_headers(path, channel.authority(), None, &client.metadata());
            let Some(call) = channel.open(headers, None, ctx) else { continue };
            traced.as_ref().map_or(client, |traced| &traced.client).record_sent(&channel);
            return Ok(Stream {
                call: RefCell::new(call),
                messages: RefCell::new(MessageReader::new(client.endpoints.options.max_receive_bytes)),
                ctx,
                last_ctx: Cell::new(None),
                path,
                traced: Cell::new(traced),
                client: client.clone(),
                _types: PhantomData,
            });
        }
    }

    /// Sends a request.
    ///
    /// # Errors
    /// `Unavailable` if the connection is closed, and `ResourceExhausted` if the request is too large.
    pub fn send(&self, req: &Req) -> Result<(), Status> {
        let message = encode_message(req);
        self.client.check_size(&message)?;
        self.call.borrow().send(message, self.ctx)
    }

    /// Half-closes the stream: no more messages will be sent.
    pub fn close_send(&self) {
        self.call.borrow().close_send();
    }

    /// Receives the next message, or `None` if the call ended successfully. Only one task may wait at a time.
    pub async fn recv(&self) -> Result<Option<Resp>, Status> {
        let received = self.next_message().await;
        let continues = self.path == SNAPSHOT && matches!(received, Ok(Some(_)));
        if !continues && let Some(traced) = self.traced.take() {
            traced.finish_instantly(received.as_ref().map(|message| message.as_deref().unwrap_or_default()));
        }
        received?.map(wire::grpc::decode).transpose()
    }

    async fn next_message(&self) -> Result<Option<Bytes>, Status> {
        loop {
            if let Some(m) = self.messages.borrow_mut().next_message()? {
                return Ok(Some(m));
            }
            let next = core::future::poll_fn(|cx| self.call.borrow_mut().incoming.poll_next_unpin(cx)).await;
            match next {
                Some(Incoming::Data(data, ctx)) => {
                    self.last_ctx.set(ctx);
                    self.messages.borrow_mut().push(data);
                }
                Some(Incoming::End(status)) => {
                    self.call.borrow().ended.set(true);
                    return status.map(|()| None);
                }
                None => return Err(connection_lost()),
            }
        }
    }

    /// Returns the trace context of the last message received.
    pub fn last_ctx(&self) -> Option<Ctx> {
        self.last_ctx.get()
    }
}
