//! Converts between JSON and encoded protobuf messages (protobuf-go `encoding/protojson`).
//!
//! Responses use the field names from the .proto files, strings for 64-bit integers and base64 for bytes. Requests may
//! also have names in camel case. Unknown fields and unknown names of enum values are ignored.

use super::json::{self, Token};
use base64::Engine;
use base64::alphabet;
use base64::engine::DecodePaddingMode;
use base64::engine::general_purpose::{GeneralPurpose, GeneralPurposeConfig, STANDARD};
use prost::encoding::{WireType, decode_varint, encode_key, encode_varint};
use serde_json::Value;
use wire::spans::{Field, Kind, Message};

/// protobuf-go inserts a non-breaking space to discourage matching on its messages.
const PREFIX: &str = "proto:\u{a0}";
/// The nesting limit of messages, equal to prost's.
const MAX_DEPTH: usize = 100;

/// Names of repeated fields, across all messages.
const REPEATED_FIELDS: [&str; 18] = [
    "alarms",
    "checkpoints",
    "clientURLs",
    "compare",
    "errors",
    "events",
    "failure",
    "filters",
    "keys",
    "kvs",
    "leases",
    "members",
    "peerURLs",
    "prev_kvs",
    "responses",
    "roles",
    "success",
    "users",
];

fn is_repeated(m: &Message, f: &Field) -> bool {
    REPEATED_FIELDS.contains(&f.name) && !matches!(f.kind, Kind::Bool)
        || (m.name, f.name) == ("etcdserverpb.AuthRoleGetResponse", "perm")
}

/// Returns the name of the oneof that a field of a request belongs to. No request has more than one.
fn oneof(m: &Message, f: &Field) -> Option<&'static str> {
    match (m.name, f.name) {
        ("etcdserverpb.Compare", "version" | "create_revision" | "mod_revision" | "value" | "lease") => {
            Some("target_union")
        }
        ("etcdserverpb.RequestOp", _) => Some("request"),
        ("etcdserverpb.WatchRequest", _) => Some("request_union"),
        _ => None,
    }
}

/// Converts `prev_kv` to `prevKv`.
fn camel_case(name: &str) -> String {
    let mut up = false;
    let mut out = String::new();
    for c in name.chars() {
        if c == '_' {
            up = true;
        } else {
            out.push(if up { c.to_ascii_uppercase() } else { c });
            up = false;
        }
    }
    out
}

/// Encodes a JSON value as a message of type `m`.
///
/// # Errors
/// protobuf-go's message for the first token that does not fit the type.
pub(super) fn from_json(m: &'static Message, value: &json::Value<'_>) -> Result<Vec<u8>, String> {
    Parser { text: value.text, tokens: &value.tokens }.message(m, 0)
}

struct Parser<'a> {
    text: &'a [u8],
    /// The tokens that are left.
    tokens: &'a [Token<'a>],
}

impl<'a> Parser<'a> {
    fn message(&mut self, m: &'static Message, depth: usize) -> Result<Vec<u8>, String> {
        if depth > MAX_DEPTH {
            return Err(format!("{PREFIX}exceeded max recursion depth"));
        }
        self.expect(b"{")?;
        let (mut out, mut seen, mut has_oneof) = (Vec::new(), Vec::new(), false);
        while !self.accept(b"}") {
            let token = self.next()?;
            let name = string(token).unwrap_or_default();
            let Some(f) = m.fields.iter().find(|f| f.name == name || camel_case(f.name) == name) else {
                self.skip_value()?;
                continue;
            };
            if seen.contains(&f.number) {
                return Err(self.error(token, &format!("duplicate field {}", raw(token))));
            }
            seen.push(f.number);
            if self.accept(b"null") {
                continue;
            }
            if let Some(oneof) = oneof(m, f)
                && core::mem::replace(&mut has_oneof, true)
            {
                let text = format!("error parsing {}, oneof {}.{oneof} is already set", raw(token), m.name);
                return Err(self.error(token, &text));
            }
            if is_repeated(m, f) {
                self.expect(b"[")?;
                while !self.accept(b"]") {
                    self.field(f, depth, &mut out)?;
                }
            } else {
                self.field(f, depth, &mut out)?;
            }
        }
        Ok(out)
    }

