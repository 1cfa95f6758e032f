//! A demonstration: the list of all steps with their sentences, and the bar that is shown while it is recorded.

use i18n::{msg, say, terms};
use protocol::ViewKind;
use yew::prelude::*;

use super::fields::{Form, Kind};
use super::recording::Recorder;
use crate::host::recorder;
use crate::state::teach::TeachTab;
use crate::state::teach::edits::{self, Part};
use crate::state::teach::recording::Recording;
use crate::state::teach::stage::Stage;
use crate::state::view::ViewAction;
use crate::ui::Ui;

/// Renders each step's text, what it runs and its view, and the button that records more steps.
pub fn outline(form: &Form, recorder: &Recorder) -> Html {
    let (t, count) = (form.t, form.exercise.count("steps"));
    let step = |index: usize| {
        let path = |field: &str| format!("steps.{index}.{field}");
        let (id, name) = (form.exercise.get(&path("stage.view")), say!(t, msg::EXERCISE_STEP, n = index + 1));
        let view = ViewKind::ALL.into_iter().find(|view| view.id() == id);
        let label = view.map_or(name.clone(), |view| format!("{name} · {}", t.s(terms::view(view))));
        let actions = form.exercise.count(&path("actions"));
        let action = |n| {
            let field = |name| form.exercise.get(&path(&format!("actions.{n}.{name}")));
            let what = ["run", "control"].map(field).concat();
            html! { if !what.is_empty() { <code class="area" lang="en">{ what }</code> } }
        };
        html! {
            <li class="recorded-action">
                <div class="field-row">
                    { form.text(&label, &path("text"), if actions > 0 { Kind::Optional } else { Kind::Text }) }
                    if count > 1 {
                        { form.remove(&name, move |form| form.change(|draft| edits::remove_step(draft, index))) }
                    }
                </div>
                { for (0..actions).map(action) }
                { form.problems(&path("text")) }
            </li>
        }
    };
    html! {
        <>
            <ol class="plain">{ for (0..count).map(step) }</ol>
            <p class="ink2">{ t.s(msg::EXERCISE_RECORD_STEPS_HELP) }</p>
            <div class="row wrap">{ recorder.controls(t, Part::Steps(count)) }</div>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct BarProps {
    pub ui: Ui,
    /// The open view.
    pub stage: Stage,
}

#[component(RecordingBar)]
pub fn recording_bar(BarProps { ui, stage }: &BarProps) -> Html {
    let (t, view, added) = (ui.t, ui.view.clone(), use_state(|| None));
    use_effect_with(stage.clone(), |stage| recorder::with(|recording| recording.stage = stage.clone()));
    let is_added = added.as_ref() == Some(stage);
    let stage = stage.clone();
    let add = move |_| {
        recorder::with(Recording::look);
        added.set(Some(stage.clone()));
    };
    html! {
        <div class="notice left" data-cell="recording">
            <span class="spacer" role="status">
                { t.s(if is_added { msg::EXERCISE_LOOK_ADDED } else { msg::EXERCISE_RECORDING_STEPS }) }
            </span>
            <button class="button small" data-do="record-view" onclick={add}>
                { t.s(msg::EXERCISE_LOOK_ADD) }
            </button>
            <button
                class="button small"
                data-do="stop-recording"
                onclick={move |_| view.dispatch(ViewAction::Teach(Some(TeachTab::Editor)))}
            >
                { t.s(msg::EXERCISE_RECORD_STOP) }
            </button>
        </div>
    }
}
