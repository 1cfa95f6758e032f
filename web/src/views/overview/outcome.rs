//! The line above the diagram: what came of the request, or what it is doing.

use i18n::msg;
use protocol::explanation::{Change, Outcome};
use protocol::lesson::Part;
use protocol::query::{ClientFilter, PathQuery};
use yew::prelude::*;

use super::Scene;
use super::following::Following;
use crate::components::learn_link;
use crate::query::{self, QueryState, use_query};
use crate::state::learn::failure;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
}

#[component(OutcomeLine)]
pub fn outcome_line(props: &Props) -> Html {
    let scene = &props.scene;
    let (t, explanation) = (scene.ui.t, &scene.path.explanation);
    let user_requests = use_query(Some(query::user_requests())).found().unwrap_or_default();
    let component_writes =
        use_query(Some(query::writes(8, ClientFilter::Components))).found().unwrap_or_default();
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
        Outcome::Stored { change: Change::Terminating { .. }, .. } => (None, ""),
        Outcome::Discarded { .. } => (Some("failed"), "✕ "),
        outcome if outcome.is_failure() => (Some("failed"), "✕ "),
        _ if explanation.other_errors() > 0 => (Some("uncertain"), ""),
        _ => (Some("succeeded"), "✓ "),
    };
    html! {
        <div class={classes!("outcome-line", tone)}>
            <p data-cell="outcome" data-part={Part::Outcome.name()} title={text.clone()} aria-live="polite">
                if let Some((class, key)) = state { <b {class}>{ t.s(key) }</b>{ " " } }
                <b class="sign" aria-hidden="true">{ mark }</b>
                <span>{ text }</span>
            </p>
            if let Some(answer) = failure::answer(explanation, scene.ui.guidance) {
                { learn_link::to_answer(&scene.ui, answer, t.s(msg::LEARN_ABOUT_ERROR).into()) }
            }
            <Following
                ui={scene.ui.clone()}
                shown={scene.path.request.clone()}
                {user_requests}
                {component_writes}
            />
        </div>
    }
}
