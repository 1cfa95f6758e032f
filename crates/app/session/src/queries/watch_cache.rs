//! Describes a watch cache, and how recent reads of its resource were served.

use apimachinery::errors::qualified;
use cluster::{ApiServerSupervisor, World};
use explain::request_trace::{self, full_target, info, outcome};
use protocol::query::cache::{
    Cache, CacheEvent, CacheRow, CacheWatcher, Change, Closed, EVENTS, Read, Refusal, Rule,
};
use protocol::query::{DataSource, Staleness};
use sim::{SpanId, Time, TraceId, TraceRecord};
use std::collections::BTreeMap;
use storage::EventType;
use storage::cacher::CacheView;
use trace::{Attribute, ReadSource, RouteReason, Stage, find};

const MAX_OBJECTS: usize = 12;
/// Of the user's reads, and of the components'. Their retries in an outage must not displace the user's.
const MAX_READS: usize = 8;

fn parameter<'a>(target: &'a str, name: &str) -> Option<&'a str> {
    let (_, query) = target.split_once('?')?;
    query.split('&').find_map(|p| p.split_once('=').filter(|(n, _)| *n == name).map(|(_, v)| v))
}

/// Returns the resourceVersion semantics of a read.
pub(super) fn rule(verb: &str, target: &str) -> Rule {
    let version = parameter(target, "resourceVersion").unwrap_or_default();
    let has = |name: &str| parameter(target, name).is_some_and(|v| !v.is_empty() && v != "0");
    match (verb, version) {
        ("get", "") => Rule::Quorum,
        ("watch", "" | "0") => Rule::State,
        ("watch", _) => Rule::Events,
        _ if has("continue") => Rule::Continue,
        (_, "") => Rule::Latest,
        (_, "0") => Rule::Any,
        _ if parameter(target, "resourceVersionMatch") == Some("Exact") => Rule::Exact,
        ("list", _) if has("limit") && !has("resourceVersionMatch") => Rule::Exact,
        _ => Rule::AtLeast,
    }
}

/// Describes a request if it is a read of `resource`.
fn read(t: &TraceRecord, group: &str, resource: &str, now: Time) -> Option<Read> {
    let info = info(t).filter(|i| i.resource == resource && i.group == group && i.subresource.is_empty())?;
    let verb = info.verb.as_str();
    if !matches!(verb, "get" | "list" | "watch") {
        return None;
    }
    let target = full_target(t);
    let mut out = Read {
        trace: t.id.0,
        client: t.client.clone(),
        verb: verb.to_owned(),
        start: t.start.0,
        rule: rule(verb, &target),
        target,
        ..Read::default()
    };
    if let Some(outcome) = outcome(t) {
        (out.code, out.error) = (outcome.code, outcome.message);
    }
    let mut read_at = None;
    for attribute in t.spans.iter().flat_map(|span| &span.attributes.0) {
        match attribute {
            Attribute::Route(reason) => {
                out.source = Some(reason.source());
                out.bypassed_cache = *reason == RouteReason::CacheNotReady;
            }
            Attribute::Served { items, resource_version, .. } => {
                (out.items, out.revision) = (items.map(|items| items as u32), *resource_version);
            }
            // A range that returns nothing only requests etcd's current revision.
            Attribute::Range(range) if range.returned > 0 => {
                read_at = Some(range.read_revision.unsigned_abs())
            }
            Attribute::CacheRead { revision, .. } => read_at = Some(*revision),
            Attribute::EtcdRevision(revision) => out.etcd = Some(*revision),
            Attribute::CacheWait { revision, .. } => out.cache_revision = Some(*revision),
            Attribute::CacheWaited(wait) => out.waited = format!("{wait:?}"),
            Attribute::WatchFailed { code, message } => {
                (out.code, out.error, out.is_error_event) = (*code, message.clone(), true);
            }
            _ => {}
        }
    }
    // A list's resourceVersion is the revision that was read, but an object's is that of its last change.
    if verb == "get" {
        out.revision = out.revision.and(read_at);
    }
    out.refusal = refusal(t, &out, now);
    Some(out)
}

/// Returns the cause of a failure, from the step that Overview marks as failed.
fn refusal(t: &TraceRecord, read: &Read, now: Time) -> Option<Refusal> {
    let steps = (read.code >= 400).then(|| explain::steps::of(t, now))?;
    let failed = t.span(SpanId(steps.passed[steps.failure?].span))?;
    match (failed.stage?, failed.attributes.error()) {
        (Stage::CacheWait, Some(_)) => {
            find!(failed.attributes, Attribute::CacheWait { required, .. } => Refusal::NotReached(*required))
        }
        (Stage::ReadIndex, _) => Some(Refusal::NoQuorum),
        (Stage::Range, Some(error)) if error == wire::rpc::errors::COMPACTED.text => Some(Refusal::Compacted),
        _ => (read.is_error_event && read.code == 410 && read.source == Some(ReadSource::WatchCache))
            .then_some(Refusal::TooOld),
    }
}

