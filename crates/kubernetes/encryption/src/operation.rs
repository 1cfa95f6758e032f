//! The per-prefix operations that the transformation metrics count.

use crate::TransformError;

/// The `transformation_type` metric label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    /// `from_storage`
    FromStorage,
    /// `to_storage`
    ToStorage,
}

/// One increment of `apiserver_storage_transformation_operations_total`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Label `transformation_type`.
    pub direction: Direction,
    /// Label `transformer_prefix`: the prefix, `identity` for plaintext read by a chain, empty for plaintext written by
    /// one, `unknown` when nothing matched.
    pub prefix: String,
    /// Label `status`: `OK`, a gRPC code or `unknown-non-grpc`.
    pub status: &'static str,
}

impl Operation {
    pub(crate) fn new(
        direction: Direction,
        prefix: impl Into<String>,
        error: Option<&TransformError>,
    ) -> Operation {
        Operation {
            direction,
            prefix: prefix.into(),
            status: error.map_or("OK", TransformError::status_label),
        }
    }
}

impl Direction {
    /// Returns the value of the label.
    pub fn label(self) -> &'static str {
        match self {
            Direction::FromStorage => "from_storage",
            Direction::ToStorage => "to_storage",
        }
    }
}
