//! A stop on the diagram's line: a phase's circle, name and result.

use i18n::terms;
use protocol::explanation::{PhaseState, Summary};
use trace::{Phase, Pipeline};
use yew::prelude::*;

use super::Scene;
use crate::state::stepper::StepperPosition;
use crate::state::views::overview::diagram::{Diagram, Stop};
use crate::ui::{Icon, icon};

/// Returns the class of the part in which a phase runs.
pub fn part_of(pipeline: Pipeline, phase: Phase) -> &'static str {
    match phase {
        Phase::Replicate | Phase::Store | Phase::ReadIndex | Phase::Range => "part-etcd",
        Phase::Notify if pipeline == Pipeline::EtcdWatch => "part-etcd",
        _ if pipeline.is_direct() => "part-client",
        _ => "part-api",
    }
}

pub fn button(scene: &Scene, diagram: &Diagram, stop: &Stop) -> Html {
    let (t, phase) = (scene.ui.t, stop.report.phase);
    let state = match stop.state {
        PhaseState::Undecided => "undecided",
        _ if stop.has_only_waited() => "waited",
        state => state.id(),
    };
    html! {
        <button
            class={classes!("phase", part_of(diagram.pipeline, phase), state, stop.current.then_some("current"))}
            data-phase={phase.id()}
            aria-current={stop.current.then_some("step")}
            disabled={scene.path.steps.passed.is_empty()}
            onclick={scene.go(StepperPosition::Phase(phase))}
        >
            <span class="circle">{ icon(symbol(stop)) }</span>
            <b>{ t.s(terms::phase(phase)) }</b>
            if stop.state != PhaseState::Pending {
                <span class="result">{ i18n::conclusion::label(t, &stop.report) }</span>
            }
            if !matches!(stop.state, PhaseState::Unused | PhaseState::Undecided) && !stop.has_only_waited() {
                <span class="visually-hidden">{ t.s(terms::phase_state(stop.state)) }</span>
            }
        </button>
    }
}

fn symbol(stop: &Stop) -> Icon {
    match (stop.report.phase, &stop.report.summary) {
        _ if stop.has_only_waited() => Icon::Hourglass,
        _ if stop.state == PhaseState::Failed => Icon::X,
        (_, Some(Summary::Encrypt(value))) if value.provider.is_some() && stop.state == PhaseState::Done => {
            Icon::Lock
        }
        (Phase::Encrypt | Phase::Decrypt, _) => Icon::LockOpen,
        (Phase::Client | Phase::Request, _) => Icon::Inbox,
        (Phase::Read | Phase::Range, _) => Icon::Search,
        (Phase::Admission, _) => Icon::ShieldCheck,
        (Phase::Key, _) => Icon::Tag,
        (Phase::Encode, _) => Icon::Binary,
        (Phase::Replicate, _) => Icon::Copy,
        (Phase::Store, _) => Icon::Database,
        (Phase::Respond, _) => Icon::CornerDownLeft,
        (Phase::Notify, _) => Icon::Bell,
        (Phase::Route, _) => Icon::Signpost,
        (Phase::ReadIndex, _) => Icon::Crown,
        (Phase::Decode, _) => Icon::Braces,
        (Phase::Cache, _) => Icon::Layers,
    }
}
