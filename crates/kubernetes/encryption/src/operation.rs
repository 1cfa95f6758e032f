//! The per-prefix operations that the transformation metrics count.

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
    /// Label `status`: `OK`, or `unknown-non-grpc` on an error.
    pub ok: bool,
}

impl Operation {
    pub(crate) fn new(direction: Direction, prefix: impl Into<String>, ok: bool) -> Operation {
        Operation { direction, prefix: prefix.into(), ok }
    }
}
