//! Replays the inputs of a result in a new cluster.
//!
//! Under the replay version that recorded them, each input enters at its event, and the replay is exact. Another
//! version numbers its events differently, so there the inputs enter in the same order at the same virtual times.

use crate::engine_session::EngineSession;
use crate::result::{ResultFile, claims};
use protocol::lesson::LessonAction;
use protocol::{Command, Input};
use session::input_log::LoggedInput;

/// Limit on the length of a replay: several days of an idle cluster.
const MAX_EVENTS: u64 = 200_000_000;
/// Events per call of the engine, and the same while waiting for a condition.
const SLICE: u64 = 10_000;
const SHORT_SLICE: u64 = 50;
/// How much longer than in the recording something may take under another version, in virtual nanoseconds.
const GRACE: u64 = 10_000_000_000;

/// A cluster that receives a result's inputs.
pub struct Replayer {
    pub engine: EngineSession,
    /// The inputs so far, at the events of this replay version.
    pub log: Vec<LoggedInput>,
}

impl Replayer {
    /// Starts a lesson. Fails like [`EngineSession::boot`].
    pub fn new(lesson: &str) -> Result<Replayer, String> {
        Ok(Replayer { engine: EngineSession::headless(lesson.to_owned())?, log: Vec::new() })
    }

    fn apply(&mut self, input: &Input) {
        self.log.push(LoggedInput { event: self.engine.progress().event, time: None, input: input.clone() });
        self.engine.handle(Command::Input(input.clone()));
        self.engine.take_events();
    }

    /// Replays a result of this replay version.
    ///
    /// # Errors
    /// Fails if its events are out of order or do not exist.
    pub fn by_event(&mut self, result: &ResultFile) -> Result<(), String> {
        for LoggedInput { event, input, .. } in &result.inputs {
            self.run_to(*event)?;
            self.apply(input);
        }
        self.run_to(result.end)
    }

    fn run_to(&mut self, event: u64) -> Result<(), String> {
        let now = self.engine.progress().event;
        if event < now || event > MAX_EVENTS {
            return Err(format!("damaged: event {event} after event {now}"));
        }
        while self.engine.progress().event < event {
            let at = self.engine.progress().event;
            self.engine.run((event - at).min(SLICE), u64::MAX, true);
            self.engine.take_events();
            if self.engine.progress().event == at {
                return Err(format!("damaged: there is no event {event}, the simulation ends at {at}"));
            }
        }
        Ok(())
    }

    /// Replays a result of another replay version.
    ///
    /// # Errors
    /// Fails if an input has no time.
    pub fn by_time(&mut self, result: &ResultFile) -> Result<(), String> {
        let start = self.engine.progress().now;
        for LoggedInput { time, input, .. } in &result.inputs {
            let time = time.ok_or("damaged: an input has no time")?;
            self.run_until(start.saturating_add(time), SLICE, |_| false);
            if let Input::Lesson(
                LessonAction::Answer { step, .. }
                | LessonAction::Continue { step }
                | LessonAction::Select { step, .. },
            ) = input
            {
                self.wait(GRACE, |e| e.attempt().is_some_and(|a| a.steps.len() >= usize::from(*step)));
            }
            self.apply(input);
        }
        self.run_until(start.saturating_add(result.duration), SLICE, |_| false);
        let claimed = result.claims.iter().flat_map(|claim| &claim.goals).filter(|met| **met).count();
        self.wait(GRACE, |e| {
            e.attempt().is_some_and(|a| {
                claims(a).iter().flat_map(|c| &c.goals).filter(|met| **met).count() >= claimed
            })
        });
        Ok(())
    }

    fn wait(&mut self, limit: u64, done: impl Fn(&EngineSession) -> bool) {
        self.run_until(self.engine.progress().now + limit, SHORT_SLICE, done);
    }

    fn run_until(&mut self, time: u64, slice: u64, done: impl Fn(&EngineSession) -> bool) {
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
