//! The state of the Raft view.

pub mod consequences;
pub mod faults;
pub mod guarantees;
pub mod layout;
pub mod logs;
pub mod sequence;

use std::collections::BTreeSet;

use protocol::lesson::RaftTab;
use protocol::query::raft::Message;

/// What the detail is about.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Selected {
    /// The user's write.
    #[default]
    Write,
    /// The member with this name.
    Member(String),
    /// The copies of a message. They are kept here, so that they can be read after newer ones have replaced them.
    Message(Vec<Message>),
    /// The message that stepping has stopped at.
    Step,
    /// The messages that are held.
    Held,
}

/// What is selected in the Raft view, and how far the user has stepped there.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RaftState {
    /// The rows, or the tool that is open in their place.
    pub tab: RaftTab,
    /// What the detail is about.
    pub selected: Selected,
    /// The sequence diagram includes heartbeats.
    pub heartbeats: bool,
    /// Whether the user has stepped by message.
    pub has_stepped: bool,
    /// The events at which stepping by Raft message has stopped.
    pub message_stops: BTreeSet<u64>,
}

/// A change to the [`RaftState`].
#[derive(Clone)]
pub enum RaftAction {
    /// Selects a tab.
    Tab(RaftTab),
    /// Selects something for the detail.
    Select(Selected),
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
            RaftAction::Select(selected) => self.selected = selected,
            RaftAction::ToggleHeartbeats => self.heartbeats = !self.heartbeats,
            RaftAction::MessageStop(stop) => {
                match stop {
                    Some(event) => _ = self.message_stops.insert(event),
                    None => self.message_stops.clear(),
                }
                (self.selected, self.has_stepped) = (Selected::Step, true);
            }
        }
    }
}
