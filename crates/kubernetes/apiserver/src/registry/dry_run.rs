//! Writes that may be dry runs (`DryRunnableStorage`). A dry run reads from etcd, never from the watch cache.

use super::Registry;
use sim::Ctx;
use std::rc::Rc;
use storage::{Object, StorageError, UpdateOptions, UpdatedObject};

impl Registry {
    /// Runs [`storage::etcd3::Store::create`], or only checks that the key is free.
    pub(super) async fn store_new(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        dry_run: bool,
        obj: &Object,
    ) -> Result<Object, StorageError> {
        let store = &self.storage.store;
        if !dry_run {
            return store.create(ctx, key, obj, self.ttl).await;
        }
        match store.get(ctx, key).await {
            Ok(Some(_)) => Err(StorageError::KeyExists { key: key.to_owned() }),
            // As upstream, a failed read counts as a free key.
            Ok(None) | Err(_) => self.as_if_stored(obj.clone()),
        }
    }

    /// Runs [`storage::etcd3::Store::guaranteed_update`], or one attempt of it without the write. `try_update`
    /// receives the stored object in the hub version.
    pub(super) async fn store_update(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        dry_run: bool,
        options: UpdateOptions,
        mut try_update: impl AsyncFnMut(Option<Rc<Object>>, u32) -> Result<UpdatedObject, StorageError>,
    ) -> Result<Object, StorageError> {
        let store = &self.storage.store;
        let mut try_update = async |stored: Option<Rc<Object>>, attempt: u32| {
            try_update(stored.map(|stored| self.to_hub(stored)).transpose()?, attempt).await
        };
        if !dry_run {
            return store.guaranteed_update(ctx, key, options, try_update).await;
        }
        let current = store.get(ctx, key).await?;
        if current.is_none() && !options.ignore_not_found {
            return Err(StorageError::KeyNotFound { key: store.etcd_key(key) });
        }
        options.preconditions.check(key, current.as_deref())?;
        self.as_if_stored(try_update(current, 1).await?.object)
    }

    /// Encodes and decodes an object, which prunes and defaults it.
    fn as_if_stored(&self, obj: Object) -> Result<Object, StorageError> {
        let codec = &self.storage.store.codec;
        codec.decode(&codec.encode(&codec.convert(obj)?)).map_err(StorageError::Decode)
    }
}
