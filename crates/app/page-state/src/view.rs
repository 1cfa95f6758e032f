//! What is open and selected. Each concern has its own module; this one combines them and applies the effects of one on
//! another.

use std::collections::BTreeSet;
use std::rc::Rc;

use protocol::ViewKind;
use protocol::lesson::{self, ViewSelection};
use protocol::view::Breakpoint;
use yew::Reducible;

use crate::Ptr;
use crate::components::documents::Documents;
pub use crate::components::documents::{Doc, DocumentAction};
use crate::components::files::rules::abbreviate;
use crate::components::files::{Files, FilesAction};
use crate::components::lesson::views::Pick;
use crate::components::snapshot::{Snapshot, SnapshotAction};
pub use crate::frame::Panel;
use crate::frame::{Frame, FrameAction, Tab};
use crate::selection::{Presentation, Selection};
pub use crate::selection::{Select, ValueFormat};
use crate::stepper::{Position, Stepper, StepperAction};
use crate::teach::{Replaying, TeachTab};
use crate::views::bytes::{BytesSource, DecoderAction};
pub use crate::views::bytes::{DecoderInput, RequestSelection, Subject};
use crate::views::changes::{ChangesAction, ChangesSelection};
use crate::views::keys::KeySelection;
pub use crate::views::keys::KeysAction;
use crate::views::keys::list::KeyListAction;
use crate::views::overview::example;
use crate::views::raft::scenario::Progress;
use crate::views::sizing::{Sizing, SizingAction};
use crate::views::storage::{StorageAction, StorageSelection};

/// Everything that the user has opened or selected.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    /// The current view.
    pub view_kind: ViewKind,
    /// Counts how often a new cluster has cleared the selections. A lesson then makes its own again.
    pub resets: u32,
    /// The panel over the main area.
    pub panel: Option<Panel>,
    /// The term that the glossary opens at.
    pub glossary_term: Option<String>,
    /// The dock, the timeline and presenter mode.
    pub frame: Frame,
    /// The editor's documents.
    pub editor: Documents,
    /// The file list and its dialog.
    pub files: Files,
    /// The database file that the user opened.
    pub snapshot: Snapshot,
    /// The selection of Changes.
    pub changes: ChangesSelection,
    /// The selection of Keys and Bytes.
    pub keys: KeySelection,
    /// The source of Bytes.
    pub bytes: BytesSource,
    /// The selections of the smaller views.
    pub selection: Selection,
    /// The selection of Storage.
    pub storage: StorageSelection,
    /// The sizing lab.
    pub sizing: Sizing,
    /// The position in the followed request.
    pub stepper: Stepper,
    /// The events at which stepping by Raft message has stopped.
    pub message_stops: BTreeSet<u64>,
    /// The Raft scenario, until the user exits it.
    pub scenario: Option<Progress>,
    /// The example of the start screen, until its last command is typed.
    pub example: Option<example::Progress>,
    /// The speed of virtual time, in thousandths of real time.
    pub speed: u32,
    /// The stages at which the cluster pauses.
    pub breakpoints: Vec<Breakpoint>,
    /// The lesson and the index of the step being read. The engine may already be at a later step.
    pub lesson_step: Option<(String, usize)>,
    /// The user's latest selection, since a lesson last selected something.
    pub picked: Option<Ptr<Pick>>,
    /// The teacher's tool that is shown in place of the view.
    pub teach: Option<TeachTab>,
    /// The last replay that was started; see [`View::replay`].
    pub replaying: Option<Replaying>,
}

