//! The KV service: ranges, puts, deletes, transactions and compaction (etcd `api/etcdserverpb/rpc.proto`).

use bytes::Bytes;

/// Metadata included in every response.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct ResponseHeader {
    /// Derived from a SHA-1 hash of the initial member IDs.
    #[prost(uint64, tag = "1")]
    pub cluster_id: u64,
    /// ID of the responding member.
    #[prost(uint64, tag = "2")]
    pub member_id: u64,
    /// The store's revision at the time of the response.
    #[prost(int64, tag = "3")]
    pub revision: i64,
    /// Raft term of the last applied entry.
    #[prost(uint64, tag = "4")]
    pub raft_term: u64,
}

/// Request for `/etcdserverpb.KV/Range`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RangeRequest {
    /// The key, or the start of the range.
    #[prost(bytes = "bytes", tag = "1")]
    pub key: Bytes,
    /// The exclusive end of the range. Empty selects only `key`; `\0` selects all keys from `key` onward.
    #[prost(bytes = "bytes", tag = "2")]
    pub range_end: Bytes,
    /// Maximum number of keys to return. 0 means no limit.
    #[prost(int64, tag = "3")]
    pub limit: i64,
    /// The revision to read at. 0 or less means the latest.
    #[prost(int64, tag = "4")]
    pub revision: i64,
    /// A [`range_request::SortOrder`].
    #[prost(enumeration = "range_request::SortOrder", tag = "5")]
    pub sort_order: i32,
    /// A [`range_request::SortTarget`].
    #[prost(enumeration = "range_request::SortTarget", tag = "6")]
    pub sort_target: i32,
    /// Reads locally without ReadIndex, so the result may be stale.
    #[prost(bool, tag = "7")]
    pub serializable: bool,
    /// Omits values.
    #[prost(bool, tag = "8")]
    pub keys_only: bool,
    /// Returns only `count`.
    #[prost(bool, tag = "9")]
    pub count_only: bool,
    /// Inclusive filter bound, like the next three fields. 0 disables it.
    #[prost(int64, tag = "10")]
    pub min_mod_revision: i64,
    #[prost(int64, tag = "11")]
    pub max_mod_revision: i64,
    #[prost(int64, tag = "12")]
    pub min_create_revision: i64,
    #[prost(int64, tag = "13")]
    pub max_create_revision: i64,
}

pub mod range_request {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, prost::Enumeration)]
    #[repr(i32)]
    pub enum SortOrder {
        /// Ascending, which for the key target requires no sorting.
        None = 0,
        Ascend = 1,
        Descend = 2,
    }

    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, prost::Enumeration)]
    #[repr(i32)]
    pub enum SortTarget {
        Key = 0,
        Version = 1,
        Create = 2,
        Mod = 3,
        Value = 4,
    }
}

/// Response from `/etcdserverpb.KV/Range`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RangeResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(message, repeated, tag = "2")]
    pub kvs: Vec<crate::mvccpb::KeyValue>,
    /// Whether `limit` truncated the result.
    #[prost(bool, tag = "3")]
    pub more: bool,
    /// Number of keys in the range, ignoring the limit and filters.
    #[prost(int64, tag = "4")]
    pub count: i64,
}

/// One message of the response from `/etcdserverpb.KV/RangeStream`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RangeStreamResponse {
    /// Some of the keys. Only the last message has `header`, `more` and `count`.
    #[prost(message, optional, tag = "1")]
    pub range_response: Option<RangeResponse>,
}

/// Request for `/etcdserverpb.KV/Put`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct PutRequest {
    /// Must not be empty.
    #[prost(bytes = "bytes", tag = "1")]
    pub key: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    pub value: Bytes,
    /// ID of the lease to attach, or 0.
    #[prost(int64, tag = "3")]
    pub lease: i64,
    /// Returns the previous version.
    #[prost(bool, tag = "4")]
    pub prev_kv: bool,
    /// Keeps the current value.
    #[prost(bool, tag = "5")]
    pub ignore_value: bool,
    /// Keeps the current lease.
    #[prost(bool, tag = "6")]
    pub ignore_lease: bool,
}

/// Response from `/etcdserverpb.KV/Put`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct PutResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// The previous version, if requested and present.
    #[prost(message, optional, tag = "2")]
    pub prev_kv: Option<crate::mvccpb::KeyValue>,
}

/// Request for `/etcdserverpb.KV/DeleteRange`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DeleteRangeRequest {
    /// The key, or the start of the range.
    #[prost(bytes = "bytes", tag = "1")]
    pub key: Bytes,
    /// The exclusive end of the range. Empty selects only `key`; `\0` selects all keys from `key` onward.
    #[prost(bytes = "bytes", tag = "2")]
    pub range_end: Bytes,
    /// Returns the deleted key-value pairs.
    #[prost(bool, tag = "3")]
    pub prev_kv: bool,
}

/// Response from `/etcdserverpb.KV/DeleteRange`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DeleteRangeResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// Number of deleted keys.
    #[prost(int64, tag = "2")]
    pub deleted: i64,
    /// The deleted pairs in key order, if requested.
    #[prost(message, repeated, tag = "3")]
    pub prev_kvs: Vec<crate::mvccpb::KeyValue>,
}

