//! Delete: remove the key if it has not changed since it was checked (`conditionalDelete`).

use super::{State, Store, txn};
use crate::env::OptionalSpan;
use crate::error::StorageError;
use crate::interface::Preconditions;
use crate::object::Object;
use sim::Ctx;
use std::rc::Rc;
use trace::{Attribute, Stage, StorageOp, StorageResult, TxnKind};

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
        let full = self.prepare(key)?;
        let mut current = cached.is_none();
        let mut state = match cached {
            Some(obj) => {
                let revision = i64::try_from(obj.resource_version()).unwrap_or(0);
                State { object: Some(obj), revision, ..State::absent() }
            }
            None => self.read_existing(ctx, &full, true).await?,
        };
        loop {
            let Some(obj) = state.object.clone() else {
                return Err(StorageError::KeyNotFound { key: full });
            };
            let checked = match preconditions.check(&full, &obj) {
                Ok(()) => validate(obj.clone()).await,
                Err(e) => Err(e),
            };
            if let Err(e) = checked {
                if current {
                    return Err(e);
                }
                let old = state.revision;
                state = self.read_existing(ctx, &full, true).await?;
                current = true;
                if state.revision == old {
                    return Err(e);
                }
                continue;
            }
            let span = self.env.stage(ctx, Stage::Storage).await;
            span.record(|| {
                Attribute::Storage(StorageOp::Delete { key: full.clone(), expected_revision: state.revision })
            });
            span.pass();
            let req = txn::delete(&full.clone().into_bytes().into(), state.revision);
            let resp = self.transact(span.inside(ctx), TxnKind::Delete, req).await?;
            if resp.succeeded {
                let revision = txn::revision(&resp);
                span.record(|| Attribute::StorageResult(StorageResult::Written { revision }));
                let mut last = (*obj).clone();
                last.set_resource_version(revision);
                return Ok(last);
            }
            span.record(|| Attribute::StorageResult(StorageResult::Conflict));
            state = match txn::read_back(&resp) {
                Some(kv) => self.open(&kv)?,
                None => return Err(StorageError::KeyNotFound { key: full }),
            };
            current = true;
        }
    }
}
