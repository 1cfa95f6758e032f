//! The state of the Raft view.

pub mod consequences;
pub mod faults;
pub mod guarantees;
pub mod layout;
pub mod logs;
pub mod messages;
pub mod sequence;

use std::collections::BTreeSet;

use protocol::lesson::RaftTab;

/// What is selected in the Raft view, and how far the user has stepped there.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RaftState {
    /// The open tab.
    pub tab: RaftTab,
    /// The name of the selected member.
    pub member: Option<String>,
    /// The ID of the selected message.
    pub message: Option<u64>,
    /// The sequence diagram includes heartbeats.
    pub heartbeats: bool,
    /// The events at which stepping by Raft message has stopped.
    pub message_stops: BTreeSet<u64>,
}

/// A change to the [`RaftState`].
pub enum RaftAction {
    /// Selects a tab.
    Tab(RaftTab),
    /// Selects a member by name.
    Member(String),
    /// Selects a message by ID.
    Message(u64),
    /// Shows or hides heartbeats.
    ToggleHeartbeats,
    /// Records a stop, or with `None` starts a new series of them.
    MessageStop(Option<u64>),
}

impl RaftState {
    /// Applies an action.
    pub fn apply(&mut self, action: RaftAction) {
        match action {
            RaftAction::Tab(tab) => self.tab = tab,
            RaftAction::Member(name) => self.member = Some(name),
            RaftAction::Message(id) => self.message = Some(id),
            RaftAction::ToggleHeartbeats => self.heartbeats = !self.heartbeats,
            RaftAction::MessageStop(Some(event)) => _ = self.message_stops.insert(event),
            RaftAction::MessageStop(None) => self.message_stops.clear(),
        }
    }
}
