//! Unreliable datagrams between members. Hold rules intercept them for inspection.
//!
//! ```text
//!   send ──▶ partition? ──▶ hold rule? ──▶ random loss? ──▶ delivered after the latency, once or twice
//!               │ lost         │              │ lost
//!                              └ held until the user delivers, drops or duplicates it
//! ```

use super::Net;
use crate::{Ctx, Process, Time};
use bytes::Bytes;
use core::task::{Poll, Waker};
use indexmap::{IndexMap, IndexSet};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// Capacity of the message log, which feeds the space-time diagram.
const LOG_LIMIT: usize = 4096;

/// One message between two members.
#[derive(Clone, Debug)]
pub struct Packet {
    /// Name of the sender's process.
    pub from: Rc<str>,
    /// Name of the receiver's process.
    pub to: Rc<str>,
    /// The message type, such as `MsgApp`.
    pub kind: &'static str,
    /// The encoded message.
    pub body: Bytes,
    /// Trace context, out of band.
    pub ctx: Option<Ctx>,
}

/// A rule that intercepts matching packets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HoldRule {
    /// Name of the sender's process.
    pub from: String,
    /// Name of the receiver's process.
    pub to: String,
    /// Message type, or empty for all.
    pub kind: String,
}

impl HoldRule {
    fn matches(&self, p: &Packet) -> bool {
        *self.from == *p.from && *self.to == *p.to && (self.kind.is_empty() || self.kind == p.kind)
    }
}

/// A packet intercepted by a [`HoldRule`].
#[derive(Clone, Debug)]
pub struct HeldPacket {
    /// The ID in the message log.
    pub id: u64,
    /// The message.
    pub packet: Packet,
    /// The send time.
    pub sent: Time,
}

/// The delivery outcome of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryStatus {
    /// Scheduled for delivery at this time.
    Arrives(Time),
    /// Lost to a partition, packet loss or a missing receiver.
    Lost,
    /// Intercepted by a hold rule.
    Held,
    /// Held, then dropped by the user.
    Dropped,
}

/// An entry of the message log.
#[derive(Clone, Debug)]
pub struct MessageRecord {
    /// Sequence number, starting at 1.
    pub id: u64,
    /// Name of the sender's process.
    pub from: Rc<str>,
    /// Name of the receiver's process.
    pub to: Rc<str>,
    /// Message type.
    pub kind: &'static str,
    /// The encoded message.
    pub body: Bytes,
    /// The send time.
    pub sent: Time,
    /// The delivery outcome.
    pub status: DeliveryStatus,
}

#[derive(Default)]
pub(super) struct Packets {
    inboxes: BTreeMap<String, InboxState>,
    rules: Vec<HoldRule>,
    held: BTreeMap<u64, HeldPacket>,
    log: VecDeque<MessageRecord>,
    count: u64,
    never_duplicated: IndexSet<&'static str>,
    /// The latest scheduled arrival per link, which keeps packets in order.
    not_before: IndexMap<(Rc<str>, Rc<str>), Time>,
}

struct InboxState {
    process: Process,
    id: u64,
    queue: VecDeque<Packet>,
    waker: Option<Waker>,
}

/// A receive queue for packets. Dropping it unbinds the address.
pub struct Inbox {
    net: Net,
    addr: String,
    id: u64,
}

impl Net {
    /// Binds an inbox to `addr`, replacing any existing one.
    pub fn bind(&self, process: &Process, addr: &str) -> Inbox {
        let id = self.0.next_sequence();
        let state = InboxState { process: process.clone(), id, queue: VecDeque::new(), waker: None };
        self.0.0.net.borrow_mut().packets.inboxes.insert(addr.to_owned(), state);
        Inbox { net: self.clone(), addr: addr.to_owned(), id }
    }

    /// Sends a packet, subject to the link's faults and the hold rules.
    pub fn send(&self, from: &str, to: &str, kind: &'static str, body: Bytes, ctx: Option<Ctx>) {
        let packet = Packet { from: from.into(), to: to.into(), kind, body, ctx };
        let link = self.link(from, to);
        let (held, id) = {
            let mut net = self.0.0.net.borrow_mut();
            let p = &mut net.packets;
            p.count += 1;
            let id = p.count;
            let held = !link.cut && p.rules.iter().any(|r| r.matches(&packet));
            let status = if held { DeliveryStatus::Held } else { DeliveryStatus::Lost };
            let record = MessageRecord {
                id,
                from: packet.from.clone(),
                to: packet.to.clone(),
                kind,
                body: packet.body.clone(),
                sent: self.0.now(),
                status,
            };
            p.log.push_back(record);
            if p.log.len() > LOG_LIMIT {
                p.log.pop_front();
            }
            if held {
                p.held.insert(id, HeldPacket { id, packet: packet.clone(), sent: self.0.now() });
            }
            (held, id)
        };
        if link.cut {
            let two_way = self.link(to, from).cut;
            return self
                .0
                .count_effect(|e| if two_way { &mut e.two_way_drops } else { &mut e.one_way_drops });
        }
        if held {
            return;
        }
        let chance = |millionths| millionths > 0 && self.0.rng("net").chance(millionths);
        if chance(link.loss) {
            return self.0.count_effect(|e| &mut e.lost_packets);
        }
        self.schedule_delivery(id, packet.clone(), chance(link.reorder));
        if chance(link.duplicate) && !self.0.0.net.borrow().packets.never_duplicated.contains(kind) {
            self.0.count_effect(|e| &mut e.duplicated_packets);
            self.schedule_delivery(id, packet, false);
        }
    }

