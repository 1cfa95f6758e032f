//! What the page says about a request: its outcome, the state and summary of each phase, and the messages between
//! processes. The `explain` crate derives it from the trace, `i18n` words it, and components only lay it out.
//!
//! Sizes are in bytes and durations in virtual nanoseconds. A `step` is an index into [`crate::query::Steps::passed`].

pub mod call;
pub mod changes;
pub mod command;
mod condition;
mod diff;
mod etcd;
pub mod merge;
mod outcome;
mod server;
mod update;
mod value;

pub use condition::{Condition, KMS_PLUGIN, ProcessHistory, Stall};
pub use diff::{Comparison, Diff, DiffLine, LineKind};
pub use etcd::{
    BucketRow, CommitResult, Effect, Exchange, Lane, LaneRole, Node, NodeKind, RangeSummary, ReadIndexResult,
    ReadIndexSummary, ReplicateSummary, RpcSummary, Sequence, StoreSummary, Transaction, WatchCreated,
};
pub use outcome::{ApiAction, Change, Failure, NoWrite, Object, Outcome, Source, Subject};
pub use server::{
    Actor, AdmissionStep, AdmissionSummary, Body, CacheSummary, FieldError, KeySummary, NotifySummary,
    Receiver, Representation, RequestSummary, RespondSummary, ResponseBody, RouteSummary, Verdict, WriteKind,
};
pub use update::{
    Attempt, AttemptResult, Author, Found, ObjectRead, ReadFrom, ReadSummary, ReadVerdict, Winner,
};
pub use value::{
    CipherField, CipherPart, CipherSummary, CodecSummary, EncodedField, PartKind, Sample, SampleValue, Share,
    field_name,
};

use serde::{Deserialize, Serialize};
use trace::{Phase, RowLocation};

/// A request, as far as it has run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Explanation {
    /// The name of the program or component that sent it.
    pub client: String,
    /// What it asks for.
    pub subject: Subject,
    /// What came of it.
    pub outcome: Outcome,
    /// The call, if its client talks to etcd itself and has made it.
    pub call: Option<call::EtcdCall>,
    /// The ID of the [`changes::Write`] that it made, while the journal has that.
    pub change: Option<u64>,
    /// One for each of [`trace::Pipeline::phases`].
    pub phases: Vec<PhaseReport>,
    /// Where a backend commit put the written row; `None` until one has.
    pub disk: Option<DiskSummary>,
    /// The members that took part.
    pub members: Vec<MemberReport>,
    /// The members, the API servers and the KMS plugin, as they were at each step.
    pub processes: Vec<ProcessHistory>,
    /// The messages of the attempt that the phases describe, in the order of their steps.
    pub messages: Vec<Message>,
    /// The path of the field to mark until the user points at another. A deletion and an etcdctl command have none.
    pub followed: Option<String>,
    /// The fields of the object as each phase leaves it. The followed one is first.
    pub samples: Vec<(Phase, Vec<Sample>)>,
    /// The earlier attempts of an update, one for each of [`crate::query::Steps::retries`]. Their phases, members,
    /// messages and samples are those of the attempt; the fields above are those of the last.
    pub earlier: Vec<Explanation>,
}

impl Explanation {
    /// Returns the report of a phase, if the request's pipeline has it.
    pub fn phase(&self, phase: Phase) -> Option<&PhaseReport> {
        self.phases.iter().find(|report| report.phase == phase)
    }

    /// Reports whether it got a 404 that its command expects or accepts. No phase has then failed.
    pub fn is_expected(&self) -> bool {
        self.outcome.is_failure() && self.phases.iter().all(|report| report.failure.is_none())
    }

    /// Returns the summary of a phase that has started.
    pub fn summary(&self, phase: Phase) -> Option<&Summary> {
        self.phase(phase)?.summary.as_ref()
    }
}

/// One phase of a request.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PhaseReport {
    /// The phase.
    pub phase: Phase,
    /// How it ended.
    pub state: PhaseState,
    /// What it has done; `None` if it has recorded nothing.
    pub summary: Option<Summary>,
    /// Why the request failed; set only in the failing phase.
    pub failure: Option<Failure>,
    /// What the request was waiting for when it failed here.
    pub stall: Option<Stall>,
    /// Whether it belongs to an earlier attempt of an update, whose last attempt has not needed it.
    pub is_earlier: bool,
}

