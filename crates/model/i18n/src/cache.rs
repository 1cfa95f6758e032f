//! Words the state of a watch cache, its watchers, and what a request would return.

use predict::cache_request::{CacheRequest, Prediction, Version};
use protocol::query::watch_cache::{
    Cache, CacheWatcher, Change, Closed, Delivery, Difference, Reflector, object_name,
};

use crate::{T, duration, msg, num, say};

/// Returns the reflector's state in a word or two, and as a sentence.
pub fn reflector(t: T, cache: &Cache) -> (&'static str, &'static str) {
    let (word, sentence) = match cache.reflector {
        Reflector::Watching if !cache.is_confirmed => (msg::REFLECTOR_WAITING, msg::REFLECTOR_WAITING_TEXT),
        Reflector::Watching => (msg::REFLECTOR_WATCHING, msg::REFLECTOR_WATCHING_TEXT),
        Reflector::Listing => (msg::CACHE_LOADING, msg::LINE_CACHE_LISTING),
        Reflector::Paused => (msg::PROCESS_PAUSED, msg::REFLECTOR_PAUSED_TEXT),
        Reflector::Stuck(_) => (msg::REFLECTOR_STUCK, msg::REFLECTOR_STUCK_TEXT),
        Reflector::Suspended => (msg::PROCESS_PAUSED, msg::REFLECTOR_SUSPENDED_TEXT),
    };
    (t.s(word), t.s(sentence))
}

/// Says what a watcher selects.
pub fn scope(t: T, watcher: &CacheWatcher) -> String {
    match (watcher.scope.strip_suffix('/'), &*watcher.selectors) {
        (Some(namespace), "") => say!(t, msg::CACHE_SCOPE_NAMESPACE, name = namespace),
        (None, "") if watcher.scope.is_empty() => t.s(msg::CACHE_SCOPE_ALL).into(),
        (None, selectors) if !selectors.is_empty() => selectors.into(),
        (_, selectors) => format!("{} {selectors}", watcher.scope),
    }
}

/// Like [`scope`], but puts the selectors of the scheduler and the kubelets into words.
pub fn plain_scope(t: T, watcher: &CacheWatcher) -> String {
    let terms: Vec<_> = watcher.selectors.split(',').collect();
    match (&*watcher.scope, &terms[..]) {
        ("", ["status.phase!=Failed", "status.phase!=Succeeded"]) => t.s(msg::CACHE_SCOPE_NOT_ENDED).into(),
        ("", [term])
            if let Some(name) = term.strip_prefix("spec.nodeName=").filter(|name| !name.is_empty()) =>
        {
            say!(t, msg::CACHE_SCOPE_NODE, name)
        }
        _ => scope(t, watcher),
    }
}

/// Says why and how long before `now` a watcher was closed, if it was.
pub fn closed(t: T, watcher: &CacheWatcher, now: u64) -> Option<String> {
    let (why, at) = watcher.closed?;
    let key = match why {
        Closed::Client => msg::CACHE_CLOSED_CLIENT,
        Closed::Deadline => msg::CACHE_CLOSED_DEADLINE,
        Closed::Slow => msg::CACHE_CLOSED_SLOW,
        Closed::Reloaded => msg::CACHE_CLOSED_RELOADED,
    };
    Some(say!(t, key, ago = duration(now.saturating_sub(at))))
}

/// Says what a watcher got of an event of type `change`.
pub fn delivery(t: T, delivery: Delivery, change: Change) -> String {
    t.s(match delivery {
        Delivery::Sent(sent) if sent != change => return say!(t, msg::DELIVERY_AS, name = sent.name()),
        Delivery::Sent(_) => msg::DELIVERY_SENT,
        Delivery::Waiting => msg::DELIVERY_WAITING,
        Delivery::Filtered => msg::DELIVERY_FILTERED,
        Delivery::BeforeStart => msg::DELIVERY_BEFORE_START,
        Delivery::NotWatching => msg::DELIVERY_NOT_WATCHING,
    })
    .into()
}

