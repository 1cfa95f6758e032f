//! GuaranteedUpdate: the read-modify-write loop that retries on conflict.
//!
//! ```text
//! current object ─▶ preconditions ─▶ try_update ─▶ encode ─▶ same bytes? ── yes ─▶ done, no write
//!       ▲                                                        │ no
//!       └── conflict: the value that the Txn read ◀── Txn if mod_revision is unchanged ─▶ done
//! ```
//!
//! The first attempt may start from the watch cache, which saves a read. A rejection or a no-op based on a
//! cached object is confirmed against etcd before it is returned.
//!
//! Clients do not see these conflicts. A 409 comes from the registry's `try_update`, when the request names a
//! resourceVersion other than the current one.

use super::decode::Reader;
use super::{ObjectState, Store, txn};
use crate::env::OptionalSpan;
use crate::error::StorageError;
use crate::interface::{UpdateOptions, UpdatedObject};
use crate::object::Object;
use sim::Ctx;
use std::rc::Rc;
use trace::{Attribute, RouteReason, Safeguard, Stage, StorageOp, StorageResult, TxnKind};

impl Store {
    async fn initial_state(
        &self,
        ctx: Option<Ctx>,
        etcd_key: &str,
        cached: Option<Rc<Object>>,
        must_exist: bool,
    ) -> Result<(ObjectState, bool), StorageError> {
        if let Some(obj) = cached {
            let revision = i64::try_from(obj.resource_version()).unwrap_or(0);
            let data = self.codec.encode(&self.codec.to_storage_version(&obj)?).into();
            return Ok((ObjectState { object: Some(obj), revision, data, stale: false }, false));
        }
        let state = self.read_existing(ctx, etcd_key, must_exist, RouteReason::CurrentObject).await?;
        Ok((state, true))
    }

    /// Updates the object at `key`, retrying until no other write intervenes, and returns the stored object.
    ///
    /// `try_update` receives the current object and the attempt number, starting at 1. If its result encodes
    /// to the same bytes, nothing is written, unless the value has to be encrypted again.
    ///
    /// # Errors
    /// [`StorageError::KeyNotFound`], a failed precondition, or the error of `try_update`.
    pub async fn guaranteed_update(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        options: UpdateOptions,
        mut try_update: impl AsyncFnMut(Option<Rc<Object>>, u32) -> Result<UpdatedObject, StorageError>,
    ) -> Result<Object, StorageError> {
        let etcd_key = self.prepare_key(key)?;
        let must_exist = !options.ignore_not_found;
        let (mut state, mut is_current) =
            self.initial_state(ctx, &etcd_key, options.cached, must_exist).await?;
        let (mut attempt, mut has_lost) = (0, false);
        loop {
            attempt += 1;
            if let Err(e) = options.preconditions.check(&etcd_key, state.object.as_deref()) {
                if is_current {
                    return Err(e);
                }
                state = self.read_existing(ctx, &etcd_key, must_exist, RouteReason::ConfirmCached).await?;
                is_current = true;
                continue;
            }
            let updated = match try_update(state.object.clone(), attempt).await {
                Ok(c) => c,
                Err(e) if is_current => return Err(e),
                Err(e) => {
                    // The cached object may be stale: retry if etcd has a newer one.
                    let cached_revision = state.revision;
                    state =
                        self.read_existing(ctx, &etcd_key, must_exist, RouteReason::ConfirmCached).await?;
                    is_current = true;
                    if state.revision == cached_revision {
                        return Err(e);
                    }
                    continue;
                }
            };
            if core::mem::take(&mut has_lost) {
                self.env.sim.journal().conflict(etcd_key.as_bytes(), ctx, true);
            }
            let span = self.env.stage(ctx, Stage::Storage).await;
            self.record_operation(&span, || StorageOp::GuaranteedUpdate {
                key: etcd_key.clone(),
                attempt,
                expected_revision: state.revision,
            });
            let inner = span.inside(ctx);
            let data = self.serialize(inner, &updated.object).await?;
            if !state.stale && data == state.data {
                if !is_current {
                    state =
                        self.read_existing(inner, &etcd_key, must_exist, RouteReason::ConfirmCached).await?;
                    is_current = true;
                    if data != state.data {
                        span.record(|| Attribute::StorageResult(StorageResult::StaleCache));
                        continue;
                    }
                }
                if !state.stale {
                    span.record(|| Attribute::StorageResult(StorageResult::Unchanged));
                    return self.decode(&state.data, state.revision).map(Rc::unwrap_or_clone);
                }
            }
            let value = self.encrypt(inner, &etcd_key, &data).await?;
            let lease = self.leases.get(&self.env, &self.client, inner, updated.ttl).await?;
            let mut req = txn::update(&etcd_key.clone().into_bytes().into(), state.revision, value, lease);
            if !self.env.sim.has_safeguard(Safeguard::ModRevisionComparison) {
                req.compare.clear();
            }
            self.name_in_journal(&etcd_key, &updated.object);
            let resp = self.transact(inner, TxnKind::Update, req).await?;
            if resp.succeeded {
                let revision = txn::revision(&resp);
                span.record(|| Attribute::StorageResult(StorageResult::Written { revision }));
                return self.decode(&data, revision).map(Rc::unwrap_or_clone);
            }
            span.record(|| Attribute::StorageResult(StorageResult::Conflict));
            state = match txn::current_kv(&resp) {
                Some(kv) => self.read_value(span.inside(ctx), Reader::Request, &kv).await?,
                None if must_exist => return Err(StorageError::KeyNotFound { key: etcd_key }),
                None => ObjectState::absent(),
            };
            (is_current, has_lost) = (true, true);
        }
    }
}
