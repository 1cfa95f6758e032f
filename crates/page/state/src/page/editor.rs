//! Validates the teacher's draft, runs it as a guest cluster, and records what the teacher does there.
//!
//! Changed steps are sent to the running cluster, so that goals are evaluated against what the teacher has done so far.
//! The cluster restarts only when its initial state changes, or on request.

use std::rc::Rc;

use protocol::host::Boot;
use protocol::teach::{Job, JobResult};
use protocol::worker::{ClusterKind, NoticeKind, Request};

use super::{Before, Effect, EffectResult, FocusTarget, JobPurpose, Page};
use crate::components::notice::Topic;
use crate::learn::assignment::built_in;
use crate::learn::course::split;
use crate::ptr::Ptr;
use crate::session::Session;
use crate::teach::editor::{Editor, OpenDraft, RecorderState, Sheet};
use crate::teach::edits::Part;
use crate::teach::library::LibraryChange;
use crate::teach::recording::Recording;
use crate::teach::{JobError, Replaying, TeachTab, problems};
use crate::view::{View, ViewAction};

/// How long a draft must stay unchanged before it is validated, in milliseconds.
const VALIDATION_DELAY: u32 = 200;
/// How long the initial state must stay unchanged before a running preview restarts, in milliseconds.
const RESTART_DELAY: u32 = 700;

/// Something that the teacher does with an exercise.
#[derive(Clone, Debug, PartialEq)]
pub enum EditorIntent {
    /// Opens the teacher's tools: the editor while it records, and else the results.
    OpenTools,
    /// The draft has changed, or another draft or step has been opened.
    Edit(OpenDraft),
    /// Plays the draft's solution.
    Check,
    /// Restarts the preview at the open step.
    RestartPreview,
    /// Restarts the preview, and records a part of the draft in it.
    Record(Part),
    /// Makes the open view a step of the demonstration.
    RecordView,
    /// The recording has been written into the draft.
    StopRecording,
    /// Finds out whether these drafts can be handed out.
    CheckHandout(Vec<String>),
    /// Lays out the worksheet of an assignment, or with `true` its answer key.
    Print(String, bool),
    /// Changes the teacher's copies of exercises.
    Library(LibraryChange),
    /// Replays a learner's work on the exercise with this text, from the step with this index.
    Replay(Rc<str>, Replaying, usize),
}

/// Returns the draft for which the preview must be restarted, if the editor is open.
fn outdated<'a>(session: &'a Session, view: &View) -> Option<&'a OpenDraft> {
    let (editor, is_open) = (&session.teach.editor, view.teach == Some(TeachTab::Editor));
    editor.valid_draft().filter(|draft| is_open && session.cluster_number > 0 && !editor.is_requested(draft))
}

