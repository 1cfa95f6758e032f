//! When Overview draws the simple picture of three boxes, and what that says about the members.

use i18n::{Msg, T, msg, say};
use predict::network::{Network, Outlook};
use protocol::lesson::OverviewTab;
use protocol::query::picture::{FieldValue, Picture};
use protocol::query::raft::{Meaning, Message, Refusal, Replication};
use protocol::query::{Member, RaftRole};

/// The picture that a lesson has chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PictureSelection {
    /// What the box for etcd contains. With the default, Overview draws the phases.
    pub tab: OverviewTab,
    /// The key of the object that it follows, or the prefix of those that it lists.
    pub key: String,
    /// The field of that object, such as `data.color`.
    pub field: String,
    /// The resource whose watch cache is listed beside the keys, or nothing.
    pub cache: String,
    /// The revision at which the history opens; `None` for the latest.
    pub revision: Option<i64>,
}

/// Says what a member has. Only one that is in contact with a working leader is known to have everything.
///
/// Nothing is known of one that was added, and has no process.
pub fn copy(network: Network, m: &Member) -> Option<Msg> {
    (!m.client_url.is_empty()).then(|| match network.leader_of(m) {
        Some(_) => msg::PICTURE_COPY,
        None if m.role == RaftRole::Stopped => msg::PICTURE_COPY_STOPPED,
        None => msg::PICTURE_COPY_BEHIND,
    })
}

/// How a stored value is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// It is the followed value.
    Followed,
    /// It is an older version of the followed value.
    Stale,
    /// It is in a list of objects, none of which is followed.
    Plain,
}

impl Mark {
    /// Returns the mark of what a member has, which is stale if another running member has a newer value.
    pub fn of_copy(values: &Picture, m: &Member, copy: &FieldValue) -> Mark {
        let is_newest = |(revision, newest): &(i64, FieldValue)| match copy {
            // Ciphertexts are not compared.
            FieldValue::Encrypted(_) => m.revision >= revision.unsigned_abs(),
            _ => copy == newest,
        };
        if values.versions.iter().flatten().next().is_some_and(is_newest) {
            Mark::Followed
        } else {
            Mark::Stale
        }
    }
}

/// Says whether the members work together, beside the title of their box. The flag is set if they cannot.
pub fn state(t: T, network: Network) -> (String, bool) {
    let (n, running) = (network.voters(), network.running_voters());
    match network.outlook() {
        _ if network.cluster.members.is_empty() => (t.s(msg::PICTURE_MEMBERS_UNKNOWN).into(), false),
        Outlook::Commits { .. } if running == n => {
            (say!(t, msg::PICTURE_MEMBERS, n = network.cluster.size()), false)
        }
        Outlook::Commits { .. } => (say!(t, msg::PICTURE_ENOUGH, running, all = n), false),
        Outlook::Election | Outlook::Starting => (t.s(msg::PICTURE_ELECTION).into(), false),
        Outlook::NoQuorum if running < network.quorum() => {
            (say!(t, msg::PICTURE_TOO_FEW, quorum = network.quorum(), all = n), true)
        }
        Outlook::NoQuorum | Outlook::Held { .. } | Outlook::Split => (t.s(msg::PICTURE_APART).into(), true),
    }
}

/// What a line about an election reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ballot {
    /// A member has voted for a candidate.
    Granted,
    /// A member has refused to.
    Refused,
    /// No member leads, and the next one to request votes is waiting for its timeout.
    Awaited,
}

