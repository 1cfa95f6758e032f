//! Going on, stopping, and going back.

use protocol::view::Follow;
use protocol::{Run, View as Ask};
use trace::Stage;

use crate::host;
use crate::state::session::{Session, SessionAction};
use crate::state::view::{View, ViewAction};
use crate::ui::Ui;

/// Speeds a person can choose, times 1000, with how they are written.
pub const SPEEDS: [(u32, &str); 6] =
    [(10, "×0.01"), (100, "×0.1"), (1_000, "×1"), (10_000, "×10"), (100_000, "×100"), (1_000_000, "×1000")];

pub fn toggle_run(session: &Session, view: &View) {
    if session.paused() { host::run(Run::Go { speed: view.speed }) } else { host::run(Run::Pause) }
}

/// Another speed, at once when time runs.
pub fn speed(ui: &Ui, session: &Session, speed: u32) {
    ui.view.dispatch(ViewAction::Speed(speed));
    if !session.paused() && !session.stepping() {
        host::run(Run::Go { speed });
    }
}

/// Until the followed request enters a stage that is ahead.
pub fn until(ui: &Ui, stage: Stage) {
    ui.view.dispatch(ViewAction::Span(None));
    host::run(Run::UntilStage { stage });
}

pub fn next_stage(ui: &Ui) {
    ui.view.dispatch(ViewAction::Span(None));
    host::run(Run::StepStage);
}

pub fn next_event(ui: &Ui) {
    ui.view.dispatch(ViewAction::Span(None));
    host::run(Run::StepEvent);
}

pub fn previous_event(ui: &Ui, session: &Session) {
    to(ui, session.towards.unwrap_or(session.ran.event).saturating_sub(1));
}

/// When the stage before the current one was entered.
pub fn before(session: &Session) -> Option<u64> {
    let here = session.towards.unwrap_or(session.ran.event);
    // Several stages may have been passed in one event.
    let earlier = |event: &u64| (1..here).contains(event);
    let before = session.path.spans.iter().map(|stop| stop.event).filter(earlier).max();
    session.now.back.filter(earlier).or(before)
}

/// To the entering of the stage before the current one.
pub fn previous_stage(ui: &Ui, session: &Session) {
    if let Some(event) = before(session) {
        to(ui, event);
    }
}

/// Where the followed request began.
pub fn first(ui: &Ui, session: &Session) {
    if let Some(stop) = session.path.spans.first() {
        to(ui, stop.event);
    }
}

/// To where a revision was the newest. Keyspace reads it until the world is there, and alone where the world began later.
pub fn to_revision(ui: &Ui, revision: i64) {
    ui.view.dispatch(ViewAction::Span(None));
    ui.view.dispatch(ViewAction::At(Some(revision)));
    ui.session.dispatch(SessionAction::Moving(None));
    host::revision(revision);
}

/// The furthest event that has happened.
pub fn return_to_now(ui: &Ui, session: &Session) {
    to(ui, session.newest);
}

/// To any event that has happened.
pub fn to(ui: &Ui, event: u64) {
    ui.view.dispatch(ViewAction::Span(None));
    ui.view.dispatch(ViewAction::At(None));
    ui.session.dispatch(SessionAction::Moving(Some(event)));
    host::back(event);
}

/// Lets time pass. What the request did can still be looked at.
pub fn let_go(ui: &Ui, view: &View) {
    ui.view.dispatch(ViewAction::Span(None));
    ui.session.dispatch(SessionAction::LetGo);
    host::view(Ask::Follow(Follow::Nothing));
    host::run(Run::Go { speed: view.speed });
}

/// Looks at another request; stepping is about it from now on.
pub fn follow(ui: &Ui, trace: u64) {
    ui.view.dispatch(ViewAction::FollowNew);
    ui.session.dispatch(SessionAction::Follow(Some(trace)));
    host::view(Ask::Follow(Follow::Trace(trace)));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::Ptr;
    use protocol::query::{Path, StageSpan};

    #[test]
    fn a_second_step_back_counts_before_the_first_is_done() {
        let spans = [10, 20, 30].map(|event| StageSpan { event, ..StageSpan::default() }).into();
        let mut session = Session { path: Ptr::new(Path { spans, ..Path::default() }), ..Session::default() };
        session.ran.event = 30;
        session.towards = before(&session);
        assert_eq!((session.towards, before(&session)), (Some(20), Some(10)));
    }
}
