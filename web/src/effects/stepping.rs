//! Drives "Step commands" and Play.

use gloo::timers::callback::Timeout;
use protocol::query::Stride;
use yew::prelude::*;

use crate::actions::{changes, step};
use crate::state::frame::transport;
use crate::state::session::Session;
use crate::state::stepper::StepperAction;
use crate::state::view::View;
use crate::store::Handle;
use crate::terminals;
use crate::ui::Ui;

/// How long Play shows a phase, and a stage or a message, in ms.
const PLAY_PHASE: u32 = 3000;
const PLAY_STAGE: u32 = 1500;

/// Pauses at the start of each typed command while "Step commands" is on.
#[hook]
pub fn use_step_commands(view: &View) {
    use_effect_with(view.stepper.step_commands.then_some(view.stepper.stride), |stride| {
        terminals::step_commands(*stride);
    });
}

/// Presses Next at reading speed, and stops at the end of the request or at its failure.
#[hook]
pub fn use_play(ui: &Ui, session: &Handle<Session>, view: &Handle<View>) {
    let (steps, at) = (&session.path.steps, view.stepper.cursor(&session.path).step);
    let at_end = steps.finished && at == steps.passed.len().checked_sub(1);
    // In the Raft view, Play steps by message and has no end.
    let message = transport::steps_by_message(session, view)
        .then_some(session.paused().then_some(session.progress.event));
    let done = message.is_none() && (at_end || at.is_none()) || session.held().is_some();
    let write = transport::write_cursor(view);
    // After the last write, Play waits for one interval: the selection may be on its way to the first.
    let done = done && write.is_none();
    let state =
        (view.stepper.playing, session.stepping(), (at, message, write.map(|write| write.selected)), done);
    let latest = use_mut_ref(|| None);
    latest.replace(Some((session.clone(), view.clone())));
    let (ui, stride) = (ui.clone(), view.stepper.stride);
    use_effect_with(state, move |&(playing, stepping, _, done)| {
        if playing && done && !stepping {
            ui.stepper(StepperAction::Play(false));
        }
        let delay = if stride == Stride::Phase && message.is_none() { PLAY_PHASE } else { PLAY_STAGE };
        let timer = (playing && !done && !stepping).then(|| {
            // Playback continues by itself, so it is not pending work.
            Timeout::new(delay, move || {
                let Some((session, view)) = latest.borrow().clone() else { return };
                if let Some(cursor) = transport::write_cursor(&view) {
                    ui.stepper(StepperAction::Play(cursor.next.is_some()));
                    return changes::select(&ui, cursor.next);
                }
                let steps = &session.path.steps;
                let next = view.stepper.next_step(&session.path).unwrap_or(0);
                let move_to = steps.landing(next, stride).map(|last| next..=last);
                if message.is_none()
                    && move_to.zip(steps.failure).is_some_and(|(all, step)| all.contains(&step))
                {
                    ui.stepper(StepperAction::Play(false));
                }
                step::next(&ui, &session, &view);
            })
        });
        move || drop(timer)
    });
}
