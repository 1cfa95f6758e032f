//! Decides where a step ends and which request it follows.

use crate::terminals::Terminals;
use explain::{request_trace, steps};
use protocol::query::{Steps, Stride};
use protocol::view::Follow;
use protocol::{Mode, Run, TermId};
use sim::{Duration, Sim, Time, TraceId, TraceRecord};
use trace::{Client, Stage};

/// A step ends after this much virtual time without progress. It outlasts the API server's request timeout.
const STEP_TIMEOUT: Duration = Duration::from_secs(65);

/// Where a step ends.
enum StepTarget {
    Event,
    /// A point in the followed request, or its end.
    Request {
        goal: Goal,
        deadline: Time,
    },
    Idle {
        deadline: Time,
    },
    /// A Raft message newer than `after`.
    Message {
        after: Option<u64>,
        deadline: Time,
    },
}

#[derive(Clone, Copy)]
enum Goal {
    /// The arguments of [`Steps::landing`].
    Step(usize, Stride),
    /// The next time that the request passes this stage.
    Stage(Stage),
}

pub struct Stepper {
    mode: Mode,
    target: Option<StepTarget>,
    follow: Follow,
    /// The request that `follow` resolves to, once it has started.
    followed: Option<TraceId>,
    /// The newest trace at the time `follow` was set.
    follow_after: TraceId,
    /// Whether the command of [`Follow::NextCommand`] has started.
    command_started: bool,
    /// The number of stages that all requests had passed after the previous event.
    completions: u64,
    /// The last event that hit a breakpoint.
    breakpoint_event: Option<u64>,
}

impl Stepper {
    pub fn new() -> Stepper {
        Stepper {
            mode: Mode::Paused,
            target: None,
            follow: Follow::Nothing,
            followed: None,
            follow_after: TraceId(0),
            command_started: false,
            completions: 0,
            breakpoint_event: None,
        }
    }

    pub fn mode(&self) -> Mode {
        self.mode
    }

    pub fn followed(&self) -> Option<TraceId> {
        self.followed
    }

    pub fn breakpoint_event(&self) -> Option<u64> {
        self.breakpoint_event
    }

    pub fn follow(&mut self, follow: Follow, sim: &Sim) {
        self.follow = follow;
        self.follow_after = sim.trace().newest();
        self.command_started = false;
        self.followed = match follow {
            Follow::Trace(trace) => Some(TraceId(trace)),
            Follow::Nothing | Follow::NextCommand(_) => None,
        };
    }

    pub fn start(&mut self, run: Run, sim: &Sim) {
        sim.clear_stop();
        self.completions = sim.trace().completions();
        let steps = self.steps(sim);
        let request = |goal| match (&steps, goal) {
            (Some(steps), _) if steps.finished => (Mode::Paused, None),
            (Some(steps), Goal::Step(index, stride)) if steps.landing(index, stride).is_some() => {
                (Mode::Paused, None)
            }
            _ => (Mode::Fast, Some(StepTarget::Request { goal, deadline: sim.now() + STEP_TIMEOUT })),
        };
        (self.mode, self.target) = match run {
            Run::Pause => (Mode::Paused, None),
            Run::Go { speed } => (Mode::RealTime { speed }, None),
            Run::Fast => (Mode::Fast, None),
            Run::StepEvent => (Mode::Fast, Some(StepTarget::Event)),
            Run::StepStage => {
                request(Goal::Step(steps.as_ref().map_or(0, |s| s.passed.len()), Stride::Stage))
            }
            Run::UntilStep { index, stride } => request(Goal::Step(index, stride)),
            Run::UntilStage { stage } => request(Goal::Stage(stage)),
            Run::StepMessage => {
                let (after, deadline) = (newest_message(sim), sim.now() + STEP_TIMEOUT);
                (Mode::Fast, Some(StepTarget::Message { after, deadline }))
            }
            Run::UntilIdle { limit } => {
                (Mode::Fast, Some(StepTarget::Idle { deadline: sim.now() + Duration::from_nanos(limit) }))
            }
        };
    }

