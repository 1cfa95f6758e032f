//! Replicate and ReadIndex: who sent what to whom. Senders and receivers are those that the members recorded.

use crate::spans::entry_index;
use crate::walk::Walk;
use collect::CollectTree;
use indexmap::IndexSet;
use protocol::explanation::{
    CommitResult, Exchange, Lane, MessageKind, Node, NodeKind, ReadIndexResult, ReadIndexSummary,
    ReplicateSummary, Sequence,
};
use sim::SpanRecord;
use std::collections::BTreeSet;
use trace::{Attribute, Phase, Safeguard, Stage, find};

/// Returns the members that have written the described entry to their WAL.
pub(crate) fn holders(walk: &Walk) -> Vec<String> {
    let written = walk.caused_then(Stage::Append).filter(|span| span.passed && entry_index(span).is_some());
    written.map(|span| span.process.to_string()).collect_tree::<BTreeSet<_>>().into_iter().collect()
}

/// Returns the leader that a span's member knew of, and its term.
fn leader(span: &SpanRecord) -> Option<(&str, u64)> {
    find!(span.attributes, Attribute::Leader { name, term } => (name.as_str(), *term))
}

/// Returns the members that formed a quorum, and all voters.
fn acknowledged(span: &SpanRecord) -> Option<(&[String], &[String])> {
    find!(span.attributes, Attribute::Acknowledged { members, voters } => (&members[..], &voters[..]))
}

/// Collects the nodes and messages of a [`Sequence`] by member name.
#[derive(Default)]
struct Builder<'a> {
    nodes: Vec<(&'a str, usize, NodeKind)>,
    exchanges: Vec<Exchange>,
}

impl<'a> Builder<'a> {
    fn node(&mut self, member: &'a str, column: usize, kind: NodeKind) -> usize {
        self.nodes.push((member, column, kind));
        self.nodes.len() - 1
    }

    /// Adds a message, unless both nodes are on one member.
    fn send(&mut self, kind: MessageKind, from: usize, to: usize) {
        if self.nodes[from].0 != self.nodes[to].0 {
            self.exchanges.push(Exchange { kind, from, to });
        }
    }

    /// Gives each voter a lane. If no quorum has named them, they are the cluster's present voters.
    fn finish(self, walk: &Walk, voters: Option<&[String]>, leader: Option<&str>) -> Sequence {
        let members = walk.context.voters();
        let mut names: BTreeSet<_> =
            self.nodes.iter().map(|(member, ..)| (*member).to_owned()).collect_tree();
        names.extend(leader.map(str::to_owned));
        match voters {
            Some(voters) => names.extend(voters.iter().cloned()),
            None if members.iter().any(|member| names.contains(member)) => names.extend(members),
            None => {}
        }
        // Without a quorum, the leader is only the last that a member knew of.
        let leader = leader.filter(|name| voters.is_some() || crate::conditions::leads_at_end(walk, name));
        let columns: BTreeSet<_> = self.nodes.iter().map(|(_, column, _)| *column).collect_tree();
        let node = |(member, column, kind): (&str, usize, NodeKind)| Node {
            lane: names.iter().take_while(|name| *name != member).count(),
            column: columns.range(..column).count(),
            kind,
        };
        Sequence {
            nodes: self.nodes.into_iter().map(node).collect(),
            exchanges: self.exchanges,
            lanes: names
                .iter()
                .map(|name| Lane { leader: leader == Some(name), member: name.clone() })
                .collect(),
        }
    }
}