impl PhaseReport {
    /// Describes a phase that has recorded nothing.
    pub fn new(phase: Phase, state: PhaseState) -> PhaseReport {
        PhaseReport { phase, state, summary: None, failure: None, stall: None, is_earlier: false }
    }

    /// Reports whether the request ended here only because another part did not respond.
    pub fn has_only_waited(&self) -> bool {
        match self.stall {
            None | Some(Stall::ApiServer) => false,
            Some(_) => {
                !matches!(self.phase, Phase::Replicate | Phase::Store | Phase::ReadIndex | Phase::Range)
            }
        }
    }
}

/// How far a request got through a phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PhaseState {
    /// It has not finished, and may still.
    Pending,
    /// The client has given up, and etcd may or may not get this far.
    Undecided,
    /// It has finished.
    Done,
    /// It made the request fail. At most one phase does.
    Failed,
    /// The request skipped it, or ended before it.
    Unused,
}

impl PhaseState {
    /// Returns the stable identifier used in exports and class names.
    pub fn id(self) -> &'static str {
        match self {
            PhaseState::Pending | PhaseState::Undecided => "pending",
            PhaseState::Done => "done",
            PhaseState::Failed => "failed",
            PhaseState::Unused => "unused",
        }
    }
}

/// The facts that answer a phase's question.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "each variant is named for its phase, and its type is documented")]
pub enum Summary {
    Request(Box<RequestSummary>),
    /// The Request phase of etcdctl.
    Rpc(RpcSummary),
    Read(Box<ReadSummary>),
    Admission(Box<AdmissionSummary>),
    Key(KeySummary),
    Encode(Box<CodecSummary>),
    Encrypt(Box<CipherSummary>),
    Replicate(Box<ReplicateSummary>),
    Store(Box<StoreSummary>),
    Respond(Box<RespondSummary>),
    Notify(Box<NotifySummary>),
    /// The Notify phase of a watch on etcd.
    WatchCreated(WatchCreated),
    Route(RouteSummary),
    ReadIndex(Box<ReadIndexSummary>),
    Range(Box<RangeSummary>),
    Decrypt(Box<CipherSummary>),
    Decode(Box<CodecSummary>),
    Cache(CacheSummary),
}

/// The first backend commit of a write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiskSummary {
    /// The member whose file it is.
    pub member: String,
    /// The row's place in the file.
    pub row: RowLocation,
}

/// What one member did for the request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberReport {
    /// Its name.
    pub name: String,
    /// The step at which it has the entry in its WAL.
    pub appended: Option<usize>,
    /// The step at which it created a revision or read at one, and that revision.
    pub revision: Option<(usize, i64)>,
}

/// A message from one process to another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// What it carries.
    pub kind: MessageKind,
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
    /// The step from which it is shown.
    pub step: usize,
}

/// The sender or receiver of a [`Message`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Endpoint {
    /// The client that sent the request.
    Client,
    /// The named API server.
    ApiServer(String),
    /// The named etcd member.
    Member(String),
    /// The KMS plugin.
    KmsPlugin,
    /// The clients that watch the key.
    Watchers,
}

/// The purpose of a [`Message`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MessageKind {
    /// An HTTP or gRPC request.
    Request,
    /// Its response.
    Response,
    /// A watch event.
    WatchEvent,
    /// `MsgProp`: a follower forwards the proposal to the leader.
    Proposal,
    /// `MsgApp`: the leader of this term sends the entry.
    Append {
        /// The leader's term.
        term: u64,
    },
    /// `MsgAppResp`: the follower has the entry on disk.
    AppendAck,
    /// `MsgReadIndex`: a follower requests the leader's commit index.
    ReadIndexRequest,
    /// `MsgHeartbeat`: the leader of this term checks that it still leads.
    Heartbeat {
        /// The leader's term.
        term: u64,
    },
    /// `MsgHeartbeatResp`.
    HeartbeatAck,
    /// `MsgReadIndexResp`: the leader reports its commit index.
    ReadIndexResponse,
}
