//! Derives the Changes view from the journal.
//!
//! ```text
//!   journal ─▶ the scope's changes ─▶ without the folded ones ─┬─▶ a page ─▶ lanes, marks, arrows
//!                                                              └─▶ the selected write, and its values ─▶ detail
//! ```
//!
//! The journal has no values, so a diff reads them from the store. After a compaction the view can still say who wrote
//! an old revision and why, but no longer what changed.

mod describe;
mod detail;
mod lanes;
mod legend;

pub use describe::{describe, effect_name};

use crate::compare::Decrypt;
use cluster::World;
use collect::CollectTree;
use indexmap::IndexMap;
use protocol::explanation::changes::{
    Arrow, Changes, Cursor, Fold, Folded, Gap, Mark, Scope, ScopeLine, Selection, Totals, Waiting,
};
use sim::journal::{self, Change, Records};
use sim::{Command, Origin, Trigger};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The number of writes that are laid out at once.
const PAGE: usize = 100;
/// The number of arrows that end at the selected write, and of those that start there.
const MAX_ARROWS: usize = 12;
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

/// Returns the fold that a change belongs to.
pub(crate) fn fold_of(change: &Change) -> Option<Fold> {
    match change.cause.origin() {
        Origin::Command => None,
        _ if change.subject.object.borrow().as_ref().is_some_and(|o| o.kind == "Event") => Some(Fold::Events),
        Origin::Periodic => Some(Fold::Periodic),
        _ => None,
    }
}

/// Returns the causes of a change, the most direct first: a watch event before a timer, and then the newest.
fn by_directness(change: &Change) -> Vec<Trigger> {
    let mut triggers = change.cause.triggers().to_vec();
    triggers.sort_by_key(|trigger| (trigger.origin, -trigger.revision));
    triggers
}

/// Returns the writes that a change led to, the most direct first: those that a watch event started before those of a
/// timer, and then those with the fewest other causes.
fn effects<'a>(journal: &'a Records, change: &Change) -> Vec<&'a Change> {
    let effects = journal.effects_of(change.revision).filter(|effect| change.is_write() && effect.is_write());
    let mut effects: Vec<_> = effects.collect();
    effects.sort_by_key(|effect| (effect.cause.trigger(change.revision), effect.cause.triggers().len()));
    effects
}

/// Counts the changes of a scope.
pub fn totals(journal: &Records, scope: Scope) -> Totals {
    let mut totals = Totals {
        scope,
        own: 0,
        caused: 0,
        shared: 0,
        with_several_keys: 0,
        conflicts: 0,
        first: 0,
        duration: 0,
    };
    let (mut start, mut previous, mut keys) = (None, 0, 0);
    for change in journal.changes().iter().filter(|change| is_in(scope, change)) {
        if !change.is_write() {
            totals.conflicts += 1;
            continue;
        }
        keys =
            if core::mem::replace(&mut previous, change.revision) == change.revision { keys + 1 } else { 1 };
        totals.with_several_keys += usize::from(keys == 2);
        if keys > 1 {
            continue;
        }
        totals.shared += usize::from(scope != Scope::Everything && change.commands.len() > 1);
        let is_own = change.cause.command().is_some_and(|command| scope == Scope::Command(command.id));
        *(if is_own { &mut totals.own } else { &mut totals.caused }) += 1;
        let (revision, time) = *start.get_or_insert((change.revision, change.time));
        totals.first = revision;
        if change.cause.origin() != Origin::Lease || fold_of(change).is_none() {
            totals.duration = change.time.0 - time.0;
        }
    }
    totals
}

