//! The state of a lesson as the page displays it, and the learner's actions.
//!
//! The engine parses the lesson, evaluates its goals and renders its text, so the page parses no markup.

mod action;
mod keep;
mod lang;
mod selection;
mod tab_names;

pub use action::{Action, ActionKind, ActionStatus, Miss, Reading, SentRequest};
pub use cluster_types::lesson::{LessonAction, Selection, SelectionKind};
pub use keep::{Keep, KeepStatus, Loss};
pub use lang::{Lang, Translated};
pub use selection::{Evidence, EvidenceMark, Part, Selected};
pub use tab_names::tabs;

use crate::{Input, TraceId, ViewKind};
use serde::{Deserialize, Serialize};
use trace::{Phase, Stage};

/// Selects the values of an exercise's variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Variant {
    /// The values in the file.
    #[default]
    Default,
    /// Those of the learner with this name, in an assignment. Case and spacing do not matter.
    Learner(String),
    /// Other values for more practice, counted from 1.
    Practice(u16),
}

/// A moment of an attempt that the learner can return to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimelinePosition {
    /// The index of the last event that had run.
    pub event: u64,
    /// The number of inputs that had been applied.
    pub inputs: u32,
}

/// A span of formatted text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Inline {
    Text(String),
    /// A command or its output, within a sentence.
    Code(String),
    /// A command on a line of its own.
    Command(String),
    /// A term of the glossary at its first use.
    Term(String),
    /// A value computed from the running cluster.
    Value(String),
    /// A link to the answer with this ID.
    Link {
        text: String,
        answer: String,
    },
}

impl Inline {
    /// Returns the text without its formatting.
    pub fn text(&self) -> &str {
        let (Inline::Text(text)
        | Inline::Code(text)
        | Inline::Command(text)
        | Inline::Term(text)
        | Inline::Value(text)
        | Inline::Link { text, .. }) = self;
        text
    }
}

/// One sentence or short text.
pub type Line = Vec<Inline>;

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
    /// Whether each learner of an assignment gets a variant of their own.
    pub has_variables: bool,
    /// Whether the page hides the views and controls that a step does not use.
    pub is_focused: bool,
    /// Whether it is a task with a live checklist, instead of guided steps.
    pub is_challenge: bool,
    /// The ID of the lesson that this challenge ends.
    pub follows: Option<String>,
}

/// A part of the built-in course.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Track {
    /// The tour, which comes before the essential lessons.
    Tour,
    /// How an object becomes a key and a value.
    Storage,
    /// Custom resources and storage versions.
    Versions,
    Encryption,
    /// Raft and consistency.
    Replication,
    /// Reads, watches and the watch cache.
    Reads,
    /// The database file, its maintenance and backups.
    Operations,
    /// Clusters that start broken.
    Incidents,
}

impl Track {
    /// All tracks, in the order of the course.
    pub const ALL: [Track; 8] = [
        Track::Tour,
        Track::Storage,
        Track::Versions,
        Track::Encryption,
        Track::Replication,
        Track::Reads,
        Track::Operations,
        Track::Incidents,
    ];

    /// Returns the name used in lesson files.
    pub fn id(self) -> &'static str {
        match self {
            Track::Tour => "tour",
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
    /// The lesson has paused the cluster until the learner acts.
    pub is_frozen: bool,
    /// The virtual seconds from its start within which a challenge must be solved.
    pub deadline: Option<u32>,
    /// The commands that the learner has been taught, as a reminder during a challenge.
    pub commands: Vec<String>,
    /// The last screen, once the lesson is done. A challenge that follows a lesson can be skipped, and always has it.
    pub recap: Option<Recap>,
}

/// What to remember of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recap {
    /// One to three points, the most important first.
    pub points: Vec<Line>,
    /// The commands for a real cluster.
    pub commands: Vec<String>,
    /// A question about an earlier lesson. It is not graded, so it has its correct option from the start.
    pub review: Option<Predict>,
    /// The view to end on.
    pub view: Option<ViewSelection>,
}

