//! Words how recent the data of a read was, or why it failed.

use crate::{T, msg, num, say};
use protocol::query::watch_cache::{Cache, Read, Refusal, Rule};
use trace::ReadSource;

/// Describes the freshness of a read. Returns `None` until a get or list has been served.
pub fn freshness(t: T, cache: &Cache, read: &Read) -> Option<String> {
    if matches!(read.rule, Rule::State | Rule::Events) {
        return Some(t.s(msg::FRESH_WATCH).to_owned());
    }
    let revision = num(read.revision?);
    Some(match (read.rule, read.source?, read.etcd, read.cache_revision) {
        (_, ReadSource::WatchCache, ..) if cache.missed_restore => say!(t, msg::FRESH_RESTORED, revision),
        (Rule::Exact | Rule::Continue, ..) => say!(t, msg::FRESH_EXACT, revision),
        (Rule::AtLeast, ..) => say!(t, msg::FRESH_AT_LEAST, revision),
        // This includes the reads that a cache was not ready for, or waited for in vain.
        (_, ReadSource::Etcd, ..) => say!(t, msg::FRESH_LATEST, revision),
        (Rule::Any, ..) => say!(t, msg::FRESH_ANY, revision),
        (_, _, Some(etcd), Some(from)) if !read.waited.is_empty() => {
            say!(t, msg::FRESH_WAITED, etcd = num(etcd), stood = num(from), waited = read.waited)
        }
        (_, _, Some(etcd), _) => say!(t, msg::FRESH_THERE, etcd = num(etcd)),
        _ => say!(t, msg::FRESH_LATEST, revision),
    })
}

/// Explains why a read of this cache's resource failed.
pub fn refusal(t: T, cache: &Cache, refusal: Refusal) -> String {
    match refusal {
        Refusal::NotReached(revision) => say!(t, msg::REFUSED_NOT_REACHED, revision = num(revision)),
        Refusal::TooOld => say!(t, msg::REFUSED_410, oldest = num(cache.oldest)),
        Refusal::Compacted => t.s(msg::REFUSED_COMPACTED).into(),
        Refusal::NoQuorum => t.s(msg::REFUSED_NO_QUORUM).into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn served(rule: Rule, source: ReadSource) -> Read {
        Read { rule, source: Some(source), revision: Some(305), ..Read::default() }
    }

    #[test]
    fn a_cache_that_missed_a_restore_is_not_called_latest() {
        let cache = Cache { missed_restore: true, ..Cache::default() };
        let text = |source| freshness(T::default(), &cache, &served(Rule::Latest, source)).unwrap();
        assert!(text(ReadSource::WatchCache).ends_with("may be from before etcd's data was replaced."));
        assert_eq!(text(ReadSource::Etcd), "Latest: revision 305.");
    }

    #[test]
    fn only_a_read_that_the_cache_served_is_described_by_the_cache() {
        let text = |read: Read| freshness(T::default(), &Cache::default(), &read).unwrap();
        let waited = |source| Read {
            etcd: Some(305),
            cache_revision: Some(300),
            waited: "3s".into(),
            ..served(Rule::Latest, source)
        };
        assert_eq!(
            text(served(Rule::Any, ReadSource::WatchCache)),
            "The cache's state at revision 305, which may be stale."
        );
        assert_eq!(
            text(waited(ReadSource::WatchCache)),
            "Latest. The read waited 3s for the cache to advance from 300 to etcd's revision, 305."
        );
        assert_eq!(text(served(Rule::Any, ReadSource::Etcd)), "Latest: revision 305.");
        assert_eq!(text(waited(ReadSource::Etcd)), "Latest: revision 305.");
    }

    #[test]
    fn a_pending_read_has_no_freshness() {
        let pending = Read { revision: None, ..served(Rule::Quorum, ReadSource::Etcd) };
        assert_eq!(freshness(T::default(), &Cache::default(), &pending), None);
    }
}
