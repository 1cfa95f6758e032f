//! The journal: the writer and the cause of every revision. It holds no values, and outlasts traces and compactions.
//!
//! ```text
//!   a member proposes an entry ─▶ Journal::propose keeps the task's attribution under the entry's request ID
//!   the first member applies it ─▶ Journal::apply takes that, and records a Change for each key
//! ```
//!
//! Memory is bounded: of periodic writes only the latest are kept, so an idle cluster does not grow.

mod change;
mod refusal;
#[cfg(test)]
mod tests;

pub use change::{Change, Effect, ObjectName, Subject, TracedRequest};
pub use refusal::{ErrorResponse, Refusal};

use crate::history::{Histories, Position};
use crate::{Attribution, Cause, Command, Ctx, Detail, Sim, Trigger};
use bytes::Bytes;
use indexmap::IndexMap;
use std::cell::Ref;
use std::collections::VecDeque;
use std::rc::Rc;
use trace::{Attribute, Modifies, Origin, Stage, StrategyStep, find};

/// Beyond this many changes, the oldest quarter is evicted.
const MAX_CHANGES: usize = 60_000;
/// Beyond this many periodic changes, the older half is evicted.
const MAX_PERIODIC: usize = 1024;
/// Beyond this many proposals that no member has applied, the older half is forgotten.
const MAX_PROPOSALS: usize = 16_384;
/// The number of commands that are listed, and that one change can belong to.
const MAX_COMMANDS: usize = 50;
/// The recorder prefers to keep the traces of the effects of this many commands.
const TRACED_COMMANDS: usize = 20;

/// Why the journal lacks the revisions before its first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gap {
    /// The cluster started from existing data.
    Reload,
    /// The store was replaced, as by a restore.
    Restore,
    /// They were evicted.
    Eviction,
}

/// A row that an entry wrote.
pub struct Row {
    /// The key.
    pub key: Bytes,
    /// A put or a delete.
    pub effect: Effect,
    /// The key's revision before this one; 0 if it had none.
    pub previous: i64,
}

/// The contents of the journal.
#[derive(Default)]
pub struct Records {
    pub(crate) epoch: u32,
    /// Those of the present history, sorted by ID and by revision.
    changes: VecDeque<Change>,
    /// Those of earlier histories, if memory is unbounded.
    replaced: Vec<Change>,
    /// Copies of the `changes` that were refused.
    refusals: Vec<Change>,
    /// The number of refused requests.
    refused: usize,
    subjects: IndexMap<Bytes, Rc<Subject>>,
    /// By request ID, each with its sequence number.
    proposals: IndexMap<u64, (u64, Attribution)>,
    commands: VecDeque<Rc<Command>>,
    /// The IDs of the latest commands that wrote.
    writing: VecDeque<u64>,
    gap: Option<(Gap, i64)>,
    position: Position,
    last_id: u64,
    last_proposal: u64,
    periodic: usize,
    pub(crate) unbounded: bool,
}

impl Records {
    /// Returns the changes since the last restore, oldest first.
    pub fn changes(&self) -> &VecDeque<Change> {
        &self.changes
    }

    /// Returns the changes before the last restore, if [`crate::Trace::keep_all`] was called.
    pub fn replaced(&self) -> &[Change] {
        &self.replaced
    }

    /// Looks up a change by its ID.
    pub fn get(&self, id: u64) -> Option<&Change> {
        self.changes.get(self.changes.binary_search_by_key(&id, |change| change.id).ok()?)
    }

    /// Returns the writes of a revision, one for each key.
    pub fn at(&self, revision: i64) -> impl Iterator<Item = &Change> {
        let from = self.changes.range(self.changes.partition_point(|change| change.revision < revision)..);
        from.take_while(move |change| change.revision == revision && change.is_write())
    }

    /// Returns the changes that have `revision` among their causes, oldest first.
    pub fn effects_of(&self, revision: i64) -> impl Iterator<Item = &Change> {
        let later = self.changes.range(self.changes.partition_point(|change| change.revision < revision)..);
        later.filter(move |change| change.cause.trigger(revision).is_some())
    }

    /// Returns the latest commands that sent a request, oldest first.
    pub fn commands(&self) -> &VecDeque<Rc<Command>> {
        &self.commands
    }

    /// Returns why earlier revisions are missing, and the first that is not.
    pub fn gap(&self) -> Option<(Gap, i64)> {
        self.gap
    }

    /// Returns the position of the store that has last applied a new entry.
    pub fn position(&self) -> Position {
        self.position
    }

    /// Returns how often the journal has started again, because an entry did not continue its history. Writes that
    /// alternate between separate clusters count as one each.
    pub fn epoch(&self) -> u32 {
        self.epoch
    }

