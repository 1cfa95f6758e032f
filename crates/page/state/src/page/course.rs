//! Loads the course and the learner's progress, and starts lessons and assignments.

use i18n::Lang;
use protocol::host::Boot;
use protocol::lesson::Variant;
use protocol::slides::Script;
use protocol::teach::{Job, JobResult, exercise_id, find_lesson};
use protocol::worker::{NoticeKind, Request};
use serde_bytes::ByteBuf;

use super::{Before, Effect, JobPurpose, LinkTarget, Page};
use crate::components::notice::Topic;
use crate::learn::assignment::{self, Assignment, AssignmentChange, Exercise};
use crate::learn::course::{self, Course, CourseAction, Summaries, pref};
use crate::learn::{LearnPage, LessonSource, LinkedLesson};
use crate::ptr::Ptr;
use crate::session::{Session, SessionAction};
use crate::teach::slides::ShowOrigin;
use crate::teach::{JobError, TeachTab, problems};
use crate::view::{View, ViewAction};

/// Something that the learner does outside a lesson's steps.
#[derive(Clone, Debug, PartialEq)]
pub enum CourseIntent {
    /// Starts the built-in lesson or challenge whose file has this index, or a practice variant of it.
    StartBuiltIn(usize, Option<u16>),
    /// Starts the exercise with this index, after asking for a name if the assignment needs one.
    StartAssigned(Assignment, usize),
    /// Sets the name that goes into results.
    SetLearner(String),
    /// Sets the name that was asked for, and starts the exercise.
    EnterName(String),
    /// Removes the assignment with these exercises. Its results stay stored.
    Remove(Vec<Exercise>),
    /// Downloads the results of an assignment in one file, or else the running lesson's result.
    ExportResult(Option<Assignment>),
    /// Deletes the learner's name and progress.
    StartOver,
}

/// What the files of the built-in lessons are needed for. They are downloaded at their first use.
#[derive(Clone, Debug, PartialEq)]
pub enum LessonUse {
    /// To list them.
    List,
    /// To start the essential lesson with this number, or the last if the course has become shorter.
    StartNumbered(usize),
    /// To start the one with this ID.
    Start(String),
    /// The same for an ID in the URL. With `true`, that is a shared link.
    Resume(String, bool),
    /// To present the one with this ID.
    Present(String, ShowOrigin),
    /// To share the exercise with this text, by its ID if it is one of them.
    Share(String),
    /// To grade the teacher's result files.
    Grade,
}

fn encode(boots: impl Iterator<Item = Boot>) -> Vec<ByteBuf> {
    boots.map(|boot| protocol::encode(&boot).into()).collect()
}

/// Returns the summaries that a job has made of `count` exercises, or for each why it has not.
fn summaries(outcome: Result<JobResult, JobError>, count: usize) -> Summaries {
    match outcome {
        Ok(JobResult::Summarize(summaries)) => summaries,
        failed => vec![Err(problems::message(failed)); count],
    }
}

impl Page {
    pub(super) fn act_on_course(&mut self, intent: CourseIntent) {
        let course = self.session.course.clone();
        match intent {
            CourseIntent::StartBuiltIn(index, practice) => course
                .built_in
                .get(index)
                .into_iter()
                .for_each(|text| self.start_built_in(text, practice, false)),
            CourseIntent::StartAssigned(assignment, index) => self.start_assigned(&assignment, index, false),
            CourseIntent::SetLearner(name) => self.set_learner(name),
            CourseIntent::EnterName(learner) => {
                let Some((of, index)) = course.naming else { return };
                self.set_learner(learner.clone());
                self.start_assigned(&Assignment { learner, exercises: of.exercises.clone() }, index, true);
            }
            CourseIntent::Remove(exercises) => {
                self.effects.push(Effect::Assignments(Some(AssignmentChange::Remove(exercises))))
            }
            CourseIntent::ExportResult(of) => {
                let learner = of
                    .as_ref()
                    .filter(|of| of.has_variables())
                    .map_or(course.learner, |of| of.learner.clone());
                self.post(Request::ExportResult {
                    learner,
                    assignment: encode(of.iter().flat_map(Assignment::boots)),
                });
            }
            CourseIntent::StartOver => {
                self.set_learner(String::new());
                self.post(Request::ClearProgress);
                self.effects.push(Effect::Assignments(Some(AssignmentChange::ForgetLearner)));
            }
        }
    }

    fn set_learner(&mut self, name: String) {
        self.effects.push(Effect::Store(pref::LEARNER, name.clone()));
        self.session_mut().course.learner = name;
    }

