//! Incremental HTTP parsing. `httparse` reads header fields and chunk sizes; this module tracks body framing.
//!
//! The start line is split here because `httparse` rejects the textual `HTTP/2` (see [`Version`]).

use super::{Headers, Request, Response, Version, forbids_body, header};
use bytes::{Buf, Bytes, BytesMut};
use httparse::Status;

/// Size limits for incoming messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Maximum head size in bytes. Go's default is 1 MiB.
    pub head: u64,
    /// Maximum number of header fields.
    pub fields: u32,
    /// Maximum body size in bytes. Does not apply to chunked bodies.
    pub body: u64,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits { head: 1 << 20, fields: 256, body: 256 << 20 }
    }
}

/// Request line and header fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestHead {
    /// The method, such as `GET`.
    pub method: String,
    /// Path and query.
    pub target: String,
    /// The protocol version.
    pub version: Version,
    /// Fields in order.
    pub headers: Headers,
}

/// Status line and header fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResponseHead {
    /// The status code.
    pub status: u16,
    /// The protocol version.
    pub version: Version,
    /// Fields in order.
    pub headers: Headers,
}

impl ResponseHead {
    /// Combines the head with its body.
    pub fn with_body(self, body: impl Into<Bytes>) -> Response {
        let ResponseHead { status, version, headers } = self;
        Response { status, version, headers, body: body.into() }
    }

    /// Encodes the head, including the terminating blank line.
    pub fn encode(&self) -> Bytes {
        let mut out = BytesMut::new();
        self.clone().with_body("").put_head(&mut out, self.headers.len());
        out.extend_from_slice(b"\r\n");
        out.freeze()
    }
}

/// A parsed part of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// A request begins.
    Request(RequestHead),
    /// A response begins.
    Response(ResponseHead),
    /// A part of the body.
    Body(Bytes),
    /// The message is complete; another may follow.
    End,
}

/// An error from parsing a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ParseError {
    /// The head is not well-formed.
    #[error("malformed HTTP head")]
    Head,
    /// The head is larger than [`Limits::head`] or has more fields than [`Limits::fields`].
    #[error("HTTP head too large")]
    HeadTooLarge,
    /// The body is larger than [`Limits::body`].
    #[error("http: request body too large")]
    BodyTooLarge,
    /// `Content-Length` is not a number, or has conflicting values.
    #[error("bad Content-Length")]
    ContentLength,
    /// A Transfer-Encoding other than chunked.
    #[error("unsupported transfer encoding")]
    TransferEncoding,
    /// A chunk has an invalid size or terminator.
    #[error("invalid chunk in chunked body")]
    Chunk,
    /// The connection ended inside a message.
    #[error("unexpected EOF")]
    UnexpectedEof,
}

#[derive(Debug)]
enum State {
    Head,
    /// Bytes remaining in the body or the current chunk.
    Body(u64),
    ChunkSize,
    ChunkEnd,
    Trailers,
    UntilEof,
    Finish,
    Closed,
}

/// Reads one direction of a connection.
#[derive(Debug)]
pub struct Parser {
    requests: bool,
    limits: Limits,
    buf: BytesMut,
    state: State,
    no_body: bool,
    eof: bool,
    body: u64,
    chunked: bool,
}

impl Parser {
    /// Creates a parser for requests.
    pub fn requests(limits: Limits) -> Parser {
        Parser {
            requests: true,
            limits,
            buf: BytesMut::new(),
            state: State::Head,
            no_body: false,
            eof: false,
            body: 0,
            chunked: false,
        }
    }

    /// Creates a parser for responses.
    pub fn responses(limits: Limits) -> Parser {
        Parser { requests: false, ..Parser::requests(limits) }
    }

    /// Treats the next response as having no body, as for a HEAD request.
    pub fn expect_no_body(&mut self) {
        self.no_body = true;
    }

    /// Appends bytes received from the connection.
    pub fn push(&mut self, bytes: &[u8]) {
        self.buf.extend_from_slice(bytes);
    }

    /// Signals the end of the connection.
    pub fn push_eof(&mut self) {
        self.eof = true;
    }

    /// Returns whether the parser is between messages with an empty buffer.
    #[cfg(test)]
    pub(super) fn is_idle(&self) -> bool {
        matches!(self.state, State::Head) && self.buf.is_empty()
    }

