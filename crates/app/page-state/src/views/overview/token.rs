//! What the token in Overview says: the user's value in the form that it has there, or else the message that it is.

use protocol::explanation::{
    Action, Effect, Explanation, Failure, MessageKind, Outcome, SampleValue, Subject, Summary,
};
use protocol::query::Path;
use trace::Phase;

use super::diagram::{Diagram, Wire};
use super::motion::Hop;
use crate::highlight::related;
use crate::stepper::{Position, Stepper};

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
    /// Readable data, or a request or response.
    Plain,
    /// Ciphertext.
    Encrypted,
    /// An acknowledgement.
    Ack,
    /// An error.
    Error,
}

/// Reports whether the request has a token: once the user steps or plays, but not if it has just run to its end.
/// `is_stopped` is whether the cluster is paused or stepping.
pub fn is_shown(path: &Path, stepper: &Stepper, is_stopped: bool) -> bool {
    let is_stepped = stepper.playing || is_stopped && !path.steps.finished;
    !path.steps.passed.is_empty() && (is_stepped || matches!(stepper.position(path), Position::Move(1.., _)))
}

/// Returns the hop after which the token of a phase rests, if it does not rest at the phase's own box.
pub fn last_hop(diagram: &Diagram, phase: Phase) -> Option<Wire> {
    let onward: &[Wire] = match phase {
        Phase::Respond => &[Wire::Leave],
        Phase::Notify => &[Wire::ToWatchers, Wire::ToCache],
        _ => &[],
    };
    onward.iter().copied().find(|wire| diagram.wires.contains(&(*wire, true)))
}

/// Returns the path of the field that the token shows while none is selected.
pub fn default_field(explanation: &Explanation) -> Option<&str> {
    explanation.followed.as_deref()
}

fn plain(text: impl Into<String>) -> Token {
    Token { text: text.into(), kind: TokenKind::Plain }
}

/// The tokens of one request.
#[derive(Clone, Copy)]
pub struct Tokens<'a> {
    /// The request.
    pub explanation: &'a Explanation,
    /// The path of the selected field.
    pub field: Option<&'a str>,
}

