//! The most-missed question, and the work of one learner.

use gradebook::table::letter;
use i18n::{Msg, msg, say, vars};
use protocol::lesson::Line;
use yew::prelude::*;

use super::{Props, table};
use crate::components::glossary::Glossary;
use crate::components::lesson::text;
use crate::state::page::EditorIntent;
use crate::state::teach::Replaying;
use crate::state::teach::class::Class;
use crate::state::teach::results::Entry;

/// The number of a learner's actions that are listed.
const LAST_ACTIONS: usize = 5;

fn line(props: &Props, line: &Line) -> Html {
    text::line(&props.ui, &Glossary::default(), line)
}

/// Returns a click handler that opens an entry's replay at a step, under the learner's name or without one.
fn open(props: &Props, entry: &Entry, step: usize, named: bool) -> Callback<MouseEvent> {
    let (ui, work) = (props.ui.clone(), entry.replay.clone());
    let learner = named.then(|| entry.name().to_owned());
    Callback::from(move |_| {
        if let Some((replay, exercise)) = &work {
            let replaying = Replaying { learner: learner.clone(), replay: replay.clone() };
            ui.dispatch(EditorIntent::Replay(exercise.clone(), replaying, step));
        }
    })
}

/// Returns the number of steps that the replay of an entry reached.
fn steps_reached(entry: &Entry) -> usize {
    entry.replay.as_ref().map_or(0, |(replay, _)| replay.starts.len())
}

/// Renders a button that replays a learner's work from a step.
pub fn replay_button(props: &Props, entry: &Entry, step: usize, label: String) -> Html {
    html! {
        <button class="button small" data-do="replay" onclick={open(props, entry, step, true)}>
            { label }
        </button>
    }
}

/// Renders the question with the most wrong first answers, and how often each option was chosen.
pub fn most_missed(props: &Props, class: &Class) -> Html {
    let t = props.ui.t;
    let Some((step, missed)) = class.most_missed() else {
        return html! {
            if !class.questions().is_empty() { <p class="pad ink2">{ t.s(msg::RESULTS_MISSED_NONE) }</p> }
        };
    };
    let (outline, respondents) = (&class.outline.steps[step], class.count(step, |_| true));
    let number = class.questions().iter().filter(|other| **other <= step).count();
    let option = |(option, text): (u16, &Line)| {
        let (count, right) =
            (class.count(step, |choice| choice == option), Some(option) == class.right(step));
        html! {
            <li class={right.then_some("right")}>
                <b>{ letter(option) }</b>
                <span>
                    { line(props, text) }
                    if right { { " " }<b class="ok nowrap">{ "✓ " }{ t.s(msg::RESULTS_RIGHT) }</b> }
                </span>
                <b>{ count }</b>
                <i aria-hidden="true"><i style={format!("width:{}%", 100 * count / respondents)} /></i>
            </li>
        }
    };
    html! {
        <section class="most-missed">
            <div class="card-head">
                <h2 class="spacer">{ t.s(msg::RESULTS_MISSED) }</h2>
                <span class="bad">
                    { "✕ " }
                    { say!(t, msg::RESULTS_MISSED_BY, n = missed, all = respondents) }
                </span>
            </div>
            <div class="pad">
                <p>
                    <b>{ say!(t, msg::RESULTS_QUESTION, n = number) }</b>
                    { " " }
                    { line(props, &outline.question) }
                </p>
                <ul class="plain answers">{ for (1..).zip(&outline.options).map(option) }</ul>
                if let Some(entry) = class.entries.iter().find(|entry| steps_reached(entry) > step) {
                    <button
                        class="button small"
                        data-do="show-step"
                        onclick={open(props, entry, step, false)}
                    >
                        { t.s(msg::RESULTS_PRESENT) }
                    </button>
                }
            </div>
        </section>
    }
}

/// Renders one learner's goals, answers and actions.
pub fn learner(props: &Props, class: &Class, entry: &Entry) -> Html {
    let (t, grade) = (props.ui.t, &entry.grade);
    let Some((replay, _)) = &entry.replay else { return Html::default() };
    let (met, all) = grade.goals();
    let numbered = |key: Msg<vars::N>, index: usize| say!(t, key, n = index + 1);
    let goals = class.goals();
    let stuck =
        goals.iter().position(|&(step, goal, _)| !grade.steps[step].goals[goal] && grade.reached(step));
    let actions = replay
        .actions
        .iter()
        .filter_map(|(_, input)| i18n::lesson::control(t, input))
        .map(|control| text::control(&control))
        .filter(|html| *html != Html::default());
    let actions: Vec<Html> = actions.collect();
    let last_step = steps_reached(entry).saturating_sub(1);
    html! {
        <section class="learner">
            <div class="card-head">
                <h2 class="spacer cut"><bdi>{ entry.name() }</bdi></h2>
                <span class="ink2">{ say!(t, msg::RESULTS_SUMMARY, all, met, n = grade.hints()) }</span>
            </div>
            <div class="pad">
                <p class="label"><bdi>{ &entry.file }</bdi></p>
                for (_, meaning, detail) in entry.flags() {
                    <p class="warn">{ t.s(meaning) }{ " " }<code><bdi>{ detail }</bdi></code></p>
                }
                for (name, value) in &replay.variables {
                    <p><code>{ format!("‹{name}› = {value}") }</code></p>
                }
                if props.narrow {
                    <ul class="plain">
                        for &(step, goal, text) in goals.iter() {
                            <li>{ table::goal_state(t, entry, step, goal) }{ " " }{ line(props, text) }</li>
                        }
                        for (n, step) in class.questions().into_iter().enumerate() {
                            <li>
                                { numbered(msg::RESULTS_QUESTION, n) }
                                { " " }
                                { table::choice(t, class, entry, step) }
                            </li>
                        }
                    </ul>
                }
                if let Some(n) = stuck {
                    <p>
                        <b class="bad">{ "✕ " }{ numbered(msg::RESULTS_GOAL, n) }</b>
                        { " " }
                        { line(props, if replay.unmet.is_empty() { goals[n].2 } else { &replay.unmet }) }
                    </p>
                }
                if !actions.is_empty() {
                    <h3 class="label">{ t.s(msg::RESULTS_ACTIONS) }</h3>
                    <ol class="actions" start={(actions.len().saturating_sub(LAST_ACTIONS) + 1).to_string()}>
                        { for actions[actions.len().saturating_sub(LAST_ACTIONS)..].iter().cloned() }
                    </ol>
                }
                <div
                    class="row wrap"
                >
                    if last_step > 0 {
                        { replay_button(props, entry, last_step, numbered(msg::RESULTS_REPLAY_STEP, last_step)) }
                    }
                    { replay_button(props, entry, 0, t.s(msg::RESULTS_REPLAY_START).into()) }
                </div>
            </div>
        </section>
    }
}
