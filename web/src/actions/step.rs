//! Moves through the followed request, and runs, pauses and rewinds the cluster.

use protocol::query::Stride;
use protocol::view::Follow;
use protocol::{Run, TraceId, View as ViewCommand};
use trace::{Phase, Stage};

use super::{changes, message_step};
use crate::host::{self, messages::Request};
use crate::state::frame::transport::NextObject;
use crate::state::frame::{FrameAction, transport};
use crate::state::session::{Session, SessionAction};
use crate::state::stepper::{Position, StepperAction};
use crate::state::view::{KeysAction, View, ViewAction};
use crate::ui::Ui;

/// The selectable speeds of virtual time, in thousandths of real time, with their labels.
pub const SPEEDS: [(u32, &str); 6] =
    [(10, "×0.01"), (100, "×0.1"), (1_000, "×1"), (10_000, "×10"), (100_000, "×100"), (1_000_000, "×1000")];

/// Selects a position in the followed request.
pub fn show(ui: &Ui, session: &Session, position: Position) {
    ui.stepper(StepperAction::Go(session.trace(), position));
}

fn show_latest(ui: &Ui) {
    ui.stepper(StepperAction::Go(None, Position::Latest));
}

/// Moves forward by one phase, stage, write or Raft message. The cluster runs only if the request has not got that far.
pub fn next(ui: &Ui, session: &Session, view: &View) {
    if let Some(cursor) = transport::write_cursor(view) {
        return changes::select(ui, cursor.next);
    }
    if transport::steps_by_message(session, view) {
        return message_step::next(ui, session);
    }
    next_phase(ui, session, view);
}

/// Moves forward by one phase or stage of the followed request, whichever view is shown.
pub fn next_phase(ui: &Ui, session: &Session, view: &View) {
    let (steps, stride) = (&session.path.steps, view.stepper.stride);
    let Some(index) = view.stepper.next_step(&session.path) else {
        show_latest(ui);
        return host::run(Run::StepStage);
    };
    if steps.finished && index == steps.passed.len() {
        return;
    }
    show(ui, session, Position::Move(index, stride));
    // During a rewind the page still has the later steps. The engine does not run if it has passed this one.
    if steps.landing(index, stride).is_none() || session.paused() && !steps.finished {
        host::run(Run::UntilStep { index, stride });
    }
}

/// Moves back by one phase, stage, write or Raft message.
pub fn back(ui: &Ui, session: &Session, view: &View) {
    if let Some(cursor) = transport::write_cursor(view) {
        changes::select(ui, cursor.previous);
    } else if transport::steps_by_message(session, view) {
        message_step::back(ui, session, view);
    } else if let Some(index) = transport::previous_step(session, view) {
        back_to(ui, session, index, view.stepper.stride);
    } else if transport::returns_to_client(session, view) {
        show(ui, session, Position::Phase(Phase::Client));
    }
}

/// Moves to the first step.
pub fn first(ui: &Ui, session: &Session) {
    back_to(ui, session, 0, Stride::Stage);
}

/// Moves to an earlier step. The cluster is rewound with it if it is paused in the middle of the request.
fn back_to(ui: &Ui, session: &Session, index: usize, stride: Stride) {
    let steps = &session.path.steps;
    show(ui, session, Position::Move(index, stride));
    // A watch event can pass its stages before the response, although they are later steps.
    let event = steps.passed.iter().take(index + 1).map(|step| step.event).max();
    if let Some(event) =
        event.filter(|event| session.paused() && !steps.finished && *event < session.progress.event)
    {
        rewind(ui, event);
    }
}

/// Runs until the followed request passes a stage, or ends without it.
pub fn until(stage: Stage) {
    host::run(Run::UntilStage { stage });
}

/// Starts or stops Play. At the end of a request it starts over.
pub fn toggle_play(ui: &Ui, session: &Session, view: &View) {
    let (steps, playing) = (&session.path.steps, view.stepper.playing);
    if let Some(cursor) = transport::write_cursor(view) {
        changes::select(ui, cursor.first.filter(|_| !playing && cursor.next.is_none()));
    } else if transport::steps_by_message(session, view) {
        if !playing && session.in_real_time() {
            message_step::next(ui, session);
        }
    } else if !playing
        && steps.finished
        && view.stepper.cursor(&session.path).step == steps.passed.len().checked_sub(1)
    {
        show(ui, session, Position::Move(0, view.stepper.stride));
    }
    ui.stepper(StepperAction::Play(!playing));
}

