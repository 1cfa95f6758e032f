//! The built-in lessons in Learn: the first hour as a short path, and the others as lists.

use i18n::{msg, say};
use yew::prelude::*;

use super::standing::{finished, mark, minutes, status};
use crate::components::learn_link::{to_answer, to_lesson};
use crate::state::learn::Launch;
use crate::state::learn::catalog::{Catalog, ILLUSTRATED, Lesson};
use crate::state::learn::course::{Course, NextLesson, Standing};
use crate::state::view::ViewAction;
use crate::ui::{Icon, Ui, icon};

/// Renders the button that returns to the running lesson, or else starts the `next` one.
fn continue_button(ui: &Ui, next: &Lesson, label: &str, size: Option<&'static str>) -> Html {
    let launch = Launch::Lesson(next.id.clone());
    let onclick = ui.on(ViewAction::Launch(Some(launch)));
    let class = classes!("button", size, (!ui.in_lesson()).then_some("primary"));
    html! { <button {class} data-do="next-lesson" {onclick}>{ label }</button> }
}

/// Renders the button that leaves Learn for the running lesson.
pub fn back_button(ui: &Ui) -> Option<Html> {
    let onclick = ui.on(ViewAction::Learn(None));
    ui.in_lesson().then(|| {
        html! {
            <button class="button primary" data-do="back-to-lesson" {onclick}>
                { ui.t.s(msg::LEARN_BACK) }
                { icon(Icon::ChevronRight) }
            </button>
        }
    })
}

/// Renders the tour and the essential lessons. The tour has a card of its own until it is finished or skipped. When
/// all are finished, they make room for what to do next.
pub fn essentials(ui: &Ui, course: &Course, catalog: &Catalog) -> Html {
    let t = ui.t;
    let all: Vec<&Lesson> = catalog.lessons.iter().filter(|lesson| lesson.is_essential).collect();
    let Some((tour, lessons)) = all.split_first() else { return Html::default() };
    let standings: Option<Vec<_>> = all.iter().map(|lesson| course.standing_of(&lesson.id)).collect();
    let tile = |(number, lesson): (usize, &&Lesson)| {
        let (standing, is_next) =
            (course.standing_of(&lesson.id), course.next_lesson == NextLesson::Continue(number));
        let label = if standing == Some(Standing::New) { msg::COURSE_START } else { msg::LESSON_ON };
        let (state, mark) = mark(number, standing);
        html! {
            <li
                class={classes!("tile", "entry", is_next.then_some("next"))}
                data-status={is_next.then_some("current").or(state)}
            >
                { mark }
                <h4>{ title(ui, course, lesson) }</h4>
                <p>{ &lesson.title }</p>
                if is_next {
                    { continue_button(ui, lesson, t.s(label), Some("small")) }
                } else {
                    { aside(ui, course, lesson) }
                }
            </li>
        }
    };
    let has_toured = course.standing_of(&tour.id) == Some(Standing::Finished);
    let offers_tour = matches!(course.next_lesson, NextLesson::First | NextLesson::Continue(0));
    let is_finished = course.next_lesson == NextLesson::Finished;
    html! {
        <section class="course">
            if offers_tour {
                <div class="card entry tour-offer">
                    { icon(Icon::GraduationCap) }
                    <h3>{ title(ui, course, tour) }</h3>
                    <p>{ &tour.title }</p>
                    { continue_button(ui, tour, t.s(msg::START_TOUR), Some("large")) }
                </div>
            }
            <div
                class="card"
            >
                if is_finished {
                    { super::next::summary(ui, course, catalog, &all) }
                } else {
                    <div class="learn-section">
                        <h3 class="learn-title">{ t.s(msg::COURSE_ESSENTIALS) }</h3>
                        <p>{ t.s(msg::COURSE_ESSENTIALS_TEXT) }</p>
                        { standings.as_ref().map(|all| finished(t, all)) }
                    </div>
                    <ol class="essentials">{ for (1..).zip(lessons).map(tile) }</ol>
                }
                <div
                    class="card-foot"
                >
                    if !offers_tour && !is_finished {
                        <div class="entry">
                            { icon(if has_toured { Icon::CircleCheck } else { Icon::GraduationCap }) }
                            <h4>{ title(ui, course, tour) }</h4>
                            <p>{ &tour.title }</p>
                        </div>
                    }
                    if let Some(article) = catalog.answer(ILLUSTRATED) {
                        <div class="entry">
                            { icon(Icon::BookOpen) }
                            <h4>{ to_answer(ui, ILLUSTRATED, article.title.as_str().into()) }</h4>
                            <p>{ &article.summary }</p>
                        </div>
                    }
                </div>
            </div>
        </section>
    }
}

/// Renders the link that starts or resumes a lesson.
pub fn title(ui: &Ui, course: &Course, lesson: &Lesson) -> Html {
    to_lesson(
        ui,
        &lesson.id,
        html! { <>{ &lesson.summary }{ status(ui.t, course.standing_of(&lesson.id)) }</> },
    )
}

/// Links to a lesson's challenge once the learner has reached it. Until then, says how long the lesson takes.
fn aside(ui: &Ui, course: &Course, lesson: &Lesson) -> Html {
    let is_finished = |id: &str| course.standing_of(id) == Some(Standing::Finished);
    let reached = lesson.challenge.as_ref().filter(|it| is_finished(&it.id) || is_finished(&lesson.id));
    let Some(challenge) = reached else { return minutes(ui.t, lesson.minutes) };
    let label = html! {
        <>
            if is_finished(&challenge.id) { { icon(Icon::CircleCheck) } }
            { ui.t.s(msg::LESSON_CHALLENGE) }
            <span class="visually-hidden">{ ": " }{ &challenge.title }</span>
            { status(ui.t, course.standing_of(&challenge.id)) }
        </>
    };
    html! { <span class="label to-challenge">{ to_lesson(ui, &challenge.id, label) }</span> }
}

/// Renders a lesson or an incident with its question, and what it builds on besides the essentials.
pub fn item(ui: &Ui, course: &Course, catalog: &Catalog, lesson: &Lesson) -> Html {
    let earlier = catalog.lessons.iter().filter(|it| !it.is_essential && lesson.builds_on.contains(&it.id));
    let lessons = earlier.map(|other| other.summary.as_str()).collect::<Vec<_>>().join(", ");
    html! {
        <li class="entry">
            <h5>
                { title(ui, course, lesson) }
                if course.standing_of(&lesson.id) == Some(Standing::Finished) { { icon(Icon::CircleCheck) } }
            </h5>
            <p>
                { &lesson.title }
                if !lessons.is_empty() {
                    <span class="label">{ " " }{ say!(ui.t, msg::COURSE_BASIS, lessons) }</span>
                }
            </p>
            { aside(ui, course, lesson) }
        </li>
    }
}
