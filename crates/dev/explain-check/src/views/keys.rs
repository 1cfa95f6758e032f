//! The keys are those of the named member, and the latest include every acknowledged write.

use super::{Evidence, Screens, check_headline};
use crate::verdict::Verdict;
use cluster::Slot;
use explain::request_trace::outcome;
use i18n::headline;
use protocol::query::Missing;
use sim::history::{Position, Relation};

pub fn check(evidence: &Evidence, screens: &Screens) -> Verdict {
    let source = &screens.cluster.source;
    let is_any_running = evidence.world.slots().iter().any(|slot| slot.status().is_some());
    let (Some(slot), Ok(keys)) = (&evidence.source, &screens.keys) else {
        ensure!(!is_any_running, "no keys, although a member is running");
        ensure!(
            screens.keys == Err(Missing::Unavailable),
            "no member is running, but there is a list of keys"
        );
        return check_headline(Some(source), |t| headline::doubt(t, source));
    };
    let revision = slot.status().map(|status| status.revision.unsigned_abs());
    ensure!(
        Some(keys.revision) == revision,
        "revision {}, but {} is at {revision:?}",
        keys.revision,
        slot.name()
    );
    ensure!(
        keys.keys as usize == evidence.live.len(),
        "{} keys, but {} are stored",
        keys.keys,
        evidence.live.len()
    );
    for (shown, (key, row)) in keys.rows.iter().zip(&evidence.live) {
        let stored = (&key[..], row.kv.mod_revision, row.kv.value.len());
        ensure!(
            (&shown.key[..], shown.mod_revision, shown.size as usize) == stored,
            "the row of {key:?} differs"
        );
    }
    writes(evidence, slot, keys.compacted as i64, source.is_current())?;
    check_headline(Some(source), |t| Some(headline::keys(t, Some(source), keys, false)))
}

/// Compares the rows with what the store's history is said to include. The latest must have every acknowledged write,
/// unless a restore has taken it to another history.
fn writes(evidence: &Evidence, slot: &Slot, compacted: i64, is_latest: bool) -> Verdict {
    let (histories, store) = (evidence.world.sim().histories(), slot.position());
    for write in evidence.history.writes.iter().filter(|write| write.revision > compacted) {
        let (kv, revision) = (&write.rows[0].kv, write.revision);
        if evidence.row(&kv.key, revision).is_some_and(|row| row.kv == *kv) {
            continue;
        }
        let name = slot.name();
        ensure!(
            !histories.includes(store, write.history, revision),
            "{name} lacks {:?} at {revision}",
            kv.key
        );
        let status =
            write.cause.and_then(|cause| evidence.world.sim().trace().inspect(cause.trace, outcome)?);
        let seen = Position { history: write.history, index: u64::MAX, revision };
        let is_elsewhere = evidence.was_restored && histories.relation(store, seen) == Relation::Diverged;
        ensure!(
            !is_latest || is_elsewhere || status.is_none_or(|status| status.failed),
            "{name} is called the latest, but lacks the acknowledged write of {:?} at {revision}",
            kv.key
        );
    }
    Ok(())
}
