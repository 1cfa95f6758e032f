//! Starts and ends presentations.

use protocol::slides::{Refusal, Script};
use protocol::teach::{Job, JobResult, exercise_id};
use protocol::worker::NoticeKind;

use super::{cluster, lesson};
use crate::host::{self, jobs};
use crate::state::Ptr;
use crate::state::components::lesson::course;
use crate::state::components::notice::Topic;
use crate::state::frame::FrameAction;
use crate::state::learn::{LessonSource, LinkedLesson};
use crate::state::session::SessionAction;
use crate::state::teach::slides::{Origin, SlideAction};
use crate::state::teach::{TeachTab, problems};
use crate::state::view::ViewAction;
use crate::ui::Ui;

/// Enters presenter mode, and has the script divided into slides. A browser grants the full screen only at a click, so
/// the mode does not wait for them.
pub fn start(ui: &Ui, script: Script, origin: Origin) {
    let (job, script) =
        (Job::Present { script: script.clone(), lang: lesson::language(ui.t.0) }, Ptr::new(script));
    press(ui, SlideAction::Prepare(script.clone(), origin.clone()));
    ui.frame(FrameAction::Present(true));
    let ui = ui.clone();
    jobs::run(&job, move |outcome| {
        let (topic, detail) = match outcome {
            Ok(JobResult::Present(Ok(deck))) => return press(&ui, SlideAction::Prepared(script, Some(deck))),
            Ok(JobResult::Present(Err(Refusal::SolutionsHidden))) => (Topic::SolutionsHidden, String::new()),
            Ok(JobResult::Present(Err(Refusal::Invalid(reason)))) => (Topic::PresentationFailed, reason),
            other => {
                (Topic::PresentationFailed, problems::found(other).into_iter().map(|p| p.message).collect())
            }
        };
        press(&ui, SlideAction::Prepared(script, None));
        ui.session.dispatch(SessionAction::Notify(topic, detail));
        if let Origin::Teach(tab) = origin {
            ui.view.dispatch(ViewAction::Teach(Some(tab)));
        }
    });
}

/// Presents the lesson that a link refers to, or the first exercise of its assignment.
pub fn follow(ui: &Ui, source: &LessonSource) {
    let ui = ui.clone();
    let done = move |text: Option<String>, missing| match text {
        Some(text) => start(&ui, Script::Exercise(text), Origin::Link),
        None => ui.session.dispatch(SessionAction::Notify(missing, String::new())),
    };
    match source {
        LessonSource::Packed(packed) => host::then(host::unpack(packed), move |text| {
            let first = text.as_string().and_then(|text| course::split(&text).into_iter().next());
            done(first, Topic::Worker(NoticeKind::LinkDamaged))
        }),
        LessonSource::Id(id) => {
            let id = id.clone();
            lesson::load(move |all| {
                done(all.into_iter().find(|text| exercise_id(text) == Some(&id)), Topic::LessonNotFound)
            })
        }
    }
}

/// Changes the presentation.
pub fn press(ui: &Ui, action: SlideAction) {
    ui.session.dispatch(SessionAction::Slides(action));
}

/// Ends the presentation, and returns to where it was started.
pub fn end(ui: &Ui, origin: &Origin) {
    ui.frame(FrameAction::Present(false));
    match origin {
        Origin::Lesson(id, _) => {
            let source = LessonSource::Id(id.clone());
            lesson::follow(ui, &LinkedLesson { source, is_shared: false, is_presented: false });
        }
        // The editor starts its preview.
        Origin::Teach(TeachTab::Editor) => {}
        Origin::Teach(_) | Origin::Link => cluster::leave_guest(),
    }
    if let Origin::Teach(tab) = origin {
        ui.view.dispatch(ViewAction::Teach(Some(*tab)));
    }
}
