//! What is open and selected. Each concern has its own module; this one combines them and applies the effects of one on
//! another.

mod files;
pub mod frame;
pub mod lesson;
pub mod snapshot;

use std::rc::Rc;

use i18n::Lang;
use protocol::ViewKind;
use protocol::lesson::{BytesTab, Selection, SelectionKind, ViewSelection};
use protocol::scenario::{ScenarioId, State};
use protocol::view::Breakpoint;

use crate::components::documents::{DocumentAction, Documents};
use crate::components::files::rules::abbreviate;
use crate::components::files::{Files, FilesAction};
use crate::learn::{Launch, LearnPage};
use crate::ptr::Ptr;
use crate::scenario::{Moment, Playing, ScenarioAction};
use crate::stepper::{Stepper, StepperAction, StepperPosition};
use crate::teach::{Replaying, TeachTab};
use crate::view::frame::{Frame, FrameAction, Tab};
use crate::view::lesson::Pick;
use crate::view::snapshot::{Snapshot, SnapshotAction};
use crate::views::bytes::{BytesAction, BytesSource, Subject};
use crate::views::changes::{ChangesAction, ChangesSelection};
use crate::views::encryption::{EncryptionAction, EncryptionSelection};
use crate::views::keys::{KeySelection, KeysAction};
use crate::views::metrics::{MetricsAction, MetricsSelection};
use crate::views::overview::picture::PictureSelection;
use crate::views::presentation::Presentation;
use crate::views::raft::{RaftAction, RaftState, Selected};
use crate::views::sizing::{Sizing, SizingAction};
use crate::views::storage::{StorageAction, StorageSelection};
use crate::views::watch_cache::{CacheAction, CacheSelection};

/// What the page knows of the browser, and of the user's settings.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Environment {
    /// The page's language.
    pub lang: Lang,
    /// The window's width and height, in px.
    pub window: (i32, i32),
    /// Whether the page is embedded in another site.
    pub is_embedded: bool,
    /// Whether other people can open a link to this page. The single file offers files instead.
    pub has_links: bool,
}

/// A panel that opens over the main area.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// The file list.
    Files,
    /// What the status opens: what works, pausing, undo and rewind, and the cluster's settings and file.
    Cluster,
    /// The keyboard shortcuts.
    Help,
    /// The glossary.
    Glossary,
}

impl Panel {
    /// The panels by their names in URLs.
    pub const NAMES: [(&str, Panel); 4] = [
        ("files", Panel::Files),
        ("world", Panel::Cluster),
        ("help", Panel::Help),
        ("words", Panel::Glossary),
    ];
}

/// Everything that the user has opened or selected. Except for [`View::cluster`], it outlasts a cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    /// The browser and the language.
    pub environment: Environment,
    /// The current view.
    pub view_kind: ViewKind,
    /// What ends with the running cluster.
    pub cluster: ClusterView,
    /// The panel over the main area.
    pub panel: Option<Panel>,
    /// The term that the glossary opens at.
    pub glossary_term: Option<String>,
    /// The dock and presenter mode.
    pub frame: Frame,
    /// The editor's documents.
    pub editor: Documents,
    /// The file list and its dialog.
    pub files: Files,
    /// The source of Bytes.
    pub bytes: BytesSource,
    /// The sizing lab.
    pub sizing: Sizing,
    /// The position in the followed request.
    pub stepper: Stepper,
    /// The lesson and the index of the step being read. The engine may already be at a later step.
    pub lesson_step: Option<(String, usize)>,
    /// The teacher's tool that is shown in place of the view.
    pub teach: Option<TeachTab>,
    /// The page of Learn that is shown in place of the view.
    pub learn: Option<LearnPage>,
    /// The text of Learn's search. It can be a pasted log, so it is neither stored nor put in the URL.
    pub search: Rc<str>,
    /// What starts as soon as the engine runs.
    pub launch: Option<Launch>,
    /// The replay that was requested last. It runs if the cluster is of that kind.
    pub replaying: Option<Replaying>,
}

