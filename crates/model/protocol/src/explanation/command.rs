//! What the page says about a *command*: one run of kubectl, etcdctl, etcdutl or curl, or of a connected client.
//!
//! A command sends no request, one or many. They are grouped by the object, key, lease or endpoint that they are for:
//!
//! ```text
//!   ✕ kubectl apply -f shop.yaml                                         Mark::Failure
//!     Namespace shop            GET 200              Unchanged           RowKind::Unchanged
//!     ConfigMap shop/settings   GET 404   POST 400   unknown field       RowKind::Failed, and the selection
//!     Deployment shop/web       GET 404   POST 201   Created             RowKind::Created
//! ```

use serde::{Deserialize, Serialize};
use trace::{DryRun, FileLine, Finding, Gap, InputFault, Negative, ObjectResult, Phase};

use super::call::EtcdCall;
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
    /// The manifest of its first failed object, or else the first that it has read. `~` is the home directory.
    pub file: Option<String>,
    /// Whether it runs outside the simulation, so that only its requests are known.
    pub is_external: bool,
    /// How it has ended.
    pub mark: CommandStatus,
    /// What the headline says.
    pub result: CommandResult,
    /// What Overview draws instead of phases: the main call to each endpoint, or else the selection, unless that is
    /// about keys.
    pub calls: Vec<EtcdCall>,
    /// How it went about its work.
    pub pattern: RequestPattern,
    /// The first warnings of the server.
    pub warnings: Vec<String>,
    /// The error that it reported, unless a row has the failure.
    pub error: Option<String>,
    /// The limit of the simulation that it ran into, if its mark is [`CommandStatus::NotModelled`].
    pub gap: Option<Gap>,
    /// How far its writes go, if it is a dry run.
    pub dry_run: Option<DryRun>,
    /// The number of commands that its line has started after it.
    pub later: u64,
    /// The number of requests that it has sent.
    pub requests: usize,
    /// The number of those for discovery and OpenAPI documents.
    pub discovery_count: usize,
    /// The first of them.
    pub discovery: Vec<SentRequest>,
    /// Its first rows. They are in the command's order if all fit, and otherwise the failures come first.
    pub rows: Vec<ObjectRow>,
    /// The number of all rows of each kind that occurs, in the order of [`RowKind`].
    pub counts: Vec<(RowKind, usize)>,
    /// The number of objects that its gets and lists have returned.
    pub objects_read: usize,
    /// The first request that made it fail, or else the first write, or else the first read that returned something.
    /// `None` if it has failed only at documents that it did not send.
    pub selection: Option<TraceId>,
    /// Whether it has sent more requests than are kept, so that the rows and the counts are incomplete.
    pub is_truncated: bool,
}

impl CommandExplanation {
    /// Reports whether its program works on etcd itself, instead of an API server.
    pub fn is_direct(&self) -> bool {
        matches!(self.program.as_str(), "etcdctl" | "etcdutl")
    }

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

    /// Reports whether its requests are known. etcdutl has none, and curl's are only if they go to an API server.
    pub fn is_traced(&self) -> bool {
        self.program != "etcdutl" && self.pattern != RequestPattern::Untraced
    }

    /// Reports whether it has failed for a reason of its own, which no request shows.
    pub fn fails_in_client(&self) -> bool {
        let is_unusable = |row: &ObjectRow| matches!(row.result, RowResult::Invalid(..));
        self.mark == CommandStatus::Failure && (self.error.is_some() || self.rows.iter().any(is_unusable))
    }

    /// Returns the row of a request.
    pub fn row_of(&self, trace: TraceId) -> Option<&ObjectRow> {
        self.rows.iter().find(|row| row.requests.iter().any(|request| request.trace == trace))
    }
}

/// How a command has ended. That usually follows its exit status.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum CommandStatus {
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
    /// It could not go on, only because the simulation lacks something.
    NotModelled,
}

