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

/// The most rows of snippets that fit below the view, and the widest line that fits beside it, in characters.
const ROWS_BELOW: usize = 4;
const COLUMNS_BESIDE: usize = 52;
/// The characters in a row of the full width. No line of a snippet has more.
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
    pub caption: Caption,
    /// The output of commands, and files.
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
    /// A row of only `…` stands for lines that are left out.
    pub lines: Vec<(Emphasis, String)>,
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

/// Where snippets are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// Below the view, because they are short.
    Below,
    /// Beside the view, because they are narrow.
    Beside,
    /// In place of the view.
    Instead,
}

impl Placement {
    /// Returns the place for the snippets of a slide.
    pub fn of(snippets: &[Snippet]) -> Placement {
        let widths =
            || snippets.iter().flat_map(|snippet| &snippet.lines).map(|(_, line)| line.chars().count());
        let headings = snippets.iter().flat_map(|snippet| {
            let (Source::Command(text) | Source::Running(text) | Source::File(text)) = &snippet.source;
            text.lines().map(|line| line.chars().count())
        });
        match widths().count() + headings.map(|width| width / COLUMNS + 1).sum::<usize>() {
            ..=ROWS_BELOW => Placement::Below,
            _ if widths().all(|width| width <= COLUMNS_BESIDE) => Placement::Beside,
            _ => Placement::Instead,
        }
    }
}
