//! Decides which request is followed, and drives Play.

use gloo::timers::callback::Timeout;
use protocol::Run;
use protocol::query::{Pipeline, Stride};
use trace::Stage;
use yew::prelude::*;

use crate::actions::{apply, changes, step};
use crate::host;
use crate::query::{self, use_query};
use crate::state::components::api_server;
use crate::state::frame::transport;
use crate::state::session::{Session, SessionAction};
use crate::state::stepper::{Position, StepperAction};
use crate::state::view::{View, ViewAction};
use crate::terminals;
use crate::ui::Ui;

/// A command's request is followed once no other has replaced it for this long, in ms.
const SETTLE: u32 = 100;
/// How long Play shows a phase, and a stage or a message, in ms.
const PLAY_PHASE: u32 = 3000;
const PLAY_STAGE: u32 = 1500;

const READ_STAGES: [Stage; 7] = [
    Stage::Route,
    Stage::CacheWait,
    Stage::CacheRead,
    Stage::ReadIndex,
    Stage::Range,
    Stage::Decrypt,
    Stage::Deserialize,
];

/// The programs whose commands "Step commands" pauses.
const CLIENTS: [&str; 3] = ["kubectl", "etcdctl", "curl"];

/// Follows typed commands and breakpoints, and steps while Play is on.
#[hook]
pub fn use_following(ui: &Ui, session: &UseReducerHandle<Session>, view: &UseReducerHandle<View>) {
    use_typed_commands(ui, session, view);
    use_breakpoints(ui, session);
    use_request_server(ui, session, view);
    use_step_commands(ui, session, view);
    use_play(ui, session, view);
}

/// Follows the request of each typed command, unless another request is being stepped or held, or the command only
/// prepares an example.
#[hook]
fn use_typed_commands(ui: &Ui, session: &UseReducerHandle<Session>, view: &UseReducerHandle<View>) {
    let in_progress = session.trace().is_some() && !session.path.steps.finished;
    let occupied = session.stepping()
        || session.is_rewound()
        || view.overview.example.is_some()
        || session.following.linked.is_some_and(|focus| focus.request.is_some())
        || session.at_breakpoint()
        || in_progress && (session.paused() || session.held().is_some());
    // A lesson step that names a write's phase or stage is about the last write, whatever has been read since.
    let about_write = session.lesson.is_some()
        && match view.stepper.preselected() {
            Some(Position::Stage(stage)) => !READ_STAGES.contains(&stage),
            Some(Position::Phase(phase)) => Pipeline::Read.position(phase).is_none(),
            _ => false,
        };
    let requests = use_query(about_write.then(query::user_requests)).found().unwrap_or_default();
    let last_write = requests.iter().find(|r| r.write && r.client.is_user()).map(|r| r.trace);
    let wanted = if about_write { last_write } else { session.now.typed };
    let handled = use_mut_ref(|| None);
    let (ui, shown, stepping) = (ui.clone(), session.following.trace, session.stepping());
    use_effect_with(
        (session.cluster_number, wanted, occupied, stepping),
        move |&(cluster, wanted, occupied, stepping)| {
            let request = Some((cluster, wanted));
            if wanted == shown || occupied && !stepping {
                handled.replace(request);
            }
            let new = wanted.filter(|_| !occupied && *handled.borrow() != request);
            let timer = new.map(|trace| {
                host::timeout(SETTLE, move || {
                    handled.replace(request);
                    step::follow(&ui, trace);
                })
            });
            move || drop(timer)
        },
    );
}

/// Shows the stage at which a breakpoint has paused the cluster, whichever step was selected before.
#[hook]
fn use_breakpoints(ui: &Ui, session: &UseReducerHandle<Session>) {
    let (ui, trace) = (ui.clone(), session.now.trace);
    use_effect_with(session.at_breakpoint().then_some(session.progress.event), move |hit| {
        if let Some(trace) = hit.and(trace) {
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
fn use_request_server(ui: &Ui, session: &UseReducerHandle<Session>, view: &UseReducerHandle<View>) {
    let dispatcher = ui.view.clone();
    use_effect_with(api_server::correction(session, view), move |index| {
        if let Some(index) = *index {
            dispatcher.dispatch(ViewAction::ApiServer(index));
        }
    });
}

/// Pauses at the start of each typed command while "Step commands" is on.
#[hook]
fn use_step_commands(ui: &Ui, session: &UseReducerHandle<Session>, view: &UseReducerHandle<View>) {
    let options = view.stepper.step_commands.then_some((view.stepper.stride, !session.paused()));
    use_effect_with((ui.clone(), options), |(ui, options)| {
        let (ui, options) = (ui.clone(), *options);
        terminals::before_command(move |(term, line): (u32, String)| {
            let (stride, running) = options.filter(|_| CLIENTS.iter().any(|client| line.contains(client)))?;
            Some(apply::pause_for_command(&ui, term, stride, running))
        });
    });
    let (ui, speed) = (ui.clone(), view.speed);
    use_effect_with(apply::sent_request(session), move |sent| {
        if let Some(sent) = sent {
            ui.session.dispatch(SessionAction::Await(None));
            if !sent {
                host::run(Run::Go { speed });
            }
        }
    });
}

/// Presses Next at reading speed, and stops at the end of the request or at its failure.
#[hook]
fn use_play(ui: &Ui, session: &UseReducerHandle<Session>, view: &UseReducerHandle<View>) {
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