impl Page {
    pub(super) fn act_on_editor(&mut self, intent: EditorIntent) {
        let editor = self.session.teach.editor.clone();
        match intent {
            EditorIntent::OpenTools => {
                let tab = editor.recorded_part().map_or(TeachTab::Results, |_| TeachTab::Editor);
                self.change_view(ViewAction::Teach(Some(tab)));
            }
            EditorIntent::Edit(draft) => {
                if draft.text != editor.draft.text || editor.parsed.is_none() {
                    self.editor_mut().checked = None;
                    self.effects
                        .push(Effect::After(VALIDATION_DELAY, EffectResult::Validate(draft.text.clone())));
                }
                if draft.key != editor.draft.key {
                    self.editor_mut().recorder = RecorderState::Idle;
                }
                self.editor_mut().draft = draft;
            }
            EditorIntent::Check => {
                let text = editor.draft.text.clone();
                self.editor_mut().checked = Some((text.clone(), None));
                self.effects
                    .push(Effect::Jobs(vec![Job::Check { exercise: text.clone() }], JobPurpose::Check(text)));
            }
            EditorIntent::RestartPreview => self.restart_preview((editor.draft.step, false)),
            EditorIntent::Record(part) => {
                self.restart_preview(part.start());
                self.editor_mut().recorder = RecorderState::Recording(part, Box::default());
            }
            EditorIntent::RecordView => self.record(Recording::look),
            EditorIntent::StopRecording => {
                let RecorderState::Recording(part, recording) = &editor.recorder else {
                    return;
                };
                let (part, skipped) = (*part, recording.skipped);
                // The preview now offers the actions or steps, which need the cluster as it was before them.
                match part {
                    Part::Actions(_) => self.restart_preview(part.start()),
                    Part::Steps(_) => self.restart_preview((0, false)),
                    Part::Setup | Part::Solution(_) => {}
                }
                self.editor_mut().recorder =
                    if skipped > 0 { RecorderState::Incomplete(part, skipped) } else { RecorderState::Idle };
            }
            EditorIntent::CheckHandout(drafts) => {
                // Starting the cluster also finds a configuration or a set-up that does not work.
                let start = |exercise| Job::Solve { exercise, steps: 0, with_actions: false };
                (self.editor_mut().handout_problems, self.editor_mut().sheet) = (None, None);
                self.effects.push(Effect::Jobs(drafts.into_iter().map(start).collect(), JobPurpose::HandOut));
            }
            EditorIntent::Print(assignment, is_solved) => {
                let lang = self.view.environment.lang;
                let jobs = split(&assignment).into_iter().map(|exercise| Job::Worksheet {
                    exercise,
                    lang,
                    is_solved,
                });
                self.editor_mut().sheet = Some(Sheet::Preparing);
                self.effects.push(Effect::Jobs(jobs.collect(), JobPurpose::Print(is_solved)));
            }
            EditorIntent::Library(change) => self.effects.push(Effect::Library(Some(change))),
            EditorIntent::Replay(exercise, replaying, step) => self.start_replay(&exercise, replaying, step),
        }
    }

    fn editor_mut(&mut self) -> &mut Editor {
        Rc::make_mut(&mut self.session_mut().teach.editor.0)
    }

    pub(super) fn validate(&mut self, text: String) {
        if text == self.session.teach.editor.draft.text {
            self.effects
                .push(Effect::Jobs(vec![Job::Parse { exercise: text.clone() }], JobPurpose::Validate(text)));
        }
    }

    /// Stores the problems of a text that was parsed or `is_checked`. Jobs can end in any order, so only the latest
    /// text counts.
    pub(super) fn validated(&mut self, text: String, is_checked: bool, outcome: Result<JobResult, JobError>) {
        if text == self.session.teach.editor.draft.text {
            let (editor, found) = (self.editor_mut(), problems::found(outcome));
            if is_checked && found.iter().all(|problem| problem.is_warning()) {
                editor.passed.push(text.clone());
            }
            let report = if is_checked { &mut editor.checked } else { &mut editor.parsed };
            *report = Some((text, Some(found)));
        }
    }

    pub(super) fn handout_checked(&mut self, outcomes: Vec<Result<JobResult, JobError>>) {
        let first = |outcome| problems::found(outcome).into_iter().next().map(|problem| problem.message);
        self.editor_mut().handout_problems = Some(Ptr::new(outcomes.into_iter().map(first).collect()));
    }

    pub(super) fn laid_out(&mut self, is_key: bool, outcomes: Vec<Result<JobResult, JobError>>) {
        let blocks = |outcome| match outcome {
            Ok(JobResult::Worksheet(Ok(blocks))) => Ok(blocks),
            failed => Err(problems::message(failed)),
        };
        let all: Result<Vec<_>, _> = outcomes.into_iter().map(blocks).collect();
        self.editor_mut().sheet =
            Some(all.map_or_else(Sheet::Failed, |all| Sheet::Ready(Ptr::new(all.concat()), is_key)));
    }

