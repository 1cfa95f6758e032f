//! The result files that the teacher has added, and their grades.

use std::rc::Rc;

use gradebook::table::{Row, mark_duplicates};
use gradebook::{Gradebook, Graded, renamed_copies};
use i18n::{Msg, msg};
use protocol::teach::{FileError, Grade, JobResult, MarkingSchemes, Marks, Replay, Work};
use serde::Deserialize;
use serde_bytes::ByteBuf;

use super::JobError;

/// The preference that has [`Results::accepted`], separated by spaces.
pub const ACCEPTED_PREF: &str = "class.accepted";

/// One of the files that a teacher chose or dropped, or a file in such a folder or archive.
#[derive(Debug, Deserialize)]
pub struct ClassFile {
    /// Its path in the folder or archive.
    pub name: String,
    /// Empty if there is an `error`.
    #[serde(default)]
    pub bytes: ByteBuf,
    /// Why it was not read.
    pub error: Option<FileError>,
}

/// Files that were added together, or loaded from the browser's storage.
#[derive(Debug, Deserialize)]
pub struct Batch {
    /// The files, in any order.
    pub files: Vec<ClassFile>,
    /// Whether they will still be there after a reload.
    pub stored: bool,
}

/// A graded result.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The file's ID, and the position of the result in it.
    pub id: (u32, usize),
    /// The file's name.
    pub file: String,
    /// What the replay found.
    pub grade: Grade,
    /// What else the gradebook needs.
    pub marks: Marks,
    /// Set if it is known which of two results with the same inputs is the copy.
    pub copying: Option<Copying>,
    /// The replay and the text of its exercise; `None` if the result was rejected.
    pub replay: Option<(Rc<Replay>, Rc<str>)>,
    /// See [`Work::needs_exercise`].
    pub needs_exercise: bool,
    /// Whether it is among [`Results::accepted`].
    pub is_accepted: bool,
}

/// The part that a result has in a renamed copy.
#[derive(Clone, Debug, PartialEq)]
pub enum Copying {
    /// Another result is a copy of it.
    Original,
    /// It was made under this name.
    MadeUnder(String),
}

impl Entry {
    /// Returns each status that needs the teacher's attention: its name, its meaning, and the reason, the other file or
    /// the other name.
    pub fn flags(&self) -> Vec<(Msg, Msg, &String)> {
        let Grade { unverified, same_inputs, same_name, .. } = &self.grade;
        let copy = match &self.copying {
            Some(Copying::MadeUnder(name)) => (msg::RESULTS_RENAMED, msg::RESULTS_RENAMED_TEXT, Some(name)),
            known => {
                (msg::RESULTS_COPY, msg::RESULTS_COPY_TEXT, same_inputs.as_ref().filter(|_| known.is_none()))
            }
        };
        let all = [
            (msg::RESULTS_UNVERIFIED, msg::RESULTS_UNVERIFIED_TEXT, unverified.as_ref()),
            copy,
            (msg::RESULTS_SAME_NAME, msg::RESULTS_SAME_NAME_TEXT, same_name.as_ref()),
        ];
        all.into_iter().filter_map(|(name, meaning, detail)| Some((name, meaning, detail?))).collect()
    }

    /// Returns it as the gradebook reads it.
    pub fn graded(&self) -> Graded<'_> {
        Graded { file: &self.file, grade: &self.grade, marks: &self.marks, is_accepted: self.is_accepted }
    }

    /// Returns the number of tries at the value with this index in a step, or with `None` at the step's question.
    pub fn tries(&self, step: usize, goal: Option<usize>) -> usize {
        let found = self.marks.tries.iter().find(|tries| (tries.step, tries.goal) == (step, goal));
        found.map_or(0, |tries| tries.count)
    }

    /// Returns the learner's name, or else the file's.
    pub fn name(&self) -> &str {
        self.graded().name()
    }
}

/// A result file, and its grades once it has them.
#[derive(Clone, Debug, PartialEq)]
pub struct File {
    /// Identifies it until the page is reloaded.
    pub id: u32,
    name: String,
    /// The contents.
    pub bytes: Rc<[u8]>,
    /// `None` until it has been graded.
    entries: Option<Vec<Entry>>,
    /// Whether a job for it has been queued.
    queued: bool,
}

/// The added files, and what is selected among them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Results {
    /// Sorted by name, as `etcdscope grade` does.
    files: Vec<File>,
    next_id: u32,
    /// The teacher's copies that the files are graded against.
    pub library: Vec<String>,
    /// The [`Marks::digest`] of each result that the teacher has accepted. A later one under the same name has another.
    pub accepted: Vec<String>,
    /// The browser refused to store some of the files.
    pub unsaved: bool,
    /// Whether the teacher has chosen the gradebook or one exercise.
    gradebook: Option<bool>,
    /// The ID and digest of the exercise shown.
    pub shown: Option<(String, String)>,
    /// The [`Entry::id`] of the selected result.
    pub selected: Option<(u32, usize)>,
}

