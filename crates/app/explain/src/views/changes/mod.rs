//! Derives the Changes view from the journal.
//!
//! ```text
//!   the scope's changes ─▶ a tree of objects ─┬─▶ rows that fit, and their states ─▶ marks that fit ─▶ figure
//!                                             └─▶ the selected write, and its values ─▶ detail
//! ```
//!
//! The journal has no values, so a diff reads them from the store. After a compaction the view can still say who wrote
//! an old revision and why, but no longer what changed.

mod detail;
mod figure;
mod marks;
pub(crate) mod refusals;
mod rows;
mod state;
mod tree;

pub use figure::figure;

use self::state::States;
use self::tree::Tree;
use crate::change::{describe, is_background};
use crate::compare::Decrypt;
use cluster::World;
use collect::CollectTree;
use indexmap::IndexMap;
use protocol::explanation::changes::{
    Changes, Cursor, Gap, Listed, Outcome, Scope, ScopeLine, Selection, Totals, Waiting,
};
use sim::journal::{self, Change, Records};
use sim::{Command, Origin, Trigger};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The number of writes that the table lists at once.
const PAGE: usize = 100;
/// The number of causes that the table lists for a write.
const LISTED_CAUSES: usize = 3;
/// The number of processes that the view offers to pause.
const MAX_COMPONENTS: usize = 52;

fn is_in(scope: Scope, change: &Change) -> bool {
    match scope {
        Scope::Command(id) => change.commands.contains(&id),
        Scope::Everything => true,
    }
}

/// Reports whether a command asked for a change. The API server adds others to it, such as that of an address.
fn is_requested(change: &Change) -> bool {
    change.cause.origin() == Origin::Command && change.request.as_ref().is_none_or(|traced| traced.is_writers)
}

/// Returns the causes of a change, the most direct first: a watch event before a timer, and then the newest.
fn by_directness(change: &Change) -> Vec<Trigger> {
    let mut triggers = change.cause.triggers().to_vec();
    triggers.sort_by_key(|trigger| (trigger.origin, -trigger.revision));
    triggers
}

/// Returns the write behind a trigger of a change. A lease can expire with several keys, each of which an earlier
/// revision wrote, so that of the change's own key is preferred.
fn cause<'a>(journal: &'a Records, change: &Change, trigger: &Trigger) -> Option<&'a Change> {
    journal.at(trigger.revision).min_by_key(|cause| cause.subject.key != change.subject.key)
}

/// Returns the writes that a change led to, the most direct first: those that a watch event started before those of a
/// timer, and then those with the fewest other causes.
fn effects<'a>(journal: &'a Records, change: &Change) -> Vec<&'a Change> {
    let effects = journal.effects_of(change.revision).filter(|effect| change.is_write() && effect.is_write());
    let mut effects: Vec<_> = effects.collect();
    effects.sort_by_key(|effect| (effect.cause.trigger(change.revision), effect.cause.triggers().len()));
    effects
}

/// Counts the writes of a scope.
pub fn totals(journal: &Records, scope: Scope) -> Totals {
    let mut totals = Totals { scope, own: 0, caused: 0, has_expiry: false, is_shared: false, first: 0 };
    let mut writes: Vec<_> = journal.changes().iter().filter(|c| c.is_write() && is_in(scope, c)).collect();
    writes.dedup_by_key(|change| change.revision);
    totals.first = writes.first().map_or(0, |change| change.revision);
    for change in writes {
        let is_own = change.cause.command().is_some_and(|command| scope == Scope::Command(command.id));
        *(if is_own { &mut totals.own } else { &mut totals.caused }) += 1;
        totals.has_expiry |= change.cause.origin() == Origin::Lease;
        totals.is_shared |= scope != Scope::Everything && change.commands.len() > 1;
    }
    totals
}

