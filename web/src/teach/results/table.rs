//! The table of learners by goals and questions, and the list of files that were not graded.

use gradebook::table::letter;
use yew::prelude::*;

use super::{Props, detail, plain};
use crate::state::teach::class::Class;
use crate::state::teach::results::{Entry, ResultsAction};
use i18n::{Msg, T, msg, say, vars};

/// Renders the number of [tries](Entry::tries), if there were several.
fn tries(t: T, n: usize) -> Html {
    html! { if n > 1 { { " " }<span class="label">{ say!(t, msg::RESULTS_TRIES, n) }</span> } }
}

/// Renders whether a goal was met. The step's hints are noted at its last goal.
pub fn goal_state(t: T, entry: &Entry, step: usize, goal: usize) -> Html {
    let claim = &entry.grade.steps[step];
    let last = goal + 1 == claim.goals.len();
    html! {
        <>
            if claim.goals[goal] {
                <span class="ok">
                    <span aria-hidden="true">{ "✓" }</span>
                    <span class="visually-hidden">{ t.s(msg::GOAL_MET) }</span>
                </span>
            } else if entry.grade.reached(step) && entry.marks.is_started {
                <span class="bad">
                    { "✕ " }
                    <span class="screen-only">{ t.s(msg::RESULTS_UNMET) }</span>
                </span>
            } else {
                <span class="dim-text screen-only">{ t.s(msg::RESULTS_UNREACHED) }</span>
            }
            { tries(t, entry.tries(step, Some(goal))) }
            if last && claim.solution {
                { " " }
                <span class="label">{ t.s(msg::RESULTS_SOLUTION) }</span>
            } else if last && claim.hints > 0 {
                { " " }
                <span class="label">{ say!(t, msg::RESULTS_HINTS, n = claim.hints) }</span>
            }
        </>
    }
}

/// Renders a learner's first answer to a step's question, and the tries.
pub fn choice(t: T, class: &Class, entry: &Entry, step: usize) -> Html {
    let first = match entry.grade.steps[step].choice {
        None => {
            html! {
                <span class="dim-text">
                    <span aria-hidden="true">{ "–" }</span>
                    <span class="visually-hidden">{ t.s(msg::RESULTS_UNANSWERED) }</span>
                </span>
            }
        }
        Some(option) if Some(option) == class.right(step) => {
            html! { <span class="ok">{ "✓ " }{ letter(option) }</span> }
        }
        Some(option) => html! { <span class="bad">{ "✕ " }{ letter(option) }</span> },
    };
    html! { <>{ first }{ tries(t, entry.tries(step, None)) }</> }
}

