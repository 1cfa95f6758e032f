//! The `advice` of a step: what to do after a likely slip. It is shown only while the slip's condition holds.

use crate::goal::expression::Advice;
use crate::goal::scope::{GoalScope, Verdict};

/// Returns the index of the first advice whose slip has happened.
pub fn due(all: &[Advice], scope: &GoalScope) -> Option<usize> {
    all.iter().position(|advice| scope.judge(&advice.when) == Verdict::Holds)
}
