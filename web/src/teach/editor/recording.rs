//! Records the set-up, a step's actions or solution, or whole steps in the preview, and writes them into the draft.

use yew::prelude::*;

use super::fields::Form;
use crate::state::page::EditorIntent;
use crate::state::ptr::Ptr;
use crate::state::teach::editor::{Editor, RecorderState};
use crate::state::teach::edits::{self, Part};
use crate::ui::Ui;
use i18n::{T, msg, say};

/// The controls of a recording; see [`use_recorder`].
pub struct Recorder {
    ui: Ui,
    editor: Ptr<Editor>,
    /// The preview has restarted, so inputs are recorded.
    running: bool,
    /// It is `None` unless the draft is valid, which starting and stopping require.
    stop: Option<Callback<()>>,
}

/// `form` is that of the draft, if that is valid. Steps are recorded in the views, until the editor is `visible` again.
#[hook]
pub fn use_recorder(
    ui: &Ui,
    editor: &Ptr<Editor>,
    running: bool,
    form: Option<Form>,
    visible: bool,
) -> Recorder {
    let stop = form.map(|form| {
        let (ui, editor) = (ui.clone(), editor.clone());
        Callback::from(move |()| {
            let (RecorderState::Recording(part, recording), mut draft) = (&editor.recorder, form.draft())
            else {
                return;
            };
            edits::record(&mut draft, form.t, *part, recording);
            draft.text.into_iter().for_each(|text| form.edit.emit(text));
            ui.dispatch(EditorIntent::StopRecording);
        })
    });
    let finish = stop.clone().filter(|_| visible && matches!(editor.recorded_part(), Some(Part::Steps(_))));
    use_effect_with(visible, move |_| finish.iter().for_each(|finish| finish.emit(())));
    Recorder { ui: ui.clone(), editor: editor.clone(), running, stop }
}

impl Recorder {
    /// Returns the part being recorded.
    pub fn active(&self) -> Option<Part> {
        self.editor.recorded_part()
    }

    /// Renders the button that starts and stops the recording of a part, and its status.
    pub fn controls(&self, t: T, part: Part) -> Html {
        let active = self.active() == Some(part);
        let (action, label) = match part {
            _ if active => ("stop-recording", msg::EXERCISE_RECORD_STOP),
            Part::Setup => ("record-setup", msg::EXERCISE_RECORD_SETUP),
            Part::Solution(_) => ("record-solution", msg::EXERCISE_RECORD_SOLUTION),
            Part::Actions(_) => ("record-actions", msg::EXERCISE_RECORD_ACTIONS),
            Part::Steps(_) => ("record-steps", msg::EXERCISE_RECORD_STEPS),
        };
        let status = match self.editor.recorder {
            _ if active && self.running => t.s(msg::EXERCISE_RECORDING).into(),
            _ if active => t.s(msg::EXERCISE_RECORD_STARTING).into(),
            RecorderState::Incomplete(of, n)
                if of == part || matches!((of, part), (Part::Steps(_), Part::Steps(_))) =>
            {
                say!(t, msg::EXERCISE_RECORD_SKIPPED, n)
            }
            _ => String::new(),
        };
        let onclick = if active { self.stop.clone() } else { Some(self.ui.on(EditorIntent::Record(part))) };
        let disabled = self.stop.is_none() || !active && self.active().is_some();
        html! {
            <>
                <button
                    class={classes!("button", "small", active.then_some("primary"))}
                    data-do={action}
                    {disabled}
                    onclick={onclick.map(|callback| callback.reform(|_| ()))}
                >
                    { t.s(label) }
                </button>
                <span
                    class="record-status"
                    role="status"
                    data-recording={(active && self.running).then_some("")}
                >
                    { status }
                </span>
            </>
        }
    }
}