fn row(c: &CacheView) -> CacheRow {
    CacheRow {
        name: qualified(&c.group, &c.resource),
        objects: c.objects as u32,
        events: c.count as u32,
        watchers: c.watchers.len() as u32,
    }
}

/// The cache called `name` (`pods`, `deployments.apps`); `None` if the server is down or has no such cache.
pub(super) fn cache(world: &World, server: &ApiServerSupervisor, name: &str) -> Option<Cache> {
    let (resource, group) = name.split_once('.').unwrap_or((name, ""));
    let snapshot = server.with_server(|s| {
        let registry = s.registry(group, resource);
        let all: Vec<CacheRow> = s.watch_caches().iter().map(row).collect();
        (all, s.watch_cache(group, resource, EVENTS, usize::MAX), registry)
    });
    let (all, found, registry) = snapshot?;
    let (c, registry) = found.zip(registry)?;
    let (version, storage) = (&registry.info.hub.version, &registry.storage.store);
    let differing = world.with_store(|store| {
        let rows = crate::store::list(store, &storage.etcd_prefix());
        let mut stored: BTreeMap<_, _> =
            rows.iter().map(|kv| (&kv.key[..], kv.mod_revision.unsigned_abs())).collect();
        let unequal = c
            .store
            .iter()
            .filter(|(key, revision)| stored.remove(storage.etcd_key(key).as_bytes()) != Some(*revision));
        (unequal.count() + stored.len()) as u32
    });
    let event = |e: &storage::cacher::RingEventView| CacheEvent {
        change: match e.kind {
            EventType::Deleted => Change::Deleted,
            EventType::Added => Change::Added,
            _ => Change::Modified,
        },
        key: e.key.clone(),
        revision: e.revision,
        time: e.time.0,
    };
    use storage::cacher::CloseReason;
    let closed = |(why, at): (CloseReason, Time)| {
        let why = match why {
            CloseReason::Client => Closed::Client,
            CloseReason::Deadline => Closed::Deadline,
            CloseReason::Slow => Closed::Slow,
            CloseReason::Reinitialized => Closed::Reloaded,
        };
        (why, at.0)
    };
    let watcher = |w: &storage::cacher::WatcherView| CacheWatcher {
        id: w.id,
        client: w.client.clone(),
        agent: w.agent.clone(),
        key: w.key.clone(),
        selectors: [w.fields.as_str(), w.labels.as_str()]
            .into_iter()
            .filter(|s| !s.is_empty())
            .collect::<Vec<_>>()
            .join(","),
        read: if w.queue.is_empty() && w.closed.is_none() { c.resource_version.max(w.read) } else { w.read },
        queue: w.queue.clone(),
        capacity: w.capacity as u32,
        sent: w.sent,
        closed: w.closed.map(closed),
    };
    let received = |t: &&TraceRecord| request_trace::server(t) == Some(server.process().name());
    let latest = |is_user| -> Vec<Read> {
        world.sim().trace().scan(TraceId(0), |all| {
            let own = all.rev().filter(|t| t.client.is_user() == is_user).filter(received);
            own.filter_map(|t| read(t, group, resource, world.sim().now())).take(MAX_READS).collect()
        })
    };
    let reads = [latest(true), latest(false)].concat();
    let source = explain::source::of(world);
    Some(Cache {
        all,
        name: name.to_owned(),
        path: match group {
            "" => format!("/api/{version}/{resource}"),
            _ => format!("/apis/{group}/{version}/{resource}"),
        },
        ready: c.ready,
        error: c.last_error.clone(),
        objects: c.objects as u32,
        store: c.store.iter().take(MAX_OBJECTS).cloned().collect(),
        revision: c.resource_version,
        loaded: c.list_resource_version,
        oldest: c.oldest.saturating_sub(1),
        differing: differing.filter(|_| source.is_current()),
        is_confirmed: c.ready
            && matches!(source, DataSource::Current(_) | DataSource::Stale(_, Staleness::SeparateClusters)),
        missed_restore: server.missed_restore(),
        capacity: c.capacity as u32,
        start: c.start_index,
        count: c.count as u32,
        events: c.events.iter().map(event).collect(),
        watchers: c.watchers.iter().map(watcher).collect(),
        gone: c.closed_watchers.iter().map(watcher).collect(),
        reads,
        replicas: super::apiservers::cache_replicas(world, group, resource),
    })
}
