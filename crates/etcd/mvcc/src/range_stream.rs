//! Splits a range into the chunks of a RangeStream response (etcd `server/etcdserver/v3_server.go`, `rangeStream`).
//!
//! ```text
//!   35 keys:   │ 10 keys │ 20 keys │ 5 keys, header, count │
//! ```
//!
//! Every chunk is read at the revision of the first. Merged, they are the response of Range, unless the request has
//! a sort target without an order: as upstream does, that sorts each chunk, and continues after its last key.

use crate::store::Store;
use prost::Message;
use wire::etcdserverpb::{RangeRequest, RangeResponse};
use wire::rpc::Status;

/// The number of keys in the first chunk.
const FIRST_CHUNK: i64 = 10;

impl Store {
    /// Reads a range in chunks. Their number of keys doubles while they have less than half of `target_bytes`, and
    /// halves above twice that. Only the last has `header`, `more` and `count`.
    ///
    /// # Errors
    /// As [`Store::range`].
    pub fn range_stream(
        &mut self,
        r: &RangeRequest,
        target_bytes: u64,
    ) -> Result<Vec<RangeResponse>, Status> {
        if r.count_only {
            return Ok(vec![self.range(r)?]);
        }
        let limit = if r.limit == 0 { i64::MAX } else { r.limit };
        let mut next = RangeRequest { limit: FIRST_CHUNK.min(limit), ..r.clone() };
        let (mut chunks, mut returned) = (Vec::new(), 0);
        loop {
            let chunk = self.range(&next)?;
            returned += chunk.kvs.len() as i64;
            let Some(last) = chunk.kvs.last().filter(|_| chunk.more) else {
                chunks.push(RangeResponse { count: returned, ..chunk });
                return Ok(chunks);
            };
            next.key = [&last.key[..], &[0]].concat().into();
            if returned == limit {
                let rest = self.range(&RangeRequest { count_only: true, ..next })?.count;
                chunks.push(RangeResponse { count: returned + rest, ..chunk });
                return Ok(chunks);
            }
            next.limit = match chunk.encoded_len() as u64 {
                bytes if bytes < target_bytes / 2 => next.limit * 2,
                bytes if bytes > target_bytes.saturating_mul(2) => (next.limit / 2).max(1),
                _ => next.limit,
            };
            next.limit = next.limit.min(limit - returned);
            chunks.push(RangeResponse { kvs: chunk.kvs, ..RangeResponse::default() });
        }
    }
}
