//! The checks at the end of a run. The reference is a store with every revision of the committed log.

use crate::watchers::Watcher;
use crate::workload::PREFIX;
use crate::{Guarantee, Injector, Monitor, Reached, Verdict, Violation};
use bytes::Bytes;
use checker::RegisterInput;
use checker::history::{History, LinearizabilityError, RecordedOp};
use indexmap::IndexMap;
use mvcc::{KeyRange, Revision, Store};
use std::collections::BTreeMap;
use wire::mvccpb::KeyValue;

/// The revisions at which a key was given a value, or was deleted for `None`.
type Changes = IndexMap<(Bytes, Option<Bytes>), Vec<i64>>;

/// Returns the change that an operation makes if it succeeds.
fn change_of(operation: &RecordedOp) -> Option<(Bytes, Option<Bytes>)> {
    let value = match &operation.op.input {
        RegisterInput::Read => return None,
        RegisterInput::Delete => None,
        RegisterInput::Write(value) | RegisterInput::Cas { new: value, .. } => Some(value.clone()),
    };
    Some((operation.key.clone(), value))
}

/// Checks linearizability and durability.
pub(crate) fn history(monitor: &Monitor, reference: &Store, history: &History, max_steps: u64) {
    let mut changes = Changes::new();
    for (revision, row) in reference.rows_from(Revision::new(monitor.first_revision(), 0)) {
        let value = (!row.tombstone).then(|| row.kv.value.clone());
        changes.entry((row.kv.key.clone(), value)).or_default().push(revision.main);
    }
    // The changes that no acknowledged operation accounts for.
    let mut unclaimed = changes.clone();
    for (operation, recorded) in history.operations().iter().enumerate() {
        let Some(change) = change_of(recorded) else { continue };
        let (revision, revisions) = (recorded.revision, changes.get(&change).map_or(&[][..], Vec::as_slice));
        if recorded.wrote && !revisions.contains(&revision) {
            monitor.report(Violation::WriteLost { operation, revision });
        }
        match (&change.1, revisions) {
            (Some(_), &[first, second, ..]) => {
                monitor.report(Violation::AppliedTwice { operation, first, second })
            }
            (Some(_), [_]) if recorded.error.is_some() => monitor.count(Reached::FailedWriteApplied),
            _ => {}
        }
        if recorded.wrote {
            unclaimed.entry(change).or_default().retain(|other| *other != revision);
        }
    }
    // After a committed entry has changed, the log no longer shows every write that a client may have seen.
    let log_is_complete = !matches!(monitor.verdict(Guarantee::RaftSafety), Verdict::Violated(_));
    let may_have_applied = |operation: &RecordedOp| {
        let revisions = change_of(operation).and_then(|change| unclaimed.get(&change));
        // Nor does it show the values of operations that went through an API server.
        let is_direct = operation.key.starts_with(PREFIX.as_bytes());
        !log_is_complete || !is_direct || revisions.is_some_and(|revisions| !revisions.is_empty())
    };
    match history.check_linearizable(max_steps, may_have_applied) {
        Ok(()) => {}
        Err(LinearizabilityError::Impossible(operation)) => {
            monitor.report(Violation::NotLinearizable { operation })
        }
        Err(LinearizabilityError::Unknown) => monitor.report_unknown(Guarantee::Linearizability),
    }
    if let Err(error) = history.check_revisions() {
        monitor.report(Violation::Revision(error));
    }
}

/// Checks that a watcher received exactly the changes of the reference.
pub(crate) fn watcher(monitor: &Monitor, reference: &Store, watcher: &Watcher) {
    let range = KeyRange::new(&PREFIX.into(), &mvcc::prefix_end(PREFIX.as_bytes()));
    for history in watcher.histories.borrow().iter() {
        if let Err(problem) = checker::watch::check(reference, &range, history.start, &history.responses) {
            monitor.report(Violation::Watch { start: history.start, problem });
        }
    }
}

impl Injector {
    /// Checks that every member has applied the whole log and finished its compactions.
    ///
    /// # Errors
    /// [`Violation::MemberBehind`] for the first that has not.
    pub fn caught_up(&self) -> Result<(), Violation> {
        let (cluster, last_index) = (&self.cluster, self.monitor.last_index());
        let is_behind = |slot: &usize| {
            cluster.applied(*slot) != Some(last_index)
                || cluster.with_store(*slot, Store::compaction_pending) == Some(true)
        };
        match self.members().into_keys().find(is_behind) {
            Some(slot) => Err(Violation::MemberBehind { member: cluster.process(slot).name().to_owned() }),
            None => Ok(()),
        }
    }

    /// Stops the members that still run because they were removed while they could not be reached.
    pub fn stop_removed_members(&self) {
        let members = self.members();
        (0..self.cluster.len()).filter(|slot| !members.contains_key(slot)).for_each(|s| self.cluster.stop(s));
    }

    /// Reports to the monitor if the members, which have caught up, differ from each other or from the reference.
    pub fn check_replicas(&self, reference: &Store) {
        if let Err(mismatch) = checker::replicas::compare(&self.cluster) {
            self.monitor.report(Violation::Hash(mismatch));
        }
        let expected = latest(reference);
        for slot in self.members().into_keys() {
            if self.cluster.with_store(slot, latest).is_some_and(|actual| actual != expected) {
                let member = self.cluster.process(slot).name().to_owned();
                self.monitor.report(Violation::StoreDiffers { member });
            }
        }
    }
}

/// Returns the current version of each key.
pub fn current_keys(store: &Store) -> BTreeMap<Bytes, KeyValue> {
    let mut keys = BTreeMap::new();
    for (_, row) in store.rows_from(Revision::new(0, 0)) {
        if row.tombstone {
            keys.remove(&row.kv.key);
        } else {
            keys.insert(row.kv.key.clone(), (*row.kv).clone());
        }
    }
    keys
}

/// Returns a store's revision, its current keys, and the IDs of its leases.
fn latest(store: &Store) -> (i64, BTreeMap<Bytes, KeyValue>, Vec<i64>) {
    let mut leases: Vec<i64> = store.lessor().leases().iter().map(|lease| lease.id()).collect();
    leases.sort_unstable();
    (store.revision(), current_keys(store), leases)
}