/// A change to the [`View`].
pub enum ViewAction {
    /// Switches to a view.
    Show(ViewKind),
    /// Shows the current view as tables or as drawings.
    Table(bool),
    /// Sets the format of the current view's detail panel.
    ValueFormat(ValueFormat),
    /// Opens a panel, or closes it.
    Panel(Option<Panel>),
    /// Closes this panel if it is open, and opens it otherwise.
    TogglePanel(Panel),
    /// Opens the glossary at a term.
    Glossary(String),
    /// Changes the frame.
    Frame(FrameAction),
    /// Changes the documents.
    Editor(DocumentAction),
    /// Requests a file for the editor, or ends the request.
    Opening(Option<String>),
    /// Changes the file list or its dialog.
    Files(FilesAction),
    /// Changes the database file's state.
    Snapshot(SnapshotAction),
    /// Changes the selection of Changes.
    Changes(ChangesAction),
    /// Changes the selected key or revision.
    Keys(KeysAction),
    /// Changes the list of keys.
    KeyList(KeyListAction),
    /// Selects the source of Bytes.
    Subject(Subject),
    /// Selects the request that Bytes shows.
    Request(RequestSelection),
    /// Changes the decoder's input.
    Decoder(DecoderAction),
    /// Changes a selection of the smaller views.
    Select(Select),
    /// Changes the selection of Storage.
    Storage(StorageAction),
    /// Changes the sizing lab.
    Sizing(SizingAction),
    /// Moves in the followed request, or changes how.
    Stepper(StepperAction),
    /// Records a stop, or with `None` starts a new series of them.
    MessageStop(Option<u64>),
    /// Starts, advances or ends the Raft scenario.
    Scenario(Option<Progress>),
    /// Starts, advances or ends an example.
    Example(Option<example::Progress>),
    /// Sets [`View::speed`].
    Speed(u32),
    /// Replaces the breakpoints.
    Breakpoints(Vec<Breakpoint>),
    /// Sets [`View::lesson_step`].
    LessonStep(Option<(String, usize)>),
    /// Opens a view and selects items in it, for a lesson.
    Lesson(Box<ViewSelection>, Vec<lesson::Selection>),
    /// Starts the run that the form of Sizing describes, unless there is a finished one.
    EnsureSizingRun,
    /// The user has selected the byte at this offset of a value.
    Byte(u32),
    /// Leaves the teacher's tools for a view.
    Open(ViewKind),
    /// Opens one of the teacher's tools, or leaves them.
    Teach(Option<TeachTab>),
    /// Leaves the teacher's tools for a replay.
    Replay(Replaying),
    /// Another cluster has started, so selections in the previous one are cleared.
    NewCluster,
    /// Shows a newly followed request in Overview.
    FollowNew,
}

impl View {
    /// Returns the initial state, with a file open in the editor.
    pub fn new(path: &str, text: &str) -> View {
        View {
            view_kind: ViewKind::default(),
            panel: None,
            glossary_term: None,
            frame: Frame::default(),
            editor: Documents::new(path, text),
            files: Files::default(),
            snapshot: Snapshot::default(),
            resets: 0,
            changes: ChangesSelection::default(),
            keys: KeySelection::default(),
            bytes: BytesSource::default(),
            selection: Selection::default(),
            storage: StorageSelection::default(),
            sizing: Sizing::default(),
            stepper: Stepper::default(),
            message_stops: BTreeSet::new(),
            scenario: None,
            example: None,
            speed: 1000,
            breakpoints: Vec::new(),
            lesson_step: None,
            picked: None,
            teach: None,
            replaying: None,
        }
    }

    /// Returns how the current view presents its data.
    pub fn presentation(&self) -> Presentation {
        self.selection.presentations[self.view_kind as usize]
    }

    /// Like [`View::presentation`], for changing it.
    pub fn presentation_mut(&mut self) -> &mut Presentation {
        &mut self.selection.presentations[self.view_kind as usize]
    }

    /// Returns the state for a new cluster. Only what is listed here outlasts a cluster.
    fn for_new_cluster(mut self) -> View {
        self.editor.forget_cluster();
        self.stepper.forget_cluster();
        let keeps_subject = self.bytes.subject == Subject::Pasted || self.view_kind == ViewKind::Bytes;
        let subject = if keeps_subject { self.bytes.subject } else { Subject::default() };
        View {
            view_kind: self.view_kind,
            resets: self.resets + 1,
            panel: self.panel,
            glossary_term: self.glossary_term,
            frame: self.frame,
            editor: self.editor,
            files: Files { prompt: self.files.prompt, focus: self.files.focus, ..Files::default() },
            bytes: BytesSource { subject, input: self.bytes.input, ..BytesSource::default() },
            sizing: self.sizing,
            stepper: self.stepper,
            lesson_step: self.lesson_step,
            teach: self.teach,
            replaying: self.replaying,
            ..View::new("", "")
        }
    }

