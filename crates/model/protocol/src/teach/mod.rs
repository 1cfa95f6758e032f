//! The teacher's tools: checking exercises and grading results.
//!
//! An *exercise* is a lesson file, and an *assignment* is a YAML stream of one or more. The page runs each [`Job`] in
//! an engine instance of its own, so that a job cannot disturb the running cluster and can be stopped.

use crate::Input;
use crate::lesson::{Lang, LessonSummary, Line, Recap, Selected, Track, Variant};
use crate::slides::{Deck, Refusal, Script};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fmt;

/// Splits an assignment into its exercises, each with the number of lines before it. Empty documents are skipped.
pub fn exercises(assignment: &str) -> Vec<(usize, &str)> {
    let (mut documents, mut start, mut end) = (Vec::new(), (0, 0), 0);
    for (n, line) in assignment.split_inclusive('\n').enumerate() {
        if line.trim_end() == "---" {
            documents.push((start.0, &assignment[start.1..end]));
            start = (n + 1, end + line.len());
        }
        end += line.len();
    }
    documents.push((start.0, &assignment[start.1..]));
    documents.retain(|(_, text)| text.lines().any(|line| !line.trim().is_empty() && !line.starts_with('#')));
    documents
}

/// Returns an exercise's ID without parsing it, if a line of the usual form `id: NAME` gives it.
pub fn exercise_id(exercise: &str) -> Option<&str> {
    name_after(exercise, "id:")
}

/// Returns the ID of the lesson that a challenge ends, from a line of the form `follows: NAME`.
pub fn followed_lesson(exercise: &str) -> Option<&str> {
    name_after(exercise, "follows:")
}

/// Reports whether a built-in lesson has the line `essential: true`.
pub fn is_essential(exercise: &str) -> bool {
    name_after(exercise, "essential:") == Some("true")
}

/// Returns the track of a built-in lesson, from a line of the form `track: NAME`.
pub fn track_of(exercise: &str) -> Option<Track> {
    Track::ALL.into_iter().find(|track| name_after(exercise, "track:") == Some(track.id()))
}

/// Returns the index of the file that has a built-in lesson, or else of the one that `replaces` it.
pub fn find_lesson(id: &str, course: &[String]) -> Option<usize> {
    let own = course.iter().position(|text| exercise_id(text) == Some(id));
    own.or_else(|| course.iter().position(|text| names_after(text, "replaces:").any(|former| former == id)))
}

/// Returns the indexes of the files of the lessons that a built-in one `follows` or `builds_on`, directly or not.
pub fn prerequisites(exercise: &str, course: &[String]) -> BTreeSet<usize> {
    let (mut found, mut open) = (BTreeSet::new(), vec![exercise]);
    while let Some(text) = open.pop() {
        let ids = names_after(text, "builds_on:").chain(followed_lesson(text));
        let new = ids.filter_map(|id| find_lesson(id, course)).filter(|index| found.insert(*index));
        open.extend(new.map(|index| course[index].as_str()));
    }
    found
}

/// Returns the names in a line of the form `FIELD: [NAME, NAME]`.
fn names_after<'a>(exercise: &'a str, field: &str) -> impl Iterator<Item = &'a str> + use<'a> {
    let list = exercise.lines().find_map(|line| line.strip_prefix(field)?.split(['[', ']']).nth(1));
    list.into_iter().flat_map(|list| list.split(',').map(str::trim))
}

fn name_after<'a>(exercise: &'a str, field: &str) -> Option<&'a str> {
    let value = exercise.lines().find_map(|line| line.strip_prefix(field))?.split_whitespace().next()?;
    Some(value.trim_matches(['"', '\'']))
        .filter(|id| id.chars().all(|c| c.is_ascii_alphanumeric() || c == '-'))
}

/// Returns the form in which learners' names are compared: in lower case, and without spaces.
pub fn name_key(name: &str) -> String {
    name.split_whitespace().collect::<String>().to_lowercase()
}

