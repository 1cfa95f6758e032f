//! The learner's name, assignments and progress. They outlast the running cluster.

use protocol::host::Boot;
use protocol::lesson::{LessonSummary, Track};
use protocol::teach::{exercise_id, exercises, followed_lesson, is_essential, track_of};
pub use protocol::worker::{LessonProgress, RunningLesson};

use crate::learn::assignment::{self, Assignment, Exercise};
use crate::learn::catalog::Catalog;
use crate::ptr::Ptr;

/// The most exercises in one assignment.
pub(crate) const MAX_EXERCISES: usize = 50;

/// The names under which the browser stores the fields of a [`Course`].
pub(crate) mod pref {
    pub const LEARNER: &str = "name";
    /// It lets the start screen name the next lesson without downloading the course.
    pub const NEXT_LESSON: &str = "lesson.next";
    pub const LAST_EXERCISE: &str = "assignment.exercise";
    pub const PRACTICE: &str = "lesson.practice";
}

/// The summary or the errors of each of several exercises.
pub type Summaries = Vec<Result<LessonSummary, String>>;

/// How far the learner has got in an exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// No step is done.
    New,
    /// It can be resumed.
    Started {
        /// The step to resume at, from 1.
        step: u16,
        /// The number of steps.
        of: u16,
    },
    /// All steps are done.
    Finished,
}

/// Returns the indexes of the files of the tour and of the essential lessons, without their challenges.
pub fn essentials(files: &[String]) -> Vec<usize> {
    (0..files.len())
        .filter(|index| is_essential(&files[*index]) && followed_lesson(&files[*index]).is_none())
        .collect()
}

/// The lesson of the first hour that the start screen and Learn offer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NextLesson {
    /// The tour: no step of it or of an essential lesson is done.
    #[default]
    First,
    /// The essential lesson with this number. The tour has 0.
    Continue(usize),
    /// None: all essential lessons are finished.
    Finished,
}

impl NextLesson {
    /// Returns the furthest lesson that has been started. If that is finished, returns the next one that is not.
    /// A tour that was skipped is not offered again.
    fn of(lessons: &[Standing]) -> NextLesson {
        let Some(furthest) = lessons.iter().rposition(|standing| *standing != Standing::New) else {
            return NextLesson::First;
        };
        (furthest..lessons.len())
            .chain(1..furthest)
            .find(|number| lessons[*number] != Standing::Finished)
            .map_or(NextLesson::Finished, NextLesson::Continue)
    }

    /// Returns the value's form in the browser's preferences.
    pub fn to_pref(self) -> String {
        match self {
            NextLesson::First => String::new(),
            NextLesson::Continue(index) => format!("essential-{index}"),
            NextLesson::Finished => "finished".into(),
        }
    }

