//! HTTP requests and responses in text form.
//!
//! [`Request::encode`] and [`Response::encode`] write complete messages; [`chunk`] and [`LAST_CHUNK`] write a
//! streamed body, such as a watch. [`Parser`] reads them incrementally.
//!
//! Not modelled here: trailers (they are discarded), `Expect: 100-continue`, and transfer codings other than
//! chunked.

mod parse;

pub use parse::{Event, Limits, ParseError, Parser, RequestHead, ResponseHead};

use bytes::{Bytes, BytesMut};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// Percent-encodes a path segment or query value, except unreserved characters (RFC 3986, section 2.3).
pub fn escape(text: &str) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');
    utf8_percent_encode(text, ESCAPED).to_string()
}

/// Header fields in order, with the case of their names preserved.
pub type Headers = Vec<(String, String)>;

/// The protocol version. TLS connections negotiate HTTP/2 unless the client offers only HTTP/1.1.
///
/// HTTP/2 is represented as curl displays it: as text, with lower-case header names and no reason phrase. Its
/// binary framing is not modelled here, so a body of unknown length is chunked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Version {
    /// HTTP/1.1
    #[default]
    Http1,
    /// HTTP/2
    Http2,
}

impl Version {
    /// Returns the version token of the start line.
    pub fn name(self) -> &'static str {
        match self {
            Version::Http1 => "HTTP/1.1",
            Version::Http2 => "HTTP/2",
        }
    }

    /// Returns a header name in this version's case. `Host` represents HTTP/2's `:authority` and is
    /// unchanged.
    pub fn field(self, name: &str) -> String {
        match self {
            Version::Http2 if name != "Host" => name.to_ascii_lowercase(),
            _ => name.to_owned(),
        }
    }
}

/// Returns the first value of a header, ignoring the case of `name`.
pub fn header<'a>(headers: &'a [(String, String)], name: &str) -> Option<&'a str> {
    headers.iter().find(|(n, _)| n.eq_ignore_ascii_case(name)).map(|(_, v)| v.as_str())
}

/// A complete request.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Request {
    /// The method, such as `GET`.
    pub method: String,
    /// The path and query, such as `/api/v1/pods?limit=500`.
    pub target: String,
    /// The protocol version.
    pub version: Version,
    /// Header fields. The encoder adds `Content-Length`.
    pub headers: Headers,
    /// The body, without chunk framing.
    pub body: Bytes,
}

impl Request {
    /// Creates a request without headers or a body.
    pub fn new(method: impl Into<String>, target: impl Into<String>) -> Request {
        Request { method: method.into(), target: target.into(), ..Request::default() }
    }

    /// Adds a header field.
    #[must_use]
    pub fn with_header(mut self, name: impl Into<String>, value: impl Into<String>) -> Request {
        self.headers.push((name.into(), value.into()));
        self
    }

    /// Sets the body.
    #[must_use]
    pub fn with_body(mut self, body: impl Into<Bytes>) -> Request {
        self.body = body.into();
        self
    }

    /// Returns the first value of a header, ignoring the case of `name`.
    pub fn header(&self, name: &str) -> Option<&str> {
        header(&self.headers, name)
    }

    /// Returns the target without its query.
    pub fn path(&self) -> &str {
        self.target.split('?').next().unwrap_or("")
    }

    /// Returns the query string, which may be empty.
    pub fn query(&self) -> &str {
        self.target.split_once('?').map_or("", |(_, q)| q)
    }

    /// Encodes the request. Adds `Content-Length` if there is a body or the method expects one.
    pub fn encode(&self) -> Bytes {
        let mut out = BytesMut::with_capacity(USUAL_HEAD_BYTES + self.body.len());
        put(&mut out, &[&self.method, " ", &self.target, " ", self.version.name(), "\r\n"]);
        put_headers(&mut out, &self.headers, self.version);
        let expects_body = matches!(self.method.as_str(), "POST" | "PUT" | "PATCH");
        if (expects_body || !self.body.is_empty()) && self.header("content-length").is_none() {
            put_length(&mut out, self.body.len(), self.version);
        }
        out.extend_from_slice(b"\r\n");
        out.extend_from_slice(&self.body);
        out.freeze()
    }
}

/// A complete response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    /// The status code.
    pub status: u16,
    /// The protocol version.
    pub version: Version,
    /// Header fields. The encoders add `Content-Length` or `Transfer-Encoding`.
    pub headers: Headers,
    /// The body, without chunk framing.
    pub body: Bytes,
}

impl Response {
    /// Creates a response without headers or a body.
    pub fn new(status: u16) -> Response {
        Response { status, version: Version::Http1, headers: Vec::new(), body: Bytes::new() }
    }

    /// Adds a header field.
    #[must_use]
    pub fn with_header(mut self, name: impl Into<String>, value: impl Into<String>) -> Response {
        self.headers.push((name.into(), value.into()));
        self
    }

