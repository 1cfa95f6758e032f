//! An exercise: a script that a learner works through.

use crate::action::{Action, Goal};
use crate::markup::Expression;
use crate::moves::Move;
use crate::script::World;
use crate::text::Text;
use crate::value::{Name, Number, Scalar};
use crate::view::{Evidence, View};
use protocol::lesson::Track;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Not;
use trace::Stage;

/// One exercise or lesson. `etcdscope lesson check` also validates the expressions and plays the solution.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(bound = "E: Default + schemars::JsonSchema"))]
#[cfg_attr(test, schemars(title = "etcdscope exercise"))]
pub struct Exercise<E = String> {
    pub format: Number<1, 1>,
    /// Names the exercise in links and results.
    #[cfg_attr(test, schemars(pattern("^[a-z0-9-]+$")))]
    pub id: String,
    pub title: Text<E>,
    /// The part of the course that a built-in lesson belongs to.
    pub track: Option<Name<Track>>,
    /// Makes it part of the first hour, and implies `focused`.
    #[serde(default)]
    pub essential: bool,
    /// Hides the views and controls that a step does not use.
    #[serde(default)]
    pub focused: bool,
    /// The IDs of the built-in lessons to take before this one.
    #[serde(default)]
    pub builds_on: Vec<String>,
    /// The IDs of the glossary's terms that it introduces.
    #[serde(default)]
    pub teaches: Vec<String>,
    /// The IDs of the former built-in lessons whose links lead to this one.
    #[serde(default)]
    pub replaces: Vec<String>,
    pub minutes: Option<Number<1, 240>>,
    /// What it answers; shown in the list of lessons.
    pub question: Option<Text<E>>,
    /// Makes the goals a live checklist, which must all hold at once. The page then gives no advice of its own.
    #[serde(default)]
    pub challenge: bool,
    /// The time after which a challenge may no longer be solvable, such as 90s.
    pub deadline: Option<String>,
    /// The ID of the lesson that this challenge ends.
    pub follows: Option<String>,
    /// The commands that have been taught, as a reminder.
    #[serde(default)]
    pub commands: Vec<String>,
    pub recap: Option<Recap<E>>,
    /// Values that differ for each learner of an assignment. Write `<<name>>` to use one.
    #[cfg_attr(test, schemars(length(max = 20)))]
    #[serde(default)]
    pub variables: Vec<Variable>,
    /// Named expressions. Write `<<name>>` to use one.
    #[serde(default)]
    pub expressions: BTreeMap<String, String>,
    #[serde(default)]
    pub world: World,
    /// The initial files for the terminals, by their paths.
    #[cfg_attr(test, schemars(extend("propertyNames" = {"pattern": "^~?/"})))]
    #[serde(default)]
    pub files: BTreeMap<String, String>,
    /// Played before step 1, in hidden terminals.
    #[serde(default)]
    pub setup: Vec<Move<E>>,
    #[cfg_attr(test, schemars(length(min = 1)))]
    pub steps: Vec<ExerciseStep<E>>,
    /// For each step, the moves that complete it.
    #[serde(default)]
    pub solution: Vec<Vec<Move<E>>>,
    /// Learners cannot reveal any solution, including values and selections.
    #[serde(default)]
    pub hide_solutions: bool,
    /// Other solutions, which the goals must accept.
    #[serde(default)]
    pub also: Vec<Branch<E>>,
    /// Wrong answers, and where they get stuck.
    #[serde(default)]
    pub refused: Vec<Branch<E>>,
    /// For the author; ignored.
    pub note: Option<serde_json::Value>,
}