/// The selections and settings that refer to the running cluster, and end with it.
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterView {
    /// The database file that the user opened. It hides the cluster.
    pub snapshot: Option<Snapshot>,
    /// The index of the API server that the views show.
    pub api_server: usize,
    /// How each view presents its data; see [`View::presentation`].
    pub presentations: [Presentation; ViewKind::ALL.len()],
    /// The example until its last command is typed, or the Raft scenario until the user exits it.
    pub scenario: Option<Playing>,
    /// How Overview draws the cluster.
    pub picture: PictureSelection,
    /// The selection of Changes.
    pub changes: ChangesSelection,
    /// The selection of Keys and Bytes.
    pub keys: KeySelection,
    /// The state of Raft.
    pub raft: RaftState,
    /// The selection of Watch cache.
    pub cache: CacheSelection,
    /// The selection of Encryption.
    pub encryption: EncryptionSelection,
    /// The selection of Metrics.
    pub metrics: MetricsSelection,
    /// The selection of Storage.
    pub storage: StorageSelection,
    /// The speed of virtual time, in thousandths of real time.
    pub speed: u32,
    /// The stages at which the cluster pauses.
    pub breakpoints: Vec<Breakpoint>,
    /// The user's latest selection, since a lesson last selected something.
    pub picked: Option<Ptr<Pick>>,
    /// Whether the user has opened a view, since a slide last did.
    pub has_opened_view: bool,
    /// Whether the exercise editor is recording a demonstration, for which the page looks as without a lesson.
    pub records_steps: bool,
    /// Whether it is recording anything, for which the author needs every tool.
    pub is_recording: bool,
    /// How often the learner has asked to see a step's view again.
    pub step_showings: u32,
}

impl Default for ClusterView {
    fn default() -> Self {
        ClusterView {
            snapshot: None,
            api_server: 0,
            presentations: Default::default(),
            scenario: None,
            picture: Default::default(),
            changes: Default::default(),
            keys: Default::default(),
            raft: Default::default(),
            cache: Default::default(),
            encryption: Default::default(),
            metrics: Default::default(),
            storage: Default::default(),
            speed: 1000,
            breakpoints: Vec::new(),
            picked: None,
            records_steps: false,
            is_recording: false,
            step_showings: 0,
            has_opened_view: false,
        }
    }
}

/// A change to the [`View`].
#[derive(Clone)]
pub enum ViewAction {
    /// The user has chosen a language.
    Lang(Lang),
    /// The window has this size.
    Resize((i32, i32)),
    /// Switches to a view.
    Show(ViewKind),
    /// Shows the current view as tables or as drawings.
    Table(bool),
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
    /// Selects an API server by index.
    ApiServer(usize),
    /// Starts, resumes or leaves a scenario.
    Scenario(ScenarioAction),
    /// Changes the selection of Changes.
    Changes(ChangesAction),
    /// Changes the selected key or revision, or the list of keys.
    Keys(KeysAction),
    /// Changes the source of Bytes.
    Bytes(BytesAction),
    /// Changes the state of Raft.
    Raft(RaftAction),
    /// Changes the selection of Watch cache.
    Cache(CacheAction),
    /// Changes the selection of Encryption.
    Encryption(EncryptionAction),
    /// Changes the selection of Metrics.
    Metrics(MetricsAction),
    /// Changes the selection of Storage.
    Storage(StorageAction),
    /// Changes the sizing lab.
    Sizing(SizingAction),
    /// Moves in the followed request, or changes how.
    Stepper(StepperAction),
    /// Sets [`ClusterView::speed`].
    Speed(u32),
    /// Replaces the breakpoints.
    Breakpoints(Vec<Breakpoint>),
    /// Sets [`View::lesson_step`].
    LessonStep(Option<(String, usize)>),
    /// Opens a view and selects items in it, for a lesson.
    Lesson(Box<ViewSelection>, Vec<Selection>),
    /// The user has selected the byte at this offset of a value.
    Byte(u32),
    /// Leaves the teacher's tools for a view.
    Open(ViewKind),
    /// Opens one of the teacher's tools, or leaves them.
    Teach(Option<TeachTab>),
    /// Leaves the exercise editor for Overview, to record a demonstration until the editor is opened again.
    RecordSteps,
    /// The exercise editor has started or stopped recording.
    Recording(bool),
    /// Opens a page of Learn, or leaves it.
    Learn(Option<LearnPage>),
    /// Opens Learn with the results for this text.
    Search(Rc<str>),
    /// Sets [`View::launch`].
    Launch(Option<Launch>),
    /// Leaves the teacher's tools for a replay.
    Replay(Replaying),
    /// Shows a newly followed request in Overview.
    FollowNew,
}

impl ViewAction {
    /// Reports whether the user has asked for something that Learn would cover.
    fn leaves_learn(&self) -> bool {
        matches!(
            self,
            ViewAction::Show(_)
                | ViewAction::FollowNew
                | ViewAction::Teach(Some(_))
                | ViewAction::Opening(Some(_))
                | ViewAction::Frame(FrameAction::Present(true) | FrameAction::NewTerminal)
        )
    }
}

impl View {
    /// Reports whether a view is on screen, and not Learn or the teacher's tools.
    pub fn shows_view(&self) -> bool {
        self.teach.is_none() && self.learn.is_none()
    }

    /// Reports whether the current view draws the followed request, which only one API server has received.
    pub fn shows_request(&self) -> bool {
        matches!(
            (self.view_kind, self.bytes.subject),
            (ViewKind::Overview, _) | (ViewKind::Bytes, Subject::Request)
        )
    }

