//! Where the transport can move: by write in Changes, by message in Raft, and elsewhere through the followed request.

pub mod primary;
pub mod status;

use protocol::ViewKind;
use protocol::explanation::changes::Cursor;
use protocol::query::Steps;
use trace::{Phase, Stage};

use crate::session::Session;
use crate::stepper::Position;
use crate::view::View;

/// Reports whether Back, Play and Next are shown: in the views that they move through, and elsewhere while something is
/// being stepped, held or rewound.
pub fn has_steps(session: &Session, view: &View) -> bool {
    let steps = &session.path.steps;
    let (has_moved, is_midway) = match view.stepper.position(&session.path) {
        Position::Move(step @ 1.., stride) => {
            (true, steps.landing(step, stride).is_some_and(|at| at + 1 < steps.passed.len()))
        }
        _ => (false, false),
    };
    let in_request = session.trace().is_some() && (!steps.finished || has_moved);
    matches!(view.view_kind, ViewKind::Overview | ViewKind::Changes | ViewKind::Raft)
        || !session.in_real_time() && (in_request || session.pending_command().is_some())
        || is_midway
        || session.held().is_some()
        || session.is_rewound()
        || view.stepper.playing
        || view.raft_scenario().is_some()
}

/// Returns the position that the transport moves, if Changes is shown and has a write.
pub fn write_cursor(view: &View) -> Option<Cursor> {
    Some(view.cluster.changes.cursor).filter(|cursor| view.view_kind == ViewKind::Changes && cursor.count > 0)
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
        previous_step(session, view).is_some()
    }
}

/// Returns the step that Back moves to.
pub fn previous_step(session: &Session, view: &View) -> Option<usize> {
    session.path.steps.previous(view.stepper.cursor(&session.path).step?, view.stepper.stride)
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
                Session { progress, path: crate::Ptr::new(path(&GET[..4], next)), ..Session::default() };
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
