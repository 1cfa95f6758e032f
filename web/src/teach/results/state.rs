//! The result files that the teacher has added, and their grades.

use std::rc::Rc;

use protocol::teach::table::{Row, mark_duplicates};
use protocol::teach::{Grade, JobResult, Replay, Work};
use yew::Reducible;

use crate::host::files::{ClassFile, ReadError};
use crate::host::jobs::{JobError, TIMEOUT};

/// A graded result.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The file's ID, and the position of the result in it.
    pub id: (u32, usize),
    pub file: String,
    pub grade: Grade,
    /// The replay and the text of its exercise; `None` if the result was rejected.
    pub replay: Option<(Rc<Replay>, Rc<str>)>,
    pub needs_exercise: bool,
}

impl Entry {
    /// Returns the learner's name, or else the file's.
    pub fn name(&self) -> &str {
        if self.grade.learner.is_empty() { &self.file } else { &self.grade.learner }
    }
}

/// A result file, and its grades once it has them.
#[derive(Clone, Debug, PartialEq)]
pub struct File {
    pub id: u32,
    pub name: String,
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
    /// Counts the times that exercises were added.
    pub generation: u32,
    /// The exercise files that were dropped with the results, newest first.
    pub exercises: Vec<Rc<str>>,
    /// The ID and digest of the exercise shown, and the selected entry.
    pub shown: Option<(String, String)>,
    pub selected: Option<(u32, usize)>,
}

/// A change to the [`Results`].
pub enum Action {
    Add(Vec<ClassFile>),
    Queued(Vec<u32>),
    /// A job has ended. It used these exercises, of this generation.
    Graded {
        file: u32,
        outcome: Result<JobResult, JobError>,
        exercises: Rc<[String]>,
        generation: u32,
    },
    Show(String, String),
    Select((u32, usize)),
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
        let mut rows = rows(&entries);
        mark_duplicates(&mut rows);
        for (entry, (_, grade)) in entries.iter_mut().zip(rows) {
            entry.replay.take_if(|_| grade.refused.is_some());
            entry.grade = grade;
        }
        entries
    }

    fn add(&mut self, ClassFile { name, bytes, error }: ClassFile) {
        let is_exercise = [".yaml", ".yml"].iter().any(|extension| name.to_lowercase().ends_with(extension));
        if is_exercise && error.is_none() {
            self.exercises.insert(0, String::from_utf8_lossy(&bytes).into());
            self.generation += 1;
            self.files.iter_mut().for_each(File::retry_without_exercise);
            return;
        }
        self.next_id += 1;
        let mut file = File {
            id: self.next_id,
            name,
            bytes: bytes.into_vec().into(),
            entries: None,
            queued: error.is_some(),
        };
        match error {
            Some(ReadError::TooLarge) => file.refuse(format!(
                "too large: the limits are {} per file, and {} and 2,000 files at a time",
                i18n::size(64 << 20),
                i18n::size(256 << 20),
            )),
            Some(ReadError::Unreadable) => file.refuse("the file or archive could not be read".into()),
            None => {}
        }
        self.files.insert(self.files.partition_point(|other| other.name <= file.name), file);
    }
}

impl File {
    fn set(&mut self, work: Vec<Work>, exercises: &[String]) {
        let entry = |(index, Work { grade, replay, needs_exercise })| {
            let replay = replay.map(|replay: Replay| (exercises[replay.exercise].as_str().into(), replay));
            Entry {
                id: (self.id, index),
                file: self.name.clone(),
                grade,
                replay: replay.map(|(text, replay)| (Rc::new(replay), text)),
                needs_exercise,
            }
        };
        self.entries = Some(work.into_iter().enumerate().map(entry).collect());
    }

    fn refuse(&mut self, reason: String) {
        self.set(vec![Work { grade: Grade::refused(reason), ..Work::default() }], &[]);
    }

    /// Queues the file again if it lacked its exercise.
    fn retry_without_exercise(&mut self) {
        if self.entries.iter().flatten().any(|entry| entry.needs_exercise) {
            (self.entries, self.queued) = (None, false);
        }
    }
}

/// Returns the file name and the grade of each entry.
pub fn rows(entries: &[Entry]) -> Vec<Row> {
    entries.iter().map(|entry| (entry.file.clone(), entry.grade.clone())).collect()
}

impl Reducible for Results {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut r = Rc::unwrap_or_clone(self);
        match action {
            Action::Add(files) => files.into_iter().for_each(|file| r.add(file)),
            Action::Queued(ids) => {
                r.files.iter_mut().filter(|file| ids.contains(&file.id)).for_each(|file| file.queued = true)
            }
            Action::Graded { file: id, outcome, exercises, generation } => {
                // The file is gone if the list has been cleared.
                let Some(file) = r.files.iter_mut().find(|file| file.id == id) else { return r.into() };
                match outcome {
                    Ok(JobResult::Grade(work)) => file.set(work, &exercises),
                    Ok(_) => unreachable!("a job's result is of the same kind"),
                    Err(JobError::Timeout) => file.refuse(format!("the replay took longer than {TIMEOUT} s")),
                    Err(JobError::Crashed(detail)) => file.refuse(format!("the replay crashed ({detail})")),
                }
                if generation != r.generation {
                    file.retry_without_exercise();
                }
            }
            Action::Show(id, digest) => (r.shown, r.selected) = (Some((id, digest)), None),
            Action::Select(id) => r.selected = Some(id),
            Action::Clear => r = Results { next_id: r.next_id, ..Results::default() },
        }
        r.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn add(results: Rc<Results>, name: &str) -> Rc<Results> {
        results.reduce(Action::Add(vec![ClassFile {
            name: name.into(),
            bytes: Default::default(),
            error: None,
        }]))
    }

    fn graded(results: Rc<Results>, outcome: Result<JobResult, JobError>) -> Rc<Results> {
        let results = results.reduce(Action::Queued(vec![1]));
        results.reduce(Action::Graded { file: 1, outcome, exercises: Rc::new([]), generation: 0 })
    }

    #[test]
    fn a_result_is_graded_again_when_its_exercise_arrives() {
        let missing = || Ok(JobResult::Grade(vec![Work { needs_exercise: true, ..Work::default() }]));
        let results = graded(add(Rc::default(), "a.json"), missing());
        assert_eq!((results.progress(), results.unqueued().len()), ((1, 1), 0));
        assert_eq!(add(results, "week.yaml").unqueued().len(), 1);
        // The exercise can also arrive while the job runs.
        assert_eq!(graded(add(add(Rc::default(), "a.json"), "week.yaml"), missing()).unqueued().len(), 1);
    }

    #[test]
    fn a_never_ending_result_gets_a_row() {
        let entries = graded(add(Rc::default(), "a.json"), Err(JobError::Timeout)).entries();
        assert_eq!(
            (entries[0].name(), entries[0].grade.refused.as_deref()),
            ("a.json", Some("the replay took longer than 60 s"))
        );
    }
}
