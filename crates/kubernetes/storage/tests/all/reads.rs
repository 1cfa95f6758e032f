//! Get and GetList.

use crate::common::*;
use storage::ListOptions;

#[test]
fn a_version_constrains_the_store_and_not_the_object() {
    run(async |f| {
        f.set("a", "red").await;
        f.set("b", "red").await;
        for storage in f.both() {
            assert_eq!(show(&storage.get(None, &key("a"), "3").await.unwrap().unwrap()), "a=red@2");
            assert_eq!(storage.get(None, &key("none"), "3").await, Ok(None));
            let too_large = "Timeout: Too large resource version: 4, current: 3";
            assert_eq!(storage.get(None, &key("none"), "4").await.unwrap_err().message, too_large);
            assert_eq!(storage.list(None, &at("4")).await.err().unwrap().message, too_large);
            assert_eq!(storage.list(None, &exactly("4")).await.err().unwrap().message, too_large);
        }
    });
}

#[test]
fn a_version_is_exact_only_with_a_limit_or_on_request() {
    run(async |f| {
        f.set("a", "red").await;
        f.set("a", "blue").await;
        for storage in f.both() {
            assert_eq!(items(&storage.list(None, &exactly("2")).await.unwrap()), ["a=red@2"]);
            assert_eq!(
                items(&storage.list(None, &ListOptions { limit: 9, ..at("2") }).await.unwrap()),
                ["a=red@2"]
            );
            assert_eq!(items(&storage.list(None, &at("2")).await.unwrap()), ["a=blue@3"]);
        }
    });
}

#[test]
fn all_pages_have_the_revision_of_the_first() {
    run(async |f| {
        for name in ["c", "a", "b"] {
            f.set(name, "red").await;
        }
        let first = f.cached.list(None, &ListOptions { limit: 1, ..at("") }).await.unwrap();
        assert_eq!((items(&first).concat(), first.revision, first.remaining), ("a=red@3".into(), 4, Some(2)));
        f.delete("b").await.unwrap();
        f.set("d", "red").await;
        for storage in f.both() {
            let rest = storage
                .list(None, &ListOptions { continue_token: &first.continue_token, ..at("") })
                .await
                .unwrap();
            assert_eq!(items(&rest), ["b=red@4", "c=red@2"]);
            assert_eq!((rest.revision, rest.continue_token.as_str()), (4, ""));
        }
    });
}

#[test]
fn a_selector_fills_the_page_and_leaves_the_remainder_unknown() {
    run(async |f| {
        for (name, color) in [("a", "blue"), ("b", "red"), ("c", "blue"), ("d", "red"), ("e", "blue")] {
            f.set(name, color).await;
        }
        for storage in f.both() {
            let page = storage
                .list(None, &ListOptions { limit: 2, predicate: labels("color=red"), ..at("") })
                .await
                .unwrap();
            assert_eq!(items(&page), ["b=red@3", "d=red@5"]);
            assert_eq!((page.remaining, page.continue_token.is_empty()), (None, false));
        }
    });
}

#[test]
fn a_compacted_page_offers_to_continue_at_the_latest_revision() {
    run(async |f| {
        f.set("a", "red").await;
        f.set("b", "red").await;
        let page = async |continue_token: &str| {
            f.direct.list(None, &ListOptions { limit: 1, continue_token, ..at("") }).await
        };
        let first = page("").await.unwrap();
        f.set("b", "blue").await;
        f.compact(4).await;
        let expired = page(&first.continue_token).await.err().unwrap();
        assert_eq!(expired.code, 410);
        assert_eq!(items(&page(&expired.continue_token.unwrap()).await.unwrap()), ["b=blue@4"]);
    });
}

#[test]
fn one_unreadable_value_fails_the_list() {
    run(async |f| {
        f.set("a", "red").await;
        f.corrupt("b").await;
        let error = f.direct.list(None, &at("")).await.err().unwrap();
        assert!(
            error.message.contains(r#"unable to transform key "/registry/configmaps/default/b""#),
            "{error}"
        );
        assert_eq!(show(&f.store.get(None, &key("a")).await.unwrap().unwrap()), "a=red@2");
    });
}