impl CommandStatus {
    /// Returns the stable identifier used in exports and class names.
    pub fn id(self) -> &'static str {
        match self {
            CommandStatus::Running => "running",
            CommandStatus::Success => "success",
            CommandStatus::Failure => "failure",
            CommandStatus::Negative => "negative",
            CommandStatus::Interrupted => "interrupted",
            CommandStatus::Unknown => "unknown",
            CommandStatus::NotModelled => "not-modelled",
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
    /// It has called several endpoints, whose replies [`CommandExplanation::calls`] has.
    Endpoints,
    /// etcdctl or etcdutl has a result beyond those of its calls.
    Finding(Finding),
    /// It looked for objects to work on, and found none.
    NoMatch,
    /// Its answer is that the action is allowed.
    Allowed,
    /// Its answer is no.
    Negative(Negative),
    /// It has its responses, and waits for this.
    Waiting(Awaited),
}

/// How a command went about its work, which is the conclusion of the client's phase.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum RequestPattern {
    /// It is running, and has sent nothing.
    #[default]
    NothingYet,
    /// It has ended without a request.
    Nothing,
    /// It has only asked for the server's resources.
    Discovery,
    /// It could not use its only document.
    Unusable(InputFault),
    /// It is curl, and no API server has received a request from it.
    Untraced,
    /// It is a connected client.
    External,
    /// It is a dry run.
    DryRun(DryRun),
    /// It calls etcd, and not an API server.
    Direct,
    /// It calls each endpoint by itself.
    EachEndpoint,
    /// Each of its deletions only marked the object.
    Marks {
        /// Whether it then waited for their removal.
        waits: bool,
    },
    /// It listed each resource of this category, such as `all`.
    Category(String),
    /// Its reads showed that there was nothing to write.
    FindsNoChange,
    /// It read in order to write, and then failed on its own.
    StopsAfterReads,
    /// It read one list in this many pages.
    Pages(usize),
    /// It sent a write this many times, because each got 409 Conflict.
    Retries(usize),
    /// It read an object before it wrote that.
    ReadsFirst,
    /// It sent a write for each of several objects that needed one.
    WritesEach,
    /// There is no more to say than the number of its requests.
    Plain,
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
    /// Such as `ConfigMap shop/settings`, `Pods`, a key or an endpoint.
    pub title: String,
    /// What it counts as.
    pub kind: RowKind,
    /// What came of it.
    pub result: RowResult,
    /// Whether it was deleted because the manifests lack it.
    pub is_pruned: bool,
    /// Its first and last requests, in order.
    pub requests: Vec<SentRequest>,
    /// The number of the others.
    pub omitted: usize,
    /// The request that stands for it, if that can be drawn.
    pub main: Option<TraceId>,
    /// For a failure: the line that caused it, or else the first of its document. `~` is the home directory.
    pub line: Option<FileLine>,
    /// The phase of `main` that says most about its result: the failing one, Store after a retry, or Admission.
    pub reason: Option<Phase>,
    /// The request whose trace has the merge of a client-side apply.
    pub merge: Option<TraceId>,
    /// What has followed from its writes.
    pub since: Since,
}

/// What has followed from the writes for one object.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Since {
    /// The revisions that its requests have written and that its result does not name, in order. Even a rejected
    /// Service has some, for its IP address.
    pub other_revisions: Vec<i64>,
    /// The ID of its main or else its first write in the journal, and the number of other writes that its requests
    /// have made or caused.
    pub effects: Option<(u64, usize)>,
    /// For an object that was marked for deletion: the revision that has deleted its key.
    pub removed_at: Option<i64>,
    /// For a deleted object: the revision that has created another with the same name.
    pub recreated_at: Option<i64>,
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
    /// It was deleted and created again.
    Replaced,
    /// It was deleted, or would be. If it was only marked for deletion, it has been removed since.
    Deleted,
    /// It was marked for deletion, and still exists.
    Marked,
    /// Nothing had to be written.
    Unchanged,
    /// It does not exist, which the command accepts.
    Absent,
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
    /// The revisions of its deletion and of its creation.
    Replaced(i64, i64),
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
    /// The trace of its main request has been evicted to save memory.
    Evicted,
}

/// One request of a command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentRequest {
    /// Its trace.
    pub trace: TraceId,
    /// The HTTP method, `WATCH`, or the gRPC method.
    pub verb: String,
    /// The path, or what a call to etcd concerns.
    pub target: String,
    /// The HTTP status code or the name of the gRPC code; empty without a response.
    pub status: String,
    /// Whether it only prepares or waits.
    pub is_auxiliary: bool,
    /// Whether the response says that its object does not exist.
    pub is_absent: bool,
    /// Whether it made its row fail.
    pub is_failure: bool,
    /// Whether its trace has stages to draw. An evicted one has none.
    pub has_steps: bool,
}

/// A line that has run commands, for the list of commands.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CommandLine {
    /// Identifies it.
    pub id: u64,
    /// The start of its text.
    pub text: String,
    /// The terminal that it was entered in.
    pub terminal: Option<TermId>,
    /// The number of commands that it has run.
    pub count: u64,
    /// The last one that failed, or else the last one that wrote, or else the last. It has no rows.
    pub shown: CommandExplanation,
    /// If it has run several: the latest and the shown one, newest first, without rows.
    pub runs: Vec<CommandExplanation>,
}
