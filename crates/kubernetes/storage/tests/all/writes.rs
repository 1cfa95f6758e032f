//! Create, GuaranteedUpdate and Delete.

use crate::common::*;
use encryption::{EncryptionConfiguration, TransformerMap};
use std::rc::Rc;
use storage::{Object, Preconditions, StorageError, UpdateOptions, UpdatedObject};

fn uid(uid: &str) -> Preconditions {
    Preconditions { uid: Some(uid.into()), resource_version: None }
}

fn version(version: &str) -> Preconditions {
    Preconditions { uid: None, resource_version: Some(version.into()) }
}

fn from_cache(object: Rc<Object>) -> UpdateOptions {
    UpdateOptions { cached: Some(object), ..Default::default() }
}

fn not_found(name: &str) -> StorageError {
    StorageError::KeyNotFound { key: format!("/registry{PREFIX}{name}") }
}

#[test]
fn create_needs_a_free_key_and_no_resource_version() {
    run(async |f| {
        let created = f.store.create(None, &key("a"), &object("a", "red"), 0).await.unwrap();
        assert_eq!(show(&created), "a=red@2");
        let again = f.store.create(None, &key("a"), &object("a", "blue"), 0).await;
        assert_eq!(again, Err(StorageError::KeyExists { key: "/registry/configmaps/default/a".into() }));
        assert_eq!(
            f.store.create(None, &key("b"), &created, 0).await,
            Err(StorageError::ResourceVersionSetOnCreate)
        );
        assert_eq!(f.store.current_revision(None).await, Ok(2));
    });
}

#[test]
fn a_key_cannot_leave_the_resource() {
    run(async |f| {
        for key in ["", "/configmaps/../secrets/a", "/secrets/default/a", "/configmapsx/a"] {
            let result = f.store.create(None, key, &object("a", "red"), 0).await;
            assert!(matches!(result, Err(StorageError::InvalidKey(_))), "{key}");
        }
    });
}

#[test]
fn objects_with_a_ttl_share_a_lease_that_lasts_five_percent_longer() {
    run(async |f| {
        for name in ["a", "b"] {
            f.store.create(None, &key(name), &object(name, "red"), 100).await.unwrap();
        }
        f.wait(104).await;
        assert_eq!(f.stored("a").await.unwrap().lease, f.stored("b").await.unwrap().lease);
        f.wait(3).await;
        assert_eq!(f.stored("a").await, None);
    });
}

#[test]
fn update_creates_a_missing_object_only_if_asked() {
    run(async |f| {
        assert_eq!(f.update("a", "red", UpdateOptions::default()).await, Err(not_found("a")));
        assert_eq!(show(&*f.set("a", "red").await), "a=red@2");
    });
}

#[test]
fn a_missing_object_meets_no_precondition() {
    run(async |f| {
        for (preconditions, text) in
            [(uid("uid-a"), "UID in object meta: "), (version("1"), "ResourceVersion in object meta: ")]
        {
            let options = UpdateOptions { ignore_not_found: true, preconditions, cached: None };
            let error = f.update("a", "red", options).await.unwrap_err().to_string();
            assert!(error.ends_with(text), "{error}");
        }
        assert_eq!(f.stored("a").await, None);
    });
}

#[test]
fn an_object_deleted_behind_the_cache_is_not_created_again() {
    run(async |f| {
        let cached = f.set("a", "red").await;
        f.delete("a").await.unwrap();
        assert_eq!(f.update("a", "blue", from_cache(cached.clone())).await, Err(not_found("a")));
        let options =
            UpdateOptions { ignore_not_found: true, preconditions: uid("uid-a"), cached: Some(cached) };
        assert!(matches!(f.update("a", "blue", options).await, Err(StorageError::InvalidObject { .. })));
    });
}

