//! Reads a range as a stream of chunks (clientv3 `GetStream`). Unlike a unary read, it is never retried.

use crate::{Client, Stream, TracedCall, deadline_exceeded};
use prost::Message;
use sim::Ctx;
use wire::etcdserverpb::{RangeRequest, RangeResponse, RangeStreamResponse};
use wire::rpc::Status;

const PATH: &str = "/etcdserverpb.KV/RangeStream";

impl Client {
    /// Calls `KV/RangeStream` with the client's timeout, and merges the chunks into one response.
    ///
    /// # Errors
    /// Those of [`Client::range`], and `Unimplemented` for a request that sorts or filters.
    pub async fn range_stream(&self, ctx: Option<Ctx>, req: RangeRequest) -> Result<RangeResponse, Status> {
        let traced = self.trace_call(ctx, PATH, &req.encode_to_vec()).await;
        let client = traced.as_ref().map_or(self, |traced| &traced.client);
        let read = client.read_chunks(traced.as_ref().map(TracedCall::ctx).or(ctx), &req);
        let result = match self.timeout {
            Some(timeout) => {
                self.sim().timeout(timeout, read).await.unwrap_or_else(|_| Err(deadline_exceeded()))
            }
            None => read.await,
        };
        if let Some(traced) = traced {
            if let Some(error) = self.endpoints.error().filter(|_| result == Err(deadline_exceeded())) {
                traced.record_unsent(error);
            }
            let merged =
                |response: &RangeResponse| RangeStreamResponse { range_response: Some(response.clone()) };
            let encoded = result.as_ref().map(|response| merged(response).encode_to_vec());
            traced.finish(encoded.as_deref().map_err(|status| *status)).await;
        }
        result
    }

    async fn read_chunks(&self, ctx: Option<Ctx>, req: &RangeRequest) -> Result<RangeResponse, Status> {
        let stream = Stream::<_, RangeStreamResponse>::open(self, ctx, PATH, &Vec::new).await?;
        stream.send(req)?;
        stream.close_send();
        let mut merged = RangeResponse::default();
        while let Some(message) = stream.recv().await? {
            let mut chunk = message.range_response.unwrap_or_default();
            merged.kvs.append(&mut chunk.kvs);
            merged = RangeResponse { kvs: merged.kvs, ..chunk };
        }
        Ok(merged)
    }
}
