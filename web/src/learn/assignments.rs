//! The assignments in Learn.

use i18n::msg;
use protocol::lesson::LessonSummary;
use yew::prelude::*;

use super::standing::{finished, mark, minutes, status};
use crate::components::lesson::name::save_form;
use crate::components::lesson::text::plain;
use crate::state::learn::assignment::Assignment;
use crate::state::learn::course::Course;
use crate::state::page::CourseIntent;
use crate::ui::Ui;

/// Renders the assignments once the engine has summarized all their exercises.
pub fn list(ui: &Ui, course: &Course) -> Html {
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
    let summaries = course.summaries.get(indexes.clone())?;
    let standings: Vec<_> = indexes.map(|index| course.standing(index)).collect();
    let item = |index: usize, about: &LessonSummary| {
        let (standing, onclick) =
            (Some(standings[index]), ui.on(CourseIntent::StartAssigned(of.clone(), index)));
        let (state, mark) = mark(index + 1, standing);
        html! {
            <li class="tile entry" data-status={state}>
                { mark }
                <h4>
                    <button data-lesson={about.id.clone()} {onclick}>
                        <b>{ plain(&about.title) }</b>
                        { status(t, standing) }
                    </button>
                </h4>
                <p>{ plain(&about.question) }</p>
                { minutes(t, about.minutes) }
            </li>
        }
    };
    let items =
        summaries.iter().enumerate().filter_map(|(index, about)| Some(item(index, about.as_ref().ok()?)));
    let onclick = ui.on(CourseIntent::Remove(of.exercises.clone()));
    Some(html! {
        <section class="card assignment">
            <div class="learn-section">
                <h3 class="learn-title">{ t.s(msg::ASSIGNMENT_TITLE) }</h3>
                { finished(t, &standings) }
            </div>
            <ol>{ for items }</ol>
            <div class="card-foot">
                { save_form(ui, course, Some((of, 0)), "assignment-") }
                <button class="button small quiet" data-do="assignment-remove" {onclick}>
                    { t.s(msg::ASSIGNMENT_REMOVE) }
                </button>
            </div>
        </section>
    })
}
