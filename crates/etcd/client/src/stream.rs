//! Bidirectional streaming calls.

use crate::connection::{Call, Incoming, connection_lost};
use crate::{Client, Failure};
use core::cell::RefCell;
use core::marker::PhantomData;
use futures::StreamExt;
use sim::Ctx;
use wire::grpc::{MessageReader, encode_message, request_headers};
use wire::rpc::Status;

/// An open streaming call. Dropping it cancels it at the server.
pub struct Stream<Req, Resp> {
    call: RefCell<Call>,
    messages: RefCell<MessageReader>,
    ctx: Option<Ctx>,
    last_ctx: core::cell::Cell<Option<Ctx>>,
    /// Keeps the connections up while the stream is in use.
    client: Client,
    _types: PhantomData<fn(Req) -> Resp>,
}

impl<Req: prost::Message, Resp: prost::Message + Default> Stream<Req, Resp> {
    /// Starts a call to `path`, waiting for a connection if necessary. Upstream: `streamClientInterceptor`.
    ///
    /// # Errors
    /// The client has a password and cannot log in.
    pub(crate) async fn open(
        client: &Client,
        ctx: Option<Ctx>,
        path: &'static str,
    ) -> Result<Stream<Req, Resp>, Status> {
        if let Some((ctx, method)) = ctx.zip(wire::grpc::method(path)) {
            client.sim().trace().record_call(ctx.trace, || method.modifies);
        }
        let refreshed = client.refresh_token(None).await;
        refreshed.inspect_err(|status| client.report(Failure::LoginForStream(status.clone())))?;
        loop {
            let channel = client.endpoints.pick().await;
            let headers = request_headers(path, channel.authority(), None, &client.metadata());
            let Some(call) = channel.open(headers, None, ctx) else { continue };
            return Ok(Stream {
                call: RefCell::new(call),
                messages: RefCell::new(MessageReader::new(client.endpoints.options.max_receive_bytes)),
                ctx,
                last_ctx: core::cell::Cell::new(None),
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
        loop {
            if let Some(m) = self.messages.borrow_mut().next_message()? {
                return wire::grpc::decode(m).map(Some);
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