    /// Loads the lessons, the progress and the summaries of assigned exercises once a lesson or Learn needs them.
    pub(super) fn load_course(&mut self, before: &Before) {
        let (session, view) = (self.session.clone(), self.view.clone());
        let (course, old) = (&session.course, &before.session.course);
        let known = |course: &Course| (!course.progress.is_empty()).then_some(course.next_lesson);
        if let Some(next) = known(course).filter(|next| Some(*next) != known(old)) {
            self.effects.push(Effect::Store(pref::NEXT_LESSON, next.to_pref()));
        }
        let is_editing = |view: &View| view.teach == Some(TeachTab::Editor);
        if is_editing(&view) && !is_editing(&before.view) {
            self.with_lessons(LessonUse::List);
        }
        let is_needed = |session: &Session, view: &View| view.learn.is_some() || session.lesson.is_some();
        if !is_needed(&session, &view) {
            return;
        }
        let is_new = !is_needed(&before.session, &before.view);
        if is_new {
            self.with_lessons(LessonUse::List);
        }
        let lists_others =
            view.learn.is_some() != before.view.learn.is_some() || course.assignments != old.assignments;
        if is_new
            || lists_others
            || course.built_in != old.built_in
            || session.restarts != before.session.restarts
        {
            self.post(Request::LoadProgress { boots: encode(course.boots()) });
        }
        let lang = view.environment.lang;
        let is_outdated = lists_others || lang != before.view.environment.lang;
        if is_outdated && view.learn.is_some() && !course.assignments.is_empty() {
            self.summarize(
                course.assigned().cloned().collect(),
                JobPurpose::List(course.assignments.clone(), lang),
            );
        }
    }

    /// Has exercises parsed outside the cluster's worker, because they may be a stranger's.
    fn summarize(&mut self, exercises: Vec<String>, purpose: JobPurpose) {
        let job = Job::Summarize { exercises, lang: self.view.environment.lang };
        self.effects.push(Effect::Jobs(vec![job], purpose));
    }

    pub(super) fn list_assigned(
        &mut self,
        of: &Ptr<Vec<Assignment>>,
        lang: Lang,
        outcome: Result<JobResult, JobError>,
    ) {
        let course = &self.session.course;
        if *of == course.assignments && lang == self.view.environment.lang {
            self.session_mut().course.summaries = Ptr::new(summaries(outcome, course.assigned().count()));
        }
    }

    pub(super) fn with_lessons(&mut self, purpose: LessonUse) {
        if self.session.course.built_in.is_empty() {
            self.effects.push(Effect::Lessons(purpose));
        } else {
            self.use_lessons(purpose);
        }
    }

    pub(super) fn use_lessons(&mut self, purpose: LessonUse) {
        let all = self.session.course.built_in.clone();
        let named = |id: &str| find_lesson(id, &all).map(|index| &all[index]);
        match purpose {
            LessonUse::List => {}
            LessonUse::StartNumbered(number) => {
                let files = course::essentials(&all);
                if let Some(file) = files.get(number).or(files.last()) {
                    self.start_built_in(&all[*file], None, false);
                }
            }
            LessonUse::Start(id) => {
                named(&id).into_iter().for_each(|text| self.start_built_in(text, None, false))
            }
            LessonUse::Resume(id, is_shared) => match named(&id) {
                Some(text) => {
                    self.start_built_in(text, self.session.course.practice.filter(|_| !is_shared), true)
                }
                None if is_shared => self.notify(Topic::LessonNotFound, ""),
                None => _ = self.resume_assigned(&id),
            },
            LessonUse::Present(id, origin) => match named(&id) {
                Some(text) => self.prepare(self.session.course.script(text), origin),
                None => self.notify(Topic::LessonNotFound, ""),
            },
            LessonUse::Share(text) => self.effects.push(match exercise_id(&text) {
                id if !self.view.environment.has_links => {
                    Effect::Download(format!("{}.yaml", id.unwrap_or("exercise")), text.into())
                }
                Some(id) if all.contains(&text) => Effect::Copy(LinkTarget::Lesson(id.into())),
                _ => Effect::Copy(LinkTarget::Exercise(text)),
            }),
            LessonUse::Grade => self.grade(),
        }
    }

