//! gRPC framing: headers, messages and trailers.
//!
//! Each frame of a simulated connection carries one HTTP/2 [`Frame`]. Calls are multiplexed by stream ID.
//!
//! ```text
//!   frame    │ length: 3 │ type: 1 │ flags: 1 │ stream: 4 │ payload
//!   message  │ compressed: 1 │ length: 4 │ protobuf          (inside DATA payloads)
//! ```
//!
//! Not modelled here: the connection preface, SETTINGS, PING, WINDOW_UPDATE (flow control), GOAWAY,
//! CONTINUATION, HPACK's Huffman coding and dynamic table, padding, and gRPC compression.

mod frame;
mod methods;

pub use frame::{Frame, FrameError};
pub use methods::METHODS;

use crate::rpc::{Code, Status};
use bytes::{Buf, BufMut, Bytes, BytesMut};
use percent_encoding::{AsciiSet, CONTROLS, percent_decode_str, utf8_percent_encode};
use std::time::Duration;

/// A method of a gRPC service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Method {
    /// The service name without its package, such as `KV`.
    pub service: &'static str,
    /// The method name, such as `Range`.
    pub name: &'static str,
    /// The most that a call can change. See [`Method::modifies_with`].
    pub modifies: trace::Modifies,
    /// The `:path` of a call.
    pub path: &'static str,
    /// Full name of the request message.
    pub request: &'static str,
    /// Full name of the response message.
    pub response: &'static str,
    /// The client sends a stream of requests.
    pub client_streaming: bool,
    /// The server sends a stream of responses.
    pub server_streaming: bool,
}

/// Looks up an etcd method by its `:path`.
pub fn method(path: &str) -> Option<&'static Method> {
    METHODS.iter().find(|m| m.path == path)
}

/// Header fields in order; names in lower case.
pub type Headers = Vec<(String, String)>;

/// Returns the first value of the lower-case header `name`.
pub fn header<'a>(headers: &'a [(String, String)], name: &str) -> Option<&'a str> {
    headers.iter().find(|(n, _)| n == name).map(|(_, v)| v.as_str())
}

/// Builds the request headers in grpc-go's order. `timeout` is the time until the deadline, and `metadata`
/// holds extra fields such as `hasleader` or `token`.
pub fn request_headers(
    path: &str,
    authority: &str,
    timeout: Option<Duration>,
    metadata: &[(String, String)],
) -> Headers {
    let field = |n: &str, v: &str| (n.to_string(), v.to_string());
    let mut h = vec![
        field(":method", "POST"),
        field(":scheme", "http"),
        field(":path", path),
        field(":authority", authority),
        field("content-type", "application/grpc"),
        field("user-agent", "grpc-go/1.82.1"),
        field("te", "trailers"),
    ];
    if let Some(t) = timeout {
        h.push(("grpc-timeout".into(), encode_timeout(t)));
    }
    h.extend(metadata.iter().cloned());
    h
}

/// Builds the headers that precede the first response message.
pub fn response_headers() -> Headers {
    vec![(":status".into(), "200".into()), ("content-type".into(), "application/grpc".into())]
}

/// Builds the trailers. `only` selects a Trailers-Only response, for a call that has sent no headers.
pub fn trailers(status: &Result<(), Status>, only: bool) -> Headers {
    let mut h = if only { response_headers() } else { Vec::new() };
    match status {
        Ok(()) => {
            h.push(("grpc-status".into(), "0".into()));
            h.push(("grpc-message".into(), String::new()));
        }
        Err(s) => {
            h.push(("grpc-status".into(), (s.code as u8).to_string()));
            h.push(("grpc-message".into(), encode_grpc_message(&s.message)));
        }
    }
    h
}

/// Extracts the status from trailers. Returns `None` if there is no `grpc-status`.
pub fn trailers_status(headers: &[(String, String)]) -> Option<Result<(), Status>> {
    let code = header(headers, "grpc-status")?;
    let n: u32 = code.parse().unwrap_or(Code::Unknown as u32);
    if n == 0 {
        return Some(Ok(()));
    }
    let message = decode_grpc_message(header(headers, "grpc-message").unwrap_or(""));
    Some(Err(Status::new(Code::from_number(n), message)))
}

/// Encodes `grpc-timeout` like grpc-go: in the finest unit that fits eight digits, rounded up.
fn encode_timeout(t: Duration) -> String {
    const MAX: u128 = 99_999_999;
    let ns = t.as_nanos();
    if ns == 0 {
        return "0n".into();
    }
    for (unit, size) in [
        ('n', 1u128),
        ('u', 1_000),
        ('m', 1_000_000),
        ('S', 1_000_000_000),
        ('M', 60_000_000_000),
        ('H', 3_600_000_000_000),
    ] {
        let n = ns.div_ceil(size);
        if n <= MAX || unit == 'H' {
            return format!("{}{unit}", n.min(MAX));
        }
    }
    unreachable!("the last unit always matches")
}

