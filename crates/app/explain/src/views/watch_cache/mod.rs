//! Describes a watch cache: its objects, its events, and who was sent which.

mod lag;
mod reads;

use apimachinery::errors::qualified;
use cluster::{ApiServerSupervisor, World};
use protocol::query::watch_cache::{
    Cache, CacheEvent, CacheRow, CacheWatcher, CachedWrite, Change, Closed, Delivery, WATCHERS,
};
use protocol::query::{CacheQuery, DataSource, Staleness};
use storage::EventType;
use storage::cacher::{self, CacheView, Cacher, CloseReason, RingEventView, WatcherView};
use trace::Client;

const MAX_OBJECTS: usize = 60;
const MAX_DIFFERENCES: usize = 3;

fn row(c: &CacheView) -> CacheRow {
    CacheRow { name: qualified(&c.group, &c.resource), objects: c.objects as u32 }
}

fn change(kind: EventType) -> Change {
    match kind {
        EventType::Deleted => Change::Deleted,
        EventType::Added => Change::Added,
        _ => Change::Modified,
    }
}

/// Returns what a watcher got of the `shown` events, which the `later` ones follow.
fn deliveries(
    cacher: &Cacher,
    watcher: u64,
    shown: &[RingEventView],
    later: &[RingEventView],
) -> Vec<Delivery> {
    let Some((first, last)) = shown.first().zip(shown.last()) else { return Vec::new() };
    let all = cacher.deliveries(watcher, first.revision..=last.revision);
    // The window can start and end within a transaction.
    let end =
        all.len().saturating_sub(later.iter().take_while(|event| event.revision == last.revision).count());
    let convert = |delivery: &cacher::Delivery| match delivery {
        cacher::Delivery::Sent(kind) => Delivery::Sent(change(*kind)),
        cacher::Delivery::Waiting => Delivery::Waiting,
        cacher::Delivery::Filtered => Delivery::Filtered,
        cacher::Delivery::BeforeStart => Delivery::BeforeStart,
        cacher::Delivery::NotWatching => Delivery::NotWatching,
    };
    all[end.saturating_sub(shown.len())..end].iter().map(convert).collect()
}

/// `prefix` is what the keys of the cache start with.
fn watcher(w: &WatcherView, prefix: &str, deliveries: Vec<Delivery>) -> CacheWatcher {
    let reason = |why| match why {
        CloseReason::Client => Closed::Client,
        CloseReason::Deadline => Closed::Deadline,
        CloseReason::Slow => Closed::Slow,
        CloseReason::Reinitialized => Closed::Reloaded,
    };
    CacheWatcher {
        id: w.id,
        client: w.client.clone(),
        agent: w.agent.clone(),
        scope: w.key.strip_prefix(prefix).unwrap_or_default().to_owned(),
        selectors: format!("{},{}", w.fields, w.labels).trim_matches(',').to_owned(),
        start: w.start,
        deliveries,
        queued: w.queue.len() as u32,
        capacity: w.capacity as u32,
        sent: w.sent,
        closed: w.closed.map(|(why, at)| (reason(why), at.0)),
    }
}

/// Returns the server's error for a resource that it does not serve, such as one whose definition was deleted.
pub fn unserved(server: &ApiServerSupervisor, name: &str) -> Option<&'static str> {
    let (resource, group) = name.split_once('.').unwrap_or((name, ""));
    let registry = server.with_server(|s| s.registry(group, resource))?;
    let is_served = registry.is_some_and(|registry| registry.served_version().is_some());
    (!is_served).then_some("the server could not find the requested resource")
}