    /// Starts or presents the lesson that a link refers to.
    pub(super) fn open_link(&mut self, link: LinkedLesson) {
        match link.source.clone() {
            LessonSource::Slide(script, index) => self.prepare(script, ShowOrigin::Reload(index)),
            LessonSource::Packed(packed) => self.effects.push(Effect::Unpack(packed, link)),
            LessonSource::Id(id) if link.is_presented => {
                self.with_lessons(LessonUse::Present(id, ShowOrigin::Link))
            }
            LessonSource::Id(id) => {
                // After a reload the ID is that of the exercise started last, even if a built-in lesson has it too.
                let was_assigned = !link.is_shared && self.session.course.last_exercise.is_some();
                if !(was_assigned && self.resume_assigned(&id)) {
                    self.with_lessons(LessonUse::Resume(id, link.is_shared));
                }
            }
        }
    }

    /// Opens the assignment of a link, or presents its first exercise.
    pub(super) fn open_unpacked(&mut self, text: Option<String>, link: &LinkedLesson) {
        let text = if link.is_presented {
            text.and_then(|text| course::split(&text).into_iter().next())
        } else {
            text
        };
        match text {
            Some(text) if link.is_presented => self.prepare(Script::Exercise(text), ShowOrigin::Link),
            Some(text) => self.open_assignment(&text),
            None if link.is_shared || link.is_presented => {
                self.notify(Topic::Worker(NoticeKind::LinkDamaged), "")
            }
            None => {}
        }
    }

    /// Has the exercises of a link or file validated, in place of any others.
    pub(super) fn open_assignment(&mut self, text: &str) {
        let text = Ptr::new(text.trim_start_matches('\u{feff}').to_owned());
        let has_too_many = course::split(&text).len() > course::MAX_EXERCISES;
        self.session_mut().course.opened = (!has_too_many).then(|| text.clone());
        if has_too_many {
            return self.notify(Topic::TooManyExercises, "");
        }
        self.effects.push(Effect::Assignments(None));
        self.summarize(course::documents(&text), JobPurpose::Open(text));
    }

    /// Starts the assignment if it is valid. A learner who returns to one of several exercises chooses among them.
    pub(super) fn assign_opened(&mut self, text: Ptr<String>, outcome: Result<JobResult, JobError>) {
        if self.session_mut().course.opened.take_if(|opened| *opened == text).is_none() {
            return;
        }
        self.change_session(SessionAction::Dismiss(Topic::InvalidExercise));
        let exercises = match course::validated(&text, summaries(outcome, course::documents(&text).len())) {
            Ok(exercises) => exercises,
            Err(errors) => return self.notify(Topic::InvalidExercise, errors),
        };
        match self.session.course.assignments.iter().find(|known| known.exercises == exercises).cloned() {
            Some(known) if exercises.len() > 1 => {
                self.effects.push(Effect::Assignments(Some(AssignmentChange::PutFirst(known))));
                self.change_view(ViewAction::Learn(Some(LearnPage::Index)));
            }
            known => self.start_assigned(
                &known.unwrap_or(Assignment { exercises, learner: String::new() }),
                0,
                true,
            ),
        }
    }

    /// Continues the assigned exercise with this ID, and returns whether there is one.
    fn resume_assigned(&mut self, id: &str) -> bool {
        let course = self.session.course.clone();
        let found = assignment::find(&course.assignments, id, course.last_exercise);
        found.map(|(assignment, index)| self.start_assigned(assignment, index, true)).is_some()
    }

    fn start_assigned(&mut self, assignment: &Assignment, index: usize, keep_running: bool) {
        match assignment.boots().nth(index) {
            Some(boot) if !assignment.needs_name() => self.start_lesson(&boot, Some(index), keep_running),
            _ => {
                let naming = CourseAction::Naming(Some((Ptr::new(assignment.clone()), index)));
                self.change_session(SessionAction::Course(naming));
            }
        }
        self.effects.push(Effect::PersistStorage);
        self.effects.push(Effect::Assignments(Some(AssignmentChange::PutFirst(assignment.clone()))));
    }

    fn start_built_in(&mut self, text: &str, practice: Option<u16>, keep_running: bool) {
        self.session_mut().course.practice = practice;
        self.effects.push(Effect::Store(pref::PRACTICE, practice.iter().map(u16::to_string).collect()));
        let variant = practice.map_or(Variant::Default, Variant::Practice);
        self.start_lesson(&Boot { variant, ..assignment::built_in(text) }, None, keep_running);
    }

    /// Starts a lesson in a separate cluster. `index` is its place in the first assignment, if it has one.
    fn start_lesson(&mut self, boot: &Boot, index: Option<usize>, keep_running: bool) {
        self.session_mut().course.last_exercise = index;
        self.effects.push(Effect::Store(pref::LAST_EXERCISE, index.iter().map(usize::to_string).collect()));
        self.post(Request::StartLesson { boot: protocol::encode(boot).into(), keep_running });
    }
}
