//! Turns a real request into a call, and the call's replies into a real response.

use crate::router::{Call, Router};
use bytes::Bytes;
use http_body_util::BodyExt;
use hyper::body::{Body, Frame, Incoming};
use hyper::header::{CONTENT_TYPE, HeaderMap};
use hyper::{Request, Response};
use protocol::external::{CallId, Headers, Message, Reply, Server};
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use tokio::sync::SemaphorePermit;

/// A body is cut off at this size. That is above the API server's limit of 3 MiB, so it rejects the request itself.
const MAX_BODY: usize = 4 << 20;

/// Makes hyper reset the stream, or close an HTTP/1.1 connection.
#[derive(Debug, thiserror::Error)]
#[error("the call was aborted")]
pub struct Aborted;

pub async fn handle(
    router: Arc<Router>,
    server: Server,
    connection: CallId,
    request: Request<Incoming>,
) -> Result<Response<Replies>, Aborted> {
    let (head, body) = request.into_parts();
    let target = head.uri.path_and_query().ok_or(Aborted)?.to_string();
    let text = |bytes| String::from_utf8_lossy(bytes).into_owned();
    let headers =
        head.headers.iter().map(|(name, value)| (name.to_string(), text(value.as_bytes()))).collect();
    let is_grpc =
        head.headers.get(CONTENT_TYPE).is_some_and(|value| value.as_bytes().starts_with(b"application/grpc"));
    let mut call = match server {
        Server::Member(member) if is_grpc => {
            let call = router.call(Message::GrpcOpen { member, path: target, headers }).await;
            tokio::spawn(stream_requests(router, call.id, body));
            call
        }
        _ => {
            let (body, _permits) = read_body(&router, body).await.ok_or(Aborted)?;
            let method = head.method.to_string();
            router.call(Message::Http { server, connection, method, target, headers, body }).await
        }
    };
    let Reply::Head { status, headers, end } = call.next().await else { return Err(Aborted) };
    let mut response = Response::new(Replies((!end).then_some(call)));
    *response.status_mut() = status.try_into().map_err(|_| Aborted)?;
    *response.headers_mut() = header_map(headers);
    Ok(response)
}

/// Returns the body and its share of the budget, or `None` if the client has gone or the budget is used up.
async fn read_body(router: &Router, mut body: Incoming) -> Option<(Vec<u8>, SemaphorePermit<'_>)> {
    let (mut bytes, mut permits) = (Vec::new(), router.uploads.try_acquire_many(0).ok()?);
    // The excess is read too, because a client that is still sending could miss the response.
    while let Some(frame) = body.frame().await {
        let mut data = frame.ok()?.into_data().unwrap_or_default();
        data.truncate(MAX_BODY - bytes.len());
        permits.merge(router.uploads.try_acquire_many(data.len() as u32).ok()?);
        bytes.extend_from_slice(&data);
    }
    Some((bytes, permits))
}

/// Forwards a gRPC call's requests until the client half-closes it, or it ends.
async fn stream_requests(router: Arc<Router>, id: CallId, mut body: Incoming) {
    while let Ok(frame) = body.frame().await.transpose() {
        let end = frame.is_none() || body.is_end_stream();
        let data = frame.and_then(|frame| frame.into_data().ok()).unwrap_or_default().into();
        if !router.send(id, Message::GrpcData { data, end }).await || end {
            return;
        }
    }
}

/// Omits invalid fields, as Go's server does.
fn header_map(headers: Headers) -> HeaderMap {
    headers
        .into_iter()
        .filter_map(|(name, value)| Some((name.try_into().ok()?, value.try_into().ok()?)))
        .collect()
}

/// A response body. It has no call once it has ended.
pub struct Replies(Option<Call>);

impl Body for Replies {
    type Data = Bytes;
    type Error = Aborted;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Aborted>>> {
        let Some(call) = &mut self.0 else { return Poll::Ready(None) };
        Poll::Ready(match ready!(call.poll_next(cx)) {
            Reply::Data(data) => Some(Ok(Frame::data(data.into()))),
            Reply::End { trailers } => {
                self.0 = None;
                (!trailers.is_empty()).then(|| Ok(Frame::trailers(header_map(trailers))))
            }
            Reply::Aborted | Reply::Connected | Reply::Head { .. } => Some(Err(Aborted)),
        })
    }

    fn is_end_stream(&self) -> bool {
        self.0.is_none()
    }
}
