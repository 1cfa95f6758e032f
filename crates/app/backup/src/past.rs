//! Reads the earlier values of keys, from a file or from a running member's store.

use apimachinery::catalog::{self, Gvk, Resource};
use apimachinery::json::Json;
use apimachinery::types::apiextensionsv1::CustomResourceDefinition;
use explain::compare::Decrypt;
use inspect::database::{Classifier, Group};
use inspect::snapshot::Decrypter;
use mvcc::Store;
use protocol::backup::ValueError;
use storage::{Codec, MediaType, Object};
use wire::mvccpb::KeyValue;

/// The values that keys have had, as far as no compaction has dropped them.
pub(crate) trait Past {
    /// Returns what says which object a key stands for.
    fn classifier(&self) -> &Classifier<'_>;

    /// Returns the keys to the values that [`Past::read`] returns.
    fn decrypter(&self) -> &Decrypter;

    /// Returns the revision of the put that is visible at `at`, unless the key did not exist then.
    fn put_at(&self, key: &[u8], at: i64) -> Option<i64>;

    /// Returns the revision of the key's last put, even if it has been deleted since.
    fn last_put(&self, key: &[u8]) -> Option<i64>;

    /// Reads the put that is visible at `at`.
    async fn read(&self, key: &[u8], at: i64) -> Result<KeyValue, ValueError>;

    /// Converts `object`, which is the decoded value of `kv`, unless the API serves its stored version. A
    /// CustomResourceDefinition is still stored as `v1beta1`.
    fn served(&self, kv: &KeyValue, object: Json) -> Result<Json, ValueError> {
        let is_served = catalog::by_kind(&Gvk::of_json(&object)).is_some_and(|known| known.enabled);
        match built_in(&self.classifier().group(&kv.key)) {
            Some(resource) if resource.enabled && !is_served => {
                Ok(decode_as(resource, &self.decrypter().decrypt(kv)?)?.to_json())
            }
            _ => Ok(object),
        }
    }

    /// Decodes the last value of the key `path` below `root`, even if it has been deleted since.
    async fn last_object(&self, root: &[u8], path: &str) -> Option<Json> {
        let key = [root, path.as_bytes()].concat();
        let kv = self.read(&key, self.last_put(&key)?).await.ok()?;
        self.served(&kv, self.decrypter().object(&kv).ok()?).ok()
    }

    /// Returns the definition of a key's custom resource, if it has a readable one.
    async fn definition(&self, key: &[u8]) -> Option<CustomResourceDefinition> {
        let group = self.classifier().group(key);
        let name = str::from_utf8(&group.resource).ok().filter(|name| name.contains('.'))?;
        let path = format!("apiextensions.k8s.io/customresourcedefinitions/{name}");
        CustomResourceDefinition::from_json(&self.last_object(group.root?, &path).await?).ok()
    }
}

/// Returns the preferred version of a key's resource, if that is built in.
pub(crate) fn built_in(group: &Group) -> Option<&'static Resource> {
    let is_stored = |known: &&Resource| !known.etcd_prefix.is_empty();
    group.root.and(
        catalog::all().iter().filter(is_stored).find(|known| known.resource.as_bytes() == &*group.resource),
    )
}

/// Decodes, defaults and converts a plaintext value, as the API server does when it reads a key of `resource`.
pub(crate) fn decode_as(resource: &Resource, plain: &[u8]) -> Result<Object, ValueError> {
    let codec = Codec::Typed { hub: resource.gvk(), stored: resource.gvk(), media: MediaType::Protobuf };
    codec.decode(plain).map_err(ValueError::Invalid)
}

/// The error for a value that a compaction has dropped.
pub(crate) fn compacted() -> ValueError {
    ValueError::Invalid("its last value has been compacted".to_owned())
}

/// A member's store, with the keys of an API server.
pub(crate) struct Running<'a> {
    store: &'a Store,
    decrypt: Decrypt<'a>,
    classifier: Classifier<'a>,
    /// It needs no keys, because [`Past::read`] has decrypted.
    decrypter: Decrypter,
}

impl<'a> Running<'a> {
    pub(crate) fn new(store: &'a Store, decrypt: Decrypt<'a>) -> Running<'a> {
        let all = explain::store::prefix_range("");
        let roots = store.key_indexes(&all).filter_map(|(key, _)| {
            key.strip_suffix(b"namespaces/kube-system").filter(|root| root.ends_with(b"/"))
        });
        Running { store, decrypt, classifier: Classifier::with_roots(roots), decrypter: Decrypter::default() }
    }
}

impl Past for Running<'_> {
    fn classifier(&self) -> &Classifier<'_> {
        &self.classifier
    }

    fn decrypter(&self) -> &Decrypter {
        &self.decrypter
    }

    fn put_at(&self, key: &[u8], at: i64) -> Option<i64> {
        Some(self.store.key_index(key)?.put_at(at)?.main)
    }

    fn last_put(&self, key: &[u8]) -> Option<i64> {
        let revisions = self.store.key_index(key)?.generations().iter().flat_map(|life| &life.revs);
        revisions.rev().find_map(|revision| self.put_at(key, revision.main))
    }

    async fn read(&self, key: &[u8], at: i64) -> Result<KeyValue, ValueError> {
        let row = self.store.key_index(key).and_then(|index| self.store.row(index.put_at(at)?));
        let kv = &row.ok_or_else(compacted)?.kv;
        Ok(KeyValue {
            value: (self.decrypt)(key, &kv.value).map_err(ValueError::Invalid)?,
            ..KeyValue::clone(kv)
        })
    }
}