    fn steps(&self, sim: &Sim) -> Option<Steps> {
        let now = sim.now();
        sim.trace().inspect(self.followed?, |t| steps::of(t, now))
    }

    /// Pauses if the last event hit a breakpoint or completed the step.
    pub fn pause_if_done(&mut self, sim: &Sim, terminals: &Terminals) {
        if sim.stop_requested() {
            // Follow the request that hit the breakpoint.
            self.followed = sim.trace().last_completion().map(|s| s.trace);
            self.breakpoint_event = Some(sim.event());
        }
        if sim.stop_requested() || self.target_reached(sim, terminals) {
            sim.clear_stop();
            (self.mode, self.target) = (Mode::Paused, None);
        }
    }

    fn target_reached(&mut self, sim: &Sim, terminals: &Terminals) -> bool {
        let (goal, deadline) = match self.target {
            None => return false,
            Some(StepTarget::Event) => return true,
            Some(StepTarget::Idle { deadline }) => return sim.now() >= deadline || terminals.all_idle(),
            Some(StepTarget::Message { after, deadline }) => {
                return sim.now() >= deadline || newest_message(sim) != after;
            }
            Some(StepTarget::Request { goal, deadline }) => (goal, deadline),
        };
        let completions = core::mem::replace(&mut self.completions, sim.trace().completions());
        let passed = sim.trace().last_completion().filter(|_| self.completions != completions);
        let reached = match (self.followed, self.follow) {
            (Some(trace), _) => {
                let steps = self.steps(sim);
                let event = sim.event();
                let passed_now =
                    |t: &TraceRecord, stage| t.spans_of(stage).any(|s| s.passed && s.end_event == event);
                steps.is_none_or(|steps| {
                    steps.finished
                        || match goal {
                            Goal::Step(index, stride) => steps.landing(index, stride).is_some(),
                            Goal::Stage(stage) => {
                                sim.trace().inspect(trace, |t| passed_now(t, stage)) == Some(true)
                            }
                        }
                })
            }
            (None, Follow::NextCommand(term)) => self.command_ended(term, sim, terminals),
            (None, _) => {
                passed.is_some_and(|passed| !matches!(goal, Goal::Stage(stage) if stage != passed.stage))
            }
        };
        reached || sim.now() >= deadline
    }

    /// Reports whether the awaited command has ended without its main request, and then follows its last one.
    fn command_ended(&mut self, term: TermId, sim: &Sim, terminals: &Terminals) -> bool {
        let busy = terminals.is_busy(term);
        self.command_started |= busy;
        let ended = self.command_started && !busy;
        if ended {
            let last = |t: &&TraceRecord| is_from(term, t) && !request_trace::is_discovery(t);
            self.followed = sim.trace().scan(self.follow_after, |all| all.rev().find(last).map(|t| t.id));
            self.follow = self.followed.map_or(Follow::Nothing, |trace| Follow::Trace(trace.0));
        }
        ended
    }

    /// Resolves [`Follow::NextCommand`] once the command's main request has passed its first stage.
    pub fn find_command_request(&mut self, sim: &Sim) {
        let (Follow::NextCommand(term), None) = (self.follow, self.followed) else { return };
        let Some(passed) = sim.trace().last_completion().filter(|passed| passed.trace > self.follow_after)
        else {
            return;
        };
        let is_main = |t: &TraceRecord| is_from(term, t) && !request_trace::is_auxiliary(t);
        self.followed = Some(passed.trace).filter(|trace| sim.trace().inspect(*trace, is_main) == Some(true));
    }
}

fn newest_message(sim: &Sim) -> Option<u64> {
    sim.net().message_log(1, |_| true).first().map(|message| message.id)
}

/// Reports whether a request may come from the terminal. kubectl and etcdctl do not record theirs.
fn is_from(term: TermId, t: &TraceRecord) -> bool {
    match &t.client {
        Client::Kubectl | Client::Etcdctl => true,
        Client::Terminal(name) => *name == format!("terminal {term}"),
        Client::Component(_) | Client::External(_) => false,
    }
}
