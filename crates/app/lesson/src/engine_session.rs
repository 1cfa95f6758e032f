//! Combines a session with an optional lesson attempt.

use crate::attempt::Attempt;
use crate::format::Lesson;
use crate::player::Player;
use crate::reader::Rules;
use crate::render::about;
use crate::result::ResultFile;
use crate::variables::Variant;
use protocol::external::{CallId, Reply};
use protocol::host::Boot;
use protocol::lesson::LessonAction;
use protocol::{Command, Event, Input, Mode, Run, RunProgress, View};
use session::share_link;
use session::{CommandRecord, Session};

/// The top-level state of the engine, used by both the page and grading.
pub struct EngineSession {
    session: Session,
    attempt: Option<Box<Attempt>>,
    events: Vec<Event>,
    /// Whether the lesson must be rendered again.
    changed: bool,
    /// The speed to resume at, while a step with `freeze` has paused the cluster.
    frozen_at: Option<u32>,
    /// The set-up commands that exited with an error.
    pub(crate) failed_setup: Vec<CommandRecord>,
}

/// Parses a lesson, joining its diagnostics into one message.
pub(crate) fn parse(text: &str, variant: Variant) -> Result<Lesson, String> {
    Lesson::parse_variant(text, Rules::Basic, variant)
        .map_err(|diagnostics| diagnostics.iter().map(|f| f.to_string()).collect::<Vec<_>>().join("\n"))
}

impl EngineSession {
    /// Starts the cluster, and plays the set-up of the lesson, if any. The lesson is ignored when a saved cluster
    /// is restored.
    ///
    /// # Errors
    /// Returns a message for the user if the configuration, saved cluster or lesson is invalid.
    pub fn boot(mut boot: Boot) -> Result<EngineSession, String> {
        let lesson = match boot.lesson.take().filter(|_| boot.saved.is_none()) {
            Some(text) => Some(parse(&text, boot.learner.as_deref().into())?),
            None => None,
        };
        if let Some(l) = &lesson {
            boot.config = l.config.clone();
        }
        let mut engine = EngineSession {
            session: Session::boot(boot)?,
            attempt: None,
            events: Vec::new(),
            changed: true,
            frozen_at: None,
            failed_setup: Vec::new(),
        };
        let Some(lesson) = lesson else { return Ok(engine) };
        for (path, text) in &lesson.files {
            engine.session.world().write_file(path, text.as_bytes()).map_err(|e| format!("{path}: {e}"))?;
        }
        if !lesson.setup.is_empty() {
            engine.session.command_log().enable();
            engine = Player::set_up(engine, &lesson.setup).map_err(|reason| format!("setup: {reason}"))?;
            engine.failed_setup = engine.session.command_log().take_finished();
            engine.failed_setup.retain(|command| command.status != Some(0));
            engine.session.forget_commands();
        }
        engine.attempt = Some(Box::new(Attempt::new(lesson, &engine.session)));
        Ok(engine)
    }

    /// Starts a lesson without metrics sampling, which only the page needs. Fails like [`Self::boot`].
    pub fn headless(lesson: &str, learner: Option<&str>) -> Result<EngineSession, String> {
        let mut engine = EngineSession::boot(Boot {
            lesson: Some(lesson.into()),
            learner: learner.map(Into::into),
            ..Boot::default()
        })?;
        engine.session.disable_metrics();
        Ok(engine)
    }

    /// Returns the underlying session.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// Returns the lesson attempt, if any.
    pub fn attempt(&self) -> Option<&Attempt> {
        self.attempt.as_deref()
    }

    /// Returns the commands that have finished since the lesson started, oldest first.
    pub fn commands(&self) -> Vec<CommandRecord> {
        self.attempt.iter().flat_map(|attempt| attempt.context.commands()).collect()
    }