    /// Returns the next event, or `None` if more bytes are needed. After an error, close the connection.
    pub fn next_event(&mut self) -> Result<Option<Event>, ParseError> {
        loop {
            match self.state {
                State::Closed => return Ok(None),
                State::Head => {
                    if self.buf.is_empty() {
                        return Ok(None);
                    }
                    match self.parse_head()? {
                        Some(e) => return Ok(Some(e)),
                        None if self.eof => return Err(ParseError::UnexpectedEof),
                        None => return Ok(None),
                    }
                }
                State::Finish => {
                    self.state = State::Head;
                    return Ok(Some(Event::End));
                }
                State::UntilEof => {
                    if !self.buf.is_empty() {
                        return Ok(Some(Event::Body(self.take_body(u64::MAX)?)));
                    }
                    if self.eof {
                        self.state = State::Closed;
                        return Ok(Some(Event::End));
                    }
                    return Ok(None);
                }
                State::Body(remaining) => {
                    if self.buf.is_empty() {
                        return self.need_more();
                    }
                    let data = self.take_body(remaining)?;
                    self.state = match (remaining - data.len() as u64, self.chunked) {
                        (0, false) => State::Finish,
                        (0, true) => State::ChunkEnd,
                        (remaining, _) => State::Body(remaining),
                    };
                    return Ok(Some(Event::Body(data)));
                }
                State::ChunkSize => {
                    let Some(line) = self.take_line(1 << 12)? else { return self.need_more() };
                    // httparse would read a missing size as zero.
                    let n = match httparse::parse_chunk_size(&line) {
                        Ok(Status::Complete((_, n))) if line[0].is_ascii_hexdigit() => n,
                        _ => return Err(ParseError::Chunk),
                    };
                    self.state = if n == 0 { State::Trailers } else { State::Body(n) };
                }
                State::ChunkEnd => {
                    let Some(line) = self.take_line(2)? else { return self.need_more() };
                    if !matches!(&line[..], b"\r\n" | b"\n") {
                        return Err(ParseError::Chunk);
                    }
                    self.state = State::ChunkSize;
                }
                State::Trailers => {
                    let Some(line) = self.take_line(1 << 13)? else { return self.need_more() };
                    if matches!(&line[..], b"\r\n" | b"\n") {
                        self.state = State::Finish;
                    }
                }
            }
        }
    }

    /// Returns the next complete request. `partial` holds an incomplete one between calls.
    pub fn next_request(&mut self, partial: &mut Option<Request>) -> Result<Option<Request>, ParseError> {
        while let Some(e) = self.next_event()? {
            match e {
                Event::Request(h) => {
                    *partial = Some(Request {
                        method: h.method,
                        target: h.target,
                        version: h.version,
                        headers: h.headers,
                        body: Bytes::new(),
                    })
                }
                Event::Body(b) => {
                    if let Some(r) = partial {
                        r.body = join(&r.body, b);
                    }
                }
                Event::End => return Ok(partial.take()),
                Event::Response(_) => {}
            }
        }
        Ok(None)
    }

    /// Returns the next complete response. `partial` holds an incomplete one between calls.
    pub fn next_response(&mut self, partial: &mut Option<Response>) -> Result<Option<Response>, ParseError> {
        while let Some(e) = self.next_event()? {
            match e {
                Event::Response(h) => *partial = Some(h.with_body(Bytes::new())),
                Event::Body(b) => {
                    if let Some(r) = partial {
                        r.body = join(&r.body, b);
                    }
                }
                Event::End => return Ok(partial.take()),
                Event::Request(_) => {}
            }
        }
        Ok(None)
    }

    fn need_more(&self) -> Result<Option<Event>, ParseError> {
        if self.eof { Err(ParseError::UnexpectedEof) } else { Ok(None) }
    }

    /// Consumes up to `remaining` body bytes.
    fn take_body(&mut self, remaining: u64) -> Result<Bytes, ParseError> {
        let n = (self.buf.len() as u64).min(remaining);
        self.body = self.body.saturating_add(n);
        // A chunked body, such as a watch, has no size limit.
        if !self.chunked && self.body > self.limits.body {
            return Err(ParseError::BodyTooLarge);
        }
        Ok(self.buf.split_to(n as usize).freeze())
    }

    /// Consumes a line including its terminator. Returns `None` if it is incomplete.
    fn take_line(&mut self, max: usize) -> Result<Option<Bytes>, ParseError> {
        match self.buf.iter().position(|b| *b == b'\n') {
            Some(i) if i < max => Ok(Some(self.buf.split_to(i + 1).freeze())),
            None if self.buf.len() < max => Ok(None),
            _ => Err(ParseError::Chunk),
        }
    }

