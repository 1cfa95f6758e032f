//! What a command caused: its writes, the writes that followed from them, and the chain of one.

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

/// Writes that are too many to show one by one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fold {
    /// Events, unless a command wrote them itself.
    Events,
    /// Lease renewals, and whatever else a process writes at intervals.
    Periodic,
}

/// What the user has chosen to see.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Selection {
    /// By default, the newest command of `write`, or else the newest that wrote or tried to.
    pub scope: Option<Scope>,
    /// The ID of the selected write. By default, a command's first, or the newest of all.
    pub write: Option<u64>,
    /// The folds that are shown one by one.
    pub unfolded: Vec<Fold>,
}

/// The writes of a scope, of which a page around the selected one is laid out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Changes {
    /// The line that the scope is, if it is one.
    pub line: Option<ScopeLine>,
    /// `None` if there is no scope and no command has written.
    pub totals: Option<Totals>,
    /// Why earlier revisions are missing, and the first that is not. Only if this can concern the scope.
    pub gap: Option<(Gap, i64)>,
    /// The rows, each object below its owner.
    pub lanes: Vec<Lane>,
    /// The revision of each column; `None` for an attempt that lost a conflict.
    pub columns: Vec<Option<i64>>,
    /// The page of writes, oldest first.
    pub marks: Vec<Mark>,
    /// Causes and effects of the selected write.
    pub arrows: Vec<Arrow>,
    /// The writers on this page.
    pub legend: Vec<Legend>,
    /// The folds that the scope has writes of.
    pub folds: Vec<Folded>,
    /// Where the selected write is among those that are not folded.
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
    /// How many of those also lead back to another command; 0 for [`Scope::Everything`].
    pub shared: usize,
    /// The number of writes that changed several keys.
    pub with_several_keys: usize,
    /// The number of attempts that lost a conflict.
    pub conflicts: usize,
    /// The revision of the first write; 0 if there is none.
    pub first: i64,
    /// Nanoseconds from the first write to the last, other than the expiry of an Event.
    pub duration: u64,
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
    /// Its number, from 1; 0 if there is no write.
    pub number: usize,
    /// The number of writes and attempts.
    pub count: usize,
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

/// A row of the diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lane {
    /// The first of its objects.
    pub target: Target,
    /// The etcd key of that object.
    pub key: String,
    /// The number of objects in the row.
    pub count: usize,
    /// The number of owners above it.
    pub depth: usize,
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
}

impl Verb {
    /// Every verb, with its name in lesson files.
    pub const NAMES: [(Verb, &str); 10] = [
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
    ];

    /// Reports whether nothing was written.
    pub fn is_conflict(self) -> bool {
        matches!(self, Verb::Rejected | Verb::Retried)
    }
}

/// A change of one key, or an attempt that lost a conflict.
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
}

/// A write in the diagram.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// The write.
    pub write: Write,
    /// An index into [`Changes::lanes`].
    pub lane: usize,
    /// An index into [`Changes::columns`].
    pub column: usize,
    /// An index into [`Changes::legend`].
    pub legend: usize,
    /// What started it.
    pub origin: Origin,
    /// The revisions of its newest few causes.
    pub causes: Vec<i64>,
    /// The number of older causes.
    pub more_causes: usize,
    /// Whether a paused process has yet to receive it.
    pub is_waiting: bool,
}

/// A cause and its effect, as indexes into [`Changes::marks`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrow {
    /// The cause.
    pub from: usize,
    /// The effect.
    pub to: usize,
    /// Whether it starts at the selected write. The others lead to that.
    pub is_effect: bool,
}

/// How a writer's marks look.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Legend {
    /// Its name.
    pub writer: String,
    /// A capital letter, which no other writer on the page has.
    pub letter: char,
    /// From 0 to 7. A command has 0.
    pub colour: u8,
}

/// The writes of one [`Fold`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Folded {
    /// Which they are.
    pub fold: Fold,
    /// Their number in the scope.
    pub count: usize,
    /// Whether they are shown one by one.
    pub is_open: bool,
    /// The columns that some of them follow; empty if they are shown one by one.
    pub ticks: Vec<usize>,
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
