//! Decides where a step ends and which request it follows.

use crate::request_trace;
use crate::terminals::Terminals;
use protocol::view::Follow;
use protocol::{Mode, Run, TermId};
use sim::{Duration, Sim, Time, TraceId, TraceRecord};
use trace::{Client, Stage};

/// A step ends after this much virtual time without a stage.
const STEP_PATIENCE: Duration = Duration::from_secs(60);
/// The timeout once the request has finished, when only a backend commit or watch event can follow.
const LAST_PATIENCE: Duration = Duration::from_millis(200);

/// Where a step ends.
enum Goal {
    Event,
    /// The named stage of the followed request, or its next one.
    Stage {
        name: Option<Stage>,
        completions: u64,
        until: Time,
        /// Whether the command whose write is awaited has started.
        busy: bool,
    },
    Idle {
        until: Time,
    },
}

pub struct Stepper {
    mode: Mode,
    goal: Option<Goal>,
    follow: Follow,
    /// The request that `follow` resolves to, once it has started.
    followed: Option<TraceId>,
    /// The newest trace at the time `follow` was set.
    follow_after: TraceId,
    /// The newest trace that has been checked for [`Follow::NextWrite`].
    scanned: TraceId,
}

impl Stepper {
    pub fn new() -> Stepper {
        Stepper {
            mode: Mode::Paused,
            goal: None,
            follow: Follow::Nothing,
            followed: None,
            follow_after: TraceId(0),
            scanned: TraceId(0),
        }
    }

    pub fn mode(&self) -> Mode {
        self.mode
    }

    pub fn followed(&self) -> Option<TraceId> {
        self.followed
    }

    pub fn follow(&mut self, follow: Follow, sim: &Sim) {
        self.follow = follow;
        self.follow_after = sim.trace().newest();
        self.scanned = self.follow_after;
        self.followed = match follow {
            Follow::Trace(trace) => Some(TraceId(trace)),
            Follow::Nothing | Follow::NextWrite(_) => None,
        };
    }

    pub fn start(&mut self, run: Run, sim: &Sim) {
        sim.clear_stop();
        let (completions, now) = (sim.trace().completions(), sim.now());
        let to_stage = |name| Goal::Stage { name, completions, until: now + self.timeout(sim), busy: false };
        (self.mode, self.goal) = match run {
            Run::Pause => (Mode::Paused, None),
            Run::Go { speed } => (Mode::Going { speed }, None),
            Run::Fast => (Mode::Fast, None),
            Run::StepEvent => (Mode::Fast, Some(Goal::Event)),
            Run::StepStage => (Mode::Fast, Some(to_stage(None))),
            Run::UntilStage { stage } => (Mode::Fast, Some(to_stage(Some(stage)))),
            Run::UntilIdle { limit } => {
                (Mode::Fast, Some(Goal::Idle { until: now + Duration::from_nanos(limit) }))
            }
        };
    }

    /// Pauses if the last event hit a breakpoint or completed the step.
    pub fn pause_if_done(&mut self, sim: &Sim, terminals: &Terminals) {
        let in_flight = |t| sim.trace().get(t).is_some_and(|t| t.is_open());
        if sim.stop_requested() && !self.followed.is_some_and(in_flight) {
            // Follow the request that hit the breakpoint.
            self.followed = sim.trace().last_completion().map(|s| s.trace);
        }
        if sim.stop_requested() || self.goal_reached(sim, terminals) {
            sim.clear_stop();
            (self.mode, self.goal) = (Mode::Paused, None);
        }
    }

    fn goal_reached(&mut self, sim: &Sim, terminals: &Terminals) -> bool {
        match &mut self.goal {
            None => false,
            Some(Goal::Event) => true,
            Some(Goal::Idle { until }) => sim.now() >= *until || terminals.all_idle(),
            Some(Goal::Stage { name, completions, until, busy }) => {
                // If the command ends without a write, follow its last request.
                if let (Follow::NextWrite(term), None) = (self.follow, self.followed) {
                    let runs = terminals.is_busy(term);
                    if *busy && !runs {
                        let of = asked_in(term);
                        self.followed =
                            sim.trace().scan(self.follow_after, |t| t.rev().find(of).map(|t| t.id));
                        return true;
                    }
                    *busy |= runs;
                }
                let passed = sim.trace().completions();
                if passed == *completions {
                    return sim.now() >= *until;
                }
                *completions = passed;
                // A watch command may never write or end, so follow the watch.
                let waits = matches!(self.follow, Follow::NextWrite(_)) && self.followed.is_none();
                if let (Follow::NextWrite(term), None) = (self.follow, self.followed)
                    && let Some(watch) = begun_watch(sim, term)
                {
                    self.followed = Some(watch);
                    return true;
                }
                // One event, such as a backend commit, can complete stages of several requests.
                let mine: Vec<Stage> = match self.followed {
                    Some(t) => passed_at(sim, t, sim.event()),
                    None if waits => Vec::new(),
                    None => sim.trace().last_completion().map(|s| s.stage).into_iter().collect(),
                };
                // Stages of other requests do not extend the timeout.
                if waits || !mine.is_empty() {
                    *until = sim.now() + STEP_PATIENCE;
                }
                let there = match name {
                    Some(name) => mine.contains(name),
                    None => !mine.is_empty(),
                };
                there || sim.now() >= *until
            }
        }
    }

    fn timeout(&self, sim: &Sim) -> Duration {
        let answered =
            |r: &TraceRecord| r.spans.iter().any(|s| s.stage == Some(Stage::Response) && s.end.is_some());
        let open = |t| sim.trace().get(t).is_none_or(|r| r.is_open() && !answered(&r));
        if self.followed.is_none_or(open) { STEP_PATIENCE } else { LAST_PATIENCE }
    }

    /// Resolves [`Follow::NextWrite`] once the terminal has started a write.
    pub fn find_next_write(&mut self, sim: &Sim) {
        let Follow::NextWrite(term) = self.follow else { return };
        let trace = sim.trace();
        if self.followed.is_some() || trace.newest() == self.scanned {
            return;
        }
        let of = asked_in(term);
        let write = |t: &&TraceRecord| of(t) && t.request.is_write();
        self.followed = trace.scan(self.scanned, |new| new.filter(write).map(|t| t.id).next());
        self.scanned = trace.newest();
    }
}

/// Returns the stages that a request completed in one event.
fn passed_at(sim: &Sim, trace: TraceId, event: u64) -> Vec<Stage> {
    sim.trace().scan(TraceId(trace.0.saturating_sub(1)), |traces| {
        let spans = traces.next().filter(|t| t.id == trace).map_or(&[][..], |t| &t.spans);
        spans.iter().filter(|s| s.passed && s.end_event == event).filter_map(|s| s.stage).collect()
    })
}

/// Returns the watch that a terminal's command has just started.
fn begun_watch(sim: &Sim, term: TermId) -> Option<TraceId> {
    let last = sim.trace().last_completion().filter(|s| s.stage == Stage::Http)?;
    let watches = |t: &TraceRecord| request_trace::info(t).is_some_and(|info| info.verb == "watch");
    let of = asked_in(term);
    sim.trace().scan(TraceId(last.trace.0.saturating_sub(1)), |new| {
        new.next().filter(|t| t.id == last.trace && of(t) && watches(t)).map(|t| t.id)
    })
}

/// Returns a predicate for requests that may come from the terminal.
fn asked_in(term: TermId) -> impl Fn(&&TraceRecord) -> bool {
    let name = format!("terminal {term}");
    move |t| t.client.name() == name || matches!(t.client, Client::Kubectl | Client::Etcdctl)
}
