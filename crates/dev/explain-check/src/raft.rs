//! Only the leader of a term sends entries and heartbeats, followers address it, and the logs hold what is claimed.

use crate::case::Case;
use crate::verdict::Verdict;
use protocol::explanation::{
    Condition, Endpoint, Message, MessageKind, NodeKind, Outcome, ReplicateSummary, Sequence, Summary,
};
use sim::history::Relation;
use trace::{ClusterEventKind, Stage};

/// The winner of each election, and its term.
struct Elections(Vec<(String, u64)>);

impl Elections {
    fn won(&self, member: &str, term: Option<u64>) -> bool {
        is_id(member)
            || self.0.iter().any(|(winner, won)| winner == member && term.is_none_or(|term| term == *won))
    }
}

/// Reports whether a member is named by its ID, as the peers of one that a script has started are.
fn is_id(member: &str) -> bool {
    member.len() > 8 && u64::from_str_radix(member, 16).is_ok()
}

pub fn check(case: &Case) -> Verdict {
    let events =
        case.context.sim.trace().cluster_events(|e| matches!(e.kind, ClusterEventKind::BecameLeader(_)));
    let term = |kind| if let ClusterEventKind::BecameLeader(term) = kind { term } else { 0 };
    let elections = Elections(events.into_iter().map(|event| (event.process, term(event.kind))).collect());
    for message in &case.e.messages {
        ensure!(message.step < case.steps.passed.len(), "{message:?} has no step");
        ensure!(
            message.from != message.to && is_possible(case, &elections, message),
            "impossible: {message:?}"
        );
    }
    for member in &case.e.members {
        let name = &member.name;
        let history = case.e.processes.iter().find(|history| history.process == *name);
        let has_led =
            history.is_some_and(|history| history.then.iter().any(|(_, was)| *was == Condition::Leader));
        ensure!(!has_led || elections.won(name, None), "{name} has never been the leader");
        if let Some((_, revision)) =
            member.revision.filter(|_| case.observed && case.steps.pipeline.is_write())
        {
            let holds = case.writes.iter().any(|write| write.member == *name && write.revision == revision);
            ensure!(holds, "{name} does not have the write at revision {revision}");
        }
    }
    // A member that appends an entry runs at that step. The last steps show how the client's wait ended.
    let own = case.steps.failure.unwrap_or(case.steps.passed.len().saturating_sub(1));
    for (index, step) in
        case.steps.passed[..own].iter().enumerate().filter(|(_, step)| step.stage == Stage::Append)
    {
        let span = case.t.span(sim::SpanId(step.span)).filter(|_| !step.failed);
        let history =
            case.e.processes.iter().find(|history| span.is_some_and(|span| *span.process == history.process));
        ensure!(
            history.is_none_or(|history| !history.at(index).is_down()),
            "{history:?} has passed step {index}"
        );
    }
    case.summaries().try_for_each(|summary| match summary {
        Summary::Replicate(replicate) => {
            sequence(&elections, &replicate.sequence).and(entry(case, replicate))
        }
        Summary::ReadIndex(read) => sequence(&elections, &read.sequence),
        _ => Ok(()),
    })
}

