//! The figure of Changes agrees with the journal and with the store.

use crate::verdict::Verdict;
use cluster::World;
use protocol::explanation::changes::{Changes, Figure, Objects, Row, Scope, Shape, Space, State};
use sim::journal::{Change, Records};
use std::collections::BTreeSet;

/// Returns the changes of a scope. Those of a command are found from their causes alone.
fn changes_of(journal: &Records, scope: Scope) -> Vec<&Change> {
    let mut revisions = BTreeSet::new();
    let leads_back = |change: &&Change| {
        let leads_back = scope == Scope::Everything
            || change.cause.command().is_some_and(|own| scope == Scope::Command(own.id))
            || change.cause.triggers().iter().any(|trigger| revisions.contains(&trigger.revision));
        revisions.extend((leads_back && change.is_write()).then_some(change.revision));
        leads_back
    };
    journal.changes().iter().filter(leads_back).collect()
}

fn count_revisions<'a>(changes: impl Iterator<Item = &'a Change>) -> usize {
    BTreeSet::from_iter(changes.filter(|change| change.is_write()).map(|change| change.revision)).len()
}

pub fn check(world: &World, changes: &Changes, figure: &Figure, space: Space) -> Verdict {
    let (journal, totals) = (&*world.sim().journal().records(), changes.totals.ok_or("no totals")?);
    let all = changes_of(journal, totals.scope);
    let count = count_revisions(all.iter().copied());
    ensure!(totals.own + totals.caused == count, "{totals:?}, not {count} writes");
    let mut ids: Vec<_> = figure.marks.iter().flat_map(|mark| &mark.ids).collect();
    ids.sort();
    ensure!(ids.into_iter().eq(all.iter().map(|change| &change.id)), "a write is not in exactly one mark");
    ensure!(figure.selected == changes.cursor.selected, "the detail is of another write");
    ensure!(figure.rows.len() <= space.rows, "{} rows do not fit", figure.rows.len());
    let held = |mark: usize| figure.marks[mark].ids.iter().filter_map(|id| journal.get(*id));
    let mut ends = vec![0; figure.rows.len()];
    for (index, mark) in figure.marks.iter().enumerate() {
        let (write, row) = (&mark.write, &figure.rows[mark.row]);
        let is_refused = mark.shape == Shape::Refused;
        ensure!(
            held(index).all(|c| c.refusal().is_some() == is_refused),
            "{write:?}: a refusal among writes"
        );
        ensure!(is_refused || mark.count == count_revisions(held(index)), "{write:?} has another count");
        let is_writers = held(index).all(|c| *c.writer.name == write.writer);
        ensure!(is_refused || !mark.has_icon || is_writers, "{write:?}: another's icon");
        ensure!(mark.x >= ends[mark.row] + mark.width / 2, "the mark of {write:?} overlaps another");
        ends[mark.row] = mark.x + mark.width / 2;
        ensure!(ends[mark.row] <= space.width, "the mark of {write:?} is clipped");
        let Objects::One(target, _) = &row.objects else { continue };
        let is_own = |change: &Change| explain::change::describe(change).target == *target;
        let folds = !row.is_open && row.toggle.is_some();
        ensure!(folds || held(index).all(is_own), "{write:?} is in the row of {target:?}");
        if let Some(change) = held(index).next().filter(|change| !folds || is_own(change)) {
            state(world, &change.subject.key, row)?;
        }
    }
    for arrow in &figure.arrows {
        let is_cause =
            |cause: &Change| held(arrow.to).any(|effect| effect.cause.trigger(cause.revision).is_some());
        let (from, to) = (&figure.marks[arrow.from].write, &figure.marks[arrow.to].write);
        ensure!(held(arrow.from).filter(|c| c.is_write()).any(is_cause), "{from:?} is not a cause of {to:?}");
    }
    Ok(())
}

/// Checks the state of a row against the value at its key.
fn state(world: &World, key: &[u8], Row { state, objects, .. }: &Row) -> Verdict {
    let value = world.with_store(|store| {
        let row = store.row(store.key_index(key)?.modified())?;
        (!row.tombstone).then(|| row.kv.value.clone())
    });
    let object = value.iter().flatten().find_map(|value| inspect::object_json(value).ok()?);
    let field = |path| object.as_ref().and_then(|object| object.at(path));
    let count =
        |paths: &[&'static str]| paths.iter().find_map(|path| field(*path)?.as_int()).unwrap_or(0) as u64;
    let agrees = match (state, &value) {
        (State::Unknown | State::Refused(_) | State::AwaitsRetry, _) => true,
        (State::Deleted, value) => *value == Some(None),
        (_, None | Some(None)) => false,
        (State::Stored | State::Endpoints(_), _) => true,
        // It is encrypted.
        _ if object.is_none() => true,
        (State::Terminating, _) => field("metadata.deletionTimestamp").is_some(),
        (State::Ready(ready, wanted), _) => {
            count(&["status.readyReplicas", "status.numberReady"]) == *ready
                && count(&["spec.replicas", "status.desiredNumberScheduled"]) == *wanted
        }
        (State::Updated(updated, _), _) => count(&["status.updatedReplicas"]) == *updated,
        (State::Unobserved, _) => count(&["status.observedGeneration"]) < count(&["metadata.generation"]),
        (State::Phase(word, _), _) => {
            word == "NotReady" || field("status").is_some_and(|s| s.to_text().contains(word))
        }
    };
    ensure!(agrees, "{objects:?} is not {state:?}");
    Ok(())
}
