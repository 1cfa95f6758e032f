//! The `advice` of a step: what to do after a likely slip. It is shown only while the slip's condition holds.

use crate::goal_scope::{GoalScope, Verdict};
use crate::markup::Text;
use crate::reader::Node;
use cel::Program;

/// An item of a step's `advice`.
#[derive(Clone, Debug, PartialEq)]
pub struct Advice {
    /// True after the slip, until it is repaired.
    pub when: Program,
    /// What went wrong, and the way forward.
    pub text: Text,
}

impl Advice {
    /// Parses an item. Reports a diagnostic and returns `None` if its expression is invalid.
    pub fn parse(node: &Node) -> Option<Advice> {
        node.allow_fields(&["when", "text"]);
        Some(Advice { text: node.get("text").required_text(), when: node.get("when").program()? })
    }

    /// Returns all expressions.
    pub fn programs(&self) -> impl Iterator<Item = &Program> {
        self.text.placeholders().chain([&self.when])
    }
}

/// Returns the index of the first advice whose slip has happened.
pub fn due(all: &[Advice], scope: &GoalScope) -> Option<usize> {
    all.iter().position(|advice| scope.judge(&advice.when) == Verdict::Holds)
}
