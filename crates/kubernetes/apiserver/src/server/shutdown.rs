//! Graceful shutdown, which SIGTERM starts (`GenericAPIServer.RunWithContext`).
//!
//! The server deletes its leases, stops listening, and finishes the requests that are under way. Upstream then also
//! waits up to a minute for watches to end, which is not modelled.

use super::ApiServer;
use futures::StreamExt;
use futures::channel::mpsc::{UnboundedReceiver, UnboundedSender, unbounded};
use std::cell::{Cell, RefCell};
use std::convert::Infallible;
use std::rc::Rc;

/// What a shutdown has to stop or wait for.
pub(super) struct Lifecycle {
    /// The task that accepts connections.
    pub listener: Cell<Option<sim::Task<()>>>,
    /// Each request holds a clone. `None` once the server accepts no more.
    requests: RefCell<Option<UnboundedSender<Infallible>>>,
    /// Ends when all the clones are dropped. `None` once the shutdown has begun.
    drained: Cell<Option<UnboundedReceiver<Infallible>>>,
}

impl Lifecycle {
    pub fn new() -> Lifecycle {
        let (requests, drained) = unbounded();
        Lifecycle {
            listener: Cell::new(None),
            requests: Some(requests).into(),
            drained: Some(drained).into(),
        }
    }

    pub fn accepts_requests(&self) -> bool {
        self.requests.borrow().is_some()
    }

    /// Keeps the server from exiting until the result is dropped (`WithWaitGroup`).
    pub fn begin_request(&self) -> impl Sized + use<> {
        self.requests.borrow().clone()
    }
}

impl ApiServer {
    /// Returns whether a graceful shutdown has begun.
    pub fn is_shutting_down(&self) -> bool {
        self.health.is_shutting_down.get()
    }

    /// Begins a graceful shutdown, at the end of which the process exits. A second call ends it at once.
    pub fn shut_down(self: &Rc<Self>) {
        let (server, process) = (self.clone(), &self.deps.env.process);
        let Some(mut drained) = self.lifecycle.drained.take() else { return process.stop() };
        process.spawn(async move {
            server.health.is_shutting_down.set(true);
            server.control_plane.withdraw().await;
            server.lifecycle.listener.take().inspect(|task| task.abort());
            server.lifecycle.requests.take();
            drained.next().await;
            server.deps.env.process.stop();
        });
    }
}
