//! The Watch service, which multiplexes watchers on a bidirectional stream (etcd
//! `api/etcdserverpb/rpc.proto`).

use super::*;
use bytes::Bytes;

/// One message from the client on a watch stream.
#[derive(Clone, PartialEq, prost::Message)]
pub struct WatchRequest {
    #[prost(oneof = "watch_request::RequestUnion", tags = "1, 2, 3")]
    pub request_union: Option<watch_request::RequestUnion>,
}

pub mod watch_request {
    #[derive(Clone, PartialEq, prost::Oneof)]
    pub enum RequestUnion {
        #[prost(message, tag = "1")]
        CreateRequest(super::WatchCreateRequest),
        #[prost(message, tag = "2")]
        CancelRequest(super::WatchCancelRequest),
        #[prost(message, tag = "3")]
        ProgressRequest(super::WatchProgressRequest),
    }
}

/// Adds a watcher to the stream.
#[derive(Clone, PartialEq, prost::Message)]
pub struct WatchCreateRequest {
    /// The key, or the start of the range.
    #[prost(bytes = "bytes", tag = "1")]
    pub key: Bytes,
    /// The exclusive end of the range. Empty selects only `key`; `\0` selects all keys from `key` onward.
    #[prost(bytes = "bytes", tag = "2")]
    pub range_end: Bytes,
    /// The first revision to deliver. 0 means the next revision.
    #[prost(int64, tag = "3")]
    pub start_revision: i64,
    /// Sends periodic progress notifications while there are no events.
    #[prost(bool, tag = "4")]
    pub progress_notify: bool,
    /// [`watch_create_request::FilterType`] numbers.
    #[prost(enumeration = "watch_create_request::FilterType", repeated, tag = "5")]
    pub filters: Vec<i32>,
    /// Includes the previous version in each event.
    #[prost(bool, tag = "6")]
    pub prev_kv: bool,
    /// An ID unique within the stream, or 0 to let the server choose.
    #[prost(int64, tag = "7")]
    pub watch_id: i64,
    /// Responses above the size limit may be split.
    #[prost(bool, tag = "8")]
    pub fragment: bool,
}

pub mod watch_create_request {
    /// An event type to omit.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, prost::Enumeration)]
    #[repr(i32)]
    pub enum FilterType {
        NoPut = 0,
        NoDelete = 1,
    }
}

/// Removes a watcher from the stream.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct WatchCancelRequest {
    #[prost(int64, tag = "1")]
    pub watch_id: i64,
}

/// Requests a progress notification. The server responds only if all watchers on the stream are synced.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct WatchProgressRequest {}

/// One message from the server on a watch stream.
#[derive(Clone, PartialEq, prost::Message)]
pub struct WatchResponse {
    #[prost(message, optional, tag = "1")]
    pub header: Option<ResponseHeader>,
    #[prost(int64, tag = "2")]
    pub watch_id: i64,
    /// Acknowledges a create request.
    #[prost(bool, tag = "3")]
    pub created: bool,
    /// The watcher was cancelled and receives no more events.
    #[prost(bool, tag = "4")]
    pub canceled: bool,
    /// The compaction revision, if the watcher was cancelled because it needed compacted history.
    #[prost(int64, tag = "5")]
    pub compact_revision: i64,
    #[prost(string, tag = "6")]
    pub cancel_reason: String,
    /// The events continue in the next response.
    #[prost(bool, tag = "7")]
    pub fragment: bool,
    /// The events of one revision are never split across responses, unless `fragment` is set.
    #[prost(message, repeated, tag = "11")]
    pub events: Vec<crate::mvccpb::Event>,
}