/// A step of an exercise.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(bound = "E: Default + schemars::JsonSchema"))]
#[cfg_attr(test, schemars(extend("anyOf" = [{"required": ["text"]}, {"required": ["actions"]}])))]
pub struct ExerciseStep<E = String> {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<Text<E>>,
    /// The instructions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<Text<E>>,
    /// What a presentation says in place of `text`, and of the instructions of the actions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub caption: Option<Text<E>>,
    /// The view that a presentation opens in place of `stage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub figure: Option<View<E>>,
    /// The view to open when the step starts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stage: Option<View<E>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stop: Option<Stop>,
    /// Virtual time passes only when the learner acts.
    #[serde(skip_serializing_if = "Not::not")]
    pub freeze: bool,
    /// Evaluated when the step starts, and available as `was.NAME`. They cannot refer to each other.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub remember: BTreeMap<String, E>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub predict: Option<Predict<E>>,
    /// Met in order, before the goals. Without either, the learner presses Continue.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub actions: Vec<Action<E>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub goals: Vec<Goal<E>>,
    /// What the step is about; by default the learner's last correct selection.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub evidence: Option<Evidence<E>>,
    /// The takeaway, shown when the step has ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<Text<E>>,
    /// Increasingly specific hints.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub hints: Vec<Text<E>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub keep: Vec<Keep<E>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub advice: Vec<Advice<E>>,
    /// What the texts assert about the cluster when the step ends. Only the check looks at them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub claims: Vec<E>,
    /// The step is about a sequence, so the page offers Play and Replay.
    #[serde(skip_serializing_if = "Not::not")]
    pub sequence: bool,
    /// The step uses the cluster's status, which a focused lesson otherwise hides.
    #[serde(skip_serializing_if = "Not::not")]
    pub status: bool,
    /// Makes this step's goals a live checklist, which must all hold at once.
    #[serde(skip_serializing_if = "Not::not")]
    pub challenge: bool,
    /// The moves that meet the goals, after the actions.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub solution: Vec<Move<E>>,
}

/// A breakpoint while the step is current.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Stop {
    pub stage: Option<Name<Stage>>,
    #[cfg_attr(test, schemars(extend("enum" = Stop::VERBS)))]
    #[serde(default)]
    pub verb: String,
    /// Such as `configmaps`.
    #[serde(default)]
    pub resource: String,
}

impl Stop {
    /// The values of `verb`.
    pub const VERBS: [&str; 5] = ["GET", "POST", "PUT", "PATCH", "DELETE"];
}

/// A multiple-choice question, answered before trying the task.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Predict<E = String> {
    pub question: Text<E>,
    #[cfg_attr(test, schemars(length(min = 2, max = 6)))]
    pub options: Vec<Text<E>>,
    /// The correct option, counted from 1.
    pub right: Number<1, 6>,
    /// The explanation, shown when the step is complete, whatever the answer.
    pub why: Option<Text<E>>,
}

impl<E> Predict<E> {
    /// Returns the question, the options and the explanation.
    pub fn texts(&self) -> impl Iterator<Item = &Text<E>> {
        [&self.question].into_iter().chain(&self.options).chain(&self.why)
    }
}

/// What must stay true during a step.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Keep<E = String> {
    /// The condition, as a statement.
    pub text: Text<E>,
    pub cel: E,
    /// Says what was lost, while the condition is broken.
    pub lost: Option<Text<E>>,
}

/// What to do after a likely slip.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Advice<E = String> {
    /// True after the slip, until it is repaired.
    pub when: E,
    pub text: Text<E>,
}

/// The last screen. It is about every cluster, so its texts have no placeholders.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(bound = "E: Default + schemars::JsonSchema"))]
pub struct Recap<E = String> {
    #[cfg_attr(test, schemars(length(min = 1, max = 3)))]
    pub points: Vec<Text<E>>,
    /// For a real cluster.
    #[serde(default)]
    pub commands: Vec<String>,
    /// A question about an earlier lesson. It is not graded.
    pub review: Option<Predict<E>>,
    /// The view to end on.
    pub stage: Option<View<E>>,
}

/// Other moves for one step, which are played from its start.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields, bound = "E: Expression")]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Branch<E = String> {
    /// It can be left out if there is only one.
    pub step: Option<Number<1, 9999>>,
    /// For a wrong answer: the first action or goal that is not met, counting the actions first.
    pub goal: Option<Number<1, 9999>>,
    /// Or the keep condition that is broken.
    pub keep: Option<Number<1, 9999>>,
    #[serde(default)]
    pub moves: Vec<Move<E>>,
}

/// A value that differs for each learner.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Variable {
    #[cfg_attr(test, schemars(pattern("^[a-z][A-Za-z0-9_-]*$")))]
    pub name: String,
    pub kind: Option<Name<VariableKind>>,
    /// Its value outside an assignment.
    pub default: Scalar,
    #[cfg_attr(test, schemars(length(min = 2, max = 10)))]
    #[serde(default)]
    pub choices: Vec<Scalar>,
}

/// How a learner's value is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum VariableKind {
    /// The default, a hyphen and five random characters.
    #[default]
    Name,
    /// Ten random characters.
    Password,
    /// One of the `choices`.
    Choice,
}

impl crate::value::Named for VariableKind {
    fn all() -> Vec<(Self, &'static str)> {
        vec![(Self::Name, "name"), (Self::Password, "password"), (Self::Choice, "choice")]
    }
}