/// Says how the store differs from etcd.
pub fn differences(t: T, cache: &Cache) -> String {
    let total = match cache.differing {
        None => return t.s(msg::DIFFERENCE_UNKNOWN).into(),
        Some(0) => return t.s(msg::DIFFERENCE_NONE).into(),
        Some(total) => total,
    };
    let kinds = [
        (Difference::Missing, msg::DIFFERENCE_MISSING),
        (Difference::Outdated, msg::DIFFERENCE_OUTDATED),
        (Difference::Extra, msg::DIFFERENCE_EXTRA),
    ];
    let [missing, outdated, extra] = kinds.map(|(kind, text)| {
        let names: Vec<_> = cache
            .differences
            .iter()
            .filter(|(_, other)| *other == kind)
            .map(|(key, _)| object_name(key))
            .collect();
        if names.is_empty() { String::new() } else { say!(t, text, names = t.list(&names)) }
    });
    let more =
        (total as usize > cache.differences.len()).then(|| say!(t, msg::DIFFERENCE_TOTAL, n = num(total)));
    t.join(&[&missing, &outdated, &extra, &more.unwrap_or_default()])
}

/// Labels the `resourceVersion` of a request.
pub fn version(t: T, cache: &Cache, request: CacheRequest) -> String {
    match request.revision(cache) {
        None => t.s(msg::TRY_UNSET).into(),
        Some(revision) if request.version == Version::Exact => format!("{revision}, Exact"),
        Some(revision) => revision.to_string(),
    }
}

/// Says what a request would return, and why or with what consequence.
pub fn prediction(t: T, cache: &Cache, request: CacheRequest) -> (String, String) {
    let plain = |lead, rest| (t.s(lead).to_owned(), t.s(rest).to_owned());
    let cause = || reflector(t, cache).1.to_owned();
    match request.predict(cache) {
        Prediction::NoResponse => (t.s(msg::TRY_NO_RESPONSE).into(), cause()),
        Prediction::NotReady => plain(msg::TRY_NOT_READY, msg::LINE_CACHE_LISTING),
        Prediction::NeedsQuorum => plain(msg::TRY_NEEDS_QUORUM, msg::TRY_NEEDS_QUORUM_REST),
        Prediction::Unreliable if cache.missed_restore => {
            plain(msg::TRY_UNRELIABLE, msg::LINE_CACHE_RESTORED)
        }
        Prediction::Unreliable => plain(msg::TRY_UNRELIABLE, msg::LINE_STALE_SEPARATE),
        Prediction::FromStore => {
            let lead = if request.is_watch { msg::TRY_STORE_WATCH } else { msg::TRY_STORE };
            let rule = match request.revision(cache) {
                Some(0) => t.s(msg::TRY_ANY),
                Some(_) => t.s(msg::TRY_AT_LEAST),
                None => "",
            };
            (
                say!(t, lead, n = num(cache.objects), revision = cache.revision),
                t.join(&[&differences(t, cache), rule]),
            )
        }
        Prediction::Latest(n) => (
            say!(t, if request.is_watch { msg::TRY_LATEST_WATCH } else { msg::TRY_LATEST }, n = num(n)),
            t.s(msg::TRY_LATEST_REST).into(),
        ),
        Prediction::Fallback if cache.reflector == Reflector::Paused => {
            plain(msg::TRY_FALLBACK, msg::TRY_FALLBACK_REST)
        }
        Prediction::Fallback => plain(msg::TRY_FALLBACK, msg::TRY_FALLBACK_UNREADABLE),
        Prediction::Snapshot(revision) => (say!(t, msg::TRY_EXACT, revision), t.s(msg::TRY_SNAPSHOT).into()),
        Prediction::History(revision) => (say!(t, msg::TRY_EXACT, revision), t.s(msg::TRY_HISTORY).into()),
        Prediction::Compacted => plain(msg::TRY_GONE, msg::REFUSED_COMPACTED),
        Prediction::NotReached(revision) | Prediction::Behind(revision) => {
            (t.s(msg::TRY_TIMEOUT).into(), say!(t, msg::TRY_TIMEOUT_REST, revision))
        }
        Prediction::Replay(n) => (say!(t, msg::TRY_REPLAY, n = num(n)), t.s(msg::TRY_REPLAY_REST).into()),
        Prediction::TooOld => {
            let cause =
                if cache.oldest == cache.loaded { msg::TRY_TOO_OLD_LOADED } else { msg::TRY_TOO_OLD_DROPPED };
            let effect = say!(t, msg::TRY_TOO_OLD, revision = request.revision(cache).unwrap_or(0));
            (t.s(msg::TRY_GONE).into(), t.join(&[&say!(t, cause, revision = cache.oldest), &effect]))
        }
        Prediction::Silent => plain(msg::TRY_SILENT, msg::TRY_SILENT_REST),
    }
}
