//! Reads the objects that exist when a watch starts (`sync` in `storage/etcd3/watcher.go`).

use super::decode::Reader;
use super::range::{MAX_PAGE, key_after};
use super::{ObjectState, Store};
use crate::object::Object;
use apimachinery::errors::ApiError;
use bytes::Bytes;
use sim::Ctx;
use std::ops::ControlFlow;
use std::rc::Rc;
use wire::etcdserverpb::RangeRequest;
use wire::mvccpb::KeyValue;
use wire::prefix_end;

impl Store {
    /// Passes each object at `key`, a prefix if `recursive`, to `consume`, with its size in etcd in bytes. Returns the
    /// revision at which they were read. Unlike a list, this stops at the first unreadable value.
    ///
    /// # Errors
    /// 500 if a request fails or a value is unreadable. The error is logged.
    pub(crate) async fn initial_events(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        recursive: bool,
        consume: &mut dyn FnMut(Rc<Object>, usize),
    ) -> Result<i64, ApiError> {
        let key = self.etcd_key(key);
        let is_streamed = recursive && self.range_stream;
        let mut request = RangeRequest {
            range_end: if recursive { prefix_end(key.as_bytes()) } else { Bytes::new() },
            key: key.into_bytes().into(),
            limit: if recursive && !is_streamed { MAX_PAGE } else { 0 },
            ..RangeRequest::default()
        };
        loop {
            let response = self.range(ctx, request.clone(), is_streamed).await;
            let response = response.map_err(|status| self.sync_failed(&status))?;
            let keep = |kv: &KeyValue, state: ObjectState| {
                state.object.into_iter().for_each(|object| consume(object, kv.value.len()));
                ControlFlow::Continue(())
            };
            self.read_values(ctx, Reader::Watch, &response.kvs, keep)
                .await
                .map_err(|(_, e)| self.unreadable_event(&e))?;
            if request.revision == 0 {
                request.revision = response.header.map_or(0, |header| header.revision);
            }
            match response.kvs.last().filter(|_| response.more) {
                Some(last) => request.key = key_after(&last.key),
                None => return Ok(request.revision),
            }
        }
    }
}
