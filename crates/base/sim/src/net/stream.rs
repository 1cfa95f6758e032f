//! Reliable, ordered connections.
//!
//! Each direction is a queue of frames that arrive in order, one link latency after they are sent. During a
//! partition, frames are buffered at the sender.

use super::Net;
use crate::history::Seen;
use crate::{Ctx, Process, Sim, Time, process::ProcId};
use bytes::Bytes;
use core::any::Any;
use core::cell::Cell;
use core::task::{Poll, Waker};
use core::time::Duration;
use futures::channel::oneshot;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// Timeout for connecting across a partition.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(20);

/// What one side presents to the other when a connection is established, such as its TLS configuration. The network
/// carries it without interpreting it.
pub type Credentials = Rc<dyn Any>;

/// The data of one `send` call.
#[derive(Clone, Debug)]
pub struct Frame {
    /// The payload.
    pub body: Bytes,
    /// Trace context, carried out of band.
    pub ctx: Option<Ctx>,
    /// The client's, in a frame from the client.
    attribution: Option<crate::Attribution>,
    source: Seen,
}

/// The stream was closed by either side, or its peer crashed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("connection closed")]
pub struct Closed;

/// An error from [`Net::connect`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConnectError {
    /// No process is listening on the address.
    #[error("connection refused")]
    Refused,
    /// A partition, or a held listener, outlasted the connect timeout.
    #[error("i/o timeout")]
    Timeout,
}

#[derive(Default)]
pub(super) struct Streams {
    listeners: BTreeMap<String, ListenerState>,
    /// The addresses behind each virtual address, in order of preference.
    virtual_addresses: BTreeMap<String, Vec<String>>,
    conns: BTreeMap<u64, ConnState>,
    /// Connection attempts blocked by a partition, by link.
    dialing: BTreeMap<(String, String), Vec<Waker>>,
}

struct ListenerState {
    process: Process,
    id: u64,
    credentials: Option<Credentials>,
    /// The connection attempts that wait for [`Listener::release`]. Dropping a sender resumes one.
    held: Option<Vec<oneshot::Sender<()>>>,
    backlog: VecDeque<Conn>,
    waker: Option<Waker>,
}

struct ConnState {
    /// The client endpoint, then the server endpoint.
    ends: [Endpoint; 2],
}

struct Endpoint {
    process: Process,
    recv_queue: VecDeque<Frame>,
    /// Outgoing frames blocked by a partition.
    send_queue: VecDeque<Frame>,
    /// The latest scheduled arrival of an outgoing frame, which keeps frames in order.
    not_before: Time,
    /// The peer has closed the connection.
    eof: bool,
    /// This side closed, or its process crashed.
    closed: bool,
    waker: Option<Waker>,
}

impl Endpoint {
    fn new(process: Process) -> Endpoint {
        Endpoint {
            process,
            recv_queue: VecDeque::new(),
            send_queue: VecDeque::new(),
            not_before: Time::ZERO,
            eof: false,
            closed: false,
            waker: None,
        }
    }
}

/// A listening address. Dropping it stops listening.
pub struct Listener {
    sim: Sim,
    addr: String,
    id: u64,
}

/// An endpoint of a connection. It closes when its last clone is dropped.
#[derive(Clone)]
pub struct Conn(Rc<ConnHandle>);

struct ConnHandle {
    sim: Sim,
    id: u64,
    side: usize,
    peer: Rc<str>,
    /// Those of the client, then those of the server.
    credentials: [Option<Credentials>; 2],
    /// See [`Conn::set_source`] and [`Conn::peer_source`].
    source: Cell<Seen>,
    peer_source: Cell<Seen>,
}

impl Net {
    /// Listens on `addr` (`host:port`), replacing any existing listener.
    pub fn listen(&self, process: &Process, addr: &str) -> Listener {
        let (id, addr) = (self.0.next_sequence(), self.resolve_host(addr));
        let state = ListenerState {
            process: process.clone(),
            id,
            credentials: None,
            held: None,
            backlog: VecDeque::new(),
            waker: None,
        };
        let old = self.0.0.net.borrow_mut().streams.listeners.insert(addr.clone(), state);
        drop(old);
        Listener { sim: self.0.clone(), addr, id }
    }

    /// Returns whether `addr` has a listener.
    pub fn listening(&self, addr: &str) -> bool {
        self.0.0.net.borrow().streams.listeners.contains_key(&self.resolve_host(addr))
    }

    /// Makes new connections to `addr` reach the first of `targets` that a process listens on, like a virtual IP
    /// address that fails over.
    pub fn add_virtual_address(&self, addr: &str, targets: Vec<String>) {
        self.0.0.net.borrow_mut().streams.virtual_addresses.insert(addr.to_owned(), targets);
    }