    /// Consumes the start line and header fields. Returns `None` if the head is incomplete.
    fn take_head(&mut self) -> Result<Option<(String, Headers)>, ParseError> {
        if !self.buf.first().is_some_and(u8::is_ascii_graphic) {
            return Err(ParseError::Head);
        }
        let head = &self.buf[..(self.buf.len() as u64).min(self.limits.head) as usize];
        let line_len = head.iter().position(|b| *b == b'\n').map_or(head.len(), |i| i + 1);
        let lines = head.split(|b| *b == b'\n').take_while(|line| !matches!(line, [] | [b'\r'])).count();
        let mut slots = vec![httparse::EMPTY_HEADER; lines.min(self.limits.fields as usize)];
        let (fields_len, fields) = match httparse::parse_headers(&head[line_len..], &mut slots) {
            Ok(Status::Complete(parsed)) => parsed,
            Ok(Status::Partial) if head.len() == self.buf.len() => return Ok(None),
            Ok(Status::Partial) | Err(httparse::Error::TooManyHeaders) => {
                return Err(ParseError::HeadTooLarge);
            }
            Err(_) => return Err(ParseError::Head),
        };
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let start_line = text(head[..line_len].trim_ascii_end());
        let headers = fields.iter().map(|field| (field.name.to_owned(), text(field.value))).collect();
        self.buf.advance(line_len + fields_len);
        Ok(Some((start_line, headers)))
    }

    fn parse_head(&mut self) -> Result<Option<Event>, ParseError> {
        let Some((first, mut headers)) = self.take_head()? else { return Ok(None) };
        let parts: Vec<&str> = first.splitn(3, ' ').collect();
        let version = |name: &str| match name {
            "HTTP/2" => Ok(Version::Http2),
            "HTTP/1.1" | "HTTP/1.0" => Ok(Version::Http1),
            _ => Err(ParseError::Head),
        };
        let event = match parts.as_slice() {
            [method, target, name] if self.requests => {
                let (method, target) = ((*method).to_owned(), (*target).to_owned());
                let version = version(name)?;
                canonicalize_names(&mut headers, version);
                Event::Request(RequestHead { method, target, version, headers })
            }
            [name, status, ..] if !self.requests => {
                let (version, status) = (version(name)?, status.parse().map_err(|_| ParseError::Head)?);
                canonicalize_names(&mut headers, version);
                Event::Response(ResponseHead { status, version, headers })
            }
            _ => return Err(ParseError::Head),
        };
        self.body = 0;
        self.chunked = false;
        let (headers, status, version) = match &event {
            Event::Request(h) => (&h.headers, None, h.version),
            Event::Response(h) => (&h.headers, Some(h.status), h.version),
            _ => unreachable!("the event is a head"),
        };
        let mut state = match (content_length(headers)?, status) {
            (Some(0), _) | (None, None) => State::Finish,
            (Some(n), _) => {
                if n > self.limits.body {
                    return Err(ParseError::BodyTooLarge);
                }
                State::Body(n)
            }
            (None, Some(_)) if version == Version::Http2 => {
                self.chunked = true;
                State::ChunkSize
            }
            (None, Some(_)) => State::UntilEof,
        };
        if let Some(coding) = header(headers, "transfer-encoding") {
            if !coding.trim().eq_ignore_ascii_case("chunked") {
                return Err(ParseError::TransferEncoding);
            }
            self.chunked = true;
            state = State::ChunkSize;
        }
        if let Some(status) = status {
            if forbids_body(status) || self.no_body {
                state = State::Finish;
            }
            if status >= 200 {
                self.no_body = false;
            }
        }
        self.state = state;
        Ok(Some(event))
    }
}

/// Canonicalizes HTTP/2 header names as Go does: `content-type` becomes `Content-Type`.
fn canonicalize_names(headers: &mut Headers, version: Version) {
    for (name, _) in headers.iter_mut().filter(|_| version == Version::Http2) {
        let words = name
            .split('-')
            .map(|w| w.get(..1).unwrap_or_default().to_uppercase() + w.get(1..).unwrap_or_default());
        *name = words.collect::<Vec<_>>().join("-");
    }
}

fn content_length(headers: &Headers) -> Result<Option<u64>, ParseError> {
    let mut found = None;
    for (_, v) in headers.iter().filter(|(n, _)| n.eq_ignore_ascii_case("content-length")) {
        let v = v.trim();
        if v.is_empty() || !v.bytes().all(|b| b.is_ascii_digit()) {
            return Err(ParseError::ContentLength);
        }
        let n: u64 = v.parse().map_err(|_| ParseError::ContentLength)?;
        if found.is_some_and(|f| f != n) {
            return Err(ParseError::ContentLength);
        }
        found = Some(n);
    }
    Ok(found)
}

fn join(a: &Bytes, b: Bytes) -> Bytes {
    if a.is_empty() {
        return b;
    }
    let mut out = BytesMut::with_capacity(a.len() + b.len());
    out.extend_from_slice(a);
    out.extend_from_slice(&b);
    out.freeze()
}