/// Returns `None` if the server is down or has no such cache.
pub fn cache(
    world: &World,
    server: &ApiServerSupervisor,
    CacheQuery { name, window }: &CacheQuery,
) -> Option<Cache> {
    let (resource, group) = name.split_once('.').unwrap_or((name, ""));
    let (all, registry, has_watch_list) = server.with_server(|s| {
        Some((s.watch_caches(), s.registry(group, resource)?, s.flags().feature_gates.watch_list))
    })??;
    let (cacher, storage, version) =
        (registry.storage.cacher.as_ref()?, &registry.storage.store, registry.served_version()?);

    let ring = all.iter().find(|c| (&*c.group, &*c.resource) == (group, resource))?;
    let count_from = |revision: u64| cacher.count_after(revision.saturating_sub(1));
    let write = window.write.filter(|revision| count_from(*revision) > cacher.count_after(*revision));
    let later = match window.end {
        Some(end) => (ring.start_index + ring.count).saturating_sub(end),
        None => write.map_or(0, count_from).saturating_sub(window.events.into()),
    };
    let later = later.min(ring.count.saturating_sub(window.events.into())) as usize;
    let c = cacher.view(later + usize::from(window.events), usize::MAX);
    let (shown, later) = c.events.split_at(c.events.len() - later);

    let mut watchers: Vec<_> = c.watchers.iter().chain(&c.closed_watchers).collect();
    // The user's come first, but for those that have ended without an event.
    watchers.sort_by_cached_key(|w| {
        (
            w.closed.is_some() && w.sent == 0,
            !Client::from_process(&w.client).is_user(),
            w.closed.is_some(),
            w.client.clone(),
        )
    });
    let total = watchers.len() as u32;
    let write = write.map(|revision| {
        let is_sent = |delivery: &cacher::Delivery| matches!(delivery, cacher::Delivery::Sent(_));
        let notified =
            watchers.iter().filter(|w| cacher.deliveries(w.id, revision..=revision).iter().any(is_sent));
        CachedWrite { notified: notified.count() as u32, watchers: total }
    });
    let first = window.first_watcher.min(total.saturating_sub(1) / WATCHERS * WATCHERS);
    let watchers = watchers.iter().skip(first as usize).take(WATCHERS as usize);

    let (prefix, root) = (&storage.etcd_prefix(), storage.path_prefix.len());
    let compared = world.with_store(|store| {
        let comparison = lag::Comparison { cache: &c, store, prefix, root };
        (comparison.result(), comparison.next_error(server, &storage.codec))
    });
    let (compared, error) = compared.unzip();
    let (etcd, differences) = compared.unzip();
    let source = crate::source::of(world);
    let differences = differences.filter(|_| source.is_current());
    let event = |e: &RingEventView| CacheEvent {
        change: change(e.kind),
        key: e.key.clone(),
        revision: e.revision,
        time: e.time.0,
    };
    Some(Cache {
        all: all.iter().map(row).collect(),
        name: name.clone(),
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
        differing: differences.as_ref().map(|all| all.len() as u32),
        differences: differences.into_iter().flatten().take(MAX_DIFFERENCES).collect(),
        reflector: lag::reflector(world, server, &c, error.flatten()),
        etcd,
        oldest_snapshot: cacher.oldest_snapshot(),
        has_watch_list,
        is_confirmed: c.ready
            && server.with_server(is_connected) == Some(true)
            && matches!(source, DataSource::Current(_) | DataSource::Stale(_, Staleness::SeparateClusters)),
        missed_restore: crate::source::has_missed_restore(world, server),
        capacity: c.capacity as u32,
        start: c.start_index,
        count: c.count as u32,
        events: shown.iter().map(event).collect(),
        hidden_events: [c.count as u32 - c.events.len() as u32, later.len() as u32],
        watchers: watchers
            .map(|w| watcher(w, &prefix[root..], deliveries(cacher, w.id, shown, later)))
            .collect(),
        hidden_watchers: [first, total.saturating_sub(first + WATCHERS)],
        watching: c.watchers.len() as u32,
        write,
        reads: reads::recent(world, server, group, resource),
        replicas: crate::views::cluster::cache_replicas(world, group, resource),
    })
}

/// Reports whether a server has a connection to etcd. After an outage, it first waits for the end of its back-off.
fn is_connected(server: &apiserver::ApiServer) -> bool {
    server.etcd_connections().iter().any(|connection| matches!(connection, etcd_client::Connection::Open(_)))
}
