//! Loads the course and the learner's progress, and has the engine parse an assignment that is being opened.

use yew::prelude::*;

use crate::actions::{assignment, lesson};
use crate::state::components::lesson::course::{CourseAction, documents};
use crate::state::session::{Session, SessionAction};
use crate::state::view::View;
use crate::ui::Ui;

/// Loads the lessons, the summaries of assigned ones and the progress once a lesson or Learn needs them.
#[hook]
pub fn use_course(ui: &Ui, session: &Session, view: &View) {
    let (course, dispatcher) = (&session.course, ui.session.clone());
    use_effect_with((), move |()| {
        dispatcher.dispatch(SessionAction::Course(CourseAction::Learner(lesson::learner())));
        dispatcher.dispatch(SessionAction::Course(CourseAction::Assign(assignment::stored())));
        dispatcher.dispatch(SessionAction::Course(CourseAction::NextLesson(lesson::stored_next())));
    });
    use_effect_with((!course.progress.is_empty()).then_some(course.next_lesson), |next| {
        next.iter().copied().for_each(lesson::store_next);
    });
    let listing = view.learn.is_some();
    let (needed, dispatcher) = (listing || session.lesson.is_some(), ui.session.clone());
    use_effect_with(needed && course.built_in.is_empty(), move |missing| {
        if *missing {
            lesson::load(move |all| dispatcher.dispatch(SessionAction::Course(CourseAction::BuiltIn(all))));
        }
    });
    let (files, all) = ((course.assignments.clone(), course.built_in.clone()), course.clone());
    use_effect_with((needed, listing, files.clone(), session.restarts), move |(needed, ..)| {
        if *needed {
            lesson::load_progress(all.boots());
        }
    });
    let (lang, course, dispatcher) = (ui.t.0, course.clone(), ui.session.clone());
    use_effect_with((listing && !files.0.is_empty(), lang, files.0), move |(wanted, ..)| {
        let assigned = course.assigned().cloned();
        let cancel =
            wanted.then(|| lesson::summarize(dispatcher, assigned.collect(), lang, CourseAction::Summaries));
        move || cancel.into_iter().for_each(|cancel| cancel())
    });
    let dispatcher = ui.session.clone();
    use_effect_with(session.course.opened.clone(), move |opened| {
        let texts = opened.as_ref().map(|text| documents(text));
        let cancel =
            texts.map(|texts| lesson::summarize(dispatcher, texts, lang, CourseAction::OpenedSummaries));
        move || cancel.into_iter().for_each(|cancel| cancel())
    });
}
