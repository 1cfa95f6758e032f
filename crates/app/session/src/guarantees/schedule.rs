//! Draws a series of faults. It has episodes of every kind, so that every safeguard is needed at some point.

use super::conditions::{members, normal_disk};
use cluster::World;
use protocol::Fault;
use sim::{Duration, Rng, Time};
use std::collections::VecDeque;

/// The duration of an fsync before a power failure, in nanoseconds.
const SLOW_FSYNC: u64 = 2_000_000_000;

pub enum Step {
    Inject(Fault),
    Compact,
}

#[derive(Clone, Copy)]
enum Episode {
    Isolation,
    Crash,
    Pause,
    MessageLoss,
    /// Every member crashes while its disk is busy.
    PowerFailure,
    /// A member that has missed writes is reconnected while the others restart, and their requests for votes are
    /// delayed.
    StaleCandidate,
}

#[derive(Default)]
pub struct Schedule {
    steps: VecDeque<(Time, Step)>,
    /// The time after the last episode, if there is one.
    end: Option<Time>,
    has_begun: bool,
}

impl Schedule {
    /// Draws the order, the targets and the durations of the episodes. The schedule starts now.
    pub fn random(world: &World) -> Schedule {
        use Episode::*;
        let rng = world.sim().rng("guarantees/faults");
        let members: Vec<String> = members(world).iter().map(|member| member.name().to_owned()).collect();
        let mut plan = Plan { steps: VecDeque::new(), at: world.sim().now(), rng: rng.clone() };
        // A crash can keep unsynced writes, so one power failure often loses nothing.
        let mut episodes =
            vec![Isolation, Crash, Pause, MessageLoss, PowerFailure, PowerFailure, StaleCandidate];
        while !episodes.is_empty() && !members.is_empty() {
            plan.wait(1500, 2500);
            plan.steps.push_back((plan.at, Step::Compact));
            let mut others = members.clone();
            let target = others.remove(rng.below(members.len() as u64) as usize);
            plan.add(episodes.remove(rng.below(episodes.len() as u64) as usize), &target, &others);
        }
        plan.wait(2000, 2500);
        Schedule { steps: plan.steps, end: Some(plan.at), has_begun: false }
    }

    pub fn end(&self) -> Option<Time> {
        self.end
    }

    /// Reports whether a step has been taken.
    pub fn has_begun(&self) -> bool {
        self.has_begun
    }

    /// Removes and returns the next step if its time has come.
    pub fn take_due(&mut self, now: Time) -> Option<Step> {
        let (_, step) = self.steps.pop_front_if(|(at, _)| *at <= now)?;
        self.has_begun = true;
        Some(step)
    }
}

struct Plan {
    steps: VecDeque<(Time, Step)>,
    at: Time,
    rng: Rng,
}

impl Plan {
    fn wait(&mut self, min_ms: u64, max_ms: u64) {
        self.at = self.at + Duration::from_millis(min_ms + self.rng.below(max_ms - min_ms));
    }

    fn inject(&mut self, members: &[String], fault: impl Fn(String) -> Fault) {
        self.steps.extend(members.iter().map(|member| (self.at, Step::Inject(fault(member.clone())))));
    }

    /// Injects a fault for each type of vote request on each link from `senders` to `receivers`.
    fn vote_requests(
        &mut self,
        senders: &[String],
        receivers: &[String],
        fault: fn(String, String, String) -> Fault,
    ) {
        for to in receivers {
            for kind in ["MsgPreVote", "MsgVote"] {
                self.inject(senders, |from| fault(from, to.clone(), kind.into()));
            }
        }
    }

    fn add(&mut self, episode: Episode, target: &str, others: &[String]) {
        let one = &[target.to_owned()];
        let all = &[one, others].concat();
        let cut = |to| Fault::Cut { from: target.into(), to, both: true };
        let heal = |to| Fault::Heal { from: target.into(), to, both: true };
        let lose = |loss| move |to| Fault::Link { from: target.into(), to, delay: 0, loss };
        let (crash, restart) = (|process| Fault::Crash { process }, |process| Fault::Restart { process });
        match episode {
            Episode::Isolation => {
                self.inject(others, cut);
                self.wait(2500, 3500);
                self.inject(others, heal);
            }
            Episode::Crash => {
                self.inject(one, crash);
                self.wait(500, 2000);
                self.inject(one, restart);
            }
            Episode::Pause => {
                self.inject(one, |process| Fault::Pause { process });
                self.wait(500, 2000);
                self.inject(one, |process| Fault::Resume { process });
            }
            Episode::MessageLoss => {
                self.inject(others, lose(400));
                self.wait(1000, 2000);
                self.inject(others, lose(0));
            }
            Episode::PowerFailure => {
                self.inject(all, |process| Fault::SlowDisk { process, fsync: SLOW_FSYNC });
                self.wait(1000, 1500);
                self.inject(all, crash);
                self.inject(all, |process| normal_disk(&process));
                self.wait(200, 500);
                self.inject(all, restart);
            }
            Episode::StaleCandidate => {
                self.inject(others, cut);
                self.wait(3000, 3500);
                self.inject(others, crash);
                self.inject(others, heal);
                self.vote_requests(others, all, |from, to, kind| Fault::HoldMessages { from, to, kind });
                self.inject(others, restart);
                self.wait(3500, 4000);
                self.vote_requests(others, all, |from, to, kind| Fault::ReleaseMessages { from, to, kind });
            }
        }
    }
}