#[test]
fn update_retries_on_the_object_of_a_concurrent_write() {
    run(async |f| {
        f.set("a", "red").await;
        let mut seen = Vec::new();
        let update = async |current: Option<Rc<Object>>, attempt| {
            seen.push(show(&current.unwrap()));
            if attempt == 1 {
                f.set("a", "green").await;
            }
            Ok(UpdatedObject { object: object("a", "blue"), ttl: 0 })
        };
        let updated = f.store.guaranteed_update(None, &key("a"), UpdateOptions::default(), update).await;
        assert_eq!(seen, ["a=red@2", "a=green@3"]);
        assert_eq!(show(&updated.unwrap()), "a=blue@4");
    });
}

#[test]
fn an_update_is_unchanged_only_if_etcd_agrees() {
    run(async |f| {
        let red = f.set("a", "red").await;
        assert_eq!(show(&f.update("a", "red", from_cache(red.clone())).await.unwrap()), "a=red@2");
        f.set("a", "blue").await;
        assert_eq!(show(&f.update("a", "red", from_cache(red)).await.unwrap()), "a=red@4");
    });
}

#[test]
fn an_unchanged_update_encrypts_with_a_new_key_once() {
    run(async |f| {
        let cached = f.set("a", "red").await;
        let text = "{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [{resources: [configmaps], \
            providers: [{aesgcm: {keys: [{name: k, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}, {identity: {}}]}]}";
        let config =
            EncryptionConfiguration::load("file", Some(format!("---\n{text}").as_bytes()), false).unwrap();
        f.store.transformers.replace(TransformerMap::none().with_config(&config).unwrap());
        assert_eq!(show(&f.update("a", "red", from_cache(cached)).await.unwrap()), "a=red@3");
        assert!(f.stored("a").await.unwrap().value.starts_with(b"k8s:enc:aesgcm:v1:k:"));
        assert_eq!(show(&*f.set("a", "red").await), "a=red@3");
    });
}

#[test]
fn a_rejection_is_tried_again_only_if_the_cached_object_was_stale() {
    run(async |f| {
        let (stale, current) = (f.set("a", "red").await, f.set("a", "blue").await);
        for (cached, expected) in [(stale, 2), (current, 1)] {
            let mut attempts = 0;
            let reject = async |_, attempt| {
                attempts = attempt;
                Err(StorageError::Aborted)
            };
            let result = f.store.guaranteed_update(None, &key("a"), from_cache(cached), reject).await;
            assert_eq!((result, attempts), (Err(StorageError::Aborted), expected));
        }
    });
}

#[test]
fn preconditions_apply_to_the_stored_object_and_not_the_cached_one() {
    run(async |f| {
        let (stale, _) = (f.set("a", "red").await, f.set("a", "blue").await);
        let update = |v| {
            f.update("a", "green", UpdateOptions { preconditions: version(v), ..from_cache(stale.clone()) })
        };
        assert!(matches!(update("2").await, Err(StorageError::InvalidObject { .. })));
        assert_eq!(show(&update("3").await.unwrap()), "a=green@4");
        let delete = async |v| {
            f.store.delete(None, &key("a"), &version(v), Some(stale.clone()), async |_| Ok(())).await
        };
        assert!(matches!(delete("2").await, Err(StorageError::InvalidObject { .. })));
        assert_eq!(show(&delete("4").await.unwrap()), "a=green@5");
    });
}

#[test]
fn delete_returns_the_last_state_at_the_revision_of_the_deletion() {
    run(async |f| {
        f.set("a", "red").await;
        assert_eq!(show(&f.delete("a").await.unwrap()), "a=red@3");
        assert_eq!(f.delete("a").await, Err(not_found("a")));
    });
}

#[test]
fn delete_validates_again_after_a_concurrent_write() {
    run(async |f| {
        f.set("a", "red").await;
        let only_red = async |current: Rc<Object>| {
            f.set("a", "blue").await;
            if current.labels()["color"] == "red" { Ok(()) } else { Err(StorageError::Aborted) }
        };
        assert_eq!(
            f.store.delete(None, &key("a"), &uid("uid-a"), None, only_red).await,
            Err(StorageError::Aborted)
        );
        assert_eq!(f.stored("a").await.unwrap().mod_revision, 3);
    });
}