    /// Appends one value of a field to `out`.
    fn field(&mut self, f: &Field, depth: usize, out: &mut Vec<u8>) -> Result<(), String> {
        let token = self.peek()?;
        let integer = || integer(&string(token).unwrap_or_else(|| raw(token)));
        let (kind, value) = match f.kind {
            Kind::Message(inner) => {
                Encoded::Bytes(self.message(inner, depth + 1)?).write(f, out);
                return Ok(());
            }
            Kind::Bytes => ("bytes", string(token).and_then(|text| from_base64(&text)).map(Encoded::Bytes)),
            Kind::String => ("string", string(token).map(|text| Encoded::Bytes(text.into_bytes()))),
            Kind::Bool => ("bool", raw(token).parse::<bool>().ok().map(|b| Encoded::Varint(b.into()))),
            Kind::Enum(names) => match string(token) {
                Some(name) => {
                    let known = names.iter().find(|known| known.1 == name);
                    ("enum", Some(known.map_or(Encoded::Ignored, |known| Encoded::Varint(known.0 as u64))))
                }
                None => ("enum", integer().and_then(varint::<i32>)),
            },
            Kind::Int64 => ("int64", integer().and_then(varint::<i64>)),
            Kind::Uint64 => ("uint64", integer().and_then(varint::<u64>)),
            Kind::Uint32 => ("uint32", integer().and_then(varint::<u32>)),
        };
        self.next()?;
        let problem = || format!("invalid value for {kind} field {}: {}", camel_case(f.name), raw(token));
        value.ok_or_else(|| self.error(token, &problem()))?.write(f, out);
        Ok(())
    }

    fn skip_value(&mut self) -> Result<(), String> {
        let mut depth = 0;
        loop {
            match self.next()?.raw {
                b"{" | b"[" => depth += 1,
                b"}" | b"]" => depth -= 1,
                _ => {}
            }
            if depth == 0 {
                return Ok(());
            }
        }
    }

    fn peek(&self) -> Result<Token<'a>, String> {
        let token = *self.tokens.first().ok_or_else(|| format!("{PREFIX}unexpected EOF"))?;
        if str::from_utf8(token.raw).is_err() {
            return Err(self.syntax_error(token, "invalid UTF-8 in string"));
        }
        Ok(token)
    }

    fn next(&mut self) -> Result<Token<'a>, String> {
        let token = self.peek()?;
        self.tokens = &self.tokens[1..];
        Ok(token)
    }

    /// Consumes the next token if it is `wanted`.
    fn accept(&mut self, wanted: &[u8]) -> bool {
        self.tokens.first().is_some_and(|token| token.raw == wanted) && self.next().is_ok()
    }

    fn expect(&mut self, wanted: &[u8]) -> Result<(), String> {
        let token = self.next()?;
        if token.raw != wanted {
            return Err(self.syntax_error(token, &format!("unexpected token {}", raw(token))));
        }
        Ok(())
    }

    fn error(&self, token: Token<'_>, problem: &str) -> String {
        format!("{PREFIX}{}: {problem}", self.position(token))
    }

    fn syntax_error(&self, token: Token<'_>, problem: &str) -> String {
        format!("{PREFIX}syntax error {}: {problem}", self.position(token))
    }

    fn position(&self, token: Token<'_>) -> String {
        let before = String::from_utf8_lossy(&self.text[..token.offset]);
        let column = before.chars().rev().take_while(|c| *c != '\n').count() + 1;
        format!("(line {}:{column})", before.matches('\n').count() + 1)
    }
}

/// A field's value, by wire type.
enum Encoded {
    Varint(u64),
    Bytes(Vec<u8>),
    Ignored,
}

impl Encoded {
    fn write(self, f: &Field, out: &mut Vec<u8>) {
        match self {
            Encoded::Varint(n) => {
                encode_key(f.number, WireType::Varint, out);
                encode_varint(n, out);
            }
            Encoded::Bytes(bytes) => {
                encode_key(f.number, WireType::LengthDelimited, out);
                encode_varint(bytes.len() as u64, out);
                out.extend(bytes);
            }
            Encoded::Ignored => {}
        }
    }
}

