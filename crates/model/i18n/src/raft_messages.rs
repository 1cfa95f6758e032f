//! Describes Raft messages in words.

use protocol::query::raft::{Meaning, Message, MessageStatus, Refusal};

use crate::{T, duration, msg, num, say};

/// Returns what a message says, in a word or two. An append names the entry at `followed`, if it carries that.
pub fn label(t: T, m: &Message, followed: Option<u64>) -> String {
    let key = match m.meaning() {
        Meaning::Append => {
            let carried = followed.filter(|index| (m.index + 1..=m.last_index()).contains(index));
            return say!(t, msg::RAFT_SAYS_APPEND, n = num(carried.unwrap_or(m.last_index())));
        }
        Meaning::Commit => return say!(t, msg::RAFT_SAYS_COMMIT, n = num(m.commit)),
        Meaning::Acknowledge | Meaning::HeartbeatResponse | Meaning::ReadIndexResponse => msg::RAFT_SAYS_OK,
        Meaning::Mismatch | Meaning::NewerTerm | Meaning::Refuse { .. } => msg::RAFT_SAYS_NO,
        Meaning::Grant { .. } => msg::RAFT_SAYS_YES,
        Meaning::Campaign { .. } => msg::RAFT_SAYS_ELECT,
        Meaning::Heartbeat => msg::RAFT_SAYS_HEARTBEAT,
        Meaning::Proposal => msg::RAFT_SAYS_PROPOSAL,
        Meaning::ReadIndex => msg::RAFT_SAYS_READ,
        Meaning::Snapshot => msg::RAFT_SAYS_SNAPSHOT,
        Meaning::TimeoutNow => msg::RAFT_SAYS_TAKE_OVER,
        Meaning::Other => return m.kind.clone(),
    };
    t.s(key).into()
}

/// Describes a message in upstream's terms: its type, term and entries.
pub fn describe(t: T, m: &Message) -> String {
    let detail = match m.meaning() {
        Meaning::Append if m.entries == 1 => Some(say!(t, msg::NET_ENTRY, n = num(m.last_index()))),
        Meaning::Append => Some(say!(t, msg::NET_ENTRIES, from = num(m.index + 1), to = num(m.last_index()))),
        Meaning::Acknowledge => Some(say!(t, msg::NET_HAS, n = num(m.index))),
        Meaning::Mismatch => Some(say!(t, msg::NET_REJECTS, n = num(m.index))),
        Meaning::Refuse { .. } => Some("reject".into()),
        _ => None,
    };
    // Forwarded requests have no term.
    let term = (m.term > 0).then(|| say!(t, msg::START_TERM_PLAIN, n = num(m.term)));
    [Some(m.kind.clone()), term, detail].into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

/// Describes whether a message has arrived by `now`.
pub fn delivery_text(t: T, m: &Message, now: u64) -> String {
    match m.delivery {
        MessageStatus::Arrives(at) if at > now => t.s(msg::NET_IN_FLIGHT).to_string(),
        MessageStatus::Arrives(at) => say!(t, msg::NET_ARRIVED, time = duration(at - m.sent)),
        MessageStatus::Lost => t.s(msg::NET_LOST).to_string(),
        MessageStatus::Held => t.s(msg::NET_HELD).to_string(),
        MessageStatus::Dropped => t.s(msg::NET_DROPPED).to_string(),
    }
}

/// Describes what a message does. `to` names its receivers.
fn sentence(t: T, m: &Message, to: &str) -> String {
    let (from, index, last) = (&m.from, num(m.index), num(m.last_index()));
    let key = match m.meaning() {
        Meaning::Commit => return say!(t, msg::RAFT_MSG_COMMIT, commit = num(m.commit), from, to),
        Meaning::Append if m.entries == 1 => return say!(t, msg::RAFT_MSG_ENTRY, from, last, to),
        Meaning::Append => return say!(t, msg::RAFT_MSG_ENTRIES, first = num(m.index + 1), from, last, to),
        Meaning::Acknowledge => return say!(t, msg::RAFT_MSG_ACKNOWLEDGE, from, index, to),
        Meaning::Mismatch => return say!(t, msg::RAFT_MSG_REJECT, from, index, to),
        Meaning::ReadIndexResponse => return say!(t, msg::RAFT_MSG_READ_INDEX_RESPONSE, from, index, to),
        Meaning::Other => return say!(t, msg::RAFT_MSG_OTHER, from, kind = m.kind, to),
        Meaning::NewerTerm => msg::RAFT_MSG_NEWER_TERM,
        Meaning::Heartbeat => msg::RAFT_MSG_HEARTBEAT,
        Meaning::HeartbeatResponse => msg::RAFT_MSG_HEARTBEAT_RESPONSE,
        Meaning::Campaign { is_pre_vote: true } => msg::RAFT_MSG_PRE_VOTE,
        Meaning::Grant { is_pre_vote: true } => msg::RAFT_MSG_PRE_VOTE_GRANTED,
        Meaning::Refuse { is_pre_vote: true } => msg::RAFT_MSG_PRE_VOTE_REJECTED,
        Meaning::Campaign { .. } => msg::RAFT_MSG_VOTE,
        Meaning::Grant { .. } => msg::RAFT_MSG_VOTE_GRANTED,
        Meaning::Refuse { .. } => msg::RAFT_MSG_VOTE_REJECTED,
        Meaning::Proposal => msg::RAFT_MSG_PROPOSAL,
        Meaning::ReadIndex => msg::RAFT_MSG_READ_INDEX,
        Meaning::Snapshot => msg::RAFT_MSG_SNAPSHOT,
        Meaning::TimeoutNow => msg::RAFT_MSG_TIMEOUT_NOW,
    };
    say!(t, key, from, to)
}

/// Says why a message was sent, or what it is for.
pub fn reason(t: T, m: &Message) -> &'static str {
    t.s(match m.meaning() {
        Meaning::Append | Meaning::Acknowledge => msg::RAFT_WHY_APPEND,
        Meaning::Commit => msg::RAFT_WHY_COMMIT,
        Meaning::Mismatch => msg::RAFT_WHY_MISMATCH,
        Meaning::NewerTerm => msg::RAFT_WHY_NEWER_TERM,
        Meaning::Heartbeat | Meaning::HeartbeatResponse => msg::RAFT_WHY_HEARTBEAT,
        Meaning::Campaign { is_pre_vote: true } | Meaning::Grant { is_pre_vote: true } => {
            msg::RAFT_WHY_PRE_VOTE
        }
        Meaning::Campaign { .. } | Meaning::Grant { .. } => msg::RAFT_WHY_VOTE,
        Meaning::Refuse { .. } if m.refusal.is_none() => msg::RAFT_WHY_FORGOTTEN,
        Meaning::Proposal => msg::RAFT_WHY_PROPOSAL,
        Meaning::ReadIndex | Meaning::ReadIndexResponse => msg::RAFT_WHY_READ,
        Meaning::Snapshot => msg::RAFT_WHY_SNAPSHOT,
        Meaning::Refuse { .. } | Meaning::TimeoutNow | Meaning::Other => return "",
    })
}

