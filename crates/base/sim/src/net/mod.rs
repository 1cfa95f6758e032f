//! The simulated network, with fault injection. It has two transports:
//!
//! - A [`Conn`] is a reliable, ordered stream of frames, for gRPC and HTTP. A partition delays it and a crash
//!   closes it.
//! - A [`Packet`] is a datagram, for Raft. It can be lost, duplicated, reordered or held.
//!
//! Faults are configured per *link*: one direction between two named processes.

mod packet;
mod stream;

pub use packet::{DeliveryStatus, HeldPacket, HoldRule, Inbox, MessageRecord, Packet};
pub use stream::{Closed, Conn, ConnectError, Credentials, Frame, Listener};

use crate::{Process, Sim, latency};
use core::time::Duration;
use std::collections::BTreeMap;

/// The faults injected into a link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LinkState {
    /// Whether the link is partitioned.
    pub cut: bool,
    /// Extra latency.
    pub delay: Duration,
    /// Packet loss in parts per million. Streams are unaffected, as if they retransmitted.
    pub loss: u32,
    /// Packet duplication in parts per million.
    pub duplicate: u32,
    /// Packet reordering in parts per million. Affected packets take five times as long.
    pub reorder: u32,
}

#[derive(Default)]
pub(crate) struct NetState {
    /// Links with faults, by sender and receiver.
    links: BTreeMap<String, BTreeMap<String, LinkState>>,
    /// IP addresses by host name.
    host_names: BTreeMap<String, String>,
    streams: stream::Streams,
    packets: packet::Packets,
}

/// A handle to the network. Clones refer to the same network.
#[derive(Clone)]
pub struct Net(pub(crate) Sim);

impl Net {
    /// Makes the host name `name` resolve to `ip`, like a line of `/etc/hosts`.
    pub fn add_host_name(&self, name: &str, ip: &str) {
        self.0.0.net.borrow_mut().host_names.insert(name.to_owned(), ip.to_owned());
    }

    /// Replaces the host name in `addr` (`host:port`) with its IP address. An unknown name is returned unchanged.
    pub fn resolve_host(&self, addr: &str) -> String {
        let Some((host, port)) = addr.rsplit_once(':') else { return addr.to_owned() };
        let net = self.0.0.net.borrow();
        let default = if host == "localhost" { "127.0.0.1" } else { host };
        format!("{}:{port}", net.host_names.get(host).map_or(default, String::as_str))
    }

    /// Returns the state of a link.
    pub fn link(&self, from: &str, to: &str) -> LinkState {
        self.0.0.net.borrow().links.get(from).and_then(|l| l.get(to)).cloned().unwrap_or_default()
    }

    /// Sets the state of a link. Healing a partition resumes the streams that it blocked.
    pub fn set_link(&self, from: &str, to: &str, state: LinkState) {
        let healed = {
            let mut net = self.0.0.net.borrow_mut();
            let links = net.links.entry(from.to_owned()).or_default();
            let healed = links.get(to).is_some_and(|l| l.cut) && !state.cut;
            if state == LinkState::default() {
                links.remove(to);
            } else {
                links.insert(to.to_owned(), state);
            }
            healed
        };
        self.0.record_link(from, to);
        if healed {
            self.release_streams(from, to);
        }
    }

    /// Partitions two processes from each other.
    pub fn cut(&self, a: &str, b: &str) {
        for (from, to) in [(a, b), (b, a)] {
            self.set_link(from, to, LinkState { cut: true, ..self.link(from, to) });
        }
    }

    /// Heals the partition between two processes.
    pub fn heal(&self, a: &str, b: &str) {
        for (from, to) in [(a, b), (b, a)] {
            self.set_link(from, to, LinkState { cut: false, ..self.link(from, to) });
        }
    }

    /// Returns the sender, receiver and state of every link with faults.
    pub fn links(&self) -> Vec<(String, String, LinkState)> {
        let net = self.0.0.net.borrow();
        let from = net.links.iter();
        from.flat_map(|(f, to)| to.iter().map(|(t, s)| (f.clone(), t.clone(), s.clone()))).collect()
    }

    fn latency(&self, from: &str, to: &str) -> Duration {
        let is_member = |n: &str| {
            n.strip_prefix('m').is_some_and(|d| !d.is_empty() && d.bytes().all(|b| b.is_ascii_digit()))
        };
        let base = match (is_member(from), is_member(to)) {
            (true, true) => latency::PEER_LINK,
            (false, false) => latency::CLIENT_LINK,
            _ => latency::ETCD_LINK,
        };
        base + self.link(from, to).delay
    }

    /// Closes the connections, listeners and inboxes of `process`.
    pub(crate) fn disconnect(&self, process: &Process) {
        self.close_streams_of(process);
        self.unbind_all(process);
    }
}
