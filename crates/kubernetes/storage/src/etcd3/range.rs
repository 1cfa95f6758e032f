//! The requests with which lists and watches read the stored objects.
//!
//! Range makes etcd hold its whole response in memory. RangeStream sends the same keys in chunks, all from one
//! revision. The client does not retry it, so a list fails if its member dies or the leader changes.

use super::Store;
use bytes::Bytes;
use sim::Ctx;
use wire::etcdserverpb::{RangeRequest, RangeResponse};
use wire::rpc::Status;

/// The most keys that one Range requests when a list has to read on (`maxLimit`).
pub(super) const MAX_PAGE: i64 = 10_000;

impl Store {
    /// Sends `request`, as a RangeStream if it `is_streamed`, and counts it in the metrics.
    pub(super) async fn range(
        &self,
        ctx: Option<Ctx>,
        request: RangeRequest,
        is_streamed: bool,
    ) -> Result<RangeResponse, Status> {
        let timed = self.time_request(match is_streamed {
            true => "listStream",
            false if request.range_end.is_empty() => "get",
            false => "list",
        });
        let result = match is_streamed {
            true => self.client.range_stream(ctx, request).await,
            false => self.client.range(ctx, request).await,
        };
        timed.finish(&result);
        result
    }
}

/// Returns the first possible key after `key`.
pub(super) fn key_after(key: &[u8]) -> Bytes {
    [key, &[0]].concat().into()
}
