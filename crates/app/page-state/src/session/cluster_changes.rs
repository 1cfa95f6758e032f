//! Detects crashes, restarts and elections by comparing consecutive results of the cluster query.

use protocol::query::{Cluster, Member, RaftRole};
use trace::{ClusterEvent, ClusterEventKind};

use i18n::{T, msg, say};

/// The latest change to the cluster's processes or leader.
#[derive(Clone, Debug, Default)]
pub struct ClusterChanges {
    /// `None` until there is one, and after a rewind.
    pub latest: Option<ClusterEvent>,
    /// The next result is from another point in the timeline, so its differences are not changes.
    rewound: bool,
}

impl ClusterChanges {
    pub(crate) fn rewind(&mut self) {
        *self = ClusterChanges { latest: None, rewound: true };
    }

    pub(crate) fn update(&mut self, before: &Cluster, now: &Cluster, time: u64) {
        if !std::mem::take(&mut self.rewound) {
            self.latest = since(before, now, time).or(self.latest.take());
        }
    }
}

/// Returns the latest change between two results. A new leader takes precedence over what caused the election.
fn since(before: &Cluster, now: &Cluster, time: u64) -> Option<ClusterEvent> {
    let event =
        |process: &str, kind| ClusterEvent { time, process: process.into(), kind, log_line: String::new() };
    let mut changed = now.processes.iter().filter_map(|p| {
        let was = before.processes.iter().find(|old| old.name == p.name)?;
        let kind = match (was.alive, p.alive, was.paused, p.paused) {
            (true, false, ..) => ClusterEventKind::Crashed,
            (false, true, ..) => ClusterEventKind::Restarted,
            (_, _, false, true) => ClusterEventKind::Paused,
            (_, _, true, false) => ClusterEventKind::Resumed,
            _ => return None,
        };
        Some(event(&p.name, kind))
    });
    let leader = |c: &Cluster| newest_leader(c).map(|m| (m.name.clone(), m.term));
    let elected =
        leader(now).filter(|new| !before.members.is_empty() && leader(before).as_ref() != Some(new));
    elected
        .map(|(name, term)| event(&name, ClusterEventKind::BecameLeader(term)))
        .or_else(|| changed.next_back())
}

/// Returns the current leader's election as an event.
pub fn leadership(c: &Cluster, time: u64) -> Option<ClusterEvent> {
    let of = |m: &Member| (m.name.clone(), ClusterEventKind::BecameLeader(m.term));
    newest_leader(c).map(of).map(|(process, kind)| ClusterEvent {
        time,
        process,
        kind,
        log_line: String::new(),
    })
}

/// Returns the leader of the highest term. A partitioned member can still be the leader of an earlier one.
pub fn newest_leader(c: &Cluster) -> Option<&Member> {
    c.members.iter().filter(|m| m.role == RaftRole::Leader).max_by_key(|m| m.term)
}

/// If there is no leader, describes the state of the election and what would end it.
pub fn election(t: T, c: &Cluster) -> Option<(String, String)> {
    if c.members.is_empty() || newest_leader(c).is_some() {
        return None;
    }
    let voters = c.members.iter().filter(|m| m.role != RaftRole::Learner);
    let up = voters.clone().filter(|m| m.role != RaftRole::Stopped).count();
    let all = voters.count();
    let quorum = all / 2 + 1;
    if up < quorum {
        return Some((say!(t, msg::NOW_QUORUM, all, up), say!(t, msg::THEN_QUORUM, all, n = quorum)));
    }
    let with_role = |role| c.members.iter().find(|m| m.role == role);
    let now = match (with_role(RaftRole::Candidate), with_role(RaftRole::PreCandidate)) {
        (Some(m), _) => say!(t, msg::STORY_CAMPAIGNS, process = m.name, term = m.term),
        (_, Some(m)) => say!(t, msg::NOW_PREVOTE, process = m.name),
        _ => t.s(msg::NOW_LEADERLESS).into(),
    };
    Some((now, say!(t, msg::THEN_ELECTION, all, n = quorum)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use i18n::Lang;
    use protocol::query::Process;

    fn cluster(roles: [RaftRole; 3], term: u64) -> Cluster {
        let names = ["m1", "m2", "m3"].map(String::from);
        let member = |(name, role)| Member { name, role, term, ..Member::default() };
        let process = |(name, role)| Process { name, alive: role != RaftRole::Stopped, ..Process::default() };
        Cluster {
            members: names.clone().into_iter().zip(roles).map(member).collect(),
            processes: names.into_iter().zip(roles).map(process).collect(),
            ..Cluster::default()
        }
    }

    #[test]
    fn a_killed_leader_is_reported_until_another_is_elected() {
        use RaftRole::{Candidate, Follower, Leader, Stopped};
        let t = T(Lang::En);
        let unknown = Cluster::default();
        let healthy = cluster([Leader, Follower, Follower], 2);
        let killed = cluster([Stopped, Follower, Follower], 2);
        let campaigning = cluster([Stopped, Candidate, Follower], 3);
        let elected = cluster([Stopped, Leader, Follower], 3);
        let event = |a, b| since(a, b, 7).map(|event| (event.process, event.kind));
        assert_eq!(event(&unknown, &healthy), None);
        assert_eq!(event(&healthy, &healthy), None);
        assert_eq!(event(&healthy, &killed), Some(("m1".into(), ClusterEventKind::Crashed)));
        assert_eq!(event(&killed, &campaigning), None);
        assert_eq!(event(&campaigning, &elected), Some(("m2".into(), ClusterEventKind::BecameLeader(3))));
        assert_eq!(election(t, &healthy), None);
        assert_eq!(election(t, &campaigning).unwrap().0, "m2 requests votes for term 3");
        assert_eq!(
            election(t, &cluster([Stopped, Follower, Stopped], 2)).unwrap().1,
            "Start a member again: 2 of 3 must run"
        );
    }
}
