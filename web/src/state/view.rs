//! What is open and selected. Nothing here is known to the engine except through the windows that follow from it.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::view::Breakpoint;
use yew::Reducible;

use super::files::{Files, FilesAction};
pub use super::frame::Panel;
use super::frame::{Frame, FrameAction, Tab};
use super::key_list::{KeyList, KeyListAction};
use super::stepper::{Position, Stepper, StepperAction};
pub use super::subject::{Carried, Own, Subject};
pub use super::view_kind::ViewKind;
use crate::file_rules::abbreviate;

/// How the detail panel shows a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueFormat {
    Text,
    Tree,
    Bytes,
}

impl ValueFormat {
    /// Returns the locale key of the format's name.
    pub fn key(self) -> &'static str {
        match self {
            ValueFormat::Text => "bytes.text",
            ValueFormat::Tree => "inspector.tree",
            ValueFormat::Bytes => "inspector.bytes",
        }
    }
}

/// The text in the editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Doc {
    /// Its path in the shell's file system; `~/` is the home folder.
    pub path: String,
    pub text: Rc<str>,
    /// Raised when the text comes from elsewhere than the editor.
    pub version: u32,
    /// Completes this effect of the engine, requested by a terminal's command, instead of being a file.
    pub effect: Option<(u64, u32)>,
    /// Typed, and not saved.
    pub edited: bool,
}

impl Doc {
    /// Whether this is the file at `path`, rather than a document that a command is waiting for.
    pub fn is_file(&self, path: &str) -> bool {
        self.effect.is_none() && self.path == path
    }