    /// Returns the replay that runs in the cluster with this number, if it is one.
    pub fn replay(&self, cluster: u32) -> Option<&Replaying> {
        self.replaying.as_ref().filter(|replaying| replaying.cluster == cluster)
    }

    /// Returns the scenario if it has not finished.
    pub fn active_scenario(&self) -> Option<&Progress> {
        self.scenario.as_ref().filter(|progress| progress.step().is_some())
    }

    pub(super) fn show(&mut self, kind: ViewKind) {
        // A document that a command waits for stays visible.
        if self.editor.doc.effect.is_none() {
            self.frame.follow_view(kind);
        }
        // Play would go on with something else than it started with.
        self.stepper.playing &= (kind == ViewKind::Changes) == (self.view_kind == ViewKind::Changes);
        self.view_kind = kind;
        self.select_latest_write();
    }

    /// In Keys, selects the key of the user's latest write if it has not been shown yet.
    fn select_latest_write(&mut self) {
        let shows_cluster = self.view_kind == ViewKind::Keys && self.snapshot.file().is_none();
        // Finding the key can be the task of a lesson.
        self.keys.list.latest.take_if(|_| self.frame.lesson.needs.finds_key);
        if let Some(key) = self.keys.list.latest.take_if(|_| shows_cluster) {
            let follows_writes = self.keys.follows_writes;
            self.keys.apply(KeysAction::Select(Some(key.into())));
            self.keys.follows_writes = follows_writes;
            self.frame.side_tab = Tab::Detail;
        }
    }

    /// Changes the documents. The editor comes forward when one is opened, and gives way when a command's edit ends.
    fn edit(&mut self, action: DocumentAction) {
        let (terminal, version) = (self.editor.doc.terminal(), self.editor.doc.version);
        // A requested file has shown the editor already.
        let opens = match &action {
            DocumentAction::Open(.., effect) => effect.is_some() || self.editor.opening.is_none(),
            _ => false,
        };
        let shows = matches!(action, DocumentAction::ShowQueued(_));
        let closes = matches!(action, DocumentAction::EffectDone | DocumentAction::Idle(_));
        self.editor.apply(action);
        if shows || opens && self.editor.doc.version != version {
            self.frame.apply(FrameAction::Show(Tab::Editor));
        } else if let Some(terminal) = terminal.filter(|_| closes && self.editor.doc.effect.is_none()) {
            self.frame.follow_view(self.view_kind);
            self.frame.apply(FrameAction::Select(Tab::Terminal(terminal)));
        }
    }
}

impl Reducible for View {
    type Action = ViewAction;