/// Decodes a `grpc-timeout`. Returns `None` if it is malformed.
pub fn decode_timeout(s: &str) -> Option<Duration> {
    let unit = s.chars().last()?;
    let digits = &s[..s.len() - unit.len_utf8()];
    if digits.is_empty() || digits.len() > 8 || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    let n: u64 = digits.parse().ok()?;
    Some(match unit {
        'n' => Duration::from_nanos(n),
        'u' => Duration::from_micros(n),
        'm' => Duration::from_millis(n),
        'S' => Duration::from_secs(n),
        'M' => Duration::from_secs(n * 60),
        'H' => Duration::from_secs(n * 3600),
        _ => return None,
    })
}

/// Percent-encodes `%` and all bytes outside printable ASCII.
fn encode_grpc_message(s: &str) -> String {
    const ESCAPED: &AsciiSet = &CONTROLS.add(b'%');
    utf8_percent_encode(s, ESCAPED).to_string()
}

/// Decodes a `grpc-message`, leaving invalid escapes unchanged.
fn decode_grpc_message(s: &str) -> String {
    percent_decode_str(s).decode_utf8_lossy().into_owned()
}

/// Size of the message prefix: a compression flag and a big-endian length.
pub const PREFIX_LEN: usize = 5;

/// Encodes a message with its prefix.
pub fn encode_message<M: prost::Message>(m: &M) -> Bytes {
    let len = m.encoded_len();
    let mut out = BytesMut::with_capacity(PREFIX_LEN + len);
    out.put_u8(0);
    out.put_u32(u32::try_from(len).expect("messages stay below 4 GiB"));
    m.encode_raw(&mut out);
    out.freeze()
}

/// Reassembles messages from DATA payloads. A message contained in one frame is not copied.
#[derive(Debug)]
pub struct MessageReader {
    buf: BytesMut,
    single_frame: Bytes,
    max: u32,
}

impl MessageReader {
    /// Creates a reader that accepts messages of at most `max` bytes.
    pub fn new(max: u32) -> MessageReader {
        MessageReader { buf: BytesMut::new(), single_frame: Bytes::new(), max }
    }

    /// Appends the payload of a DATA frame.
    pub fn push(&mut self, data: Bytes) {
        if self.buf.is_empty() && self.single_frame.is_empty() {
            self.single_frame = data;
        } else {
            if !self.single_frame.is_empty() {
                self.buf.extend_from_slice(&std::mem::take(&mut self.single_frame));
            }
            self.buf.extend_from_slice(&data);
        }
    }

    /// Returns the next message without its prefix, or `None` if more data is needed.
    ///
    /// # Errors
    /// `ResourceExhausted` for an oversized message and `Internal` for a compressed one, with grpc-go's
    /// messages.
    pub fn next_message(&mut self) -> Result<Option<Bytes>, Status> {
        let head = if self.single_frame.is_empty() { &self.buf[..] } else { &self.single_frame[..] };
        if head.len() < PREFIX_LEN {
            return Ok(None);
        }
        if head[0] != 0 {
            return Err(Status::new(
                Code::Internal,
                "grpc: compressed flag set with identity or empty encoding",
            ));
        }
        let len = u32::from_be_bytes([head[1], head[2], head[3], head[4]]);
        if len > self.max {
            let text = format!("grpc: received message larger than max ({len} vs. {})", self.max);
            return Err(Status::new(Code::ResourceExhausted, text));
        }
        let end = PREFIX_LEN + len as usize;
        if head.len() < end {
            return Ok(None);
        }
        let mut m = if self.single_frame.is_empty() {
            self.buf.split_to(end).freeze()
        } else {
            self.single_frame.split_to(end)
        };
        m.advance(PREFIX_LEN);
        Ok(Some(m))
    }

    /// Returns whether unconsumed bytes are buffered.
    #[cfg(test)]
    fn is_mid_message(&self) -> bool {
        !self.buf.is_empty() || !self.single_frame.is_empty()
    }
}

/// Decodes a protobuf message. Fails with `Internal`, like grpc-go.
pub fn decode<M: prost::Message + Default>(body: Bytes) -> Result<M, Status> {
    M::decode(body)
        .map_err(|e| Status::new(Code::Internal, format!("grpc: error unmarshalling request: {e}")))
}

#[cfg(test)]
mod tests;
