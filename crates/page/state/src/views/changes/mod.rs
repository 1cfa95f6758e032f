//! What is selected in Changes.

pub mod arrow;
pub mod grid;
pub mod writer;

use protocol::explanation::changes::{Cursor, Focus, Scope, Selection};

/// The selection, and what the transport needs of its result.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChangesSelection {
    /// What the view asks the engine for.
    pub selection: Selection,
    /// The position of the selected write in the latest result.
    pub cursor: Cursor,
    /// The scope of that result.
    shown: Option<Scope>,
}

/// A change to the [`ChangesSelection`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangesAction {
    /// Shows a scope from its default write. `None` is the newest command that wrote or tried to.
    Scope(Option<Scope>),
    /// Selects a write, in the scope that is shown if that has it.
    Select(u64),
    /// Selects a write in the scope of its own command, and unfolds its object, for a link from another view.
    Reveal(u64),
    /// Folds or unfolds a row.
    Focus(Focus),
    /// A result has arrived.
    Loaded {
        /// Its position.
        cursor: Cursor,
        /// Its scope.
        scope: Option<Scope>,
    },
}

impl ChangesSelection {
    /// Reports whether the view shows the writes of a command other than the one with this ID.
    pub fn shows_another_command(&self, id: u64) -> bool {
        matches!(self.shown, Some(Scope::Command(shown)) if shown != id)
    }

    /// Applies an action.
    pub fn apply(&mut self, action: ChangesAction) {
        let selection = &mut self.selection;
        match action {
            ChangesAction::Scope(scope) => *selection = Selection { scope, ..Selection::default() },
            ChangesAction::Select(id) => (selection.scope, selection.write) = (self.shown, Some(id)),
            ChangesAction::Reveal(id) => {
                *selection =
                    Selection { write: Some(id), focus: Some(Focus::Reveal(id)), ..Selection::default() }
            }
            ChangesAction::Focus(focus) => selection.focus = Some(focus),
            ChangesAction::Loaded { cursor, scope } => (self.cursor, self.shown) = (cursor, scope),
        }
    }
}
