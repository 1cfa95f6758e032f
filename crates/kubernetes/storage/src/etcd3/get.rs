//! Get, and the other reads that need a single range request.

use super::{ObjectState, Store};
use crate::env::OptionalSpan;
use crate::error::StorageError;
use crate::object::Object;
use bytes::Bytes;
use sim::Ctx;
use std::rc::Rc;
use trace::{RouteReason, Stage, StorageOp};
use wire::etcdserverpb::RangeRequest;
use wire::mvccpb::KeyValue;
use wire::prefix_end;

impl Store {
    /// Reads the object at `key` with a linearizable range request. Returns `None` if there is none.
    ///
    /// # Errors
    /// Fails if the key is invalid, the request fails, or the value cannot be decrypted or decoded.
    pub async fn get(&self, ctx: Option<Ctx>, key: &str) -> Result<Option<Rc<Object>>, StorageError> {
        let etcd_key = self.prepare_key(key)?;
        let state = self.read_existing(ctx, &etcd_key, false, RouteReason::CurrentObject).await;
        Ok(state.map_err(|e| e.at_key(key))?.object)
    }

    /// Like [`Store::get`], for a caller that has run the route stage.
    pub(crate) async fn get_routed(
        &self,
        ctx: Option<Ctx>,
        key: &str,
    ) -> Result<Option<Rc<Object>>, StorageError> {
        Ok(self.read(ctx, &self.prepare_key(key)?).await.map_err(|e| e.at_key(key))?.object)
    }

    /// Returns etcd's current revision, from the response header for a key that never exists.
    pub async fn current_revision(&self, ctx: Option<Ctx>) -> Result<i64, StorageError> {
        let key = self.etcd_key(&self.resource_prefix).into_bytes().into();
        let start = self.env.sim.now();
        let result = self.client.range(ctx, RangeRequest { key, ..RangeRequest::default() }).await;
        self.record_request("get", start, &result);
        Ok(result?.header.map_or(0, |h| h.revision))
    }

    /// Counts the resource's keys.
    pub async fn count(&self) -> Result<i64, StorageError> {
        let prefix = self.etcd_prefix();
        let req = RangeRequest {
            range_end: prefix_end(prefix.as_bytes()),
            key: prefix.into_bytes().into(),
            count_only: true,
            ..RangeRequest::default()
        };
        let start = self.env.sim.now();
        let result = self.client.range(None, req).await;
        self.record_request("listWithCount", start, &result);
        Ok(result?.count)
    }

    /// Reads one etcd key.
    async fn read(&self, ctx: Option<Ctx>, key: &str) -> Result<ObjectState, StorageError> {
        match self.read_unchecked(ctx, key).await? {
            Some(kv) => self.read_value(ctx, &kv).await,
            None => Ok(ObjectState::absent()),
        }
    }

    /// Reads one etcd key without decrypting or decoding its value.
    pub(super) async fn read_unchecked(
        &self,
        ctx: Option<Ctx>,
        key: &str,
    ) -> Result<Option<KeyValue>, StorageError> {
        let req =
            RangeRequest { key: Bytes::copy_from_slice(key.as_bytes()), limit: 1, ..RangeRequest::default() };
        let start = self.env.sim.now();
        let result = self.client.range(ctx, req).await;
        self.record_request("get", start, &result);
        Ok(result?.kvs.pop())
    }

    /// Runs the route stage and reads one etcd key. A missing key is an error if it `must_exist`.
    pub(super) async fn read_existing(
        &self,
        ctx: Option<Ctx>,
        etcd_key: &str,
        must_exist: bool,
        reason: RouteReason,
    ) -> Result<ObjectState, StorageError> {
        let span = self.env.stage(ctx, Stage::Route).await;
        self.record_route(&span, reason, || StorageOp::Get { key: etcd_key.to_owned() });
        let state = self.read(span.inside(ctx), etcd_key).await?;
        if state.object.is_none() && must_exist {
            return Err(StorageError::KeyNotFound { key: etcd_key.to_owned() });
        }
        Ok(state)
    }
}
