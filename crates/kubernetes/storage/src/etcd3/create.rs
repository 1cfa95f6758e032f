//! Create: put if the key does not exist (`store.Create`).

use super::{Store, txn};
use crate::env::OptionalSpan;
use crate::error::StorageError;
use crate::object::Object;
use sim::Ctx;
use std::rc::Rc;
use trace::{Attribute, Stage, StorageOp, StorageResult, TxnKind};

impl Store {
    /// Stores a new object and returns it with its resourceVersion. `ttl` is in seconds; 0 means none.
    ///
    /// # Errors
    /// [`StorageError::KeyExists`] if the key is in use.
    pub async fn create(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        obj: &Object,
        ttl: i64,
    ) -> Result<Object, StorageError> {
        if obj.resource_version() != 0 {
            return Err(StorageError::ResourceVersionSetOnCreate);
        }
        let etcd_key = self.prepare_key(key)?;
        let span = self.env.stage(ctx, Stage::Storage).await;
        self.record_operation(&span, || StorageOp::Create { key: etcd_key.clone() });
        let inner = span.inside(ctx);
        let data = self.serialize(inner, obj).await?;
        let lease = self.leases.get(&self.env, &self.client, inner, ttl).await?;
        let value = self.encrypt(inner, &etcd_key, &data).await?;
        let req = txn::create(&etcd_key.clone().into_bytes().into(), value, lease);
        self.name_in_journal(&etcd_key, obj);
        let resp = self.transact(inner, TxnKind::Create, req).await?;
        if !resp.succeeded {
            span.record(|| Attribute::StorageResult(StorageResult::KeyExists));
            return Err(StorageError::KeyExists { key: etcd_key });
        }
        let revision = txn::revision(&resp);
        span.record(|| Attribute::StorageResult(StorageResult::Written { revision }));
        self.decode(&data, revision).map(Rc::unwrap_or_clone)
    }
}