    fn resolve(&self, addr: &str) -> String {
        let streams = &self.0.0.net.borrow().streams;
        let mut targets = streams.virtual_addresses.get(addr).into_iter().flatten();
        targets.find(|target| streams.listeners.contains_key(*target)).map_or(addr, |t| t).to_owned()
    }

    /// Connects to `addr`; takes one round trip.
    pub async fn connect(&self, process: &Process, addr: &str) -> Result<Conn, ConnectError> {
        self.connect_with(process, addr, None).await
    }

    /// Like [`Net::connect`], but presents `credentials` to the server.
    pub async fn connect_with(
        &self,
        process: &Process,
        addr: &str,
        credentials: Option<Credentials>,
    ) -> Result<Conn, ConnectError> {
        let sim = &self.0;
        let deadline = sim.now() + CONNECT_TIMEOUT;
        let addr = &self.resolve(&self.resolve_host(addr));
        loop {
            let target = sim.0.net.borrow().streams.listeners.get(addr).map(|l| l.process.clone());
            let Some(server) = target else {
                sim.sleep(self.latency(process.name(), "")).await;
                return Err(ConnectError::Refused);
            };
            let (from, to) = (process.name().to_owned(), server.name().to_owned());
            if self.link(&from, &to).cut || self.link(&to, &from).cut {
                let left = deadline.since(sim.now());
                if left.is_zero() || sim.timeout(left, self.wait_until_healed(&from, &to)).await.is_err() {
                    return Err(ConnectError::Timeout);
                }
                continue;
            }
            if let Some(released) = self.wait_for_release(addr) {
                if sim.timeout(deadline.since(sim.now()), released).await.is_err() {
                    return Err(ConnectError::Timeout);
                }
                continue;
            }
            sim.sleep(self.latency(&from, &to) + self.latency(&to, &from)).await;
            let mut net = sim.0.net.borrow_mut();
            let Some(listener) = net.streams.listeners.get_mut(addr) else {
                return Err(ConnectError::Refused);
            };
            let id = sim.next_sequence();
            let credentials = [credentials, listener.credentials.clone()];
            let handle = |side, peer: &str| {
                let (credentials, (source, peer_source)) = (credentials.clone(), Default::default());
                Conn(Rc::new(ConnHandle {
                    sim: sim.clone(),
                    id,
                    side,
                    peer: peer.into(),
                    credentials,
                    source,
                    peer_source,
                }))
            };
            listener.backlog.push_back(handle(1, &from));
            let waker = listener.waker.take();
            let ends = [Endpoint::new(process.clone()), Endpoint::new(listener.process.clone())];
            net.streams.conns.insert(id, ConnState { ends });
            drop(net);
            if let Some(w) = waker {
                w.wake();
            }
            return Ok(handle(0, &to));
        }
    }

    /// Returns the traced frames that have reached a paused process and wait for it, each with the process's name.
    pub fn unread(&self) -> Vec<(Rc<str>, Ctx)> {
        let net = self.0.0.net.borrow();
        let ends = net.streams.conns.values().flat_map(|conn| &conn.ends);
        let waiting = ends.filter(|end| !end.recv_queue.is_empty() && end.process.paused()).flat_map(|end| {
            let name: Rc<str> = end.process.name().into();
            end.recv_queue.iter().filter_map(move |frame| Some((name.clone(), frame.ctx?)))
        });
        waiting.collect()
    }

    /// If the listener on `addr` is held, returns a future that ends when it is released or closed.
    fn wait_for_release(&self, addr: &str) -> Option<oneshot::Receiver<()>> {
        let mut net = self.0.0.net.borrow_mut();
        let waiting = net.streams.listeners.get_mut(addr)?.held.as_mut()?;
        waiting.retain(|sender| !sender.is_canceled());
        let (sender, receiver) = oneshot::channel();
        waiting.push(sender);
        Some(receiver)
    }

    /// Waits until neither direction between two processes is partitioned.
    async fn wait_until_healed(&self, a: &str, b: &str) {
        core::future::poll_fn(|cx| {
            let Some((from, to)) = [(a, b), (b, a)].into_iter().find(|(f, t)| self.link(f, t).cut) else {
                return Poll::Ready(());
            };
            let mut net = self.0.0.net.borrow_mut();
            net.streams.dialing.entry((from.to_owned(), to.to_owned())).or_default().push(cx.waker().clone());
            Poll::Pending
        })
        .await;
    }

