//! Get, and the other reads that need a single range request (`store.Get`, `GetCurrentResourceVersion` and `Stats`).

use super::decode::Reader;
use super::{ObjectState, Store};
use crate::env::OptionalSpan;
use crate::error::StorageError;
use crate::object::Object;
use apimachinery::errors::ApiError;
use bytes::Bytes;
use sim::Ctx;
use std::rc::Rc;
use trace::{RouteReason, Stage, StorageOp};
use wire::etcdserverpb::{RangeRequest, RangeResponse};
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

    /// Like [`Store::get`], for a caller that has run the route stage. Fails with 504 if etcd has not reached
    /// `min_revision`, whether the object exists or not.
    pub(crate) async fn get_routed(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        min_revision: u64,
    ) -> Result<Option<Rc<Object>>, StorageError> {
        Ok(self.read(ctx, &self.prepare_key(key)?, min_revision).await.map_err(|e| e.at_key(key))?.object)
    }

    /// Returns etcd's current revision, from the response header for a key that never exists.
    pub async fn current_revision(&self, ctx: Option<Ctx>) -> Result<i64, StorageError> {
        let key = self.etcd_key(&self.resource_prefix).into_bytes().into();
        let timed = self.time_request("getCurrentResourceVersion");
        let result = self.client.range(ctx, RangeRequest { key, limit: 1, ..RangeRequest::default() }).await;
        timed.finish(&result);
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
        let timed = self.time_request("listWithCount");
        let result = self.client.range(None, req).await;
        timed.finish(&result);
        Ok(result?.count)
    }

    /// Reads one etcd key.
    async fn read(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        min_revision: u64,
    ) -> Result<ObjectState, StorageError> {
        let mut response = self.read_unchecked(ctx, key).await?;
        let current = response.header.map_or(0, |h| h.revision.unsigned_abs());
        if current < min_revision {
            return Err(ApiError::too_large_resource_version(min_revision, current, 0).into());
        }
        match response.kvs.pop() {
            Some(kv) => self.read_value(ctx, Reader::Request, &kv).await,
            None => Ok(ObjectState::absent()),
        }
    }

    /// Reads one etcd key without decrypting or decoding its value.
    pub(super) async fn read_unchecked(
        &self,
        ctx: Option<Ctx>,
        key: &str,
    ) -> Result<RangeResponse, StorageError> {
        let req =
            RangeRequest { key: Bytes::copy_from_slice(key.as_bytes()), limit: 1, ..RangeRequest::default() };
        Ok(self.range(ctx, req, false).await?)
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
        let state = self.read(span.inside(ctx), etcd_key, 0).await?;
        if state.object.is_none() && must_exist {
            return Err(StorageError::KeyNotFound { key: etcd_key.to_owned() });
        }
        Ok(state)
    }
}
