//! Displays the running lesson: one step with its actions and result, or the recap. The engine checks the actions.

mod actions;
mod finish;
mod guide;
mod keep;
pub mod name;
mod review;
mod submit;
pub mod text;

use protocol::Input;
use protocol::lesson::{Lesson, Line, Predict, Step};
use yew::prelude::*;

use super::glossary::Glossary;
use crate::state::frame::step;
use crate::state::learn::LearnPage;
use crate::state::learn::course::{Course, Next};
use crate::state::page::LessonIntent;
use crate::state::ptr::Ptr;
use crate::state::session::Session;
use crate::state::view::{View, ViewAction};
use crate::store::Handle;
use crate::ui::{Icon, Ui, icon};
use i18n::{T, msg, say, terms};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub lesson: Ptr<Lesson>,
    /// The index of the step being read. A completed step stays until the learner continues.
    pub index: usize,
    /// `None` while the teacher replays or previews.
    pub course: Option<Course>,
    pub session: Handle<Session>,
    pub view: Handle<View>,
    /// The drawer is turned to the editor.
    pub shows_editor: bool,
}

/// Renders a line of the lesson's text.
type Render<'a> = &'a dyn Fn(&Line) -> Html;

#[component(LessonPanel)]
pub fn lesson_panel(props: &Props) -> Html {
    let Props { ui, lesson, index, .. } = props;
    let (t, course) = (ui.t, props.course.as_ref());
    let glossary = use_context::<Glossary>().unwrap_or_default();
    guide::use_guide(props);
    let replay = step::StepReplay::of(lesson, *index, &props.session, &props.view);
    let render = |line: &Line| text::line(ui, &glossary, line);
    let (step, all) = (lesson.steps.get(*index), lesson.about.steps);
    let number = (*index + 1) as u16;
    let has_steps = all > 1 || !lesson.about.is_challenge;
    let is_challenge = step.is_some_and(|step| step.is_challenge);
    let is_tall = step.is_none_or(step::is_unstarted);
    let class = classes!("lesson", "card", is_tall.then_some("tall"), is_challenge.then_some("challenge"));
    html! {
        <section {class} id="region-lesson" aria-label={t.s(msg::LESSON_RUNNING)}>
            <div class="card-head lesson-head">
                <h2>{ render(&lesson.about.title) }</h2>
                <span class="dim-text nowrap spacer" data-cell="place">
                    { match step {
                        Some(_) if has_steps => say!(t, msg::LESSON_AT, n = number, all),
                        Some(_) if lesson.about.follows.is_none() => t.s(msg::LESSON_INCIDENT).into(),
                        Some(_) => t.s(msg::LESSON_CHALLENGE).into(),
                        None => lesson.recap.iter().map(|_| t.s(msg::LESSON_RECAP)).collect(),
                    } }
                </span>
                <finish::Exit ui={ui.clone()} course={props.course.clone()} />
            </div>
            // The title is outside the text that scrolls, so that it is never cut off.
            <div class="step-head">
                if has_steps && step.is_some() { { progress(t, number, all) } }
                if let Some(step) = step.filter(|step| !step.title.is_empty()) {
                    <h3 class="step-title">{ render(&step.title) }</h3>
                }
            </div>
            <div
                key={*index}
                class="lesson-body scroll"
                tabindex="0"
                role="group"
                aria-label={t.s(msg::LESSON_STEP)}
            >
                { course.and_then(|course| assignment_link(ui, course)) }
                if course.and_then(|course| course.running.as_ref()).is_some_and(|running| running.behind) {
                    <p class="label" data-cell="earlier-result">{ t.s(msg::LESSON_RESULT_EARLIER) }</p>
                }
                if let Some(step) = step {
                    if step.is_challenge && !lesson.about.is_challenge {
                        <p class="label" data-cell="challenge">{ t.s(msg::LESSON_CHALLENGE_STEP) }</p>
                    }
                    if let Some(n) = lesson.deadline.filter(|_| !lesson.done) {
                        <p data-cell="deadline"><b>{ say!(t, msg::LESSON_DEADLINE, n) }</b></p>
                    }
                    for paragraph in &step.text { <p>{ render(paragraph) }</p> }
                    { actions::list(props, &render, step) }
                    { keep::list(props, &render, step) }
                    <div role="status">{ blocked(ui, step) }{ advice(props, &render, step) }</div>
                    { challenge_help(props, &render, step) }
                    <div aria-live="polite">
                        if step::is_measuring(step, &props.view) {
                            <p class="label" data-cell="measuring">{ t.s(msg::LESSON_MEASURING) }</p>
                        } else {
                            { result(t, &render, step.predict.as_ref().filter(|_| step.is_complete), &step.after) }
                        }
                    </div>
                    <div>
                        if let Some(onclick) = replay.map(|replay| ui.on(LessonIntent::Replay(replay))) {
                            <button class="button small" data-do="replay" {onclick}>
                                { icon(Icon::Play) }
                                { t.s(msg::LESSON_REPLAY) }
                            </button>
                        }
                    </div>
                    if lesson.steps[*index + 1..].iter().any(step::has_progress) {
                        <p class="label" data-cell="undoes-later">{ t.s(msg::LESSON_AGAIN_LATER) }</p>
                    }
                    // The element stays, or else the actions would be created again and lose their scroll position.
                    <div>
                        { elsewhere(props, step) }
                    </div>
                    if lesson.is_frozen && !step.is_complete {
                        <p class="label" data-cell="frozen">{ t.s(msg::LESSON_FROZEN) }</p>
                    }
                }
                if lesson.done && course.is_none() && step.is_some() {
                    <p class="lesson-result done" role="status">
                        <b class="verdict">{ t.s(msg::LESSON_DONE) }</b>
                    </p>
                }
                if step.is_none() {
                    { finish::recap(ui, &render, lesson, course) }
                }
                <div class="more-below">{ icon(Icon::ChevronDown) }</div>
            </div>
            { footer(props, step) }
        </section>
    }
}

