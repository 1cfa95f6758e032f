//! Route, Range and Cache: where a read goes, and what it finds there.

use crate::request_trace::server;
use crate::source::has_missed_restore;
use crate::walk::Walk;
use protocol::explanation::{CacheSummary, RangeSummary, RouteSummary};
use trace::{Attribute, Phase, RangeRead, ReadSource, Stage, find};

pub(super) fn route(walk: &Walk) -> Option<RouteSummary> {
    let span = walk.last(Phase::Route, Stage::Route)?;
    let reason = find!(span.attributes, Attribute::Route(reason) => *reason)?;
    Some(RouteSummary {
        reason,
        more_pages: span.attributes.0.contains(&Attribute::MorePages),
        key: super::request::key(walk, span),
    })
}

pub(super) fn range(walk: &Walk) -> Option<RangeSummary> {
    let span = walk.last(Phase::Range, Stage::Range)?;
    let read = find!(span.attributes, Attribute::Range(read) => RangeRead::clone(read));
    let of_txn = find!(span.attributes, Attribute::TxnResult { revision, .. } => *revision);
    // The steps of a list's earlier requests are folded into Route, where a single key can also have been read.
    let ranges = [Phase::Route, Phase::Range].into_iter().flat_map(|phase| walk.spans(phase));
    let ranges = ranges.filter_map(|span| find!(span.attributes, Attribute::Range(read) => read));
    let returned: Vec<_> =
        ranges.filter(|read| !read.range_end.is_empty()).map(|read| read.returned).collect();
    let pages = (returned.len() > 1).then(|| (returned.len(), returned.iter().sum()));
    let journal = walk.context.sim.journal().records();
    let writers = read.iter().flat_map(|read| &read.index).flat_map(|index| {
        let changes = index.revisions.iter().flat_map(|entry| journal.at(entry.revision));
        // After a restore, the journal has other writes at these revisions.
        changes.filter(|change| {
            change.subject.key == index.key && change.time <= span.end.unwrap_or(change.time)
        })
    });
    Some(RangeSummary {
        writers: writers.map(|change| (change.revision, change.writer.name.to_string())).collect(),
        pages,
        compacted: span.attributes.error() == Some(wire::rpc::errors::COMPACTED.text),
        member: span.process.to_string(),
        revision: read.as_ref().map(|read| read.read_revision).or(of_txn)?,
        read,
        row: super::store::row(span.output()),
        probe: route(walk).is_some_and(|route| route.reason.source() == ReadSource::WatchCache),
    })
}

pub(super) fn cache(walk: &Walk) -> Option<CacheSummary> {
    let mut cache = CacheSummary::default();
    for attribute in walk.spans(Phase::Cache).flat_map(|span| &span.attributes.0) {
        match attribute {
            Attribute::CacheWait { revision, required } => cache.wait = Some((*revision, *required)),
            Attribute::CacheWaited(waited) => cache.waited = Some(waited.as_nanos() as u64),
            Attribute::CacheRead { part, revision, examined, returned } => {
                (cache.read, cache.examined, cache.returned) =
                    (Some((*part, *revision)), *examined, *returned);
            }
            _ => {}
        }
    }
    let missed_restore = cache.read.is_some()
        && walk.context.world().is_some_and(|world| {
            let mut servers =
                world.apiservers().iter().filter(|own| Some(own.process().name()) == server(walk.t));
            servers.any(|server| has_missed_restore(world, server))
        });
    Some(CacheSummary { missed_restore, ..cache }).filter(|cache| *cache != CacheSummary::default())
}
