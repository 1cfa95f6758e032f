//! Records the set-up, a step's actions or solution, or whole steps in the preview, and writes them into the draft.

use yew::prelude::*;

use super::fields::{Form, focus};
use super::preview::{Cluster, Preview};
use crate::host::recorder;
use crate::state::teach::edits::{self, Part};
use crate::state::view::ViewAction;
use crate::ui::Ui;
use i18n::{T, msg, say};

#[derive(Clone, Copy, PartialEq)]
enum State {
    Idle,
    Recording(Part),
    /// The recording has ended without this many inputs.
    Incomplete(Part, usize),
}

/// The state and controls of a recording; see [`use_recorder`].
pub struct Recorder {
    state: State,
    /// The preview has restarted, so inputs are recorded.
    running: bool,
    /// The draft is valid, which starting and stopping require.
    enabled: bool,
    start: Callback<Part>,
    stop: Callback<Part>,
}

/// `form` is that of the draft with this `key`, if the draft is valid. Steps are recorded in the views, until the
/// editor is `visible` again.
#[hook]
pub fn use_recorder(
    ui: &Ui,
    cluster: &Cluster,
    preview: &Preview,
    form: Option<Form>,
    key: &str,
    visible: bool,
) -> Recorder {
    let state = use_state_eq(|| State::Idle);
    // A recording ends with its draft or with the preview.
    use_effect_with((key.to_owned(), preview.left), {
        let state = state.setter();
        move |_| state.set(State::Idle)
    });
    // A restart undoes the moves so far.
    use_effect_with((matches!(*state, State::Recording(_)), cluster.number), |(recording, _)| {
        if *recording { recorder::start() } else { drop(recorder::stop()) }
    });
    let (view, records_steps) = (ui.view.clone(), matches!(*state, State::Recording(Part::Steps(_))));
    use_effect_with(matches!(*state, State::Recording(_)) && preview.running, move |started| {
        view.dispatch(ViewAction::Recording(*started));
        if *started {
            if records_steps {
                view.dispatch(ViewAction::RecordSteps);
            }
            focus("[data-term='1'] textarea".into());
        }
    });
    let start = {
        let (state, restart) = (state.setter(), preview.restart.clone());
        Callback::from(move |part: Part| {
            restart.emit(part.start());
            state.set(State::Recording(part));
        })
    };
    let enabled = form.is_some();
    let (setter, restart) = (state.setter(), preview.restart.clone());
    let stop = Callback::from(move |part: Part| {
        let (recording, Some(form)) = (recorder::stop(), &form) else { return };
        let (mut draft, skipped) = (form.draft(), recording.skipped);
        edits::record(&mut draft, form.t, part, &recording);
        draft.text.into_iter().for_each(|text| form.edit.emit(text));
        // The preview now offers the actions or steps, which need the cluster as it was before them.
        match part {
            Part::Actions(_) => restart.emit(part.start()),
            Part::Steps(_) => restart.emit((0, false)),
            Part::Setup | Part::Solution(_) => {}
        }
        setter.set(if skipped > 0 { State::Incomplete(part, skipped) } else { State::Idle });
    });
    let (current, finish) = (*state, stop.clone());
    use_effect_with(visible, move |visible| match current {
        State::Recording(part @ Part::Steps(_)) if *visible => finish.emit(part),
        _ => {}
    });
    Recorder { state: *state, running: preview.running, enabled, start, stop }
}

impl Recorder {
    /// Returns the part being recorded.
    pub fn active(&self) -> Option<Part> {
        if let State::Recording(part) = self.state { Some(part) } else { None }
    }

    /// Renders the button that starts and stops the recording of a part, and its status.
    pub fn controls(&self, t: T, part: Part) -> Html {
        let active = self.active() == Some(part);
        let (action, label, callback) = match part {
            _ if active => ("stop-recording", msg::EXERCISE_RECORD_STOP, &self.stop),
            Part::Setup => ("record-setup", msg::EXERCISE_RECORD_SETUP, &self.start),
            Part::Solution(_) => ("record-solution", msg::EXERCISE_RECORD_SOLUTION, &self.start),
            Part::Actions(_) => ("record-actions", msg::EXERCISE_RECORD_ACTIONS, &self.start),
            Part::Steps(_) => ("record-steps", msg::EXERCISE_RECORD_STEPS, &self.start),
        };
        let status = match self.state {
            _ if active && self.running => t.s(msg::EXERCISE_RECORDING).into(),
            _ if active => t.s(msg::EXERCISE_RECORD_STARTING).into(),
            State::Incomplete(of, n)
                if of == part || matches!((of, part), (Part::Steps(_), Part::Steps(_))) =>
            {
                say!(t, msg::EXERCISE_RECORD_SKIPPED, n)
            }
            _ => String::new(),
        };
        let disabled = !self.enabled || !active && self.active().is_some();
        html! {
            <>
                <button
                    class={classes!("button", "small", active.then_some("primary"))}
                    data-do={action}
                    {disabled}
                    onclick={callback.reform(move |_| part)}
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
