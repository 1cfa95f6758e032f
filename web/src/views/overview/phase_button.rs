//! The button of a phase, and the buttons of its stages.

use protocol::query::{RequestStep, Stride};
use trace::Phase;
use yew::prelude::*;

use super::{Scene, phases};
use crate::state::stepper::{Position, StepperAction};
use crate::ui::icon;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum State {
    Done,
    Current,
    Failed,
    Ahead,
    Unused,
}

impl State {
    /// Returns the CSS class, which also ends the locale key of the state's name.
    fn id(self) -> &'static str {
        match self {
            State::Done => "done",
            State::Current => "current",
            State::Failed => "failed",
            State::Ahead => "ahead",
            State::Unused => "unused",
        }
    }
}

/// Returns the steps that a box represents, with their indexes.
fn steps_in(scene: &Scene, phase: Phase) -> Vec<(usize, RequestStep)> {
    let boxes = scene.phases();
    let steps = scene.path.steps.passed.iter().copied().enumerate();
    steps.filter(|(_, step)| phases::box_of(&boxes, step.phase) == phase).collect()
}

/// Returns how far the request has progressed through a phase.
pub fn state(scene: &Scene, phase: Phase) -> State {
    let (steps, own, boxes) = (&scene.path.steps, steps_in(scene, phase), scene.phases());
    let Some(at) = scene.cursor().step else { return State::Ahead };
    let mut later = boxes.iter().skip_while(|other| **other != phase).skip(1);
    let skipped = steps.finished || later.any(|later| phases::uses(&scene.path, *later));
    match own.iter().rfind(|(i, _)| *i <= at) {
        Some((i, step)) if step.failed || steps.failure == Some(*i) => State::Failed,
        _ if scene.current_box() == Some(phase) => State::Current,
        Some(_) => State::Done,
        None if own.is_empty() && skipped && !phases::uses(&scene.path, phase) => State::Unused,
        None => State::Ahead,
    }
}

/// Renders a phase. A click shows its payload if it has run, and lists its stages. `at` positions it in the diagram.
pub fn phase_button(scene: &Scene, phase: Phase, at: Option<(f64, f64)>) -> Html {
    let (t, boxes, state) = (scene.ui.t, scene.phases(), state(scene, phase));
    let (current, expanded) = (scene.current_box() == Some(phase), scene.expanded() == Some(phase));
    let own = steps_in(scene, phase);
    // Select the latest attempt. The backend commit is reached through its stage.
    let target = own.iter().rfind(|(_, step)| step.stage != trace::Stage::DbPage).filter(|_| !current);
    let go = target.map(|(i, _)| scene.go(Position::Move(*i, Stride::Phase)));
    let ui = scene.ui.clone();
    let onclick = move |e| {
        go.iter().for_each(|go| go.emit(MouseEvent::clone(&e)));
        ui.stepper(StepperAction::Expand(Some(phase).filter(|_| !expanded)));
    };
    let summary = match state {
        State::Unused => t.s("state.unused").to_owned(),
        State::Failed => t.s("state.failed").to_owned(),
        _ => phases::summary(t, &scene.path, &scene.cluster, phase, scene.cursor().step),
    };
    // A write that changed nothing has a response, but no watch event.
    let named = own.first().map_or(phase, |(_, step)| step.phase);
    let count = phases::stages(&scene.path, &boxes, phase).len();
    html! {
        <button
            class={classes!("phase", state.id(), current.then_some("current"))}
            data-phase={phase.id()}
            style={at.map(|(x, y)| format!("left:{x}px;top:{y}px"))}
            aria-current={current.then_some("step")}
            aria-expanded={expanded.to_string()}
            {onclick}
        >
            <span class="number">{ boxes.iter().position(|other| *other == phase).unwrap_or(0) + 1 }</span>
            <b>{ t.f(&format!("phase.{}", named.id()), &[]) }</b>
            <span class="summary">{ summary }</span>
            if state == State::Done { <span class="vh">{ t.s("state.done") }</span> }
            <span class="count">
                { t.f("overview.stages", &[("n", count.to_string())]) }
                { icon(if expanded { "up" } else { "down" }) }
            </span>
        </button>
    }
}

/// Renders the stages of a phase. A click shows the stage's payload, or its description if it has not run.
pub fn stage_buttons(scene: &Scene, phase: Phase) -> Html {
    let (t, cursor, own) = (scene.ui.t, scene.cursor(), steps_in(scene, phase));
    let shown = cursor.span.and_then(|span| scene.path.span(span)).map(|span| span.stage);
    let shown = cursor.missing.or(shown.filter(|_| scene.current_box() == Some(phase)));
    let label = t.f("overview.stages.of", &[("phase", t.f(&format!("phase.{}", phase.id()), &[]))]);
    html! {
        <div class="stages" role="group" aria-label={label}>
            { for phases::stages(&scene.path, &scene.phases(), phase).into_iter().map(|stage| {
                let step = own.iter().map(|(_, step)| step).rfind(|step| step.stage == stage);
                let state = step.map_or(State::Ahead, |step| if step.failed { State::Failed } else { State::Done });
                let position = step.map_or(Position::Stage(stage), |step| Position::Span(step.span));
                html! {
                    <button
                        class={state.id()}
                        data-stage={stage.id()}
                        aria-current={(shown == Some(stage)).then_some("step")}
                        onclick={scene.go(position)}
                    >
                        <span lang="en">{ stage.name() }</span>
                        <span class="vh">{ t.f(&format!("state.{}", state.id()), &[]) }</span>
                    </button>
                }
            }) }
        </div>
    }
}