/// Returns the view of a selection. Whatever that names and the journal lacks is replaced by its default.
pub fn view(world: &World, decrypt: Decrypt, selection: &Selection) -> Changes {
    let journal = &*world.sim().journal().records();
    let listed = |id: u64| journal.commands().iter().find(|command| command.id == id);
    let is_listed = |id: &u64| listed(*id).is_some();
    let chosen = selection.write.and_then(|id| journal.get(id));
    let scope = selection.scope.filter(|scope| !matches!(scope, Scope::Command(id) if !is_listed(id)));
    // A link can lead from one command's writes to another's.
    let scope = match chosen {
        Some(change) if scope.is_none_or(|scope| !is_in(scope, change)) => {
            Some(change.commands.iter().copied().rfind(is_listed).map_or(Scope::Everything, Scope::Command))
        }
        _ => scope.or_else(|| latest_command(journal).map(|command| Scope::Command(command.id))),
    };
    let totals = scope.map(|scope| totals(journal, scope));
    let command = if let Some(Scope::Command(id)) = scope { listed(id) } else { None };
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
    let Some(scope) = scope else { return changes };

    let all: Vec<_> = journal.changes().iter().filter(|change| is_in(scope, change)).collect();
    let is_shown = |change: &&Change| {
        selection.write == Some(change.id)
            || fold_of(change).is_none_or(|fold| selection.unfolded.contains(&fold))
    };
    let shown: Vec<_> = all.iter().copied().filter(is_shown).collect();
    let default = if scope == Scope::Everything { shown.len().saturating_sub(1) } else { 0 };
    let index = shown.iter().position(|change| selection.write == Some(change.id)).unwrap_or(default);
    let start = index - index % PAGE;
    let page = &shown[start..shown.len().min(start + PAGE)];
    let id = |index: Option<usize>| Some(shown.get(index?)?.id);
    changes.waiting = waiting(world, &all);
    lay_out(&mut changes, &shown, page);
    (changes.earlier, changes.later) = (id(start.checked_sub(1)), id(Some(start + PAGE)));
    changes.folds = folds(&changes, &all, selection);
    if let Some(selected) = shown.get(index) {
        let (first, previous, next) = (id(Some(0)), id(index.checked_sub(1)), id(Some(index + 1)));
        let last = id(Some(shown.len() - 1));
        changes.cursor = Cursor { number: index + 1, count: shown.len(), first, previous, next, last };
        changes.arrows = arrows(journal, page, index - start);
        changes.detail = Some(detail::of(world, decrypt, journal, selected, &changes.waiting));
    }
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

/// Gives each write of the page its lane, its column and its entry in the legend.
fn lay_out(changes: &mut Changes, shown: &[&Change], page: &[&Change]) {
    let (lanes, lane_of) = lanes::arrange(shown, page);
    changes.lanes = lanes;
    changes.legend = legend::of(page);
    for (change, lane) in page.iter().zip(lane_of) {
        let revision = change.is_write().then_some(change.revision);
        if revision.is_none() || changes.columns.last() != Some(&revision) {
            changes.columns.push(revision);
        }
        let triggers = change.cause.triggers();
        let more_causes = triggers.len().saturating_sub(LISTED_CAUSES);
        changes.marks.push(Mark {
            write: describe(change),
            lane,
            column: changes.columns.len() - 1,
            legend: changes.legend.iter().position(|entry| *entry.writer == *change.writer.name).unwrap_or(0),
            origin: change.cause.origin(),
            causes: triggers[more_causes..].iter().map(|t| t.revision).collect(),
            more_causes,
            is_waiting: unread_by(&changes.waiting, change).next().is_some(),
        });
    }
}

fn folds(changes: &Changes, all: &[&Change], selection: &Selection) -> Vec<Folded> {
    let folded = |fold| {
        let writes = all.iter().filter(|change| change.is_write() && fold_of(change) == Some(fold));
        let is_open = selection.unfolded.contains(&fold);
        let column = |change: &&Change| {
            let is_on_page = changes.later.is_none_or(|later| change.id < later);
            let before = changes.marks.partition_point(|mark| mark.write.id <= change.id).checked_sub(1)?;
            (is_on_page && !is_open).then(|| changes.marks[before].column)
        };
        let mut ticks: Vec<_> = writes.clone().filter_map(column).collect();
        ticks.dedup();
        Some(Folded { fold, count: writes.count(), is_open, ticks }).filter(|folded| folded.count > 0)
    };
    [Fold::Events, Fold::Periodic].into_iter().filter_map(folded).collect()
}

/// Returns the arrows from the causes of the selected write and to its effects. Further back,
/// each write has only one, from its most direct cause.
fn arrows(journal: &Records, page: &[&Change], selected: usize) -> Vec<Arrow> {
    let causes = |index: usize| {
        let at = |trigger: Trigger| page.iter().position(|c| c.is_write() && c.revision == trigger.revision);
        by_directness(page[index]).into_iter().filter_map(at)
    };
    let arrow = |from, to| Arrow { from, to, is_effect: from == selected };
    let mut arrows: Vec<_> = causes(selected).take(MAX_ARROWS).map(|from| arrow(from, selected)).collect();
    let mut to = arrows.first().map(|arrow| arrow.from);
    while let Some((effect, cause)) = to.and_then(|to| Some((to, causes(to).next()?))) {
        arrows.push(arrow(cause, effect));
        to = Some(cause);
    }
    let on_page = |effect: &Change| page.binary_search_by_key(&effect.id, |change| change.id).ok();
    let effects = effects(journal, page[selected]).into_iter().filter_map(on_page);
    arrows.extend(effects.take(MAX_ARROWS).map(|to| arrow(selected, to)));
    arrows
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
