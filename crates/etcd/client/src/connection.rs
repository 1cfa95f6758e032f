//! Maintains one connection per endpoint and reconnects with grpc-go's exponential backoff.
//!
//! ```text
//!   connecting ──ok──▶ ready ──lost, or GOAWAY──▶ connecting (at once)
//!       │ refused, timeout, failed TLS handshake
//!       └──▶ failed, waits 1 s × 1.6ⁿ (±20 %, at most 120 s) ──▶ connecting
//! ```

use crate::{Options, http2};
use bytes::Bytes;
use core::cell::{Cell, RefCell};
use core::net::IpAddr;
use core::task::{Poll, Waker};
use core::time::Duration;
use futures::channel::mpsc;
use sim::history::Seen;
use sim::{Conn, ConnectError, Ctx, Process, Rng, Sim, Time};
use std::collections::BTreeMap;
use std::rc::{Rc, Weak};
use tls::{ClientConfig, DialError, HandshakeError};
use wire::grpc::{Frame, Headers, header, trailers_status};
use wire::rpc::{Code, Status};

/// Initial reconnect delay (grpc-go `backoff.DefaultConfig`).
const BASE_DELAY: Duration = Duration::from_secs(1);
const MAX_DELAY: Duration = Duration::from_secs(120);

enum State {
    Connecting,
    Ready(Rc<Channel>),
    /// The error, and the time of the next attempt.
    Failed(String, Time),
}

/// The state of a client's connection to one endpoint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Connection {
    /// It leads to this process, which gets its share of the calls whether or not it can serve them.
    Open(String),
    /// The next attempt to connect is at this time.
    Pending(Time),
}

struct Endpoint {
    addr: String,
    state: State,
}

/// A client's endpoints and their connections, balanced round-robin.
pub(crate) struct Endpoints {
    pub(crate) sim: Sim,
    pub(crate) rng: Rng,
    pub(crate) options: Options,
    list: RefCell<Vec<Endpoint>>,
    next: Cell<usize>,
    waiting: RefCell<Vec<Waker>>,
    /// See [`crate::Client::source`].
    pub(crate) source: Rc<Cell<Seen>>,
}

/// Extracts `host:port` from an endpoint, which may be a URL or only `:port`.
pub(crate) fn address(endpoint: &str) -> String {
    let rest = endpoint.split_once("://").map_or(endpoint, |(_, rest)| rest);
    match rest.split('/').next().unwrap_or(rest) {
        port if port.starts_with(':') => format!("localhost{port}"),
        address => address.to_owned(),
    }
}

/// Lets the scheme of the first endpoint decide whether all connections use TLS (clientv3 `credentialsForEndpoint`).
fn transport_security(endpoints: &[String], tls: Option<ClientConfig>) -> Option<ClientConfig> {
    match endpoints.first().and_then(|endpoint| endpoint.split_once("://")) {
        Some(("http", _)) => None,
        Some(("https", _)) => Some(tls.unwrap_or_default()),
        _ => tls,
    }
}

/// Formats a failed connection attempt as grpc-go does.
fn dial_error(sim: &Sim, addr: &str, error: &DialError) -> String {
    let description = match error {
        DialError::Connect(error) => {
            let resolved = sim.net().resolve_host(addr);
            let host = resolved.rsplit_once(':').map_or(resolved.as_str(), |(host, _)| host);
            let reason = match error {
                ConnectError::Refused if host.trim_matches(['[', ']']).parse::<IpAddr>().is_err() => {
                    format!(": lookup {host} on 127.0.0.53:53: no such host")
                }
                ConnectError::Refused => format!(" {resolved}: connect: connection refused"),
                ConnectError::Timeout => format!(" {resolved}: i/o timeout"),
            };
            format!("transport: Error while dialing: dial tcp{reason}")
        }
        DialError::Handshake(e) if *e == HandshakeError::PlaintextClient || e.client_rejected().is_some() => {
            format!("error reading server preface: {e}")
        }
        DialError::Handshake(e) => format!("transport: authentication handshake failed: {e}"),
    };
    format!("connection error: desc = {description:?}")
}

impl Endpoints {
    pub(crate) fn new(
        sim: &Sim,
        process: &Process,
        endpoints: Vec<String>,
        mut options: Options,
    ) -> Rc<Endpoints> {
        options.tls = transport_security(&endpoints, options.tls);
        let rng = sim.rng(&format!("etcd-client/{}", process.name()));
        let list: Vec<Endpoint> =
            endpoints.iter().map(|e| Endpoint { addr: address(e), state: State::Connecting }).collect();
        // grpc-go's round-robin picker starts at a random index.
        let start = rng.below(list.len() as u64) as usize;
        let this = Rc::new(Endpoints {
            sim: sim.clone(),
            rng,
            options,
            list: RefCell::new(list),
            next: Cell::new(start),
            waiting: RefCell::default(),
            source: Rc::default(),
        });
        for index in 0..this.list.borrow().len() {
            process.spawn(keep_connected(Rc::downgrade(&this), sim.clone(), process.clone(), index));
        }
        this
    }

