//! What a learner does in a lesson, apart from using the cluster.

use serde::{Deserialize, Serialize};
use trace::{Phase, Pipeline};

/// A learner's action, logged for grading by replay. Steps and options are numbered from 1.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum LessonAction {
    /// Answers a prediction. Only the first answer to the current step counts.
    #[serde(rename = "Answer")]
    Choose { step: u16, option: u16 },
    /// Leaves a step. One that has no actions is completed by it, once its prediction is answered.
    Continue { step: u16 },
    /// Reveals the next hint of the current action or step.
    Hint,
    /// Reveals the solution of the current action.
    Solution,
    /// Reports what the learner has selected. It counts only if the step's current action asks for that kind.
    Select { step: u16, selection: Selection },
    /// Answers an action that asks for a value. `action` counts the step's actions and then its goals.
    Enter { step: u16, action: u16, value: String },
    /// Starts the clock for an action of the kind `ActionKind::Play`.
    Play { step: u16 },
}

/// One item in a view.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Selection {
    /// Overview: a phase of the followed request.
    Phase(#[cfg_attr(feature = "typescript", ts(type = "string"))] Phase),
    /// Changes: a write, by its ID in the journal.
    Write(u64),
    /// Keys: an etcd key.
    Key(String),
    /// Keys: an entry of a key's history.
    Revision { key: String, revision: i64 },
    /// A field by its path, wherever it is shown.
    Field(String),
    /// Bytes: these offsets of the decrypted value, inclusive.
    Bytes { from: u32, to: u32 },
    /// Raft: a member by name.
    Member(String),
    /// Storage: a page of the database file.
    Page(PageRef),
    /// Metrics: a chart, by the name of its metric.
    Metric(String),
}

/// Selects a page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum PageRef {
    Id(u64),
    /// Whichever page holds a revision of a key, by default the latest. Commits move a row from page to page.
    Row {
        key: Vec<u8>,
        revision: Option<i64>,
    },
}

/// The variant of a [`Selection`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SelectionKind {
    Phase,
    Write,
    Key,
    Revision,
    Field,
    Bytes,
    Member,
    Page,
    Metric,
}

impl Selection {
    /// Reports whether it is `phase`, or the phase that takes its place in an update.
    pub fn is_phase(&self, phase: Phase) -> bool {
        let same = [Some(phase), Pipeline::Update.counterpart(phase)];
        matches!(self, Selection::Phase(selected) if same.contains(&Some(*selected)))
    }

    /// Returns the variant.
    pub fn kind(&self) -> SelectionKind {
        match self {
            Selection::Phase(_) => SelectionKind::Phase,
            Selection::Write(_) => SelectionKind::Write,
            Selection::Key(_) => SelectionKind::Key,
            Selection::Revision { .. } => SelectionKind::Revision,
            Selection::Field(_) => SelectionKind::Field,
            Selection::Bytes { .. } => SelectionKind::Bytes,
            Selection::Member(_) => SelectionKind::Member,
            Selection::Page(_) => SelectionKind::Page,
            Selection::Metric(_) => SelectionKind::Metric,
        }
    }
}

impl SelectionKind {
    /// Every kind, from the broadest to the most specific.
    pub const ALL: [SelectionKind; 9] = {
        use SelectionKind::*;
        [Key, Metric, Member, Phase, Write, Revision, Page, Field, Bytes]
    };

    /// Returns the name in lesson files.
    pub fn name(self) -> &'static str {
        match self {
            SelectionKind::Phase => "phase",
            SelectionKind::Write => "write",
            SelectionKind::Key => "key",
            SelectionKind::Revision => "revision",
            SelectionKind::Field => "field",
            SelectionKind::Bytes => "bytes",
            SelectionKind::Member => "member",
            SelectionKind::Page => "page",
            SelectionKind::Metric => "metric",
        }
    }
}
