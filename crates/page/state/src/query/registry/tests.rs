use protocol::query::{Keys, Value};

use super::*;
use crate::query::{self, EXCERPT};

fn running() -> QueryContext {
    QueryContext { has_cluster: true, cluster_number: 1, epoch: 1, ..QueryContext::default() }
}

/// Returns a registry for a running cluster, with observer 1, which shows the 7 keys of subscription 2 for "a".
fn observing() -> (Registry, ObserverId) {
    let mut registry = Registry::default();
    registry.set_context(running());
    let observer = registry.add_observer::<Keys>(|_| {});
    assert_eq!(search(&mut registry, observer, "a"), None);
    assert_eq!(sent(&mut registry), ["subscribe 2"]);
    respond(&mut registry, QueryOrigin::Cluster, 2, 7);
    (registry, observer)
}

/// Observes a search, and returns the number of keys shown.
fn search(registry: &mut Registry, observer: ObserverId, text: &str) -> Option<u32> {
    registry
        .observe(observer, QueryOrigin::Cluster, Some(query::key_suggestions(text, None)))
        .found()
        .map(|keys| keys.total)
}

fn respond(registry: &mut Registry, origin: QueryOrigin, id: u32, total: u32) {
    let result = query::key_suggestions("", None).found(Keys { total, ..Keys::new(1, 0, 0) });
    registry.receive(origin, SubscriptionId(id), result);
}

fn sent(registry: &mut Registry) -> Vec<String> {
    let describe = |message| match message {
        Outgoing::Cluster(ViewCommand::Subscribe { id, .. }) => format!("subscribe {}", id.0),
        Outgoing::Cluster(ViewCommand::Unsubscribe { id }) => format!("unsubscribe {}", id.0),
        Outgoing::File(snapshot::Request::Query { id, .. }) => format!("file {}", id.0),
        Outgoing::Cluster(other) => format!("{other:?}"),
        Outgoing::File(other) => format!("{other:?}"),
    };
    registry.flush().into_iter().map(describe).collect()
}

#[test]
fn equal_queries_share_a_subscription_until_the_last_observer_leaves() {
    let (mut registry, first) = observing();
    let second = registry.add_observer::<Keys>(|_| {});
    assert_eq!(search(&mut registry, second, "a"), Some(7));
    registry.remove_observer(first);
    assert!(sent(&mut registry).is_empty());
    registry.remove_observer(second);
    assert_eq!(sent(&mut registry), ["unsubscribe 2"]);
}

#[test]
fn a_changed_search_keeps_its_rows_and_ignores_late_results() {
    let (mut registry, observer) = observing();
    assert_eq!(search(&mut registry, observer, "ab"), Some(7));
    assert_eq!(sent(&mut registry), ["unsubscribe 2", "subscribe 3"]);
    respond(&mut registry, QueryOrigin::Cluster, 2, 8);
    assert_eq!(search(&mut registry, observer, "ab"), Some(7));
    respond(&mut registry, QueryOrigin::Cluster, 3, 1);
    assert_eq!(search(&mut registry, observer, "ab"), Some(1));
}

#[test]
fn a_result_is_never_shown_for_another_value() {
    let mut registry = Registry::default();
    let observer = registry.add_observer::<Value>(|_| {});
    let value = |key: &str| Some(query::value(Source::Stored { key: key.into(), revision: None }, EXCERPT));
    registry.observe(observer, QueryOrigin::Cluster, value("/a"));
    registry.receive(QueryOrigin::Cluster, SubscriptionId(2), QueryResult::not_found("compacted"));
    assert_eq!(
        registry.observe(observer, QueryOrigin::Cluster, value("/a")),
        QueryState::NotFound("compacted".into())
    );
    assert_eq!(registry.observe(observer, QueryOrigin::Cluster, value("/b")), QueryState::Loading);
}

#[test]
fn after_a_rewind_the_queries_are_sent_again_and_the_results_stay() {
    let (mut registry, observer) = observing();
    registry.set_context(QueryContext { epoch: 2, ..running() });
    assert_eq!(search(&mut registry, observer, "a"), Some(7));
    assert_eq!(sent(&mut registry), ["subscribe 2"]);
}

#[test]
fn a_new_cluster_clears_the_results_and_is_queried_once_it_is_reopened() {
    let (mut registry, observer) = observing();
    registry.set_context(QueryContext { has_cluster: false, cluster_number: 2, epoch: 2, ..running() });
    assert_eq!((search(&mut registry, observer, "a"), sent(&mut registry)), (None, vec![]));
    registry.set_context(QueryContext { cluster_number: 2, epoch: 3, ..running() });
    assert_eq!(sent(&mut registry), ["subscribe 2"]);
}

#[test]
fn the_file_and_the_cluster_never_show_each_others_data() {
    let (mut registry, observer) = observing();
    let file = |keys| QueryContext { file_keys: Some(keys), ..running() };
    let in_file = |registry: &mut Registry, text| {
        let query = Some(query::key_suggestions(text, None));
        registry.observe(observer, QueryOrigin::File, query).found().map(|keys| keys.total)
    };
    registry.set_context(file(0));
    assert_eq!(in_file(&mut registry, "a"), None);
    assert_eq!(sent(&mut registry), ["unsubscribe 2", "file 3"]);
    respond(&mut registry, QueryOrigin::Cluster, 2, 8);
    assert_eq!(in_file(&mut registry, "ab"), None);
    assert!(sent(&mut registry).is_empty(), "the file evaluates one query at a time");
    respond(&mut registry, QueryOrigin::File, 3, 2);
    assert_eq!(sent(&mut registry), ["file 4"]);
    respond(&mut registry, QueryOrigin::File, 4, 1);
    registry.set_context(file(1));
    assert_eq!(in_file(&mut registry, "ab"), Some(1));
    assert_eq!(sent(&mut registry), ["file 4"]);
    registry.set_context(running());
    assert_eq!(search(&mut registry, observer, "ab"), None);
}
