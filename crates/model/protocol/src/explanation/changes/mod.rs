//! What a command caused: its writes, the writes that followed from them, and the chain of one.

mod figure;

pub use figure::{Arrow, Figure, Focus, Health, Mark, Objects, Row, Shape, Space, State};

use super::Comparison;
use crate::{RunId, TraceId};
use serde::{Deserialize, Serialize};
use trace::Origin;

/// Which writes are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Scope {
    /// Those that lead back to the command with this ID.
    Command(u64),
    /// All that the journal has.
    Everything,
}

/// What the user has chosen to see.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Selection {
    /// By default, the newest command of `write`, or else the newest that wrote or tried to.
    pub scope: Option<Scope>,
    /// The ID of the selected write. By default, a setback, the command's own in the open row, or the newest of all.
    pub write: Option<u64>,
    /// The object that is unfolded. By default, the first with a problem, or else the first workload.
    pub focus: Option<Focus>,
    /// The key, or the prefix that ends in `/`, to whose objects and what they own the view is limited.
    pub subject: Option<String>,
}

/// The writes of a scope, apart from their [`Figure`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Changes {
    /// The line that the scope is, if it is one.
    pub line: Option<ScopeLine>,
    /// `None` if there is no scope and no command has written.
    pub totals: Option<Totals>,
    /// What has come of the command, if there is more to say than that it is stored.
    pub outcome: Option<Outcome>,
    /// Why earlier revisions are missing, and the first that is not. Only if this can concern the scope.
    pub gap: Option<(Gap, i64)>,
    /// The page of the table that has the selected write, oldest first.
    pub listed: Vec<Listed>,
    /// The writes around the selected one.
    pub cursor: Cursor,
    /// The last write of the page before this one.
    pub earlier: Option<u64>,
    /// The first write of the page after this one.
    pub later: Option<u64>,
    /// The selected write; `None` if the scope has none.
    pub detail: Option<Detail>,
    /// The processes of the controller manager, the scheduler and the first kubelets.
    pub components: Vec<String>,
    /// Those of them that are kubelets.
    pub kubelets: Vec<String>,
    /// The paused processes that have been sent events of this scope and have not read them.
    pub waiting: Vec<Waiting>,
}

/// What has come of a command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// Its workloads have all their Pods ready, which are this many.
    Ready(u64),
    /// This many of the keys no longer exist.
    Deleted(usize),
    /// The state of its first object with a problem, or else of its first.
    Object(Target, State),
    /// The API server refuses a write of this object, or new objects of a kind that it is to own.
    Refused(Target, Option<String>),
    /// The scheduler has found no node for this many of its Pods.
    Unschedulable(usize),
}

/// The line whose writes are shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScopeLine {
    /// The start of its text.
    pub text: String,
    /// The number of commands that it has run.
    pub count: u64,
    /// The one that stands for it.
    pub run: Option<RunId>,
}

/// A paused process, and the events that wait for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Waiting {
    /// Its name.
    pub process: String,
    /// Their revisions, in order.
    pub revisions: Vec<i64>,
}

/// The size of a scope. A write is one revision, even if that changed several keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Totals {
    /// The scope.
    pub scope: Scope,
    /// The number of writes of the command itself.
    pub own: usize,
    /// The number of other writes.
    pub caused: usize,
    /// Whether some of those are deletions by etcd, after a lease expired.
    pub has_expiry: bool,
    /// Whether some of those also lead back to another command; never for [`Scope::Everything`].
    pub is_shared: bool,
    /// The revision of the first write; 0 if there is none.
    pub first: i64,
}

/// Why the records lack earlier revisions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Gap {
    /// The cluster started from saved data.
    Reload,
    /// The store was replaced, as by a restore.
    Restore,
    /// There were too many.
    Eviction,
}

/// The position of the selected write.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cursor {
    /// Its ID; `None` if there is no write.
    pub selected: Option<u64>,
    /// The ID of the first write.
    pub first: Option<u64>,
    /// The ID of the write before it.
    pub previous: Option<u64>,
    /// The ID of the write after it.
    pub next: Option<u64>,
    /// The ID of the last write.
    pub last: Option<u64>,
}

/// An object, or a key that holds none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Target {
    /// Such as `Pod`; empty for a key.
    pub kind: String,
    /// The object's name, or the printable key.
    pub name: String,
    /// The same, with `…` for the name of its owner if that is long and it starts with it.
    pub short_name: String,
}