    pub(crate) fn addresses(&self) -> Vec<String> {
        self.list.borrow().iter().map(|e| e.addr.clone()).collect()
    }

    pub(crate) fn len(&self) -> usize {
        self.list.borrow().len()
    }

    /// Returns grpc-go's message for a failed connection attempt, or `None` if any endpoint is connected.
    pub(crate) fn error(&self) -> Option<String> {
        let list = self.list.borrow();
        if list.iter().any(|e| matches!(e.state, State::Ready(_))) {
            return None;
        }
        list.iter().rev().find_map(|e| match &e.state {
            State::Failed(text, _) => Some(text.clone()),
            _ => None,
        })
    }

    pub(crate) fn connections(&self) -> Vec<Connection> {
        let describe = |endpoint: &Endpoint| match &endpoint.state {
            State::Connecting => Connection::Pending(self.sim.now()),
            State::Ready(channel) => Connection::Open(channel.peer().to_owned()),
            State::Failed(_, retry) => Connection::Pending(*retry),
        };
        self.list.borrow().iter().map(describe).collect()
    }

    fn set(&self, index: usize, state: State) {
        let old = core::mem::replace(&mut self.list.borrow_mut()[index].state, state);
        drop(old);
        let waiting = core::mem::take(&mut *self.waiting.borrow_mut());
        waiting.into_iter().for_each(Waker::wake);
    }

    /// Returns the next ready connection, waiting for one if necessary (gRPC's wait-for-ready, which clientv3
    /// enables). The wait is recorded on the span of `ctx`, unless it is only for a first attempt to connect.
    pub(crate) async fn pick(&self, ctx: Option<Ctx>) -> Rc<Channel> {
        core::future::poll_fn(|cx| {
            let list = self.list.borrow();
            for step in 0..list.len() {
                let i = (self.next.get() + step) % list.len();
                if let State::Ready(ch) = &list[i].state
                    && !ch.conn.is_closed()
                {
                    self.next.set((i + 1) % list.len());
                    return Poll::Ready(ch.clone());
                }
            }
            if let Some(ctx) = ctx.filter(|_| list.iter().any(|e| matches!(e.state, State::Failed(..)))) {
                self.sim.trace().record_once(ctx, trace::Attribute::Unconnected);
            }
            self.waiting.borrow_mut().push(cx.waker().clone());
            Poll::Pending
        })
        .await
    }
}

impl Drop for Endpoints {
    fn drop(&mut self) {
        for e in self.list.get_mut() {
            if let State::Ready(ch) = &e.state {
                ch.conn.close();
            }
        }
    }
}

async fn keep_connected(endpoints: Weak<Endpoints>, sim: Sim, process: Process, index: usize) {
    let mut failures = 0u32;
    loop {
        let target = |e: Rc<Endpoints>| (e.list.borrow()[index].addr.clone(), e.options.tls.clone());
        let Some((addr, tls)) = endpoints.upgrade().map(target) else { return };
        let attempt = tls::dial(&process, &addr, tls.as_ref()).await;
        let Some(this) = endpoints.upgrade() else { return };
        match attempt {
            Ok(conn) => {
                failures = 0;
                let ch = Rc::new(Channel::new(conn, addr));
                this.set(index, State::Ready(ch.clone()));
                let source = this.source.clone();
                drop(this);
                ch.read(&source).await;
                if ch.is_draining.get() {
                    process.spawn(async move { ch.read(&source).await });
                }
                let Some(this) = endpoints.upgrade() else { return };
                this.set(index, State::Connecting);
            }
            Err(e) => {
                let text = dial_error(&sim, &addr, &e);
                if let Some(callback) = &this.options.on_dial_error {
                    callback(&addr, &text);
                }
                let mut delay = BASE_DELAY;
                for _ in 0..failures {
                    delay = (delay * 8 / 5).min(MAX_DELAY);
                }
                failures = (failures + 1).min(32);
                let jitter = this.rng.below(401) as u32; // 0.8 to 1.2
                let delay = delay * (800 + jitter) / 1000;
                this.set(index, State::Failed(text, sim.now() + delay));
                drop(this);
                sim.sleep(delay).await;
            }
        }
    }
}

pub(crate) enum Incoming {
    /// A chunk of response data and its trace context.
    Data(Bytes, Option<Ctx>),
    /// The final status.
    End(Result<(), Status>),
}

/// A connection and the calls multiplexed over it.
pub(crate) struct Channel {
    conn: Conn,
    addr: String,
    next_stream: Cell<u32>,
    calls: RefCell<BTreeMap<u32, mpsc::UnboundedSender<Incoming>>>,
    /// Whether the server has sent GOAWAY. The connection then gets no new calls, and closes after the last.
    is_draining: Cell<bool>,
}