/// A step. Content that has not been revealed yet is empty.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Step {
    /// Event index at the start of the step. Rewinding to it, with `inputs`, restarts the step.
    pub event: u64,
    /// Number of inputs before the start of the step.
    pub inputs: u32,
    /// The heading; may be empty.
    pub title: Line,
    /// Paragraphs.
    pub text: Vec<Line>,
    /// The view that the text refers to.
    pub view: Option<ViewSelection>,
    /// A breakpoint to set while the step is current.
    pub stop: Option<Stop>,
    /// Whether its goals are a live checklist. All steps of a challenge are, and other exercises can end in one.
    pub is_challenge: bool,
    /// The question to answer before the actions.
    pub predict: Option<Predict>,
    /// The ordered actions, then the unordered goals. Without any, [`LessonAction::Continue`] completes the step.
    pub actions: Vec<Action>,
    /// The number of ordered actions.
    pub ordered: usize,
    /// What must stay true.
    pub keep: Vec<Keep>,
    /// What to do after the slip that the learner has just made; empty if there was none.
    pub advice: Line,
    /// The request whose phases the learner now looks at. Later commands do not replace it on screen.
    pub request: Option<TraceId>,
    /// The ID of the command among whose writes the learner is now to find one.
    pub command: Option<u64>,
    /// Whether the step is about a sequence of phases, writes or messages, which the learner can play again.
    pub is_sequence: bool,
    /// Whether the step uses the cluster's status, which a focused lesson otherwise hides.
    pub uses_status: bool,
    /// The position before the sequence that has just run, and the inputs that start it again.
    pub replay: Option<(TimelinePosition, Vec<Input>)>,
    /// A command that has kept terminal 1 busy for seconds, unless the step has offered it.
    pub blocking_command: Option<String>,
    /// The hints revealed for the current action.
    pub hints: Vec<Line>,
    /// The number of its hints, including the revealed ones.
    pub hint_count: u16,
    /// Whether the current action has a solution.
    pub has_solution: bool,
    /// The inputs of that solution, once revealed.
    pub solution: Vec<Input>,
    /// What a find action's solution selects, once revealed.
    pub found: Option<Selected>,
    /// The help that the whole step has, and how much of it was used.
    pub help: Help,
    /// Nothing is left to do but Continue.
    pub is_complete: bool,
    /// What the step is about, once it is complete.
    pub evidence: Option<Evidence>,
    /// The takeaway, once the step is complete.
    pub after: Line,
}

impl Step {
    /// Returns the first current action and its index.
    pub fn current(&self) -> Option<(usize, &Action)> {
        self.actions.iter().enumerate().find(|(_, action)| action.status == ActionStatus::Current)
    }

    /// Returns the actions that the learner may read. Until the prediction is answered, those are only the buttons
    /// that it is about, because a later action, or the learner's own, may give its answer away.
    pub fn listed_actions(&self) -> &[Action] {
        let is_subject = |action: &&Action| {
            !action.is_typed && matches!(action.kind, ActionKind::Run { .. } | ActionKind::Control(_))
        };
        let subjects = self.actions.iter().take_while(is_subject).count();
        if self.is_asking() { &self.actions[..subjects] } else { &self.actions }
    }

    /// Returns the keep conditions that are broken.
    pub fn losses(&self) -> impl Iterator<Item = &Loss> {
        self.keep.iter().filter_map(|keep| match &keep.status {
            KeepStatus::Broken(loss) => Some(loss),
            KeepStatus::Holds | KeepStatus::Unknown => None,
        })
    }

    /// Reports whether the prediction waits for an answer.
    pub fn is_asking(&self) -> bool {
        self.predict.as_ref().is_some_and(|predict| predict.choice.is_none())
    }
}

