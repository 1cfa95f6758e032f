//! Groups Raft messages into exchanges: a member's request to the others, and their responses.
//!
//! Each function takes the latest part of the message log, oldest first.

use protocol::query::raft::{Exchange, Meaning, Message};

/// Returns the exchange that the newest message belongs to.
pub fn newest(log: &[Message]) -> Exchange {
    let Some(last) = log.last() else { return Exchange::default() };
    if !last.is_response() {
        return broadcast(log, last);
    }
    let request = log.iter().rev().find(|request| answers(last, request));
    let mut exchange = request.map(|request| broadcast(log, request)).unwrap_or_default();
    exchange.responses.retain(|response| response.from != last.from);
    exchange.responses.push(last.clone());
    exchange
}

/// Returns each member's latest campaign, the latest snapshot, and the appends of the entry at `index`, oldest first.
/// Those are the latest sender's, so they are of the entry that has replaced another.
pub fn notable(log: &[Message], index: Option<u64>) -> Vec<Exchange> {
    let mut exchanges: Vec<Exchange> = Vec::new();
    for request in log.iter().rev().filter(|m| matches!(m.meaning(), Meaning::Campaign { .. })) {
        if exchanges.iter().all(|exchange| exchange.candidate() != Some(&request.from)) {
            exchanges.push(broadcast(log, request));
        }
    }
    exchanges.extend(
        log.iter().rfind(|m| m.meaning() == Meaning::Snapshot).map(|snapshot| broadcast(log, snapshot)),
    );
    let carries = |m: &Message| {
        m.meaning() == Meaning::Append
            && index.is_some_and(|index| m.index < index && index <= m.last_index())
    };
    if let Some(last) = log.iter().rfind(|m| carries(m)) {
        exchanges.push(collect(log, |m| carries(m) && (&m.from, m.term) == (&last.from, last.term)));
    }
    exchanges.sort_by_key(|exchange| exchange.requests.last().map(|request| request.id));
    exchanges
}

/// Returns the exchange of a request and its copies, which were sent at the same time.
fn broadcast(log: &[Message], request: &Message) -> Exchange {
    let content = |m: &Message| (m.sent, m.meaning(), m.last_index());
    collect(log, |m| m.from == request.from && content(m) == content(request))
}

/// Returns the exchange of the latest request to each receiver that satisfies `is_request`.
fn collect(log: &[Message], is_request: impl Fn(&Message) -> bool) -> Exchange {
    let mut requests: Vec<Message> = Vec::new();
    for request in log.iter().filter(|m| is_request(m)) {
        requests.retain(|earlier| earlier.to != request.to);
        requests.push(request.clone());
    }
    let response = |request: &Message| log.iter().find(|m| answers(m, request)).cloned();
    Exchange { responses: requests.iter().filter_map(response).collect(), requests }
}

/// Reports whether `response` can be the one to `request`. Raft does not say which message it responds to.
fn answers(response: &Message, request: &Message) -> bool {
    let is_later = response.id > request.id && request.has_arrived(response.sent);
    if !is_later || response.from != request.to || response.to != request.from {
        return false;
    }
    match (request.meaning(), response.meaning()) {
        (Meaning::Append | Meaning::Commit | Meaning::Snapshot, Meaning::Acknowledge) => {
            response.index == request.last_index()
        }
        (Meaning::Append | Meaning::Commit, Meaning::Mismatch) => response.index == request.index,
        (Meaning::Append | Meaning::Commit | Meaning::Heartbeat, Meaning::NewerTerm) => {
            response.term > request.term
        }
        (
            Meaning::Campaign { is_pre_vote: asked },
            Meaning::Grant { is_pre_vote } | Meaning::Refuse { is_pre_vote },
        ) => asked == is_pre_vote && (response.reject || response.term == request.term),
        (Meaning::Heartbeat, Meaning::HeartbeatResponse)
        | (Meaning::ReadIndex, Meaning::ReadIndexResponse) => true,
        _ => false,
    }
}
