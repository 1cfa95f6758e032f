//! Starts a linked lesson, and reacts to a lesson starting or ending.

use protocol::worker::ClusterKind;
use yew::prelude::*;

use crate::actions::lesson;
use crate::state::session::Session;
use crate::state::view::{View, ViewAction};
use crate::ui::Ui;

/// Starts the linked lesson, and closes the panel, Learn and the teacher's tools when a lesson starts.
#[hook]
pub fn use_lifecycle(ui: &Ui, session: &Session, view: &View) {
    let (linked, starter) = (use_memo((), |()| lesson::linked()), ui.clone());
    use_effect_with(session.has_cluster() && session.cluster_number == 1, move |ready| {
        if let (true, Some(linked)) = (*ready, &*linked) {
            lesson::follow(&starter, linked);
        }
    });
    // A lesson that is started from Learn or the teacher's tools replaces them.
    let (dispatcher, covered) = (ui.view.clone(), !view.shows_view() && session.kind != ClusterKind::Preview);
    use_effect_with(session.lesson.is_some().then_some(session.cluster_number), move |started| {
        if covered && started.is_some_and(|cluster| cluster > 1) {
            dispatcher.dispatch(ViewAction::Teach(None));
            dispatcher.dispatch(ViewAction::Learn(None));
        }
    });
    // Starting a lesson closes the panel, and leaving one forgets the step being read.
    // One lesson can replace another without a render in between.
    let (dispatcher, was_running) = (ui.view.clone(), use_mut_ref(|| false));
    use_effect_with((session.lesson.is_some(), session.cluster_number), move |(running, _)| {
        match (was_running.replace(*running), running) {
            (_, true) => dispatcher.dispatch(ViewAction::Panel(None)),
            (true, false) => dispatcher.dispatch(ViewAction::LessonStep(None)),
            _ => {}
        }
    });
}
