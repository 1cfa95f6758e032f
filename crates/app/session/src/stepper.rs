//! Decides where a step ends and which request it follows.

use crate::request_trace;
use crate::terminals::Terminals;
use protocol::view::Follow;
use protocol::{Mode, Run, TermId};
use sim::{Duration, Sim, Time, TraceId, TraceRecord};
use trace::{Client, Stage};

/// A step ends after this much virtual time without a stage.
const STEP_TIMEOUT: Duration = Duration::from_secs(60);
/// The timeout once the request has finished, when only a backend commit or watch event can follow.
const FINISHED_TIMEOUT: Duration = Duration::from_millis(200);

/// Where a step ends.
enum StepTarget {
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
    target: Option<StepTarget>,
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
            target: None,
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
        let to_stage =
            |name| StepTarget::Stage { name, completions, until: now + self.timeout(sim), busy: false };
        (self.mode, self.target) = match run {
            Run::Pause => (Mode::Paused, None),
            Run::Go { speed } => (Mode::RealTime { speed }, None),
            Run::Fast => (Mode::Fast, None),
            Run::StepEvent => (Mode::Fast, Some(StepTarget::Event)),
            Run::StepStage => (Mode::Fast, Some(to_stage(None))),
            Run::UntilStage { stage } => (Mode::Fast, Some(to_stage(Some(stage)))),
            Run::UntilIdle { limit } => {
                (Mode::Fast, Some(StepTarget::Idle { until: now + Duration::from_nanos(limit) }))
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
        if sim.stop_requested() || self.target_reached(sim, terminals) {
            sim.clear_stop();
            (self.mode, self.target) = (Mode::Paused, None);
        }
    }

    fn target_reached(&mut self, sim: &Sim, terminals: &Terminals) -> bool {
        match &mut self.target {
            None => false,
            Some(StepTarget::Event) => true,
            Some(StepTarget::Idle { until }) => sim.now() >= *until || terminals.all_idle(),
            Some(StepTarget::Stage { name, completions, until, busy }) => {
                // If the command ends without a write, follow its last request.
                if let (Follow::NextWrite(term), None) = (self.follow, self.followed) {
                    let runs = terminals.is_busy(term);
                    if *busy && !runs {
                        let from_terminal = sent_from(term);
                        self.followed = sim
                            .trace()
                            .scan(self.follow_after, |t| t.rev().find(from_terminal).map(|t| t.id));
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
                    && let Some(watch) = started_watch(sim, term)
                {
                    self.followed = Some(watch);
                    return true;
                }
                // One event, such as a backend commit, can complete stages of several requests.
                let completed: Vec<Stage> = match self.followed {
                    Some(t) => completed_at(sim, t, sim.event()),
                    None if waits => Vec::new(),
                    None => sim.trace().last_completion().map(|s| s.stage).into_iter().collect(),
                };
                // Stages of other requests do not extend the timeout.
                if waits || !completed.is_empty() {
                    *until = sim.now() + STEP_TIMEOUT;
                }
                let reached = match name {
                    Some(name) => completed.contains(name),
                    None => !completed.is_empty(),
                };
                reached || sim.now() >= *until
            }
        }
    }

    fn timeout(&self, sim: &Sim) -> Duration {
        let responded =
            |r: &TraceRecord| r.spans.iter().any(|s| s.stage == Some(Stage::Response) && s.end.is_some());
        let open = |t| sim.trace().get(t).is_none_or(|r| r.is_open() && !responded(&r));
        if self.followed.is_none_or(open) { STEP_TIMEOUT } else { FINISHED_TIMEOUT }
    }

    /// Resolves [`Follow::NextWrite`] once the terminal has started a write.
    pub fn find_next_write(&mut self, sim: &Sim) {
        let Follow::NextWrite(term) = self.follow else { return };
        let trace = sim.trace();
        if self.followed.is_some() || trace.newest() == self.scanned {
            return;
        }
        let from_terminal = sent_from(term);
        let write = |t: &&TraceRecord| from_terminal(t) && t.request.is_write();
        self.followed = trace.scan(self.scanned, |new| new.filter(write).map(|t| t.id).next());
        self.scanned = trace.newest();
    }
}

/// Returns the stages that a request completed in one event.
fn completed_at(sim: &Sim, trace: TraceId, event: u64) -> Vec<Stage> {
    sim.trace().scan(TraceId(trace.0.saturating_sub(1)), |traces| {
        let spans = traces.next().filter(|t| t.id == trace).map_or(&[][..], |t| &t.spans);
        spans.iter().filter(|s| s.passed && s.end_event == event).filter_map(|s| s.stage).collect()
    })
}

/// Returns the watch that a terminal's command has just started.
fn started_watch(sim: &Sim, term: TermId) -> Option<TraceId> {
    let last = sim.trace().last_completion().filter(|s| s.stage == Stage::Http)?;
    let watches = |t: &TraceRecord| request_trace::info(t).is_some_and(|info| info.verb == "watch");
    let from_terminal = sent_from(term);
    sim.trace().scan(TraceId(last.trace.0.saturating_sub(1)), |new| {
        new.next().filter(|t| t.id == last.trace && from_terminal(t) && watches(t)).map(|t| t.id)
    })
}

/// Returns a predicate for requests that may come from the terminal.
fn sent_from(term: TermId) -> impl Fn(&&TraceRecord) -> bool {
    let name = format!("terminal {term}");
    move |t| t.client.name() == name || matches!(t.client, Client::Kubectl | Client::Etcdctl)
}
