//! Maps the bytes of an encoded protobuf message to its fields, for highlighting.
//!
//! [`walk`] scans the wire format using the descriptors in [`MESSAGES`], and returns the byte ranges of each
//! field's tag, length and value.

mod tables;

pub use tables::MESSAGES;

use std::ops::Range;

/// A message descriptor.
#[derive(Debug)]
pub struct Message {
    /// The full name, such as `etcdserverpb.PutRequest`.
    pub name: &'static str,
    /// The fields, sorted by number.
    pub fields: &'static [Field],
}

/// A field descriptor.
#[derive(Debug)]
pub struct Field {
    /// The field number.
    pub number: u32,
    /// Name in the .proto file.
    pub name: &'static str,
    /// The field type.
    pub kind: Kind,
}

/// The type of a field.
#[derive(Clone, Copy, Debug)]
pub enum Kind {
    /// A varint: 0 or 1.
    Bool,
    /// A varint in 64-bit two's complement.
    Int64,
    /// A varint.
    Uint64,
    /// A varint.
    Uint32,
    /// Raw bytes.
    Bytes,
    /// UTF-8.
    String,
    /// A varint with named values.
    Enum(&'static [(i32, &'static str)]),
    /// A nested message.
    Message(&'static Message),
}

/// Looks up a message descriptor by its full name.
pub fn message(name: &str) -> Option<&'static Message> {
    MESSAGES.iter().find(|m| m.name == name).copied()
}

/// The location and value of an encoded field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldSpan {
    /// The field path, such as `kvs[1].mod_revision`. Unknown fields are named by number.
    pub path: String,
    /// The nesting depth, 0 for top-level fields.
    pub depth: u32,
    /// The field number from the tag.
    pub number: u32,
    /// Bytes of the tag (number and wire type).
    pub tag: Range<usize>,
    /// Bytes of the length. Empty unless the field is length-delimited.
    pub length: Range<usize>,
    /// Bytes of the value. The fields of a nested message follow as separate spans.
    pub value: Range<usize>,
    /// The decoded value.
    pub text: SpanValue,
}

/// A field value, decoded according to its type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SpanValue {
    /// A signed number.
    Int(i64),
    /// An unsigned number.
    Uint(u64),
    /// A boolean.
    Bool(bool),
    /// The name of an enum value.
    Name(&'static str),
    /// Raw bytes.
    Bytes,
    /// A UTF-8 string.
    Text,
    /// A nested message of the named type.
    Message(&'static str),
    /// An unknown field, with its wire type.
    Unknown(u8),
}

/// The result of [`walk`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Walk {
    /// The fields before any error, in byte order. A nested message precedes its fields.
    pub spans: Vec<FieldSpan>,
    /// The error that ended the walk, if the input is malformed.
    pub error: Option<WalkError>,
}

/// A wire format error.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{reason} at byte {offset}")]
pub struct WalkError {
    /// Offset of the first invalid byte.
    pub offset: usize,
    /// A description of the error.
    pub reason: &'static str,
}

/// The nesting limit, equal to prost's.
const MAX_DEPTH: usize = 100;

struct Level {
    message: Option<&'static Message>,
    end: usize,
    path: String,
    // Occurrences of each repeated field so far, by descriptor index.
    seen: Vec<u32>,
}

