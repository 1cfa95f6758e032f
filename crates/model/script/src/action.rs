//! What the learner does in a step of an exercise.

use crate::markup::{Expression, Template};
use crate::moves::Move;
use crate::text::Text;
use crate::value::{Duration, Name, Number, OneOrMore, Scalar};
use crate::view::{Target, View};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Not;
use trace::Phase;

/// One thing that the learner does. One field names its kind, and decides which others it can have.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(bound = "E: Default + schemars::JsonSchema"))]
#[cfg_attr(test, schemars(extend("oneOf" = Action::KINDS.map(schema_of_kind))))]
pub struct Action<E = String> {
    /// A command that the page offers to run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run: Option<Template<E>>,
    /// The moves of a control of the page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub control: Option<OneOrMore<Move<E>>>,
    /// The phase to step to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step: Option<Name<Phase>>,
    /// What to select. Any one of a list will do.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub find: Option<OneOrMore<Target<E>>>,
    /// The value to enter, or a list of accepted values.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub enter: Option<E>,
    /// A condition that time will meet.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wait: Option<E>,
    /// A condition to meet in any way.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub goal: Option<E>,
    /// The instruction. A command, a control or a step can go without.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<Text<E>>,
    /// What a presentation says in place of `text`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub caption: Option<Text<E>>,
    /// The view in which a presentation shows its result or its answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub figure: Option<View<E>>,
    /// A presentation reveals the answer of the step's question after it, and not at the step's end.
    #[serde(skip_serializing_if = "Not::not")]
    pub reveals: bool,
    /// Guidance after a try that has not met it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unmet: Option<Text<E>>,
    /// Increasingly specific hints.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub hints: Vec<Text<E>>,
    /// The view to open when it becomes current.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stage: Option<View<E>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub terminal: Option<Number<1, 2>>,
    /// Whether the command is meant to keep running, as a watch does.
    #[serde(skip_serializing_if = "Not::not")]
    pub background: bool,
    /// Whether the command is meant to fail.
    #[serde(skip_serializing_if = "Not::not")]
    pub fails: bool,
    /// The exit status with which it is meant to fail.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub status: Option<Number<1, 128>>,
    /// The HTTP status code or the name of the gRPC code with which it is meant to fail, such as 422 or OutOfRange.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<Scalar>,
    /// As the editor records them. Any command that sends these counts.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub requests: Vec<Request>,
    /// Asks the learner to type the command.
    #[serde(skip_serializing_if = "Not::not")]
    pub typed: bool,
    /// Replaces the check that the command or control was used.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cel: Option<E>,
    /// The time that a scripted learner lets pass afterwards.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pause: Option<Duration>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub wrong: Vec<Mistake<E>>,
    /// Moves that meet the goal.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub solution: Vec<Move<E>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub taps: Vec<Shortcut<E>>,
}

impl Action {
    /// The field that names each kind of action, and the others that it can have beside [`Action::WORDING`].
    pub const KINDS: [(&str, &[&str]); 7] = [
        ("run", &["terminal", "fails", "status", "code", "requests", "background", "typed", "cel", "pause"]),
        ("control", &["cel", "pause"]),
        ("step", &[]),
        ("find", &["wrong"]),
        ("enter", &["wrong"]),
        ("wait", &[]),
        ("goal", &["solution", "taps"]),
    ];

    /// The fields of every action. None of them affects a grade.
    pub const WORDING: [&str; 7] = ["text", "caption", "figure", "reveals", "unmet", "hints", "stage"];
}

#[cfg(test)]
fn schema_of_kind((name, fields): (&str, &[&str])) -> serde_json::Value {
    let required = if ["run", "control", "step"].contains(&name) { vec![name] } else { vec![name, "text"] };
    let allowed = [&[name], fields, &Action::WORDING].concat();
    serde_json::json!({"required": required, "propertyNames": {"enum": allowed}})
}

/// A request that identifies a command, however that is spelled. An empty `body` or `status` matches any.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Request {
    /// The HTTP method, or the etcdctl command.
    pub verb: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub target: String,
    /// A digest.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub body: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub status: Option<Scalar>,
}

/// A likely wrong answer: what is selected or entered, and why that is wrong.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(bound = "E: Default + schemars::JsonSchema"))]
pub struct Mistake<E = String> {
    pub find: Option<OneOrMore<Target<E>>>,
    pub enter: Option<E>,
    pub why: Text<E>,
}

/// A button that meets a goal on a screen without a keyboard.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Shortcut<E = String> {
    pub text: Text<E>,
    pub moves: Vec<Move<E>>,
}

/// A condition to meet, or a value to enter. The goals of a step are met in any order.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(bound = "E: Default + schemars::JsonSchema"))]
#[cfg_attr(test, schemars(extend("oneOf" = [{"required": ["cel"]}, {"required": ["enter"]}])))]
pub struct Goal<E = String> {
    pub text: Text<E>,
    pub cel: Option<E>,
    /// The value to enter, or a list of accepted values.
    pub enter: Option<E>,
    #[serde(default)]
    pub wrong: Vec<Mistake<E>>,
    /// Shown after a try that has not met the goal.
    pub unmet: Option<Text<E>>,
    /// Says what is true now.
    pub now: Option<Text<E>>,
    /// The view that shows it.
    pub show: Option<View<E>>,
    /// The `kind` and the fields of the editor's form that wrote the expression. Only the editor reads it.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub form: BTreeMap<String, Scalar>,
}
