//! What the token in Overview says: the followed value in the form that it has there, or else the message that it is.

use protocol::explanation::{
    ApiAction, Effect, Explanation, PhaseState, SampleValue, Subject, Summary, field_name,
};
use protocol::query::Path;
use trace::Phase;

use super::diagram::Wire;
use super::motion::Hop;
use crate::highlight::related;
use crate::stepper::{Stepper, StepperPosition};

/// The number of bytes that a token shows.
const BYTES: usize = 5;

/// A token. Its text is data or a name from upstream, and is not translated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Token {
    /// A few characters.
    pub text: String,
    /// Selects its colour.
    pub kind: TokenKind,
}

/// What a [`Token`] carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TokenKind {
    /// The followed value, as text or as bytes.
    Value,
    /// The followed value in base64.
    Base64,
    /// The ciphertext at the followed value's position.
    Ciphertext,
    /// A request or a response without that value.
    Message,
    /// An error.
    Error,
}

/// Reports whether the user is stepping through the request or playing it, and it has not just run to its end.
/// `is_stopped` is whether the cluster is paused or stepping.
pub fn is_travelling(path: &Path, stepper: &Stepper, is_stopped: bool) -> bool {
    let is_stepped = stepper.playing || is_stopped && !path.steps.finished;
    !path.steps.passed.is_empty()
        && (is_stepped || matches!(stepper.position(path), StepperPosition::Move(1.., _)))
}

/// Formats at most `limit` of `bytes` in hexadecimal. They are the start of a run of `total`.
pub fn hex(bytes: &[u8], limit: usize, total: usize) -> String {
    let digits: Vec<_> = bytes.iter().take(limit).map(|byte| format!("{byte:02x}")).collect();
    digits.join(" ") + if total > digits.len() { "…" } else { "" }
}

fn message(text: impl Into<String>) -> Token {
    Token { text: text.into(), kind: TokenKind::Message }
}

/// The tokens of one request.
#[derive(Clone, Copy)]
pub struct Tokens<'a> {
    /// The request.
    pub explanation: &'a Explanation,
    /// The path of the followed field.
    pub field: Option<&'a str>,
}

impl<'a> Tokens<'a> {
    /// Returns the followed value as a phase passes it on, if that phase has it.
    pub fn value(self, phase: Phase) -> Option<Token> {
        self.head(phase, BYTES)
    }

