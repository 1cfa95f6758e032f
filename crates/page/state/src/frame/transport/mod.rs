//! Where the transport can move: by write in Changes, by message in Raft, and elsewhere through the followed request.

pub mod position;
pub mod primary;

use protocol::explanation::changes::Cursor;
use protocol::explanation::command::{CommandStatus, ObjectRow, RowKind, RowResult};
use protocol::query::{Steps, Stride};
use protocol::{TermId, TraceId, ViewKind};
use trace::{Phase, Stage};

use crate::following::is_start_screen;
use crate::session::Session;
use crate::stepper::{Screen, StepperPosition};
use crate::view::View;

/// The selectable speeds of virtual time, in thousandths of real time, with their labels.
pub const SPEEDS: [(u32, &str); 6] =
    [(10, "×0.01"), (100, "×0.1"), (1_000, "×1"), (10_000, "×10"), (100_000, "×100"), (1_000_000, "×1000")];

/// How long Play shows a phase, and a stage or a message, in ms.
const PLAY_PHASE: u32 = 3000;
const PLAY_STAGE: u32 = 1500;

/// Reports whether the last step of a finished request is shown.
pub fn is_at_end(session: &Session, view: &View) -> bool {
    let steps = &session.path.steps;
    steps.finished && view.stepper.cursor(&session.path).step == steps.passed.len().checked_sub(1)
}

/// Returns for how many ms Play shows the present position, with a value that identifies that position. Returns `None`
/// if there is no next one.
pub fn playback(session: &Session, view: &View) -> Option<(u32, impl PartialEq + use<>)> {
    let step = view.stepper.cursor(&session.path).step;
    // In the Raft view, Play steps by message and has no end.
    let message =
        steps_by_message(session, view).then_some(session.paused().then_some(session.progress.event));
    let has_next =
        (message.is_some() || step.is_some() && !is_at_end(session, view)) && session.held().is_none();
    // After the last write, Play waits for one interval: the selection may be on its way to the first.
    let write = write_cursor(view).map(|cursor| cursor.selected);
    let delay =
        if view.stepper.stride == Stride::Phase && message.is_none() { PLAY_PHASE } else { PLAY_STAGE };
    (has_next || write.is_some()).then_some((delay, (step, message, write)))
}

/// Reports whether Back, Play and Next are shown: in the views that they move through, and elsewhere while something is
/// being stepped, held or rewound.
pub fn has_steps(session: &Session, view: &View) -> bool {
    let steps = &session.path.steps;
    let (has_moved, is_midway) = match view.stepper.position(&session.path) {
        StepperPosition::Move(step @ 1.., stride) => {
            (true, steps.landing(step, stride).is_some_and(|at| at + 1 < steps.passed.len()))
        }
        _ => (false, false),
    };
    let in_request = session.trace().is_some() && (!steps.finished || has_moved);
    matches!(view.view_kind, ViewKind::Overview | ViewKind::Changes | ViewKind::Raft)
        && !start_screen_has_primary(session, view)
        || !session.in_real_time() && (in_request || session.pending_command().is_some())
        || is_midway
        || session.held().is_some()
        || session.is_rewound()
        || view.stepper.playing
        || view.raft_scenario().is_some()
}

/// Reports whether the primary button is on the start screen, where there is nothing to step through yet.
pub fn start_screen_has_primary(session: &Session, view: &View) -> bool {
    use primary::Primary::{self, Apply, Loading, NoApiServer};
    let has_buttons = is_start_screen(session, view) && session.relay.is_none() && !view.frame.presenting;
    has_buttons && matches!(Primary::of(session, view), Apply | NoApiServer | Loading)
}

/// Returns the position that the transport moves, if Changes is shown and has a write.
pub fn write_cursor(view: &View) -> Option<Cursor> {
    Some(view.cluster.changes.cursor)
        .filter(|cursor| view.view_kind == ViewKind::Changes && cursor.selected.is_some())
}

/// Whether the Raft view is shown for a cluster that can send messages.
pub fn steps_by_message(session: &Session, view: &View) -> bool {
    let members = &session.cluster.members;
    view.view_kind == ViewKind::Raft
        && members.len() > 1
        && members.iter().any(|m| session.network().is_running(m))
}

/// Whether the cluster is paused at the moment at which a message is sent.
pub fn at_message(session: &Session) -> bool {
    !session.in_real_time()
        && session.replication.messages.last().is_some_and(|m| m.sent == session.progress.now)
}

