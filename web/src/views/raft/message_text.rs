//! Describes Raft messages in words.

use protocol::query::net::{Delivery, Message};

use i18n::{T, duration, num};

/// Describes a message's type, term and entries.
pub fn describe(t: T, m: &Message) -> String {
    let mut words = vec![m.kind.clone(), t.f("start.term.plain", &[("n", num(m.term))])];
    if m.entries > 0 && m.kind == "MsgApp" {
        let last = m.index + u64::from(m.entries);
        words.push(if m.entries == 1 {
            t.f("net.entry", &[("n", num(last))])
        } else {
            t.f("net.entries", &[("from", num(m.index + 1)), ("to", num(last))])
        });
    } else if m.kind == "MsgAppResp" {
        words.push(t.f(if m.reject { "net.rejects" } else { "net.has" }, &[("n", num(m.index))]));
    }
    words.join(" · ")
}

/// Describes whether a message has arrived by `now`.
pub fn delivery_text(t: T, m: &Message, now: u64) -> String {
    match m.delivery {
        Delivery::Arrives(at) if at > now => t.s("net.in_flight").to_string(),
        Delivery::Arrives(at) => t.f("net.arrived", &[("time", duration(at - m.sent))]),
        Delivery::Lost => t.s("net.lost").to_string(),
        Delivery::Held => t.s("net.held").to_string(),
        Delivery::Dropped => t.s("net.dropped").to_string(),
    }
}

/// Returns the locale key of the sentence about a message.
fn sentence_key(m: &Message) -> &'static str {
    match (m.kind.as_str(), m.reject) {
        ("MsgApp", _) if m.entries == 0 => "raft.msg.commit",
        ("MsgApp", _) if m.entries == 1 => "raft.msg.entry",
        ("MsgApp", _) => "raft.msg.entries",
        // A member responds like this, without an index, to a leader of an earlier term.
        ("MsgAppResp", false) if m.index == 0 => "raft.msg.newer_term",
        ("MsgAppResp", false) => "raft.msg.acknowledge",
        ("MsgAppResp", true) => "raft.msg.reject",
        ("MsgHeartbeat", _) => "raft.msg.heartbeat",
        ("MsgHeartbeatResp", _) => "raft.msg.heartbeat_response",
        ("MsgPreVote", _) => "raft.msg.pre_vote",
        ("MsgPreVoteResp", false) => "raft.msg.pre_vote_granted",
        ("MsgPreVoteResp", true) => "raft.msg.pre_vote_rejected",
        ("MsgVote", _) => "raft.msg.vote",
        ("MsgVoteResp", false) => "raft.msg.vote_granted",
        ("MsgVoteResp", true) => "raft.msg.vote_rejected",
        ("MsgProp", _) => "raft.msg.proposal",
        ("MsgReadIndex", _) => "raft.msg.read_index",
        ("MsgReadIndexResp", _) => "raft.msg.read_index_response",
        ("MsgSnap", _) => "raft.msg.snapshot",
        ("MsgTimeoutNow", _) => "raft.msg.timeout_now",
        _ => "raft.msg.other",
    }
}

/// Describes what a message does. `to` names its receivers.
pub fn sentence(t: T, m: &Message, to: String) -> String {
    let args = [
        ("from", m.from.clone()),
        ("to", to),
        ("kind", m.kind.clone()),
        ("index", num(m.index)),
        ("first", num(m.index + 1)),
        ("last", num(m.index + u64::from(m.entries))),
        ("commit", num(m.commit)),
    ];
    t.f(sentence_key(m), &args)
}

/// Returns the newest message of `log` if it was sent at `now`, with its copies to other members.
pub fn just_sent(log: &[Message], now: u64) -> Vec<&Message> {
    let Some(newest) = log.last().filter(|m| m.sent == now) else { return Vec::new() };
    let content = |m: &Message| (m.sent, m.index, m.entries, m.reject);
    let is_copy =
        |m: &&Message| m.from == newest.from && m.kind == newest.kind && content(m) == content(newest);
    log.iter().filter(is_copy).collect()
}

/// Returns the label and the text of the status line, if the cluster is paused where a message is sent.
pub fn status(t: T, log: &[Message], now: u64) -> Option<(String, String)> {
    let copies = just_sent(log, now);
    let receivers = |matches: fn(Delivery) -> bool| {
        let mut names: Vec<&str> =
            copies.iter().filter(|m| matches(m.delivery)).map(|m| m.to.as_str()).collect();
        names.sort_unstable();
        names.join(", ")
    };
    let message = copies.last()?;
    let mut text = sentence(t, message, receivers(|_| true));
    let lost = receivers(|d| matches!(d, Delivery::Lost | Delivery::Dropped));
    for (key, to) in [("raft.msg.lost", lost), ("raft.msg.held", receivers(|d| d == Delivery::Held))] {
        if to == receivers(|_| true) {
            text = format!("{text} {}", t.f(&format!("{key}.all"), &[]));
        } else if !to.is_empty() {
            text = format!("{text} {}", t.f(key, &[("to", to)]));
        }
    }
    // Forwarded requests have no term.
    let label = if message.term > 0 {
        t.f("raft.msg.term", &[("n", num(message.term))])
    } else {
        message.kind.clone()
    };
    Some((label, text))
}

#[cfg(test)]
mod tests {
    use super::*;
    use i18n::Lang;

    fn message(kind: &str, from: &str, to: &str, sent: u64) -> Message {
        let (kind, from, to) = (kind.into(), from.into(), to.into());
        Message {
            kind,
            from,
            to,
            sent,
            term: 3,
            index: 273,
            delivery: Delivery::Arrives(sent + 5),
            ..Message::default()
        }
    }

    fn line(log: &[Message], now: u64) -> Option<String> {
        status(T(Lang::En), log, now).map(|(label, text)| format!("{label}: {text}"))
    }

    #[test]
    fn only_a_message_sent_now_is_described() {
        let log = [message("MsgAppResp", "m4", "m3", 10)];
        assert_eq!(line(&log, 10).unwrap(), "Term 3: m4 acknowledges entry 273 to m3.");
        assert_eq!(line(&log, 11), None);
    }

    #[test]
    fn a_broadcast_is_one_sentence() {
        let append = |to, sent| Message { entries: 1, ..message("MsgApp", "m1", to, sent) };
        let log =
            [append("m4", 9), Message { delivery: Delivery::Lost, ..append("m3", 10) }, append("m2", 10)];
        assert_eq!(line(&log, 10).unwrap(), "Term 3: m1 sends entry 274 to m2, m3. It does not reach m3.");
        assert_eq!(line(&log[..2], 10).unwrap(), "Term 3: m1 sends entry 274 to m3. It is lost.");
    }
}