/// Returns the scope of a selection. Whatever that names and the journal lacks is replaced by its default.
fn scope_of(journal: &Records, selection: &Selection) -> Option<Scope> {
    let is_listed = |id: &u64| journal.commands().iter().any(|command| command.id == *id);
    let scope = selection.scope.filter(|scope| !matches!(scope, Scope::Command(id) if !is_listed(id)));
    match selection.write.and_then(|id| journal.get(id)) {
        // A link can lead from one command's writes to another's.
        Some(change) if scope.is_none_or(|scope| !is_in(scope, change)) => {
            Some(change.commands.iter().copied().rfind(is_listed).map_or(Scope::Everything, Scope::Command))
        }
        _ => scope.or_else(|| latest_command(journal).map(|command| Scope::Command(command.id))),
    }
}

/// The writes of a scope that concern the selection's subject.
struct Shown<'a> {
    tree: Tree<'a>,
    /// Oldest first, and never empty.
    changes: Vec<&'a Change>,
    /// A link in the detail can select one that does not concern the subject.
    selected: &'a Change,
    /// The object that is unfolded by default.
    open: usize,
    /// The change that shows what holds up the command.
    setback: Option<&'a Change>,
    /// What has come of a command without a setback.
    outcome: Option<Outcome>,
}

impl<'a> Shown<'a> {
    /// Returns `None` if there are none.
    fn new(journal: &'a Records, states: &States, scope: Scope, selection: &Selection) -> Option<Shown<'a>> {
        let all: Vec<_> = journal.changes().iter().filter(|change| is_in(scope, change)).collect();
        let tree = Tree::new(journal, &all, selection.subject.as_deref());
        let changes = tree.changes(&tree.roots);
        let setback = if scope == Scope::Everything { None } else { states.setback(&tree, &changes) };
        let (open, outcome, default) = if scope == Scope::Everything {
            let newest = *changes.iter().rfind(|change| !is_background(change)).or(changes.last())?;
            (tree.node_of(newest)?, None, newest)
        } else if let Some(change) = setback {
            (tree.node_of(change)?, None, change)
        } else {
            let (open, outcome) = states.outcome(&tree)?;
            (
                open,
                outcome,
                tree.changes(&[open]).into_iter().min_by_key(|c| (!is_requested(c), !c.is_write()))?,
            )
        };
        let selected = selection.write.and_then(|id| journal.get(id)).unwrap_or(default);
        Some(Shown { tree, changes, selected, open, setback, outcome })
    }

    /// Returns the neighbours of the selected write. Periodic writes are passed over, unless it is one.
    fn cursor(&self) -> Cursor {
        let is_periodic = |change: &Change| change.cause.origin() == Origin::Periodic;
        let stops = self.changes.iter().filter(|change| is_periodic(self.selected) || !is_periodic(change));
        let (ids, selected) = (stops.map(|change| change.id), self.selected.id);
        Cursor {
            selected: Some(selected),
            first: ids.clone().next(),
            previous: ids.clone().rfind(|id| *id < selected),
            next: ids.clone().find(|id| *id > selected),
            last: ids.clone().next_back(),
        }
    }
}

/// Returns the view of a selection, apart from its [`figure()`].
pub fn view(world: &World, decrypt: Decrypt, selection: &Selection) -> Changes {
    let journal = &*world.sim().journal().records();
    let scope = scope_of(journal, selection);
    let totals = scope.map(|scope| totals(journal, scope));
    let command = journal.commands().iter().find(|command| scope == Some(Scope::Command(command.id)));
    let line = command.map(|command| ScopeLine {
        text: command.line.clone(),
        count: command.run_count.get(),
        run: crate::command::shown_run(command).and_then(|run| run.id()),
    });
    let mut changes = Changes { line, totals, gap: gap(world, journal, totals), ..Changes::default() };
    changes.components =
        world.controllers().iter().flat_map(|all| all.names()).take(MAX_COMPONENTS).collect();
    let is_kubelet = |name: &&String| world.controllers().is_some_and(|all| all.is_kubelet(name));
    changes.kubelets = changes.components.iter().filter(is_kubelet).cloned().collect();
    let states = States::new(world, decrypt, journal);
    let Some(shown) = scope.and_then(|scope| Shown::new(journal, &states, scope, selection)) else {
        return changes;
    };

    let all = &shown.changes;
    let index = all.partition_point(|change| change.id < shown.selected.id).min(all.len() - 1);
    let start = index - index % PAGE;
    let id = |index: Option<usize>| Some(all.get(index?)?.id);
    changes.waiting = waiting(world, all);
    changes.listed = all[start..].iter().take(PAGE).map(|change| listed(change, &changes.waiting)).collect();
    (changes.earlier, changes.later) = (id(start.checked_sub(1)), id(Some(start + PAGE)));
    changes.cursor = shown.cursor();
    changes.detail = Some(detail::of(world, decrypt, journal, &states, shown.selected, &changes.waiting));
    changes.outcome = shown.setback.map(|change| states.outcome_of(&shown.tree, change)).or(shown.outcome);
    changes
}

/// Returns the newest command that wrote or tried to. A repeated line counts too, or else `kubectl apply` would
/// print "unchanged" beside the writes of its first run.
pub(crate) fn latest_command(journal: &Records) -> Option<&Rc<Command>> {
    let writers: BTreeSet<_> =
        journal.changes().iter().filter_map(|c| Some(c.cause.command()?.id)).collect_tree();
    let all = journal.commands();
    let tried = all.iter().filter(|command| command.tried_to_write.get() || writers.contains(&command.id));
    let lines: BTreeSet<_> = tried.map(|command| &command.line).collect_tree();
    all.iter().filter(|command| lines.contains(&command.line)).max_by_key(|command| command.id)
}

/// Returns where the records begin, unless the scope is a command whose writes are all there.
fn gap(world: &World, journal: &Records, totals: Option<Totals>) -> Option<(Gap, i64)> {
    let (reason, revision) = match journal.gap() {
        Some((journal::Gap::Reload, revision)) => (Gap::Reload, revision),
        Some((journal::Gap::Restore, revision)) => (Gap::Restore, revision),
        Some((journal::Gap::Eviction, revision)) => (Gap::Eviction, revision),
        None if journal.changes().is_empty() && world.revision() > 1 => {
            (Gap::Reload, world.revision() as i64 + 1)
        }
        None => return None,
    };
    let is_whole = |totals: Totals| totals.scope != Scope::Everything && reason != Gap::Eviction;
    (!totals.is_some_and(is_whole)).then_some((reason, revision))
}

fn listed(change: &Change, waiting: &[Waiting]) -> Listed {
    let triggers = change.cause.triggers();
    let more_causes = triggers.len().saturating_sub(LISTED_CAUSES);
    Listed {
        write: describe(change),
        is_background: is_background(change),
        origin: change.cause.origin(),
        causes: triggers[more_causes..].iter().map(|t| t.revision).collect(),
        more_causes,
        is_waiting: unread_by(waiting, change).next().is_some(),
    }
}

/// Returns the paused processes whose connections hold an event of one of these writes.
fn waiting(world: &World, all: &[&Change]) -> Vec<Waiting> {
    let unread = world.sim().net().unread();
    if unread.is_empty() {
        return Vec::new();
    }
    // The response to a write has the same trace as its events.
    let writes = all.iter().filter(|change| change.is_write());
    let by_trace: IndexMap<_, _> = writes.filter_map(|change| Some((change.ctx()?.trace, *change))).collect();
    let mut revisions = BTreeMap::<_, BTreeSet<_>>::new();
    for (process, ctx) in unread {
        if let Some(change) = by_trace.get(&ctx.trace).filter(|change| change.writer.process != process) {
            revisions.entry(process.to_string()).or_default().insert(change.revision);
        }
    }
    revisions.into_iter().map(|(process, all)| Waiting { process, revisions: Vec::from_iter(all) }).collect()
}

/// Returns the paused processes that have yet to receive a write.
fn unread_by<'a>(waiting: &'a [Waiting], change: &'a Change) -> impl Iterator<Item = &'a Waiting> {
    waiting
        .iter()
        .filter(|waiting| change.is_write() && waiting.revisions.binary_search(&change.revision).is_ok())
}
