//! The lessons in Learn: the assignments, and the course by track.

use i18n::{T, msg, say};
use protocol::lesson::LessonSummary;
use yew::prelude::*;

use crate::actions::{assignment, upload};
use crate::components::learn_link::to_lesson;
use crate::components::lesson::name::save_form;
use crate::components::lesson::text::plain;
use crate::state::components::files::upload::Target;
use crate::state::components::lesson::assignment::Assignment;
use crate::state::components::lesson::course::{Course, NextLesson, Standing, request};
use crate::state::learn::Launch;
use crate::state::learn::catalog::{Catalog, Lesson};
use crate::state::view::ViewAction;
use crate::ui::{Ui, icon};

/// Renders the button that returns to the running lesson, or else starts the next one of the course.
pub fn next_button(ui: &Ui, course: &Course, catalog: &Catalog) -> Option<Html> {
    let (t, view) = (ui.t, ui.view.clone());
    let (label, lesson) = match course.next_lesson {
        _ if ui.in_lesson() => (t.s(msg::LEARN_BACK).into(), None),
        NextLesson::First => (t.s(msg::START_LEARN_FIRST).into(), catalog.lessons.first()),
        NextLesson::Continue(number) => {
            let lesson = catalog.lessons.get(number)?;
            (say!(t, msg::LEARN_CONTINUE, title = lesson.summary), Some(lesson))
        }
        NextLesson::Finished => return None,
    };
    let launch = lesson.map(|lesson| Launch::Lesson(lesson.id.clone()));
    let onclick = move |_| {
        view.dispatch(if launch.is_some() {
            ViewAction::Launch(launch.clone())
        } else {
            ViewAction::Learn(None)
        })
    };
    Some(html! {
        <button class="btn primary" data-do="next-lesson" {onclick}>{ label }{ icon("right") }</button>
    })
}

/// Renders the course, with each lesson as its question.
pub fn built_in(ui: &Ui, course: &Course, catalog: &Catalog) -> Html {
    let t = ui.t;
    let standings: Option<Vec<_>> =
        catalog.lessons.iter().map(|lesson| course.standing_of(&lesson.id)).collect();
    let item = |number: usize, lesson: &Lesson| {
        let standing = standings.as_ref().map(|all| all[number]);
        let challenge = lesson.challenge.as_ref().map(|challenge| {
            let standing = course.standing_of(&challenge.id);
            let label = html! {
                <>
                    if standing == Some(Standing::Finished) {
                        <span class="ok" aria-hidden="true">{ "✓ " }</span>
                    }
                    { t.s(msg::LESSON_CHALLENGE) }
                    <span
                        class="visually-hidden"
                    >
                        { ": " }
                        { &challenge.title }
                    </span>
                    { status(t, standing) }
                </>
            };
            to_lesson(ui, &challenge.id, label)
        });
        html! {
            <li>
                { mark(number, standing) }
                { to_lesson(ui, &lesson.id, html! { <>{ &lesson.title }{ status(t, standing) }</> }) }
                <span class="label lesson-aside">
                    { say!(t, msg::LESSON_MINUTES, n = lesson.minutes) }
                    { challenge }
                </span>
            </li>
        }
    };
    let items =
        catalog.lessons.iter().enumerate().map(|(n, lesson)| (lesson.track.as_str(), item(n, lesson)));
    html! {
        <section class="course">
            <div class="learn-section">
                <h3>{ t.s(msg::LESSON_TITLE) }</h3>
                <p>{ t.s(msg::LESSON_LIST_TEXT) }</p>
                { standings.as_ref().map(|all| finished(t, all)) }
                <button class="btn sm" onclick={upload::on_click(ui, Target::Exercise)} data-do="pick">
                    { t.s(msg::LESSON_FILE) }
                </button>
            </div>
            { super::by_track(t, items.collect()) }
        </section>
    }
}

/// Renders the assignments once the engine has summarized all their exercises.
pub fn assignments(ui: &Ui, course: &Course) -> Html {
    let mut skipped = 0;
    let section = |of: &Assignment| {
        skipped += of.exercises.len();
        assigned(ui, course, of, skipped - of.exercises.len())
    };
    let sections: Option<Html> = course.assignments.iter().map(section).collect();
    sections.unwrap_or_else(
        || html! { <p class="learn-section" role="status">{ ui.t.s(msg::LESSON_LOADING) }</p> },
    )
}

/// Renders an assignment that follows `skipped` exercises of others. An invalid exercise is left out.
fn assigned(ui: &Ui, course: &Course, of: &Assignment, skipped: usize) -> Option<Html> {
    let (t, indexes) = (ui.t, skipped..skipped + of.exercises.len());
    let summary = |index| course.summaries.get(&(request::ASSIGNMENT + index as u32));
    let summaries: Vec<_> = indexes.clone().map(summary).collect::<Option<_>>()?;
    let standings: Vec<_> = indexes.map(|index| course.standing(index)).collect();
    let item = |index: usize, about: &LessonSummary| {
        let (ui, of, standing) = (ui.clone(), of.clone(), Some(standings[index]));
        let onclick = move |_| assignment::begin(&ui, &of, index, false);
        html! {
            <li>
                { mark(index + 1, standing) }
                <button class="link" data-lesson={about.id.clone()} {onclick}>
                    <b>{ plain(&about.title) }</b>
                    { " " }
                    { plain(&about.question) }
                    { status(t, standing) }
                </button>
                if about.minutes > 0 {
                    <span class="label">{ say!(t, msg::LESSON_MINUTES, n = about.minutes) }</span>
                }
            </li>
        }
    };
    let items =
        summaries.iter().enumerate().filter_map(|(index, about)| Some(item(index, about.as_ref().ok()?)));
    let (remover, removed) = (ui.clone(), of.exercises.clone());
    let onclick = move |_| assignment::change(&remover, |all| all.retain(|other| other.exercises != removed));
    Some(html! {
        <section class="assignment">
            <div class="learn-section">
                <h3>{ t.s(msg::ASSIGNMENT_TITLE) }</h3>
                { finished(t, &standings) }
            </div>
            <ol class="learn-tracks">{ for items }</ol>
            { save_form(ui, course, Some((of, 0)), "assignment-") }
            <button class="link label" data-do="assignment-remove" {onclick}>
                { t.s(msg::ASSIGNMENT_REMOVE) }
            </button>
        </section>
    })
}

fn finished(t: T, standings: &[Standing]) -> Html {
    let n = standings.iter().filter(|standing| **standing == Standing::Finished).count();
    html! {
        <span class="label" data-cell="finished">
            { say!(t, msg::COURSE_FINISHED, n, all = standings.len()) }
        </span>
    }
}

/// Renders a lesson's number, by which teachers name it, or a check mark once it is finished. The tour has no number.
fn mark(number: usize, standing: Option<Standing>) -> Html {
    html! {
        <span class="lesson-number label">
            if standing == Some(Standing::Finished) {
                <b class="ok" aria-hidden="true">{ "✓" }</b>
            } else if number > 0 {
                { number }
            }
        </span>
    }
}

fn status(t: T, standing: Option<Standing>) -> Option<Html> {
    let (class, text) = match standing? {
        Standing::Finished => ("visually-hidden", t.s(msg::LESSON_FINISHED).into()),
        Standing::Started { step, of } => {
            ("lesson-reached", say!(t, msg::LESSON_REACHED, all = of, n = step))
        }
        Standing::New => return None,
    };
    Some(html! { <>{ " " }<span {class}>{ text }</span></> })
}
