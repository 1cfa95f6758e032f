//! Lists Raft messages from the network log.

use bytes::Bytes;
use cluster::{Slot, World};
use protocol::query::raft::{Delivery, HoldRule, Message, Messages, Timer};
use sim::{DeliveryStatus, Time, TraceRecord};
use trace::Stage;
use wire::Message as _;

fn message(
    id: u64,
    from: &str,
    to: &str,
    kind: &str,
    sent: Time,
    status: DeliveryStatus,
    body: &Bytes,
) -> Message {
    let m = wire::raftpb::Message::decode(body.clone()).unwrap_or_default();
    Message {
        id,
        from: from.to_owned(),
        to: to.to_owned(),
        kind: kind.to_owned(),
        sent: sent.0,
        delivery: match status {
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

/// Returns the latest messages between the cluster's members. Terminals can run other clusters on the same network.
fn message_log(world: &World, count: usize, heartbeats: bool) -> Vec<sim::MessageRecord> {
    let processes: Vec<_> = world.slots().iter().map(|slot| slot.etcd.process(slot.index)).collect();
    let is_member = |name: &str| processes.iter().any(|process| process.name() == name);
    world.sim().net().message_log(count, |m| {
        (heartbeats || !m.kind.starts_with("MsgHeartbeat")) && is_member(&m.from) && is_member(&m.to)
    })
}

/// Returns the latest `count` messages.
pub fn messages(world: &World, count: u16, heartbeats: bool) -> Messages {
    let net = world.sim().net();
    let log = message_log(world, usize::from(count), heartbeats);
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
        rules: hold_rules(world),
        timers: timers(world),
    }
}

/// Returns the rules by which the network holds Raft messages.
pub fn hold_rules(world: &World) -> Vec<HoldRule> {
    let rule = |r: sim::HoldRule| HoldRule { from: r.from, to: r.to, kind: r.kind };
    world.sim().net().hold_rules().into_iter().map(rule).collect()
}

/// Returns the newest message in each direction of each link, among the latest 64.
pub(super) fn newest_per_link(world: &World) -> Vec<Message> {
    let log = message_log(world, 64, true);
    let superseded = |i: usize| log[i + 1..].iter().any(|m| m.from == log[i].from && m.to == log[i].to);
    let newest = (0..log.len()).filter(|i| !superseded(*i)).map(|i| &log[i]);
    newest.map(|m| message(m.id, &m.from, &m.to, m.kind, m.sent, m.status, &m.body)).collect()
}

/// Returns the links on which a message with a request's last proposal, or a heartbeat for its read, was lost.
pub(crate) fn lost(world: &World, t: &TraceRecord) -> Vec<(String, String)> {
    let last = |stage| t.spans_of(stage).next_back();
    let data = last(Stage::Propose).and_then(|span| span.output());
    // A leader repeats the entry to a silent follower. Only the first attempts belong to the request's steps.
    let (start, end) = match (data, last(Stage::ReadIndex)) {
        (Some(_), _) => (t.start, last(Stage::Quorum).and_then(|span| span.end)),
        (None, Some(read)) => (read.start, read.end),
        (None, None) => return Vec::new(),
    };
    let period = start..=end.unwrap_or(world.sim().now());
    let candidates = world.sim().net().message_log(usize::MAX, |m| {
        matches!(m.status, DeliveryStatus::Lost | DeliveryStatus::Dropped)
            && period.contains(&m.sent)
            && data.map_or(m.kind == "MsgHeartbeat", |data| m.body.len() > data.len())
    });
    let is_for_request = |m: &&sim::MessageRecord| {
        wire::raftpb::Message::decode(m.body.clone()).is_ok_and(|m| match data {
            Some(_) => m.entries.iter().any(|entry| entry.data.as_ref() == data),
            None => m.context.is_some_and(|context| !context.is_empty()),
        })
    };
    let mut links: Vec<_> =
        candidates.iter().filter(is_for_request).map(|m| (m.from.to_string(), m.to.to_string())).collect();
    links.sort();
    links.dedup();
    links
}

fn timers(world: &World) -> Vec<Timer> {
    let timer = |Slot { etcd: cluster, index }| {
        let (s, tick) = (cluster.status(index, 0).filter(|s| s.alive)?, cluster.config(index)?.heartbeat);
        let time = |ticks: u32| (tick * ticks).as_nanos() as u64;
        // A leader sends a heartbeat with every tick.
        let leads = s.role == raft::StateRole::Leader;
        let (elapsed, timeout) = if leads { (0, 1) } else { s.election_timer };
        Some(Timer { member: s.name, elapsed: time(elapsed), timeout: time(timeout) })
    };
    world.slots().into_iter().filter_map(timer).collect()
}
