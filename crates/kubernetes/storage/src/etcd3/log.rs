//! What a store writes to the API server's log.

use super::Store;
use crate::error::{StorageError, etcd_error_message};
use apimachinery::errors::{ApiError, StatusReason};
use apimachinery::klog;
use encryption::TransformError;
use gocompat::strconv::quote;
use std::fmt::Display;
use wire::rpc::Status;

impl Store {
    /// Logs a failure for which the API has no reason, so that the client gets a bare 500 (`ErrorToAPIStatus`).
    pub fn log_if_unexpected(&self, error: &StorageError, status: &ApiError) {
        if status.code != 500 || status.reason != StatusReason::Unknown {
            return;
        }
        // Upstream prints the Go value before its text. That of other errors has private types and addresses.
        let text = quote(&status.message);
        let value = match error {
            StorageError::Etcd(s) if s.etcd_error().is_some() => {
                format!("rpctypes.EtcdError{{code:{:#x}, desc:{text}}}: ", s.code as u32)
            }
            StorageError::ResourceVersionSetOnCreate => format!("&errors.errorString{{s:{text}}}: "),
            _ => String::new(),
        };
        let text =
            format!("apiserver received an error that is not an metav1.Status: {value}{}", status.message);
        self.env.log_unhandled("status.go:71", &text);
    }

    /// Logs the failure of a provider whose prefix matched (`logTransformErr`).
    pub(super) fn log_decryption(&self, error: &TransformError) {
        if !matches!(error, TransformError::NoMatchingPrefix | TransformError::UnexpectedCiphertext) {
            let text = format!("\"failed to decrypt data\" err={}", klog::value(&error.to_string()));
            self.env.klog('E', "transformer.go:164", &text);
        }
    }

    pub(super) fn log_encryption(&self, error: &TransformError) {
        let text = format!("\"failed to encrypt data\" err={}", klog::value(&error.to_string()));
        self.env.klog('E', "transformer.go:179", &text);
    }

    /// Logs a value that a watch cannot read, and returns the 500 that ends the watch.
    pub(super) fn unreadable_event(&self, error: &dyn Display) -> ApiError {
        self.env.klog(
            'E',
            "watcher.go:664",
            &format!("failed to prepare current and previous objects: {error}"),
        );
        ApiError::internal(&error.to_string())
    }

    /// Like [`Store::unreadable_event`], for the deletion of a value that cannot be decrypted. Its reason tells a
    /// client that watching again cannot help (`corruptObjectDeletedError`).
    pub(super) fn corrupt_deletion(&self, error: &StorageError) -> ApiError {
        let message = format!("saw a DELETED event, but object data is corrupt - {error}");
        self.unreadable_event(&message);
        ApiError::new(500, StatusReason::StorageReadError, message)
    }

    /// Logs a failure of the request that starts a watch, and returns the 500 that ends the watch.
    pub(super) fn sync_failed(&self, status: &Status) -> ApiError {
        let error = etcd_error_message(status);
        self.env.klog('E', "watcher.go:458", &format!("failed to sync with latest state: {error}"));
        ApiError::internal(&error)
    }

    /// Logs the error that ends an etcd watch, and returns it as a 500 (`logWatchChannelErr`).
    pub(super) fn watch_failed(&self, error: &str) -> ApiError {
        self.env.klog('E', "watcher.go:425", &format!("watch chan error: {error}"));
        ApiError::internal(error)
    }
}
