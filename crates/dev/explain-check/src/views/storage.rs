//! The file is that of the selected member, with the sizes that the member reports and the keys in its rows.

use super::{Evidence, Screens, check_headline};
use crate::verdict::Verdict;
use i18n::headline;
use protocol::query::Missing;

pub fn check(evidence: &Evidence, screens: &Screens) -> Verdict {
    let (position, result) = &screens.database;
    let Some(member) = screens.cluster.members.get(*position) else { return Ok(()) };
    let running = super::slot(evidence.world, &member.name).and_then(|slot| Some((slot.status()?, slot)));
    let (database, (status, slot)) = match (result, running) {
        (Ok(database), Some(running)) => (database, running),
        (Err(Missing::Unavailable), None) => {
            return check_headline(None, |t| Some(headline::storage_unavailable(t, &screens.cluster.source)));
        }
        _ => return Err(format!("the file of {} is {:?}", member.name, result.as_ref().map(drop))),
    };
    ensure!(
        database.owner.as_ref().is_some_and(|owner| owner.name == member.name),
        "{} is selected, but the file is of {:?}",
        member.name,
        database.owner
    );
    let sizes = (database.file.size, database.file.size_in_use);
    ensure!(sizes == status.db_size, "sizes {sizes:?}, but {} reports {:?}", member.name, status.db_size);
    // The file is behind the store until the next backend commit.
    if database.revision >= status.compact_revision {
        let keys = super::scan(&slot, database.revision).len();
        ensure!(database.keys as usize == keys, "{} keys, but {} has {keys}", database.keys, member.name);
    }
    let source = predict::network::source_of(&screens.cluster, member);
    let applied = evidence
        .source
        .as_ref()
        .and_then(|newest| newest.status())
        .filter(|newest| newest.revision > status.revision)
        .map(|newest| newest.applied);
    ensure!(
        !source.is_current() || applied <= Some(status.last_index),
        "{} lacks entries, without a warning",
        member.name
    );
    let line = headline::storage(i18n::T::default(), Some(&source), database);
    let counted_at = i18n::num(database.revision.unsigned_abs());
    ensure!(
        !source.is_current() || line.source.ends_with(&counted_at),
        "{line:?} was counted at {counted_at}"
    );
    check_headline(Some(&source), |t| Some(headline::storage(t, Some(&source), database)))
}
