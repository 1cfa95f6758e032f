//! The choice between the watch cache and etcd.

use crate::common::*;
use storage::ListOptions;

/// Leaves `a=red@2` in the cache, and `a=blue@3` in etcd.
async fn fall_behind(f: &Fixture) {
    f.set("a", "red").await;
    f.wait(1).await;
    f.reflector.pause();
    f.set("a", "blue").await;
}

#[test]
fn only_a_read_with_a_version_can_be_stale() {
    run(async |f| {
        fall_behind(&f).await;
        for (version, expected) in [("", "a=blue@3"), ("0", "a=red@2"), ("2", "a=red@2")] {
            assert_eq!(show(&f.cached.get(None, &key("a"), version).await.unwrap().unwrap()), expected);
            assert_eq!(items(&f.cached.list(None, &at(version)).await.unwrap()), [expected]);
        }
    });
}

#[test]
fn after_three_seconds_a_consistent_list_uses_etcd_and_any_other_fails() {
    run(async |f| {
        fall_behind(&f).await;
        for (version, expected) in [("", Ok(3)), ("3", Err(504))] {
            let start = f.sim.now();
            let result = f.cached.list(None, &at(version)).await;
            assert_eq!(result.map(|list| list.revision).map_err(|error| error.code), expected);
            assert_eq!(f.sim.now().since(start).as_secs(), 3);
        }
    });
}

#[test]
fn a_read_waits_for_the_cache_to_catch_up() {
    run(async |f| {
        fall_behind(&f).await;
        let (options, resume) = (at("3"), async {
            f.wait(2).await;
            f.reflector.resume();
        });
        let (list, ()) = futures::future::join(f.cached.list(None, &options), resume).await;
        assert_eq!(items(&list.unwrap()), ["a=blue@3"]);
    });
}

#[test]
fn version_zero_ignores_the_limit_only_in_the_cache() {
    run(async |f| {
        f.set("a", "red").await;
        f.set("b", "red").await;
        let options = ListOptions { limit: 1, ..at("0") };
        assert_eq!(items(&f.direct.list(None, &options).await.unwrap()), ["a=red@2"]);
        assert_eq!(items(&f.cached.list(None, &options).await.unwrap()), ["a=red@2", "b=red@3"]);
    });
}

#[test]
fn snapshots_outlive_a_compaction_until_the_cache_learns_of_it() {
    run(async |f| {
        f.set("a", "red").await;
        f.set("a", "blue").await;
        f.compact(3).await;
        assert_eq!(items(&f.cached.list(None, &exactly("2")).await.unwrap()), ["a=red@2"]);
        f.cached.cacher.as_ref().unwrap().compact(3);
        assert_eq!(f.cached.list(None, &exactly("2")).await.err().unwrap().code, 410);
    });
}

#[test]
fn while_the_cache_initializes_only_cheap_reads_reach_etcd() {
    run(async |f| {
        f.set("a", "red").await;
        f.corrupt("b").await;
        f.wait(40).await;
        assert!(
            f.log
                .borrow()
                .contains("cacher (configmaps): unexpected ListAndWatch error: failed to list <unspecified>")
        );
        assert_eq!(show(&f.cached.get(None, &key("a"), "0").await.unwrap().unwrap()), "a=red@2");
        for (limit, selector, expected) in [(1, "", None), (0, "", Some(429)), (1, "color", Some(429))] {
            let result =
                f.cached.list(None, &ListOptions { limit, predicate: labels(selector), ..at("") }).await;
            assert_eq!(result.err().map(|error| error.code), expected);
        }
    });
}