/// Plays the writes or the request on screen from their start.
pub fn play_from_start(ui: &Ui, session: &Session, view: &View) {
    match transport::write_cursor(view) {
        Some(cursor) => changes::select(ui, cursor.first),
        None => show(ui, session, Position::Move(0, view.stepper.stride)),
    }
    ui.frame(FrameAction::ShowTransport);
    ui.stepper(StepperAction::Play(true));
}

/// Pauses or resumes the cluster.
pub fn toggle_run(ui: &Ui, session: &Session, view: &View) {
    if session.paused() { resume(ui, session, view) } else { host::run(Run::Pause) }
}

/// Resumes the cluster. A request that is still running is shown at its newest step from then on.
pub fn resume(ui: &Ui, session: &Session, view: &View) {
    if !session.path.steps.finished {
        show_latest(ui);
    }
    if !session.path.steps.finished || transport::steps_by_message(session, view) {
        ui.stepper(StepperAction::Play(false));
    }
    host::run(Run::Go { speed: view.cluster.speed });
}

/// Sets the speed of virtual time.
pub fn speed(ui: &Ui, session: &Session, speed: u32) {
    ui.view.dispatch(ViewAction::Speed(speed));
    if session.in_real_time() {
        host::run(Run::Go { speed });
    }
}

/// Runs one simulation event.
pub fn next_event(ui: &Ui) {
    show_latest(ui);
    host::run(Run::StepEvent);
}

/// Rewinds by one simulation event, counted from the target of a pending rewind.
pub fn previous_event(ui: &Ui, session: &Session) {
    to(ui, session.target_event().saturating_sub(1));
}

/// Rewinds to when `revision` was the newest. Until then, or if the history does not reach it, only Keys shows it.
pub fn to_revision(ui: &Ui, revision: i64) {
    show_latest(ui);
    ui.view.dispatch(ViewAction::Keys(KeysAction::At(Some(revision))));
    ui.session.dispatch(SessionAction::Rewinding(None));
    host::post(Request::RewindToRevision { revision });
}

/// Moves to the furthest event that has run.
pub fn return_to_now(ui: &Ui, session: &Session) {
    to(ui, session.timeline.newest);
}

/// Moves the cluster to an event that has run.
pub fn to(ui: &Ui, event: u64) {
    ui.session.dispatch(SessionAction::Rewind(event));
}

/// Moves the cluster to an event, before the last input that entered at it.
pub fn to_before_input(ui: &Ui, event: u64) {
    show_latest(ui);
    ui.view.dispatch(ViewAction::Keys(KeysAction::At(None)));
    ui.session.dispatch(SessionAction::Rewinding(Some(event)));
    host::post(Request::RewindBeforeInput { event });
}

fn rewind(ui: &Ui, event: u64) {
    ui.view.dispatch(ViewAction::Keys(KeysAction::At(None)));
    ui.session.dispatch(SessionAction::Rewinding(Some(event)));
    host::post(Request::Rewind { event });
}

/// Follows a request from its first step, without pausing the cluster.
pub fn follow(ui: &Ui, trace: TraceId) {
    ui.session.dispatch(SessionAction::Follow(Some(trace)));
}

/// Draws another request of the command on screen, and shows one of its phases.
pub fn select_request(ui: &Ui, trace: TraceId, phase: Phase) {
    follow(ui, trace);
    ui.stepper(StepperAction::Go(Some(trace), Position::Phase(phase)));
}

/// Skips the rest of the followed request, and starts on the one for the command's next object.
pub fn next_object(ui: &Ui, next: NextObject, stride: Stride) {
    match next {
        NextObject::Sent(trace) => follow(ui, trace),
        NextObject::Pending(term) => host::run(follow_next_command(ui, term, stride)),
    }
}

/// Stops following a request.
pub fn unfollow(ui: &Ui) {
    ui.session.dispatch(SessionAction::Follow(None));
    host::view(ViewCommand::Follow(Follow::Nothing));
}

/// Prepares to follow the next command of a terminal, and returns the run that stops at its first phase or stage.
pub fn follow_next_command(ui: &Ui, term: u32, stride: Stride) -> Run {
    ui.view.dispatch(ViewAction::FollowNew);
    await_next_command(ui, term, stride)
}

/// Like [`follow_next_command`], but stays in the current view.
pub fn await_next_command(ui: &Ui, term: u32, stride: Stride) -> Run {
    ui.session.dispatch(SessionAction::Follow(None));
    host::view(ViewCommand::Follow(Follow::NextCommand(term)));
    Run::UntilStep { index: 0, stride }
}
