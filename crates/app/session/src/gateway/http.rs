//! Forwards one HTTP request, and streams its response.

use super::caller::{Caller, Endpoint};
use kube_client::transport::HttpClient;
use protocol::external::Reply;
use wire::http::{Headers, Request, Version};

/// The fields that describe a connection or its framing. The real and the simulated connection each have their own.
const HOP_BY_HOP: [&str; 4] = ["connection", "expect", "keep-alive", "transfer-encoding"];

const NO_UPGRADE: &str = "not modelled here: connection upgrades (exec, attach, port-forward, WebSocket)";

/// Returns `None` if the connection fails before the response is complete.
pub async fn call(caller: Caller, mut request: Request) -> Option<()> {
    // A server may ignore the offer of HTTP/2 without TLS.
    if request.header("upgrade").is_some_and(|protocol| protocol != "h2c") {
        let status = serde_json::json!({
            "kind": "Status", "apiVersion": "v1", "status": "Failure", "message": NO_UPGRADE, "code": 501
        });
        let headers = vec![("content-type".into(), "application/json".into())];
        caller.reply(Reply::Head { status: 501, headers, end: false });
        caller.reply(Reply::Data(status.to_string().into_bytes()));
    } else {
        request.headers = end_to_end(request.headers);
        request.headers.retain(|(name, _)| name != "content-length");
        forward(&caller, request).await?;
    }
    caller.reply(Reply::End { trailers: Vec::new() });
    Some(())
}

async fn forward(caller: &Caller, request: Request) -> Option<()> {
    let Endpoint { address, tls } = caller.endpoint.clone()?;
    let mut client = HttpClient::new(caller.process.sim(), &caller.process, &address);
    if let Some(config) = tls {
        client = client.with_tls_config(config, Version::Http2);
    }
    let ctx = caller.begin_trace(trace::Request::http(&request.method, &request.target));
    let mut response = client.stream(Some(ctx), request).await.ok()?;
    let headers = end_to_end(core::mem::take(&mut response.head.headers));
    caller.reply(Reply::Head { status: response.head.status, headers, end: false });
    while let Some(data) = response.next().await.ok()? {
        caller.reply(Reply::Data(data.into()));
    }
    Some(())
}

fn end_to_end(mut headers: Headers) -> Headers {
    headers.retain(|(name, _)| !HOP_BY_HOP.iter().any(|own| name.eq_ignore_ascii_case(own)));
    headers
}
