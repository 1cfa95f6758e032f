//! The events and bookmarks that the watch cache delivers.

use crate::common::World;
use sim::Duration;
use storage::{EventType, Watch, WatchOptions};
use wire::etcdserverpb::DeleteRangeRequest;

const CONFIG_MAPS: &str = "/api/v1/namespaces/default/configmaps";

/// Creates a ConfigMap and returns its resourceVersion.
fn create(w: &World, name: &str) -> u64 {
    let created = w.post(CONFIG_MAPS, &format!(r#"{{"metadata":{{"name":"{name}"}}}}"#));
    created.str_at("metadata.resourceVersion").parse().expect("a number")
}

/// Opens a watch on the cache, which takes events only while it is polled.
fn open(w: &World, resource_version: u64, timeout: Duration) -> Watch {
    let registry = w.server.registry("", "configmaps").expect("a registry");
    let options = WatchOptions {
        key: "/configmaps/default/".to_owned(),
        recursive: true,
        predicate: Default::default(),
        resource_version: Some(resource_version),
        send_initial_events: None,
        bookmarks: true,
        deadline: w.sim.now() + timeout,
        client: Default::default(),
        ctx: None,
    };
    w.sim.block_on(async move { registry.storage.watch(options).await }).expect("no stall").expect("a watch")
}

#[test]
fn every_key_of_one_etcd_transaction_is_an_event() {
    let w = World::new();
    let [.., last] = ["a", "b", "c"].map(|name| create(&w, name));
    let events = w.watch(&format!("{CONFIG_MAPS}?watch=true&resourceVersion={last}"), 3, |w| {
        let client = w.cluster.client(&w.sim.process("etcdctl"));
        let (key, range_end) =
            ("/registry/configmaps/default/".into(), "/registry/configmaps/default0".into());
        let request = DeleteRangeRequest { key, range_end, ..Default::default() };
        w.sim
            .block_on(async move { client.delete_range(None, request).await })
            .expect("no stall")
            .expect("a response");
    });
    let events: Vec<_> =
        events.iter().map(|e| (e.str_at("type"), e.str_at("object.metadata.name"))).collect();
    assert_eq!(events, [("DELETED", "a"), ("DELETED", "b"), ("DELETED", "c")]);
}

#[test]
fn a_cancelled_read_stops_its_progress_requests() {
    let w = World::new();
    let cacher =
        w.server.registry("", "configmaps").expect("a registry").storage.cacher.clone().expect("a cache");
    let (sim, reader, before) = (w.sim.clone(), cacher.clone(), create(&w, "a"));
    let read =
        async move { sim.timeout(Duration::from_millis(50), reader.wait_until_fresh(None, u64::MAX)).await };
    assert!(w.sim.block_on(read).expect("no stall").is_err());
    let reached = cacher.resource_version();
    assert!(reached >= before);
    w.post("/api/v1/namespaces/default/secrets", r#"{"metadata":{"name":"s"}}"#);
    w.sim.run_until_time(w.sim.now() + Duration::from_secs(5));
    assert_eq!(cacher.resource_version(), reached);
}

#[test]
fn a_bookmark_does_not_overtake_events_that_a_slow_watcher_holds_up() {
    let w = World::new();
    // The budget for slow watchers takes this long to fill.
    w.sim.run_until_time(w.sim.now() + Duration::from_secs(2));
    let _slow = open(&w, create(&w, "first"), Duration::from_secs(60));
    // These fill the slow watcher's queue, so the next event blocks the dispatcher for 100 ms.
    let [.., last]: [u64; 10] = std::array::from_fn(|i| create(&w, &format!("c{i}")));
    // Its bookmark is due two seconds before the timeout.
    let mut watch = open(&w, last, Duration::from_millis(2060));
    let [blocking, waiting] = ["blocking", "waiting"].map(|name| create(&w, name));
    let events = w.sim.block_on(async move {
        let mut events = Vec::new();
        while let Some(Ok(event)) = watch.next().await {
            events.push((event.kind, event.revision));
        }
        events
    });
    let expected =
        [(EventType::Added, blocking), (EventType::Bookmark, blocking), (EventType::Added, waiting)];
    assert_eq!(events.expect("no stall"), expected);
}