    /// Sends buffered frames and resumes connection attempts after a partition heals.
    pub(super) fn release_streams(&self, from: &str, to: &str) {
        let (wakers, send_queue) = {
            let mut net = self.0.0.net.borrow_mut();
            let wakers = net.streams.dialing.remove(&(from.to_owned(), to.to_owned())).unwrap_or_default();
            let mut send_queue = Vec::new();
            for (id, conn) in &mut net.streams.conns {
                for side in 0..2 {
                    if conn.ends[side].process.name() == from && conn.ends[1 - side].process.name() == to {
                        send_queue.push((*id, side, core::mem::take(&mut conn.ends[side].send_queue)));
                    }
                }
            }
            (wakers, send_queue)
        };
        wakers.into_iter().for_each(Waker::wake);
        for (id, side, frames) in send_queue {
            for frame in frames {
                self.transmit(id, side, Some(frame));
            }
        }
    }

    /// Sends a frame (or, with `None`, the end of the stream) from `side`.
    fn transmit(&self, id: u64, side: usize, frame: Option<Frame>) {
        let (cut, latency) = {
            let net = self.0.0.net.borrow();
            let Some(c) = net.streams.conns.get(&id) else { return };
            let (from, to) = (c.ends[side].process.name(), c.ends[1 - side].process.name());
            (self.link(from, to).cut, self.latency(from, to))
        };
        let at = {
            let mut net = self.0.0.net.borrow_mut();
            let Some(c) = net.streams.conns.get_mut(&id) else { return };
            if cut && let Some(frame) = frame {
                record_unread(&self.0, &frame, &c.ends[1 - side].process);
                c.ends[side].send_queue.push_back(frame);
                return;
            }
            let end = &mut c.ends[side];
            let at = (self.0.now() + latency).max(end.not_before);
            end.not_before = at;
            at
        };
        self.0.call_at(at, move |sim| arrive(sim, id, 1 - side, frame));
    }

    pub(super) fn close_streams_of(&self, process: &Process) {
        let (closing, removed) = {
            let mut net = self.0.0.net.borrow_mut();
            let is_owner = |id: ProcId| id == process.id;
            let addrs: Vec<String> = net
                .streams
                .listeners
                .iter()
                .filter(|(_, l)| is_owner(l.process.id))
                .map(|(a, _)| a.clone())
                .collect();
            let removed: Vec<_> = addrs.iter().filter_map(|a| net.streams.listeners.remove(a)).collect();
            let mut closing = Vec::new();
            for (id, c) in &mut net.streams.conns {
                for (side, end) in c.ends.iter_mut().enumerate() {
                    if is_owner(end.process.id) && !end.closed {
                        end.closed = true;
                        closing.push((*id, side));
                    }
                }
            }
            (closing, removed)
        };
        drop(removed);
        for (id, side) in closing {
            self.transmit(id, side, None);
        }
    }
}

/// Records on the sender's span that `receiver` cannot read its frame for now.
fn record_unread(sim: &Sim, frame: &Frame, receiver: &Process) {
    if let Some(ctx) = frame.ctx {
        sim.trace().record_once(ctx, trace::Attribute::Unread(receiver.name().to_owned()));
    }
}

fn arrive(sim: &Sim, id: u64, side: usize, frame: Option<Frame>) {
    let waker = {
        let mut net = sim.0.net.borrow_mut();
        let Some(c) = net.streams.conns.get_mut(&id) else { return };
        let end = &mut c.ends[side];
        match frame {
            Some(f) if !end.closed => {
                if end.process.paused() {
                    record_unread(sim, &f, &end.process);
                }
                end.recv_queue.push_back(f);
            }
            Some(_) => return,
            None => end.eof = true,
        }
        end.waker.take()
    };
    if let Some(w) = waker {
        w.wake();
    }
}

impl Listener {
    /// Makes connection attempts wait until [`Listener::release`], like a bound port on which no server completes
    /// handshakes yet.
    pub fn hold(&self) {
        self.set_held(Some(Vec::new()));
    }

    /// Lets connection attempts proceed.
    pub fn release(&self) {
        self.set_held(None);
    }

    fn set_held(&self, mut held: Option<Vec<oneshot::Sender<()>>>) {
        let mut net = self.sim.0.net.borrow_mut();
        if let Some(state) = net.streams.listeners.get_mut(&self.addr).filter(|state| state.id == self.id) {
            core::mem::swap(&mut state.held, &mut held);
        }
    }

    /// Presents `credentials` to the clients that connect from now on.
    pub fn set_credentials(&self, credentials: Credentials) {
        let mut net = self.sim.0.net.borrow_mut();
        if let Some(listener) = net.streams.listeners.get_mut(&self.addr).filter(|l| l.id == self.id) {
            listener.credentials = Some(credentials);
        }
    }

