//! Loads the course and the learner's progress, and has the engine parse an assignment that is being opened.

use yew::prelude::*;

use crate::actions::{assignment, lesson};
use crate::state::components::lesson::course::{CourseAction, documents, request};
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
    use_effect_with((needed, listing, files.clone()), move |(needed, ..)| {
        if *needed {
            lesson::load_progress(all.boots());
        }
    });
    // The summaries are discarded with their cluster.
    let (lang, course) = (ui.t.0, course.clone());
    use_effect_with(
        (listing && session.has_cluster(), session.cluster_number, lang, files.0),
        move |(wanted, ..)| {
            if *wanted {
                lesson::request_summaries(request::ASSIGNMENT, course.assigned(), lang);
            }
        },
    );
    let opened = session.course.opened.clone().filter(|_| session.has_cluster());
    use_effect_with((opened, session.cluster_number), move |(opened, _)| {
        opened
            .iter()
            .for_each(|text| lesson::request_summaries(request::OPENED, documents(text).iter(), lang));
    });
}