/// A change to the [`Results`].
pub enum ResultsAction {
    /// Adds files, all of them as results.
    Add(Batch),
    /// Replaces the teacher's copies. If they have changed, everything is graded again.
    Library(Vec<String>),
    /// Jobs for the files with these IDs have been queued.
    Queued(Vec<u32>),
    /// The job for the file with this ID has ended. It used these exercises.
    Graded(u32, Result<JobResult, JobError>, Rc<MarkingSchemes>),
    /// Shows the gradebook, or one exercise.
    Gradebook(bool),
    /// Shows the exercise with this ID and digest.
    Show(String, String),
    /// Sets [`Results::selected`].
    Select((u32, usize)),
    /// Accepts the results with these digests, or with `false` takes that back.
    Accept(Vec<String>, bool),
    /// Removes all files, and their acceptance.
    Clear,
}

impl Results {
    /// Returns the files that need a job.
    pub fn unqueued(&self) -> Vec<File> {
        self.files.iter().filter(|file| !file.queued).cloned().collect()
    }

    /// Returns the numbers of graded files and of all files.
    pub fn progress(&self) -> (usize, usize) {
        (self.files.iter().filter(|file| file.entries.is_some()).count(), self.files.len())
    }

    /// Returns the graded results, with duplicates marked.
    pub fn entries(&self) -> Vec<Entry> {
        let mut entries: Vec<Entry> =
            self.files.iter().flat_map(|file| file.entries.clone().unwrap_or_default()).collect();
        for entry in &mut entries {
            entry.is_accepted = entry.marks.digest.as_ref().is_some_and(|own| self.accepted.contains(own));
        }
        let rows = mark_duplicates(&entries.iter().map(Entry::graded).collect::<Vec<_>>());
        entries.iter_mut().zip(rows).for_each(|(entry, (_, grade))| entry.grade = grade);
        for (copy, original) in renamed_copies(&entries.iter().map(Entry::graded).collect::<Vec<_>>()) {
            entries[copy].copying = Some(Copying::MadeUnder(entries[original].name().to_owned()));
            entries[original].copying.get_or_insert(Copying::Original);
        }
        entries
    }

    /// Reports whether the gradebook is shown. Until the teacher chooses, it is if there are several exercises.
    pub fn shows_gradebook(&self, book: &Gradebook) -> bool {
        !book.exercises.is_empty() && self.gradebook.unwrap_or(book.exercises.len() > 1)
    }

    fn add(&mut self, ClassFile { name, bytes, error }: ClassFile) {
        self.next_id += 1;
        let mut file = File {
            id: self.next_id,
            name,
            bytes: bytes.into_vec().into(),
            entries: None,
            queued: error.is_some(),
        };
        error.iter().for_each(|error| file.refuse(error.to_string()));
        self.files.insert(self.files.partition_point(|other| other.name <= file.name), file);
    }
}

impl File {
    fn set(&mut self, work: Vec<Work>, exercises: &MarkingSchemes) {
        let entry = |(index, Work { grade, marks, replay, needs_exercise })| {
            let replay = replay.and_then(|replay: Replay| {
                Some((exercises.iter().nth(replay.exercise)?.as_str().into(), replay))
            });
            Entry {
                id: (self.id, index),
                file: self.name.clone(),
                grade,
                marks,
                copying: None,
                replay: replay.map(|(text, replay)| (Rc::new(replay), text)),
                needs_exercise,
                is_accepted: false,
            }
        };
        self.entries = Some(work.into_iter().enumerate().map(entry).collect());
    }

    fn refuse(&mut self, reason: String) {
        self.set(vec![Work { grade: Grade::refused(reason), ..Work::default() }], &MarkingSchemes::default());
    }
}

/// Returns the gradebook of these entries.
pub fn gradebook(entries: &[Entry]) -> Gradebook {
    Gradebook::new(&entries.iter().map(Entry::graded).collect::<Vec<_>>())
}

/// Returns the file name and the grade of each entry.
pub fn rows(entries: &[Entry]) -> Vec<Row> {
    entries.iter().map(|entry| (entry.file.clone(), entry.grade.clone())).collect()
}

