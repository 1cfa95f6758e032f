//! Grades the class's result files against the teacher's copies of the exercises.

use std::rc::Rc;

use protocol::host::Boot;
use protocol::teach::{Job, JobResult, MarkingSchemes};
use protocol::worker::Request;

use super::{Before, Effect, JobPurpose, LessonUse, Page};
use crate::components::notice::Topic;
use crate::ptr::Ptr;
use crate::session::SessionAction;
use crate::teach::library::LibraryChange;
use crate::teach::results::{ACCEPTED_PREF, ResultsAction};
use crate::teach::{JobError, Replaying, TeachTab, problems};
use crate::view::ViewAction;

impl Page {
    pub(super) fn change_results(&mut self, action: ResultsAction) {
        match action {
            // This or another tab may have handed out an exercise since the last files were added.
            ResultsAction::Add(_) => self.effects.push(Effect::Library(None)),
            ResultsAction::Clear => self.effects.push(Effect::ClearClass),
            _ => {}
        }
        let before = self.session.teach.results.0.clone();
        let after = before.clone().reduce(action);
        if after.accepted != before.accepted {
            self.effects.push(Effect::Store(ACCEPTED_PREF, after.accepted.join(" ")));
        }
        self.session_mut().teach.results = Ptr(after);
    }

    /// Reads the teacher's copies whenever the results are opened, and the stored files the first time.
    pub(super) fn load_class(&mut self, before: &Before) {
        if self.view.teach == Some(TeachTab::Results) && before.view.teach != self.view.teach {
            self.effects.push(Effect::Library(None));
            if !std::mem::replace(&mut self.session_mut().teach.has_loaded_class, true) {
                self.effects.push(Effect::LoadClass);
            }
        }
    }

    pub(super) fn set_library(&mut self, library: Vec<String>, is_stored: bool) {
        self.session_mut().teach.is_library_stored = is_stored;
        self.change_results(ResultsAction::Library(library));
        if !self.session.teach.results.unqueued().is_empty() {
            self.with_lessons(LessonUse::Grade);
        }
    }

    /// Queues a job for each file that needs one.
    pub(super) fn grade(&mut self) {
        let (results, built_in) = (self.session.teach.results.clone(), self.session.course.built_in.to_vec());
        let (exercises, files) =
            (Rc::new(MarkingSchemes { assigned: results.library.clone(), built_in }), results.unqueued());
        self.change_results(ResultsAction::Queued(files.iter().map(|file| file.id).collect()));
        for file in files {
            let lang = self.view.environment.lang;
            let job = Job::Grade { file: file.bytes.to_vec(), exercises: (*exercises).clone(), lang };
            self.effects.push(Effect::Jobs(vec![job], JobPurpose::Grade(file.id, exercises.clone())));
        }
    }

    /// Adds the exercises of a file to the teacher's copies, if all are valid.
    pub(super) fn add_copy(&mut self, file: String, outcomes: Vec<Result<JobResult, JobError>>) {
        if let Some(problem) = outcomes.into_iter().flat_map(problems::found).next() {
            return self.notify(Topic::InvalidExercise, problem.to_string());
        }
        self.change_session(SessionAction::Dismiss(Topic::InvalidExercise));
        self.effects.push(Effect::Library(Some(LibraryChange::Add(file))));
    }

    /// Replaces the cluster with the replay of an exercise, paused at the start of a step.
    pub(super) fn start_replay(&mut self, exercise: &str, replaying: Replaying, step: usize) {
        let replay = &replaying.replay;
        let Some(&start) = replay.starts.get(step) else { return };
        let boot =
            Boot { lesson: Some(exercise.to_owned()), variant: replay.variant.clone(), ..Boot::default() };
        self.post(Request::Replay {
            boot: protocol::encode(&boot).into(),
            log: replay.log.clone().into(),
            start,
        });
        self.change_view(ViewAction::Replay(replaying));
    }
}
