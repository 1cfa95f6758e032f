//! A lesson as the page shows it, and what a learner does in one beside the terminals and the cluster.
//!
//! The engine reads the lesson's file, checks its goals and fills in its texts; the page only draws. Sentences come in the
//! language of the window as [`Run`]s, so that the page never parses marks.

use crate::Input;
use serde::{Deserialize, Serialize};
use trace::Stage;

/// The languages in which every lesson is written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Lang {
    /// English: what the others are translated from.
    #[default]
    En,
    /// Korean.
    Ko,
    /// Japanese.
    Ja,
}

/// What a learner does in a lesson. Logged like every other input, since a result replays them. Steps, options and goals
/// count from 1 everywhere.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Act {
    /// Answers the prediction of a step. Only the first answer counts, and only to the current step.
    Answer {
        /// The step that asks, from 1; an answer to any other than the current one is ignored.
        step: u16,
        /// The chosen one of [`Predict::options`], from 1.
        option: u16,
    },
    /// Leaves a step without goals.
    Continue {
        /// The step to leave, from 1; ignored while its prediction is unanswered.
        step: u16,
    },
    /// Asks for the next hint of the current step.
    Hint,
    /// Asks for the worked solution of the current step.
    Solution,
}

/// A stretch of a text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Run {
    /// Prose without marks.
    Text(String),
    /// Something to type or to read in the terminal, as it stands there.
    Code(String),
    /// A term of the glossary at its first use.
    Term(String),
    /// Filled in from the running world.
    Value(String),
}

/// One sentence or short text.
pub type Line = Vec<Run>;

/// The answer to [`crate::View::Lesson`]: what a list of lessons shows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct About {
    /// Kebab-case; names the lesson in links and results.
    pub id: String,
    /// The lesson's name in a list; the world has not begun, so what it would fill in is a placeholder.
    pub title: Line,
    /// The question that the lesson answers.
    pub question: Line,
    /// How long a reader takes, as the author estimates.
    pub minutes: u16,
    /// How many steps it has.
    pub steps: u16,
}

/// The running lesson: [`crate::Query::Lesson`]. A world without one answers `Gone`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Lesson {
    /// What a list of lessons shows of it, in the window's language.
    pub about: About,
    /// Steps that have begun, oldest first. The last one is the current one, unless the lesson is done.
    pub steps: Vec<Step>,
    /// The last step has ended.
    pub done: bool,
}

/// One step. What is shown only later is empty until then.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Step {
    /// Where it began: going back there, with this many inputs since the world was made, undoes the step.
    pub event: u64,
    /// Inputs that the world had been given when the step began.
    pub inputs: u32,
    /// Paragraphs.
    pub text: Vec<Line>,
    /// Where the page shows what the text is about.
    pub view: Option<ViewSelection>,
    /// A breakpoint to set while the step is current.
    pub stop: Option<Stop>,
    /// The question to answer before the step's command is tried.
    pub predict: Option<Predict>,
    /// A command that the page offers to type into the terminal; may be empty.
    pub command: String,
    /// What has to be true for the step to end; without any it ends with [`Act::Continue`].
    pub goals: Vec<Goal>,
    /// Hints asked for so far, and how many there are.
    pub hints: Vec<Line>,
    /// Hints that the author wrote, shown ones included.
    pub hints_in_all: u16,
    /// What to enter, once the worked solution was asked for in this step.
    pub solution: Vec<Input>,
    /// The step waits for [`Act::Continue`].
    pub may_continue: bool,
    /// The rule learned, once the step has ended.
    pub after: Line,
}

/// A place on the page. Empty texts name nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ViewSelection {
    /// `system`, `pipeline`, `bytes`, `keyspace`, `consensus`, `cache`, `encryption` or `metrics`.
    pub view: String,
    /// A key in etcd: `/registry/pods/default/web`.
    pub key: String,
    /// The store's revision at which the key is looked at; `None`: the newest.
    pub revision: Option<i64>,
    /// The stage.
    pub stage: Option<Stage>,
    /// `spec.containers[0].image`
    pub field: String,
    /// A watch cache: `pods`, `deployments.apps`.
    pub cache: String,
    /// A file for the editor.
    pub open: String,
}

/// Requests that match stop at a stage. Empty texts match everything.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stop {
    /// The stage.
    pub stage: Stage,
    /// `PUT`, `GET`, …
    pub verb: String,
    /// `configmaps`
    pub resource: String,
}

/// A question to answer before trying.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Predict {
    /// What is asked, with values from when the step began.
    pub question: Line,
    /// What may be answered, in the author's order.
    pub options: Vec<Line>,
    /// The option chosen, from 1.
    pub answer: Option<u16>,
    /// The right one, from 1; `None` before the answer.
    pub right: Option<u16>,
    /// Empty before the answer.
    pub why: Line,
}

/// One thing to achieve.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Goal {
    /// The goal in a sentence.
    pub text: Line,
    /// Whether the goal's expression was true when it was last evaluated.
    pub met: bool,
    /// What would have to be true, while it is not; may be empty.
    pub unmet: Line,
    /// Why the check could not be made (a key that is not there, …), in English; mostly empty.
    pub error: String,
}
