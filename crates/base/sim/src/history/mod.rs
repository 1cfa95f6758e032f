//! Which history a store is in. After a restore, etcd uses the same revision numbers for other writes, so a revision
//! identifies a write only together with its history. Real etcd does not know this; it is for the explanations only.
//!
//! A history is a sequence of applied log entries. Histories form a tree, and each store is at a [`Position`] in it:
//!
//! ```text
//!   history 1   ──2──3──4──5          snapshot save at revision 3; revisions 4 and 5 are written
//!                    └─ history 2     snapshot restore
//!                       ──4──5──6     other writes get the same numbers
//! ```
//!
//! A member reports each entry that it applies. If its history has that entry next, or ends there, it stays in it.
//! Otherwise it forks. That also covers what no command announces, such as an old copy of a data directory that is put
//! back. Members that fork in the same way, as three do that are restored from one snapshot, share the new history.
//!
//! No simulated file has the ID. When a database is copied, its position is stored under a hash of its contents. A
//! database that is not found there, such as one from outside or from a saved cluster, begins a history whose past is
//! unknown. Two such histories become one when both have applied the same entry, as the members of a cluster soon do.

mod seen;
#[cfg(test)]
mod tests;

pub use seen::Seen;

use indexmap::IndexMap;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The number of a history's latest entries that are remembered. A leader keeps fewer for its slow followers.
const MAX_ENTRIES: usize = 8192;

/// Identifies a history. The default is that of an empty store, from which each new cluster forks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct HistoryId(usize);

/// The state of a store. The default is that of an empty one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Position {
    /// Its history.
    pub history: HistoryId,
    /// The Raft index of the last entry that it has applied, other than a leader's empty one.
    pub index: u64,
    /// Its revision; 0 or 1 if it is empty.
    pub revision: i64,
}

/// Why a history has left its parent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fork {
    /// A store has applied another entry than the parent has in that place.
    Divergence,
    /// `etcdutl snapshot restore` has started another Raft log.
    Restore,
    /// `--force-new-cluster` has dropped the member with this ID, without the consent of a quorum.
    Forced(u64),
}

/// What takes a store from one position to the next: an applied entry, or a restore.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The Raft index afterwards.
    pub index: u64,
    /// The revision afterwards.
    pub revision: i64,
    /// A hash of the entry's term and data, or of the restored cluster's ID.
    pub digest: u64,
}

/// How a store relates to a position that something saw, from the closest to the furthest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Relation {
    /// It has passed the position, in the Raft log that it still uses.
    Continues,
    /// It has not reached the position yet, like a slow follower.
    Behind,
    /// It has every revision up to there, but another log, as after a restore of a later snapshot.
    Inherits,
    /// Its past is unknown.
    Unrelated,
    /// It lacks a revision up to there, and will never get it.
    Diverged,
}

#[derive(Default)]
struct History {
    /// The position that it forked from, and its first step. `None` if it is the empty store's or its past is unknown.
    parent: Option<(Position, Fork, Step)>,
    /// If its past is unknown, the revision at which it was first seen.
    first_revision: i64,
    /// The latest steps, by index.
    steps: BTreeMap<u64, Step>,
    /// The index of the last step that has been forgotten.
    forgotten: u64,
    /// The history that this one has turned out to be.
    same_as: Option<HistoryId>,
}

struct Tree {
    all: Vec<History>,
    /// By the hash of a database's contents.
    files: IndexMap<u64, Position>,
}

/// A handle to the histories of all stores in a simulation; see [`crate::Sim::histories`].
#[derive(Clone)]
pub struct Histories(Rc<RefCell<Tree>>);

impl Default for Histories {
    fn default() -> Histories {
        Histories(Rc::new(RefCell::new(Tree { all: vec![History::default()], files: IndexMap::new() })))
    }
}

impl Histories {
    /// Returns the position of a store after a step. A step that is a `fork` never continues the same history.
    pub fn advance(&self, from: Position, step: Step, fork: Option<Fork>) -> Position {
        let history = self.0.borrow_mut().advance(from, step, fork);
        Position { history, index: step.index, revision: step.revision }
    }

    /// Records the position of a database that is being copied. `hash` is that of its contents.
    pub fn record_file(&self, hash: u64, position: Position) {
        self.0.borrow_mut().files.insert(hash, position);
    }

    /// Returns the position of a database. An unknown one begins a history, at its consistent index and revision.
    pub fn of_file(&self, hash: u64, index: u64, revision: i64) -> Position {
        let tree = &mut *self.0.borrow_mut();
        let known = tree.files.get(&hash).copied();
        let position = known.unwrap_or_else(|| Position { history: tree.begin(revision), index, revision });
        tree.files.insert(hash, position);
        position
    }

    /// Returns how a `store` relates to a position that was `seen` earlier.
    pub fn relation(&self, store: Position, seen: Position) -> Relation {
        let tree = self.0.borrow();
        let (ours, theirs) = (tree.lineage(store), tree.lineage(seen));
        let Some((i, j)) = meeting(&ours, &theirs) else {
            let root = &tree.all[ours[ours.len() - 1].0.history.0];
            let lacks = has_announced_fork(&ours) && seen.revision > root.first_revision;
            return if lacks { Relation::Diverged } else { Relation::Unrelated };
        };
        let (a, b) = (ours[i].0, theirs[j].0);
        if j == 0 && b.index <= a.index && ours[..i].iter().all(|(_, fork)| *fork != Some(Fork::Restore)) {
            Relation::Continues
        } else if i == 0 && a.index <= b.index && !has_announced_fork(&theirs[..j]) {
            Relation::Behind
        } else if seen.revision <= a.revision.min(b.revision) {
            Relation::Inherits
        } else {
            Relation::Diverged
        }
    }