    /// Restarts the cluster, and plays the solution up to the step with this index, with or without its actions.
    fn restart_preview(&mut self, (steps, with_actions): (usize, bool)) {
        let Some(draft) = self.session.teach.editor.valid_draft().cloned() else { return };
        let (boot, exercise, replaced) =
            (built_in(&draft.text), draft.text.clone(), self.session.cluster_number);
        let number = self.editor_mut().request_preview(Some((draft, replaced)));
        if steps == 0 && !with_actions {
            self.post(Request::Preview { boot: protocol::encode(&boot).into(), log: None });
        } else {
            let job = Job::Solve { exercise, steps, with_actions };
            self.effects.push(Effect::Jobs(vec![job], JobPurpose::Preview(number, Box::new(boot))));
        }
    }

    pub(super) fn restart_outdated_preview(&mut self, draft: &OpenDraft) {
        if outdated(&self.session, &self.view) == Some(draft) {
            self.restart_preview((draft.step, false));
        }
    }

    pub(super) fn start_solved_preview(
        &mut self,
        number: u32,
        boot: &Boot,
        outcome: Result<JobResult, JobError>,
    ) {
        if number != self.session.teach.editor.preview_number {
            return;
        }
        match outcome {
            Ok(JobResult::Solve(Ok(log))) => {
                self.post(Request::Preview { boot: protocol::encode(boot).into(), log: Some(log.into()) })
            }
            failed => self.notify(Topic::Worker(NoticeKind::Rejected), problems::message(failed)),
        }
    }

    /// Keeps the preview in step with the draft.
    pub(super) fn follow_preview(&mut self, before: &Before) {
        let (session, view) = (self.session.clone(), self.view.clone());
        if let Some(draft) =
            outdated(&session, &view).filter(|new| Some(*new) != outdated(&before.session, &before.view))
        {
            let delay = if session.kind == ClusterKind::Preview { RESTART_DELAY } else { 0 };
            self.effects.push(Effect::After(delay, EffectResult::RestartPreview(draft.clone())));
        }
        // Outside the editor, another cluster can replace the preview, and a pending one must not replace that.
        let is_left = |session: &Session, view: &View| {
            view.teach != Some(TeachTab::Editor) && session.kind != ClusterKind::Preview
        };
        if is_left(&session, &view) && !is_left(&before.session, &before.view) {
            self.editor_mut().request_preview(None);
            self.editor_mut().recorder = RecorderState::Idle;
        } else if session.runs_preview() {
            let editor = &session.teach.editor;
            let edited = editor.valid_draft().filter(|draft| Some(*draft) != editor.sent.as_ref());
            // A rewind restores an older version.
            let lost =
                editor.sent.as_ref().filter(|_| session.timeline.epoch != before.session.timeline.epoch);
            if let Some(draft) = edited.or(lost) {
                self.send(protocol::ViewCommand::Draft { text: draft.text.clone(), step: draft.step });
                self.change_view(ViewAction::LessonStep(Some((draft.id.clone(), draft.step))));
                self.editor_mut().sent = Some(draft.clone());
            }
        }
    }

    /// Changes the recording, if there is one.
    pub(super) fn record(&mut self, change: impl FnOnce(&mut Recording)) {
        if self.session.teach.editor.recorded_part().is_some()
            && let RecorderState::Recording(_, recording) = &mut self.editor_mut().recorder
        {
            change(recording);
        }
    }

    /// Begins to record once the preview has restarted. A demonstration is recorded in the views.
    pub(super) fn follow_recording(&mut self, before: &Before) {
        if self.session.cluster_number != before.session.cluster_number {
            self.record(|recording| *recording = Recording::default());
        }
        let part = self.session.teach.editor.recorded_part().filter(|_| self.session.runs_preview());
        if part.is_some() != self.view.cluster.is_recording {
            self.change_view(ViewAction::Recording(part.is_some()));
            if let Some(Part::Steps(_)) = part {
                self.change_view(ViewAction::RecordSteps);
            }
            self.effects.extend(part.map(|_| Effect::Focus(FocusTarget::Terminal)));
        }
        if let RecorderState::Recording(_, recording) = &self.session.teach.editor.recorder
            && self.view.cluster.records_steps
            && let stage = self.view.open_view(&self.session.path)
            && stage != recording.stage
        {
            self.record(|recording| recording.stage = stage);
        }
    }
}
