//! The source of the Bytes view: a stored key, a request, or bytes supplied by the user.

use std::rc::Rc;

use protocol::{SpanId, TraceId};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BytesSource {
    pub subject: Subject,
    pub request: RequestSelection,
    pub input: Rc<DecoderInput>,
}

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
    pub const ALL: [Subject; 3] = [Subject::Stored, Subject::Request, Subject::Pasted];

    /// Returns the locale key of its title.
    pub fn key(self) -> &'static str {
        match self {
            Subject::Stored => "source.stored",
            Subject::Request => "source.request",
            Subject::Pasted => "source.own",
        }
    }

    /// Returns its name in URLs.
    pub fn name(self) -> &'static str {
        self.key().trim_start_matches("source.")
    }
}

/// User-supplied input for the value decoder.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DecoderInput {
    pub data: Rc<[u8]>,
    /// Incremented when the data changes, so that it is sent to the engine only once.
    pub number: u32,
    /// The key the value was stored under, if known.
    pub key: String,
    /// An EncryptionConfiguration.
    pub config: String,
}

/// Replaces one input of the decoder.
pub enum DecoderAction {
    Data(Rc<[u8]>),
    Key(String),
    Config(String),
}

impl DecoderInput {
    pub(super) fn apply(&mut self, action: DecoderAction) {
        match action {
            DecoderAction::Data(data) => (self.data, self.number) = (data, self.number + 1),
            DecoderAction::Key(key) => self.key = key,
            DecoderAction::Config(config) => self.config = config,
        }
    }
}

/// A request and span to show instead of the followed request and its latest span.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RequestSelection {
    pub trace: Option<TraceId>,
    pub span: Option<SpanId>,
}