impl Tokens<'_> {
    /// Returns the token that rests in a phase.
    pub fn resting(self, diagram: &Diagram, phase: Phase) -> Token {
        let token =
            last_hop(diagram, phase).map_or_else(|| self.leaving(phase), |wire| self.on(Hop::Along(wire)));
        // An entry whose outcome is unknown is not lost.
        let may_commit =
            phase == Phase::Replicate && matches!(self.explanation.outcome, Outcome::Unknown { .. });
        if self.has_failed(phase) && !may_commit {
            Token { text: format!("✕ {}", token.text), kind: TokenKind::Error }
        } else {
            token
        }
    }

    fn has_failed(self, phase: Phase) -> bool {
        self.failure(phase).is_some()
    }

    fn failure(&self, phase: Phase) -> Option<&Failure> {
        self.explanation.phase(phase)?.failure.as_ref()
    }

    /// Returns the token that makes a hop. It changes its form only on arrival.
    pub fn on(self, hop: Hop) -> Token {
        let is_read = self.explanation.phase(Phase::ReadIndex).is_some();
        let wire = match hop {
            Hop::Along(wire) | Hop::Lost(wire) => wire,
            Hop::Reply(MessageKind::ReadIndexResponse, ..) => return plain("index"),
            Hop::Reply(..) => return Token { text: "ack".into(), kind: TokenKind::Ack },
            Hop::Apply(_) if is_read => return plain("Range"),
            Hop::Apply(_) => return self.leaving(Phase::Replicate),
        };
        let failure = || Token { text: "✕".into(), kind: TokenKind::Error };
        match wire {
            Wire::Enter => self.leaving(Phase::Request),
            Wire::Next(_, Phase::Respond) | Wire::FromEtcd(_, Phase::Respond)
                if self.explanation.outcome.is_failure() =>
            {
                failure()
            }
            Wire::Next(Phase::Decrypt, _)
                if self.has_failed(Phase::Range) || self.has_failed(Phase::Decrypt) =>
            {
                failure()
            }
            Wire::ToEtcd(Phase::Route, _) | Wire::Fetching(_) => plain("Range"),
            Wire::FromCache | Wire::Fetched(_) | Wire::Retry => self.leaving(Phase::Read),
            Wire::Next(from, _) | Wire::ToEtcd(from, _) => self.leaving(from),
            Wire::FromEtcd(_, Phase::Decrypt) => self.leaving(Phase::Range),
            Wire::FromEtcd(..) => {
                self.revision().map_or_else(|| self.response(), |n| plain(format!("revision {n}")))
            }
            Wire::Return(_) | Wire::Leave => self.response(),
            Wire::Forward(..) if is_read => plain("ReadIndex"),
            Wire::Forward(..) => self.carrying("MsgProp".into()),
            Wire::Broadcast(..) if is_read => plain("heartbeat"),
            Wire::Broadcast(..) => self.leaving(Phase::Replicate),
            Wire::Event(_) => self.leaving(Phase::Notify),
            Wire::ToCache => self.sample(&[Phase::Admission]).unwrap_or_else(|| self.event(false)),
            Wire::ToWatchers => self.event(true),
            // The plugin never sees the object.
            Wire::Kms(_) => plain("DEK"),
        }
    }

    /// Returns the token as a phase passes it on.
    fn leaving(self, phase: Phase) -> Token {
        use Phase::*;
        let found = match (phase, self.explanation.summary(phase)) {
            (Respond, _) => Some(self.response()),
            (Read, Some(Summary::Read(read))) => read.found().map(|(_, n)| plain(format!("revision {n}"))),
            (Admission | Key, _) => self.sample(&[Admission, Request]),
            (Replicate, Some(Summary::Replicate(raft))) if let Some(index) = raft.index => {
                Some(self.carrying(index.to_string()))
            }
            (Encrypt | Replicate | Store, _) => self.sample(&[Encrypt, Encode]),
            (Notify, Some(Summary::Notify(_))) => {
                self.sample(&[Encrypt, Encode]).or_else(|| Some(self.event(false)))
            }
            (ReadIndex, _) => Some(plain("Range")),
            (Range, _) if matches!(self.failure(Range), Some(Failure::Status { code: 404, .. })) => {
                Some(plain("count: 0"))
            }
            (Range, _) => {
                self.sample(&[Range]).or_else(|| Some(plain(format!("revision {}", self.revision()?))))
            }
            (Decrypt | Decode, _) => self.sample(&[phase]).or_else(|| Some(self.leaving(Range))),
            _ => self.sample(&[phase]),
        };
        found.unwrap_or_else(|| self.request())
    }

    /// Returns the field in the first of `phases` that has the object.
    fn sample(self, phases: &[Phase]) -> Option<Token> {
        let all = &self.explanation.samples;
        // The body of these is not the object.
        if let Subject::Object(Action::Delete | Action::DeleteCollection | Action::Evict, _) =
            self.explanation.subject
        {
            return None;
        }
        let (_, samples) = phases.iter().find_map(|wanted| all.iter().find(|(phase, _)| phase == wanted))?;
        let sample = [self.field, default_field(self.explanation)]
            .into_iter()
            .flatten()
            .find_map(|path| samples.iter().find(|s| related(path, &s.path)));
        let hex = |bytes: &[u8]| {
            bytes.iter().take(BYTES).map(|byte| format!("{byte:02x} ")).collect::<String>() + "…"
        };
        Some(match &sample.or(samples.first())?.value {
            SampleValue::Json(text) => plain(text),
            SampleValue::SecretEntry(name, bytes) => {
                plain(format!("{name}: {}", String::from_utf8_lossy(bytes).escape_debug()))
            }
            SampleValue::Encoded(bytes) => plain(hex(bytes)),
            SampleValue::Encrypted(bytes) => Token { text: hex(bytes), kind: TokenKind::Encrypted },
        })
    }

    /// Returns a message that contains the stored value.
    fn carrying(self, text: String) -> Token {
        let summary = self.explanation.summary(Phase::Encrypt);
        let is_encrypted = matches!(summary, Some(Summary::Encrypt(value)) if value.provider.is_some());
        Token { text, kind: if is_encrypted { TokenKind::Encrypted } else { TokenKind::Plain } }
    }

    fn request(self) -> Token {
        let (method, fields) = match self.explanation.summary(Phase::Request) {
            Some(Summary::Request(request)) => (&*request.method, &[][..]),
            Some(Summary::Rpc(rpc)) => (&*rpc.method, &rpc.fields[..]),
            _ => Default::default(),
        };
        let name = match &self.explanation.subject {
            Subject::Object(_, object) if object.name.is_empty() => &object.plural,
            Subject::Object(_, object) => &object.name,
            Subject::Etcd { key: name, .. } | Subject::Url(name) => name,
        };
        match fields.iter().find(|(field, _)| field == "value") {
            Some((_, value)) => plain(format!("{method} {name} = {value}")),
            None => plain(format!("{method} {name}").trim()),
        }
    }

    fn revision(self) -> Option<i64> {
        self.explanation.phases.iter().find_map(|report| match report.summary.as_ref()? {
            Summary::Store(store)
                if let Effect::Revision { revision, .. } | Effect::Unchanged(revision) = store.effect =>
            {
                Some(revision)
            }
            Summary::Range(range) => Some(range.revision),
            _ => None,
        })
    }

    fn response(self) -> Token {
        let kind = if self.explanation.outcome.is_failure() { TokenKind::Error } else { TokenKind::Plain };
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
        plain(format!("{kind} {}", notify.revision))
    }
}
