//! Requests and their way through the stages: as rows, as bars over time, and one stage close up.

use serde::{Deserialize, Serialize};

use super::value::{Change, Field, Layer, Origin};
use crate::{SpanId, TraceId};

/// Just happened, now, next. Without a followed request `now` is `None` and the page says that the world is idle (or
/// running) at `revision`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Now {
    /// The followed request; `None`: none, or it ended some time ago and the world has gone on.
    pub trace: Option<TraceId>,
    /// The stage passed before `now`.
    pub last: Option<Stop>,
    /// The stage passed last, with its decision.
    pub now: Option<Stop>,
    /// The stage the path has after `now`; facts are empty since it has not happened.
    pub next: Option<String>,
    /// Event index of the stage before `now`: where stepping back goes.
    pub back: Option<u64>,
    /// The followed request has ended, with this outcome.
    pub ended: Option<Outcome>,
    /// Requests under way.
    pub open: u32,
    /// The store's newest revision.
    pub revision: u64,
    /// Holds in force, with what waits at them.
    pub holds: Vec<Held>,
}

/// A hold in force: what matches waits before the stage while the world goes on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Held {
    /// Only this request; `None`: any.
    pub trace: Option<TraceId>,
    /// The one before which requests wait, as [`Stop::stage`].
    pub stage: String,
    /// Requests that wait there, with their titles (`PUT /api/v1/…`).
    pub waiting: Vec<(TraceId, String)>,
}

/// One passing of one stage.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Stop {
    /// Names this passing in [`super::Query::Stage`].
    pub span: SpanId,
    /// `sim::Stage` in kebab-case: kubectl http authn authz decode default mutate strategy validate admit storage convert codec
    /// transformer client-txn propose append quorum commit apply mvcc db-page txn-response answer etcd-watch reflector
    /// watch-cache watcher.
    pub stage: String,
    /// Where it ran: `kubectl`, `kube-apiserver`, `m1`, …
    pub process: String,
    /// Of GuaranteedUpdate: 1 for the first.
    pub attempt: u32,
    /// Index of the event with which it ended, where stepping stops: by then its decision and its payload can be seen and
    /// the next stage has not begun. While it lasts, of the event in which it began.
    pub event: u64,
    /// When it began, virtual nanoseconds.
    pub start: u64,
    /// When it ended; `None` while it lasts.
    pub end: Option<u64>,
    /// What it decided, as the trace has it: names and values of the originals (`user`: `kubernetes-admin`, …). Two are
    /// counted here: `request` is the request's title, `fields` how many leaves of the object it changed.
    pub facts: Vec<(String, String)>,
    /// Its decision is made and its payload given. Its span may go on, while it waits for what comes back.
    pub passed: bool,
    /// Length of what it was given, bytes; of an object in memory that of its JSON.
    pub before: Option<u32>,
    /// Length of what it gave, likewise.
    pub after: Option<u32>,
    /// The error it ended with, in the original's words.
    pub error: Option<String>,
    /// Core sample: bytes of what it gave, by who put them there. Objects in memory count with the length of their JSON.
    /// Empty when it is not known (or when the bytes are ciphertext).
    pub sample: Vec<(Origin, u32)>,
}

/// How a request ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// HTTP status.
    pub code: u16,
    /// `Created`, `Conflict`, …; the reason of a Status.
    pub reason: String,
    /// The Status' message; empty on success.
    pub message: String,
}

/// The trace strip: lanes of spans over virtual time.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Strip {
    /// Virtual nanoseconds at the left edge.
    pub start: u64,
    /// Virtual nanoseconds at the right edge.
    pub now: u64,
    /// What only waits first, so that it is drawn below the others.
    pub spans: Vec<StripSpan>,
}

/// A bar of the strip: a stage, or without a followed request a whole request.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct StripSpan {
    /// As [`Stop::span`].
    pub span: SpanId,
    /// The request it belongs to.
    pub trace: TraceId,
    /// The lane: `kubectl`, `kube-apiserver`, `m1`, ….
    pub process: String,
    /// As [`Stop::stage`]; of a whole request its verb and the last word of its path.
    pub stage: String,
    /// As [`Stop::event`]: where a click goes.
    pub event: u64,
    /// Virtual nanoseconds.
    pub start: u64,
    /// Virtual nanoseconds; `None`: it has not ended.
    pub end: Option<u64>,
    /// Time in which it only waited for others.
    pub waiting: bool,
}

/// One request, as a row.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Request {
    /// Names the request in [`super::Query::Path`].
    pub trace: TraceId,
    /// `kubectl-client-side-apply`, `kube-scheduler`, …: who asked.
    pub client: String,
    /// `POST`, `GET`, `WATCH`, or an etcd method as `Txn`.
    pub verb: String,
    /// Path and query, or the arguments of `etcdctl`.
    pub target: String,
    /// Virtual nanoseconds.
    pub start: u64,
    /// As [`Stop::event`] of its first stage.
    pub event: u64,
    /// Where it is now; `None` when ended.
    pub stage: Option<String>,
    /// Whether it waits at a hold.
    pub held: bool,
    /// `None` until it is answered.
    pub outcome: Option<Outcome>,
    /// It changed (or tried to change) something.
    pub write: bool,
}

/// A request's way through the stages.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Path {
    /// What was asked, and how far it is.
    pub request: Request,
    /// In the order of entering; of a stage passed on several members, one for each.
    pub stops: Vec<Stop>,
    /// Faults and elections while it was under way, oldest first. Empty in a quiet time.
    pub story: Vec<Happening>,
    /// Writes that were answered with success so far; counted only beside a story.
    pub answered: u32,
    /// How many of them the cluster still has.
    pub kept: u32,
}

/// Something that happened to the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Happening {
    /// Virtual nanoseconds.
    pub time: u64,
    /// Whom it happened to: `m1`, `kube-apiserver`, …
    pub process: String,
    /// Of a process or of its link to another.
    pub what: What,
    /// The line of the member's own log, in etcd's words; empty for what a person did.
    pub text: String,
}

/// What can happen to a member, the API server or a controller.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum What {
    /// It ended at once; what was not synced is lost.
    Crashed,
    /// It began again from its disk.
    Restarted,
    /// It stands still and keeps its memory.
    Paused,
    /// It goes on after a pause.
    Resumed,
    /// The link to this member.
    Cut(String),
    /// The cut link to this member carries messages again.
    Healed(String),
    /// It asks for votes in this term.
    Campaigns(u64),
    /// It leads from this term on.
    Leads(u64),
}

/// A stage's panel.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Stage {
    /// When and where the stage was passed, and what it decided.
    pub stop: Stop,
    /// Of both payloads; marks index into them.
    pub fields: Vec<Field>,
    /// What it was given; `None`: nothing that has bytes.
    pub before: Option<Layer>,
    /// What it gave; `None`: nothing, or not yet.
    pub after: Option<Layer>,
    /// Field by field, where both sides are objects.
    pub changes: Vec<Change>,
}
