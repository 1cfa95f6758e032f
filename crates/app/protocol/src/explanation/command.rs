//! What the page says about a *command*: one run of kubectl, etcdctl or curl, or of a connected client.
//!
//! A command sends no request, one or many. They are grouped by the object that they are for:
//!
//! ```text
//!   ✕ kubectl apply -f shop.yaml                                         Mark::Failure
//!     Namespace shop            GET 200              Unchanged           RowKind::Unchanged
//!     ConfigMap shop/settings   GET 404   POST 400   unknown field       RowKind::Failed, and the selection
//!     Deployment shop/web       GET 404   POST 201   Created             RowKind::Created
//! ```

use serde::{Deserialize, Serialize};
use trace::{DryRun, FileLine, InputFault, Negative, ObjectResult};

use super::{Explanation, Source};
use crate::{RunId, TermId, TraceId};

/// A command, as far as it has run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CommandExplanation {
    /// Identifies it.
    pub run: RunId,
    /// The name of its program.
    pub program: String,
    /// The start of the program's name and arguments, as the shell expanded them.
    pub line: String,
    /// Whether it runs outside the simulation, so that only its requests are known.
    pub is_external: bool,
    /// How it has ended.
    pub mark: Mark,
    /// What the headline says.
    pub result: CommandResult,
    /// The error that it reported, unless a row has the failure.
    pub error: Option<String>,
    /// How far its writes go, if it is a dry run.
    pub dry_run: Option<DryRun>,
    /// The argument, such as `all`, that it expanded to several resources.
    pub category: Option<String>,
    /// The number of requests that it has sent.
    pub requests: usize,
    /// Those for discovery and OpenAPI documents.
    pub discovery: Vec<SentRequest>,
    /// Its first rows. They are in the command's order if all fit, and otherwise the failures come first.
    pub rows: Vec<ObjectRow>,
    /// The number of all rows of each kind that occurs, in the order of [`RowKind`].
    pub counts: Vec<(RowKind, usize)>,
    /// The number of objects that its gets and lists have returned.
    pub objects_read: usize,
    /// The first request that made it fail, or else the first write, or else the first read that returned something.
    pub selection: Option<TraceId>,
    /// Whether it has sent more requests than are kept, so that the rows and the counts are incomplete.
    pub is_truncated: bool,
}

impl CommandExplanation {
    /// Returns the number of rows of one kind.
    pub fn count(&self, kind: RowKind) -> usize {
        self.counts.iter().find(|(other, _)| *other == kind).map_or(0, |(_, count)| *count)
    }

    /// Returns the number of all rows.
    pub fn row_count(&self) -> usize {
        self.counts.iter().map(|(_, count)| count).sum()
    }

    /// Returns the number of objects and collections that the command is about.
    pub fn subject_count(&self) -> usize {
        self.row_count() - self.count(RowKind::Supporting)
    }

    /// Returns the row of a request.
    pub fn row_of(&self, trace: TraceId) -> Option<&ObjectRow> {
        self.rows.iter().find(|row| row.requests.iter().any(|request| request.trace == trace))
    }
}

/// How a command has ended. That usually follows its exit status.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Mark {
    /// It has not ended.
    #[default]
    Running,
    /// It did what it was asked to.
    Success,
    /// It did not, at least in part. That includes curl with an error response.
    Failure,
    /// It worked, and its answer is no, as with a transaction whose comparison failed.
    Negative,
    /// A signal or a closed pipe ended it.
    Interrupted,
    /// It is not known whether its write is stored, or it is stored although the command failed.
    Unknown,
}

impl Mark {
    /// Returns the stable identifier used in exports and class names.
    pub fn id(self) -> &'static str {
        match self {
            Mark::Running => "running",
            Mark::Success => "success",
            Mark::Failure => "failure",
            Mark::Negative => "negative",
            Mark::Interrupted => "interrupted",
            Mark::Unknown => "unknown",
        }
    }
}

