//! What has happened since a command's writes. Unlike the rest of its explanation, this comes from the journal.

use super::row::Row;
use cluster::World;
use indexmap::IndexMap;
use protocol::explanation::command::RowKind;
use protocol::explanation::{Change, Outcome};
use sim::TraceId;
use sim::journal::Effect;

/// Fills in [`Row::since`]. An object that was marked for deletion counts as deleted once its key is.
pub(super) fn add(world: &World, rows: &mut [Row]) {
    let mut writers = IndexMap::new();
    for (i, row) in rows.iter().enumerate() {
        writers.extend(row.requests().iter().filter(|sent| sent.is_write).map(|sent| (sent.trace, i)));
    }
    let start = |trace: &u64| world.sim().trace().inspect(TraceId(*trace), |t| t.start);
    let Some(start) = writers.keys().filter_map(start).min() else { return };
    let journal = world.sim().journal().records();
    let later = journal.changes().range(journal.changes().partition_point(|change| change.time < start)..);
    // The row that each revision leads back to, and the row that has deleted or marked each key.
    let (mut origins, mut leaving) = (IndexMap::new(), IndexMap::<_, usize>::new());
    let (mut main_writes, mut others) = (vec![None; rows.len()], vec![0; rows.len()]);
    for change in later.filter(|change| change.is_write()) {
        match (&change.effect, leaving.get(&change.subject.key).copied()) {
            (Effect::Delete, Some(row)) if rows[row].kind == RowKind::Marked => {
                (rows[row].kind, rows[row].since.removed_at) = (RowKind::Deleted, Some(change.revision));
            }
            (Effect::Put { version: 1, .. }, Some(row)) => {
                rows[row].since.recreated_at = Some(change.revision);
                leaving.swap_remove(&change.subject.key);
            }
            _ => {}
        }
        let own = change.ctx().and_then(|ctx| writers.get(&ctx.trace.0));
        let mut triggers = change.cause.triggers().iter().rev();
        let Some(&row) = own.or_else(|| triggers.find_map(|trigger| origins.get(&trigger.revision))) else {
            continue;
        };
        origins.insert(change.revision, row);
        if own.is_none() || rows[row].main().and_then(|main| main.stored_at()) != Some(change.revision) {
            others[row] += 1;
            let is_new = !rows[row].names(change.revision)
                && rows[row].since.other_revisions.last() != Some(&change.revision);
            if own.is_some() && is_new {
                rows[row].since.other_revisions.push(change.revision);
                main_writes[row].get_or_insert(change.id);
            }
            continue;
        }
        main_writes[row] = Some(change.id);
        // The deletion of a collection or a range is not about one name.
        if let Some(Outcome::Stored { change: Change::Deleted | Change::Terminating { .. }, .. }) =
            rows[row].outcome()
        {
            leaving.insert(&change.subject.key, row);
        }
    }
    for ((row, write), count) in rows.iter_mut().zip(main_writes).zip(others) {
        row.since.effects = write.zip(Some(count).filter(|count| *count > 0));
    }
}
