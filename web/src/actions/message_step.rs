//! Steps through the cluster by Raft message, which is what Back, Play and Next do in the Raft view.

use protocol::Run;

use super::step;
use crate::host;
use crate::state::frame::transport;
use crate::state::session::Session;
use crate::state::view::{View, ViewAction};
use crate::state::views::raft::RaftAction;
use crate::ui::Ui;

/// Runs until a member sends a message.
pub fn next(ui: &Ui, session: &Session) {
    ui.view.dispatch(ViewAction::Raft(RaftAction::MessageStop(
        transport::at_message(session).then_some(session.progress.event),
    )));
    host::run(Run::StepMessage);
}

/// Rewinds to the previous message.
pub fn back(ui: &Ui, session: &Session, view: &View) {
    if let Some(event) = transport::previous_message(session, view) {
        ui.view.dispatch(ViewAction::Raft(RaftAction::MessageStop(Some(session.progress.event))));
        step::to(ui, event);
    }
}