    /// Applies a command. Its events are returned by [`Self::take_events`].
    pub fn handle(&mut self, command: Command) {
        match command {
            Command::View(View::Lesson { request_id, text, lang }) => {
                let about = parse(&text, Variant::Default).map(|l| about(&l, lang));
                self.events.push(Event::Lesson { request_id, about });
            }
            Command::View(View::Draft { text, step }) => {
                if let (Some(attempt), Ok(draft)) = (&mut self.attempt, Lesson::parse(&text)) {
                    attempt.revise(draft, step, &self.session);
                    self.apply_freeze();
                    self.changed = true;
                }
            }
            Command::Input(input) if self.attempt.is_some() => {
                match &input {
                    Input::Lesson(LessonAction::Select { selection, .. }) => {
                        self.events
                            .push(Event::Selected(crate::target::describe(selection.clone(), &self.session)));
                    }
                    Input::Lesson(_) => {}
                    _ => self.session.handle(Command::Input(input.clone())),
                }
                if let Some(s) = &mut self.attempt {
                    s.input(&input, &self.session);
                }
                self.apply_freeze();
                self.changed = true;
            }
            command => self.session.handle(command),
        }
    }

    /// Runs at most `max` events, up to virtual time `until` in nanoseconds. With `pass_stops`, ignores
    /// breakpoints and step targets, as a replay must.
    pub fn run(&mut self, max: u64, until: u64, pass_stops: bool) -> RunProgress {
        if !pass_stops {
            self.apply_freeze();
        }
        let Some(attempt) = &mut self.attempt else { return self.session.run(max, until, pass_stops) };
        let changed = &mut self.changed;
        self.session.run_observed(max, until, pass_stops, &mut |session| {
            if attempt.evaluation_due(session) {
                attempt.evaluate(session);
                *changed = true;
            }
        })
    }

    /// Pauses a cluster that runs in real time while the lesson is frozen, and resumes it afterwards.
    fn apply_freeze(&mut self) {
        let is_frozen = self.attempt().is_some_and(|attempt| attempt.is_frozen(&self.session));
        match (is_frozen, self.progress().mode) {
            (true, Mode::RealTime { speed }) => {
                (self.frozen_at, self.changed) = (Some(speed), true);
                self.session.handle(Command::Run(Run::Pause));
            }
            (false, mode) => {
                if let Some(speed) = self.frozen_at.take().filter(|_| mode == Mode::Paused) {
                    self.session.handle(Command::Run(Run::Go { speed }));
                }
            }
            _ => {}
        }
    }

    /// Returns the simulation's position and run mode.
    pub fn progress(&self) -> RunProgress {
        self.session.progress()
    }

    /// Drains the events not yet sent to the page.
    pub fn take_events(&mut self) -> Vec<Event> {
        if core::mem::take(&mut self.changed) {
            self.session.invalidate_lesson();
        }
        let render = |session: &Session, lang| Some(self.attempt.as_ref()?.render(session, lang));
        let mut events = self.session.take_events_with_lesson(&render);
        events.append(&mut self.events);
        events
    }

    /// Creates the text of a share link from the worker's input log. Fails during a lesson.
    pub fn link(&self, log: &[u8]) -> Result<Vec<u8>, String> {
        if self.attempt.is_some() {
            return Err("a lesson is shared as a file".to_owned());
        }
        share_link::encode(&self.session, log)
    }

    /// Converts a result file to a replay message without a boot message.
    pub fn open(text: &[u8]) -> Result<Vec<u8>, String> {
        let result = ResultFile::parse(text)?.attempt;
        share_link::check_replay_version(result.replay_version)?;
        share_link::replay_message(&[], vec![share_link::Run { end: result.end, inputs: result.inputs }])
    }

    /// See [`Session::take_replies`].
    pub fn take_replies(&mut self) -> Vec<(CallId, Reply)> {
        self.session.take_replies()
    }

    /// See [`Session::save`].
    pub fn save(&mut self) -> Vec<u8> {
        self.session.save()
    }
}