/// On a narrow screen the goals and answers are in a row below the selected learner, not in columns.
pub fn learners(props: &Props, class: &Class, selected: Option<&Entry>) -> Html {
    let t = props.ui.t;
    let (goals, questions) =
        if props.narrow { Default::default() } else { (class.goals(), class.questions()) };
    let numbered = |key: Msg<vars::N>, index: usize| say!(t, key, n = index + 1);
    let counted = |key: Msg<vars::N>, n: usize| say!(t, key, n);
    let has_status = class.entries.iter().any(|entry| !entry.flags().is_empty());
    let row = |entry: &&Entry| {
        let (met, all) = entry.grade.goals();
        let (dispatcher, id) = (props.ui.dispatcher.clone(), entry.id);
        let is_selected = selected.is_some_and(|selected| selected.id == id);
        html! {
            <key={format!("{id:?}")}>
                <tr
                    class={is_selected.then_some("selected")}
                    data-learner={entry.name().to_owned()}
                    onclick={move |_| dispatcher.dispatch(ResultsAction::Select(id))}
                >
                    <th scope="row">
                        <button
                            class="link"
                            aria-pressed={is_selected.to_string()}
                            title={entry.file.clone()}
                        >
                            <bdi>{ entry.name() }</bdi>
                        </button>
                    </th>
                    if has_status {
                        <td class="grade-status">
                            for (key, ..) in entry.flags() { <b class="warn">{ t.s(key) }</b> }
                        </td>
                    }
                    <td
                        class="total"
                    >
                        if entry.marks.is_started {
                            { say!(t, msg::RESULTS_OF, n = met, all) }
                        } else {
                            <span class="dim-text">{ t.s(msg::GRADEBOOK_NOT_STARTED) }</span>
                        }
                    </td>
                    { for goals.iter().map(|&(step, goal, _)| html! { <td>{ goal_state(t, entry, step, goal) }</td> }) }
                    { for questions.iter().map(|&step| html! { <td>{ choice(t, class, entry, step) }</td> }) }
                    <td>{ detail::replay_button(props, entry, 0, t.s(msg::RESULTS_REPLAY).into()) }</td>
                </tr>
                if is_selected && props.narrow {
                    <tr class="expanded">
                        <td colspan={if has_status { "4" } else { "3" }}>
                            { detail::learner(props, class, entry) }
                        </td>
                    </tr>
                }
            </>
        }
    };
    let met = |step: usize, goal: usize| {
        class.counted().filter(|entry| entry.grade.steps[step].goals[goal]).count()
    };
    let correct = |step| class.count(step, |choice| Some(choice) == class.right(step));
    html! {
        <table class="grades">
            <caption class="print-only">{ plain(&class.outline.about.title) }</caption>
            <thead>
                <tr>
                    <th scope="col">{ t.s(msg::RESULTS_LEARNER) }</th>
                    if has_status { <th scope="col">{ t.s(msg::RESULTS_STATUS) }</th> }
                    <th scope="col" class="total">{ t.s(msg::RESULTS_GOALS) }</th>
                    for (n, (.., text)) in goals.iter().enumerate() {
                        <th scope="col" class="goal" title={plain(text)}>
                            { numbered(msg::RESULTS_GOAL, n) }
                            <span>{ plain(text) }</span>
                        </th>
                    }
                    for (n, &step) in questions.iter().enumerate() {
                        <th scope="col" title={plain(&class.outline.steps[step].question)}>
                            { numbered(msg::RESULTS_QUESTION, n) }
                            <span>{ t.s(msg::RESULTS_FIRST) }</span>
                        </th>
                    }
                    <th scope="col"><span class="visually-hidden">{ t.s(msg::TABLE_ACTIONS) }</span></th>
                </tr>
            </thead>
            <tbody>{ for class.entries.iter().map(row) }</tbody>
            <tfoot>
                <tr>
                    <th scope="row">{ counted(msg::RESULTS_CLASS, class.counted().count()) }</th>
                    if has_status { <td /> }
                    <td class="total" />
                    for &(step, goal, _) in goals.iter() {
                        <td>{ counted(msg::RESULTS_MET, met(step, goal)) }</td>
                    }
                    for &step in questions.iter() { <td>{ counted(msg::RESULTS_CORRECT, correct(step)) }</td> }
                    <td />
                </tr>
            </tfoot>
        </table>
    }
}

/// Lists the files that were not graded.
pub fn refused(t: T, entries: &[&Entry]) -> Html {
    let row = |entry: &&Entry| {
        html! {
            <tr>
                <th scope="row"><bdi>{ &entry.file }</bdi></th>
                <td><bdi>{ &entry.grade.learner }</bdi></td>
                <td>
                    <code lang="en">{ entry.grade.refused.clone() }</code>
                    if entry.needs_exercise { <br />{ t.s(msg::RESULTS_NEEDS_EXERCISE) } }
                </td>
            </tr>
        }
    };
    html! {
        <table class="grades refused">
            <caption>{ t.s(msg::RESULTS_REFUSED) }</caption>
            <thead>
                <tr>
                    <th scope="col">{ t.s(msg::RESULTS_FILE) }</th>
                    <th scope="col">{ t.s(msg::RESULTS_LEARNER) }</th>
                    <th scope="col">{ t.s(msg::RESULTS_REASON) }</th>
                </tr>
            </thead>
            <tbody>{ for entries.iter().map(row) }</tbody>
        </table>
    }
}
