//! Watch streams whose buffer overflows.

use crate::common::*;
use sim::Duration;
use wire::etcdserverpb::*;

#[test]
fn watchers_that_overflow_the_buffer_catch_up() {
    const WATCHERS: usize = 200;
    let w = World::new(1, 1);
    let (c, sim) = (w.client.clone(), w.sim.clone());
    w.block(async move {
        let stream = c.watch(None).await.unwrap();
        for _ in 0..WATCHERS {
            stream.create(WatchCreateRequest { key: "k".into(), ..Default::default() }).unwrap();
            assert!(stream.recv().await.unwrap().created);
        }
        c.put(None, put("k", "1")).await.unwrap();
        for _ in 0..WATCHERS {
            let response = sim.timeout(Duration::from_secs(1), stream.recv()).await;
            assert_eq!(response.unwrap().unwrap().events.len(), 1);
        }
    });
}
