//! The source of the Bytes view: a stored key, a request, or bytes supplied by the user.

pub mod layers;
pub mod rows;

use std::rc::Rc;

use i18n::{Msg, msg};
use protocol::SpanId;
use protocol::lesson::BytesTab;

use self::layers::Level;

/// The selection of the Bytes view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BytesSource {
    /// Which of the sources is shown.
    pub subject: Subject,
    /// The stage, for [`Subject::Request`]. `None` is the latest.
    pub span: Option<SpanId>,
    /// The bytes, for [`Subject::Pasted`].
    pub input: Rc<DecoderInput>,
    /// The tab that the user or a lesson has chosen.
    pub tab: Option<BytesTab>,
    /// The chosen layer of a stored or pasted value.
    pub level: Level,
}

/// A change to the [`BytesSource`].
#[derive(Clone)]
pub enum BytesAction {
    /// Selects the source.
    Subject(Subject),
    /// Selects the request's stage.
    Span(Option<SpanId>),
    /// Changes the decoder's input.
    Decoder(DecoderAction),
    /// Selects a tab.
    Tab(BytesTab),
    /// Selects a layer.
    Level(Level),
}

impl BytesSource {
    /// Reports whether the Hex tab is shown.
    pub fn is_hex(&self) -> bool {
        self.tab == Some(BytesTab::Hex)
    }

    /// Keeps only the user's bytes, and the subject if it is those or `is_shown`.
    pub(crate) fn forget_cluster(&mut self, is_shown: bool) {
        let subject =
            if is_shown || self.subject == Subject::Pasted { self.subject } else { Subject::default() };
        *self = BytesSource { subject, input: self.input.clone(), ..BytesSource::default() };
    }

    /// Applies an action.
    pub fn apply(&mut self, action: BytesAction) {
        match action {
            BytesAction::Subject(subject) => (self.subject, self.level) = (subject, Level::default()),
            BytesAction::Tab(tab) => self.tab = Some(tab),
            BytesAction::Level(level) => self.level = level,
            BytesAction::Span(span) => self.span = span,
            BytesAction::Decoder(action) => Rc::make_mut(&mut self.input).apply(action),
        }
    }
}

/// A source of bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Subject {
    /// The selected key.
    #[default]
    Stored,
    /// A request's payload.
    Request,
    /// Bytes supplied by the user.
    Pasted,
}

impl Subject {
    /// Every source, in the order of the menu.
    pub const ALL: [Subject; 3] = [Subject::Stored, Subject::Request, Subject::Pasted];

    /// Returns the locale key of its title.
    pub fn key(self) -> Msg {
        match self {
            Subject::Stored => msg::SOURCE_STORED,
            Subject::Request => msg::SOURCE_REQUEST,
            Subject::Pasted => msg::SOURCE_OWN,
        }
    }

    /// Returns its name in URLs.
    pub fn name(self) -> &'static str {
        match self {
            Subject::Stored => "stored",
            Subject::Request => "request",
            Subject::Pasted => "own",
        }
    }
}

/// User-supplied input for the value decoder.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DecoderInput {
    /// The value, in any format that the decoder detects.
    pub data: Rc<[u8]>,
    /// Incremented when the data changes, so that it is sent to the engine only once.
    pub number: u32,
    /// The key the value was stored under, if known.
    pub key: String,
    /// An EncryptionConfiguration.
    pub config: String,
}

/// Replaces one input of the decoder.
#[derive(Clone)]
pub enum DecoderAction {
    /// The value.
    Data(Rc<[u8]>),
    /// Its etcd key.
    Key(String),
    /// The EncryptionConfiguration.
    Config(String),
}

impl DecoderInput {
    fn apply(&mut self, action: DecoderAction) {
        match action {
            DecoderAction::Data(data) => (self.data, self.number) = (data, self.number + 1),
            DecoderAction::Key(key) => self.key = key,
            DecoderAction::Config(config) => self.config = config,
        }
    }
}