/// Tells the story of the election that is under way, or that the leader has won, oldest first.
pub fn election(t: T, network: Network, replication: &Replication) -> Vec<(Ballot, String)> {
    let running = || network.cluster.members.iter().filter(|m| network.is_running(m));
    let leader = running().find(|m| m.role == RaftRole::Leader);
    // A pre-vote is for the term that its candidate would lead, and a vote for the term that it has begun.
    let term = |m: &Member| m.term + u64::from(!matches!(m.role, RaftRole::Leader | RaftRole::Candidate));
    let contested = leader.map_or(running().map(term).max().unwrap_or(0), term);
    let rounds = replication.notable.iter().filter(|round| round.candidate().is_some());
    let rounds = rounds.filter(|round| round.requests.iter().all(|request| request.term >= contested));
    let line = |response: &Message| {
        let (voter, candidate) = (&response.from, &response.to);
        match (response.meaning(), &response.refusal) {
            _ if !response.has_arrived(replication.now) => None,
            (Meaning::Grant { .. }, _) => {
                Some((Ballot::Granted, say!(t, msg::PICTURE_VOTE, voter, candidate)))
            }
            (_, Some(Refusal::LogBehind { .. })) => {
                Some((Ballot::Refused, say!(t, msg::PICTURE_VOTE_BEHIND, voter, candidate)))
            }
            _ => Some((Ballot::Refused, say!(t, msg::PICTURE_VOTE_REFUSED, voter, candidate))),
        }
    };
    let timers = running().filter_map(|m| Some(replication.replica(&m.name)?.election_timer?.left));
    let awaited = timers
        .min()
        .filter(|_| leader.is_none())
        .map(|left| (Ballot::Awaited, say!(t, msg::PICTURE_VOTE_AWAITED, n = left.div_ceil(1_000_000_000))));
    rounds.flat_map(|round| &round.responses).filter_map(line).chain(awaited).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::Cluster;

    /// Returns the state of members with these roles, and what the last of them is said to have.
    fn said(roles: [RaftRole; 3]) -> (String, bool, &'static str) {
        let member = |(n, role)| Member {
            name: format!("m{n}"),
            id: n,
            client_url: "url".into(),
            role,
            ..Member::default()
        };
        let cluster = Cluster { members: (1..).zip(roles).map(member).collect(), ..Cluster::default() };
        let (t, network) = (T::default(), Network { cluster: &cluster, holds: &[] });
        let (text, is_stuck) = state(t, network);
        (text, is_stuck, t.s(copy(network, &cluster.members[2]).unwrap()))
    }

    #[test]
    fn a_member_without_a_process_is_not_said_to_have_a_copy() {
        let added = Member { role: RaftRole::Stopped, ..Member::default() };
        assert_eq!(copy(Network { cluster: &Cluster::default(), holds: &[] }, &added), None);
    }

    #[test]
    fn only_a_copy_of_the_newest_version_is_followed() {
        let color = |name: &str| FieldValue::Entries(vec![("color".into(), name.into())]);
        let encrypted = || FieldValue::Encrypted(vec![1]);
        let mark = |newest, revision, copy| {
            let values = Picture { versions: Some(vec![(9, newest)]), ..Picture::default() };
            Mark::of_copy(&values, &Member { revision, ..Member::default() }, &copy)
        };
        assert_eq!(mark(color("blue"), 9, color("blue")), Mark::Followed);
        assert_eq!(mark(color("blue"), 8, color("red")), Mark::Stale);
        assert_eq!(mark(encrypted(), 9, encrypted()), Mark::Followed);
        assert_eq!(mark(encrypted(), 8, encrypted()), Mark::Stale);
    }

    #[test]
    fn the_picture_follows_a_crash_to_the_loss_of_the_quorum() {
        use RaftRole::{Follower, Leader, Stopped};
        let (full, behind) = ("a copy of every object", "a copy that may be out of date");
        assert_eq!(said([Leader, Follower, Follower]), ("3 servers, called members".into(), false, full));
        assert_eq!(said([Stopped, Follower, Follower]), ("choosing a leader…".into(), false, behind));
        assert_eq!(said([Stopped, Leader, Follower]), ("2 of 3 run, which is enough".into(), false, full));
        assert_eq!(said([Stopped, Stopped, Follower]), ("stuck until 2 of 3 run".into(), true, behind));
    }
}
