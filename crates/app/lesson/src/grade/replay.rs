//! Replays the inputs of a result in a new cluster.
//!
//! Under the replay version that recorded them, each input enters at its event, and the replay is exact. Another
//! version numbers its events differently, so there the inputs enter in the same order at the same virtual times.

use super::result::{AttemptLog, claims};
use crate::format::variables::Variant;
use crate::lesson_session::LessonSession;
use protocol::lesson::LessonAction;
use protocol::teach::Claim;
use protocol::{Command, Input};
use session::input_log::LoggedInput;

/// Limit on the length of a replay: several days of an idle cluster.
const MAX_EVENTS: u64 = 200_000_000;
/// Events per call of the engine, and the same while waiting for a condition.
const SLICE: u64 = 10_000;
const SHORT_SLICE: u64 = 50;
/// How much longer than in the recording something may take under another version, in virtual nanoseconds.
const GRACE: u64 = 10_000_000_000;
/// How long a replay that has confirmed its attempt goes on after the last input, in virtual nanoseconds.
const AFTER_LAST_INPUT: u64 = 60_000_000_000;

/// Reports whether the learner, not the page, sent an input.
pub fn is_action(input: &Input) -> bool {
    !matches!(input, Input::TermOpen { .. } | Input::TermResize { .. } | Input::TermClose { .. })
}

/// A cluster that receives a result's inputs.
pub struct Replayer {
    pub engine: LessonSession,
    /// The inputs so far, at the events of this replay version.
    pub log: Vec<LoggedInput>,
    /// Whether the learner has acted while time was passing. In a step with `freeze`, everyone acts at the same events.
    pub has_own_timing: bool,
}

impl Replayer {
    /// Starts a lesson. Fails like [`LessonSession::boot`].
    pub fn new(lesson: &str, variant: Variant) -> Result<Replayer, String> {
        Ok(Replayer {
            engine: LessonSession::headless(lesson, variant)?,
            log: Vec::new(),
            has_own_timing: false,
        })
    }

    fn apply(&mut self, input: &Input) {
        self.has_own_timing |= is_action(input) && self.engine.attempt().is_some_and(|a| !a.freezes());
        self.log.push(LoggedInput { event: self.engine.progress().event, time: None, input: input.clone() });
        self.engine.handle(Command::Input(input.clone()));
        self.engine.take_events();
    }

    /// Replays an attempt of this replay version and variant.
    ///
    /// # Errors
    /// Fails if its events are out of order or do not exist.
    pub fn by_event(&mut self, attempt: &AttemptLog) -> Result<(), String> {
        for LoggedInput { event, input, .. } in &attempt.inputs {
            self.run_to(*event, |_| false)?;
            self.apply(input);
        }
        self.run_to(attempt.end, self.is_only_idle(attempt))
    }

    /// Returns the progress so far.
    pub fn progress(&self) -> Vec<Claim> {
        self.engine.attempt().map(claims).unwrap_or_default()
    }

    /// Returns a test for whether the rest of an attempt, after its last input, is only a tab that was left open.
    fn is_only_idle<'a>(&self, attempt: &'a AttemptLog) -> impl Fn(&LessonSession) -> bool + use<'a> {
        let earliest = self.engine.progress().now + AFTER_LAST_INPUT;
        move |engine| {
            engine.progress().now > earliest && engine.attempt().is_some_and(|a| claims(a) == attempt.claims)
        }
    }

    fn run_to(&mut self, event: u64, done: impl Fn(&LessonSession) -> bool) -> Result<(), String> {
        let now = self.engine.progress().event;
        if event < now || event > MAX_EVENTS {
            return Err(format!("damaged: event {event} after event {now}"));
        }
        while self.engine.progress().event < event && !done(&self.engine) {
            let at = self.engine.progress().event;
            self.engine.run((event - at).min(SLICE), u64::MAX, true);
            self.engine.take_events();
            if self.engine.progress().event == at {
                return Err(format!("damaged: there is no event {event}, the simulation ends at {at}"));
            }
        }
        Ok(())
    }

    /// Replays any other attempt.
    ///
    /// # Errors
    /// Fails if an input has no time.
    pub fn by_time(&mut self, attempt: &AttemptLog) -> Result<(), String> {
        let start = self.engine.progress().now;
        for LoggedInput { time, input, .. } in &attempt.inputs {
            let time = time.ok_or("damaged: an input has no time")?;
            self.run_until(start.saturating_add(time), SLICE, |_| false);
            if let Input::Lesson(
                LessonAction::Choose { step, .. }
                | LessonAction::Continue { step }
                | LessonAction::Select { step, .. }
                | LessonAction::Enter { step, .. }
                | LessonAction::Play { step },
            ) = input
            {
                self.wait(GRACE, |e| e.attempt().is_some_and(|a| a.steps.len() >= usize::from(*step)));
            }
            self.apply(input);
        }
        self.run_until(start.saturating_add(attempt.duration), SLICE, self.is_only_idle(attempt));
        let claimed = attempt.claims.iter().flat_map(|claim| &claim.goals).filter(|met| **met).count();
        self.wait(GRACE, |e| {
            e.attempt().is_some_and(|a| {
                claims(a).iter().flat_map(|c| &c.goals).filter(|met| **met).count() >= claimed
            })
        });
        Ok(())
    }

    fn wait(&mut self, limit: u64, done: impl Fn(&LessonSession) -> bool) {
        self.run_until(self.engine.progress().now + limit, SHORT_SLICE, done);
    }

    fn run_until(&mut self, time: u64, slice: u64, done: impl Fn(&LessonSession) -> bool) {
        let mut progress = self.engine.progress();
        while progress.next.is_some_and(|next| next <= time)
            && progress.event < MAX_EVENTS
            && !done(&self.engine)
        {
            progress = self.engine.run(slice, time, true);
            self.engine.take_events();
        }
    }
}