/// What a command's headline says.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub enum CommandResult {
    /// It has sent no request for an object, or none that is traced.
    #[default]
    NoRequest,
    /// curl has received this status from a server whose requests are not traced.
    HttpStatus(u16),
    /// It is about one object or collection.
    One(Box<ObjectRow>),
    /// The counts say it.
    Several,
    /// Its answer is no.
    Negative(Negative),
    /// It has its responses, and waits for this.
    Waiting(Awaited),
}

/// What a running command waits for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Awaited {
    /// Changes of the named object or collection, which it prints.
    Changes(String),
    /// The removal of the objects that it has marked for deletion.
    Removal,
    /// A state of the named object, as `kubectl wait` and `kubectl rollout status` do.
    Condition(String),
}

/// One object or collection of a command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ObjectRow {
    /// Such as `ConfigMap shop/settings`, `Pods` or a key.
    pub title: String,
    /// What it counts as.
    pub kind: RowKind,
    /// What came of it.
    pub result: RowResult,
    /// Its first and last requests, in order.
    pub requests: Vec<SentRequest>,
    /// The number of the others.
    pub omitted: usize,
    /// The request that stands for it, if that can be drawn.
    pub main: Option<TraceId>,
    /// For a failure: the line that caused it, or else the first of its document. `~` is the home directory.
    pub line: Option<FileLine>,
    /// The request whose trace has the merge of a client-side apply.
    pub merge: Option<TraceId>,
    /// The ID of its write in the journal, and the number of writes that have followed from that.
    pub effects: Option<(u64, usize)>,
    /// For an object that it marked for deletion: the revision that has deleted its key since.
    pub removed_at: Option<i64>,
}

/// What a row counts as.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum RowKind {
    /// It made the command fail.
    Failed,
    /// Its write may or may not be stored.
    Unknown,
    /// It was created, or would be after a dry run.
    Created,
    /// It was changed, or would be.
    Updated,
    /// It was deleted, or would be.
    Deleted,
    /// It was marked for deletion.
    Marked,
    /// Nothing had to be written.
    Unchanged,
    /// It was read.
    Read,
    /// The list was empty.
    Empty,
    /// The command has not got a result for it, so far or before it ended.
    Unfinished,
    /// Its request was served in another way, as a review is.
    Other,
    /// It was only read for the sake of the other rows.
    Supporting,
}

/// What came of a row.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum RowResult {
    /// The outcome of its main request. The explanation has only the summaries that the outcome depends on.
    Request(Box<Explanation>),
    /// Its pages have returned this many objects.
    Listed(usize, Source),
    /// The client reports this, and has sent no write that is stored.
    Reported(ObjectResult),
    /// The client could not use its document.
    Invalid(InputFault, String),
    /// It does not exist, which the command accepts.
    Absent,
    /// The client has sent no request for it, apart from those that prepare one.
    NotSent,
    /// Its calls have no stages, as with `etcdctl snapshot save`.
    Untraced,
    /// The trace of its main request has been evicted to save memory.
    Evicted,
}

/// One request of a command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentRequest {
    /// Its trace.
    pub trace: TraceId,
    /// The HTTP method, `WATCH`, or etcdctl's command.
    pub verb: String,
    /// The path, or etcdctl's operands.
    pub target: String,
    /// The HTTP status code or the name of the gRPC code; empty without a response.
    pub status: String,
    /// Whether it only prepares or waits.
    pub is_auxiliary: bool,
    /// Whether it made its row fail.
    pub is_failure: bool,
    /// Whether its trace has stages to draw. An evicted one has none.
    pub has_steps: bool,
}

/// A line that has run commands, for the list of commands.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CommandLine {
    /// The start of its text.
    pub text: String,
    /// The terminal that it was entered in.
    pub terminal: Option<TermId>,
    /// The number of commands that it has run.
    pub count: u64,
    /// The last one that failed, or else the last one that wrote, or else the last. It has no rows.
    pub shown: CommandExplanation,
    /// If it has run several: the latest, newest first, without rows.
    pub runs: Vec<CommandExplanation>,
}