    /// Returns the initial state, with a file open in the editor.
    pub fn new(path: &str, text: &str) -> View {
        View {
            environment: Environment::default(),
            view_kind: ViewKind::default(),
            cluster: ClusterView::default(),
            panel: None,
            glossary_term: None,
            frame: Frame::default(),
            editor: Documents::new(path, text),
            files: Files::default(),
            bytes: BytesSource::default(),
            sizing: Sizing::default(),
            stepper: Stepper::default(),
            lesson_step: None,
            teach: None,
            learn: None,
            search: Rc::default(),
            launch: None,
            replaying: None,
        }
    }

    /// Returns how the current view presents its data.
    pub fn presentation(&self) -> Presentation {
        self.cluster.presentations[self.view_kind as usize]
    }

    /// Like [`View::presentation`], for changing it.
    pub fn presentation_mut(&mut self) -> &mut Presentation {
        &mut self.cluster.presentations[self.view_kind as usize]
    }

    /// Drops everything that refers to the previous cluster.
    pub(crate) fn forget_cluster(&mut self) {
        self.cluster = ClusterView::default();
        self.editor.forget_cluster();
        self.files.forget_cluster();
        self.bytes.forget_cluster(self.view_kind == ViewKind::Bytes);
        self.stepper.forget_cluster();
    }

    /// Returns the state of the scenario, unless it has finished.
    pub fn active_scenario(&self) -> Option<&Moment> {
        self.cluster.scenario.as_ref().map(|playing| &playing.now).filter(|now| now.state != State::Finished)
    }

    /// Like [`View::active_scenario`], but leaves out an example, which the user does not step through.
    pub fn raft_scenario(&self) -> Option<&Moment> {
        self.active_scenario().filter(|now| matches!(now.position.scenario, ScenarioId::Raft(_)))
    }

    pub(super) fn show(&mut self, kind: ViewKind) {
        // In Changes, Play steps through the writes, and elsewhere through a request. It stops when that differs.
        self.stepper.playing &= (kind == ViewKind::Changes) == (self.view_kind == ViewKind::Changes);
        (self.view_kind, self.frame.expanded) = (kind, false);
        self.select_latest_write();
    }

    /// Selects the key of the user's latest write if it has not been shown yet:
    /// in Keys, and in Bytes unless one was chosen.
    fn select_latest_write(&mut self) {
        let follows = self.view_kind == ViewKind::Keys
            || self.view_kind == ViewKind::Bytes && self.cluster.keys.follows_writes;
        // Finding the key can be the task of a lesson.
        self.cluster.keys.list.latest.take_if(|_| self.frame.lesson.needs.finds_key);
        if let Some(written) = self.cluster.keys.list.latest.take_if(|_| follows) {
            self.cluster.keys.apply(KeysAction::Select(Some(written.key.into())));
            // Bytes shows the stored key as it is now.
            let revision = written.revision.filter(|_| self.view_kind == ViewKind::Keys);
            self.cluster.keys.revision = self.cluster.keys.at.or(revision);
            // The user did not choose this key, so the next write replaces it.
            self.cluster.keys.follows_writes = true;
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
            self.panel = None;
            self.frame.apply(FrameAction::Show(Tab::Editor));
        } else if let Some(terminal) = terminal.filter(|_| closes && self.editor.doc.effect.is_none()) {
            self.frame.apply(FrameAction::Select(Tab::Terminal(terminal)));
        }
    }

    /// Returns the state after an action of the user's, who sees only the file while there is one.
    pub(crate) fn reduce_on_screen(self: Rc<Self>, action: ViewAction) -> Rc<Self> {
        let Some(mut snapshot) = self.cluster.snapshot.clone() else { return self.reduce(action) };
        if let Some(action) = snapshot.take(action) {
            return self.reduce(action);
        }
        let mut view = (*self).clone();
        view.cluster.snapshot = Some(snapshot);
        if view == *self { self } else { view.into() }
    }