    fn reduce(self: Rc<Self>, action: ViewAction) -> Rc<Self> {
        let mut v = (*self).clone();
        v.picked = v.pick(&action).map(Ptr::new).or(v.picked);
        match action {
            ViewAction::Show(kind) => {
                v.panel.take_if(|panel| *panel == Panel::Lessons);
                v.show(kind);
                let nothing_selected = v.keys.key.is_none() && v.snapshot.file().is_none();
                if kind == ViewKind::Bytes && v.bytes.subject == Subject::Stored && nothing_selected {
                    v.bytes.subject = Subject::Request;
                }
            }
            ViewAction::Open(kind) => {
                v.teach = None;
                return Rc::new(v).reduce(ViewAction::Show(kind));
            }
            ViewAction::Teach(tab) => (v.teach, v.panel) = (tab, None),
            ViewAction::Replay(replaying) => (v.teach, v.replaying) = (None, Some(replaying)),
            ViewAction::Table(table) => v.presentation_mut().table = table,
            ViewAction::ValueFormat(format) => v.presentation_mut().value_format = Some(format),
            ViewAction::Panel(panel) => v.panel = panel,
            ViewAction::TogglePanel(panel) => v.panel = (v.panel != Some(panel)).then_some(panel),
            ViewAction::Glossary(term) => (v.glossary_term, v.panel) = (Some(term), Some(Panel::Glossary)),
            ViewAction::Frame(action) => v.frame.apply(action),
            ViewAction::Editor(action) => v.edit(action),
            ViewAction::Opening(path) => {
                if path.is_some() {
                    v.frame.apply(FrameAction::Show(Tab::Editor));
                }
                v.editor.opening = path.as_deref().map(abbreviate);
            }
            ViewAction::Files(action) => v.apply_files(action),
            ViewAction::Snapshot(action) => v.apply_snapshot(action),
            ViewAction::Changes(action) => v.changes.apply(action),
            ViewAction::Keys(action) => {
                if matches!(action, KeysAction::Select(_)) {
                    v.frame.side_tab = Tab::Detail;
                }
                v.keys.apply(action);
            }
            ViewAction::KeyList(action) => {
                v.keys.list.apply(action);
                if v.keys.key.is_none() || v.keys.follows_writes {
                    v.select_latest_write();
                }
            }
            ViewAction::Subject(subject) => v.bytes.subject = subject,
            ViewAction::Request(request) => v.bytes.request = request,
            ViewAction::Decoder(action) => Rc::make_mut(&mut v.bytes.input).apply(action),
            ViewAction::Select(action) => {
                match action {
                    // In a lesson, the definition would take the place of the terminal and the height of the charts.
                    Select::Metric(_) if v.lesson_step.is_none() => {
                        v.frame.apply(FrameAction::Show(Tab::Detail))
                    }
                    Select::Member(_) | Select::Read(_) => v.frame.side_tab = Tab::Detail,
                    _ => {}
                }
                v.selection.apply(action);
            }
            ViewAction::Storage(action) => {
                if matches!(action, StorageAction::Page(Some(_))) {
                    v.frame.side_tab = Tab::Detail;
                }
                v.storage.apply(action);
            }
            ViewAction::Sizing(action) => v.sizing.apply(action),
            ViewAction::Stepper(action) => {
                if matches!(action, StepperAction::Go(..) | StepperAction::Begin(_)) {
                    v.bytes.request.span = None;
                }
                v.picked.take_if(|pick| **pick == Pick::Move && matches!(action, StepperAction::Begin(_)));
                v.stepper.apply(action);
            }
            ViewAction::MessageStop(Some(event)) => _ = v.message_stops.insert(event),
            ViewAction::MessageStop(None) => v.message_stops.clear(),
            ViewAction::Scenario(progress) => v.scenario = progress,
            ViewAction::Example(progress) => v.example = progress,
            ViewAction::Speed(speed) => v.speed = speed,
            ViewAction::Breakpoints(list) => v.breakpoints = list,
            ViewAction::LessonStep(step) => v.lesson_step = step,
            ViewAction::Lesson(view, selections) => {
                v.open_for_lesson(&view);
                selections.iter().for_each(|selection| v.select_for_lesson(selection));
                v.picked = None;
            }
            ViewAction::Byte(_) => {}
            ViewAction::EnsureSizingRun => {
                if let Some(plan) = v.sizing.form.plan() {
                    let done = v.sizing.runs.iter().find(|run| run.plan == plan && run.report().is_some());
                    v.sizing
                        .apply(done.map_or(SizingAction::Start(plan), |run| SizingAction::Show(run.number)));
                }
            }
            ViewAction::NewCluster => v = v.for_new_cluster(),
            ViewAction::FollowNew => {
                v.bytes.request = RequestSelection::default();
                v.stepper.apply(StepperAction::Go(None, Position::Move(0, v.stepper.stride)));
                v.show(ViewKind::Overview);
            }
        }
        if v == *self { self } else { v.into() }
    }
}

#[cfg(test)]
mod tests;
