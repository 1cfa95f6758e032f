//! What each process was doing in the past, so that a request can be shown in the cluster of its time.

use crate::process::ProcId;
use crate::{Process, Sim, Time};
use std::collections::VecDeque;
use trace::{Activity, ClusterEvent, ClusterEventKind};

/// The number of changes that are kept for each process.
const MAX_CHANGES: usize = 256;

/// The state of a process at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Condition {
    /// Whether it runs.
    pub activity: Activity,
    /// The role that it has recorded since it was last started.
    pub role: Option<Role>,
    /// The processes to or from which its link is cut.
    pub cut_from: Vec<String>,
}

impl Condition {
    fn change_from(&self, before: &Condition) -> Option<ClusterEventKind> {
        if self.activity == before.activity {
            let Some(Role::Leader(term)) = self.role else { return None };
            return (self.role != before.role).then_some(ClusterEventKind::BecameLeader(term));
        }
        Some(match self.activity {
            Activity::Running if before.activity == Activity::Suspended => ClusterEventKind::Resumed,
            Activity::Running => ClusterEventKind::Restarted,
            Activity::Suspended => ClusterEventKind::Paused,
            Activity::Stopped => ClusterEventKind::Stopped,
            Activity::Crashed => ClusterEventKind::Crashed,
        })
    }
}

/// The role of a process in Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It follows a leader, or waits for one.
    Follower,
    /// It asks for votes or pre-votes.
    Candidate,
    /// It has been elected for this term.
    Leader(u64),
}

/// A point in a run. Of an event and a time that differ, the earlier counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    /// Just before the event with this index.
    pub event: u64,
    /// Just before this time.
    pub time: Time,
}

impl Moment {
    /// After everything that has happened.
    pub const NOW: Moment = Moment { event: u64::MAX, time: Time(u64::MAX) };
}

/// The conditions of a process, oldest first, each with the event and the time at which it began. It is never empty.
pub(crate) struct Conditions(VecDeque<(u64, Time, Condition)>);

impl Conditions {
    /// Starts the record of a process that has just been created. Before that, it was not running.
    pub(crate) fn new(sim: &Sim) -> Conditions {
        let absent = Condition { activity: Activity::Stopped, ..Condition::default() };
        Conditions([(0, Time::ZERO, absent), (sim.event(), sim.now(), Condition::default())].into())
    }
}

impl Sim {
    /// Returns the condition of a process at a moment, or `None` if that has been forgotten. One that does not exist
    /// counts as stopped.
    pub fn condition(&self, process: &str, at: Moment) -> Option<Condition> {
        let procs = self.0.procs.borrow();
        let Some(process) = procs.iter().find(|p| &*p.name == process) else {
            return Some(Condition { activity: Activity::Stopped, ..Condition::default() });
        };
        let latest =
            process.conditions.0.iter().rfind(|(event, time, _)| *event < at.event && *time < at.time);
        latest.map(|(.., condition)| condition.clone())
    }

    /// Returns the latest exit, restart, pause, resumption or election of a process, with the index of its event.
    pub fn latest_change(&self, process: &str) -> Option<(u64, ClusterEvent)> {
        let procs = self.0.procs.borrow();
        // The first change is its creation.
        let all = procs.iter().find(|p| &*p.name == process)?.conditions.0.iter().skip(1);
        all.clone().zip(all.skip(1)).rev().find_map(|((.., before), (event, time, after))| {
            let kind = after.change_from(before)?;
            Some((
                *event,
                ClusterEvent { time: time.0, process: process.into(), kind, log_line: String::new() },
            ))
        })
    }

    pub(crate) fn change_condition(&self, process: ProcId, change: impl FnOnce(&mut Condition)) {
        let all = &mut self.0.procs.borrow_mut()[process.0 as usize].conditions.0;
        let (.., before) = all.back().expect("a process has a condition");
        let mut after = before.clone();
        change(&mut after);
        if after == *before {
            return;
        }
        if all.len() == MAX_CHANGES {
            all.pop_front();
        }
        all.push_back((self.event(), self.now(), after));
    }

    /// Records for both ends of a link whether it is cut in either direction.
    pub(crate) fn record_link(&self, a: &str, b: &str) {
        let is_cut = self.net().link(a, b).cut || self.net().link(b, a).cut;
        for (own, peer) in [(a, b), (b, a)] {
            let Some(index) = self.0.procs.borrow().iter().position(|p| &*p.name == own) else { continue };
            self.change_condition(ProcId(index as u32), |condition| {
                condition.cut_from.retain(|name| name != peer);
                condition.cut_from.extend(is_cut.then(|| peer.to_owned()));
                condition.cut_from.sort();
            });
        }
    }
}

impl Process {
    /// Records the process's role, which lasts until it records another or ends.
    pub fn record_role(&self, role: Role) {
        self.sim().change_condition(self.id, |condition| condition.role = Some(role));
    }

    /// Records the activity that follows from the process's flags.
    pub(crate) fn record_activity(&self) {
        let activity = match (self.alive(), self.paused()) {
            (false, _) if self.has_crashed() => Activity::Crashed,
            (false, _) => Activity::Stopped,
            (true, true) => Activity::Suspended,
            (true, false) => Activity::Running,
        };
        let is_alive = self.alive();
        self.sim().change_condition(self.id, |condition| {
            (condition.activity, condition.role) = (activity, condition.role.filter(|_| is_alive));
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Duration;

    #[test]
    fn the_latest_change_passes_over_links_and_other_roles() {
        let sim = Sim::new(1);
        let (m1, _) = (sim.process("m1"), sim.process("m2"));
        let latest = || sim.latest_change("m1").map(|(_, change)| change.kind);
        assert_eq!(latest(), None);
        m1.record_role(Role::Leader(2));
        sim.net().cut("m2", "m1");
        assert_eq!(latest(), Some(ClusterEventKind::BecameLeader(2)));
        m1.pause();
        m1.resume();
        assert_eq!(latest(), Some(ClusterEventKind::Resumed));
        m1.stop();
        assert_eq!(latest(), Some(ClusterEventKind::Stopped));
        m1.restart();
        m1.record_role(Role::Follower);
        assert_eq!(latest(), Some(ClusterEventKind::Restarted));
        m1.record_crash();
        m1.crash();
        assert_eq!(latest(), Some(ClusterEventKind::Crashed));
    }

    #[test]
    fn a_past_condition_is_known_until_it_is_forgotten() {
        let sim = Sim::new(1);
        let (m1, _) = (sim.process("m1"), sim.process("m2"));
        let later = || {
            let sleep = sim.sleep(Duration::from_secs(1));
            sim.block_on(sleep);
            Moment { time: sim.now(), ..Moment::NOW }
        };
        m1.record_role(Role::Leader(2));
        m1.pause();
        sim.net().cut("m2", "m1");
        let then = later();
        m1.crash();
        sim.net().heal("m1", "m2");
        let (role, cut_from) = (Some(Role::Leader(2)), vec!["m2".to_owned()]);
        assert_eq!(
            sim.condition("m1", then),
            Some(Condition { activity: Activity::Suspended, role, cut_from })
        );
        assert_eq!(sim.condition("m1", Moment::NOW), sim.condition("absent", then));
        for _ in 0..MAX_CHANGES {
            m1.restart();
            m1.crash();
        }
        assert_eq!(sim.condition("m1", then), None);
    }
}
