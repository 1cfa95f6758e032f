//! The state of Overview.

pub mod diagram;
pub mod example;
pub mod following;
pub mod motion;
pub mod stages;
pub mod token;

/// The state that only Overview has. The position in the request is the [`crate::stepper::Stepper`]'s, which the
/// transport moves in every view.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct OverviewState {
    /// The example of the start screen, until its last command is typed.
    pub example: Option<example::Progress>,
}

/// A change to the [`OverviewState`].
pub enum OverviewAction {
    /// Starts, advances or ends an example.
    Example(Option<example::Progress>),
}

impl OverviewState {
    /// Applies an action.
    pub fn apply(&mut self, action: OverviewAction) {
        match action {
            OverviewAction::Example(progress) => self.example = progress,
        }
    }
}
