//! The keys are those of the named member, and the latest include every acknowledged write.

use super::{Evidence, Screens, answer};
use crate::Verdict;
use cluster::Slot;
use explain::request_trace::outcome;
use i18n::view_answer;
use protocol::query::Missing;

pub fn check(evidence: &Evidence, screens: &Screens) -> Verdict {
    let source = &screens.cluster.source;
    let is_any_running = evidence.world.slots().iter().any(|slot| slot.status().is_some());
    let (Some(slot), Ok(keys)) = (&evidence.source, &screens.keys) else {
        ensure!(!is_any_running, "no keys, although a member is running");
        ensure!(
            screens.keys == Err(Missing::Unavailable),
            "no member is running, but there is a list of keys"
        );
        return answer(Some(source), |t| view_answer::doubt(t, source));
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
    if source.is_current() && !evidence.history.is_forked {
        latest(evidence, slot, keys.compacted as i64)?;
    }
    answer(Some(source), |t| Some(view_answer::keys(t, Some(source), keys, false)))
}

fn latest(evidence: &Evidence, slot: &Slot, compacted: i64) -> Verdict {
    let writes =
        evidence.history.writes.iter().filter(|w| w.cluster_id == slot.ids().0 && w.revision > compacted);
    for write in writes {
        let Some(cause) = write.cause.filter(|cause| Some(cause.trace) > evidence.expendable) else {
            continue;
        };
        let (kv, revision) = (&write.rows[0].kv, write.revision);
        if evidence.row(&kv.key, revision).is_none_or(|row| row.kv != *kv) {
            let status = evidence.world.sim().trace().inspect(cause.trace, outcome).flatten();
            ensure!(
                status.is_none_or(|status| status.failed),
                "{} is called the latest, but lacks the acknowledged write of {:?} at {revision}",
                slot.name(),
                kv.key
            );
        }
    }
    Ok(())
}
