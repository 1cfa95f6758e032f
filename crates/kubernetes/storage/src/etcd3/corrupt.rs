//! Corrupt objects: values that cannot be decrypted or decoded (`storage/etcd3/corrupt_obj_deleter.go`).
//!
//! Every operation reads the current value first, so a corrupt object can be neither updated nor deleted.
//! Errors name its key, and an unsafe deletion removes it, unless `AllowUnsafeMalformedObjectDeletion` is turned off.

use super::decode::Reader;
use super::{Store, txn};
use crate::env::OptionalSpan;
use crate::error::StorageError;
use apimachinery::errors::{ApiError, StatusCause, StatusDetails, StatusReason, qualified};
use bytes::Bytes;
use sim::Ctx;
use trace::{Attribute, RouteReason, Stage, StorageOp, StorageResult, TxnKind};
use wire::mvccpb::KeyValue;

/// The number of corrupt objects at which a list gives up.
pub(super) const MAX_REPORTED: usize = 100;

impl Store {
    /// Marks the failure to read a value as corruption, if that is enabled.
    pub(super) fn unreadable(&self, error: StorageError, revision: i64) -> StorageError {
        let source = Box::new(error);
        match *source {
            _ if !self.report_corrupt_objects => *source,
            StorageError::Transform(_) => StorageError::Untransformable(source),
            _ => StorageError::Undecodable { revision, source },
        }
    }

    /// Builds the status of a list from the [`StorageError::CorruptObject`] of each key that it could not read.
    /// There is at least one.
    pub(super) fn corrupt_list_error(&self, errors: &[StorageError]) -> StorageError {
        let cause = |reason: &str, field: &str, message: String| StatusCause {
            reason: reason.to_owned(),
            field: field.to_owned(),
            message,
        };
        let mut causes = Vec::new();
        for error in errors {
            if let StorageError::CorruptObject { key, .. } = error {
                causes.push(cause("UnexpectedServerResponse", key, error.to_string()));
            }
        }
        if errors.len() == MAX_REPORTED {
            causes.push(cause("FieldValueTooMany", "", "too many errors, the list is truncated".to_owned()));
        }
        let details = StatusDetails {
            name: "list".to_owned(),
            group: self.group.clone(),
            kind: self.resource.clone(),
            causes,
            ..StatusDetails::default()
        };
        let resource = qualified(&self.group, &self.resource);
        let mut message = format!("failed to read one or more {resource} from the storage: {}", errors[0]);
        if errors.len() > 1 {
            message += &format!(" (and {} more)", errors.len() - 1);
        }
        ApiError {
            details: Some(Box::new(details)),
            ..ApiError::new(500, StatusReason::StorageReadError, message)
        }
        .into()
    }

    /// Deletes the corrupt object at `key`, which it reads from etcd and never from the cache. A `dry_run` only checks.
    ///
    /// # Errors
    /// [`StorageError::KeyNotFound`], and [`StorageError::InvalidObject`] if the object is readable.
    pub async fn delete_corrupt(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        dry_run: bool,
    ) -> Result<(), StorageError> {
        let key = self.prepare_key(key)?;
        let route = self.env.stage(ctx, Stage::Route).await;
        self.record_route(&route, RouteReason::UnsafeDeletion, || StorageOp::Get { key: key.clone() });
        let current = self.read_unchecked(route.inside(ctx), &key).await?.kvs.pop();
        let mut revision = self.expect_corrupt(route.inside(ctx), &key, current).await?;
        drop(route);
        if dry_run {
            return Ok(());
        }
        loop {
            let span = self.env.stage(ctx, Stage::Storage).await;
            self.record_operation(&span, || StorageOp::Delete {
                key: key.clone(),
                expected_revision: revision,
            });
            let request = txn::delete(&Bytes::from(key.clone()), revision);
            let response = self.transact(span.inside(ctx), TxnKind::Delete, request).await?;
            if response.succeeded {
                span.record(|| {
                    Attribute::StorageResult(StorageResult::Written { revision: txn::revision(&response) })
                });
                return Ok(());
            }
            span.record(|| Attribute::StorageResult(StorageResult::Conflict));
            revision = self.expect_corrupt(span.inside(ctx), &key, txn::current_kv(&response)).await?;
        }
    }

    /// Returns the mod_revision of the `current` value of `key`, and fails unless it is unreadable.
    async fn expect_corrupt(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        current: Option<KeyValue>,
    ) -> Result<i64, StorageError> {
        let key = key.to_owned();
        let Some(kv) = current else { return Err(StorageError::KeyNotFound { key }) };
        if self.read_value(ctx, Reader::UnsafeDeletion, &kv).await.is_err() {
            return Ok(kv.mod_revision);
        }
        let reason = "unsafe deletion is not allowed because the object is decodable from storage".to_owned();
        Err(StorageError::InvalidObject { key, reason })
    }
}