/// The exercises that results are graded against. None of them may come from a learner.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct MarkingSchemes {
    /// The teacher's copies. They hide built-in lessons of the same ID, and their variables are always drawn from the
    /// name in the result.
    pub assigned: Vec<String>,
    /// The built-in lessons, which can also be done outside an assignment.
    pub built_in: Vec<String>,
}

impl MarkingSchemes {
    /// Returns the teacher's copies, followed by the built-in lessons.
    pub fn iter(&self) -> impl Iterator<Item = &String> {
        self.assigned.iter().chain(&self.built_in)
    }
}

/// Why a file has no grade, as the page and `etcdscope grade` both report it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FileError {
    TooLarge,
    Unreadable,
    /// The replay was stopped after this many seconds.
    Timeout(u64),
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            FileError::TooLarge => {
                f.write_str("too large: the limits are 67 MB per file, and 268 MB and 2,000 files at a time")
            }
            FileError::Unreadable => f.write_str("the file or archive could not be read"),
            FileError::Timeout(seconds) => write!(f, "the replay took longer than {seconds} s"),
        }
    }
}

/// Work that needs no running cluster.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Job {
    /// Grades a result file, or a file with several, against the teacher's `exercises`. `lang` is that of the outline.
    Grade { file: Vec<u8>, exercises: MarkingSchemes, lang: Lang },
    /// Validates an exercise and plays its solution.
    Check { exercise: String },
    /// Validates an exercise without starting its cluster.
    Parse { exercise: String },
    /// Plays the set-up of an exercise, and the solution of its first `steps` steps. `with_actions` adds the actions of
    /// the next step, after which its solution begins.
    Solve { exercise: String, steps: usize, with_actions: bool },
    /// Lays an exercise out for paper. For the `answers`, plays its solution.
    Worksheet { exercise: String, lang: Lang, is_solved: bool },
    /// Plays a script, and divides it into slides in a language.
    Present { script: Script, lang: Lang },
    /// Validates exercises without starting their clusters, and describes them for a list.
    Summarize { exercises: Vec<String>, lang: Lang },
}

/// The result of the [`Job`] of the same name.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum JobResult {
    /// One for each result in the file, or one that says why the file is unreadable.
    Grade(Vec<Work>),
    Check(Vec<Problem>),
    Parse(Vec<Problem>),
    /// The inputs, like [`Replay::log`], or why the exercise cannot start. They end where the solution gets stuck.
    Solve(Result<Vec<u8>, String>),
    Worksheet(Result<Vec<Block>, String>),
    Present(Result<Deck, Refusal>),
    /// The summary or the errors of each exercise.
    Summarize(Vec<Result<LessonSummary, String>>),
}

/// A part of a worksheet or of its answer key.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Block {
    Title(Line),
    /// The variables, each with the value that the key assumes; empty on a worksheet.
    Variables(Vec<(String, String)>),
    /// The virtual seconds within which a challenge must be solved.
    Deadline(u32),
    /// The number and the title of a step.
    Step(usize, Line),
    Text(Line),
    /// An option of a question, counted from 1, and whether it is marked as correct.
    Option(u16, Line, bool),
    /// An action or a goal.
    Task(Line),
    /// A task whose answer is a value, which needs a blank.
    Value(Line),
    /// The conditions that must stay true.
    Keep(Vec<Line>),
    /// Room for the learner's notes.
    Notes,
    /// In the key: what to enter or to press, what to select, and the explanation.
    Solution(Vec<Input>),
    Selected(Box<Selected>),
    Explanation(Line),
    /// In the key: the step has no solution that works, or follows such a step.
    Unsolved,
    /// In the key: the recap.
    Recap(Box<Recap>),
}

/// A problem in an exercise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Problem {
    /// The line, counted from 1; 0 if unknown.
    pub line: u32,
    /// The field path, such as `steps[0].text.ko`; empty for the whole file.
    pub path: String,
    /// The description, in English.
    pub message: String,
    pub kind: ProblemKind,
}

impl Problem {
    /// Returns an error that is about no field.
    pub fn at_line(line: u32, message: String) -> Problem {
        Problem { line, path: String::new(), message, kind: ProblemKind::Other }
    }

