//! What a recording writes into a draft: moves, actions and steps, in the format of `docs/reference/LESSONS.md`.

use std::collections::BTreeMap;

use protocol::TermId;
use protocol::explanation::changes::Verb;
use protocol::lesson::{Selected, Selection, SentRequest};
use protocol::query::storage::PageRef;
use serde::Serialize;

use super::open_view::OpenView;

/// A move, in the shape that it has in an exercise file.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
#[expect(missing_docs, reason = "the fields are those of the file format")]
pub enum Move {
    Command(String),
    Line {
        terminal: TermId,
        line: String,
        wait: bool,
    },
    Interrupt {
        interrupt: TermId,
    },
    Process {
        fault: &'static str,
        member: String,
    },
    Link {
        fault: &'static str,
        from: String,
        to: String,
        both: bool,
    },
    Host {
        fault: &'static str,
        host: String,
    },
    Encryption {
        encryption: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        server: Option<usize>,
    },
    File {
        file: String,
        text: String,
    },
    Hold {
        hold: &'static str,
        #[serde(skip_serializing_if = "Option::is_none")]
        process: Option<String>,
    },
    Release {
        release: &'static str,
        #[serde(skip_serializing_if = "Option::is_none")]
        process: Option<String>,
    },
    Safeguard {
        safeguard: &'static str,
        enabled: bool,
    },
    Workload {
        workload: &'static str,
    },
    Sleep {
        sleep: String,
    },
}

/// An action, in the shape that it has in an exercise file.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
#[expect(missing_docs, reason = "the fields are those of the file format")]
pub enum Action {
    Run {
        run: String,
        #[serde(skip_serializing_if = "Option::is_none")]
        terminal: Option<TermId>,
        #[serde(skip_serializing_if = "Option::is_none")]
        background: Option<bool>,
        #[serde(skip_serializing_if = "Option::is_none")]
        fails: Option<bool>,
        #[serde(skip_serializing_if = "Option::is_none")]
        status: Option<i32>,
        #[serde(skip_serializing_if = "Vec::is_empty")]
        requests: Vec<SentRequest>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pause: Option<String>,
    },
    Control {
        control: Vec<Move>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pause: Option<String>,
    },
    Find {
        find: Box<Target>,
        text: String,
    },
}

/// A step of a demonstration, in the shape that it has in an exercise file.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Step {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) text: Option<String>,
    pub(super) stage: OpenView,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) actions: Vec<Action>,
}

/// What a find action accepts, in the shape that it has in an exercise file.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Target {
    #[serde(skip_serializing_if = "Option::is_none")]
    phase: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    write: Option<BTreeMap<&'static str, String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    revision: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    field: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    bytes: Option<BTreeMap<&'static str, u32>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    member: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    page: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    metric: Option<String>,
}

impl Target {
    pub(super) fn of(Selected { selection, write, .. }: Selected) -> Option<Target> {
        let mut target = Target::default();
        match selection {
            Selection::Phase(phase) => target.phase = Some(phase.id()),
            // A write's revision depends on when the learner acts.
            Selection::Write(_) => {
                let (write, key) = write?;
                let (_, verb) = Verb::NAMES.into_iter().find(|(verb, _)| *verb == write.verb)?;
                target.write =
                    Some([("key", escape(&key)), ("writer", write.writer), ("verb", verb.into())].into());
            }
            Selection::Key(key) => target.key = Some(escape(&key)),
            Selection::Revision { key, revision } => {
                (target.key, target.revision) = (Some(escape(&key)), Some(revision.to_string()));
            }
            Selection::Field(path) => target.field = Some(escape(&path)),
            Selection::Bytes { from, to } => target.bytes = Some([("from", from), ("to", to)].into()),
            Selection::Member(name) => target.member = Some(name),
            Selection::Page(PageRef::Id(id)) => target.page = Some(id),
            Selection::Page(PageRef::Row { .. }) => return None,
            Selection::Metric(name) => target.metric = Some(name),
        }
        Some(target)
    }
}

/// Escapes the braces that would start a placeholder.
pub(super) fn escape(text: &str) -> String {
    let starts_placeholder = |at: usize| {
        text[at + 1..].starts_with(|c: char| c.is_ascii_alphabetic()) && !text[..at].ends_with('$')
    };
    let escaped = |(at, c)| {
        if c == '{' && starts_placeholder(at) { r#"{string("{")}"#.into() } else { String::from(c) }
    };
    text.char_indices().map(escaped).collect()
}
