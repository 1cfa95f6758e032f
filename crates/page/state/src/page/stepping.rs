//! Moves through the followed request, and runs, pauses and rewinds the cluster.

use protocol::query::Stride;
use protocol::view::Follow;
use protocol::worker::Request;
use protocol::{Input, Run, TermId, TraceId, ViewKind};
use trace::{Phase, Stage};

use super::{Before, Effect, FocusTarget, Page};
use crate::frame::transport::primary::Primary;
use crate::frame::transport::{self, NextObject};
use crate::scenario::ScenarioAction;
use crate::session::SessionAction;
use crate::stepper::{StepperAction, StepperPosition};
use crate::view::ViewAction;
use crate::view::frame::FrameAction;
use crate::views::changes::ChangesAction;
use crate::views::keys::KeysAction;
use crate::views::raft::RaftAction;

/// A move through a request, the writes of Changes, Raft's messages or time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum SteppingIntent {
    /// Does what the [`Primary`] button offers.
    Primary,
    /// Ctrl+Enter in the editor: applies its text, unless a request is being stepped through.
    PrimaryInEditor,
    /// The right arrow key: takes the step that the button offers, or else the next step in the current view.
    Forward,
    /// Moves back by one phase, stage, write or Raft message.
    Back,
    /// Moves to the first step or write.
    First,
    /// Moves to the last write, or else to the present.
    Last,
    /// Starts or stops Play. At the end of a request it starts over.
    TogglePlay,
    /// Play has shown a step for long enough.
    PlayNext,
    /// Pauses or resumes the cluster.
    ToggleRun,
    /// Resumes it. A request that is still running is shown at its newest step from then on.
    Resume,
    /// Resumes it, and leaves the position in the request as it is.
    Run,
    /// Sets the speed of virtual time, in thousandths of real time.
    Speed(u32),
    /// Runs one simulation event.
    NextEvent,
    /// Rewinds by one, counted from the target of a pending rewind.
    PreviousEvent,
    /// Runs until the followed request passes a stage, or ends without it.
    Until(Stage),
    /// Holds a request before a stage while the cluster keeps running, for example to provoke a conflict.
    Hold(TraceId, Stage),
    /// Moves the cluster to an event that has run.
    Rewind(u64),
    /// The same, and the views then show the command that was the newest at that event.
    ShowMoment(u64),
    /// The same, before the last input that entered at the event.
    RewindBeforeInput(u64),
    /// Rewinds to when a revision was the newest. Until then, or if the history does not reach it, only Keys shows it.
    RewindToRevision(i64),
    /// Follows a request, and shows this position in it.
    Select(TraceId, StepperPosition),
    /// Shows a write's request in Overview, from its first phase.
    StepThrough(TraceId),
    /// Skips the rest of the followed request, and starts on the one for the command's next object.
    NextObject,
    /// Opens Changes from a link in another view.
    OpenChanges(ChangesAction),
    /// Shows the start screen, by following no request in Overview.
    ShowStart,
}

impl Page {
    pub(super) fn step(&mut self, intent: SteppingIntent) {
        let (session, view) = (self.session.clone(), self.view.clone());
        let (go, writes) = (Run::Go { speed: view.cluster.speed }, transport::write_cursor(&view));
        match intent {
            SteppingIntent::Primary => self.press_primary(),
            SteppingIntent::PrimaryInEditor => self.press_primary_in_editor(),
            SteppingIntent::Forward => match Primary::of(&session, &view) {
                action if action.is_step() => self.press_primary(),
                Primary::ScenarioRunning => {}
                _ => self.next(),
            },
            SteppingIntent::Back => self.back(),
            SteppingIntent::First => match writes {
                Some(writes) => self.select_write(writes.first),
                None => self.back_to(0, Stride::Stage),
            },
            SteppingIntent::Last => match writes.filter(|_| !session.is_rewound()) {
                Some(writes) => self.select_write(writes.last),
                None => self.return_to_now(),
            },
            SteppingIntent::TogglePlay => self.toggle_play(),
            SteppingIntent::PlayNext => self.play_next(),
            SteppingIntent::ToggleRun if !session.paused() => self.run(Run::Pause),
            SteppingIntent::ToggleRun | SteppingIntent::Resume => self.resume(),
            SteppingIntent::Run => self.run(go),
            SteppingIntent::Speed(speed) => {
                self.change_view(ViewAction::Speed(speed));
                if session.in_real_time() {
                    self.run(Run::Go { speed });
                }
            }
            SteppingIntent::NextEvent => {
                self.show_latest();
                self.run(Run::StepEvent);
            }
            SteppingIntent::PreviousEvent => self.rewind(session.target_event().saturating_sub(1)),
            SteppingIntent::Until(stage) => self.run(Run::UntilStage { stage }),
            SteppingIntent::Hold(trace, stage) => {
                self.input(Input::Hold { trace: Some(trace), stage, process: None });
                self.run(go);
            }
            SteppingIntent::Rewind(event) => self.rewind(event),
            SteppingIntent::ShowMoment(event) => {
                self.handled.moment = Some(event);
                self.rewind(event);
            }
            SteppingIntent::RewindBeforeInput(event) => {
                self.show_latest();
                self.move_cluster(Request::RewindBeforeInput { event }, Some(event), None);
            }
            SteppingIntent::RewindToRevision(revision) => {
                self.show_latest();
                self.move_cluster(Request::RewindToRevision { revision }, None, Some(revision));
            }
            SteppingIntent::Select(trace, position) => {
                self.change_session(SessionAction::Follow(Some(trace)));
                self.change_stepper(StepperAction::Go(Some(trace), position));
            }
            SteppingIntent::StepThrough(trace) => {
                self.effects.push(Effect::Focus(FocusTarget::NextPrimary));
                self.change_session(SessionAction::Follow(Some(trace)));
                self.change_frame(FrameAction::ShowTransport);
                self.change_view(ViewAction::Show(ViewKind::Overview));
            }
            SteppingIntent::NextObject => self.next_object(),
            SteppingIntent::OpenChanges(action) => {
                self.effects.push(Effect::Focus(FocusTarget::Primary));
                self.change_view(ViewAction::Changes(action));
                self.change_view(ViewAction::Open(ViewKind::Changes));
                // On a phone, the drawer would leave the table two rows.
                self.change_frame(FrameAction::Drawer(false));
            }
            SteppingIntent::ShowStart => {
                self.unfollow();
                self.show_latest();
                self.change_view(ViewAction::Open(ViewKind::Overview));
            }
        }
    }