impl Results {
    /// Returns the state after an action.
    pub fn reduce(self: Rc<Self>, action: ResultsAction) -> Rc<Self> {
        let mut r = Rc::unwrap_or_clone(self);
        match action {
            ResultsAction::Add(Batch { files, stored }) => {
                r.unsaved |= !stored && !files.is_empty();
                files.into_iter().for_each(|file| r.add(file));
            }
            ResultsAction::Library(library) if library == r.library => {}
            ResultsAction::Library(library) => {
                r.library = library;
                for file in r.files.iter_mut().filter(|file| file.entries.is_none() || !file.bytes.is_empty())
                {
                    (file.entries, file.queued) = (None, false);
                }
            }
            ResultsAction::Graded(.., exercises) if exercises.assigned != r.library => {}
            ResultsAction::Queued(ids) => {
                r.files.iter_mut().filter(|file| ids.contains(&file.id)).for_each(|file| file.queued = true)
            }
            ResultsAction::Graded(id, outcome, exercises) => {
                // The file is gone if the list has been cleared.
                let Some(file) = r.files.iter_mut().find(|file| file.id == id) else { return r.into() };
                match outcome {
                    Ok(JobResult::Grade(work)) => file.set(work, &exercises),
                    Ok(_) => unreachable!("a job's result is of the same kind"),
                    Err(JobError::Timeout { seconds }) => {
                        file.refuse(FileError::Timeout(seconds.into()).to_string())
                    }
                    Err(JobError::Crashed(detail)) => file.refuse(format!("the replay crashed ({detail})")),
                }
            }
            ResultsAction::Gradebook(is_shown) => r.gradebook = Some(is_shown),
            ResultsAction::Show(id, digest) => {
                (r.gradebook, r.shown, r.selected) = (Some(false), Some((id, digest)), None)
            }
            ResultsAction::Select(id) => r.selected = Some(id),
            ResultsAction::Accept(digests, is_accepted) => {
                r.accepted.retain(|other| !digests.contains(other));
                if is_accepted {
                    r.accepted.extend(digests);
                }
            }
            ResultsAction::Clear => {
                r = Results { next_id: r.next_id, library: r.library, ..Results::default() }
            }
        }
        r.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn add(results: Rc<Results>, name: &str) -> Rc<Results> {
        let file = ClassFile { name: name.into(), bytes: ByteBuf::from("id: a"), error: None };
        results.reduce(ResultsAction::Add(Batch { files: vec![file], stored: true }))
    }

    fn graded(results: Rc<Results>, outcome: Result<JobResult, JobError>) -> Rc<Results> {
        results.reduce(ResultsAction::Queued(vec![1])).reduce(ResultsAction::Graded(
            1,
            outcome,
            Rc::default(),
        ))
    }

    #[test]
    fn a_dropped_exercise_is_not_a_marking_scheme() {
        let results = add(Rc::default(), "week.yaml");
        assert_eq!((results.library.len(), results.progress()), (0, (0, 1)));
    }

    #[test]
    fn everything_is_graded_again_when_the_teachers_copies_change() {
        let outcome = || Ok(JobResult::Grade(vec![Work::default()]));
        let results =
            graded(add(Rc::default(), "a.json"), outcome()).reduce(ResultsAction::Library(Vec::new()));
        assert_eq!((results.progress(), results.unqueued().len()), ((1, 1), 0));
        let results = results.reduce(ResultsAction::Library(vec!["id: a".into()]));
        assert_eq!(results.unqueued().len(), 1);
        assert_eq!(graded(results, outcome()).progress(), (0, 1), "a job with the old copies does not count");
    }

    #[test]
    fn the_csv_names_its_columns_as_the_table_does() {
        let steps = vec![protocol::teach::Claim { goals: vec![true], ..Default::default() }; 2];
        let row = (String::new(), Grade { steps, right: vec![Some(1); 2], ..Grade::default() });
        let header = gradebook::table::cells(&[row]).remove(0);
        let t = i18n::T(i18n::Lang::En);
        let plain = [
            msg::RESULTS_FILE,
            msg::RESULTS_LEARNER,
            msg::RESULTS_EXERCISE,
            msg::RESULTS_STATUS,
            msg::RESULTS_REASON,
            msg::RESULTS_GOALS,
        ];
        let numbered = [msg::RESULTS_GOAL, msg::RESULTS_QUESTION].map(|column| i18n::say!(t, column, n = 2));
        for name in plain.map(|column| t.s(column).to_owned()).into_iter().chain(numbered) {
            assert!(header.contains(&name), "{name}");
        }
    }

    #[test]
    fn acceptance_is_of_one_result_and_can_be_taken_back() {
        let steps = vec![protocol::teach::Claim { goals: vec![true], ..Default::default() }];
        let work = Work {
            grade: Grade { steps, unverified: Some("edited".into()), ..Grade::default() },
            marks: Marks { is_started: true, digest: Some("a".into()), ..Marks::default() },
            ..Work::default()
        };
        let mut results = graded(add(Rc::default(), "a.json"), Ok(JobResult::Grade(vec![work])));
        let totals = [("b", true), ("a", true), ("a", false)].map(|(digest, is_accepted)| {
            results = results.clone().reduce(ResultsAction::Accept(vec![digest.into()], is_accepted));
            gradebook(&results.entries()).learners[0].total()
        });
        assert_eq!(totals, [None, Some(1), None]);
        assert!(results.reduce(ResultsAction::Clear).accepted.is_empty());
    }

    #[test]
    fn a_never_ending_result_gets_a_row() {
        let entries = graded(add(Rc::default(), "a.json"), Err(JobError::Timeout { seconds: 60 })).entries();
        assert_eq!(
            (entries[0].name(), entries[0].grade.refused.as_deref()),
            ("a.json", Some("the replay took longer than 60 s"))
        );
    }
}
