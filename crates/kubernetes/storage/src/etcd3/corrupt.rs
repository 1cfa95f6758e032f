//! Corrupt objects: values that cannot be decrypted or decoded (`storage/etcd3/corrupt_obj_deleter.go`).
//!
//! Every operation reads the current value first, so a corrupt object can be neither updated nor deleted. With
//! `AllowUnsafeMalformedObjectDeletion`, errors name its key, and it can be deleted without being read.

use super::{Store, txn};
use crate::env::OptionalSpan;
use crate::error::StorageError;
use apimachinery::errors::{ApiError, StatusCause, StatusDetails, StatusReason, qualified};
use bytes::Bytes;
use sim::Ctx;
use trace::{Attribute, Stage, StorageOp, StorageResult, TxnKind};

/// The number of corrupt objects that a list reports.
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
    pub(super) fn corrupt_list_error(&self, errors: &[StorageError]) -> StorageError {
        let cause = |reason: &str, field: &str, message: String| StatusCause {
            reason: reason.to_owned(),
            field: field.to_owned(),
            message,
        };
        let causes = errors.iter().enumerate().map(|(i, error)| match error {
            StorageError::CorruptObject { key, .. } if i < MAX_REPORTED => {
                cause("UnexpectedServerResponse", key, error.to_string())
            }
            _ => cause("FieldValueTooMany", "", "too many errors, the list is truncated".to_owned()),
        });
        let details = StatusDetails {
            name: "list".to_owned(),
            group: self.group.clone(),
            kind: self.resource.clone(),
            causes: causes.collect(),
            ..StatusDetails::default()
        };
        let message =
            format!("failed to read one or more {} from the storage", qualified(&self.group, &self.resource));
        ApiError {
            details: Some(Box::new(details)),
            ..ApiError::new(500, StatusReason::StorageReadError, message)
        }
        .into()
    }

    /// Deletes `key` without decrypting or decoding its value. A missing key is not an error.
    pub async fn delete_unread(&self, ctx: Option<Ctx>, key: &str) -> Result<(), StorageError> {
        let key = self.prepare_key(key)?;
        let mut current = self.read_unchecked(ctx, &key).await?.kvs.pop();
        while let Some(kv) = current {
            let span = self.env.stage(ctx, Stage::Storage).await;
            self.record_operation(&span, || StorageOp::Delete {
                key: key.clone(),
                expected_revision: kv.mod_revision,
            });
            let request = txn::delete(&Bytes::from(key.clone()), kv.mod_revision);
            let response = self.transact(span.inside(ctx), TxnKind::Delete, request).await?;
            if response.succeeded {
                span.record(|| {
                    Attribute::StorageResult(StorageResult::Written { revision: txn::revision(&response) })
                });
                break;
            }
            span.record(|| Attribute::StorageResult(StorageResult::Conflict));
            current = txn::current_kv(&response);
        }
        Ok(())
    }
}
