//! Steps through the cluster by Raft message, which is what Back, Play and Next do in the Raft view.

use protocol::{Run, ViewKind};

use super::step;
use crate::host;
use crate::state::session::Session;
use crate::state::view::{View, ViewAction};
use crate::state::views::raft::RaftAction;
use crate::ui::Ui;

/// Whether the Raft view is shown for a cluster that can send messages.
pub fn applies(session: &Session, view: &View) -> bool {
    let members = &session.cluster.members;
    view.view_kind == ViewKind::Raft
        && members.len() > 1
        && members.iter().any(|m| session.network().is_running(m))
}

/// Whether the cluster is paused at the moment at which a message is sent.
fn at_message(session: &Session) -> bool {
    !session.in_real_time()
        && session.replication.messages.last().is_some_and(|m| m.sent == session.progress.now)
}

/// Runs until a member sends a message.
pub fn next(ui: &Ui, session: &Session) {
    ui.view.dispatch(ViewAction::Raft(RaftAction::MessageStop(
        at_message(session).then_some(session.progress.event),
    )));
    host::run(Run::StepMessage);
}

/// Returns the event of the message that was stepped through before the current one.
pub fn previous(session: &Session, view: &View) -> Option<u64> {
    let event = session.target_event();
    view.raft.message_stops.range(..event).next_back().copied().filter(|_| at_message(session))
}

/// Rewinds to the previous message.
pub fn back(ui: &Ui, session: &Session, view: &View) {
    if let Some(event) = previous(session, view) {
        ui.view.dispatch(ViewAction::Raft(RaftAction::MessageStop(Some(session.progress.event))));
        step::to(ui, event);
    }
}
