//! What is selected in Changes.

pub mod arrow;
pub mod diagram;

use protocol::explanation::changes::{Cursor, Fold, Scope, Selection};

/// The selection, and what the transport needs of its result.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChangesSelection {
    /// What the view asks the engine for.
    pub selection: Selection,
    /// The position of the selected write in the latest result.
    pub cursor: Cursor,
    /// [`latest`](protocol::explanation::changes::Changes::latest) in that result; `None` after a link from elsewhere.
    latest: Option<u64>,
    /// The scope of that result.
    shown: Option<Scope>,
}

/// A change to the [`ChangesSelection`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangesAction {
    /// Shows a scope from its default write.
    Scope(Scope),
    /// Selects a write, in the scope that is shown if that has it.
    Select(u64),
    /// Selects a write in the scope of its own command, for a link from another view.
    Reveal(u64),
    /// Shows the writes of a fold one by one, or folds them again.
    Toggle(Fold),
    /// A result has arrived.
    Loaded {
        /// Its position.
        cursor: Cursor,
        /// Its newest command that wrote or tried to.
        latest: Option<u64>,
        /// Its scope.
        scope: Option<Scope>,
    },
}

impl ChangesSelection {
    /// Reports whether the view has yet to send [`ChangesAction::Loaded`], even if its result has not changed.
    pub fn awaits_result(&self) -> bool {
        self.latest.is_none()
    }

    /// Reports whether the view shows the writes of a command other than the one with this ID.
    pub fn shows_another_command(&self, id: u64) -> bool {
        matches!(self.shown, Some(Scope::Command(shown)) if shown != id)
    }

    /// Applies an action.
    pub fn apply(&mut self, action: ChangesAction) {
        let selection = &mut self.selection;
        match action {
            ChangesAction::Scope(scope) => {
                (selection.scope, selection.write, self.latest) = (Some(scope), None, None)
            }
            ChangesAction::Select(id) => (selection.scope, selection.write) = (self.shown, Some(id)),
            ChangesAction::Reveal(id) => {
                (selection.scope, selection.write, self.latest) = (None, Some(id), None)
            }
            ChangesAction::Toggle(fold) => match selection.unfolded.iter().position(|open| *open == fold) {
                Some(at) => _ = selection.unfolded.remove(at),
                None => selection.unfolded.push(fold),
            },
            ChangesAction::Loaded { cursor, latest, scope } => {
                // A new command takes the place of an earlier one.
                let is_new = self.latest.is_some() && latest > self.latest;
                if is_new && selection.scope != Some(Scope::Everything) {
                    (selection.scope, selection.write) = (None, None);
                }
                (self.cursor, self.latest, self.shown) = (cursor, latest, scope);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn loaded(latest: u64, scope: Scope) -> ChangesAction {
        ChangesAction::Loaded { cursor: Cursor::default(), latest: Some(latest), scope: Some(scope) }
    }

    fn after(actions: &[ChangesAction]) -> (Option<Scope>, Option<u64>) {
        let mut state = ChangesSelection::default();
        actions.iter().for_each(|action| state.apply(*action));
        (state.selection.scope, state.selection.write)
    }

    #[test]
    fn a_new_command_replaces_the_selection_except_in_everything() {
        let select = |scope| [loaded(1, scope), ChangesAction::Select(7), loaded(2, scope)];
        assert_eq!(after(&select(Scope::Command(1))[..2]), (Some(Scope::Command(1)), Some(7)));
        assert_eq!(after(&select(Scope::Command(1))), (None, None));
        assert_eq!(after(&select(Scope::Everything)), (Some(Scope::Everything), Some(7)));
    }

    #[test]
    fn a_link_to_an_earlier_write_survives_commands_that_ran_in_between() {
        let scope = Scope::Command(1);
        assert_eq!(after(&[loaded(1, scope), ChangesAction::Reveal(7), loaded(2, scope)]), (None, Some(7)));
    }
}
