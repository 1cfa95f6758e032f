//! The checks at the end of a run. `changes` are those of the committed log.

use crate::findings::Findings;
use crate::model::SecretModel;
use crate::secret::{Change, ChangeKind};
use crate::servers::Servers;
use crate::watchers::{Event, WatchHistory};
use crate::{Data, Guarantee, Operation, Outcome, Reached, Request, Verdict, Violation, stored};
use checker::linearizability;
use etcd_soak::Guarantee::{Linearizability, RaftSafety};
use etcd_soak::Violation::WriteLost;
use std::collections::{BTreeMap, BTreeSet};

/// Checks that every acknowledged write is in the log. The response to a deletion has no revision, so those are
/// counted.
pub(crate) fn durability(history: &[Operation], changes: &[Change]) -> Result<(), Violation> {
    let mut deletions: BTreeMap<&str, usize> = BTreeMap::new();
    for (operation, Operation { name, request, outcome, .. }) in history.iter().enumerate() {
        let mut own = changes.iter().filter(|change| change.name == *name);
        match outcome {
            Outcome::Secret(secret) if *request != Request::Get && !own.any(|c| c.secret == *secret) => {
                return Err(WriteLost { operation, revision: secret.revision }.into());
            }
            Outcome::Deleted => {
                let count = deletions.entry(name).or_default();
                *count += 1;
                if *count > own.filter(|change| change.kind == ChangeKind::Deleted).count() {
                    return Err(Violation::DeletionLost { operation });
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Checks that every list has the Secrets that were stored at its resourceVersion.
pub(crate) fn lists(history: &[Operation], changes: &[Change]) -> Result<(), Violation> {
    let differs = |operation: &Operation| match &operation.outcome {
        Outcome::List(revision, secrets) => *secrets != stored::secrets_at(changes, *revision),
        _ => false,
    };
    history.iter().position(differs).map_or(Ok(()), |operation| Err(Violation::ListDiffers { operation }))
}

/// Searches for an order of the operations on each Secret. A consistent list is a get of each.
pub(crate) fn linearizability(
    findings: &Findings,
    history: &[Operation],
    changes: &[Change],
    max_steps: u64,
) {
    // After a committed entry has changed, the log no longer shows every write that a client may have seen.
    let log_is_complete = !matches!(findings.verdict(Guarantee::Storage(RaftSafety)), Verdict::Violated(_));
    let names: BTreeSet<&String> =
        history.iter().map(|op| &op.name).filter(|name| !name.is_empty()).collect();
    for name in names {
        let own: Vec<&Change> = changes.iter().filter(|change| change.name == *name).collect();
        let is_acknowledged = |op: &&Operation| op.name == *name && op.outcome == Outcome::Deleted;
        let deletions = own.iter().filter(|change| change.kind == ChangeKind::Deleted).count();
        let has_unclaimed_deletion = deletions > history.iter().filter(is_acknowledged).count();
        let was_stored = |data: &Data| {
            own.iter()
                .any(|change| data.iter().all(|(key, value)| change.secret.data.get(key) == Some(value)))
        };
        // Leaving out the failed writes that the log does not have keeps the search small.
        let may_have_applied = |request: &Request| match request {
            Request::Get | Request::List(_) | Request::ListCached => false,
            _ if !log_is_complete => true,
            Request::Create(data) | Request::Patch(data) => {
                let applied = was_stored(data);
                if applied {
                    findings.count(Reached::Etcd(etcd_soak::Reached::FailedWriteApplied));
                }
                applied
            }
            Request::Update(secret) => was_stored(&secret.data),
            Request::Delete(_) => has_unclaimed_deletion,
        };
        let project = |(index, op): (usize, &Operation)| {
            let (input, output) = match (&op.request, &op.outcome) {
                (Request::List(_), Outcome::List(_, secrets)) => (
                    Request::Get,
                    Some(secrets.get(name).cloned().map_or(Outcome::NotFound, Outcome::Secret)),
                ),
                _ if op.name != *name => return None,
                (request, Outcome::Failed(_)) => (may_have_applied(request).then(|| request.clone())?, None),
                (request, outcome) => (request.clone(), Some(outcome.clone())),
            };
            let (call, ret) = (op.start, op.end.unwrap_or(u64::MAX));
            Some((index, checker::Operation { client: 0, input, call, output, ret }))
        };
        let (indexes, operations): (Vec<_>, Vec<_>) = history.iter().enumerate().filter_map(project).unzip();
        match linearizability::check(&SecretModel, &operations, max_steps) {
            checker::Verdict::Linearizable(_) => {}
            checker::Verdict::Violation { stuck, .. } => {
                findings.report(Violation::NotLinearizable { name: name.clone(), operation: indexes[stuck] })
            }
            checker::Verdict::Unknown(_) => findings.report_unknown(Guarantee::Storage(Linearizability)),
        }
    }
}

/// Checks that a watcher received the changes after its list, in order, and no bookmark before a change that it covers.
pub(crate) fn watch(
    WatchHistory { start, events }: &WatchHistory,
    changes: &[Change],
) -> Result<(), Violation> {
    let start = *start;
    let mut expected = changes.iter().filter(|change| change.secret.revision > start).peekable();
    for event in events {
        let revision = match event {
            Event::Change(change) if expected.next_if_eq(&change).is_some() => continue,
            Event::Change(change) => change.secret.revision,
            Event::Bookmark(revision) => revision + 1,
        };
        if let Some(missed) = expected.peek().filter(|next| next.secret.revision < revision) {
            return Err(Violation::EventMissed { start, revision: missed.secret.revision });
        } else if matches!(event, Event::Change(_)) {
            return Err(Violation::EventUnexpected { start, revision });
        }
    }
    Ok(())
}

/// Checks that every watch cache of every server has the keys of `store`, each at its `mod_revision`.
pub(crate) fn caches(servers: &Servers, store: &mvcc::Store) -> Result<(), Violation> {
    let stored: BTreeMap<String, u64> = etcd_soak::current_keys(store)
        .iter()
        .map(|(key, kv)| (String::from_utf8_lossy(key).into_owned(), kv.mod_revision.unsigned_abs()))
        .collect();
    for server in servers.all() {
        for registry in servers.get(server).registries() {
            let Some(cacher) = &registry.storage.cacher else { continue };
            let (cache, prefix) = (cacher.view(0, usize::MAX), registry.storage.store.etcd_prefix());
            let cached =
                cache.store.iter().map(|(key, revision)| (registry.storage.store.etcd_key(key), *revision));
            let expected = stored.range(prefix.clone()..).take_while(|(key, _)| key.starts_with(&prefix));
            if !cache.ready || !cached.eq(expected.map(|(key, revision)| (key.clone(), *revision))) {
                return Err(Violation::CacheDiffers { server, resource: registry.qualified() });
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Secret;

    fn change(revision: i64) -> Change {
        let secret = Secret { revision, data: Data::new() };
        Change { kind: ChangeKind::Modified, name: "s".to_owned(), secret }
    }

    fn operation(request: Request, outcome: Outcome) -> [Operation; 1] {
        let name = "s".to_owned();
        [Operation { client: String::new(), server: 0, name, request, outcome, start: 0, end: Some(1) }]
    }

    #[test]
    fn a_watch_gets_every_change_once() {
        let check = |events| watch(&WatchHistory { start: 2, events }, &[2, 4, 6].map(change));
        let event = |revision| Event::Change(change(revision));
        assert_eq!(check(vec![event(4), Event::Bookmark(5), event(6), Event::Bookmark(9)]), Ok(()));
        let missed = Err(Violation::EventMissed { start: 2, revision: 4 });
        assert_eq!(check(vec![event(6)]), missed);
        assert_eq!(check(vec![Event::Bookmark(4), event(4)]), missed);
        assert_eq!(
            check(vec![event(4), event(4)]),
            Err(Violation::EventUnexpected { start: 2, revision: 4 })
        );
    }

    #[test]
    fn a_list_is_a_snapshot_at_its_resource_version() {
        let list = |revision| {
            let secrets = BTreeMap::from([("s".to_owned(), change(2).secret)]);
            lists(&operation(Request::ListCached, Outcome::List(revision, secrets)), &[2, 4].map(change))
        };
        assert_eq!((list(3), list(4)), (Ok(()), Err(Violation::ListDiffers { operation: 0 })));
    }

    #[test]
    fn an_acknowledged_write_must_be_in_the_log() {
        let check = |request, outcome| durability(&operation(request, outcome), &[change(2)]);
        let patch = |revision| check(Request::Patch(Data::new()), Outcome::Secret(change(revision).secret));
        assert_eq!((patch(2), patch(3)), (Ok(()), Err(WriteLost { operation: 0, revision: 3 }.into())));
        assert_eq!(
            check(Request::Delete(None), Outcome::Deleted),
            Err(Violation::DeletionLost { operation: 0 })
        );
    }
}
