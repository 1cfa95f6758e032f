//! Decides where a step ends and which request it follows.

use crate::terminals::Terminals;
use explain::{request_trace, steps};
use protocol::query::{Steps, Stride};
use protocol::view::Follow;
use protocol::{Mode, Run, TermId};
use sim::{Command, Duration, Sim, Time, TraceId, TraceRecord};
use std::rc::Rc;
use trace::Stage;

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
    /// The main request of a command. The `deadline` is for a cluster that was paused, and runs only for the command.
    Command {
        command: Rc<Command>,
        stride: Stride,
        deadline: Option<Time>,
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
    /// The request that [`Run::StepCommand`] last stopped for.
    stepped: Option<TraceId>,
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
            stepped: None,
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

    pub fn stepped(&self) -> Option<TraceId> {
        self.stepped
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

    pub fn start(&mut self, run: Run, sim: &Sim, terminals: &Terminals) {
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
            Run::StepCommand { term, stride } => {
                let is_new = |command: &Rc<Command>| command.event == sim.event() && terminals.is_busy(term);
                let Some(command) = terminals.last_command(term).filter(is_new) else { return };
                let (mode, deadline) = match self.mode {
                    Mode::RealTime { .. } => (self.mode, None),
                    Mode::Paused | Mode::Fast => (Mode::Fast, Some(sim.now() + STEP_TIMEOUT)),
                };
                (mode, Some(StepTarget::Command { command, stride, deadline }))
            }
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
            Some(StepTarget::Command { ref command, deadline, .. }) => {
                let has_ended = command.end.get().is_some();
                let waits = command.terminal.is_some_and(|term| terminals.awaits_input(term));
                self.target.take_if(|_| has_ended);
                return deadline.is_some_and(|deadline| has_ended || waits || sim.now() >= deadline);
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
        let Some(command) = terminals.last_command(term).filter(|_| self.command_started && !busy) else {
            return false;
        };
        let last = |t: &&TraceRecord| t.is_from(&command) && !request_trace::is_discovery(t);
        self.followed = sim.trace().scan(self.follow_after, |all| all.rev().find(last).map(|t| t.id));
        self.follow = self.followed.map_or(Follow::Nothing, |trace| Follow::Trace(trace.0));
        true
    }

    /// Resolves [`Follow::NextCommand`] and [`Run::StepCommand`] once the command's main request has passed its first
    /// stage.
    pub fn find_command_request(&mut self, sim: &Sim, terminals: &Terminals) {
        if let Some(StepTarget::Command { command, stride, .. }) = &self.target
            && let Some(trace) = main_request_now(command, sim)
        {
            let stride = *stride;
            self.follow(Follow::Trace(trace.0), sim);
            self.stepped = Some(trace);
            let target =
                StepTarget::Request { goal: Goal::Step(0, stride), deadline: sim.now() + STEP_TIMEOUT };
            (self.mode, self.target) = (Mode::Fast, Some(target));
        } else if let (Follow::NextCommand(term), None) = (self.follow, self.followed) {
            let request = terminals.last_command(term).and_then(|command| main_request_now(&command, sim));
            self.followed = request.filter(|trace| *trace > self.follow_after);
        }
    }
}

fn newest_message(sim: &Sim) -> Option<u64> {
    sim.net().message_log(1, |_| true).first().map(|message| message.id)
}

/// Returns the request that passed a stage last, if it is a main request of the command.
fn main_request_now(command: &Command, sim: &Sim) -> Option<TraceId> {
    let trace = sim.trace().last_completion()?.trace;
    sim.trace().inspect(trace, |t| t.is_from(command) && !request_trace::is_auxiliary(t))?.then_some(trace)
}
