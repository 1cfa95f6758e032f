//! The plugin's gRPC server. It serves both API versions on one socket.

use crate::{Plugin, Request, v1beta1, v2};
use bytes::Bytes;
use sim::{Conn, Listener};
use std::collections::BTreeMap;
use wire::grpc::{self, Frame, Headers, MessageReader};
use wire::rpc::{Code, Status};

/// The version that the plugin reports. It is not that of the crate, so that a release alone changes no run.
const RUNTIME_VERSION: &str = "0.1.0";

/// gRPC's default limit, in bytes.
const MAX_MESSAGE: u32 = 4 << 20;

pub(crate) async fn accept(plugin: Plugin, listener: Listener) {
    while let Some(conn) = listener.accept().await {
        plugin.process().spawn(serve(plugin.clone(), conn));
    }
}

/// Serves the one call of a connection.
async fn serve(plugin: Plugin, conn: Conn) {
    let Some((headers, request)) = read_stream(&conn).await else { return };
    plugin.process().sim().sleep(plugin.delay()).await;
    let response = handle(&plugin, grpc::header(&headers, ":path").unwrap_or_default(), request);
    let headers = |headers, end_stream| Frame::Headers { stream: 1, headers, end_stream };
    let frames = match response {
        Ok(data) => vec![
            headers(grpc::response_headers(), false),
            Frame::Data { stream: 1, data, end_stream: false },
            headers(grpc::trailers(&Ok(()), false), true),
        ],
        Err(status) => vec![headers(grpc::trailers(&Err(status), true), true)],
    };
    for frame in frames {
        let _ = conn.send_now(frame.encode(), None); // the client may have timed out
    }
}

/// Reads one direction of a unary call: its last header block, and its message. Returns `None` if it is cut short.
pub(crate) async fn read_stream(conn: &Conn) -> Option<(Headers, Bytes)> {
    let (mut last, mut reader) = (Headers::new(), MessageReader::new(MAX_MESSAGE));
    loop {
        let ended = match Frame::decode(&conn.recv().await?.body).ok()? {
            Frame::Headers { headers, end_stream, .. } => {
                last = headers;
                end_stream
            }
            Frame::Data { data, end_stream, .. } => {
                reader.push(data);
                end_stream
            }
            Frame::Reset { .. } => return None,
            Frame::GoAway => false,
        };
        if ended {
            return Some((last, reader.next_message().ok()?.unwrap_or_default()));
        }
    }
}

/// Runs a method, and returns its length-prefixed response.
pub(crate) fn handle(plugin: &Plugin, method: &str, body: Bytes) -> Result<Bytes, Status> {
    fn run<R: Request>(
        body: Bytes,
        f: impl FnOnce(R) -> Result<R::Response, Status>,
    ) -> Result<Bytes, Status> {
        Ok(grpc::encode_message(&f(grpc::decode(body)?)?))
    }
    match method {
        v2::StatusRequest::METHOD => run(body, |_: v2::StatusRequest| {
            Ok(v2::StatusResponse {
                version: "v2".into(),
                healthz: plugin.healthz(),
                key_id: plugin.current_key_id(),
            })
        }),
        v2::EncryptRequest::METHOD => run(body, |request: v2::EncryptRequest| {
            let ciphertext = plugin.encrypt(&request.plaintext)?;
            Ok(v2::EncryptResponse {
                ciphertext,
                key_id: plugin.current_key_id(),
                annotations: BTreeMap::new(),
            })
        }),
        v2::DecryptRequest::METHOD => run(body, |request: v2::DecryptRequest| {
            Ok(v2::DecryptResponse { plaintext: plugin.decrypt(&request.key_id, &request.ciphertext)? })
        }),
        v1beta1::VersionRequest::METHOD => run(body, |_: v1beta1::VersionRequest| {
            let (runtime_name, runtime_version) = (plugin.process().name().into(), RUNTIME_VERSION.into());
            Ok(v1beta1::VersionResponse { version: v1beta1::VERSION.into(), runtime_name, runtime_version })
        }),
        v1beta1::EncryptRequest::METHOD => run(body, |request: v1beta1::EncryptRequest| {
            Ok(v1beta1::EncryptResponse { cipher: plugin.encrypt(&request.plain)? })
        }),
        v1beta1::DecryptRequest::METHOD => run(body, |request: v1beta1::DecryptRequest| {
            let plain = plugin.key_ids().iter().find_map(|id| plugin.decrypt(id, &request.cipher).ok());
            let no_key = || Status::new(Code::InvalidArgument, "no key decrypts the ciphertext");
            Ok(v1beta1::DecryptResponse { plain: plain.ok_or_else(no_key)? })
        }),
        _ => Err(Status::new(Code::Unimplemented, format!("unknown method {method}"))),
    }
}
