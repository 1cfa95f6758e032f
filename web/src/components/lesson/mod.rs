//! Displays the running lesson: a step's text, prediction, goals and hints. The engine checks the goals.

mod finish;
mod list;
mod prediction;
pub mod solution;
pub mod text;

use protocol::lesson::{Goal, Lesson, LessonAction, Line, Step};
use yew::prelude::*;

pub use self::list::LessonList;
use self::prediction::prediction;
use super::glossary::Glossary;
use super::terminals;
use crate::actions::{cluster, lesson};
use crate::keys::reveal;
use crate::state::Ptr;
use crate::state::course::Course;
use crate::state::view::{Panel, ViewAction, ViewKind};
use crate::ui::{Ui, icon};
use i18n::T;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub lesson: Ptr<Lesson>,
    /// The lesson and step being read. A completed step stays until the learner continues.
    pub reading: Option<(String, usize)>,
    /// `None` while the teacher replays or previews.
    pub course: Option<Course>,
    pub view_kind: ViewKind,
    /// Terminal 1 is at its prompt.
    pub terminal_idle: bool,
}

/// Renders a line of the lesson's text.
type Render<'a> = &'a dyn Fn(&Line) -> Html;

fn send(action: LessonAction) -> Callback<MouseEvent> {
    Callback::from(move |_| lesson::act(action.clone()))
}

#[component(LessonPanel)]
pub fn lesson_panel(props: &Props) -> Html {
    let Props { ui, lesson, .. } = props;
    let (t, id) = (ui.t, &lesson.about.id);
    let glossary = use_context::<Glossary>().unwrap_or_default();
    let body = use_node_ref();
    let last = lesson.steps.len().saturating_sub(1);
    let reading = props.reading.as_ref().filter(|(of, _)| of == id).map(|(_, index)| *index);
    let index = reading.map_or(last, |index| index.min(last));
    // A lesson that is started or resumed opens at the engine's step.
    use_effect_with((id.clone(), reading.is_none()), {
        let view = ui.view.clone();
        move |(id, unset)| {
            if *unset {
                view.dispatch(ViewAction::LessonStep(Some((id.clone(), last))));
            }
        }
    });
    use_effect_with((id.clone(), index), {
        let (ui, lesson, body) = (ui.clone(), lesson.clone(), body.clone());
        move |_| {
            lesson.steps.get(index).into_iter().for_each(|step| lesson::show(&ui, step));
            body.cast::<web_sys::Element>().into_iter().for_each(|body| body.set_scroll_top(0));
        }
    });
    use_reveal_additions(index, lesson.steps.get(index));
    let (finished, course) = (lesson.done && index == last, props.course.as_ref());
    use_effect_with((finished, course.is_some_and(|course| course.next().is_some())), |(finished, _)| {
        if *finished {
            [".lesson .hand-in", ".lesson .done"].into_iter().for_each(reveal);
        }
    });
    let first_tries = course.and_then(|c| c.running.as_ref()).map_or(&[][..], |running| &running.first_tries);
    let Some(step) = lesson.steps.get(index) else { return Html::default() };

    let render = |line: &Line| text::line(ui, &glossary, line);
    let (number, current) = ((index + 1) as u16, index == last && !lesson.done);
    let unanswered = step.predict.as_ref().is_some_and(|p| p.answer.is_none());
    let all_met = step.goals.iter().all(|goal| goal.met);
    let command = step.command.clone();
    let view = ui.view.clone();
    let exit = move |_| {
        cluster::leave_guest();
        view.dispatch(ViewAction::Panel(Some(Panel::Lessons)));
    };
    html! {
        <section
            class={classes!("lesson", (unanswered && current).then_some("asking"))}
            id="region-lesson"
            aria-label={t.s("lesson.running")}
        >
            <div class="lesson-head">
                <h2>{ render(&lesson.about.title) }</h2>
                <span class="dimtext nowrap">
                    { t.f("lesson.at", &[("n", number.to_string()), ("all", lesson.about.steps.to_string())]) }
                </span>
                <button class="tool" data-do="leave" onclick={exit}>{ t.s("lesson.exit") }</button>
            </div>
            <div
                class="lesson-body scroll"
                ref={body}
                tabindex="0"
                role="group"
                aria-label={t.s("lesson.step")}
            >
                { progress(t, number, lesson.about.steps) }
                if let Some(link) = course.and_then(|course| assignment_link(ui, course)) { { link } }
                { for step.text.iter().map(|paragraph| html! { <p>{ render(paragraph) }</p> }) }
                if let Some(offer) = other_view(props, step) { { offer } }
                if let Some(predict) = &step.predict { { prediction(t, &render, predict, number, all_met) } }
                if !command.is_empty() && current {
                    <p class="row wrap command">
                        <code lang="en" class="cmd">{ &step.command }</code>
                        <button
                            class="btn sm"
                            data-do="type"
                            disabled={!props.terminal_idle || unanswered}
                            onclick={move |_| terminals::run_line(1, &command, None)}
                        >
                            { t.s("lesson.type") }
                        </button>
                    </p>
                }
                if !step.goals.is_empty() {
                    <div>
                        <h3>
                            { t.s("lesson.goal") }
                            { " " }
                            <span class="lab plainw">{ t.s("lesson.goal.checked") }</span>
                        </h3>
                        <ul class="plain goals" aria-live="polite">
                            { for step.goals.iter().map(|g| goal(t, &render, g)) }
                        </ul>
                    </div>
                }
                { help(t, &render, step, current) }
                if !step.after.is_empty() { <p class="takeaway">{ render(&step.after) }</p> }
                if unanswered && all_met && !step.goals.is_empty() {
                    <p class="lab" role="status" data-do="unanswered">{ t.s("lesson.predict") }</p>
                }
                if finished {
                    <div class="done" role="status">
                        <p>{ icon("check") }{ t.s("lesson.done") }</p>
                        { finish::summary(t, &render, lesson, first_tries) }
                        if let Some(course) = course { { finish::next(t, course) } }
                    </div>
                }
                if let Some(course) = course { { finish::save(ui, course) } }
            </div>
            { footer(props, step, index) }
        </section>
    }
}