fn is_possible(case: &Case, elections: &Elections, message: &Message) -> bool {
    use Endpoint::{ApiServer, Client, KmsPlugin, Member, Watchers};
    use MessageKind as K;
    let ran = |member: &str, stages: &[Stage]| {
        is_id(member)
            || stages.iter().any(|stage| case.t.spans_of(*stage).any(|span| *span.process == *member))
    };
    let entrances = [Stage::Propose, Stage::ReadIndex, Stage::Range, Stage::TxnResponse, Stage::EtcdWatch];
    let direct = case.steps.pipeline.is_direct();
    let sends = |leader: &Endpoint, follower: &Endpoint| {
        let leads = |m: &&Message| matches!(m.kind, K::Append { .. } | K::Heartbeat { .. });
        case.e.messages.iter().filter(leads).any(|m| (&m.from, &m.to) == (leader, follower))
    };
    match (message.kind, &message.from, &message.to) {
        (K::Append { term } | K::Heartbeat { term }, Member(from), Member(_)) => {
            elections.won(from, Some(term))
        }
        (K::Proposal, Member(from), Member(to)) => ran(from, &[Stage::Propose]) && elections.won(to, None),
        (K::ReadIndexRequest, Member(follower), Member(leader))
        | (K::ReadIndexResponse, Member(leader), Member(follower)) => {
            ran(follower, &[Stage::ReadIndex]) && elections.won(leader, None)
        }
        (K::AppendAck, Member(from), Member(to)) => ran(from, &[Stage::Append]) && ran(to, &[Stage::Commit]),
        (K::HeartbeatAck, follower, leader) => sends(leader, follower),
        (K::Request, Client, ApiServer(server)) | (K::Response, ApiServer(server), Client) => {
            ran(server, &[Stage::Http])
        }
        (K::Request, Client, Member(member)) | (K::Response, Member(member), Client) => {
            direct && ran(member, &entrances)
        }
        (K::Request, ApiServer(_), Member(member)) | (K::Response, Member(member), ApiServer(_)) => {
            !direct && ran(member, &entrances)
        }
        (K::WatchEvent, Member(member), ApiServer(_) | Watchers) => ran(member, &[Stage::EtcdWatch]),
        (K::WatchEvent, ApiServer(server), Watchers) => ran(server, &[Stage::Watcher]),
        (K::Request, ApiServer(_), KmsPlugin) => true,
        _ => false,
    }
}

fn sequence(elections: &Elections, sequence: &Sequence) -> Verdict {
    for (i, node) in sequence.nodes.iter().enumerate() {
        let member = &sequence.lanes[node.lane].member;
        let incoming = sequence.exchanges.iter().filter(|exchange| exchange.to == i).count();
        let holds = match node.kind {
            NodeKind::Elected(term) => elections.won(member, Some(term)),
            // The leader's own acknowledgement is not a message.
            NodeKind::Commits(n, voters) | NodeKind::Confirms(n, voters) => {
                elections.won(member, None) && 2 * n > voters && (n - 1..=n).contains(&incoming)
            }
            NodeKind::Orders(_) | NodeKind::NotesIndex(_) => {
                elections.won(member, None) && incoming == usize::from(node.lane != sequence.nodes[0].lane)
            }
            _ => true,
        };
        ensure!(holds, "{member} cannot be the one that {:?}, after {incoming} messages", node.kind);
    }
    Ok(())
}

/// Compares the entry with the members' logs.
fn entry(case: &Case, replicate: &ReplicateSummary) -> Verdict {
    let proposals = case.proposals();
    let Some(index) = replicate.index.filter(|_| case.observed && !proposals.is_empty()) else {
        return Ok(());
    };
    let applied = case.history.entries.get(&index).map_or(&[][..], Vec::as_slice);
    let is_own = applied.iter().any(|(_, data)| proposals.contains(&data));
    let stored = case.e.outcome.stored_at().is_some();
    // An entry is committed before it is applied, and a cluster with another history can have applied another.
    let etcd = case.context.etcd;
    let receiver =
        (0..etcd.len()).find(|slot| replicate.receiver.as_deref() == Some(etcd.process(*slot).name()));
    let shares_log = |slot, other| {
        let relation = case.context.sim.histories().relation(etcd.position(slot), other);
        matches!(relation, Relation::Continues | Relation::Behind)
    };
    let is_taken = applied.iter().any(|(other, _)| receiver.is_none_or(|slot| shares_log(slot, *other)));
    ensure!(is_own || !stored && (!is_taken || replicate.commit.is_none()), "entry {index} is another");
    match &case.e.outcome {
        Outcome::Overwritten(_) => {
            ensure!(!is_own && !applied.is_empty(), "entry {index} has not been replaced")
        }
        Outcome::Superseded(_) => ensure!(!is_own, "entry {index} has been applied"),
        Outcome::Unknown { holders } => {
            for slot in (0..etcd.len()).filter(|slot| etcd.applied(*slot).is_some()) {
                let data = etcd.log_entry(slot, index).and_then(|entry| entry.data);
                let (member, holds) =
                    (etcd.process(slot), data.is_some_and(|data| proposals.contains(&&data)));
                let named = holders.iter().any(|holder| holder == member.name());
                ensure!(named == holds, "entry {index} is in {}'s log: {holds}", member.name());
            }
        }
        _ => {}
    }
    Ok(())
}