    /// Sets the body.
    #[must_use]
    pub fn with_body(mut self, body: impl Into<Bytes>) -> Response {
        self.body = body.into();
        self
    }

    /// Returns the first value of a header, ignoring the case of `name`.
    pub fn header(&self, name: &str) -> Option<&str> {
        header(&self.headers, name)
    }

    /// Encodes the response. Adds `Content-Length` unless the status forbids a body.
    pub fn encode(&self) -> Bytes {
        let mut out = BytesMut::with_capacity(USUAL_HEAD_BYTES + self.body.len());
        let length = !forbids_body(self.status) && self.header("content-length").is_none();
        // Go's server writes the date last in HTTP/2, and before the length in HTTP/1.1.
        let date = self.headers.last().filter(|h| h.0 == "Date" && length && self.version != Version::Http1);
        self.put_head(&mut out, self.headers.len() - usize::from(date.is_some()));
        if length {
            put_length(&mut out, self.body.len(), self.version);
        }
        put_headers(&mut out, date.map(core::slice::from_ref).unwrap_or_default(), self.version);
        out.extend_from_slice(b"\r\n");
        if !forbids_body(self.status) {
            out.extend_from_slice(&self.body);
        }
        out.freeze()
    }

    /// Encodes the head of a response whose body is streamed with [`chunk`].
    pub fn encode_chunked_head(&self) -> Bytes {
        let mut out = BytesMut::new();
        self.put_head(&mut out, self.headers.len());
        if self.version == Version::Http1 {
            out.extend_from_slice(b"Transfer-Encoding: chunked\r\n");
        }
        out.extend_from_slice(b"\r\n");
        out.freeze()
    }

    /// Writes the status line and the first `fields` headers.
    fn put_head(&self, out: &mut BytesMut, fields: usize) {
        let reason = if self.version == Version::Http1 { reason(self.status) } else { "" };
        put(out, &[self.version.name(), " ", &self.status.to_string(), " ", reason, "\r\n"]);
        put_headers(out, &self.headers[..fields], self.version);
    }
}

/// Encodes one chunk. Empty input produces no bytes, because an empty chunk would end the body.
pub fn chunk(part: &[u8]) -> Bytes {
    if part.is_empty() {
        return Bytes::new();
    }
    let mut out = BytesMut::with_capacity(part.len() + 20);
    put(&mut out, &[&format!("{:x}", part.len()), "\r\n"]);
    out.extend_from_slice(part);
    out.extend_from_slice(b"\r\n");
    out.freeze()
}

/// The end of a streamed body.
pub const LAST_CHUNK: &[u8] = b"0\r\n\r\n";

/// The space reserved for the start line and header fields of a message.
const USUAL_HEAD_BYTES: usize = 384;

/// Returns the reason phrase used by Go's `net/http`, or an empty string for an unknown status.
pub fn reason(status: u16) -> &'static str {
    match status {
        100 => "Continue",
        101 => "Switching Protocols",
        200 => "OK",
        201 => "Created",
        202 => "Accepted",
        204 => "No Content",
        206 => "Partial Content",
        301 => "Moved Permanently",
        302 => "Found",
        304 => "Not Modified",
        307 => "Temporary Redirect",
        400 => "Bad Request",
        401 => "Unauthorized",
        403 => "Forbidden",
        404 => "Not Found",
        405 => "Method Not Allowed",
        406 => "Not Acceptable",
        408 => "Request Timeout",
        409 => "Conflict",
        410 => "Gone",
        412 => "Precondition Failed",
        413 => "Request Entity Too Large",
        415 => "Unsupported Media Type",
        422 => "Unprocessable Entity",
        429 => "Too Many Requests",
        431 => "Request Header Fields Too Large",
        500 => "Internal Server Error",
        501 => "Not Implemented",
        502 => "Bad Gateway",
        503 => "Service Unavailable",
        504 => "Gateway Timeout",
        _ => "",
    }
}

fn forbids_body(status: u16) -> bool {
    status < 200 || status == 204 || status == 304
}

fn put(out: &mut BytesMut, parts: &[&str]) {
    for p in parts {
        out.extend_from_slice(p.as_bytes());
    }
}

fn put_length(out: &mut BytesMut, length: usize, version: Version) {
    put(out, &[&version.field("Content-Length"), ": ", &length.to_string(), "\r\n"]);
}

/// Writes header fields. Like Go's `net/http`, it replaces line breaks with spaces to prevent header
/// injection.
fn put_headers(out: &mut BytesMut, headers: &[(String, String)], version: Version) {
    for (n, v) in headers {
        put(out, &[&version.field(n), ": "]);
        if v.bytes().any(|b| matches!(b, b'\r' | b'\n')) {
            put(out, &[v.replace(['\r', '\n'], " ").trim()]);
        } else {
            put(out, &[v]);
        }
        out.extend_from_slice(b"\r\n");
    }
}

#[cfg(test)]
mod tests;
