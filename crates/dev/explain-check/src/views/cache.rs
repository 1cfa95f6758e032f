//! A cache is said to match etcd only if it does, and a read's failure is explained by its own cause.

use super::{Evidence, Screens, check_headline};
use crate::verdict::Verdict;
use i18n::headline;
use protocol::explanation::{Outcome, Source};
use protocol::query::watch_cache::{Cache, Delivery, Refusal};
use trace::ReadSource;

pub fn check(evidence: &Evidence, screens: &Screens, cache: &Cache) -> Verdict {
    let (source, prefix) = (&screens.cluster.source, format!("/registry/{}/", cache.name));
    let stored = evidence.live.keys().filter(|key| key.starts_with(prefix.as_bytes())).count();
    let is_stored = |(key, revision): &(String, u64)| {
        evidence
            .live
            .get(format!("/registry{key}").as_bytes())
            .is_some_and(|row| row.kv.mod_revision.unsigned_abs() == *revision)
    };
    let looks_equal = stored == cache.objects as usize && cache.store.iter().all(is_stored);
    let is_true = match cache.differing {
        None => !source.is_current(),
        Some(0) => looks_equal,
        Some(_) => !looks_equal || cache.store.len() < stored,
    };
    ensure!(
        is_true,
        "{:?} of {} {} are said to differ from the {stored} in etcd",
        cache.differing,
        cache.objects,
        cache.name
    );
    if let Some((path, _)) = screens.requests.first()
        && !path.request.write
        && path.request.server.as_deref() == Some("kube-apiserver")
        && path.request.target.split('?').next().is_some_and(|path| path.ends_with(&cache.name))
        && path.explanation.outcome.is_failure()
        && let Some(t) = evidence.world.sim().trace().get(sim::TraceId(path.request.trace))
        && t.spans_of(trace::Stage::Route).next().is_some()
    {
        ensure!(
            cache.reads.first().is_some_and(|read| read.trace == t.id.0),
            "the user's failed read is not shown"
        );
    }
    for watcher in &cache.watchers {
        let ticks =
            watcher.deliveries.iter().filter(|delivery| matches!(delivery, Delivery::Sent(_))).count();
        ensure!(
            watcher.deliveries.len() == cache.events.len() && ticks as u64 <= watcher.sent,
            "{watcher:?} has {ticks} ticks"
        );
    }
    for event in cache.etcd.iter().flat_map(|etcd| &etcd.pending) {
        let row = evidence.row(format!("/registry{}", event.key).as_bytes(), event.revision as i64);
        ensure!(
            row.is_some() && !cache.store.contains(&(event.key.clone(), event.revision)),
            "{event:?} is not only in etcd"
        );
    }
    for read in &cache.reads {
        let by_message = match read.refusal {
            Some(Refusal::NotReached(revision)) => {
                read.error.contains(&format!("Too large resource version: {revision},"))
            }
            Some(Refusal::TooOld | Refusal::Compacted) => read.code == 410,
            Some(Refusal::NoQuorum) => read.code >= 500 && !read.error.contains("Too large"),
            None => true,
        };
        ensure!(by_message, "{:?} does not explain {} {}", read.refusal, read.code, read.error);
        let path = screens.requests.iter().find(|(path, _)| path.request.trace == read.trace);
        if let Some(Outcome::Read { source, revision, .. }) = path.map(|(path, _)| &path.explanation.outcome)
        {
            let served =
                if *source == Source::WatchCache { ReadSource::WatchCache } else { ReadSource::Etcd };
            ensure!(
                (read.source, read.revision) == (Some(served), Some(revision.unsigned_abs())),
                "{read:?}, but Overview says {source:?} at {revision}"
            );
        }
    }
    check_headline(Some(source), |t| Some(headline::cache(t, source, cache)))
}
