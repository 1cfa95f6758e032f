//! Results of queries about requests and their stages. Times are virtual nanoseconds.

use serde::{Deserialize, Serialize};
use trace::{Attributes, Client, ClusterEvent, Phase, Stage};

use super::Steps;
use super::{Change, Encoding, Field, Layer, Origin};
use crate::explanation::Explanation;
use crate::{RunId, SpanId, TermId, TraceId};

/// The followed request and its current stage, and the latest commands.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Now {
    /// The followed request; `None` if there is none or it ended a while ago.
    pub trace: Option<TraceId>,
    /// The stage passed most recently.
    pub now: Option<StageSpan>,
    /// The [selection](crate::explanation::command::CommandExplanation::selection) of `command`.
    pub typed: Option<TraceId>,
    /// The command that stands for the line that was entered last, once that has started one.
    pub command: Option<ShownCommand>,
    /// The newest command that wrote or tried to.
    pub writer: Option<Writer>,
    /// The last write of the newest command that has sent one.
    pub written: Option<TraceId>,
    /// The request at which [`crate::Run::StepCommand`] last paused the cluster.
    pub stepped: Option<TraceId>,
    /// The active holds.
    pub holds: Vec<Held>,
}

/// The command that stands for a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShownCommand {
    /// Identifies the line. Later lines have higher numbers.
    pub line: u64,
    /// The command.
    pub run: RunId,
}

/// A command that wrote or tried to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Writer {
    /// Its line, and the last command of that which did.
    pub command: ShownCommand,
    /// Its [selection](crate::explanation::command::CommandExplanation::selection).
    pub request: Option<TraceId>,
    /// What that request has written.
    pub written: Option<Written>,
}

/// The first key of the last revision that a request has created.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Written {
    /// The key.
    pub key: Vec<u8>,
    /// The revision, unless the key was deleted.
    pub revision: Option<i64>,
}

/// An active hold, which blocks requests while the simulation continues.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Held {
    /// The request to block; `None` blocks all.
    pub trace: Option<TraceId>,
    /// The stage before which requests wait.
    pub stage: Stage,
    /// The process in which they wait; `None` for any.
    pub process: Option<String>,
    /// The blocked requests.
    pub waiting: Vec<trace::Request>,
}

impl Held {
    /// Returns the input that removes the hold.
    pub fn release(&self) -> crate::Input {
        crate::Input::Release { trace: self.trace, stage: self.stage, process: self.process.clone() }
    }
}

/// One execution of a stage.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct StageSpan {
    /// The ID to use in [`super::StageQuery`].
    pub span: SpanId,
    /// The stage.
    pub stage: Stage,
    /// The process that ran it, such as `kube-apiserver` or `m1`.
    pub process: String,
    /// The start time.
    pub start: u64,
    /// The end time; `None` while the span is open.
    pub end: Option<u64>,
    /// Whether the stage has done its work. The span can stay open while it waits for later stages.
    pub passed: bool,
    /// The stage's decisions and results.
    pub attributes: Attributes,
    /// The request that is sent; set only for the client's stage.
    pub request: Option<trace::Request>,
    /// The input's length in bytes. An in-memory object is measured as JSON.
    pub before: Option<u32>,
    /// The output's length, measured like `before`.
    pub after: Option<u32>,
    /// The number of leaf fields that the stage changed; 0 unless input and output are objects.
    pub changed_fields: u32,
    /// The file whose code ran the stage, from the root of the repository.
    pub source_file: String,
}

/// The status of a response.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ResponseStatus {
    /// The HTTP status code; 0 for a gRPC response, or if the connection failed.
    pub code: u16,
    /// The reason of a failure `Status`, the HTTP reason phrase on success, or the name of the gRPC status code.
    pub reason: String,
    /// The error message; empty on success.
    pub message: String,
    /// Whether the request failed.
    pub failed: bool,
}

/// A row of the request list.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TracedRequest {
    /// The ID to use in [`super::PathQuery`].
    pub trace: TraceId,
    /// The sender.
    pub client: Client,
    /// The command that sent it; `None` for a component.
    pub run: Option<RunId>,
    /// The terminal of that command.
    pub terminal: Option<TermId>,
    /// The controller or program that sent it.
    pub sender: String,
    /// The process of the API server that received it, if one has.
    pub server: Option<String>,
    /// See [`trace::Request::verb`].
    pub verb: String,
    /// See [`trace::Request::target`]. It includes the query once the API server has parsed the request.
    pub target: String,
    /// The start time.
    pub start: u64,
    /// Whether a hold blocks the request.
    pub held: bool,
    /// `None` until there is a response.
    pub outcome: Option<ResponseStatus>,
    /// See [`trace::Modifies::is_write`].
    pub write: bool,
}

/// A request and its stages.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Path {
    /// The request and its progress.
    pub request: TracedRequest,
    /// The spans in start order. A stage has one for each attempt, member or watcher.
    pub spans: Vec<StageSpan>,
    /// The spans to step through.
    pub steps: Steps,
    /// The outcome, and what each phase did.
    pub explanation: Explanation,
    /// The phase at which its command opens; `None` for a component's request.
    pub opening: Option<Phase>,
    /// The sender and receiver of each lost Raft message with its entry or its read, while the network log keeps that.
    pub lost: Vec<(String, String)>,
    /// For a watch: the latest events that it received, oldest first.
    pub watch_events: Vec<WatchEvent>,
    /// The key that the request wrote or deleted.
    pub written: Option<Written>,
    /// The resource that it is about, such as `deployments.apps`, if the server that received it caches that.
    pub cached_resource: Option<String>,
    /// A command that reads back what the request wrote.
    pub read_back: Option<String>,
    /// The faults and elections during the request, oldest first.
    pub cluster_events: Vec<ClusterEvent>,
    /// The number of acknowledged writes by all clients; counted only if there are cluster events.
    pub acknowledged_writes: u32,
    /// The number of acknowledged writes that the cluster still has.
    pub retained_writes: u32,
}

impl Path {
    /// Returns the path with the explanation of the attempt that includes a step, unless that is the last attempt.
    pub fn in_earlier_attempt(&self, step: usize) -> Option<Path> {
        let attempt = self.steps.retries.partition_point(|start| *start <= step);
        Some(Path { explanation: self.explanation.earlier.get(attempt)?.clone(), ..self.clone() })
    }

    /// Returns the span with this ID.
    pub fn span(&self, id: SpanId) -> Option<&StageSpan> {
        self.spans.iter().find(|span| span.span == id)
    }
}

/// An event of a watch. Its stages are in the trace of the write that caused it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct WatchEvent {
    /// The write.
    pub request: TracedRequest,
    /// The span that sent the event to this watch.
    pub span: SpanId,
}

/// A stage's span with its payloads.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct StageDetail {
    /// The span.
    pub span: StageSpan,
    /// The fields of both payloads, which their marks index.
    pub fields: Vec<Field>,
    /// The input, if one was recorded.
    pub before: Option<Layer>,
    /// The output, if one was recorded.
    pub after: Option<Layer>,
    /// The body of an HTTP message that is not text. The message's own layer then has only its head.
    pub body: Option<Layer>,
    /// The changed fields; empty unless input and output are objects.
    pub changes: Vec<Change>,
    /// The object in each storage format; empty except in the codec stage.
    pub encodings: Vec<Encoding>,
    /// The output's bytes by origin; empty if unknown, as for ciphertext.
    pub size_breakdown: Vec<(Origin, u32)>,
}
