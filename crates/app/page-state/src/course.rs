//! The learner's name, assignment and progress. They outlast the running cluster.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::lesson::LessonSummary;
use protocol::teach::exercises;
pub use protocol::worker::{LessonProgress, RunningLesson};

use super::Ptr;

/// The first ID of a request for a lesson's summary, for each list of files.
pub mod request {
    /// For the built-in lessons.
    pub const BUILT_IN: u32 = 0;
    /// For the assignment's exercises.
    pub const ASSIGNMENT: u32 = 1000;
    /// For a link or file that is being validated.
    pub const OPENED: u32 = 2000;
}

/// The built-in lesson that the start screen offers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NextLesson {
    /// The tour: no step of any lesson is done.
    #[default]
    First,
    /// The lesson with this index.
    Continue(usize),
    /// None: all are finished.
    Finished,
}

impl NextLesson {
    /// Returns the furthest lesson that has been started. If that is finished, returns the next one that is not.
    fn of(progress: &[Option<LessonProgress>]) -> NextLesson {
        let Some(furthest) = progress.iter().rposition(|p| p.as_ref().is_some_and(|p| p.done > 0)) else {
            return NextLesson::First;
        };
        let is_open = |index: &usize| progress[*index].as_ref().is_none_or(|p| p.done < p.steps);
        (furthest..progress.len())
            .chain(0..furthest)
            .find(is_open)
            .map_or(NextLesson::Finished, NextLesson::Continue)
    }

    /// Returns the value's form in the browser's preferences.
    pub fn to_pref(self) -> String {
        match self {
            NextLesson::First => String::new(),
            NextLesson::Continue(index) => index.to_string(),
            NextLesson::Finished => "finished".into(),
        }
    }

    /// Parses the result of [`NextLesson::to_pref`].
    pub fn from_pref(text: &str) -> NextLesson {
        match text {
            "finished" => NextLesson::Finished,
            _ => text.parse().map_or(NextLesson::First, NextLesson::Continue),
        }
    }
}

/// The lesson files, and the learner's progress in them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Course {
    /// The name that goes into a result.
    pub learner: String,
    /// The files of the built-in lessons, once they have loaded.
    pub built_in: Ptr<Vec<String>>,
    /// The exercises of the link or file that was opened last.
    pub assignment: Ptr<Vec<String>>,
    /// The text of a link or file that is being validated.
    pub opened: Option<Ptr<String>>,
    /// The progress of each of [`Course::files`].
    pub progress: Ptr<Vec<Option<LessonProgress>>>,
    /// Derived from the progress. Until that is loaded, it is the value of the last visit.
    pub next_lesson: NextLesson,
    /// The lesson that the learner is taking.
    pub running: Option<RunningLesson>,
    /// The summary or the errors of each lesson file, by the ID of its [`request`].
    pub summaries: Ptr<BTreeMap<u32, Result<LessonSummary, String>>>,
    /// The number of lessons in the progress file that was just imported.
    pub imported: Option<u32>,
}

/// A change to the [`Course`].
pub enum CourseAction {
    /// Sets the learner's name.
    Learner(String),
    /// The built-in lessons have loaded.
    BuiltIn(Vec<String>),
    /// Replaces the assignment.
    Assign(Vec<String>),
    /// Starts or ends the validation of a link or file.
    Opened(Option<String>),
    /// The worker has reported the stored progress.
    Progress(Vec<Option<LessonProgress>>, Option<RunningLesson>),
    /// Restores [`Course::next_lesson`] from the last visit.
    NextLesson(NextLesson),
    /// Sets [`Course::imported`].
    Imported(u32),
}

/// Splits an assignment into its exercises.
pub fn split(assignment: &str) -> Vec<String> {
    exercises(assignment).into_iter().map(|(_, text)| text.to_owned()).collect()
}

impl Course {
    /// Applies an action.
    pub fn apply(&mut self, action: CourseAction) {
        match action {
            CourseAction::Learner(name) => self.learner = name,
            CourseAction::BuiltIn(files) => self.built_in = Ptr::new(files),
            CourseAction::Assign(files) => {
                self.forget_summaries(request::ASSIGNMENT);
                (self.assignment, self.progress, self.running) = (Ptr::new(files), Ptr::default(), None)
            }
            CourseAction::Opened(text) => {
                self.forget_summaries(request::OPENED);
                self.opened = text.map(Ptr::new);
            }
            CourseAction::Imported(count) => self.imported = Some(count),
            CourseAction::NextLesson(next) => self.next_lesson = next,
            CourseAction::Progress(all, running) => {
                // A report can be for an earlier list of files.
                if !self.built_in.is_empty() && all.len() == self.files().count() {
                    self.next_lesson = NextLesson::of(&all[self.assignment.len()..]);
                }
                (self.progress, self.running) = (Ptr::new(all), running);
            }
        }
    }

    pub(crate) fn add_summary(&mut self, request: u32, summary: Result<LessonSummary, String>) {
        Rc::make_mut(&mut self.summaries.0).insert(request, summary);
    }

    /// Drops the summaries of the requests from `first` on, whose files have been replaced.
    fn forget_summaries(&mut self, first: u32) {
        Rc::make_mut(&mut self.summaries.0).retain(|request, _| *request < first);
    }

    pub(crate) fn forget_cluster(&mut self) {
        (self.running, self.summaries, self.imported) = (None, Ptr::default(), None);
    }

    /// Returns the assignment's exercises, followed by the built-in lessons.
    pub fn files(&self) -> impl Iterator<Item = &String> {
        self.assignment.iter().chain(self.built_in.iter())
    }

    /// Returns the index of the running exercise, if it belongs to the assignment.
    pub fn position(&self) -> Option<usize> {
        self.running.as_ref()?.index.filter(|index| *index < self.assignment.len())
    }

    /// Returns the file that follows the running one in the assignment or in the course.
    pub fn next(&self) -> Option<&String> {
        let next = self.running.as_ref()?.index? + 1;
        self.files().nth(next).filter(|_| next != self.assignment.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_course_continues_at_the_furthest_lesson() {
        let next = |done: &[u16]| {
            let mut course = Course {
                assignment: Ptr::new(vec![String::new()]),
                built_in: Ptr::new(vec![String::new(); 3]),
                next_lesson: NextLesson::Continue(9),
                ..Course::default()
            };
            let progress = done.iter().map(|&done| Some(LessonProgress { done, steps: 5 }));
            course.apply(CourseAction::Progress(progress.collect(), None));
            NextLesson::from_pref(&course.next_lesson.to_pref())
        };
        assert_eq!(next(&[3, 0, 0, 0]), NextLesson::First, "the assignment does not count");
        assert_eq!(next(&[0, 2, 1, 0]), NextLesson::Continue(1));
        assert_eq!(next(&[0, 2, 5, 0]), NextLesson::Continue(2));
        assert_eq!(next(&[0, 5, 0, 5]), NextLesson::Continue(1));
        assert_eq!(next(&[0, 5, 5, 5]), NextLesson::Finished);
        assert_eq!(next(&[0]), NextLesson::Continue(9), "the lessons are not in the report");
    }

    #[test]
    fn an_assignment_does_not_continue_into_the_course() {
        let next = |index| {
            let course = Course {
                assignment: Ptr::new(split("a\n---\nb")),
                built_in: Ptr::new(vec!["c".into(), "d".into()]),
                running: Some(RunningLesson { index: Some(index), ..RunningLesson::default() }),
                ..Course::default()
            };
            course.next().cloned().unwrap_or_default()
        };
        assert_eq!([0, 1, 2, 3].map(next), ["b", "", "d", ""]);
    }
}