/// Says why a vote was not granted, if that is recorded.
pub fn refusal(t: T, m: &Message) -> Option<String> {
    let (voter, candidate) = if m.is_response() { (&m.from, &m.to) } else { (&m.to, &m.from) };
    Some(match m.refusal.as_ref()? {
        Refusal::Ignored(leader) => say!(t, msg::RAFT_REFUSAL_IGNORED, voter, leader),
        Refusal::OldTerm(term) => say!(t, msg::RAFT_REFUSAL_OLD_TERM, voter, term),
        Refusal::Voted(other) => say!(t, msg::RAFT_REFUSAL_VOTED, voter, other),
        Refusal::HasLeader(leader) => say!(t, msg::RAFT_REFUSAL_HAS_LEADER, voter, leader),
        Refusal::LogBehind { candidate: theirs, voter: own } if theirs.1 == own.1 => {
            say!(t, msg::RAFT_REFUSAL_SHORTER, voter, candidate, theirs = num(theirs.0), own = num(own.0))
        }
        Refusal::LogBehind { candidate: theirs, voter: own } => {
            say!(t, msg::RAFT_REFUSAL_OLDER, voter, candidate, theirs = theirs.1, own = own.1)
        }
    })
}

/// Returns the newest message of `log` if it was sent at `now`, with its copies to other members.
fn just_sent(log: &[Message], now: u64) -> Vec<&Message> {
    let Some(newest) = log.last().filter(|m| m.sent == now) else { return Vec::new() };
    let content = |m: &Message| (m.sent, m.index, m.entries, m.reject);
    let is_copy =
        |m: &&Message| m.from == newest.from && m.kind == newest.kind && content(m) == content(newest);
    log.iter().filter(is_copy).collect()
}

/// Describes the copies of a message in one sentence, and names the receivers that it has not reached.
pub fn broadcast(t: T, copies: &[&Message]) -> String {
    let receivers = |matches: fn(&Message) -> bool| {
        let mut names: Vec<&str> = copies.iter().filter(|m| matches(m)).map(|m| m.to.as_str()).collect();
        names.sort_unstable();
        names.join(", ")
    };
    let all = receivers(|_| true);
    let mut text = copies.last().map(|message| sentence(t, message, &all)).unwrap_or_default();
    for (some, every, to) in [
        (msg::RAFT_MSG_LOST, msg::RAFT_MSG_LOST_ALL, receivers(Message::is_lost)),
        (msg::RAFT_MSG_HELD, msg::RAFT_MSG_HELD_ALL, receivers(|m| m.delivery == MessageStatus::Held)),
    ] {
        if to == all {
            text = t.join(&[&text, t.s(every)]);
        } else if !to.is_empty() {
            text = t.join(&[&text, &say!(t, some, to)]);
        }
    }
    text
}

/// Returns the label and the text of the status line, if the cluster is paused where a message is sent.
pub fn status(t: T, log: &[Message], now: u64) -> Option<(String, String)> {
    let copies = just_sent(log, now);
    let message = copies.last()?;
    // Forwarded requests have no term.
    let label = if message.term > 0 {
        say!(t, msg::RAFT_MSG_TERM, n = num(message.term))
    } else {
        message.kind.clone()
    };
    Some((label, broadcast(t, &copies)))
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
            delivery: MessageStatus::Arrives(sent + 5),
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
        let log = [
            append("m4", 9),
            Message { delivery: MessageStatus::Lost, ..append("m3", 10) },
            append("m2", 10),
        ];
        assert_eq!(line(&log, 10).unwrap(), "Term 3: m1 sends entry 274 to m2, m3. It does not reach m3.");
        assert_eq!(line(&log[..2], 10).unwrap(), "Term 3: m1 sends entry 274 to m3. It is lost.");
    }
}
