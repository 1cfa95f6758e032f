//! The editor's documents: the open one, unsaved drafts, and those that commands such as `kubectl edit` are waiting
//! for.

use std::collections::BTreeMap;
use std::mem;
use std::rc::Rc;

use protocol::TermId;

/// Unsaved text by path.
pub type Drafts = BTreeMap<String, Rc<str>>;

/// A document in the editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Doc {
    /// The path in the shell's file system. `~/` is the home directory.
    pub path: String,
    /// Its text, including unsaved changes.
    pub text: Rc<str>,
    /// Incremented when the text is replaced from outside the editor.
    pub version: u32,
    /// The engine's effect that saving completes, and the terminal whose command waits for it. `None` for a file.
    pub effect: Option<(u64, TermId)>,
    /// There are unsaved changes.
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

    /// Reports whether it configures the control plane, as a static Pod's manifest does. That is saved, not applied.
    pub fn is_configuration(&self) -> bool {
        self.path.starts_with("/etc/kubernetes/") && !self.is_script()
    }

    /// Returns the terminal whose command is waiting for this document.
    pub fn terminal(&self) -> Option<TermId> {
        self.effect.map(|(_, terminal)| terminal)
    }
}

/// The editor's state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Documents {
    /// The open document.
    pub doc: Doc,
    /// The unsaved changes to other files.
    pub drafts: Drafts,
    /// The path of a file that has been requested from the engine.
    pub opening: Option<String>,
    /// The file that the followed command has read, until the engine has sent its text.
    pub wanted: Option<String>,
    /// The file and the line to move the cursor to, from when that file is open until the user edits it.
    pub line: Option<(String, u32)>,
    /// The file that was open when a command took over the editor.
    pub aside: Option<Doc>,
    /// The documents of other waiting commands.
    queued: Vec<Doc>,
    /// The user's document and drafts, during a lesson.
    parked: Option<(Doc, Drafts)>,
    /// The document that was open when the cluster of a link or an answer started.
    before_link: Option<Doc>,
    /// The manifest whose changes were saved last, until a command applies it.
    unapplied: Option<String>,
}

/// A change to the [`Documents`].
#[derive(Clone)]
pub enum DocumentAction {
    /// Sets [`Documents::line`].
    ShowLine(String, u32),
    /// The user has typed.
    Text(Rc<str>),
    /// The text was saved to its file.
    Written,
    /// A command wrote a file. The editor shows the new text unless it has unsaved changes.
    Changed(String, Rc<str>),
    /// Opens a path with a text and an optional effect. A draft of the same file takes precedence.
    Open(String, Rc<str>, Option<(u64, TermId)>),
    /// The followed command has read this file. Sets [`Documents::wanted`].
    ReadByCommand(String),
    /// A command has read this file, and has succeeded.
    Applied(String),
    /// Opens the wanted file with this text, unless that would hide changes. `None` if it cannot be shown.
    Wanted(Option<Rc<str>>),
    /// The open document's command has received its text.
    EffectDone,
    /// The commands in these terminals have ended.
    Idle(Vec<TermId>),
    /// Shows the document that this terminal's command is waiting for.
    ShowQueued(TermId),
    /// Puts the user's documents away for a lesson.
    Park,
    /// Brings the user's documents back after a lesson.
    Unpark,
    /// The cluster of a link or an answer has started.
    EnterLink,
    /// Returns to the document from before that, unless the user has changed the open one.
    LeaveLink,
    /// Another tab has changed the stored [`Documents::unsaved`] from the first to the second. Its changes apply to
    /// the files that this tab has not changed.
    Merge(Drafts, Drafts),
    /// Discards every document, and continues with these as the user's.
    Replace(Box<Documents>),
}

impl Documents {
    /// Returns the line to move the cursor to, if its file is the open one.
    pub fn line_to_show(&self) -> Option<u32> {
        let (path, line) = self.line.as_ref()?;
        (self.opening.is_none() && self.doc.is_file(path)).then_some(*line)
    }

    /// Opens the first file.
    pub fn new(path: &str, text: &str) -> Documents {
        let doc = Doc { path: path.into(), text: text.into(), version: 0, effect: None, edited: false };
        Documents {
            doc,
            drafts: Drafts::new(),
            opening: None,
            line: None,
            aside: None,
            queued: Vec::new(),
            parked: None,
            wanted: None,
            before_link: None,
            unapplied: None,
        }
    }

    /// Returns the effects of all commands that are waiting for a document.
    pub fn effects(&self) -> impl Iterator<Item = (u64, TermId)> {
        self.queued.iter().chain([&self.doc]).filter_map(|doc| doc.effect)
    }

