//! Keep conditions: what must stay true during a step, as the page displays it.

use super::{Line, TimelinePosition};
use crate::Input;
use serde::{Deserialize, Serialize};

/// A condition without which the step cannot be completed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Keep {
    /// The condition, as a statement.
    pub text: Line,
    pub status: KeepStatus,
}

/// The latest judgement of a keep condition. A repair makes it hold again.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum KeepStatus {
    Holds,
    /// Its data cannot be read now.
    Unknown,
    Broken(Loss),
}

/// How a keep condition was broken.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Loss {
    /// What was lost; may be empty.
    pub what: Line,
    /// The last command or control that changed the cluster before that. One control can send several inputs. Empty if
    /// it happened in an earlier step, or by itself.
    pub inputs: Vec<Input>,
    /// The position to go back to: before `inputs`, or else at the start of the step in which it happened.
    pub before: TimelinePosition,
}
