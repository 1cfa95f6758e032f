//! What has happened since a command's writes. Unlike the rest of its explanation, this comes from the journal.

use super::row::Row;
use cluster::World;
use indexmap::IndexMap;
use protocol::explanation::command::{ObjectRow, RowKind};
use sim::TraceId;
use sim::journal::Effect;

/// Fills in [`ObjectRow::effects`] and [`ObjectRow::removed_at`] of the descriptions of `rows`.
pub(super) fn add(world: &World, rows: &[&Row], described: &mut [ObjectRow]) {
    let journal = world.sim().journal().records();
    let own_write = |row: &&Row| {
        journal.get(crate::fate::change_id(world.sim(), TraceId(row.drawn()?), row.outcome()?.stored_at()?)?)
    };
    let writes: Vec<_> =
        rows.iter().map(own_write).enumerate().filter_map(|(i, write)| Some((i, write?))).collect();
    // The row that each revision leads back to, and the rows whose keys await their deletion.
    let mut origins: IndexMap<_, _> = writes.iter().map(|(row, write)| (write.revision, *row)).collect();
    let marked = writes.iter().filter(|(row, _)| rows[*row].kind == RowKind::Marked);
    let mut marked: IndexMap<_, _> =
        marked.map(|(row, write)| (&write.subject.key, (*row, write.id))).collect();
    let Some(first) = writes.iter().map(|(_, write)| write.id).min() else { return };
    let mut counts = vec![0; rows.len()];
    let later = journal.changes().range(journal.changes().partition_point(|change| change.id <= first)..);
    for change in later.filter(|change| change.is_write()) {
        if change.effect == Effect::Delete
            && let Some((row, _)) = marked.get(&change.subject.key).copied().filter(|(_, id)| *id < change.id)
        {
            marked.swap_remove(&change.subject.key);
            described[row].removed_at = Some(change.revision);
        }
        let mut triggers = change.cause.triggers().iter().rev();
        if let Some(row) = triggers.find_map(|trigger| origins.get(&trigger.revision).copied()) {
            origins.insert(change.revision, row);
            counts[row] += 1;
        }
    }
    for (row, write) in writes {
        described[row].effects = Some((write.id, counts[row])).filter(|(_, count)| *count > 0);
    }
}