    /// Applies an action.
    pub fn apply(&mut self, action: DocumentAction) {
        match action {
            DocumentAction::Text(text) => {
                if self.doc.text != text {
                    (self.doc.edited, self.line) = (true, None);
                }
                self.doc.text = text;
            }
            DocumentAction::Replace(mut documents) => {
                documents.doc.version = self.doc.version + 1;
                if mem::replace(self, *documents).parked.is_some() {
                    self.apply(DocumentAction::Park);
                }
            }
            DocumentAction::Written => {
                if mem::take(&mut self.doc.edited) && !self.doc.is_script() && !self.doc.is_configuration() {
                    self.unapplied = Some(self.doc.path.clone());
                }
            }
            DocumentAction::ReadByCommand(path) => {
                self.wanted = Some(path).filter(|path| !self.doc.is_file(path) && self.can_give_way());
            }
            DocumentAction::Applied(path) => _ = self.unapplied.take_if(|saved| *saved == path),
            DocumentAction::Wanted(text) => {
                if let Some((path, text)) = self.wanted.take().zip(text).filter(|_| self.can_give_way()) {
                    self.apply(DocumentAction::Open(path, text, None));
                }
            }
            DocumentAction::EnterLink => self.before_link = Some(self.doc.clone()),
            DocumentAction::LeaveLink => {
                if let Some(Doc { path, text, .. }) = self.before_link.take()
                    && !self.doc.is_file(&path)
                    && self.can_give_way()
                {
                    self.apply(DocumentAction::Open(path, text, None));
                }
            }
            DocumentAction::Changed(path, text) => {
                if self.doc.is_file(&path) && !self.doc.edited && self.doc.text != text {
                    self.doc.text = text;
                    self.doc.version += 1;
                }
            }
            // A replay after a rewind repeats the effect.
            DocumentAction::Open(_, _, Some(effect)) if self.effects().any(|known| known == effect) => {}
            DocumentAction::Open(path, text, effect) => {
                self.wanted = None;
                self.save_draft();
                let draft = if effect.is_none() { self.drafts.remove(&path) } else { None };
                let edited = draft.is_some();
                self.switch_to(Doc { path, text: draft.unwrap_or(text), version: 0, effect, edited });
            }
            DocumentAction::ShowLine(path, line) => self.line = Some((path, line)),
            DocumentAction::EffectDone => self.close_effect(),
            DocumentAction::Idle(terminals) => {
                let ended = |doc: &Doc| doc.terminal().is_some_and(|id| terminals.contains(&id));
                self.queued.retain(|doc| !ended(doc));
                if ended(&self.doc) {
                    self.close_effect();
                }
            }
            DocumentAction::ShowQueued(id) => {
                if let Some(at) = self.queued.iter().position(|doc| doc.terminal() == Some(id)) {
                    let doc = self.queued.remove(at);
                    self.save_draft();
                    self.switch_to(doc);
                }
            }
            DocumentAction::Merge(base, theirs) => self.merge(&base, theirs),
            DocumentAction::Park => {
                self.parked = Some((self.doc.clone(), mem::take(&mut self.drafts)));
                self.doc.edited = false;
            }
            DocumentAction::Unpark => {
                if let Some((doc, drafts)) = self.parked.take() {
                    self.replace(doc);
                    self.drafts = drafts;
                }
            }
        }
    }

    /// Drops everything that waits for the previous cluster.
    pub fn forget_cluster(&mut self) {
        (self.opening, self.wanted) = (None, None);
        self.queued.clear();
        self.close_effect();
    }

    /// Returns the unsaved changes to all files, including the open one.
    pub fn unsaved(&self) -> Drafts {
        let mut all = self.clone();
        all.save_draft();
        all.drafts
    }

    /// Returns the documents to store for the next visit, which lack an unchanged file of a link's cluster.
    pub fn own(&self) -> Documents {
        let mut own = self.clone();
        own.apply(DocumentAction::LeaveLink);
        own
    }

    /// Reports whether another file may be opened without being asked for.
    fn can_give_way(&self) -> bool {
        let is_unapplied = self.doc.edited || self.unapplied.as_ref() == Some(&self.doc.path);
        !is_unapplied && self.doc.effect.is_none() && self.opening.is_none()
    }

    /// See [`DocumentAction::Merge`].
    fn merge(&mut self, base: &Drafts, theirs: Drafts) {
        let mine = self.unsaved();
        for (path, text) in theirs {
            if mine.get(&path) != base.get(&path) || mine.get(&path) == Some(&text) {
                continue;
            }
            if self.doc.is_file(&path) {
                self.replace(Doc { text, edited: true, ..self.doc.clone() });
            } else {
                self.drafts.insert(path, text);
            }
        }
    }

    fn save_draft(&mut self) {
        if self.doc.edited && self.doc.effect.is_none() {
            self.drafts.insert(self.doc.path.clone(), self.doc.text.clone());
        }
    }

    /// Makes `doc` the open document and returns the previous one.
    fn replace(&mut self, doc: Doc) -> Doc {
        let version = self.doc.version + 1;
        mem::replace(&mut self.doc, Doc { version, ..doc })
    }

    /// Opens `doc`, keeping the previous document if a command is involved in either.
    fn switch_to(&mut self, doc: Doc) {
        let previous = self.replace(doc);
        match (previous.effect, self.doc.effect) {
            (Some(_), _) => self.queued.push(previous),
            (None, Some(_)) => self.aside = Some(previous),
            (None, None) => {}
        }
    }

    /// Closes a command's document and returns to the next waiting one, or to the file that was open.
    fn close_effect(&mut self) {
        if self.doc.effect.take().is_some()
            && let Some(previous) = self.queued.pop().or_else(|| self.aside.take())
        {
            self.drafts.remove(&previous.path);
            self.replace(previous);
        }
    }
}
