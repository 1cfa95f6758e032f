//! The faults and elections during a request, and a check that they lost no acknowledged write.

use crate::request_trace::{outcome, written};
use cluster::World;
use mvcc::{Revision, Store};
use sim::TraceRecord;
use trace::ClusterEvent;
use trace::ClusterEventKind::{BecameCandidate, BecameLeader};

/// Events are included for this many nanoseconds after a request ends, which is enough to elect a new leader.
const GRACE_PERIOD: u64 = 10_000_000_000;
const MAX_EVENTS: usize = 24;

/// Returns the cluster events during and shortly after a request, oldest first.
pub(super) fn during(world: &World, t: &TraceRecord) -> Vec<ClusterEvent> {
    let end = t.end().map_or(u64::MAX, |end| end.0.saturating_add(GRACE_PERIOD));
    let mut events = world.sim().trace().cluster_events(|event| (t.start.0..=end).contains(&event.time));
    // A standalone etcd started from a terminal holds elections too.
    let slots = world.slots();
    let is_member = |name: &str| slots.iter().any(|slot| slot.name() == name);
    events.retain(|e| !matches!(e.kind, BecameCandidate(_) | BecameLeader(_)) || is_member(&e.process));
    events.truncate(MAX_EVENTS);
    events
}

/// Counts the acknowledged writes since the last compaction, and how many of them the most up-to-date member has.
pub(super) fn count_writes(world: &World) -> (u32, u32) {
    let count = |store: &Store| {
        let (mut acknowledged, mut retained) = (0, 0);
        world.sim().trace().for_each(|t| {
            if t.modifies.is_write()
                && let Some((key, main)) = written(t)
                && main > store.compact_revision()
                && outcome(t).is_some_and(|outcome| outcome.code < 300)
            {
                let row = store.row(Revision { main, sub: 0 });
                acknowledged += 1;
                retained += u32::from(row.is_some_and(|row| row.kv.key == key.as_bytes()));
            }
        });
        (acknowledged, retained)
    };
    // A write that a stale copy lacks has not been lost.
    world.with_store(count).filter(|_| crate::source::of(world).is_current()).unwrap_or_default()
}
