//! The events and bookmarks that the watch cache delivers.

use crate::common::World;
use wire::etcdserverpb::DeleteRangeRequest;

const CONFIG_MAPS: &str = "/api/v1/namespaces/default/configmaps";

/// Creates a ConfigMap and returns its resourceVersion.
fn create(w: &World, name: &str) -> u64 {
    let created = w.post(CONFIG_MAPS, &format!(r#"{{"metadata":{{"name":"{name}"}}}}"#));
    created.str_at("metadata.resourceVersion").parse().expect("a number")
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