    /// Parses the result of [`NextLesson::to_pref`]. Anything else is from a course with other numbers, whose learner
    /// is sent to the list.
    pub fn from_pref(text: &str) -> NextLesson {
        match text.strip_prefix("essential-").and_then(|number| number.parse().ok()) {
            Some(number) => NextLesson::Continue(number),
            None if text.is_empty() => NextLesson::First,
            None => NextLesson::Finished,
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
    /// The assignments, the one used last first.
    pub assignments: Ptr<Vec<Assignment>>,
    /// The assignment whose name is being asked for, and the index of the exercise to start then.
    pub naming: Option<(Ptr<Assignment>, usize)>,
    /// The text of a link or file that is being validated.
    pub opened: Option<Ptr<String>>,
    /// The index, in the first assignment, of the exercise started last, unless a built-in one has been started since.
    pub last_exercise: Option<usize>,
    /// The practice variant of the built-in exercise started last, for a reload.
    pub practice: Option<u16>,
    /// The answers, once a link to one has needed them.
    pub catalog: Option<Ptr<Catalog>>,
    /// The progress of each of [`Course::boots`].
    pub progress: Ptr<Vec<Option<LessonProgress>>>,
    /// The IDs of the exercises that were finished in a version or variant that is not among [`Course::boots`].
    pub finished: Ptr<Vec<String>>,
    /// Derived from the progress. Until that is loaded, it is the value of the last visit.
    pub next_lesson: NextLesson,
    /// The lesson that the learner is taking.
    pub running: Option<RunningLesson>,
    /// Those of [`Course::assigned`]; empty until they have been parsed.
    pub summaries: Ptr<Summaries>,
    /// The number of lessons in the progress file that was just imported.
    pub imported: Option<u32>,
}

/// A change to the [`Course`].
pub enum CourseAction {
    /// The built-in lessons have loaded.
    BuiltIn(Vec<String>),
    /// Replaces the assignments.
    Assign(Vec<Assignment>),
    /// Sets [`Course::naming`].
    Naming(Option<(Ptr<Assignment>, usize)>),
    /// The worker has reported the stored progress.
    Progress {
        /// See [`Course::progress`].
        lessons: Vec<Option<LessonProgress>>,
        /// See [`Course::finished`].
        finished: Vec<String>,
        /// See [`Course::running`].
        running: Option<RunningLesson>,
    },
}

/// Splits an assignment into its exercises.
pub fn split(assignment: &str) -> Vec<String> {
    exercises(assignment).into_iter().map(|(_, text)| text.to_owned()).collect()
}

/// Returns the exercises of a file, each preceded by blank lines so that its errors have the file's line numbers.
pub fn documents(text: &str) -> Vec<String> {
    let all = Some(exercises(text)).filter(|all| !all.is_empty()).unwrap_or(vec![(0, text)]);
    all.into_iter().take(MAX_EXERCISES).map(|(before, text)| "\n".repeat(before) + text).collect()
}

/// Returns the exercises of a file, given the summaries of its [`documents`], or else all their errors.
pub(crate) fn validated(text: &str, summaries: Summaries) -> Result<Vec<Exercise>, String> {
    let errors: Vec<String> = summaries.iter().cloned().filter_map(Result::err).collect();
    let exercise = |(about, text): (LessonSummary, _)| Exercise {
        id: about.id,
        text,
        has_variables: about.has_variables,
    };
    let exercises = summaries.into_iter().flatten().zip(split(text)).map(exercise);
    if errors.is_empty() { Ok(exercises.collect()) } else { Err(errors.join("\n")) }
}

/// What follows a finished lesson.
#[derive(Clone, Debug, PartialEq)]
pub enum Next {
    /// The exercise with this index.
    Exercise(Assignment, usize),
    /// The built-in lesson whose file has this index.
    Lesson(usize),
    /// The challenge that ends the lesson, by the index of its file.
    Challenge(usize),
}

impl Course {
    /// Returns it as the last visit has left it. `stored` reads a preference.
    pub fn load(stored: impl Fn(&str) -> Option<String>) -> Course {
        let stored = |name| stored(name).unwrap_or_default();
        Course {
            learner: stored(pref::LEARNER),
            next_lesson: NextLesson::from_pref(&stored(pref::NEXT_LESSON)),
            last_exercise: stored(pref::LAST_EXERCISE).parse().ok(),
            practice: stored(pref::PRACTICE).parse().ok(),
            ..Course::default()
        }
    }

    /// Applies an action.
    pub fn apply(&mut self, action: CourseAction) {
        match action {
            CourseAction::BuiltIn(_) if !self.built_in.is_empty() => {}
            CourseAction::BuiltIn(files) => self.built_in = Ptr::new(files),
            CourseAction::Naming(naming) => self.naming = naming,
            CourseAction::Assign(all) if all == **self.assignments => {}
            CourseAction::Assign(all) => {
                self.summaries = Ptr::default();
                (self.assignments, self.progress, self.running) = (Ptr::new(all), Ptr::default(), None)
            }
            CourseAction::Progress { lessons: all, finished, running } => {
                (self.progress, self.finished, self.running) = (Ptr::new(all), Ptr::new(finished), running);
                if self.knows_progress() {
                    let standings =
                        essentials(&self.built_in).into_iter().map(|file| self.built_in_standing(file));
                    self.next_lesson = NextLesson::of(&standings.collect::<Vec<_>>());
                }
            }
        }
    }

    /// Returns how far the learner has got in the one of [`Course::boots`] with this index.
    pub fn standing(&self, index: usize) -> Standing {
        match self.progress.get(index).and_then(Option::as_ref) {
            Some(progress) if progress.done >= progress.steps => Standing::Finished,
            Some(progress) if progress.done > 0 => {
                Standing::Started { step: progress.done + 1, of: progress.steps }
            }
            _ => Standing::New,
        }
    }

    /// Like [`Course::standing`], for a built-in file. It stays finished when an update changes it.
    pub fn built_in_standing(&self, index: usize) -> Standing {
        let id = self.built_in.get(index).and_then(|text| exercise_id(text));
        if self.finished.iter().any(|finished| Some(finished.as_str()) == id) {
            return Standing::Finished;
        }
        self.standing(self.assigned().count() + index)
    }

    /// Like [`Course::built_in_standing`], by the exercise's ID. Returns `None` until the progress is known.
    pub fn standing_of(&self, id: &str) -> Option<Standing> {
        let index = self.built_in.iter().position(|text| exercise_id(text) == Some(id))?;
        self.knows_progress().then(|| self.built_in_standing(index))
    }

    /// Reports whether the progress has arrived, and is not that of an earlier list of files.
    pub(super) fn knows_progress(&self) -> bool {
        !self.built_in.is_empty() && self.progress.len() == self.assigned().count() + self.built_in.len()
    }

    pub(crate) fn forget_cluster(&mut self) {
        (self.running, self.imported) = (None, None);
    }

    /// Returns the exercises of all assignments.
    pub fn assigned(&self) -> impl Iterator<Item = &String> {
        self.assignments.iter().flat_map(|assignment| &assignment.exercises).map(|exercise| &exercise.text)
    }

    /// Returns the boot messages of those exercises, followed by those of the built-in lessons.
    pub fn boots(&self) -> impl Iterator<Item = Boot> {
        let lessons = self.built_in.iter().map(|text| assignment::built_in(text));
        self.assignments.iter().flat_map(Assignment::boots).chain(lessons)
    }

    /// Returns the assignment of the running exercise, and its index there.
    pub fn position(&self) -> Option<(&Assignment, usize)> {
        let mut all =
            self.assignments.iter().flat_map(|a| (0..a.exercises.len()).map(move |index| (a, index)));
        all.nth(self.running.as_ref()?.index?)
    }

    /// Returns the index of the built-in file with the running lesson's `id`, unless that is in an assignment.
    pub fn running_built_in(&self, id: &str) -> Option<usize> {
        self.running.as_ref().filter(|_| self.position().is_none())?;
        self.built_in.iter().position(|text| exercise_id(text) == Some(id))
    }

    /// Returns the YAML of the running lesson, which has this ID.
    pub fn running_text(&self, id: &str) -> Option<&String> {
        let assigned = self.position().map(|(assignment, index)| &assignment.exercises[index].text);
        assigned.or(self.running_built_in(id).map(|index| &self.built_in[index]))
    }

    /// Returns what follows the running lesson, which has this ID, in its assignment or in the course. Where nothing
    /// does, Learn has [`Course::suggestions`].
    pub fn next(&self, id: &str) -> Option<Next> {
        if let Some((assignment, index)) = self.position() {
            return assignment
                .exercises
                .get(index + 1)
                .map(|_| Next::Exercise(assignment.clone(), index + 1));
        }
        // The first hour is one path, although its files are among the others. So is each track.
        let path = |index: usize| {
            let text = &self.built_in[index];
            (!is_essential(text)).then(|| track_of(text))
        };
        let running = self.running_built_in(id)?;
        let index = (running + 1..self.built_in.len()).find(|index| path(*index) == path(running))?;
        if followed_lesson(&self.built_in[index]).is_some() {
            return Some(Next::Challenge(index));
        }
        let is_ready = self.missing(index).iter().all(|missing| *missing == running);
        (is_ready && path(index) != Some(Some(Track::Incidents))).then_some(Next::Lesson(index))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::assignment::tests::of;

    #[test]
    fn the_course_continues_at_the_furthest_lesson() {
        let next = |done: &[u16]| {
            let mut course = Course {
                assignments: Ptr::new(vec![of("a")]),
                built_in: Ptr::new(vec!["essential: true".into(); 3]),
                next_lesson: NextLesson::Continue(9),
                ..Course::default()
            };
            let progress = done.iter().map(|&done| Some(LessonProgress { done, steps: 5 }));
            course.apply(CourseAction::Progress {
                lessons: progress.collect(),
                finished: Vec::new(),
                running: None,
            });
            NextLesson::from_pref(&course.next_lesson.to_pref())
        };
        assert_eq!(next(&[3, 0, 0, 0]), NextLesson::First, "the assignment does not count");
        assert_eq!(next(&[0, 2, 1, 0]), NextLesson::Continue(1));
        assert_eq!(next(&[0, 2, 5, 0]), NextLesson::Continue(2));
        assert_eq!(next(&[0, 5, 0, 5]), NextLesson::Continue(1));
        assert_eq!(next(&[0, 5, 5, 5]), NextLesson::Finished);
        assert_eq!(next(&[0, 0, 5, 5]), NextLesson::Finished, "the tour was skipped");
        assert_eq!(NextLesson::from_pref("17"), NextLesson::Finished, "that number meant another lesson");
        assert_eq!(next(&[0]), NextLesson::Continue(9), "the lessons are not in the report");
    }

    /// Returns a course with the lessons `c`, which the challenge `x` ends, and `d`.
    fn course() -> Course {
        let files =
            ["id: c\nessential: true", "id: x\nfollows: c\nessential: true", "id: d\nessential: true"];
        Course { built_in: Ptr::new(files.map(String::from).into()), ..Course::default() }
    }

    #[test]
    fn a_lesson_stays_finished_when_it_changes_and_its_challenge_can_be_skipped() {
        let mut course = course();
        course.apply(CourseAction::Progress {
            lessons: vec![None; 3],
            finished: vec!["c".into()],
            running: None,
        });
        assert_eq!([0, 1].map(|index| course.built_in_standing(index)), [Standing::Finished, Standing::New]);
        assert_eq!(course.next_lesson, NextLesson::Continue(1));
        assert_eq!(essentials(&course.built_in), [0, 2]);
    }

    #[test]
    fn the_first_hour_passes_over_the_other_lessons_and_has_an_end() {
        let files = ["id: a\nessential: true", "id: b", "id: c\nessential: true", "id: d"];
        let course = Course {
            built_in: Ptr::new(files.map(String::from).into()),
            running: Some(RunningLesson::default()),
            ..Course::default()
        };
        assert_eq!(
            ["a", "b", "c"].map(|id| course.next(id)),
            [Some(Next::Lesson(2)), Some(Next::Lesson(3)), None]
        );
    }

    #[test]
    fn a_lesson_continues_with_its_challenge_and_an_assignment_not_into_the_course() {
        let next = |(index, id)| {
            let course = Course {
                assignments: Ptr::new(vec![of("e"), of("ac")]),
                running: Some(RunningLesson { index, ..RunningLesson::default() }),
                ..course()
            };
            course.next(id)
        };
        assert_eq!(
            [(Some(0), "e"), (Some(1), "a"), (Some(2), "c")].map(next),
            [None, Some(Next::Exercise(of("ac"), 1)), None]
        );
        // A practice variant is not among the listed exercises.
        assert_eq!(
            [(Some(3), "c"), (None, "x"), (Some(5), "d")].map(next),
            [Some(Next::Challenge(1)), Some(Next::Lesson(2)), None]
        );
    }
}