/// One HTTP/2 stream. Dropping it before the response ends cancels the call on the server.
pub(crate) struct Call {
    channel: Rc<Channel>,
    stream: u32,
    pub(crate) incoming: mpsc::UnboundedReceiver<Incoming>,
    pub(crate) ended: Cell<bool>,
    half_closed: Cell<bool>,
}

impl Channel {
    fn new(conn: Conn, addr: String) -> Channel {
        Channel {
            conn,
            addr,
            next_stream: Cell::new(1),
            calls: RefCell::default(),
            is_draining: Cell::default(),
        }
    }

    /// Forgets a call that has ended.
    fn forget(&self, stream: u32) {
        self.calls.borrow_mut().remove(&stream);
        self.close_if_drained();
    }

    fn close_if_drained(&self) {
        if self.is_draining.get() && self.calls.borrow().is_empty() {
            self.conn.close();
        }
    }

    pub(crate) fn authority(&self) -> &str {
        &self.addr
    }

    /// Returns the process at the other end.
    pub(crate) fn peer(&self) -> &str {
        self.conn.peer()
    }

    /// Starts a call by sending its headers and, for a unary call, its `message`. Returns `None`, having sent
    /// nothing, if the connection is closed.
    pub(crate) fn open(
        self: &Rc<Self>,
        headers: Headers,
        message: Option<Bytes>,
        ctx: Option<Ctx>,
    ) -> Option<Call> {
        let stream = self.next_stream.get();
        let mut frames = vec![Frame::Headers { stream, headers, end_stream: false }];
        let unary = message.is_some();
        if let Some(m) = message {
            frames.extend(Frame::data(stream, m, true));
        }
        self.conn.send_now(http2::join(&frames), ctx).ok()?;
        self.next_stream.set(stream + 2);
        let (tx, incoming) = mpsc::unbounded();
        self.calls.borrow_mut().insert(stream, tx);
        Some(Call {
            channel: self.clone(),
            stream,
            incoming,
            ended: Cell::new(false),
            half_closed: Cell::new(unary),
        })
    }

    /// Dispatches incoming frames to their calls until the connection closes, or begins to drain.
    async fn read(&self, source: &Cell<Seen>) {
        let was_draining = self.is_draining.get();
        while let Some(frame) = self.conn.recv().await {
            source.set(self.conn.peer_source());
            let ctx = frame.ctx;
            let Ok(frames) = http2::split(frame.body) else { break };
            for f in frames {
                self.dispatch(f, ctx);
            }
            if self.is_draining.get() != was_draining {
                return;
            }
        }
        self.conn.close();
        let calls = core::mem::take(&mut *self.calls.borrow_mut());
        for tx in calls.into_values() {
            let lost = connection_lost();
            let _ = tx.unbounded_send(Incoming::End(Err(lost))); // the caller may have given up
        }
    }

    fn dispatch(&self, frame: Frame, ctx: Option<Ctx>) {
        let stream = frame.stream();
        let event = match frame {
            Frame::GoAway => {
                self.is_draining.set(true);
                return self.close_if_drained();
            }
            Frame::Data { data, .. } => Incoming::Data(data, ctx),
            Frame::Reset { code, .. } => Incoming::End(Err(Status::new(
                Code::Internal,
                format!("stream terminated by RST_STREAM with error code: {code}"),
            ))),
            Frame::Headers { headers, end_stream, .. } => match trailers_status(&headers) {
                Some(status) => Incoming::End(status),
                None if !end_stream && header(&headers, ":status") == Some("200") => return,
                None => Incoming::End(Err(Status::new(
                    Code::Internal,
                    "server closed the stream without sending trailers",
                ))),
            },
        };
        let ends = matches!(event, Incoming::End(_));
        if let Some(tx) = self.calls.borrow().get(&stream) {
            let _ = tx.unbounded_send(event); // the caller may have given up
        }
        if ends {
            self.forget(stream);
        }
    }
}

impl Call {
    pub(crate) fn send(&self, message: Bytes, ctx: Option<Ctx>) -> Result<(), Status> {
        let frames = Frame::data(self.stream, message, false);
        self.channel.conn.send_now(http2::join(&frames), ctx).map_err(|_| connection_lost())
    }

    /// Half-closes the stream: no more messages will be sent.
    pub(crate) fn close_send(&self) {
        if !self.half_closed.replace(true) {
            let end = Frame::Data { stream: self.stream, data: Bytes::new(), end_stream: true };
            let _ = self.channel.conn.send_now(end.encode(), None); // recv reports a lost connection
        }
    }
}

impl Drop for Call {
    fn drop(&mut self) {
        if !self.ended.get() {
            let _ = self.channel.conn.send_now(Frame::cancel(self.stream).encode(), None); // best effort
        }
        self.channel.forget(self.stream);
    }
}

/// Returns the status that grpc-go reports when the connection closes during a call.
pub(crate) fn connection_lost() -> Status {
    Status::new(Code::Unavailable, "error reading from server: EOF")
}