fn progress(t: T, number: u16, steps: u16) -> Html {
    html! {
        <div
            class="lesson-progress"
            role="progressbar"
            aria-label={t.s(msg::LESSON_PROGRESS)}
            aria-valuemin="0"
            aria-valuemax={steps.to_string()}
            aria-valuenow={number.min(steps).to_string()}
        >
            for n in 1..=steps {
                <i class={classes!((n < number).then_some("passed"), (n == number).then_some("current"))} />
            }
        </div>
    }
}

/// Names the exercise's place in an assignment of several, and opens their list.
fn assignment_link(ui: &Ui, course: &Course) -> Option<Html> {
    let (assignment, index) = course.position().filter(|(assignment, _)| assignment.exercises.len() > 1)?;
    let (number, all) = (index + 1, assignment.exercises.len());
    let onclick = ui.on(ViewAction::Learn(Some(LearnPage::Index)));
    let label = say!(ui.t, msg::ASSIGNMENT_AT, n = number, all);
    Some(html! { <button class="link label" data-do="assignment" {onclick}>{ label }</button> })
}

/// Renders the commands, the hints and the solution below the checklist of a challenge.
fn challenge_help(props: &Props, render: Render, step: &Step) -> Option<Html> {
    let (lesson, is_at_goals) = (&props.lesson, step.current().is_none_or(|(n, _)| n >= step.ordered));
    (step.is_challenge && is_at_goals && !step.is_complete).then(|| {
        html! {
            <div class="challenge-help">
                if !lesson.commands.is_empty() {
                    <details data-cell="commands" ontoggle={|_| crate::dom::reveal(".lesson details[open]")}>
                        <summary>{ props.ui.t.s(msg::LESSON_COMMANDS) }</summary>
                        { text::commands(&lesson.commands) }
                    </details>
                }
                { actions::help(props, render, step, None) }
            </div>
        }
    })
}

/// Says that a command keeps the terminal busy, and offers to stop it.
fn blocked(ui: &Ui, step: &Step) -> Option<Html> {
    let (t, line) = (ui.t, step.blocking_command.as_ref()?);
    Some(html! {
        <p class="label" data-cell="blocked">
            { t.s(msg::LESSON_BLOCKED) }
            { " " }
            <code lang="en">{ text::words(line) }</code>
            { " " }
            <button class="link" data-do="interrupt" onclick={ui.on(Input::TermInterrupt { term: 1 })}>
                { t.s(msg::LESSON_BLOCKED_STOP) }
            </button>
        </p>
    })
}

/// Says what to do after a slip. Only the page knows of one: that an edit is out of sight, and has not been saved.
fn advice(props: &Props, render: Render, step: &Step) -> Option<Html> {
    let (editor, frame) = (&props.view.editor, &props.view.frame);
    let is_forgotten = editor.doc.edited && editor.doc.effect.is_none() && !props.shows_editor;
    let text = match is_forgotten && !step.is_complete && frame.lesson.needs.file {
        true => say!(props.ui.t, msg::LESSON_UNSAVED, file = editor.doc.path.trim_start_matches("~/")).into(),
        false => Some(&step.advice).filter(|advice| !advice.is_empty()).map(render)?,
    };
    Some(html! { <p class="advice" data-cell="advice">{ text }</p> })
}