    /// Reports whether the exercise works in spite of it.
    pub fn is_warning(&self) -> bool {
        matches!(self.kind, ProblemKind::Warning(_))
    }
}

/// What is wrong, for the problems that an author can meet in the editor's form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ProblemKind {
    /// A required field is empty.
    Missing,
    /// The step has goals, and no solution for them.
    NoSolution,
    /// The solution leaves this goal or action unmet. The text says what the cluster has instead, and can be empty.
    Unmet(String),
    /// The solution breaks this keep condition.
    Broken,
    /// The cluster does not have the value to enter, or the item to find.
    NoAnswer,
    /// The action's command failed with this last line of output, and is not meant to.
    CommandFailed(String),
    /// It is meant to fail, and did not.
    CommandSucceeded,
    /// It failed with this last line of output, which is not the failure that was recorded.
    OtherFailure(String),
    /// It failed with this code, if any, and this last line of output. The action expects another `code`.
    OtherCode(Option<String>, String),
    /// A text is still the one that the editor put there for its author to replace.
    Placeholder,
    /// The solution of a challenge works only without pauses for reading.
    NeedsHaste,
    Warning(Warning),
    /// Only the message describes it.
    Other,
}

/// Something in a valid exercise that its author probably did not intend.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Warning {
    /// The goal is met by doing nothing.
    MetByDoingNothing,
    /// This is a learners' copy without solutions, so it is not known whether the step's goals can be met.
    SolutionHidden,
    /// A set-up command exited with an error.
    SetupFailed,
    /// The same commands solve every variant, so the variables do not stop copying.
    SameSolution,
    /// Printing a command's text and output with `echo` meets the goal.
    MetByEcho,
    /// Any error meets an action whose command failed with this HTTP or gRPC code.
    MetByAnyError(String),
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let severity = if self.is_warning() { "warning: " } else { "" };
        let separator = if self.path.is_empty() { "" } else { ": " };
        write!(f, "line {}: {severity}{}{separator}{}", self.line, self.path, self.message)
    }
}

/// A learner's progress in one step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Claim {
    /// The chosen option, counted from 1.
    #[serde(rename = "answer")]
    pub choice: Option<u16>,
    /// Number of hints revealed.
    pub hints: u16,
    /// Whether the solution was revealed.
    pub solution: bool,
    /// Whether each goal was met. The unordered ones do not count while a keep condition is broken.
    pub goals: Vec<bool>,
    /// Whether the step was completed.
    pub done: bool,
}

/// What the learner's summary says of a step, over all attempts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(default)]
pub struct FirstTry {
    /// The option chosen first, counted from 1.
    #[serde(rename = "answer")]
    pub choice: Option<u16>,
    /// The highest number of hints revealed.
    pub hints: u16,
    /// Whether the solution was ever revealed.
    pub solution: bool,
}

/// The grade of one result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grade {
    /// The learner's name; empty if the file is unreadable.
    pub learner: String,
    /// The lesson ID in the file.
    pub lesson: String,
    /// The start of the digest of the exercise that it was graded against.
    pub version: String,
    /// The reason the result was rejected, if it was.
    pub refused: Option<String>,
    /// How the file differs from its replay. `steps` is that of the replay all the same.
    pub unverified: Option<String>,
    /// The file of another learner that has the same inputs.
    pub same_inputs: Option<String>,
    /// The file with the best result under the same name, which counts in the class's totals instead.
    pub same_name: Option<String>,
    /// The state of each step after the replay, with the first answer and the most help of any attempt.
    pub steps: Vec<Claim>,
    /// The correct option of each step's prediction.
    pub right: Vec<Option<u16>>,
    /// A digest of the learner's inputs and their events, without white space; empty if it cannot reveal a copy.
    pub fingerprint: String,
}

impl Grade {
    /// Returns the grade of a file that could not be graded.
    pub fn refused(reason: String) -> Grade {
        Grade { refused: Some(reason), ..Grade::default() }
    }

    /// Returns whether every step was completed.
    pub fn done(&self) -> bool {
        self.refused.is_none() && !self.steps.is_empty() && self.steps.iter().all(|s| s.done)
    }

