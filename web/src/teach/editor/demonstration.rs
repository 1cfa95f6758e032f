//! A demonstration: the list of all steps with their sentences, and the bar that is shown while it is recorded.

use i18n::{msg, say, terms};
use protocol::ViewKind;
use yew::prelude::*;

use super::fields::{Form, Kind};
use super::recording::Recorder;
use crate::state::page::EditorIntent;
use crate::state::teach::TeachTab;
use crate::state::teach::editor::{self, Editor};
use crate::state::teach::edits::{self, Part};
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

/// Renders the bar that is shown while a demonstration is recorded.
pub fn bar(ui: &Ui, editor: &Editor) -> Html {
    let t = ui.t;
    let is_added =
        matches!(&editor.recorder, editor::RecorderState::Recording(_, recording) if recording.has_look());
    html! {
        <div class="notice left" data-cell="recording">
            <span class="spacer" role="status">
                { t.s(if is_added { msg::EXERCISE_LOOK_ADDED } else { msg::EXERCISE_RECORDING_STEPS }) }
            </span>
            <button class="button small" data-do="record-view" onclick={ui.on(EditorIntent::RecordView)}>
                { t.s(msg::EXERCISE_LOOK_ADD) }
            </button>
            <button
                class="button small"
                data-do="stop-recording"
                onclick={ui.on(ViewAction::Teach(Some(TeachTab::Editor)))}
            >
                { t.s(msg::EXERCISE_RECORD_STOP) }
            </button>
        </div>
    }
}
