//! The state of a lesson as the page displays it, and the learner's actions.
//!
//! The engine parses the lesson, evaluates its goals and renders its text, so the page parses no markup.

use crate::Input;
use serde::{Deserialize, Serialize};
use trace::{Phase, Stage};

/// The language of a lesson's text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Lang {
    #[default]
    En,
    Ko,
    Ja,
}

/// A learner's action, logged for grading by replay. Steps and options are numbered from 1.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LessonAction {
    /// Answers a prediction. Only the first answer to the current step counts.
    Answer { step: u16, option: u16 },
    /// Completes a step that has no goals. Ignored until its prediction is answered.
    Continue { step: u16 },
    /// Reveals the next hint of the current step.
    Hint,
    /// Reveals the solution of the current step.
    Solution,
}

/// A span of formatted text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Run {
    Text(String),
    /// A command or its output.
    Code(String),
    /// A term of the glossary at its first use.
    Term(String),
    /// A value computed from the running cluster.
    Value(String),
}

/// One sentence or short text.
pub type Line = Vec<Run>;

/// The summary shown in the list of lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonSummary {
    /// Kebab-case; names the lesson in links and results.
    pub id: String,
    /// Computed values are placeholders until the lesson starts.
    pub title: Line,
    /// The question that the lesson answers; may be empty.
    pub question: Line,
    /// The part of the course that a built-in lesson belongs to.
    pub track: Option<Track>,
    /// The author's estimate of the duration; 0 if there is none.
    pub minutes: u16,
    /// Number of steps.
    pub steps: u16,
}

/// A part of the built-in course.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Track {
    /// How an object becomes a key and a value.
    Storage,
    /// Reads, watches and the watch cache.
    Reads,
    /// Custom resources and storage versions.
    Versions,
    Encryption,
    /// Raft and consistency.
    Replication,
    /// The database file, its maintenance and backups.
    Operations,
    /// Clusters that start broken.
    Incidents,
}

impl Track {
    /// All tracks, in the order of the course.
    pub const ALL: [Track; 7] = [
        Track::Storage,
        Track::Reads,
        Track::Versions,
        Track::Encryption,
        Track::Replication,
        Track::Operations,
        Track::Incidents,
    ];

    /// Returns the name used in lesson files.
    pub fn id(self) -> &'static str {
        match self {
            Track::Storage => "storage",
            Track::Reads => "reads",
            Track::Versions => "versions",
            Track::Encryption => "encryption",
            Track::Replication => "replication",
            Track::Operations => "operations",
            Track::Incidents => "incidents",
        }
    }
}

/// The running lesson.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Lesson {
    pub about: LessonSummary,
    /// The steps started so far. The last is the current one, unless the lesson is done.
    pub steps: Vec<Step>,
    /// The last step has ended.
    pub done: bool,
}

/// A step. Content that has not been revealed yet is empty.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Step {
    /// Event index at the start of the step. Rewinding to it, with `inputs`, restarts the step.
    pub event: u64,
    /// Number of inputs before the start of the step.
    pub inputs: u32,
    /// Paragraphs.
    pub text: Vec<Line>,
    /// The view that the text refers to.
    pub view: Option<ViewSelection>,
    /// A breakpoint to set while the step is current.
    pub stop: Option<Stop>,
    /// The question to answer before the step's command is tried.
    pub predict: Option<Predict>,
    /// A command that the page offers to type into the terminal; may be empty.
    pub command: String,
    /// Conditions for completing the step. Without any, [`LessonAction::Continue`] completes it.
    pub goals: Vec<Goal>,
    /// The hints revealed so far.
    pub hints: Vec<Line>,
    /// Number of hints, including the revealed ones.
    pub hint_count: u16,
    /// Whether the lesson file has a solution for this step.
    pub has_solution: bool,
    /// The inputs of the solution, once revealed.
    pub solution: Vec<Input>,
    /// The step waits for [`LessonAction::Continue`].
    pub may_continue: bool,
    /// The takeaway, shown when the step is complete.
    pub after: Line,
}

/// A view and the item to select in it. An empty string selects nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ViewSelection {
    /// `overview`, `bytes`, `keys`, `raft`, `cache`, `encryption`, `storage`, `metrics` or `sizing`.
    pub view: String,
    /// A key in etcd: `/registry/pods/default/web`.
    pub key: String,
    /// The revision to show; `None` for the latest.
    pub revision: Option<i64>,
    /// The phase whose summary Overview shows.
    pub phase: Option<Phase>,
    /// The stage that Overview shows in the Stages tab.
    pub stage: Option<Stage>,
    /// `spec.containers[0].image`
    pub field: String,
    /// A watch cache: `pods`, `deployments.apps`.
    pub cache: String,
    /// A file for the editor.
    pub open: String,
    pub tab: Option<ViewTab>,
    /// The index of the API server.
    pub server: Option<usize>,
    /// The values of the Sizing view's form.
    pub sizing: Option<crate::sizing::Parameters>,
}

/// A tab within a view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ViewTab {
    Encryption(EncryptionTab),
    Storage(StorageTab),
    Metrics(crate::query::metrics::MetricsTab),
    Sizing(SizingTab),
    Raft(RaftTab),
}

/// A tab of the Raft view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum RaftTab {
    /// The members, their links and their logs.
    #[default]
    Topology,
    /// The sequence diagram of messages.
    Sequence,
    /// The safeguards, the workload and the verdicts of the checkers.
    Guarantees,
}

/// A tab of the Sizing view: one kind of figure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum SizingTab {
    /// Observed in the simulation.
    #[default]
    Measured,
    /// Calculated from the measured figures.
    Projected,
    /// Published recommendations.
    Quoted,
}

/// A section of the Storage view. They are tabs if there is no space for all of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum StorageTab {
    /// The page map.
    #[default]
    Pages,
    /// Space by resource, namespace or key.
    Space,
    /// The previews of compaction and defragmentation.
    Maintenance,
}

/// A tab of the Encryption view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum EncryptionTab {
    /// Two stored values side by side.
    #[default]
    Values,
    /// What each resource is written and read with, and the number of values with each prefix.
    Providers,
    /// The steps of a key rotation.
    Rotation,
    /// The KMS plugin and its keys.
    Kms,
}

/// A breakpoint. An empty string matches anything.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stop {
    pub stage: Stage,
    /// `PUT`, `GET`, …
    pub verb: String,
    /// `configmaps`
    pub resource: String,
}

/// A multiple-choice prediction.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Predict {
    pub question: Line,
    pub options: Vec<Line>,
    /// The option chosen, from 1.
    pub answer: Option<u16>,
    /// The correct option, from 1; `None` until answered.
    pub right: Option<u16>,
    /// The explanation; empty until answered.
    pub why: Line,
}

/// A condition for completing a step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Goal {
    pub text: Line,
    /// Whether the goal's expression was true when it was last evaluated.
    pub met: bool,
    /// Optional guidance while the goal is not met.
    pub unmet: Line,
    /// The evaluation error in English, or empty.
    pub error: String,
}