/// Scrolls to what the learner has just unlocked in the step being read.
#[hook]
fn use_reveal_additions(index: usize, step: Option<&Step>) {
    // Counts with the elements that they add, from least to most important.
    let additions = step.map(|step| {
        [
            (usize::from(step.predict.as_ref().is_some_and(|p| p.answer.is_some())), ".lesson .goals"),
            (usize::from(step.predict.as_ref().is_some_and(|p| p.answer.is_some())), ".lesson .command"),
            (step.hints.len(), ".lesson .hint-buttons"),
            (step.hints.len(), ".lesson .hints li:last-child"),
            (step.solution.len(), ".lesson .solution"),
            (step.after.len(), ".lesson .takeaway"),
        ]
    });
    let previous = use_mut_ref(|| None);
    use_effect_with(additions.map(|additions| (index, additions)), move |now| {
        if let Some(((_, before), (_, now))) = previous.replace(*now).zip(*now).filter(|(a, b)| a.0 == b.0) {
            now.into_iter()
                .zip(before)
                .filter(|(now, before)| now.0 > before.0)
                .for_each(|((_, selector), _)| reveal(selector));
        }
    });
}

fn progress(t: T, number: u16, steps: u16) -> Html {
    html! {
        <div
            class="lesson-progress"
            role="progressbar"
            aria-label={t.s("lesson.progress")}
            aria-valuemin="0"
            aria-valuemax={steps.to_string()}
            aria-valuenow={number.to_string()}
        >
            for n in 1..=steps {
                <i class={classes!((n < number).then_some("passed"), (n == number).then_some("current"))} />
            }
        </div>
    }
}

/// Names the exercise's place in an assignment of several, and opens their list.
fn assignment_link(ui: &Ui, course: &Course) -> Option<Html> {
    let (all, view) = (course.assignment.len(), ui.view.clone());
    let number = course.position().filter(|_| all > 1)? + 1;
    let label = ui.t.f("assignment.at", &[("n", number.to_string()), ("all", all.to_string())]);
    Some(html! {
        <button
            class="l lab"
            data-do="assignment"
            onclick={move |_| view.dispatch(ViewAction::Panel(Some(Panel::Lessons)))}
        >
            { label }
        </button>
    })
}

/// Offers to return to the step's view if another one is open.
fn other_view(props: &Props, step: &Step) -> Option<Html> {
    let kind = ViewKind::from_id(&step.view.as_ref()?.view).filter(|kind| *kind != props.view_kind)?;
    let (t, ui, step) = (props.ui.t, props.ui.clone(), step.clone());
    Some(html! {
        <p class="lab">
            { t.f("lesson.elsewhere", &[("view", t.s(kind.key()).to_string())]) }
            { " " }
            <button class="l" data-do="show" onclick={move |_| lesson::show(&ui, &step)}>
                { t.s("lesson.show") }
            </button>
        </p>
    })
}

