//! The built-in lessons in Learn: the first hour as a short path, and the others as lists.

use i18n::{T, msg, say};
use yew::prelude::*;

use super::standing::{finished, status};
use crate::components::learn_link::to_lesson;
use crate::state::components::lesson::course::{Course, NextLesson, Standing};
use crate::state::learn::Launch;
use crate::state::learn::catalog::{Catalog, Lesson};
use crate::state::view::ViewAction;
use crate::ui::{Icon, Ui, icon};

/// Renders the button that returns to the running lesson, or else starts the `next` one.
fn continue_button(ui: &Ui, next: &Lesson, label: &str) -> Html {
    let (view, launch) = (ui.view.clone(), Launch::Lesson(next.id.clone()));
    let onclick = move |_| view.dispatch(ViewAction::Launch(Some(launch.clone())));
    let class = classes!("button", (!ui.in_lesson()).then_some("primary"));
    html! { <button {class} data-do="next-lesson" {onclick}>{ label }</button> }
}

/// Renders the button that leaves Learn for the running lesson.
pub fn back_button(ui: &Ui) -> Option<Html> {
    let view = ui.view.clone();
    let onclick = move |_| view.dispatch(ViewAction::Learn(None));
    ui.in_lesson().then(|| {
        html! {
            <button class="button primary" data-do="back-to-lesson" {onclick}>
                { ui.t.s(msg::LEARN_BACK) }
                { icon(Icon::ChevronRight) }
            </button>
        }
    })
}

/// Renders the tour and the essential lessons. The tour has a banner until it is finished or skipped.
pub fn essentials(ui: &Ui, course: &Course, catalog: &Catalog) -> Html {
    let t = ui.t;
    let all: Vec<&Lesson> = catalog.lessons.iter().filter(|lesson| lesson.is_essential).collect();
    let Some((tour, lessons)) = all.split_first() else { return Html::default() };
    let standings: Option<Vec<_>> = lessons.iter().map(|lesson| course.standing_of(&lesson.id)).collect();
    let card = |(number, lesson): (usize, &&Lesson)| {
        let (standing, is_next) =
            (course.standing_of(&lesson.id), course.next_lesson == NextLesson::Continue(number));
        let label = if standing == Some(Standing::New) { msg::COURSE_START } else { msg::LESSON_ON };
        html! {
            <li class={is_next.then_some("next")}>
                <h4>
                    if standing == Some(Standing::Finished) {
                        <span class="ok" aria-hidden="true">{ "✓" }</span>
                    } else {
                        <span class="label">{ number }</span>
                    }
                    { to_lesson(ui, &lesson.id, html! { <>{ &lesson.summary }{ status(t, standing) }</> }) }
                </h4>
                <p>{ &lesson.title }</p>
                if is_next {
                    { continue_button(ui, lesson, t.s(label)) }
                } else {
                    <span class="label">
                        { say!(t, msg::LESSON_MINUTES, n = lesson.minutes) }
                        { challenge(ui, course, lesson) }
                    </span>
                }
            </li>
        }
    };
    let offers_tour = matches!(course.next_lesson, NextLesson::First | NextLesson::Continue(0));
    let tour_link =
        to_lesson(ui, &tour.id, html! { <>{ &tour.summary }{ status(t, course.standing_of(&tour.id)) }</> });
    html! {
        <section class="course">
            if offers_tour {
                <div class="tour-offer">
                    <div><h3>{ tour_link.clone() }</h3><p>{ &tour.title }</p></div>
                    { continue_button(ui, tour, t.s(msg::START_TOUR)) }
                </div>
            }
            <div
                class="learn-section unruled"
            >
                <h3>{ t.s(msg::COURSE_ESSENTIALS) }</h3>
                <p>{ t.s(msg::COURSE_ESSENTIALS_TEXT) }</p>
                if !offers_tour { { tour_link } }
                { standings.as_ref().map(|all| finished(t, all)) }
            </div>
            <ol class="plain essentials">{ for (1..).zip(lessons).map(card) }</ol>
        </section>
    }
}

/// Links to a lesson's challenge, once the learner has reached it.
fn challenge(ui: &Ui, course: &Course, lesson: &Lesson) -> Option<Html> {
    let challenge = lesson.challenge.as_ref()?;
    let standing = course.standing_of(&challenge.id);
    let is_solved = standing == Some(Standing::Finished);
    let label = html! {
        <>
            if is_solved { <span class="ok" aria-hidden="true">{ "✓ " }</span> }
            { ui.t.s(msg::LESSON_CHALLENGE) }
            <span class="visually-hidden">{ ": " }{ &challenge.title }</span>
            { status(ui.t, standing) }
        </>
    };
    let is_reached = is_solved || course.standing_of(&lesson.id) == Some(Standing::Finished);
    is_reached
        .then(|| html! { <span class="label to-challenge">{ to_lesson(ui, &challenge.id, label) }</span> })
}

/// Renders a lesson or an incident by its title. Its question and what it builds on appear with the focus.
pub fn item(ui: &Ui, course: &Course, catalog: &Catalog, lesson: &Lesson) -> Html {
    let (t, standing) = (ui.t, course.standing_of(&lesson.id));
    let content = html! {
        <>
            { &lesson.summary }
            { status(t, standing) }
            <span class="lesson-about">
                { " " }
                { &lesson.title }
                { " " }
                <span class="label">{ basis(t, catalog, lesson) }</span>
            </span>
        </>
    };
    html! {
        <li>
            if standing == Some(Standing::Finished) {
                <b class="lesson-number ok" aria-hidden="true">{ "✓" }</b>
            } else {
                <span class="lesson-number label" aria-hidden="true">{ "○" }</span>
            }
            { to_lesson(ui, &lesson.id, content) }
            { challenge(ui, course, lesson) }
        </li>
    }
}

/// Says how long a lesson takes, and which ones come before it.
fn basis(t: T, catalog: &Catalog, lesson: &Lesson) -> String {
    let earlier = catalog.lessons.iter().filter(|other| lesson.builds_on.contains(&other.id));
    let titles: Vec<_> = earlier.map(|other| other.summary.as_str()).collect();
    say!(t, msg::COURSE_BASIS, n = lesson.minutes, lessons = titles.join(", "))
}