/// What a write did, from its effect on the key and from its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verb {
    /// It stored the key's first version.
    Created,
    /// It stored another version.
    Updated,
    /// The same, through the `status` subresource.
    UpdatedStatus,
    /// The same, through the `scale` subresource.
    Scaled,
    /// It assigned a Pod to a node.
    Bound,
    /// It asked for a deletion, and the object remains for now.
    Marked,
    /// It deleted the key.
    Deleted,
    /// etcd deleted the key with its lease.
    Expired,
    /// Another write came first, and the client got a 409.
    Rejected,
    /// Another write came first, and the API server tried again.
    Retried,
    /// The API server refused a component's request, for a reason other than a conflict.
    Refused,
}

impl Verb {
    /// Every verb, with its name in lesson files.
    pub const NAMES: [(Verb, &str); 11] = [
        (Verb::Created, "created"),
        (Verb::Updated, "updated"),
        (Verb::UpdatedStatus, "updated-status"),
        (Verb::Scaled, "scaled"),
        (Verb::Bound, "bound"),
        (Verb::Marked, "marked"),
        (Verb::Deleted, "deleted"),
        (Verb::Expired, "expired"),
        (Verb::Rejected, "rejected"),
        (Verb::Retried, "retried"),
        (Verb::Refused, "refused"),
    ];

    /// Reports whether nothing was written.
    pub fn is_attempt(self) -> bool {
        matches!(self, Verb::Rejected | Verb::Retried | Verb::Refused)
    }
}

/// A change of one key, or an attempt that wrote nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Write {
    /// Its ID in the journal.
    pub id: u64,
    /// Its revision. For an attempt, the newest at that time.
    pub revision: i64,
    /// The controller or program.
    pub writer: String,
    /// What it did.
    pub verb: Verb,
    /// To what.
    pub target: Target,
    /// The kind of the object that it was refused to create, if `target` is the owner of that.
    pub child: Option<String>,
}

/// The attempts at a write that the API server has refused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refusal {
    /// The latest response: its status, such as `403 Forbidden`, and its message.
    pub response: String,
    /// How many there have been.
    pub attempts: usize,
    /// Whether the obstacle has changed since the latest, so that the next may succeed.
    pub awaits_retry: bool,
}

/// A write in the table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Listed {
    /// The write.
    pub write: Write,
    /// Whether it is of an Event, or is made at intervals.
    pub is_background: bool,
    /// What started it.
    pub origin: Origin,
    /// The revisions of its newest few causes.
    pub causes: Vec<i64>,
    /// The number of older causes.
    pub more_causes: usize,
    /// Whether a paused process has yet to receive it.
    pub is_waiting: bool,
}

/// The selected write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Detail {
    /// The write.
    pub write: Write,
    /// Its key.
    pub key: Vec<u8>,
    /// The key's new version and the value's length in bytes; `None` if no value was stored.
    pub stored: Option<(i64, u32)>,
    /// The difference from the key's previous value; `None` for an attempt.
    pub comparison: Option<Comparison>,
    /// The changed fields down to the second level, such as `spec.replicas`.
    pub fields: Vec<String>,
    /// The IDs of those of its effects that have other causes too.
    pub joint_effects: Vec<u64>,
    /// Why it was refused, if it was.
    pub refusal: Option<Refusal>,
    /// The scheduler's message, if the object is a Pod that cannot be scheduled now.
    pub unschedulable: Option<String>,
    /// The node of a Pod that was bound.
    pub node: Option<String>,
    /// What started it.
    pub origin: Origin,
    /// The line of the command, if that wrote it itself.
    pub command: Option<String>,
    /// Whether the writer is a program outside the simulation, whose reasons are unknown.
    pub is_external: bool,
    /// Its most direct causes.
    pub causes: Vec<Reason>,
    /// The number of further causes.
    pub more_causes: usize,
    /// The most direct of the writes that it led to, other than of Events.
    pub effects: Vec<Write>,
    /// The number of further ones.
    pub more_effects: usize,
    /// The number of Events that it led to directly.
    pub events: usize,
    /// The reasons of the first of them, such as `Scheduled`.
    pub event_reasons: Vec<String>,
    /// The paused processes that have yet to receive it.
    pub unread_by: Vec<String>,
    /// The method and the path, or etcdctl's command; `None` for a server's own work.
    pub request: Option<String>,
    /// The request's trace, unless it has been evicted.
    pub trace: Option<TraceId>,
}

/// A cause of a write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reason {
    /// How it reached the writer.
    pub origin: Origin,
    /// Its revision.
    pub revision: i64,
    /// The first write of that revision, if the journal has it.
    pub write: Option<Write>,
}
