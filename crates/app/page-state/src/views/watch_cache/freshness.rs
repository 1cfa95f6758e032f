//! How recent the data of a read was.

use i18n::{T, num};
use protocol::query::cache::{Read, Rule};
use trace::ReadSource;

/// Describes the freshness of a read. Returns `None` until a get or list has been served.
pub fn describe(t: T, read: &Read) -> Option<String> {
    if matches!(read.rule, Rule::State | Rule::Events) {
        return Some(t.s("fresh.watch").to_owned());
    }
    let revision = [("revision", num(read.revision?))];
    Some(match (read.rule, read.source?, read.etcd, read.cache_revision) {
        (Rule::Exact | Rule::Continue, ..) => t.f("fresh.exact", &revision),
        (Rule::AtLeast, ..) => t.f("fresh.at-least", &revision),
        // This includes the reads that a cache was not ready for, or waited for in vain.
        (_, ReadSource::Etcd, ..) => t.f("fresh.latest", &revision),
        (Rule::Any, ..) => t.f("fresh.any", &revision),
        (_, _, Some(etcd), Some(from)) if !read.waited.is_empty() => {
            t.f("fresh.waited", &[("etcd", num(etcd)), ("stood", num(from)), ("waited", read.waited.clone())])
        }
        (_, _, Some(etcd), _) => t.f("fresh.there", &[("etcd", num(etcd))]),
        _ => t.f("fresh.latest", &revision),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn served(rule: Rule, source: ReadSource) -> Read {
        Read { rule, source: Some(source), revision: Some(305), ..Read::default() }
    }

    #[test]
    fn only_a_read_that_the_cache_served_is_described_by_the_cache() {
        let text = |read: Read| describe(T::default(), &read).unwrap();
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
        assert_eq!(describe(T::default(), &pending), None);
    }
}
