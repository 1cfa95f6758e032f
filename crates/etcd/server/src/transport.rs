//! Connects a member to its peers by their peer URLs (etcd `server/etcdserver/api/rafthttp`).
//!
//! ```text
//!   m1 ── GET /raft/stream/message/ID, X-Etcd-Cluster-ID, X-Raft-To ──▶ m2
//!      ◀─ 200 │ 410 the member was removed │ 412 another cluster or member
//! ```
//!
//! Each member dials every other member and keeps the connection open. Raft messages flow while a stream that
//! either side opened is open. They travel as packets beside it, so that they can be lost, held and reordered.

use crate::ExitReason;
use crate::certificates::is_https;
use crate::config::host_port;
use crate::member::{Member, Slot};
use crate::membership::MemberInfo;
use bytes::Bytes;
use core::time::Duration;
use sim::{Conn, ConnectError, Ctx, Net, Task, Time};
use std::collections::BTreeMap;
use std::rc::Rc;
use tls::{DialError, HandshakeError};
use wire::http::{Limits, Parser, Request, Response};

/// The peer endpoint that opens a stream. The ID of the dialing member follows.
pub(crate) const STREAM: &str = "/raft/stream/message/";
/// The header with the cluster ID in hexadecimal.
pub(crate) const CLUSTER_ID: &str = "X-Etcd-Cluster-ID";
/// Idle time after which a peer connection counts as lost (etcd `ConnReadTimeout`).
pub(crate) const READ_TIMEOUT: Duration = Duration::from_secs(5);
/// Pause before a peer is dialed again.
const DIAL_INTERVAL: Duration = Duration::from_millis(100);
/// Additional pause after a peer has rejected a stream or the TLS handshake has failed, which both sides log.
const REJECTION_PAUSE: Duration = Duration::from_secs(1);

/// The state of the connection to a peer.
#[derive(Default)]
pub(crate) struct PeerState {
    pub active_since: Option<Time>,
    cut_since: Option<Time>,
    /// The streams in both directions.
    streams: Vec<Conn>,
    /// The URLs that are being dialed, and the task that dials them.
    dialer: Option<(Vec<String>, Task<()>)>,
}

impl PeerState {
    /// Returns the name of the peer's process while a stream is open.
    fn process(&self) -> Option<&str> {
        self.streams.iter().rev().find(|stream| !stream.is_closed()).map(Conn::peer)
    }
}

/// Returns the network address of a URL. A wildcard host is reached at the loopback address.
pub(crate) fn address(net: &Net, url: &str) -> String {
    match host_port(url).rsplit_once(':') {
        Some(("0.0.0.0" | "[::]", port)) => format!("127.0.0.1:{port}"),
        _ => net.resolve_host(host_port(url)),
    }
}

/// A failed request to a peer. The messages are Go's.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum PeerError {
    #[error("dial tcp {0}: connect: {1}")]
    Connect(String, ConnectError),
    #[error(transparent)]
    Handshake(HandshakeError),
    #[error("EOF")]
    Closed,
    #[error("malformed HTTP response")]
    Malformed,
    #[error("context deadline exceeded")]
    Timeout,
}

/// Connects to a peer URL, with the member's peer certificate if the URL uses https.
async fn dial(slot: &Slot, url: &str) -> Result<Conn, PeerError> {
    let address = address(&slot.process.sim().net(), url);
    let result = if is_https(url) {
        let security = slot.outgoing.borrow().peer.clone();
        tls::dial(&slot.process, host_port(url), Some(&security)).await
    } else {
        tls::dial(&slot.process, &address, None).await
    };
    result.map_err(|error| match error {
        DialError::Connect(error) => PeerError::Connect(address, error),
        DialError::Handshake(error) => PeerError::Handshake(error),
    })
}

/// Sends a request to a peer URL on a new connection, and returns the connection and the response.
pub(crate) async fn round_trip(
    slot: &Slot,
    url: &str,
    request: Request,
) -> Result<(Conn, Response), PeerError> {
    let conn = dial(slot, url).await?;
    conn.send(request.with_header("Host", host_port(url)).encode(), None)
        .await
        .map_err(|_| PeerError::Closed)?;
    let mut parser = Parser::responses(Limits::default());
    let mut partial = None;
    loop {
        match parser.next_response(&mut partial) {
            Ok(Some(response)) => return Ok((conn, response)),
            Ok(None) => parser.push(&conn.recv().await.ok_or(PeerError::Closed)?.body),
            Err(_) => return Err(PeerError::Malformed),
        }
    }
}

/// Keeps a stream to the member `id` open, trying its URLs in turn.
async fn dial_loop(m: Rc<Member>, id: u64, urls: Vec<String>) {
    let mut last_error = String::new();
    for url in urls.iter().cycle() {
        let request = Request::new("GET", format!("{STREAM}{:x}", m.id))
            .with_header(CLUSTER_ID, format!("{:x}", m.cluster_id))
            .with_header("X-Raft-To", format!("{id:x}"));
        let peer = ("remote-peer-id", format!("{id:x}"));
        match round_trip(&m.slot, url, request).await {
            Ok((conn, response)) if response.status == 200 => {
                last_error.clear();
                m.add_stream(id, conn.clone());
                while conn.recv().await.is_some() {}
            }
            Ok((_, response)) if response.status == 410 => return m.stop_later(ExitReason::Removed),
            Ok((_, response)) => {
                let error = String::from_utf8_lossy(&response.body).trim_end().to_owned();
                let text = format!("request sent was ignored by remote peer due to {error}");
                m.slot.log("warn", text, vec![peer, ("error", error)]);
                m.sim.sleep(REJECTION_PAUSE).await;
            }
            Err(error) => {
                let text = error.to_string();
                if text != last_error {
                    last_error = text.clone();
                    m.slot.log("warn", "prober detected unhealthy status", vec![peer, ("error", text)]);
                }
                if matches!(error, PeerError::Handshake(_)) {
                    m.sim.sleep(REJECTION_PAUSE).await;
                }
            }
        }
        m.sim.sleep(DIAL_INTERVAL).await;
    }
}

