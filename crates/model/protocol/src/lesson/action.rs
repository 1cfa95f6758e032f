//! The actions of a step, as the page displays them.

use super::{Line, Selected, SelectionKind, ViewSelection};
use crate::{Input, TermId};
use serde::{Deserialize, Serialize};
use trace::Phase;

/// One thing that the learner does in a step.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Action {
    /// The instruction; empty if the page words it from `kind`.
    pub text: Line,
    pub kind: ActionKind,
    pub status: ActionStatus,
    /// Whether the learner is asked to type the command, and not to press a button.
    pub is_typed: bool,
    /// Buttons that meet a goal where there is no keyboard, each with its label and its inputs.
    pub shortcuts: Vec<(Line, Vec<Input>)>,
    /// The view to open when the action becomes current.
    pub view: Option<ViewSelection>,
    /// Why the learner's last try did not meet it.
    pub miss: Option<Miss>,
    /// The author's guidance while it is not met, or the reason why the last answer is wrong; may be empty.
    pub unmet: Line,
    /// What is true now, for a goal. For a value that was accepted, that value.
    pub now: Option<Reading>,
    /// The view that shows what is true now.
    pub show: Option<ViewSelection>,
    /// In English: the evaluation error, or what the cluster has instead of a current goal. May be empty.
    pub error: String,
}

/// What identifies a request, however its command was spelled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentRequest {
    /// The HTTP method, or the etcdctl command.
    pub verb: String,
    /// The path with the query parameters that change its meaning, or etcdctl's operands.
    pub target: String,
    /// A digest of the body, or of etcdctl's gRPC messages; empty without one.
    pub body: String,
    /// The HTTP status or the gRPC code, such as `422` or `OK`; empty without a response.
    pub status: String,
}

/// The present state of what a goal is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reading {
    Known(Line),
    /// The data cannot be read, so the goal is not met.
    Unknown,
}

/// How an action is done.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum ActionKind {
    /// By running a command. `line` is empty if one of its placeholders has no value.
    Run { terminal: TermId, line: String },
    /// By using the control of the page that sends these inputs.
    Control(Vec<Input>),
    /// By stepping through the followed request as far as this phase.
    Step(Phase),
    /// By selecting the right one of these.
    Find(SelectionKind),
    /// By letting virtual time pass.
    Wait,
    /// In whichever way the learner finds.
    Goal,
    /// By entering a value that the learner has found.
    Enter,
    /// By starting the clock, after which it is a [`ActionKind::Wait`].
    Play,
}

/// The progress of an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ActionStatus {
    /// An earlier action is not met, or the prediction is not answered.
    Later,
    /// It is what the learner does now. All unmet `goals` of a step are current together.
    Current,
    /// It is met. Only a goal of a challenge can become unmet again.
    Met,
}

/// Why an action is not met.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Miss {
    /// Something else of the right kind was selected.
    Selected(Box<Selected>),
    /// The last command was this other one.
    OtherCommand(String),
    /// The command was run before an earlier action was met.
    TooEarly,
    /// The command failed.
    Failed,
    /// The command succeeded, although it is meant to fail.
    Succeeded,
    /// The command or control has been used, and the action's condition does not hold yet.
    NoEffect,
    /// The key to find has been deleted, so the list of the current keys lacks it.
    Deleted,
    /// This other value was entered.
    Entered(String),
    /// The cluster no longer has what the action needs.
    Unavailable,
}