/// One operation of a transaction.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RequestOp {
    #[prost(oneof = "request_op::Request", tags = "1, 2, 3, 4")]
    pub request: Option<request_op::Request>,
}

pub mod request_op {
    #[derive(Clone, PartialEq, prost::Oneof)]
    pub enum Request {
        /// Sees the writes of earlier operations in the transaction.
        #[prost(message, tag = "1")]
        RequestRange(super::RangeRequest),
        /// A transaction may put each key only once.
        #[prost(message, tag = "2")]
        RequestPut(super::PutRequest),
        /// Must not overlap the transaction's puts.
        #[prost(message, tag = "3")]
        RequestDeleteRange(super::DeleteRangeRequest),
        /// A nested transaction. Its comparisons are evaluated together with the outer ones.
        #[prost(message, tag = "4")]
        RequestTxn(super::TxnRequest),
    }
}

/// The response to one operation of a transaction.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ResponseOp {
    #[prost(oneof = "response_op::Response", tags = "1, 2, 3, 4")]
    pub response: Option<response_op::Response>,
}

pub mod response_op {
    #[derive(Clone, PartialEq, prost::Oneof)]
    pub enum Response {
        #[prost(message, tag = "1")]
        ResponseRange(super::RangeResponse),
        #[prost(message, tag = "2")]
        ResponsePut(super::PutResponse),
        #[prost(message, tag = "3")]
        ResponseDeleteRange(super::DeleteRangeResponse),
        #[prost(message, tag = "4")]
        ResponseTxn(super::TxnResponse),
    }
}

/// One condition of a transaction, evaluated before any of its operations.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Compare {
    /// A [`compare::CompareResult`].
    #[prost(enumeration = "compare::CompareResult", tag = "1")]
    pub result: i32,
    /// A [`compare::CompareTarget`].
    #[prost(enumeration = "compare::CompareTarget", tag = "2")]
    pub target: i32,
    /// The key, or the start of the range.
    #[prost(bytes = "bytes", tag = "3")]
    pub key: Bytes,
    /// The value to compare with; absent means zero or empty.
    #[prost(oneof = "compare::TargetUnion", tags = "4, 5, 6, 7, 8")]
    pub target_union: Option<compare::TargetUnion>,
    /// If set, the comparison must hold for every key in the range.
    #[prost(bytes = "bytes", tag = "64")]
    pub range_end: Bytes,
}

pub mod compare {
    use bytes::Bytes;

    #[derive(Clone, PartialEq, prost::Oneof)]
    pub enum TargetUnion {
        #[prost(int64, tag = "4")]
        Version(i64),
        #[prost(int64, tag = "5")]
        CreateRevision(i64),
        #[prost(int64, tag = "6")]
        ModRevision(i64),
        /// Compared bytewise.
        #[prost(bytes = "bytes", tag = "7")]
        Value(Bytes),
        #[prost(int64, tag = "8")]
        Lease(i64),
    }

    /// The relation that must hold.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, prost::Enumeration)]
    #[repr(i32)]
    pub enum CompareResult {
        Equal = 0,
        /// The key's property is greater than the given one.
        Greater = 1,
        /// The key's property is less than the given one.
        Less = 2,
        NotEqual = 3,
    }

    /// The property of the key that is compared.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, prost::Enumeration)]
    #[repr(i32)]
    pub enum CompareTarget {
        /// The version; 0 when the key is absent.
        Version = 0,
        /// The create revision; 0 when the key is absent.
        Create = 1,
        /// The mod revision; 0 when the key is absent.
        Mod = 2,
        /// The value. The comparison fails when the key is absent.
        Value = 3,
        /// The lease ID; 0 when the key is absent.
        Lease = 4,
    }
}

/// Request for `/etcdserverpb.KV/Txn`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct TxnRequest {
    /// Conditions, all of which must hold.
    #[prost(message, repeated, tag = "1")]
    pub compare: Vec<Compare>,
    /// Operations to run if all comparisons hold.
    #[prost(message, repeated, tag = "2")]
    pub success: Vec<RequestOp>,
    /// Operations to run otherwise.
    #[prost(message, repeated, tag = "3")]
    pub failure: Vec<RequestOp>,
}

/// Response from `/etcdserverpb.KV/Txn`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct TxnResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    /// Whether the conditions held.
    #[prost(bool, tag = "2")]
    pub succeeded: bool,
    /// Responses of the executed branch, in request order.
    #[prost(message, repeated, tag = "3")]
    pub responses: Vec<ResponseOp>,
}

/// Request for `/etcdserverpb.KV/Compact`, which discards the history before a revision.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct CompactionRequest {
    /// The first revision that stays readable.
    #[prost(int64, tag = "1")]
    pub revision: i64,
    /// Waits until the compacted revisions are removed from the backend.
    #[prost(bool, tag = "2")]
    pub physical: bool,
}

/// Response from `/etcdserverpb.KV/Compact`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct CompactionResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
}