    /// Returns whether the learner started the step with this index.
    pub fn reached(&self, step: usize) -> bool {
        self.steps.iter().take(step).all(|s| s.done)
    }

    /// Returns the numbers of goals met, and of all goals.
    pub fn goals(&self) -> (usize, usize) {
        let all = || self.steps.iter().flat_map(|s| &s.goals);
        (all().filter(|met| **met).count(), all().count())
    }

    /// Returns the number of hints revealed.
    pub fn hints(&self) -> u32 {
        self.steps.iter().map(|s| u32::from(s.hints)).sum()
    }
}

/// What the gradebook needs of a result, beyond its [`Grade`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Marks {
    /// The exercise's title; empty if the result was rejected.
    pub title: String,
    /// The name in the file, if it has spaces that [`Grade::learner`] leaves out.
    pub spelling: Option<String>,
    /// Whether the learner has done anything, or claims to. The file of an assignment also has the exercises that were
    /// never opened.
    pub is_started: bool,
    /// The number of goals that were met after their solution had been shown.
    pub shown: usize,
    /// The seed of the variables that the file claims; empty without variables.
    pub claimed_variant: String,
    /// The seed that the name in the file gives. The two differ in a renamed copy.
    pub own_variant: String,
    /// One for each question and value that was answered.
    pub tries: Vec<TryCount>,
    /// The digest of an unverified result, which the teacher's acceptance refers to. No other result has one.
    pub digest: Option<String>,
}

/// How many different answers a learner gave to a question or for a value, over all attempts. No score depends on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TryCount {
    /// The index of the step.
    pub step: usize,
    /// The index of the value among the step's goals; `None` for its question.
    pub goal: Option<usize>,
    /// Each wrong answer counts once. So do all correct ones together, because a restart can change the value.
    pub count: usize,
}

/// A graded result, with what the page needs to explain and replay it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Work {
    pub grade: Grade,
    pub marks: Marks,
    /// `None` if the result was rejected.
    pub replay: Option<Replay>,
    /// The result was rejected because its version of the exercise is not among the teacher's.
    pub needs_exercise: bool,
}

/// A result as this build replayed it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Replay {
    /// The index in [`MarkingSchemes::iter`] of the exercise used.
    pub exercise: usize,
    /// The variant that was solved.
    pub variant: Variant,
    /// The name and value of each variable.
    pub variables: Vec<(String, String)>,
    pub outline: Outline,
    /// The inputs, in the format of [`crate::host::Op::Open`]'s response.
    pub log: Vec<u8>,
    /// For each step reached: its first event, and the number of inputs before it.
    pub starts: Vec<(u64, u32)>,
    /// What the learner did, oldest first, with the event of each. Only the last 500 are listed.
    pub actions: Vec<(u64, Input)>,
    /// The last event.
    pub end: u64,
    /// In the last step reached: what was lost, or else the guidance for the first unmet goal; may be empty.
    pub unmet: Line,
}

/// The goals and questions of an exercise, in the words that a learner sees.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Outline {
    pub about: LessonSummary,
    /// Identifies the version of the exercise.
    pub digest: String,
    pub steps: Vec<StepOutline>,
}

/// The goals and the question of a step.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct StepOutline {
    pub goals: Vec<Line>,
    /// Empty if the step has no question.
    pub question: Line,
    pub options: Vec<Line>,
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_id_is_read_from_a_plain_line_only() {
        let exercises =
            ["a:\n  id: b\nid: c-1 # d", "id:  'c-1'\r\n", "{id: c-1}", "id: &a c-1", "id:\n  c-1"];
        assert_eq!(exercises.map(super::exercise_id), [Some("c-1"), Some("c-1"), None, None, None]);
    }

    #[test]
    fn an_assignment_is_split_at_document_markers() {
        let text = "# Week 1\n---\nid: a\ntext: |\n  ---\n--- \r\nid: b";
        assert_eq!(super::exercises(text), [(2, "id: a\ntext: |\n  ---\n"), (6, "id: b")]);
        assert_eq!(super::exercises("id: a\n"), [(0, "id: a\n")]);
    }
}
