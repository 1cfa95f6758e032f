//! Lists Raft messages from the network log.

use bytes::Bytes;
use cluster::World;
use protocol::query::net::{Delivery, HoldRule, Message, Messages, Timer};
use sim::{DeliveryStatus, Time};
use wire::Message as _;

fn message(
    id: u64,
    from: &str,
    to: &str,
    kind: &str,
    sent: Time,
    fate: DeliveryStatus,
    body: &Bytes,
) -> Message {
    let m = wire::raftpb::Message::decode(body.clone()).unwrap_or_default();
    Message {
        id,
        from: from.to_owned(),
        to: to.to_owned(),
        kind: kind.to_owned(),
        sent: sent.0,
        fate: match fate {
            DeliveryStatus::Arrives(at) => Delivery::Arrives(at.0),
            DeliveryStatus::Lost => Delivery::Lost,
            DeliveryStatus::Held => Delivery::Held,
            DeliveryStatus::Dropped => Delivery::Dropped,
        },
        term: m.term,
        index: m.index,
        entries: m.entries.len() as u32,
        commit: m.commit,
        reject: m.reject,
        size: body.len() as u32,
    }
}

/// Returns the latest `count` messages.
pub(super) fn messages(world: &World, count: u16, heartbeats: bool) -> Messages {
    let net = world.sim().net();
    let log = net.message_log(usize::from(count), |m| heartbeats || !m.kind.starts_with("MsgHeartbeat"));
    let rule = |r: sim::HoldRule| HoldRule { from: r.from, to: r.to, kind: r.kind };
    Messages {
        now: world.sim().now().0,
        list: log.iter().map(|m| message(m.id, &m.from, &m.to, m.kind, m.sent, m.status, &m.body)).collect(),
        held: net
            .held()
            .iter()
            .map(|h| {
                let p = &h.packet;
                message(h.id, &p.from, &p.to, p.kind, h.sent, DeliveryStatus::Held, &p.body)
            })
            .collect(),
        rules: net.hold_rules().into_iter().map(rule).collect(),
        timers: timers(world),
    }
}

/// Returns the newest message in each direction of each link, among the latest 64.
pub(super) fn newest_per_link(world: &World) -> Vec<Message> {
    let log = world.sim().net().message_log(64, |_| true);
    let superseded = |i: usize| log[i + 1..].iter().any(|m| m.from == log[i].from && m.to == log[i].to);
    let newest = (0..log.len()).filter(|i| !superseded(*i)).map(|i| &log[i]);
    newest.map(|m| message(m.id, &m.from, &m.to, m.kind, m.sent, m.status, &m.body)).collect()
}

fn timers(world: &World) -> Vec<Timer> {
    let cluster = world.etcd();
    let timer = |index| {
        let (s, tick) = (cluster.status(index, 0).filter(|s| s.alive)?, cluster.config(index)?.heartbeat);
        let time = |ticks: u32| (tick * ticks).as_nanos() as u64;
        // A leader sends a heartbeat with every tick.
        let leads = s.role == raft::StateRole::Leader;
        let (elapsed, timeout) = if leads { (0, 1) } else { s.election_timer };
        Some(Timer { member: s.name, elapsed: time(elapsed), timeout: time(timeout) })
    };
    (0..cluster.len()).filter_map(timer).collect()
}