    /// Returns the last part of the followed field's path, if the request has that field.
    pub fn name(self) -> Option<&'a str> {
        let (field, mut all) =
            (self.field?, self.explanation.samples.iter().flat_map(|(_, samples)| samples));
        all.find(|sample| related(field, &sample.path)).map(|sample| field_name(&sample.path))
    }

    /// Like [`Self::value`], with up to `limit` bytes, or as much text as has their width.
    pub fn head(self, phase: Phase, limit: usize) -> Option<Token> {
        use Phase::*;
        let report = self.explanation.phase(phase)?;
        if matches!(report.state, PhaseState::Unused | PhaseState::Undecided) {
            return None;
        }
        match (phase, &report.summary) {
            (Request | Replicate | Store | Notify, _) if let Some(value) = self.put_value() => Some(value),
            (Admission | Key, _) => self.sample(&[Admission, Request], limit),
            (Encrypt, _) if report.failure.is_some() => None,
            (Encrypt | Replicate | Store, _) => self.sample(&[Encrypt, Encode], limit),
            (Notify, Some(Summary::Notify(notify))) if !notify.unreadable => self.sample(&[Admission], limit),
            _ => self.sample(&[phase], limit),
        }
    }

    /// Returns the token that makes a hop. It changes its form only on arrival.
    pub fn on(self, hop: Hop) -> Token {
        let is_read = self.explanation.phase(Phase::ReadIndex).is_some();
        let leaving = |phase| self.value(phase).unwrap_or_else(|| self.request());
        let wire = match hop {
            Hop::ToFollower { .. } if is_read => return message("heartbeat"),
            Hop::ToLeader(_) if is_read => return message("ReadIndex"),
            Hop::Apply(_) if is_read => return message("Range"),
            Hop::ToLeader(_) | Hop::ToFollower { .. } | Hop::Apply(_) => return leaving(Phase::Replicate),
            Hop::Along(wire) => wire,
        };
        match wire {
            Wire::Enter => leaving(Phase::Request),
            Wire::ToEtcd(Phase::Route, _) | Wire::Fetching | Wire::Next(Phase::ReadIndex, _) => {
                message("Range")
            }
            Wire::FromCache | Wire::Fetched | Wire::Retry | Wire::Next(Phase::Read, _) => {
                self.stored_object()
            }
            Wire::Next(from @ (Phase::Decrypt | Phase::Decode | Phase::Cache), _) => {
                self.value(from).unwrap_or_else(|| self.result())
            }
            Wire::Next(from, _) | Wire::ToEtcd(from, _) => leaving(from),
            Wire::FromEtcd(Phase::Decrypt) => self.value(Phase::Range).unwrap_or_else(|| self.result()),
            Wire::FromEtcd(_) => self.result(),
            Wire::Return(_) | Wire::Leave => self.value(Phase::Respond).unwrap_or_else(|| self.response()),
            Wire::Event => self.value(Phase::Store).unwrap_or_else(|| self.event(false)),
            Wire::ToCache => self.value(Phase::Notify).unwrap_or_else(|| self.event(false)),
            Wire::ToWatchers => self.event(true),
        }
    }

    /// Returns the followed field in the first of `phases` that has the object.
    fn sample(self, phases: &[Phase], limit: usize) -> Option<Token> {
        // The body of these is not the object.
        if let Subject::Object(ApiAction::Delete | ApiAction::DeleteCollection | ApiAction::Evict, _) =
            self.explanation.subject
        {
            return None;
        }
        let (all, field) = (&self.explanation.samples, self.field?);
        let (_, samples) = phases.iter().find_map(|wanted| all.iter().find(|(phase, _)| phase == wanted))?;
        let hex = |bytes: &[u8]| hex(bytes, limit, bytes.len());
        let cut = |text: &str| match text.char_indices().nth(3 * limit - 1) {
            Some((end, _)) => format!("{}…", &text[..end]),
            None => text.to_owned(),
        };
        let (text, kind) = match &samples.iter().find(|sample| related(field, &sample.path))?.value {
            SampleValue::Text(text) => (cut(text), TokenKind::Value),
            SampleValue::Base64(text) => (cut(text), TokenKind::Base64),
            SampleValue::Encoded(bytes) => (hex(bytes), TokenKind::Value),
            SampleValue::Encrypted(bytes) => (hex(bytes), TokenKind::Ciphertext),
        };
        Some(Token { text: if text.is_empty() { r#""""#.into() } else { text }, kind })
    }

    /// Returns the value that a client of etcd puts.
    fn put_value(self) -> Option<Token> {
        let Summary::Rpc(rpc) = self.explanation.summary(Phase::Request)? else { return None };
        let (_, value) = rpc.fields.iter().find(|(field, _)| field == "value")?;
        Some(Token { text: value.clone(), kind: TokenKind::Value })
    }

    fn request(self) -> Token {
        let method = match self.explanation.summary(Phase::Request) {
            Some(Summary::Request(request)) => &*request.method,
            Some(Summary::Rpc(rpc)) => &*rpc.method,
            _ => "",
        };
        let name = match &self.explanation.subject {
            Subject::Object(_, object) if object.name.is_empty() => &object.plural,
            Subject::Object(_, object) => &object.name,
            Subject::Etcd { key: name, .. } | Subject::Url(name) => name,
        };
        message(format!("{method} {name}").trim())
    }

    /// Returns the object that an update starts from.
    fn stored_object(self) -> Token {
        match self.explanation.summary(Phase::Read) {
            Some(Summary::Read(read)) if let Some((_, n)) = read.found() => message(format!("revision {n}")),
            _ => self.request(),
        }
    }

    /// Returns what comes back from etcd or the cache.
    fn result(self) -> Token {
        let revision = self.explanation.phases.iter().find_map(|report| match report.summary.as_ref()? {
            Summary::Store(store)
                if let Effect::Revision { revision, .. } | Effect::Unchanged(revision) = store.effect =>
            {
                Some(revision)
            }
            Summary::Range(range) => Some(range.revision),
            _ => None,
        });
        match revision {
            _ if self.has_failed() => Token { text: "✕".into(), kind: TokenKind::Error },
            Some(n) => message(format!("revision {n}")),
            None => self.response(),
        }
    }

    fn has_failed(self) -> bool {
        self.explanation.outcome.is_failure() && !self.explanation.is_expected()
    }

    fn response(self) -> Token {
        let kind = if self.has_failed() { TokenKind::Error } else { TokenKind::Message };
        match self.explanation.summary(Phase::Respond) {
            Some(Summary::Respond(response)) => {
                Token { text: i18n::outcome::status(response.code, &response.reason), kind }
            }
            _ => Token { kind, ..self.request() },
        }
    }

    /// Returns the watch event as etcd sends it, or as the first watcher gets it.
    fn event(self, is_delivered: bool) -> Token {
        let Some(Summary::Notify(notify)) = self.explanation.summary(Phase::Notify) else {
            return self.request();
        };
        let in_etcd = if notify.deleted { "DELETE" } else { "PUT" };
        let kind = notify
            .receivers
            .first()
            .filter(|_| is_delivered)
            .map_or(in_etcd, |receiver| &receiver.event_type);
        message(format!("{kind} {}", notify.revision))
    }
}
