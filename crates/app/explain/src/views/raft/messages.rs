//! Lists Raft messages from the network log.

use bytes::Bytes;
use cluster::World;
use protocol::query::raft::{HoldRule, Meaning, Message, MessageStatus, Messages, Refusal};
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
            DeliveryStatus::Arrives(at) => MessageStatus::Arrives(at.0),
            DeliveryStatus::Lost => MessageStatus::Lost,
            DeliveryStatus::Held => MessageStatus::Held,
            DeliveryStatus::Dropped => MessageStatus::Dropped,
        },
        term: m.term,
        index: m.snapshot.as_ref().map_or(m.index, |snapshot| snapshot.metadata.index),
        entries: m.entries.len() as u32,
        commit: m.commit,
        reject: m.reject,
        size: body.len() as u32,
        refusal: None,
    }
}

/// Returns the latest messages between the cluster's members. Terminals can run other clusters on the same network.
pub(super) fn message_log(world: &World, count: usize, heartbeats: bool) -> Vec<Message> {
    let processes: Vec<_> = world.slots().iter().map(|slot| slot.etcd.process(slot.index)).collect();
    let is_member = |name: &str| processes.iter().any(|process| process.name() == name);
    let log = world.sim().net().message_log(count, |m| {
        (heartbeats || !m.kind.starts_with("MsgHeartbeat")) && is_member(&m.from) && is_member(&m.to)
    });
    let mut log: Vec<_> =
        log.iter().map(|m| message(m.id, &m.from, &m.to, m.kind, m.sent, m.status, &m.body)).collect();
    add_refusals(world, &mut log);
    log
}

/// Adds each reason that a voter remembers to the latest message between it and that candidate.
fn add_refusals(world: &World, log: &mut [Message]) {
    let (slots, now) = (world.slots(), world.sim().now().0);
    let name = |id: u64| {
        let slot = slots.iter().find(|slot| slot.etcd.member_id(slot.index) == id);
        slot.map_or_else(|| format!("{id:x}"), |slot| slot.name())
    };
    for voter in slots.iter().filter_map(|slot| slot.etcd.status(slot.index, 0)) {
        for (candidate, refusal) in &voter.refusals {
            let candidate = name(*candidate);
            let latest = log.iter_mut().rev().find(|m| match m.meaning() {
                Meaning::Campaign { .. } => m.from == candidate && m.to == voter.name && m.has_arrived(now),
                Meaning::Grant { .. } | Meaning::Refuse { .. } => m.from == voter.name && m.to == candidate,
                _ => false,
            });
            let Some(m) = latest else { continue };
            m.refusal = match *refusal {
                // A suspended member has not read the request.
                raft::Refusal::Ignored(_) if m.is_response() || voter.paused => None,
                raft::Refusal::Ignored(leader) => Some(Refusal::Ignored(name(leader))),
                _ if !m.reject => None,
                raft::Refusal::OldTerm(term) => Some(Refusal::OldTerm(term)),
                raft::Refusal::Voted(other) => Some(Refusal::Voted(name(other))),
                raft::Refusal::HasLeader(leader) => Some(Refusal::HasLeader(name(leader))),
                raft::Refusal::LogBehind { candidate, voter } => {
                    Some(Refusal::LogBehind { candidate, voter })
                }
            };
        }
    }
}

/// Returns the latest `count` messages.
pub fn messages(world: &World, count: u16, heartbeats: bool) -> Messages {
    let net = world.sim().net();
    Messages {
        now: world.sim().now().0,
        list: message_log(world, usize::from(count), heartbeats),
        held: net
            .held()
            .iter()
            .map(|h| {
                let p = &h.packet;
                message(h.id, &p.from, &p.to, p.kind, h.sent, DeliveryStatus::Held, &p.body)
            })
            .collect(),
        rules: hold_rules(world),
    }
}

/// Returns the rules by which the network holds Raft messages.
pub fn hold_rules(world: &World) -> Vec<HoldRule> {
    let rule = |r: sim::HoldRule| HoldRule { from: r.from, to: r.to, kind: r.kind };
    world.sim().net().hold_rules().into_iter().map(rule).collect()
}

/// Returns the newest message of `log` in each direction of each link.
pub(super) fn newest_per_link(log: &[Message]) -> Vec<Message> {
    let superseded = |i: usize| log[i + 1..].iter().any(|m| m.from == log[i].from && m.to == log[i].to);
    (0..log.len()).filter(|i| !superseded(*i)).map(|i| log[i].clone()).collect()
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