    /// A script is run; anything else is a manifest, which is applied.
    pub fn is_script(&self) -> bool {
        self.path.ends_with(".sh")
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct View {
    pub view_kind: ViewKind,
    pub panel: Option<Panel>,
    pub frame: Frame,
    /// `None` selects the view's default.
    pub value_format: Option<ValueFormat>,
    /// The selected etcd member, read (by its trace) and metric.
    pub member: Option<String>,
    pub read: Option<u64>,
    pub metric: usize,
    /// The lesson and the index of the step being read. The engine may already be at a later step.
    pub lesson_step: Option<(String, usize)>,
    pub stepper: Stepper,
    /// How fast time runs, times 1000.
    pub speed: u32,
    pub keys: KeyList,
    /// The beginning of a key that is being typed in Bytes.
    pub typing: Option<String>,
    pub key: Option<Rc<[u8]>>,
    pub revision: Option<i64>,
    pub doc: Doc,
    /// Texts that were typed and not saved when another was opened, by their paths.
    pub drafts: BTreeMap<String, Rc<str>>,
    /// The own text and the own drafts, while a lesson has the editor.
    pub parked: Option<(Doc, BTreeMap<String, Rc<str>>)>,
    /// The file that was open when a command requested the editor.
    pub aside: Option<Doc>,
    /// Texts that other commands wait for.
    pub asked: Vec<Doc>,
    pub files: Files,
    pub opening: Option<String>,
    /// Equal steps instead of linear time in the strip.
    pub even: bool,
    /// Tables instead of drawings.
    pub table: bool,
    /// The resource whose watch cache is shown.
    pub cache: String,
    /// The revision that Keyspace reads; `None`: the newest.
    pub at: Option<i64>,
    /// Heartbeats are among the messages.
    pub heartbeats: bool,
    pub subject: Subject,
    pub carried: Carried,
    pub own: Rc<Own>,
    /// The term of the glossary that was requested.
    pub word: Option<String>,
    /// Where time stops by itself.
    pub breakpoints: Vec<Breakpoint>,
    /// The encryption configuration that is being written.
    pub seal: Option<Rc<str>>,
    /// The command palette is open.
    pub palette: bool,
}

impl View {
    pub fn new(path: &str, text: &str) -> View {
        View {
            view_kind: ViewKind::default(),
            panel: None,
            frame: Frame::default(),
            value_format: None,
            member: None,
            read: None,
            metric: 0,
            lesson_step: None,
            stepper: Stepper::default(),
            speed: 1000,
            keys: KeyList::default(),
            key: None,
            revision: None,
            typing: None,
            doc: Doc { path: path.into(), text: text.into(), version: 0, effect: None, edited: false },
            drafts: BTreeMap::new(),
            parked: None,
            aside: None,
            asked: Vec::new(),
            files: Files::default(),
            opening: None,
            even: false,
            table: false,
            cache: "pods".into(),
            at: None,
            heartbeats: false,
            subject: Subject::default(),
            carried: Carried::default(),
            own: Rc::default(),
            word: None,
            breakpoints: Vec::new(),
            seal: None,
            palette: false,
        }
    }
}

pub enum ViewAction {
    Show(ViewKind),
    Panel(Option<Panel>),
    TogglePanel(Panel),
    Frame(FrameAction),
    ValueFormat(ValueFormat),
    Member(String),
    Read(Option<u64>),
    Metric(usize),
    LessonStep(Option<(String, usize)>),
    Stepper(StepperAction),
    Speed(u32),
    Keys(KeyListAction),
    Typing(String),
    Key(Option<Rc<[u8]>>),
    Revision(Option<i64>),
    /// The editor's own text.
    Text(Rc<str>),
    /// The text was written to its file.
    Written,
    /// The file at this path holds this text now: the editor shows it, unless something was typed there.
    Changed(String, Rc<str>),
    /// A lesson takes the editor.
    Park,
    /// It gives it back.
    Unpark,
    /// A text from elsewhere; one that was typed under this path and not saved comes first.
    Open(String, Rc<str>, Option<(u64, u32)>),
    /// An effect was completed: back to the file that was open before.
    EffectDone,
    /// These terminals are at their prompts: none of their commands waits for a text.
    Idle(Vec<u32>),
    /// Shows the text that this terminal's command waits for.
    Asked(u32),
    Files(FilesAction),
    Opening(Option<String>),
    Even,
    Table(bool),
    Cache(String),
    /// Reads Keyspace at a revision.
    At(Option<i64>),
    Beats,
    Subject(Subject),
    Carried(Carried),
    Own(Rc<Own>),
    /// Opens the glossary at a term.
    Word(String),
    Breakpoints(Vec<Breakpoint>),
    Seal(Option<Rc<str>>),
    Palette(bool),
    /// Nothing of the world before can be selected any more.
    NewWorld,
    /// A request is being followed from here on: nothing is chosen by hand.
    FollowNew,
}

impl View {
    fn show(&mut self, kind: ViewKind) {
        // A document that a command waits for stays visible.
        if self.doc.effect.is_none() {
            self.frame.follow_view(kind);
        }
        self.view_kind = kind;
        if let Some(key) = self.keys.latest.take_if(|_| kind == ViewKind::Keys) {
            self.select_key(Some(key.into()));
        }
    }

    /// Returns from the editor to the terminal after a command has stopped waiting for its document.
    fn finish_editing(&mut self) {
        let terminal = self.doc.effect.map(|(_, terminal)| terminal);
        self.take_back();
        if let (Some(terminal), None) = (terminal, self.doc.effect) {
            self.frame.follow_view(self.view_kind);
            self.frame.apply(FrameAction::Select(Tab::Terminal(terminal)));
        }
    }

    fn select_key(&mut self, key: Option<Rc<[u8]>>) {
        key.iter().for_each(|key| self.keys.reveal(key));
        self.keys.latest = None;
        self.key = key;
        self.typing = None;
        self.revision = self.at;
        self.frame.side_tab = Tab::Detail;
    }

    /// The command does not wait for its text any more: another one's comes back, or the file from before.
    fn take_back(&mut self) {
        if self.doc.effect.take().is_some()
            && let Some(before) = self.asked.pop().or_else(|| self.aside.take())
        {
            self.drafts.remove(&before.path);
            self.doc = Doc { version: self.doc.version + 1, ..before };
        }
    }

    /// Another text takes the editor's place; what was there can be had again.
    fn replace(&mut self, doc: Doc) {
        let before = core::mem::replace(&mut self.doc, doc);
        match (before.effect, self.doc.effect) {
            (Some(_), _) => self.asked.push(before),
            (None, Some(_)) => self.aside = Some(before),
            (None, None) => {}
        }
    }
}

impl Reducible for View {
    type Action = ViewAction;

    fn reduce(self: Rc<Self>, action: ViewAction) -> Rc<Self> {
        let mut v = (*self).clone();
        match action {
            ViewAction::Show(view_kind) => {
                v.show(view_kind);
                if view_kind == ViewKind::Bytes && v.subject == Subject::Stored && v.key.is_none() {
                    v.subject = Subject::Request;
                }
            }
            ViewAction::Panel(panel) => v.panel = panel,
            ViewAction::TogglePanel(panel) => {
                v.panel = if v.panel == Some(panel) { None } else { Some(panel) }
            }
            ViewAction::Frame(action) => v.frame.apply(action),
            ViewAction::ValueFormat(format) => v.value_format = Some(format),
            ViewAction::Member(name) => {
                v.member = Some(name);
                v.frame.side_tab = Tab::Detail;
            }
            ViewAction::Read(trace) => {
                v.read = trace;
                v.frame.side_tab = Tab::Detail;
            }
            ViewAction::Metric(index) => {
                v.metric = index;
                v.frame.apply(FrameAction::Show(Tab::Detail));
            }
            ViewAction::LessonStep(step) => v.lesson_step = step,
            ViewAction::Stepper(action) => {
                if matches!(action, StepperAction::Go(..) | StepperAction::Begin(_)) {
                    v.carried.span = None;
                }
                v.stepper.apply(action);
            }
            ViewAction::Speed(speed) => v.speed = speed,
            ViewAction::Keys(action) => {
                v.keys.apply(action);
                if let Some(key) = v.keys.latest.take_if(|_| v.view_kind == ViewKind::Keys && v.key.is_none())
                {
                    v.select_key(Some(key.into()));
                }
            }
            ViewAction::Key(key) => v.select_key(key),
            ViewAction::Typing(text) => v.typing = Some(text),
            ViewAction::Revision(revision) => v.revision = revision,
            ViewAction::Text(text) => {
                v.doc.edited |= v.doc.text != text;
                v.doc.text = text;
            }
            ViewAction::Written => v.doc.edited = false,
            ViewAction::Changed(path, text) => {
                let own = v.doc.path == path && v.doc.effect.is_none();
                if own && !v.doc.edited && v.doc.text != text {
                    v.doc.text = text;
                    v.doc.version += 1;
                }
            }
            ViewAction::Park => {
                v.parked = Some((v.doc.clone(), core::mem::take(&mut v.drafts)));
                v.doc.edited = false;
            }
            ViewAction::Unpark => {
                if let Some((doc, drafts)) = v.parked.take() {
                    v.doc = Doc { version: v.doc.version + 1, ..doc };
                    v.drafts = drafts;
                }
            }
            // The world was put back and has asked again.
            ViewAction::Open(_, _, Some(effect))
                if v.asked.iter().chain([&v.doc]).any(|d| d.effect == Some(effect)) => {}
            ViewAction::Open(path, text, effect) => {
                if v.doc.edited && v.doc.effect.is_none() {
                    v.drafts.insert(v.doc.path.clone(), v.doc.text.clone());
                }
                let draft = if effect.is_none() { v.drafts.remove(&path) } else { None };
                let (version, edited) = (v.doc.version + 1, draft.is_some());
                let doc = Doc { path, text: draft.unwrap_or(text), version, effect, edited };
                v.replace(doc);
                // A requested file has shown the editor already.
                if effect.is_some() || v.opening.is_none() {
                    v.frame.apply(FrameAction::Show(Tab::Editor));
                }
            }
            ViewAction::EffectDone => v.finish_editing(),
            ViewAction::Idle(terms) => {
                let ended = |d: &Doc| d.effect.is_some_and(|(_, term)| terms.contains(&term));
                v.asked.retain(|d| !ended(d));
                if ended(&v.doc) {
                    v.finish_editing();
                }
            }
            ViewAction::Asked(term) => {
                let of = |d: &Doc| d.effect.is_some_and(|(_, of)| of == term);
                if let Some(at) = v.asked.iter().position(of) {
                    let doc = v.asked.remove(at);
                    if v.doc.edited && v.doc.effect.is_none() {
                        v.drafts.insert(v.doc.path.clone(), v.doc.text.clone());
                    }
                    v.replace(Doc { version: v.doc.version + 1, ..doc });
                }
                v.frame.apply(FrameAction::Show(Tab::Editor));
            }
            ViewAction::Files(action) => v.apply_files(action),
            ViewAction::Opening(path) => {
                if path.is_some() {
                    v.frame.apply(FrameAction::Show(Tab::Editor));
                }
                v.opening = path.as_deref().map(abbreviate);
            }
            ViewAction::Even => v.even = !v.even,
            ViewAction::Table(table) => v.table = table,
            ViewAction::Cache(name) => v.cache = name,
            ViewAction::At(at) => {
                v.at = at;
                v.revision = at;
            }
            ViewAction::Beats => v.heartbeats = !v.heartbeats,
            ViewAction::Subject(subject) => v.subject = subject,
            ViewAction::Carried(carried) => v.carried = carried,
            ViewAction::Own(own) => v.own = own,
            ViewAction::Word(word) => {
                v.word = Some(word);
                v.panel = Some(Panel::Glossary);
            }
            ViewAction::Breakpoints(list) => v.breakpoints = list,
            ViewAction::Seal(text) => v.seal = text,
            ViewAction::Palette(open) => v.palette = open,
            ViewAction::NewWorld => {
                v.carried = Carried::default();
                v.stepper.apply(StepperAction::Go(None, Position::Latest));
                v.key = None;
                v.revision = None;
                v.at = None;
                v.keys = KeyList::default();
                v.opening = None;
                v.seal = None;
                v.member = None;
                v.read = None;
                v.asked.clear();
                v.take_back();
                v.breakpoints.clear();
            }
            ViewAction::FollowNew => {
                v.carried = Carried::default();
                v.stepper.apply(StepperAction::Go(None, Position::Move(0, v.stepper.stride)));
                v.show(ViewKind::Overview);
            }
        }
        if v == *self { self } else { v.into() }
    }
}

#[cfg(test)]
mod tests;