impl Member {
    /// Returns the members by ID. Until the log has been applied, they include those of the initial cluster.
    pub(crate) fn known_members(&self) -> BTreeMap<u64, MemberInfo> {
        let (membership, mut known) = (self.membership.borrow(), BTreeMap::new());
        for info in self.initial_members.iter().filter(|info| !membership.removed.contains(&info.id)) {
            // `--initial-cluster` has only names and peer URLs.
            let (id, name, peer_urls) = (info.id, info.name.clone(), info.peer_urls.clone());
            known.insert(id, MemberInfo { id, name, peer_urls, ..MemberInfo::default() });
        }
        known.extend(membership.members.clone());
        known
    }

    /// Returns the ID and the peer URLs of each other [known member](Member::known_members), ordered by ID.
    pub(crate) fn peer_urls(&self) -> Vec<(u64, Vec<String>)> {
        let others = self.known_members().into_iter().filter(|(id, _)| *id != self.id);
        others.map(|(id, info)| (id, info.peer_urls)).collect()
    }

    /// Dials new members and changed URLs, and disconnects removed members.
    pub(crate) fn update_peers(self: &Rc<Self>) {
        let mut peers = self.peers.borrow_mut();
        for id in &self.membership.borrow().removed {
            let Some(state) = peers.remove(id) else { continue };
            state.streams.iter().for_each(Conn::close);
            state.dialer.inspect(|(_, task)| task.abort());
        }
        for (id, urls) in self.peer_urls() {
            let state = peers.entry(id).or_default();
            if state.dialer.as_ref().is_none_or(|(dialed, _)| *dialed != urls) {
                let task = self.process.spawn(dial_loop(self.clone(), id, urls.clone()));
                state.dialer.replace((urls, task)).inspect(|(_, old)| old.abort());
            }
        }
    }

    /// Accepts a request for [`STREAM`] on `conn`, or returns the status and text of the rejection.
    pub(crate) fn accept_stream(&self, request: &Request, conn: &Conn) -> Result<(), (u16, &'static str)> {
        let hex = |text: Option<&str>| u64::from_str_radix(text?, 16).ok();
        let from = hex(request.path().strip_prefix(STREAM)).ok_or((404, "invalid from"))?;
        if hex(request.header(CLUSTER_ID)) != Some(self.cluster_id) {
            let fields = vec![
                ("local-member-cluster-id", format!("{:x}", self.cluster_id)),
                ("remote-peer-cluster-id", request.header(CLUSTER_ID).unwrap_or_default().to_owned()),
            ];
            self.slot.log("warn", "request cluster ID mismatch", fields);
            return Err((412, "cluster ID mismatch"));
        }
        if self.membership.borrow().removed.contains(&from) {
            return Err((410, "removed member"));
        }
        if hex(request.header("X-Raft-To")) != Some(self.id) {
            return Err((412, "to field mismatch"));
        }
        self.add_stream(from, conn.clone());
        Ok(())
    }

    fn add_stream(&self, id: u64, conn: Conn) {
        let mut peers = self.peers.borrow_mut();
        let state = peers.entry(id).or_default();
        state.streams.retain(|stream| !stream.is_closed());
        state.streams.push(conn);
        state.active_since.get_or_insert(self.sim.now());
    }

    /// Sends an encoded Raft message. Returns false if the member `to` is unreachable.
    pub(crate) fn send_packet(&self, to: u64, kind: &'static str, body: Bytes, ctx: Option<Ctx>) -> bool {
        let net = self.sim.net();
        if let Some(process) = self.peers.borrow().get(&to).and_then(PeerState::process) {
            net.send(self.name(), process, kind, body, ctx);
            return true;
        }
        // A packet that cannot arrive is still sent, so that the message log shows it as lost.
        if let Some(slot) = self.shared.slot_of(self.cluster_id, to)
            && (!slot.process.alive() || net.link(self.name(), slot.process.name()).cut)
        {
            net.send(self.name(), slot.process.name(), kind, body, ctx);
        }
        false
    }

    /// Updates peer connectivity. A peer is active if a stream is open and its link has not been cut for longer
    /// than the read timeout.
    pub(crate) fn check_peers(&self) {
        let (now, net) = (self.sim.now(), self.sim.net());
        for state in self.peers.borrow_mut().values_mut() {
            let is_cut = |peer| net.link(self.name(), peer).cut || net.link(peer, self.name()).cut;
            let cut = state.process().map(is_cut);
            state.cut_since = if cut == Some(true) { state.cut_since.or(Some(now)) } else { None };
            let lost = state.cut_since.is_some_and(|since| now - since > READ_TIMEOUT);
            let reachable = cut.is_some_and(|cut| !(lost || cut && state.active_since.is_none()));
            state.active_since = if reachable { state.active_since.or(Some(now)) } else { None };
        }
    }
}