    fn schedule_delivery(&self, id: u64, packet: Packet, reorder: bool) {
        let mut at = self.0.now() + self.latency(&packet.from, &packet.to);
        if reorder {
            self.0.count_effect(|e| &mut e.reordered_packets);
            at = at + self.latency(&packet.from, &packet.to) * 4;
        }
        {
            let mut net = self.0.0.net.borrow_mut();
            let p = &mut net.packets;
            if !reorder {
                let last_arrival = p.not_before.entry((packet.from.clone(), packet.to.clone())).or_default();
                at = at.max(*last_arrival);
                *last_arrival = at;
            }
            set_status(p, id, DeliveryStatus::Arrives(at));
        }
        self.0.call_at(at, move |sim| {
            let waker = {
                let mut net = sim.0.net.borrow_mut();
                let p = &mut net.packets;
                match p.inboxes.get_mut(&*packet.to) {
                    Some(inbox) => {
                        inbox.queue.push_back(packet);
                        inbox.waker.take()
                    }
                    None => {
                        set_status(p, id, DeliveryStatus::Lost);
                        None
                    }
                }
            };
            if let Some(w) = waker {
                w.wake();
            }
        });
    }

    /// Exempts the packets of type `kind` from random duplication.
    pub fn never_duplicate(&self, kind: &'static str) {
        self.0.0.net.borrow_mut().packets.never_duplicated.insert(kind);
    }

    /// Holds every message that matches `rule` from now on.
    pub fn hold(&self, rule: HoldRule) {
        self.0.0.net.borrow_mut().packets.rules.push(rule);
    }

    /// Removes a rule and delivers its held packets in order.
    pub fn release(&self, rule: &HoldRule) {
        let ids: Vec<u64> = {
            let mut net = self.0.0.net.borrow_mut();
            net.packets.rules.retain(|r| r != rule);
            net.packets.held.values().filter(|h| rule.matches(&h.packet)).map(|h| h.id).collect()
        };
        for id in ids {
            self.deliver(id);
        }
    }

    /// Returns the active hold rules.
    pub fn hold_rules(&self) -> Vec<HoldRule> {
        self.0.0.net.borrow().packets.rules.clone()
    }

    /// Returns the held packets, oldest first.
    pub fn held(&self) -> Vec<HeldPacket> {
        self.0.0.net.borrow().packets.held.values().cloned().collect()
    }

    /// Delivers a held packet. Returns false if `id` is not held.
    pub fn deliver(&self, id: u64) -> bool {
        let held = self.0.0.net.borrow_mut().packets.held.remove(&id);
        let Some(h) = held else { return false };
        self.schedule_delivery(id, h.packet, false);
        true
    }

    /// Discards a held packet. Returns false if `id` is not held.
    pub fn drop_held(&self, id: u64) -> bool {
        let mut net = self.0.0.net.borrow_mut();
        let removed = net.packets.held.remove(&id);
        if removed.is_some() {
            set_status(&mut net.packets, id, DeliveryStatus::Dropped);
        }
        removed.is_some()
    }

    /// Delivers a copy of a packet that remains held. Returns false if `id` is not held.
    pub fn duplicate_held(&self, id: u64) -> bool {
        let copy = self.0.0.net.borrow().packets.held.get(&id).map(|h| h.packet.clone());
        let Some(packet) = copy else { return false };
        self.schedule_delivery(id, packet, false);
        true
    }

    /// Returns the last `count` log entries that match `filter`, oldest first.
    pub fn message_log(&self, count: usize, filter: impl Fn(&MessageRecord) -> bool) -> Vec<MessageRecord> {
        let net = self.0.0.net.borrow();
        let mut last: Vec<_> =
            net.packets.log.iter().rev().filter(|m| filter(m)).take(count).cloned().collect();
        last.reverse();
        last
    }

    pub(super) fn unbind_all(&self, process: &Process) {
        let removed: Vec<InboxState> = {
            let mut net = self.0.0.net.borrow_mut();
            let inboxes = &mut net.packets.inboxes;
            let addrs: Vec<String> =
                inboxes.iter().filter(|(_, i)| i.process.id == process.id).map(|(a, _)| a.clone()).collect();
            addrs.iter().filter_map(|a| inboxes.remove(a)).collect()
        };
        for mut inbox in removed {
            if let Some(w) = inbox.waker.take() {
                w.wake();
            }
        }
    }
}

fn set_status(p: &mut Packets, id: u64, status: DeliveryStatus) {
    let first = p.log.front().map_or(0, |m| m.id);
    if let Some(m) = id.checked_sub(first).and_then(|i| p.log.get_mut(i as usize)) {
        m.status = status;
    }
}

impl Inbox {
    /// Receives the next packet. Returns `None` once the inbox is replaced or its process crashes.
    pub async fn recv(&self) -> Option<Packet> {
        core::future::poll_fn(|cx| {
            let mut net = self.net.0.0.net.borrow_mut();
            match net.packets.inboxes.get_mut(&self.addr) {
                Some(i) if i.id == self.id => match i.queue.pop_front() {
                    Some(p) => Poll::Ready(Some(p)),
                    None => {
                        i.waker = Some(cx.waker().clone());
                        Poll::Pending
                    }
                },
                _ => Poll::Ready(None),
            }
        })
        .await
    }
}

impl Drop for Inbox {
    fn drop(&mut self) {
        let removed = {
            let mut net = self.net.0.0.net.borrow_mut();
            match net.packets.inboxes.get(&self.addr) {
                Some(i) if i.id == self.id => net.packets.inboxes.remove(&self.addr),
                _ => None,
            }
        };
        drop(removed);
    }
}
