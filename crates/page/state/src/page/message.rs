//! What can happen to the page, and which module handles it.

use protocol::lesson::LessonAction;
use protocol::teach::JobResult;
use protocol::worker::{self, Request, SnapshotMessage};
use protocol::{Fault, Input, snapshot};

use super::{
    ClusterIntent, CommandIntent, CourseIntent, EditorIntent, FileIntent, JobPurpose, LessonIntent,
    LessonUse, Page, SlideIntent, SteppingIntent, TypedLine,
};
use crate::components::files::FilesAction;
use crate::highlight::HighlightAction;
use crate::learn::LinkedLesson;
use crate::learn::catalog::Catalog;
use crate::learn::course::CourseAction;
use crate::ptr::Ptr;
use crate::session::SessionAction;
use crate::stepper::StepperAction;
use crate::teach::editor::OpenDraft;
use crate::teach::{JobError, results};
use crate::view::ViewAction;
use crate::view::frame::FrameAction;
use crate::view::snapshot::SnapshotAction;
use crate::views::changes::ChangesAction;
use crate::views::keys::KeysAction;
use crate::views::sizing::SizingAction;
use crate::views::storage::StorageAction;

/// Declares [`Message`], with a conversion from the type of each variant.
macro_rules! messages {
    ($($(#[$doc:meta])* $variant:ident($type:ty),)*) => {
        /// Something that has happened. An *action* only changes the state. An *intent* is what the user wants done,
        /// and can also have effects.
        pub enum Message {
            $($(#[$doc])* $variant($type),)*
        }

        $(impl From<$type> for Message {
            fn from(value: $type) -> Message {
                Message::$variant(value)
            }
        })*
    };
}

messages! {
    /// The user has opened or selected something.
    View(ViewAction),
    /// The user has pointed at a field, or pinned one.
    Highlight(HighlightAction),
    /// The user has closed a notice or chosen a command, or there is something to report.
    Session(SessionAction),
    /// The teacher has added or selected results.
    Results(results::ResultsAction),
    /// The user changes the cluster.
    Input(Input),
    /// The user asks the cluster's worker for something.
    Request(Request),
    /// The user asks the worker of the open database file for something.
    SnapshotRequest(snapshot::Request),
    /// The user moves through a request, or through time.
    Stepping(SteppingIntent),
    /// The user runs a command, or saves the editor's text.
    Command(CommandIntent),
    /// The user acts on the cluster as a whole.
    Cluster(ClusterIntent),
    /// The user acts on a file.
    File(FileIntent),
    /// The learner starts an exercise, or acts on their progress.
    Course(CourseIntent),
    /// The learner presses a button of the running lesson.
    Lesson(LessonIntent),
    /// The teacher starts or ends a presentation.
    Slides(SlideIntent),
    /// The teacher works in the exercise editor.
    Editor(EditorIntent),
    /// All that the cluster's worker has sent since the last frame. The states in between are never acted on.
    Worker(Vec<worker::Message>),
    /// The worker of the open database file has news.
    Snapshot(SnapshotMessage),
    /// An effect has its result.
    EffectResult(EffectResult),
}

/// Declares that a type is a message, by way of the variant of another that wraps it.
macro_rules! wrapped_messages {
    ($($type:ty => $variant:path,)*) => {
        $(impl From<$type> for Message {
            fn from(value: $type) -> Message {
                $variant(value).into()
            }
        })*
    };
}

wrapped_messages! {
    Fault => Input::Fault,
    LessonAction => Input::Lesson,
    ChangesAction => ViewAction::Changes,
    FilesAction => ViewAction::Files,
    FrameAction => ViewAction::Frame,
    KeysAction => ViewAction::Keys,
    SizingAction => ViewAction::Sizing,
    StorageAction => ViewAction::Storage,
    SnapshotAction => ViewAction::Snapshot,
    StepperAction => ViewAction::Stepper,
}

/// The result of the [`super::Effect`] of the same name, with the arguments that say what it was for.
#[derive(Debug, PartialEq)]
pub enum EffectResult {
    /// The terminal is at its prompt.
    Prompt(TypedLine),
    /// The answers.
    Catalog(Ptr<Catalog>),
    /// The files of the built-in lessons.
    Lessons(Vec<String>, LessonUse),
    /// The text of the link's assignment; `None` if the link is damaged.
    Unpacked(Option<String>, LinkedLesson),
    /// The teacher's copies of exercises, and whether they will outlast the page.
    Library(Vec<String>, bool),
    /// The outcome of each job.
    Jobs(Vec<Result<JobResult, JobError>>, JobPurpose),
    /// The draft had this text when the timer for its validation was set.
    Validate(String),
    /// The timer for restarting the preview was set for this draft.
    RestartPreview(OpenDraft),
}

impl Page {
    pub(super) fn handle(&mut self, message: Message) {
        match message {
            Message::View(action) => self.view = self.view.clone().reduce_on_screen(action),
            Message::Highlight(action) if self.view.cluster.snapshot.is_some() => {
                self.snapshot_highlight = self.snapshot_highlight.clone().reduce(action)
            }
            Message::Highlight(action) => self.highlight = self.highlight.clone().reduce(action),
            Message::Session(action) => self.change_session(action),
            Message::Results(action) => self.change_results(action),
            Message::Input(input) => self.input(input),
            Message::Request(request) => self.request(request),
            Message::SnapshotRequest(request) => self.request_of_snapshot(request),
            Message::Stepping(intent) => self.step(intent),
            Message::Command(intent) => self.act_on_command(intent),
            Message::Cluster(intent) => self.act_on_cluster(intent),
            Message::File(intent) => self.act_on_file(intent),
            Message::Course(intent) => self.act_on_course(intent),
            Message::Lesson(intent) => self.act_on_lesson(intent),
            Message::Slides(intent) => self.act_on_slides(intent),
            Message::Editor(intent) => self.act_on_editor(intent),
            Message::Worker(messages) => messages.into_iter().for_each(|message| self.receive(message)),
            Message::Snapshot(message) => self.receive_from_snapshot(message),
            Message::EffectResult(result) => self.finish_effect(result),
        }
    }

    fn finish_effect(&mut self, result: EffectResult) {
        match result {
            EffectResult::Prompt(line) => self.type_at_prompt(line),
            EffectResult::Catalog(catalog) => self.session_mut().course.catalog = Some(catalog),
            EffectResult::Lessons(files, purpose) => {
                self.change_session(SessionAction::Course(CourseAction::BuiltIn(files)));
                self.use_lessons(purpose);
            }
            EffectResult::Unpacked(text, link) => self.open_unpacked(text, &link),
            EffectResult::Library(library, is_stored) => self.set_library(library, is_stored),
            EffectResult::Jobs(outcomes, purpose) => self.finish_jobs(outcomes, purpose),
            EffectResult::Validate(text) => self.validate(text),
            EffectResult::RestartPreview(draft) => self.restart_outdated_preview(&draft),
        }
    }

    fn finish_jobs(&mut self, mut outcomes: Vec<Result<JobResult, JobError>>, purpose: JobPurpose) {
        let mut only = || outcomes.pop().expect("this purpose has one job");
        match purpose {
            JobPurpose::Open(text) => self.assign_opened(text, only()),
            JobPurpose::List(assignments, lang) => self.list_assigned(&assignments, lang, only()),
            JobPurpose::Present(script, origin) => self.prepared(script, origin, only()),
            JobPurpose::Grade(file, exercises) => {
                self.change_results(results::ResultsAction::Graded(file, only(), exercises))
            }
            JobPurpose::AddCopy(file) => self.add_copy(file, outcomes),
            JobPurpose::Validate(text) => self.validated(text, false, only()),
            JobPurpose::Check(text) => self.validated(text, true, only()),
            JobPurpose::Preview(number, boot) => self.start_solved_preview(number, &boot, only()),
            JobPurpose::HandOut => self.handout_checked(outcomes),
            JobPurpose::Print(is_key) => self.laid_out(is_key, outcomes),
        }
    }
}