    /// Returns a value that differs whenever the contents do.
    pub fn version(&self) -> (u64, usize, Option<u64>) {
        let attempts = self.commands.iter().filter(|command| command.tried_to_write.get()).count();
        (self.last_id, attempts + self.refused, self.commands.back().map(|command| command.id))
    }

    fn subject(&mut self, key: &[u8]) -> Rc<Subject> {
        if let Some(subject) = self.subjects.get(key) {
            return subject.clone();
        }
        // A slice of the entry would keep its value alive.
        let subject = Rc::new(Subject { key: Bytes::copy_from_slice(key), ..Subject::default() });
        self.subjects.insert(subject.key.clone(), subject.clone());
        subject
    }

    fn list(&mut self, command: &Rc<Command>) {
        if !self.commands.iter().rev().any(|listed| listed.id == command.id) {
            self.commands.push_back(command.clone());
        }
        if self.commands.len() > MAX_COMMANDS {
            let reader = self.commands.iter().position(|listed| !self.writing.contains(&listed.id));
            self.commands.remove(reader.unwrap_or(0));
        }
    }

    /// Returns the commands that a cause leads back to.
    fn commands_of(&self, cause: &Cause) -> Rc<[u64]> {
        let mut all: Rc<[u64]> = cause.command().map(|command| command.id).into_iter().collect();
        for earlier in cause.triggers().iter().flat_map(|trigger| self.at(trigger.revision)) {
            if all.is_empty() {
                all = earlier.commands.clone();
            } else if earlier.commands.iter().any(|id| !all.contains(id)) {
                let mut ids = [&*all, &*earlier.commands].concat();
                ids.sort_unstable();
                ids.dedup();
                all = ids[ids.len().saturating_sub(MAX_COMMANDS)..].into();
            }
        }
        all
    }

    /// Follows an entry that took a store from revision `before` to the position `after`.
    fn advance(&mut self, before: i64, after: Position, histories: &Histories) {
        let last = core::mem::replace(&mut self.position, after);
        if last.revision == 0 {
            // An empty store is at revision 1.
            self.gap = (before > 1).then_some((Gap::Reload, before + 1));
        } else if before != last.revision || !histories.includes(after, last.history, last.revision) {
            let replaced = core::mem::take(&mut self.changes);
            self.replaced.extend(replaced.into_iter().filter(|_| self.unbounded));
            self.commands.clear();
            self.refusals.clear();
            (self.epoch, self.periodic, self.gap) = (self.epoch + 1, 0, Some((Gap::Restore, before + 1)));
        }
    }

    fn enforce_limits(&mut self) {
        let is_periodic = |change: &Change| change.cause.origin() == Origin::Periodic;
        if self.unbounded {
            return;
        } else if self.changes.len() > MAX_CHANGES {
            let first = self.changes[MAX_CHANGES / 4].revision + 1;
            self.changes.retain(|change| change.revision >= first);
            self.gap = Some((Gap::Eviction, first));
        } else if self.periodic > MAX_PERIODIC {
            let mut excess = self.periodic - MAX_PERIODIC / 2;
            self.changes.retain(|change| {
                let evicts = excess > 0 && is_periodic(change);
                excess -= usize::from(evicts);
                !evicts
            });
        } else {
            return;
        }
        self.periodic = self.changes.iter().filter(|change| is_periodic(change)).count();
        self.refusals.retain(|refused| self.changes.binary_search_by_key(&refused.id, |c| c.id).is_ok());
        self.subjects.retain(|_, subject| Rc::strong_count(subject) > 1);
    }
}

/// A handle to the simulation's journal. It records nothing while tracing is [off](Detail::Off).
#[derive(Clone, Copy)]
pub struct Journal<'a>(&'a Sim);

impl Sim {
    /// Returns the journal.
    pub fn journal(&self) -> Journal<'_> {
        Journal(self)
    }
}

