//! The recap at the end of a lesson, the Exit menu, and the form that saves a result in either.

use i18n::{msg, say};
use protocol::lesson::Lesson;
use protocol::worker::Request;
use yew::prelude::*;

use super::Render;
use super::review::Review;
use super::text::commands;
use crate::components::learn_link::LessonAnswers;
use crate::components::popover::{MenuHandle, use_menu};
use crate::state::frame::step::Outcome;
use crate::state::learn::LearnPage;
use crate::state::learn::course::{Course, Next};
use crate::state::page::CourseIntent;
use crate::state::view::ViewAction;
use crate::ui::{Icon, Ui, icon};

/// Renders the outcome, the points to remember, and the form that saves the result. Only an assignment has it unfolded.
pub fn recap(ui: &Ui, render: Render, lesson: &Lesson, course: Option<&Course>) -> Html {
    let t = ui.t;
    let outcome = Outcome::of(
        lesson,
        course.and_then(|course| course.running.as_ref()).map_or(&[], |r| &r.first_tries),
    );
    let heading = match outcome {
        Outcome::Completed => t.s(msg::LESSON_DONE).into(),
        Outcome::Skipped => t.s(msg::LESSON_RECAP_SKIPPED).into(),
        Outcome::Solved(0) => t.s(msg::LESSON_RECAP_UNAIDED).into(),
        Outcome::Solved(n) => say!(t, msg::LESSON_RECAP_HINTS, n),
        Outcome::SolutionShown => t.s(msg::LESSON_RECAP_SOLUTION).into(),
    };
    html! {
        <>
            <h3 class={classes!("step-title", lesson.done.then_some("done"))} aria-live="polite">
                if lesson.done { { icon(Icon::CircleCheck) } }
                { heading }
            </h3>
            if let Some(recap) = &lesson.recap {
                <ul class="plain recap">for point in &recap.points { <li>{ render(point) }</li> }</ul>
                if let Some(question) = recap.review.clone() {
                    <Review key={lesson.about.id.clone()} ui={ui.clone()} {question} />
                }
                if !recap.commands.is_empty() {
                    <h3 class="part-title">{ t.s(msg::LESSON_RECAP_REAL) }</h3>
                    { commands(&recap.commands) }
                }
            }
            if course.is_some_and(|course| course.running_built_in(&lesson.about.id).is_some()) {
                <LessonAnswers
                    ui={ui.clone()}
                    lesson={lesson.about.follows.clone().unwrap_or(lesson.about.id.clone())}
                />
            }
            if let Some(course) = course.filter(|course| course.position().is_some()) {
                { save(ui, course) }
            } else if let Some(course) = course {
                <details data-cell="save">
                    <summary>{ t.s(msg::LESSON_RESULT) }</summary>
                    { save(ui, course) }
                </details>
            }
        </>
    }
}

/// Renders the button that starts another variant of a built-in challenge.
pub fn another_variant(ui: &Ui, lesson: &Lesson, course: &Course) -> Option<Html> {
    let about =
        Some(&lesson.about).filter(|about| about.is_challenge && about.has_variables && lesson.done)?;
    let index = course.running_built_in(&about.id)?;
    let number = course.running.as_ref()?.practice.unwrap_or(0).saturating_add(1);
    let onclick = ui.on(CourseIntent::StartBuiltIn(index, Some(number)));
    Some(
        html! { <button class="button" data-do="variant" {onclick}>{ ui.t.s(msg::LESSON_VARIANT) }</button> },
    )
}

/// Returns a click handler that leaves the lesson for Learn.
fn leave(ui: &Ui) -> Callback<MouseEvent> {
    let view = ui.dispatcher.clone();
    Callback::from(move |_| {
        view.dispatch(Request::LeaveGuest);
        view.dispatch(ViewAction::Learn(Some(LearnPage::Index)));
    })
}

/// Renders the button that starts the next exercise or lesson, or else leaves for Learn.
pub fn next(ui: &Ui, lesson: &Lesson, course: &Course) -> Html {
    let (name, label, onclick) = match course.next(&lesson.about.id) {
        Some(Next::Exercise(of, index)) => {
            ("next", msg::LESSON_NEXT_EXERCISE, ui.on(CourseIntent::StartAssigned(of, index)))
        }
        Some(Next::Lesson(index)) => {
            ("next", msg::LESSON_NEXT, ui.on(CourseIntent::StartBuiltIn(index, None)))
        }
        Some(Next::Challenge(index)) => {
            ("next", msg::LESSON_CHALLENGE, ui.on(CourseIntent::StartBuiltIn(index, None)))
        }
        None if course.running_built_in(&lesson.about.id).is_some() => {
            ("finish", msg::COURSE_NEXT, leave(ui))
        }
        None => ("finish", msg::LESSON_LEAVE, leave(ui)),
    };
    html! {
        <button class="button primary" data-do={name} {onclick}>
            { ui.t.s(label) }
            { icon(Icon::ChevronRight) }
        </button>
    }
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
    let t = ui.t;
    html! {
        <div class="lesson-exit" ref={root} {onkeydown}>
            { button.render("button quiet small", "exit", t.s(msg::LESSON_EXIT).into()) }
            if open {
                <div class="popover">
                    <button class="button" data-do="leave" onclick={leave(ui)}>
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
            <p class="label">{ description }</p>
        </div>
    }
}