    fn press_primary(&mut self) {
        match Primary::of(&self.session, &self.view) {
            Primary::Next(_) | Primary::NextWrite | Primary::LastWrite | Primary::NextMessage => self.next(),
            Primary::ScenarioStep(_) | Primary::ScenarioResume => {
                self.change_view(ViewAction::Scenario(ScenarioAction::Resume))
            }
            Primary::Release => {
                if let Some(release) = self.session.held().map(|held| held.release()) {
                    self.run(Run::Pause);
                    self.input(release);
                }
                self.next();
            }
            Primary::NextObject => self.next_object(),
            Primary::Follow(term) => self.follow_command(term),
            Primary::ReturnToNow => self.return_to_now(),
            Primary::ReadBack(command) => self.step_through_command(&command),
            Primary::Resume => self.resume(),
            Primary::Apply => self.apply(self.view.view_kind != ViewKind::Changes),
            Primary::NoApiServer | Primary::Busy | Primary::ScenarioRunning | Primary::Loading => {}
        }
    }

    fn press_primary_in_editor(&mut self) {
        let session = &self.session;
        let is_stepping = session.trace().is_some() && !session.path.steps.finished && session.paused();
        match Primary::of(session, &self.view) {
            Primary::Next(_) | Primary::NextObject | Primary::ReadBack(_) | Primary::Resume
                if !is_stepping =>
            {
                self.apply(true)
            }
            Primary::NextMessage | Primary::NextWrite | Primary::LastWrite => self.apply(false),
            Primary::ScenarioStep(_) | Primary::ScenarioResume | Primary::ScenarioRunning => {
                self.apply(false)
            }
            _ => self.press_primary(),
        }
    }

    fn show_position(&mut self, position: StepperPosition) {
        self.change_stepper(StepperAction::Go(self.session.trace(), position));
    }

    fn show_latest(&mut self) {
        self.change_stepper(StepperAction::Go(None, StepperPosition::Latest));
    }

    fn select_write(&mut self, id: Option<u64>) {
        id.into_iter().for_each(|id| self.change_view(ViewAction::Changes(ChangesAction::Select(id))));
    }

    /// Moves forward by one phase, stage, write or Raft message.
    fn next(&mut self) {
        if let Some(writes) = transport::write_cursor(&self.view) {
            self.select_write(writes.next);
        } else if transport::steps_by_message(&self.session, &self.view) {
            let stop = transport::at_message(&self.session).then_some(self.session.progress.event);
            self.change_view(ViewAction::Raft(RaftAction::MessageStop(stop)));
            self.run(Run::StepMessage);
        } else {
            self.next_phase();
        }
    }

    /// Moves forward by one phase or stage. The cluster runs only if the request has not got that far.
    pub(super) fn next_phase(&mut self) {
        let (path, stride) = (self.session.path.clone(), self.view.stepper.stride);
        let Some(index) = self.view.stepper.next_step(&path) else {
            self.show_latest();
            return self.run(Run::StepStage);
        };
        if path.steps.finished && index == path.steps.passed.len() {
            return;
        }
        self.show_position(StepperPosition::Move(index, stride));
        // During a rewind the page still has the later steps. The engine does not run if it has passed this one.
        if path.steps.landing(index, stride).is_none() || self.session.paused() && !path.steps.finished {
            self.run(Run::UntilStep { index, stride });
        }
    }