/// Renders the verdict on an answered question, and the takeaway.
fn result(t: T, render: Render, predict: Option<&Predict>, after: &Line) -> Option<Html> {
    let right =
        predict.filter(|p| p.choice != p.right).and_then(|p| p.options.get(usize::from(p.right?) - 1));
    (predict.is_some() || !after.is_empty()).then(|| {
        html! {
            <div class={classes!("lesson-result", right.map(|_| "corrected"))}>
                if let Some(predict) = predict {
                    <p>
                        if let Some(right) = right {
                            <b class="verdict">{ t.s(msg::LESSON_WRONG) }{ " " }{ render(right) }</b>
                        } else {
                            <b class="verdict">{ t.s(msg::LESSON_RIGHT) }</b>
                        }
                        { " " }
                        { render(&predict.why) }
                    </p>
                }
                if !after.is_empty() {
                    <p>{ render(after) }</p>
                }
            </div>
        }
    })
}

/// Offers to return to the step's view or request if another one is shown. In a challenge, any view may be of use.
fn elsewhere(props: &Props, step: &Step) -> Option<Html> {
    let of_action = step::viewed_action(step).and_then(|index| step.actions[index].view.as_ref());
    let mut views = step.evidence.iter().map(|evidence| &evidence.view).chain(of_action).chain(&step.view);
    let (t, kind) = (props.ui.t, views.find_map(|selection| selection.view));
    let text = match kind.filter(|kind| *kind != props.view.view_kind && !step.is_challenge) {
        Some(kind) => say!(t, msg::LESSON_ELSEWHERE, view = t.s(terms::view(kind))),
        None if step.request.is_some_and(|trace| props.session.following.trace != Some(trace)) => {
            t.s(msg::LESSON_ELSEWHERE_REQUEST).into()
        }
        None if step.command.is_some_and(|id| props.view.cluster.changes.shows_another_command(id)) => {
            t.s(msg::LESSON_ELSEWHERE_COMMAND).into()
        }
        None => return None,
    };
    Some(html! {
        <p class="label" data-cell="elsewhere">
            { text }
            { " " }
            <button class="link" data-do="show" onclick={props.ui.on(LessonIntent::Show)}>
                { t.s(msg::LESSON_SHOW) }
            </button>
        </p>
    })
}

fn footer(props: &Props, step: Option<&Step>) -> Html {
    let (t, index) = (props.ui.t, props.index);
    let (lesson, course) = (&props.lesson, props.course.as_ref());
    let is_last = index + 1 == usize::from(lesson.about.steps);
    let label = match course.and_then(|course| course.next(&lesson.about.id)) {
        Some(Next::Challenge(_)) if is_last => msg::LESSON_CHALLENGE,
        _ if is_last => msg::LESSON_FINISH,
        _ => msg::LESSON_ON,
    };
    let is_built_in = course.is_some_and(|course| course.running_built_in(&lesson.about.id).is_some());
    let variant = course
        .filter(|_| step.is_none())
        .and_then(|course| finish::another_variant(&props.ui, lesson, course));
    html! {
        <div class="card-foot lesson-foot">
            if let Some(variant) = variant {
                { variant }
            } else if index > 0 {
                <button
                    class="button quiet"
                    data-do="before"
                    title={t.s(msg::LESSON_BEFORE)}
                    onclick={props.ui.on(LessonIntent::GoTo(index - 1))}
                >
                    { icon(Icon::ChevronLeft) }
                    <span class={step.map(|_| "visually-hidden")}>{ t.s(msg::LESSON_BEFORE) }</span>
                </button>
            }
            if let Some(step) = step {
                <button class="button quiet" data-do="again" onclick={props.ui.on(LessonIntent::Restart)}>
                    { icon(Icon::RotateCcw) }
                    { t.s(if lesson.about.is_challenge { msg::LESSON_RESTART } else { msg::LESSON_AGAIN }) }
                </button>
                if is_built_in && lesson.about.follows.is_some() && !lesson.done {
                    <button
                        class="button quiet"
                        data-do="skip"
                        onclick={props.ui.on(LessonIntent::GoTo(index + 1))}
                    >
                        { t.s(msg::LESSON_SKIP) }
                    </button>
                }
                <button
                    class="button primary"
                    data-do="on"
                    disabled={!step.is_complete || step::is_measuring(step, &props.view)}
                    onclick={props.ui.on(LessonIntent::Continue(index))}
                >
                    { t.s(label) }
                    { icon(Icon::ChevronRight) }
                </button>
            } else if let Some(course) = course {
                { finish::next(&props.ui, lesson, course) }
            }
        </div>
    }
}