/// Encodes `n` if it fits the type `T`.
fn varint<T: TryFrom<i128>>(n: i128) -> Option<Encoded> {
    T::try_from(n).is_ok().then_some(Encoded::Varint(n as u64))
}

fn raw(token: Token<'_>) -> String {
    String::from_utf8_lossy(token.raw).into_owned()
}

/// Returns the contents of a token that is a string.
fn string(token: Token<'_>) -> Option<String> {
    serde_json::from_slice(token.raw).ok()
}

/// Parses a JSON number whose value is an integer, such as `100.0` or `1e2`. As upstream does, it ignores the text
/// after a delimiter, so `1,5` is 1.
fn integer(text: &str) -> Option<i128> {
    let number = text.split(|c: char| !c.is_ascii_alphanumeric() && !"+-._".contains(c)).next()?;
    let scanned = json::Scanner::new(number.as_bytes()).next()?.ok()?;
    if text.trim() != text || scanned.tokens.first()?.raw != number.as_bytes() {
        return None;
    }
    let (mantissa, exponent) = number.split_once(['e', 'E']).unwrap_or((number, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let digits = [whole, fraction].concat();
    let significant = digits.trim_end_matches('0');
    if matches!(significant, "" | "-") {
        return Some(0);
    }
    let zeros = i64::from(exponent.parse::<i32>().ok()?) + whole.len() as i64 - significant.len() as i64;
    significant.parse::<i128>().ok()?.checked_mul(10_i128.checked_pow(u32::try_from(zeros).ok()?)?)
}

/// Decodes either alphabet of base64. Line breaks are skipped, but count for the length that decides on padding.
fn from_base64(text: &str) -> Option<Vec<u8>> {
    let alphabet = if text.contains(['-', '_']) { &alphabet::URL_SAFE } else { &alphabet::STANDARD };
    let padding = match text.len() % 4 {
        0 => DecodePaddingMode::RequireCanonical,
        _ => DecodePaddingMode::RequireNone,
    };
    let config =
        GeneralPurposeConfig::new().with_decode_padding_mode(padding).with_decode_allow_trailing_bits(true);
    GeneralPurpose::new(alphabet, config).decode(text.replace(['\r', '\n'], "")).ok()
}

/// Converts a protobuf message to JSON, omitting zero values. Returns `None` if it is malformed.
pub(super) fn to_json(m: &'static Message, mut bytes: &[u8]) -> Option<String> {
    let mut values: Vec<Vec<String>> = vec![Vec::new(); m.fields.len()];
    while !bytes.is_empty() {
        let tag = decode_varint(&mut bytes).ok()?;
        let n = decode_varint(&mut bytes).ok()?;
        let inner = if tag & 7 == 2 {
            let (inner, rest) = bytes.split_at_checked(usize::try_from(n).ok()?)?;
            bytes = rest;
            inner
        } else {
            &[]
        };
        let Some(i) = m.fields.iter().position(|f| u64::from(f.number) == tag >> 3) else { continue };
        values[i].push(match m.fields[i].kind {
            Kind::Message(of) => to_json(of, inner)?,
            Kind::Bytes => format!("\"{}\"", STANDARD.encode(inner)),
            Kind::String => Value::from(String::from_utf8_lossy(inner)).to_string(),
            Kind::Bool => (n != 0).to_string(),
            Kind::Enum(names) => {
                let name = names.iter().find(|e| e.0 as u64 == n);
                name.map_or_else(|| n.to_string(), |e| format!("\"{}\"", e.1))
            }
            Kind::Int64 => format!("\"{}\"", n as i64),
            Kind::Uint64 => format!("\"{n}\""),
            Kind::Uint32 => n.to_string(),
        });
    }
    let fields = m.fields.iter().zip(values).filter(|(_, v)| !v.is_empty()).map(|(f, mut v)| {
        let value =
            if is_repeated(m, f) { format!("[{}]", v.join(", ")) } else { v.pop().unwrap_or_default() };
        format!("\"{}\":{value}", f.name)
    });
    Some(format!("{{{}}}", fields.collect::<Vec<_>>().join(", ")))
}