pub(super) fn replicate(walk: &Walk) -> Option<ReplicateSummary> {
    let Some(propose) = walk.last(Phase::Replicate, Stage::Propose) else {
        let has_begun =
            walk.last_step(Phase::Replicate).is_some() || walk.failing_phase() == Some(Phase::Replicate);
        return has_begun.then(ReplicateSummary::default);
    };
    let appends: Vec<_> =
        walk.caused_then(Stage::Append).filter(|span| entry_index(span).is_some()).collect();
    let ordered = appends
        .iter()
        .find(|span| find!(span.attributes, Attribute::Append { leader: true, .. } => ()).is_some());
    let index = ordered.and_then(|span| entry_index(span));
    // Each leader that has the entry waits for a quorum. The first and the deciding one are drawn.
    let waits: Vec<_> = walk.caused(Stage::Quorum).collect();
    let committed = waits.iter().position(|span| acknowledged(span).is_some());
    let last = committed.or(waits.len().checked_sub(1));

    let mut b = Builder::default();
    let receives = b.node(&propose.process, 0, NodeKind::Receives);
    let mut current = leader(propose).map(|(name, _)| name);
    let mut source = match (ordered.zip(index), current) {
        (Some((span, index)), _) => Some(b.node(&span.process, 1, NodeKind::Orders(index))),
        (None, Some(leader)) if *leader != *propose.process => Some(b.node(leader, 1, NodeKind::Unreached)),
        (None, _) => None,
    };
    source.into_iter().for_each(|source| b.send(MessageKind::Proposal, receives, source));
    for (i, wait) in waits.iter().enumerate().filter(|(i, _)| *i == 0 || Some(*i) == last) {
        let Some((name, term)) = leader(wait) else { continue };
        let column = if i == 0 { 1 } else { 3 };
        if i > 0 {
            source = Some(b.node(&wait.process, column, NodeKind::Elected(term)));
        }
        current = Some(name);
        let Some(source) = source else { continue };
        let quorum = acknowledged(wait);
        let mut followers = IndexSet::new();
        for span in appends.iter().filter(|span| span.passed && leader(span) == Some((name, term))) {
            if followers.insert(&span.process) {
                let late = quorum.is_some() && span.start_event > wait.end_event;
                let counts =
                    quorum.is_none_or(|(members, _)| members.iter().any(|member| *member == *span.process));
                let kind = match (counts, late) {
                    (true, _) => NodeKind::Appends,
                    (false, false) => NodeKind::AppendsUncounted,
                    (false, true) => NodeKind::AppendsLater,
                };
                let node = b.node(&span.process, column + 1 + usize::from(late), kind);
                b.send(MessageKind::Append { term }, source, node);
            }
        }
        if let Some((members, voters)) = quorum {
            let commits = b.node(&wait.process, column + 2, NodeKind::Commits(members.len(), voters.len()));
            for member in members {
                // A member that a script has started knows its peers only by their IDs.
                if !b.nodes.iter().any(|(name, _, kind)| name == member && *kind != NodeKind::Receives) {
                    let node = b.node(member, column + 1, NodeKind::Appends);
                    b.send(MessageKind::Append { term }, source, node);
                }
                let holds = |(name, _, kind): &(&str, usize, NodeKind)| {
                    name == member && matches!(kind, NodeKind::Appends | NodeKind::Orders(_))
                };
                b.nodes
                    .iter()
                    .rposition(holds)
                    .into_iter()
                    .for_each(|n| b.send(MessageKind::AppendAck, n, commits));
            }
        } else if Some(i) == last && (wait.end.is_some() || walk.failing_phase() == Some(Phase::Replicate)) {
            b.node(&wait.process, column + 2, NodeKind::NoQuorum);
        }
    }

    let commit = committed.map(|i| waits[i]);
    let voters = commit.and_then(acknowledged).map(|(_, voters)| voters);
    let unsynced = Attribute::SafeguardDisabled(Safeguard::WalFsync);
    Some(ReplicateSummary {
        receiver: Some(propose.process.to_string()),
        index,
        quorum: last.and_then(|i| find!(waits[i].attributes, Attribute::Quorum { size } => *size)),
        holders: holders(walk),
        unsynced: appends.iter().any(|span| span.attributes.0.contains(&unsynced)),
        commit: commit.map(|span| CommitResult {
            leader: span.process.to_string(),
            voters: voters.map_or(0, <[_]>::len),
            took: span.end.map_or(0, |end| end.0 - propose.start.0),
        }),
        sequence: b.finish(walk, voters, current),
    })
}

pub(super) fn read_index(walk: &Walk) -> Option<ReadIndexSummary> {
    let span = walk.last(Phase::ReadIndex, Stage::ReadIndex)?;
    let quorum = find!(span.attributes, Attribute::ReadIndex { quorum, .. } => *quorum)?;
    let result = find!(span.attributes,
        Attribute::ReadIndexConfirmed { index } => ReadIndexResult::Confirmed(*index),
        Attribute::SafeguardDisabled(_) => ReadIndexResult::Skipped,
    );
    let result = result.unwrap_or(ReadIndexResult::Unconfirmed);
    let mut b = Builder::default();
    let receives = b.node(&span.process, 0, NodeKind::Receives);
    match (result, leader(span).zip(acknowledged(span))) {
        (ReadIndexResult::Confirmed(index), Some(((leader, term), (members, voters)))) => {
            let notes = b.node(leader, 1, NodeKind::NotesIndex(index));
            b.send(MessageKind::ReadIndexRequest, receives, notes);
            let followers = members.iter().filter(|member| *member != leader);
            let responses: Vec<_> =
                followers.map(|member| b.node(member, 2, NodeKind::Acknowledges)).collect();
            for voter in voters.iter().filter(|voter| !members.contains(voter)) {
                let uncounted = b.node(voter, 2, NodeKind::Uncounted);
                b.send(MessageKind::Heartbeat { term }, notes, uncounted);
            }
            let confirms = b.node(leader, 3, NodeKind::Confirms(members.len(), voters.len()));
            for response in responses {
                b.send(MessageKind::Heartbeat { term }, notes, response);
                b.send(MessageKind::HeartbeatAck, response, confirms);
            }
            let applied = b.node(&span.process, 4, NodeKind::Applied(index));
            b.send(MessageKind::ReadIndexResponse, confirms, applied);
        }
        (ReadIndexResult::Confirmed(index), None) => _ = b.node(&span.process, 1, NodeKind::Applied(index)),
        (ReadIndexResult::Unconfirmed, _) => _ = b.node(&span.process, 1, NodeKind::Unconfirmed),
        (ReadIndexResult::Skipped, _) => {}
    }
    let sequence =
        b.finish(walk, acknowledged(span).map(|(_, voters)| voters), leader(span).map(|(name, _)| name));
    Some(ReadIndexSummary { member: span.process.to_string(), quorum, result, sequence })
}
