//! Decides what the Raft view is about now: which messages it draws, and what its headline says.

use crate::network::{Network, Outlook};
use protocol::query::raft::{Exchange, Message, Refusal, Replication, UserWrite, WriteState};
use protocol::query::{Member, RaftRole};

/// A new cluster starts in term 1, so this is the term of the election that is part of its start.
const FIRST_ELECTION: u64 = 2;

/// Returns the latest notable exchange, if it is still true of the cluster.
pub fn current_exchange<'a>(network: Network, replication: &'a Replication) -> Option<&'a Exchange> {
    let member = |name: &str| network.cluster.members.iter().find(|m| m.name == name);
    // An arrow through a wall, or from a member that has crashed since, would be a false picture.
    let is_possible = |message: &Message| {
        member(&message.from).zip(member(&message.to)).is_some_and(|(from, to)| {
            let passes = to.role != RaftRole::Stopped && !network.is_cut(from, to);
            // One that is due at this instant may still be lost.
            from.role != RaftRole::Stopped
                && (passes || !message.has_arrived(replication.now.saturating_sub(1)))
        })
    };
    // A member that is cut off campaigns for ever, which must not hide what the majority does.
    let outlook = network.outlook();
    let matters = |request: &Message, m: &Member| {
        let is_open = is_campaigning(m) || request.term > m.term;
        match &outlook {
            Outlook::Commits { leader, .. } | Outlook::Held { leader } => {
                m.name == *leader && m.term > FIRST_ELECTION
            }
            Outlook::Election => is_open && network.reaches_quorum(m),
            Outlook::Starting | Outlook::NoQuorum | Outlook::Split => is_open,
        }
    };
    let is_shown = |exchange: &&Exchange| match exchange.candidate() {
        Some(name) => member(name).is_some_and(|m| matters(&exchange.requests[0], m)),
        None => true,
    };
    replication.notable.iter().rfind(is_shown).filter(|exchange| exchange.messages().all(is_possible))
}

/// The most important thing that is going on.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs, reason = "each variant documents its fields")]
pub enum Situation<'a> {
    /// `holder` has appended the user's write, and reaches no quorum. It `is_doomed` if others can win an election,
    /// and none of them has it.
    Stranded { holder: &'a Member, is_doomed: bool },
    /// `response` rejects a candidate while no leader can commit. `lacks_write` if only the voter has the user's write.
    Refused { response: &'a Message, lacks_write: bool, winners: Vec<&'a Member> },
    /// A voter has ignored this `request` for its vote, because it has only just heard from a leader.
    Ignored { request: &'a Message, winners: Vec<&'a Member> },
    /// No leader can commit, and each of `winners` would get a quorum of votes.
    Election { winners: Vec<&'a Member>, ahead: Option<Ahead<'a>> },
    /// The outlook says it all.
    Outlook(Outlook),
}

/// The member that is closest to being elected.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Ahead<'a> {
    /// It is the only one that requests votes.
    Campaigns(&'a Member),
    /// None does, its election timer runs out first, and the others will listen by then.
    TimesOutFirst(&'a Member),
}

impl<'a> Situation<'a> {
    /// Returns the situation of a cluster, for the write that `replication` follows.
    pub fn of(network: Network<'a>, replication: &'a Replication) -> Situation<'a> {
        let (outlook, write) = (network.outlook(), replication.write.as_ref());
        let has_write = |name: &String| write.is_some_and(|write| write.holders.contains(name));
        let can_win = |m: &&Member| outlook == Outlook::Election && network.can_win(m);
        let winners: Vec<_> = network.cluster.members.iter().filter(can_win).collect();
        if let Some(holder) = write.and_then(|write| stranded(network, write)) {
            let is_doomed = !winners.is_empty() && !winners.iter().any(|m| has_write(&m.name));
            return Situation::Stranded { holder, is_doomed };
        }
        if outlook != Outlook::Election {
            return Situation::Outlook(outlook);
        }
        let campaign =
            current_exchange(network, replication).filter(|exchange| exchange.candidate().is_some());
        let is_ignored = |request: &&Message| matches!(request.refusal, Some(Refusal::Ignored(_)));
        let unanswered = campaign.filter(|campaign| campaign.responses.is_empty());
        if let Some(request) = unanswered.and_then(|campaign| campaign.requests.iter().find(is_ignored)) {
            return Situation::Ignored { request, winners };
        }
        let is_decisive =
            |response: &&Message| response.reject && winners.iter().all(|m| m.name != response.to);
        match campaign.and_then(|campaign| campaign.responses.iter().find(is_decisive)) {
            Some(response) => {
                let lacks_write = has_write(&response.from) && !has_write(&response.to);
                Situation::Refused { response, lacks_write, winners }
            }
            None => Situation::Election { ahead: ahead(network, replication, &winners), winners },
        }
    }
}

fn is_campaigning(m: &Member) -> bool {
    matches!(m.role, RaftRole::Candidate | RaftRole::PreCandidate)
}

fn stranded<'a>(network: Network<'a>, write: &UserWrite) -> Option<&'a Member> {
    let m = network.cluster.members.iter().find(|m| Some(&m.name) == write.leader.as_ref())?;
    let is_waiting = write.state == WriteState::Uncommitted && write.holders.contains(&m.name);
    (is_waiting && network.is_running(m) && !network.reaches_quorum(m)).then_some(m)
}

fn ahead<'a>(network: Network, replication: &Replication, winners: &[&'a Member]) -> Option<Ahead<'a>> {
    match winners.iter().copied().filter(|m| is_campaigning(m)).collect::<Vec<_>>()[..] {
        [] => {}
        [only] => return Some(Ahead::Campaigns(only)),
        _ => return None,
    }
    // Over a slow or lossy link, the first request need not be the first to arrive.
    let mut links = network.cluster.links.iter();
    if links.any(|link| link.delay > 0 || link.loss > 0) {
        return None;
    }
    let timer = |m: &Member| replication.replica(&m.name)?.election_timer;
    let is_before = |m: &Member, peer: &Member| {
        timer(m)
            .zip(timer(peer))
            .is_some_and(|(own, theirs)| theirs.lease < own.left && own.left < theirs.left)
    };
    let is_first = |m: &&Member| winners.iter().all(|peer| peer.name == m.name || is_before(m, peer));
    winners.iter().copied().find(is_first).map(Ahead::TimesOutFirst)
}