/// Walks `bytes` as a message of the given type.
pub fn walk(message: &'static Message, bytes: &[u8]) -> Walk {
    let mut spans = Vec::new();
    let level = |m: Option<&'static Message>, end, path| Level {
        message: m,
        end,
        path,
        seen: vec![0; m.map_or(0, |m| m.fields.len())],
    };
    let mut stack = vec![level(Some(message), bytes.len(), String::new())];
    let mut at = 0;
    let fail = |spans, offset, reason| Walk { spans, error: Some(WalkError { offset, reason }) };
    while let Some(top) = stack.last_mut() {
        if at == top.end {
            stack.pop();
            continue;
        }
        let end = top.end;
        let start = at;
        let Some(key) = varint(&bytes[..end], &mut at) else { return fail(spans, start, "invalid tag") };
        let tag = start..at;
        let number = (key >> 3) as u32;
        let wire = (key & 7) as u8;
        if number == 0 || key >> 3 > 0x1fff_ffff {
            return fail(spans, start, "invalid field number");
        }
        let found =
            top.message.and_then(|m| m.fields.iter().position(|f| f.number == number).map(|i| (m, i)));
        let mut path = top.path.clone();
        if !path.is_empty() {
            path.push('.');
        }
        match found {
            Some((m, i)) => {
                path.push_str(m.fields[i].name);
                if repeated(m.name, m.fields[i].name) {
                    path.push_str(&format!("[{}]", top.seen[i]));
                    top.seen[i] += 1;
                }
            }
            None => path.push_str(&number.to_string()),
        }
        let kind = found.map(|(m, i)| m.fields[i].kind);
        let depth = stack.len() as u32 - 1;
        let mut length = at..at;
        let value_start = at;
        let mut into = None;
        let text = match wire {
            0 => {
                let Some(v) = varint(&bytes[..end], &mut at) else {
                    return fail(spans, value_start, "invalid varint");
                };
                match kind {
                    Some(Kind::Bool) => SpanValue::Bool(v != 0),
                    Some(Kind::Int64) => SpanValue::Int(v as i64),
                    Some(Kind::Uint64 | Kind::Uint32) => SpanValue::Uint(v),
                    Some(Kind::Enum(names)) => match names.iter().find(|(n, _)| *n == v as i32) {
                        Some((_, name)) => SpanValue::Name(name),
                        None => SpanValue::Int(v as i64),
                    },
                    _ => SpanValue::Unknown(wire),
                }
            }
            1 | 5 => {
                at += if wire == 1 { 8 } else { 4 };
                if at > end {
                    return fail(spans, value_start, "truncated fixed-width value");
                }
                SpanValue::Unknown(wire)
            }
            2 => {
                let Some(n) = varint(&bytes[..end], &mut at) else {
                    return fail(spans, value_start, "invalid length");
                };
                length = value_start..at;
                if n > (end - at) as u64 {
                    return fail(spans, value_start, "length beyond the end");
                }
                let from = at;
                at += n as usize;
                match kind {
                    Some(Kind::Bytes) => SpanValue::Bytes,
                    Some(Kind::String) => SpanValue::Text,
                    Some(Kind::Message(m)) => {
                        if stack.len() > MAX_DEPTH {
                            return fail(spans, start, "messages nested too deep");
                        }
                        into = Some((m, from));
                        SpanValue::Message(m.name)
                    }
                    // A packed repeated field is a single span.
                    Some(_) => SpanValue::Bytes,
                    None => SpanValue::Unknown(wire),
                }
            }
            _ => return fail(spans, start, "unknown wire type"),
        };
        let value = if length.is_empty() { value_start..at } else { length.end..at };
        if let Some((m, from)) = into {
            stack.push(level(Some(m), at, path.clone()));
            at = from;
        }
        spans.push(FieldSpan { path, depth, number, tag, length, value, text });
    }
    Walk { spans, error: None }
}

/// Returns whether a field is declared `repeated`.
fn repeated(message: &str, field: &str) -> bool {
    matches!(
        (message, field),
        (_, "kvs" | "prev_kvs" | "events" | "responses" | "success" | "failure" | "filters" | "checkpoints")
            | (_, "leases" | "members" | "peerURLs" | "clientURLs" | "peer_urls" | "client_urls" | "alarms")
            | (
                _,
                "errors"
                    | "roles"
                    | "users"
                    | "keyPermission"
                    | "entries"
                    | "changes"
                    | "voters"
                    | "learners"
            )
            | (_, "voters_outgoing" | "learners_next")
            | ("etcdserverpb.TxnRequest", "compare")
            | ("etcdserverpb.LeaseTimeToLiveResponse", "keys")
            | ("etcdserverpb.AuthRoleGetResponse", "perm")
    )
}

fn varint(b: &[u8], at: &mut usize) -> Option<u64> {
    let mut rest = b.get(*at..)?;
    let value = prost::encoding::decode_varint(&mut rest).ok()?;
    *at = b.len() - rest.len();
    Some(value)
}

#[cfg(test)]
mod tests;
