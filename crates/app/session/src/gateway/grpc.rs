//! Forwards one gRPC call in both directions.

use super::caller::Caller;
use super::grpc_trace::CallTrace;
use bytes::Bytes;
use etcd_client::http2;
use futures::channel::mpsc::UnboundedReceiver;
use futures::{FutureExt, StreamExt};
use protocol::external::Reply;
use wire::grpc::{Frame, Headers, trailers_status};
use wire::rpc::{Code, Status};

/// The call is the only stream of its connection.
const STREAM: u32 = 1;
/// The largest size of a request's header fields, as HTTP/2 counts it. They must fit in one frame.
const MAX_HEADER_BYTES: usize = 1 << 20;

/// Request bytes, and whether they are the last.
pub type Data = (Bytes, bool);

/// Returns `None` if the connection fails before the call has a status.
pub async fn call(
    caller: Caller,
    path: String,
    mut headers: Headers,
    requests: UnboundedReceiver<Data>,
) -> Option<()> {
    headers.splice(..0, [(":method".into(), "POST".into()), (":path".into(), path.clone())]);
    if headers.iter().map(|(name, value)| name.len() + value.len() + 32).sum::<usize>() > MAX_HEADER_BYTES {
        return None;
    }
    let mut trace = CallTrace::new(&caller, &path);
    let result = forward(&caller, headers, requests, &mut trace).await;
    if result.is_none() {
        trace.finish(Err(Status::new(Code::Unavailable, "error reading from server: EOF"))).await;
    }
    result
}

async fn forward(
    caller: &Caller,
    headers: Headers,
    mut requests: UnboundedReceiver<Data>,
    trace: &mut CallTrace<'_>,
) -> Option<()> {
    let conn = caller.dial().await?;
    conn.send_now(Frame::Headers { stream: STREAM, headers, end_stream: false }.encode(), None).ok()?;
    let mut has_head = false;
    loop {
        let received = futures::select_biased! {
            received = conn.recv().fuse() => received?,
            (data, end) = requests.select_next_some() => {
                let ctx = trace.sending(&data).await;
                conn.send_now(http2::join(&Frame::data(STREAM, data, end)), ctx).ok()?;
                continue;
            }
        };
        for frame in http2::split(received.body).ok()? {
            match frame {
                Frame::Data { data, .. } => {
                    trace.received(&data).await;
                    caller.reply(Reply::Data(data.into()));
                }
                Frame::Headers { mut headers, end_stream: end, .. } => {
                    if let Some(status) = trailers_status(&headers) {
                        trace.finish(status).await;
                    }
                    headers.retain(|(name, _)| !name.starts_with(':'));
                    caller.reply(match core::mem::replace(&mut has_head, true) {
                        false => Reply::Head { status: 200, headers, end },
                        true => Reply::End { trailers: headers },
                    });
                    if end {
                        return Some(());
                    }
                }
                Frame::Reset { .. } => return None,
                // The connection has only this call.
                Frame::GoAway => {}
            }
        }
    }
}
