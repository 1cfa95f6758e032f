//! Graceful shutdown, which SIGTERM and SIGINT start.
//!
//! ```text
//!   signal ─▶ drain ─────────────────────▶ hand over ───────────────────▶ commit the backend, exit
//!             refuse new connections,      only a leader: transfer to
//!             let open calls finish        the longest-connected voter
//! ```
//!
//! Each of the two phases lasts at most the request timeout, seven seconds by default. A watch never finishes, so a
//! member with a watcher drains for all of that time. It takes part in Raft until it exits.
//!
//! Upstream: `Etcd.Close` in `server/embed/etcd.go`, and `EtcdServer.Stop`.

use super::Member;
use crate::notify::Notify;
use core::cell::{Cell, RefCell};
use indexmap::IndexMap;
use sim::Conn;
use std::rc::Rc;
use trace::{ClusterEventKind, Shutdown};
use wire::grpc::Frame;
use wire::rpc::{Status, errors};

/// A signal that etcd handles by shutting down gracefully.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShutdownSignal {
    /// SIGINT, which Ctrl-C sends.
    Interrupt,
    /// SIGTERM, which `kill` and the kubelet send.
    Terminate,
}

impl ShutdownSignal {
    /// Returns the signal with this number on Linux, or `None` if etcd has no handler for it.
    pub fn from_number(number: i32) -> Option<ShutdownSignal> {
        match number {
            2 => Some(ShutdownSignal::Interrupt),
            15 => Some(ShutdownSignal::Terminate),
            _ => None,
        }
    }
}

/// The open connections to a member's client port.
#[derive(Default)]
pub(crate) struct ClientConnections {
    next_id: Cell<u64>,
    /// Each connection, and whether it has turned out to be HTTP/1.1.
    open: RefCell<IndexMap<u64, (Conn, bool)>>,
    closed: Notify,
}

impl ClientConnections {
    /// Records a new connection, and returns its ID.
    pub(crate) fn add(&self, conn: &Conn) -> u64 {
        let id = self.next_id.replace(self.next_id.get() + 1);
        self.open.borrow_mut().insert(id, (conn.clone(), false));
        id
    }

    /// Records that a connection speaks HTTP/1.1, which has no GOAWAY frame.
    pub(crate) fn set_http1(&self, id: u64) {
        if let Some((_, is_http1)) = self.open.borrow_mut().get_mut(&id) {
            *is_http1 = true;
        }
    }

    /// Forgets a connection that has ended.
    pub(crate) fn remove(&self, id: u64) {
        self.open.borrow_mut().swap_remove(&id);
        self.closed.notify();
    }
}

impl Member {
    /// Shuts the member down and ends its process. Does nothing if that has already begun.
    pub(crate) async fn shut_down(self: Rc<Self>, signal: ShutdownSignal) {
        if self.slot.shutdown.get().is_some() {
            return;
        }
        let signal = if signal == ShutdownSignal::Interrupt { "interrupt" } else { "terminated" };
        self.slot.log("info", "received signal; shutting down", vec![("signal", signal.to_owned())]);
        self.sim.trace().record_cluster_event(self.name(), ClusterEventKind::ShuttingDown, "");
        let fields = vec![("name", self.config.name.clone()), ("data-dir", self.config.data_dir.clone())];
        self.slot.log("info", "closing etcd server", fields.clone());
        self.drain().await;
        let successor = self.hand_over().await.unwrap_or_else(|error| {
            let fields = vec![self.id_field(), ("error", error.to_owned())];
            self.slot.log("warn", "leadership transfer failed", fields);
            None
        });
        self.slot.log("info", "closed etcd server", fields);
        self.slot.stop();
        self.slot.shutdown.set(Some(Shutdown::Finished { successor }));
    }

    /// Closes the client ports, and waits for the clients to finish their calls and disconnect (`stopServers`).
    async fn drain(&self) {
        self.slot.shutdown.set(Some(Shutdown::Draining));
        self.draining.notify();
        let ClientConnections { open, closed, .. } = &self.clients;
        for (conn, _) in open.borrow().values().filter(|(_, is_http1)| !is_http1) {
            let _ = conn.send_now(Frame::GoAway.encode(), None); // the client may have gone
        }
        let finished = closed.until(|| open.borrow().is_empty());
        if self.sim.timeout(self.config.request_timeout(), finished).await.is_err() {
            open.take().values().for_each(|(conn, _)| conn.close());
        }
    }

    /// Transfers the leadership, if this member has it and is not the only voter, and returns the new leader's ID
    /// (`TryTransferLeadershipOnShutdown`).
    async fn hand_over(&self) -> Result<Option<u64>, &'static str> {
        let (leader, voters) = (self.raft.lead.get(), self.conf_state.borrow().voters.clone());
        let fields = vec![self.id_field(), ("current-leader-member-id", format!("{leader:x}"))];
        if leader != self.id {
            self.slot.log("info", "skipped leadership transfer; local server is not leader", fields);
            return Ok(None);
        }
        if voters.len() < 2 {
            self.slot.log("info", "skipped leadership transfer for single voting member cluster", fields);
            return Ok(None);
        }
        self.check_peers();
        let connected = |id: &u64| Some((self.peers.borrow().get(id)?.active_since?, *id));
        let (_, to) = voters.iter().filter_map(connected).min().ok_or("etcdserver: unhealthy cluster")?;
        self.slot.shutdown.set(Some(Shutdown::HandingOver { to }));
        match self.sim.timeout(self.config.request_timeout(), self.move_leader(to)).await {
            Ok(Ok(())) => Ok(Some(to)),
            Ok(Err(_)) => Err("etcdserver: bad leader transferee"),
            Err(_) => Err("etcdserver: request timed out, leader transfer took too long"),
        }
    }

    /// Transfers the leadership to the member `to`, and waits until that one leads (`MoveLeader`). If the transfer
    /// fails, only the caller's deadline ends the wait.
    ///
    /// # Errors
    /// `to` is not a voter.
    pub(crate) async fn move_leader(&self, to: u64) -> Result<(), Status> {
        if self.membership.borrow().members.get(&to).is_none_or(|member| member.is_learner) {
            return Err(errors::BAD_LEADER_TRANSFEREE.into());
        }
        let log = |text, old, new| {
            let fields = vec![self.id_field(), (old, format!("{:x}", self.id)), (new, format!("{to:x}"))];
            self.slot.log("info", text, fields);
        };
        log("leadership transfer starting", "current-leader-member-id", "transferee-member-id");
        self.node.borrow_mut().transfer_leader(to);
        self.raft.wake.notify();
        while self.raft.lead.get() != to {
            self.sim.sleep(self.config.heartbeat).await;
        }
        log("leadership transfer finished", "old-leader-member-id", "new-leader-member-id");
        Ok(())
    }

    fn id_field(&self) -> (&'static str, String) {
        ("local-member-id", format!("{:x}", self.id))
    }
}