/// Returns the event of the message that was stepped through before the current one.
pub fn previous_message(session: &Session, view: &View) -> Option<u64> {
    let event = session.target_event();
    view.cluster.raft.message_stops.range(..event).next_back().copied().filter(|_| at_message(session))
}

/// Reports whether Back has an earlier step or Raft message to move to.
pub fn can_go_back(session: &Session, view: &View) -> bool {
    if let Some(cursor) = write_cursor(view) {
        cursor.previous.is_some()
    } else if steps_by_message(session, view) {
        previous_message(session, view).is_some()
    } else {
        previous_step(session, view).is_some() || returns_to_client(session, view)
    }
}

/// Returns the step that Back moves to.
pub fn previous_step(session: &Session, view: &View) -> Option<usize> {
    let cursor = view.stepper.cursor(&session.path);
    session.path.steps.previous(cursor.step.filter(|_| cursor.screen != Screen::Client)?, view.stepper.stride)
}

/// Reports whether Back leaves the first step of a request for the command that sent it.
pub fn returns_to_client(session: &Session, view: &View) -> bool {
    let is_in_request = matches!(view.stepper.cursor(&session.path).screen, Screen::Phase(_));
    is_in_request && session.path.opening.is_some() && previous_step(session, view).is_none()
}

/// Where the user can go on with the next object of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextObject {
    /// Its request has been sent.
    Sent(TraceId),
    /// The command in this terminal is paused, and has yet to get to it.
    Pending(TermId),
}

/// Returns the object after that of the followed request, if its command has one.
pub fn next_object(session: &Session) -> Option<NextObject> {
    let (command, request) = (session.shown_command()?, &session.path.request);
    let own = command.row_of(request.trace)?;
    let later = command.rows.iter().skip_while(|row| *row != own).skip(1);
    // The read that prepares a write is no place to start.
    let is_ready = |row: &&ObjectRow| row.result != RowResult::NotSent;
    match later
        .clone()
        .filter(|row| row.kind != RowKind::Supporting)
        .filter(is_ready)
        .find_map(|row| row.main)
    {
        Some(trace) => Some(NextObject::Sent(trace)),
        None => {
            let is_paused = command.mark == CommandStatus::Running && session.paused();
            request
                .terminal
                .filter(|_| is_paused && later.clone().any(|row| !is_ready(&row)))
                .map(NextObject::Pending)
        }
    }
}

/// Returns the next stage if holding the request there blocks no other. Raft and the watch cache serve all requests.
pub fn next_holdable(steps: &Steps) -> Option<Stage> {
    let shared = |(stage, phase): &(Stage, Phase)| {
        matches!(phase, Phase::Store | Phase::Notify)
            || matches!(stage, Stage::Append | Stage::Quorum | Stage::Commit)
    };
    steps.next.filter(|next| !shared(next)).map(|(stage, _)| stage)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixtures::{GET, path};
    use protocol::Mode;

    #[test]
    fn storage_has_steps_only_while_a_request_is_paused() {
        let shown = |view_kind, mode, next| {
            let progress = protocol::RunProgress { mode, ..Default::default() };
            let session =
                Session { progress, path: crate::ptr::Ptr::new(path(&GET[..4], next)), ..Session::default() };
            has_steps(&session, &View { view_kind, ..View::new("", "") })
        };
        let (running, next) = (Mode::RealTime { speed: 1000 }, Some(GET[4]));
        assert!(shown(ViewKind::Overview, running, None) && shown(ViewKind::Storage, Mode::Paused, next));
        assert!(!shown(ViewKind::Storage, running, next) && !shown(ViewKind::Storage, Mode::Paused, None));
    }

    #[test]
    fn shared_stages_cannot_be_held() {
        let holdable =
            |stage, phase| next_holdable(&Steps { next: Some((stage, phase)), ..Steps::default() });
        assert_eq!(holdable(Stage::Propose, Phase::Replicate), Some(Stage::Propose));
        assert_eq!(holdable(Stage::Decrypt, Phase::Decrypt), Some(Stage::Decrypt));
        assert_eq!(holdable(Stage::Decrypt, Phase::Notify), None);
        assert_eq!(holdable(Stage::Quorum, Phase::Replicate), None);
    }
}
