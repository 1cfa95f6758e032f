//! The Watch cache view, compared with what kubectl prints.

use crate::common::Page;
use predict::cache_request::{CacheRequest, Prediction, Version};
use protocol::Input;
use protocol::query::CacheQuery;
use protocol::query::watch_cache::{Cache, CachedWrite, Change, Delivery, Reflector, Window};
use trace::Stage;

fn secrets(page: &mut Page, window: Window) -> Cache {
    page.query(CacheQuery { name: "secrets".into(), window })
}

#[test]
fn ticks_are_the_events_that_a_selector_lets_through() {
    let page = &mut Page::bare(1, 1);
    let printed = page.enter(1, "kubectl create secret generic a >/dev/null; \
        kubectl get --raw '/api/v1/secrets?watch=1&labelSelector=x&timeoutSeconds=3' | jq -r .type >types & sleep 1; \
        for l in y=1 x=1 x=2 x-; do kubectl label --overwrite secret a $l; done; wait; kubectl label secret a x=3; cat types");
    assert!(printed.contains("labeled\nADDED\nMODIFIED\nDELETED\n"), "{printed}");
    let [added, modified, deleted] = [Change::Added, Change::Modified, Change::Deleted].map(Delivery::Sent);
    let expected =
        [Delivery::BeforeStart, Delivery::Filtered, added, modified, deleted, Delivery::NotWatching];
    assert_eq!(secrets(page, Window::default()).watchers[0].deliveries, expected);
    let middle = secrets(page, Window { events: 2, end: Some(3), ..Window::default() });
    assert_eq!((&middle.watchers[0].deliveries[..], middle.hidden_events), (&expected[1..3], [1, 3]));

    // The window stays on a write, and counts the watchers that it was sent to.
    let events = secrets(page, Window::default()).events;
    for (index, hidden, notified) in [(1, [1, 3], 0), (2, [2, 2], 1), (5, [4, 0], 0)] {
        let cache =
            secrets(page, Window { events: 2, write: Some(events[index].revision), ..Window::default() });
        assert_eq!((cache.hidden_events, cache.write), (hidden, Some(CachedWrite { notified, watchers: 1 })));
    }
    let unrelated = secrets(page, Window { events: 2, write: Some(1), ..Window::default() });
    assert_eq!((unrelated.hidden_events, unrelated.write), ([4, 0], None));
}

#[test]
fn a_paused_reflector_makes_only_some_requests_stale() {
    let page = &mut Page::bare(1, 1);
    page.enter(1, "kubectl create secret generic a; pkill kube-apiserver; sleep 20; kubectl create secret generic b; sleep 1");
    page.input(Input::Hold { trace: None, stage: Stage::Reflector, process: None });
    page.enter(1, "kubectl create secret generic c");
    let cache = secrets(page, Window::default());
    assert_eq!(i18n::cache::differences(i18n::T::default(), &cache), "Missing: c.");
    let newest = cache.etcd.as_ref().unwrap().revision;
    for (is_watch, version, predicted, printed) in [
        (false, Version::Zero, Prediction::FromStore, r#"["a","b"]"#),
        (false, Version::Unset, Prediction::Fallback, r#"["a","b","c"]"#),
        (false, Version::Exact, Prediction::Snapshot(cache.loaded), r#"["a"]"#),
        (true, Version::Recent, Prediction::Replay(1), r#"["ADDED","b"]"#),
        (true, Version::Old, Prediction::TooOld, r#"["ERROR","too old resource version"#),
        (true, Version::Unset, Prediction::Behind(newest), r#"["ERROR","Timeout: Too large"#),
    ] {
        let request = CacheRequest { is_watch, version };
        let output = page.enter(1, &request.command(&cache));
        assert_eq!(request.predict(&cache), predicted);
        assert!(output.starts_with(printed) && output.lines().count() == 1, "{request:?}: {output}");
    }
}

#[test]
fn an_unreadable_value_stops_the_reflector_and_then_the_cache() {
    let page = &mut Page::bare(1, 1);
    page.enter(1, "etcdctl put /registry/secrets/default/bad junk; sleep 1");
    let stuck = secrets(page, Window::default());
    assert!(matches!(stuck.reflector, Reflector::Stuck(_)) && stuck.is_blocked(), "{:?}", stuck.reflector);
    page.pass(40);
    let failed = secrets(page, Window::default());
    assert_eq!(
        (CacheRequest::default().predict(&failed), failed.reflector),
        (Prediction::NotReady, Reflector::Listing)
    );
}

#[test]
fn a_request_for_a_custom_resource_uses_a_served_version() {
    let page = &mut Page::bare(1, 1);
    let definition = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, \
        metadata: {name: ws.x.io}, spec: {group: x.io, scope: Cluster, names: {plural: ws, kind: W}, versions: [\
        {name: v1, served: false, storage: true, schema: {openAPIV3Schema: {type: object}}}, \
        {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}]}}";
    page.enter(1, &format!("echo '{definition}' | kubectl apply -f -"));
    page.enter(1, "sleep 6; kubectl get ws; sleep 1");
    let cache = page.query(CacheQuery { name: "ws.x.io".into(), window: Window::default() });
    let request = CacheRequest { is_watch: false, version: Version::Zero };
    assert_eq!((&*cache.path, &*page.enter(1, &request.command(&cache))), ("/apis/x.io/v2/ws", "[]\n"));
}