fn goal(t: T, render: Render, goal: &Goal) -> Html {
    let (mark, state) = if goal.met { ("✓", t.s("goal.met")) } else { ("○", t.s("goal.open")) };
    html! {
        <li data-met={goal.met.to_string()}>
            <span class="mark" aria-hidden="true">{ mark }</span>
            <div>
                <span class="vh">{ state }{ ": " }</span>
                { render(&goal.text) }
                if !goal.met && !goal.unmet.is_empty() { <div class="reason">{ render(&goal.unmet) }</div> }
            </div>
        </li>
    }
}

/// Renders the revealed hints and solution, and the buttons that reveal more.
fn help(t: T, render: Render, step: &Step, current: bool) -> Html {
    let more_hints = current && step.hints.len() < usize::from(step.hint_count);
    let offer_solution = current && step.has_solution && step.solution.is_empty() && !step.goals.is_empty();
    let revealed = !step.hints.is_empty() || !step.solution.is_empty();
    if !(revealed || more_hints || offer_solution) {
        return Html::default();
    }
    let next_hint = [("n", (step.hints.len() + 1).to_string()), ("all", step.hint_count.to_string())];
    html! {
        <div class={classes!("lesson-help", revealed.then_some("revealed"))} aria-live="polite">
            if !step.hints.is_empty() {
                <ol class="hints">
                    { for (1..).zip(&step.hints).map(|(n, hint): (u16, _)| html! {
                    <li><b>{ t.f("lesson.hint.name", &[("n", n.to_string())]) }</b>{ " " }{ render(hint) }</li>
                }) }
                </ol>
            }
            if !step.solution.is_empty() {
                <div class="solution">
                    <h3>{ t.s("lesson.solution") }</h3>
                    <ol>{ for step.solution.iter().map(|input| solution::input(t, input)) }</ol>
                </div>
            }
            if more_hints || offer_solution {
                <div class="row wrap hint-buttons">
                    if more_hints {
                        <button class="btn sm" data-do="hint" onclick={send(LessonAction::Hint)}>
                            { t.f("lesson.hint", &next_hint) }
                        </button>
                    }
                    if offer_solution {
                        <button class="btn sm" data-do="solution" onclick={send(LessonAction::Solution)}>
                            { t.s("lesson.solution.show") }
                        </button>
                    }
                </div>
            }
        </div>
    }
}

/// Returns the title and action of the next hint, or else of the solution. On a phone the footer offers it.
fn next_help(t: T, step: &Step) -> Option<(String, LessonAction)> {
    if step.hints.len() < usize::from(step.hint_count) {
        return Some((
            t.f("lesson.hint.name", &[("n", (step.hints.len() + 1).to_string())]),
            LessonAction::Hint,
        ));
    }
    (step.has_solution && step.solution.is_empty() && !step.goals.is_empty())
        .then(|| (t.s("lesson.solution").into(), LessonAction::Solution))
}

fn footer(Props { ui, lesson, .. }: &Props, step: &Step, index: usize) -> Html {
    let t = ui.t;
    let completed = index + 1 < lesson.steps.len();
    let current = !completed && !lesson.done;
    let go_to = |index: usize| {
        let (view, id) = (ui.view.clone(), lesson.about.id.clone());
        Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::LessonStep(Some((id.clone(), index)))))
    };
    let (event, inputs) = (step.event, step.inputs);
    let restart = move |_| lesson::restart_step(event, inputs);
    let answered = step.predict.as_ref().is_none_or(|p| p.answer.is_some());
    let next = go_to(index + 1).reform(move |e| {
        if !completed {
            lesson::act(LessonAction::Continue { step: (index + 1) as u16 });
        }
        e
    });
    html! {
        <div class="lesson-foot">
            if index > 0 {
                <button class="btn" data-do="before" onclick={go_to(index - 1)}>
                    { t.s("lesson.before") }
                </button>
            }
            <button
                class="btn"
                data-do="again"
                onclick={restart}
            >
                { t.s("lesson.again") }
            </button>
            <span class="lab sp">
                if current && step.goals.iter().any(|goal| !goal.met) { { t.s("lesson.goal.unmet") } }
            </span>
            if let Some((title, action)) = next_help(t, step).filter(|_| current && answered) {
                <button class="btn next-help" data-do="next-help" onclick={send(action)}>{ title }</button>
            }
            if completed || current {
                <button
                    class="btn strong"
                    data-do="on"
                    disabled={!(completed || step.may_continue && answered)}
                    onclick={next}
                >
                    { t.s("lesson.on") }
                </button>
            }
        </div>
    }
}