    /// Reports whether a `store` is known to have been through `revision` as `history` has it.
    pub fn includes(&self, store: Position, history: HistoryId, revision: i64) -> bool {
        if store.history == history {
            return revision <= store.revision;
        }
        let tree = self.0.borrow();
        let (ours, theirs) = (tree.lineage(store), tree.lineage(Position { history, index: 0, revision }));
        meeting(&ours, &theirs).is_some_and(|(i, j)| revision <= ours[i].0.revision.min(theirs[j].0.revision))
    }

    /// Returns the IDs of the members that `--force-new-cluster` has dropped from a store's present Raft log.
    pub fn dropped_members(&self, store: Position) -> Vec<u64> {
        let forks = self.0.borrow().lineage(store).into_iter().filter_map(|(_, fork)| fork);
        let dropped = |fork| if let Fork::Forced(id) = fork { Some(id) } else { None };
        forks.take_while(|fork| *fork != Fork::Restore).filter_map(dropped).collect()
    }
}

/// A position and each position that it has forked from, newest first, with the reason why that one's history began.
type Lineage = [(Position, Option<Fork>)];

/// Returns the places of the newest history that two lineages share.
fn meeting(ours: &Lineage, theirs: &Lineage) -> Option<(usize, usize)> {
    let place = |own: &Position| theirs.iter().position(|(other, _)| other.history == own.history);
    ours.iter().enumerate().find_map(|(i, (own, _))| Some((i, place(own)?)))
}

fn has_announced_fork(lineage: &Lineage) -> bool {
    lineage.iter().any(|(_, fork)| matches!(fork, Some(Fork::Restore | Fork::Forced(_))))
}

impl Tree {
    fn resolve(&self, at: Position) -> Position {
        self.all[at.history.0].same_as.map_or(at, |history| self.resolve(Position { history, ..at }))
    }

    fn lineage(&self, at: Position) -> Vec<(Position, Option<Fork>)> {
        let parent = |at: Position| self.all[at.history.0].parent;
        core::iter::successors(Some(self.resolve(at)), |at| Some(self.resolve(parent(*at)?.0)))
            .map(|at| (at, parent(at).map(|(_, fork, _)| fork)))
            .collect()
    }

    fn push(&mut self, history: History) -> HistoryId {
        self.all.push(history);
        HistoryId(self.all.len() - 1)
    }

    fn begin(&mut self, first_revision: i64) -> HistoryId {
        self.push(History { first_revision, ..History::default() })
    }

    fn advance(&mut self, from: Position, step: Step, fork: Option<Fork>) -> HistoryId {
        let from = self.resolve(from);
        let own = &self.all[from.history.0];
        if fork.is_none() && from.history != HistoryId::default() {
            let next = own.steps.range(from.index + 1..).next().map(|(_, next)| *next);
            match next {
                Some(next) if next == step => return from.history,
                None => return self.extend(from.history, step),
                Some(_) => {}
            }
        }
        let is_same = |(at, _, first): (Position, Fork, Step)| {
            first == step && (self.resolve(at).history, at.index) == (from.history, from.index)
        };
        if let Some(child) = self.all.iter().position(|other| other.parent.is_some_and(is_same)) {
            return HistoryId(child);
        }
        if fork.is_none() && from.index < own.forgotten {
            let history = self.begin(from.revision);
            return self.extend(history, step);
        }
        let parent = Some((from, fork.unwrap_or(Fork::Divergence), step));
        self.push(History { parent, ..History::default() })
    }

    /// Appends a step to a history. If another has that step too, and the past of either is unknown, they merge.
    fn extend(&mut self, id: HistoryId, step: Step) -> HistoryId {
        let root = |history| {
            self.lineage(Position { history, ..Position::default() }).pop().map(|(at, _)| at.history)
        };
        let is_unknown = |id: HistoryId| self.all[id.0].parent.is_none();
        let mut twins = (0..self.all.len()).map(HistoryId).filter(|other| {
            self.all[other.0].steps.get(&step.index) == Some(&step)
                && (is_unknown(id) || is_unknown(*other))
                && root(id) != root(*other)
        });
        let (kept, merged) = match twins.next() {
            Some(twin) if is_unknown(id) => (twin, Some(id)),
            twin => (id, twin),
        };
        if let Some(merged) = merged {
            let mut steps = core::mem::take(&mut self.all[merged.0].steps);
            self.all[merged.0].same_as = Some(kept);
            self.all[kept.0].steps.append(&mut steps);
        }
        let history = &mut self.all[kept.0];
        history.steps.insert(step.index, step);
        while history.steps.len() > MAX_ENTRIES
            && let Some((index, _)) = history.steps.pop_first()
        {
            history.forgotten = history.forgotten.max(index);
        }
        kept
    }
}
