//! Detects crashes, restarts and elections by comparing consecutive results of the cluster query.

use protocol::query::{Cluster, Member, ProcessState};
use trace::{ClusterEvent, ClusterEventKind};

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
            // An election is no longer news once its winner has stepped down.
            let holds = |event: &ClusterEvent| {
                !matches!(event.kind, ClusterEventKind::BecameLeader(_))
                    || now.leader().is_some_and(|leader| leader.name == event.process)
            };
            self.latest = since(before, now, time).or(self.latest.take().filter(holds));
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
            (true, false, ..) if p.state == ProcessState::Crashed => ClusterEventKind::Crashed,
            (true, false, ..) => ClusterEventKind::Stopped,
            (false, true, ..) => ClusterEventKind::Restarted,
            (_, _, false, true) => ClusterEventKind::Paused,
            (_, _, true, false) => ClusterEventKind::Resumed,
            _ => return None,
        };
        Some(event(&p.name, kind))
    });
    let leader = |c: &Cluster| c.leader().map(|m| (m.name.clone(), m.term));
    let elected =
        leader(now).filter(|new| !before.members.is_empty() && leader(before).as_ref() != Some(new));
    elected
        .map(|(name, term)| event(&name, ClusterEventKind::BecameLeader(term)))
        .or_else(|| changed.next_back())
}

/// Returns the current leader's election as an event.
pub fn leadership(c: &Cluster, time: u64) -> Option<ClusterEvent> {
    let of = |m: &Member| (m.name.clone(), ClusterEventKind::BecameLeader(m.term));
    c.leader().map(of).map(|(process, kind)| ClusterEvent { time, process, kind, log_line: String::new() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::{Process, RaftRole};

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

        let unknown = Cluster::default();
        let healthy = cluster([Leader, Follower, Follower], 2);
        let stopped = cluster([Stopped, Follower, Follower], 2);
        let mut killed = stopped.clone();
        killed.processes[0].state = ProcessState::Crashed;
        let campaigning = cluster([Stopped, Candidate, Follower], 3);
        let elected = cluster([Stopped, Leader, Follower], 3);
        let event = |a, b| since(a, b, 7).map(|event| (event.process, event.kind));
        assert_eq!(event(&unknown, &healthy), None);
        assert_eq!(event(&healthy, &healthy), None);
        assert_eq!(event(&healthy, &killed), Some(("m1".into(), ClusterEventKind::Crashed)));
        assert_eq!(event(&healthy, &stopped), Some(("m1".into(), ClusterEventKind::Stopped)));
        assert_eq!(event(&killed, &campaigning), None);
        assert_eq!(event(&campaigning, &elected), Some(("m2".into(), ClusterEventKind::BecameLeader(3))));
    }
}
