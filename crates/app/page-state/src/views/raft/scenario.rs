//! The Raft scenarios, their descriptions, and the progress of the one that has been started.

use i18n::{Msg, T, msg, say};
use protocol::{TermId, TraceId};

/// A guided sequence of faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scenario {
    /// The leader is partitioned from the majority during a write.
    MinorityLeader,
    /// The leader crashes after a write.
    LeaderCrash,
    /// A majority crashes before a write.
    QuorumLoss,
}

/// A step of a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Writes a key.
    Write,
    /// Partitions the leader, and writes to it.
    PartitionAndWrite,
    /// Crashes followers until quorum is lost, and writes.
    CrashFollowersAndWrite,
    /// Crashes the leader.
    CrashLeader,
    /// Waits for a new leader.
    AwaitElection,
    /// Waits for the write to time out.
    AwaitTimeout,
    /// Restores every link.
    Heal,
    /// Restarts the crashed members.
    Restart,
}

impl Scenario {
    /// Every scenario, in the order of the menu.
    pub const ALL: [Scenario; 3] = [Scenario::MinorityLeader, Scenario::LeaderCrash, Scenario::QuorumLoss];

    /// Returns the name used in its etcd key and in `data-scenario` attributes.
    pub fn name(self) -> &'static str {
        match self {
            Scenario::MinorityLeader => "minority",
            Scenario::LeaderCrash => "crash",
            Scenario::QuorumLoss => "quorum",
        }
    }

    /// Returns the steps in order.
    pub fn steps(self) -> [Step; 3] {
        match self {
            Scenario::MinorityLeader => [Step::PartitionAndWrite, Step::AwaitElection, Step::Heal],
            Scenario::LeaderCrash => [Step::Write, Step::CrashLeader, Step::Restart],
            Scenario::QuorumLoss => [Step::CrashFollowersAndWrite, Step::AwaitTimeout, Step::Restart],
        }
    }

    /// Returns the command that the first step types.
    pub fn command(self, leader_url: &str) -> String {
        format!("etcdctl --endpoints={leader_url} put /demo/{} 1", self.name())
    }
}

/// A scenario that has been started.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Which scenario it is.
    pub scenario: Scenario,
    /// The leader at the start.
    pub leader: String,
    /// The terminal that runs the scenario's command.
    pub terminal: TermId,
    /// The write that was pinned before the scenario's own.
    pub previous_write: Option<TraceId>,
    /// The events at which the steps began and ended, alternating.
    pub boundaries: Vec<u64>,
}

impl Progress {
    /// Returns the index of the step that is running or comes next.
    pub fn index(&self) -> usize {
        self.boundaries.len() / 2
    }

    /// Returns the step that is running or comes next, or `None` at the end.
    pub fn step(&self) -> Option<Step> {
        self.scenario.steps().get(self.index()).copied()
    }

    /// Whether a step has begun and not ended.
    pub fn is_running(&self) -> bool {
        self.boundaries.len() % 2 == 1
    }

    /// Begins the next step, or ends the running one.
    pub fn advance(mut self, event: u64) -> Progress {
        self.boundaries.push(event);
        self
    }

    /// Returns the progress as of an event, or `None` if the scenario had not started.
    pub fn at(&self, event: u64) -> Option<Progress> {
        let boundaries: Vec<u64> = self.boundaries.iter().copied().take_while(|at| *at <= event).collect();
        (!boundaries.is_empty()).then(|| Progress { boundaries, ..self.clone() })
    }
}

/// Returns the title of a scenario and the description of its current step.
pub fn describe(t: T, progress: &Progress) -> (String, String) {
    let (n, all) = (progress.index() + 1, progress.scenario.steps().len());
    let text = match progress.step() {
        Some(step) => {
            format!("{} {}", say!(t, msg::RAFT_STEP, all, n), describe_step(t, step, &progress.leader))
        }
        None => t.s(msg::RAFT_STEP_FINISHED).to_string(),
    };
    (t.s(title(progress.scenario)).into(), text)
}

/// Returns the title of a scenario.
pub fn title(scenario: Scenario) -> Msg {
    match scenario {
        Scenario::MinorityLeader => msg::RAFT_SCENARIO_MINORITY,
        Scenario::LeaderCrash => msg::RAFT_SCENARIO_CRASH,
        Scenario::QuorumLoss => msg::RAFT_SCENARIO_QUORUM,
    }
}

/// Says what a step does. `leader` was the leader when the scenario started.
fn describe_step(t: T, step: Step, leader: &str) -> String {
    match step {
        Step::Write => say!(t, msg::RAFT_STEP_WRITE, leader),
        Step::PartitionAndWrite => say!(t, msg::RAFT_STEP_PARTITION, leader),
        Step::CrashFollowersAndWrite => say!(t, msg::RAFT_STEP_CRASH_FOLLOWERS, leader),
        Step::CrashLeader => say!(t, msg::RAFT_STEP_CRASH_LEADER, leader),
        Step::AwaitElection => t.s(msg::RAFT_STEP_ELECTION).into(),
        Step::AwaitTimeout => t.s(msg::RAFT_STEP_TIMEOUT).into(),
        Step::Heal => say!(t, msg::RAFT_STEP_HEAL, leader),
        Step::Restart => t.s(msg::RAFT_STEP_RESTART).into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixtures::progress;

    #[test]
    fn progress_follows_a_rewind() {
        let at = |event| progress(&[10, 20, 22, 40, 45, 60]).at(event).map(|p| (p.step(), p.is_running()));
        assert_eq!(at(9), None);
        assert_eq!(at(10), Some((Some(Step::PartitionAndWrite), true)));
        assert_eq!(at(21), Some((Some(Step::AwaitElection), false)));
        assert_eq!(at(59), Some((Some(Step::Heal), true)));
        assert_eq!(at(60), Some((None, false)));
    }
}
