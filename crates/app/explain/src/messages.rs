//! The messages between processes, and what each member did, for the diagram.

use crate::ending;
use crate::request_trace::server;
use crate::spans::wrote;
use crate::walk::Walk;
use protocol::explanation::{
    Endpoint, Explanation, MemberReport, Message, MessageKind, NodeKind, Sequence, Summary,
};
use sim::SpanRecord;
use trace::{Attribute, Phase, Stage, find};

fn member(span: &SpanRecord) -> Endpoint {
    Endpoint::Member(span.process.to_string())
}

/// Returns the Raft messages of a request, and the phase in which they are sent.
fn sequence(e: &Explanation) -> Option<(&Sequence, Phase)> {
    e.phases.iter().find_map(|report| match report.summary.as_ref()? {
        Summary::Replicate(replicate) => Some((&replicate.sequence, report.phase)),
        Summary::ReadIndex(read) => Some((&read.sequence, report.phase)),
        _ => None,
    })
}

/// Returns the messages, given the summaries in `e`.
pub(crate) fn of(walk: &Walk, e: &Explanation) -> Vec<Message> {
    let mut out = Vec::new();
    let mut send = |kind, from: &Endpoint, to: &Endpoint, step: Option<usize>| {
        out.extend(step.map(|step| Message { kind, from: from.clone(), to: to.clone(), step }));
    };
    let api_server = server(walk.t).map(|name| Endpoint::ApiServer(name.to_owned()));
    let caller = api_server.as_ref().unwrap_or(&Endpoint::Client);
    let response = walk.step(Phase::Respond, Stage::Response);
    // An endpoint without objects responds without a stage for that.
    let handled = || ending::handled(walk.t).and(walk.steps.passed.len().checked_sub(1));
    let response = response.or_else(handled).filter(|_| ending::is_delivered(walk.t));
    if let Some(api_server) = &api_server {
        send(MessageKind::Request, &Endpoint::Client, api_server, walk.step(Phase::Request, Stage::Http));
    }

    let entrances = [
        (Phase::Replicate, Stage::Propose),
        (Phase::ReadIndex, Stage::ReadIndex),
        (Phase::Range, Stage::Range),
        (Phase::Respond, Stage::TxnResponse),
        (Phase::Notify, Stage::EtcdWatch),
    ];
    let watches = matches!(e.summary(Phase::Notify), Some(Summary::WatchCreated(_)));
    let mut entrances = entrances.into_iter().filter(|(phase, _)| *phase != Phase::Notify || watches);
    if let Some((span, step)) = entrances.find_map(|(p, s)| walk.last(p, s).zip(walk.step(p, s))) {
        send(MessageKind::Request, caller, &member(span), Some(step));
        let range = walk.last(Phase::Range, Stage::Range).filter(|span| span.passed);
        let returned = match range {
            Some(_) => walk
                .last_step(Phase::Range)
                .map(|step| step + 1)
                .filter(|next| *next < walk.steps.passed.len()),
            None if walk.is_earlier() => walk.step(Phase::Store, Stage::TxnResponse),
            None if walk.t.spans_of(Stage::TxnResponse).any(|s| s.passed && s.id >= span.id) || watches => {
                walk.step(Phase::Respond, Stage::Response)
            }
            None => None,
        };
        send(MessageKind::Response, &member(range.unwrap_or(span)), caller, returned);
    }

    if let Some((sequence, phase)) = sequence(e) {
        let endpoint =
            |node: usize| Endpoint::Member(sequence.lanes[sequence.nodes[node].lane].member.clone());
        for exchange in &sequence.exchanges {
            let step = match (exchange.kind, &sequence.nodes[exchange.from].kind) {
                (MessageKind::Proposal, _) => walk.step(phase, Stage::Propose),
                (MessageKind::Append { .. }, NodeKind::Orders(_)) => walk.step(phase, Stage::Append),
                _ => None,
            };
            let step = step.or(walk.last_step(phase));
            send(exchange.kind, &endpoint(exchange.from), &endpoint(exchange.to), step);
        }
    }

    for phase in [Phase::Encrypt, Phase::Decrypt] {
        if let Some(Summary::Encrypt(cipher) | Summary::Decrypt(cipher)) = e.summary(phase)
            && cipher.keys.as_ref().is_some_and(|keys| keys.plugin_calls > 0)
        {
            send(MessageKind::Request, caller, &Endpoint::KmsPlugin, walk.last_step(phase));
        }
    }

    if let Some(api_server) = &api_server {
        send(MessageKind::Response, api_server, &Endpoint::Client, response);
    }

    if let Some(sent) = walk.last(Phase::Notify, Stage::EtcdWatch).filter(|_| !watches) {
        let step = walk.step(Phase::Notify, Stage::EtcdWatch);
        let received = walk.t.spans.iter().find(|span| span.parent == Some(sent.id));
        let direct = find!(sent.attributes, Attribute::EtcdWatchSent { watch_trace: Some(_), .. } => ());
        if let Some(receiver) = received.map(|span| Endpoint::ApiServer(span.process.to_string())) {
            send(MessageKind::WatchEvent, &member(sent), &receiver, step);
            send(
                MessageKind::WatchEvent,
                &receiver,
                &Endpoint::Watchers,
                walk.step(Phase::Notify, Stage::Watcher),
            );
        } else if direct.is_some() {
            send(MessageKind::WatchEvent, &member(sent), &Endpoint::Watchers, step);
        }
    }
    out.sort_by_key(|message| message.step);
    out
}

/// Returns what each member in the Raft exchange did, or the one that served a serializable read.
pub(crate) fn members(walk: &Walk, e: &Explanation) -> Vec<MemberReport> {
    let range = match e.summary(Phase::Range) {
        Some(Summary::Range(range)) => Some(range),
        _ => None,
    };
    let read = |name: &str| {
        let step = walk.last_step(Phase::Range).filter(|step| !walk.steps.passed[*step].failed);
        step.zip(range.filter(|range| range.member == name).map(|range| range.revision))
    };
    let Some((sequence, phase)) = sequence(e) else {
        let report =
            |name: &String| MemberReport { name: name.clone(), revision: read(name), ..Default::default() };
        return range.map(|range| report(&range.member)).into_iter().collect();
    };
    let report = |(lane, name): (usize, &String)| {
        let orders =
            sequence.nodes.iter().any(|node| node.lane == lane && matches!(node.kind, NodeKind::Orders(_)));
        let own = |span: &&SpanRecord| span.passed && *span.process == **name;
        let appended = walk.caused_then(Stage::Append).filter(own).find_map(crate::spans::entry_index);
        let first = walk.step(phase, Stage::Append).filter(|_| orders);
        let created = walk.caused(Stage::Mvcc).filter(own).find(|span| wrote(span) && appended.is_some());
        let created =
            created.and_then(|span| find!(span.attributes, Attribute::Mvcc { revision, .. } => *revision));
        MemberReport {
            name: name.clone(),
            appended: appended.and(first.or(walk.last_step(phase))),
            revision: walk.step(Phase::Store, Stage::Mvcc).zip(created).or_else(|| read(name)),
        }
    };
    sequence.lanes.iter().map(|lane| &lane.member).enumerate().map(report).collect()
}
