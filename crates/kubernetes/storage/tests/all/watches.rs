//! Watch.

use crate::common::*;
use std::time::Duration;
use storage::{CacheDelegator, WatchOptions};

/// Returns the options of a watch that lasts half a second, which is too short for a periodic bookmark.
fn after(f: &Fixture, resource_version: Option<u64>) -> WatchOptions {
    WatchOptions {
        key: PREFIX.into(),
        recursive: true,
        predicate: labels(""),
        resource_version,
        send_initial_events: None,
        bookmarks: true,
        deadline: f.sim.now() + Duration::from_millis(500),
        client: Default::default(),
        ctx: None,
    }
}

/// Returns all events of a watch, and the code of the error that ends it.
async fn events(storage: &CacheDelegator, options: WatchOptions) -> Vec<String> {
    let (mut watch, mut all) = (storage.watch(options).await.unwrap(), Vec::new());
    while let Some(event) = watch.next().await {
        match event {
            Ok(e) => {
                all.push(format!("{:?} {}", e.kind, e.object.map_or(e.revision.to_string(), |o| show(&o))))
            }
            Err(error) => return [all, vec![error.code.to_string()]].concat(),
        }
    }
    all
}

#[test]
fn a_watch_starts_after_its_version() {
    run(async |f| {
        f.set("a", "red").await;
        f.set("a", "blue").await;
        f.delete("a").await.unwrap();
        for storage in f.both() {
            assert_eq!(events(storage, after(&f, Some(2))).await, ["Modified a=blue@3", "Deleted a=blue@4"]);
            assert_eq!(events(storage, after(&f, Some(u64::MAX))).await, [""; 0]);
        }
    });
}

#[test]
fn an_object_that_enters_or_leaves_a_selector_is_added_or_deleted() {
    run(async |f| {
        for color in ["blue", "red", "green", "blue"] {
            f.set("a", color).await;
        }
        for storage in f.both() {
            let red = WatchOptions { predicate: labels("color=red"), ..after(&f, Some(1)) };
            assert_eq!(events(storage, red).await, ["Added a=red@3", "Deleted a=red@4"]);
        }
    });
}

#[test]
fn initial_events_are_in_key_order_and_end_with_a_bookmark() {
    run(async |f| {
        f.set("b", "red").await;
        f.set("a", "red").await;
        for storage in f.both() {
            let options = |send| WatchOptions { send_initial_events: Some(send), ..after(&f, None) };
            assert_eq!(
                events(storage, options(true)).await,
                ["Added a=red@3", "Added b=red@2", "Bookmark 3"]
            );
            assert_eq!(events(storage, options(false)).await, [""; 0]);
        }
    });
}

#[test]
fn a_compaction_expires_a_watch_only_on_etcd() {
    run(async |f| {
        f.set("a", "red").await;
        f.set("b", "red").await;
        f.compact(3).await;
        assert_eq!(events(&f.direct, after(&f, Some(1))).await, ["410"]);
        assert_eq!(events(&f.cached, after(&f, Some(1))).await, ["Added a=red@2", "Added b=red@3"]);
    });
}

#[test]
fn an_unreadable_value_ends_a_watch_on_etcd_and_stalls_the_cache() {
    run(async |f| {
        f.corrupt("a").await;
        f.set("b", "red").await;
        assert_eq!(events(&f.direct, after(&f, Some(1))).await, ["500"]);
        assert_eq!(events(&f.cached, after(&f, Some(1))).await, [""; 0]);
        assert!(
            f.log.borrow().contains("failed to prepare current and previous objects: identity transformer")
        );
    });
}
