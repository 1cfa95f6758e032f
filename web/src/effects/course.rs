//! Loads the course and the learner's progress, and validates an assignment that is being opened.

use protocol::teach::exercises;
use yew::prelude::*;

use crate::actions::lesson;
use crate::state::course::{CourseAction, request, split};
use crate::state::notice::Topic;
use crate::state::session::{Session, SessionAction};
use crate::state::view::{Panel, View};
use crate::ui::Ui;

/// The most results that the grader reads from one file.
const MAX_EXERCISES: usize = 50;

/// Loads the lessons, their summaries and the progress once a lesson or the Lessons panel needs them.
#[hook]
pub fn use_course(ui: &Ui, session: &Session, view: &View) {
    let (course, dispatcher) = (&session.course, ui.session.clone());
    use_effect_with((), move |()| {
        dispatcher.dispatch(SessionAction::Course(CourseAction::Learner(lesson::learner())));
        dispatcher.dispatch(SessionAction::Course(CourseAction::Assign(lesson::stored_assignment())));
        dispatcher.dispatch(SessionAction::Course(CourseAction::NextLesson(lesson::stored_next())));
    });
    use_effect_with((!course.progress.is_empty()).then_some(course.next_lesson), |next| {
        next.iter().copied().for_each(lesson::store_next);
    });
    let listing = view.panel == Some(Panel::Lessons);
    let (needed, dispatcher) = (listing || session.lesson.is_some(), ui.session.clone());
    use_effect_with(needed && course.built_in.is_empty(), move |missing| {
        if *missing {
            lesson::load(move |all| dispatcher.dispatch(SessionAction::Course(CourseAction::BuiltIn(all))));
        }
    });
    let (files, all) = ((course.assignment.clone(), course.built_in.clone()), course.clone());
    use_effect_with((needed, listing, files.clone()), move |(needed, ..)| {
        if *needed {
            lesson::load_progress(all.files());
        }
    });
    // The summaries are discarded with their cluster.
    let lang = ui.t.0;
    use_effect_with(
        (listing && session.has_cluster(), session.cluster_number, lang, files),
        move |(wanted, .., files)| {
            if *wanted {
                lesson::request_summaries(request::ASSIGNMENT, &files.0, lang);
                lesson::request_summaries(request::BUILT_IN, &files.1, lang);
            }
        },
    );
    use_opened(ui, session);
}

/// Returns the exercises of a file, each preceded by blank lines so that its errors have the file's line numbers.
fn documents(text: &str) -> Vec<String> {
    let all = Some(exercises(text)).filter(|all| !all.is_empty()).unwrap_or(vec![(0, text)]);
    all.into_iter().take(MAX_EXERCISES).map(|(before, text)| "\n".repeat(before) + text).collect()
}

/// Has the engine parse the opened file, and then assigns it or lists its errors.
#[hook]
fn use_opened(ui: &Ui, session: &Session) {
    let (opened, lang) = (session.course.opened.clone().filter(|_| session.has_cluster()), ui.t.0);
    let documents = use_memo(opened.clone(), |text| text.as_ref().map(|text| documents(text)));
    let requested = documents.clone();
    use_effect_with((opened.clone(), session.cluster_number), move |_| {
        requested.iter().for_each(|files| lesson::request_summaries(request::OPENED, files, lang));
    });
    let parsed = || session.course.summaries.range(request::OPENED..);
    let complete = (*documents).as_ref().is_some_and(|all| all.len() == parsed().count());
    let errors: Vec<String> = parsed().filter_map(|(_, summary)| summary.clone().err()).collect();
    let (ui, current) = (ui.clone(), session.course.assignment.clone());
    use_effect_with(opened.filter(|_| complete), move |text| {
        let Some(text) = text else { return };
        let reject = |topic, detail| ui.session.dispatch(SessionAction::Notify(topic, detail));
        ui.session.dispatch(SessionAction::Course(CourseAction::Opened(None)));
        if split(text).len() > MAX_EXERCISES {
            reject(Topic::TooManyExercises, String::new());
        } else if errors.is_empty() {
            ui.session.dispatch(SessionAction::Dismiss(Topic::InvalidExercise));
            lesson::assign(&ui, text, &current);
        } else {
            reject(Topic::InvalidExercise, errors.join("\n"));
        }
    });
}
