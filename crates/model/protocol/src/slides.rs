//! A presentation: an exercise, an answer or a scenario, divided into what each press of a clicker shows.
//!
//! ```text
//!   Script ── Job::Present plays it once ──▶ Deck { input log, slides }
//!   press ── Request::Seek { a slide's position } ──▶ the worker replays the log up to there, or undoes it
//! ```
//!
//! The whole run is known before the first slide, and the cluster stands still between two presses. A presentation
//! therefore goes the same way in every lecture, however long the teacher talks. A [`Slide`] has all that it shows, so
//! it looks the same from whichever slide it is reached.

use crate::lesson::{Line, Part, Selected, Selection, TimelinePosition, ViewSelection};
use crate::scenario::ScenarioId;
use crate::{Input, ViewKind};
use serde::{Deserialize, Serialize};

/// The most rows of commands and output that fit below the view.
const ROWS_BELOW: usize = 4;
/// The characters in a row of the full width, in the smallest type. No line of a snippet has more.
pub const COLUMNS: usize = 112;

/// What is presented.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Script {
    /// The YAML of an exercise or a lesson.
    Exercise(String),
    /// A built-in lesson, which ends with the recap of its challenge.
    Lesson { text: String, challenge: String },
    /// The scenario of an answer, whose notes are in one language. The `summary` is revealed at its end.
    Answer { question: String, summary: String, scenario: String },
    /// An example of the start screen or a scenario of the Raft view. Only the page has its title and description.
    Scenario { id: ScenarioId, title: String, text: String },
}

/// Why a [`Script`] cannot be presented.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Refusal {
    /// It is a learners' copy with `hide_solutions`, which presenting would reveal.
    SolutionsHidden,
    /// It has errors, or its cluster does not start. The text is in English.
    Invalid(String),
}

/// A script that has been played.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Deck {
    pub title: Line,
    /// The number of the script's steps.
    pub steps: u16,
    /// The boot message and the inputs, in the format of [`crate::host::Op::Open`]'s response.
    pub log: Vec<u8>,
    /// At least one.
    pub slides: Vec<Slide>,
}

/// What the screen shows after a press.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Slide {
    /// The index of its step. The recap has the number of steps.
    pub step: u16,
    /// Where the cluster is.
    pub position: TimelinePosition,
    /// The virtual time there, in nanoseconds.
    pub time: u64,
    /// The real time in which the press shows the cluster getting there, in milliseconds. With 0, it jumps.
    pub duration: u32,
    /// The command or the control of the press, which the slide before announces. The lines of a command are one input.
    pub inputs: Vec<Input>,
    /// Whether the caption says what the press does. Otherwise its control is named.
    pub is_narrated: bool,
    pub caption: Caption,
    /// Commands with their output, and files. See [`Slide::shows`] for where they are.
    pub snippets: Vec<Snippet>,
    pub figure: Figure,
    /// Set if the press did not do what the script expects. The presentation goes on with the next action.
    pub failure: Option<Failure>,
}

/// The view of a slide, and what is selected in it. It follows the newest command at the slide's position.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Figure {
    pub kind: ViewKind,
    /// Its subject and its tab. What this leaves unsaid has its default.
    pub view: ViewSelection,
    /// The last of them is outlined, unless there is a `part`.
    pub selections: Vec<Selection>,
    /// The part of the view that is outlined.
    pub part: Option<Part>,
}

/// The text below the view. Each part can be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Caption {
    /// A title, a question or an instruction.
    pub lead: Line,
    /// Paragraphs.
    pub text: Vec<Line>,
    /// The options of a question.
    pub options: Vec<Line>,
    /// The checklist of a challenge, and whether each goal is met.
    pub goals: Vec<(Line, bool)>,
    /// The points of the recap.
    pub points: Vec<Line>,
    /// What the press has revealed.
    pub solution: Option<Solution>,
}

/// The solution of what a caption asks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Solution {
    /// The option with this number, counted from 1.
    Option(u16),
    Value(String),
    Selection(Box<Selected>),
}

/// What has gone wrong in a press.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Failure {
    /// The command exited with an error, and is not meant to.
    Command,
    /// The step has goals, and no solution for them.
    NoSolution,
    /// What the action or the step is meant to reach has not happened.
    Unmet,
    /// A move is impossible in this cluster. The text is in English.
    Move(String),
}

/// A command, with its output if that is the point, or a part of a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Snippet {
    pub source: Source,
    pub lines: Vec<(Emphasis, String)>,
    /// The numbers of lines that are left out before and after them. Each takes a row, unless it is 0.
    pub folded: (usize, usize),
}

/// Where the lines of a [`Snippet`] are from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Source {
    /// A command that has ended.
    Command(String),
    /// A command that is still running.
    Running(String),
    /// The file with this path, as the editor shows it.
    File(String),
}

/// How a line stands out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Emphasis {
    None,
    /// The caption is about it.
    Marked,
    /// An edit has added it.
    Added,
    /// An edit has removed it.
    Removed,
}

/// What is large on a slide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shows {
    /// The view. A command, with a few lines of output, may be below it.
    View,
    /// A file, or a longer output.
    Snippets,
    /// The points of the recap.
    Recap,
}

impl Slide {
    /// Returns what is large on it.
    pub fn shows(&self) -> Shows {
        let has_file = self.snippets.iter().any(|snippet| matches!(snippet.source, Source::File(_)));
        if !self.caption.points.is_empty() {
            Shows::Recap
        } else if has_file || self.snippet_size().1 > ROWS_BELOW {
            Shows::Snippets
        } else {
            Shows::View
        }
    }

    /// Returns the columns and the rows that its snippets take. A command that is wider than [`COLUMNS`] is wrapped.
    pub fn snippet_size(&self) -> (usize, usize) {
        let (mut columns, mut rows) = (0, 0);
        for Snippet { source, lines, folded: (before, after) } in &self.snippets {
            let (Source::Command(name) | Source::Running(name) | Source::File(name)) = source;
            // A prompt or an icon precedes the name.
            let heading = name.lines().map(|line| line.chars().count() + 2);
            for width in heading.chain(lines.iter().map(|(_, line)| line.chars().count())) {
                columns = columns.max(width.min(COLUMNS));
                rows += width.div_ceil(COLUMNS).max(1);
            }
            rows += usize::from(*before > 0) + usize::from(*after > 0);
        }
        (columns, rows)
    }
}
