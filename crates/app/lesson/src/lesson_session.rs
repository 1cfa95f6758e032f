//! Runs a lesson: passes the commands on to a session, and lets the learner's attempt observe them.

use crate::attempt::Attempt;
use crate::attempt::render::about;
use crate::format::Lesson;
use crate::format::diagnostics::Rules;
use crate::format::variables::Variant;
use protocol::external::{CallId, Reply};
use protocol::host::Boot;
use protocol::lesson::{Lang, LessonAction, LessonSummary};
use protocol::{Command, Config, Event, Input, Mode, Run, RunProgress, ViewCommand};
use session::{CommandRecord, Session};

/// A lesson's cluster and a learner's attempt at it, in the page, a replay or a check.
pub struct LessonSession {
    pub(crate) session: Session,
    /// `None` while the set-up is played, and in a scenario.
    attempt: Option<Box<Attempt>>,
    events: Vec<Event>,
    /// The number of commands for which [`Event::Ended`] has been sent.
    reported: usize,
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

/// Returns the summary of the lesson with this YAML, without starting it.
///
/// # Errors
/// Returns a message for the user if the lesson is invalid.
pub fn summary(text: &str, lang: Lang) -> Result<LessonSummary, String> {
    parse(text, Variant::Default).map(|lesson| about(&lesson, lang))
}

impl LessonSession {
    /// Starts a cluster that records its commands, and judges nothing. Fails if the configuration is invalid.
    pub(crate) fn without_attempt(config: Config) -> Result<LessonSession, String> {
        let session = Session::boot(Boot { config, ..Boot::default() })?;
        session.command_log().enable();
        Ok(LessonSession {
            session,
            attempt: None,
            events: Vec::new(),
            reported: 0,
            changed: true,
            frozen_at: None,
            failed_setup: Vec::new(),
        })
    }

    /// Ends the set-up, whose commands are not the learner's, and begins the attempt.
    pub(crate) fn begin_attempt(&mut self, lesson: Lesson) {
        if !lesson.setup.is_empty() {
            self.failed_setup = self.session.command_log().take_finished();
            self.failed_setup.retain(|command| command.status != Some(0));
            self.session.forget_commands();
        }
        self.attempt = Some(Box::new(Attempt::new(lesson, &self.session)));
    }

    /// Returns the underlying session.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// Returns the attempt, which begins after the set-up.
    pub fn attempt(&self) -> Option<&Attempt> {
        self.attempt.as_deref()
    }

    /// See [`Attempt::skip`].
    pub(crate) fn skip(&mut self) {
        self.attempt.iter_mut().for_each(|attempt| attempt.skip(&self.session));
    }

    /// Returns the commands that have finished since the lesson started, oldest first.
    pub fn commands(&self) -> Vec<CommandRecord> {
        self.attempt.iter().flat_map(|attempt| attempt.context.commands()).collect()
    }

    /// Applies a command. Its events are returned by [`Self::take_events`].
    pub fn handle(&mut self, command: Command) {
        match command {
            Command::View(ViewCommand::Draft { text, step }) => {
                if let (Some(attempt), Ok(draft)) = (&mut self.attempt, Lesson::parse(&text)) {
                    attempt.revise(draft, step, &self.session);
                    self.apply_freeze();
                    self.changed = true;
                }
            }
            Command::Input(input) if self.attempt.is_some() => {
                match &input {
                    Input::Lesson(LessonAction::Select { selection, .. }) => {
                        self.events.push(Event::Selected(crate::format::target::describe(
                            selection.clone(),
                            &self.session,
                        )));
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
        let mut events = self.session.take_events_with(&render, crate::live_scenario::turn);
        if let Some(Attempt { context, .. }) = self.attempt.as_deref() {
            for (command, _) in
                context.commands_from(core::mem::replace(&mut self.reported, context.command_count()))
            {
                let (status, requests) =
                    (command.status.unwrap_or_default(), context.sent_by(command).to_vec());
                events.push(Event::Ended { id: command.id, status, unread: command.unread, requests });
            }
        }
        events.append(&mut self.events);
        events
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