    /// Accepts the next connection. Returns `None` once the listener is replaced or its process crashes.
    pub async fn accept(&self) -> Option<Conn> {
        core::future::poll_fn(|cx| {
            let mut net = self.sim.0.net.borrow_mut();
            match net.streams.listeners.get_mut(&self.addr) {
                Some(l) if l.id == self.id => match l.backlog.pop_front() {
                    Some(c) => Poll::Ready(Some(c)),
                    None => {
                        l.waker = Some(cx.waker().clone());
                        Poll::Pending
                    }
                },
                _ => Poll::Ready(None),
            }
        })
        .await
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let old = {
            let mut net = self.sim.0.net.borrow_mut();
            match net.streams.listeners.get(&self.addr) {
                Some(l) if l.id == self.id => net.streams.listeners.remove(&self.addr),
                _ => None,
            }
        };
        drop(old);
    }
}

impl Conn {
    /// Sends one frame. Never waits for the receiver.
    pub async fn send(&self, body: Bytes, ctx: Option<Ctx>) -> Result<(), Closed> {
        self.send_now(body, ctx)
    }

    /// Sends one frame from synchronous code.
    pub fn send_now(&self, body: Bytes, ctx: Option<Ctx>) -> Result<(), Closed> {
        let h = &self.0;
        {
            let net = h.sim.0.net.borrow();
            let end = &net.streams.conns.get(&h.id).ok_or(Closed)?.ends[h.side];
            if end.closed || end.eof {
                return Err(Closed);
            }
        }
        let attribution = (h.side == 0).then(|| h.sim.attribution());
        h.sim.net().transmit(h.id, h.side, Some(Frame { body, ctx, attribution, source: h.source.get() }));
        Ok(())
    }

    /// Receives the next frame. Returns `None` once the connection is closed and drained.
    ///
    /// On the server's side, the calling task then works with the [`crate::Attribution`] of the sender.
    pub async fn recv(&self) -> Option<Frame> {
        core::future::poll_fn(|cx| {
            let h = &self.0;
            let mut net = h.sim.0.net.borrow_mut();
            let Some(c) = net.streams.conns.get_mut(&h.id) else { return Poll::Ready(None) };
            let end = &mut c.ends[h.side];
            if let Some(mut f) = end.recv_queue.pop_front() {
                if let Some(attribution) = f.attribution.take() {
                    h.sim.0.attribution.replace(attribution);
                }
                h.peer_source.set(f.source);
                return Poll::Ready(Some(f));
            }
            if end.eof || end.closed {
                return Poll::Ready(None);
            }
            end.waker = Some(cx.waker().clone());
            Poll::Pending
        })
        .await
    }

    /// Records which history the data in the following frames comes from. Like a trace context, that is carried out
    /// of band.
    pub fn set_source(&self, source: Seen) {
        self.0.source.set(source);
    }

    /// Returns what the peer had passed to [`Conn::set_source`] when it sent the last frame that has been received.
    pub fn peer_source(&self) -> Seen {
        self.0.peer_source.get()
    }

    /// Closes the connection. The peer still receives the frames in flight.
    pub fn close(&self) {
        self.0.close();
    }

    /// Returns whether either endpoint has closed.
    pub fn is_closed(&self) -> bool {
        let net = self.0.sim.0.net.borrow();
        net.streams
            .conns
            .get(&self.0.id)
            .is_none_or(|c| c.ends[self.0.side].closed || c.ends[self.0.side].eof)
    }

    /// Returns the name of the peer process.
    pub fn peer(&self) -> &str {
        &self.0.peer
    }

    /// Returns the credentials that the client presented, if they are a `T`.
    pub fn client_credentials<T: Any>(&self) -> Option<&T> {
        self.0.credentials[0].as_deref()?.downcast_ref()
    }

    /// Returns the credentials that the listener presented, if they are a `T`.
    pub fn server_credentials<T: Any>(&self) -> Option<&T> {
        self.0.credentials[1].as_deref()?.downcast_ref()
    }

    /// Returns the simulation that the connection belongs to.
    pub fn sim(&self) -> &Sim {
        &self.0.sim
    }
}

impl ConnHandle {
    fn close(&self) {
        let waker = {
            let mut net = self.sim.0.net.borrow_mut();
            let Some(c) = net.streams.conns.get_mut(&self.id) else { return };
            let end = &mut c.ends[self.side];
            if end.closed {
                return;
            }
            end.closed = true;
            end.waker.take()
        };
        if let Some(w) = waker {
            w.wake();
        }
        self.sim.net().transmit(self.id, self.side, None);
    }
}

impl Drop for ConnHandle {
    fn drop(&mut self) {
        self.close();
        let removed = {
            let mut net = self.sim.0.net.borrow_mut();
            let both = net.streams.conns.get(&self.id).is_some_and(|c| c.ends.iter().all(|e| e.closed));
            if both { net.streams.conns.remove(&self.id) } else { None }
        };
        drop(removed);
    }
}
