//! The figure of Changes: rows of objects with their state now, and the writes as marks on them.

use super::{Target, Write};
use serde::{Deserialize, Serialize};
use trace::Obstacle;

/// What a figure must fit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Space {
    /// The number of rows. Only an object that the user unfolds, and its owners, can exceed it.
    pub rows: usize,
    /// The width of the time axis, in px.
    pub width: u32,
}

/// The object that gets the space, named by the ID of one of its writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Focus {
    /// It has a row of its own if that fits.
    Reveal(u64),
    /// It has a row of its own, and what it owns is unfolded.
    Open(u64),
    /// It has a row of its own, and what it owns is folded.
    Close(u64),
}

/// The writes of a scope, fitted to a [`Space`]. Each is in exactly one mark.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Figure {
    /// The rows, each below its owner.
    pub rows: Vec<Row>,
    /// The marks, in the order of their first writes.
    pub marks: Vec<Mark>,
    /// Causes and effects of the selected write.
    pub arrows: Vec<Arrow>,
    /// The ID of the selected write.
    pub selected: Option<u64>,
    /// The first and the last revision.
    pub revisions: (i64, i64),
}

/// A row. It also has the writes of what its objects own, unless it is open.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// Its objects.
    pub objects: Objects,
    /// The number of owners above it.
    pub depth: usize,
    /// Whether what it owns has rows beneath it.
    pub is_open: bool,
    /// What folds or unfolds it; `None` for one object that owns nothing.
    pub toggle: Option<Focus>,
    /// The state of its objects now. If they differ, the one that needs attention.
    pub state: State,
    /// How many objects are in that state, unless all are.
    pub in_state: Option<usize>,
}

/// The objects of a row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Objects {
    /// One object, with its printable key.
    One(Target, String),
    /// The number of each kind. A key that holds no object has an empty kind.
    Several(Vec<(String, usize)>),
}

/// What is stored at a key now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum State {
    /// The store or the value cannot be read.
    Unknown,
    /// The key does not exist.
    Deleted,
    /// It exists. No more is said of its kind, or of this many objects.
    Stored,
    /// It has a `deletionTimestamp`.
    Terminating,
    /// A workload whose controller has not reported on its latest generation.
    Unobserved,
    /// A workload with this many ready Pods, and how many it asks for.
    Ready(u64, u64),
    /// A Deployment with enough ready Pods, of which only this many have its latest template, and how many it asks for.
    Updated(u64, u64),
    /// A Pod, a Job or a claim, with upstream's word for it, such as `Running` or `CrashLoopBackOff`.
    Phase(String, Health),
    /// A Service with a selector, and whether it has a ready endpoint.
    Endpoints(bool),
    /// The API server refuses a controller's write of it, or of an object that it is to own.
    Refused(Obstacle),
    /// It did, but the obstacle has changed since the latest attempt.
    AwaitsRetry,
}

/// How a [`State`] is to be judged, from the least to the most urgent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Health {
    /// Neither good nor bad.
    Neutral,
    /// As it was asked for.
    Good,
    /// Not yet as it was asked for.
    Pending,
    /// Failed.
    Failed,
}

impl State {
    /// Judges it.
    pub fn health(&self) -> Health {
        match self {
            State::Unknown | State::Deleted | State::Stored | State::Ready(0, 0) => Health::Neutral,
            State::Ready(ready, wanted) if ready == wanted => Health::Good,
            State::Endpoints(true) => Health::Good,
            State::Phase(_, health) => *health,
            State::Refused(_) => Health::Failed,
            _ => Health::Pending,
        }
    }
}

/// One write, or several of one row that would overlap.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// The first.
    pub write: Write,
    /// The IDs of all, in ascending order.
    pub ids: Vec<u64>,
    /// The number of their revisions, or of the attempts that were refused. One that lost a conflict does not count.
    pub count: usize,
    /// An index into [`Figure::rows`].
    pub row: usize,
    /// The distance of its centre from the start of the axis, in px.
    pub x: u32,
    /// The width that it takes, in px.
    pub width: u32,
    /// Whether it has its writer's icon, or that of a refusal. Writes of several writers or of a folded row have none.
    pub has_icon: bool,
    /// What all of them did.
    pub shape: Shape,
    /// Whether a paused process has yet to receive one of them.
    pub is_waiting: bool,
}

impl Mark {
    /// The width of one without a count, in px.
    pub const WIDTH: u32 = 24;
}

/// What the writes of a mark did to their keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Shape {
    /// They stored the first version.
    Created,
    /// They stored another version, or did different things.
    Updated,
    /// They deleted them.
    Deleted,
    /// Nothing, because they lost a conflict.
    Lost,
    /// Nothing, because the API server refused them.
    Refused,
}

/// A cause and its effect, as indexes into [`Figure::marks`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrow {
    /// The cause.
    pub from: usize,
    /// The effect.
    pub to: usize,
    /// Whether it starts at the selected write. The others lead to that.
    pub is_effect: bool,
}
