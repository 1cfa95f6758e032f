//! Where the transport can move: by write in Changes, by message in Raft, and elsewhere through the followed request.

pub mod primary;

use protocol::ViewKind;
use protocol::explanation::changes::Cursor;
use protocol::query::Steps;
use trace::{Phase, Stage};

use crate::session::Session;
use crate::view::View;

/// Returns the position that the transport moves, if Changes is shown and has a write.
pub fn write_cursor(view: &View) -> Option<Cursor> {
    Some(view.changes.cursor).filter(|cursor| view.view_kind == ViewKind::Changes && cursor.count > 0)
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
    view.raft.message_stops.range(..event).next_back().copied().filter(|_| at_message(session))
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