    fn back(&mut self) {
        let (session, view) = (self.session.clone(), self.view.clone());
        if let Some(writes) = transport::write_cursor(&view) {
            self.select_write(writes.previous);
        } else if transport::steps_by_message(&session, &view) {
            if let Some(event) = transport::previous_message(&session, &view) {
                self.change_view(ViewAction::Raft(RaftAction::MessageStop(Some(session.progress.event))));
                self.rewind(event);
            }
        } else if let Some(index) = transport::previous_step(&session, &view) {
            self.back_to(index, view.stepper.stride);
        } else if transport::returns_to_client(&session, &view) {
            self.show_position(StepperPosition::Phase(Phase::Client));
        }
    }

    /// Moves to an earlier step. The cluster is rewound with it if it is paused in the middle of the request.
    fn back_to(&mut self, index: usize, stride: Stride) {
        self.show_position(StepperPosition::Move(index, stride));
        let (session, steps) = (&self.session, &self.session.path.steps);
        // A watch event can pass its stages before the response, although they are later steps.
        let event = steps.passed.iter().take(index + 1).map(|step| step.event).max();
        if let Some(event) =
            event.filter(|event| session.paused() && !steps.finished && *event < session.progress.event)
        {
            self.move_cluster(Request::Rewind { event }, Some(event), None);
        }
    }

    fn toggle_play(&mut self) {
        let (session, view) = (self.session.clone(), self.view.clone());
        let starts = !view.stepper.playing;
        if let Some(writes) = transport::write_cursor(&view) {
            self.select_write(writes.first.filter(|_| starts && writes.next.is_none()));
        } else if transport::steps_by_message(&session, &view) {
            if starts && session.in_real_time() {
                self.next();
            }
        } else if starts && transport::is_at_end(&session, &view) {
            self.show_position(StepperPosition::Move(0, view.stepper.stride));
        }
        self.change_stepper(StepperAction::Play(starts));
    }

    /// Plays the writes or the request on screen from their start.
    pub(super) fn play_from_start(&mut self) {
        match transport::write_cursor(&self.view) {
            Some(writes) => self.select_write(writes.first),
            None => self.show_position(StepperPosition::Move(0, self.view.stepper.stride)),
        }
        self.change_frame(FrameAction::ShowTransport);
        self.change_stepper(StepperAction::Play(true));
    }

    /// Presses Next for Play, which stops after the last write and at the failure of a request.
    fn play_next(&mut self) {
        let (path, stepper) = (&self.session.path, &self.view.stepper);
        let next = stepper.next_step(path).unwrap_or(0);
        let passed = path.steps.landing(next, stepper.stride).map(|last| next..=last);
        let fails = passed.zip(path.steps.failure).is_some_and(|(passed, step)| passed.contains(&step));
        let goes_on = match transport::write_cursor(&self.view) {
            Some(writes) => writes.next.is_some(),
            None => !fails || transport::steps_by_message(&self.session, &self.view),
        };
        self.change_stepper(StepperAction::Play(goes_on));
        self.next();
    }

    /// Stops Play when there is nothing more to show.
    pub(super) fn end_playback(&mut self, _: &Before) {
        let (session, view) = (&self.session, &self.view);
        if view.stepper.playing && !session.stepping() && transport::playback(session, view).is_none() {
            self.change_stepper(StepperAction::Play(false));
        }
    }

    fn resume(&mut self) {
        let is_running = !self.session.path.steps.finished;
        if is_running {
            self.show_latest();
        }
        if is_running || transport::steps_by_message(&self.session, &self.view) {
            self.change_stepper(StepperAction::Play(false));
        }
        self.run(Run::Go { speed: self.view.cluster.speed });
    }

    pub(super) fn return_to_now(&mut self) {
        self.rewind(self.session.timeline.newest);
    }

    fn rewind(&mut self, event: u64) {
        self.show_latest();
        self.move_cluster(Request::Rewind { event }, Some(event), None);
    }

    /// Requests a move in the timeline to an `event`, if that is known. Meanwhile, Keys reads at `revision`.
    fn move_cluster(&mut self, request: Request, event: Option<u64>, revision: Option<i64>) {
        self.change_view(ViewAction::Keys(KeysAction::At(revision)));
        self.change_session(SessionAction::Rewinding(event));
        self.post(request);
    }

    fn next_object(&mut self) {
        match transport::next_object(&self.session) {
            Some(NextObject::Sent(trace)) => self.change_session(SessionAction::Follow(Some(trace))),
            Some(NextObject::Pending(term)) => self.follow_command(term),
            None => {}
        }
    }

    /// Follows the command that a paused terminal is about to run, to its first phase or stage.
    fn follow_command(&mut self, term: TermId) {
        self.change_view(ViewAction::FollowNew);
        self.await_command(term);
        self.run(Run::UntilStep { index: 0, stride: self.view.stepper.stride });
    }

    /// Makes the engine follow the next request of a terminal.
    pub(super) fn await_command(&mut self, term: TermId) {
        self.change_session(SessionAction::Follow(None));
        self.send(protocol::ViewCommand::Follow(Follow::NextCommand(term)));
    }
}
