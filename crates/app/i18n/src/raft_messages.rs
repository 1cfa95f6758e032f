//! Describes Raft messages in words.

use protocol::query::raft::{Delivery, Message};

use crate::{T, duration, msg, num, say};

/// Describes a message's type, term and entries.
pub fn describe(t: T, m: &Message) -> String {
    let mut words = vec![m.kind.clone(), say!(t, msg::START_TERM_PLAIN, n = num(m.term))];
    if m.entries > 0 && m.kind == "MsgApp" {
        let last = m.index + u64::from(m.entries);
        words.push(if m.entries == 1 {
            say!(t, msg::NET_ENTRY, n = num(last))
        } else {
            say!(t, msg::NET_ENTRIES, from = num(m.index + 1), to = num(last))
        });
    } else if m.kind == "MsgAppResp" {
        words.push(say!(t, if m.reject { msg::NET_REJECTS } else { msg::NET_HAS }, n = num(m.index)));
    }
    words.join(" · ")
}

/// Describes whether a message has arrived by `now`.
pub fn delivery_text(t: T, m: &Message, now: u64) -> String {
    match m.delivery {
        Delivery::Arrives(at) if at > now => t.s(msg::NET_IN_FLIGHT).to_string(),
        Delivery::Arrives(at) => say!(t, msg::NET_ARRIVED, time = duration(at - m.sent)),
        Delivery::Lost => t.s(msg::NET_LOST).to_string(),
        Delivery::Held => t.s(msg::NET_HELD).to_string(),
        Delivery::Dropped => t.s(msg::NET_DROPPED).to_string(),
    }
}

/// Describes what a message does. `to` names its receivers.
pub fn sentence(t: T, m: &Message, to: String) -> String {
    let (from, index, last) = (&m.from, num(m.index), num(m.index + u64::from(m.entries)));
    match (m.kind.as_str(), m.reject) {
        ("MsgApp", _) if m.entries == 0 => say!(t, msg::RAFT_MSG_COMMIT, commit = num(m.commit), from, to),
        ("MsgApp", _) if m.entries == 1 => say!(t, msg::RAFT_MSG_ENTRY, from, last, to),
        ("MsgApp", _) => say!(t, msg::RAFT_MSG_ENTRIES, first = num(m.index + 1), from, last, to),
        // A member responds like this, without an index, to a leader of an earlier term.
        ("MsgAppResp", false) if m.index == 0 => say!(t, msg::RAFT_MSG_NEWER_TERM, from, to),
        ("MsgAppResp", false) => say!(t, msg::RAFT_MSG_ACKNOWLEDGE, from, index, to),
        ("MsgAppResp", true) => say!(t, msg::RAFT_MSG_REJECT, from, index, to),
        ("MsgHeartbeat", _) => say!(t, msg::RAFT_MSG_HEARTBEAT, from, to),
        ("MsgHeartbeatResp", _) => say!(t, msg::RAFT_MSG_HEARTBEAT_RESPONSE, from, to),
        ("MsgPreVote", _) => say!(t, msg::RAFT_MSG_PRE_VOTE, from, to),
        ("MsgPreVoteResp", false) => say!(t, msg::RAFT_MSG_PRE_VOTE_GRANTED, from, to),
        ("MsgPreVoteResp", true) => say!(t, msg::RAFT_MSG_PRE_VOTE_REJECTED, from, to),
        ("MsgVote", _) => say!(t, msg::RAFT_MSG_VOTE, from, to),
        ("MsgVoteResp", false) => say!(t, msg::RAFT_MSG_VOTE_GRANTED, from, to),
        ("MsgVoteResp", true) => say!(t, msg::RAFT_MSG_VOTE_REJECTED, from, to),
        ("MsgProp", _) => say!(t, msg::RAFT_MSG_PROPOSAL, from, to),
        ("MsgReadIndex", _) => say!(t, msg::RAFT_MSG_READ_INDEX, from, to),
        ("MsgReadIndexResp", _) => say!(t, msg::RAFT_MSG_READ_INDEX_RESPONSE, from, index, to),
        ("MsgSnap", _) => say!(t, msg::RAFT_MSG_SNAPSHOT, from, to),
        ("MsgTimeoutNow", _) => say!(t, msg::RAFT_MSG_TIMEOUT_NOW, from, to),
        _ => say!(t, msg::RAFT_MSG_OTHER, from, kind = m.kind, to),
    }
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
    let held = receivers(|d| d == Delivery::Held);
    for (some, all, to) in [
        (msg::RAFT_MSG_LOST, msg::RAFT_MSG_LOST_ALL, lost),
        (msg::RAFT_MSG_HELD, msg::RAFT_MSG_HELD_ALL, held),
    ] {
        if to == receivers(|_| true) {
            text = format!("{text} {}", t.s(all));
        } else if !to.is_empty() {
            text = format!("{text} {}", say!(t, some, to));
        }
    }
    // Forwarded requests have no term.
    let label = if message.term > 0 {
        say!(t, msg::RAFT_MSG_TERM, n = num(message.term))
    } else {
        message.kind.clone()
    };
    Some((label, text))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Lang;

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