impl<'a> Journal<'a> {
    /// Borrows the contents. The simulation must not run until they are returned.
    pub fn records(self) -> Ref<'a, Records> {
        self.0.0.journal.borrow()
    }

    fn update(self, f: impl FnOnce(&mut Records)) {
        if self.0.trace().detail() != Detail::Off {
            f(&mut self.0.0.journal.borrow_mut());
        }
    }

    /// Lists the command that sends a request, if the work in progress has one.
    pub(crate) fn list_command(self, modifies: Modifies) {
        if modifies != Modifies::Nothing {
            self.0.record_change();
        }
        if let Some(command) = self.0.cause().command() {
            command.tried_to_write.update(|tried| tried || modifies == Modifies::Keys);
            self.update(|records| records.list(command));
        }
    }

    /// Empties the list of commands. Their changes remain.
    pub fn forget_commands(self) {
        self.update(|records| records.commands.clear());
    }

    /// Records which object a key holds. `describe` updates what is known so far.
    pub fn name(self, key: &[u8], describe: impl FnOnce(&mut ObjectName)) {
        self.update(|records| describe(records.subject(key).object.borrow_mut().get_or_insert_default()));
    }

    /// Attributes the Raft entry with this request ID to the work in progress.
    pub fn propose(self, request_id: u64) {
        self.update(|records| {
            records.last_proposal += 1;
            records.proposals.insert(request_id, (records.last_proposal, self.0.attribution()));
            if records.proposals.len() > MAX_PROPOSALS {
                let oldest = records.last_proposal - MAX_PROPOSALS as u64 / 2;
                records.proposals.retain(|_, (number, _)| *number > oldest);
            }
        });
    }

    /// Records the `rows` that an entry wrote, unless another member has already applied it. The store is now at
    /// `position`.
    pub fn apply(self, request_id: u64, position: Position, rows: impl FnOnce() -> Vec<Row>) {
        self.update(|records| {
            let Some((_, attribution)) = records.proposals.swap_remove(&request_id) else { return };
            let rows = rows();
            records.advance(position.revision - i64::from(!rows.is_empty()), position, self.0.histories());
            if !rows.is_empty() {
                self.record(records, attribution, self.0.trace().linked(request_id), rows);
            }
        });
    }

    /// Records that the work in progress has lost a conflict on `key`.
    pub fn conflict(self, key: &[u8], ctx: Option<Ctx>, retried: bool) {
        let row = Row { key: Bytes::copy_from_slice(key), effect: Effect::Conflict { retried }, previous: 0 };
        self.update(|records| self.record(records, self.0.attribution(), ctx, vec![row]));
    }

    /// Asks the recorder to keep the trace of a request that follows from these commands.
    fn keep_trace(self, records: &Records, ctx: Option<Ctx>, commands: &[u64]) {
        if let (Some(ctx), Some(command), Some(oldest)) = (ctx, commands.last(), records.writing.iter().min())
        {
            self.0.trace().keep(ctx.trace, *command, *oldest);
        }
    }

    fn record(self, records: &mut Records, attribution: Attribution, ctx: Option<Ctx>, rows: Vec<Row>) {
        let Attribution { writer: Some(writer), cause, .. } = attribution else { return };
        let (recorder, epoch, revision) = (self.0.trace(), records.epoch, records.position.revision);
        let request = ctx.and_then(|ctx| {
            recorder.inspect(ctx.trace, |t| {
                let is_writers = t.writer.as_ref() == Some(&writer);
                let is_update = t.spans_of(Stage::Strategy).next_back().is_some_and(|span| {
                    find!(span.attributes, Attribute::Strategy(StrategyStep::Update { .. }) => ()).is_some()
                });
                Rc::new(TracedRequest { request: t.request.clone(), ctx, is_writers, is_update })
            })
        });
        if let Some(command) = cause.command() {
            if !records.writing.contains(&command.id) {
                records.writing.push_back(command.id);
            }
            // A write through etcd's HTTP gateway has no trace.
            self.0.with_cause(cause.clone(), || self.0.record_change());
            records.writing.drain(..records.writing.len().saturating_sub(TRACED_COMMANDS));
            records.list(command);
        }
        for Row { key, effect, previous } in rows {
            let cause = match (cause.origin(), &effect) {
                (Origin::Lease, _) => {
                    Cause::from_trigger(epoch, Trigger { revision: previous, origin: Origin::Lease })
                }
                (_, Effect::Conflict { .. } | Effect::Refused(_)) => {
                    cause.clone().before(epoch, revision + 1)
                }
                _ => cause.clone().before(epoch, revision),
            };
            let commands = records.commands_of(&cause);
            self.keep_trace(records, ctx, &commands);
            records.last_id += 1;
            records.periodic += usize::from(cause.origin() == Origin::Periodic);
            let (id, time, subject) = (records.last_id, self.0.now(), records.subject(&key));
            let (writer, request) = (writer.clone(), request.clone());
            let change = Change { id, revision, time, subject, effect, writer, cause, commands, request };
            match change.effect {
                Effect::Put { .. } => change.subject.written.set(id),
                Effect::Delete => change.subject.deleted.set(id),
                Effect::Conflict { .. } => {}
                Effect::Refused(_) => records.refusals.push(change.clone()),
            }
            records.changes.push_back(change);
        }
        records.enforce_limits();
    }
}
