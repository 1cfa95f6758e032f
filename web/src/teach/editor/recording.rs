//! Records the set-up, or a step's actions or solution, in the preview, and writes them into the draft.

use yew::prelude::*;

use super::fields::focus;
use super::preview::{Cluster, Preview};
use crate::host::exercise::Exercise;
use crate::host::recorder;
use i18n::{T, msg, say};

/// A list of moves or actions in an exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Setup,
    /// The solution of the step with this index.
    Solution(usize),
    /// The actions of the step with this index.
    Actions(usize),
}

impl Part {
    /// Returns the list's path in the exercise.
    pub fn path(self) -> String {
        match self {
            Part::Setup => "setup".into(),
            Part::Solution(step) => format!("solution.{step}"),
            Part::Actions(step) => format!("steps.{step}.actions"),
        }
    }
}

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

/// `exercise` is the draft with this `key`, if it is valid.
#[hook]
pub fn use_recorder(
    t: T,
    cluster: &Cluster,
    preview: &Preview,
    exercise: Option<Exercise>,
    key: &str,
    edit: &Callback<String>,
) -> Recorder {
    let state = use_state_eq(|| State::Idle);
    // A recording ends with its draft or with the preview.
    use_effect_with((key.to_owned(), preview.left), {
        let state = state.setter();
        move |_| state.set(State::Idle)
    });
    // A restart or a rewind undoes the moves so far.
    use_effect_with((matches!(*state, State::Recording(_)), cluster.epoch), |(recording, _)| {
        if *recording { recorder::start() } else { drop(recorder::stop()) }
    });
    use_effect_with(matches!(*state, State::Recording(_)) && preview.running, |started| {
        if *started {
            focus("[data-term='1'] textarea".into());
        }
    });
    let start = {
        let (state, restart) = (state.setter(), preview.restart.clone());
        Callback::from(move |part| {
            restart.emit(if let Part::Solution(step) | Part::Actions(step) = part { step } else { 0 });
            state.set(State::Recording(part));
        })
    };
    let enabled = exercise.is_some();
    let (setter, edit, restart) = (state.setter(), edit.clone(), preview.restart.clone());
    let stop = Callback::from(move |part: Part| {
        let recording = recorder::stop();
        let (moves, actions, skipped) = (&recording.moves, recording.actions(t), recording.skipped);
        // The preview started after the existing set-up, but before the existing solution and actions.
        let draft = exercise.as_ref().and_then(|exercise| match part {
            Part::Actions(_) => (!actions.is_empty()).then(|| exercise.record(&part.path(), &actions, false)),
            _ => (!moves.is_empty()).then(|| exercise.record(&part.path(), moves, part == Part::Setup)),
        });
        draft.into_iter().for_each(|draft| edit.emit(draft));
        // The preview now offers the actions, which need the cluster as it was before them.
        if let Part::Actions(step) = part {
            restart.emit(step);
        }
        setter.set(if skipped > 0 { State::Incomplete(part, skipped) } else { State::Idle });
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
        };
        let status = match self.state {
            _ if active && self.running => t.s(msg::EXERCISE_RECORDING).into(),
            _ if active => t.s(msg::EXERCISE_RECORD_STARTING).into(),
            State::Incomplete(of, n) if of == part => say!(t, msg::EXERCISE_RECORD_SKIPPED, n),
            _ => String::new(),
        };
        let disabled = !self.enabled || !active && self.active().is_some();
        html! {
            <>
                <button
                    class={classes!("btn", "sm", if active { "primary" } else { "strong" })}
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
