//! Starts a linked lesson, and opens the request and stage that a lesson's step refers to.

use protocol::query::StageSpan;
use trace::Client;
use yew::prelude::*;

use crate::actions::{lesson, step};
use crate::state::session::Session;
use crate::state::view::{View, ViewAction, ViewKind};
use crate::ui::Ui;

#[hook]
pub fn use_lifecycle(ui: &Ui, session: &Session) {
    let (linked, starter) = (use_memo((), |()| lesson::linked()), ui.clone());
    use_effect_with(session.ready && session.began == 1, move |ready| {
        if let (true, Some(linked)) = (*ready, &*linked) {
            lesson::follow(&starter, linked);
        }
    });
    // Starting a lesson closes the list of lessons, and leaving one forgets the step being read.
    let (dispatcher, was_running) = (ui.view.clone(), use_mut_ref(|| false));
    use_effect_with(session.lesson.is_some(), move |running| {
        match (was_running.replace(*running), running) {
            (false, true) => dispatcher.dispatch(ViewAction::Panel(None)),
            (true, false) => dispatcher.dispatch(ViewAction::LessonStep(None)),
            _ => {}
        }
    });
}

/// Follows the learner's latest write if the step is about a stage, and selects that stage once the write has passed it.
#[hook]
pub fn use_stage(ui: &Ui, session: &Session, view: &View) {
    let subject = session.lesson.as_ref().and_then(|lesson| lesson.steps.last()?.view.as_ref());
    let about_stage =
        subject.is_some_and(|s| ViewKind::from_id(&s.view) == Some(ViewKind::Overview) && s.stage.is_some());
    let idle = session.now.trace.is_none() || session.now.ended.is_some();
    let write = session.requests.iter().find(|r| r.client == Client::Kubectl && r.write).map(|r| r.trace);
    let (follower, followed) = (ui.clone(), session.now.trace);
    use_effect_with(
        write.filter(|_| about_stage && idle && view.view_kind == ViewKind::Overview),
        move |write| {
            if let Some(trace) = write.filter(|_| *write != followed) {
                step::follow(&follower, trace);
            }
        },
    );

    let current = session.followed == Some(session.path.request.trace);
    let passed = |span: &&StageSpan| span.passed && Some(span.stage) == view.lesson_stage;
    let dispatcher = ui.view.clone();
    use_effect_with(
        session.path.spans.iter().rev().find(passed).filter(|_| current).map(|s| s.span),
        move |span| {
            if span.is_some() {
                dispatcher.dispatch(ViewAction::Span(*span));
            }
        },
    );
}
