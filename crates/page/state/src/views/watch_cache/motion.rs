//! The way of a new event: from etcd into the ring buffer, and on to its watchers.

use protocol::query::watch_cache::{Cache, Delivery};

/// A part of the way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hop {
    /// From etcd, through the reflector.
    ToBuffer,
    /// From the ring buffer.
    ToWatchers,
}

/// Returns the hops between two states of a cache, each with the state to draw until it ends. A burst has none.
pub fn frames(before: &Cache, after: &Cache) -> Vec<(Hop, Cache)> {
    let end = |cache: &Cache| cache.start + u64::from(cache.count);
    let is_same = (&before.name, before.loaded, before.ready) == (&after.name, after.loaded, true);
    if !is_same || end(after) != end(before) + 1 || after.hidden_events[1] > 0 {
        return Vec::new();
    }
    let mut buffered = after.clone();
    for last in buffered.watchers.iter_mut().filter_map(|watcher| watcher.deliveries.last_mut()) {
        if let Delivery::Sent(_) = last {
            *last = Delivery::Waiting;
        }
    }
    let onward = (buffered.watchers != after.watchers).then_some((Hop::ToWatchers, buffered));
    [(Hop::ToBuffer, before.clone())].into_iter().chain(onward).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::watch_cache::{CacheWatcher, Change};

    #[test]
    fn one_event_moves_as_far_as_it_was_sent() {
        let cache = |deliveries: Vec<Delivery>| Cache {
            ready: true,
            count: deliveries.len() as u32,
            watchers: vec![CacheWatcher { deliveries, ..CacheWatcher::default() }],
            ..Cache::default()
        };
        let (empty, sent) = (cache(Vec::new()), Delivery::Sent(Change::Added));
        let expected = [(Hop::ToBuffer, empty.clone()), (Hop::ToWatchers, cache(vec![Delivery::Waiting]))];
        assert_eq!(frames(&empty, &cache(vec![sent])), expected);
        assert_eq!(frames(&empty, &cache(vec![Delivery::Filtered])), expected[..1]);
        assert_eq!(frames(&empty, &cache(vec![sent; 2])), []);
    }
}
