//! Accepts connections. Each has one task, which handles its requests sequentially.

use super::{ApiServer, handler_chain};
use crate::endpoints::Reply;
use bytes::Bytes;
use sim::{Conn, Ctx, Listener};
use std::rc::Rc;
use wire::http::{Limits, Parser, Request, Response};

/// Go's response to plain HTTP on a TLS port.
const PLAIN_HTTP_ERROR: &[u8] =
    b"HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n";

pub(super) async fn accept(server: Rc<ApiServer>, listener: Listener) {
    while let Some(conn) = listener.accept().await {
        let process = server.deps.env.process.clone();
        process.spawn(serve(server.clone(), conn));
    }
}

async fn serve(server: Rc<ApiServer>, conn: Conn) {
    let uses_tls = tls::accept(&conn).is_ok();
    let limits = Limits { body: 64 << 20, ..Limits::default() };
    let mut parser = Parser::requests(limits);
    let mut partial: Option<Request> = None;
    let mut next_ctx: Option<Ctx> = None;
    loop {
        match parser.next_request(&mut partial) {
            Ok(Some(_)) if !uses_tls => {
                let _ = conn.send(Bytes::from_static(PLAIN_HTTP_ERROR), next_ctx).await;
                conn.close();
                return;
            }
            Ok(Some(_)) if !server.lifecycle.accepts_requests() => return conn.close(),
            Ok(Some(req)) => {
                let ctx = next_ctx.take().unwrap_or_else(|| {
                    let request = trace::Request::http(&req.method, &req.target);
                    server.deps.env.sim.trace().begin(request, trace::Client::from_process(conn.peer()))
                });
                let close = req.header("connection").is_some_and(|c| c.eq_ignore_ascii_case("close"));
                let (head, version) = (req.method == "HEAD", req.version);
                let disconnected = async { while receive(&conn, &mut parser, &mut next_ctx).await {} };
                match handler_chain::handle(&server, ctx, req, &conn, disconnected).await {
                    Reply::Complete(mut resp) => {
                        resp.version = version;
                        let bytes = if head { head_only(&resp) } else { resp.encode() };
                        if conn.send(bytes, Some(ctx)).await.is_err() {
                            return;
                        }
                    }
                    Reply::Streamed => {
                        conn.close();
                        return;
                    }
                }
                if close {
                    conn.close();
                    return;
                }
            }
            Ok(None) => {
                if !receive(&conn, &mut parser, &mut next_ctx).await {
                    return;
                }
            }
            Err(e) => {
                let resp = Response::new(400)
                    .with_header("Content-Type", "text/plain; charset=utf-8")
                    .with_header("Connection", "close")
                    .with_body(format!("400 Bad Request: {e}"));
                let _ = conn.send(resp.encode(), next_ctx).await;
                conn.close();
                return;
            }
        }
    }
}

/// Waits for the next part of a request, and notes its trace in `ctx`. Returns false if the client has disconnected.
async fn receive(conn: &Conn, parser: &mut Parser, ctx: &mut Option<Ctx>) -> bool {
    let Some(frame) = conn.recv().await else { return false };
    *ctx = frame.ctx.or(*ctx);
    parser.push(&frame.body);
    true
}

/// Encodes a response without its body.
fn head_only(resp: &Response) -> Bytes {
    let full = resp.encode();
    full.slice(..full.len() - resp.body.len())
}
