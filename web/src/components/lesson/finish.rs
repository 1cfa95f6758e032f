//! The summary of a finished lesson, and the form that saves a result at any point.

use protocol::lesson::{Lesson, Step};
use protocol::teach::FirstTry;
use yew::prelude::*;

use super::Render;
use crate::actions::lesson;
use crate::state::course::Course;
use crate::ui::{Ui, icon, typed};
use i18n::T;

/// Renders the goals, first answers and hints. `recorded` includes the tries that were rewound.
pub fn summary(t: T, render: Render, lesson: &Lesson, recorded: &[FirstTry]) -> Html {
    let first = |(index, step): (usize, &Step)| {
        let tried = recorded.get(index).cloned().unwrap_or_default();
        FirstTry {
            answer: tried.answer.or(step.predict.as_ref().and_then(|p| p.answer)),
            hints: tried.hints.max(step.hints.len() as u16),
            solution: tried.solution || !step.solution.is_empty(),
        }
    };
    let tries: Vec<FirstTry> = lesson.steps.iter().enumerate().map(first).collect();
    let steps = || lesson.steps.iter().zip(&tries);
    let questions = || steps().filter_map(|(step, tried)| Some((step.predict.as_ref()?, tried.answer)));
    let goals = || lesson.steps.iter().flat_map(|step| &step.goals);
    let right = questions().filter(|(p, answer)| p.right == *answer).count();
    let hints = tries.iter().map(|tried| usize::from(tried.hints)).sum();
    let solutions = tries.iter().filter(|tried| tried.solution).count();
    let rows = [
        ("goals", goals().filter(|goal| goal.met).count(), goals().count()),
        ("answers", right, questions().count()),
        ("hints", hints, lesson.steps.iter().map(|step| usize::from(step.hint_count)).sum()),
        (
            "solutions",
            solutions,
            lesson.steps.iter().filter(|s| s.has_solution && !s.goals.is_empty()).count(),
        ),
    ];
    let missed = questions().filter(|(p, answer)| p.right != *answer).filter_map(|(p, answer)| {
        let option = |n: Option<u16>| p.options.get(usize::from(n?).checked_sub(1)?);
        Some(html! {
            <li>
                <b>{ render(&p.question) }</b>
                <div>{ t.s("lesson.summary.first") }{ ": " }{ render(option(answer)?) }</div>
                <div>{ t.s("lesson.summary.right") }{ ": " }{ render(option(p.right)?) }</div>
            </li>
        })
    });
    html! {
        <>
            <dl class="lesson-summary">
                for (name, n, all) in rows.into_iter().filter(|(.., all)| *all > 0) {
                    <div>
                        <dt>{ t.f(&format!("lesson.summary.{name}"), &[]) }</dt>
                        <dd data-summary={name}>{ format!("{n} / {all}") }</dd>
                    </div>
                }
            </dl>
            if right < questions().count() {
                <details class="missed">
                    <summary>{ t.s("lesson.summary.missed") }</summary>
                    <ul>{ for missed }</ul>
                </details>
            }
        </>
    }
}

/// Renders the button that starts the next exercise or lesson, if there is one.
pub fn next(t: T, course: &Course) -> Html {
    let Some(text) = course.next().cloned() else { return Html::default() };
    let label = t.s(if course.position().is_some() { "lesson.next.exercise" } else { "lesson.next" });
    html! {
        <p>
            <button class="btn strong" data-do="next" onclick={move |_| lesson::begin(&text)}>
                { label }
                { icon("right") }
            </button>
        </p>
    }
}

/// Renders the field for the learner's name. `id` is its `data-do`.
pub fn name_field(ui: &Ui, course: &Course, id: &'static str) -> Html {
    let (t, ui) = (ui.t, ui.clone());
    html! {
        <input
            class="learner-name"
            data-do={id}
            aria-label={t.s("lesson.name")}
            placeholder={t.s("lesson.name")}
            required=true
            maxlength="100"
            autocomplete="off"
            value={course.learner.clone()}
            oninput={move |e: InputEvent| lesson::set_learner(&ui, typed(&e))}
        />
    }
}

/// Renders the form that downloads the running exercise's result, or the results of its assignment.
pub fn save(ui: &Ui, course: &Course) -> Html {
    let (t, all) = (ui.t, course.assignment.len());
    let several = course.position().is_some() && all > 1;
    let (learner, assignment) = (course.learner.clone(), course.assignment.clone());
    let onsubmit = move |e: SubmitEvent| {
        e.prevent_default();
        lesson::export_result(&learner, if several { &assignment[..] } else { &[] });
    };
    let description = if several {
        t.f("assignment.save.text", &[("n", all.to_string())])
    } else {
        t.s("lesson.result.text").into()
    };
    html! {
        <div class="hand-in">
            <form class="row wrap" {onsubmit}>
                { name_field(ui, course, "learner") }
                <button class="btn sm" data-do="result">
                    { t.s(if several { "assignment.save" } else { "lesson.result" }) }
                </button>
            </form>
            <p class="lab">{ description }</p>
            if course.running.as_ref().is_some_and(|running| running.behind) {
                <p class="lab" data-cell="earlier-result">{ t.s("lesson.result.earlier") }</p>
            }
        </div>
    }
}
