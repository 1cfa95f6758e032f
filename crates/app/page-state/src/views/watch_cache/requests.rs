//! The requests that the Watch cache view offers, and what it expects of each now.

use protocol::query::cache::Cache;

/// A list or a watch of the cache's resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SampleRequest {
    /// Its `resourceVersion`, as the table shows it.
    pub label: String,
    /// Path and query.
    pub target: String,
    /// What would happen to it.
    pub expected: Expected,
}

/// How a request would be served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    /// From the cache if it reaches etcd's current revision in time, or else from etcd.
    Latest,
    /// It needs etcd's current revision, which no quorum confirms now.
    NeedsQuorum,
    /// From the cache, at once.
    Any,
    /// From the cache, once it has reached the revision.
    AtLeast,
    /// From a snapshot in the cache, or else from etcd.
    Exact,
    /// With 504, because the revision does not exist yet.
    Future,
    /// With an ERROR event, because the revision is too old.
    TooOld,
    /// It cannot be sent: no revision is too old until the cache has been reloaded or has dropped an event.
    NoneTooOld,
    /// With 429, because the cache is not ready.
    NotReady,
}

/// Returns requests that differ only in their `resourceVersion`. `recent` is a revision that the cache has reached.
pub fn samples(cache: &Cache, recent: u64) -> [SampleRequest; 6] {
    let old = cache.oldest.saturating_sub(1);
    // A restore can bump the revision past any fixed number.
    let future = (cache.revision + 100_000).next_multiple_of(1_000_000) - 1;
    let latest = if cache.is_confirmed { Expected::Latest } else { Expected::NeedsQuorum };
    let (watch, too_old) = match old {
        0 => ("watch".to_owned(), Expected::NoneTooOld),
        _ => (format!("watch {old}"), Expected::TooOld),
    };
    [
        ("–".to_owned(), String::new(), latest),
        ("0".to_owned(), "?resourceVersion=0".to_owned(), Expected::Any),
        (recent.to_string(), format!("?resourceVersion={recent}"), Expected::AtLeast),
        (
            format!("{recent} Exact"),
            format!("?resourceVersion={recent}&resourceVersionMatch=Exact"),
            Expected::Exact,
        ),
        (future.to_string(), format!("?resourceVersion={future}"), Expected::Future),
        (watch, format!("?watch=1&resourceVersion={old}&timeoutSeconds=5"), too_old),
    ]
    .map(|(label, query, expected)| SampleRequest {
        label,
        target: format!("{}{query}", cache.path),
        expected: if cache.ready { expected } else { Expected::NotReady },
    })
}
