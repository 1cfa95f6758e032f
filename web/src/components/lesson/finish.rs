//! The summary of a finished lesson, the Exit menu, and the form that saves a result in either.

use i18n::{msg, say};
use protocol::lesson::Lesson;
use yew::prelude::*;

use super::Render;
use crate::actions::{assignment, cluster, lesson};
use crate::components::popover::{MenuHandle, use_menu};
use crate::state::components::lesson::course::{Course, Next};
use crate::state::components::lesson::step::Summary;
use crate::state::view::{Panel, ViewAction};
use crate::ui::{Ui, icon};

/// Renders the first answers, the help that was used, and the form that saves the result.
pub fn summary(ui: &Ui, render: Render, lesson: &Lesson, course: &Course) -> Html {
    let t = ui.t;
    let Summary { rows, missed } =
        Summary::of(lesson, course.running.as_ref().map_or(&[], |r| &r.first_tries));
    html! {
        <>
            <dl class="lesson-summary">
                for (name, label, n, all) in rows {
                    <div><dt>{ t.s(label) }</dt><dd data-summary={name}>{ format!("{n} / {all}") }</dd></div>
                }
            </dl>
            if !missed.is_empty() {
                <details class="missed">
                    <summary>{ t.s(msg::LESSON_SUMMARY_MISSED) }</summary>
                    for [question, first, right] in missed {
                        <div>
                            <b>{ render(question) }</b>
                            <p>{ t.s(msg::LESSON_SUMMARY_FIRST) }{ ": " }{ render(first) }</p>
                            <p>{ t.s(msg::LESSON_SUMMARY_RIGHT) }{ ": " }{ render(right) }</p>
                        </div>
                    }
                </details>
            }
            { save(ui, course) }
        </>
    }
}

/// Returns a click handler that leaves the lesson for the list.
fn leave(ui: &Ui) -> Callback<MouseEvent> {
    let view = ui.view.clone();
    Callback::from(move |_| {
        cluster::leave_guest();
        view.dispatch(ViewAction::Panel(Some(Panel::Lessons)));
    })
}

/// Renders the button that starts the next exercise or lesson, or leaves the last.
pub fn next(ui: &Ui, course: &Course) -> Html {
    let starter = ui.clone();
    let (name, label, onclick) = match course.next() {
        Some(Next::Exercise(of, index)) => (
            "next",
            msg::LESSON_NEXT_EXERCISE,
            (move |_| assignment::begin(&starter, &of, index, false)).into(),
        ),
        Some(Next::Lesson(index)) => {
            ("next", msg::LESSON_NEXT, (move |_| lesson::begin_built_in(index)).into())
        }
        None => ("finish", msg::LESSON_LEAVE, leave(ui)),
    };
    html! { <button class="btn primary" data-do={name} {onclick}>{ ui.t.s(label) }{ icon("right") }</button> }
}

#[derive(Properties, PartialEq)]
pub struct ExitProps {
    pub ui: Ui,
    pub course: Option<Course>,
}

/// The menu that leaves the lesson, or saves its result so far.
#[component(Exit)]
pub fn exit(ExitProps { ui, course }: &ExitProps) -> Html {
    let MenuHandle { root, button, open, onkeydown, .. } =
        use_menu(".lesson-exit .popover :is(button, input)");
    let (t, toggle) = (ui.t, open.clone());
    html! {
        <div class="lesson-exit" ref={root} {onkeydown}>
            <button
                class="tool"
                ref={button}
                data-do="exit"
                aria-expanded={open.to_string()}
                onclick={move |_| toggle.set(!*toggle)}
            >
                { t.s(msg::LESSON_EXIT) }
            </button>
            if *open {
                <div class="popover">
                    <button class="btn strong" data-do="leave" onclick={leave(ui)}>
                        { t.s(msg::LESSON_LEAVE) }
                    </button>
                    { course.as_ref().map(|course| save(ui, course)) }
                </div>
            }
        </div>
    }
}

/// Renders the form that downloads the running exercise's result, or the results of its assignment.
fn save(ui: &Ui, course: &Course) -> Html {
    let (t, all) = (ui.t, course.position().map_or(0, |(assignment, _)| assignment.exercises.len()));
    let description = if all > 1 {
        say!(t, msg::ASSIGNMENT_SAVE_TEXT, n = all)
    } else {
        t.s(msg::LESSON_RESULT_TEXT).into()
    };
    html! {
        <div class="hand-in">
            { super::name::save_form(ui, course, course.position(), "") }
            <p class="lab">{ description }</p>
        </div>
    }
}
