//! Storage errors and their conversion to API statuses (`storage/errors`).

use crate::conversion::ConversionError;
use apimachinery::errors::ApiError;
use encryption::TransformError;
use wire::rpc::{Code, Status, errors as etcd};

/// The failure of a storage operation. It displays as upstream's error does.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum StorageError {
    /// No object is stored at the key.
    #[error(
        "StorageError: key not found, Code: 1, Key: {key}, ResourceVersion: 0, AdditionalErrorMsg: <nil>"
    )]
    KeyNotFound {
        /// The etcd key.
        key: String,
    },
    /// A create found an object at the key.
    #[error("StorageError: key exists, Code: 2, Key: {key}, ResourceVersion: 0, AdditionalErrorMsg: <nil>")]
    KeyExists {
        /// The etcd key.
        key: String,
    },
    /// A precondition failed.
    #[error(
        "StorageError: invalid object, Code: 4, Key: {key}, ResourceVersion: 0, AdditionalErrorMsg: {reason}"
    )]
    InvalidObject {
        /// The etcd key.
        key: String,
        /// The precondition, with the expected and the actual value.
        reason: String,
    },
    /// The key is empty, has a `.` or `..` segment, or is outside the resource prefix.
    #[error("{0}")]
    InvalidKey(String),
    /// The object passed to a create has a resourceVersion.
    #[error("resourceVersion should not be set on objects to be created")]
    ResourceVersionSetOnCreate,
    /// The value could not be encrypted or decrypted.
    #[error("{0}")]
    Transform(TransformError),
    /// The value of one key in a list could not be decrypted.
    #[error("unable to transform key {key:?}: {source}")]
    TransformKey {
        /// The etcd key.
        key: String,
        /// The cause.
        source: TransformError,
    },
    /// The plaintext could not be decoded.
    #[error("{0}")]
    Decode(String),
    /// A [`StorageError::Transform`] of a corrupt object. Upstream does not know the revision at that point.
    #[error("data from the storage is not transformable revision=0: {0}")]
    Untransformable(Box<StorageError>),
    /// A [`StorageError::Decode`] of a corrupt object.
    #[error("object not decodable revision={revision}: {source}")]
    Undecodable {
        /// The mod_revision of the value.
        revision: i64,
        /// The cause.
        source: Box<StorageError>,
    },
    /// A get or list found a corrupt object.
    #[error(
        "StorageError: corrupt object, Code: 7, Key: {key}, ResourceVersion: 0, AdditionalErrorMsg: {source}"
    )]
    CorruptObject {
        /// The key. Only that of a list has the path prefix.
        key: String,
        /// [`StorageError::Untransformable`] or [`StorageError::Undecodable`].
        source: Box<StorageError>,
    },
    /// The object could not be converted to the storage version.
    #[error(transparent)]
    Conversion(#[from] ConversionError),
    /// The update function chose not to write, for example because the object is to be deleted.
    #[error("update aborted")]
    Aborted,
    /// An API status, such as a rejection by the caller's update function or an expired list.
    #[error("{0}")]
    Api(Box<ApiError>),
    /// The etcd request failed.
    #[error("{}", etcd_error_message(.0))]
    Etcd(Status),
}

impl From<ApiError> for StorageError {
    fn from(e: ApiError) -> StorageError {
        StorageError::Api(Box::new(e))
    }
}

impl From<Status> for StorageError {
    fn from(s: Status) -> StorageError {
        StorageError::Etcd(s)
    }
}

/// Formats an etcd error like the Go client, which omits the `rpc error:` prefix for known errors.
pub fn etcd_error_message(s: &Status) -> String {
    if s.etcd_error().is_some() { s.message.clone() } else { s.to_string() }
}

/// Returns whether a write exceeded the size limit of etcd or its client (upstream's `isTooLargeError`).
pub fn is_too_large(e: &ApiError) -> bool {
    e.message == etcd::REQUEST_TOO_LARGE.text || e.message.contains("trying to send message larger than max")
}

/// The operation that failed, which determines the API status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    /// A read of one object.
    Get,
    /// A list, or the start of a watch.
    List,
    /// A create.
    Create,
    /// An update.
    Update,
    /// A delete.
    Delete,
}

impl StorageError {
    /// Adds the key to the error of a corrupt object. Other errors are unchanged.
    pub(crate) fn at_key(self, key: &str) -> StorageError {
        match self {
            StorageError::Untransformable(_) | StorageError::Undecodable { .. } => {
                StorageError::CorruptObject { key: key.to_owned(), source: Box::new(self) }
            }
            other => other,
        }
    }

    /// Converts the failure of `op` on the object `name` to an API status.
    pub fn interpret(self, op: Operation, group: &str, resource: &str, name: &str) -> ApiError {
        match self {
            StorageError::Api(e) => *e,
            StorageError::KeyNotFound { .. } if !matches!(op, Operation::Create | Operation::List) => {
                ApiError::not_found(group, resource, name)
            }
            StorageError::KeyExists { .. } if op == Operation::Create => {
                ApiError::already_exists(group, resource, name)
            }
            StorageError::KeyExists { .. } | StorageError::InvalidObject { .. } => {
                ApiError::conflict(group, resource, name, &self.to_string())
            }
            StorageError::Transform(_)
            | StorageError::TransformKey { .. }
            | StorageError::Untransformable(_)
            | StorageError::CorruptObject { .. } => ApiError::internal(&self.to_string()),
            StorageError::Etcd(s) if matches!(s.code, Code::DeadlineExceeded | Code::Canceled) => {
                ApiError::timeout(
                    "request did not complete within requested timeout - context deadline exceeded",
                )
            }
            other => ApiError::raw(other.to_string()),
        }
    }
}