/// The hints and solutions of a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Help {
    /// The number of hints.
    pub hints: u16,
    /// The number of them that were revealed.
    pub hints_used: u16,
    /// Whether any action has a solution.
    pub has_solution: bool,
    /// Whether any was revealed.
    pub solution_used: bool,
}

/// A view and the item to select in it. An empty string selects nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ViewSelection {
    /// The view to open; `None` stays in the current one.
    pub view: Option<ViewKind>,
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
    /// The line of that file to put the cursor on, from 1.
    pub line: Option<u32>,
    pub tab: Option<ViewTab>,
    /// The index of the API server.
    pub server: Option<usize>,
    /// The values of the Sizing view's form.
    pub sizing: Option<crate::sizing::Parameters>,
}

impl ViewSelection {
    /// Reports whether it opens a picture that lists keys. `key` is then their prefix.
    pub fn is_listing(&self) -> bool {
        matches!(self.tab, Some(ViewTab::Overview(tab)) if tab.is_listing())
    }
}

/// A tab within a view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ViewTab {
    Overview(OverviewTab),
    Encryption(EncryptionTab),
    Storage(StorageTab),
    Metrics(MetricsTab),
    Sizing(SizingTab),
    Raft(RaftTab),
    Bytes(BytesTab),
    Keys(KeysTab),
    Cache(CacheTab),
}

/// A group of metrics that are shown together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum MetricsTab {
    /// Latency, objects and size, as the API server reports them.
    #[default]
    Overview,
    /// What shows a slow disk.
    Disk,
    /// The load that the watch cache takes off etcd.
    Cache,
    /// Size, compaction and defragmentation.
    Database,
}

/// How Overview draws the cluster. All but the first are the simple picture of three boxes, and say what its box for
/// etcd contains.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum OverviewTab {
    /// The phases of the followed request.
    #[default]
    Phases,
    /// The versions of one key.
    Versions,
    /// Each member's copy of one key, with a button to crash or restart the member.
    Copies,
    /// The same, with the votes of the latest election.
    Election,
    /// The keys below a prefix.
    Keys,
    /// The keys below a prefix, at a revision that the learner chooses.
    History,
}

impl OverviewTab {
    /// Reports whether it shows one field of one object.
    pub fn follows_field(self) -> bool {
        matches!(self, OverviewTab::Versions | OverviewTab::Copies | OverviewTab::Election)
    }

    /// Reports whether it lists the keys below a prefix.
    pub fn is_listing(self) -> bool {
        matches!(self, OverviewTab::Keys | OverviewTab::History)
    }
}

/// What the Watch cache view's detail shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CacheTab {
    /// *Try a request*.
    Request,
    /// How recent reads were served.
    Reads,
    /// The reflector's state and error.
    Reflector,
    /// The cached objects.
    Store,
    /// The ring buffer's capacity and indexes.
    Ring,
}

/// A tab of the Keys view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum KeysTab {
    /// The versions of a key or a folder, as bars.
    Diagram,
    /// The history of one key, with writers and sizes.
    Table,
}

/// A tab of the Bytes view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum BytesTab {
    /// A row for each field.
    #[default]
    Explained,
    /// The hexadecimal dump.
    Hex,
}

/// A tab of the Raft view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum RaftTab {
    /// The members, each beside its log.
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

/// A tab of the Storage view's detail.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum StorageTab {
    /// The selected page, or else the file's size by what it holds.
    Pages,
    /// Space by resource, namespace or key.
    Space,
    /// The previews of compaction and defragmentation.
    #[default]
    Maintenance,
}

/// A tab of the Encryption view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum EncryptionTab {
    /// Two stored values side by side.
    #[default]
    Values,
    /// The EncryptionConfiguration, and what each resource is written and read with. Lessons call it `providers`.
    Configuration,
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
    pub choice: Option<u16>,
    /// The correct option, from 1; `None` until the step is complete.
    pub right: Option<u16>,
    /// The explanation; empty until the step is complete.
    pub why: Line,
}
