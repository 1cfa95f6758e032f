//! Follows the request that [`following`] decides on, and drives Play.

use gloo::timers::callback::Timeout;
use protocol::Run;
use protocol::query::Stride;
use yew::prelude::*;

use crate::actions::{changes, step};
use crate::host;
use crate::state::components::api_server;
use crate::state::following::{self, Awaited, Candidate, Decision};
use crate::state::frame::transport;
use crate::state::session::{Session, SessionAction};
use crate::state::stepper::{Position, StepperAction};
use crate::state::view::{View, ViewAction};
use crate::store::Handle;
use crate::terminals;
use crate::ui::Ui;

/// How long Play shows a phase, and a stage or a message, in ms.
const PLAY_PHASE: u32 = 3000;
const PLAY_STAGE: u32 = 1500;

/// Follows typed commands and breakpoints, and steps while Play is on.
#[hook]
pub fn use_following(ui: &Ui, session: &Handle<Session>, view: &Handle<View>) {
    use_typed_commands(ui, session, view);
    use_breakpoints(ui, session);
    use_request_server(ui, session, view);
    use_step_commands(ui, session, view);
    use_play(ui, session, view);
}

/// Performs the [`Decision`] about the request of each typed command.
#[hook]
fn use_typed_commands(ui: &Ui, session: &Handle<Session>, view: &Handle<View>) {
    let handled = use_mut_ref(|| None);
    let (ui, shown) = (ui.clone(), session.following.trace);
    use_effect_with(Candidate::of(session, view), move |&candidate| {
        let decision = candidate.decide(shown, *handled.borrow());
        if decision != Decision::Wait {
            handled.replace(Some(candidate));
        }
        if let Decision::Follow(trace) = decision {
            step::follow(&ui, trace);
        }
    });
}

/// Shows the stage at which a breakpoint has paused the cluster, whichever step was selected before.
#[hook]
fn use_breakpoints(ui: &Ui, session: &Handle<Session>) {
    let (ui, trace) = (ui.clone(), following::breakpoint(session));
    use_effect_with(session.at_breakpoint().then_some(session.progress.event), move |_| {
        if let Some(trace) = trace {
            // A command to follow an earlier request may still be on its way to the engine.
            step::follow(&ui, trace);
            ui.stepper(StepperAction::Go(None, Position::Latest));
            ui.stepper(StepperAction::ShowStages(true));
            ui.stepper(StepperAction::Play(false));
        }
    });
}

/// Keeps the API server of the request on screen selected.
#[hook]
fn use_request_server(ui: &Ui, session: &Handle<Session>, view: &Handle<View>) {
    let dispatcher = ui.view.clone();
    use_effect_with(api_server::correction(session, view), move |index| {
        if let Some(index) = *index {
            dispatcher.dispatch(ViewAction::ApiServer(index));
        }
    });
}

/// Pauses at the start of each typed command while "Step commands" is on.
#[hook]
fn use_step_commands(ui: &Ui, session: &Handle<Session>, view: &Handle<View>) {
    use_effect_with(view.stepper.step_commands.then_some(view.stepper.stride), |stride| {
        terminals::step_commands(*stride);
    });
    // After a rewind, it is that of an earlier command.
    let (dispatcher, is_new) =
        (ui.view.clone(), session.now.stepped == session.now.trace && !session.is_rewound());
    use_effect_with(session.now.stepped, move |stepped| {
        if stepped.is_some() && is_new {
            dispatcher.dispatch(ViewAction::FollowNew);
        }
    });
    let (ui, speed) = (ui.clone(), view.speed);
    use_effect_with(following::awaited(session), move |awaited| {
        if let Some(awaited) = *awaited {
            ui.session.dispatch(SessionAction::Await(None));
            if awaited == Awaited::NoRequest {
                host::run(Run::Go { speed });
            }
        }
    });
}

/// Presses Next at reading speed, and stops at the end of the request or at its failure.
#[hook]
fn use_play(ui: &Ui, session: &Handle<Session>, view: &Handle<View>) {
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
        (view.stepper.playing, session.stepping(), (at, message, write.map(|write| write.number)), done);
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
