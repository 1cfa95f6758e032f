//! The line above the diagram: what came of the command or of a component's request, or what it is doing.

use i18n::{msg, num, say};
use protocol::explanation::Outcome;
use protocol::explanation::command::Mark;
use protocol::lesson::Part;
use protocol::query::PathQuery;
use yew::prelude::*;

use super::Scene;
use super::commands::{self, Commands};
use crate::actions::step;
use crate::components::learn_link;
use crate::query::{QueryState, use_query};
use crate::state::learn::failure;
use crate::state::stepper::Screen;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
}

#[component(OutcomeLine)]
pub fn outcome_line(props: &Props) -> Html {
    let scene = &props.scene;
    let (t, explanation) = (scene.ui.t, &scene.path.explanation);
    let lost = use_query(scene.lost.map(|trace| PathQuery { trace: Some(trace) }));
    let evicted = matches!(lost, QueryState::NotFound(_));
    let clock =
        if scene.paused { ("paused", msg::OVERVIEW_PAUSED) } else { ("running", msg::OVERVIEW_RUNNING) };
    let idle = match scene.cluster.availability.is_degraded() && !scene.paused {
        false => Some(clock),
        true if scene.ui.in_incident() => None,
        true => Some(("degraded", msg::WORKS_DEGRADED)),
    };
    let (state, text) = match &explanation.outcome {
        _ if evicted => (None, t.s(msg::OUTCOME_EVICTED).into()),
        _ if scene.cluster.members.is_empty() => (None, t.s(msg::OVERVIEW_IDLE).into()),
        _ if scene.path.steps.passed.is_empty() => (idle, t.s(msg::OVERVIEW_IDLE).into()),
        Outcome::InProgress => (Some(clock), i18n::outcome::sentence(t, explanation)),
        _ => (None, i18n::outcome::sentence(t, explanation)),
    };
    let (tone, mark) = match &explanation.outcome {
        Outcome::InProgress => (None, ""),
        Outcome::Unknown { .. }
        | Outcome::PartlyLost { .. }
        | Outcome::Untraceable { .. }
        | Outcome::StoredDespiteFailure { .. } => (Some("uncertain"), "? "),
        Outcome::Discarded { .. } => (Some("failed"), "✕ "),
        outcome if outcome.is_failure() => (Some("failed"), "✕ "),
        _ if explanation.other_errors() > 0 => (Some("uncertain"), ""),
        _ => (Some("succeeded"), "✓ "),
    };
    let (tone, said, text) = match &scene.command {
        Some(command) => {
            let tone = match command.mark {
                Mark::Running => None,
                Mark::Success => Some("succeeded"),
                Mark::Failure => Some("failed"),
                Mark::Negative | Mark::Interrupted | Mark::Unknown => Some("uncertain"),
            };
            let said = html! {
                <>
                    if command.mark == Mark::Running {
                        <b class={clock.0}>{ t.s(clock.1) }</b>
                    } else {
                        { commands::sign(t, command) }
                    }
                    { " " }
                    <code
                        lang="en"
                        title={command.line.clone()}
                    >
                        { &command.line }
                    </code>
                    { " " }
                </>
            };
            // A line shows its last failure, although it may have gone on.
            let later = (command.mark == Mark::Failure && command.later > 0)
                .then(|| say!(t, msg::COMMAND_LATER, n = num(command.later)));
            (tone, said, t.join(&[&i18n::command::headline(t, command), &later.unwrap_or_default()]))
        }
        None => {
            let said = html! {
                <>
                    if let Some((class, key)) = state { <b {class}>{ t.s(key) }</b>{ " " } }
                    <b class="sign" aria-hidden="true">{ mark }</b>
                </>
            };
            (tone, said, text)
        }
    };
    let request = &scene.path.request;
    let answer = failure::answer(explanation, scene.ui.guidance).filter(|_| tone != Some("succeeded"));
    let skip = scene.next_object.filter(|_| scene.cursor().screen != Screen::Client).map(|next| {
        let (ui, stride) = (scene.ui.clone(), scene.stepper.stride);
        move |_| step::next_object(&ui, next, stride)
    });
    html! {
        <div
            class={classes!("outcome-line", tone)}
            data-request={(request.trace != 0).then(|| commands::title(request))}
        >
            <p data-cell="outcome" data-part={Part::Outcome.name()} title={text.clone()} aria-live="polite">
                { said }
                <span>{ text }</span>
            </p>
            if let Some(answer) = answer {
                { learn_link::to_answer(&scene.ui, answer, t.s(msg::LEARN_ABOUT_ERROR).into()) }
            }
            if let Some(onclick) = skip {
                <button class="button small" data-do="next-object" {onclick}>
                    { t.s(msg::COMMAND_NEXT_OBJECT) }
                </button>
            }
            <Commands
                ui={scene.ui.clone()}
                run={scene.command.as_ref().map(|command| command.run)}
                trace={request.trace}
            />
        </div>
    }
}