    /// Returns the state after an action.
    pub fn reduce(self: Rc<Self>, action: ViewAction) -> Rc<Self> {
        let mut v = (*self).clone();
        v.cluster.picked = v.pick(&action).map(Ptr::new).or(v.cluster.picked);
        v.learn.take_if(|_| action.leaves_learn());
        match action {
            ViewAction::Lang(lang) => v.environment.lang = lang,
            ViewAction::Resize(size) => v.environment.window = size,
            ViewAction::Show(kind) => {
                v.show(kind);
                if kind == ViewKind::Bytes
                    && v.bytes.subject == Subject::Stored
                    && v.cluster.keys.key.is_none()
                {
                    v.bytes.subject = Subject::Request;
                }
            }
            ViewAction::Open(kind) => {
                (v.teach, v.cluster.has_opened_view) = (None, true);
                return Rc::new(v).reduce(ViewAction::Show(kind));
            }
            ViewAction::Teach(tab) => {
                (v.teach, v.panel) = (tab, None);
                v.cluster.records_steps &= tab != Some(TeachTab::Editor);
            }
            ViewAction::Recording(is_recording) => v.cluster.is_recording = is_recording,
            ViewAction::RecordSteps => {
                (v.teach, v.cluster.records_steps) = (None, true);
                v.cluster.picture = PictureSelection::default();
                v.show(ViewKind::Overview);
            }
            ViewAction::Learn(None) => v.learn = None,
            ViewAction::Learn(page) => {
                (v.learn, v.teach, v.panel, v.frame.presenting) = (page, None, None, false)
            }
            ViewAction::Search(text) => {
                v.search = text;
                return Rc::new(v).reduce(ViewAction::Learn(Some(LearnPage::Index)));
            }
            ViewAction::Launch(launch) => v.launch = launch,
            ViewAction::Replay(replaying) => (v.teach, v.replaying) = (None, Some(replaying)),
            ViewAction::Table(table) => v.presentation_mut().table = table,
            ViewAction::Panel(panel) => v.panel = panel,
            ViewAction::TogglePanel(panel) => v.panel = (v.panel != Some(panel)).then_some(panel),
            ViewAction::Glossary(term) => (v.glossary_term, v.panel) = (Some(term), Some(Panel::Glossary)),
            ViewAction::Frame(action) => {
                v.frame.apply(action);
                v.teach.take_if(|_| action == FrameAction::Present(true));
                // Only the dump offers every offset.
                if v.frame.lesson.needs.selects == Some(SelectionKind::Bytes) {
                    v.bytes.tab.get_or_insert(BytesTab::Hex);
                }
            }
            ViewAction::Editor(action) => v.edit(action),
            ViewAction::Opening(path) => {
                if path.is_some() {
                    v.frame.apply(FrameAction::Show(Tab::Editor));
                }
                v.editor.opening = path.as_deref().map(abbreviate);
            }
            ViewAction::Files(action) => v.apply_files(action),
            ViewAction::Snapshot(action) => action.apply(&mut v.cluster.snapshot),
            ViewAction::ApiServer(index) => v.cluster.api_server = index,
            ViewAction::Scenario(action) => action.apply(&mut v.cluster.scenario),
            ViewAction::Changes(action) => v.cluster.changes.apply(action),
            ViewAction::Keys(action) => {
                let changes_list = matches!(action, KeysAction::List(_));
                v.cluster.keys.apply(action);
                if changes_list && (v.cluster.keys.key.is_none() || v.cluster.keys.follows_writes) {
                    v.select_latest_write();
                }
            }
            ViewAction::Bytes(action) => {
                if matches!(action, BytesAction::Subject(Subject::Stored)) && v.cluster.keys.key.is_none() {
                    v.cluster.keys.follows_writes = true;
                    v.select_latest_write();
                }
                v.bytes.apply(action);
            }
            ViewAction::Raft(action) => v.cluster.raft.apply(action),
            ViewAction::Cache(action) => v.cluster.cache.apply(action),
            ViewAction::Encryption(action) => v.cluster.encryption.apply(action),
            ViewAction::Metrics(action) => v.cluster.metrics.apply(action),
            ViewAction::Storage(action) => v.cluster.storage.apply(action),
            ViewAction::Sizing(action) => v.sizing.apply(action),
            ViewAction::Stepper(action) => {
                if matches!(action, StepperAction::Go(..) | StepperAction::Begin(_) | StepperAction::Open(_))
                {
                    v.bytes.span = None;
                }
                v.cluster.picked.take_if(|pick| {
                    **pick == Pick::Move && matches!(action, StepperAction::Begin(_) | StepperAction::Open(_))
                });
                v.stepper.apply(action);
            }
            ViewAction::Speed(speed) => v.cluster.speed = speed,
            ViewAction::Breakpoints(list) => v.cluster.breakpoints = list,
            ViewAction::LessonStep(step) => v.lesson_step = step,
            ViewAction::Lesson(view, selections) => {
                v.open_for_lesson(&view);
                selections.iter().for_each(|selection| v.select_for_lesson(selection));
                v.cluster.picked = None;
            }
            ViewAction::Byte(_) => {}
            ViewAction::FollowNew => {
                v.cluster.raft.selected = Selected::Write;
                v.bytes.span = None;
                v.cluster.picture = PictureSelection::default();
                v.stepper.apply(StepperAction::Go(None, StepperPosition::Move(0, v.stepper.stride)));
                v.show(ViewKind::Overview);
            }
        }
        if v == *self { self } else { v.into() }
    }
}

#[cfg(test)]
mod tests;
