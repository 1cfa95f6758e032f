//! Delete: remove the key if it has not changed since it was checked (`conditionalDelete`).

use super::decode::Reader;
use super::{ObjectState, Store, txn};
use crate::env::OptionalSpan;
use crate::error::StorageError;
use crate::interface::Preconditions;
use crate::object::Object;
use sim::Ctx;
use std::rc::Rc;
use trace::{Attribute, RouteReason, Stage, StorageOp, StorageResult, TxnKind};

impl Store {
    /// Deletes the object at `key` and returns its last state, with the revision of the deletion. It starts
    /// from `cached` if given, and repeats the checks whenever the object turns out to have changed.
    ///
    /// # Errors
    /// [`StorageError::KeyNotFound`], a failed precondition, or the error of `validate`.
    pub async fn delete(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        preconditions: &Preconditions,
        cached: Option<Rc<Object>>,
        mut validate: impl AsyncFnMut(Rc<Object>) -> Result<(), StorageError>,
    ) -> Result<Object, StorageError> {
        let etcd_key = self.prepare_key(key)?;
        let mut is_current = cached.is_none();
        let mut state = match cached {
            Some(obj) => {
                let revision = i64::try_from(obj.resource_version()).unwrap_or(0);
                ObjectState { object: Some(obj), revision, ..ObjectState::absent() }
            }
            None => self.read_existing(ctx, &etcd_key, true, RouteReason::CurrentObject).await?,
        };
        loop {
            let Some(obj) = state.object.clone() else {
                return Err(StorageError::KeyNotFound { key: etcd_key });
            };
            let checked = match preconditions.check(&etcd_key, Some(&obj)) {
                Ok(()) => validate(obj.clone()).await,
                Err(e) => Err(e),
            };
            if let Err(e) = checked {
                if is_current {
                    return Err(e);
                }
                let cached_revision = state.revision;
                state = self.read_existing(ctx, &etcd_key, true, RouteReason::ConfirmCached).await?;
                is_current = true;
                if state.revision == cached_revision {
                    return Err(e);
                }
                continue;
            }
            let span = self.env.stage(ctx, Stage::Storage).await;
            self.record_operation(&span, || StorageOp::Delete {
                key: etcd_key.clone(),
                expected_revision: state.revision,
            });
            let req = txn::delete(&etcd_key.clone().into_bytes().into(), state.revision);
            self.name_in_journal(&etcd_key, &obj);
            let resp = self.transact(span.inside(ctx), TxnKind::Delete, req).await?;
            if resp.succeeded {
                let revision = txn::revision(&resp);
                span.record(|| Attribute::StorageResult(StorageResult::Written { revision }));
                let mut last = (*obj).clone();
                last.set_resource_version(revision);
                return Ok(last);
            }
            span.record(|| Attribute::StorageResult(StorageResult::Conflict));
            state = match txn::current_kv(&resp) {
                Some(kv) => self.read_value(span.inside(ctx), Reader::Request, &kv).await?,
                None => return Err(StorageError::KeyNotFound { key: etcd_key }),
            };
            // A graceful deletion updates the object first, so the cached one is usually just that one write behind.
            if is_current {
                self.env.sim.journal().conflict(etcd_key.as_bytes(), ctx, true);
            }
            is_current = true;
        }
    }
}
