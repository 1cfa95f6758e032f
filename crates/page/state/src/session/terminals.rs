//! The commands that are running in the terminals.

use std::collections::{BTreeMap, BTreeSet};

use protocol::TermId;

/// A command such as `kubectl edit` that waits for the editor; see [`protocol::Event::Edit`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditRequest {
    /// The engine's effect that saving completes.
    pub effect: u64,
    /// The command's terminal.
    pub term: TermId,
    /// The path of the file.
    pub name: String,
    /// Its initial text.
    pub text: String,
}

/// The state of the shells. The terminals' text is not part of the page's state.
#[derive(Clone, Debug, Default)]
pub struct Terminals {
    /// Each running command, with the event at which it was entered.
    pub running: BTreeMap<TermId, (String, u64)>,
    /// A request that the editor has not opened yet.
    pub edit: Option<EditRequest>,
    /// The terminals in which a line has been entered since the last prompt.
    pub(crate) entered: BTreeSet<TermId>,
}

impl Terminals {
    /// Reports whether a terminal would run a line that is typed into it now.
    pub fn is_idle(&self, term: TermId) -> bool {
        !self.running.contains_key(&term) && !self.entered.contains(&term)
    }
}
