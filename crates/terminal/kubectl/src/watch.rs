//! Decodes a watch stream, one JSON event per line.

use crate::{Call, ExitError};
use apimachinery::json::Json;
use kube_client::transport::ResponseStream;
use wire::http::Request;

/// An open watch.
pub(crate) struct Events {
    stream: ResponseStream,
    buf: Vec<u8>,
}

impl Call {
    /// Opens a watch.
    pub(crate) async fn events(&self, req: Request) -> Result<Events, ExitError> {
        Ok(Events { stream: self.http.stream(req).await?, buf: Vec::new() })
    }
}

impl Events {
    /// Returns the next watch event, or `None` when the server closes the watch.
    pub(crate) async fn next(&mut self, call: &Call) -> Result<Option<Json>, ExitError> {
        loop {
            if let Some(end) = self.buf.iter().position(|b| *b == b'\n') {
                let line: Vec<u8> = self.buf.drain(..=end).collect();
                match Json::parse(&line) {
                    Ok(event) => return Ok(Some(event)),
                    Err(_) => continue,
                }
            }
            match call.http.part(&mut self.stream).await? {
                Some(part) => self.buf.extend_from_slice(&part),
                None => return Ok(None),
            }
        }
    }
}
